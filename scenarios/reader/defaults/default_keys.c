/* See scenarios/default_keys.h. A default's value is that of the checked settings, in which `auto` is resolved.
 *
 * `synod effect --defaults` tries these values:
 *
 * - for a time, a range of times or a large number: a quarter and four times the default, but a heartbeat stays
 *   below its election timeout;
 * - for an integer below 8, or one whose default can be `auto`: one less and one more;
 * - for a quorum: `n`, and the default quorum without its grace period (or minus one, if it has no grace period);
 * - for a fraction above 1/2: the values that are a quarter and four times as far from 1;
 * - for a workload's default scorer: `none`;
 * - for an automatic time, such as `retransmit`: one and four times the network's round-trip time (99.9th
 *   percentile).
 *
 * Other automatic values cannot be scaled, so the command only lists them. It does not vary the strategies inside
 * the attack `choose`.
 *
 * A default can differ between the points of a sweep, so synod scales each point's own value. A point keeps its
 * default if the scaled value would be invalid. If other defaults depend on the varied key, they change with it, as
 * they would under `--set`. */
#include "scenarios/default_keys.h"

#include "checks/lint.h"

#include "attacks/attack.h"
#include "attacks/own_params.h"
#include "base/param_kind.h"
#include "scenarios/as_data.h"
#include "scenarios/number_keys.h"
#include "workloads/workload.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define BELOW_SHARE 0.75
#define SMALL_COUNT 8 /* a quarter of a smaller count would be 0 or 1 */

/* A time gets three digits, as a user would write it. */
static void spell(const struct param *param, double number, char *out, size_t size)
{
	if (param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE) {
		char digits[32];
		snprintf(digits, sizeof(digits), "%.3g", number);
		duration_print((sim_time)strtod(digits, NULL), out, size);
	} else {
		snprintf(out, size, "%.15g", param->kind == PARAM_REAL ? number : round(number));
	}
}

/* Leaves `out` empty unless the value, times `factor` plus `step`, is in the key's range. */
static void spell_changed(const struct number_key *key, double factor, double step, char out[DEFAULT_VALUE_BYTES])
{
	const double value = key->value * factor + step, upper = key->upper * factor + step;
	char ends[2][DEFAULT_VALUE_BYTES / 2 - 4];
	out[0] = '\0';
	if (value < key->least || value < 0 || upper > key->most || upper >= (double)SIM_NEVER) {
		return;
	}
	spell(key->param, value, ends[0], sizeof(ends[0]));
	spell(key->param, upper, ends[1], sizeof(ends[1]));
	if (key->param->kind == PARAM_DURATION_RANGE) {
		snprintf(out, DEFAULT_VALUE_BYTES, "[%s, %s]", ends[0], ends[1]);
	} else {
		snprintf(out, DEFAULT_VALUE_BYTES, "%s", ends[0]);
	}
}

/* The factor by which a time can grow while it stays well below its sibling, as a heartbeat must below its election timeout. */
static double room_of(const struct scenario *point, const char *path, const struct number_key *number)
{
	char other[DEFAULT_VALUE_BYTES];
	const char *below = number->param->below, *dot = strrchr(path, '.');
	struct number_key bound;
	if (below == NULL || dot == NULL || number->param->kind != PARAM_DURATION) {
		return INFINITY;
	}
	snprintf(other, DEFAULT_VALUE_BYTES, "%.*s.%s", (int)(dot - path), path, below);
	const bool is_bound = scenario_number_or_range(point, other, &bound) && bound.param->kind != PARAM_INT;
	return is_bound && number->value < bound.value * BELOW_SHARE ? bound.value * BELOW_SHARE / number->value
																 : (double)INFINITY;
}

/* Stated times that someone might choose in place of a rule: the longest usual round trip, and a multiple of it. */
static void spell_times_of_rule(const struct scenario *point, const struct number_key *number, struct default_key *key)
{
	const double round_trip_ns = 2 * (double)point->shape.delay_p999_ns;
	if (number->param->kind == PARAM_DURATION && round_trip_ns > 0) {
		spell_changed(number, 0, round_trip_ns, key->others[DEFAULT_LOWER]);
		spell_changed(number, 0, DEFAULT_FACTOR * round_trip_ns, key->others[DEFAULT_HIGHER]);
	}
}

enum default_kind scenario_default_key(
	const struct scenario_file *file, size_t point, const char *path, struct default_key *key)
{
	assert(point < scenario_n_points(file));
	if (strcmp(path, "scorer") == 0) { /* the alternative to a workload's own scorer is to reject nothing */
		const struct plugin *scorer = scenario_point(file, point)->scorer.plugin;
		*key = (struct default_key){.others = {[DEFAULT_HIGHER] = "none"}, .is_count = true, .is_choice = true};
		snprintf(key->value, sizeof(key->value), "%s", scorer == NULL ? "none" : scorer->name);
		return strcmp(key->value, "none") != 0 && scenario_leaves_auto(file, point, path) ? DEFAULT_NUMBER
																						  : DEFAULT_NONE;
	}
	*key = (struct default_key){"auto"};
	struct number_key number;
	if (!scenario_number_or_range(scenario_point(file, point), path, &number) || !isfinite(number.upper) ||
		!scenario_leaves_auto(file, point, path) ||
		(number.owner != NULL && !lint_has_effect(scenario_point(file, point), number.owner, number.param))) {
		return DEFAULT_NONE;
	}
	if (number.value == (double)PARAM_AUTO_VALUE || number.value < -1) {
		spell_times_of_rule(scenario_point(file, point), &number, key);
		return DEFAULT_RULE;
	}
	/* An integer that `auto` derives from the number of validators counts validators. */
	const struct param *param = number.param;
	key->is_count = param->kind == PARAM_INT && (number.value < SMALL_COUNT || (param->flags & PARAM_AUTO) != 0);
	spell_changed(&number, 1, 0, key->value);
	const double room = room_of(scenario_point(file, point), path, &number);
	static const double factors[] = {1. / DEFAULT_FACTOR, DEFAULT_FACTOR};
	for (int side = 0; side < DEFAULT_SIDES; side++) {
		/* A real number stays in its range, so that a growth of 2 is tried at 1. */
		const double least = param->kind == PARAM_REAL && number.least > 0 && number.least < number.value
			? number.least / number.value
			: 0;
		const double factor = fmin(fmax(factors[side], least), room);
		if (key->is_count) {
			spell_changed(&number, 1, side == DEFAULT_LOWER ? -1 : 1, key->others[side]);
		} else if (param->kind == PARAM_REAL && number.most == 1 &&
			(number.value > 0.5 || (number.value == 0.5 && factor > 1))) {
			spell_changed(&number, 1 / factor, 1 - 1 / factor, key->others[side]); /* what the share lacks of 1 */
		} else {
			spell_changed(&number, factor, 0, key->others[side]);
		}
	}
	if (strcmp(path, "workload.quorum") == 0 && number.value < (double)scenario_point(file, point)->n_validators) {
		snprintf(key->others[DEFAULT_HIGHER], DEFAULT_VALUE_BYTES, "n"); /* the alternative that users state */
		if (((const struct workload_common *)scenario_point(file, point)->workload.settings)->has_grace) {
			memcpy(key->others[DEFAULT_LOWER], key->value, DEFAULT_VALUE_BYTES); /* which has no grace period */
			snprintf(key->value, DEFAULT_VALUE_BYTES, "auto");
		}
	}
	return number.value > 0 || (key->is_count && number.value == 0) ? DEFAULT_NUMBER : DEFAULT_NONE;
}

bool scenario_is_strength(const struct scenario *point, size_t attack, const struct param *param)
{
	assert(attack < point->attacks.n);
	return attack_param_is_own(param) &&
		(param->kind == PARAM_REAL || param->kind == PARAM_DURATION || param->kind == PARAM_INT) &&
		lint_has_effect(point, &point->attacks.values[attack], param);
}

struct scenario_file *scenario_off_default(
	const struct scenario_file *file, size_t point, const char *path, const char *value)
{
	if (value[0] == '\0') {
		return NULL;
	}
	struct diagnostics *ignored = diagnostics_create();
	struct scenario_file *variant = scenario_variant(file, point, &(struct scenario_change){path, value}, 1, ignored);
	diagnostics_destroy(ignored);
	return variant;
}

bool scenario_reads_pipe(const struct scenario_file *file)
{
	size_t n;
	const char *const *paths = scenario_paths(file, &n);
	bool reads = false;
	for (size_t i = 1; i < n; i++) {
		struct stat status;
		reads |= stat(paths[i], &status) == 0 && !S_ISREG(status.st_mode);
	}
	return reads;
}
