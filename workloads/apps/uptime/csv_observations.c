/* Recorded observations from a user's CSV file: which validator saw which website up or down, when, and with what
 * latency. Those of one website within one `interval` form a check. */
#include "uptime.h"

#include "base/sort_order.h"
#include "tables/take_columns.h"

#include <math.h>
#include <stdio.h>

static const char *const names[DATA_COLUMNS] = {"website", "validator", "time", "status", "latency"};

/* A website that is down may have no latency, which counts as 0. */
static double cell(const struct uptime *uptime, size_t row, enum recorded_column column)
{
	const double *cells = &uptime->data->cells[row * DATA_COLUMNS];
	return column == DATA_LATENCY && isnan(cells[column]) && cells[DATA_STATUS] == 0 ? 0 : cells[column];
}

bool recorded_check_columns(struct uptime *uptime, uint32_t n_validators, char error[256])
{
	const struct csv_table *data = uptime->data;
	if (!names_fit(data, DATA_WEBSITE, uptime->websites, "websites", error) ||
		!names_fit(data, DATA_VALIDATOR, n_validators, "validators", error)) {
		return false;
	}
	const double most[DATA_COLUMNS] = {(double)uptime->websites - 1, (double)n_validators - 1, 1e9, 1, 1e9};
	static const bool whole[DATA_COLUMNS] = {true, true, false, true, false};
	for (size_t row = 0; row < data->n_rows; row++) {
		for (int i = 0; i < DATA_COLUMNS; i++) {
			double value = cell(uptime, row, (enum recorded_column)i);
			if (!(value >= 0 && value <= most[i]) || (whole[i] && value != floor(value))) {
				snprintf(error, 256, "%s in %s must be a %snumber from 0 to %.0f%s, got %g", names[i],
					row_place(data, row).text, whole[i] ? "whole " : "", most[i],
					i == DATA_WEBSITE         ? " (`websites` minus 1)"
						: i == DATA_VALIDATOR ? " (`validators` minus 1)"
						: i == DATA_STATUS    ? " (1: up)"
											  : "",
					value);
				return false;
			}
		}
	}
	return true;
}

/* A row with its position in the order of checks. */
struct place_in_time {
	uint64_t round;
	uint32_t website, validator, row;
};

static int by_place(const void *a, const void *b)
{
	const struct place_in_time *x = a, *y = b;
	if (x->round != y->round) {
		return x->round < y->round ? -1 : 1;
	}
	if (x->website != y->website) {
		return x->website < y->website ? -1 : 1;
	}
	if (x->validator != y->validator) {
		return x->validator < y->validator ? -1 : 1;
	}
	return x->row < y->row ? -1 : 1;
}

const struct recorded *recorded_read(const struct uptime *uptime, struct arena *arena)
{
	const struct csv_table *data = uptime->data;
	if (data == NULL) {
		return NULL;
	}
	uint32_t n = (uint32_t)data->n_rows;
	struct place_in_time *places = arena_array(arena, struct place_in_time, n);
	struct recorded_check *checks = arena_array(arena, struct recorded_check, n);
	uint32_t *rows = arena_array(arena, uint32_t, n);
	struct recorded *recorded = arena_new(arena, struct recorded);
	for (uint32_t i = 0; i < n; i++) {
		places[i] = (struct place_in_time){
			.round = (uint64_t)floor(cell(uptime, i, DATA_TIME) * 1e9 / (double)uptime->interval_ns),
			.website = (uint32_t)cell(uptime, i, DATA_WEBSITE),
			.validator = (uint32_t)cell(uptime, i, DATA_VALIDATOR),
			.row = i,
		};
	}
	sort_stable(places, n, sizeof(*places), by_place);
	for (uint32_t i = 0; i < n; i++) {
		const struct place_in_time *at = &places[i];
		if (i == 0 || at->round != at[-1].round || at->website != at[-1].website) {
			checks[recorded->n_checks++] = (struct recorded_check){
				.round = at->round, .website = at->website, .first = i};
		}
		checks[recorded->n_checks - 1].n++;
		rows[i] = at->row;
	}
	recorded->checks = checks;
	recorded->rows = rows;
	return recorded;
}

/* The validator's first observation within the interval. */
bool recorded_tick(const struct uptime *uptime, const struct recorded *recorded, const struct recorded_check *check,
	uint32_t validator, double *status, double *latency_ms)
{
	for (uint32_t i = check->first; i < check->first + check->n; i++) {
		if (cell(uptime, recorded->rows[i], DATA_VALIDATOR) == validator) {
			*status = cell(uptime, recorded->rows[i], DATA_STATUS);
			*latency_ms = cell(uptime, recorded->rows[i], DATA_LATENCY);
			return true;
		}
	}
	return false;
}
