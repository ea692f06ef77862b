/* `thermometers`: a workload with predictions, in which each validator measures a temperature.
 * docs/extending/add-predictions.md explains it. */
#include "synod/workload.h"

struct thermometers {
	struct workload_common common; /* must come first */
	double noise;
	sim_time exposure_ns;
};

/* Draws an item. No validator sees its truth. */
static void draw(const void *settings, struct random_stream *stream, uint64_t index, struct item *item)
{
	item->truth = 15 + 10 * random_unit(stream);
}

/* Writes an honest validator's prediction, and returns the standard deviation that it claims. */
static double say(
	const void *settings, struct random_stream *stream, uint32_t validator, const struct item *item, double *row)
{
	const struct thermometers *own = settings;
	row[0] = item->truth + own->noise * random_normal(stream);
	return own->noise;
}

static void measure(struct outside *outside, void *state, uint64_t item)
{
	items_show(outside, state, (uint32_t)item); /* validators predict, and submit */
}

static const struct app_timer timers[] = {{{"exposure", "workload.exposure"}, measure}, {{NULL}}};

static void arrives(struct outside *outside, void *state, uint32_t item)
{
	const struct thermometers *own = outside_settings(outside);
	items_expect(outside, state, item);
	outside_after(outside, &timers[0], own->exposure_ns, item);
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	return item_finish(settings, shape, param, error); /* resolves `auto` in the quorum and the deadline */
}

static const struct param params[] = {
	ITEM_PARAMS("arrival process of measurements"),
	{PARAM(REAL, "noise", struct thermometers, noise), .max = 100, .fallback = "0.2",
		.help = "standard deviation of a reading"},
	{PARAM(DURATION, "exposure", struct thermometers, exposure_ns), .max = 1e15, .fallback = "3 s", .unit = "s",
		.help = "time until a thermometer can be read"},
	PARAM_END,
};

static const struct items_app app_thermometers = {
	.app =
		{
			.plugin = {PLUGIN("thermometers", params, struct thermometers), .finish = finish,
				.summary = "validators measure a temperature"},
			.value_unit = "C",
			ITEMS_APP_ARRIVING(struct items_outside, items_open, items_kpis, arrives),
			.timers = timers,
		},
	.draw = draw,
	.say = say,
	.low = 15, /* the range from which `random` attackers draw */
	.high = 25,
};

SYNOD_MODULE(.name = "thermometers", .workloads = {&app_thermometers.app});
