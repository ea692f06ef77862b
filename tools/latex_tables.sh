#!/bin/sh
# usage: latex_tables.sh SYNOD FOLDER [SCENARIO ...]
# Compiles the tables of `synod run --latex` with pdfLaTeX, on a page with one column and on a page with two. Fails if a
# table does not compile, or exceeds the page. FOLDER then has the pages in onecolumn.pdf and twocolumn.pdf.
set -eu
synod=$(realpath "$1")
folder=$2
mkdir -p "$folder"
shift 2
[ $# != 0 ] || set -- textbook-pbft three-attacks crash sensors wan-regions byzantine-limit-safety 02-saturation \
	02-throughput 04-liars 08-partitions 19-worst-aggregator selfish-mining "$folder/awkward.yaml" "$folder/long.yaml" \
	"$folder/search.yaml" "$folder/sample.yaml"

scenario() {
	{ echo 'protocol: pbft
workload: ledger
stop: {items: 20}
network: {latency: {kind: exponential, mean: 10 ms}}' && cat; } >"$folder/$1.yaml"
}

scenario awkward <<'END'
title: '50 % of $5 & #1_a^b ~ {x} \input{x} <a|b> "α ≤ 2" -- [café, 猫]'
sweep:
  zip:
    case: ['[a] \relax', '*b_c & 5 %', 'a long name, which needs more than one line in its cell']
    validators: [4, 7, 10]
END
echo 'sweep: {validators: [4, 5, 6], network.latency.mean: {from: 1 ms, to: 30 ms, step: 1 ms}}' | scenario long
scenario search <<'END'
sweep: {validators: [4, 7], network.latency.mean: {from: 1 ms, to: 100 ms}}
search: {largest: network.latency.mean, while: latency_mean_s < 100 ms}
END
scenario sample <<'END'
validators: 4
sweep: {network.latency.mean: {from: 1 ms, to: 100 ms}, network.loss: {from: 0, to: 0.01}}
sample: {kind: sobol, points: 16}
END

for name in "$@"; do
	if ! "$synod" run "$name" -q --set replications=3 --latex 2>"$folder/notes.txt"; then
		cat "$folder/notes.txt" >&2
		exit 1
	fi
	printf '\\clearpage\n'
done >"$folder/tables.tex"
cd "$folder"
for columns in onecolumn twocolumn; do
	printf '\\documentclass[%s]{article}\\usepackage{booktabs,graphicx}\\begin{document}\\input{tables}\\end{document}\n' \
		$columns >$columns.tex
	pdflatex -interaction=nonstopmode $columns.tex >/dev/null || echo "! pdflatex has failed" >>$columns.log
	if grep -A 2 -E '^!|^Overfull|too large' $columns.log; then
		exit 1
	fi
done
echo "The tables of $# scenarios compile, and fit both pages: see $PWD/onecolumn.pdf"
