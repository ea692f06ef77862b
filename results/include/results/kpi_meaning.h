/* What a KPI declares about itself (results/kpi.h), as a result file stores it among its settings. */
#ifndef RESULTS_KPI_MEANING_H
#define RESULTS_KPI_MEANING_H

#include "results/kpi.h"
#include "results/settings.h"

/* A zeroed one is the default: the KPI covers only finished work. */
struct kpi_meaning {
	bool neither_is_better;
	enum kpi_covers covers;
	unsigned traits;
	struct kpi_event event; /* without its function; the texts belong to the KPI or to the settings */
};

/* Can it be a praise to call the value low, or else high? */
static inline bool kpi_is_praised(const struct kpi_meaning *meaning, bool more_is_better, bool is_lower)
{
	return meaning->neither_is_better || is_lower != more_is_better;
}

/* Does the KPI leave out the items that were closed without a value? */
static inline bool kpi_is_error(const struct kpi_meaning *meaning)
{
	return meaning->covers == COVERS_FINISHED && (meaning->traits & KPI_OF_SYSTEM) == 0;
}

static inline bool is_share_of_runs(const struct column *column)
{
	return column->share_of != NULL && strcmp(column->share_of, SHARE_OF_RUNS) == 0;
}

/* "finished", "all" or "events". */
const char *kpi_covers_name(enum kpi_covers covers);
struct kpi_meaning kpi_meaning_of(const struct kpi *kpi);
void kpi_meanings_store(struct point_settings *settings, const struct kpi *const *kpis, size_t n);
/* Returns the default if the settings, which may be NULL, do not describe the KPI. */
struct kpi_meaning kpi_meaning_read(const struct point_settings *settings, const char *kpi);

#endif
