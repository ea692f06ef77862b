/* The lines below the default table are few, but they keep what prevents a wrong conclusion. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define BELOW_TABLE " | sed '1,/^$/d'"
#define OPEN_LOAD "validators: 4\nworkload: {kind: requests, arrivals: {kind: regular, rate: 20 /s}}\n"
#define CRASH OPEN_LOAD "faults: [{kind: crash, nodes: [0], from: 1 s}]\nstop: {time: 5 s}\n"

TEST(a_note_about_a_mean_reaches_the_related_kpis)
{
	write_file("t.csv", "truth,a,b,c,d,e\n1,1,1,1,2,0\n2,2,2,2,3,1\n3,3,3,3,2,4\n4,4,4,4,5,6\n");
	write_file("t.yaml", "protocol: raft\nworkload: {kind: readings, data: t.csv, quorum: n}\nscorer: mad\n");
	expect(
		"$SYNOD run t.yaml -o equal.h5 && $SYNOD stats equal.h5 --kpi rmse | tr '\\n' ' ' | grep 'like this'", 0, NULL);
	expect("$SYNOD stats equal.h5 --kpi latency_p99_s | tr '\\n' ' ' | grep 'like this'", 1, NULL);
}
