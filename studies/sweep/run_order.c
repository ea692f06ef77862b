/* See run_order.h. */
#include "run_order.h"

#include "dispatch_messages.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "lab/replay.h"
#include "scenarios/study.h"
#include "workloads/plugin_key.h"

#include <stdlib.h>
#include <string.h>

static uint64_t common_divisor(uint64_t a, uint64_t b)
{
	return b == 0 ? a : common_divisor(b, a % b);
}

uint64_t spread_step(uint64_t n_points)
{
	uint64_t step = n_points * 618 / 1000 + 1;
	while (common_divisor(step, n_points) != 1) {
		step++;
	}
	return step;
}

struct keyed_point {
	uint64_t key[2], attacks[2];
	uint32_t point;
};

static int by_key(const void *a, const void *b)
{
	return memcmp(((const struct keyed_point *)a)->key, ((const struct keyed_point *)b)->key, sizeof(uint64_t[2]));
}

/* If a replay departs, its attack is the likeliest cause, so points with equal attacks should follow each other. */
static int by_key_and_attacks(const void *a, const void *b)
{
	const struct keyed_point *x = a, *y = b;
	return by_key(a, b) != 0 ? by_key(a, b) : memcmp(x->attacks, y->attacks, sizeof(x->attacks));
}

/* A stopping rule and a search choose each run by the results of earlier ones. A replay that departs would print twice. */
static bool may_replay(const struct run_all_request *request)
{
	return !request->simulates_in_full && !request->verbose && scenario_n_points(request->file) > 1 &&
		scenario_point(request->file, 0)->until.n == 0 && scenario_search(request->file) == NULL;
}

/* Sets `group`, and sorts `points` such that those of each group have their final order. */
static void find_groups(struct run_order *order, const struct run_all_request *request)
{
	struct keyed_point *keyed = memory_zeroed(order->n_points, sizeof(*keyed));
	size_t n_keyed = 0, n_others = 0;
	for (uint32_t point = 0; point < order->n_points; point++) {
		const struct scenario_file *variant = request->variants == NULL ? NULL : request->variants[point];
		const struct scenario *settings = scenario_point(
			variant != NULL ? variant : request->file, variant != NULL ? 0 : point);
		if (!traffic_key(settings, keyed[n_keyed].key)) {
			order->points[n_others++] = point;
			continue;
		}
		for (size_t a = 0; a < settings->attacks.n; a++) {
			key_add_plugin(keyed[n_keyed].attacks, &settings->attacks.values[a], NULL);
		}
		keyed[n_keyed++].point = point;
	}
	sort_stable(keyed, n_keyed, sizeof(*keyed), by_key_and_attacks);
	for (size_t i = 0; i < n_keyed; i++) {
		order->points[n_others + i] = keyed[i].point;
		if (i > 0 && by_key(&keyed[i - 1], &keyed[i]) == 0) {
			order->group[keyed[i].point] = order->group[keyed[i - 1].point];
			order->has_groups = true;
		}
	}
	free(keyed);
}

/* Each group stands where its first point would in the spread order of all points. */
static void place_groups(struct run_order *order)
{
	const uint64_t n = order->n_points, step = spread_step(n);
	uint32_t *next = memory_zeroed(n, sizeof(*next)); /* by group: its size, and then its next free position */
	for (uint64_t point = 0; point < n; point++) {
		next[order->group[point]]++;
	}
	uint32_t n_placed = 0;
	for (uint64_t i = 0; i < n; i++) {
		const uint32_t size = next[i * step % n];
		next[i * step % n] = n_placed;
		n_placed += size;
	}
	for (uint64_t i = 0; i < n; i++) {
		order->position[order->points[i]] = next[order->group[order->points[i]]]++;
	}
	for (uint32_t point = 0; point < n; point++) {
		order->points[order->position[point]] = point;
	}
	free(next);
}

void run_order_init(struct run_order *order, const struct run_all_request *request)
{
	const uint64_t n = scenario_n_points(request->file);
	assert(n <= UINT32_MAX);
	*order = (struct run_order){
		.n_points = n,
		.n_replications = (uint64_t)scenario_point(request->file, 0)->replications,
		.points = memory_zeroed(n, sizeof(*order->points)),
		.position = memory_zeroed(n, sizeof(*order->position)),
		.group = memory_zeroed(n, sizeof(*order->group)),
		.groups = memory_zeroed(n, sizeof(*order->groups)),
	};
	for (uint32_t point = 0; point < n; point++) {
		order->points[point] = order->group[point] = point;
	}
	if (may_replay(request)) {
		find_groups(order, request);
	}
	place_groups(order);
}

void run_order_finish(struct run_order *order)
{
	free(order->points);
	free(order->position);
	free(order->group);
	free(order->groups);
}

static void clear(struct taken_runs *taken)
{
	assert(taken->next == taken->end);
	taken->next = taken->end = 0;
}

static void add(struct taken_runs *taken, uint64_t run)
{
	taken->runs = memory_grow(taken->runs, sizeof(*taken->runs), taken->end + 1, &taken->capacity);
	taken->runs[taken->end++] = run;
}

static uint64_t run_in_order(const struct run_order *order, uint64_t place)
{
	return order->points[place % order->n_points] * order->n_replications + place / order->n_points;
}

bool run_order_shares(const struct run_order *order, uint64_t run, uint64_t other)
{
	const uint64_t n = order->n_replications;
	return run % n == other % n && order->group[run / n] == order->group[other / n];
}

void run_order_count(const struct run_order *order, uint64_t run)
{
	order->groups[order->group[run / order->n_replications]].credit++;
}

uint32_t run_order_n_following(const struct run_order *order, const struct taken_runs *taken, uint64_t run)
{
	const uint32_t n_most = 64; /* chosen; counting all would take quadratic time */
	uint32_t n = 0;
	while (n < n_most && taken->next + n < taken->end && run_order_shares(order, run, taken->runs[taken->next + n])) {
		n++;
	}
	return n;
}

void run_order_take_group(
	struct run_order *order, bool (*is_wanted)(void *context, uint64_t run), void *context, struct taken_runs *taken)
{
	clear(taken);
	for (; order->next < order->n_points * order->n_replications; order->next++) {
		const uint64_t run = run_in_order(order, order->next);
		if (taken->end > 0 && !run_order_shares(order, taken->runs[0], run)) {
			return;
		}
		if (is_wanted(context, run)) {
			add(taken, run);
		}
	}
}

void run_order_take_range(const struct run_order *order, struct run_range range, struct taken_runs *taken)
{
	clear(taken);
	for (uint64_t place = range.first; place < range.last; place++) {
		const uint64_t run = run_at(place, order->n_points, order->n_replications);
		add(taken, run % order->n_replications * order->n_points + order->position[run / order->n_replications]);
	}
	sort_stable(taken->runs, taken->end, sizeof(*taken->runs), order_integers);
	for (size_t i = 0; i < taken->end; i++) {
		taken->runs[i] = run_in_order(order, taken->runs[i]);
		run_order_count(order, taken->runs[i]);
	}
}

void run_order_take_half(struct taken_runs *other, struct taken_runs *taken)
{
	clear(taken);
	const size_t middle = other->next + (other->end - other->next) / 2;
	for (size_t i = middle; i < other->end; i++) {
		add(taken, other->runs[i]);
	}
	other->end = middle;
}
