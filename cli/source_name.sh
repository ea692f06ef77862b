#!/bin/sh
# Prints the name of the source: its commit. A checksum of the uncommitted code follows, so that the runs of two such builds
# are never mixed.
set -eu
cd "$(dirname "$0")/.."
commit=$(git describe --always --exclude='*' --dirty --abbrev=12)
edits=$(git diff --binary --no-ext-diff --no-color HEAD -- . ':!docs' ':!tests' ':!tools' ':!python' ':!*.md' ':!*.yaml' &&
	git ls-files --others --exclude-standard -- '*.c' '*.h' ':!tests' | git hash-object --stdin-paths)
case $commit in
*-dirty) printf '%s-%s\n' "$commit" "$(printf '%s\n' "$edits" | cksum | cut -d ' ' -f 1)" ;;
*) printf '%s\n' "$commit" ;;
esac
