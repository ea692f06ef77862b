/* A worker executes the runs that it is assigned, on threads of its own, and sends their results. */
#include "dispatch_messages.h"

#include "base/child.h"
#include "base/cleanup.h"
#include "base/memory.h"
#include "studies/crash.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

struct worker {
	const struct worker_settings *worker;
	struct sweep_header sweep;
	struct run_schemas schemas;
	pthread_mutex_t lock; /* of the content that follows, and of sending */
	pthread_cond_t wake;
	struct run_range runs; /* to be begun */
	bool asked;
	uint64_t changed_modules; /* that the dispatcher knows */
};

/* The dispatcher is gone. */
[[noreturn]] static void exit_worker(void)
{
	cleanup_now();
	_exit(1); /* runs are under way in other threads */
}

static void send_message(int fd, enum dispatch_kind kind, const void *bytes, size_t n_bytes)
{
	struct dispatch_header head = {kind, n_bytes};
	if (!child_send(fd, &head, sizeof(head)) || !child_send(fd, bytes, n_bytes)) {
		exit_worker();
	}
}

/* The next message; the caller frees its bytes. */
static char *receive_message(int fd, struct dispatch_header *head)
{
	if (!child_receive(fd, head, sizeof(*head))) {
		exit_worker();
	}
	char *bytes = memory_zeroed(head->n_bytes + 1, 1);
	if (!child_receive(fd, bytes, head->n_bytes)) {
		exit_worker();
	}
	return bytes;
}

/* A thread that receives runs from the dispatcher. */
static void *receive_runs(void *context)
{
	struct worker *state = context;
	for (;;) {
		struct dispatch_header head;
		char *bytes = receive_message(state->worker->messages, &head);
		if (head.kind != DISPATCH_RUNS || head.n_bytes != sizeof(state->runs)) {
			exit_worker();
		}
		pthread_mutex_lock(&state->lock);
		memcpy(&state->runs, bytes, sizeof(state->runs));
		state->asked = false;
		pthread_cond_broadcast(&state->wake);
		pthread_mutex_unlock(&state->lock);
		free(bytes);
	}
	return NULL;
}

/* A thread takes its share of the runs at once, so that it can replay some of them. */
static struct run_range next_runs(void *context)
{
	struct worker *state = context;
	pthread_mutex_lock(&state->lock);
	while (state->runs.first == state->runs.last) {
		if (!state->asked) {
			state->asked = true;
			send_message(state->worker->messages, DISPATCH_REQUEST_RUNS, NULL, 0);
		}
		pthread_cond_wait(&state->wake, &state->lock);
	}
	const uint64_t n_left = state->runs.last - state->runs.first, n_threads = state->worker->n_threads;
	const struct run_range runs = {state->runs.first, state->runs.first + (n_left + n_threads - 1) / n_threads};
	state->runs.first = runs.last;
	pthread_mutex_unlock(&state->lock);
	return runs;
}

static void send_result(void *context, uint64_t run, const struct run_blocks *rows, const struct run_summary *summary)
{
	struct worker *state = context;
	struct run_blocks wanted = *rows;
	for (int i = 0; i < TABLES_MAX; i++) {
		if (i != TABLE_RUNS && !state->sweep.whole) {
			wanted.tables[i] = (struct block){0};
		}
	}
	size_t n_bytes;
	unsigned char *bytes = run_pack(state->schemas.tables, run, &wanted, sizeof(*summary), &n_bytes);
	memcpy(bytes, summary, sizeof(*summary));
	/* The sweep may end with this result, so the dispatcher must hear of the modules first. */
	const uint64_t changed = state->worker->changed_modules();
	pthread_mutex_lock(&state->lock);
	if ((changed & ~state->changed_modules) != 0) {
		state->changed_modules |= changed;
		send_message(state->worker->messages, DISPATCH_MODULES, &changed, sizeof(changed));
	}
	send_message(state->worker->messages, DISPATCH_RESULT, bytes, n_bytes);
	pthread_mutex_unlock(&state->lock);
	free(bytes);
}

/* Called in a signal handler. The process that started this one reads the report and starts another. */
static int last_words;
static void report_crash(uint64_t run, const char *reason)
{
	char words[sizeof(run) + 200] = {0};
	memcpy(words, &run, sizeof(run));
	strncpy(words + sizeof(run), reason, sizeof(words) - sizeof(run) - 1);
	ssize_t n = write(last_words, words, sizeof(run) + strlen(reason) + 1);
	cleanup_now();
	_exit(n < 0 ? 2 : 1);
}

static void report_failure(const struct worker_settings *worker, const char *why)
{
	send_message(worker->messages, DISPATCH_FAILED, why, strlen(why));
}

static void work(struct worker *state, const struct scenario_file *file)
{
	pthread_t listener;
	run_schemas_init(&state->schemas, file);
	pthread_mutex_init(&state->lock, NULL);
	pthread_cond_init(&state->wake, NULL);
	last_words = state->worker->last_words;
	crash_watch(report_crash);
	char why[512] = "a worker could not start a thread";
	struct run_source source = {next_runs, send_result, state};
	struct run_all_request request = {
		.file = file,
		.schemas = &state->schemas,
		.n_threads = state->worker->n_threads,
		.n_processes = state->worker->n_processes,
		.verbose = state->sweep.verbose,
		.simulates_in_full = state->sweep.simulates_in_full,
		.source = &source,
	};
	if (pthread_create(&listener, NULL, receive_runs, state) == 0) {
		run_all(&request, why);
	}
	report_failure(state->worker, why);
	run_schemas_finish(&state->schemas);
}

void worker_run(const struct worker_settings *worker)
{
	struct worker state = {.worker = worker};
	struct dispatch_header head;
	send_message(worker->messages, DISPATCH_HELLO, worker->version, strlen(worker->version));
	char *bytes = receive_message(worker->messages, &head);
	if (head.kind != DISPATCH_SCENARIO) { /* the sweep could not be started */
		exit_worker();
	}
	memcpy(&state.sweep, bytes, sizeof(state.sweep));
	const char *folder = bytes + sizeof(state.sweep), *text = folder + state.sweep.n_folder + 1;
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, state.sweep.n_text, "the scenario", folder, NULL, 0, diagnostics);
	if (file != NULL) {
		work(&state, file);
	} else {
		diagnostics_print(diagnostics, stderr);
		report_failure(worker, "a worker cannot read the scenario: are its files on every machine, at the same place?");
	}
	diagnostics_destroy(diagnostics);
	scenario_close(file);
	free(bytes);
}
