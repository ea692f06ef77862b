#!/bin/sh
# Prints all names that the program $1 offers, a line for each thing that has names: keys, kinds with their parameters and
# choices, messages, KPIs, tables with their columns, and commands with their options. earlier/names is the output for the
# latest release.
for list in $("$1" list | sed -n 's/^\([a-z]*\) .*/\1/p') keys; do
	"$1" list --long "$list" | awk -v list="$list" '
	function add(word) { if (!((thing, word) in seen)) { seen[thing, word]; names = names " " word } }
	function end() { if (names != "") print thing names; names = "" }
	BEGIN { thing = list }
	/^[a-z_]+: / || /^  [a-z0-9-]+: / { end(); thing = list "/" substr($1, 1, length($1) - 1); add("is"); fields = 0; next }
	/^    messages and/ { fields = 1 } # of messages, which are no parameters
	fields { next }
	{ match($0, /^ */); indent = RLENGTH }
	indent >= 20 { # what may be written for the key before
		n = split($1, choices, "|")
		for (i = 1; i <= n && n > 1; i++) { sub(/[;,]$/, "", choices[i]); add(name "=" choices[i]) }
		next
	}
	/^ +[a-z][a-z0-9_.-]*  / { name = $1; add(name) }
	/short form: `replications: N`/ { add("replications") }
	END { end() }'
done
for protocol in $("$1" list protocols | sed -n '/external/d; s/^  \([a-z-]*\): .*/\1/p'); do
	echo "messages/$protocol" $("$1" trace textbook-pbft --set sweep=none --set protocol="$protocol" --kind '?' 2>&1 |
		sed -n 's/,//g; s/.*there are//p')
done
for command in $("$1" --help | sed -n 's/^  \([a-z]*\) .*/\1/p'); do
	echo "commands/$command is" $("$1" "$command" --help | grep '^  -' | grep -o '^  -[a-z]\>\|--[a-z-]*' | sort -u)
done
