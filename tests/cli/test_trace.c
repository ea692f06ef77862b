/* synod trace as its users meet it: formats, choices, errors; the documents' figures, drawn again; and
 * what synod show tells of one transaction and of what broke. */
#include "program.h"
#include "sample.h"

#define VIEW_CHANGE "trace-view-change.yaml"
#define SPLIT_VOTE "trace-split-vote.yaml"
#define KINDS "--kind request,pre-prepare,prepare,commit,reply,view-change,new-view"

static bool no_gnuplot(void)
{
	return system("gnuplot --version > /dev/null 2>&1") != 0;
}

TEST(the_ending_says_the_format)
{
	expect("$SYNOD trace " VIEW_CHANGE, 0, "  reason     view changes from a quorum -> new view\n");
	expect("$SYNOD trace " VIEW_CHANGE " -o t.txt && head -n 1 t.txt", 0, "# PBFT: a view change around");
	expect("$SYNOD trace " VIEW_CHANGE " -o t.json && tail -n 1 t.json", 0, "]}");
	expect("$SYNOD trace " VIEW_CHANGE " --format chrome | cmp - t.json", 0, NULL);
	expect("$SYNOD trace " VIEW_CHANGE " -f text -o t.log && cmp t.log t.txt", 0, NULL);
	expect("$SYNOD trace " VIEW_CHANGE " --set 'title=\"a\\e[31mred\"' -o red.txt && head -n 1 red.txt", 0,
		"# a\\x1b[31mred");
}

#define SAMPLE_STEP 3 /* a sample of the pairs still has each protocol and each workload */

/* A pair that does not fit together is left out, and so is a figure of too many messages. Of gnuplot, only its output
 * file is needed here. */
TEST(every_pair_of_protocol_and_workload_has_a_trace)
{
	write_file("pair.yaml", "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 1, time: 20 s}\n");
	write_file("node.sh",
		"read x; n=${x#*'dest\":\"'}; n=${n%%'\"'*}\n"
		"echo '{\"src\":\"'$n'\",\"dest\":\"synod\",\"body\":{\"type\":\"init_ok\"}}'; echo done\n"
		"while read x; do echo done; done\n");
	write_file("gnuplot", "#!/bin/sh\necho '</svg>' > ${4%gp}svg.partial\n");
	write_file("pairs.sh",
		"chmod +x gnuplot; PATH=$PWD:$PATH\n"
		"names() { $SYNOD list $1 | sed -n 's/^  \\([a-z-]*\\): .*/\\1/p'; }\n"
		"step=$1; i=0\n"
		"for p in $(names protocols); do i=$((i + 1)); k=$i; for w in $(names workloads); do\n"
		"  k=$((k + 1)); test $((k % step)) = 0 || continue\n"
		"  set -- pair.yaml --allow-external --set protocol=$p --set workload=$w\n"
		"  test $p != external || set -- \"$@\" --set protocol='{kind: external, command: sh node.sh}'\n"
		"  $SYNOD check \"$@\" >/dev/null 2>&1 || continue\n"
		"  for f in txt csv json html svg; do\n"
		"    $SYNOD trace \"$@\" -o $p-$w.$f 2>said || grep -q 'do not fit into a figure' said || echo $p, $w, $f: $(cat said)\n"
		"  done\n"
		"done; done\n");
	const size_t step = sample_step(SAMPLE_STEP);
	char command[200];
	snprintf(command, sizeof(command), "sh pairs.sh %zu >wrong; cat wrong; test ! -s wrong", step);
	expect(command, 0, NULL);
	snprintf(command, sizeof(command),
		"python3 -c 'import glob, json; print(len([json.load(open(f)) for f in glob.glob(\"*-*.json\")]) > %zu)'",
		150 / step);
	expect(command, 0, "True\n");
}

/* The same run, the same bytes; another replication or point, others. */
TEST(a_run_is_named_in_two_ways)
{
	write_file("sweep.yaml",
		"validators: 4\nprotocol: pbft\nstop: {items: 5}\nworkload: requests\nreplications: 3\n"
		"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
		"sweep: {protocol: [raft, pbft]}\n");
	expect("$SYNOD trace sweep.yaml --run 5 -o 5.txt && head -n 1 5.txt", 0,
		"# pbft, 4 validators (v0 ...), 1 client (c0 ...); run 5: point 1, replication 2, seed ");
	expect("$SYNOD trace sweep.yaml --point 1 --replication 2 | cmp - 5.txt", 0, NULL);
	expect("$SYNOD trace sweep.yaml --set sweep=none --replication 2 | grep -v '^#' > a; "
		   "grep -v '^#' 5.txt | cmp - a",
		0, NULL);
	expect("$SYNOD trace sweep.yaml --run 4 | cmp -s - 5.txt", 1, NULL);
	/* What the result file says of the run is what the trace ends with. */
	expect("$SYNOD trace sweep.yaml --run 5 --kind verdict", 0, "  verdict    completed: all 5 items");
}

TEST(choices_narrow_it)
{
	expect("$SYNOD trace " VIEW_CHANGE " --node v1,c0 --until '40 ms' | grep -v '^#' | grep -c ' v[023] '", 1, "0");
	expect("$SYNOD trace " VIEW_CHANGE " --kind new-view,leads | grep -v '^#' | "
		   "awk '$4 != \"leads\" && $5 != \"new-view\"' | grep -c .",
		1, "0");
	expect("$SYNOD trace " VIEW_CHANGE " --from '180 ms' --kind leads | tail -n 1", 0, "  leads      view 1");
}

TEST(phases_can_be_left_out)
{
	expect("$SYNOD trace " SPLIT_VOTE " --kind heartbeat | grep -v '^#' | grep -vc 'entries 0'", 1, "0\n");
	expect("$SYNOD trace " SPLIT_VOTE " --without heartbeat,receive | grep -c 'entries 0\\|  receive  '", 1, "0\n");
	expect("$SYNOD trace " SPLIT_VOTE " --without heartbea", 2,
		"--without: raft has no message or event 'heartbea'; did you mean");
	expect("$SYNOD trace " VIEW_CHANGE " --kind xyzzy", 2, "lie, shaped, attack,");
}

TEST(mistakes_are_told)
{
	expect("$SYNOD trace", 2, "usage: synod trace SCENARIO");
	expect("$SYNOD trace " VIEW_CHANGE " -o x", 2, "x: the extension does not determine the format");
	expect("$SYNOD trace " VIEW_CHANGE " -o a.b/x", 2, "a.b/x: the extension does not determine the format");
	expect(
		"$SYNOD trace " VIEW_CHANGE " -f gif", 2, "--format takes text, chrome, csv, html, svg, png or pdf, got 'gif'");
	expect("$SYNOD trace " VIEW_CHANGE " -f svg", 2, "a figure needs an output file: -o FILE.svg");
	expect("$SYNOD trace " VIEW_CHANGE " -f pdf -o x.svg", 2, "--format pdf needs an output file that ends in .pdf");
	expect("$SYNOD trace " VIEW_CHANGE " --run 1", 2, "--run takes a whole number from 0 to 0, got '1'");
	expect(
		"$SYNOD trace " VIEW_CHANGE " --run 0 --point 0", 2, "--run cannot be combined with --point or --replication");
	expect("$SYNOD trace " VIEW_CHANGE " --from 5", 2, "--from: error: ");
	expect("$SYNOD trace " VIEW_CHANGE " --from '5 s' --until '5 s'", 2, "--until must be later than --from");
	expect(
		"$SYNOD trace " VIEW_CHANGE " --node v4", 2, "--node takes validators v0 to v3 and clients c0 to c0, got 'v4'");
	expect("$SYNOD trace " VIEW_CHANGE " --node c1", 2, "got 'c1'");
	expect("$SYNOD trace " VIEW_CHANGE " --node ''", 2, "got ''");
	expect("$SYNOD trace " VIEW_CHANGE " --kind view-chang", 2, "did you mean 'view-change'?");
	expect("$SYNOD trace " VIEW_CHANGE " --kind xyzzy", 2,
		"pbft has no message or event 'xyzzy'; there are send, receive,");
	expect("$SYNOD trace nothing.yaml", 2, "nothing.yaml");
	expect("$SYNOD trace " VIEW_CHANGE " -o missing/x.txt", 3, "cannot write missing/x.txt: ");
	expect("$SYNOD trace " VIEW_CHANGE " -o /dev/full -f text", 3, "cannot write all of /dev/full: ");
	expect("$SYNOD trace " VIEW_CHANGE " > /dev/full", 3, "standard output");
	expect("$SYNOD trace textbook-pbft.yaml -o x.svg", 2,
		"messages do not fit into a figure (at most 2000): select fewer with --from, --until, --node and "
		"--kind");
	expect("$SYNOD trace textbook-pbft.yaml -o x.svg --set validators=60 --set sweep=none --until '20 ms'", 2,
		"61 nodes are too many for one figure");
	expect("$SYNOD trace " VIEW_CHANGE " --from '100 s' -o x.svg", 2, "nothing to draw");
	assert_false(exists("x.svg"));
}

/* Only the version of gnuplot that drew a figure draws the same bytes. With other versions, the texts must be equal. */
#define SAME_FIGURE \
	"texts() { sed -n '/<text>\\|<tspan/{s/<[^>]*>//g; s/^[[:space:]]*//; /./p;}' $1 | sort; }; " \
	"same() { if [ \"$(grep 'Produced by' $1)\" = \"$(grep 'Produced by' $2)\" ]; then cmp $1 $2; " \
	"else [ \"$(texts $1)\" = \"$(texts $2)\" ]; fi; }; "

TEST(the_documents_figures_are_drawn_again)
{
	if (no_gnuplot()) {
		skip_without("gnuplot");
	}
	expect(SAME_FIGURE "$SYNOD trace " VIEW_CHANGE " " KINDS " -o view-change.svg && "
					   "same view-change.svg $SOURCE/docs/figures/view-change.svg",
		0, NULL);
	expect(SAME_FIGURE "$SYNOD trace " SPLIT_VOTE " --node 0,1,2,3 --until '103 ms' -o f/split-vote.svg && "
					   "same f/split-vote.svg $SOURCE/docs/figures/split-vote.svg",
		0, NULL);
	expect("$SYNOD trace " VIEW_CHANGE " --set stop.items=20 -o busy.svg 2>&1", 0,
		"arrows, which cover each other: select fewer");
	/* Script and data beside it draw it once more, elsewhere. */
	expect("cp f/split-vote.svg first.svg && mv f g && cd g && rm split-vote.svg && gnuplot split-vote.gp && "
		   "cmp split-vote.svg ../first.svg",
		0, NULL);
	expect("$SYNOD trace " VIEW_CHANGE " " KINDS " -o v.png --narrow && head -c 4 v.png", 0, "PNG");
	expect("$SYNOD trace " VIEW_CHANGE " -o own.svg --title 'My own' && grep -c 'My own' own.svg", 0, "1\n");
	expect("$SYNOD trace " VIEW_CHANGE " -o own.svg --title none --force && grep -c '(seed ' own.svg", 1, "0\n");
	expect("grep -c '(seed ' busy.svg", 0, "1\n");
	expect("$SYNOD trace " VIEW_CHANGE " --title none 2>&1", 2, "--title applies only to figures");
	expect("$SYNOD trace " VIEW_CHANGE " " KINDS " -o v.pdf && head -c 5 v.pdf", 0, "%PDF-");
}

/* What a figure holds: a mark a commit, three crosses for what the dead primary misses of a view change. */
TEST(a_figure_shows_what_happened)
{
	if (no_gnuplot()) {
		skip_without("gnuplot");
	}
	expect("$SYNOD trace " VIEW_CHANGE " " KINDS " -o v.svg", 0, NULL);
	expect("awk '/^# committed/ {on = 1; next} /^$/ {on = 0} on' v.dat | wc -l", 0, "3\n");
	expect("awk '/^# view-change, lost/ {on = 1; next} /^$/ {on = 0} on' v.dat | wc -l", 0, "3\n");
	expect("awk '/^# view-change:/ {on = 1; next} /^$/ {on = 0} on' v.dat | wc -l", 0, "6\n");
	expect("awk '/^# timeout/ {on = 1; next} /^$/ {on = 0} on' v.dat | wc -l", 0, "6\n");
	expect("awk '/^# down/ {on = 1; next} /^$/ {on = 0} on' v.dat", 0, "0 3 ");
	/* A message that validators pass on has its own name. */
	expect("$SYNOD trace ethereum.yaml --set network.topology='{kind: ring}' --set network.gossip=flood --until '5 s' "
		   "--node 0,1,2 -o g.svg && grep -c '^# attestation:' g.dat",
		0, "1\n");
	expect("awk '/^# leads/ {on = 1; next} /^$/ {on = 0} on' v.dat", 0, "185.656833 2 ");
	expect("grep -c \"set label 'view 1'\" v.gp", 0, "3\n");
	expect("grep -c \"set label 'leads view 1'\" v.gp", 0, "1\n");
	expect("grep -c status v.gp", 1, "0\n");
	/* Of two nodes: what passes between them. */
	expect("$SYNOD trace " VIEW_CHANGE " " KINDS " --node 1,3 -o w.svg", 0, NULL);
	expect("awk '/^# view-change:/ {on = 1; next} /^$/ {on = 0} on {print $4 * $4}' w.dat", 0, "1\n1\n");
	expect("grep -c 'validator [13]' w.gp && grep -c 'validator [02]' w.gp", 1, "1\n0\n");
}

/* Leaders that don't say so are deposed: what is thick on their lifelines ends there. */
TEST(a_deposed_leader_leads_no_more)
{
	if (no_gnuplot()) {
		skip_without("gnuplot");
	}
	write_file("deposed.yaml",
		"validators: 3\nprotocol: {kind: raft, election_timeout: [30 ms, 60 ms], heartbeat: 200 ms}\n"
		"network: {latency: {kind: constant, value: 1 ms}}\nstop: {time: 300 ms}\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 5 /s}}\n");
	expect("$SYNOD trace deposed.yaml -o d.svg", 0, NULL);
	expect("awk '/^# leads/ {on = 1; next} /^$/ {on = 0} on {n++; end = $1 + $3; at[n] = end; last = end > last ? end "
		   ": last} END {for (i in at) open += at[i] > last - 1e-6; print (n > 3) \" \" open}' d.dat",
		0, "1 1\n");
}

TEST(liars_are_marked)
{
	if (no_gnuplot()) {
		skip_without("gnuplot");
	}
	write_file("lies.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: {kind: constant, value: 10 ms}}\n"
		"stop: {items: 1}\nworkload: {kind: requests, clients: 3}\n"
		"attacks: [{kind: equivocate, nodes: [0]}]\n");
	expect("$SYNOD trace lies.yaml -o l.svg", 0, NULL);
	expect("grep -c 'validator 0 (attacks)' l.gp", 0, "1\n");
	expect("grep -c 'validator [123] (attacks)' l.gp", 1, "0\n");
	expect("awk '/^# pre-prepare, forged:/ {on = 1; next} /^$/ {on = 0} on' l.dat | wc -l", 0, "2\n");
	/* Of three clients two ask for nothing that is shown: unless they are asked for. */
	expect("$SYNOD trace lies.yaml --without request,reply -o l.svg", 0, NULL);
	expect("grep -c 'client [012]' l.gp", 1, "0\n");
	expect("$SYNOD trace lies.yaml --without request,reply --node c0,v0,v1 -o l.svg", 0, NULL);
	expect("grep -c 'client 0' l.gp", 0, "1\n");
	expect("$SYNOD trace lies.yaml --kind lie,attack | grep -v '^#' | head -n 1", 0,
		"  attack     equivocate begins (attacks.0)");
}

TEST(a_transactions_life_is_told)
{
	expect("$SYNOD run textbook-pbft.yaml --set stop.items=3 --set sweep=none --set record='[transactions]' "
		   "-q -o t.h5 && $SYNOD show t.h5 --transaction 1",
		0,
		"a request for item 1, was submitted by client 0 at 0.05 s.\n"
		"It was ordered in instance 2 of view 0: the first honest validator executed it at 0.09 s, "
		"0.04 s after its submission.\n"
		"It took effect.\n"
		"Its client received the answer at 0.1 s: a latency of 0.05 s.\n");
	expect("$SYNOD run textbook-pbft.yaml --set stop.items=3 --set sweep=none --set record='[transactions]' "
		   "--set workload=ledger -q -o ledger.h5 && $SYNOD show ledger.h5 --transaction 2",
		0, " for item 2, was submitted by client 0 at 0.1 s.\n");
	expect("$SYNOD show t.h5 --transaction 9", 2, "run 0 has no transaction 9: it has 0 to 2");
	expect("$SYNOD show t.h5 --transaction 0 --run 7", 2, "has no transactions of run 7");
	expect("$SYNOD show t.h5 --run 7", 2, "--run needs --transaction");
	expect("$SYNOD show t.h5 --csv --table transactions | head -n 2", 0,
		"run,transaction,client,item,kind,submitted_s,ordered_s,answered_s,instance,view,reject,"
		"answered_by,key,expected,version,value,retry\n"
		"0,0,0,0,request,0,0.040000000000000001,0.050000000000000003,1,0,,1,-1,-1,-1,-1,-1\n");
	expect("$SYNOD run textbook-pbft.yaml --set stop.items=3 --set sweep=none -q -o n.h5 && "
		   "$SYNOD show n.h5 --transaction 1",
		2, "add `record: [transactions]` to the scenario");
}

/* As Elle, Knossos and Porcupine want them. */
TEST(histories_are_printed_for_other_checkers)
{
	write_file("history.yaml",
		"seed: 1\nvalidators: 3\nprotocol: raft\nstop: {items: 40}\nrecord: [history]\n"
		"network: {latency: {kind: constant, value: 10 ms}}\nworkload: {kind: transactions, clients: 2, keys: 2}\n");
	expect("$SYNOD run history.yaml -q -o h.h5 && $SYNOD show h.h5 --history edn >h.edn && wc -l <h.edn", 0, "80\n");
	expect("grep -Evc '^\\{:index [0-9]+, :time [0-9]+, :type :(invoke|ok), :process [01], :f :txn, :value "
		   "\\[(\\[(:r [0-9]+ (nil|\\[[0-9 ]*\\])|:append [0-9]+ [0-9]+)\\] ?)+\\]\\}$' h.edn",
		1, "0\n");
	expect("grep -c ':type :ok.*:r [0-9]* nil' h.edn", 1, "0\n");
	expect("$SYNOD show h.h5 --history json | python3 -c 'import json, sys; h = json.load(sys.stdin); "
		   "print(len(h), h[79][\"index\"], h[79][\"type\"], len(h[79][\"value\"]) > 0)'",
		0, "80 79 ok True");
	expect(
		"$SYNOD run history.yaml -q -o k.h5 --set workload='{kind: kv, clients: 3, conflict: 1, concurrency: optimistic, "
		"reads: .2}' && $SYNOD show k.h5 --history edn | grep -c ':type :fail, :process [012], :f :txn, :value .\\[:w 0 '",
		0, NULL);
	/* Porcupine knows no failures: whoever asks there is answered. */
	expect(
		"$SYNOD show k.h5 --history porcupine >k.txt; test $(grep -c :invoke k.txt) = $(grep -c :ok k.txt) && "
		"grep -Evc '^\\{:process [012], :type :(invoke|ok), :f :(get|put), :key \"0\", :value (nil|\"[0-9]*\")\\}$' k.txt",
		1, "0\n");
	expect("$SYNOD show h.h5 --history porcupine", 2, "Porcupine's format has only gets and puts of one key (`kv`)");
	/* Who was not answered when time was up may have put, but has got nothing. */
	expect(
		"$SYNOD run history.yaml -q -o u.h5 --set stop='{time: 1 s}' --set workload='{kind: kv, clients: 6, conflict: 1}' && "
		"$SYNOD show u.h5 --history json | grep -c 'info.*\"r\"'",
		0, NULL);
	expect("$SYNOD show u.h5 --history porcupine >u.txt; "
		   "test $(grep -c 'invoke, :f :get' u.txt) = $(grep -c 'ok, :f :get' u.txt) && "
		   "test $(grep -c 'invoke, :f :put' u.txt) -gt $(grep -c 'ok, :f :put' u.txt)",
		0, "");
	/* To Knossos a read of nil matches anything: what nobody has written was written at first. */
	expect("$SYNOD show u.h5 --history edn --key 0 >key.edn; "
		   "grep -Evc ':type :(invoke|info), .*:f :read, :value nil}$|:f :(read|write), :value (-1|[0-9]+)}$' key.edn",
		1, "0\n");
	expect("head -n 2 key.edn && grep -c ':type :ok, .*:f :read, :value -1' key.edn", 0,
		"{:index 0, :time 0, :type :invoke, :process 0, :f :write, :value -1}\n"
		"{:index 1, :time 0, :type :ok, :process 0, :f :write, :value -1}\n");
	expect("$SYNOD show h.h5 --history xml", 2, "--history takes edn, json or porcupine, got 'xml'");
	expect("$SYNOD show h.h5 --history edn --run 3", 2, "has no history of run 3");
	expect("$SYNOD run history.yaml -q --set record=[] -o no.h5 && $SYNOD show no.h5 --history edn", 2,
		"add `record: [history]` to the scenario");
}

/* Of the store: a get that no log has seen, and a put that came too late. */
TEST(a_gets_and_an_aborted_puts_life_are_told)
{
	write_file("kv.yaml",
		"seed: 1\nvalidators: 3\nprotocol:\n  kind: raft\n  reads: index\nstop: {items: 60}\n"
		"network: {latency: {kind: constant, value: 10 ms}}\nrecord: [transactions]\n"
		"workload: {kind: kv, clients: 4, reads: 0.5, conflict: 1, concurrency: optimistic}\n");
	expect("$SYNOD run kv.yaml -q -o kv.h5 && $SYNOD show kv.h5 --csv --table transactions > kv.csv", 0, "completed");
	expect("N=$(awk -F, '$5 == \"get\" && $7 == \"NaN\" && $16 > 0 {print $2; exit}' kv.csv); "
		   "$SYNOD show kv.h5 --transaction $N > get.txt; cat get.txt",
		0, "), a get of key 0 for item ");
	expect("cat get.txt", 0, "\nIt was answered without being ordered: the answer of validator 0 was the last");
	expect("cat get.txt", 0, "\nIts client received version ");
	expect("cat get.txt", 0, " of key 0, written by transaction ");
	expect("N=$(awk -F, '$11 == \"aborted\" && $17 > 0 {print $2; exit}' kv.csv); "
		   "$SYNOD show kv.h5 --transaction $N > put.txt; cat put.txt",
		0, "), a put of key 0 for item ");
	expect("cat put.txt", 0, " of term 1: the first honest validator executed it at ");
	expect("cat put.txt", 0,
		"\nIt was aborted and wrote nothing, because its client did not know the key's latest version, but version ");
	expect("grep -c ', but version [0-9]*. Its client tried again as transaction [0-9]*\\.$' put.txt", 0, "1\n");
	/* The next try is of the same key and item. */
	expect("awk -F, '$17 > 0 {item[$17] = $4} $2 in item {n += item[$2] == $4; m++} END {print (n > 0 && n == m)}' "
		   "kv.csv",
		0, "1\n");
}

/* A quorum of one lets validators differ: the file says so, and how to see it again. */
TEST(what_broke_is_told_and_seen_again)
{
	write_file("broken.yaml",
		"validators: 4\nprotocol: {kind: pbft, quorum: 1, view_timeout: 30 ms}\nstop: {items: 200}\n"
		"network: {latency: {kind: exponential, mean: 20 ms, min: 1 ms}}\nreplications: 2\n"
		"workload: {kind: requests, clients: 4, client_timeout: 60 ms}\n"
		"sweep: {protocol.quorum: [3, 1]}\n");
	expect("$SYNOD run broken.yaml -q -o b.h5; $SYNOD show b.h5 > b.txt; grep -m 1 '^In run' b.txt", 0,
		"(protocol.quorum 1, seed ");
	expect("grep -m 1 '^In run' b.txt", 0, ": committed different batches in one instance; the first holds digest ");
	/* The commands that it gives lead to the same violation. */
	expect("grep '^  synod' b.txt | sed 's/^  synod/$SYNOD/' > again.sh; sh again.sh > again.txt; "
		   "time=$(sed -n 's/^In run.* is broken at \\([0-9.]*\\) s .*/\\1/p;' b.txt | head -n 1); "
		   "awk -v t=$time '$4 == \"violated\" {d = $1 - 1000 * t; print d * d < 1e-12 ? \"same\" : \"other\"; exit}' "
		   "again.txt",
		0, "same");
}

/* A first header has a signer of 96 bytes and its own hash. Its certificate adds three signers. */
TEST(messages_of_primaries_have_their_sizes)
{
	write_file("headers.yaml",
		"validators: 4\nprotocol: pbft\nmempool: {kind: batches, headers: 100 ms}\nworkload: requests\nstop: {items: 1}\n");
	expect("$SYNOD trace headers.yaml --format csv | grep '^v0,v1,primary-[hc]' | head -n 2 | cut -d , -f 3,5", 0,
		"primary-header,128\nprimary-certificate,416\n");
}

ALL_TESTS_WITH(make_folder, remove_folder);

/* The stage that each request of an item without an answer has reached. */
TEST(items_without_an_answer_are_explained)
{
	write_file("open.yaml",
		"seed: 3\nvalidators: 5\nprotocol: raft\nnetwork: {latency: 20 ms}\nstop: {time: 6 s}\n"
		"workload: {kind: requests, clients: 5, arrivals: {kind: regular, rate: 50 /s}}\n");
	static const char *const rows[][2] = {
		{"[{kind: rule, message: reply, action: drop, from: 5 s}]", "5        5       0  replies\n"},
		{"[{kind: rule, message: reply, action: drop, from: 5 s}]", "ms: by rule 0 (faults.0)\n"},
		{"[{kind: rule, message: request, action: drop, from: 5 s}]",
			" 0        -         0        0       0  its arrival"},
		{"[{kind: rule, message: append-answer, action: drop, from: 5 s}]",
			" v0         0        0       0  its commit\n"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char command[400];
		snprintf(command, sizeof(command), "$SYNOD why open.yaml --item 260 --set 'faults=%s'", rows[i][0]);
		expect(command, 0, rows[i][1]);
	}
	expect("$SYNOD why open.yaml --set 'faults=[{kind: rule, message: reply, action: drop, from: 5 s}]'", 0,
		"items have no answer; `--item 2");
	expect("$SYNOD why open.yaml --item 9000 2>&1", 2, "run 0 has no request for item 9000");
	expect("$SYNOD why open.yaml --set 'faults=[{kind: rule, message: reply, action: drop}]' 2>&1", 2,
		"no item was accepted in run 0; `--item 0` shows");
}
