#include "progress.h"

#include "base/memory.h"
#include "base/notice.h"
#include "base/spelling.h"
#include "base/text.h"
#include "scenarios/as_data.h"
#include "studies/time_left.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINE_EVERY_S 60.0
#define TERMINAL_EVERY_S .5
#define VIOLATION_AFTER_S 1.0 /* the summary of a shorter sweep comes soon enough */
#define LONG_S 120.0          /* a sweep with so much time left gets a line of advice */
#define ADVICE_EVERY_S 5.0    /* between the looks for it */
#define BAR_WIDTH 25
#define SHORT_BAR_WIDTH 10 /* beside a round, so that the line has less than 80 characters */

struct progress {
	bool quiet, is_terminal, shown, told_violation, told_advice;
	double last_line_s, last_advice_s;
	const struct scenario_file *file;
	struct time_left *left;
};

struct progress *progress_create(const struct scenario_file *file, bool quiet)
{
	struct progress *progress = memory_zeroed(1, sizeof(*progress));
	progress->quiet = quiet;
	progress->file = file;
	progress->told_violation = scenario_expects_unsafe(file);
	progress->is_terminal = isatty(STDERR_FILENO) != 0;
	progress->left = quiet ? NULL : time_left_create(file);
	return progress;
}

void progress_add(struct progress *progress, const struct run_summary *run)
{
	if (progress->left != NULL) {
		time_left_add(progress->left, run);
	}
}

void progress_format_time(char text[32], double seconds)
{
	seconds = floor(seconds + .5);
	if (seconds < 60) {
		snprintf(text, 32, "%.0f s", seconds);
	} else if (seconds < 3600) {
		snprintf(
			text, 32, "%.0f min %02.0f s", (double)(int)(seconds / 60), seconds - 60 * (double)(int)(seconds / 60));
	} else {
		snprintf(text, 32, "%.1f h", seconds / 3600);
	}
}

static void tell_violation(struct progress *progress, const struct run_all_progress *now)
{
	if (now->violation != NULL && !progress->told_violation && !progress->quiet &&
		now->elapsed_s >= VIOLATION_AFTER_S && now->n_done < now->n_runs) {
		progress->told_violation = true;
		fprintf(stderr, "%s%s%s; the simulation goes on%s\n", progress->is_terminal ? "\r\033[K" : "",
			notice_label(NOTICE_REMARK), now->violation,
			now->n_runs > 1 ? ", and runs do not end in the order of their numbers" : "");
	}
}

/* The key that ends a run of this point. */
static const char *length_key(const struct scenario *scenario)
{
	if (scenario_trains(scenario)) {
		return "workload.rounds";
	}
	if (scenario->stop.items != INT64_MAX) {
		return "stop.items";
	}
	return scenario->stop.arrivals_ns < scenario->stop.time_ns ? "stop.arrivals" : "stop.time";
}

/* The scenario's own note on a long sweep knows only the settings. This one is measured, also for scripts and programs. */
static void tell_advice(struct progress *progress, const struct run_all_progress *now)
{
	if (progress->quiet || progress->told_advice || now->elapsed_s - progress->last_advice_s < ADVICE_EVERY_S) {
		return;
	}
	progress->last_advice_s = now->elapsed_s;
	const struct time_estimate estimate = time_left_estimate(progress->left, now);
	if (!(estimate.left_s >= LONG_S)) {
		return;
	}
	const struct scenario_file *file = progress->file;
	const struct scenario *scenario = scenario_point(file, estimate.costliest);
	char time[32];
	progress_format_time(time, estimate.left_s);
	fprintf(stderr, "%s%sthe remaining runs take %s %s; ", progress->is_terminal ? "\r\033[K" : "",
		notice_label(NOTICE_REMARK), estimate.is_lower_bound ? "at least" : "about", time);
	for (size_t k = 0; k < scenario_n_swept(file); k++) {
		fprintf(stderr, "%s%s %s%s", k == 0 ? "the costliest point so far is " : "",
			key_spelled(scenario_swept_key(file, k)).text,
			excerpt(scenario_swept_value(file, estimate.costliest, k).text).text,
			k + 1 < scenario_n_swept(file) ? ", " : "; ");
	}
	fprintf(stderr, "a lower `%s`%s shortens them\n", length_key(scenario),
		scenario->replications > 1 ? " or `replications`" : "");
	progress->told_advice = true;
}

/* Writes "3 of 10 runs, round 7 of 30, about 5 s left". Returns the number of finished runs, with the parts of others. */
static double describe(
	const struct run_all_progress *now, struct time_estimate estimate, char text[160], bool *has_round)
{
	double done = (double)now->n_done;
	const struct running_run *oldest = NULL;
	for (const struct running_run *run = now->running; run < now->running + now->n_running; run++) {
		done += run->now.done;
		oldest = oldest == NULL || run->now.took_s > oldest->now.took_s ? run : oldest;
	}
	done = fmin(done, (double)now->n_runs);
	char round[64] = "", time[32] = "", left[64] = "";
	*has_round = oldest != NULL && oldest->n_rounds > 0;
	if (*has_round) {
		snprintf(round, sizeof(round), ", round %.0f of %.0f",
			fmin((double)oldest->n_ended + 1, (double)oldest->n_rounds), (double)oldest->n_rounds);
	}
	if (!isnan(estimate.left_s)) {
		progress_format_time(time, fmax(estimate.left_s, 1));
		snprintf(left, sizeof(left), ", %s %s left", estimate.is_lower_bound ? "at least" : "about", time);
	}
	if (now->n_runs == 1) {
		snprintf(text, 160, "%.0f %% of the run%s%s", 100 * done, round, left);
	} else {
		snprintf(text, 160, "%.0f of %.0f runs%s%s", (double)now->n_done, (double)now->n_runs, round, left);
	}
	return done;
}

void progress_show(struct progress *progress, const struct run_all_progress *now)
{
	tell_violation(progress, now);
	tell_advice(progress, now);
	double every_s = progress->is_terminal ? TERMINAL_EVERY_S : LINE_EVERY_S;
	if (progress->quiet || now->elapsed_s - progress->last_line_s < every_s || now->n_done == now->n_runs) {
		return;
	}
	progress->last_line_s = now->elapsed_s;
	progress->shown = true;
	char text[160];
	bool has_round;
	const double done = describe(now, time_left_estimate(progress->left, now), text, &has_round);
	if (!progress->is_terminal) {
		notice_remark("%s", text);
		return;
	}
	char bar[BAR_WIDTH + 1];
	const size_t width = has_round ? SHORT_BAR_WIDTH : BAR_WIDTH;
	size_t full = (size_t)((double)width * done / (double)now->n_runs);
	memset(bar, '#', full);
	memset(bar + full, '.', width - full);
	bar[width] = '\0';
	dprintf(STDERR_FILENO, "\r[%s] %s\033[K", bar, text);
}

void progress_destroy(struct progress *progress)
{
	if (progress->is_terminal && progress->shown) {
		dprintf(STDERR_FILENO, "\r\033[K");
	}
	if (progress->left != NULL) {
		time_left_destroy(progress->left);
	}
	free(progress);
}
