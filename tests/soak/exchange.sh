#!/bin/sh
# exchange.sh SYNOD [RUNS]: searches approximate agreement with the fewest validators and with one fewer, and compares the
# accuracies of training with neighbours with those of an independent program in Python. Fails if any result is unexpected.
set -eu
synod=$(realpath "$1") runs=${2:-10000}
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
status=0 nodes=10

# The honest inputs are at most 64 apart, and both rules halve this range in each round.
awk 'BEGIN {
	print "a,b,c,d,e,f,g,h,i,j,k"
	for (row = 1; row <= 4; row++)
		for (i = 1; i <= 11; i++)
			printf "%d%s", row < 3 ? (i + row) % 2 * 64 : i * i * row % 65, i < 11 ? "," : "\n"
}' >inputs.csv

# search RULE N F WANTED
search() {
	cat >search.yaml <<-END
		validators: $2
		faulty: $3
		protocol: {kind: approximate, rule: $1, rounds: 6, distance: 1}
		workload: {kind: readings, data: inputs.csv, classes: off}
	END
	found=$("$synod" explore search.yaml --runs "$runs" --first -o found 2>&1 | awk '
		/ broke in .* first in run / { sub(/:.*/, ""); found = $1 " in run " $NF }
		/^Nothing was found/ { found = "nothing" }
		END { print found == "" ? "undecided" : found }')
	echo "$1, n = $2, f = $3: $found"
	[ "${found%% *}" = "$4" ] || status=1
}

for f in 1 2; do
	search synchronous $((3 * f + 1)) $f nothing
	search synchronous $((3 * f)) $f closeness
	search asynchronous $((5 * f + 1)) $f nothing
	search asynchronous $((5 * f)) $f closeness
done

# train NAME SHARDS MEAN SD SCENARIO: the other program's mean and standard deviation are over 20 seeds as well.
train() {
	for precision in double single; do
		train_once "$@"
	done
}

train_once() {
	printf 'validators: %s\nreplications: 20\nworkload: {kind: fltrain, shards: %s, evaluate_every: 200, precision: %s}\n%b\n' \
		"$nodes" "$2" "$precision" "$5" >train.yaml
	"$synod" run train.yaml -q -o train.h5 --force >/dev/null 2>&1
	"$synod" show train.h5 --csv | awk -F, -v name="$1, $2, $precision" -v mean="$3" -v sd="$4" '
		NR == 1 { for (i = 1; i <= NF; i++) if ($i == "accuracy_mean") column = i; next }
		{ n++; sum += $column; squares += $column ^ 2 }
		END {
			own = sum / n
			errors = (own - mean) / sqrt((sd ^ 2 + (squares - n * own ^ 2) / (n - 1)) / 20)
			printf "%s: %.3f, expected %.3f, %+.1f standard errors\n", name, own, mean, errors
			exit !(n == 20 && errors ^ 2 < 9)
		}' || status=1
}

# both NAME MEAN SD MEAN SD SCENARIO: with equal and with sorted shards.
both() {
	train "$1" equal "$2" "$3" "$6"
	train "$1" sorted "$4" "$5" "$6"
}

attacked='protocol: exchange\nnetwork: {topology: {kind: ring, reach: 2}}\nattacks: [{kind: dissensus, nodes: [0, 5], epsilon: 3}]'
both full .959 .010 .960 .010 'protocol: exchange\naggregator: mean'
both ring .958 .010 .765 .012 'protocol: exchange\naggregator: mean\nnetwork: {topology: ring}'
both 'no links' .909 .012 .166 .010 'protocol: {kind: exchange, wait: 0}'
both 'attacked mean' .163 .031 .183 .027 "$attacked\naggregator: mean"
both 'attacked clipped-gossip' .948 .012 .397 .032 "$attacked\naggregator: {kind: clipped-gossip, tau: 1}"
both 'attacked trimmed-mean' .948 .012 .240 .029 "$attacked\naggregator: {kind: trimmed-mean, faulty: 1}"
negated='protocol: exchange\nnetwork: {topology: {kind: ring, reach: 2}}\nattacks: [{kind: sign-flip, nodes: [0, 5], about: model}]'
train 'negated mean' equal .460 .051 "$negated\naggregator: mean"
train 'negated trimmed-mean' equal .948 .011 "$negated\naggregator: {kind: trimmed-mean, faulty: 1}"
nodes=16
mean='protocol: exchange\naggregator: mean'
train 'ring of 16' sorted .494 .011 "$mean\nnetwork: {topology: ring}"
train time-varying sorted .935 .012 "$mean\nnetwork: {topology: time-varying}"
train 'directed time-varying' sorted .919 .023 "$mean\nnetwork: {topology: {kind: time-varying, directed: on}}"
exit $status
