/* `diff --first`: finds where a differing run of two results parts. It repeats both runs, and compares their events and
 * values in the order in which they happen. If that shows no place, it takes the earliest step in the recorded tables. */
#ifndef CLI_FIRST_DIFFERENCE_H
#define CLI_FIRST_DIFFERENCE_H

#include "repeated_events.h"

#include "base/json.h"

/* A place at which two repetitions differ. */
struct parting {
	uint64_t events_i[2];         /* the first events of the marks that differ */
	uint64_t number_i, n_numbers; /* of the step in which only a number differs; the second is 0 for other places */
	union cell numbers[2];
};

struct first_difference {
	int64_t runs[2];
	bool repeats[2], lacks_versions[2];
	bool is_in_trace;
	bool has_other_data; /* one result has read a table that the other one has not, under whatever name */
	bool lacks_input;    /* a script or table of a result no longer exists as it was */
	bool has_tolerance;
	bool has_earlier; /* the place is in the data, and follows another difference */
	struct parting parting;
	struct event_words events[2];
	const struct diff_table *table; /* of the comparison; NULL: the trace has the place, or no recorded table differs */
};

/* Some common run must differ. */
void first_difference_find(struct first_difference *first, const struct diff *diff, const char *const paths[2]);
void first_difference_print(const struct first_difference *first, const struct diff *diff, const char *const paths[2]);
/* Writes the member `first`. */
void first_difference_write(const struct first_difference *first, struct json *json);

#endif
