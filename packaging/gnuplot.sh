#!/bin/sh
# The packages have this script as lib/synod/gnuplot. It starts their gnuplot with their fonts.
FONTCONFIG_FILE=${0%/*}/fonts.conf
export FONTCONFIG_FILE
exec "$0-program" "$@"
