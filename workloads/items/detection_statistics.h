/* How well a scorer tells attackers from honest senders, in applications on items and in training.
 *
 * The KPIs find the statistics in the first member of the application's outside state, a `struct scores *`. Without
 * statistics they are undefined. */
#ifndef WORKLOADS_ITEMS_DETECTION_STATISTICS_H
#define WORKLOADS_ITEMS_DETECTION_STATISTICS_H

#include "results/kpi.h"
#include "workloads/app.h"

#pragma GCC visibility push(default)

struct scores;

struct scores *scores_create(struct arena *arena, uint32_t n_identities);
/* Frees what is not the arena's. Accepts NULL. */
void scores_destroy(struct scores *scores);

/* The identity has made a false prediction. */
void scores_lied(struct scores *scores, uint32_t identity, sim_time now);
/* Counts a scored prediction. */
void scores_count(const struct outside *outside, struct scores *scores, uint32_t identity, double score, bool accepted,
	bool attacked);
/* To be called after scores_count for an unchanged prediction, if an attack of its sender was in force. Such a prediction is
 * neither false nor honest: a scorer with a memory rightly distrusts it. */
void scores_count_spared(struct scores *scores, bool accepted);
/* Counts a false prediction that was refused before scoring. */
void scores_count_refused(struct scores *scores, uint32_t identity, sim_time now);

/* Fills in the counts and the mean score. */
void scores_standing(const struct scores *scores, uint32_t identity, struct app_standing *standing);
/* To be called before the KPIs. Writes the ROC curve to the application's table with this number. */
void scores_conclude(struct outside *outside, struct scores *scores, unsigned roc_table);

extern const struct kpi items_detection_kpis[], items_scoring_kpis[];
#define DETECTION_KPIS \
	{.kpis = items_detection_kpis, .view = VIEW_CLIENTS, .everywhere = true, .after = "corruption_rate"}, \
	{ \
		.kpis = items_scoring_kpis, .view = VIEW_CLIENTS, .everywhere = true, .after = "lies_from_s" \
	}

#pragma GCC visibility pop

#endif
