#!/bin/sh
# Stores a release's results in tests/kept/releases/: keep-release.sh BUILD-FOLDER PROGRAM. PROGRAM is that release's synod.
# Results that are already stored stay as they are.
set -eu
build=$1
release=$("$2" --version | sed -n 's/^synod \([0-9]*\.[0-9]*\).*/\1/p')
if [ -z "$release" ]; then
	echo "$2 does not print a version of synod: give the path of a released program" >&2
	exit 2
fi
program=$(realpath "$(command -v "$2")") # the scenarios run in another folder
folder=tests/kept/releases
if [ ! -e "$folder/$release.h5" ]; then
	"$program" run "$folder/sample.yaml" -q -o "$folder/$release.h5" >/dev/null
fi
"$build/tests/kept/test_kept" releases --add "$release" "$program"
