/* See default_length.h.
 *
 * The same outage or overload weighs differently in runs of different lengths. An open load of requests, and any load with a
 * timed change, therefore lasts for a fixed time (`stop.arrivals`). Other runs have a fixed number of items. */
#include "default_length.h"

#include "base/param_kind.h"
#include "engine/fault.h"
#include "protocols/protocol.h"
#include "protocols/questions.h"
#include "scenarios/number_keys.h"
#include "scenarios/parts.h"
#include "scenarios/repetitions.h"
#include "scenarios/run_length.h"
#include "scenarios/scenario.h"
#include "tables/csv.h"
#include "workloads/app.h"
#include "workloads/workload.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* All these numbers are our choices. A load that has a fixed time */
#define LOAD_S 60 /* lasts this long, */
#define LOAD_ITEMS_MAX \
	1e6 /* unless it would have more items. A later change is left out, and gets the note `late-part`. */
#define LOAD_ITEMS_MIN 500   /* An open load lasts longer if it has fewer items, */
#define LOAD_WAITS 50        /* and any load if the time has fewer planned waits of the protocol, */
#define LOAD_DELAYS 100      /* fewer message delays, */
#define LOAD_CYCLES 30       /* or fewer bursts of arrivals. */
#define RECOVERY_S 5         /* It outlasts the last change by at least this time, */
#define RECOVERY_FRACTION .2 /* and by this fraction of its time, since random arrivals may come early. */
#define RECURRENCES 5        /* mean times between recurring faults; 99 % of the runs then have one */

/* Other loads get more than the default items only if their start and end would bias the throughput by more than 5 %. */
#define STEADY_DELAYS 500    /* since an item takes up to about 20 message delays */
#define STEADY_REQUESTS 20   /* of each client in a closed loop */
#define STEADY_ITEMS_MAX 2e5 /* bounds the CPU time that is spent only for precision */

#define SLOW_ITEMS_MIN 10
#define SLOW_TIMEOUTS 3
#define SLOW_DELAYS 40 /* twice as many as the slowest protocols need for a request */
#define DEFAULT_TIME_S sim_time_to_s(STOP_TIME_DEFAULT_NS)

/* In seconds, or per second. NaN: the scenario has no such key. */
static double number_at(const struct scenario *scenario, const char *name)
{
	struct number_key key;
	return scenario_number_key(scenario, name, &key) ? key.value / param_kinds[key.param->kind].per_unit : NAN;
}

static bool is_open_loop(const struct scenario *scenario)
{
	return ((const struct workload_common *)scenario->workload.settings)->arrivals.plugin != NULL;
}

static bool has_clients(const struct scenario *scenario)
{
	return ((const struct app *)(const void *)scenario->workload.plugin)->has_clients;
}

static bool is_closed_loop(const struct scenario *scenario)
{
	return !is_open_loop(scenario) && has_clients(scenario);
}

/* A bundle costs as much CPU time as a single request. */
static double n_bundled(const struct scenario *scenario)
{
	return (double)((const struct workload_common *)scenario->workload.settings)->bundle;
}

static double checks_per_s(const struct scenario *scenario)
{
	return number_at(scenario, "workload.websites") / number_at(scenario, "workload.interval");
}

/* The mean time after which bursty arrivals repeat. NaN: they have no bursts. */
static double cycle_s(const struct scenario *scenario)
{
	return fmax(number_at(scenario, "workload.arrivals.every"),
		number_at(scenario, "workload.arrivals.low_for") + number_at(scenario, "workload.arrivals.high_for"));
}

static double items_per_cycle(const struct scenario *scenario)
{
	return fmax(number_at(scenario, "workload.arrivals.size"),
		number_at(scenario, "workload.arrivals.low") * number_at(scenario, "workload.arrivals.low_for") +
			number_at(scenario, "workload.arrivals.high") * number_at(scenario, "workload.arrivals.high_for"));
}

/* 0: the rate is unknown. */
static double items_per_s(const struct scenario *scenario)
{
	double per_s = fmax(number_at(scenario, "workload.arrivals.rate"), checks_per_s(scenario));
	per_s = fmax(per_s, items_per_cycle(scenario) / cycle_s(scenario));
	if (isnan(per_s)) {
		per_s = STOP_ITEMS_DEFAULT / run_length_s(scenario, STOP_ITEMS_DEFAULT);
	}
	return isfinite(per_s) ? per_s : 0;
}

/* The time that a run can afford. It includes one burst of any size, which arrives after the first cycle. */
static double longest_load_s(const struct scenario *scenario, double per_s)
{
	/* `effect` disables a part by moving it to 10^9 s. */
	return fmin(fmax(LOAD_ITEMS_MAX * n_bundled(scenario) / per_s, 2 * cycle_s(scenario)), 1e8);
}

/* --- Changes during the run --- */

struct changes {
	double latest_s; /* that the run can afford */
	double needed_s;
};

/* If a change begins at `at_s`, the load lasts at least twice as long, so that the run shows both states. */
static void outlast(struct changes *changes, double at_s, bool begins)
{
	const double recovered_s = at_s + fmax(RECOVERY_S, RECOVERY_FRACTION * at_s);
	if (at_s > 0 && at_s <= changes->latest_s) {
		changes->needed_s = fmax(changes->needed_s, begins ? fmax(recovered_s, 2 * at_s) : recovered_s);
	}
}

/* 0: the plugin has no such time, or it is `off`. */
static double time_s(const struct plugin_value *value, const char *name)
{
	const struct param *param = param_find(value->plugin->params, name);
	if (param == NULL || param->kind != PARAM_DURATION) {
		return 0;
	}
	const sim_time time_ns = *(const sim_time *)(const void *)((const char *)value->settings + param->offset);
	return time_ns == SIM_NEVER ? 0 : sim_time_to_s(time_ns);
}

/* Visits a plugin and those in its settings. Parameters declare their times with PARAM_BEGINS and PARAM_RAMP. */
static void outlast_plugin(struct changes *changes, const struct plugin_value *value)
{
	if (value->plugin == NULL || value->settings == NULL || value->plugin->params == NULL) {
		return;
	}
	outlast(changes, time_s(value, "until"), false);
	for (const struct param *param = value->plugin->params; param->name != NULL; param++) {
		const void *at = (const char *)value->settings + param->offset;
		const bool begins = (param->flags & PARAM_BEGINS) != 0;
		if ((param->flags & PARAM_RAMP) != 0) {
			outlast(changes, time_s(value, "from") + time_s(value, param->name), false);
		} else if (begins && param->kind == PARAM_DURATION) {
			outlast(changes, time_s(value, param->name), true);
		} else if (begins && param->kind == PARAM_DURATIONS) {
			const struct time_list *list = at;
			for (size_t i = 0; i < list->n; i++) {
				outlast(changes, sim_time_to_s(list->times[i]), true);
			}
		} else if (begins && param->kind == PARAM_DURATION_RANGE) {
			outlast(changes, sim_time_to_s(((const sim_time *)at)[0]), true);
			outlast(changes, sim_time_to_s(((const sim_time *)at)[1]), false);
		} else if (param->kind == PARAM_PLUGIN) {
			outlast_plugin(changes, at);
		}
		const struct plugin_list *list = at;
		for (size_t i = 0; param->kind == PARAM_PLUGINS && i < list->n; i++) {
			outlast_plugin(changes, &list->values[i]);
		}
	}
}

static bool hears_audits(const struct scenario *scenario)
{
	bool hears = false;
	for (struct scenario_part part = {0}; scenario->monitoring.audit_share > 0 && part_next(scenario, &part);) {
		hears |= part_has(part.kind->registry, &part.value, "reads audits");
	}
	return hears;
}

/* Audits show every change only after their delay. Their own beginning is a change too, if it comes late in the usual run. */
static void outlast_audits(struct changes *changes, const struct scenario *scenario, double usual_s)
{
	const double delay_s = sim_time_to_s(scenario->monitoring.audit_delay_ns);
	if (!hears_audits(scenario) || delay_s > changes->latest_s) {
		return;
	}
	changes->needed_s += changes->needed_s > 0 ? delay_s : 0;
	if (2 * delay_s > usual_s) {
		outlast(changes, delay_s, true);
	}
}

/* The time that the scenario's timed changes need; 0: it has none. */
static double changes_length_s(const struct scenario *scenario, double per_s)
{
	struct changes changes = {.latest_s = longest_load_s(scenario, per_s)};
	for (struct scenario_part part = {0}; part_next(scenario, &part);) {
		outlast_plugin(&changes, &part.value);
	}
	for (size_t i = 0; i < scenario->faults.n; i++) {
		const struct plugin_value *fault = &scenario->faults.values[i];
		outlast(&changes, sim_time_to_s(((const struct fault_common *)fault->settings)->until_ns), false);
		if (time_s(fault, "every") > 0 && time_s(fault, "until") == 0) {
			outlast(&changes, time_s(fault, "from") + RECURRENCES * time_s(fault, "every"), false);
		}
	}
	outlast_audits(&changes, scenario, fmin(STOP_ITEMS_DEFAULT / per_s, DEFAULT_TIME_S));
	return changes.needed_s;
}

/* --- Lengths --- */

static void allow_time(struct scenario *scenario, double time_s)
{
	const sim_time time_ns = (sim_time)ceil(fmin(time_s, 9e9)) * SIM_SECOND;
	scenario->stop.time_ns = time_ns > scenario->stop.time_ns ? time_ns : scenario->stop.time_ns;
}

/* A table among the parameters of an arrival process has the time of each arrival. It is replayed to its end. */
static bool replay_arrivals(struct scenario *scenario)
{
	const struct plugin_value *arrivals = &((const struct workload_common *)scenario->workload.settings)->arrivals;
	const struct param *param = arrivals->plugin == NULL ? NULL : arrivals->plugin->params;
	for (; param != NULL && param->name != NULL; param++) {
		const struct csv_table *const *table = (const void *)((const char *)arrivals->settings + param->offset);
		if (param->kind == PARAM_TABLE && *table != NULL && (*table)->n_rows > 0) {
			const size_t n_rows = (*table)->n_rows;
			scenario->stop.items = n_rows > STOP_ITEMS_DEFAULT ? (int64_t)n_rows : STOP_ITEMS_DEFAULT;
			allow_time(scenario, 2 * (*table)->cells[n_rows - 1]);
			return true;
		}
	}
	return false;
}

/* Jobs and checks of websites usually come too slowly for the default items. The default time is then their planned end,
 * unless hardly any of them fit into it. */
static void end_slow_items_by_time(struct scenario *scenario)
{
	const double per_s = plugin_declares(&scenario->workload, "offers jobs")
		? number_at(scenario, "workload.arrivals.rate")
		: checks_per_s(scenario);
	if (per_s * DEFAULT_TIME_S >= SLOW_ITEMS_MIN && per_s * DEFAULT_TIME_S < STOP_ITEMS_DEFAULT) {
		scenario->stop.items = INT64_MAX;
	}
}

/* The latency up to which waiting clients get the time for all their requests, so that a slow but working system does not end
 * with the verdict `limit`. */
static double slow_request_s(const struct scenario *scenario)
{
	const double usual_s = SLOW_DELAYS * sim_time_to_s(scenario->shape.delay_p999_ns) +
		2 * run_planned_wait_s(scenario);
	const double timeouts_s = SLOW_TIMEOUTS * sim_time_to_s(protocol_usual_timeout_ns(&scenario->shape));
	return scenario_may_be_disturbed(scenario) ? usual_s + timeouts_s : usual_s;
}

static void fit_closed_loop(struct scenario *scenario)
{
	const struct workload_common *common = scenario->workload.settings;
	const double n_items = STEADY_REQUESTS * (double)common->clients * (double)common->outstanding;
	scenario->stop.items = (int64_t)fmax(
		STOP_ITEMS_DEFAULT, fmin(n_items, fmin(STEADY_ITEMS_MAX * n_bundled(scenario), 4e9)));
	allow_time(scenario, slow_request_s(scenario) * ceil(STEADY_REQUESTS * (double)scenario->stop.items / n_items));
}

/* The time of so many message delays, of the planned waits or of the bursts, whichever is longest. */
static double steady_s(const struct scenario *scenario, double n_delays)
{
	const double delays_s = fmin(n_delays * sim_time_to_s(scenario->shape.delay_p999_ns), DEFAULT_TIME_S / 2);
	return fmax(fmax(delays_s, LOAD_WAITS * run_planned_wait_s(scenario)), LOAD_CYCLES * cycle_s(scenario));
}

/* The fixed time of a load; 0: it has a fixed number of items. */
static double fixed_time_s(const struct scenario *scenario, double per_s)
{
	struct changes changes = {longest_load_s(scenario, per_s), changes_length_s(scenario, per_s)};
	outlast(&changes, sim_time_to_s(scenario->warmup_ns), true);
	if (changes.needed_s == 0 && !(is_open_loop(scenario) && has_clients(scenario))) {
		return 0;
	}
	const double items_s = is_open_loop(scenario) ? fmin(LOAD_ITEMS_MIN / per_s, DEFAULT_TIME_S) : 0;
	const double usual_s = fmax(fmax(LOAD_S, items_s), steady_s(scenario, LOAD_DELAYS));
	return fmax(changes.needed_s, fmin(usual_s, changes.latest_s));
}

/* An open load gets this time only if it then has more than `n_items_min` items, and otherwise keeps the default items. */
static void set_load_time(struct scenario *scenario, double exact_s, double per_s, double n_items_min)
{
	const double step_ns = exact_s < 1 ? 1e6 : 1e9, n_items = exact_s * per_s;
	const sim_time load_ns = (sim_time)(step_ns * ceil(exact_s * 1e9 / step_ns - 1e-6));
	struct stop_settings *stop = &scenario->stop;
	const bool ends_by_time = stop->items == INT64_MAX && !is_open_loop(scenario);
	allow_time(scenario, ends_by_time ? exact_s : 2 * (exact_s + run_planned_wait_s(scenario)));
	if (is_closed_loop(scenario)) {
		/* Its rate is only a guess, so the number of items guards against a much higher one. */
		stop->items = (int64_t)fmin(4 * LOAD_ITEMS_MAX * n_bundled(scenario), 4e9);
		stop->arrivals_ns = load_ns;
	} else if (is_open_loop(scenario) && round(n_items) > n_items_min) {
		stop->items = INT64_MAX;
		stop->arrivals_ns = load_ns;
	} else if (round(n_items) > (double)stop->items) {
		stop->items = (int64_t)ceil(n_items);
	}
}

void fit_default_length(struct scenario *scenario)
{
	const double per_s = replay_arrivals(scenario) ? 0 : items_per_s(scenario);
	if (per_s == 0) {
		return;
	}
	end_slow_items_by_time(scenario);
	if (is_closed_loop(scenario)) {
		fit_closed_loop(scenario);
	}
	const double fixed_s = fixed_time_s(scenario, per_s);
	if (fixed_s > 0) {
		set_load_time(scenario, fixed_s, per_s, SLOW_ITEMS_MIN);
	} else if (is_open_loop(scenario)) {
		const double longest_s = fmax(STEADY_ITEMS_MAX * n_bundled(scenario) / per_s, 2 * cycle_s(scenario));
		set_load_time(scenario, fmin(steady_s(scenario, STEADY_DELAYS), longest_s), per_s, STOP_ITEMS_DEFAULT);
	}
}

bool scenario_lengths_are_comparable(const struct scenario_file *file, char why[256])
{
	double shortest_s = INFINITY, longest_s = 0;
	const char *key = "arrivals"; /* which not every workload has */
	for (size_t i = 0; i < scenario_n_points(file); i++) {
		const struct scenario *point = scenario_point(file, i);
		const struct stop_settings *stop = &point->stop;
		const bool ends_by_time = stop->arrivals_ns == SIM_NEVER && stop->items == INT64_MAX;
		const sim_time length_ns = ends_by_time ? stop->time_ns : stop->arrivals_ns;
		if (stop->is_default && length_ns != SIM_NEVER && changes_length_s(point, items_per_s(point)) > 0) {
			shortest_s = fmin(shortest_s, sim_time_to_s(length_ns));
			longest_s = fmax(longest_s, sim_time_to_s(length_ns));
			key = ends_by_time ? "time" : key;
		}
	}
	snprintf(why, 256,
		"by default, the points would run for %.10g to %.10g s, so a timed fault, attack or other change would weigh "
		"differently in their results: give all points one length, such as `stop: {%s: %.10g s}`",
		shortest_s, longest_s, key, longest_s);
	return longest_s <= shortest_s;
}
