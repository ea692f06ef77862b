/* `external`: a membership rule that a program of the user computes. Each review is one question, which has a list for each
 * fact. docs/topics/external-rules.md describes it. */
#include "member_rules.h"

#include "base/memory.h"
#include "sim/real.h"
#include "workloads/rule_program.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

struct external_settings {
	struct membership_common common;
	struct rule_program_settings rule;
};

static void write_validators(struct json *question, const struct review *review)
{
	static const char *const names[] = {"node", "member", "stake", "reports", "absent", "counted", "rejected", "score",
		"far", "stray", "led", "failed", "wait", "voted", "missed", "lag", "equivocated"};
	constexpr size_t n_names = sizeof(names) / sizeof(*names);
	const uint32_t n = review->n_validators;
	double *lists = memory_zeroed(n_names * n, sizeof(*lists));
	for (uint32_t i = 0; i < n; i++) {
		const struct member_facts *facts = &review->facts[i];
		const double score = facts->counted > 0 ? facts->score_sum / (double)facts->counted : real_nan();
		const double failed = review->knows_turns ? (double)facts->failed : real_nan();
		const double row[] = {i, member_list_has(review->list, i), review->stakes[i], (double)facts->reports,
			(double)facts->absent, (double)facts->counted, (double)facts->rejected, score, (double)facts->far,
			(double)facts->stray, (double)facts->led, failed, facts->wait_s, (double)facts->voted,
			(double)facts->missed, facts->lag_s, (double)facts->equivocated};
		static_assert(sizeof(row) / sizeof(*row) == n_names);
		for (size_t k = 0; k < n_names; k++) {
			lists[k * n + i] = row[k];
		}
	}
	json_begin(question, "validators", '{');
	for (size_t k = 0; k < n_names; k++) {
		json_reals(question, names[k], lists + k * n, n);
	}
	json_end(question, '}');
	free(lists);
}

static bool ask(struct program *program, const struct rule_program_settings *settings, const struct review *review)
{
	struct json *question = program_question(program, "review");
	json_numbers(question, {"review", (double)review->number}, {"items", (double)review->n_items});
	json_begin(question, "members", '[');
	for (uint32_t i = 0; i < review->list->m; i++) {
		json_number(question, NULL, review->list->members[i]);
	}
	json_end(question, ']');
	write_validators(question, review);
	json_number(question, "seed", floor(random_unit(review->stream) * 0x1p32));
	if (settings->begin) {
		json_number(question, "turn", (double)review->number);
	}
	return program_answers(program);
}

static bool read_members(struct program *program, struct review *review)
{
	const size_t m = program_count(program, "members");
	double *members = memory_zeroed(m + 1, sizeof(*members));
	bool good = program_read(program, "members", members, m);
	for (size_t i = 0; i < m && good; i++) {
		const bool is_validator = members[i] >= 0 && members[i] < review->n_validators &&
			members[i] == floor(members[i]);
		if (is_validator && i < review->n_validators) {
			review->next[i] = (uint32_t)members[i];
		} else {
			good = program_refuse(
				program, "the program's `members` must be distinct validators from 0 to %u", review->n_validators - 1);
		}
	}
	free(members);
	review->n_next = (uint32_t)m;
	review->has_list = true;
	return good;
}

static void external_review(const void *settings, struct review *review)
{
	const struct rule_program_settings *own = &((const struct external_settings *)settings)->rule;
	struct program *program = rule_program_open(own);
	const uint32_t n = review->n_validators;
	const bool good = ask(program, own, review) && program_read(program, "result", review->stakes, n) &&
		(!program_has(program, "power") || program_read(program, "power", review->powers, n)) &&
		(!program_has(program, "members") || read_members(program, review));
	if (!good) {
		review->has_list = true;
		review->n_next = 0;
		script_fail(program_failure(program) != NULL ? program_failure(program) : "no result");
	}
}

static bool external_finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	struct rule_program_settings *own = &((struct external_settings *)settings)->rule;
	snprintf(own->fields, sizeof(own->fields), "result, power, members");
	return membership_finish_common(settings, shape, param, error);
}

static const struct param params[] = {
	MEMBERSHIP_PARAMS, STAKE_PARAMS("off", "keep"), RULE_PROGRAM_PARAMS(struct external_settings), PARAM_END};

const struct membership_rule membership_external = {
	.plugin = {PLUGIN("external", params, struct external_settings),
		.summary = "your own membership rule, computed by an external program; needs --allow-external",
		.facts = STAKE_FACTS, .finish = external_finish},
	.review = external_review,
};
