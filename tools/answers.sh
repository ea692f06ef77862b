# The words of docs/questions.md, read by tools/questions.sh: at most 200 for each question. Numbers come from the results,
# by the commands in $(...). The functions holds_... state the conclusions that are tried at a scenario's neighbours.

answers() {
	cat <<END
# Questions

Small scenarios in \`scenarios/questions/\` answer these questions. Brackets contain 95 % confidence intervals. An answer says where its main conclusions end, and lists under *Also true* the neighbouring settings at which they hold, with other numbers. A comment in the scenario has the options for these settings. Answers without that list were tried only with their own settings. \`./dev questions\` repeats all runs, tests the conclusions and writes this page again. \`./dev questions --seeds 9\` tries nine other seeds and prints the sentences that no longer hold.
END
	question 01-overhead "How do messages and latency grow with the number of validators?" \
		--kind scaling --kpi latency_mean_s --by protocol --x validators --where node.crypto=ed25519
	question 02-throughput "How much latency does a high load cost?" \
		--kind pareto --by protocol --x workload.arrivals.rate --log y
	question 03-optimistic "Can an optimistic path cut the cost of updates that don't conflict?" \
		--kind line --kpi latency_mean_s --by protocol.fast_path --x workload.conflict --where workload.concurrency=off
	question 04-liars "How many lying validators corrupt the state?" --kind severity --theory
	question 05-aggregation "Do ensembles and robust aggregators help against liars?" --kind box --kpi corruption_rate --by aggregator \
		--where protocol=raft
	question 06-subtle "After how many lies is an attacker detected?" --kind roc --by attacks.0.epsilon --where scorer=mad
	question 07-second "Can requests be final within a second?" --kind latency-cdf --by protocol --log x
	question 08-partitions "What does a partition do?" --kind availability --by protocol
	question 09-architecture "What is the smallest system that meets a target?" \
		--kind heat --kpi within --x validators --by protocol --where attacks.0.count=0
	question 10-accuracy "Does agreement make predictions more accurate?"
	question 11-drift "Is it noticed if a model becomes worse?"
	question 12-computing "How much computing do predictions by many validators cost?" \
		--kind scaling --kpi cpu_per_item_s --by protocol --x validators --where predictor.cost=0.05
	question 13-load "What do 1000 requests a second and sudden bursts do?" --kind series --kpi outstanding --by protocol
	question 14-rewards "Which reward rule makes lying unprofitable?"
	question 15-disputes "What do disputes cost?"
	question 16-batching "How much gas do batches save?"
	question 17-training "Which aggregators protect training?" \
		--kind line --kpi accuracy --x attacks.0.count --by aggregator
	question 18-verification "Which verification of results is cheapest if some workers are lazy?" \
		--kind line --kpi job_profit_lazy --x workload.checks --where workload.verify=spot-check --mark y=0.005 \
		--xlabel "share of results checked" --ylabel "profit from a job (ether)" --title "profit of a lazy worker"
	question 19-worst-aggregator "Which aggregator has the best worst case?" --kind severity --kpi mae
	question 20-selfish "Which reward rule resists selfish contributors?"
	question 21-clever-liar "Which protocol loses most service to one clever liar?"
	question 22-moving-truth "How much error does latency add when the truth moves?"
	question 23-classifiers "Does agreement among classifiers beat the best single one?"
	question 24-one-round "What does n > 5f buy, and what does it cost?"
	question 25-copying "When does copying stop paying?" \
		--kind line --kpi profit_of_attackers --x workload.data.sd --by workload.seal --log x --mark y=0.01229 \
		--xlabel "movement of the truth in a second" --title "profit of copying"
	question 26-deployed "Which deployed rule has the least error under the worst attack?" \
		--kind box --kpi mae --by aggregator --log y --where attacks=adaptive
}

holds_01() {
	growth() {
		echo "$(value 01-overhead "$1" validators 61 "protocol=$2" "node.crypto=$3") /" \
			"$(value 01-overhead "$1" validators 4 "protocol=$2" "node.crypto=$3")"
	}
	check "messages grow about linearly under Raft and HotStuff" \
		"$(growth messages_per_instance raft none) < 30 && $(growth messages_per_instance hotstuff none) < 30"
	check "messages grow quadratically under PBFT" "$(growth messages_per_instance pbft none) > 200"
	check "the latency hardly grows without signatures" "$(growth latency_mean_s pbft none) < 1.2"
	check "signatures slow HotStuff most" "$(growth latency_mean_s hotstuff ed25519) > $(growth latency_mean_s pbft ed25519)"
}

answer_01() {
	latency() {
		plain 01-overhead latency_mean_s ms validators "$2" "protocol=$1" "node.crypto=$3"
	}
	cat <<END
With n validators, the number of messages grows with n^$(power 01-overhead messages_per_instance validators protocol=raft node.crypto=none) under Raft and HotStuff, and with n^$(power 01-overhead messages_per_instance validators protocol=pbft node.crypto=none) under PBFT. If signatures take no time, the latency hardly grows: under PBFT from $(latency pbft 4 none) with four validators to $(latency pbft 61 none) with 61. With 61 validators and ed25519 signatures, it is $(latency raft 61 ed25519) under Raft, $(latency pbft 61 ed25519) under PBFT and $(latency hotstuff 61 ed25519) under HotStuff.

*Theory:* an instance takes 2(n-1) messages under Raft, 8(n-1) under HotStuff and 2n(n-1) under PBFT. HotStuff's leaders verify lists of signatures here. The paper uses threshold signatures, which cost less.

*Limits:* there is one request at a time, in one data centre.
END
}

holds_02() {
	slowest() {
		value 02-throughput latency_p99_s protocol "$1" "workload.arrivals.rate=$2"
	}
	check "a moderate load costs almost no latency" "$(slowest pbft 4000) < 1.2 * $(slowest pbft 1000)"
	check "overload costs much" "$(slowest pbft 16000) > 3 * $(slowest pbft 1000)"
	check "one instance at a time is slower" "$(slowest "{kind: pbft, window: 1}" 1000) > $(slowest pbft 1000)"
}

answer_02() {
	p99() {
		plain 02-throughput latency_p99_s ms protocol "$1" "workload.arrivals.rate=$2"
	}
	served() {
		plain 02-throughput throughput_per_s "" protocol "$1" "workload.arrivals.rate=$2"
	}
	cat <<END
Almost none, until the processors are always busy. Under PBFT, the p99 latency (99 % of the requests are answered faster) is $(p99 pbft 1000) at 1000 requests/s, and $(p99 pbft 4000) at 4000/s. At 16000/s, it is $(p99 pbft 16000), and only $(served pbft 16000) requests/s are answered.

Other settings are worse. With one instance at a time (\`window: 1\`), the p99 latency is $(p99 "{kind: pbft, window: 1}" 1000) at 1000 requests/s. With \`window: 200\`, it is $(p99 "{kind: pbft, window: 200}" 1000), because the leader proposes many small batches that all require votes. With \`batch: 1\`, only $(served "{kind: pbft, batch: 1}" 1000) requests/s are answered.

*Theory:* verifying a signature takes 0.1 ms, so a validator can handle at most 10000 requests/s. With \`batch: 1\`, each request takes 13 verifications, which allows 769/s.

*Limits:* clients do not repeat unanswered requests (\`client_timeout: off\`).
END
}

holds_03() {
	wait_for() {
		value 03-optimistic latency_mean_s protocol.fast_path "$1" workload.concurrency=off "workload.conflict=$2"
	}
	check "the fast path saves a tenth of the wait without conflicts" "$(wait_for on 0) < 0.9 * $(wait_for off 0)"
	check "it saves next to nothing if all updates conflict" "$(wait_for on 1) > 0.95 * $(wait_for off 1)"
}

answer_03() {
	of() {
		plain 03-optimistic "$1" "$2" protocol.fast_path "$3" workload.concurrency=off "workload.conflict=$4"
	}
	puts="workload.concurrency=optimistic workload.conflict=0.5" far="between cloud regions" silent="with one silent validator"
	cat <<END
Yes, it saves one round of votes. If all updates use different objects, instances commit in $(of commit_mean_s ms on 0) instead of $(of commit_mean_s ms off 0), with $(of messages_per_instance "" on 0) messages instead of $(of messages_per_instance "" off 0). Clients wait $(pair 03-optimistic latency_mean_s ms protocol.fast_path off on workload.concurrency=off workload.conflict=0). If half of the updates use the same object, clients wait $(pair 03-optimistic latency_mean_s ms protocol.fast_path off on workload.concurrency=off workload.conflict=0.5). If all updates use the same object, the fast path saves nothing.

*Optimistic concurrency* is expensive: an update fails if another client has changed the object first. If half of the updates use the same object, 200 updates succeed, after $(plain 03-optimistic aborts "" protocol.fast_path on $puts) failed attempts.

*Theory:* the fast path takes two message delays (20 ms) instead of three (30 ms).

*Limits:* the fast path needs all votes. It saves little $(ends "$far"): clients wait $(at "$far" of latency_mean_s ms on 0) instead of $(at "$far" of latency_mean_s ms off 0). It does harm $(ends "$silent"): they wait $(at "$silent" of latency_mean_s ms on 0) instead of $(at "$silent" of latency_mean_s ms off 0).
END
}

holds_04() {
	share_of() {
		value 04-liars "$1" attacks.0.nodes "$4, [0], $4" "protocol=$2" "aggregator=$3"
	}
	check "PBFT agrees with three liars, but not with four" \
		"$(share_of unsafe pbft median "[0, 1, 2]") == 0 && $(share_of unsafe pbft median "[0, 1, 2, 3]") > 0.5"
	check "a lying leader splits Raft" "$(share_of unsafe raft median "[0]") > 0.5"
	check "three liars corrupt the mean" "$(share_of corruption_rate pbft mean "[0, 1, 2]") > 0.5"
	check "they seldom corrupt the median" "$(share_of corruption_rate pbft median "[0, 1, 2]") < 0.1"
}

answer_04() {
	three="[0, 1, 2], [0], [0, 1, 2]" four="[0, 1, 2, 3], [0], [0, 1, 2, 3]" five="[0, 1, 2, 3, 4], [0], [0, 1, 2, 3, 4]"
	wrong() {
		plain 04-liars corruption_rate % attacks.0.nodes "$2" protocol=pbft "aggregator=$1"
	}
	unsafe() {
		plain 04-liars unsafe % attacks.0.nodes "$2" "protocol=$1" aggregator=median
	}
	honest() {
		plain 04-liars "$1" "$2" attacks.0.nodes "[], [], []" protocol=pbft aggregator=median
	}
	runs 04-central
	cat <<END
Under PBFT, more than a third of them. With three liars among ten validators, replicas diverge in $(unsafe pbft "$three") of the runs, and with four in $(unsafe pbft "$four"). Under Raft, one liar is enough if it is the leader ($(unsafe raft "[0], [0], [0]") of the runs).

Replicas can also agree on wrong values. With the mean, two liars corrupt $(wrong mean "[0, 1], [0], [0, 1]") of the decisions, and three $(wrong mean "$three"). With the median, three liars corrupt $(wrong median "$three"), four $(wrong median "$four") and five $(wrong median "$five").

*A single party* needs no messages, but corrupts $(plain 04-central corruption_rate % attacks.0.nodes "[0]") of the decisions if it lies. Protection against three liars costs $(honest latency_mean_s ms) and $(honest messages_per_item "") messages for each parcel.

*Theory:* PBFT guarantees agreement with three liars among ten validators. Raft's followers believe their leader. Decisions use the first seven predictions, so four liars can be the majority.

*Limits:* liars report 1.5 times the weight. Smaller lies do less harm.
END
}

holds_05() {
	wrong_by() {
		value 05-aggregation corruption_rate aggregator "$1" "attacks.0={kind: targeted, count: $2, threshold: 0}" protocol=raft \
			"predictor={kind: ${3:-linear, train: 300}}"
	}
	check "the median halves the wrong decisions under attack" "$(wrong_by median 3) < 0.5 * $(wrong_by mean 3)"
	check "ensembles do not help" "$(wrong_by mean 0 "ensemble, train: 300, of: [linear, mlp, gp]") > $(wrong_by mean 0) - 0.01"
}

answer_05() {
	truth="{kind: targeted, count: 0, threshold: 0}" far="{kind: targeted, count: 3, threshold: 0}" near="{kind: alie, count: 3}"
	lie="{kind: targeted, count: 1, threshold: 0}"
	one="predictor={kind: linear, train: 300}" three="predictor={kind: ensemble, train: 300, of: [linear, mlp, gp]}"
	wrong() {
		plain 05-aggregation corruption_rate % aggregator "$1" "attacks.0=$2" "${3:-$one}" "protocol=${4:-raft}"
	}
	cat <<END
Robust aggregators help, ensembles do not. If three of ten validators report 1.5 times the weight of each parcel, $(wrong mean "$far") of the decisions are wrong by more than 2 % with the mean, and $(wrong median "$far") with the median. Without liars, $(wrong mean "$truth") are wrong with the mean, and $(wrong median "$truth") with the median. Liars that stay close to the honest predictions (\`alie\`) do little harm: $(wrong mean "$near") with the mean.

With ensembles of three models and no liars, the mean is wrong in $(wrong mean "$truth" "$three") of decisions instead of $(wrong mean "$truth").

*A single party* is wrong in $(wrong mean "$truth" "" central) of its decisions if it is honest, and in $(wrong mean "$lie" "" central) if it lies. Question 04 has the costs.

*Theory:* the median of seven predictions tolerates three lies. An ensemble helps only if its models are equally good.

*Limits:* a linear model is best for these data ([predictors](predictors.md)).
END
}

holds_06() {
	of_mad() {
		value 06-subtle "$1" scorer mad "attacks.0.epsilon=$2"
	}
	check "mad finds large lies at once" "$(of_mad detection_items 0.1) < 3 && $(of_mad auc 0.1) > 0.95"
	check "it is no better than chance for small lies" "$(of_mad auc 0.003) < 0.6"
	check "z-score rejects no attacker" \
		"$(never 06-subtle detection_s scorer z-score attacks.0.epsilon=0.1 | sed 's/+-.* of / == /')"
}

answer_06() {
	lies() {
		mean 06-subtle detection_items "" scorer "$1" "attacks.0.epsilon=$2"
	}
	auc() {
		plain 06-subtle auc "" scorer mad "attacks.0.epsilon=$1"
	}
	cat <<END
After a few lies, if the lies are large. If attackers shift their predictions by 10 %, the scorer \`mad\` first rejects an attacker after $(lies mad 0.1) lies, and \`reputation\` after $(lies reputation 0.1). If the shift is 0.3 %, \`mad\` needs $(lies mad 0.003) lies, and its rejections are no better than chance. The area under its ROC curve is then $(auc 0.003), compared with $(auc 0.1) at 10 %. The scorer \`z-score\` rejects no attacker in $(never 06-subtle detection_s scorer z-score attacks.0.epsilon=0.1) runs.

*Theory:* none of seven values can be more than 2.27 standard deviations from their mean, so \`z-score\` never reaches its threshold of 3. It does $(ends "with one attacker among 31 validators").

*Limits:* scorers that detect smaller lies also reject honest predictions.
END
}

holds_07() {
	varying="jitter: {kind: exponential, mean: 5 ms}"
	timely() {
		value 07-second within protocol "$1" "network.latency={kind: regions, matrix: $2, $varying${3:-}}"
	}
	check "Raft, PBFT and Tendermint are in time between cloud regions" \
		"$(timely raft aws) >= 0.99 && $(timely pbft aws) >= 0.99 && $(timely tendermint aws) >= 0.99"
	check "the leader's place matters on the internet" \
		"$(timely pbft internet) > 0.2 + $(timely pbft internet ", place: [sa, ap, jp, au, na, eu]")"
}

answer_07() {
	jitter="jitter: {kind: exponential, mean: 5 ms}"
	cloud="{kind: regions, matrix: aws, $jitter}" north="{kind: regions, matrix: internet, $jitter}"
	south="{kind: regions, matrix: internet, $jitter, place: [sa, ap, jp, au, na, eu]}"
	p99() {
		plain 07-second latency_p99_s ms protocol "$1" "network.latency=$cloud"
	}
	within() {
		plain 07-second within % protocol "$1" "network.latency=$2"
	}
	cat <<END
Between cloud regions, yes: 99 % of the requests are answered within $(p99 raft) under Raft, $(p99 pbft) under PBFT and $(p99 tendermint) under Tendermint. HotStuff answers $(within hotstuff "$cloud") within a second.

Over the internet, it depends on the leader. With a leader in North America, Raft answers $(within raft "$north") within a second and PBFT $(within pbft "$north"). With a leader in South America, Raft answers $(within raft "$south") and PBFT $(within pbft "$south"). Tendermint, whose leaders take turns, answers $(within tendermint "$north"), and HotStuff $(within hotstuff "$north").

*Theory:* an answer takes four message delays under Raft, five under PBFT and Tendermint, and nine under HotStuff. Under Tendermint, requests also wait for the previous instance.

*Limits:* Tendermint answers only $(at "with one validator down" within tendermint "$cloud") in time between cloud regions $(ends "with one validator down") (not the first leader).
END
}

holds_08() {
	serves() {
		value 08-partitions availability protocol "$1" "faults=[{kind: partition, groups: [[$2]], from: 10 s, until: 20 s}]"
	}
	check "halves stop Raft and PBFT" "$(serves raft "0, 1, 2, 3") < 0.75 && $(serves pbft "0, 1, 2, 3") < 0.75"
	check "four of seven are enough for Raft alone" "$(serves raft "0, 1, 2") > 0.8 && $(serves pbft "0, 1, 2") < 0.75"
	check "nothing stops without a protocol" "$(serves none "0, 1, 2, 3") > 0.95"
}

answer_08() {
	whole="faults=[]" halves="faults=[{kind: partition, groups: [[0, 1, 2, 3]], from: 10 s, until: 20 s}]"
	three="faults=[{kind: partition, groups: [[0, 1, 2]], from: 10 s, until: 20 s}]"
	served() {
		plain 08-partitions availability % protocol "$1" "$2"
	}
	cat <<END
It stops every group of validators that is smaller than a quorum. Eight validators are split into halves for 10 s of a 30 s run. Under Raft, requests are answered in $(served raft "$halves") of these 30 seconds, and under PBFT in $(served pbft "$halves"). After the partition, Raft needs $(plain 08-partitions recovery_s ms protocol raft "$halves") until the next answer, and PBFT $(plain 08-partitions recovery_s ms protocol pbft "$halves"). If seven validators are divided into three and four, Raft continues with the majority ($(served raft "$three")). PBFT needs five validators and stops ($(served pbft "$three")).

Without a protocol (\`none\`), nothing stops, but replicas differ at $(plain 08-partitions divergence % protocol none "$halves") of the positions in the log. Even without a partition they differ at $(plain 08-partitions divergence % protocol none "$whole"), because they receive updates in different orders.

*Theory:* during a partition, a system cannot be both consistent and available (CAP theorem).

*Limits:* clients can reach all validators.
END
}

holds_09() {
	timely() {
		value 09-architecture within protocol "$1" validators=4 attacks.0.count=0
	}
	check "Raft and PBFT meet the target with four validators" "$(timely raft) >= 0.9 && $(timely pbft) >= 0.9"
	check "Tendermint and HotStuff miss it" "$(timely tendermint) < 0.9 && $(timely hotstuff) < 0.9"
	if rows 09-architecture within "" validators protocol=raft attacks.0.count=0 2>/dev/null | grep -q '^3'; then
		check "three validators are too few" "$(value 09-architecture within validators 3 protocol=raft attacks.0.count=0) < 0.9"
	fi
}

answer_09() {
	of() {
		plain 09-architecture "$1" "$2" protocol "$3" "validators=$4" "attacks.0.count=$5"
	}
	short="in a run of five seconds" tight="with a deadline of 250 ms" two="with a quorum of two predictions"
	cat <<END
Four validators under Raft or PBFT. The target is to weigh 90 % of the parcels within half a second each, even if one validator is down. If that is the first leader, Raft achieves $(of within % raft 4 0) in a minute, and PBFT $(of within % pbft 4 0). Under Tendermint ($(of within % tendermint 4 0)) and HotStuff ($(of within % hotstuff 4 0)), parcels wait whenever the missing validator should lead.

Parcels are late only until the leader is replaced: later, PBFT achieves $(at "after the first ten seconds" of within % pbft 4 0). So the target is missed $(ends "$short") (Raft: $(at "$short" of within % raft 4 0), PBFT: $(at "$short" of within % pbft 4 0)). It is also missed $(ends "$tight") (Raft: $(at "$tight" of within % raft 4 0)).

A million parcels cost $(of cost_per_item "$" raft 4 1) under Raft and $(of cost_per_item "$" pbft 4 1) under PBFT. If one validator lies about weights, $(of corruption_rate % pbft 4 1) of the decisions are wrong. Unlike Raft, PBFT also tolerates lies in protocol messages (question 04).

*Theory:* with three validators, the default quorum needs all three predictions. Three suffice for Raft $(ends "$two") ($(at "$two" of within % raft 3 0)).
END
}

holds_10() {
	error_of() {
		value 10-accuracy mae aggregator mean "workload={kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}${2:-}}" \
			"predictor.bias=$1" validators=9
	}
	check "the mean halves independent errors" "$(error_of 0) < 0.5 * $(error_of 0 ", quorum: 1")"
	check "a common error remains" "$(error_of 0.05) > 1.1 * $(error_of 0)"
	check "voting on one prediction is worse than combining" "$(error_of 0 ", validation: tolerance") > $(error_of 0)"
	check "voting decides most parcels" "$(value 10-accuracy decided aggregator mean \
		"workload={kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, validation: tolerance}" predictor.bias=0 validators=9) > 30"
}

answer_10() {
	one="{kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, quorum: 1}"
	all="{kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}}"
	validated="{kind: dimweight, arrivals: {kind: poisson, rate: 5 /s}, validation: tolerance}"
	noisy="with random errors of 20 %"
	error() {
		plain 10-accuracy mae g aggregator "${3:-mean}" "workload=$1" "predictor.bias=$2" "validators=${4:-9}"
	}
	price() {
		plain 10-accuracy "$1" "$2" aggregator mean "workload=$all" predictor.bias=0 validators=9
	}
	cat <<END
Yes, if their errors are independent. The mean error of a single validator is $(error "$one" 0). If the predictions of a quorum are combined, the error is $(error "$all" 0) with the mean, and $(error "$all" 0 median) with the median. Errors that all validators make remain: if all predict 5 % too much, the error is $(error "$one" 0.05) for a single validator and $(error "$all" 0.05) for the mean.

Validators can also vote on the prediction of one of them, instead of combining all. The error is then $(error "$validated" 0), because the votes only exclude values that are far off.

*A single party* without agreement has an error of $(error "$all" 0 mean 1), like one validator: accuracy comes from combining, not agreement. Combining with agreement costs $(price latency_mean_s ms) and $(price messages_per_item "") messages for each parcel.

*Theory:* the mean of seven independent errors is 2.6 times smaller than one of them.

*Limits:* no validator lies (question 05). Voting fails $(ends "$noisy"): it decides only $(at "$noisy" plain 10-accuracy decided "" aggregator mean "workload=$validated" predictor.bias=0 validators=9) of 60 parcels.
END
}

holds_11() {
	missed() {
		never 11-drift alarm_delay_s attacks.0.count "$1" | sed 's/+-.* of / \/ /'
	}
	check "one validator's jump is nearly always noticed" "$(missed "1, 1000, 0") <= 0.1"
	check "a common jump seldom causes an alarm" "$(missed "0, 25, 0") > 0.5"
	check "false alarms are rare" "$(value 11-drift false_alarms_per_1000 attacks.0.count "1, 1000, 0") < 5"
	check "true values reveal it" "$(missed "0, 25, 0.3") == 0"
}

answer_11() {
	alone="1, 1000, 0" all="0, 25, 0" audited="0, 25, 0.3" low="with half the threshold"
	cat <<END
Yes, if other models stay accurate. If the predictions of one validator jump by 5 %, the monitor \`cusum\` raises an alarm after $(plain 11-drift alarm_delay_s ms attacks.0.count "$alone"), with $(plain 11-drift false_alarms_per_1000 "" attacks.0.count "$alone") false alarms per 1000 items.

If the predictions of *all* validators jump, there is no alarm in $(never 11-drift alarm_delay_s attacks.0.count "$all") runs. The monitor then needs true values. If it learns the true value of three items in ten, each with a delay of one second, the alarm comes after $(plain 11-drift alarm_delay_s ms attacks.0.count "$audited").

*Theory:* the monitor compares predictions with decisions, and a common error changes both.

*Limits:* a validator that lies from the beginning causes no alarm. There are $(at "$low" plain 11-drift false_alarms_per_1000 "" attacks.0.count "$alone") false alarms per 1000 items $(ends "$low"), and one validator's jump causes no new alarm in $(at "$low" never 11-drift alarm_delay_s attacks.0.count "$alone") runs.
END
}

holds_12() {
	factor() {
		echo "$(value 12-computing "$1" validators 64 protocol=raft predictor.cost=0.05) /" \
			"$(value 12-computing "$1" validators 1 protocol=raft predictor.cost=0.05)"
	}
	check "64 validators do about 64 times the work" "(work = $(factor cpu_per_item_s)) > 55 && work < 75"
	check "the error falls about with the square root" "(error = $(factor mae)) > 0.1 && error < 0.25"
}

answer_12() {
	of() {
		plain 12-computing "$1" "$2" validators "$4" "protocol=$3" "predictor.cost=$5"
	}
	common="with a common error of 5 %"
	cat <<END
With n validators, the work is n times as large, but the error falls only with the square root of n. A single prediction takes 50 ms and has an error of $(of mae g raft 1 0.05). With 64 validators, the error is $(of mae g raft 64 0.05). All processors together then need $(of cpu_per_item_s ms raft 64 0.05) for an item under Raft, and $(of cpu_per_item_s ms pbft 64 0.05) under PBFT.

*A single party* answers after $(of latency_mean_s ms central 1 0.05). If 64 validators predict and one of them orders the predictions (\`central\`), an answer takes $(of latency_mean_s ms central 64 0.05) and $(of cpu_per_item_s ms central 64 0.05) of processor time. Agreement under PBFT raises this to $(of latency_mean_s ms pbft 64 0.05) and $(of cpu_per_item_s ms pbft 64 0.05).

*Theory:* the error of the mean of n independent predictions falls with 1/sqrt(n). PBFT also verifies n^2 votes for each instance.

*Limits:* the errors must be independent (question 10). The error falls only from $(at "$common" of mae g raft 1 0.05) to $(at "$common" of mae g raft 64 0.05) $(ends "$common").
END
}

holds_13() {
	slowest() {
		value 13-load latency_p99_s protocol "$1" "workload.arrivals=$2"
	}
	check "a slow rise changes little" "$(slowest pbft ramp) < 1.2 * $(slowest pbft poisson)"
	check "a burst multiplies the latency" "$(slowest pbft burst) > 3 * $(slowest pbft poisson)"
	check "larger batches help Tendermint in a burst" \
		"$(slowest "{kind: tendermint, batch: 4096}" burst) < $(slowest tendermint burst)"
}

answer_13() {
	p99() {
		plain 13-load latency_p99_s ms protocol "$1" "workload.arrivals=$2"
	}
	cat <<END
At 1000 requests a second, 99 % are answered within $(p99 raft poisson) under Raft, $(p99 pbft poisson) under PBFT and $(p99 tendermint poisson) under Tendermint. A rate that rises slowly to 2000 changes little (PBFT: $(p99 pbft ramp)).

If *5000 requests* arrive at once, 99 % are answered within $(p99 raft burst) under Raft, $(p99 pbft burst) under PBFT and $(p99 tendermint burst) under Tendermint, which decides one batch of 400 after another. With \`batch: 4096\`, Tendermint needs $(p99 "{kind: tendermint, batch: 4096}" burst).

*Theory:* most of this time is needed to verify 5000 signatures. A burst therefore matters less $(ends "between cloud regions"), where PBFT needs $(at "between cloud regions" p99 pbft burst) instead of $(at "between cloud regions" p99 pbft poisson).

*Limits:* any number of requests can wait. With a limit (\`workload.queue\`), clients repeat refused requests after their timeout.
END
}

honest_14="[{kind: honest, count: 3}]" lie_14="[{kind: targeted, count: 3, threshold: 0}]"
late_14="[{kind: targeted, count: 3, threshold: 0, from: 4.5 s}]" copy_14="[{kind: free-rider, count: 3}]"
exclude="{kind: proportional, outliers: mad, exclude: on}"

holds_14() {
	profit() {
		value 14-rewards profit_of_attackers rewards "$1" "attacks=$2"
	}
	for rule in proportional hybrid "$exclude"; do
		check "lying pays less than honest work" "$(profit "$rule" "$lie_14") < $(profit "$rule" "$honest_14")"
		check "copying pays more" "$(profit "$rule" "$copy_14") > $(profit "$rule" "$honest_14")"
	done
	check "exclusion punishes liars most" "$(profit "$exclude" "$lie_14") < $(profit hybrid "$lie_14") - 0.0035"
}

answer_14() {
	all() {
		for attack in "$honest_14" "$lie_14" "$late_14" "$copy_14"; do
			printf ' %s |' "$(milli 14-rewards profit_of_attackers rewards "$1" "attacks=$attack")"
		done
	}
	excluded() {
		milli 14-rewards profit_of_attackers rewards "$exclude" "attacks=$1"
	}
	far="between cloud regions" sealed="with sealed reports"
	punished() {
		plain 14-rewards honest_punished "" rewards "$exclude" "attacks=$honest_14"
	}
	cat <<END
All rules tried make constant lying less profitable than honest work, but copying pays best, and late lies cost little. The table shows the profit of each of three deviating validators among ten, in milliether. Their work would cost 4.

| | honest | lie | lie about the last tenth | copy |
|---|---|---|---|---|
| \`proportional\` |$(all proportional)
| \`hybrid\` |$(all hybrid)
| exclusion |$(all "$exclude")

Excluding outliers (\`outliers: mad, exclude: on\`) punishes liars most, but without liars it hits $(punished) of seven honest validators, by chance: their scores are so close that a few rejections more or less make an outlier. It is unreliable $(ends "$far"), where liars keep $(at "$far" excluded "$lie_14"). Copying earns only $(at "$sealed" excluded "$copy_14") under it $(ends "$sealed") (question 25).

*Theory:* the rules also pay for presence and speed ([rewards](workloads/rewards.md)).

*Limits:* liars gain nothing from wrong decisions here.
END
}

holds_15() {
	liars=$(rows 15-disputes gas "" attacks.0.count | cut -f 1 | sort -n | tail -n 1)
	gas() {
		value 15-disputes gas workload.disputes "$1" "attacks.0.count=$2"
	}
	check "disputes add less than 20 % to the gas of honest validators" "$(gas on 0) < 1.2 * $(gas off 0)"
	check "liars dispute most parcels" "$(value 15-disputes disputes_opened workload.disputes on "attacks.0.count=$liars") > 50"
	check "liars add more than half to the gas" "$(gas on "$liars") > 1.5 * $(gas off "$liars")"
}

answer_15() {
	of() {
		plain 15-disputes "$1" "$2" workload.disputes "$3" "attacks.0.count=$4"
	}
	excess() { # what customers pay too much, as a share of the right bill
		echo "$(of overcharged "" "$1" 3)+-$(of charged "" "$1" 3)" |
			awk -F '[+]-' '{ right = $3 - $1; printf("%.2g+-%.2g %%", 100 * $1 / right, 100 * $2 / right) }'
	}
	scorer="with the scorer \`mad\`"
	cat <<END
They cost little if all validators are honest. There are then $(of disputes_opened "" on 0) disputes per 100 parcels. They raise the gas (the cost of transactions) from $(of gas million off 0) to $(of gas million on 0).

If three of ten validators lie and no scorer rejects their predictions, they dispute most parcels ($(of disputes_opened "" on 3) of 100), because the decision differs from their predictions. This takes $(of gas million on 3) gas. In return, customers pay $(excess on) too much instead of $(excess off).

There are $(at "with one liar" of disputes_opened "" on 1) disputes with one liar. Three liars do little harm $(ends "$scorer"): there are then $(at "$scorer" of disputes_opened "" on 3) disputes, and the gas is $(at "$scorer" of gas million on 3).

*Theory:* in each dispute, all validators measure the parcel again, which takes as many transactions as the first time.

*Limits:* the median decides. With the mean, disputes repeat the error.
END
}

holds_16() {
	check "batches save between 35 and 50 % of the gas" \
		"(share = $(value 16-batching reward_gas submit.batch 20) / $(value 16-batching reward_gas submit.batch 1)) > 0.5 && share < 0.65"
}

answer_16() {
	gas() {
		plain 16-batching reward_gas million submit.batch "$1"
	}
	cat <<END
Nearly half. To register, record and pay twenty validators during ten epochs takes $(gas 1) gas if each transaction is for one validator. It takes $(gas 5) if a transaction is for five validators, and $(gas 20) if it is for all.

*Theory:* a transaction that records contributions costs 27800 gas, and 22200 more for each validator in it. Batches save only the fixed cost of each transaction.

*Limits:* if one part of a batch is refused, the whole batch is refused.
END
}

holds_17() {
	three() {
		value 17-training accuracy aggregator "$1" attacks.0.count=3
	}
	check "the median after nnm withstands three attackers" "$(three "{kind: median, before: nnm}") > 0.85"
	check "the median and the geometric median withstand them" "$(three median) > 0.75 && $(three geometric-median) > 0.75"
	check "Krum has too few gradients for them" "\"$(three krum)\" == \"?\""
}

answer_17() {
	accuracy() {
		plain 17-training accuracy % aggregator "$1" "attacks.0.count=$2"
	}
	nnm="{kind: median, before: nnm}" all="with all ten gradients" unequal="with unequal shards"
	cat <<END
The median after \`nnm\` (nearest-neighbour mixing) withstands three attackers among ten validators in all settings tried. The attackers send gradients with the opposite sign and ten times the length. With the mean and one attacker, the model recognises $(accuracy mean 1) of the digits instead of $(accuracy mean 0). With three, it recognises $(accuracy "$nnm" 3) with the median after \`nnm\`, $(accuracy median 3) with the median alone and $(accuracy geometric-median 3) with the geometric median.

Each round uses the first seven gradients. Four attackers can then be the majority, and all aggregators fail (median: $(accuracy median 4)). Krum needs 2f + 3 gradients, so it cannot be used against three. This changes $(ends "$all"): Krum reaches $(at "$all" accuracy krum 3) against three attackers and $(at "$all" accuracy krum 4) against four, where the median after \`nnm\` reaches $(at "$all" accuracy "$nnm" 4).

The median alone fails against three attackers $(ends "$unequal") ($(at "$unequal" accuracy median 3)), and the geometric median reaches $(at "$unequal" accuracy geometric-median 3). After \`nnm\`, the median keeps $(at "$unequal" accuracy "$nnm" 3).

*Limits:* rules know the number of attackers, up to three. Against weaker attacks, \`nnm\` gains little or nothing.
END
}

holds_18() {
	job() {
		value 18-verification "$1" workload.verify "$2, $3"
	}
	check "laziness pays with few checks" "$(job job_profit_lazy spot-check 0.1) > $(job job_profit_honest spot-check 0.1)"
	check "it does not with half" "$(job job_profit_lazy spot-check 0.5) < $(job job_profit_honest spot-check 0.5)"
	check "it pays under ratings" "$(job job_profit_lazy rating 1) > $(job job_profit_honest rating 1)"
	check "checks are cheaper than copies" "$(job right_result_cost spot-check 0.5) < $(job right_result_cost copies 1)"
	check "ratings are cheaper than copies" "$(job right_result_cost rating 1) < $(job right_result_cost copies 1)"
	check "ratings accept few wrong results" "$(job wrong_accepted rating 1) < 0.05"
	check "copies accept few wrong results" "$(job wrong_accepted copies 1) < 0.005"
}

answer_18() {
	job() {
		milli 18-verification "$1" workload.verify "$2, $3"
	}
	wrong() {
		plain 18-verification wrong_accepted % workload.verify "$1, $2"
	}
	plausible="if wrong results look good" two="with two possible answers"
	cat <<END
Spot checks of half the results are the cheapest method tried that makes laziness unprofitable. Of 30 workers, 30 % guess. An honest worker's profit is 5 milliether a job (dashed). A lazy worker's is $(job job_profit_lazy spot-check 0.1) if a tenth is checked, and $(job job_profit_lazy spot-check 0.5) if half is. A right result then costs $(job right_result_cost spot-check 0.5), against $(job right_result_cost copies 1) with two \`copies\`.

With ratings it costs only $(job right_result_cost rating 1), but laziness pays until the reputation is lost. Of 600 results, $(wrong rating 1) are accepted although wrong, and $(wrong spot-check 0.5) with spot checks.

*Theory:* work pays if the share of checks exceeds effort / (pay + lost stake), here 1/3.

*Limits:* ratings accept $(at "$plausible" wrong rating 1) $(ends "$plausible") (75 points instead of 50). Copies accept $(at "$two" wrong copies 1) $(ends "$two") instead of 100.
END
}

holds_19() {
	worst_error() {
		value 19-worst-aggregator mae aggregator "$1" attackers=2
	}
	check "the median beats Krum and the mean" \
		"$(worst_error median) < $(worst_error krum) && $(worst_error median) < $(worst_error mean)"
	check "so does the trimmed mean" \
		"$(worst_error trimmed-mean) < $(worst_error krum) && $(worst_error trimmed-mean) < $(worst_error mean)"
}

answer_19() {
	error() {
		plain 19-worst-aggregator mae g aggregator "$1" "attackers=$2"
	}
	cat <<END
The median and the trimmed mean. Two of seven validators report between half and twice their prediction. The worst attack that [a search](explore.md#how-bad-can-liars-make-it) finds raises the mean error to $(error median 2) with the median, $(error trimmed-mean 2) with the trimmed mean, $(error krum 2) with Krum and $(error mean 2) with the mean. Without liars, the median's error is $(error median 0) and Krum's $(error krum 0), because Krum takes the prediction of a single validator.

*Limits:* worse attacks may exist that the search does not know.
END
}

holds_20() {
	for rule in proportional tiered hybrid "$exclude"; do
		check "a forged gradient earns a quarter more than honest work" \
			"$(value 20-selfish profit_of_attackers rewards "$rule" attacks=alie) > 1.25 * $(value 20-selfish profit_of_attackers rewards "$rule" "attacks=honest")"
	done
}

answer_20() {
	profit() {
		milli 20-selfish profit_of_attackers rewards "$1" "attacks=${2:-alie}"
	}
	cat <<END
None of \`proportional\`, \`tiered\`, \`hybrid\` and the exclusion of outliers. One of seven validators computes its gradients from those of the others (\`alie\`), and saves training that costs 6 milliether. Under \`proportional\`, its profit is $(profit proportional) milliether, against $(profit proportional honest) for honest work. If outliers are excluded, it is $(profit "$exclude").

Other aggregators do not prevent this. The profit is $(at "with the geometric median" profit proportional) with the geometric median, and $(at "with the median after \`nnm\`" profit proportional) with the median after \`nnm\`. Little gain remains $(ends "with the geometric median and free training"): $(at "with the geometric median and free training" profit proportional) against $(at "with the geometric median and free training" profit proportional honest).

*Theory:* the rules pay for gradients that the aggregator accepts. A gradient near the middle is seldom rejected.

*Limits:* the validator sees the other gradients before it sends its own. Other deviations may earn more.
END
}

loser_21() {
	rows 21-clever-liar served_in_time % protocol attackers=1 | LC_ALL=C sort -t "$(printf '\t')" -g -k 3 |
		sed -n '1s/{kind: \([a-z]*\).*/\1/p'
}

holds_21() {
	check "PBFT loses most service" "\"$(loser_21)\" == \"pbft\""
}

answer_21() {
	served() {
		rows 21-clever-liar served_in_time % protocol attackers=1 | column_of "{kind: $1, view_timeout: 1 s}" 2 | sed 's/ \[.*//'
	}
	long="with a limit of 2.5 s"
	cat <<END
PBFT if requests must be answered within about one timeout, but $(at "$long" loser_21 | sed 's/^j/J/') if they may wait longer. One of four validators lies, and all protocols wait one second for a leader. Service is the share of time in which no request has waited beyond a limit, under the worst attack found.

With a limit of 0.5 s, PBFT keeps $(served pbft) of its service, and Jolteon $(served jolteon). They keep $(at "$long" served pbft) and $(at "$long" served jolteon) $(ends "$long").

*Limits:* Tendermint, HotStuff, MonadBFT and QBFT lose less. A longer search may find worse attacks.

*Theory:* PBFT keeps a slow leader that proposes just before the timeout. The other protocols change their leader in turn, and lose time whenever it is the liar's turn.
END
}

holds_22() {
	live() {
		value 22-moving-truth live_error protocol "$1" "faults=$2"
	}
	check "agreement adds error" "$(live none none) < $(live raft none) && $(live none none) < $(live pbft none)"
	check "Raft and PBFT add least" "$(live raft none) < $(live tendermint none) && $(live pbft none) < $(live tendermint none)"
	check "HotStuff adds most" "$(live tendermint none) < $(live hotstuff none)"
	check "PBFT with a crash beats HotStuff without" "$(live pbft crash) < $(live hotstuff none)"
}

answer_22() {
	live() {
		plain 22-moving-truth live_error "" protocol "$1" "faults=$2"
	}
	all() {
		echo "$(live none "$1") | $(live raft "$1") | $(live pbft "$1") | $(live tendermint "$1") | $(live hotstuff "$1") |"
	}
	cat <<END
Of four protocols, Raft and PBFT add least, and HotStuff most. The truth is a random walk with σ = 1 after a second. Four validators report it exactly every 100 ms, and a message takes 20 ms. The table shows the mean distance between the latest decision and the truth (\`live_error\`) during 20 s. PBFT with a crash is still more accurate than HotStuff without one.

| | no agreement | Raft | PBFT | Tendermint | HotStuff |
|---|---|---|---|---|---|
| without a fault | $(all none)
| the first leader is down for 4 s | $(all crash)

*Theory:* with a latency L and a period T, the error is σ √(2/π) (2/3) ((L+T)^1.5 − L^1.5) / T. It grows only with the square root of a long latency.

*Limits:* the cost of a crash depends on the timeouts, which are the protocols' defaults, and on the length of the run.
END
}

holds_23() {
	right() {
		value 23-classifiers "$1" predictor.shards "$2"
	}
	check "the majority beats its best member" "$(right accuracy own) > $(right best_accuracy own)"
	check "one model with all images beats the majority" "$(right best_accuracy shared) > $(right accuracy own)"
}

answer_23() {
	right() {
		mean 23-classifiers "$1" % predictor.shards "$2"
	}
	cat <<END
Yes if each has only a part of the data, but one classifier with all data is better still. Seven validators each train a logistic regression on a seventh of 898 handwritten digits. Their majority recognises $(right accuracy own) of the other digits, and the best of them $(right best_accuracy own). If each learns from all 898, the best one recognises $(right best_accuracy shared).

*Theory:* a majority removes errors that its members make independently, such as those from small samples. It keeps the errors that they share.

*Limits:* nobody lies here. The best validator is chosen afterwards, on the same digits, which flatters it.
END
}

# down_24 N: the runs in which N validators have crashed.
down_24() {
	case $1 in
	0) echo faults=none ;;
	2) echo 'faults=[{kind: crash, nodes: [3, 6]}]' ;;
	3) echo 'faults=[{kind: crash, nodes: [3, 6, 9]}]' ;;
	4) echo 'faults=[{kind: crash, nodes: [0, 3, 6, 9]}]' ;;
	esac
}

holds_24() {
	of_24() {
		value 24-one-round "$1" protocol "$2" "$(down_24 "$3")"
	}
	check "one round is faster" "$(of_24 commit_mean_s minimmit 0) < $(of_24 commit_mean_s simplex 0)"
	check "so is the fast path, in the median" "$(of_24 commit_p50_s votor 0) < $(of_24 commit_p50_s simplex 0)"
	check "Minimmit has the fastest blocks" "$(of_24 block_time_mean_s minimmit 0) < $(of_24 block_time_mean_s votor 0)"
	check "Minimmit stops first" "$(of_24 instances minimmit 3) == 0 && $(of_24 instances simplex 3) > 0"
	check "Votor stops last" "$(of_24 instances simplex 4) == 0 && $(of_24 instances votor 4) > 0"
}

answer_24() {
	ms() {
		plain 24-one-round "$1_mean_s" ms protocol "$2" "$(down_24 "$3")"
	}
	cat <<END
It saves one of three message delays, and tolerates two liars of eleven instead of three. Minimmit also stops after fewer crashes than Simplex, whereas Votor falls back to two rounds. The table shows the time from proposal to commit, with delays of about 20 ms.

| crashed validators | Simplex | Minimmit | Votor |
|---|---|---|---|
| 0 | $(ms commit simplex 0) | $(ms commit minimmit 0) | $(ms commit votor 0) |
| 2 | $(ms commit simplex 2) | $(ms commit minimmit 2) | $(ms commit votor 2) |
| 3 | $(ms commit simplex 3) | stops | $(ms commit votor 3) |
| 4 | stops | stops | $(ms commit votor 4) |

Without crashes, a block follows after $(ms block_time simplex 0), $(ms block_time minimmit 0) and $(ms block_time votor 0), since a view ends with eight, five and seven votes.

*Limits:* each crashed leader also costs a timeout, which dominates the clients' latency. If delays spread widely, a rare pause can raise Votor's mean above Simplex's.
END
}

holds_25() {
	case $options in
	*costs.prediction*) effort=0.008 ;;
	*) effort=0.002 ;;
	esac
	gain() {
		echo "($(value 25-copying profit_of_attackers workload.seal "$1" "workload.data.sd=$2") - (0.1 / 7 - $effort))"
	}
	check "copying pays if the truth moves slowly" "$(gain 0 2) > 0 && $(gain 1 0.5) > 0"
	check "it does not if the truth moves fast or the seal is long" "$(gain 0 8) < 0 && $(gain 1 4) < 0 && $(gain 4 2) < 0"
}

answer_25() {
	profit() {
		milli 25-copying profit_of_attackers workload.seal "$1" "workload.data.sd=$2"
	}
	cat <<END
When the truth moves by two to three times the error of a report before a copy can be used. Reports are sealed, and have an error of 0.5. The truth is a random walk that moves by σ in a second. One of seven validators repeats the latest decision, and saves work worth 2 milliether. Honest work earns 12.3 (dashed).

With \`seal: 0 s\`, copying earns $(profit 0 2) at σ = 2, but only $(profit 0 8) at σ = 8. With a seal of 1 s, it pays at σ = 0.5 and loses at σ = 4. With 4 s, it already loses at σ = 2.

*Theory:* a copy of age t has an error of σ √t. A truth half as fast needs four times the age, and each decision waits for the seal.

*Limits:* the scorer \`mad\` judges reports, and presence is paid too. Copying therefore pays at much higher speeds $(ends "if work costs four times as much").
END
}

# worst_26 AGGREGATOR COLUMN: this column of `rows` for the attack with the largest error.
worst_26() {
	rows 26-deployed mae "" attacks "aggregator=$1" | LC_ALL=C sort -t "$(printf '\t')" -g -k 3 | tail -n 1 | cut -f "$2" | sed 's/ \[.*//'
}

holds_26() {
	for rule in chainlink pyth allora crh; do
		check "the weighted median has less error than $rule" "$(worst_26 weighted-median 3) < $(worst_26 "$rule" 3)"
	done
	check "weighted means fail" "$(worst_26 allora 3) > 5 && $(worst_26 crh 3) > 5"
}

answer_26() {
	all() {
		for rule in weighted-median chainlink pyth allora crh; do
			printf ' %s |' "$(worst_26 "$rule" 2)"
		done
	}
	half="with half of the validators"
	cat <<END
The median weighted by stake. With equal stakes, the other medians are nearly as good. Liars hold 30 % of the stake, and honest reports have an error of 1. The table shows the mean error under the worst of three attacks: a shift by 1000, two different shifts, and \`adaptive\` (figure).

| liars | \`weighted-median\` | \`chainlink\` | \`pyth\` | \`allora\` | \`crh\` |
|---|---|---|---|---|---|
| three of ten |$(all)
| three of six |$(at "$half" all)

*Theory:* medians stay among the honest reports while liars are a minority, but only the first rule counts stake. Allora and CRH take weighted means, so their errors grow with the lie. CRH gives no weight to the worst source, so one extreme liar hides the others.

*Limits:* worse attacks may exist. Honest validators are equally accurate, which favours medians. Yuma takes only vectors.
END
}
