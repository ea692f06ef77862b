#!/bin/sh
# checks.sh SYNOD [PATTERN]: removes each check of checks.txt from its script, and prints the runs that the search needs to notice
# it. PATTERN selects lines of that file. RUNS and SEED replace 10000 and 1. checks.md has the results.
set -eu
synod=$1
here=$(dirname "$0")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

grep -v '^#' "$here/checks.txt" | grep -E "${2:-.}" | while IFS='|' read -r script name old new; do
	awk -v old="$old" -v new="$new" '
		(at = index($0, old)) { $0 = substr($0, 1, at - 1) new substr($0, at + length(old)); n++ }
		{ print }
		END { if (n != 1) { print FILENAME " must contain this text once: " old >"/dev/stderr"; exit 1 } }
	' "$here/../../scenarios/lua/$script.lua" >"$folder/lax.lua"
	validators=4 progress=on
	case $script in
	minimmit | votor) validators=6 ;;
	byzantine) progress=off ;;
	esac
	cat >"$folder/lax.yaml" <<-END
		validators: $validators
		protocol: lax.lua
		promises: {progress: $progress}
		network: {latency: 10 ms}
		workload: {kind: requests, clients: 2}
		stop: {items: 8}
	END
	printf '%s, %s: ' "$script" "$name"
	"$synod" explore "$folder/lax.yaml" --runs "${RUNS:-10000}" --seed "${SEED:-1}" --first 2>&1 | awk '
		/ broke in .* first in run / { sub(/:.*/, ""); found = $NF + 1 " (" $1 ")" }
		/cannot be searched/ { found = "it fails without any fault" }
		/^Nothing was found/ { found = "nothing" }
		END { print found == "" ? "undecided" : found }'
done
