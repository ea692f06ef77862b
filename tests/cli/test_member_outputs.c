/* The commands and their outputs for scenarios with `membership`. */
#include "printed_notes.h"
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define BASE \
	"validators: 10\nprotocol: pbft\nnetwork: {latency: 10 ms}\naggregator: trimmed-mean\nstop: {items: 6}\n" \
	"workload: {kind: readings, data: {kind: walk, every: 1 s}}\nrecord: [membership]\n" \
	"attacks: [{kind: targeted, nodes: [0, 1, 2], offset: 40}]\n"
#define STEP "faults: [{kind: step, action: change-membership, at: 2.5 s, node: [3], members: [0, 1, 2, 3]}]\n"
/* The step leaves three attackers with one honest member. */
#define CAPTURED BASE "membership: steps\n" STEP
#define TOO_MANY "had too many attackers among the members"

/* Runs 0 to 4 are captured, and need fewer messages than the others. */
static void run_both(void)
{
	write_file("both.yaml",
		CAPTURED "replications: 5\nsweep: {membership.minimum: [4, 5]}\n"
				 "claims:\n"
				 "- {says: Cheap., that: messages_per_item < 10000, where: [membership.minimum=4]}\n"
				 "- {says: Wrong., that: mae > 1, where: [membership.minimum=4]}\n"
				 "- {says: Seated., that: seats_of_attackers < 0.8, where: [membership.minimum=4]}\n"
				 "- {says: Safe., that: safety_violations = 0, where: [membership.minimum=4]}\n");
	expect("test -f both.h5 || $SYNOD run both.yaml -o both.h5 >table.txt 2>alarm.txt", 0, NULL);
}

TEST(each_output_names_completed_runs_beyond_the_bound)
{
	run_both();
	expect("grep '^ *4 ' table.txt", 0, "too many attackers");
	expect("grep '^ *5  *completed  ' table.txt", 0, NULL);
	expect("cat alarm.txt", 0, "5 of 10 runs " TOO_MANY);
	expect("$SYNOD show both.h5", 0, "5 " TOO_MANY);
	expect("$SYNOD show both.h5 --latex", 0, "more than f members attacked");
	expect("$SYNOD stats both.h5 --kpi unsafe", 0, TOO_MANY);
	expect("$SYNOD stats both.h5 --kpi mae --csv", 0, ",5,0,\"had too many attackers among the members\",\"\"\n");
	expect("$SYNOD stats both.h5 --kpi mae --json", 0, "\"runs_over_bound\": 5");
	expect(
		"$SYNOD plot both.h5 --kind box --kpi messages_per_item --note none -o box.svg", 0, "†: some runs " TOO_MANY);
	expect("$SYNOD report both.h5 -o both.html && grep -c '5 with too many attackers' both.html", 0, "1\n");
	expect("$SYNOD effect both.yaml --without faults.0", 0, TOO_MANY);
	expect("$SYNOD why both.h5 --item 0", 0, "there were too many attackers among the members");
	expect("$SYNOD trace both.h5 --run 0 >trace.txt", 0, "too many attackers");
	expect("$SYNOD run both.yaml --json -o json.h5 | grep -c 'runs_over_bound\": *5'", 0, "1\n");
}

TEST(runs_beyond_the_bound_are_never_better)
{
	run_both();
	expect("$SYNOD stats both.h5 --kpi messages_per_item --words", 0, "not compared");
	expect("$SYNOD stats both.h5 --kpi messages_per_item --worst-over membership.minimum | grep '^ *4 '", 0, NULL);
	expect("$SYNOD show both.h5 --claims --json | grep -oE '\"(supported|undecided|contradicted)\"' | xargs", 0,
		"undecided supported supported supported");
}

TEST(the_f_of_all_validators_is_no_bound)
{
	write_file("few.yaml",
		"validators: 7\nworkload: requests\nprotocol: pbft\nstop: {items: 3}\nmembership: {kind: steps, members: [0, 1, 2, 3]}\n"
		"attacks: [{kind: silent, nodes: [4]}]\nsweep: {attacks.0.nodes: [[4], [4, 5], [4, 5, 6]]}\n");
	expect_not_noted("$SYNOD run few.yaml -o few.h5", "too-many-attackers");
	expect("$SYNOD plot few.h5 --kind severity --kpi latency_mean_s -o few.svg && ! grep 'f = ' few.gp", 0, NULL);
	expect(
		"$SYNOD run few.yaml --set membership=none -o all.h5 && $SYNOD plot all.h5 --kind severity --kpi latency_mean_s -o all.svg && cat all.gp",
		0, "f = 2");
	expect("$SYNOD stats few.h5 --kpi messages_per_instance --theory", 0, "`membership` changes n and f");
	expect("$SYNOD check few.yaml --set 'membership.members=[0, 1, 4]' --set membership.minimum=3", 0,
		"`pbft` with 3 members guarantees nothing");
}

TEST(the_figure_has_each_seat_and_the_time_beyond_the_bound)
{
	run_both();
	expect("$SYNOD plot both.h5 --kind seats --where run=1 --note none -o seats.svg", 0, "shows run 1.");
	/* The step takes four delays. The row 10 is the band. */
	expect("awk '/^[0-9]/ { print $3 \":\" $1 \"-\" ($2 > 5 ? \"end\" : $2) }' seats.dat | xargs", 0,
		"3:0-end 4:0-2.54 5:0-2.54 6:0-2.54 7:0-2.54 8:0-2.54 9:0-2.54 0:0-end 1:0-end 2:0-end 10:2.54-end\n");
	expect("$SYNOD run both.yaml -q --set 'record=[]' -o bare.h5 && ! $SYNOD plot bare.h5 --kind seats", 0,
		"`record: [membership]`");
}

TEST(labels_name_the_rules)
{
	write_file("rules.yaml",
		BASE "sweep: {membership: [none, {kind: suspend, every: 2, evidence: decision}], validators: [9, 10, 11]}\n");
	expect("$SYNOD run rules.yaml -o rules.h5 && $SYNOD plot rules.h5 --kind line --kpi messages -o rules.svg && "
		   "grep 'fixed members' rules.gp && grep \"label 'suspend'\" rules.gp",
		0, NULL);
}

TEST(check_keeps_what_follows_the_members)
{
	write_file("one.yaml", CAPTURED);
	expect("for p in pbft raft tendermint hotstuff; do $SYNOD check one.yaml --set protocol=$p >again.yaml && "
		   "$SYNOD run one.yaml --set protocol=$p -q -o $p-1.h5 && $SYNOD run again.yaml -q -o $p-2.h5 && "
		   "$SYNOD diff $p-1.h5 $p-2.h5 || exit 1; done",
		0, NULL);
	expect(
		"$SYNOD check one.yaml --set membership=suspend --set membership.minimum=9 --set 'faults=[]' --set 'sweep={aggregator.faulty: [auto, 3]}'",
		0, NULL);
	expect("slow='check one.yaml --set network.bandwidth=10kbit/s' && "
		   "all=$($SYNOD $slow | sed -n 's/.*view_timeout: auto .*members: //p') && test -n \"$all\" && "
		   "$SYNOD $slow --set \"sweep={protocol.view_timeout: [auto, $all]}\"",
		0, NULL);
	expect_prose("$SYNOD check one.yaml -q", "");
	write_file("fixed.yaml", BASE);
	expect("$SYNOD check fixed.yaml", 0, "membership` stays empty without the key");
}

TEST(why_and_traces_know_the_members)
{
	write_file("one.yaml", CAPTURED);
	expect("$SYNOD why one.yaml --item 5", 0, "The membership. The attackers");
	expect("$SYNOD trace one.yaml --set protocol=mysticeti --graph -o dag.svg", 2, "does not work with `membership`");
	write_file("lost.yaml",
		BASE "membership: steps\nfaults: [{kind: rule, message: handover, to_nodes: [1], action: drop},\n"
			 "  {kind: step, action: change-membership, at: 2.5 s, node: [3], members: [0, 1, 2, 3]}]\n");
	expect("$SYNOD trace lost.yaml --kind handover | grep -c 'v1 .*receive'", 1, "0\n");
	expect("$SYNOD trace one.yaml --kind handover | grep -q 'v1 .*receive'", 0, NULL);
}

TEST(the_template_removes_the_attackers_and_travels_in_an_archive)
{
	expect("$SYNOD new own.lua --kind membership", 0, "synod run new/members --set 'membership={kind: own.lua");
	expect("$SYNOD new study --like new/members && $SYNOD run study.yaml --set membership=own.lua "
		   "--set membership.floor=0.6 -o own.h5 | grep \"attackers out.*mean bad seats.*msgs/item\"",
		0, NULL);
	/* The review and the node of each member that loses its seat. */
	expect("$SYNOD show own.h5 --table membership --csv | awk -F, '$7 == 1 && $14 == -1 { print $2 \":\" $6 }' | xargs",
		0, "2:2 2:5\n");
	expect("$SYNOD pack own.h5 -o own.zip && rm own.lua study.yaml && $SYNOD verify own.zip", 0, NULL);
}

TEST(a_search_names_a_rule_that_never_acted)
{
	write_file("never.lua", "function review() return false end\n");
	write_file("turn.lua",
		"function review(_, context) local m = context.members; table.insert(m, table.remove(m, 1)); return m end\n");
	write_file("rules.yaml",
		"validators: 4\nprotocol: raft\nworkload: dimweight\nstop: {items: 20}\nsweep: {membership: [turn.lua, never.lua]}\n");
	expect("$SYNOD explore rules.yaml --runs 30 -q", 0, "never changed the members (1 of 2): never.lua at point 1");
}

#define LEAVE "excludes removed attackers"
#define ONE_LINE " | tr '\\n' ' '"

/* The scorer accepts the same false reports with and without removal, and `z-score` accepts most of them. */
TEST(no_output_calls_a_rate_worse_because_attackers_were_removed)
{
	write_file("rates.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: dimweight, quorum: n}\nstop: {items: 120}\nreplications: 3\n"
		"attacks: [{kind: random, count: 2}]\nsweep: {membership: [none, suspend], scorer: [reputation, z-score]}\n"
		"claims:\n"
		"- {says: Harmful., that: false_accept_rate higher, where: [membership=suspend, scorer=reputation],\n"
		"   than: [membership=none, scorer=reputation]}\n"
		"- {says: Helpful., that: detection_f1 higher, where: [membership=suspend, scorer=reputation],\n"
		"   than: [membership=none, scorer=reputation]}\n"
		"- {says: Blind., that: false_accept_rate higher, where: [membership=suspend, scorer=z-score],\n"
		"   than: [membership=suspend, scorer=reputation]}\n");
	expect("$SYNOD run rates.yaml -q -o rates.h5 >rates.txt; grep -E '^[a-z]+: [A-Z]' rates.txt | grep -v _" ONE_LINE,
		0, "undecided: Harmful. undecided: Helpful. supported: Blind.");
	expect("$SYNOD show rates.h5 --kpi detection_recall", 0, LEAVE);
	expect_prose("$SYNOD show rates.h5 --kpi detection_recall -w membership=none",
		"means over # replications; ±: half-width of the # % confidence interval (Student's t) these are # of # "
		"points; the table omits points that --where excludes [too-few-to-reject] claims on all points (`show "
		"--claims`): # supported, # undecided, # contradicted");
	expect("$SYNOD stats rates.h5 --kpi detection_f1 --by membership -w scorer=reputation --words", 0,
		"not compared, because the removal");
	expect(
		"$SYNOD show rates.h5 --latex --kpi detection_f1 --across scorer -w scorer=reputation | grep mathbf", 1, NULL);
	expect("$SYNOD show rates.h5 --latex --kpi mae --across scorer", 0, "mathbf");
	expect(
		"$SYNOD plot rates.h5 --kind heat --kpi detection_f1 --note none -o heat.svg" ONE_LINE, 0, "Darker is lower");
	expect("$SYNOD plot rates.h5 --kind box --kpi auc --note none -o box.svg" ONE_LINE, 0, LEAVE);
	expect("$SYNOD effect rates.yaml --without attacks.0 --point 2", 0, LEAVE);
	expect("$SYNOD report rates.h5 -o rates.html && grep 'bad predictions accepted' rates.html", 0, LEAVE);
	expect("sed '/^claims/,$d' rates.yaml >ranks.yaml && $SYNOD effect ranks.yaml --assumptions -q "
		   "--set scorer=reputation --kpi false_accept_rate" ONE_LINE,
		0, "since the study has no supported claim or clear ranking");
	expect(
		"$SYNOD run ranks.yaml -q -o ranks.h5 >said && $SYNOD plot ranks.h5 -o default.svg && grep -q 'mean seats' default.dat && ! grep predictions default.dat",
		0, NULL);
}

TEST(a_program_that_reviews_the_members_needs_permission_before_any_run)
{
	write_file("reviewer.yaml", BASE "membership: {kind: external, command: ./review --fast}\n");
	expect("$SYNOD run reviewer.yaml -o reviewer.h5", 2, "./review --fast");
	expect("test -e reviewer.h5", 1, NULL);
}
