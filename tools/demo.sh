#!/bin/sh
# The demo: runs two shipped scenarios with the program $1, prints their results, and writes a report into the folder $2.
set -eu
synod=$1
folder=$2
source=$(dirname "$0")/..

# simulate SCENARIO NAME: writes NAME.h5, and the figures into the folder NAME.
simulate() {
	"$synod" run "$source/scenarios/$1.yaml" --force --no-table -o "$folder/$2.h5" >/dev/null
	"$synod" plot "$folder/$2.h5" -o "$folder/$2" >/dev/null
	"$synod" show "$folder/$2.h5" --csv >"$folder/$2.csv"
}

simulate compare-protocols compare
awk -v part=attack -f "$source/tools/demo.awk" "$folder/compare.csv"
simulate crash crash
awk -v part=crash -f "$source/tools/demo.awk" "$folder/crash.csv"
"$synod" trace "$source/scenarios/trace-view-change.yaml" -o "$folder/run.html" >/dev/null
"$synod" report "$folder/compare.h5" "$folder/crash.h5" --title 'The demo of synod' -o "$folder/report.html" \
	--link 'Play a run: four validators of PBFT replace their leader=run.html' >/dev/null
echo "The report has the figures, the intervals and a run to play:"
echo "  $folder/report.html"
