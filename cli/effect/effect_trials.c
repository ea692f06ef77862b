/* See effect_trials.h. */
#include "effect_trials.h"

#include "run/progress.h"

#include "base/clock.h"
#include "base/memory.h"
#include "scenarios/as_data.h"
#include "scenarios/default_keys.h"
#include "scenarios/study.h"
#include "studies/crash.h"

#include <stdlib.h>

#define PLACE_VARIABLE "SYNOD_TRIAL" /* tells a new process `n_begun` and `carried` */

static void finished(void *context, const struct run_summary *run)
{
	const struct study *study = context;
	if (study->base == NULL && run->events > study->events[run->point]) {
		study->events[run->point] = run->events;
	}
	summary_add(study->summary, run);
	progress_add(study->progress, run);
}

static void tell(void *context, const struct run_all_progress *progress)
{
	progress_show(((struct study *)context)->progress, progress);
}

/* Nothing is stored, so a signal may simply end the program. */
static bool is_interrupted(void *context)
{
	return false;
}

struct summary *study_sweep(struct study *study, const struct scenario_file *file, const struct run_schemas *schemas,
	struct scenario_file *const *variants)
{
	char why[512];
	struct stopping_rule *until = stopping_rule_create(file, schemas, why);
	study->summary = summary_create(file, schemas);
	study->progress = progress_create(file, study->request->quiet);
	const size_t n_replications = (size_t)scenario_point(file, 0)->replications;
	for (size_t run = 0; study->omitted != NULL && run < scenario_n_points(file) * n_replications; run++) {
		if (study->omitted[run / n_replications]) { /* it takes no time */
			progress_add(study->progress, &(struct run_summary){.point = run / n_replications});
		}
	}
	if (schemas == &study->schemas) { /* other schemas number their KPIs differently */
		summary_choose(study->summary, &study->columns);
	}
	const struct run_all_request request = {.file = file,
		.schemas = schemas,
		.n_threads = study->request->n_threads,
		.until = until,
		.variants = variants,
		.omitted = study->omitted,
		.finished = finished,
		.progress = tell,
		.interrupted = is_interrupted,
		.context = study};
	setenv(PLACE_VARIABLE, PHRASE("%zu%s", study->n_begun, study->carried.text), 1);
	restart_arm(-1);
	crash_watch(restart_now);
	const bool ran = why[0] == '\0' && run_all(&request, why) == RUN_ALL_DONE;
	progress_destroy(study->progress);
	for (uint64_t run = 0; run < scenario_n_points(file) * (uint64_t)scenario_point(file, 0)->replications; run++) {
		if (!stopping_rule_keeps(until, run)) {
			summary_drop(study->summary, run);
		}
	}
	stopping_rule_destroy(until);
	if (!ran) {
		complain("%s", why);
		summary_destroy(study->summary);
	}
	return ran ? study->summary : NULL;
}

bool study_has_failed(const struct study *study)
{
	return study->n_earlier == 0 && summary_alarm(study->base, false, stderr) == SUMMARY_FAILED;
}

static int examine(struct study *study, int (*try_all)(struct study *study))
{
	const struct scenario_file *file = study->request->file;
	if (scenario_reads_pipe(file)) {
		complain(
			"the scenario reads its data from a pipe, but the study must read them many times: save them in a file");
		return EXIT_USAGE;
	}
	if (scenario_is_sampled(file) && !scenario_has_claims(file)) {
		complain("the points of a sample differ in all keys at once, so they have no rankings to test: add `claims`");
		return EXIT_USAGE;
	}
	const char *place = getenv(PLACE_VARIABLE);
	if (restart_found(&study->crash) && place != NULL) {
		char *rest;
		study->n_earlier = strtoul(place, &rest, 10);
		study->carried = note_phrase("%s", rest);
		if (study->n_earlier == 0) {
			complain("run %llu crashed with the scenario's own values: %s", (unsigned long long)study->crash.run,
				study->crash.reason);
			return EXIT_NO;
		}
	}
	const double started_s = clock_s(CLOCK_MONOTONIC);
	study->base = study_sweep(study, file, &study->schemas, NULL);
	if (study->base == NULL) {
		return EXIT_ENVIRONMENT;
	}
	study->base_s = clock_s(CLOCK_MONOTONIC) - started_s;
	const int status = try_all(study);
	summary_destroy(study->base);
	return status;
}

int effect_of_trials(const struct trials_request *request, int (*try_all)(struct study *study))
{
	struct study study = {request, .events = memory_zeroed(scenario_n_points(request->file), sizeof(uint64_t))};
	run_schemas_init(&study.schemas, request->file);
	struct summary_request kpis = {.kpis = request->kpis->values, .n_kpis = request->kpis->n};
	int status = EXIT_USAGE;
	if (summary_columns_read(&study.columns, &study.schemas.kpis, &kpis)) {
		status = examine(&study, try_all);
	} else {
		complain("%s", kpis.error);
	}
	run_schemas_finish(&study.schemas);
	free(study.events);
	return status;
}
