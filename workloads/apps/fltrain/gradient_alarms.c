#include "gradient_alarms.h"

#include "items/alarm_counts.h"
#include "sim/real.h"
#include "workloads/monitor.h"
#include "workloads/rule_calls.h"

#include <math.h>

struct gradient_alarms {
	const struct plugin_value *monitor;
	struct alarm_counts counts;
	double *series;      /* by session and node */
	sim_time *lied_from; /* by node; SIM_NEVER: it has not lied */
	sim_time first_lie;
	uint64_t n_rounds;
};

static double distance_of(const struct gradient *gradient, const double *aggregate)
{
	double sum = 0;
	for (uint32_t k = 0; k < gradient->n; k++) {
		const double difference = (double)gradient->values[k] - aggregate[k];
		sum += difference * difference;
	}
	return sqrt(sum);
}

const double *alarms_deviations(const struct fltrain_shared *shared, const struct version *version)
{
	if (!version->stepped) {
		return NULL;
	}
	struct arena scratch = {0};
	double *deviations = arena_array(shared->arena, double, shared->n_seats);
	double *finite = arena_array(&scratch, double, shared->n_seats);
	uint32_t n = 0;
	for (uint32_t i = 0; i < shared->n_seats; i++) {
		deviations[i] = version->rows[i] == NULL ? real_nan() : distance_of(version->rows[i], version->aggregate);
		finite[n] = deviations[i];
		n += isfinite(deviations[i]) != 0;
	}
	const double usual = n > 0 ? median_in_place(finite, n) : 0;
	for (uint32_t i = 0; i < shared->n_seats && usual > 0; i++) {
		deviations[i] /= usual;
	}
	arena_finish(&scratch);
	return deviations;
}

struct gradient_alarms *gradient_alarms_create(struct outside *outside, const struct fltrain_shared *shared)
{
	if (!shared->monitored) {
		return NULL;
	}
	struct arena *arena = outside_arena(outside);
	const struct plugin_value *monitor = &outside_monitoring(outside)->monitor;
	const size_t n_series = (size_t)shared->settings->sessions * shared->n_trainers;
	struct gradient_alarms *alarms = arena_new(arena, struct gradient_alarms);
	*alarms = (struct gradient_alarms){.monitor = monitor,
		.counts = {.table = TABLE_OF_ALARMS, .delay_ns = SIM_NEVER},
		.series = arena_array(arena, double, monitor_size(monitor) * n_series),
		.lied_from = arena_array(arena, sim_time, shared->n_trainers),
		.first_lie = SIM_NEVER};
	for (uint32_t i = 0; i < shared->n_trainers; i++) {
		alarms->lied_from[i] = SIM_NEVER;
	}
	return alarms;
}

void gradient_alarms_lied(struct gradient_alarms *alarms, uint32_t node, sim_time now)
{
	if (alarms->lied_from[node] == SIM_NEVER) {
		alarms->lied_from[node] = now;
	}
	if (alarms->first_lie == SIM_NEVER) {
		alarms->first_lie = now;
	}
}

void gradient_alarms_see(
	struct outside *outside, const struct fl_nodes *training, const struct version *version, uint32_t item)
{
	struct gradient_alarms *alarms = training->alarms;
	const struct fltrain_shared *shared = training->shared;
	assert(shared->monitored);
	alarms->n_rounds++;
	for (uint32_t seat = 0; seat < shared->n_seats && version->deviations != NULL; seat++) {
		const uint32_t node = trainer_at(version->before, seat);
		const size_t number = (size_t)shared->number * shared->n_trainers + node;
		double *series = alarms->series + number * monitor_size(alarms->monitor);
		if (!isfinite(version->deviations[seat])) {
			continue;
		}
		note_monitor_call(shared->outside, alarms->monitor, series);
		if (monitor_see(alarms->monitor, version->deviations[seat], series)) {
			alarm_count(outside, &alarms->counts, item, node, "", alarms->lied_from[node]);
		}
	}
}

static const struct gradient_alarms *alarms_of(const struct measured *run)
{
	return ((const struct fl_nodes *)run->application)->alarms;
}

static double seconds(sim_time ns)
{
	return ns == SIM_NEVER ? real_nan() : sim_time_to_s(ns);
}

static double alarm_delay(const struct measured *run)
{
	return alarms_of(run) == NULL ? real_nan() : seconds(alarms_of(run)->counts.delay_ns);
}

static double change_from(const struct measured *run)
{
	return alarms_of(run) == NULL ? real_nan() : seconds(alarms_of(run)->first_lie);
}

static double noticed(const struct measured *run)
{
	return change_from(run) < run->end_s ? !isnan(alarm_delay(run)) : real_nan();
}

static double false_alarms(const struct measured *run)
{
	const struct gradient_alarms *alarms = alarms_of(run);
	if (alarms == NULL || alarms->n_rounds == 0) {
		return real_nan();
	}
	return 1000 * (double)alarms->counts.n_false / (double)alarms->n_rounds;
}

const struct kpi gradient_alarm_kpis[] = {ALARM_KPIS(alarm_delay, change_from, false_alarms, noticed), {0}};
