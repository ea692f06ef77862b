#!/bin/sh
# Installs the manual pages synod(1), synod-scenario(5) and synod-results(5). All of their lists come from the program.
# $1: the folder of manuals in the prefix.
set -eu
synod=$MESON_BUILD_ROOT/synod
manuals=$MESON_INSTALL_DESTDIR_PREFIX/$1
new=$(mktemp -d)
trap 'rm -rf "$new"' EXIT
sh "$MESON_SOURCE_ROOT/tools/reference.sh" "$synod" "$new"

# Turns Markdown into a manual page.
page() { # NAME SECTION DESCRIPTION
	mkdir -p "$manuals/man$2"
	{
		printf '.TH %s %s "" "%s"\n.ad l\n.nh\n.SH NAME\n%s \\- %s\n' "$(echo "$1" | tr a-z A-Z)" "$2" "$("$synod" --version | cut -d ' ' -f 1,2)" "$1" "$3"
		awk '
		function roff(text) {
			gsub(/\\[*]/, "*", text); gsub(/\\</, "<", text)
			gsub(/\\/, "\\e", text); gsub(/-/, "\\-", text)
			if (!code) while (match(text, /`[^`]*`/))
				text = substr(text, 1, RSTART - 1) "\\fB" substr(text, RSTART + 1, RLENGTH - 2) "\\fR" substr(text, RSTART + RLENGTH)
			if (!code) gsub(/[|]/, "|\\:", text) # a line may end there
			return text ~ /^[.\047]/ ? "\\&" text : text
		}
		/^```/ { code = !code; print code ? ".PP\n.nf" : ".fi"; next }
		code { print roff($0); next }
		/^# / { title = toupper(substr($0, 3)); next }
		/^$/ { next }
		/^## / { print ".SH " roff(toupper(substr($0, 4))); title = ""; next }
		title != "" { print ".SH " roff(title); title = "" }
		/^### / { gsub(/`/, ""); print ".SS " roff(substr($0, 5)); next }
		/^- `/ {
			at = index($0, "`: ")
			print ".TP\n.B " roff(substr($0, 4, at - 4))
			$0 = substr($0, at + 3)
			if (match($0, /\. [*][^*].*[*]$/))
				$0 = substr($0, 1, RSTART) " Values: " substr($0, RSTART + 3, RLENGTH - 4) "."
			print roff($0)
			next
		}
		{ print ".PP\n" roff($0) }'
	} >"$manuals/man$2/$1.$2"
}

# The help of all commands.
commands() {
	for command in $("$synod" --help | sed -n 's/^  \([a-z]*\) .*/\1/p'); do
		"$synod" help "$command" | awk '
			NR == 1 { at = index($0, ": "); print "### " substr($0, 1, at - 1) "\n" substr($0, at + 2); next }
			sub(/^usage: /, "") { usage = 1 }
			/^$/ { usage = 0 }
			usage { sub(/^ +/, "") }
			/^options:/ || /^$/ && !example { next }
			/^example:/ { print "Example:\n```"; example = 1; next }
			/^further options:/ { print "```\nFurther options:"; example = 0; next }
			/^  -/ { at = match(substr($0, 3), /   *[^ ]/); print "- `" substr($0, 3, at - 1) "`: " substr($0, at + 1 + RLENGTH); next }
			{ print }'
	done
}

{
	cat <<END
## Synopsis
\`synod\` COMMAND [OPTION...] [ARGUMENT...]
## Description
synod runs consensus protocols message by message, on a simulated network with delays, crashes and attackers. A scenario describes the runs, and a result file has their numbers.
\`synod list scenarios\` shows the scenarios that come with synod, and \`synod new\` writes one for you to change.
## Commands
END
	commands
	cat <<END
## Exit status
0: done. 1: a run failed, or files differ. 2: a mistake in the command or the scenario. 3: an error of the environment.
## See also
synod-scenario(5), synod-results(5). The documents and examples of modules are in the folder share/doc/synod of the installation.
END
} | page synod 1 'simulator of consensus protocols'

{
	cat <<END
## Description
A scenario is a YAML file. \`sweep\` varies any key: \`protocol\`, \`network.latency.median\` or \`attacks.0.count\`. Values with a unit are written like 20 ms, 64 KiB or 100 /s.
\`synod check\` prints a scenario with all keys and defaults.
## Example
\`synod new\` writes this scenario:
\`\`\`
END
	cat "$MESON_SOURCE_ROOT/scenarios/new/scenario.yaml"
	echo '```'
	for list in keys protocols network workloads predictions attacks faults; do
		cat "$new/$list.md"
	done
	printf '## See also\nsynod(1), synod-results(5)\n'
} | page synod-scenario 5 'keys of a scenario for synod'

{
	cat <<END
## Description
\`synod run SCENARIO -o FILE.h5\` writes an HDF5 file with one object for each table. The attributes unit.COLUMN and help.COLUMN describe the columns, and undefined numbers are NaN. The table \`runs\` has one row for each run, with its verdict and all KPIs. The key \`record\` of the scenario adds most other tables.
\`synod show FILE.h5 --csv --table NAME\` prints a table.
END
	cat "$new/kpis.md" "$new/tables.md"
	printf '## See also\nsynod(1), synod-scenario(5)\n'
} | page synod-results 5 'KPIs and tables of result files of synod'
