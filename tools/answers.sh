# The questions of scenarios/questions/README.md, read by tools/questions.sh. The folder tools/answers/ has the words of
# their answers. Numbers come from the results, by the commands in $(...). A scenario's claims and the
# functions holds_... state the conclusions that are tried at its neighbours.
#
# Each answer has three parts: what happened in our study and why, the variations in which it also held, and those in which
# it did not. A new counterexample adds an item to the last part, and never a condition to the first. The manual quotes
# the first sentence of each answer (tools/answers/overview.sh), so that sentence must make sense by itself.
# shellcheck shell=sh

# shellcheck disable=SC2034 # the answers use these labels of their second and third parts
held='**Where it also held.**' not_held='**Where it did not hold.**'

. tools/answers/protocols.sh
. tools/answers/decisions.sh
. tools/answers/rewards.sh

answers() {
	cat <<END
# Full answers to the research questions

This page answers 27 research questions with small simulation studies. Each answer first says what happened in our study and why. It then lists the variations of the study in which the result also held, and those in which it did not. These lists cover only what we tried, so test your own setting before you rely on a result. Five of the questions continue an earlier one, and are answered directly below it. Questions 01 to 12 come from [BlockchainDT](../../docs/validation/systems.md#blockchaindt), a ledger of parcel weights.

Every study ships with synod, and \`synod list scenarios\` shows it under the number of its question. For example, \`synod run questions/08-consistency\` repeats study 08 and tests its [claims](../../docs/topics/claims.md). The comment at the top of each scenario file gives the options for its variations.

The answers use the terms of [How a simulation works](../../docs/topics/workloads/README.md), and these conventions:

- Brackets give the 95 % confidence interval of a number. They are omitted if both ends are within 5 % of the number.
- Unless an answer says otherwise, validators have equal stakes and one CPU core each.
- An *instance* is one execution of the consensus protocol, which orders one batch of requests. A *shard* is one validator's part of the training data.
- In many studies, the validators predict [the billable weights of parcels](../../docs/topics/workloads/dimweight.md). For light parcels, a formula based on the volume replaces the validator's model. A variation *with the model alone* switches this formula off (\`volumetric: off\`).
- The scorer \`mad\` rejects predictions that are far from the median.
- The *worst attack found* is the result of [an automatic search](../../docs/guide/explore.md) of a few hundred runs, so worse attacks may exist.

The following [attacks](../../docs/reference/attacks.md) appear in the answers:

| attack | what the attacker does |
|---|---|
| \`targeted\` | scales or shifts its prediction |
| \`gradient\` | perturbs its model's input with the fast gradient sign method (FGSM) |
| \`alie\` (A Little Is Enough), \`fang\`, \`min-max\` | sends a biased value that stays close to the honest ones |
| \`adaptive\` | tries many values against the defence, and sends the most harmful one |
| \`free-rider\` | copies a prediction or a decision to avoid the work |
| \`label-flip\`, \`backdoor\` | trains on samples that it has mislabelled |
| \`silent\` | sends nothing |
| \`slow-primary\` | delays its proposals while it is the leader |
| \`censor\`, \`pick-reports\` | omits or reorders predictions while it is the leader, and so chooses which ones count |
END
	question 01-overhead "How do messages and latency grow with the number of validators?" \
		--kind scaling --kpi latency_mean_s --by protocol --x validators --where node.crypto=ed25519
	question 02-saturation "How much latency does a high load cost?" \
		--kind pareto --by case --x workload.arrivals.rate --log y
	follow_up 13-load "What do 1000 requests a second and sudden bursts do?" --kind series --kpi outstanding --by protocol \
		--where workload.arrivals=burst --xrange 4.8:6
	question 03-optimistic "Can an optimistic path cut the cost of updates that don't conflict?" \
		--kind line --kpi commit_mean_s --by protocol.fast_path --x workload.conflict --where workload.concurrency=off
	question 04-liars "How many Byzantine validators corrupt the state?" --kind severity --theory
	question 05-ensembles "Do ensembles and robust aggregators help against attackers?" --kind box --kpi corruption_rate --by aggregator \
		--where protocol=raft
	question 06-subtle "After how many false predictions is an attacker detected?" --kind roc --by attacks.0.epsilon --where scorer=mad
	question 07-regions "Can requests be final within a second?" --kind latency-cdf --by protocol --log x
	question 08-consistency "What does a partition do?" --kind availability --by protocol --where workload=kv
	question 09-architecture "What is the smallest system that meets a target?" \
		--kind heat --kpi within --x validators --by protocol --where attacks.0.count=0
	question 10-agreement "Does agreement make predictions more accurate?"
	follow_up 23-classifiers "Does agreement among classifiers beat the best single one?"
	question 11-drift "Is it noticed if a model becomes worse?"
	question 12-computing "How much computing do predictions by many validators cost?" \
		--kind scaling --kpi cpu_per_item_s --by protocol --x validators --where predictor.cost=0.05
	question 14-rewards "Which reward rule makes cheating unprofitable?"
	follow_up 20-selfish "Which reward rule resists selfish contributors?"
	follow_up 25-copying "When does copying stop paying?" \
		--kind line --kpi profit_of_attackers --x workload.data.sd --by workload.seal --log x --mark y=0.01229 \
		--xlabel "movement of the truth in a second" --title "profit of copying"
	question 15-disputes "What do disputes cost?"
	question 16-batching "How much gas do batches save?"
	question 17-training "Which aggregators protect training?" \
		--kind line --kpi accuracy --x attacks.0.count --by aggregator
	question 18-verification "Which verification of results is cheapest if some workers are lazy?" \
		--kind line --kpi job_profit_lazy --x workload.checks --where workload.verify=spot-check --mark y=0.005 \
		--xlabel "share of results checked" --ylabel "profit from a job (ether)" --title "profit of a lazy worker"
	question 19-worst-aggregator "Which aggregator has the best worst case?" --kind severity --kpi mae
	follow_up 26-deployed "Which deployed aggregator has the least error under the worst attack?" \
		--kind box --kpi mae --by aggregator --log y --where "attacks=[{kind: adaptive, nodes: [0, 1, 2], reach: 30, steps: 2}]"
	question 21-clever-liar "Which protocol loses most service to one attacker?"
	question 22-moving-truth "How much error does latency add when the truth moves?"
	question 24-one-round "What does n > 5f buy, and what does it cost?"
	question 27-backdoor "Which defence stops a backdoor?" --kind box --kpi backdoor_success --by aggregator
}
