#!/bin/sh
# libraries.sh SYNOD MODULE FOLDER RUNS: measures the three libraries of examples/ beside the built-in Raft, and searches
# each with one thread. MODULE is the glue of libraft. FOLDER gets the programs and the findings
# (docs/topics/libraries.md). With `etcd` as RUNS, it only compares the built-in Raft with etcd under faults
# (docs/validation/deployed.md).
set -eu
synod=$1
module=$2
folder=$3
runs=$4

mkdir -p "$folder"
cp -R examples/libraft examples/etcd examples/pysyncobj "$folder"
export GO111MODULE=off GOPATH=/usr/share/gocode
go vet examples/etcd/glue.go
go build -o "$folder/etcd/etcd" examples/etcd/glue.go
python3 tools/etcd_faults.py "$synod" "$folder/etcd/etcd"
if [ "$runs" = etcd ]; then
	exit
fi
echo

cp "$module" "$folder/libraft/libraft.so"
cd "$folder"
module=$PWD/libraft/libraft.so

# measure NAME FOLDER PROTOCOL: a row of the table. The warm-up leaves out the first election.
measure() (
	cd "$2"
	cat >latency.yaml <<-END
		validators: 3
		protocol: $3
		network: {latency: 10 ms}
		workload: {kind: kv, clients: 3, reads: 0}
		warmup: 5 s
		stop: {items: 1500}
	END
	"$synod" run latency.yaml -q --module "$module" --allow-external --force -o latency.h5 >/dev/null
	"$synod" show latency.h5 --csv | awk -F, -v name="$1" '
		NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i; next }
		$column["verdict"] != "completed" { print name ": " $column["verdict"] > "/dev/stderr"; exit 1 }
		{ printf "| %s | %.0f | %.1f |\n", name, 1000 * $column["latency_mean_s"], $column["messages_per_item"] }'
)

echo '| protocol | latency (ms) | messages per request |'
echo '|---|---|---|'
measure 'built-in Raft' . '{kind: raft, heartbeat: 100 ms}'
measure libraft libraft libraft
measure 'built-in Raft with forwarding' . '{kind: raft, heartbeat: 100 ms, forward: on}'
measure etcd etcd '{kind: external, command: ./etcd, folder: private}'
measure PySyncObj pysyncobj "$(sed -n 's/^protocol: //p' pysyncobj/scenario.yaml)"

for library in libraft etcd pysyncobj; do
	printf '\n== %s\n' "$library"
	status=0
	(cd "$library" && rm -rf found &&
		"$synod" explore scenario.yaml -q -j 1 --runs "$runs" --module "$module" --allow-external -o found) || status=$?
	if [ "$status" -gt 1 ]; then # 1 means findings, which are the purpose
		exit "$status"
	fi
done
printf '\nThe findings are in %s/*/found/.\n' "$folder"
