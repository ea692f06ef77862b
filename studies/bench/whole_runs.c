/* Benchmarks of whole runs: protocols and sweeps. */
#include "measure.h"

#include "base/child.h"
#include "base/notice.h"
#include "base/system.h"
#include "studies/run_all.h"
#include "scenarios/scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static struct scenario_file *parse(const char *text)
{
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "bench", ".", NULL, 0, diagnostics);
	if (file == NULL) {
		diagnostics_print(diagnostics, stderr);
	}
	diagnostics_destroy(diagnostics);
	return file;
}

/* The child process's report on all its runs. */
struct child_costs {
	double processor_s, messages, decided, events;
	double bytes; /* of the last run */
};

/* Executes runs in the child process and writes their costs to the pipe. */
static bool run_and_report(const char *text, int to)
{
	struct scenario_file *file = parse(text);
	if (file == NULL) {
		return false;
	}
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	struct run_request request = {.file = file, .schemas = &schemas};
	struct child_costs all = {0};
	bool ran = true;
	double started = clock_s(CLOCK_PROCESS_CPUTIME_ID);
	uint64_t n_runs = (uint64_t)scenario_point(file, 0)->replications;
	for (; ran && request.replication < n_runs; request.replication++) {
		struct run_blocks blocks = {0};
		struct run_summary summary;
		char error[256];
		ran = run_one(&request, &blocks, &summary, error);
		if (!ran) {
			notice_remark("%s", error);
			break;
		}
		all.messages += kpi_of(&summary, "messages") + kpi_of(&summary, "client_messages");
		all.decided += kpi_of(&summary, "decided");
		all.events += (double)summary.events;
		all.bytes = (double)summary.bytes;
		run_blocks_finish(&blocks);
	}
	all.processor_s = clock_s(CLOCK_PROCESS_CPUTIME_ID) - started;
	bool told = ran && write(to, &all, sizeof(all)) == (ssize_t)sizeof(all);
	run_schemas_finish(&schemas);
	scenario_close(file);
	return told;
}

bool bench_scenario(const char *text, struct bench_protocol *out)
{
	int ends[2];
	if (pipe(ends) != 0) {
		return false;
	}
	pid_t pid = child_fork();
	if (pid == 0) {
		close(ends[0]);
		_exit(run_and_report(text, ends[1]) ? 0 : 1);
	}
	close(ends[1]);
	struct child_costs all;
	bool told = pid > 0 && read(ends[0], &all, sizeof(all)) == (ssize_t)sizeof(all);
	close(ends[0]);
	int status;
	uint64_t peak_bytes;
	if (pid < 0 || system_wait(pid, &status, &peak_bytes) != pid || !told || status != 0) {
		return false;
	}
	*out = (struct bench_protocol){
		.processor_ms = all.processor_s * 1e3,
		.ns_per_message = all.processor_s * 1e9 / all.messages,
		.ns_per_event = all.processor_s * 1e9 / all.events,
		.messages_per_s = all.messages / all.processor_s,
		.ms_per_decision = all.processor_s * 1e3 / all.decided,
		.peak_mb = (double)peak_bytes / (1 << 20),
		.bytes = all.bytes,
		.messages = (uint64_t)all.messages,
	};
	return true;
}

static void count_run(void *context, const struct run_summary *summary)
{
	(void)summary;
	++*(uint64_t *)context;
}

bool bench_sweep(const char *text, unsigned n_threads, struct bench_sweep *out)
{
	struct scenario_file *file = parse(text);
	if (file == NULL) {
		return false;
	}
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	uint64_t n_runs = 0;
	struct run_all_request request = {
		.file = file,
		.schemas = &schemas,
		.n_threads = n_threads,
		.finished = count_run,
		.context = &n_runs,
	};
	char error[512];
	double started = clock_s(CLOCK_MONOTONIC), processor = clock_s(CLOCK_PROCESS_CPUTIME_ID);
	enum run_all_outcome outcome = run_all(&request, error);
	*out = (struct bench_sweep){
		.runs_per_s = (double)n_runs / (clock_s(CLOCK_MONOTONIC) - started),
		.processor_ms_per_run = (clock_s(CLOCK_PROCESS_CPUTIME_ID) - processor) * 1e3 / (double)n_runs,
	};
	run_schemas_finish(&schemas);
	scenario_close(file);
	return outcome == RUN_ALL_DONE;
}
