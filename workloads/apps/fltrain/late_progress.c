/* See late_progress.h.
 *
 * We chose the numbers in this file with 192 runs on the digits, which had three aggregators, four kinds of shards, two
 * optimisers, and no attack or one of three. Of the 92 runs that were still improving by this rule, 79 gained at least one
 * percentage point of accuracy in four times as many rounds. Of the other 100, twelve gained three points or more. */
#include "late_progress.h"

#include "results/acted_keys.h"
#include "workloads/outside.h"

#include <math.h>

#define WINDOW .1         /* of the rounds; their mean hides the noise of single rounds */
#define LOSS_GAIN .25     /* relative */
#define ACCURACY_GAIN .02 /* is enough if the loss falls at all */

static bool is_in_window(const struct late_progress *progress, uint32_t round, uint32_t end)
{
	return round <= end && end - round < WINDOW * progress->n_rounds;
}

void late_progress_add(struct late_progress *progress, uint32_t round, struct evaluation evaluation)
{
	const bool is_last = is_in_window(progress, round, progress->n_rounds);
	if (!isnan(evaluation.loss) && (is_last || is_in_window(progress, round, progress->n_rounds / 2))) {
		struct progress_window *window = is_last ? &progress->last : &progress->halfway;
		window->loss += evaluation.loss;
		window->accuracy += evaluation.accuracy;
		window->n++;
	}
}

static bool has_improved(const struct progress_window *halfway, const struct progress_window *last)
{
	if (halfway->n == 0 || last->n == 0) {
		return false; /* `evaluate_every` is large */
	}
	const double loss_gain = 1 - (last->loss / last->n) / (halfway->loss / halfway->n);
	const double accuracy_gain = last->accuracy / last->n - halfway->accuracy / halfway->n;
	return loss_gain >= LOSS_GAIN || (loss_gain > 0 && accuracy_gain >= ACCURACY_GAIN);
}

void late_progress_report(const struct late_progress *progress, struct outside *outside)
{
	if (has_improved(&progress->halfway, &progress->last)) {
		outside_bound(outside, "workload.rounds", DEED_LIMITED, 0);
	}
}
