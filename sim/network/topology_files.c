/* Topologies from a file. Each gets a list of links, into which the reader also turns a matrix (tables/link_tables.c). The
 * world's links have both directions, and an exchange uses only those that are arcs. */
#include "topology_inner.h"

#include "base/param_refuse.h"
#include "base/sort_order.h"
#include "tables/network_tables.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define ROUNDED_SUM .0101 /* weights may be rounded, such as 0.33 */

struct edge_list {
	const struct csv_table *file;
	const char *column;
	bool is_directed;
};

#define LIST_PARAMS \
	{PARAM(STRING, "column", struct edge_list, column), .flags = PARAM_NONE | PARAM_HEADING, .fallback = "none", \
		.help = "name of the column that holds the links' delays. With `none`, the column called delay " \
				"or latency is used, if there is one"}, \
	{ \
		PARAM(BOOL, "directed", struct edge_list, is_directed), \
			.fallback = "off", .facts = "needs an exchange if directed = on", \
			.help = "whether links are one-way under the protocol `exchange`, so that values travel only " \
					"from a link's source to its target" \
	}

static const struct param edge_list_params[] = {
	{PARAM(TABLE, "file", struct edge_list, file), .flags = PARAM_REQUIRED,
		.columns = "source/from/any (validator)|target/to/any (validator)|[delay/any (ms, one way)]",
		.help = "CSV file with one link per row. A row gives two validators, by name or by index from 0, and "
				"optionally the link's one-way delay in ms, which replaces `network.latency`"},
	LIST_PARAMS,
	PARAM_END,
};

static const struct param weighted_params[] = {
	{PARAM(TABLE, "file", struct edge_list, file), .flags = PARAM_REQUIRED,
		.columns =
			"source/from/any (validator)|target/to/any (validator)|weight/any (number)|[delay/any (ms, one way)]",
		.help = "CSV file with one link per row: its source, its target, and the mixing weight that the target gives "
				"to the source's value. A validator's own value gets the weight that is left to reach a sum of 1. "
				"Unless `directed` is on, a row also defines the reverse link, if that has no row of its own"},
	LIST_PARAMS,
	PARAM_END,
};

static const struct param matrix_params[] = {
	{PARAM(TABLE, "file", struct edge_list, file), .flags = PARAM_REQUIRED, .columns = LINK_MATRIX_COLUMNS,
		.help = "CSV file with a square matrix. Row i holds the mixing weights that validator i gives to each "
				"validator's value, and must sum to 1. A matrix that contains only 0 and 1 is read as an adjacency "
				"matrix without weights"},
	PARAM_END,
};

#define NOT_GIVEN (-1)

static sim_time row_delay_ns(const struct csv_table *file, size_t row)
{
	return link_rows_have_delays(file) ? (sim_time)(file->cells[(row + 1) * file->n_columns - 1] * SIM_MS + .5) : 0;
}

static sim_time edge_list_longest_ns(const void *settings)
{
	const struct csv_table *file = ((const struct edge_list *)settings)->file;
	sim_time longest = 0;
	for (size_t i = 0; i < file->n_rows; i++) {
		longest = row_delay_ns(file, i) > longest ? row_delay_ns(file, i) : longest;
	}
	return longest;
}

/* Other rows have a validator's own weight, or the weight 0. */
static bool is_link(const struct csv_table *file, const double *row)
{
	return row[0] != row[1] && (!link_rows_have_weights(file) || row[2] > 0);
}

/* The file's edges. An edge that occurs in both directions has a delay for each. */
static struct links *edge_list_link(const void *settings, struct arena *arena, uint64_t seed, uint32_t n)
{
	const struct csv_table *file = ((const struct edge_list *)settings)->file;
	struct edge *edges = arena_array(arena, struct edge, file->n_rows + 1);
	struct link_delay *delays = arena_array(arena, struct link_delay, file->n_rows + 1);
	size_t n_edges = 0, n_rows = 0;
	for (size_t i = 0; i < file->n_rows; i++) {
		const double *row = &file->cells[i * file->n_columns];
		uint32_t u = (uint32_t)row[0], v = (uint32_t)row[1];
		sim_time ns = row_delay_ns(file, i);
		if (is_link(file, row)) {
			delays[n_rows++] = u < v ? (struct link_delay){u, v, ns, NOT_GIVEN}
									 : (struct link_delay){v, u, NOT_GIVEN, ns};
		}
	}
	sort_stable(delays, n_rows, sizeof(*delays), link_delays_compare);
	for (size_t i = 0; i < n_rows; i++) {
		struct link_delay *last = n_edges == 0 ? NULL : &delays[n_edges - 1];
		if (last == NULL || last->u != delays[i].u || last->v != delays[i].v) {
			delays[n_edges] = delays[i];
			edges[n_edges++] = (struct edge){delays[i].u, delays[i].v};
		} else {
			last->ns = delays[i].ns == NOT_GIVEN ? last->ns : delays[i].ns;
			last->back_ns = delays[i].back_ns == NOT_GIVEN ? last->back_ns : delays[i].back_ns;
		}
	}
	for (size_t i = 0; i < n_edges; i++) {
		delays[i].ns = delays[i].ns == NOT_GIVEN ? delays[i].back_ns : delays[i].ns;
		delays[i].back_ns = delays[i].back_ns == NOT_GIVEN ? delays[i].ns : delays[i].back_ns;
	}
	struct links *links = links_make(arena, n, edges, n_edges);
	links->delays = delays;
	links->n_delays = link_rows_have_delays(file) ? n_edges : 0;
	return links;
}

/* Finds a row with another delay than an earlier row for the same direction. Returns n_rows if there is none. */
static size_t contradicting_row(const struct csv_table *file, const struct links *links)
{
	size_t i = 0;
	for (; links->n_delays > 0 && i < file->n_rows; i++) {
		const double *row = &file->cells[i * file->n_columns];
		if (is_link(file, row) &&
			links_delay_ns(links, (uint32_t)row[0], (uint32_t)row[1], 0) != row_delay_ns(file, i)) {
			return i;
		}
	}
	return file->n_rows;
}

/* --- Directions and weights --- */

static int compare_arcs(const void *left, const void *right)
{
	const struct arc *a = left, *b = right;
	return a->from != b->from ? ORDER(a->from, b->from) : ORDER(a->to, b->to);
}

/* The file's rows in ascending order, with room for as many more. */
static struct arc *sorted_rows(const struct csv_table *file, struct arena *arena)
{
	struct arc *arcs = arena_array(arena, struct arc, 2 * file->n_rows + 1);
	for (size_t i = 0; i < file->n_rows; i++) {
		const double *row = &file->cells[i * file->n_columns];
		arcs[i] = (struct arc){(uint32_t)row[0], (uint32_t)row[1], link_rows_have_weights(file) ? row[2] : 1};
	}
	sort_stable(arcs, file->n_rows, sizeof(*arcs), compare_arcs);
	return arcs;
}

/* The arcs with the weights as they are written. An own weight that the file lacks is the rest up to 1. Writes the sum of each
 * validator's weights to the zeroed `sums`. */
static struct arcs written_arcs(const struct edge_list *list, struct arena *arena, uint32_t n, double *sums)
{
	struct arcs arcs = {.all = sorted_rows(list->file, arena), .own_weights = arena_array(arena, double, n)};
	bool *has_own = arena_array(arena, bool, n);
	size_t n_rows = list->file->n_rows;
	for (size_t i = 0; i < list->file->n_rows; i++) {
		const struct arc reverse = {arcs.all[i].to, arcs.all[i].from, arcs.all[i].weight};
		const bool is_one_way = bsearch(&reverse, arcs.all, list->file->n_rows, sizeof(reverse), compare_arcs) == NULL;
		arcs.is_directed |= is_one_way && list->is_directed;
		if (is_one_way && !list->is_directed) {
			arcs.all[n_rows++] = reverse;
		}
	}
	sort_stable(arcs.all, n_rows, sizeof(*arcs.all), compare_arcs);
	for (size_t i = 0; i < n_rows; i++) {
		const struct arc arc = arcs.all[i];
		if (i + 1 < n_rows && compare_arcs(&arc, &arcs.all[i + 1]) == 0) {
			continue;
		}
		sums[arc.to] += arc.weight;
		if (arc.from == arc.to) {
			has_own[arc.to] = true;
			arcs.own_weights[arc.to] = arc.weight;
		} else if (arc.weight > 0) {
			arcs.all[arcs.n++] = arc;
		}
	}
	for (uint32_t i = 0; i < n; i++) {
		if (!has_own[i] && sums[i] < 1) {
			arcs.own_weights[i] = 1 - sums[i];
			sums[i] = 1;
		}
	}
	return arcs;
}

static struct arcs edge_list_arcs(const void *settings, struct arena *arena, uint64_t seed, uint64_t round, uint32_t n)
{
	const struct edge_list *list = settings;
	const bool has_weights = link_rows_have_weights(list->file);
	if (!has_weights && !list->is_directed) {
		return (struct arcs){0};
	}
	double *sums = arena_array(arena, double, n);
	struct arcs arcs = written_arcs(list, arena, n, sums);
	if (!has_weights) {
		arcs.own_weights = NULL;
		return arcs.is_directed ? arcs : (struct arcs){0};
	}
	for (size_t i = 0; i < arcs.n; i++) {
		arcs.all[i].weight /= sums[arcs.all[i].to];
	}
	for (uint32_t i = 0; i < n; i++) {
		assert(sums[i] > 0);
		arcs.own_weights[i] /= sums[i];
	}
	return arcs;
}

static bool check_weights(const struct edge_list *list, uint32_t n, struct arena *scratch, char error[256])
{
	const struct arc *rows = sorted_rows(list->file, scratch);
	for (size_t i = 1; i < list->file->n_rows; i++) {
		if (compare_arcs(&rows[i - 1], &rows[i]) == 0 && rows[i - 1].weight != rows[i].weight) {
			snprintf(error, 256, "has two weights for the link from %u to %u: remove one", rows[i].from, rows[i].to);
			return false;
		}
	}
	double *sums = arena_array(scratch, double, n);
	written_arcs(list, scratch, n, sums);
	for (uint32_t i = 0; i < n; i++) {
		if (fabs(sums[i] - 1) > ROUNDED_SUM) {
			snprintf(error, 256,
				"must give each validator weights with the sum 1, but those that validator %u applies add up to %g. "
				"They are its row in a matrix, or the links that lead to it in a list",
				i, sums[i]);
			return false;
		}
	}
	return true;
}

/* --- The plugins --- */

static bool edge_list_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct csv_table *file = ((const struct edge_list *)settings)->file;
	uint32_t n = shape->n_validators;
	*param = "file";
	if (!link_rows_check(file, n, error)) {
		return false;
	}
	struct arena scratch = {0};
	const struct links *links = edge_list_link(settings, &scratch, 0, n);
	size_t contradicts = contradicting_row(file, links);
	uint32_t apart = links_first_apart(links, n);
	const bool weights_fit = apart < n || !link_rows_have_weights(file) || check_weights(settings, n, &scratch, error);
	arena_finish(&scratch);
	if (contradicts < file->n_rows) {
		link_row_refuse(file, contradicts, error);
		return false;
	}
	if (apart < n) {
		snprintf(error, 256, "is not connected: validator 0 cannot reach validator %u", apart);
		return false;
	}
	return weights_fit;
}

static bool matrix_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct edge_list *list = settings;
	double last = 0;
	for (size_t i = 0; i < list->file->n_rows; i++) {
		const double *row = &list->file->cells[i * list->file->n_columns];
		last = fmax(last, fmax(row[0], row[1]));
	}
	list->is_directed = true;
	if (last + 1 != shape->n_validators) {
		return param_refuse("file", param, error,
			"has entries for %.0f validators, but the scenario has %u: set `validators`", last + 1,
			shape->n_validators);
	}
	return edge_list_finish(settings, shape, param, error);
}

#define FROM_FILE .link = edge_list_link, .longest_ns = edge_list_longest_ns, .arcs = edge_list_arcs

const struct topology topology_edges = {
	.plugin = {PLUGIN("edges", edge_list_params, struct edge_list),
		.summary = "a graph whose links are listed in a file", .finish = edge_list_finish},
	FROM_FILE,
};

const struct topology topology_weighted_edges = {
	.plugin = {PLUGIN("weighted-edges", weighted_params, struct edge_list),
		.summary = "a graph whose links and mixing weights are listed in a file; for the protocol `exchange`",
		.facts = "needs an exchange", .finish = edge_list_finish},
	FROM_FILE,
};

const struct topology topology_matrix = {
	.plugin = {PLUGIN("matrix", matrix_params, struct edge_list),
		.summary = "a graph given by a mixing matrix or an adjacency matrix in a file; for the protocol `exchange`",
		.facts = "needs an exchange", .finish = matrix_finish},
	FROM_FILE,
};
