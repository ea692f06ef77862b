/* `dawid-skene`: each source has a confusion matrix, which is estimated together with the true classes by expectation
 * maximisation ([dawid1979], as crowd-kit implements it). The numbers of a vector are the paper's items, and NaN is a missing
 * label. scenarios/lua/dawid-skene.lua is the same rule as a script, with the same order of additions.
 *
 * Crowds are sparse, so a pass visits only the labels that exist, and the cells of the matrices that have one. It takes
 * O(labels * classes). All memory is the scratch arena's. */
#include "rows.h"

#include "base/sort_order.h"
#include "base/sums.h"
#include "sim/real.h"
#include "sim/script.h"

#include <math.h>
#include <string.h>

#define LEAST 1e-10            /* of a sum of probabilities, so that no label rules a class out */
#define SETTLED 1e-9           /* the passes end when no probability changes by more */
#define ENTRIES_MAX 200000000. /* of the probabilities and the matrices together */

struct dawid_skene_settings {
	struct aggregator_common common;
	int64_t passes;
};

struct label {
	double value;
	uint32_t source, item, class;
	uint32_t cell; /* the column of the source's matrix for this class */
};

struct crowd {
	size_t n_labels, n_items, n_sources, n_classes, n_cells;
	struct label *labels; /* by source, then by item */
	double *classes;      /* their values */
	size_t *first_cell;   /* by source, and the end */
	double *truths;       /* by item and class: the probability that this is the true class */
	double *matrices;     /* by cell and true class */
};

/* A key, and the place of what it belongs to. */
struct keyed {
	double key;
	size_t place;
};

static int by_key(const void *left, const void *right)
{
	return ORDER(((const struct keyed *)left)->key, ((const struct keyed *)right)->key);
}

/* Sources are in the order of their senders. */
static void list_labels(struct crowd *crowd, const struct rows *rows, struct arena *scratch)
{
	struct keyed *senders = arena_array(scratch, struct keyed, rows->n);
	size_t n = 0;
	for (uint32_t i = 0; i < rows->n; i++) {
		senders[i] = (struct keyed){rows->senders[i], i};
		for (uint32_t item = 0; item < rows->dims; item++) {
			n += !isnan(row_at(rows, i)[item]);
		}
	}
	sort_stable(senders, rows->n, sizeof(*senders), by_key);
	crowd->labels = arena_array(scratch, struct label, n + 1);
	for (uint32_t source = 0; source < rows->n; source++) {
		const double *row = row_at(rows, (uint32_t)senders[source].place);
		for (uint32_t item = 0; item < rows->dims; item++) {
			if (!isnan(row[item])) {
				crowd->labels[crowd->n_labels++] = (struct label){row[item], source, item};
			}
		}
	}
	assert(crowd->n_labels == n);
}

/* Classes are numbered as they appear among the labels, so that their names have no effect. `sorted` is scratch. */
static void number_classes(struct crowd *crowd, struct keyed *sorted, struct arena *scratch)
{
	size_t *first_alike = arena_array(scratch, size_t, crowd->n_labels);
	for (size_t i = 0; i < crowd->n_labels; i++) {
		sorted[i] = (struct keyed){crowd->labels[i].value, i};
	}
	sort_stable(sorted, crowd->n_labels, sizeof(*sorted), by_key);
	for (size_t i = 0, first = 0; i < crowd->n_labels; i++) {
		first = sorted[i].key == sorted[first].key ? first : i;
		first_alike[sorted[i].place] = sorted[first].place;
	}
	crowd->classes = arena_array(scratch, double, crowd->n_labels);
	for (size_t i = 0; i < crowd->n_labels; i++) {
		struct label *label = &crowd->labels[i];
		if (first_alike[i] == i) {
			label->class = (uint32_t)crowd->n_classes;
			crowd->classes[crowd->n_classes++] = label->value;
		} else {
			label->class = crowd->labels[first_alike[i]].class;
		}
	}
}

/* A source has a cell for each class that it has named. `sorted` is scratch. */
static void number_cells(struct crowd *crowd, struct keyed *sorted, struct arena *scratch)
{
	for (size_t i = 0; i < crowd->n_labels; i++) {
		const struct label *label = &crowd->labels[i];
		sorted[i] = (struct keyed){(double)(label->source * crowd->n_classes + label->class), i};
	}
	sort_stable(sorted, crowd->n_labels, sizeof(*sorted), by_key);
	crowd->first_cell = arena_array(scratch, size_t, crowd->n_sources + 1);
	for (size_t i = 0; i < crowd->n_labels; i++) {
		struct label *label = &crowd->labels[sorted[i].place];
		if (i == 0 || sorted[i].key != sorted[i - 1].key) {
			crowd->n_cells++;
			crowd->first_cell[label->source + 1]++;
		}
		label->cell = (uint32_t)crowd->n_cells - 1;
	}
	for (size_t source = 0; source < crowd->n_sources; source++) {
		crowd->first_cell[source + 1] += crowd->first_cell[source];
	}
}

/* The probabilities start as the shares of the labels. */
static void count_votes(const struct crowd *crowd)
{
	const size_t n = crowd->n_classes;
	for (const struct label *label = crowd->labels; label < crowd->labels + crowd->n_labels; label++) {
		crowd->truths[label->item * n + label->class]++;
	}
	for (double *own = crowd->truths; own < crowd->truths + crowd->n_items * n; own += n) {
		const double total = sum_of_values(own, n);
		for (size_t c = 0; c < n; c++) {
			own[c] = total > 0 ? own[c] / total : 1 / (double)n;
		}
	}
}

static double at_least(double number, double least)
{
	return number > least ? number : least;
}

/* The M step: the logarithms of the matrices and the priors. Cells without a label have the least probability. */
static void estimate_sources(const struct crowd *crowd, double *priors)
{
	const size_t n = crowd->n_classes;
	memset(crowd->matrices, 0, crowd->n_cells * n * sizeof(*crowd->matrices));
	for (const struct label *label = crowd->labels; label < crowd->labels + crowd->n_labels; label++) {
		for (size_t c = 0; c < n; c++) {
			crowd->matrices[label->cell * n + c] += crowd->truths[label->item * n + c];
		}
	}
	for (size_t c = 0; c < n; c++) {
		double prior = 0;
		for (size_t item = 0; item < crowd->n_items; item++) {
			prior += crowd->truths[item * n + c] / (double)crowd->n_items;
		}
		priors[c] = real_log(at_least(prior, LEAST));
		for (size_t source = 0; source < crowd->n_sources; source++) {
			const size_t first = crowd->first_cell[source], end = crowd->first_cell[source + 1];
			double sum = (double)(n - (end - first)) * LEAST;
			for (size_t cell = first; cell < end; cell++) {
				sum += at_least(crowd->matrices[cell * n + c], LEAST);
			}
			for (size_t cell = first; cell < end; cell++) {
				crowd->matrices[cell * n + c] = real_log(at_least(crowd->matrices[cell * n + c], LEAST) / sum);
			}
		}
	}
}

/* The E step. Returns the largest change of a probability. `joint` is scratch of the size of `truths`. */
static double estimate_truths(const struct crowd *crowd, const double *priors, double *joint)
{
	const size_t n = crowd->n_classes;
	double change = 0;
	for (size_t item = 0; item < crowd->n_items; item++) {
		memcpy(joint + item * n, priors, n * sizeof(*joint));
	}
	for (const struct label *label = crowd->labels; label < crowd->labels + crowd->n_labels; label++) {
		for (size_t c = 0; c < n; c++) {
			joint[label->item * n + c] += crowd->matrices[label->cell * n + c];
		}
	}
	for (size_t item = 0; item < crowd->n_items; item++) {
		double *own = joint + item * n, *truths = crowd->truths + item * n, largest = own[0], sum = 0;
		for (size_t c = 1; c < n; c++) {
			largest = at_least(own[c], largest);
		}
		for (size_t c = 0; c < n; c++) {
			own[c] = real_exp(own[c] - largest);
			sum += own[c];
		}
		for (size_t c = 0; c < n; c++) {
			change = at_least(fabs(own[c] / sum - truths[c]), change);
			truths[c] = own[c] / sum;
		}
	}
	return change;
}

static void aggregate_rows(
	const void *settings, const struct rows *rows, uint32_t n_faulty, double *out, struct arena *scratch)
{
	const struct dawid_skene_settings *own = settings;
	struct crowd crowd = {.n_items = rows->dims, .n_sources = rows->n};
	memset(out, 0, rows->dims * sizeof(*out));
	list_labels(&crowd, rows, scratch);
	if (crowd.n_labels == 0) {
		return;
	}
	struct keyed *sorted = arena_array(scratch, struct keyed, crowd.n_labels);
	number_classes(&crowd, sorted, scratch);
	number_cells(&crowd, sorted, scratch);
	const size_t n = crowd.n_classes;
	if ((double)n * (double)(2 * crowd.n_items + crowd.n_cells) > ENTRIES_MAX) {
		script_fail("`dawid-skene` takes each different value for a class, and these reports have too many: use it for "
					"labels, and `crh` for measurements");
		return;
	}
	crowd.truths = arena_array(scratch, double, crowd.n_items *n);
	crowd.matrices = arena_array(scratch, double, crowd.n_cells *n);
	double *joint = arena_array(scratch, double, crowd.n_items *n), *priors = arena_array(scratch, double, n);
	count_votes(&crowd);
	double change = INFINITY;
	for (int64_t pass = 0; pass < own->passes && change > SETTLED; pass++) {
		estimate_sources(&crowd, priors);
		change = estimate_truths(&crowd, priors, joint);
	}
	for (size_t item = 0; item < crowd.n_items; item++) {
		const double *truths = crowd.truths + item * n;
		size_t best = 0;
		for (size_t c = 1; c < n; c++) {
			best = truths[c] > truths[best] + SETTLED ? c : best;
		}
		out[item] = crowd.classes[best];
	}
}

static const struct param params[] = {
	AGGREGATOR_PARAMS("before = nnm|arc",
		"assumed number of attackers, which must be less than half of the predictions. The aggregator itself ignores "
		"it, but the pre-aggregation steps `nnm` and `arc` use it (see `before`)"),
	{PARAM(INT, "passes", struct dawid_skene_settings, passes), RANGE(0, 10000), .fallback = "100",
		.help = "maximum number of EM iterations; 0 gives the plain majority vote"},
	PARAM_END,
};

const struct aggregator aggregator_dawid_skene = {
	.plugin = {PLUGIN("dawid-skene", params, struct dawid_skene_settings),
		.summary = "estimates a confusion matrix for each validator, and from these the most likely class of each "
				   "component of a vector of labels (Dawid and Skene 1979). Use it with `workload.vector: all`",
		.facts =
			"needs a table, needs vectors, needs point predictions, takes classes, takes gaps in vectors, depends on the order of reports",
		.finish = aggregator_finish_by_sender},
	.uses_faulty = true,
	.n_min = n_min_one,
	.aggregate_rows = aggregate_rows,
	.uses_row_at = true,
	.uses_context = true, /* `eval` then reads the senders and items of its file */
};
