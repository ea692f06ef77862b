/* The declaration of each note about a run or a sweep: see base/note_list.h. Result files store the codes, so a code never
 * changes. `synod list notes` prints this table. */
#include "base/note_list.h"

#define ON_RUN(code_, priority_, kpis_, ...) \
	{ \
		.code = (code_), .priority = NOTE_##priority_, .kpis = (kpis_), .text = __VA_ARGS__ \
	}

#define RATES "throughput_per_s steady_throughput_per_s availability served_in_time"
#define COSTS "messages bytes messages_per_item bytes_per_item cpu_per_item_s cost_per_item"

const struct note_declaration declared_notes[] = {
	/* How the run ended, and what was not checked. */
	ON_RUN("starved-clients", HIGH, RATES,
		"some clients never got an answer, so rates and costs describe only the time in which the load was offered. "
		"For example, {client} was cut off, ignored or left behind"),
	ON_RUN("depends-on-guard", HIGH, "outage_max_s " RATES " " COSTS,
		"the final outage lasts {until}, so {kpis} depend on this key. {advice}", .variant = "until"),
	ON_RUN("arrivals-end-in-fault", NORMAL, RATES,
		"the default `stop.items` ended the arrivals during a fault, which lowers the throughput: state a "
		"`stop.time` after the fault's end"),
	ON_RUN("not-converged", HIGH, "changed_rate",
		"the run ended before the replicas had converged, so `changed_rate` lacks the answers that would change later"),
	ON_RUN("weaker-guarantee", LOW, "",
		"the first answers break `{invariant}`. This is the weaker guarantee of `{protocol}`, and no safety violation",
		.variant = "invariant protocol"),
	ON_RUN("unchecked-durability", HIGH, "",
		"`durability` was not checked for some accepted answers, because only attackers have executed their requests"),
	ON_RUN("unchecked-totality", HIGH, "validators_behind",
		"a validator lags at the end, but `totality` was not checked, because {reason}", .variant = "reason"),
	ON_RUN("unchecked-delivery", HIGH, "undelivered",
		"`delivery` was not checked, because the run ended before the final reads: they follow the last number of "
		"`stop.items` or `stop.arrivals`"),
	ON_RUN("unchecked-gets", HIGH, "",
		"`linearizability` was checked only for puts, since `workload.endorsers` may answer gets with old values"),
	ON_RUN("unchecked-validators", HIGH, "",
		"`linearizability` was checked only at the validators that have a client: set `workload.clients` to at least "
		"the number of validators"),
	ON_RUN("no-shared-keys", HIGH, "",
		"`linearizability` was not checked across validators, since each client has its own validator and its own "
		"keys: set `workload.conflict` above 0"),
	ON_RUN("no-last-reads", HIGH, "anomalies",
		"the run ended before the last reads, so lost appends may not show: end it with `stop.items` alone"),
	ON_RUN("no-concurrency", HIGH, "anomalies",
		"no two transactions overlapped, so the check of `isolation` saw no concurrency: raise `workload.clients`"),

	/* Clients and protocols. */
	ON_RUN("idle-failover", LOW, "",
		"`workload.failover` has no effect: under this protocol, a client stays with its validator even after a crash"),
	ON_RUN("uneven-failover", NORMAL, "",
		"clients left a failed validator, and {validators} got more than {factor} times an equal share of the "
		"requests. {advice}",
		.variant = "advice"),
	ON_RUN("full-blocks", NORMAL, "latency_mean_s",
		"only {validators} had full blocks for most of the run, so the latency includes the queue there. Raise "
		"`protocol.batch`, or spread the load"),
	ON_RUN("unhandled-event", HIGH, "",
		"the workload calls `outside_at` for an event that it does not handle, so synod takes it for one of its own, such "
		"as an item's deadline: use `outside_timer` with a `struct app_timer`"),
	ON_RUN("no-proposals", HIGH, "commit_mean_s",
		"the protocol has not called `{function}`, so all validators answer despite `replies: proposer`, and no "
		"commit time is measured"),
	ON_RUN("wrong-proposals", HIGH, "commit_mean_s commit_p50_s commit_p99_s",
		"instances often commit other transactions than `propose` has named for them, so the commit time is wrong. "
		"If the instance is unknown at first, call `propose(transactions)` with a list"),
	ON_RUN("one-replica", NORMAL, NULL,
		"{state} at the end, and the KPIs of one replica describe only validator {number} ({kpis})",
		.variant = "state"),
	ON_RUN("turns-after-crash", NORMAL, "",
		"honest validators decided differently and answered unequal numbers of items, since a crash costs a "
		"validator its turns. The errors describe the answers that clients got. Crash another validator to see "
		"whether this matters"),
	ON_RUN("unequal-turns", NORMAL, "",
		"honest validators decided differently and answered unequal numbers of items, so the errors depend on which "
		"of them were asked. Use more items, or a multiple of the honest validators"),
	ON_RUN("open-closings", LOW, "disagreement divergence",
		"the run ended while some honest validators still waited for reports of its last items, so `disagreement` "
		"and `divergence` lack their decisions of these items. More items make this effect smaller"),

	/* Predictions. */
	ON_RUN("outside-honest", NORMAL, "outside_honest",
		"{decisions_left_the_range}. Overall, the attackers {are_below_the_bound}, but the aggregator's guarantee "
		"depends on the reports that count for each decision. {cause}",
		.variant = "are_below_the_bound cause"),
	ON_RUN("default-deadline", NORMAL, "corruption_rate mae",
		"the default `workload.deadline` closed items without some honest reports: compare with a longer one"),
	ON_RUN("late-sealed-reports", NORMAL, "corruption_rate mae",
		"`workload.deadline` passed while honest sealed reports were still under way, so `corruption_rate` and `mae` "
		"may depend on this key: compare with a longer deadline"),
	ON_RUN("declined", NORMAL, "", "the aggregator has {declined_some_items}", .variant = "declined_some_items"),
	ON_RUN("negative-support", HIGH, "decided",
		"items stay undecided, since the aggregator gives no class a value above 0: let it return probabilities, and "
		"not their logarithms"),
	ON_RUN("loose-max-error", HIGH, "corruption_rate",
		"the automatic `workload.max_error` exceeds the range of the table's values, so no decision within this "
		"range counts as corrupted: state a smaller one"),
	ON_RUN("hidden-row-errors", HIGH, "mae corruption_rate",
		"single {parts_are_wrong} in items that do not count as corrupted, since `mae` and `corruption_rate` judge "
		"an item as a whole. `{kpi}` judges each of them",
		.variant = "parts_are_wrong"),
	ON_RUN("tied-probabilities", LOW, "accuracy macro_f1",
		"several classes had the largest probability in some decisions, and the first in the order of their names won"),

	/* Training. */
	ON_RUN("diverged", HIGH, "loss",
		"training diverged: the final `loss` is more than ten times that of the untrained model"),
	ON_RUN("gave-up", HIGH, "accuracy loss rounds",
		"the training gave up early, because three rounds in a row had no usable updates within `workload.patience`"),
	ON_RUN("below-constant", HIGH, NULL,
		"without any attacker, the model {is_worse} than a constant, {constant}: {advice}", .variant = "constant"),
	ON_RUN("unbalanced-classes", HIGH, "accuracy",
		"`accuracy` hides that the model gets most rows of one class wrong, because the classes are unbalanced: the "
		"largest has {most} of the {all} rows, and the smallest {fewest}. Compare `macro_f1` and `accuracy_worst`"),
	ON_RUN("many-classes", LOW, "macro_f1",
		"the model has more than 1,000 classes, so the run has neither `macro_f1` nor the tables by class"),
	ON_RUN("few-rows", NORMAL, "",
		"the data have fewer training rows than there are shards, so each shard has one row, which other shards may "
		"have too"),
	ON_RUN("slow-gradients", HIGH, "",
		"rounds do not wait for their gradients: `workload.compute` ({time}) exceeds `workload.patience` ({patience})"),
	ON_RUN("slow-uploads", HIGH, "",
		"rounds do not wait for their gradients: an upload takes {time} (`workload.store.bandwidth`), and "
		"`workload.patience` is {patience}"),
	ON_RUN("default-patience", NORMAL, NULL, "the default `workload.patience` {effect}: {advice}", .variant = "effect"),
	ON_RUN("default-staleness", NORMAL, "accuracy loss",
		"the default `workload.staleness` discarded honest gradients as too old: compare with a higher value"),
	ON_RUN("short-lookahead", NORMAL, "",
		"a validator fell more than `workload.lookahead` rounds behind and discarded messages of later rounds, which "
		"can delay or stall it: compare with a higher value"),
	ON_RUN("rare-nodes", NORMAL, "accuracy accuracy_worst loss",
		"the gradients of honest {nodes} counted far less often than those of the others, so the model may neglect "
		"their data: compare with a higher `{key}` or `workload.staleness`"),
	ON_RUN("stale-picks", NORMAL, "",
		"gradients that `pick-reports` puts aside count in the next round, which weakens the attack: set "
		"`workload.staleness: 0`"),
	ON_RUN("early-deadline", LOW, "clients_late",
		"a round's deadline comes up to one `workload.epoch` early, which may make clients late: for the same "
		"deadline, shorten the epoch and raise `workload.patience`"),
	ON_RUN("waits-for-dropouts", LOW, "",
		"each round in which a client drops out lasts all `workload.patience` epochs: for shorter rounds, lower this "
		"key or set `workload.quorum_share`"),
	ON_RUN("split-committee", LOW, "",
		"without consensus, members may score different updates and elect different committees, which weakens and "
		"delays the rounds: compare with `workload.quorum: n`"),
	ON_RUN("missing-scores", LOW, "",
		"some rounds ended without the scores of all committee members, for which a round waits up to "
		"`workload.patience` epochs"),
	ON_RUN("swayed-committee", LOW, "captured_rounds",
		"`captured_rounds` omits rounds in which attackers had no majority of the seats, but gave at least half of "
		"the scores, which moves their median too"),
	ON_RUN("kept-all", LOW, "",
		"in some rounds the committee rejected nothing, since at most `workload.committee.keep` updates had arrived"),

	/* Exchanges with peers. */
	ON_RUN("mixed-outside-honest", NORMAL, "",
		"{finding_and_cause}. For example, validator {number} had {some} attackers among {all} peers",
		.variant = "finding_and_cause"),
	ON_RUN("no-deadline", HIGH, "",
		"some validators did not finish, since a round waits for ever for lost values and for silent peers: set "
		"`protocol.deadline`"),
	ON_RUN("too-few-values", HIGH, "",
		"some validators did not finish. The asynchronous rule sends nothing twice, so it waits for ever if lost "
		"messages and silent peers leave it fewer than n - f values"),
	ON_RUN("late-restart", LOW, "",
		"some validators restarted after all others had finished an item, and have no output for it, since no value "
		"is sent twice"),
	ON_RUN("unmixed", NORMAL, "rounds_unmixed values_missed",
		"in some rounds, validators kept their own value, since no peer's value came in time, or the aggregator had "
		"too few values or declined: see the KPIs `rounds_unmixed` and `values_missed`"),
	ON_RUN("few-peers", LOW, "",
		"some validators have fewer peers than `protocol.wait`, and so waited for all of their peers"),
	ON_RUN("raced-deadlines", LOW, "",
		"some values missed the deadline because their senders were behind. A validator that waits for a crashed "
		"peer or a lost value sends a whole deadline later, and so races its peers' deadlines, however long these are"),
	ON_RUN("mixed-gaps", LOW, "",
		"with gaps, mixing does not keep the mean of the reports: a validator without a report takes the mean of its "
		"peers' values, and its own weight goes to other values"),

	/* Rewards. */
	ON_RUN("unpaid-rewards", NORMAL, "", "{reward_sessions} {were_not_paid}", .variant = "were_not_paid"),
	ON_RUN("unpaid-items", NORMAL, "profit_of_honest profit_of_attackers",
		"many items came after the last reward session, so their effort earned nothing: raise rewards.sessions"),
	ON_RUN("gas-exceeds-pools", NORMAL, "profit_of_honest profit_of_attackers",
		"the validators' gas cost more than all reward pools hold: lower costs.gas_price, or raise rewards.pool"),
	ON_RUN("late-rewards", NORMAL, "honest_share",
		"decisions took longer than a reward session, so validators that choose could not tell which strategy was "
		"paid: raise rewards.epoch"),
	ON_RUN("untried-strategies", NORMAL, "honest_share",
		"after half of the items, those that choose had not yet learnt each strategy's profit, so honest_share "
		"counts their trials: use more items"),

	/* Modules, scripts and programs. note_list_add gives the code `remark` to a sentence without one. */
	ON_RUN("remark", NORMAL, NULL, "{sentence}"),
	ON_RUN("no-room", HIGH, "", "the run has further notes, for which there is no room"),
	{0},
};
