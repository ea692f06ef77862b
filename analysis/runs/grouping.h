/* The points of a sweep, arranged for comparisons along one swept key.
 *
 * Each point is a group, and has its runs in a cell of a pivot. Groups that are equal in all other keys form a part. Keys
 * that a scenario sweeps side by side (`zip`) count as one key. */
#ifndef ANALYSIS_GROUPING_H
#define ANALYSIS_GROUPING_H

#include "analysis/pivot.h"
#include "frame.h"

struct group {
	size_t part, level; /* level: of the key */
	const struct pivot_cell *cell;
	size_t same; /* the first group with equal values, digit by digit, in all replications */
};

struct grouping {
	const struct frame *frame;
	char key[256];     /* "protocol"; "protocol, aggregator" if both are zipped */
	uint64_t key_bits; /* its factors */
	size_t n_levels;
	char **levels;   /* as in the table of runs */
	char **names;    /* as shown */
	bool with_units; /* names are as in a scenario, "20 ms" for 0.02 s; else as in the table */
	bool as_written; /* keys and other values have the spelling of the scenario, which programs expect */
	size_t n_parts;
	size_t *part_row; /* a row of each part */
	size_t n;
	struct group *groups; /* by part, then by level */
	struct pivot pivot;
};

/* Groups by factor `by` of the request's frame, which must outlive the grouping. The request's `keys` are ignored. A frame
 * without factors has one group. O(rows log rows * keys). */
void grouping_init(struct grouping *grouping, const struct pivot_request *request, size_t by, bool with_units);
/* Fills the cells like pivot_measure, and finds the groups that are the same. */
void grouping_measure(struct grouping *grouping, const struct column *column, const double *values);
/* Names the key and its levels after one of the keys that vary together. Two levels may then have the same name. */
void grouping_name_after(struct grouping *grouping, size_t factor);
void grouping_finish(struct grouping *grouping);

/* The number of groups from `first` to the end of its part. */
size_t grouping_part_size(const struct grouping *grouping, size_t first);
/* The group of a level in a part, or NULL. O(log groups). */
const struct group *grouping_find(const struct grouping *grouping, size_t part, size_t level);
/* The value of a factor that all runs of a part share; NULL: the factor belongs to the key, or has one value. */
const char *grouping_part_value(const struct grouping *grouping, size_t part, size_t factor, char buffer[LABEL_MAX]);
/* "validators = 4, scorer = mad": the settings that all runs of a part share; "" if there is one part. */
struct part_name {
	char text[2048];
};
struct part_name grouping_part_name(const struct grouping *grouping, size_t part);
/* The level of that name, with or without a unit, or the only level of a zip that contains the value. SIZE_MAX if there
 * is none, or more than one. */
size_t grouping_level(const struct grouping *grouping, const char *name);

#define LEVEL_WORDS_MAX 1024
/* A level for a sentence: "pbft", "7 validators", "mean delay 20 ms". */
void grouping_level_words(const struct grouping *grouping, size_t level, char out[LEVEL_WORDS_MAX]);

#endif
