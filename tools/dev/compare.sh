# ./dev compare NAME compares synod with other software.
#
#   tcp [steady|slow-start]  compares the model of connections with Linux's TCP; needs root, Python and `ip`, and eight minutes
#   benchmarks FILE.csv [OPTION...]  simulates each row of published benchmarks, and prints the errors; see --help
#   torch [BYZFL]  installs PyTorch and Jupyter with micromamba, and tests users' own code and clients; BYZFL is a checkout of ByzFL
#   newest [FILE...]  installs the newest Python libraries with micromamba, and runs the package's tests and the manual's examples
#   backdoor [RUNS]  compares backdoors in `fltrain` with a module of PyTorch and a program in NumPy; takes a minute
#   libraries [RUNS|etcd]  installs three real Raft libraries, measures them, and searches RUNS schedules of each (5,000);
#       etcd: only compares the built-in Raft with etcd under faults, and stores etcd's numbers

# shellcheck shell=sh disable=SC2154 # ./dev sets the lists of packages, and defines the other functions

case $1 in
tcp)
	build
	compile build tests/sim/tcp_replay
	as_root python3 tests/sim/compare_tcp.py build/tests/sim/tcp_replay ${2:+"$2"}
	;;
benchmarks)
	build
	shift
	source=$PWD
	cd "$OLDPWD" || exit # the user's paths begin there
	exec python3 "$source/tools/benchmarks.py" "$@"
	;;
torch)
	shift
	need_listed "$packages_python"
	build
	exec sh tools/torch.sh "$@"
	;;
newest)
	shift
	need_listed "$packages_python"
	build
	compile build tests/cli/synod_reworded tests/cli/synod_without_advice
	exec sh tools/newest_python.sh "$@"
	;;
backdoor)
	need_listed "$packages_python python3-torch"
	build
	PATH=/usr/bin:$PATH SYNOD=$PWD/build/synod PYTHONPATH=python python3 tests/python/test_torch.py
	PATH=/usr/bin:$PATH OPENBLAS_NUM_THREADS=1 exec python3 tools/backdoor_numpy.py build/synod "${2:-20}"
	;;
libraries)
	need golang-go golang-etcd-server-dev
	build
	if [ "${2:-}" != etcd ]; then
		need libraft-dev python3-pysyncobj
		compile build tests/cli/libraft.so
		LIBRARIES=on tests/guides/guide.py . build docs/topics/libraries.md
	fi
	exec sh tools/libraries.sh "$PWD/build/synod" build/tests/cli/libraft.so build/libraries "${2:-5000}"
	;;
esac
