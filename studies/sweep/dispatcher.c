/* The dispatcher assigns runs to workers and keeps their results. */
#include "dispatch_messages.h"

#include "base/clock.h"
#include "base/memory.h"
#include "base/notice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FREE 0
#define KEPT UINT32_MAX /* in the journal, or of another shard */

struct dispatcher {
	const struct run_all_request *request;
	const struct transport *transport;
	const char *version;
	uint64_t n_points, n_replications;
	uint64_t n_places, n_free, n_left, n_wanted; /* left: not in the journal */
	uint64_t next;                               /* the first place that may be free */
	uint32_t *holders;                           /* by place: FREE, KEPT or the worker's number + 1 */
	bool *waiting;                               /* by worker: it asked when no run was free */
	uint64_t events;
	uint64_t changed_modules;
	char *error; /* of 512 bytes; "": none yet */
};

static void fail(struct dispatcher *dispatcher, const char *why)
{
	if (dispatcher->error[0] == '\0') {
		snprintf(dispatcher->error, 512, "%s", why);
	}
}

/* The number of places to assign at once: a whole replication while there are enough for two more rounds, then fewer
 * and fewer, so that all workers end together. */
static uint64_t share_size(const struct dispatcher *dispatcher)
{
	uint64_t n_shares = 2 * (uint64_t)dispatcher->transport->n_workers;
	uint64_t share = (dispatcher->n_free + n_shares - 1) / n_shares;
	return share < dispatcher->n_points ? share : dispatcher->n_points;
}

/* Assigns one run, since the next one depends on its result. */
static void assign_next(struct dispatcher *dispatcher, unsigned worker)
{
	uint64_t run = stopping_rule_next_run(dispatcher->request->until);
	dispatcher->waiting[worker] = run == UINT64_MAX;
	if (run != UINT64_MAX) {
		uint64_t place = place_of(run, dispatcher->n_points, dispatcher->n_replications);
		struct run_range runs = {place, place + 1};
		dispatcher->holders[place] = worker + 1;
		dispatcher->transport->send(dispatcher->transport->context, worker, DISPATCH_RUNS, &runs, sizeof(runs));
	}
}

/* Assigns the next free places within one replication. */
static void assign(struct dispatcher *dispatcher, unsigned worker)
{
	if (dispatcher->request->until != NULL) {
		assign_next(dispatcher, worker);
		return;
	}
	while (dispatcher->next < dispatcher->n_places && dispatcher->holders[dispatcher->next] != FREE) {
		dispatcher->next++;
	}
	dispatcher->waiting[worker] = dispatcher->next == dispatcher->n_places;
	if (dispatcher->waiting[worker]) {
		return;
	}
	struct run_range runs = {dispatcher->next, dispatcher->next};
	uint64_t end = (dispatcher->next / dispatcher->n_points + 1) * dispatcher->n_points,
			 most = dispatcher->next + share_size(dispatcher);
	while (runs.last < end && runs.last < most && dispatcher->holders[runs.last] == FREE) {
		dispatcher->holders[runs.last++] = worker + 1;
		dispatcher->n_free--;
	}
	dispatcher->next = runs.last;
	dispatcher->transport->send(dispatcher->transport->context, worker, DISPATCH_RUNS, &runs, sizeof(runs));
}

static void begin(struct dispatcher *dispatcher, unsigned worker, const char *version)
{
	if (strcmp(version, dispatcher->version) != 0) {
		char why[256];
		snprintf(why, sizeof(why),
			"worker %u runs version %.60s of synod, but the sweep was started with version "
			"%.60s",
			worker, version, dispatcher->version);
		fail(dispatcher, why);
		return;
	}
	const char *folder = scenario_directory(dispatcher->request->file),
			   *text = scenario_text(dispatcher->request->file);
	struct sweep_header sweep = {.n_folder = strlen(folder),
		.n_text = strlen(text),
		.verbose = dispatcher->request->verbose,
		.whole = dispatcher->request->whole,
		.simulates_in_full = dispatcher->request->simulates_in_full};
	size_t n_bytes = sizeof(sweep) + sweep.n_folder + 1 + sweep.n_text + 1;
	char *bytes = memory_zeroed(n_bytes, 1);
	memcpy(bytes, &sweep, sizeof(sweep));
	memcpy(bytes + sizeof(sweep), folder, sweep.n_folder);
	memcpy(bytes + sizeof(sweep) + sweep.n_folder + 1, text, sweep.n_text);
	dispatcher->transport->send(dispatcher->transport->context, worker, DISPATCH_SCENARIO, bytes, n_bytes);
	free(bytes);
}

static void assign_waiting(struct dispatcher *dispatcher)
{
	for (unsigned i = 0; i < dispatcher->transport->n_workers; i++) {
		if (dispatcher->waiting[i]) {
			assign(dispatcher, i);
		}
	}
}

/* A run is in the journal. */
static void finish_run(struct dispatcher *dispatcher, const struct run_summary *summary)
{
	uint64_t place = place_of(summary->run, dispatcher->n_points, dispatcher->n_replications);
	dispatcher->n_free -= dispatcher->holders[place] == FREE;
	dispatcher->holders[place] = KEPT;
	dispatcher->n_left--;
	dispatcher->events += summary->events;
	if (dispatcher->request->until != NULL) {
		stopping_rule_add(dispatcher->request->until, summary);
	}
	dispatcher->request->finished(dispatcher->request->context, summary);
}

static void keep(struct dispatcher *dispatcher, const unsigned char *bytes, size_t n_bytes)
{
	struct results_error error = {0};
	struct run_summary summary;
	if (n_bytes <= sizeof(summary)) {
		fail(dispatcher, "a worker sent an incomplete run");
		return;
	}
	memcpy(&summary, bytes, sizeof(summary));
	summary.schemas = dispatcher->request->schemas;
	if (journal_append_packed(
			dispatcher->request->journal, bytes + sizeof(summary), n_bytes - sizeof(summary), &error)) {
		finish_run(dispatcher, &summary);
		if (dispatcher->request->until != NULL) { /* the result may decide on a further run */
			assign_waiting(dispatcher);
		}
	} else {
		fail(dispatcher, error.text);
	}
}

/* Records the run that crashed a worker. The worker's other runs are free again. */
static void record_crash(struct dispatcher *dispatcher, unsigned worker, const unsigned char *bytes, size_t n_bytes)
{
	const struct run_all_request *all = dispatcher->request;
	uint64_t run = UINT64_MAX;
	memcpy(&run, bytes, n_bytes < sizeof(run) ? 0 : sizeof(run));
	if (run >= dispatcher->n_places || journal_holds(all->journal, run)) {
		fail(dispatcher, "a worker reported a crash in a run that belongs to another worker");
		return;
	}
	struct run_request request = {.file = all->file,
		.schemas = all->schemas,
		.point = run / dispatcher->n_replications,
		.replication = run % dispatcher->n_replications};
	const char *reason = (const char *)bytes + sizeof(run);
	notice_remark("run %llu crashed: %s; the other runs continue", (unsigned long long)run, reason);
	struct run_blocks blocks = {0};
	struct run_summary summary;
	struct results_error error = {0};
	run_failed(&request, reason, &blocks, &summary);
	if (journal_append(all->journal, run, &blocks, &error)) {
		finish_run(dispatcher, &summary);
	} else {
		fail(dispatcher, error.text);
	}
	run_blocks_finish(&blocks);
	for (uint64_t place = dispatcher->n_places; place-- > 0;) {
		if (dispatcher->holders[place] == worker + 1) {
			dispatcher->holders[place] = FREE;
			dispatcher->n_free++;
			dispatcher->next = place < dispatcher->next ? place : dispatcher->next;
			if (all->until != NULL) {
				stopping_rule_return(all->until, run_at(place, dispatcher->n_points, dispatcher->n_replications));
			}
		}
	}
	dispatcher->waiting[worker] = false;
	assign_waiting(dispatcher);
}

static void note_modules(struct dispatcher *dispatcher, const unsigned char *bytes, size_t n_bytes)
{
	uint64_t changed;
	assert(n_bytes == sizeof(changed));
	memcpy(&changed, bytes, sizeof(changed));
	dispatcher->changed_modules |= changed;
}

static void handle_message(
	struct dispatcher *dispatcher, unsigned worker, const struct dispatch_header *head, const unsigned char *bytes)
{
	switch ((enum dispatch_kind)head->kind) {
	case DISPATCH_HELLO:
		begin(dispatcher, worker, (const char *)bytes);
		break;
	case DISPATCH_REQUEST_RUNS:
		assign(dispatcher, worker);
		break;
	case DISPATCH_RESULT:
		keep(dispatcher, bytes, head->n_bytes);
		break;
	case DISPATCH_MODULES:
		note_modules(dispatcher, bytes, head->n_bytes);
		break;
	case DISPATCH_CRASHED:
		record_crash(dispatcher, worker, bytes, head->n_bytes);
		break;
	case DISPATCH_FAILED:
		fail(dispatcher, (const char *)bytes);
		break;
	case DISPATCH_SCENARIO:
	case DISPATCH_RUNS:
	case DISPATCH_END:
		fail(dispatcher, "a worker sent a kind of message that only the dispatcher sends");
		break;
	}
}

static void start(struct dispatcher *dispatcher)
{
	const struct run_all_request *request = dispatcher->request;
	dispatcher->n_points = scenario_n_points(request->file);
	dispatcher->n_replications = (uint64_t)scenario_point(request->file, 0)->replications;
	dispatcher->n_places = dispatcher->n_points * dispatcher->n_replications;
	dispatcher->n_wanted = shard_count(request->shard, request->file);
	dispatcher->holders = memory_zeroed(dispatcher->n_places, sizeof(*dispatcher->holders));
	dispatcher->waiting = memory_zeroed(dispatcher->transport->n_workers, sizeof(*dispatcher->waiting));
	for (uint64_t place = 0; place < dispatcher->n_places; place++) {
		uint64_t run = run_at(place, dispatcher->n_points, dispatcher->n_replications);
		bool kept = journal_holds(request->journal, run) || !shard_has(request->shard, request->file, run);
		dispatcher->holders[place] = kept ? KEPT : FREE;
		dispatcher->n_free += !kept;
	}
	dispatcher->n_left = dispatcher->n_free;
	stopping_rule_begin(request->until, request->file, request->shard, request->journal);
}

static void report_progress(const struct dispatcher *dispatcher, double started_s)
{
	const struct run_all_request *request = dispatcher->request;
	uint64_t n_runs = request->until == NULL ? dispatcher->n_wanted : stopping_rule_n_runs(request->until);
	struct run_all_progress progress = {.n_runs = n_runs,
		.n_done = request->until == NULL ? n_runs - dispatcher->n_left : journal_count(request->journal),
		.events = dispatcher->events,
		.elapsed_s = clock_s(CLOCK_MONOTONIC) - started_s};
	request->progress(request->context, &progress);
}

static bool is_over(const struct dispatcher *dispatcher)
{
	return dispatcher->request->until == NULL ? dispatcher->n_left == 0
											  : stopping_rule_is_met(dispatcher->request->until);
}

enum run_all_outcome run_dispatched(const struct run_all_request *request, const struct transport *transport,
	const char *version, uint64_t *changed_modules, char error[512])
{
	struct dispatcher dispatcher = {.request = request, .transport = transport, .version = version, .error = error};
	double started_s = clock_s(CLOCK_MONOTONIC), told_s = started_s;
	bool interrupted = false;
	error[0] = '\0';
	start(&dispatcher);
	while (!is_over(&dispatcher) && error[0] == '\0' && !interrupted) {
		unsigned worker;
		struct dispatch_header head;
		unsigned char *bytes;
		if (transport->receive(transport->context, 200, &worker, &head, &bytes)) {
			handle_message(&dispatcher, worker, &head, bytes);
			free(bytes);
		}
		if (clock_s(CLOCK_MONOTONIC) - told_s > 0.2) {
			told_s = clock_s(CLOCK_MONOTONIC);
			report_progress(&dispatcher, started_s);
			interrupted = request->interrupted(request->context);
		}
	}
	report_progress(&dispatcher, started_s);
	*changed_modules = dispatcher.changed_modules;
	free(dispatcher.holders);
	free(dispatcher.waiting);
	return interrupted ? RUN_ALL_INTERRUPTED : error[0] != '\0' ? RUN_ALL_FAILED : RUN_ALL_DONE;
}
