/* See scenarios/variations.h.
 *
 * `--assumptions` keeps any machines, regions and transport that the scenario sets explicitly, and does not accept
 * threshold searches. It skips a variation if the scenario already sweeps the varied key, if an attack or a fault
 * would lose its effect, or if the runs would need more than about 20 times as many simulated events.
 *
 * Since `adaptive` can be weaker than the user's attack, the variation with this attack skips claims that an attack does
 * harm. */
#include "varied_attacks.h"

#include "base/memory.h"
#include "engine/latency_regions.h"
#include "scenarios/as_data.h"
#include "scenarios/number_keys.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MORE_LOAD 4
#define NEAR_NS (2 * SIM_SECOND / 1000) /* the longest delay within a data centre */
#define PROGRAM_COST 20                 /* `adaptive` calls a user's program so many times as often */

void variation_set(struct variation *variation, const char *key, const char *value)
{
	assert(variation->n_sets < VARIATION_SETS_MAX);
	struct text set = {0};
	text_add(&set, key);
	text_add(&set, "=");
	text_add(&set, value);
	variation->sets[variation->n_sets++] = set.bytes;
}

/* What follows `outer` in the path of a key that is this one or lies within it. NULL: it is another key. */
static const char *path_within(const char *path, const char *outer)
{
	const size_t n = strlen(outer);
	if (strncmp(path, outer, n) != 0 || (path[n] != '\0' && path[n] != '.')) {
		return NULL;
	}
	return path + n + (path[n] == '.');
}

/* Do the swept values of a section, such as `network`, differ at this path within them? */
static bool sections_differ(const struct sweep_key *section, const char *path)
{
	struct text first = {0};
	bool differ = false;
	for (size_t i = 0; i < section->n && !differ; i++) {
		const struct tree *value = tree_at(section->cells[i].tree, path);
		struct text other = {0}, *text = i == 0 ? &first : &other;
		text_add(text, "=");
		if (value != NULL) {
			tree_emit_flow(value, text);
		}
		differ = strcmp(text->bytes, first.bytes) != 0;
		text_free(&other);
	}
	text_free(&first);
	return differ;
}

/* Is the key swept, or a key within it, or a section whose values differ in it? */
static bool is_swept(const struct scenario_file *file, const char *key)
{
	bool is = false;
	for (const struct sweep_key *swept = file->sweep.keys; swept < file->sweep.keys + file->sweep.n_keys; swept++) {
		const char *inner = path_within(key, swept->path);
		is |= path_within(swept->path, key) != NULL || (inner != NULL && sections_differ(swept, inner));
	}
	return is;
}

static const char *servers(const struct scenario_file *file, struct variation *variation)
{
	if (is_swept(file, "node.like") || file->points[0].like.plugin != NULL) {
		return "the scenario already specifies its machines";
	}
	variation_set(variation, "node.like", "server");
	return NULL;
}

/* Without CPU costs, shorter delays would only shrink the clock. */
static const char *data_centre(const struct scenario_file *file, struct variation *variation)
{
	if (is_swept(file, "network.latency")) {
		return "the sweep varies the delays";
	}
	if (file->points[0].shape.delay_p999_ns <= NEAR_NS) {
		return "the delays are already short";
	}
	servers(file, variation);
	variation_set(variation, "network.latency", "{kind: lognormal, median: 0.25 ms, sigma: 0.25}");
	return NULL;
}

/* Three validators already fill these regions, so a sweep of their number does not also widen the network. No continent
 * has a quorum of its own. */
static const char *regions(const struct scenario_file *file, struct variation *variation)
{
	if (is_swept(file, "network.latency")) {
		return "the sweep varies the delays";
	}
	if (latency_regions_of(&file->points[0].network.latency) != nullptr) {
		return "the scenario already specifies its regions";
	}
	variation_set(variation, "network.latency", "{kind: regions, matrix: aws, place: [use1, euw1, apne1]}");
	return NULL;
}

static const char *tcp(const struct scenario_file *file, struct variation *variation)
{
	if (is_swept(file, "network.transport") || file->points[0].network.transport.plugin != NULL) {
		return "the scenario already specifies its transport";
	}
	variation_set(variation, "network.transport", "tcp");
	return NULL;
}

/* The finite number that all points have for a key. 0: no point has one. NaN: they differ. */
static double common_number(const struct scenario_file *file, const char *key)
{
	double common = 0;
	for (size_t point = 0; point < file->n_points; point++) {
		struct number_key number;
		const bool has = scenario_number_key(&file->points[point], key, &number) && number.value > 0 &&
			number.value < 1e15;
		const double value = has ? number.value : 0;
		common = point == 0 || value == common ? value : (double)NAN;
	}
	return common;
}

/* The runs get more items too, since they would otherwise end before their faults begin and before a queue shows. */
static const char *load(const struct scenario_file *file, struct variation *variation)
{
	const double rate = common_number(file, "workload.arrivals.rate"), items = common_number(file, "stop.items");
	const double clients = common_number(file, "workload.clients");
	const double every_ns = common_number(file, "workload.data.every");
	if (isnan(rate + items + every_ns) || (rate == 0 && isnan(clients))) {
		return "the sweep varies the load or the items";
	}
	if (rate > 0) {
		variation_set(variation, "workload.arrivals.rate", PHRASE("%.15g/s", MORE_LOAD * rate));
	} else if (every_ns > 0) {
		variation_set(variation, "workload.data.every", PHRASE("%.15gs", every_ns / SIM_SECOND / MORE_LOAD));
	} else if (clients > 0 && scenario_leaves_auto(file, 0, "workload.arrivals")) {
		variation_set(variation, "workload.clients", PHRASE("%.15g", MORE_LOAD * clients));
	} else {
		return "the workload has no arrival rate or number of clients to increase";
	}
	if (items > 0) {
		variation_set(variation, "stop.items", PHRASE("%.15g", MORE_LOAD * items));
	}
	return NULL;
}

/* `write` adds the overrides, and returns NULL, or why there are none. The one that can take longest comes last. */
static const struct {
	struct variation variation;
	const char *(*write)(const struct scenario_file *file, struct variation *variation);
} variations[VARIATIONS] = {
	{{"the CPU costs of servers", "On servers", VARIES_SYSTEM, 1.5}, servers},
	{{"a data centre", "In one data centre", VARIES_SCALE, 1.5}, data_centre},
	{{"distant regions", "In Virginia, Ireland and Tokyo", VARIES_SCALE, 1}, regions},
	{{"TCP", "With TCP", VARIES_SYSTEM, 1.5, .is_mild = true}, tcp},
	{{"more load", "With four times the load", VARIES_SCALE, MORE_LOAD}, load},
	{{"an attack of size zero", "With an attack of size zero, whose detection is a false alarm", VARIES_PLACEBO, 1},
		vary_attacks},
	{{"the attack `adaptive`", "With `adaptive`, which knows the defence, in place of the attack", VARIES_ADAPTIVE, 2},
		vary_attacks},
};

/* Reads the file with the overrides, and turns each image from a number in its whole sweep into one of its points. */
static void read_again(const struct scenario_file *file, struct variation *variation)
{
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *other = scenario_parse(file->text, strlen(file->text), file->source.name, file->directory,
		(const char *const *)variation->sets, variation->n_sets, diagnostics);
	if (other == NULL) {
		variation->skipped = note_phrase("the scenario is then invalid (%.300s)", diagnostics_first_error(diagnostics));
	}
	diagnostics_destroy(diagnostics);
	bool fits = other != NULL && (variation->kind == VARIES_ADAPTIVE || other->n_points == file->n_points);
	for (size_t point = 0; point < file->n_points && fits; point++) {
		variation->images[point] = scenario_find_origin(other, variation->images[point]);
		fits = variation->images[point] != SIZE_MAX;
	}
	if (other != NULL && !fits) {
		variation->skipped = note_phrase("other points would be skipped");
		scenario_close(other);
	}
	variation->file = fits ? other : NULL;
}

struct variation variation_open(const struct scenario_file *file, size_t index)
{
	assert(index < VARIATIONS);
	struct variation variation = variations[index].variation;
	variation.images = memory_zeroed(file->n_points, sizeof(*variation.images));
	for (size_t point = 0; point < file->n_points; point++) {
		variation.images[point] = file->origins[point];
		if (variation.kind == VARIES_ADAPTIVE && scenario_command(&file->points[point], 0) != NULL) {
			variation.cost = PROGRAM_COST;
		}
	}
	const char *skipped = variations[index].write(file, &variation);
	if (skipped == NULL) {
		read_again(file, &variation);
	} else {
		variation.skipped = note_phrase("%s", skipped);
	}
	return variation;
}

void variation_close(struct variation *variation)
{
	for (size_t i = 0; i < variation->n_sets; i++) {
		free(variation->sets[i]);
	}
	scenario_close(variation->file);
	free(variation->images);
}
