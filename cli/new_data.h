#ifndef NEW_DATA_H
#define NEW_DATA_H

#include "command.h"
#include "csv_argument.h"
#include "studies/new_study.h"

/* The options of `synod new` for a table, in the order of enum data_option. */
#define NEW_DATA_OPTIONS \
	{"--data", NULL, "FILE.csv", "write a scenario that compares aggregators under attack on this table"}, \
		{"--set", NULL, "KEY=VALUE", "with --data: set any key, such as workload.classes=on (repeatable)"}, \
		{"--sources", NULL, "COLUMNS", "the columns that validators report, separated by commas"}, \
		{"--item", NULL, "COLUMN", "if each row has one report: the column that names its item"}, \
		{"--source", NULL, "COLUMN", "the column that names its source"}, \
		{"--value", NULL, "COLUMN", "the column with its value"}, \
		{"--truth", NULL, "COLUMN", "the column with the true values"}, \
		{"--truth-file", NULL, "FILE.csv", "a second table with the true values"}, \
		{"--target", NULL, "COLUMN", "the column that validators learn to predict"}, \
		{"--features", NULL, "COLUMNS", "the columns that they learn from"}, \
		{"--label", NULL, "COLUMN", "write a scenario of decentralized training, whose nodes learn this column"}, \
		{"--time", NULL, "COLUMNS", "the column with the times, or a date and a time of day"}, \
		{"--time-format", NULL, "FORMAT", "the form of the times, as for strptime"}, \
		{"--missing", NULL, "TEXT", "a spelling of an empty cell, such as -200 (repeatable)"}, \
		{"--unit", NULL, "UNIT", "the unit of the values"}, TABLE_OPTIONS

/* The text of a scenario for the table, which will be saved at `path`. *account says how the table is read. The caller
 * frees both. Returns NULL after an error message. */
char *new_data_scenario(
	const struct option_values values[DATA_OPTIONS], bool like_consensus, const char *path, char **account);

#endif
