/* synod explore: ranks find what one thread finds, and an interrupted search continues. */
#include "program.h"

#define MPIRUN \
	"OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 ASAN_OPTIONS=detect_leaks=0 mpirun --oversubscribe "
#define SCENARIO "validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 2}\n"
#define WITHOUT_TIMES " | sed 's/ in [0-9.]* s, [0-9]* per second//'"
#define FIT "calibrate s.yaml --to rows.csv --fit network.latency --figure none -q -j 1"
#define WORST "explore s.yaml --worst latency_mean_s --runs 40 -q -j 1 -o "

/* The states that are reached depend on all that was learnt before the interruption. The test waits for several
 * records of about 25 kB, since the signal can tear the one that is being written. */
TEST(a_killed_search_continues)
{
	write_file("s.yaml", SCENARIO);
	expect("$SYNOD explore s.yaml --runs 150 -q -j 2" WITHOUT_TIMES " >whole.txt", 0, NULL);
	expect("$SYNOD explore s.yaml --runs 1000000 -q -j 1 -o part 2>said & "
		   "while kill -0 $! && ! find part -size +100k -type f 2>/dev/null | grep -q .; do sleep 0.01; done; "
		   "kill $!; wait; echo torn >>\"$(ls part/*.journal)\"; cat said",
		0, "the same command continues the search");
	expect("$SYNOD explore s.yaml --runs 150 -q -j 1 -o part 2>said" WITHOUT_TIMES
		   " >rest.txt; grep -q '; [1-9][0-9]* runs were saved' said && cmp whole.txt rest.txt && rmdir part",
		0, NULL);
}

TEST(ranks_find_the_same)
{
	if (getenv("MODULE") == NULL || system("command -v mpirun >/dev/null") != 0) {
		skip_without("MPI");
	}
	write_file("s.yaml", SCENARIO);
	expect("$SYNOD explore s.yaml --runs 150 -q -j 2" WITHOUT_TIMES " >whole.txt; " MPIRUN
		   "-n 3 $SYNOD explore s.yaml --runs 150 -q -j 1" WITHOUT_TIMES " >ranks.txt; cmp whole.txt ranks.txt",
		0, NULL);
	expect("$SYNOD " WORST "one && " MPIRUN "-n 2 $SYNOD " WORST "two && diff -r one two", 0, NULL);
	write_file("rows.csv", "validators,latency (ms)\n4,70\n7,80\n");
	expect("$SYNOD " FIT " >alone.txt && " MPIRUN "-n 2 $SYNOD " FIT " | cmp alone.txt", 0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);
