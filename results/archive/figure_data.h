/* Compares the data files of two figures. */
#ifndef ARCHIVE_FIGURE_DATA_H
#define ARCHIVE_FIGURE_DATA_H

#include <stdbool.h>

#define FIGURE_NAMES_BYTES 200

/* The lists have the form "`low`, `high`", and omit the names for which they lack room. */
struct figure_comparison {
	bool is_identical;   /* apart from comments */
	bool has_other_rows; /* the new file has fewer blocks or blocks of other lengths, or a file is missing */
	char differing
		[FIGURE_NAMES_BYTES]; /* the common columns with another value in some row, except those of the layout */
	char lacking[FIGURE_NAMES_BYTES]; /* the columns that only the old file has */
};

/* The old file may come from a stranger. Columns that only the new file has are ignored, and so are its
 * further blocks after the last one of the old file. */
struct figure_comparison figure_data_compare(const char *old_path, const char *new_path);

#endif
