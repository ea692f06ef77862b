/* The state of reading a table of sources, which source_table.c shares with the files for labels and truths. */
#ifndef READINGS_SOURCE_READER_H
#define READINGS_SOURCE_READER_H

#include "readings.h"

/* Cases in which a later row replaces a value of an earlier one. */
struct replaced {
	size_t n;
	uint32_t first_line;
};

#define FAULT_CODE_MAX 255 /* codes may be the bits of a byte */

/* What one column of labels has shown so far. Rows count from 1, and 0 stands for none. */
struct label_column {
	size_t column;
	size_t sound_row; /* its first label of a sound report */
	size_t flag_row;  /* its first label such as 1 or `true` */
	size_t name_row;  /* its first name of a kind of fault */
};

/* The labels that count as names of faults, in all columns. */
struct fault_names {
	struct name_index names;
	struct fault_name {
		size_t row, column; /* of its first cell */
		size_t n_cells;
	} * uses; /* by name */
	size_t capacity;
};

struct source_reader {
	struct table_reader *reader;
	size_t item, source, truth;      /* columns */
	size_t *reports, *claims, *ages; /* columns; claims and ages: NULL: none */
	struct label_column *labels;     /* by column of reports; NULL: none */
	struct fault_names faults;
	size_t n_unread_faults; /* labels of faults whose reading is missing */
	size_t n_columns;       /* of reports */
	const struct heading_unit *second;
	const char *true_source;               /* the name under `source` whose rows have the truth; NULL: none */
	const struct heading_unit *truth_unit; /* from which it is converted; NULL: none */
	struct name_index sources;
	struct item_rows rows;
	size_t *latest; /* by source: the position of its latest report, from 1 */
	size_t n_values;
	size_t n_matched; /* rows of the truth's file that belong to an item */
	bool may_sort;    /* the items were in order until the truth's file added its own times */
	struct replaced reports_replaced, truths_replaced, times_replaced;
};

/* source_table.c. The name, or NULL if the table has no such column. */
const char *reader_if_present(const struct csv_table *table, const char *name);
/* The table's column with the true values; NULL: none. */
const char *reader_truth_name(const struct table_keys *keys, const struct csv_table *table);
/* Converts a report or a truth. */
double source_converted(const struct source_reader *own, double value, const struct heading_unit *from);
/* The later value counts, unless it is missing. */
void source_replace(double *value, double later, uint32_t line, struct replaced *replaced);

/* label_columns.c. These functions return false after an error. The columns of labels are taken before those of the reports,
 * and checked after them. */
bool labels_take_columns(struct source_reader *own);
bool labels_check_columns(const struct source_reader *own);
/* Removes the columns that look like labels from those that would be the sources by default. At least one column stays. */
void labels_leave_out_unnamed(struct source_reader *own);

/* fault_labels.c. Reads the label of the report in the i-th column of reports. */
[[nodiscard]] bool labels_read(struct source_reader *own, size_t row, size_t i, bool *is_faulty);
/* Counts the label in the i-th column if it marks a fault, although the row has no reading for it. */
void labels_count_unread(struct source_reader *own, size_t row, size_t i);
/* Checks the labels of all reports, and adds those of `faulty_sources`. */
bool labels_finish(struct source_reader *own);

/* label_words.c. Could a word that is no known label mean something else than a fault, as `not faulty` and `checked` do? */
bool label_is_doubtful(const char *text);
/* Is the text a likely misspelling of `sound`, the label of sound reports? */
bool label_misspells(const char *text, const char *sound);

/* The columns of the truth's file that tell the item of a row. Without any, the rows are in the order of the items. */
struct truth_keys {
	size_t columns[2], n;
	double *times_s; /* by row, if they are times; NULL: the one column has names */
};

/* truth_file.c */
bool truth_file_find_keys(struct source_reader *own, struct truth_keys *keys);
/* The column with the truth: the named one, or the only one besides the keys. */
bool truth_file_find_column(struct table_reader *reader, const struct truth_keys *keys, size_t *column);
[[nodiscard]] bool truth_file_read(struct source_reader *own, const struct truth_keys *keys, size_t column);
/* Writes the account of the truth's file, which follows that of the data. */
void truth_file_tell(struct source_reader *own, const struct truth_keys *keys, size_t column);

#endif
