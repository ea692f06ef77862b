#!/bin/sh
# newest_python.sh [FILE...] installs conda-forge's newest Python libraries into build/newest-python, and prints their
# versions. With them, it runs the tests of the Python package and the manual's Python examples.
# A FILE selects one test, such as tests/python/test_rules.py, or one page of the manual.
set -eu
cd "$(dirname "$0")/.."
prefix=$PWD/build/newest-python
if ! command -v micromamba >/dev/null; then
	echo "The newest libraries are installed with micromamba: put this program into PATH" >&2
	exit 3
fi
if [ -e "$prefix/complete" ]; then
	micromamba update -q -y -p "$prefix" --override-channels -c conda-forge --all
else
	# Without a lower bound, the solver may choose an older Python for the sake of a library's latest patch.
	micromamba create -q -y -p "$prefix" --override-channels -c conda-forge 'python>=3.14' numpy scipy pandas \
		scikit-learn cloudpickle pyyaml networkx h5py matplotlib-base seaborn-base nbclient ipykernel pytorch-cpu torchvision
	touch "$prefix/complete"
fi
export PATH="$prefix/bin:$PATH" PYTHONPATH="$PWD/python" SYNOD="$PWD/build/synod" SOURCE="$PWD" MPLBACKEND=Agg \
	PYTHONDONTWRITEBYTECODE=1 OMP_NUM_THREADS=1 OTHER_PYTHON=/usr/bin/python3 \
	REWORDED="$PWD/build/tests/cli/synod_reworded" WITHOUT_ADVICE="$PWD/build/tests/cli/synod_without_advice"
python -c 'from synod.unpacking import listed, version_of
names = "Python numpy scipy pandas sklearn cloudpickle networkx h5py matplotlib seaborn torch".split()
print(listed({name: version_of(name) for name in names}))'

# The tests run the examples that import synod. The other examples are files, which the commands of their pages run.
if [ $# = 0 ]; then
	# shellcheck disable=SC2046 # the names of pages have no blanks
	set -- tests/python/test_*.py $(grep -rlE '^```python .*\.py$|examples/programs/[a-z_]*\.py' docs)
fi
mkdir -p "$prefix/logs"
# shellcheck disable=SC2016 # the inner shell expands the variables
printf '%s\n' "$@" | xargs -n 1 -P "$(getconf _NPROCESSORS_ONLN)" sh -c '
	log=$1/$(basename "$2").log
	case $2 in
	*.md) python tests/guides/guide.py . build "$2" ;;
	*) python "$2" ;;
	esac >"$log" 2>&1 || { echo "FAILED: $2; see $log"; exit 1; }
	echo "passed: $2"
	grep -F "[  SKIPPED ]" "$log" || true' sh "$prefix/logs" || exit 1
echo "All $# files have passed."
