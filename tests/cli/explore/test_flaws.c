/* The published and planted flaws in scenarios/lua/flaws/: each schedule breaks its script, but not the corrected one. */
#include "program.h"

TEST(schedules_show_the_flaws)
{
	static const char *const flaws[][2] = {{"zyzzyva", "unsafe"}, {"fab", "stalled"}, {"raft-members", "unsafe"},
		{"raft-old-term", "unsafe"}, {"paxos-accept", "unsafe"}, {"paxos-promise", "unsafe"}, {"ibft", "stalled"},
		{"fast-hotstuff", "unsafe"}, {"kudzu-unchecked", "unsafe"}, {"kudzu-fast", "unsafe"},
		{"kudzu-stubborn", "stalled"}, {"sailfish-few-votes", "unsafe"}, {"sailfish-pathless", "unsafe"},
		{"sailfish-no-chain", "unsafe"}, {"mahi-mahi-early-skip", "unsafe"}, {"mahi-mahi-no-anchor", "unsafe"},
		{"mahi-mahi-one-certificate", "unsafe"}, {"numbered-parent", "unsafe"}};
	for (size_t i = 0; i < sizeof(flaws) / sizeof(flaws[0]); i++) {
		char command[400];
		snprintf(command, sizeof(command),
			"$SYNOD run lua/flaws/%s -q --force -o r.h5 >/dev/null 2>&1 && "
			"test \"$($SYNOD show r.h5 --csv | cut -d, -f5,6 | tr '\\n' ' ')\" = "
			"'protocol.corrected,verdict off,%s on,completed '",
			flaws[i][0], flaws[i][1]);
		expect(command, 0, NULL);
	}
}

#define SEARCH "$SYNOD explore lua/flaws/raft-old-term --set protocol.corrected=off --runs 600 --first --seed 3 -q -j 1"

TEST(learning_finds_what_chance_misses)
{
	expect(SEARCH " -o learned", 1, "breaks agreement");
	expect(SEARCH " --no-learning", 0, "Nothing was found");
	expect("$SYNOD run learned/agreement.yaml --set protocol.corrected=on", 0, "completed");
	expect("grep '^  - ' learned/agreement.yaml | grep -vc until", 1, "0\n");
}

/* Seven validators tolerate two attackers, so the five others form sides of three and two, each with both twins. */
TEST(the_search_splits_larger_clusters)
{
	write_file("seven.yaml", "validators: 7\nprotocol: tendermint\nworkload: requests\nstop: {items: 1}\n");
	expect("for run in 512 513 514 515 516 517; do $SYNOD explore seven.yaml -j 1 --show $run >split.yaml; "
		   "grep -Eq 'partition, groups: ..(., ){4}.., .(., ){3}...,' split.yaml && "
		   "grep -Eq 'twins, nodes: .., .., groups: ..(., ){2}.., .., ...,' split.yaml && exit 0; done; exit 1",
		0, NULL);
}

TEST(the_search_encodes_inconsistently)
{
	expect(
		"for run in $(seq 0 299); do $SYNOD explore lua/flaws/kudzu-unchecked --set attacks=[] --set protocol.corrected=on "
		"--no-learning --show $run | grep 'kind: miscode' && exit 0; done; exit 1",
		0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);
