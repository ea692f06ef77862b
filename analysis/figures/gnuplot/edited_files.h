/* Keeps the author's edits of the files that `plot` writes. A hidden file in each folder lists the digests of what `plot` has
 * written there. It only grows, so several processes can share it. */
#ifndef ANALYSIS_EDITED_FILES_H
#define ANALYSIS_EDITED_FILES_H

#include "analysis/figures.h"

/* Returns true if the existing file NAME.SUFFIX in the request's folder belongs to an earlier figure, even if it has been edited
 * or drawn again by gnuplot. */
bool figure_is_own(const struct figures_request *request, const char *name, const char *suffix);

/* Call it before the file at the path `replacement` replaces NAME.SUFFIX in the request's folder. Unless both are equal or `plot`
 * has written the old contents, it saves a copy NAME.SUFFIX.1, or with the next free number, and names it in a note.
 * False: the copy cannot be made. */
bool figure_save_edits(const struct figures_request *request, const char *name, const char *suffix,
	const char *replacement, struct results_error *error);
/* Enters a file that `plot` has written. If that fails, the next `plot` only saves a needless copy. */
void figure_record(const struct figures_request *request, const char *name, const char *suffix);

#endif
