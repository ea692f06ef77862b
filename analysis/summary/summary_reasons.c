/* The lines below a summary's table that say why runs did not complete. Runs with the same reason share a line. */
#include "summary_reasons.h"

#include "base/for_python.h"
#include "results/show.h"
#include "scenarios/as_data.h"

#include <stdlib.h>
#include <string.h>

#define TOLD_MAX 5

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

struct reasons {
	struct run_ending firsts[TOLD_MAX];
	size_t n, n_runs[TOLD_MAX + 1]; /* the last count is of the runs with further reasons */
};

static struct reasons find_reasons(const struct summary *summary)
{
	const bool expects_unsafe = summary->file != NULL && scenario_expects_unsafe(summary->file);
	struct reasons reasons = {0};
	for (size_t row = 0; row < summary->cells->pivot.counts.n_runs; row++) {
		const struct run_ending run = frame_ending(summary->cells->frame, row);
		if (run.verdict == VERDICT_COMPLETED || (expects_unsafe && run.verdict == VERDICT_UNSAFE)) {
			continue;
		}
		if (summary->is_selected && summary_omits(summary, run.point)) {
			continue;
		}
		size_t i = 0;
		while (i < reasons.n && !end_alike(&reasons.firsts[i], &run)) {
			i++;
		}
		if (i == reasons.n && reasons.n < TOLD_MAX) {
			reasons.firsts[reasons.n++] = run;
		}
		reasons.n_runs[i]++;
	}
	return reasons;
}

bool summary_tells_reason(const struct summary *summary, enum verdict verdict)
{
	const struct reasons reasons = find_reasons(summary);
	bool tells = false;
	for (size_t i = 0; i < reasons.n; i++) {
		tells |= reasons.firsts[i].verdict == verdict;
	}
	return tells;
}

struct note_phrase summary_name_run(const struct summary *summary, const struct run_ending *run)
{
	char *name = summary_name_point(summary, run->point);
	struct note_phrase phrase = note_phrase("run %zu", run->run);
	if (name[0] != '\0') {
		/* A limit is changed in the scenario, so nobody needs to trace such a run. */
		phrase = note_phrase("%s%s%s", summary->n_replications > 1 ? "a run with " : "", name,
			run->verdict == VERDICT_LIMIT ? "" : PHRASE(" (%s%zu)", FOR_CALLER("[[--run |run=]]"), run->run));
	}
	free(name);
	return phrase;
}

void summary_print_reasons(const struct summary *summary, FILE *out)
{
	const struct reasons reasons = find_reasons(summary);
	for (size_t i = 0; i < reasons.n; i++) {
		const struct run_ending run = reasons.firsts[i];
		fprintf(out, "%s%s %s: %s%s", i == 0 ? "\n" : "", summary_name_run(summary, &run).text,
			verdict_predicate(run.verdict),
			run.cause == CAUSE_DIVERGED && run.verdict != VERDICT_UNSAFE ? "the training diverged, and then " : "",
			run.reason);
		if (reasons.n_runs[i] > 1) {
			fprintf(out, " (the first of %zu such runs)", reasons.n_runs[i]);
		}
		fputc('\n', out);
	}
	if (reasons.n_runs[TOLD_MAX] > 0) {
		fprintf(out, "(`%s` describes every run)\n", is_for_python() ? ".runs" : "synod show");
	}
}
