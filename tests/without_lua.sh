#!/bin/sh
# Runs a test program in a build without Lua. The program counts as skipped if it has asked for a script and then failed.
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
SYNOD_LUA_WANTED=$folder/wanted "$@" >"$folder/output" 2>&1
status=$?
if [ "$status" != 0 ] && [ -e "$folder/wanted" ]; then
	echo "NOT TRIED, for want of Lua"
	exit 77
fi
cat "$folder/output"
exit "$status"
