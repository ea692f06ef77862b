#!/bin/sh
# The packages have this script as lib/synod/gnuplot. It starts their gnuplot with their fonts.
script=$0
[ ! -L "$script" ] || script=$(readlink -f "$script")
FONTCONFIG_FILE=${script%/*}/fonts.conf
export FONTCONFIG_FILE
exec "$script-program" "$@"
