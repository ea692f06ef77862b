/* Sentences about what the rows leave open. To find a measurement that would help, two sets of values that both fit are simulated
 * in settings beyond the rows. The setting in which they differ most tells them apart. */
#include "fitting.h"

#include "base/for_python.h"
#include "base/format_into.h"
#include "base/list_search.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define ROUGH 2.       /* the ratio of the ends of a range that deserves a sentence */
#define TELLING .15    /* the logarithm of a ratio that a measurement can show */
#define POOR_ERROR .25 /* the same for an error that deserves a sentence */
#define PROBES_MAX 12

/* A row with another value in one column. */
struct probe {
	size_t from, column, row;
};

struct probes {
	struct probe all[PROBES_MAX];
	size_t rows[PROBES_MAX], n;
	bool made;
};

__attribute__((format(printf, 2, 3))) static void advise(struct fit *fit, const char *format, ...)
{
	char text[1200];
	FORMAT_INTO(text, sizeof(text), format);
	assert(fit->n_advice < FIT_ADVICE_MAX);
	fit->advice[fit->n_advice++] = arena_strdup(&fit->arena, text);
}

static struct fit_text key_text(const struct fit *fit, size_t key, double value)
{
	return fit_value_text(fit->keys[key].given.param, value);
}

/* --- Measurements that would help --- */

/* Loads and sizes are the only settings that everybody can raise in a real cluster. */
static bool is_load_or_size(const char *key)
{
	static const char *const keys[] = {
		"validators", "workload.arrivals.rate", "workload.clients", "workload.outstanding", "workload.size"};
	return texts_have(keys, sizeof(keys) / sizeof(*keys), key);
}

/* Doubles the largest number of a column. Among equal rows, the busiest is nearest to a limit. */
static void add_probe(struct fit *fit, struct row_set set, size_t column, struct probes *probes)
{
	size_t from = SIZE_MAX;
	double outermost = -INFINITY, n_events = 0;
	for (size_t i = 0; i < set.n; i++) {
		const double number = fit->rows[set.rows[i]].numbers[column];
		const double own_events = trial_outcome(fit, &fit->best, set.rows[i])->n_events;
		if (number > outermost || (number == outermost && own_events > n_events)) {
			from = set.rows[i];
			outermost = number;
			n_events = own_events;
		}
	}
	if (from == SIZE_MAX || probes->n == PROBES_MAX) {
		return;
	}
	const size_t row = row_add_changed(fit, from, column, value_moved(fit->columns[column].param, outermost, 1));
	if (row != SIZE_MAX && !fit->rows[row].is_fitted) {
		probes->rows[probes->n] = row;
		probes->all[probes->n++] = (struct probe){from, column, row};
	}
}

static void make_probes(struct fit *fit, struct row_set set, struct probes *probes)
{
	for (size_t column = 0; column < fit->n_columns && !probes->made; column++) {
		if (fit->columns[column].param != NULL && is_load_or_size(fit->columns[column].key)) {
			add_probe(fit, set, column, probes);
		}
	}
	probes->made = true;
}

/* Names the values of a point in all keys in which it differs from its rival. */
static void write_differences(
	const struct fit *fit, const struct fit_point *point, const struct fit_point *rival, char *out, size_t size)
{
	size_t n = 0;
	out[0] = '\0';
	for (size_t key = 0; key < fit->n_keys && n < size; key++) {
		if (point->values[key] != rival->values[key]) {
			n += (size_t)snprintf(out + n, size - n, "%s`%s: %s`", n == 0 ? "" : " and ", fit->keys[key].path,
				key_text(fit, key, point->values[key]).text);
		}
	}
}

static void advise_measurement(struct fit *fit, struct row_set set, size_t key, struct probes *probes)
{
	make_probes(fit, set, probes);
	const struct fit_point *rivals = fit->keys[key].rivals;
	trials_run(fit, rivals, 2, (struct row_set){probes->rows, probes->n});
	const struct probe *best = NULL;
	size_t best_kpi = 0;
	double largest = TELLING, values[2] = {0, 0};
	for (size_t i = 0; i < probes->n; i++) {
		const double *low = trial_outcome(fit, &rivals[0], probes->rows[i])->kpis;
		const double *high = trial_outcome(fit, &rivals[1], probes->rows[i])->kpis;
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			const double difference = fabs(log_ratio(&fit->kpis[kpi], low[kpi], high[kpi]));
			if (low[kpi] + high[kpi] > 0 && difference > largest) {
				best = &probes->all[i];
				best_kpi = kpi;
				largest = difference;
				values[0] = low[kpi];
				values[1] = high[kpi];
			}
		}
	}
	if (best == NULL) {
		advise(fit,
			"Twice the load or size would not show `%s` either. Measure it directly, or vary a setting on which it has "
			"more effect.",
			fit->keys[key].path);
		return;
	}
	const struct fit_kpi *kpi = &fit->kpis[best_kpi];
	const char *unit = strcmp(kpi->unit, "1/s") == 0 ? "/s" : kpi->unit;
	const char *blank = kpi->unit[0] == '\0' ? "" : " ";
	char first[400], second[400];
	write_differences(fit, &rivals[0], &rivals[1], first, sizeof(first));
	write_differences(fit, &rivals[1], &rivals[0], second, sizeof(second));
	advise(fit, "Measure row %zu again with `%s: %s`. Its `%s` would be %s%s%s with %s, but %s%s%s with %s.",
		best->from + 1, fit->columns[best->column].key, fit->rows[best->row].settings[best->column], kpi->kpi->name,
		fit_number_text(values[0] * kpi->scale).text, blank, unit, first, fit_number_text(values[1] * kpi->scale).text,
		blank, unit, second);
}

/* --- Keys --- */

static void advise_confounded(struct fit *fit, size_t key, size_t other)
{
	const double *low = fit->keys[key].rivals[0].values, *high = fit->keys[key].rivals[1].values;
	advise(fit, "The rows cannot tell `%s` and `%s` apart: %s and %s fit about as well as %s and %s.",
		fit->keys[key].path, fit->keys[other].path, key_text(fit, key, low[key]).text,
		key_text(fit, other, low[other]).text, key_text(fit, key, high[key]).text,
		key_text(fit, other, high[other]).text);
}

/* Returns whether a further measurement could help. */
static bool advise_alone(struct fit *fit, size_t key)
{
	const struct fit_key *own = &fit->keys[key];
	const struct fit_text low = key_text(fit, key, own->ends[0].value), high = key_text(fit, key, own->ends[1].value);
	const bool is_rough = own->ends[1].value >= ROUGH * own->ends[0].value;
	if (own->is_unseen) {
		advise(fit, "The rows say nothing about `%s`: all values from %s to %s fit about as well. %s", own->path,
			low.text, high.text,
			isnan(fit->best.values[key]) ? "It is not changed." : "The scenario's own value fits worse.");
	} else if (is_rough && own->ends[0].is_open != own->ends[1].is_open) {
		const bool is_upper = own->ends[0].is_open;
		static const char *const sides[] = {"a lower", "an upper"};
		advise(fit, "The rows give only %s limit for `%s`: %s.", sides[is_upper], own->path,
			is_upper ? high.text : low.text);
	} else if (is_rough) {
		advise(fit, "The rows determine `%s` only roughly: from %s to %s.", own->path, low.text, high.text);
	} else if (own->ends[0].is_open || own->ends[1].is_open) {
		advise(fit,
			FOR_CALLER(
				"`%s` is at the end of the searched values, %s to %s. `[[--fit |fit={\"]]%s[[=LOW:HIGH|\": (LOW, HIGH)}]]` sets other ones."),
			own->path, key_text(fit, key, own->least).text, key_text(fit, key, own->most).text, own->path);
	}
	return is_rough || own->is_unseen;
}

/* Real tails come from pauses and varying delays. A fit without them raises the costs instead, and spoils the other KPIs. */
static void advise_on_tails(struct fit *fit, struct row_set set)
{
	for (size_t kpi = 0; kpi < fit->n_kpis && fit->n_kpis > 1; kpi++) {
		const char *name = fit->kpis[kpi].kpi->name;
		const bool is_tail = strstr(name, "_p9") != NULL || strstr(name, "_max") != NULL;
		size_t n = 0, n_low = 0;
		for (size_t i = 0; i < set.n && is_tail; i++) {
			const double measured = fit->rows[set.rows[i]].measured[kpi];
			n += !isnan(measured);
			n_low += trial_outcome(fit, &fit->best, set.rows[i])->kpis[kpi] < (1 - POOR_ERROR) * measured;
		}
		if (n > 0 && 2 * n_low >= n) {
			advise(fit,
				FOR_CALLER(
					"The simulated `%s` is too low, which can distort the fit of the other KPIs. A long tail needs a cause in the "
					"scenario, such as a `network.latency` that varies. Add one, or choose the other KPIs with [[--kpi]]."),
				name);
			return;
		}
	}
}

static void advise_on_errors(struct fit *fit, struct row_set set)
{
	const size_t n_values = errors_count(fit, set);
	size_t n_poor = 0;
	for (size_t i = 0; i < set.n; i++) {
		const double *measured = fit->rows[set.rows[i]].measured;
		const double *values = trial_outcome(fit, &fit->best, set.rows[i])->kpis;
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			n_poor += !isnan(measured[kpi]) &&
				fabs(log_ratio(&fit->kpis[kpi], values[kpi], measured[kpi])) > POOR_ERROR;
		}
	}
	if (4 * n_poor >= n_values) {
		advise(fit,
			"Even the best values miss %zu of the %zu fitted measurements by more than a quarter. The scenario may lack a "
			"cause, or other keys may need a fit.",
			n_poor, n_values);
	} else if (n_values <= fit->n_keys) {
		advise(fit, "There are no more measured values than keys, so a small error on the fitted rows proves nothing.");
	}
}

/* Near saturation, a growing queue gives any latency if the run ends at the right time. Names the largest such change. */
static void advise_on_length(struct fit *fit, struct row_set set)
{
	struct fit_point longer = fit->best;
	longer.is_longer = true;
	trials_run(fit, &longer, 1, set);
	size_t worst_row = 0, worst_kpi = 0;
	double worst = 0;
	for (size_t i = 0; i < set.n; i++) {
		const size_t row = set.rows[i];
		const double *once = trial_outcome(fit, &fit->best, row)->kpis, *twice = trial_outcome(fit, &longer, row)->kpis;
		for (size_t kpi = 0; kpi < fit->n_kpis; kpi++) {
			const double change = fabs(log_ratio(&fit->kpis[kpi], twice[kpi], once[kpi]));
			const bool is_total = fit->kpis[kpi].kpi->sort == SORT_COUNT;
			if (change > worst && !is_total && !isnan(fit->rows[row].measured[kpi] + once[kpi] + twice[kpi])) {
				worst = change;
				worst_row = row;
				worst_kpi = kpi;
			}
		}
	}
	if (worst > POOR_ERROR) {
		const struct fit_kpi *kpi = &fit->kpis[worst_kpi];
		advise(fit,
			"The fitted values depend on the length of the runs. In runs that are twice as long, the `%s` of row %zu is %s%s%s instead of %s. "
			"Fit again with longer runs, at best as long as the measurement.",
			kpi->kpi->name, worst_row + 1,
			fit_number_text(trial_outcome(fit, &longer, worst_row)->kpis[worst_kpi] * kpi->scale).text,
			kpi->unit[0] == '\0' ? "" : " ", kpi->unit,
			fit_number_text(trial_outcome(fit, &fit->best, worst_row)->kpis[worst_kpi] * kpi->scale).text);
	}
}

void advice_give(struct fit *fit, struct row_set set)
{
	struct probes probes = {.n = 0};
	advise_on_length(fit, set);
	advise_on_errors(fit, set);
	advise_on_tails(fit, set);
	for (size_t key = 0; key < fit->n_keys; key++) {
		const size_t other = fit->keys[key].partner;
		if (other != FIT_NO_KEY && (other > key || fit->keys[other].partner != key)) {
			advise_confounded(fit, key, other);
			advise_measurement(fit, set, key, &probes);
		} else if (other == FIT_NO_KEY && advise_alone(fit, key)) {
			advise_measurement(fit, set, key, &probes);
		}
	}
}
