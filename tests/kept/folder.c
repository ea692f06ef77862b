#include "folder.h"

#include <assert.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

static void link_to(const char *target, const char *name)
{
	unlink(name);
	const int status = symlink(target, name);
	assert(status == 0);
}

static void write_line(const char *line, FILE *out)
{
	static struct draft draft;
	if (strcmp(line, "record: all\n") == 0) {
		draft_record_all(&draft);
		fprintf(out, "record: %s\n", draft.entries[0].value);
	} else {
		fputs(line, out);
	}
}

static void require_new_name(char names[CASES_MAX][NAME_BYTES], size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (strcmp(names[i], names[n]) == 0) {
			fprintf(stderr, "two stored scenarios have the name %s: rename the new one\n", names[n]);
			exit(EXIT_FAILURE);
		}
	}
}

/* Adds the file's scenarios to the first `n` names, and returns the new number. */
static size_t unpack(const char *path, char names[CASES_MAX][NAME_BYTES], size_t n)
{
	FILE *in = fopen(path, "r"), *out = NULL;
	assert(in != NULL);
	char line[DRAFT_TEXT];
	while (fgets(line, sizeof(line), in) != NULL) {
		if (strncmp(line, "=== ", 4) == 0) {
			if (out != NULL) {
				fclose(out);
			}
			assert(n < CASES_MAX);
			snprintf(names[n], NAME_BYTES, "%.*s", (int)strcspn(line + 4, "\n"), line + 4);
			require_new_name(names, n);
			out = fopen(names[n], "w");
			assert(out != NULL);
			n += strstr(names[n], ".yaml") != NULL;
		} else if (out != NULL) {
			write_line(line, out);
		}
	}
	assert(out != NULL);
	fclose(out);
	fclose(in);
	return n;
}

size_t folder_enter(const char *path, char names[CASES_MAX][NAME_BYTES])
{
#ifdef __linux__
	prctl(PR_SET_THP_DISABLE, 1, 0, 0, 0); /* clearing huge pages would take much of the time of short runs */
#endif
	mkdir(path, 0777);
	const int status = chdir(path);
	assert(status == 0);
	glob_t files;
	glob(SOURCE_FOLDER "/tests/pairs/data/*", 0, NULL, &files);
	glob(SOURCE_FOLDER "/tests/kept/data/*", GLOB_APPEND, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		link_to(files.gl_pathv[i], strrchr(files.gl_pathv[i], '/') + 1);
	}
	globfree(&files);
	link_to(SOURCE_FOLDER "/scenarios/lua", "lua");
	const size_t n_drawn = unpack(SOURCE_FOLDER "/tests/kept/scenarios.txt", names, 0);
	return unpack(SOURCE_FOLDER "/tests/kept/written.txt", names, n_drawn);
}

void trial_read(struct trial *trial, const char *name)
{
	FILE *in = fopen(name, "r");
	assert(in != NULL);
	trial->side.text[fread(trial->side.text, 1, sizeof(trial->side.text) - 1, in)] = '\0';
	fclose(in);
}

/* The number of the line with the key `record`; 0: there is none. */
static unsigned long line_of_record(const char *text)
{
	const char *key = strstr(text, "\nrecord:");
	unsigned long line = key != NULL;
	for (const char *at = text; key != NULL && at <= key; at++) {
		line += *at == '\n';
	}
	return line;
}

/* Each message begins with `case:LINE:COLUMN:`, or with `case:` if it has no place. Notes on `record` are left out, since
 * each new table would add one. */
static void find_places(struct trial *trial)
{
	FILE *out = fmemopen(trial->places, sizeof(trial->places) - 1, "w");
	assert(out != NULL);
	fputs(trial->outcome.file != NULL ? "ok" : "refused", out);
	for (const char *at = trial->said; *at != '\0'; at += *at == '\n') {
		if (strncmp(at, "case:", 5) == 0) {
			char *end = NULL;
			const unsigned long line = strtoul(at + 5, &end, 10);
			if (line == 0 || line != line_of_record(trial->side.text)) {
				fprintf(out, " %lu:%lu", line, line > 0 ? strtoul(end + 1, NULL, 10) : 0);
			}
		}
		at += strcspn(at, "\n");
	}
	fclose(out);
}

bool trial_check(struct trial *trial, const char *set)
{
	struct outcome *outcome = &trial->outcome;
	assert(outcome->file == NULL);
	outcome->side = &trial->side;
	struct diagnostics *diagnostics = diagnostics_create();
	outcome->file = scenario_parse(
		trial->side.text, strlen(trial->side.text), "case", ".", &set, set != NULL, diagnostics);
	if (outcome->file != NULL) {
		outcome->scenario = scenario_point(outcome->file, scenario_n_points(outcome->file) - 1);
		run_schemas_init(&outcome->schemas, outcome->file);
	}
	memset(trial->said, 0, sizeof(trial->said));
	FILE *out = fmemopen(trial->said, sizeof(trial->said) - 1, "w");
	assert(out != NULL);
	diagnostics_print(diagnostics, out);
	fclose(out);
	diagnostics_destroy(diagnostics);
	find_places(trial);
	return outcome->file != NULL;
}

bool trial_has_other_digits(const struct trial *trial)
{
	if (!GSL_FUSES || trial->outcome.file == NULL) {
		return false;
	}
	const struct plugin *predictor = trial->outcome.scenario->predictor.plugin;
	return predictor != NULL && (strcmp(predictor->name, "linear") == 0 || strcmp(predictor->name, "ensemble") == 0);
}
