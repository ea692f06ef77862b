# ./dev measure NAME measures the speed of synod, or the strength of its tests and answers.
#
#   bench [--check [--limit P]]  measures speed; --check: fails where instructions or bytes have risen by more
#       than P percent (3) over those kept in tests/reference/
#   performance [SECTION ...]  measures the figures of docs/validation/performance.md; PYTHON names another Python
#   growth [NAME ...]  names applications and protocols whose time grows too fast
#   costs [--seconds] [PATTERN]  names the attacks and rules that make a large training five times slower
#   tables   measures the scenario that `synod new --data` writes beside pandas, with many rows and many sources
#   python [CHECKOUT]  measures the Python package beside NumPy, scikit-learn and another version's checkout
#   training PYTHON [CASE ...]  measures large trainings beside NumPy 2 with OpenBLAS, which this Python must have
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
performance)
	shift
	build
	need python3-scipy
	exec "${PYTHON:-/usr/bin/python3}" -B -u tools/performance.py "$@"
	;;
growth)
	shift
	growth "$@"
	;;
costs)
	need valgrind
	build
	shift
	exec python3 tools/training_costs.py build/synod "$@"
	;;
tables)
	build
	need python3-pandas
	exec env PATH="/usr/bin:$PATH" python3 tools/table_speed.py build/synod
	;;
python)
	shift
	build
	need_listed "$packages_python"
	exec env PATH="/usr/bin:$PATH" PYTHONPATH=python SYNOD=build/synod python3 tools/python_speed.py "$@"
	;;
training)
	need time
	build
	python=${2:-python3}
	shift $(($# > 1 ? 2 : 1))
	exec "$python" tools/training_speed.py build/synod "$@"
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
