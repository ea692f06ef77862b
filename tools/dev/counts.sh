# Counts instructions and bytes, for the groups of ./dev.
# shellcheck shell=sh

# The instructions that each scenario of scenarios/bench/ and some whole commands take, by callgrind: the same from run to run, and
# nearly so from machine to machine with the same compiler.
instructions() {
	for scenario in scenarios/bench/*.yaml; do
		instructions_of "$(basename "$scenario" .yaml)" "$1" run "$scenario" -q -j 1
	done
	# Whole commands on plain scenarios also show what happens before and after the runs.
	scratch=$(mktemp -d)
	for scenario in tests/reference/commands/*.yaml; do
		instructions_of "run-$(basename "$scenario" .yaml)" "$1" run "$scenario" -q -j 1
	done
	instructions_of check-sweep "$1" check tests/reference/commands/sweep.yaml
	instructions_of store-sweep "$1" run tests/reference/commands/sweep.yaml -q -j 1 -o "$scratch/r.h5"
	instructions_of show-sweep "$1" show "$scratch/r.h5" --summary
	instructions_of stats-sweep "$1" stats "$scratch/r.h5" --kpi latency_mean_s
	instructions_of plot-sweep "$1" plot "$scratch/r.h5" -o "$scratch/r.svg"
	rm -r "$scratch"
}

# instructions_of NAME COMMAND...
instructions_of() {
	name=$1
	shift
	valgrind --tool=callgrind --callgrind-out-file=/dev/null "$@" 2>&1 >/dev/null |
		sed -n "s/.*Collected : \([0-9]*\)/$name,\1/p" | tail -n 1
}

# The memory that runs hold at their end, as the program counts it: the same everywhere.
held_bytes() {
	"$1" bench memory --json |
		sed -n 's/.*"case": "\([^"]*\)", "counted_bytes": \([0-9.e+]*\),.*/\1,\2/p' | awk -F, '{ printf("%s,%d\n", $1, $2) }'
}

# Compares standard input with tests/reference/$1.csv, or with the file $3, and fails where a number has risen by more
# than $2 percent.
compare() {
	awk -F, -v what="$1" -v limit="$2" '
		NR == FNR { kept[$1] = $2; n_kept++; next }
		!($1 in kept) { print $1 " is not in tests/reference/" what ".csv"; bad++; next }
		{
			n_seen++
			rise = 100 * ($2 / kept[$1] - 1)
			risen = (rise > limit)
			bad += risen
			printf("%-20s %12d %s, kept %12d: %+.2f %%%s\n", $1, $2, what, kept[$1], rise,
				risen ? "  RISEN" : "")
		}
		END {
			if (n_seen != n_kept)
				print "of " n_kept " kept " n_seen + 0 " were measured"
			exit (bad != 0 || n_seen != n_kept)
		}' "${3:-tests/reference/$1.csv}" -
}
