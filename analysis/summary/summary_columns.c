/* Chooses the KPIs that the table shows. */
#include "summary_runs.h"

#include "attacks/choose.h"
#include "base/facts.h"
#include "base/spelling.h"
#include "workloads/app.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#define NAMES_LISTED 6

/* Has any run a value of this KPI, or with `not_zero` a value other than 0? */
static bool has_values(const struct summary *summary, int kpi, bool not_zero)
{
	for (size_t i = 0; i < summary->n_points * summary->n_replications; i++) {
		const struct run_values *run = &summary->runs[i];
		if (run->present && !isnan(run->values[kpi]) && (run->values[kpi] != 0 || !not_zero)) {
			return true;
		}
	}
	return false;
}

static void add(struct summary_columns *columns, size_t kpi)
{
	for (size_t i = 0; i < columns->n; i++) {
		if (columns->kpis[i] == kpi) {
			return;
		}
	}
	assert(columns->n < KPIS_MAX);
	columns->kpis[columns->n++] = kpi;
}

bool summary_columns_add(
	struct summary_columns *columns, const struct kpi_list *kpis, const char *names, char unknown[64])
{
	do {
		names += strspn(names, ", ");
		size_t n = strcspn(names, ","), n_word = n;
		while (n_word > 0 && names[n_word - 1] == ' ') {
			n_word--;
		}
		snprintf(unknown, 64, "%.*s", (int)(n_word < 64 ? n_word : 63), names);
		int kpi = kpi_find(kpis, unknown);
		kpi = kpi < 0 ? kpi_find(kpis, kpi_called(unknown)) : kpi;
		if (kpi < 0) {
			return false;
		}
		add(columns, (size_t)kpi);
		names += n;
	} while (names[strspn(names, ", ")] != '\0');
	return true;
}

/* The list of the application, if all points have the same one; otherwise NULL. */
static const char *application_list(const struct summary *summary)
{
	const struct plugin *workload = scenario_point(summary->file, 0)->workload.plugin;
	for (size_t p = 1; p < summary->n_points; p++) {
		if (strcmp(scenario_point(summary->file, p)->workload.plugin->name, workload->name) != 0) {
			return NULL;
		}
	}
	return ((const struct app *)workload)->shown_kpis;
}

/* Does the KPI compare protocols? Such KPIs are the last columns. */
static bool is_comparative(const struct kpi *kpi)
{
	return strcmp(kpi->name, "messages_per_item") == 0 || strcmp(kpi->name, "bytes_per_item") == 0 ||
		strcmp(kpi->name, "served_in_time") == 0;
}

static bool has_audiences(const struct summary *summary)
{
	bool has = false;
	for (size_t p = 0; p < summary->n_points && !has; p++) {
		const struct plugin_list *attacks = &scenario_point(summary->file, p)->attacks;
		for (size_t a = 0; a < attacks->n; a++) {
			has = has || attack_tells_apart(&attacks->values[a]);
		}
	}
	return has;
}

/* Do the validators of all points only exchange values? Their results then differ even in a healthy run. */
static bool only_exchanges(const struct summary *summary)
{
	for (size_t p = 0; p < summary->n_points; p++) {
		if (!plugin_declares(&scenario_point(summary->file, p)->protocol, "offers an exchange")) {
			return false;
		}
	}
	return true;
}

static bool has_occasion(const struct summary *summary, const struct kpi *kpi)
{
	const struct kpi_list *kpis = &summary->schemas->kpis;
	if (strcmp(kpi->name, "divergence") == 0) {
		return !only_exchanges(summary);
	}
	if (kpi->shown.with_audiences) {
		const int exchanged = kpi_find(kpis, "rounds_unmixed");
		return has_audiences(summary) || (exchanged >= 0 && has_values(summary, exchanged, false));
	}
	if (kpi->shown_with == NULL) {
		return true;
	}
	int other = kpi_find(kpis, kpi->shown_with);
	return other >= 0 && has_values(summary, other, kpis->kpis[other]->shown.not_zero);
}

void summary_find_columns(const struct summary *summary, struct summary_columns *columns)
{
	const struct kpi_list *kpis = &summary->schemas->kpis;
	const char *list = application_list(summary);
	struct summary_columns wanted = {0};
	char unknown[64];
	*columns = summary->chosen;
	if (columns->n > 0) {
		return;
	}
	if (list != NULL) {
		bool known = summary_columns_add(&wanted, kpis, list, unknown);
		assert(known);
	}
	for (size_t i = 0; i < 2 * kpis->n; i++) {
		const struct kpi *kpi = kpis->kpis[i % kpis->n];
		bool usual = kpi->shown_with == NULL && !kpi->shown.not_zero && !kpi->shown.with_audiences;
		if (kpi->shown.heading != NULL && is_comparative(kpi) == (i >= kpis->n) && (list == NULL || !usual) &&
			has_occasion(summary, kpi)) {
			add(&wanted, i % kpis->n);
		}
	}
	for (size_t i = 0; i < wanted.n; i++) {
		if (has_values(summary, (int)wanted.kpis[i], kpis->kpis[wanted.kpis[i]]->shown.not_zero)) {
			add(columns, wanted.kpis[i]);
		}
	}
}

/* Does the KPI differ between two runs that differ only in the key? */
static bool depends_on(const struct summary *summary, size_t kpi, size_t key)
{
	for (size_t p = 0; p < summary->n_points; p++) {
		size_t other = scenario_first_like(summary->file, p, key);
		for (size_t r = 0; other != p && r < summary->n_replications; r++) {
			const struct run_values *a = &summary->runs[p * summary->n_replications + r];
			const struct run_values *b = &summary->runs[other * summary->n_replications + r];
			if (a->present && b->present && a->values[kpi] != b->values[kpi] &&
				!(isnan(a->values[kpi]) && isnan(b->values[kpi]))) {
				return true;
			}
		}
	}
	return false;
}

void summary_note_unseen(const struct summary *summary, const struct summary_columns *columns, FILE *out)
{
	const struct kpi_list *kpis = &summary->schemas->kpis;
	for (size_t k = 0; k < scenario_n_swept(summary->file); k++) {
		size_t n_same = 0, n = 0;
		while (n_same < columns->n && !depends_on(summary, columns->kpis[n_same], k)) {
			n_same++;
		}
		for (size_t i = 0; i < kpis->n && n_same == columns->n && n <= NAMES_LISTED; i++) {
			if (!depends_on(summary, i, k)) {
				continue;
			}
			if (n == 0) {
				fprintf(out, "\nnote: `%s` changes none of the table's KPIs, but others, which `--kpi` shows: ",
					key_spelled(scenario_swept_key(summary->file, k)).text);
			}
			fputs(n > 0 ? ", " : "", out);
			fputs(n++ < NAMES_LISTED ? kpis->kpis[i]->name : "...", out);
		}
		fputs(n > 0 ? "\n" : "", out);
	}
}
