/* A small study records the course of its runs unasked, and its default figure shows this course. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define RUN "$SYNOD run t.yaml -q -j 1 --no-table "
#define DRAW RUN "--force -o t.h5 && $SYNOD plot t.h5 --force -o f.svg"
#define CRASH \
	"validators: 3\nprotocol: {kind: raft, election_timeout: [300 ms, 400 ms]}\nstop: {time: 3 s}\n" \
	"workload: {kind: requests, client_timeout: 100 ms, arrivals: {kind: regular, rate: 200 /s}}\n" \
	"faults: [{kind: crash, nodes: leader, from: 1200 ms}]\n"
#define TRAINING "validators: 4\nprotocol: raft\nworkload: {kind: fltrain, rounds: 5}\n"
#define TINY "validators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 3}\n"

/* The followers wait for at least 300 ms after the crash, so whole windows of 50 ms accept nothing. */
TEST(a_crash_shows_an_outage_of_less_than_a_second)
{
	write_file("t.yaml", CRASH);
	expect(DRAW, 0, "`series`");
	expect("$SYNOD show t.h5 --table series --csv | awk -F , '$2 > 1.24 && $2 < 1.46 {print $5}' | paste -s -d ,", 0,
		"0,0,0,0,0\n");
	expect("grep -q 'set object' f.gp && grep -c crash f.gp", 0, NULL);
	expect(RUN "--set series.window=500ms -o wide.h5 && $SYNOD show wide.h5 --table series --csv | sed 1d | wc -l", 0,
		"6");
}

/* From 1 s on, three of four validators add 50 % to a prediction without error, which corrupts every median. */
TEST(an_attack_shows_the_errors_over_time)
{
	write_file("t.yaml",
		"validators: 4\nprotocol: raft\nworkload: {kind: dimweight, arrivals: {kind: regular, rate: 100 /s}}\n"
		"predictor: {kind: oracle, sd: 0}\nstop: {time: 2 s}\nreplications: 2\n"
		"attacks: [{kind: targeted, count: 3, factor: 1.5, threshold: 0, from: 1 s}]\n");
	expect(DRAW, 0, "`errors`");
	expect(
		"sed -n '/^#.*corrupted/,$p' f.dat | awk '($1 == 0.5 || $1 == 1.5) && $2 != \"nan\" {print $1, $2}' | sort -u | paste -s -d ,",
		0, "0.5 0,1.5 100\n");
	expect("cp f.dat default.dat && $SYNOD plot t.h5 --kind errors --force -o f.svg && cmp f.dat default.dat", 0, NULL);
}

TEST(a_training_run_shows_its_learning_curve)
{
	write_file("t.yaml", TRAINING);
	expect(DRAW, 0, "`rounds`");
	expect("$SYNOD show t.h5 --table rounds --csv | sed 1d | wc -l", 0, "5");
	write_file("t.yaml", TRAINING "sweep: {aggregator: [mean, median]}\n");
	expect(DRAW, 0, "`rounds`");
}

TEST(a_swept_number_or_a_missing_table_gives_panels)
{
	write_file("t.yaml", TRAINING "sweep: {workload.rate: [0.01, 0.1]}\n");
	expect(DRAW, 0, "`panels`");
	write_file("t.yaml", TRAINING "record: []\n");
	expect(DRAW " && grep -q accuracy f.gp", 0, "`panels`");
}

TEST(only_a_small_study_records_unasked)
{
	write_file("t.yaml", TINY);
	static const struct {
		const char *options;
		bool records;
	} studies[] = {{"--set replications=120", true}, {"--set replications=121", false},
		{"--set 'sweep.workload.clients=[1, 2, 3, 4, 5, 6]'", true},
		{"--set 'sweep.workload.clients=[1, 2, 3, 4, 5, 6, 7]'", false}, {"--set 'record=[]'", false}};
	for (size_t i = 0; i < sizeof(studies) / sizeof(*studies); i++) {
		char command[300];
		snprintf(command, sizeof(command), RUN "--force -o t.h5 %s", studies[i].options);
		expect(command, 0, NULL);
		expect("$SYNOD show t.h5 --table series --csv >series.csv || exit 1", studies[i].records ? 0 : 1, NULL);
	}
}

/* Three requests take about 0.1 s, but without a quorum this run waits for 20 s. */
TEST(a_stalled_run_has_a_small_series)
{
	write_file("t.yaml", TINY "liveness_bound: 20 s\nnetwork: {loss: 1}\n");
	expect(RUN
		"--force -o t.h5; n=$($SYNOD show t.h5 --table series --csv | sed 1d | wc -l); test $n -ge 100 -a $n -le 1000",
		0, NULL);
}

TEST(recording_changes_no_number)
{
	write_file("t.yaml", CRASH);
	expect(RUN "--force -o with.h5 && " RUN "--set 'record=[]' -o without.h5 && $SYNOD show with.h5 --csv >with.csv && "
			   "$SYNOD show without.h5 --csv | cmp - with.csv",
		0, NULL);
}

TEST(a_sweep_that_outgrows_its_series_keeps_its_runs)
{
	write_file("t.yaml", TINY "sweep: {workload.clients: [1, 2]}\n");
	expect(RUN "-o small.h5 && cp small.h5 grown.h5", 0, NULL);
	write_file("t.yaml", TINY "sweep: {workload.clients: [1, 2, 3, 4, 5, 6, 7]}\n");
	expect(RUN "-o fresh.h5 && " RUN "-o grown.h5 && cmp fresh.h5 grown.h5", 0, NULL);
	expect(RUN "--reuse small.h5 -o reused.h5 && cmp fresh.h5 reused.h5", 0, "2 of its 2 runs are reused");
	/* The large sweep has no series to give. */
	write_file("t.yaml", TINY "sweep: {workload.clients: [1, 2]}\n");
	expect(RUN "--reuse fresh.h5 -o again.h5 && cmp small.h5 again.h5", 0, "`series`");
	expect(RUN "--reuse fresh.h5 --set 'record=[]' -o part.h5", 0, "2 of its 7 runs are reused");
}
