#!/bin/sh
# Prints a table of four sources that track a rapidly changing value, for docs/topics/oracles.md.
awk 'BEGIN {
	print "truth,a,b,c,d"
	for (i = 0; i < 300; i++) {
		row = truth = 20 + 9 * sin(i)
		for (k = 1; k <= 4; k++) row = row "," truth + sin(k * i * i) / 2
		print row
	}
}'
