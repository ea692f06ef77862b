#!/bin/sh
# Prints the gallery of the reference, with one example of each kind of figure.
#
#   sh tools/gallery.sh SYNOD              from the top folder
#   sh tools/gallery.sh SYNOD RESULTS      also draws the figures; result files that RESULTS has are not computed again
#
# RESULTS/gallery gets each figure as PNG.
# shellcheck disable=SC2016 # backquotes are Markdown
set -eu
synod=$1 results=${2:-}
kinds=$("$synod" plot --list)

# Runs the scenario of the current example, and draws its figure with these options.
draw_anew() {
	path=$scenario
	if [ "${scenario%.yaml}" != "$scenario" ]; then
		path=$results/$scenario
		for listing in "$scenario" "${scenario%.yaml}.csv"; do
			sed -n "/^...[a-z]* $listing/,/^...\$/p" docs/topics/studies.md docs/guide/readings.md | sed '1d;$d' >"$results/$listing"
		done
	fi
	if [ ! -f "$results/$of.h5" ]; then
		eval "\"$synod\" run \"$path\" -q $run -o \"$results/$of.h5\"" >/dev/null
	fi
	"$synod" plot "$results/$of.h5" --kind "$kind" "$@" -o "$results/gallery" >/dev/null
	mv "$results/gallery"/*.svg "docs/figures/$file.svg"
}

# draw KIND SCENARIO FILE [OPTION...]: docs/figures/FILE.svg. --set=... first: for `synod run`.
# A SCENARIO that ends in .yaml is a listing of docs/topics/studies.md or docs/guide/readings.md, as is its table.
draw() {
	kind=$1 scenario=$2 file=$3
	shift 3
	run=
	while [ $# -gt 0 ] && [ "${1#--set=}" != "$1" ]; do
		run="$run --set '${1#--set=}'"
		shift
	done
	of=$(basename "$scenario" .yaml)${run:+-$kind}
	[ -z "$results" ] || draw_anew "$@"
	summary=$(printf '%s\n' "$kinds" | sed -n "s/^  $kind  *\([^ ].*\)/\1/p")
	printf '\n## %s\n\n%s\n\n' "$kind" "$(printf %s "$summary" | sed 's/^./\U&/')."
	printf '```sh\nsynod run %s%s -o %s.h5\nsynod plot %s.h5 --kind %s%s -o %s.svg\n```\n\n![%s](../figures/%s.svg)\n' \
		"$scenario" "$run" "$of" "$of" "$kind" "${*:+ $*}" "$(basename "$file")" "$kind" "$file"
}

printf '# Gallery\n\nOne example of each kind of [figure](../topics/figures.md). `./dev figures` draws them again. The scenarios with `.yaml` are in [the page on the highest load](../topics/studies.md) and in [`readings`](../guide/readings.md).\n'
draw panels consensus-demo consensus
draw line byzantine-limit byzantine-limit --by attacks.0 --x attacks.0.fraction
draw scaling scale-protocols gallery/scaling --kpi messages_per_instance --x validators
draw heat robust-training robust-training --kpi accuracy --x workload.shards --by attacks.0.count
draw box crash gallery/box
draw violin crash gallery/violin
draw cost compare-protocols cost
draw pareto questions/02-saturation gallery/pareto --set='zip={}' --set='claims=[]' \
	--set='sweep={protocol.batch: [8, 16, 32], workload.arrivals.rate: {from: 1000 /s, to: 6000 /s, step: 1000 /s}}' --log y
draw latency-cdf compare-protocols gallery/latency-cdf
draw path crash gallery/path --set='record=[path]'
draw series crash crash-series
draw errors crash gallery/errors --set='faults=[]' \
	--set='attacks=[{kind: targeted, count: 5, from: 10 s, until: 20 s}]'
draw availability crash gallery/availability --set='network.latency=20 ms'
draw survival crash gallery/survival
draw accuracy compare-protocols accuracy
draw severity byzantine-limit gallery/severity --where protocol=pbft
draw roc subtle-attacks subtle-attacks-roc --by scorer --where attacks.0.epsilon=0.02 --where aggregator=median
draw limit load.yaml gallery/limit
draw influence keys.yaml gallery/influence --kpi latency_mean_s
draw scatter keys.yaml gallery/scatter --kpi latency_mean_s
draw lorenz rewards gallery/lorenz --set='sweep={attacks.0.count: [0, 2, 4]}' --set=rewards=hybrid --set=stop.items=100
draw reputation jobs gallery/reputation --where attacks.0.from=0
draw rounds backdoor gallery/rounds
draw strategies selfish-validators gallery/strategies
draw readings crash gallery/readings --set='record=[readings]' --set='stop={time: 30 s}' \
	--set='workload={kind: readings, data: {kind: walk, every: 250 ms, sd: 1, noise: 0.3}, unit: USD}' \
	--set='attacks=[{kind: targeted, nodes: [7, 8, 9], offset: 3, from: 20 s, until: 25 s}]'
draw confusion soft-voting gallery/confusion --where attacks.0.count=3
draw sources sensors.yaml gallery/sources --set='record=[readings]'
draw seats new/members gallery/seats --set='attacks.0.nodes=[1, 2, 5]'
draw stakes new/members gallery/stakes --set='membership={kind: staking, every: 10, order: keep, reward: 0, floor: 0.2}'
