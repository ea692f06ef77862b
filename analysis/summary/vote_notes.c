/* Notes on decisions that depend on the order in which reports arrive: ties, and reports that come after the quorum. */
#include "summary_runs.h"

#include "workloads/workload.h"

struct counted {
	int kpi;
	bool (*concerns)(const struct scenario *scenario); /* NULL: all points */
};

static bool has_count(const struct summary *summary, size_t point, const struct run_values *run, const void *context)
{
	const struct counted *counted = context;
	return run->values[counted->kpi] > 0 &&
		(counted->concerns == NULL || counted->concerns(scenario_point(summary->file, point)));
}

/* Begins a note with the largest count in a run, such as "up to 3 items". False: no run has a count. */
static bool begin_count(const struct summary *summary, const struct counted *counted, const char *noun, FILE *out)
{
	if (counted->kpi < 0 || summary_begin_note(summary, has_count, counted, out) == 0) {
		return false;
	}
	const double most = summary_note_highest(summary, summary->kpis->kpis[counted->kpi]->name);
	const bool several = summary->cells->pivot.counts.n_runs > 1;
	fputs(several ? "in a run, up to " : "", out);
	fprintf(out, "%.0f %s%s", most, noun, most == 1 ? "" : "s");
	return true;
}

/* With a quorum of all validators, only a deadline or an attack leaves reports out. */
static bool has_partial_quorum(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	return workload->quorum < scenario->n_validators;
}

void vote_notes(const struct summary *summary, FILE *out)
{
	const struct counted ties = {kpi_find(summary->kpis, "ties"), NULL};
	const struct counted left_out = {kpi_find(summary->kpis, "reports_left_out"), has_partial_quorum};
	if (begin_count(summary, &ties, "item", out)) {
		fputs(" had a tie between values (KPI `ties`). `aggregator.ties` chooses the winner: with `random` or "
			  "`undecided`, the order of the reports has no effect\n",
			out);
	}
	if (begin_count(summary, &left_out, "report", out)) {
		fputs(" of the table came after the quorum and did not count (KPI `reports_left_out`). The order of arrival "
			  "selects them, and may favour the first sources. `workload.quorum: n` waits for all\n",
			out);
	}
}
