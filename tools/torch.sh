#!/bin/sh
# torch.sh [BYZFL] installs PyTorch and Jupyter from conda-forge, and tests users' own code with them.
# BYZFL is a checkout of github.com/LPD-EPFL/byzfl, whose rules are then compared with a plain loop.
# TORCH_PREFIX names the folder of the installation, and EXAMPLES multiplies the examples of the laws.
set -eu
source=$(cd "$(dirname "$0")/.." && pwd)
prefix=${TORCH_PREFIX:-$source/build/torch}
if [ ! -e "$prefix/complete" ]; then
	if ! command -v micromamba >/dev/null; then
		echo "PyTorch and Jupyter are installed with micromamba: put this program into PATH" >&2
		exit 3
	fi
	micromamba create -q -y -p "$prefix" --override-channels -c conda-forge 'python>=3.14' pytorch-cpu torchvision \
		scikit-learn pandas cloudpickle networkx matplotlib-base seaborn-base nbclient ipykernel
	touch "$prefix/complete"
fi
export PATH="$prefix/bin:$PATH" PYTHONPATH="$source/python" SYNOD="$source/build/synod" SOURCE="$source" \
	MPLBACKEND=Agg PYTHONDONTWRITEBYTECODE=1 OMP_NUM_THREADS=1 EXAMPLES="${EXAMPLES:-6}" OTHER_PYTHON=/usr/bin/python3
for name in own_code own_models graphs torch plain_loop own_clients kernels; do
	echo "$name"
	python "$source/tests/python/test_$name.py"
done
python "$source/tests/python/torch_costs.py"
if [ $# -gt 0 ]; then
	exec python "$source/tests/python/compare_byzfl.py" "$1"
fi
echo "ByzFL's rules are not compared: give the folder of its checkout as the argument."
