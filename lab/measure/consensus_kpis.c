/* KPIs from the checkers' records: commits, leaders, revocations, violations. */
#include "item_arrivals.h"
#include "kpis.h"
#include "measure.h"
#include "watch/watch.h"

#define BEFORE_FINAL_WAIT(member, at_end) (run->lab->measure->spent.counts ? run->lab->measure->spent.member : (at_end))

KPI_IS(commit_mean, packed_mean_s(&run->lab->measure->commits))
KPI_IS(commit_p50, packed_quantile_s(&run->lab->measure->commits, .5))
KPI_IS(commit_p99, packed_quantile_s(&run->lab->measure->commits, .99))
KPI_IS(proposer_commit_mean, total_mean_s(&run->lab->measure->proposer_commits))
KPI_IS(instances, BEFORE_FINAL_WAIT(n_committed, run->lab->watch->n_committed))

static double block_time_mean(const struct measured *run)
{
	struct block_time first = run->lab->measure->first_block, last = run->lab->measure->last_block;
	return ratio(sim_time_to_s(last.proposed_ns - first.proposed_ns), (double)(last.instance - first.instance));
}

const struct kpi_table agreement_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(TIME, "commit_mean_s", "mean time until n-f validators commit", commit_mean), .repeats = KPI_REDUNDANT,
				.shown = {.heading = "commit ms", .scale = 1e3, .decimals = 3},
				.help =
					"mean time from the sending of a proposal until n-f validators have committed it, or all live "
					"ones if they are fewer but enough for progress; a commit after the last answer counts only if it is the first"},
			{KPI(TIME, "commit_p50_s", "median time until n-f validators commit", commit_p50), .repeats = KPI_REDUNDANT,
				.help = "median of the time to commit (see `commit_mean_s`)"},
			{KPI(TIME, "commit_p99_s", "time until n-f commit, 99th percentile", commit_p99), .repeats = KPI_REDUNDANT,
				.help = "99 % quantile of the time to commit (see `commit_mean_s`)"},
			{KPI(TIME, "proposer_commit_mean_s", "proposer's mean time to commit", proposer_commit_mean),
				.repeats = KPI_REDUNDANT,
				.help = "mean time from the sending of a proposal until the proposer itself has committed it"},
			{KPI(COUNT, "instances", "instances", instances), .repeats = KPI_REDUNDANT, .covers = COVERS_ALL,
				.neither_is_better = true, .help = "instances that at least one validator has committed"},
			{KPI(TIME, "block_time_mean_s", "mean time between blocks", block_time_mean), .repeats = KPI_REDUNDANT,
				.since = RELEASE(0, 3),
				.help = "mean time between the proposals of consecutive committed instances, over the whole run; it "
						"includes failed views and the time in which leaders wait for requests"},
			{0}},
	.view = VIEW_HONEST,
};

/* Leaders. */

KPI_IS(leader_changes, BEFORE_FINAL_WAIT(n_leader_changes, run->lab->watch->terms.n_changes))
KPI_IS(elections, BEFORE_FINAL_WAIT(n_elections, run->lab->watch->terms.n_elections))
KPI_IS(split_votes, BEFORE_FINAL_WAIT(n_split_votes, terms_split(&run->lab->watch->terms)))
KPI_IS(election_mean, total_mean_s(&run->lab->measure->elections))

static double missing_elections(const struct measured *run)
{
	const sim_time failed_at = run->lab->watch->leader_failed_at;
	return failed_at != SIM_NEVER &&
		kpi_wait_is_overdue(sim_time_to_s(run->lab->world.now - failed_at), election_mean(run));
}

const struct kpi_table leader_kpis = {
	.kpis = (const struct kpi[]){{KPI(COUNT, "leader_changes", "leader changes", leader_changes), .covers = COVERS_ALL,
									 .shown = {.heading = "leaders+", .decimals = 1, .not_zero = true},
									 .help =
										 "number of times that a leader was replaced; planned rotation does not count"},
		{KPI(COUNT, "elections", "elections", elections), .covers = COVERS_ALL,
			.help = "terms with at least one candidate"},
		{KPI(COUNT, "split_votes", "split votes", split_votes), .covers = COVERS_ALL,
			.help = "elections that ended without a leader"},
		{KPI(TIME, "election_mean_s", "mean time to elect", election_mean), .covers = COVERS_EVENTS,
			.event = &(const struct kpi_event){missing_elections, .name = "the end of an election"},
			.help =
				"mean time from a leader's failure (or time 0 without an initial leader) until another one replaces "
				"it; planned rotation does not count"},
		{0}},
	.view = VIEW_RUN,
};

/* Reverted instances. Only files of protocols with probabilistic finality have these KPIs. */

KPI_IS(reorganisations, run->lab->watch->n_reorganisations)
KPI_IS(reorganisation_depth_max, run->lab->watch->depth_max)
KPI_IS(reversed, real_count(run->lab, run->lab->watch->n_reversed))

const struct kpi_table finality_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(COUNT, "reorganisations", "reorganisations", reorganisations), .covers = COVERS_ALL,
				.shown = {.heading = "reorg", .decimals = 1, .not_zero = true},
				.help = "number of times that a validator reverted instances that it had treated as final"},
			{KPI(COUNT, "reorganisation_depth_max", "deepest reorganisation", reorganisation_depth_max),
				.covers = COVERS_ALL, .unit = "instances",
				.help = "largest number of instances that a validator reverted at once"},
			{KPI(COUNT, "reversed", "answers reversed", reversed), .covers = COVERS_ALL,
				.shown = {.heading = "reversed", .decimals = 1, .not_zero = true},
				.help = "transactions that the client's validator reverted after the client or gateway had accepted "
						"the answer; most are executed again in another instance"},
			{0}},
	.view = VIEW_HONEST,
};

/* Violations, and differences between replicas. */

static double divergence(const struct measured *run)
{
	const struct lab *lab = run->lab;
	const struct positions *positions = &lab->watch->positions;
	uint64_t n_closed = 0;
	for (uint64_t i = 0; i < lab->items->n && !lab->app->has_clients; i++) {
		n_closed += item_of(lab, i)->closed_somewhere;
	}
	return ratio((double)positions->n_diverged, (double)(lab->app->has_clients ? positions->n : n_closed));
}

static uint64_t n_kept(const struct watch *watch)
{
	return watch->n_violations < VIOLATIONS_MAX ? watch->n_violations : VIOLATIONS_MAX;
}

/* Violations of liveness do not count as safety violations. */
static double safety_violations(const struct measured *run)
{
	const struct watch *watch = run->lab->watch;
	uint64_t n = watch->n_violations;
	for (uint64_t i = 0; i < n_kept(watch); i++) {
		n -= watch->violations[i].liveness;
	}
	return (double)n;
}

static double first_violation(const struct measured *run)
{
	const struct watch *watch = run->lab->watch;
	for (uint64_t i = 0; i < n_kept(watch); i++) {
		if (!watch->violations[i].liveness) {
			return sim_time_to_s(watch->violations[i].at);
		}
	}
	return real_nan();
}

static double validators_behind(const struct measured *run)
{
	return run->lab->ending.n_behind;
}

const struct kpi_table divergence_kpis = {
	.kpis =
		(const struct kpi[]){
			{KPI(SHARE, "divergence", "diverging items", divergence), .share_of = "items",
				.shown = {.heading = "diverged", .decimals = 4, .not_zero = true, .not_exchanged = true},
				.help = "share of items (with `requests`: of log positions) that two honest replicas decided "
						"differently; a "
						"replica that lags behind does not count"},
			{0}},
	.view = VIEW_HONEST,
};

static const struct kpi_event a_violation = {
	.start_kpi = KPI_FROM_START, .name = "a violation", .start = "a beginning"};

const struct kpi_table safety_kpis = {
	.kpis = (const struct kpi[]){{KPI(COUNT, "safety_violations", "safety violations", safety_violations),
									 .covers = COVERS_ALL, .help = "violations of invariants"},
		{KPI(TIME, "first_violation_s", "first violation", first_violation), .covers = COVERS_ALL,
			.traits = KPI_UNTIL_HARM, .event = &a_violation, .help = "time of the first violation"},
		{KPI(VALUE, "validators_behind", "validators left behind", validators_behind), .traits = KPI_OF_SYSTEM,
			.since = RELEASE(0, 4), .unit = "nodes",
			.help =
				"honest validators that are up and connected, but do not execute what others have executed, not even "
				"after 21 further requests, and have stopped advancing; a validator that is only too slow gets the note "
				"`far-behind` instead; no value if the run has not completed, or if `totality` cannot be judged"},
		{0}},
	.view = VIEW_HONEST,
};
