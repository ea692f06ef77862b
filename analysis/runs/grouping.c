#include "grouping.h"
#include "level_names.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "results/where.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Compares two rows by the factors in `bits`. */
static int compare_factors(const struct frame *frame, uint64_t bits, size_t a, size_t b)
{
	for (size_t f = 0; f < frame->n_factors; f++) {
		if ((bits >> f & 1) == 0) {
			continue;
		}
		size_t x = frame->factors[f].of_row[a], y = frame->factors[f].of_row[b];
		if (x != y) {
			return x < y ? -1 : 1;
		}
	}
	return 0;
}

struct order {
	const struct frame *frame;
	uint64_t bits;
};

static int compare_rows(const void *a, const void *b, void *context)
{
	const struct order *order = context;
	return compare_factors(order->frame, order->bits, *(const size_t *)a, *(const size_t *)b);
}

size_t frame_number(const struct frame *frame, const bool *selected, uint64_t bits, size_t *of_row, size_t *first_row)
{
	size_t *sorted = memory_zeroed(frame->n_rows, sizeof(*sorted)), n_sorted = 0, n = 0;
	for (size_t row = 0; row < frame->n_rows; row++) {
		of_row[row] = SIZE_MAX;
		if (selected != NULL && !selected[row]) {
			continue;
		}
		/* The replications of a point follow each other, and only the first needs sorting. */
		if (n_sorted > 0 && compare_factors(frame, bits, sorted[n_sorted - 1], row) == 0) {
			of_row[row] = sorted[n_sorted - 1];
		} else {
			sorted[n_sorted++] = row;
		}
	}
	sort_stable_with(sorted, n_sorted, sizeof(*sorted), compare_rows, &(struct order){frame, bits});
	for (size_t i = 0; i < n_sorted;
		 i++) { /* `of_row` first has an earlier row with the same setting, or the row itself */
		const bool begins = i == 0 || compare_factors(frame, bits, sorted[i - 1], sorted[i]) != 0;
		of_row[sorted[i]] = begins ? sorted[i] : of_row[sorted[i - 1]];
	}
	for (size_t row = 0; row < frame->n_rows; row++) {
		if (of_row[row] == row) {
			first_row[n] = row;
			of_row[row] = n++;
		} else if (of_row[row] != SIZE_MAX) {
			of_row[row] = of_row[of_row[row]];
		}
	}
	free(sorted);
	return n;
}

static const char *shown(
	const struct grouping *grouping, const struct factor *factor, size_t level, char buffer[LABEL_MAX])
{
	if (grouping->with_units && factor->given != NULL && factor->given[level] != NULL) {
		return factor->given[level];
	}
	const char *text = grouping->with_units ? factor_written(factor, level, buffer) : factor->levels[level];
	return text == buffer || grouping->as_written ? text : factor->shown[level];
}

static const char *key_of(const struct grouping *grouping, size_t f)
{
	const struct factor *factor = &grouping->frame->factors[f];
	return factor->renamed ? factor->bare : grouping->as_written ? factor->key : factor->name;
}

/* Names the key and its levels. Zipped keys are joined by commas: "protocol, aggregator" and "pbft, mean". */
static void name_levels(struct grouping *grouping, const size_t *first_row)
{
	const struct frame *frame = grouping->frame;
	grouping->levels = memory_zeroed(grouping->n_levels, sizeof(*grouping->levels));
	grouping->names = memory_zeroed(grouping->n_levels, sizeof(*grouping->names));
	for (size_t f = 0; f < frame->n_factors; f++) {
		if ((grouping->key_bits >> f & 1) != 0) {
			text_append(grouping->key, sizeof(grouping->key), "%s%s", grouping->key[0] != '\0' ? ", " : "",
				key_of(grouping, f));
		}
	}
	for (size_t level = 0; level < grouping->n_levels; level++) {
		char buffer[LABEL_MAX];
		size_t n_bytes[2];
		FILE *text = must(open_memstream(&grouping->levels[level], &n_bytes[0]));
		FILE *name = must(open_memstream(&grouping->names[level], &n_bytes[1]));
		for (size_t f = 0; f < frame->n_factors; f++) {
			const struct factor *factor = &frame->factors[f];
			if ((grouping->key_bits >> f & 1) != 0) {
				size_t at = factor->of_row[first_row[level]];
				fprintf(text, "%s%s", ftell(text) > 0 ? ", " : "", factor->levels[at]);
				fprintf(name, "%s%s", ftell(name) > 0 ? ", " : "", shown(grouping, factor, at, buffer));
			}
		}
		fclose(text);
		fclose(name);
	}
}

static int compare_places(const void *a, const void *b)
{
	const struct group *x = a, *y = b;
	return x->part != y->part ? ORDER(x->part, y->part) : ORDER(x->level, y->level);
}

/* Compares two groups by their values in each replication. */
static int compare_values(const void *a, const void *b, void *context)
{
	const struct group *groups = context;
	const struct pivot_cell *x = groups[*(const size_t *)a].cell, *y = groups[*(const size_t *)b].cell;
	int order = ORDER(x->n_replications, y->n_replications);
	for (size_t i = 0; order == 0 && i < x->n_replications; i++) {
		const struct replicate *p = &x->replications[i], *q = &y->replications[i];
		order = ORDER(p->replication, q->replication);
		order = order != 0 ? order : memcmp(&p->value, &q->value, sizeof(double));
	}
	return order;
}

void grouping_measure(struct grouping *grouping, const struct column *column, const double *values)
{
	pivot_measure(&grouping->pivot, column, values);
	size_t *sorted = memory_zeroed(grouping->n, sizeof(*sorted));
	for (size_t i = 0; i < grouping->n; i++) {
		sorted[i] = i;
	}
	sort_stable_with(sorted, grouping->n, sizeof(*sorted), compare_values, grouping->groups);
	for (size_t i = 0, first = 0; i < grouping->n; i++) {
		first = i > 0 && compare_values(&sorted[i - 1], &sorted[i], grouping->groups) == 0 ? first : sorted[i];
		grouping->groups[sorted[i]].same = first;
	}
	free(sorted);
}

void grouping_init(struct grouping *grouping, const struct pivot_request *request, size_t by, bool with_units)
{
	assert(request->selected == NULL);
	const struct frame *frame = request->frame;
	*grouping = (struct grouping){.frame = frame,
		.key_bits = UINT64_C(1) << by,
		.with_units = with_units,
		.as_written = !with_units || frame_is_sheet(frame)};
	for (size_t f = 0; f < frame->n_factors; f++) {
		if (frame->factors[by].zipped && frame->factors[f].zipped) {
			grouping->key_bits |= UINT64_C(1) << f;
		}
	}
	size_t *part = memory_zeroed(frame->n_rows, sizeof(*part));
	size_t *level = memory_zeroed(frame->n_rows, sizeof(*level));
	size_t *first_row = memory_zeroed(frame->n_rows, sizeof(*first_row));
	if (frame->n_factors > 0 && (grouping->key_bits & (grouping->key_bits - 1)) == 0) {
		/* One key: its levels, in their order. */
		const struct factor *factor = &frame->factors[by];
		grouping->n_levels = factor->n_levels;
		for (size_t row = 0; row < frame->n_rows; row++) {
			level[row] = factor->of_row[row];
			first_row[level[row]] = row;
		}
	} else {
		grouping->n_levels = frame_number(frame, NULL, grouping->key_bits, level, first_row);
	}
	name_levels(grouping, first_row);
	grouping->part_row = first_row;
	grouping->n_parts = frame_number(frame, NULL, ~grouping->key_bits, part, grouping->part_row);
	struct pivot_request of_points = *request;
	of_points.keys = ALL_KEYS;
	pivot_open(&grouping->pivot, &of_points);
	grouping->n = grouping->pivot.n;
	grouping->groups = memory_zeroed(grouping->n, sizeof(*grouping->groups));
	for (size_t i = 0; i < grouping->n; i++) {
		const struct pivot_cell *cell = &grouping->pivot.cells[i];
		grouping->groups[i] = (struct group){part[cell->row], level[cell->row], cell};
	}
	sort_stable(grouping->groups, grouping->n, sizeof(*grouping->groups), compare_places);
	free(part);
	free(level);
}

void grouping_name_after(struct grouping *grouping, size_t f)
{
	const struct factor *factor = &grouping->frame->factors[f];
	snprintf(grouping->key, sizeof(grouping->key), "%s", key_of(grouping, f));
	for (size_t i = 0; i < grouping->n; i++) {
		size_t level = grouping->groups[i].level, own = factor->of_row[grouping->groups[i].cell->row];
		char buffer[LABEL_MAX];
		free(grouping->levels[level]);
		free(grouping->names[level]);
		grouping->levels[level] = memory_copy_text(factor->levels[own]);
		grouping->names[level] = memory_copy_text(shown(grouping, factor, own, buffer));
	}
}

void grouping_finish(struct grouping *grouping)
{
	for (size_t level = 0; level < grouping->n_levels; level++) {
		free(grouping->levels[level]);
		free(grouping->names[level]);
	}
	free(grouping->levels);
	free(grouping->names);
	free(grouping->part_row);
	free(grouping->groups);
	pivot_close(&grouping->pivot);
	*grouping = (struct grouping){0};
}

size_t grouping_part_size(const struct grouping *grouping, size_t first)
{
	size_t n = 1;
	while (first + n < grouping->n && grouping->groups[first + n].part == grouping->groups[first].part) {
		n++;
	}
	return n;
}

const struct group *grouping_find(const struct grouping *grouping, size_t part, size_t level)
{
	return bsearch(&(struct group){part, level}, grouping->groups, grouping->n, sizeof(struct group), compare_places);
}

const char *grouping_part_value(const struct grouping *grouping, size_t part, size_t f, char buffer[LABEL_MAX])
{
	const struct factor *factor = &grouping->frame->factors[f];
	return (grouping->key_bits >> f & 1) != 0 || factor->n_levels < 2
		? NULL
		: shown(grouping, factor, factor->of_row[grouping->part_row[part]], buffer);
}

struct part_name grouping_part_name(const struct grouping *grouping, size_t part)
{
	struct part_name name = {""};
	for (size_t f = 0; f < grouping->frame->n_factors; f++) {
		char buffer[LABEL_MAX];
		const char *value = grouping_part_value(grouping, part, f, buffer);
		if (value != NULL) {
			text_append(name.text, sizeof(name.text), "%s%s = %s", name.text[0] != '\0' ? ", " : "",
				key_of(grouping, f), value);
		}
	}
	return name;
}

size_t grouping_level(const struct grouping *grouping, const char *name)
{
	for (size_t level = 0; level < grouping->n_levels; level++) {
		if (text_reads(name, grouping->levels[level]) || text_reads(name, grouping->names[level])) {
			return level;
		}
	}
	size_t found = SIZE_MAX; /* the level at which one of the key's factors has this value */
	for (const struct group *group = grouping->groups; group < grouping->groups + grouping->n; group++) {
		for (size_t f = 0; f < grouping->frame->n_factors; f++) {
			const struct factor *factor = &grouping->frame->factors[f];
			if ((grouping->key_bits >> f & 1) == 0 || !factor_reads(factor, factor->of_row[group->cell->row], name)) {
				continue;
			}
			if (found != SIZE_MAX && found != group->level) {
				return SIZE_MAX;
			}
			found = group->level;
		}
	}
	return found;
}

void grouping_level_words(const struct grouping *grouping, size_t level, char out[LEVEL_WORDS_MAX])
{
	const struct factor *factor = grouping->frame->factors;
	while ((grouping->key_bits >> (factor - grouping->frame->factors) & 1) == 0) {
		factor++;
	}
	const char *text = grouping->levels[level];
	double number;
	size_t own = 0;
	while (own + 1 < factor->n_levels && strcmp(factor->levels[own], text) != 0) {
		own++;
	}
	if ((grouping->key_bits & (grouping->key_bits - 1)) != 0 || (factor->given != NULL && factor->given[own] != NULL)) {
		snprintf(out, LEVEL_WORDS_MAX, "%s", grouping->names[level]);
	} else if (strcmp(text, "on") == 0 || strcmp(text, "off") == 0 || strcmp(text, "auto") == 0) {
		snprintf(out, LEVEL_WORDS_MAX, "%s %s", factor->bare, text);
	} else if (text[0] != '[' && level_number(text, &number)) {
		const struct key_words *words = &factor->words;
		if (words->one[0] != '\0' && !words->is_share && number >= 0 && floor(number) == number) {
			/* "no attackers", "1 attacker" */
			snprintf(out, LEVEL_WORDS_MAX, "%s %s", number == 0 ? "no" : text, number == 1 ? words->one : words->prose);
		} else if (factor->renamed || factor->whose[0] != '\0') {
			factor_level_label(out, factor, own);
		} else {
			level_label(out, factor->key, "", factor->unit, text);
		}
	} else if (!level_nodes_words(out, factor->key, factor->whose, text)) {
		out[0] = '\0';
		factor_describe(factor, own, out, LEVEL_WORDS_MAX);
	}
}
