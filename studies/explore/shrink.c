/* Delta debugging (Zeller, 2002): each step tries a smaller schedule, and keeps it if the same invariant breaks. Steps are
 * repeated until none succeeds. They follow from the types of the settings, and the kinds of faults and attacks refuse
 * settings that make no sense.
 *
 * No step takes the end of a fault away. A protocol whose flaw is corrected therefore completes the schedule. */
#include "shrink.h"

#include "timeline.h"
#include "unfold.h"
#include "base/list_search.h"

#include <stdio.h>
#include <string.h>

#define EVENTS_OF_PART 200    /* reading a part takes about as long as so many events */
#define PROGRAM_EVENT_COST 40 /* an event of an external program takes at least as long as so many others */
#define RULES_FEW 12          /* no other variant of chaos is tried; twice as many usually shrink to these */
#define RULES_READABLE 50
#define REDRAWN_EVENTS (SHRINK_EVENTS / 4)
#define LONG_STALL_EVENTS 10000
#define VIEWS_RUNS 1200 /* the most for removing views */
#define VIEWS_SEEDS 24  /* that are tried for each removal, if the seed matters */

struct shrinker {
	const struct frame *frame;
	struct schedule *schedule; /* the smallest so far */
	struct attempt *attempt;   /* its run */
	uint64_t n_runs, n_events;
	uint64_t n_view_runs; /* of `n_runs`, for removing views */
	bool hasty;           /* a run that reaches its limit of events counts as stalled */
};

static bool goes_on(const struct shrinker *shrinker)
{
	return shrinker->n_runs < SHRINK_RUNS && shrinker->n_events < SHRINK_EVENTS &&
		!frame_is_interrupted(shrinker->frame);
}

static uint64_t cost_of(const struct shrinker *shrinker, const struct attempt *attempt)
{
	return attempt->events * (shrinker->frame->protocol->external ? PROGRAM_EVENT_COST : 1);
}

static bool fits(const struct frame *frame, const struct schedule *schedule)
{
	struct scenario_file *file = frame_tolerates(frame, schedule, 0, 0) ? schedule_scenario(schedule, frame->file)
																		: NULL;
	scenario_close(file);
	return file != NULL;
}

static bool of_progress(const struct shrinker *shrinker)
{
	return strcmp(shrinker->attempt->broken, "progress") == 0;
}

/* Does the candidate break the same invariant? */
static bool breaks(struct shrinker *shrinker, struct schedule *candidate, struct attempt *attempt)
{
	attempt_run(attempt, shrinker->frame, candidate, NULL);
	shrinker->n_runs++;
	shrinker->n_events += cost_of(shrinker, attempt) + EVENTS_OF_PART * candidate->parts.n;
	if (shrinker->hasty && attempt_undecided(attempt)) {
		snprintf(attempt->broken, sizeof(attempt->broken), "progress");
	}
	return strcmp(attempt->broken, shrinker->attempt->broken) == 0 && attempt->failure == shrinker->attempt->failure;
}

/* Takes ownership of the candidate, which replaces the schedule if it breaks the same invariant. */
static bool accept(struct shrinker *shrinker, struct schedule candidate)
{
	struct attempt attempt;
	bool good = goes_on(shrinker) && fits(shrinker->frame, &candidate) && breaks(shrinker, &candidate, &attempt);
	if (good) {
		schedule_free(shrinker->schedule);
		*shrinker->schedule = candidate;
		*shrinker->attempt = attempt;
	} else {
		schedule_free(&candidate);
	}
	return good;
}

/* Most events of a stall come after its cause. The step is therefore taken with a quarter of the events, and its result is
 * accepted if the whole run stalls. Otherwise the step is repeated with all events. */
static bool hastily(struct shrinker *shrinker, bool (*step)(struct shrinker *shrinker))
{
	if (!of_progress(shrinker) || shrinker->attempt->events < LONG_STALL_EVENTS) {
		return step(shrinker);
	}
	struct schedule candidate = schedule_copy(shrinker->schedule);
	struct attempt attempt = *shrinker->attempt;
	struct shrinker trial = {.frame = shrinker->frame, .schedule = &candidate, .attempt = &attempt, .hasty = true};
	candidate.n_events = attempt.events / 4;
	bool smaller = step(&trial);
	candidate.n_events = shrinker->schedule->n_events;
	shrinker->n_events += trial.n_events;
	if (!smaller) {
		schedule_free(&candidate);
		return false;
	}
	return accept(shrinker, candidate) || step(shrinker);
}

/* Removes parts: first many at once, then single ones. */
static bool drop_parts(struct shrinker *shrinker)
{
	bool any = false;
	for (size_t chunk = shrinker->schedule->parts.n; chunk > 0; chunk /= 2) {
		for (size_t i = shrinker->schedule->parts.n; i > 0 && goes_on(shrinker);) {
			size_t from = i > chunk ? i - chunk : 0;
			struct schedule candidate = schedule_copy(shrinker->schedule);
			for (size_t k = i; k-- > from;) {
				parts_remove(&candidate.parts, k);
			}
			any |= accept(shrinker, candidate);
			i = from;
		}
	}
	return any;
}

static bool has_nodes(const struct setting *setting)
{
	return setting->type == SETTING_NODES || setting->type == SETTING_GROUP;
}

/* Removes a validator from a part's sets; higher numbers become one less. Returns false if a set would be empty. */
static bool leave_out(struct part *part, uint32_t node)
{
	bool good = true;
	for (struct setting *setting = part->settings; setting < part->settings + part->n; setting++) {
		if (has_nodes(setting)) {
			setting->nodes = (setting->nodes & ((UINT64_C(1) << node) - 1)) | setting->nodes >> node >> 1 << node;
			good &= setting->nodes != 0;
		}
	}
	return good;
}

static bool size_fits(const struct frame *frame, uint32_t n_validators)
{
	return numbers_have(frame->sizes, frame->n_sizes, n_validators);
}

/* Removes validators, with the parts that only concern them. */
static bool drop_validators(struct shrinker *shrinker)
{
	bool any = false;
	for (uint32_t node = shrinker->schedule->n_validators; node-- > 0;) {
		if (node >= shrinker->schedule->n_validators ||
			!size_fits(shrinker->frame, shrinker->schedule->n_validators - 1)) {
			continue;
		}
		struct schedule candidate = schedule_copy(shrinker->schedule);
		candidate.n_validators--;
		for (size_t i = candidate.parts.n; i-- > 0;) {
			if (!leave_out(&candidate.parts.all[i], node)) {
				parts_remove(&candidate.parts, i);
			}
		}
		any |= accept(shrinker, candidate);
	}
	return any;
}

/* Tries smaller numbers of items or clients: 1, then steps that halve the distance. */
static bool lower(struct shrinker *shrinker, uint32_t *(*number)(struct schedule *schedule))
{
	uint32_t least = 1, begun = *number(shrinker->schedule);
	while (least < *number(shrinker->schedule) && *number(shrinker->schedule) > 0) {
		struct schedule candidate = schedule_copy(shrinker->schedule);
		uint32_t now = *number(&candidate), next = least == 1 && now == begun ? 1 : least + (now - least) / 2;
		*number(&candidate) = next;
		least = accept(shrinker, candidate) ? least : next + 1;
	}
	return *number(shrinker->schedule) < begun;
}

static uint32_t *items_of_schedule(struct schedule *schedule)
{
	return &schedule->n_items;
}

static uint32_t *clients_of_schedule(struct schedule *schedule)
{
	return &schedule->n_clients;
}

static struct setting *setting_at(const struct shrinker *shrinker, size_t part, size_t i)
{
	return &shrinker->schedule->parts.all[part].settings[i];
}

static bool try_setting(struct shrinker *shrinker, size_t part, size_t i, struct setting setting)
{
	struct schedule candidate = schedule_copy(shrinker->schedule);
	candidate.parts.all[part].settings[i] = setting;
	return accept(shrinker, candidate);
}

/* Removes single validators from a set. */
static bool shorten_set(struct shrinker *shrinker, size_t part, size_t i)
{
	bool any = false;
	for (uint32_t node = 0; node < shrinker->schedule->n_validators; node++) {
		struct setting setting = *setting_at(shrinker, part, i);
		uint64_t fewer = setting.nodes & ~(UINT64_C(1) << node);
		if (fewer != setting.nodes && fewer != 0) {
			setting.nodes = fewer;
			any |= try_setting(shrinker, part, i, setting);
		}
	}
	return any;
}

/* The power of ten for which the first digit stands, at least 1 us. */
static sim_time first_digit_unit(sim_time ns)
{
	sim_time unit = 1000;
	while (unit <= ns / 10) {
		unit *= 10;
	}
	return unit;
}

/* Tries rounder times, the roundest first. */
static bool round_setting(struct shrinker *shrinker, size_t part, size_t i)
{
	struct setting setting = *setting_at(shrinker, part, i);
	sim_time ns = setting.whole, unit = first_digit_unit(ns);
	for (; ns > 0 && unit >= 1000 && ns % unit != 0; unit /= 10) {
		for (sim_time k = 0; k < 2; k++) {
			setting.whole = (ns / unit + k) * unit;
			if (try_setting(shrinker, part, i, setting)) {
				return true;
			}
		}
	}
	return false;
}

static bool is_end(const struct setting *setting)
{
	return setting->type == SETTING_MOMENT && setting->name != NULL && strcmp(setting->name, "until") == 0;
}

/* Lets the part last as long as the longest one, which may make others needless. The faults before a stall only get rounder
 * ends, since longer ones would add views to the story. */
static bool simplify_end(struct shrinker *shrinker, size_t part, size_t i)
{
	struct setting end = *setting_at(shrinker, part, i);
	sim_time last_ns = schedule_last_moment_ns(shrinker->schedule);
	if (attempt_stalls(shrinker->attempt)) {
		return round_setting(shrinker, part, i);
	}
	if (end.whole == last_ns) {
		return false;
	}
	end.whole = last_ns;
	return try_setting(shrinker, part, i, end) || round_setting(shrinker, part, i);
}

/* Removes a setting, which then has its default: a rule without `view` holds for all views. */
static bool drop_setting(struct shrinker *shrinker, size_t part, size_t i)
{
	const struct setting *setting = setting_at(shrinker, part, i);
	if (setting->name == NULL || setting == part_blamed(&shrinker->schedule->parts.all[part]) || is_end(setting)) {
		return false;
	}
	struct schedule candidate = schedule_copy(shrinker->schedule);
	part_remove(&candidate.parts.all[part], i);
	return accept(shrinker, candidate);
}

static bool simplify_parts(struct shrinker *shrinker)
{
	bool any = false;
	for (size_t part = 0; part < shrinker->schedule->parts.n; part++) {
		for (size_t i = shrinker->schedule->parts.all[part].n; i-- > 0 && goes_on(shrinker);) {
			enum setting_type type = setting_at(shrinker, part, i)->type;
			if (shrinker->schedule->parts.all[part].kind == NULL) {
				break; /* other values could exceed the frame */
			}
			if (drop_setting(shrinker, part, i)) {
				any = true;
			} else if (has_nodes(setting_at(shrinker, part, i))) {
				any |= shorten_set(shrinker, part, i);
			} else if (is_end(setting_at(shrinker, part, i))) {
				any |= simplify_end(shrinker, part, i);
			} else if (type == SETTING_MOMENT || type == SETTING_LENGTH) {
				any |= round_setting(shrinker, part, i);
			}
		}
	}
	return any;
}

static void observe(struct shrinker *shrinker, struct schedule *schedule, struct timeline *timeline)
{
	struct attempt attempt;
	const struct trace_sink sink = timeline_sink(
		timeline, shrinker->frame, schedule, attempt_stalls(shrinker->attempt));
	attempt_run(&attempt, shrinker->frame, schedule, &sink);
	shrinker->n_runs++;
	shrinker->n_events += cost_of(shrinker, &attempt);
}

/* Ends all faults and lies at this time, at the latest. */
static bool end_all(struct shrinker *shrinker, sim_time at_ns)
{
	struct schedule candidate = schedule_copy(shrinker->schedule);
	for (size_t nth = 0; nth < candidate.parts.n; nth++) {
		struct part *part = &candidate.parts.all[nth];
		struct setting *until = part_find(part, "until");
		if (until != NULL && until->whole > at_ns) {
			until->whole = at_ns;
		} else if (until == NULL && part->blame != BLAME_NONE && !attempt_stalls(shrinker->attempt) &&
			part->n < PART_SETTINGS_MAX) {
			part->settings[part->n++] = (struct setting){.name = "until", .type = SETTING_MOMENT, .whole = at_ns};
		}
	}
	return accept(shrinker, candidate);
}

static sim_time round_up(sim_time ns)
{
	sim_time unit = first_digit_unit(ns);
	return (ns + unit - 1) / unit * unit;
}

/* No fault needs to outlast a broken invariant. If the finding needs the end of the faults, this end comes as early as halving
 * allows, and at a round time. */
static void end_early(struct shrinker *shrinker)
{
	struct timeline timeline = {.until_ns = SIM_NEVER};
	if (!attempt_stalls(shrinker->attempt)) {
		observe(shrinker, shrinker->schedule, &timeline);
	}
	if (timeline.until_ns != SIM_NEVER) {
		end_all(shrinker, round_up(timeline.until_ns + 1));
	}
	sim_time last_ns = schedule_last_moment_ns(shrinker->schedule);
	while (last_ns > shrinker->frame->drawing.timeout_ns && end_all(shrinker, round_up(last_ns / 2))) {
		last_ns = round_up(last_ns / 2);
	}
	sim_time unit = first_digit_unit(last_ns);
	while (unit >= 1000 && last_ns % unit != 0 && !end_all(shrinker, last_ns / unit * unit)) {
		unit /= 10;
	}
}

/* Takes ownership of the candidate, and accepts it if it needs fewer views than `timeline` has. It then replaces the timeline. */
static bool accept_fewer_views(struct shrinker *shrinker, struct schedule candidate, struct timeline *timeline)
{
	struct attempt attempt;
	struct timeline shorter = {.n_views = timeline->n_views};
	shrinker->n_view_runs++;
	if (goes_on(shrinker) && fits(shrinker->frame, &candidate) && breaks(shrinker, &candidate, &attempt)) {
		observe(shrinker, &candidate, &shorter);
	}
	if (shorter.n_views >= timeline->n_views) {
		schedule_free(&candidate);
		return false;
	}
	schedule_free(shrinker->schedule);
	*shrinker->schedule = candidate;
	*shrinker->attempt = attempt;
	*timeline = shorter;
	return true;
}

/* Later views have other leaders once some views are gone. If leaders take turns, the faults can follow them. If random
 * timeouts choose them, another seed may bring the old ones back. */
static bool drop_these_views(
	struct shrinker *shrinker, struct timeline *timeline, uint32_t first, uint32_t n, uint32_t n_seeds)
{
	uint32_t n_tries = 2 + n_seeds;
	for (uint32_t i = 0; i < n_tries && shrinker->n_view_runs < VIEWS_RUNS; i++) {
		if (i == 1 && n % shrinker->schedule->n_validators == 0) {
			continue;
		}
		struct schedule candidate = schedule_copy(shrinker->schedule);
		timeline_remove_views(timeline, shrinker->frame, &candidate, first, n);
		if (i == 1) {
			schedule_rotate(&candidate, n);
		} else if (i > 1) {
			candidate.seed = 1 + shrinker->n_view_runs;
		}
		if (accept_fewer_views(shrinker, candidate, timeline)) {
			return true;
		}
	}
	return false;
}

static bool seed_matters(struct shrinker *shrinker)
{
	struct attempt attempt;
	struct schedule other = *shrinker->schedule;
	other.seed++;
	return !breaks(shrinker, &other, &attempt) || attempt.simulated_s != shrinker->attempt->simulated_s;
}

/* Removes views with their faults and their time: first many at once, then single ones. As many views as there are validators
 * are always tried, since the leaders then stay the same. */
static bool drop_views(struct shrinker *shrinker)
{
	struct timeline timeline;
	if (shrinker->n_view_runs >= VIEWS_RUNS) {
		return false;
	}
	observe(shrinker, shrinker->schedule, &timeline);
	uint32_t n_before = timeline.n_views, n_validators = shrinker->schedule->n_validators;
	uint32_t n_seeds = seed_matters(shrinker) ? VIEWS_SEEDS : 0, n = n_validators;
	while (4 * n <= n_before) {
		n *= 2;
	}
	for (; n > 0; n = n > n_validators ? n / 2 : n - 1) {
		for (uint32_t first = shrinker->frame->first.view; first + n < timeline.n_views && goes_on(shrinker);) {
			if (!drop_these_views(shrinker, &timeline, first, n, n_seeds)) {
				first += n > n_validators ? n / 2 : 1;
			}
		}
	}
	return timeline.n_views < n_before;
}

/* Tries chaos that begins later, by bisection. */
static void shorten_chaos(struct shrinker *shrinker, size_t part)
{
	struct part *chaos = &shrinker->schedule->parts.all[part];
	const struct setting *from = part_find(chaos, "from"), *until = part_find(chaos, "until");
	size_t i = (size_t)(from - chaos->settings);
	struct setting tried = *from;
	sim_time good_ns = from->whole, bad_ns = until->whole;
	for (int k = 0; k < 6; k++) {
		tried.whole = round_time((double)(good_ns + bad_ns) / 2);
		*(try_setting(shrinker, part, i, tried) ? &good_ns : &bad_ns) = tried.whole;
	}
}

/* Accepts the rules that do the same as the chaos in `folded`, if the result has fewer than `most` parts. Rules for single
 * instances keep their meaning when others are removed, but there may be many of them. */
static bool unfold(struct shrinker *shrinker, const struct schedule *folded, size_t most)
{
	bool by_instance = !shrinker->frame->drawing.counts_views;
	for (int i = 0; i < 2 && goes_on(shrinker); i++, by_instance = !by_instance) {
		struct schedule candidate;
		if (!unfold_chaos(shrinker->frame, folded, by_instance, &candidate)) {
			continue;
		}
		if (candidate.parts.n >= most) {
			schedule_free(&candidate);
			return false;
		}
		if (accept(shrinker, candidate)) {
			return true;
		}
	}
	return false;
}

/* Rules can rarely be removed from a long run, since all later times would shift. Other variants of the same chaos often
 * break the invariant sooner. Accepts the rules of the variant with the fewest parts, if these are below `n_parts`. */
static bool redraw(struct shrinker *shrinker, struct schedule *folded, size_t n_parts)
{
	bool any = false;
	for (size_t i = 0; i < SHRINK_RUNS && n_parts > 2 * RULES_FEW && shrinker->n_events < REDRAWN_EVENTS; i++) {
		struct setting *variant = part_find(&folded->parts.all[i % folded->parts.n], "variant");
		if (variant == NULL || !goes_on(shrinker)) {
			continue;
		}
		struct attempt attempt;
		int64_t before = variant->whole;
		variant->whole = (int64_t)i;
		if (breaks(shrinker, folded, &attempt) && unfold(shrinker, folded, n_parts)) {
			n_parts = shrinker->schedule->parts.n;
			any = true;
		} else {
			variant->whole = before;
		}
	}
	return any;
}

/* Removes parts. Returns how many are left; SIZE_MAX: too many. */
static size_t thin_out(struct shrinker *shrinker)
{
	while (hastily(shrinker, drop_parts) && shrinker->schedule->parts.n > RULES_READABLE) {
	}
	return shrinker->schedule->parts.n > RULES_READABLE ? SIZE_MAX : shrinker->schedule->parts.n;
}

/* Chaos stays only if none of its variants gives few enough rules. */
static void replace_chaos(struct shrinker *shrinker)
{
	struct schedule folded = schedule_copy(shrinker->schedule);
	size_t n_unfolded = SIZE_MAX, n_best = SIZE_MAX;
	for (int round = 0; round < 2 && n_best > RULES_FEW; round++) {
		struct schedule candidate = schedule_copy(&folded);
		struct attempt attempt = *shrinker->attempt;
		struct shrinker trial = {.frame = shrinker->frame, .schedule = &candidate, .attempt = &attempt};
		size_t n_left = SIZE_MAX;
		if (round == 0 ? unfold(&trial, &folded, SIZE_MAX) : redraw(&trial, &folded, n_unfolded)) {
			n_unfolded = candidate.parts.n;
			n_left = thin_out(&trial);
		}
		if (n_left >= n_best) {
			schedule_free(&candidate);
		} else if (accept(shrinker, candidate)) {
			n_best = n_left;
		}
	}
	schedule_free(&folded);
}

/* Tries the seed 1, and the frame's own liveness bound and window. */
static void use_defaults(struct shrinker *shrinker)
{
	struct schedule candidate = schedule_copy(shrinker->schedule);
	candidate.seed = 1;
	accept(shrinker, candidate);
	candidate = schedule_copy(shrinker->schedule);
	candidate.waits_long = false;
	accept(shrinker, candidate);
	if (shrinker->schedule->window > 0) {
		candidate = schedule_copy(shrinker->schedule);
		candidate.window = 0;
		accept(shrinker, candidate);
	}
}

/* Repeats the small steps until none succeeds. */
static void simplify(struct shrinker *shrinker)
{
	for (bool smaller = true; smaller && goes_on(shrinker);) {
		smaller = hastily(shrinker, drop_parts);
		smaller |= drop_validators(shrinker);
		smaller |= lower(shrinker, items_of_schedule);
		smaller |= lower(shrinker, clients_of_schedule);
		smaller |= hastily(shrinker, simplify_parts);
	}
}

bool shrink(const struct frame *frame, struct schedule *schedule, struct attempt *attempt)
{
	struct shrinker shrinker = {.frame = frame, .schedule = schedule, .attempt = attempt};
	bool has_chaos = false;
	hastily(&shrinker, drop_parts);
	lower(&shrinker, items_of_schedule);
	for (size_t i = 0; i < schedule->parts.n; i++) {
		if (part_declares(&schedule->parts.all[i], "disturbs whole views")) {
			shorten_chaos(&shrinker, i);
			has_chaos = true;
		}
	}
	if (has_chaos) {
		replace_chaos(&shrinker);
	}
	end_early(&shrinker);
	simplify(&shrinker);
	while (goes_on(&shrinker) && drop_views(&shrinker)) {
		end_early(&shrinker);
		simplify(&shrinker);
	}
	end_early(&shrinker);
	hastily(&shrinker, drop_parts);
	bool minimal = goes_on(&shrinker);
	use_defaults(&shrinker);
	if (attempt->events < schedule->n_events) {
		schedule->n_events = 0; /* the limit made no difference */
	}
	return minimal;
}
