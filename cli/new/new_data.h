#ifndef NEW_DATA_H
#define NEW_DATA_H

#include "command.h"
#include "csv_argument.h"
#include "studies/new_study.h"

/* The options of `synod new` for a table, in the order of enum data_option. */
#define NEW_DATA_OPTIONS \
	{"--data", NULL, "FILE.csv", "write a scenario that compares aggregators under attack on this table"}, \
		{"--set", NULL, "KEY=VALUE", "with --data: set any key, such as workload.classes=on (repeatable)"}, \
		{"--sources", NULL, "COLUMNS", \
			"the columns whose values the validators report, one column per source, separated by commas"}, \
		{"--item", NULL, "COLUMN", "for a table with one report per row: the column that identifies the item"}, \
		{"--source", NULL, "COLUMN", "for such a table: the column that identifies the source of each report"}, \
		{"--value", NULL, "COLUMN", "for such a table: the column that contains the reported value"}, \
		{"--truth", NULL, "COLUMN", "the column with the true values"}, \
		{"--truth-file", NULL, "FILE.csv", "a second table with the true values"}, \
		{"--fault-labels", NULL, "COLUMNS", \
			"compare scorers on the faults that these columns label, one for each column of reports"}, \
		{"--target", NULL, "COLUMN", "the column that validators learn to predict"}, \
		{"--features", NULL, "COLUMNS", "the feature columns from which validators predict the target"}, \
		{"--label", NULL, "COLUMN", "write a scenario for decentralized training, with this column as the label"}, \
		{"--time", NULL, "COLUMNS", "the column of timestamps, or two columns with the date and the time of day"}, \
		{"--time-format", NULL, "FORMAT", "the format of the timestamps, as for strptime"}, \
		{"--faulty-sources", NULL, "NAMES", "compare scorers on a table in which these sources are faulty"}, \
		{"--missing", NULL, "TEXT", "a text that marks a missing value, such as -200 (repeatable)"}, \
		{"--unit", NULL, "UNIT", "the unit of the values"}, TABLE_OPTIONS

/* The text of a scenario for the table, which will be saved at `path`. *account says how the table is read. The caller
 * frees both. Returns NULL after an error message. */
char *new_data_scenario(
	const struct option_values values[DATA_OPTIONS], bool like_consensus, const char *path, char **account);

#endif
