/* One sweep in parts, and on the ranks of a launcher: the bytes of one run of it. */
#include "program.h"

#include "base/system.h"

static const char small[] = "validators: 4\n"
							"stop: {items: 20}\n"
							"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
							"workload: requests\n"
							"replications: 5\n"
							"sweep: {protocol: [none, raft, pbft]}\n"
							"record: [transactions]\n";

/* 0.h5 .. 2.h5 of 3, and whole.h5. */
static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("small.yaml", small);
	expect("$SYNOD run small.yaml -q -o whole.h5 && for i in 0 1 2; do $SYNOD run small.yaml -q --shard $i/3 -o $i.h5; "
		   "done",
		0, NULL);
	return status;
}

TEST(shards_make_the_whole)
{
	expect("$SYNOD merge -o m.h5 2.h5 0.h5 1.h5 && cmp m.h5 whole.h5", 0, "15 of 15 runs");
	expect("$SYNOD merge -o m.h5 2.h5 0.h5 1.h5", 0, "results: m.h5");
	expect("cp m.h5 more.h5; $SYNOD run small.yaml -q -j 1 --set replications=20000 -o more.h5 2> said & "
		   "while ! grep -qs 'runs are reused' said && kill -0 $!; do sleep 0.02; done; kill $!; wait; "
		   "$SYNOD merge -o more.h5 2.h5 0.h5 1.h5",
		2, "would replace unfinished work");
	/* More shards than runs: some have none. */
	expect("for i in $(seq 0 16); do $SYNOD run small.yaml -q --shard $i/17 -o many-$i.h5 || exit; done; "
		   "$SYNOD merge -o n.h5 many-*.h5 && cmp n.h5 whole.h5",
		0, NULL);
}

TEST(the_tables_of_plugins_keep_their_order)
{
	write_file("tables.yaml",
		"validators: 4\nprotocol: raft\nworkload: dimweight\nrewards: proportional\nstop: {items: 10}\nreplications: 2\n"
		"record: [rewards, path, disputes, decisions]\n");
	expect(
		"$SYNOD run tables.yaml -q -o all-tables.h5 && for i in 0 1; do $SYNOD run tables.yaml -q --shard $i/2 -o "
		"tables-$i.h5; done && $SYNOD merge -o merged-tables.h5 tables-0.h5 tables-1.h5 && cmp all-tables.h5 merged-tables.h5",
		0, NULL);
}

TEST(points_of_a_replication_stay_together)
{
	expect("$SYNOD show 0.h5 --csv | tail -n +2 | cut -d, -f1 | tr '\\n' ' '", 0, "0 1 5 6 10 ");
}

TEST(a_part_says_so)
{
	expect("$SYNOD show 1.h5", 0, "shard    1/3");
	expect("$SYNOD show whole.h5 | grep -c shard", 1, "0");
	expect("$SYNOD stats 1.h5 --kpi messages --by protocol", 0, "The file contains only part 1/3 of its sweep.");
	expect("$SYNOD diff 0.h5 1.h5", 1, "shard");
	expect("$SYNOD run small.yaml -q --shard 1/3 -o 0.h5", 2, "another part of this sweep");
	expect("$SYNOD run small.yaml -q --shard 1/3 -o 1.h5", 0, "already complete");
}

TEST(what_does_not_fit_is_refused)
{
	expect("$SYNOD merge -o x.h5 0.h5 2.h5", 2, "no shard contains run 2-3, 7, 11-12 (5 of 15)");
	expect("$SYNOD merge -o x.h5 0.h5 1.h5 0.h5", 2, "0.h5 contains run 0, and so does 0.h5");
	expect("$SYNOD run small.yaml -q --set seed=2 --shard 2/3 -o s.h5; $SYNOD merge -o x.h5 0.h5 1.h5 s.h5", 2,
		"s.h5 is from a scenario with another value of `seed` than 0.h5");
	expect("$SYNOD run small.yaml --shard 3/3 -o x.h5", 2, "0 <= I < N");
	expect("$SYNOD run small.yaml --shard 1/3", 2, "-o FILE.h5");
	assert_false(exists("x.h5"));
}

TEST(a_partial_merge_is_completed)
{
	expect("$SYNOD merge --partial -o p.h5 0.h5 2.h5 && $SYNOD show p.h5", 0, "shard    0/3, 2/3");
	expect("$SYNOD run small.yaml -q -o p.h5", 0, "10 of 15 runs are reused");
	expect("cmp p.h5 whole.h5", 0, NULL);
}

#define MPIRUN \
	"OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 ASAN_OPTIONS=detect_leaks=0 mpirun --oversubscribe "

/* A point ends where its own runs say, whoever has run them. */
TEST(as_many_as_needed)
{
	write_file("until.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 20}\nworkload: requests\n"
		"network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.8}}\n"
		"replications: {until: {kpi: latency_mean_s, halfwidth: 4 %}, min: 10, max: 60}\n"
		"sweep: {network.latency.sigma: [0.1, 0.8, 1.5]}\n");
	expect("$SYNOD run until.yaml -q -j 1 -o u1.h5", 0, "1 point reached the maximum of 60 replications before");
	expect("$SYNOD show u1.h5 --csv | tail -n +2 | cut -d, -f2 | uniq -c | awk '{print ($1 > 10)}' | tr '\\n' ' '", 0,
		"0 1 1 ");
	expect("$SYNOD run until.yaml -q -j 7 -o u7.h5 && cmp u1.h5 u7.h5", 0, "means over 10 to 60 replications");
	expect(
		"for i in 0 1; do $SYNOD run until.yaml -q -o s$i.h5 --shard $i/2; done; $SYNOD merge -o um.h5 s0.h5 s1.h5 && "
		"cmp u1.h5 um.h5",
		0, NULL);
	/* A plain sweep of the same becomes one. */
	expect(
		"$SYNOD run until.yaml -q -o e.h5 --set replications=2 && $SYNOD run until.yaml -q -o e.h5 && cmp u1.h5 e.h5",
		0, "6 of 180 runs are reused");
	expect("$SYNOD run until.yaml -q -o pilot.h5 --set replications=12 && "
		   "$SYNOD run until.yaml -q --reuse pilot.h5 -o next.h5 && cmp u1.h5 next.h5",
		0, "runs are reused");
	expect("$SYNOD run until.yaml --set replications.until.kpi=latency", 2, "did you mean 'latency_mean_s'?");
	if (getenv("MODULE") != NULL && system("command -v mpirun >/dev/null") == 0) {
		expect(MPIRUN "-n 2 $SYNOD run until.yaml -q -o ur.h5 && cmp u1.h5 ur.h5", 0, NULL);
	}
}

/* The script of docs/topics/cluster.md with the variables that Slurm sets: first for the whole array, then for one
 * task. */
TEST(a_slurm_array_repeats_a_single_shard)
{
	write_file("array-env.sh",
		"sed -n '/^```sh array.sh/,/^```$/{/^```/!p}' $SOURCE/docs/topics/cluster.md >array.sh; cp small.yaml sweep.yaml\n"
		"PATH=$(dirname $SYNOD):$PATH SLURM_CPUS_PER_TASK=1 SLURM_ARRAY_TASK_COUNT=$1; shift\n"
		"export SLURM_CPUS_PER_TASK SLURM_ARRAY_TASK_COUNT\n"
		"for i; do SLURM_ARRAY_TASK_ID=$i sh array.sh >/dev/null || exit; done\n");
	expect("sh array-env.sh 4 0 1 2 3 && rm array-0.h5 array-2.h5 && sh array-env.sh 1 2 && sh array-env.sh 1 0 && "
		   "$SYNOD merge -o array.h5 array-?.h5 && cmp array.h5 whole.h5",
		0, NULL);
}

/* --- Ranks --- */

static void want_ranks(void)
{
	if (getenv("MODULE") == NULL || system("command -v mpirun >/dev/null") != 0) {
		skip_without("MPI");
	}
}

TEST(ranks_give_the_same_bytes)
{
	want_ranks();
	expect(MPIRUN "-n 3 $SYNOD run small.yaml -q -o r.h5 && cmp r.h5 whole.h5", 0, "results: r.h5");
	expect("$SYNOD run small.yaml -q > one.txt; " MPIRUN "-n 2 $SYNOD run small.yaml -q > r.txt; cmp one.txt r.txt", 0,
		NULL);
	expect(MPIRUN "-n 2 $SYNOD run small.yaml -q --shard 1/3 -o r1.h5 && cmp r1.h5 1.h5", 0, NULL);
	expect(MPIRUN "-n 2 $SYNOD run nothing.yaml -q", 2, "nothing.yaml: error: it can't be read");
	expect(MPIRUN "-n 3 $SYNOD run small.yaml -q -o r.csv 2>&1 | grep -c 'error:'", 0, "1\n");
}

TEST(ranks_with_different_commands_are_refused)
{
	static const char *const commands[] = {"$SYNOD run small.yaml -q -o own-$r.h5",
		"$SYNOD run small.yaml -q -o own-0.h5 --shard $r/2", "$SYNOD run small.yaml -q -o own-0.h5 --set seed=$r",
		"$SYNOD run task-$r/small.yaml -q -o own-0.h5", "cd task-$r && $SYNOD run small.yaml -q -o ../own-0.h5"};
	want_ranks();
	expect("for r in 0 1; do mkdir task-$r && cp small.yaml task-$r; done", 0, NULL);
	for (size_t i = 0; i < sizeof(commands) / sizeof(*commands); i++) {
		write_file("task.sh", commands[i]);
		expect(MPIRUN "-n 2 sh -c 'r=$OMPI_COMM_WORLD_RANK sh task.sh; test $? = 3'", 0, "srun --mpi=none");
		assert_false(exists("own-0.h5"));
	}
	expect(MPIRUN "-n 1 $SYNOD run small.yaml -q -j 1 -o j.h5 : -n 1 $SYNOD run small.yaml -o j.h5 -j 2 && "
				  "cmp j.h5 whole.h5",
		0, NULL);
}

TEST(ranks_verify_only_the_same_runs)
{
	want_ranks();
	expect("cp whole.h5 copy.h5 && $SYNOD run small.yaml -q --set seed=99 -o seed-99.h5", 0, NULL);
	expect(MPIRUN "-n 1 $SYNOD verify whole.h5 -q : -n 1 $SYNOD verify seed-99.h5 -q", 3, "srun --mpi=none");
	expect(MPIRUN "-n 1 $SYNOD verify whole.h5 --sample 1 : -n 1 $SYNOD verify whole.h5", 3, "srun --mpi=none");
	expect(MPIRUN "-n 1 $SYNOD verify whole.h5 -q : -n 1 $SYNOD verify copy.h5 -q", 0, "whole.h5: reproduced");
}

/* The second rank starts only when the first has explained its wait. */
TEST(a_rank_says_that_it_waits)
{
	want_ranks();
	write_file("late.sh",
		"test $OMPI_COMM_WORLD_RANK = 0 || for i in $(seq 300); do grep -qs waits waited && break; sleep .1; done\n"
		"exec $SYNOD run small.yaml -q 2>>waited\n");
	expect(MPIRUN "-n 2 sh late.sh >/dev/null && cat waited", 0, "waits for all others to start synod");
}

TEST(a_program_without_mpi_names_the_option_of_srun)
{
	expect("mkdir alone && cp $SYNOD alone/synod && "
		   "PMIX_RANK=0 SLURM_NTASKS=2 alone/synod run small.yaml --shard 0/2 -o alone/0.h5",
		3, "srun --mpi=none");
}

/* An external program notes how many threads synod has, and where they may run. Its run fails then. */
TEST(threads_stay_within_the_job_s_processors)
{
	write_file("note.sh",
		"ls /proc/$PPID/task | wc -l >>threads; sed -n 's/Cpus_allowed_list:.//p' /proc/$PPID/status >>where\n");
	write_file("bound.sh",
		"cpu=$(taskset -cp $$ | sed 's/.*: \\([0-9]*\\).*/\\1/'); rm -f threads where\n"
		"taskset -c $cpu \"$@\" run small.yaml --allow-external -q --set sweep=none --set protocol='{kind: external, "
		"command: exec sh note.sh}' >said 2>&1\n"
		"test \"$(sort -u where)\" = $cpu && sort -n threads | tail -n 1 || cat said\n");
	expect("sh bound.sh $SYNOD", 0, "2\n"); /* one waits, one runs */
	want_ranks();
	expect("sh bound.sh env " MPIRUN "-n 2 $SYNOD", 0, "3\n"); /* and one hears what there is to do */
	/* mpirun binds a single rank to one core. */
	expect("rm where; " MPIRUN "-n 1 --bind-to core $SYNOD run small.yaml --allow-external -q --set sweep=none "
		   "--set protocol='{kind: external, command: exec sh note.sh}' >said 2>&1; "
		   "test \"$(sort -u where)\" = $(sed -n 's/Cpus_allowed_list:.//p' /proc/$$/status)",
		0, NULL);
}

/* A run that dies takes its worker with it, not its rank. */
TEST(deaths_are_survived)
{
	want_ranks();
	expect("cp $PLANTED planted && cp $MODULE .", 0, NULL);
	expect("PLANT=2=assert,5=assert,8=error ./planted run small.yaml -q -o a.h5", 1, "3 of 15 runs failed");
	expect(
		MPIRUN "-n 2 -x PLANT=2=assert,5=assert,8=error ./planted run small.yaml -q -o b.h5", 1, "3 of 15 runs failed");
	expect("cmp a.h5 b.h5", 0, NULL);
}

TEST(killed_ranks_go_on)
{
	want_ranks();
	write_file("long.yaml",
		"validators: 7\nprotocol: pbft\nstop: {items: 3000}\nreplications: 24\n"
		"workload: {kind: requests, arrivals: {kind: poisson, rate: 100 /s}}\n");
	pid_t pid = start(MPIRUN "-n 2 $SYNOD run long.yaml -q -j 1 -o k.h5");
	for (int i = 0; i < 600 && !exists("k.h5.journal"); i++) {
		usleep(100000);
	}
	usleep(300000);
	kill(-pid, SIGKILL);
	struct output output = finish(pid);
	output_free(&output);
	/* The ranks outlive their launcher by a moment. */
	expect(
		"for i in $(seq 100); do $SYNOD run long.yaml -q -o k.h5 2>err.txt; grep -q 'another synod' err.txt || break; "
		"sleep .1; done; $SYNOD run long.yaml -q -o l.h5 && cmp k.h5 l.h5",
		0, NULL);
}

ALL_TESTS_WITH(prepare, remove_folder);
