/* Items: when each arrives, at which client, and when the client accepts it. */
#include "item_arrivals.h"
#include "attackers/conduct.h"
#include "lab.h"
#include "measure/kpis.h"
#include "measure/measure.h"
#include "watch/members.h"
#include "watch/watch.h"
#include "measure/outages.h"
#include "engine/ring.h"
#include "environment.h"
#include "progress.h"
#include "replicas/viewpoints.h"

#include <string.h>

void items_create(struct lab *lab)
{
	lab->items = arena_new(&lab->world.arena, struct items);
	lab->items->turns.honest = arena_array(&lab->world.arena, uint32_t, lab->world.n_validators);
	lab->items->turns.correct = arena_array(&lab->world.arena, uint32_t, lab->world.n_validators);
	lab->items->ready_at = arena_array(&lab->world.arena, uint64_t, lab->world.n_validators);
}

void items_destroy(struct lab *lab)
{
	ring_free(lab->items->all, sizeof(*lab->items->all), lab->items->capacity);
}

uint32_t item_new(struct lab *lab, uint32_t client)
{
	struct items *items = lab->items;
	items->all = ring_grow(items->all, sizeof(*items->all), items->first, items->n + 1, &items->capacity);
	ring_make(items->all, sizeof(*items->all), items->n, items->capacity);
	struct lab_item *item = item_of(lab, items->n++);
	*item = (struct lab_item){
		.arrived = lab->world.now,
		.decided = SIM_NEVER,
		.client = client,
		.proposer = NODE_NONE,
		.truth = real_nan(),
		.value = real_nan(),
	};
	if (items->n > items->max && lab->app->reads_at_end) {
		items->load_end.accepted = items->n_checks++ == 0 ? items->last_acceptance : items->load_end.accepted;
	} else {
		items->last_arrival = lab->world.now;
		items->at_last_arrival.n_accepted = items->n_accepted;
	}
	if (!lab->world.nodes[client].alive) {
		availability_see_request(lab, client); /* its gateway would submit a transaction if it were up */
	}
	if (lab->items->n == 1) {
		lab->items->first_arrival = lab->world.now;
	}
	if (lab->items->n - lab->items->n_accepted == 1) {
		lab->items->waiting_since = lab->world.now;
		note_progress(lab); /* the first outstanding item: the liveness bound starts now */
	}
	if (items->n >= items->max || (items_are_self_paced(lab) && items->n > items->n_accepted + 1)) {
		final_wait_may_begin(lab);
	}
	return (uint32_t)(items->n - 1);
}

uint32_t items_gateway(const struct lab *lab, uint32_t from)
{
	uint32_t n = lab->world.n_validators;
	for (uint32_t i = 0; i < n; i++) {
		if (conduct_is_ready(lab, (from + i) % n)) {
			return (from + i) % n;
		}
	}
	for (uint32_t i = 0; i < n; i++) { /* none is ready: takes any that is up */
		if (is_live_member(lab, (from + i) % n)) {
			return (from + i) % n;
		}
	}
	return from % n;
}

/* A new item arrives at the client, and the application handles it. */
static void item_arrives(struct lab *lab, uint32_t client)
{
	uint32_t item = item_new(lab, client);
	if (lab->app->arrives != NULL) {
		lab->app->arrives(lab->environment, lab->environment->state, item);
	}
}

static uint32_t nth_client(const struct lab *lab, uint64_t item)
{
	return lab->world.n_validators + (uint32_t)(item % (uint64_t)lab->common->clients);
}

static void on_arrival(struct world *world, void *context, uint64_t argument);
static void on_end_of_requests(struct world *world, void *context, uint64_t argument);

/* The time of the next item after `at`. A bundle arrives with its last request. */
static sim_time draw_arrival(const struct lab *lab, struct items *items, sim_time at)
{
	const struct plugin_value *arrivals = &lab->common->arrivals;
	const struct arrival_process *process = (const struct arrival_process *)arrivals->plugin;
	struct arrivals_so_far *so_far = &items->so_far;
	const uint64_t n_requests = real_count(lab, 1);
	if (n_requests > 1 && process->gaps != NULL) {
		so_far->n += n_requests;
		return sim_time_add(at, process->gaps(arrivals->settings, n_requests, &items->arrivals));
	}
	for (uint64_t i = 0; i < n_requests && at != SIM_NEVER; i++) {
		so_far->now = at;
		at = sim_time_add(at, process->gap(arrivals->settings, so_far, &items->arrivals));
		so_far->n++;
	}
	return at;
}

double items_never_arrived(const struct lab *lab)
{
	enum { DRAWN_MAX = 100000 }; /* later items arrive at the mean rate of these */
	if (lab->items->arrivals_over || lab->common->arrivals.plugin == NULL) {
		return 0;
	}
	struct items future = *lab->items;
	const struct stop_settings *stop = &lab->scenario->stop;
	const sim_time end = stop->arrivals_ns < stop->time_ns ? stop->arrivals_ns : stop->time_ns;
	const double most = (double)(future.max - future.n);
	sim_time at = future.next_arrival;
	uint32_t n = 0;
	for (; n < most && n < DRAWN_MAX && at < end; n++) {
		at = draw_arrival(lab, &future, at);
	}
	if (at >= end) {
		return n;
	}
	return at == future.next_arrival
		? most
		: fmin(most, n * (double)(end - future.next_arrival) / (double)(at - future.next_arrival));
}

/* Do the application's final reads follow `stop.time`? If that time cuts `stop.items` short, it is a limit instead. */
static bool reads_after_time(const struct lab *lab)
{
	const struct stop_settings *stop = &lab->scenario->stop;
	return lab->app->reads_at_end && lab->ending.n_holds > 0 && stop->time_ns != SIM_NEVER && stop->items == INT64_MAX;
}

/* `stop.time` ends the load. */
static void on_end_of_load(struct world *world, void *context, uint64_t argument)
{
	struct lab *lab = context;
	lab->items->load_end.n_in_time = lab->items->n_checks == 0 ? lab->items->n_accepted : 0;
	if (lab->common->arrivals.plugin == NULL) {
		on_end_of_requests(world, lab, 0);
	}
}

static void plan_final_reads(struct lab *lab)
{
	if (!lab->items->arrivals_over && reads_after_time(lab)) {
		verdict_await_reads(lab);
		world_call_at(&lab->world, lab->scenario->stop.time_ns, on_end_of_load, lab, 0);
	}
}

static void schedule_arrival(struct lab *lab)
{
	const struct arrivals_so_far *so_far = &lab->items->so_far;
	const struct stop_settings *stop = &lab->scenario->stop;
	sim_time at = lab->items->next_arrival = draw_arrival(lab, lab->items, lab->world.now);
	bool stopped = stop->arrivals_ns < stop->time_ns && at >= stop->arrivals_ns;
	stopped |= at >= stop->time_ns && lab->items->n > 0 && reads_after_time(lab);
	if (stopped || (so_far->over && stop->items != INT64_MAX)) {
		lab->items->max = lab->items->n;
		measure_end_of_arrivals(lab);
		final_wait_may_begin(lab);
	}
	if (stopped || at >= stop->time_ns) {
		lab->items->arrivals_over = true;
		return;
	}
	world_call_at(&lab->world, at, on_arrival, lab, lab->items->n_redrawn);
}

void items_redraw_arrival(struct lab *lab)
{
	const struct arrival_process *process = (const struct arrival_process *)lab->common->arrivals.plugin;
	if (process != NULL && process->memoryless && !lab->items->arrivals_over) {
		lab->items->n_redrawn++;
		lab->items->so_far.n--;
		schedule_arrival(lab);
	}
}

static void on_arrival(struct world *world, void *context, uint64_t argument)
{
	struct lab *lab = context;
	if (argument != lab->items->n_redrawn) {
		return; /* an arrival that has been redrawn */
	}
	uint32_t index = (uint32_t)lab->items->n;
	digest_add(&world->digest, (uint64_t)world->now, UINT64_C(0xaa) << 56 | index);
	item_arrives(lab, lab->app->has_clients ? nth_client(lab, index) : viewpoint_next_client(lab));
	if (lab->items->n >= lab->items->max) {
		lab->items->arrivals_over = true;
		measure_end_of_arrivals(lab);
	} else {
		schedule_arrival(lab);
	}
}

void items_start(struct lab *lab)
{
	uint64_t bundle = (uint64_t)lab->common->bundle;
	assert(bundle > 0);
	lab->items->max = ((uint64_t)lab->scenario->stop.items + bundle - 1) / bundle;
	world_key(&lab->world, &lab->items->arrivals.key, RANDOM_ARRIVALS, 0);
	if (lab->items->max == 0) {
		lab->items->arrivals_over = true;
		check_completion(lab);
		return;
	}
	if (lab->common->arrivals.plugin != NULL) {
		schedule_arrival(lab);
		plan_final_reads(lab);
		check_completion(lab); /* the first arrival may come after the end */
		return;
	}
	if (lab->scenario->stop.arrivals_ns < lab->scenario->stop.time_ns) {
		world_call_at(&lab->world, lab->scenario->stop.arrivals_ns, on_end_of_requests, lab, 0);
	}
	plan_final_reads(lab);
	for (int64_t k = 0; k < lab->common->outstanding / lab->common->bundle; k++) {
		for (int64_t c = 0; c < lab->common->clients && lab->items->n < lab->items->max; c++) {
			item_arrives(lab, nth_client(lab, (uint64_t)c));
		}
	}
	lab->items->arrivals_over = lab->items->n >= lab->items->max;
}

/* A client in a closed loop sends its next request. */
static void on_next_request(struct world *world, void *context, uint64_t client)
{
	struct lab *lab = context;
	if (!lab->items->arrivals_over) {
		item_arrives(lab, (uint32_t)client);
		lab->items->arrivals_over = lab->items->n >= lab->items->max;
	}
}

/* `stop.arrivals` in a closed loop: the clients send no further requests. */
static void on_end_of_requests(struct world *world, void *context, uint64_t argument)
{
	struct lab *lab = context;
	if (!lab->items->arrivals_over && lab->items->n_checks == 0) {
		/* Final reads begin at an answer, so clients that are all pausing may send one more request. */
		const bool needs_answer = lab->app->reads_at_end && lab->items->n_accepted == lab->items->n;
		lab->items->max = lab->items->n + needs_answer;
		lab->items->next_arrival = world->now;
		lab->items->arrivals_over = !needs_answer;
		final_wait_may_begin(lab);
		check_completion(lab);
	}
}

void items_add_one(struct lab *lab)
{
	assert(lab->app->has_clients);
	lab->items->max = lab->items->n + 1;
	lab->items->arrivals_over = false;
	world_call_at(&lab->world, lab->world.now, on_next_request, lab, nth_client(lab, lab->items->n));
}

/* The pause between an answer and the client's next request in a closed loop, in ns (`slotted` in protocol.h). */
static sim_time pause_ns(struct lab *lab, uint32_t item)
{
	const struct protocol *protocol = lab->protocol;
	const sim_time most_ns = protocol->slotted ? protocol->planned_wait_ns(lab->scenario->protocol.settings) : 0;
	if (most_ns == 0) {
		return 0;
	}
	const struct random_key key = random_key_make(lab->world.seed, RANDOM_ARRIVALS, 1);
	return (sim_time)(random_unit_at(key, item, 0) * (double)most_ns);
}

void items_accepted(struct lab *lab, uint32_t index)
{
	struct lab_item *item = item_of(lab, index);
	assert(!item->accepted);
	item->accepted = true;
	item->decided = lab->world.now;
	if (lab->app->has_clients) {
		item->decided_value = true;
	}
	lab->items->n_accepted++;
	lab->items->n_decided += item->decided_value;
	const bool is_check = index >= lab->items->n - lab->items->n_checks;
	lab->items->load_end.n_within_arrivals += !is_check && lab->world.now <= lab->scenario->stop.arrivals_ns;
	measure_accepted(lab, item);
	outages_accepted(lab, item);
	progress_accepted(lab);
	lab->items->last_acceptance = lab->items->waiting_since = lab->world.now;
	if (lab->trace != NULL) {
		trace_accepted(lab, index);
	}
	uint64_t bits;
	memcpy(&bits, &item->value, sizeof(bits));
	digest_add(&lab->world.digest, UINT64_C(0xdd) << 56 | index, bits);
	note_progress(lab);
	if (lab->common->arrivals.plugin == NULL && lab->app->has_clients && !lab->items->arrivals_over) {
		sim_time wait_ns = pause_ns(lab, index);
		if (wait_ns == 0) {
			on_next_request(&lab->world, lab, item->client); /* this may move the items in memory */
		} else {
			world_call_at(&lab->world, sim_time_add(lab->world.now, wait_ns), on_next_request, lab, item->client);
		}
	}
	if (lab->items->n >= lab->items->max && lab->items->n_accepted < lab->items->n) {
		final_wait_may_begin(lab);
	}
	check_completion(lab);
}

void item_note_proposer(struct lab *lab, struct lab_item *item, uint64_t instance)
{
	if (instance >= lab->watch->first_instance) {
		item->proposer = watch_instance(lab, instance)->proposer;
	}
}
