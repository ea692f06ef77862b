/* The note on reports that come after the quorum. */
#include "rules.h"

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

static bool select_count(const struct summary *summary, const struct counted *counted)
{
	return counted->kpi >= 0 && summary_select(summary, has_count, counted) > 0;
}

/* The largest count in a selected run, such as "up to 3 items". */
static struct note_phrase most_of(const struct summary *summary, const char *kpi, const char *noun)
{
	const double most = summary_note_highest(summary, kpi);
	const bool several = summary->cells->pivot.counts.n_runs > 1;
	return note_phrase("%s%.0f %s%s", several ? "in a run, up to " : "", most, noun, most == 1 ? "" : "s");
}

/* With a quorum of all validators, only a deadline or an attack leaves reports out. */
static bool has_partial_quorum(const struct scenario *scenario)
{
	const struct workload_common *workload = scenario->workload.settings;
	return workload->quorum < scenario->n_validators;
}

void vote_notes(const struct summary *summary, struct note_list *notes)
{
	const struct counted left_out = {kpi_find(summary->kpis, "reports_left_out"), has_partial_quorum};
	if (select_count(summary, &left_out)) {
		summary_say(summary, NOTE("reports-left-out", most_of(summary, "reports_left_out", "report").text), notes);
	}
}
