/* The costs of processors, from the time between two handlers.
 *
 * While messages queue at a node, the gap between handling one and the next is CPU time. If the node sent m distinct
 * messages during the gap, and c copies of them in total, synod assumes gap = `receive` + m * `sign` + c * `send`.
 * It fits this model by least squares to the shortest gaps for each m and c. */
#include "calibration.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_multifit.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <stdlib.h>

#define PILE_LEAST 20   /* gaps without idle time that a cost needs */
#define USUAL_SHARE .1  /* of the gaps of the commonest kind of message; a chosen number */
#define GAPS_MOST 50000 /* more would hardly improve the result */

/* The time between two handlers, the kind of the second message, and the messages that the processor sent between them. */
struct gap {
	double ns;
	uint32_t kind;
	double size_bytes;
	bool from_client;
	double n_copies, n_messages;
	double weight;
	double unhindered_ns; /* the gap if both messages had taken the shortest time of their senders */
};

static bool same_message(const struct logged_message *a, const struct logged_message *b)
{
	return a->sent_ns == b->sent_ns && a->number == b->number && a->kind == b->kind;
}

static size_t take_gaps(const struct message_log *log, const struct timeline *node, struct gap *gaps)
{
	const uint32_t n_nodes = log->n_nodes;
	size_t s = 0, n = 0;
	double *shortest = memory_zeroed(n_nodes, sizeof(*shortest)); /* by sender */
	for (uint32_t i = 0; i < n_nodes; i++) {
		shortest[i] = INFINITY;
	}
	for (size_t i = 0; i < node->n_handled; i++) {
		const struct logged_message *message = node->handled[i];
		shortest[message->from] = fmin(shortest[message->from], message->received_ns - message->sent_ns);
	}
	for (size_t i = 0; i < node->n_handled; i++) {
		double at = node->handled[i]->received_ns;
		struct gap gap = {.kind = node->handled[i]->kind, .weight = 1};
		for (size_t first = s; s < node->n_sent && node->sent[s]->sent_ns < at; s++) {
			gap.n_copies++;
			gap.n_messages += s == first || !same_message(node->sent[s - 1], node->sent[s]);
		}
		if (i > 0) {
			const struct logged_message *first = node->handled[i - 1], *second = node->handled[i];
			gap.ns = at - first->received_ns;
			gap.unhindered_ns = second->sent_ns + shortest[second->from] - first->sent_ns - shortest[first->from];
			gap.size_bytes = second->size_bytes;
			gap.from_client = second->from >= log->n_validators;
			gaps[n++] = gap;
		}
	}
	free(shortest);
	return n;
}

static int compare_gaps(const void *a, const void *b)
{
	const struct gap *x = a, *y = b;
	return x->kind != y->kind            ? (x->kind > y->kind) - (x->kind < y->kind)
		: x->n_copies != y->n_copies     ? (x->n_copies > y->n_copies) - (x->n_copies < y->n_copies)
		: x->n_messages != y->n_messages ? (x->n_messages > y->n_messages) - (x->n_messages < y->n_messages)
										 : (x->ns > y->ns) - (x->ns < y->ns);
}

/* The place at which ascending values are densest. Source: Bickel, Fruehwirth, On a fast, robust estimator of the mode, 2006. */
static double half_sample_mode(const double *values, size_t n)
{
	while (n > 2) {
		size_t half = (n + 1) / 2, best = 0;
		for (size_t i = 1; i + half <= n; i++) {
			if (values[i + half - 1] - values[i] < values[best + half - 1] - values[best]) {
				best = i;
			}
		}
		values += best;
		n = half;
	}
	return (values[0] + values[n - 1]) / 2;
}

/* Are many gaps close to `at`, and hardly any below it? Then they are work without idle time. Returns the half-width of this
 * pile as a share of `at`; 0: there is none. */
static double pile_width(const double *ascending, size_t n, double at)
{
	static const double widths[] = {.003, .01, .03, .1, .3};
	for (size_t i = 0; i < sizeof(widths) / sizeof(widths[0]); i++) {
		double reach = at * widths[i] + .5;
		double below = stats_ecdf(ascending, n, at - reach) * (double)n;
		double within = stats_ecdf(ascending, n, at + reach) * (double)n - below;
		double beside = stats_ecdf(ascending, n, at + 3 * reach) * (double)n - below - within;
		if (within >= PILE_LEAST && within > 2 * beside && within > below) {
			return widths[i];
		}
	}
	return 0;
}

/* Were most messages of the pile sent at this distance already? The pile is then the rhythm of the load, and no work. */
static bool is_rhythm(const struct gap *gaps, size_t n, double at, double width)
{
	const double reach = at * fmin(fmax(2 * width, .05), .35);
	size_t n_within = 0, n_explained = 0;
	for (size_t i = 0; i < n; i++) {
		const bool within = fabs(gaps[i].ns - at) <= at * width + .5;
		n_within += within;
		n_explained += within && fabs(gaps[i].unhindered_ns - at) <= reach;
	}
	return 2 * n_explained > n_within;
}

/* The shortest time between two validators from sending to handling. The rhythm of a protocol, which also creates piles of
 * equal gaps, is at least as slow, since it waits for answers. */
static double shortest_way(const struct message_log *log)
{
	double least = INFINITY;
	for (size_t i = 0; i < log->n; i++) {
		const struct logged_message *message = &log->messages[i];
		if (message->from < log->n_validators && message->to < log->n_validators) {
			least = fmin(least, message->received_ns - message->sent_ns); /* fmin ignores NaN */
		}
	}
	return least;
}

/* Finds the piles of equal gaps below `most` ns, one for each kind of work. Sorts the gaps. If some piles are narrow, wide
 * ones are discarded as chance. */
static size_t find_piles(struct gap *gaps, size_t n, double most, struct gap *piles, double *width)
{
	double *values = memory_zeroed(2 * n + 1, sizeof(*values)), *widths = values + n, narrowest = INFINITY;
	size_t n_piles = 0, n_narrow = 0;
	sort_stable(gaps, n, sizeof(*gaps), compare_gaps);
	for (size_t first = 0, next; first < n; first = next) {
		for (next = first; next < n && gaps[next].kind == gaps[first].kind &&
			 gaps[next].n_copies == gaps[first].n_copies && gaps[next].n_messages == gaps[first].n_messages;
			 next++) {
			values[next - first] = gaps[next].ns;
		}
		double at = half_sample_mode(values, next - first);
		double found = pile_width(values, next - first, at);
		if (found > 0 && at <= most && !is_rhythm(gaps + first, next - first, at, found)) {
			piles[n_piles] = gaps[first];
			piles[n_piles].ns = at;
			piles[n_piles++].weight = (double)(next - first);
			narrowest = fmin(narrowest, found);
			widths[n_piles - 1] = found;
		}
	}
	for (size_t i = 0; i < n_piles; i++) {
		if (widths[i] < 4 * narrowest) {
			*width = fmax(*width, widths[i]);
			piles[n_narrow] = piles[i];
			piles[n_narrow++].weight *= piles[i].weight; /* small piles may be chance */
		}
	}
	free(values);
	return n_narrow;
}

/* The unknowns: a cost for each kind with piles, and the costs of sending a message and a copy. */
struct costs {
	size_t n_kinds, n_sending; /* costs of sending: none, only the message's, or both */
	double copies_each;        /* copies of a message if sending has only one cost */
	size_t *columns;           /* by kind; SIZE_MAX: none */
	double *values, *errors;
	double spread_ns;
};

/* The number of separable costs of sending is the rank of the differences between piles of one kind. */
static void costs_init(struct costs *costs, const struct gap *piles, size_t n, uint32_t n_kinds)
{
	double copies = 0, messages = 0;
	*costs = (struct costs){.columns = memory_zeroed(n_kinds, sizeof(*costs->columns))};
	for (uint32_t i = 0; i < n_kinds; i++) {
		costs->columns[i] = SIZE_MAX;
	}
	for (size_t i = 0; i < n; i++) {
		size_t *column = &costs->columns[piles[i].kind];
		*column = *column == SIZE_MAX ? costs->n_kinds++ : *column;
		for (size_t k = 0; k < i; k++) {
			double more_copies = piles[i].n_copies - piles[k].n_copies;
			double more_messages = piles[i].n_messages - piles[k].n_messages;
			if (piles[i].kind == piles[k].kind && costs->n_sending == 0 && more_messages != 0) {
				copies = more_copies;
				messages = more_messages;
				costs->copies_each = copies / messages;
				costs->n_sending = 1;
			} else if (piles[i].kind == piles[k].kind && more_copies * messages != copies * more_messages) {
				costs->n_sending = 2;
			}
		}
	}
	costs->values = memory_zeroed(2 * (costs->n_kinds + 2), sizeof(*costs->values));
	costs->errors = costs->values + costs->n_kinds + 2;
}

static void costs_finish(struct costs *costs)
{
	free(costs->values);
	free(costs->columns);
}

static void least_squares(struct costs *costs, const struct gap *gaps, size_t n)
{
	size_t n_costs = costs->n_kinds + costs->n_sending;
	gsl_matrix *x = gsl_matrix_calloc(n, n_costs), *covariance = gsl_matrix_alloc(n_costs, n_costs);
	gsl_vector *y = gsl_vector_alloc(n), *weights = gsl_vector_alloc(n), *found = gsl_vector_alloc(n_costs);
	gsl_multifit_linear_workspace *space = gsl_multifit_linear_alloc(n, n_costs);
	double left;
	for (size_t i = 0; i < n; i++) {
		gsl_vector_set(y, i, gaps[i].ns);
		gsl_vector_set(weights, i, gaps[i].weight);
		gsl_matrix_set(x, i, costs->columns[gaps[i].kind], 1);
		if (costs->n_sending > 0) {
			gsl_matrix_set(x, i, costs->n_kinds, gaps[i].n_messages);
		}
		if (costs->n_sending > 1) {
			gsl_matrix_set(x, i, costs->n_kinds + 1, gaps[i].n_copies);
		}
	}
	gsl_multifit_wlinear(x, weights, y, found, covariance, &left, space);
	double variance = n > n_costs ? left / (double)(n - n_costs) : 0;
	for (size_t k = 0; k < n_costs; k++) {
		costs->values[k] = gsl_vector_get(found, k);
		costs->errors[k] = sqrt(variance * gsl_matrix_get(covariance, k, k));
	}
	costs->spread_ns = sqrt(variance);
	gsl_multifit_linear_free(space);
	gsl_vector_free(found);
	gsl_vector_free(weights);
	gsl_vector_free(y);
	gsl_matrix_free(covariance);
	gsl_matrix_free(x);
}

/* Repeatedly discards gaps that are far from the estimate, until none has idle time. Returns the number of the others. */
static size_t refine(struct costs *costs, const struct gap *gaps, size_t n, double width, struct gap *near)
{
	double reach = INFINITY;
	size_t n_near = 0, stride = n / GAPS_MOST + 1;
	for (int round = 0; round < 40; round++) {
		n_near = 0;
		for (size_t i = 0; i < n; i += stride) {
			if (costs->columns[gaps[i].kind] == SIZE_MAX) {
				continue;
			}
			const double *sending = costs->values + costs->n_kinds;
			double expected = costs->values[costs->columns[gaps[i].kind]] + sending[0] * gaps[i].n_messages +
				sending[1] * gaps[i].n_copies;
			if (fabs(gaps[i].ns - expected) <= fmin(reach, width * expected + .5)) {
				near[n_near++] = gaps[i];
			}
		}
		if (n_near < PILE_LEAST + costs->n_kinds + 2) {
			return 0;
		}
		least_squares(costs, near, n_near);
		double closer = fmax(fmin(reach, 3 * costs->spread_ns), 1);
		if (closer > .99 * reach) {
			break;
		}
		reach = closer;
	}
	return n_near;
}

static struct interval interval_of(size_t n, double cost, double error)
{
	cost = fmax(cost, 0);
	double reach = gsl_cdf_ugaussian_Pinv(.975) * error;
	return (struct interval){n, cost, fmax(cost - reach, 0), cost + reach};
}

/* Returns its column. A rare kind does not count, since it may be a retransmission whose signature needs no second check. */
static size_t cheapest_usual_kind(const struct costs *costs, const struct gap *gaps, size_t n)
{
	size_t *counts = memory_zeroed(costs->n_kinds, sizeof(*counts)), commonest = 0;
	for (size_t i = 0; i < n; i++) {
		const size_t column = costs->columns[gaps[i].kind];
		commonest = ++counts[column] > counts[commonest] ? column : commonest;
	}
	size_t least = commonest;
	for (size_t k = 0; k < costs->n_kinds; k++) {
		const bool is_usual = (double)counts[k] >= USUAL_SHARE * (double)counts[commonest];
		least = is_usual && costs->values[k] < costs->values[least] ? k : least;
	}
	free(counts);
	return least;
}

/* The costs that do not depend on sizes. Sorts the gaps. */
static void estimate_by_kind(const struct message_log *log, struct gap *gaps, size_t n, struct work *work)
{
	struct gap *piles = memory_zeroed(2 * n + 1, sizeof(*piles)), *near = piles + n;
	size_t n_near = 0;
	double width = .03;
	*work = (struct work){.receive_ns = memory_zeroed(log->n_kinds, sizeof(*work->receive_ns))};
	size_t n_piles = find_piles(gaps, n, .9 * shortest_way(log), piles, &width);
	struct costs costs;
	costs_init(&costs, piles, n_piles, log->n_kinds);
	if (n_piles > 0) {
		least_squares(&costs, piles, n_piles);
		n_near = refine(&costs, gaps, n, width, near);
	}
	if (n_near > 0) {
		const size_t least = cheapest_usual_kind(&costs, near, n_near);
		work->seen = true;
		work->spread_ns = costs.spread_ns;
		work->receive = interval_of(n_near, costs.values[least], costs.errors[least]);
		work->sign = interval_of(n_near, costs.values[costs.n_kinds], costs.errors[costs.n_kinds]);
		work->send = interval_of(n_near, costs.values[costs.n_kinds + 1], costs.errors[costs.n_kinds + 1]);
		work->copies_each = costs.n_sending == 1 ? costs.copies_each : 0;
		for (uint32_t i = 0; i < log->n_kinds; i++) {
			size_t column = costs.columns[i];
			work->receive_ns[i] = column == SIZE_MAX ? work->receive.mean : fmax(costs.values[column], 0);
		}
	}
	costs_finish(&costs);
	free(piles);
}

/* --- The cost of a byte --- */

/* Verifying signatures costs more than this for each of their bytes, and is no cost of bytes. */
#define BYTE_NS_MOST 200
#define SOONER_SHARE .02 /* of the large messages may contradict a cost */

/* A processor cannot handle a message sooner after the previous one than its bytes cost. A network card gives no such limit,
 * since small messages overtake large ones. */
static double most_per_byte(const struct gap *gaps, size_t n, double *values)
{
	size_t n_large = 0;
	for (size_t i = 0; i < n; i++) {
		if (gaps[i].size_bytes >= LARGE_BYTES) {
			values[n_large++] = gaps[i].ns / gaps[i].size_bytes;
		}
	}
	stats_sort(values, n_large);
	return n_large < PILE_LEAST ? (double)NAN : values[(size_t)(SOONER_SHARE * (double)n_large)];
}

/* The mean size of the cheapest kind, whose bytes are a part of `receive`. */
static double size_within_receive(const struct gap *gaps, size_t n, const struct work *work)
{
	double least = INFINITY;
	for (size_t first = 0, next; first < n; first = next) {
		double sum = 0;
		for (next = first; next < n && gaps[next].kind == gaps[first].kind; next++) {
			sum += gaps[next].size_bytes;
		}
		if (work->receive_ns[gaps[first].kind] == work->receive.mean) {
			least = fmin(least, sum / (double)(next - first));
		}
	}
	return least;
}

/* The pile of the further time for each byte, among the large messages of one kind. Those of clients are left out, since a busy
 * card passes them on at the same distances. `n` is 0 if there is no pile. */
static struct interval pile_per_byte(
	const struct gap *gaps, size_t n, const struct work *work, double small_bytes, double *values)
{
	const double per_mb = 1e6; /* piles are at least 1 wide */
	size_t n_large = 0;
	for (const struct gap *gap = gaps; gap < gaps + n; gap++) {
		const double other_ns = work->receive.mean + work->sign.mean * gap->n_messages +
			work->send.mean * gap->n_copies;
		if (gap->size_bytes >= small_bytes + LARGE_BYTES && !gap->from_client) {
			values[n_large++] = per_mb * (gap->ns - other_ns) / (gap->size_bytes - small_bytes);
		}
	}
	if (n_large < PILE_LEAST) {
		return (struct interval){0};
	}
	stats_sort(values, n_large);
	const double at = half_sample_mode(values, n_large);
	const double reach = at > 0 ? at * pile_width(values, n_large, at) : 0;
	if (reach == 0) {
		return (struct interval){0};
	}
	const size_t first = (size_t)lround(stats_ecdf(values, n_large, at - reach - .5) * (double)n_large);
	const size_t n_pile = (size_t)lround(stats_ecdf(values, n_large, at + reach + .5) * (double)n_large) - first;
	const double error = gsl_stats_sd(values + first, 1, n_pile) / sqrt((double)n_pile);
	return interval_of(n_pile, values[first + n_pile / 2] / per_mb, error / per_mb);
}

/* `gaps` are sorted by kind. */
static struct byte_cost estimate_per_byte(const struct gap *gaps, size_t n, const struct work *work)
{
	double *values = memory_zeroed(n + 1, sizeof(*values));
	struct byte_cost cost = {.most = most_per_byte(gaps, n, values)};
	const double small_bytes = size_within_receive(gaps, n, work);
	for (size_t first = 0, next; first < n && work->seen; first = next) {
		for (next = first; next < n && gaps[next].kind == gaps[first].kind;) {
			next++;
		}
		const struct interval found = pile_per_byte(gaps + first, next - first, work, small_bytes, values);
		const bool is_visible = found.mean * LARGE_BYTES > work->spread_ns + 2;
		if (found.n > cost.found.n && is_visible && found.mean <= fmin(1.1 * cost.most, BYTE_NS_MOST)) {
			cost.found = found;
			cost.kind = gaps[first].kind;
		}
	}
	free(values);
	return cost;
}

void work_estimate(const struct message_log *log, const struct timeline *nodes, bool with_bytes, struct work *work)
{
	struct gap *gaps = memory_zeroed(log->n + 1, sizeof(*gaps));
	size_t n = 0;
	for (uint32_t i = 0; i < log->n_validators; i++) {
		n += take_gaps(log, &nodes[i], gaps + n);
	}
	estimate_by_kind(log, gaps, n, work);
	struct byte_cost byte = estimate_per_byte(gaps, n, work);
	if (!with_bytes) {
		byte.found = (struct interval){0};
	}
	if (byte.found.n > 0) {
		for (size_t i = 0; i < n; i++) {
			gaps[i].ns -= byte.found.mean * gaps[i].size_bytes;
			gaps[i].unhindered_ns -= byte.found.mean * gaps[i].size_bytes;
		}
		free(work->receive_ns);
		estimate_by_kind(log, gaps, n, work);
	}
	work->byte = work->seen ? byte : (struct byte_cost){.most = byte.most};
	free(gaps);
}
