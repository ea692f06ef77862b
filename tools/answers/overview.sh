#!/bin/sh
# Prints the manual's overview of the research questions: the heading and the first sentence of each answer, with a link to
# the rest. It reads scenarios/questions/README.md from its standard input.
set -eu
full=../../scenarios/questions/README.md

cat <<END
# Research questions and answers

This page gives the result of each research question in one sentence. The results come from small simulation studies, and each of them failed in some variation of its study. Before you rely on a result, read [the full answer]($full), which explains it and says where it did not hold.

Every study ships with synod. For example, \`synod run questions/08-consistency\` repeats study 08 and tests its [claims](claims.md).
END
awk -v full="$full" '
	/^##+ / {
		print "\n" $0
		anchor = tolower($0)
		sub(/^#+ /, "", anchor)
		gsub(/[^a-z0-9 -]/, "", anchor)
		gsub(/ /, "-", anchor)
		next
	}
	NF && anchor != "" {
		sub(/\. .*/, ".")
		print "\n" $0 " [More](" full "#" anchor ")"
		anchor = ""
	}'
