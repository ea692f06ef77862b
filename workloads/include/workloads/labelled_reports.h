/* The table of labelled reports from which the scorer `learned` learns, for the reader of scenarios. */
#ifndef WORKLOADS_LABELLED_REPORTS_H
#define WORKLOADS_LABELLED_REPORTS_H

#define LABELLED_REPORTS_COLUMNS \
	"[run]|item (number, date)|node (sender)|sent (number, unknown)|attacked (up)|[late (up)]"

struct csv_table;

/* Writes a warning if the items of a table with these columns seem to be parts of rounds, as they are if each sender has its
 * own clock. Otherwise `warning` stays as it is. O(rows log rows). */
void labelled_reports_warn(const struct csv_table *table, char warning[256]);

#endif
