# Reads `synod show --csv` of the study `three-defences`, and prints its mean errors in grams, with a row for each defence.
# The notes of a run contain commas, so the columns after them are counted from the end.
BEGIN { FS = "," }
NR == 1 {
	for (i = 1; i <= NF; i++) {
		at[$i] = i
	}
	last = NF
	next
}
{
	defence = $at["aggregator"] ($at["scorer"] == "none" ? "" : "+" $at["scorer"])
	attack = $at["attacks.0.kind"]
	if (!(defence in known)) {
		known[defence]
		defences[++n_defences] = defence
	}
	sum[defence, attack] += $at["mae"]
	n[defence, attack]++
	if (attack == "honest") {
		worst[defence] += $(NF - last + at["mae_worst"])
		unbounded[defence] += $(NF - last + at["worst_unbounded"])
		exact[defence] += $(NF - last + at["worst_exact"])
	}
}
END {
	n_attacks = split("honest random targeted gradient adaptive", attacks, " ")
	printf "%-17s", "grams"
	for (k = 1; k <= n_attacks; k++) {
		printf "%10s", attacks[k]
	}
	print "  worst"
	for (i = 1; i <= n_defences; i++) {
		defence = defences[i]
		printf "%-17s", defence
		for (k = 1; k <= n_attacks; k++) {
			printf "%10.0f", 1000 * sum[defence, attacks[k]] / n[defence, attacks[k]]
		}
		if (unbounded[defence] > 0) {
			print "  unbounded"
		} else {
			printf "  %s%.0f\n", exact[defence] == n[defence, "honest"] ? "" : "≥", 1000 * worst[defence] / n[defence, "honest"]
		}
	}
}
