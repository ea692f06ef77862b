#!/bin/sh
# The demo: runs the study of what consensus buys with the program $1. It prints the study's claims with their
# numbers, and writes the figure and a report into the folder $2.
set -eu
synod=$1
folder=$2
source=$(dirname "$0")/..

# Some runs are meant to be unsafe, so the messages about them are shown only if the command fails.
mkdir -p "$folder"
if ! "$synod" run "$source/scenarios/consensus-demo.yaml" \
	--force --no-table -o "$folder/consensus.h5" >"$folder/run.txt" 2>&1; then
	cat "$folder/run.txt" >&2
	exit 1
fi
"$synod" plot "$folder/consensus.h5" -o "$folder/consensus.png" >/dev/null
"$synod" show "$folder/consensus.h5" --csv >"$folder/consensus.csv"
echo "Ten validators decide the weights of parcels in kg, alone (none) or after Raft or PBFT."
echo "Attackers lie about their predictions, and a learned scorer may reject those that look false."
"$synod" show "$folder/consensus.h5" --claims | grep -v '^    tested: ' # the report has these lines
"$synod" trace "$source/scenarios/trace-view-change.yaml" -o "$folder/run.html" >/dev/null
"$synod" report "$folder/consensus.h5" -o "$folder/report.html" \
	--link 'Play a run: four validators of PBFT replace their leader=run.html' >/dev/null
echo "The figure, with intervals: $folder/consensus.png"
echo "The report, with a run to play: $folder/report.html"
