/* `label-flip`: attackers flip part of the labels that they contribute to a training.
 *
 * For classes, the k-th of n becomes the k-th from the end. For numbers there are two forms:
 *
 * - `mirror`: y becomes 2 m - y, where m is the mean of the attacker's own labels. The model learns that
 *   large items are small, and the mean stays the same.
 * - `extreme`: y becomes the attacker's own largest or smallest label, whichever is farther away.
 *
 * Sources: for numbers, [mueller2020] (`extreme` is their Flip attack, with random rows instead of the worst ones);
 * for classes, [biggio2011].
 *
 * Labels have the unit in which predictors learn (dimweight: the natural log of grams). */
#include "common.h"

#include <math.h>

enum flip { FLIP_MIRROR, FLIP_EXTREME };

struct attack_label_flip {
	struct attack_common common;
	double share;
	int how;
};

static bool label_flip_poison(const void *settings, const struct poison_view *view)
{
	const struct attack_label_flip *attack = settings;
	const struct training_rows *rows = view->rows;
	double mean = 0, min = rows->target[0], max = rows->target[0];
	for (size_t i = 0; i < rows->n; i++) {
		mean += rows->target[i] / (double)rows->n;
		min = fmin(min, rows->target[i]);
		max = fmax(max, rows->target[i]);
	}
	bool changed = false;
	for (size_t i = 0; i < rows->n; i++) {
		if (random_unit(view->stream) >= attack->share) {
			continue;
		}
		double y = rows->target[i];
		if (rows->n_classes > 0) {
			rows->target[i] = rows->n_classes - 1 - y;
			changed = true;
			continue;
		}
		double extreme = y - min > max - y ? min : max;
		rows->target[i] = attack->how == FLIP_MIRROR ? 2 * mean - y : extreme;
		changed = true;
	}
	return changed;
}

static const struct param params[] = {
	ATTACK_COMMON_PARAMS(struct attack_label_flip),
	{PARAM(REAL, "share", struct attack_label_flip, share), .max = 1, .fallback = "1",
		.help = "share of the attacker's training rows that are altered, chosen at random"},
	{PARAM(CHOICE, "how", struct attack_label_flip, how), .choices = "mirror|extreme", .fallback = "mirror",
		.help = "mirror: reflect labels at their mean; extreme: replace each label by the smallest or the largest "
				"one, whichever is farther away"},
	PARAM_END,
};

const struct attack attack_label_flip = {
	.plugin = {PLUGIN("label-flip", params, struct attack_label_flip), .when = "no part knows the truth",
		.idle = "lowest|highest|within", .summary = "flips labels in the training rows that it contributes",
		.facts = "depends on the order of classes", .finish = attack_finish},
	.knows = "its own training rows: its whole sample, or its share (1/n) of common rows. The attack affects each "
			 "training "
			 "between `from` and `until`; the first one is at 0 s",
	.poison = label_flip_poison,
	.knows_classes = true,
};
