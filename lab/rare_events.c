/* Adaptive multilevel splitting: Cérou, Guyader, Adaptive multilevel splitting for rare event analysis, Stochastic
 * Analysis and Applications 25, 2007; in the form for which the estimate is unbiased whatever is measured: Bréhier,
 * Gazeau, Goudenège, Lelièvre, Rousset, Unbiasedness of some generalized adaptive multilevel splitting algorithms,
 * Annals of Applied Probability 26(6), 2016.
 *
 *   1. Execute n runs. The level of a run is how close to the event it came.
 *   2. Discard all k runs with the lowest level, and multiply the estimate by 1 - k/n.
 *   3. Replace each by a copy of a run that came higher, up to the moment at which that did. From there on the copy has
 *      other random numbers.
 *   4. Go on with step 2 until all runs have reached the event.
 *
 * A copy repeats the run from its seeds, so that no state of a world is ever stored. */
#include "rare_events.h"

#include "base/memory.h"
#include "clients/item_arrivals.h"
#include "sim/random.h"
#include "watch/watch.h"

#include <stdlib.h>
#include <string.h>

#define LEVELS 4096 /* levels below the event */
#define LEVEL_EVENT (LEVELS + 1)
#define PROBABILITY_MIN 1e-18 /* smaller probabilities count as 0 */

static void add_branch(struct trajectory *trajectory, struct branch branch)
{
	trajectory->branches = memory_grow(
		trajectory->branches, sizeof(branch), trajectory->n_branches + 1, &trajectory->branches_capacity);
	trajectory->branches[trajectory->n_branches++] = branch;
}

static uint32_t highest_level(const struct trajectory *trajectory)
{
	return trajectory->n_levels == 0 ? 0 : trajectory->levels[trajectory->n_levels - 1].level;
}

static void add_level(struct trajectory *trajectory, uint64_t events, uint32_t level)
{
	if (level > highest_level(trajectory)) {
		trajectory->levels = memory_grow(
			trajectory->levels, sizeof(*trajectory->levels), trajectory->n_levels + 1, &trajectory->levels_capacity);
		trajectory->levels[trajectory->n_levels++] = (struct level_record){events, level};
	}
}

/* The age of the oldest outstanding item at the next event. */
static double oldest_age_s(const struct lab *lab, struct trajectory *trajectory, sim_time next_ns)
{
	const struct items *items = lab->items;
	while (trajectory->oldest_item < items->n &&
		(trajectory->oldest_item < items->first || item_of(lab, trajectory->oldest_item)->accepted)) {
		trajectory->oldest_item++;
	}
	return trajectory->oldest_item == items->n
		? 0
		: sim_time_to_s(next_ns - item_of(lab, trajectory->oldest_item)->arrived);
}

static double measured_now(
	const struct lab *lab, struct trajectory *trajectory, enum rare_measure measure, sim_time next_ns)
{
	switch (measure) {
	case RARE_LATENCY:
		return oldest_age_s(lab, trajectory, next_ns);
	case RARE_WAITING:
		return (double)(lab->items->n - lab->items->n_accepted);
	case RARE_SPLIT_VOTES:
		return (double)terms_split(&lab->watch->terms);
	case RARE_LEADER_CHANGES:
		return (double)lab->watch->terms.n_changes;
	case RARE_DEPTH:
		return (double)lab->watch->depth_max;
	default: /* stalled: the time without progress */
		return lab->items->n == lab->items->n_accepted ? 0 : sim_time_to_s(next_ns - lab->ending.last_progress);
	}
}

/* A verdict has no bound on the measured value: there the value 1 is half of the way. */
static uint32_t level_now(const struct lab *lab, struct trajectory *trajectory, sim_time next_ns)
{
	const struct rare_settings *rare = &lab->scenario->rare;
	enum rare_measure measure = rare->measure == RARE_UNSAFE ? (enum rare_measure)(rare->by + 1) : rare->measure;
	double value = measured_now(lab, trajectory, measure, next_ns);
	if (rare->measure >= RARE_STALLED) {
		return (uint32_t)(LEVELS * (value / (1 + value)));
	}
	return value > rare->above ? LEVEL_EVENT : (uint32_t)(LEVELS * (value / (rare->above > 0 ? rare->above : 1)));
}

/* Draws memoryless waiting times anew, since all copies would have the same ones. */
static void redraw_future(struct lab *lab, uint64_t seed)
{
	world_branch(&lab->world, seed);
	items_redraw_arrival(lab);
	for (uint32_t i = 0; i < lab->world.n_validators && lab->protocol->draw_anew != NULL; i++) {
		if (lab->world.nodes[i].alive) {
			lab->protocol->draw_anew(&lab->world.nodes[i]);
		}
	}
}

bool trajectory_observe(struct lab *lab, struct trajectory *trajectory, sim_time next_ns)
{
	struct world *world = &lab->world;
	world->settings.events_max = trajectory->memory_check_at;
	while (
		trajectory->next < trajectory->n_branches && world->events >= trajectory->branches[trajectory->next].events) {
		redraw_future(lab, trajectory->branches[trajectory->next++].seed);
	}
	if (trajectory->next == trajectory->n_branches) {
		sim_time until = next_ns < lab->ending.end_ns ? next_ns : lab->ending.end_ns;
		add_level(trajectory, world->events, level_now(lab, trajectory, until == SIM_NEVER ? world->now : until));
		if (highest_level(trajectory) == LEVEL_EVENT) {
			end_run(lab, VERDICT_COMPLETED, "the event of `rare.event` has happened");
			return true;
		}
	}
	if (next_ns > world->deadline_ns || next_ns == SIM_NEVER || world->events >= trajectory->memory_check_at) {
		return false;
	}
	trajectory_continue(lab, trajectory);
	return true;
}

void trajectory_continue(struct lab *lab, struct trajectory *trajectory)
{
	struct world *world = &lab->world;
	uint64_t next = trajectory->next < trajectory->n_branches ? trajectory->branches[trajectory->next].events
															  : world->events + 1;
	trajectory->memory_check_at = world->settings.events_max;
	world->settings.events_max = next < trajectory->memory_check_at ? next : trajectory->memory_check_at;
}

void trajectory_finish(struct lab *lab, struct trajectory *trajectory)
{
	enum verdict wanted = lab->scenario->rare.measure == RARE_STALLED ? VERDICT_STALLED : VERDICT_UNSAFE;
	if (lab->scenario->rare.measure >= RARE_STALLED && lab->ending.verdict == wanted) {
		add_level(trajectory, lab->world.events, LEVEL_EVENT);
	}
}

/* Replaces the run by a copy of `other`, from where that first came higher than `level`. */
static void branch_from(struct trajectory *trajectory, const struct trajectory *other, uint32_t level, uint64_t seed)
{
	size_t i = 0;
	trajectory->seed = other->seed;
	trajectory->n_branches = trajectory->n_levels = trajectory->next = 0;
	for (; other->levels[i].level <= level; i++) {
		add_level(trajectory, other->levels[i].events, other->levels[i].level);
	}
	uint64_t events = other->levels[i].events;
	for (size_t b = 0; b < other->n_branches && other->branches[b].events < events; b++) {
		add_branch(trajectory, other->branches[b]);
	}
	add_branch(trajectory, (struct branch){events, seed});
}

struct population {
	const struct run_request *request;
	run_trajectory_function *run;
	struct trajectory *trajectories;
	size_t n, *survivors; /* runs that came higher than the lowest level */
	struct random_stream stream;
};

static uint32_t lowest_level(const struct population *batch)
{
	uint32_t level = LEVEL_EVENT;
	for (size_t i = 0; i < batch->n; i++) {
		uint32_t own = highest_level(&batch->trajectories[i]);
		level = own < level ? own : level;
	}
	return level;
}

/* Discards the runs at this level and replaces them. */
static bool resample(struct population *batch, uint32_t level, struct rarity *out, char error[256])
{
	size_t n_survivors = 0;
	for (size_t i = 0; i < batch->n; i++) {
		if (highest_level(&batch->trajectories[i]) > level) {
			batch->survivors[n_survivors++] = i;
		}
	}
	out->probability *= (double)n_survivors / (double)batch->n;
	for (size_t i = 0, k = 0; i < batch->n && out->probability >= PROBABILITY_MIN; i++) {
		if (k < n_survivors && batch->survivors[k] == i) {
			k++;
			continue;
		}
		const struct trajectory *other =
			&batch->trajectories[batch->survivors[random_below(&batch->stream, n_survivors)]];
		branch_from(&batch->trajectories[i], other, level, random_u64(&batch->stream));
		if (!batch->run(batch->request, &batch->trajectories[i], error)) {
			return false;
		}
		out->runs++;
	}
	return true;
}

static double share_reached(const struct population *batch)
{
	size_t n = 0;
	for (size_t i = 0; i < batch->n; i++) {
		n += highest_level(&batch->trajectories[i]) == LEVEL_EVENT;
	}
	return (double)n / (double)batch->n;
}

static bool estimate(struct population *batch, bool splits, struct rarity *out, char error[256])
{
	uint64_t seed = run_seed(batch->request);
	for (size_t i = 0; i < batch->n; i++) {
		batch->trajectories[i].seed = i == 0 ? seed : random_replication_seed(seed, i);
		if (!batch->run(batch->request, &batch->trajectories[i], error)) {
			return false;
		}
	}
	*out = (struct rarity){.probability = 1, .runs = batch->n};
	uint32_t level = lowest_level(batch);
	while (splits && level < LEVEL_EVENT && out->probability >= PROBABILITY_MIN) {
		if (!resample(batch, level, out, error)) {
			return false;
		}
		level = lowest_level(batch);
	}
	out->reached = (double)(level < LEVELS ? level : LEVELS) / LEVELS;
	if (!splits) {
		out->probability = share_reached(batch);
	} else if (out->probability < PROBABILITY_MIN) {
		out->probability = 0;
	}
	return true;
}

bool rare_estimate(const struct run_request *request, run_trajectory_function *run, struct rarity *out, char error[256])
{
	const struct rare_settings *rare = &scenario_point(request->file, request->point)->rare;
	struct population batch = {
		.request = request,
		.run = run,
		.n = (size_t)rare->runs,
		.stream = random_stream_make(run_seed(request), RANDOM_SPLITTING, 0),
	};
	batch.trajectories = memory_zeroed(batch.n, sizeof(*batch.trajectories));
	batch.survivors = memory_zeroed(batch.n, sizeof(*batch.survivors));
	bool made = estimate(&batch, rare->levels == 0, out, error);
	for (size_t i = 0; i < batch.n; i++) {
		free(batch.trajectories[i].branches);
		free(batch.trajectories[i].levels);
	}
	free(batch.trajectories);
	free(batch.survivors);
	return made;
}
