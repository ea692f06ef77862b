#!/bin/sh
# usage: latex_tables.sh SYNOD FOLDER [SCENARIO ...]
# Compiles the tables of `synod run --latex`, and some tables with awkward names, in one document with a list of tables.
# Fails if a table does not compile, exceeds a page of one or two columns, has letters below 7 pt, shares its label, or
# alters a name. FOLDER then has the pages in onecolumn.pdf and twocolumn.pdf, and with Cyrillic fonts in cyrillic.pdf.
set -eu
synod=$(realpath "$1")
folder=$2
mkdir -p "$folder"
shift 2
[ $# != 0 ] || set -- textbook-pbft three-attacks crash sensors wan-regions byzantine-limit-safety 02-saturation \
	04-liars 19-worst-aggregator selfish-mining "$folder/awkward.yaml" "$folder/long.yaml" \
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
folder=.

scenario names <<'END'
title: Задержка
zip: {case: ["PBFT [3]", "PBFT 3", " [x] y", "[7]", none], validators: [4, 5, 6, 7, 8]}
END
echo '{validators: 3, protocol: raft, workload: requests, stop: {items: 5},
  sweep: {protocol.election_timeout: [[200 ms, 400 ms], [300 ms, 600 ms]]}}' >ranges.yaml
printf 'latency_mean_s = time to commit\nPBFT 3 = Castro & Liskov\n' >names.txt
echo 'sweep: {validators: [4, 7, 10]}' | scenario sizes
scenario wide <<'END'
validators: 4
sweep: {protocol: [raft, pbft, hotstuff], network.latency.mean: {from: 1 ms, to: 12 ms, step: 1 ms}}
END
scenario keys <<'END'
validators: 4
sweep:
  zip:
    case: [WIDE_CAPITALS_WITHOUT_A_BLANK_MAKE_A_WIDE_COLUMN, another]
    protocol: [chained-hotstuff, tendermint]
  network.latency.mean: [1 ms, 2 ms]
  network.bandwidth: [1 Gbit/s, 10 Gbit/s]
  network.loss: [0, 0.00001]
END
kpis=latency_mean_s,latency_p99_s,throughput_per_s,messages_per_item
trap 'cat notes.txt >&2' EXIT
{
	"$synod" run names.yaml -q --set replications=3 --latex -o names.h5 --force
	"$synod" run names.yaml -q --set replications=3 --latex --kpi latency_mean_s --names names.txt
	"$synod" run awkward.yaml -q --set replications=3 --latex --kpi latency_mean_s,messages_per_item --across case
	"$synod" run names.yaml -q --set replications=3 --set 'sweep={protocol: [raft, pbft]}' --latex --across case \
		--set 'faults=[{kind: crash, nodes: [2, 3], from: 100 ms}]'
	"$synod" run ranges.yaml -q --set replications=3 --latex --kpi latency_mean_s
	printf '\\clearpage\n'
	"$synod" run wide.yaml -q --set replications=3 --latex -o wide.h5 --force --across protocol --kpi "$kpis"
	"$synod" show wide.h5 --latex --across network.latency.mean --kpi "$kpis"
	"$synod" show wide.h5 --latex --kpi "$kpis,bytes_per_item,latency_max_s,latency_p50_s"
	"$synod" run keys.yaml -q --set replications=3 --latex --kpi "$kpis"
	printf '\\clearpage\n'
} >names.tex 2>notes.txt
{
	"$synod" stats names.h5 --kpi latency_mean_s --against 'PBFT 3' --latex
	"$synod" run sizes.yaml -q --set replications=3 -o sizes.h5 --force >&2
	"$synod" stats sizes.h5 --kpi messages_per_instance --fit power --latex
	"$synod" stats wide.h5 --kpi latency_mean_s --by protocol --where network.latency.mean=1ms --full --latex
	"$synod" run awkward.yaml -q --set replications=3 -o awkward.h5 --force >&2
	"$synod" stats awkward.h5 --kpi throughput_per_s --latex
	"$synod" run search.yaml -q --set replications=3 -o search.h5 --force >&2
	"$synod" stats search.h5 --latex
} >stats.tex 2>notes.txt
trap - EXIT

# usage: compile NAME OPTION PREAMBLE TABLES. Only the second pass reads the labels and the list of tables.
compile() {
	printf '\\documentclass[letterpaper,%s]{article}%s\\usepackage{booktabs,graphicx}\n' "$2" "$3" >"$1.tex"
	printf '\\begin{document}{\\sloppy\\listoftables}%s\\end{document}\n' "$4" >>"$1.tex"
	rm -f "$1.aux" "$1.lot"
	for pass in first second; do
		pdflatex -interaction=nonstopmode "$1.tex" >/dev/null 2>&1 || echo "! the $pass pass has failed" >>"$1.log"
		if grep -a -A 2 -E '^!|^Overfull|too large|multiply.defined' "$1.log"; then
			exit 1
		fi
	done
}
compile onecolumn onecolumn '' '\input{tables}\input{names}'
compile twocolumn twocolumn '' '\input{tables}\input{names}'
compile bare twocolumn '' '\input{stats}'
compile cyrillic onecolumn '\usepackage[T2A]{fontenc}' '\input{names}'

# pdftohtml rounds the sizes, so it reads a page that is 100 times as large, in TeX's points. The fonts for 5 and 6 pt
# are left out, since only exponents and marks of notes have them.
for page in onecolumn twocolumn bare; do
	pdftocairo -pdf -expand -paperw 61200 -paperh 79200 "$page.pdf" large.pdf
	least=$(pdftohtml -xml -stdout -i -fontfullname -zoom 1.00375 large.pdf |
		sed -n '/family="[^"]*[A-Z][56]"/d; s/.*<fontspec.* size="\([0-9]*\).*/\1/p' | sort -n | head -n 1)
	echo "The smallest letters of $page.pdf have $((least / 100)).$((least / 10 % 10)) pt, and need 7 pt"
	[ "$least" -ge 700 ]
done

shows() {
	if [ "$(pdftotext -layout "$1.pdf" - | grep -c -F -e "$3")" -lt "$2" ]; then
		echo "$PWD/$1.pdf should show \`$3\` in at least $2 lines" >&2
		exit 1
	fi
}
shows cyrillic 4 Задержка
for name in 'PBFT [3]' '[x] y' '[7]'; do
	shows onecolumn 3 "$name"
done
for text in 'Castro & Liskov' 'commit (ms)' '[200 ms, 400 ms]'; do
	shows onecolumn 1 "$text"
done
shows bare 1 'mean latency (s)'
shows bare 1 'no power law'
echo "The tables of $# scenarios compile, fit both pages and show their names: see $PWD/onecolumn.pdf"
