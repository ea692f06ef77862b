/* Removes those defaults of the protocol from the line of defaults that cannot have shaped the default table. `--long`,
 * LaTeX tables and reports keep the whole line. */
#include "summary/summary_runs.h"

#include "base/memory.h"
#include "base/text_ends.h"

#include <stdlib.h>
#include <string.h>

#define BATCH_MIN 1.25 /* a smaller mean batch saves less than 20 % of the instances */
#define SEPARATOR "; "

static bool has_default(const struct summary *summary, size_t point, const char *key)
{
	const bool is_in_table = !summary_omits(summary, point) && summary_cell(summary, point)->counts.n_runs > 0;
	return is_in_table && strstr(settings_get(summary->settings, point, "summary.unstated"), key) != NULL;
}

/* Returns true if an instance holds several transactions at some point that has this default, or if that is unknown. */
static bool forms_batches(const struct summary *summary, const char *key)
{
	double *items = summary_means(summary, "decided"), *instances = summary_means(summary, "instances");
	double *per_item = summary_means(summary, "transactions_per_item");
	bool forms = false;
	for (size_t p = 0; p < summary->n_points; p++) {
		forms |= has_default(summary, p, key) && !(items[p] * per_item[p] < BATCH_MIN * instances[p]);
	}
	free(items);
	free(instances);
	free(per_item);
	return forms;
}

/* The delay decides how many predictions share an instance, which changes the traffic and the load. */
static bool shows_cost(const struct summary *summary, const struct summary_columns *columns)
{
	bool shows = frame_highest(summary->cells->frame, "overloaded") > 0;
	for (size_t i = 0; i < columns->n; i++) {
		const struct kpi *kpi = summary->kpis->kpis[columns->kpis[i]];
		shows |= (kpi->traits & (KPI_PER_ITEM | KPI_UTILISATION)) != 0 || strstr(kpi->name, "messages") != NULL ||
			strstr(kpi->name, "bytes") != NULL;
	}
	return shows;
}

/* Returns true if a timer of the clients or of a view has expired, or if the service was interrupted. */
static bool has_timeouts(const struct summary *summary)
{
	const struct frame *frame = summary->cells->frame;
	bool has = frame_highest(frame, "outage_from_s") >= 0;
	static const char *const counts[] = {"leader_changes", "elections", "views_given_up", "leader_timeouts"};
	for (size_t i = 0; i < sizeof(counts) / sizeof(*counts); i++) {
		has |= frame_highest(frame, counts[i]) > 0;
	}
	return has;
}

static bool is_idle(const struct summary *summary, const struct summary_columns *columns, const char *entry)
{
	if (text_begins(entry, "`protocol.window`")) {
		return !forms_batches(summary, "`protocol.window`");
	}
	if (text_begins(entry, "`protocol.batch_delay`")) {
		return !shows_cost(summary, columns);
	}
	if (text_begins(entry, "`workload.client_timeout`") || text_begins(entry, "`protocol.timeout_growth`")) {
		return !has_timeouts(summary);
	}
	return false;
}

void summary_drop_idle_defaults(const struct summary *summary, const struct summary_columns *columns, char *line)
{
	char *entries = memory_copy_text(line), *end = line;
	*end = '\0';
	for (char *entry = entries, *next; entry != NULL; entry = next) {
		next = strstr(entry, SEPARATOR);
		if (next != NULL) {
			*next = '\0';
			next += strlen(SEPARATOR);
		}
		if (!is_idle(summary, columns, entry)) {
			end = stpcpy(stpcpy(end, end == line ? "" : SEPARATOR), entry);
		}
	}
	free(entries);
}
