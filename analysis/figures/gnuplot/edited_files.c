#include "edited_files.h"

#include "base/file_digest.h"
#include "base/notice.h"
#include "results/output.h"
#include "runs/frame.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LIST_NAME ".synod-plot"

struct file {
	char path[4200], digest[33]; /* "": it is no regular file with contents */
};

static struct file file_of(const char *folder, const char *name, const char *suffix)
{
	struct file file = {"", ""};
	struct stat status;
	snprintf(file.path, sizeof(file.path), "%.3900s/%.250s%.30s", folder, name, suffix);
	if (stat(file.path, &status) != 0 || !S_ISREG(status.st_mode) || status.st_size == 0 ||
		!file_digest(file.path, file.digest)) {
		file.digest[0] = '\0';
	}
	return file;
}

static FILE *open_list(const char *folder, const char *mode)
{
	char path[4200];
	snprintf(path, sizeof(path), "%.4000s/" LIST_NAME, folder);
	return fopen(path, mode);
}

static bool is_listed(const char *folder, const char *digest)
{
	FILE *list = open_list(folder, "r");
	bool is = false;
	for (char line[64]; list != NULL && !is && fgets(line, sizeof(line), list) != NULL;) {
		is = strncmp(line, digest, strlen(digest)) == 0;
	}
	if (list != NULL) {
		fclose(list);
	}
	return is;
}

/* Every script loads itself once for each of its formats (script_frame.c). Only the style tests `partial`. */
#define SCRIPT_MARK "\n\t\tload script\n"
#define FORMATS_MARK "\n\tdo for [format in \""
#define STYLE_MARK "\nif (!exists(\"partial\")) {\n"

/* Returns true if the script's list of formats, such as "svg pdf ", has this one. */
static bool draws_format(const char *script, const char *format)
{
	static const char *const before[] = {"", "svg ", "png ", "svg png "};
	bool draws = false;
	for (size_t i = 0; i < sizeof(before) / sizeof(*before) && !draws; i++) {
		char mark[64];
		snprintf(mark, sizeof(mark), FORMATS_MARK "%s%s", before[i], format);
		draws = output_has_mark(script, mark);
	}
	return draws;
}

bool figure_is_own(const struct figures_request *request, const char *name, const char *suffix)
{
	const struct file file = file_of(request->directory, name, suffix);
	if (file.digest[0] == '\0') {
		return false;
	}
	if (is_listed(request->directory, file.digest)) {
		return true;
	}
	if (strcmp(suffix, ".gp") == 0) {
		return output_has_mark(file.path, SCRIPT_MARK) || output_has_mark(file.path, STYLE_MARK);
	}
	/* Data and images say nothing about their origin, so the script beside them decides. */
	const struct file script = file_of(request->directory, name, ".gp");
	if (script.digest[0] == '\0' || !output_has_mark(script.path, SCRIPT_MARK)) {
		return false;
	}
	return strcmp(suffix, ".dat") == 0 || draws_format(script.path, suffix + 1);
}

void figure_record(const struct figures_request *request, const char *name, const char *suffix)
{
	const struct file file = file_of(request->directory, name, suffix);
	FILE *list = file.digest[0] == '\0' || is_listed(request->directory, file.digest)
		? NULL
		: open_list(request->directory, "a");
	if (list != NULL) {
		fprintf(list, "%s\n", file.digest);
		fclose(list);
	}
}

/* Closes `to`. */
static bool copy(const char *path, FILE *to)
{
	FILE *from = fopen(path, "rb");
	char bytes[4096];
	for (size_t n; from != NULL && (n = fread(bytes, 1, sizeof(bytes), from)) > 0;) {
		fwrite(bytes, 1, n, to);
	}
	const bool good = from != NULL && !ferror(from) && !ferror(to);
	if (from != NULL) {
		fclose(from);
	}
	return fclose(to) == 0 && good;
}

bool figure_save_edits(const struct figures_request *request, const char *name, const char *suffix,
	const char *replacement, struct results_error *error)
{
	const struct file file = file_of(request->directory, name, suffix);
	char digest[sizeof(file.digest)];
	if (file.digest[0] == '\0' || is_listed(request->directory, file.digest) ||
		(replacement != NULL && file_digest(replacement, digest) && strcmp(file.digest, digest) == 0)) {
		return true;
	}
	const size_t n_hidden = strcmp(request->directory, ".") == 0 ? strlen("./") : 0;
	for (unsigned number = 1;; number++) {
		char numbered[32];
		snprintf(numbered, sizeof(numbered), "%s.%u", suffix, number);
		const struct file saved = file_of(request->directory, name, numbered);
		if (strcmp(saved.digest, file.digest) != 0) {
			FILE *to = fopen(saved.path, "wbx");
			if (to == NULL && errno == EEXIST) {
				continue;
			}
			if (to == NULL || !copy(file.path, to)) {
				const int cause = errno;
				unlink(saved.path);
				return FAILURE(
					error, "%.300s may have been edited, and a copy cannot be saved: %s", file.path, strerror(cause));
			}
		}
		const bool is_script = strcmp(suffix, ".gp") == 0 && strcmp(name, "style") != 0;
		notice_note("%s may have been edited, so it is saved as %s%s", file.path + n_hidden, saved.path + n_hidden,
			is_script ? "; its legend and axes fit only the earlier data, so repeat your edits in the new script" : "");
		return true;
	}
}
