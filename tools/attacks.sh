#!/bin/sh
# Prints a table of how each protocol fares under each attack, which docs/topics/adversaries.md summarises. Attacks that have
# the same effect on all protocols are not in the table, but in a line below it. A protocol is `slow` if its mean latency more
# than doubles, and `-` means that the attack does not apply to it.
#
#   sh tools/attacks.sh [SYNOD]      some minutes
set -eu
synod=${1:-build/synod}
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

cat >"$dir/attacks.yaml" <<'END'
replications: 10
validators: 4
protocol: pbft
network: {latency: {kind: uniform, min: 5 ms, max: 15 ms}}
workload: {kind: requests, clients: 4, arrivals: {kind: poisson, rate: 100 /s}}
stop: {items: 600} # six checkpoints of PBFT
skip_unfit: on
sweep:
  protocol: [pbft, raft, streamlet, tendermint, qbft, hotstuff, chained-hotstuff, jolteon, monadbft, mysticeti, bullshark, tusk, sailfish, mahi-mahi, simplex, kudzu]
  attacks:
    - []
    - [{kind: silent, nodes: [0]}]
    - [{kind: crash-prone, nodes: [0], up: 1 s, down: 500 ms}]
    - [{kind: slow-primary, nodes: [0]}]
    - [{kind: withhold, nodes: [3]}]
    - [{kind: selective, nodes: [0], to: [1]}]
    - [{kind: selective, nodes: [0], to: [1, 2]}]
    - [{kind: censor, nodes: [0], of: [client 0]}]
    - [{kind: equivocate, nodes: [0]}]
    - [{kind: double-vote, nodes: [0]}]
    - [{kind: twins, nodes: [0]}]
    - [{kind: forge-certificate, nodes: [0]}]
    - [{kind: bend-certificate, nodes: [0], how: older}]
    - [{kind: campaign, nodes: [0]}]
    - [{kind: replay, nodes: [0]}]
    - [{kind: false-reply, nodes: [0]}]
    - [{kind: withhold, nodes: [2, 3]}]
    - [{kind: equivocate, nodes: [0]}, {kind: collude, nodes: [3]}]
    - [{kind: equivocate, nodes: [0]}, {kind: double-vote, nodes: [3]}]
    - [{kind: twins, nodes: [0, 3]}]
    - [{kind: campaign, nodes: [0, 3]}]
    - [{kind: false-reply, nodes: [0, 3]}]
END
"$synod" run "$dir/attacks.yaml" -q -o "$dir/attacks.h5" >/dev/null 2>&1
"$synod" run "$dir/attacks.yaml" -q -o "$dir/six.h5" --set validators=6 --set 'sweep.protocol=[minimmit, votor]' >/dev/null 2>&1
# A line: run,point,replication,seed,PROTOCOL,"ATTACKS",VERDICT,...; of no attack there are no quotation marks.
for file in attacks six; do "$synod" show "$dir/$file.h5" --csv; done | sed 's/,\[\],/,"[]",/' | awk -F'"' '
/^run,/ {
	n = split($0, name, ",")
	for (i = 1; i <= n; i++) {
		if (name[i] == "latency_mean_s") {
			latency = i - 5
		}
	}
	next
}

{
	split($1, before, ",")
	split($3, after, ",")
	protocol = before[5]
	if (!(protocol in column)) {
		column[protocol] = ++n_columns
		header = header " `" protocol "` |"
		rule = rule "---|"
	}
	if (!($2 in row)) {
		row[$2] = ++n_rows
		attacks[n_rows] = $2
	}
	at = row[$2] SUBSEP column[protocol]
	runs[at]++
	verdicts[at] = verdicts[at] after[2]
	seconds[at] += after[latency]
}

END {
	print "| attack |" header "\n|---|" rule
	for (r = 2; r <= n_rows; r++) {
		label = attacks[r]
		n = gsub(/[{]kind: /, "`", label)
		gsub(/, nodes[^`]*/, "`, ", label)
		sub(/, $/, "", label)
		sub(/^\[/, "", label)
		if (n == 1 && attacks[r] ~ /nodes: \[[0-9], 3\]/) {
			label = label " by two"
		}
		if (attacks[r] ~ /to: \[1, 2\]/) {
			label = label " to two"
		}
		line = "| " label " |"
		first = ""
		differ = 0
		for (c = 1; c <= n_columns; c++) {
			at = r SUBSEP c
			if (!(at in runs)) {
				cell = "-"
			} else if (verdicts[at] ~ /unsafe/) {
				cell = "**unsafe**"
			} else if (verdicts[at] ~ /stalled/) {
				cell = "stalled"
			} else {
				cell = seconds[at] / runs[at] > 2 * seconds[1, c] / runs[1, c] ? "slow" : "ok"
			}
			first = c == 1 ? cell : first
			differ += cell != first
			line = line " " cell " |"
		}
		if (differ) {
			print line
		} else {
			same = same "\n" label ": " first
		}
	}
	print same
}'
