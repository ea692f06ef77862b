# The questions of docs/topics/questions.md, read by tools/questions.sh. The folder tools/answers/ has the words of their
# answers. Numbers come from the results, by the commands in $(...). A scenario's claims and the
# functions holds_... state the conclusions that are tried at its neighbours.
# The first paragraph has one or two sentences, which give the answer with its setting, and stay true if they are quoted alone.

. tools/answers/protocols.sh
. tools/answers/decisions.sh
. tools/answers/rewards.sh

answers() {
	cat <<END
# Questions

Small scenarios answer these questions, and \`synod list scenarios\` shows them under the same numbers. Questions 01 to 12 come from [BlockchainDT](../validation/systems.md#blockchaindt), a ledger of parcel weights. Brackets contain 95 % confidence intervals, unless both ends are within 5 % of the number.

\`synod run questions/08-consistency\` runs a scenario and tests its [claims](claims.md), and \`--kpi latency_mean_s\` prints another KPI. The file's comment has the options for its variations, and for the searches of \`synod explore\` that give the worst attacks. The main conclusions also hold for these variations, unless the answer says otherwise.

In many scenarios, each validator predicts the weight of a parcel. A *scorer* may reject suspicious predictions: \`mad\` rejects those far from the median. An *aggregator*, such as the mean, combines the first quorum of predictions into the *decision*. An *instance* is one batch that the protocol orders, and *shards* are the validators' partitions of the training data. Stakes are equal, except in question 26. A validator has one CPU core, unless an answer says otherwise.

The "worst attack found" comes from [a search](../guide/explore.md) of a few hundred runs, so worse ones may exist. Among [the attacks](../reference/attacks.md), \`adaptive\` tries many values against the defence and sends the most harmful, \`targeted\` scales or shifts a prediction, and \`gradient\` is FGSM. \`alie\` (A Little Is Enough), \`fang\` and \`min-max\` stay near the honest values, and \`mimic\` copies one. \`slow-primary\` delays proposals, and \`censor\` and \`pick-reports\` let a leader choose the predictions. \`inner-product\` sends a negative multiple of the honest mean, and \`free-rider\` copies a prediction or decision.
END
	question 01-overhead "How do messages and latency grow with the number of validators?" \
		--kind scaling --kpi latency_mean_s --by protocol --x validators --where node.crypto=ed25519
	question 02-saturation "How much latency does a high load cost?" \
		--kind pareto --by case --x workload.arrivals.rate --log y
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
	question 11-drift "Is it noticed if a model becomes worse?"
	question 12-computing "How much computing do predictions by many validators cost?" \
		--kind scaling --kpi cpu_per_item_s --by protocol --x validators --where predictor.cost=0.05
	question 13-load "What do 1000 requests a second and sudden bursts do?" --kind series --kpi outstanding --by protocol
	question 14-rewards "Which reward rule makes cheating unprofitable?"
	question 15-disputes "What do disputes cost?"
	question 16-batching "How much gas do batches save?"
	question 17-training "Which aggregators protect training?" \
		--kind line --kpi accuracy --x attacks.0.count --by aggregator
	question 18-verification "Which verification of results is cheapest if some workers are lazy?" \
		--kind line --kpi job_profit_lazy --x workload.checks --where workload.verify=spot-check --mark y=0.005 \
		--xlabel "share of results checked" --ylabel "profit from a job (ether)" --title "profit of a lazy worker"
	question 19-worst-aggregator "Which aggregator has the best worst case?" --kind severity --kpi mae
	question 20-selfish "Which reward rule resists selfish contributors?"
	question 21-clever-liar "Which protocol loses most service to one attacker?"
	question 22-moving-truth "How much error does latency add when the truth moves?"
	question 23-classifiers "Does agreement among classifiers beat the best single one?"
	question 24-one-round "What does n > 5f buy, and what does it cost?"
	question 25-copying "When does copying stop paying?" \
		--kind line --kpi profit_of_attackers --x workload.data.sd --by workload.seal --log x --mark y=0.01229 \
		--xlabel "movement of the truth in a second" --title "profit of copying"
	question 26-deployed "Which deployed aggregator has the least error under the worst attack?" \
		--kind box --kpi mae --by aggregator --log y --where "attacks=[{kind: adaptive, nodes: [0, 1, 2], reach: 30, steps: 2}]"
	question 27-backdoor "Which defence stops a backdoor?" --kind box --kpi backdoor_success --by aggregator
}
