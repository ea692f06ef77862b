/* The names that a paper uses for arms, swept keys and KPIs, from the file of `--names`.
 *
 * Each line is `WHAT = NAME`, and lines that begin with `#` are comments. WHAT is a KPI, a swept key, one of its values,
 * or KEY=VALUE. */
#ifndef ANALYSIS_USER_LABELS_H
#define ANALYSIS_USER_LABELS_H

#include "results/results.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

struct given_names {
	struct given_name {
		char *what, *name;
		bool used;
		bool is_of_one_value; /* it names one of several swept values of a kind, and so not the kind itself */
	} * list;
	size_t n, capacity;
};

/* `names` is zeroed. False: see `error`. */
[[nodiscard]] bool given_names_read(struct given_names *names, const char *path, struct results_error *error);
void given_names_finish(struct given_names *names);
/* The name of a KPI or key; NULL: it has no other name, or `names` is NULL. */
const char *given_name(struct given_names *names, const char *what);
/* The name for all plugins of a kind, such as the attackers of a role. NULL: there is none, or it belongs to only one of
 * several swept values of that kind. Call frame_rename first. */
const char *given_name_of_kind(struct given_names *names, const char *kind);
/* Prints the lines that have renamed nothing, since a word may be misspelt. `subject` is "The figures do".
 * False: there are none. */
bool given_names_print_unused(const struct given_names *names, const char *subject, FILE *out);

#endif
