#include "figure_origin.h"

#include "archive/archive.h"
#include "base/memory.h"
#include "results/results.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OPTION "#   "

static bool read_options(const struct archive_program *program, FILE *file, struct drawn_figure *figure)
{
	char line[FIGURE_OPTION + sizeof(OPTION)];
	while (fgets(line, sizeof(line), file) != NULL && strncmp(line, OPTION, strlen(OPTION)) == 0) {
		char *option = line + strlen(OPTION), *end = strchr(option, '\n');
		if (end == NULL || figure->n_options == FIGURE_OPTIONS_MAX) {
			return false;
		}
		*end = '\0';
		const char *backslash = strrchr(option, '\\');
		if (backslash != NULL && backslash + 1 + strspn(backslash + 1, " #") == end && end[-1] == '#') {
			end[-1] = '\0'; /* added by GNUPLOT_COMMENT */
		}
		if (!program->is_figure_option(option)) {
			return false;
		}
		memcpy(figure->options[figure->n_options++], option, strlen(option) + 1);
	}
	return true;
}

/* The comment has the digest as a word of its own, among words for people. */
static bool read_digest(const char *comment, struct drawn_figure *figure)
{
	const size_t n = sizeof(figure->digest) - 1;
	for (const char *word = comment; comment[0] == '#' && (word = strchr(word, ' ')) != NULL;) {
		word++;
		if (strspn(word, "0123456789abcdef") == n) {
			memcpy(figure->digest, word, n);
			return true;
		}
	}
	return false;
}

bool drawn_figure_read(const struct archive_program *program, const char *script, struct drawn_figure *figure)
{
	char line[1200];
	const char *slash = strrchr(script, '/'), *name = slash == NULL ? script : slash + 1;
	FILE *file = fopen(script, "r");
	if (file == NULL) {
		return false;
	}
	*figure = (struct drawn_figure){0};
	snprintf(figure->name, sizeof(figure->name), "%.*s", (int)(strrchr(name, '.') - name), name);
	bool good = true;
	for (size_t i = 0; i < 2 && good; i++) { /* the second line */
		good = fgets(line, sizeof(line), file) != NULL;
	}
	good = good && read_digest(line, figure) && read_options(program, file, figure);
	fclose(file);
	return good;
}

int is_figure_script(const struct dirent *entry)
{
	const char *dot = strrchr(entry->d_name, '.');
	return dot != NULL && strcmp(dot, ".gp") == 0 && strcmp(entry->d_name, "style.gp") != 0;
}

char *figures_of_other_results(const struct archive_program *program, const char *folder, const char *result)
{
	char *text, digest[33], script[PATH_MAX];
	size_t n_bytes, n_found = 0;
	FILE *out = must(open_memstream(&text, &n_bytes));
	struct dirent **scripts = NULL;
	const int n_scripts = scandir(folder, &scripts, is_figure_script, alphasort);
	results_digest(result, digest);
	for (int i = 0; i < n_scripts; i++) {
		struct drawn_figure figure;
		snprintf(script, sizeof(script), "%.3700s/%s", folder, scripts[i]->d_name);
		if (drawn_figure_read(program, script, &figure) && strcmp(figure.digest, digest) != 0) {
			fprintf(out, "%s%s", n_found++ > 0 ? ", " : "", figure.name);
		}
		free(scripts[i]);
	}
	free(scripts);
	fclose(out);
	return text;
}
