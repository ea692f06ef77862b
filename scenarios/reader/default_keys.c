/* See scenarios/default_keys.h. A default's value is that of the checked settings, in which `auto` is resolved. */
#include "scenarios/default_keys.h"

#include "base/param_kind.h"
#include "scenarios/as_data.h"
#include "scenarios/number_keys.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define SMALL_COUNT 8 /* a quarter of a smaller count would be 0 or 1 */

static void spell(const struct param *param, double number, char *out, size_t size)
{
	if (param->kind == PARAM_DURATION || param->kind == PARAM_DURATION_RANGE) {
		duration_print((sim_time)number, out, size);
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

enum default_kind scenario_default_key(
	const struct scenario_file *file, size_t point, const char *path, struct default_key *key)
{
	assert(point < scenario_n_points(file));
	struct number_key number;
	if (!scenario_number_or_range(scenario_point(file, point), path, &number) || !isfinite(number.upper) ||
		!scenario_leaves_auto(file, point, path)) {
		return DEFAULT_NONE;
	}
	if (number.value == (double)PARAM_AUTO_VALUE) {
		return DEFAULT_RULE;
	}
	/* An integer that `auto` derives from the number of validators counts validators. */
	const struct param *param = number.param;
	key->is_count = param->kind == PARAM_INT && (number.value < SMALL_COUNT || (param->flags & PARAM_AUTO) != 0);
	spell_changed(&number, 1, 0, key->value);
	static const double factors[] = {1. / DEFAULT_FACTOR, DEFAULT_FACTOR, DEFAULT_FACTOR * DEFAULT_FACTOR};
	for (int side = 0; side <= DEFAULT_FAR; side++) {
		const double factor = factors[side];
		if (key->is_count) {
			spell_changed(&number, 1, side == DEFAULT_LOWER ? -1 : side, key->others[side]);
		} else if (param->kind == PARAM_REAL && number.most == 1 && number.value > 0.5) {
			spell_changed(&number, 1 / factor, 1 - 1 / factor, key->others[side]); /* what the share lacks of 1 */
		} else {
			spell_changed(&number, factor, 0, key->others[side]);
		}
	}
	return number.value > 0 || (key->is_count && number.value == 0) ? DEFAULT_NUMBER : DEFAULT_NONE;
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
