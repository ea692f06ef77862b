/* What a parcel is billed for: its weight and volume, or what a script of the user makes of them. */
#include "dimweight.h"

#include "sim/script.h"

#include <stdio.h>

#define GRAMS_PER_KG 1000
#define CM3_PER_M3 1000000

struct billed_settings {
	const char *file;
	const struct scripted_bill *self;
};

struct scripted_bill {
	struct plugin plugin;
	const struct script_file *file;
};

static const struct plugin *from_file(
	struct arena *arena, const struct plugin *base, const char *path, char why[PLUGIN_WHY])
{
	struct scripted_bill *made = arena_new(arena, struct scripted_bill);
	made->plugin = *base;
	return script_complete(NULL, &made->plugin, &made->file, arena, path, "billed", why) ? &made->plugin : NULL;
}

static const struct param params[] = {SCRIPT_PARAM(struct billed_settings, "billed"), PARAM_END};

static const struct plugin billed_actual = {
	.name = "actual", .summary = "bills the decided weight and the measured volume as they are"};
static const struct plugin billed_lua = {PLUGIN("lua", params, struct billed_settings),
	.summary = "your own Lua script computes the billed weight and volume", .from_file = from_file,
	.self = offsetof(struct billed_settings, self)};

static const struct plugin *const kinds[] = {&billed_actual, &billed_lua, NULL};
const struct registry billed_registry = {.sort = "billed quantity", .plural = "billed quantities", .plugins = kinds};

bool billed_by_script(const struct dimweight *settings)
{
	return settings->billed.plugin->self > 0;
}

void billed_apply(const struct plugin_value *rule, double quantities[2])
{
	if (rule->plugin->self == 0) {
		return;
	}
	const struct billed_settings *own = rule->settings;
	const struct script_value arguments[] = {{.number = quantities[0]}, {.number = quantities[1]}};
	quantities[0] = quantities[1] = 0;
	char why[SCRIPT_WHY];
	if (!script_apply(own->self->file, own, "billed", arguments, 2, NULL, quantities, 2, why)) {
		script_fail(why);
	} else if (quantities[0] < 0 || quantities[1] < 0) {
		snprintf(why, sizeof(why), "%s: `billed` must return numbers of at least 0, but they are %g and %g",
			own->self->file->name, quantities[0], quantities[1]);
		script_fail(why);
	}
}

void billed_quantities(const struct dimweight *settings, money *grams, money *cm3)
{
	if (!billed_by_script(settings)) {
		return;
	}
	double quantities[2] = {(double)*grams / GRAMS_PER_KG, (double)*cm3 / CM3_PER_M3};
	billed_apply(&settings->billed, quantities);
	*grams = parcel_grams(quantities[0]);
	*cm3 = parcel_grams(quantities[1] * CM3_PER_M3 / GRAMS_PER_KG); /* rounded in the same way */
}
