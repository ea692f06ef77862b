/* Answers of external programs in a result file, from which its runs can be repeated without the programs. */
#ifndef LAB_KEPT_ANSWERS_H
#define LAB_KEPT_ANSWERS_H

#include "results/results.h"

/* Lets all further runs of this process take their answers from the file, which is read at once. To be called before any
 * run. False: the file does not have all answers (`keep: on`), or cannot be read, which sets `error`. */
bool kept_answers_use(struct results_file *file, struct results_error *error);
/* Do such answers take the place of the programs? */
bool kept_answers_are_used(void);

#endif
