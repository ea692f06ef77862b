/* The folder in which the stored scenarios run. Their paths are relative, so that no result depends on the project's place.
 *
 * scenarios.txt has the scenarios that choose.c has drawn, and written.txt those for particular features. Each is a series
 * of small files, each below a line `=== NAME`. In them, `record: all` stands for all tables but RECORD_CLASSES. */
#ifndef TESTS_KEPT_FOLDER_H
#define TESTS_KEPT_FOLDER_H

#include "outcome.h"

#define CASES_MAX 2000
#define NAME_BYTES 64

/* Makes the folder the current one, with the files of both series, and links to data/, tests/pairs/data/ and
 * scenarios/lua/. Writes the names of the scenarios, and returns their number. */
size_t folder_enter(const char *path, char names[CASES_MAX][NAME_BYTES]);

struct trial {
	struct side side;
	struct outcome outcome;
	char said[1 << 15]; /* the notes and errors of `check` */
	char places[200];   /* "ok" or "refused", and the line and column of each note and error */
};

void trial_read(struct trial *trial, const char *name);
/* Checks the text of the trial's side, and opens its outcome. `set` is NULL, or a change as for `--set`. Returns false if
 * the scenario is refused. */
bool trial_check(struct trial *trial, const char *set);
/* Returns true if this build cannot repeat the stored results of the checked scenario. A GSL that fuses multiplications,
 * as Debian's does on ARM, gives linear models other last digits. */
bool trial_has_other_digits(const struct trial *trial);

#endif
