#!/bin/sh
# Builds recipe.yaml from the last commit into build/conda/, installs the package, and uses it. `./dev conda` calls it.
set -eu
. packaging/common.sh

here=$cache/conda
channel=$PWD/build/conda

once "$here/tools" from_conda rattler-build
export_commit "$here/source"
rm -rf "$channel" "$here/installed"
"$here/tools/bin/rattler-build" build --recipe "$here/source/packaging/recipe.yaml" \
	--channel conda-forge --output-dir "$channel"
once "$here/installed" from_conda --channel "file://$channel" synod
build/synod run crash -q --force --set replications=1 -o "$here/ordinary.h5" >/dev/null
check "the installed package reproduces a result of the ordinary build" "$here/installed/bin/synod" verify "$here/ordinary.h5"
check "Python runs a scenario" "$here/installed/bin/python" -c "import synod; print(synod.run('textbook-pbft').runs)"
counts
