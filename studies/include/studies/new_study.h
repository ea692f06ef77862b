/* Designs a study for a user's table: the roles of its columns, and a comparison of aggregators under attack. */
#ifndef LAB_NEW_STUDY_H
#define LAB_NEW_STUDY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* What the user may say. Those after DATA_SET are keys of the workload. */
enum data_option {
	DATA_FILE,
	DATA_SET,
	DATA_SOURCES,
	DATA_ITEM,
	DATA_SOURCE,
	DATA_VALUE,
	DATA_TRUTH,
	DATA_TRUTH_FILE,
	DATA_FAULT_LABELS,
	DATA_TARGET,
	DATA_FEATURES,
	DATA_LABEL, /* asks for a training */
	DATA_TIME,
	DATA_TIME_FORMAT,
	DATA_FAULTY_SOURCES,
	DATA_MISSING,
	DATA_UNIT,
	DATA_COLUMNS,
	DATA_FORM,
	DATA_OPTIONS
};

/* The user's texts for one option, in order. Where only one counts, it is the last. */
struct data_values {
	size_t n;
	const char *const *values;
};

/* The caller frees all three. */
struct new_study {
	char *scenario; /* its text; NULL: there is none */
	char *account;  /* how the table is read */
	char *error;    /* why there is no scenario; NULL: the scenario reader has said it, or there is one */
};

/* The scenario will be saved at `path`. DATA_FILE must have a value. The scenario reader prints to `messages`.
 * `like_consensus` asks for the study of what consensus buys, and excludes DATA_LABEL. */
struct new_study new_study_design(
	const struct data_values values[DATA_OPTIONS], bool like_consensus, const char *path, FILE *messages);

#endif
