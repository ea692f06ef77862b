/* The lines below a summary's table that say why runs did not complete. Runs with the same reason share a line. */
#include "summary_reasons.h"

#include "base/for_python.h"
#include "results/show.h"
#include "scenarios/as_data.h"

#include <string.h>

/* Returns true if the texts are equal once all their numbers are removed. */
static bool differ_only_in_numbers(const char *a, const char *b)
{
	for (;; a++, b++) {
		a += strspn(a, "0123456789.");
		b += strspn(b, "0123456789.");
		if (*a != *b || *a == '\0') {
			return *a == *b;
		}
	}
}

/* The reason of a failed run may be the error of a user's script, whose numbers tell one mistake from another. */
static bool end_alike(const struct run_ending *a, const struct run_ending *b)
{
	if (a->verdict != b->verdict || (a->cause == CAUSE_DIVERGED) != (b->cause == CAUSE_DIVERGED)) {
		return false;
	}
	return a->verdict == VERDICT_FAILED ? strcmp(a->reason, b->reason) == 0
										: differ_only_in_numbers(a->reason, b->reason);
}

void summary_print_reasons(const struct summary *summary, FILE *out)
{
	enum { TOLD_MAX = 5 };
	const bool expects_unsafe = summary->file != NULL && scenario_expects_unsafe(summary->file);
	struct run_ending firsts[TOLD_MAX];
	size_t n = 0, n_runs[TOLD_MAX + 1] = {0};
	for (size_t row = 0; row < summary->cells->pivot.counts.n_runs; row++) {
		const struct run_ending run = frame_ending(summary->cells->frame, row);
		if (run.verdict == VERDICT_COMPLETED || (expects_unsafe && run.verdict == VERDICT_UNSAFE)) {
			continue;
		}
		if (summary->is_selected && summary_omits(summary, run.point)) {
			continue;
		}
		size_t i = 0;
		while (i < n && !end_alike(&firsts[i], &run)) {
			i++;
		}
		if (i == n && n < TOLD_MAX) {
			firsts[n++] = run;
		}
		n_runs[i]++;
	}
	for (size_t i = 0; i < n; i++) {
		const struct run_ending run = firsts[i];
		fprintf(out, "%srun %zu %s: %s%s", i == 0 ? "\n" : "", run.run, verdict_predicate(run.verdict),
			run.cause == CAUSE_DIVERGED && run.verdict != VERDICT_UNSAFE ? "the training diverged, and then " : "",
			run.reason);
		if (n_runs[i] > 1) {
			fprintf(out, " (the first of %zu such runs)", n_runs[i]);
		}
		fputc('\n', out);
	}
	if (n_runs[TOLD_MAX] > 0) {
		fprintf(out, "(`%s` describes every run)\n", is_for_python() ? ".runs" : "synod show");
	}
}
