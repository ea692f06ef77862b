/* What reward sessions have of their own: schedule, pool and participants. Without a plan, they are equal and follow one
 * another. */
#include "session_plan.h"

#include "base/list_search.h"
#include "base/param_refuse.h"
#include "base/quantity.h"

#include <stdio.h>

bool sessions_overlap(const struct treasury_settings *settings)
{
	return settings->plan.begins.n > 0;
}

uint64_t session_length(const struct treasury_settings *settings, uint64_t session)
{
	const struct number_list *lengths = &settings->plan.epochs;
	return lengths->n == 0 ? (uint64_t)settings->epochs : (uint64_t)lengths->numbers[session];
}

uint64_t session_begin(const struct treasury_settings *settings, uint64_t session)
{
	uint64_t begin = 0;
	if (sessions_overlap(settings)) {
		return (uint64_t)settings->plan.begins.numbers[session];
	}
	if (settings->plan.epochs.n == 0) {
		return session * (uint64_t)settings->epochs;
	}
	for (uint64_t i = 0; i < session; i++) {
		begin += session_length(settings, i);
	}
	return begin;
}

uint64_t session_end(const struct treasury_settings *settings, uint64_t session)
{
	return session_begin(settings, session) + session_length(settings, session);
}

uint64_t sessions_end(const struct treasury_settings *settings)
{
	uint64_t last = (uint64_t)settings->sessions - 1, end = session_end(settings, last);
	for (uint64_t i = 0; i < last && sessions_overlap(settings); i++) {
		uint64_t other = session_end(settings, i);
		end = other > end ? other : end;
	}
	return end;
}

/* The list gives ether with up to 15 digits, which a double holds exactly. Returns -1 for a fraction of the smallest unit. */
money session_pool(const struct treasury_settings *settings, uint64_t session)
{
	const struct number_list *pools = &settings->plan.pools;
	if (pools->n == 0) {
		return settings->pool;
	}
	char text[40];
	money pool;
	snprintf(text, sizeof(text), "%.15g ether", pools->numbers[session]);
	return quantity_amount(text, &pool) == QUANTITY_FINE ? pool : -1;
}

bool session_has(const struct treasury_settings *settings, uint64_t session, uint32_t who)
{
	const struct node_groups *members = &settings->plan.members;
	if (members->n == 0) {
		return true;
	}
	const struct node_list *group = &members->groups[session];
	return numbers_have(group->nodes, group->n, who);
}

money session_bit(const struct treasury_settings *settings, uint64_t session)
{
	return sessions_overlap(settings) ? (money)1 << session : 1;
}

uint32_t session_training(const struct treasury_settings *settings, uint64_t session)
{
	const struct number_list *trainings = &settings->plan.trainings;
	return trainings->n == 0 ? 0 : (uint32_t)trainings->numbers[session];
}

uint32_t sessions_n_trainings(const struct treasury_settings *settings)
{
	uint32_t last = 0;
	for (uint64_t i = 0; i < settings->plan.trainings.n; i++) {
		last = session_training(settings, i) > last ? session_training(settings, i) : last;
	}
	return last + 1;
}

bool sessions_check(const struct treasury_settings *settings, const char **param, char error[256])
{
	const struct session_plan *plan = &settings->plan;
	const struct {
		const char *name;
		size_t n;
	} lists[] = {{"plan.begins", plan->begins.n}, {"plan.epochs", plan->epochs.n}, {"plan.pools", plan->pools.n},
		{"plan.members", plan->members.n}, {"plan.trainings", plan->trainings.n}};
	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++) {
		if (lists[i].n != 0 && lists[i].n != (size_t)settings->sessions) {
			return param_refuse(lists[i].name, param, error,
				"must have an entry for each of the %lld `sessions`, but has %zu", (long long)settings->sessions,
				lists[i].n);
		}
	}
	for (size_t i = 0; i < plan->begins.n + plan->epochs.n; i++) {
		bool begin = i < plan->begins.n;
		double number = begin ? plan->begins.numbers[i] : plan->epochs.numbers[i - plan->begins.n];
		if (number != (double)(int64_t)number || (!begin && number < 1)) {
			return param_refuse(begin ? "plan.begins" : "plan.epochs", param, error,
				"must count epochs in whole numbers%s, got %g", begin ? "" : " from 1", number);
		}
	}
	if (plan->trainings.n > 0 && settings->data != NULL) {
		return param_refuse("plan.trainings", param, error,
			"has no effect if `data` is set, because that file replaces the run's contributions: remove one of the two keys");
	}
	if (plan->begins.n > SESSIONS_OVERLAP_MAX) {
		return param_refuse("plan.begins", param, error, "must have at most %d sessions, got %zu", SESSIONS_OVERLAP_MAX,
			plan->begins.n);
	}
	for (size_t i = 0; i < plan->members.n; i++) {
		if (plan->members.groups[i].n == 0) {
			return param_refuse("plan.members", param, error,
				"must have at least one validator for each session, but session %zu has none", i);
		}
	}
	for (uint64_t i = 0; i < plan->pools.n; i++) {
		*param = "plan.pools";
		if (session_pool(settings, i) < 0) {
			snprintf(error, 256, "must have at most 18 decimals, got %g ether", plan->pools.numbers[i]);
			return false;
		}
		if (session_pool(settings, i) > settings->funds) {
			snprintf(error, 256,
				"must be at most `funds`, the operator's initial balance: otherwise, session %llu cannot be paid",
				(unsigned long long)i);
			return false;
		}
	}
	return true;
}
