/* A scenario with aliases or `count: f` gives the runs of its written-out twin. */
#include "program.h"

ALL_TESTS_WITH(make_folder, remove_folder);

#define RUN "$SYNOD run -q --no-table --force "

TEST(aliases_and_merged_keys_are_copies)
{
	write_file("short.yaml",
		"x-slow: &slow {kind: pbft, batch: 1, view_timeout: 300 ms}\nx-late: &late {batch: 2, batch_delay: 3 ms}\n"
		"validators: &n 4\nworkload: {kind: requests, clients: *n}\nstop: {items: 9}\nliveness_bound: false\n"
		"attacks:\n- kind: silent\n  nodes: &id001 !!python/tuple\n  - 0\nfaults: [{kind: crash, nodes: *id001}]\n"
		"sweep: {protocol: [*slow, {<<: [*late, *slow], view_timeout: 200 ms}]}\n");
	write_file("long.yaml",
		"validators: 4\nworkload: {kind: requests, clients: 4}\nstop: {items: 9}\nliveness_bound: off\n"
		"attacks: [{kind: silent, nodes: [0]}]\nfaults: [{kind: crash, nodes: [0]}]\n"
		"sweep: {protocol: [{kind: pbft, batch: 1, view_timeout: 300 ms}, {kind: pbft, batch: 2, view_timeout: 200 ms, batch_delay: 3 ms}]}\n");
	expect("for set in '--set validators=7 --set faults.0.nodes=[1]' ''; do for name in short long; do " RUN
		   "$name.yaml $set -o $name.h5 || exit; done; $SYNOD diff short.h5 long.h5 || exit; done",
		0, "equal numbers");
	expect(RUN "short.yaml --reuse long.h5 -o again.h5 && $SYNOD verify again.h5", 0, "2 of its 2 runs are reused");
	expect("for i in 0 1; do " RUN
		   "short.yaml --shard $i/2 -o $i.h5; done; $SYNOD merge 0.h5 1.h5 -o all.h5 && cmp all.h5 short.h5",
		0, NULL);
}

/* The written-out text has about 300 kB. */
TEST(a_long_list_may_be_used_often)
{
	expect("{ echo 'validators: 600'; echo 'protocol: raft'; echo 'workload: requests'; "
		   "echo \"x-bad: &bad [$(seq -s, 299)]\"; echo 'sweep:'; echo '  faults:'; "
		   "for i in $(seq 250); do echo \"  - [{kind: crash, nodes: *bad, from: $i ms}]\"; done; } >often.yaml; "
		   "$SYNOD check often.yaml",
		0, NULL);
}

TEST(conditions_take_true_for_on)
{
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 2}\nsweep: {protocol.fast_path: [false, true]}\n");
	expect(RUN "s.yaml -o s.h5 && $SYNOD show s.h5 --csv --where protocol.fast_path=on | cut -d, -f5 | xargs", 0,
		"fast_path true\n");
	expect(RUN
		"s.yaml --set 'zip={case: [no, off], validators: [4, 5]}' -o s.h5 && $SYNOD show s.h5 --csv --where case=no | wc -l",
		0, "3\n");
}

TEST(f_attackers_at_each_size)
{
	write_file("f.yaml",
		"workload: requests\nstop: {items: 3}\nattacks: [{kind: silent, count: f}]\n"
		"sweep: {protocol: [pbft, raft], validators: [4, 8, 16, 32]}\n");
	write_file("counts.yaml",
		"workload: requests\nstop: {items: 3}\nattacks: [{kind: silent, count: 1}]\n"
		"zip: {protocol: [pbft, pbft, pbft, pbft, raft, raft, raft, raft], validators: [4, 8, 16, 32, 4, 8, 16, 32],\n"
		"  attacks.0.count: [1, 2, 5, 10, 1, 3, 7, 15]}\n");
	expect("for name in f counts; do " RUN "$name.yaml -o $name.h5 && $SYNOD show $name.h5 --csv | " ONLY_DIGESTS
		   " >$name.txt || exit; done; cmp f.txt counts.txt",
		0, NULL);
	expect("$SYNOD show f.h5 --summary", 0, "1 to 15 attackers depending on protocol and validators");
	expect("$SYNOD show f.h5 --latex -w protocol=pbft", 0, "1 to 10 attackers depending on validators");
	expect("$SYNOD run f.yaml --set faulty=1", 0, "silent attack (1 attacker)");
	expect("$SYNOD check f.yaml --set 'workload={kind: fltrain, population: 50}' --set attacks.0.kind=sign-flip", 1,
		"chooses clients");
	expect("$SYNOD check f.yaml --set 'sweep.attacks.0.count=[0, 1, f]'", 0, NULL); /* f is 1 with four validators */
	expect("$SYNOD check f.yaml --set 'sweep.attacks.0.count=[f, 1, f]'", 1, "is the same setting");
	expect("$SYNOD check f.yaml --set protocol=none", 1, "which is 0 for none with 4 validators: state a number");
}
