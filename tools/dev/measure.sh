# ./dev measure NAME measures the speed of synod, or the strength of its tests and answers.
#
#   bench [--check [--limit P]]  measures speed; --check: fails where instructions or bytes have risen by more
#       than P percent (3) over those kept in tests/reference/
#   speed [PATTERN] [--synod PROGRAM] [--limit SECONDS]  times every predictor, scorer, aggregator and attack, further
#       features and the Python package; if PYTHON names a Python with NumPy 2, it also times their rivals
#   performance [SECTION ...]  measures the other figures of docs/validation/performance.md
#   growth [NAME ...]  names applications and protocols whose time grows too fast
#   mutants [PATH ...]  plants 100 small random faults in C files, and names those that no test notices; see --help
#   planted [PROTOCOL [BUG]]  tells which planted bugs a search of 30,000 schedules finds, with three seeds;
#       `planted variants [SEEDS [BUG ...]]` searches unsafe changes to copies of PBFT and Raft, with seeds such as 1,2
#   flaws [NAME ...]  the same for the flawed scripts in scenarios/lua/flaws/; also searches the corrected scripts
#   referee [05 ...]  tests the questions and the README's studies with `--assumptions`; fails on a finding that is not listed

# shellcheck shell=sh disable=SC2154 # ./dev sets the lists of packages, and defines the other functions

# shellcheck source=/dev/null
. tools/dev/counts.sh

bench() {
	build
	if [ "${1:-}" != --check ]; then
		./build/synod bench "$@"
		return
	fi
	limit=3
	if [ "${2:-}" = --limit ]; then
		limit=${3:-}
	fi
	if ! expr "$limit" : '[0-9][0-9.]*$' >/dev/null; then
		say "--limit needs a number of percent, such as 1"
		exit 2
	fi
	need valgrind
	status=0
	instructions build/synod | compare instructions "$limit" || status=1
	held_bytes build/synod | compare bytes "$limit" || status=1
	return $status
}

# Measures how time and memory grow with whatever can be more.
growth() {
	build
	[ $# = 0 ] || exec python3 tests/growth.py build/synod "$@"
	need valgrind
	run_tests build cli/growth # counts the instructions of long inputs
	counts
	python3 tests/growth.py build/synod
}

case $1 in
bench)
	shift
	bench "$@"
	;;
speed)
	shift
	build
	compile build tools/speed/time_plugin
	[ -n "${PYTHON:-}" ] || need_listed "$packages_python"
	exec env PYTHONPATH="${PYTHONPATH:-$PWD/python}" "${PYTHON:-/usr/bin/python3}" tools/speed/speed.py "$@"
	;;
performance)
	shift
	build
	exec python3 -B -u tools/performance.py "$@"
	;;
growth)
	shift
	growth "$@"
	;;
mutants)
	shift
	build
	python3 tools/mutants.py "$@"
	;;
planted)
	build
	if [ "${2:-}" = variants ]; then
		shift 2
		exec env SYNOD="$PWD/build/synod" tests/soak/unsafe.py "$@"
	fi
	compile build tests/soak/test_planted
	build/tests/soak/test_planted "${2:-all}" "${3:-all}" 30000 2>&1 | grep ' in .*: '
	;;
flaws)
	build
	shift
	exec sh tests/soak/flaws.sh build/synod "$@"
	;;
referee)
	build
	shift
	exec python3 tools/referee.py build/synod "$@"
	;;
esac
