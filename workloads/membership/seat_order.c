/* A review: applies the rule, checks its results, and derives the seats from the stakes. It sorts the validators once, in
 * scratch memory of its own.
 *
 * Unless a rule names the members itself, they follow from the keys `order`, `seats` and `floor`. These keys also
 * choose the first members, unless you set `members`. If all three are at `keep`, `all` and 0, the members stay as
 * they are.
 *
 * 1. All validators are lined up, first the members by their seats and then the others by their indices.
 *
 * 2. `rank` sorts this line by descending power, and ties keep their order. `lot` draws one validator after another,
 * each in proportion to its power. The power is the stake, unless the rule sets another one, as `staking` does with
 * `exponent`.
 *
 * 3. The first validators whose stake reaches `floor` get the seats, up to the number `seats`.
 *
 * 4. If these are fewer than `minimum`, validators below the floor fill the last seats, and present members are
 * preferred. */
#include "member_rules.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "sim/real.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOT_STREAMS \
	(UINT64_C(1) << 40) /* they follow those of the rules, so a rule's own draws do not change the lot */

/* Validators below the floor only fill the list up to `minimum`. Members do so first, since an exchange gains nothing. */
enum claim { CLAIM_ABOVE_FLOOR, CLAIM_OF_MEMBER, CLAIM_NONE };

struct candidate {
	uint32_t node;
	enum claim claim;
	double key; /* the largest comes first */
};

static int compare_candidates(const void *a, const void *b)
{
	const struct candidate *one = a, *other = b;
	if (one->claim != other->claim) {
		return one->claim < other->claim ? -1 : 1;
	}
	return (one->key < other->key) - (one->key > other->key);
}

static double power_of(const struct plugin_value *membership, const struct review *review, uint32_t node)
{
	const struct membership_rule *rule = (const void *)membership->plugin;
	if (!isnan(review->powers[node])) {
		return review->powers[node];
	}
	return rule->power != NULL ? rule->power(membership->settings, review->stakes[node]) : review->stakes[node];
}

static enum claim claim_of(const struct membership_common *common, const struct review *review, uint32_t node)
{
	if (review->stakes[node] >= common->floor) {
		return CLAIM_ABOVE_FLOOR;
	}
	return member_list_has(review->list, node) ? CLAIM_OF_MEMBER : CLAIM_NONE;
}

/* Lists the members by their seats and then the others, so that ties change nothing. For a lot, each validator waits for an
 * exponential time at the rate of its power. They then finish in the order of successive draws in proportion to the power. */
static struct candidate *list_candidates(
	const struct plugin_value *membership, uint64_t seed, const struct review *review)
{
	const struct membership_common *common = membership->settings;
	struct candidate *all = memory_zeroed(review->n_validators, sizeof(*all));
	struct random_stream lot = random_stream_make(seed, RANDOM_REVIEW, LOT_STREAMS + review->number);
	uint32_t n_listed = review->list->m;
	for (uint32_t node = 0; node < review->n_validators; node++) {
		double key = common->order == ORDER_KEEP ? 0 : power_of(membership, review, node);
		if (common->order == ORDER_LOT) {
			key /= -real_log(random_unit_open(&lot));
		}
		const uint32_t place = member_list_has(review->list, node) ? review->list->seat_of[node] : n_listed++;
		all[place] = (struct candidate){node, claim_of(common, review, node), key};
	}
	assert(n_listed == review->n_validators);
	return all;
}

static void order_seats(const struct plugin_value *membership, uint64_t seed, struct review *review)
{
	const struct membership_common *common = membership->settings;
	struct candidate *all = list_candidates(membership, seed, review);
	sort_stable(all, review->n_validators, sizeof(*all), compare_candidates);
	uint32_t m = 0;
	while (
		m < review->n_validators && m < common->seats && (all[m].claim == CLAIM_ABOVE_FLOOR || m < common->minimum)) {
		review->next[m] = all[m].node;
		m++;
	}
	review->n_next = m;
	free(all);
}

static bool is_in_range(double number)
{
	return number >= 0 && number <= STAKE_MAX;
}

static bool check_stakes(const struct review *review, char *why, size_t size)
{
	for (uint32_t i = 0; i < review->n_validators; i++) {
		const bool has_bad_power = !isnan(review->powers[i]) && !is_in_range(review->powers[i]);
		if (!is_in_range(review->stakes[i]) || has_bad_power) {
			snprintf(why, size, "gave validator %u the %s %g, which is not a number from 0 to %g", i,
				has_bad_power ? "power" : "stake", has_bad_power ? review->powers[i] : review->stakes[i], STAKE_MAX);
			return false;
		}
	}
	return true;
}

static bool check_list(const struct review *review, char *why, size_t size)
{
	bool *is_listed = memory_zeroed(review->n_validators, sizeof(*is_listed));
	bool good = review->n_next <= review->n_validators;
	for (uint32_t i = 0; i < review->n_next && good; i++) {
		good = review->next[i] < review->n_validators && !is_listed[review->next[i]];
		if (good) {
			is_listed[review->next[i]] = true;
		}
	}
	free(is_listed);
	if (!good) {
		snprintf(why, size, "named members that are not distinct validators from 0 to %u", review->n_validators - 1);
	}
	return good;
}

/* False: the run fails. */
static bool apply_rule(const struct plugin_value *membership, struct review *review)
{
	const struct membership_rule *rule = (const void *)membership->plugin;
	const size_t n_bytes = review->n_validators * sizeof(*review->stakes);
	double *before = memcpy(memory_zeroed(n_bytes, 1), review->stakes, n_bytes);
	rule->review(membership->settings, review);
	char mistake[160], why[SCRIPT_WHY];
	const bool good = check_stakes(review, mistake, sizeof(mistake)) && check_list(review, mistake, sizeof(mistake));
	if (!good) {
		snprintf(
			why, sizeof(why), "membership: at review %llu, the rule %s", (unsigned long long)review->number, mistake);
		script_fail(why);
		memcpy(review->stakes, before, n_bytes);
		review->n_next = 0;
	}
	free(before);
	return good;
}

void membership_review(const struct plugin_value *membership, uint64_t seed, struct review *review)
{
	for (uint32_t i = 0; i < review->n_validators; i++) {
		review->powers[i] = real_nan();
	}
	memcpy(review->next, review->list->members, review->list->m * sizeof(*review->next));
	review->n_next = review->list->m;
	if (review->number > 0 && !apply_rule(membership, review)) {
		return;
	}
	if (!review->has_list && membership_follows_stakes(membership->settings)) {
		order_seats(membership, seed, review);
	}
}
