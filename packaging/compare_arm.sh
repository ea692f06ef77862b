#!/bin/sh
# Runs the two archives of `./dev dist`, one of them under qemu, and compares their bytes. `./dev arm` calls it.
#
#   compare_arm.sh [SECONDS]
#
# A scenario that takes more than SECONDS without qemu (0.4) is compared by its last shard of about that length.
# shellcheck disable=SC2046,SC2086,SC2317 # emulators and options have several words, and `check` calls the functions
set -eu
. packaging/common.sh

seconds=${1:-0.4}
source=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for processor in x86_64 aarch64; do
	mkdir $processor
	tar -xzf "$dist/synod-$version-linux-$processor.tar.gz" --strip-components=1 -C $processor
done

# on PROCESSOR ARGUMENT...: that processor's synod, in that processor's folder.
on() (
	cd "$1"
	start=$(emulator "$1")
	shift
	$start bin/synod "$@"
)

on_both() {
	for processor in x86_64 aarch64; do
		on $processor "$@" >$processor/said.txt || return
	done
}

same_file() {
	file=$1.h5
	shift
	on_both run "$@" -q -j 1 -o "$file" && cmp "x86_64/$file" "aarch64/$file"
}

same_text() {
	on_both "$@" && test -s x86_64/said.txt && sed -i '/^searched /s/ in .* per second//' ./*/said.txt && diff ./*/said.txt
}

verify_each_other() {
	says "$1.h5: reproduced" on x86_64 verify "../aarch64/$1.h5" && says "$1.h5: reproduced" on aarch64 verify "../x86_64/$1.h5"
}

# The program cannot start another one for ARM under qemu, so this starts the gnuplot of each archive.
same_figure() {
	on x86_64 plot crash.h5 --kind box --kpi mae --format svg -o ../figure || return
	for processor in x86_64 aarch64; do
		(cd figure && $(emulator $processor) ../$processor/lib/synod/gnuplot-program box*.gp && mv box*.svg ../$processor/box.svg) || return
	done
	cmp ./*/box.svg
}

for scenario in x86_64/share/synod/scenarios/*.yaml; do
	name=$(basename "$scenario" .yaml)
	replications=$(on x86_64 check "$name" | sed -n 's/^replications: //p')
	n_runs=$(($(grep -c ',0,' "$source/tests/reference/$name.csv") * replications))
	n=$(awk -F, -v name="$name.yaml" -v times="$replications" -v most="$seconds" -v n_runs=$n_runs \
		'$1 == name { n = int($2 * times / most) + 1; print n < n_runs ? n : n_runs }' x86_64/share/synod/scenarios/seconds.csv)
	shard=
	[ "${n:-1}" = 1 ] || shard="--shard $((n - 1))/$n"
	check "$name $shard" same_file "$name" "$name" $shard
done

# These use more of GSL, XGBoost and Lua than a shard may reach.
small="crash --set replications=1 --set stop.items=30 --set faults=[] --set predictor.train=200"
check "all predictors" same_file predictors $small --set 'sweep={predictor.kind: [linear, ridge, trees, forest, mlp, gp]}'
check "a protocol in Lua, compressed" same_file lua textbook-pbft --set protocol=simplex --set compress=on

# Floats use fused multiply-add. The sizes fill no whole vectors.
cat >single.yaml <<'END'
protocol: central
validators: 9
workload: {kind: fltrain, precision: single, model: mlp, hidden: 53, data: synthetic, features: 37, rows: 500, rounds: 6, rate: 0.05}
sweep: {aggregator: [mean, median, {kind: trimmed-mean, before: nnm, faulty: 1}]}
END
for attack in alie min-max sign-flip; do
	check "floats on a server, with $attack" same_file $attack ../single.yaml --set "attacks=[{kind: $attack, count: 2}]"
done
check "floats of sampled clients" same_file cohort ../single.yaml --set workload.population=30 --set workload.cohort=7
check "floats in an exchange" same_file ring ../single.yaml --set protocol=exchange --set network.topology=ring \
	--set workload.optimiser=adam

cat >limit.yaml <<'END'
protocol: pbft
validators: 4
network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}
workload: {kind: requests, arrivals: {kind: poisson, rate: 10 /s}}
stop: {items: 40}
replications: 3
sweep: {network.latency.mean: {from: 5 ms, to: 100 ms}}
search: {largest: network.latency.mean, while: latency_mean_s < 0.2 s}
END
check "a search for a limit" same_file limit ../limit.yaml
check "a search for violations" same_text explore textbook-pbft --runs 20 -j 1 -q

# Each program reads these results of the other's.
whole() {
	on x86_64 run "$1" -q --force -o "$1.h5" >/dev/null
	cp "x86_64/$1.h5" aarch64
}
for name in predictors sensors textbook-pbft limit; do
	check "each verifies the other's $name.h5" verify_each_other $name
done
for name in crash certificates byzantine-limit-safety; do
	whole $name
done
for question in "crash.h5 --kpi latency_mean_s" "crash.h5 --kpi mae --unpaired" "crash.h5 --kpi latency_p99_s --bootstrap" \
	"crash.h5 --kpi recovery_s --survival" "certificates.h5 --kpi commit_mean_s --by protocol" \
	"certificates.h5 --kpi commit_mean_s --by network.latency.value --fit power" \
	"byzantine-limit-safety.h5 --kpi unsafe --by protocol" limit.h5; do
	check "stats $question --json" same_text stats $question --json
done

# Few means depend on the precision of `long double`, so this compares those of many pairs of groups.
on x86_64 run ../limit.yaml -q -o many.h5 --set search=null --set stop.items=2 --set replications=20 \
	--set "sweep={network.latency.mean: [$(seq -s ', ' -f '%g ms' 10 49)]}" >/dev/null
cp x86_64/many.h5 aarch64
check "stats of 40 groups" same_text stats many.h5 --kpi latency_mean_s --json

sed '/^sweep\|^search/d' limit.yaml >fit.yaml
printf 'validators,latency (ms)\n4,70\n7,80\n10,95\n' >rows.csv
on x86_64 trace ../fit.yaml -o ../log.csv >/dev/null
check "calibrate from a log" same_text calibrate ../log.csv
check "calibrate --fit" same_text calibrate ../fit.yaml --to ../rows.csv --fit network.latency.mean,node.receive \
	--set stop.items=5 --figure none -q -j 1 --json
check "a figure" same_figure
counts
