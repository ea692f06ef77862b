#include "missing_glyphs.h"

#include "base/child.h"
#include "base/cleanup.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/system.h"
#include "base/unicode.h"
#include "tables/headings.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CHARACTERS 0x110000u

/* Latin, Greek and Cyrillic letters, punctuation and mathematical signs are in every font for figures. Invalid bytes
 * pass too. */
static bool is_common(int32_t code)
{
	return code < 0x500 || (code >= 0x2000 && code < 0x2300);
}

static bool write_to(const void *descriptor)
{
	return dup2(*(const int *)descriptor, STDOUT_FILENO) >= 0;
}

/* Starts a program of fontconfig. The caller reads its output, and then calls end_program. */
static FILE *start_program(const char *const *arguments, pid_t *process)
{
	int ends[2];
	if (!system_pipe(ends)) {
		return NULL;
	}
	*process = child_start(&(struct child_program){arguments, ".", false, write_to, &ends[1]});
	close(ends[1]);
	return must(fdopen(ends[0], "r"));
}

static void end_program(FILE *in, pid_t process)
{
	fclose(in);
	if (process >= 0) {
		cleanup_end_group(process);
	}
}

void say_missing_font(const char *font, FILE *log)
{
	if (font == NULL || cell_is_one_of(font, "serif|sans|sans-serif|monospace")) {
		return;
	}
	char pattern[100], found[200];
	snprintf(pattern, sizeof(pattern), ":family=%s", font);
	pid_t process;
	FILE *in = start_program((const char *const[]){"fc-match", "--format", "%{family}", pattern, NULL}, &process);
	if (in == NULL) {
		return;
	}
	if (fgets(found, sizeof(found), in) != NULL) {
		for (char *comma = found; (comma = strchr(comma, ',')) != NULL;) { /* a family may have several names */
			*comma = '|';
		}
		if (!cell_is_one_of(font, found)) {
			fprintf(log,
				FOR_CALLER(
					"[[Note: |]]the font `%s` is not installed, so PNG and PDF use `%.*s`; `fc-list : family` lists all fonts.\n"),
				font, (int)strcspn(found, "|"), found);
		}
	}
	end_program(in, process);
}

/* Marks the characters of all fonts, which `fc-list` prints as ranges such as "20-7e a0". False: it has printed none. */
static bool read_installed(bool *installed)
{
	static const char *const arguments[] = {"fc-list", "--format", "%{charset}\n", NULL};
	pid_t process;
	FILE *in = start_program(arguments, &process);
	if (in == NULL) {
		return false;
	}
	bool any = false;
	for (char range[32]; fscanf(in, "%31s", range) == 1; any = true) {
		char *end;
		const unsigned long first = strtoul(range, &end, 16), last = *end == '-' ? strtoul(end + 1, NULL, 16) : first;
		if (first <= last && last < CHARACTERS) {
			memset(installed + first, true, last - first + 1);
		}
	}
	end_program(in, process);
	return any;
}

bool write_without_missing_glyphs(const char *commands, FILE *out)
{
	bool *installed = NULL, knows_fonts = false, any = false;
	const char *end = commands + strlen(commands);
	for (size_t n; commands < end; commands += n) {
		const struct character character = unicode_character(commands, (size_t)(end - commands));
		const int32_t code = character.code;
		n = character.n_bytes;
		if (!is_common(code) && installed == NULL) {
			installed = memory_zeroed(CHARACTERS, sizeof(*installed));
			knows_fonts = read_installed(installed);
		}
		if (is_common(code) || !knows_fonts || installed[code]) {
			fwrite(commands, 1, n, out);
			continue;
		}
		fprintf(out, "'.(format eq 'svg' ? '%.*s' : '?').'", (int)n, commands);
		any = true;
	}
	free(installed);
	return any;
}
