/* A stated key that a sweep or --set replaces gets a note, if it would have changed the point. */
#include "printed_notes.h"
#include "program.h"

#define BASE "validators: 4\nworkload: dimweight\nstop: {items: 5}\n"
#define LOST "falls back to its default"

TEST(each_way_of_replacing_a_map_gets_its_note)
{
	static const struct {
		const char *text, *command, *note;
	} rows[] = {
		{"protocol: {kind: raft, write_delay: 5 ms}\nsweep: {protocol: [none, raft]}\n", "check s.yaml -q",
			"protocol.write_delay " LOST ", since `protocol` is replaced as a whole"},
		{"protocol: {kind: pbft, quorum: 2}\n", "explore s.yaml -q --runs 1 --set protocol=pbft",
			"protocol.quorum " LOST},
		{"protocol: {kind: pbft, quorum: 3}\nsweep: {validators: [4, 7], protocol: [pbft]}\n", "check s.yaml -q",
			"protocol.quorum " LOST},
		{"protocol: raft\nnetwork: {latency: 50 ms}\n", "check s.yaml -q --set 'network={loss: 0.01}'",
			"network.latency " LOST ", since `network`"},
		{"sweep: {protocol: [none, {kind: pbft, batch: 2}]}\n", "check s.yaml -q --set protocol=pbft",
			"protocol.batch " LOST},
		{"protocol: raft\nattacks: [{kind: random, count: 1, from: 1 s}]\n"
		 "sweep: {attacks.0: [{kind: random, count: 1}, {kind: targeted, count: 1}]}\n",
			"check s.yaml -q", "attacks.0.from " LOST},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char text[400];
		snprintf(text, sizeof(text), BASE "%s", rows[i].text);
		write_file("s.yaml", text);
		snprintf(text, sizeof(text), "$SYNOD %s", rows[i].command);
		expect(text, 0, rows[i].note);
	}
}

TEST(no_note_if_nothing_is_lost)
{
	static const char *const texts[] = {
		"protocol: {kind: pbft, batch: 2}\nsweep: {protocol.kind: [raft, pbft]}\n",
		"protocol: {kind: pbft, batch: 2}\nsweep: {protocol: [raft, {kind: pbft, batch: 2}]}\n",
		"protocol: {kind: raft, write_delay: 0 s}\nsweep: {protocol: [raft, pbft]}\n",
		"protocol: {kind: raft, pre_vote: off}\nsweep: {protocol: [none, hotstuff]}\n",
	};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		char text[400];
		snprintf(text, sizeof(text), BASE "%s", texts[i]);
		write_file("s.yaml", text);
		expect_prose("$SYNOD check s.yaml -q", "");
	}
}

TEST(a_result_stores_the_note_on_its_sweep)
{
	write_file("s.yaml", BASE "protocol: {kind: pbft, batch: 2}\nsweep: {protocol: [raft, pbft]}\n");
	expect("$SYNOD run s.yaml -q -o s.h5 >/dev/null 2>&1 && $SYNOD show s.h5 --notes", 0, "protocol.batch " LOST);
}

TEST(no_shipped_scenario_loses_a_key_or_omits_signatures)
{
	expect(
		"for scenario in $SOURCE/scenarios/*.yaml $SOURCE/scenarios/*/*.yaml; do $SYNOD check \"$scenario\" -q --json || exit; done >said && ! grep -e lost_key -e unequal_signatures said",
		0, NULL);
	write_file("lone.lua", "function request(transaction) commit(transaction + 1, transaction) end\n");
	write_file("s.yaml", BASE "node: {sign: 1 ms}\nsweep: {protocol: [pbft, lone.lua]}\n");
	expect("$SYNOD check s.yaml -q", 0, "the size of signatures");
	expect("$SYNOD check s.yaml -q --json", 0, "\"unequal_signatures\"");
}

ALL_TESTS_WITH(make_folder, remove_folder);
