#!/bin/sh
# flaws.sh SYNOD [NAME ...]: how many runs the search needs for each shipped flaw, whether the corrected script completes
# the finding, and whether it raises an alarm in a search of its own. SEEDS names other seeds than 1, 2 and 3, and
# CORRECTED_RUNS=0 leaves the last search out.
set -eu
synod=$1
shift
[ $# -gt 0 ] || set -- zyzzyva fab raft-members raft-old-term paxos-accept paxos-promise ibft fast-hotstuff \
	kudzu-unchecked kudzu-fast kudzu-stubborn numbered-parent \
	sailfish-few-votes sailfish-pathless sailfish-no-chain mahi-mahi-early-skip mahi-mahi-no-anchor mahi-mahi-one-certificate
found=$(mktemp -d)
trap 'rm -rf "$found"' EXIT

# search NAME CORRECTED RUNS SEED: prints the runs and the invariant of the first finding, or "nothing".
search() {
	rm -rf "${found:?}"/*
	"$synod" explore "lua/flaws/$1" --set "protocol.corrected=$2" --runs "$3" --seed "$4" --first -o "$found" 2>&1 | awk '
		/ broke in .* first in run / { sub(/:.*/, ""); found = $NF + 1 " " $1 }
		/^Nothing was found/ { found = "nothing" }
		END { print found == "" ? "undecided" : found }'
}

# correct INVARIANT: prints the verdict of the corrected script on this finding.
correct() {
	"$synod" run "$found/$1.yaml" --set protocol.corrected=on 2>&1 | grep -Eo 'completed|stalled|unsafe|limit|failed' | head -n 1
}

for name; do
	printf '%s:' "$name"
	for seed in ${SEEDS:-1 2 3}; do
		result=$(search "$name" off 30000 "$seed")
		case $result in
		*" "*) printf ' %s (%s; corrected: %s)' "${result% *}" "${result#* }" "$(correct "${result#* }")" ;;
		*) printf ' %s' "$result" ;;
		esac
	done
	[ "${CORRECTED_RUNS:-20000}" -eq 0 ] || printf '; search of the corrected script: %s' "$(search "$name" on "${CORRECTED_RUNS:-20000}" 1)"
	echo
done
