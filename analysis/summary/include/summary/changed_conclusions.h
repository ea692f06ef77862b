/* Compares the conclusions of a sweep with those of the same sweep under other defaults. */
#ifndef SUMMARY_CHANGED_CONCLUSIONS_H
#define SUMMARY_CHANGED_CONCLUSIONS_H

#include "results/acted_keys.h"
#include "summary/summary.h"

#define ACTED_DEFAULTS_MAX 64

struct acted_defaults {
	struct acted_key list[ACTED_DEFAULTS_MAX];
	size_t n;
};

/* The keys that acted in some run whose point leaves them to synod, and the numbers that set its attacks' strengths, each once. No run may be added afterwards. */
void summary_acted_defaults(const struct summary *summary, struct acted_defaults *defaults);
struct changes {
	size_t n_lines, n_conclusions; /* that were printed; a mean is a conclusion only without claims and rankings */
	size_t n_doubtful;             /* further ones, which chance could explain */
};

/* Prints indented lines on the claims whose results differ, and on the changed rankings by the KPIs of the long table. A
 * single point gets its changed means, and a sweep without other changes the first of them. Chance alone gives a line with at most the probability `risk`. Both summaries are of
 * the same scenario file. */
struct changes summary_print_changes(const struct summary *before, const struct summary *after, double risk, FILE *out);

#endif
