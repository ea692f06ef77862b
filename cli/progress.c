#include "progress.h"

#include "base/memory.h"
#include "scenarios/as_data.h"
#include "studies/time_left.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LINE_EVERY_S 60.0
#define TERMINAL_EVERY_S .5
#define VIOLATION_AFTER_S 1.0 /* the summary of a shorter sweep comes soon enough */
#define BAR_WIDTH 30

struct progress {
	bool quiet, is_terminal, shown, told_violation;
	double last_line_s;
	struct time_left *left;
};

struct progress *progress_create(const struct scenario_file *file, bool quiet)
{
	struct progress *progress = memory_zeroed(1, sizeof(*progress));
	progress->quiet = quiet;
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
		fprintf(stderr, "%ssynod: %s; the simulation goes on%s\n", progress->is_terminal ? "\r\033[K" : "",
			now->violation, now->n_runs > 1 ? ", and runs do not end in the order of their numbers" : "");
	}
}

void progress_show(struct progress *progress, const struct run_all_progress *now)
{
	tell_violation(progress, now);
	double every_s = progress->is_terminal ? TERMINAL_EVERY_S : LINE_EVERY_S;
	if (progress->quiet || now->elapsed_s - progress->last_line_s < every_s || now->n_done == now->n_runs) {
		return;
	}
	progress->last_line_s = now->elapsed_s;
	progress->shown = true;
	char time[32] = "", text[100];
	double left = time_left_s(progress->left, now);
	if (!isnan(left)) {
		progress_format_time(time, left);
	}
	double done = fmin((double)now->n_done + now->running, (double)now->n_runs);
	int n = now->n_runs == 1 ? snprintf(text, sizeof(text), "%.0f %% of the run", 100 * done)
							 : snprintf(text, sizeof(text), "%llu of %llu runs", (unsigned long long)now->n_done,
								   (unsigned long long)now->n_runs);
	snprintf(
		text + n, sizeof(text) - (size_t)n, "%s%s%s", isnan(left) ? "" : ", about ", time, isnan(left) ? "" : " left");
	if (!progress->is_terminal) {
		fprintf(stderr, "synod: %s\n", text);
		return;
	}
	char bar[BAR_WIDTH + 1];
	size_t full = (size_t)(BAR_WIDTH * done / (double)now->n_runs);
	memset(bar, '#', full);
	memset(bar + full, '.', BAR_WIDTH - full);
	bar[BAR_WIDTH] = '\0';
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
