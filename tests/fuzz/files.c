/* The targets for files that synod writes. A changed input gets past the checksums of both formats. */
#include "fixture.h"
#include "fuzz.h"

#include "archive/archive.h"
#include "base/memory.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <zlib.h>

static struct journal *journal_with(const char *path, const struct results_header *header)
{
	struct results_error error;
	struct journal *journal = must(journal_open(path, header, fixture_schemas, FIXTURE_RUNS, false, &error));
	must_append(journal, 4);
	must_append(journal, 0);
	return journal;
}

/* --- Journals --- */

static bool has_checksums = true;

WRAP(uint64_t, XXH3_64bits, const void *bytes, size_t n_bytes)
{
	return has_checksums ? __real_XXH3_64bits(bytes, n_bytes) : 0;
}

WRAP(uint64_t, XXH3_64bits_digest, const void *state)
{
	return has_checksums ? __real_XXH3_64bits_digest(state) : 0;
}

void fuzz_prepare_journals(void)
{
	struct results_header header = fixture_header;
	struct results_error error;
	has_checksums = false;
	journal_close(journal_with("../seeds/plain", &header));
	header.inputs = "unknown  data.csv\n";
	header.tables = "data.csv has 3 rows\n";
	header.compress = true;
	struct journal *journal = journal_with("../seeds/noted", &header);
	journal_add_notes(journal, "A note.\n", "remark\n", &error);
	journal_close(journal);
}

/* Meets the journal as `show` does, saves its runs as `merge --partial` does, and resumes it as `run` does. */
bool fuzz_journals(char *input, size_t n_bytes)
{
	struct results_error error;
	remove("sweep.h5.journal");
	write_bytes("sweep.h5.journal", input, n_bytes);
	results_close(results_open("sweep.h5", &error));
	struct journal *journal = journal_read("sweep.h5.journal", &error);
	const bool is_saved = journal != NULL && journal_count(journal) > 0 && journal_save(journal, "saved.h5", &error);
	journal_close(journal);
	results_close(results_open("saved.h5", &error));
	remove("saved.h5");
	journal_close(journal_open("sweep.h5", &fixture_header, fixture_schemas, FIXTURE_RUNS, true, &error));
	return is_saved;
}

/* --- Archives --- */

WRAP(bool, build_module, const struct archive_program *program, const char *folder, const char *output,
	const char *temporary)
{
	return true;
}

/* Each command succeeds, and the data of each figure are one line. */
WRAP(int, run_program, const char *folder, const char *temporary, const char *const *arguments, bool quiet,
	double deadline_s)
{
	const char *last = "";
	for (size_t i = 1; arguments[i] != NULL; i++) {
		last = arguments[i];
	}
	if (strcmp(arguments[1], "plot") == 0) {
		char path[4096];
		snprintf(path, sizeof(path), "%s/%.*s.dat", temporary, (int)(strlen(last) - strlen("../.svg")),
			last + strlen("../"));
		write_bytes(path, "1 2\n", 4);
	}
	return 0;
}

__attribute__((format(printf, 1, 2))) static void complain(const char *format, ...)
{
	va_list arguments;
	va_start(arguments, format);
	vprintf(format, arguments);
	va_end(arguments);
}

static bool is_option(const char *text)
{
	return strncmp(text, "--", 2) == 0;
}

/* Writes numbers with the lowest byte first. Each digit of `widths` is the size of one. */
static void put(FILE *out, const char *widths, const uint64_t *numbers)
{
	for (size_t i = 0; widths[i] != '\0'; i++) {
		for (int byte = 0; byte < widths[i] - '0'; byte++) {
			fputc((int)(numbers[i] >> 8 * byte & 0xff), out);
		}
	}
}

/* Adds a file without compression. Unlike zip_add_text, this accepts any name. A name with @ becomes a link. */
static void put_file(FILE *zip, FILE *directory, const char *name, const void *bytes, size_t n_bytes)
{
	const uint64_t shared[] = {20, 0x800, 0, 0, crc32(0, bytes, (unsigned)n_bytes), n_bytes, n_bytes, strlen(name), 0};
	fputs("PK\1\2\24\3", directory);
	put(directory, "222444422", shared);
	put(directory, "824", (uint64_t[]){0, strchr(name, '@') != NULL ? S_IFLNK : S_IFREG, (uint64_t)ftell(zip)});
	fputs(name, directory);
	fputs("PK\3\4", zip);
	put(zip, "222444422", shared);
	fputs(name, zip);
	fwrite(bytes, 1, n_bytes, zip);
}

static void put_result(FILE *zip, FILE *directory, const char *name, char *text)
{
	struct results_header header = fixture_header;
	size_t n_bytes;
	header.modules = strsep(&text, "\n");
	header.scenario = text == NULL ? "" : text;
	must_complete(journal_with("packed.h5", &header));
	unsigned char *bytes = read_bytes("packed.h5", &n_bytes);
	remove("packed.h5");
	put_file(zip, directory, name, bytes, n_bytes);
	free(bytes);
}

/* Form feeds separate the archive's files, each of which begins with a line with its name. A result file is given by a line
 * with its modules, and its scenario. The bytes of zip and HDF5 are sound, since libraries parse them. */
bool fuzz_archives(char *input, size_t n_bytes)
{
	char *entries = NULL;
	size_t size = 0, n = 0;
	remove("input.zip");
	FILE *zip = must(fopen("input.zip", "w")), *directory = must(open_memstream(&entries, &size));
	for (; input != NULL; n++) {
		char *text = strsep(&input, "\f"), *name = strsep(&text, "\n");
		if (strstr(name, ".h5") != NULL && n < 2) {
			put_result(zip, directory, name, text);
		} else if (text != NULL && *text != '\x89') { /* a child process would read HDF5's signature */
			put_file(zip, directory, name, text, strlen(text));
		} else {
			put_file(zip, directory, name, "", 0);
		}
	}
	fputs("PK\5\6", directory);
	put(directory, "422442", (uint64_t[]){0, n, n, (uint64_t)ftell(directory) - 4, (uint64_t)ftell(zip), 0});
	fclose(directory);
	fwrite(entries, 1, size, zip);
	fclose(zip);
	free(entries);
	const struct archive_program program = {
		complain, .is_figure_option = is_option, .version = n % 2 ? "0.1.0" : "0.2.0"};
	enum archive_outcome outcome = archive_verify(&program, &(struct verify_request){"input.zip"});
	if (outcome == ARCHIVE_REFUSED) {
		outcome = archive_verify(&program, &(struct verify_request){"input.zip", .may_run_code = true});
	}
	return outcome == ARCHIVE_DONE;
}
