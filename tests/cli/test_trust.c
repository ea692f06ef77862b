/* The table `trust` and its figures: panels, names, colours, the limit and refusals. tests/laws/test_trust.py checks the numbers. */
#include "program.h"

#define RUN "$SYNOD run s.yaml -q --force --no-table -o s.h5 "
#define PLOT "$SYNOD plot s.h5 --kind reputation -o f.svg "
#define STYLES "grep -o 'with lines ls [0-9]*' f.gp | tr -dc '0-9\\n' | tr '\\n' ' '"

static void write_study(void)
{
	write_file("s.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: readings, quorum: n}\nscorer: mad\nstop: {items: 4}\n"
		"record: [trust]\nattacks: [{kind: random, nodes: [1]}, {kind: targeted, nodes: [2]}]\n");
}

/* The threshold changes no score of `mad`, but the panels differ. */
TEST(each_point_with_scores_has_a_panel_with_its_threshold)
{
	write_study();
	expect(RUN "--set 'sweep.scorer=[none, {kind: mad, threshold: 0.2}, {kind: mad, threshold: 0.6}]'", 0, NULL);
	expect(PLOT "--by role && grep -o 'first [0-9.]* to graph 1' f.gp | cut -d' ' -f2 | tr '\\n' ' '", 0, "0.2 0.6 ");
	expect("grep -c 'without scores' f.gp", 0, NULL);
	expect(RUN "--set 'sweep.scorer.threshold=[.1, .15, .2, .25, .3, .35, .4, .45, .5, .55, .6, .65, .7]'", 0, NULL);
	expect(PLOT "--by node", 2, "select some with --where");
	expect(PLOT "--by node --where scorer.threshold=0.7", 0, NULL);
}

TEST(the_axis_says_that_it_counts_the_rounds_of_all_sessions)
{
	write_study();
	expect(RUN "--set 'workload={kind: fltrain, sessions: 2}' && " PLOT
			   "--by role && grep -c 'rounds of all sessions' f.svg",
		0, "1");
	expect("$SYNOD plot s.h5 --by role", 2, "--by role needs --kind reputation");
}

TEST(a_single_point_shows_its_trust_by_default)
{
	write_study();
	expect(RUN "&& $SYNOD plot s.h5 -o f.svg", 0, "kind `reputation`");
	expect("grep -c -x '#   --by=role' f.gp", 0, "1\n");
	expect("cp f.dat default.dat && " PLOT "--by role && cmp f.dat default.dat", 0, NULL);
	expect("$SYNOD report s.h5 -o r.html >/dev/null && sed '/<details/q' r.html | grep -c '>targeted<'", 0, "1\n");
}

TEST(roles_take_names_and_colours)
{
	write_study();
	write_file("names.txt", "honest = Correct\nrole=random = Noise\n");
	write_file("same.txt", "random = targeted\n");
	expect(RUN "&& " PLOT "--by node && " STYLES, 0, "1 2 3 ");
	expect(PLOT "--by node --colours targeted,absent,honest 2>&1 | grep -c lists && " STYLES, 0, "1\n3 4 1 ");
	expect(PLOT "--by role --names names.txt && grep -o '>\\(Correct\\|Noise\\|targeted\\)<' f.svg | tr -d '\\n'", 0,
		">Correct<>Noise<>targeted<");
	expect(PLOT "--by role --names same.txt", 2, "two roles get the name `targeted`");
}

TEST(a_role_keeps_its_colour_in_a_selection)
{
	write_study();
	expect(RUN "--set 'attacks=[{kind: random, nodes: [1]}]' --set 'sweep.attacks.0.kind=[random, targeted]' && " PLOT
			   "--by node --where attacks.0.kind=targeted && " STYLES,
		0, "1 3 ");
}

TEST(the_caption_names_troubled_runs)
{
	write_study();
	expect(RUN "--set 'faults=[{kind: crash, nodes: [3, 4, 5, 6], from: 1.5 s}]'; " PLOT
			   "--by node && grep -c '†: some runs' f.gp",
		0, NULL);
}

/* 20,000 clients leave room for twelve rounds. The last round stays, since the KPIs count its scores. */
TEST(a_full_table_omits_rounds_at_even_distances)
{
	write_file("s.yaml",
		"validators: 1\nprotocol: central\nscorer: mad\nrecord: [trust]\n"
		"workload: {kind: fltrain, data: synthetic, rows: 25000, features: 2, population: 20000, cohort: 4, rounds: 30}\n");
	expect(RUN, 0, NULL);
	expect("$SYNOD show s.h5 --csv --table trust | cut -d, -f6 | sort -nu | tr '\\n' ' '", 0,
		"round 3 7 11 15 19 23 27 29 ");
}

TEST(refusals_name_the_missing_scores)
{
	write_study();
	expect(RUN "--set 'record=[series]' && " PLOT "--by role", 2, "`record: [trust]`");
	write_file("s.yaml",
		"validators: 4\nprotocol: raft\nrecord: [trust]\n"
		"workload: {kind: fltrain, data: synthetic, rows: 80, rounds: 2, reputation: on}\n");
	expect(RUN "2>&1", 0, "trust` stays empty without a `scorer`");
	expect(PLOT "--by node", 2, "no scorer has judged a node");
	expect(RUN "--set scorer=mad --set stop.items=2 --set 'sweep.workload=[readings, fltrain]' && " PLOT "--by node", 2,
		"only some runs are trainings");
}

TEST(check_prints_the_default_window)
{
	write_study();
	expect("$SYNOD check s.yaml | grep -A 1 '^series'", 0, "window: 1 s");
}

ALL_TESTS_WITH(make_folder, remove_folder);
