/* The note on tied votes. */
#include "rules.h"

#include "workloads/items.h"

static bool has_count(const struct summary *summary, size_t point, const struct run_values *run, const void *kpi)
{
	return run->values[*(const int *)kpi] > 0;
}

/* The largest count in a selected run, such as "up to 3 items". */
static struct note_phrase most_of(const struct summary *summary, const char *kpi, const char *noun)
{
	const double most = summary_note_highest(summary, kpi);
	const bool several = summary->cells->pivot.counts.n_runs > 1;
	return note_phrase("%s%.0f %s%s", several ? "in a run, up to " : "", most, noun, most == 1 ? "" : "s");
}

void vote_notes(const struct summary *summary, struct note_list *notes)
{
	const int ties = kpi_find(summary->kpis, "ties");
	if (ties >= 0 && summary_select(summary, has_count, &ties) > 0) {
		const struct scenario *scenario = scenario_point(
			summary->file, summary->cells->noted[0] / summary->n_replications);
		const struct items_app *items = items_of((const void *)scenario->workload.plugin);
		const bool has_rows = items != NULL && items->data != NULL && items->data->n_classes > 0 &&
			items->dims != NULL && items->dims(scenario->workload.settings) > 1;
		summary_say(summary,
			NOTE("ties",
				PHRASE("%s%s", most_of(summary, "ties", "item").text,
					has_rows ? " (in at least one row of a vector)" : "")),
			notes);
	}
}
