/* The success rates of targeted attacks on models, which training and the applications on items share. These attacks leave
 * the accuracy on most inputs unchanged, so only their own rates show them. */
#ifndef WORKLOADS_ITEMS_ATTACK_SUCCESS_H
#define WORKLOADS_ITEMS_ATTACK_SUCCESS_H

#include "agents.h"

/* NaN: the attack has aimed at nothing. */
static inline double attack_success_rate(struct attack_success success)
{
	return success.n_aimed > 0 ? (double)success.n_reached / (double)success.n_aimed : real_nan();
}

/* Counts the decision of an item whose client has accepted it. The run must have an adversary. */
void attack_success_count(struct items_outside *items, const struct details *details, double decision);

extern const struct kpi items_backdoor_kpis[], items_flip_kpis[];

/* The members of the KPIs' entries. */
#define BACKDOOR_SUCCESS_KPI(function) \
	KPI(SHARE, "backdoor_success", "success of the backdoor", function), \
		.traits = KPI_OF_MODEL, .importance = KPI_OUTCOME, .shown = {.heading = "backdoor", .decimals = 3}, \
		.shown_with = "backdoor_success", \
		.help = \
			"success rate of the attack `backdoor`. In `fltrain`, it is the fraction of test samples for which the " \
			"final model predicts the attacker's target once the full trigger is added. With predictors, it is the " \
			"fraction of decided items with the trigger that got the attacker's class. If the decisions are numbers, " \
			"they must move towards the attacker's value, either more than halfway or far enough to be corrupted (see" \
			" `corruption_rate`). Samples and items whose true value is the attacker's are excluded"

#define FLIP_SUCCESS_KPI(function) \
	KPI(SHARE, "flip_success", "success of the label flip", function), \
		.traits = KPI_OF_MODEL, .importance = KPI_OUTCOME, .shown = {.heading = "flipped", .decimals = 3}, \
		.shown_with = "flip_success", \
		.help = \
			"success rate of the attack `label-flip` with a `source` or a `target`: among the samples of the " \
			"classes that it relabels, the fraction that is given the attacker's label. It is measured on the same " \
			"decisions or final models as `accuracy`"

#endif
