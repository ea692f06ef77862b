#!/bin/sh
# Writes docs/reference/ from what `synod list` prints, so that nothing is described twice.
#
#   sh tools/reference.sh SYNOD            after a change of a parameter, key, KPI or table
#   sh tools/reference.sh SYNOD --check    changes nothing; fails, and names the pages, if one is out of date
#   sh tools/reference.sh SYNOD FOLDER     writes the pages there, for the manual pages
set -eu
synod=$(realpath "$1")
to=${2:-reference}
cd "$(dirname "$0")/../docs"
new=$(mktemp -d)
trap 'rm -rf "$new"' EXIT

# A name with its help becomes an item, the line below it (what may be written there) the item's end.
as_markdown() { # LIST...
	awk '
	function end_item() { if (item != "") print item; item = "" }
	{ gsub(/[*<]/, "\\\\&") }
	/^   +/ && match($0, /^ +/) && RLENGTH > 20 { sub(/^ +/, ""); item = item ". *" $0 "*"; next }
	{ end_item() }
	/^$/ { print; next }
	/^  [a-z0-9-]+: / { name = $1; sub(/:$/, "", name); sub(/^ *[^ ]+ /, ""); print "### `" name "`\n\n" toupper(substr($0, 1, 1)) substr($0, 2) ".\n"; next }
	/^    (knows and can|with sealed reports|only where|source:)/ { sub(/^ +/, ""); print toupper(substr($0, 1, 1)) substr($0, 2) ".\n"; next }
	/^ +[a-z_.0-9-]+  +/ { name = $1; sub(/^ *[^ ]+ +/, ""); item = "- `" name "`: " $0; next }
	/^[a-z_]+: .*/ { name = $1; sub(/:$/, "", name); sub(/^[^ ]+ /, ""); print "### `" name "`\n\n" toupper(substr($0, 1, 1)) substr($0, 2) ".\n"; next }
	/^  |^and / { sub(/^ +/, ""); print "\n" toupper(substr($0, 1, 1)) substr($0, 2) ".\n"; next }
	several || / on / { print "## " toupper(substr($0, 1, 1)) substr($0, 2) "\n" }
	END { end_item() }' several=$(($# > 1))
}

# page NAME TITLE LIST...: one page with these lists.
page() {
	name=$1 title=$2
	shift 2
	{
		printf '# %s\n\n' "$title"
		"$synod" list --long "$@" | as_markdown "$@"
	} | cat -s >"$new/$name.md"
	printf -- '- [%s](%s.md)\n' "$title" "$name" >>"$new/README.md"
}

printf '# Reference\n\nEverything that a scenario can say and a result file can hold. `synod list NAME` prints each entry. `./dev reference` writes these pages.\n\n' >"$new/README.md"
page keys 'Keys of a scenario' keys
page protocols 'Protocols' protocols
page network 'Networks' latencies delays topologies gossip distributions machines
page workloads 'Applications' workloads arrivals parcels rewards datasets
page predictions 'Predictors, scorers and aggregators' predictors members shardings drifts spreads scorers aggregators monitors
page attacks 'Attacks' attacks
page faults 'Faults' faults
page kpis 'KPIs' kpis
page tables 'Tables of a result file' tables

if [ "$to" = --check ]; then
	diff -rq "$new" reference >&2 || {
		echo 'reference: ./dev reference writes these pages' >&2
		exit 1
	}
else
	mkdir -p "$to"
	rm -f "$to"/*.md
	cp "$new"/*.md "$to"
fi
