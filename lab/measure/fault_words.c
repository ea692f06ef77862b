/* See fault_words.h. */
#include "fault_words.h"

#include "base/note_list.h"
#include "scenarios/scenario.h"
#include "workloads/items.h"

#include <assert.h>
#include <string.h>

/* These measure attacks alone, so tables omit their zeros. */
#define KPIS_OF_ATTACKS "shift seats_of_attackers seats_of_attackers_mean"

#define NEW_DECIMALS 3 /* of the KPIs that have a heading only here */

static const struct wording {
	const char *name, *label;
	const char *heading; /* NULL: unchanged */
	const char *help;
} wordings[] = {
	{"false_accept_rate", "faulty readings accepted", "faulty accepted",
		"fraction of faulty readings that were accepted, out of those that the scorer saw"},
	{"false_reject_rate", "sound readings rejected", "sound rejected", "the same as `honest_reject_rate`"},
	{"honest_reject_rate", "sound readings rejected", "sound rejected",
		"fraction of sound readings that were rejected, out of those that the scorer saw"},
	{"detection_precision", "precision", "precision",
		"precision of the scorer: the fraction of rejected readings that were faulty"},
	{"detection_recall", "recall", "recall",
		"recall of the scorer: the fraction of faulty readings that it rejected, out of those that it saw"},
	{"detection_f1", "F1 of detection", "F1",
		"F1 score of the scorer: the harmonic mean of `detection_precision` and `detection_recall`"},
	{"auc", "area under the ROC curve", "AUC",
		"area under the scorer's ROC curve, which measures how well its scores separate faulty readings from sound "
		"ones: 1 is perfect, and 0.5 is chance"},
	{"detection_s", "time to detection", NULL,
		"mean time from a source's first faulty reading until one of its faulty readings is rejected. A source that "
		"is never detected counts until its last faulty reading"},
	{"detection_items", "faulty readings until the first rejection", NULL,
		"number of faulty readings of a source up to and including the first one that is rejected, averaged over "
		"the faulty sources"},
	{"lies_from_s", "first faulty reading", NULL, "time of the first faulty reading"},
	{"attackers_flagged", "faulty sources flagged", "faulty flagged",
		"fraction of faulty sources whose latest score is below the scorer's threshold"},
	{"honest_flagged", "sound sources flagged", "sound flagged",
		"fraction of sound sources whose latest score is below the scorer's threshold"},
	{"flagged_f1", "F1 of flagged sources", NULL,
		"F1 score for identifying the faulty sources, where a source is flagged if its last score is below the "
		"scorer's threshold"},
	{"reputation_of_attackers", "reputation of faulty sources", "reputation of faulty",
		"mean reputation of the faulty sources"},
	{"reputation_of_honest", "reputation of sound sources", NULL, "mean reputation of the sound sources"},
	{"score_of_attackers", "score of faulty sources", NULL, "mean of the faulty sources' latest scores"},
	{"score_of_honest", "score of sound sources", NULL, "mean of the sound sources' latest scores"},
	{"reward_of_attackers", "rewards of faulty sources", "rewards of faulty",
		"fraction of all rewards that faulty sources received"},
	{"profit_of_attackers", "profit of a faulty source", "faulty profit",
		"mean profit of a faulty source over the run, computed in the same way as `profit_of_honest`"},
	{"profit_of_honest", "profit of a sound source", "sound profit",
		"mean profit of a sound source over the run: its rewards, minus the cost of its work, fees, slashed stake "
		"and gas"},
	{"honest_punished", "sound sources punished", "sound punished",
		"number of sound sources that were punished: the reward rule excluded or slashed them, or the scorer "
		"rejected most of their readings"},
	{"attackers_removed", "faulty sources removed", "faulty removed",
		"number of faulty sources that a review removed from the members"},
	{"honest_removed", "sound sources removed", "sound removed",
		"number of sound sources that a review removed from the members"},
};

static const struct wording *wording_of(const char *name)
{
	for (size_t i = 0; i < sizeof(wordings) / sizeof(*wordings); i++) {
		if (strcmp(wordings[i].name, name) == 0) {
			return &wordings[i];
		}
	}
	return NULL;
}

const char *fault_words_heading(const char *name)
{
	const struct wording *wording = wording_of(name);
	return wording == NULL ? NULL : wording->heading;
}

bool any_point_has_labels(const struct scenario_file *file)
{
	bool has = false;
	for (size_t i = 0; i < scenario_n_points(file) && !has; i++) {
		has = items_have_labels(items_of((const void *)scenario_point(file, i)->workload.plugin));
	}
	return has;
}

bool speaks_of_faults(const struct scenario_file *file)
{
	bool speaks = any_point_has_labels(file);
	for (size_t i = 0; i < scenario_n_points(file) && speaks; i++) {
		speaks = scenario_point(file, i)->attacks.n == 0;
	}
	return speaks;
}

void fault_words_for_kpis(struct kpi_list *list)
{
	size_t n = 0;
	for (size_t i = 0; i < list->n; i++) {
		const struct wording *wording = wording_of(list->kpis[i]->name);
		if (wording == NULL && !words_have(KPIS_OF_ATTACKS, list->kpis[i]->name)) {
			continue;
		}
		assert(n < KPIS_REWORDED_MAX);
		struct reworded_kpi *copy = &list->reworded[n++];
		struct kpi *kpi = &copy->kpi;
		*kpi = *list->kpis[i];
		list->kpis[i] = kpi;
		if (wording == NULL) {
			kpi->shown.not_zero = true;
			continue;
		}
		kpi->label = wording->label;
		kpi->help = wording->help;
		if (wording->heading != NULL) {
			kpi->shown.decimals = kpi->shown.heading == NULL ? NEW_DECIMALS : kpi->shown.decimals;
			kpi->shown.heading = wording->heading;
		}
		if (kpi->event != NULL) {
			copy->event = *kpi->event;
			copy->event.name = "the detection of every faulty source";
			copy->event.start = "a faulty reading";
			copy->event.unstarted = "no reading was faulty";
			kpi->event = &copy->event;
		}
	}
}

void fault_words_for_column(struct column *column)
{
	const struct wording *wording = wording_of(column->name);
	if (wording != NULL) {
		column->label = wording->label;
		column->help = wording->help;
	}
}
