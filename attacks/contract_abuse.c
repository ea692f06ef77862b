/* Attacks on the rules of an application by clients of the attacking validators. Some deployed contracts have these
 * holes. The application says which of its settings closes each one, and simulates the behaviour
 * (workloads/apps/jobs/market_participants.c). */
#include "on_nodes.h"

#define MISCONDUCT(symbol_, name_, summary_, knows_) MISCONDUCT_WITH(symbol_, name_, NULL, NULL, summary_, knows_)
#define PREVENTED_MISCONDUCT(symbol_, name_, key_, summary_, knows_) \
	MISCONDUCT_WITH(symbol_, name_, NULL, "workload." key_, summary_, knows_ ". `" key_ "` prevents this")
#define MISCONDUCT_WITH(symbol_, name_, facts_, prevented_by_, summary_, knows_) \
	const struct attack attack_##symbol_ = { \
		.plugin = {PLUGIN(name_, attack_who_params, struct attack_who), .summary = summary_, .facts = facts_, \
			.finish = attack_finish}, \
		.knows = knows_, \
		.misconduct = true, \
		.prevented_by = prevented_by_, \
	}

PREVENTED_MISCONDUCT(re_rate, "re-rate", "rate_once",
	"inflates its own workers' reputation by rating their finished jobs repeatedly (`jobs` workload)",
	"which jobs its workers have finished. The attacker gives each of these jobs five more ratings of 100");
PREVENTED_MISCONDUCT(pay_regardless, "pay-regardless", "pay_by_quality",
	"submits worthless results: the attacker's workers spend only 10 % of the normal time on a job, and "
	"expect to be paid anyway (`jobs` workload)",
	"that results are paid without a check");
PREVENTED_MISCONDUCT(late_submit, "late-submit", "hold_deadlines",
	"misses deadlines: the attacker's workers claim up to five jobs at once, and finish them late "
	"(`jobs` workload)",
	"that deadlines are not enforced");
PREVENTED_MISCONDUCT(no_refund, "no-refund", "refunds",
	"seeks payment without working: the attacker's workers claim jobs, do nothing, and request the "
	"escrowed money after the deadline (`jobs` workload)",
	"that requesters get no refund");
PREVENTED_MISCONDUCT(self_rate, "self-rate", "rate_others",
	"gives the results of its own workers the top rating of 100 (`jobs` workload)", "which worker produced a result");
PREVENTED_MISCONDUCT(whitewash, "whitewash", "registration_fee",
	"escapes a bad reputation: the attacker's workers do the least work that is still accepted, and "
	"register under a new name once their reputation is too low (`jobs` workload)",
	"its workers' reputation");
MISCONDUCT_WITH(lazy, "lazy", "skips the work", NULL,
	"skips the work: the attacker's workers submit results without computing them, which saves them the "
	"cost (`jobs` workload)",
	"nothing of the right result. `lazy_by` says what the workers submit");
MISCONDUCT(skip_check, "skip-check",
	"approves the workers' results without recomputing them, which saves the cost of the check (`jobs` "
	"workload)",
	"the submitted result. With `spot-check` the attacker is still paid; with `challenge` it disputes nothing");
