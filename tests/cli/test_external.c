/* Programs that are nodes of their own: what they agree on is judged, twice the same, and what fails is said. */
#include "printed_notes.h"
#include "program.h"

#include <signal.h>

#ifdef __SANITIZE_ADDRESS__
#define HAS_OWN_HANDLER /* of SIGSEGV */
#endif

static const char scenario[] = "validators: 3\n"
							   "protocol: {kind: external, command: python3 store.py one}\n"
							   "network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.5}}\n"
							   "workload: {kind: kv, clients: 4, conflict: 1}\n"
							   "stop: {items: 60}\n";

/* A register each key: `one`: n0 keeps them all, and the others ask it; `each`: everyone has his own; `unsure`: as
 * `one`, but some requests it refuses, and of some it does not say whether it has done them. */
static const char store[] =
	"import json, sys\nfrom lines import lines\n"
	"node, values, n = None, {}, 0\n"
	"def say(to, **body):\n"
	"    print(json.dumps({'src': node, 'dest': to, 'body': body}), flush=True)\n"
	"def act(b):\n"
	"    global n\n"
	"    key, n = b['key'], n + (sys.argv[1] == 'unsure')\n"
	"    if n % 7 == 2:\n"
	"        return {'type': 'error', 'code': 14, 'text': 'aborted'}\n"
	"    if n % 7 == 4:\n"
	"        if b['type'] == 'write' and n % 2 == 0:\n"
	"            values[key] = b['value']\n"
	"        return {'type': 'error', 'code': 13, 'text': 'who knows'}\n"
	"    if b['type'] == 'read':\n"
	"        return {'type': 'read_ok', 'value': values[key]} if key in values else {'type': 'error', 'code': 20}\n"
	"    if b['type'] == 'cas' and values.get(key) != b['from']:\n"
	"        return {'type': 'error', 'code': 22}\n"
	"    values[key] = b['to'] if b['type'] == 'cas' else b['value']\n"
	"    return {'type': b['type'] + '_ok'}\n"
	"for line in lines():\n"
	"    m = json.loads(line)\n"
	"    b = m['body']\n"
	"    if b['type'] == 'init':\n"
	"        node = b['node_id']\n"
	"        say(m['src'], type='init_ok', in_reply_to=b['msg_id'])\n"
	"    elif b['type'] == 'done':\n"
	"        say(b['client'], in_reply_to=b['id'], **b['answer'])\n"
	"    elif b['type'] == 'do':\n"
	"        say(m['src'], type='done', client=b['client'], id=b['id'], answer=act(b['what']))\n"
	"    elif node == 'n0' or sys.argv[1] == 'each':\n"
	"        say(m['src'], in_reply_to=b['msg_id'], **act(b))\n"
	"    else:\n"
	"        say('n0', type='do', client=m['src'], id=b['msg_id'], what=b)\n";

/* Says at first that it can't serve. */
static const char busy[] =
	"import json, sys\nfrom lines import lines\n"
	"known, n = [], 0\n"
	"for line in lines():\n"
	"    m = json.loads(line)\n"
	"    b, answer = m['body'], {}\n"
	"    if b['type'] in ('echo', 'broadcast', 'read', 'write'):\n"
	"        n += 1\n"
	"        answer = {'type': 'error', 'code': 11} if n < 3 or 'key' in b else {}\n"
	"        if not answer and b['type'] == 'broadcast':\n"
	"            known.append(b['message'])\n"
	"    answer = {'type': b['type'] + '_ok', 'echo': b.get('echo'), 'messages': known, **answer, 'in_reply_to': b['msg_id']}\n"
	"    print(json.dumps({'src': m['dest'], 'dest': m['src'], 'body': answer}), flush=True)\n";

/* Learns the links of all nodes, asks Maelstrom's services, and ends with an error if an answer is not the expected one.
 * Keys and values may be any JSON. */
static const char services[] =
	"import json, sys\nfrom lines import lines\n"
	"a, b = [1, {'b': 2, 'a': 1}], {'x': None}\n"
	"asked = [('lin-kv', {'type': 'read', 'key': a}, {'type': 'error', 'code': 20}),\n"
	"    ('lin-kv', {'type': 'cas', 'key': a, 'from': 1, 'to': 2}, {'type': 'error', 'code': 20}),\n"
	"    ('lin-kv', {'type': 'cas', 'key': a, 'from': 1, 'to': b, 'create_if_not_exists': True}, {'type': 'cas_ok'}),\n"
	"    ('lin-kv', {'type': 'cas', 'key': a, 'from': 1, 'to': 2}, {'type': 'error', 'code': 22}),\n"
	"    ('lin-kv', {'type': 'read', 'key': a}, {'type': 'read_ok', 'value': b}),\n"
	"    ('seq-kv', {'type': 'write', 'key': a, 'value': 3}, {'type': 'write_ok'}),\n"
	"    ('seq-kv', {'type': 'read', 'key': a}, {'type': 'read_ok', 'value': 3}),\n"
	"    ('lww-kv', {'type': 'write', 'key': 1, 'value': 3}, {'type': 'write_ok'}),\n"
	"    ('lin-tso', {'type': 'ts'}, {'type': 'ts_ok', 'ts': 0}),\n"
	"    ('lin-tso', {'type': 'ts'}, {'type': 'ts_ok', 'ts': 1}),\n"
	"    ('lin-tso', {'type': 'read'}, {'type': 'error', 'code': 10})]\n"
	"def say(where, body):\n"
	"    print(json.dumps({'src': node, 'dest': where, 'body': body}), flush=True)\n"
	"for line in lines():\n"
	"    m = json.loads(line)\n"
	"    b = m['body']\n"
	"    if 'in_reply_to' in b:\n"
	"        where, _, wanted = asked[b['in_reply_to']]\n"
	"        if m['src'] != where or not wanted.items() <= b.items():\n"
	"            sys.exit(line)\n"
	"        continue\n"
	"    if b['type'] == 'init':\n"
	"        node = b['node_id']\n"
	"    if b['type'] == 'topology':\n"
	"        assert b['topology'] == {'n0': ['n1', 'n2'], 'n1': ['n0'], 'n2': ['n0']}, line\n"
	"        for i, (where, request, _) in enumerate(asked if node == 'n0' else []):\n"
	"            say(where, {**request, 'msg_id': i})\n"
	"    say(m['src'], {'type': b['type'] + '_ok', 'in_reply_to': b['msg_id'], 'messages': [0]})\n";

#define RUN "$SYNOD run echo.yaml --allow-external -j 1 "
#define AS(mode) RUN "--set protocol.command='python3 -S node.py " mode "' "

/* Each mode is one way in which n1 serves its client. */
static const char echo_node[] =
	"import json, sys\nfrom lines import lines\n"
	"mode, store, known = sys.argv[1], {}, []\n"
	"odd = {'a\\0': 'b\\0c', 'n': [2 ** 63, -7 ** 900], 's': '\\\\u0000' + '1' * 30}\n"
	"def say(src, dest, **body):\n"
	"    print(json.dumps({'src': src, 'dest': dest, 'body': body}), flush=True)\n"
	"for line in lines():\n"
	"    m = json.loads(line)\n"
	"    me, src, b = m['dest'], m['src'], m['body']\n"
	"    kind = b['type']\n"
	"    if kind == 'init' and mode == 'timer':\n"
	"        say(me, src, type='timer', msg_id=1, after_ms=1)\n"
	"    if kind == 'odd':\n"
	"        assert b['odd'] == odd\n"
	"    elif kind == 'number':\n"
	"        known.append(b['number'])\n"
	"    elif 'in_reply_to' in b:\n"
	"        if kind == 'ts_ok':\n"
	"            client, asked = store[b['in_reply_to']]\n"
	"            say(me, client, type='echo_ok', in_reply_to=asked['msg_id'], echo=asked['echo'])\n"
	"    elif kind == 'entry':\n"
	"        say(me, b['client'], type='echo_ok', in_reply_to=b['id'] + 1000 * (mode == 'misquote'), echo=b['echo'])\n"
	"    elif src[0] == 'c' and me == 'n1' and mode in ('quote', 'misquote'):\n"
	"        say(me, 'n0', type='entry', client=src, id=b['msg_id'], echo=b['echo'])\n"
	"    elif src[0] == 'c' and me == 'n1' and mode in ('forward', 'invent'):\n"
	"        say(src, 'n0', **dict(b, msg_id=b['msg_id'] + 1000 * (mode == 'invent')))\n"
	"    elif kind == 'echo' and mode == 'service':\n"
	"        store[b['msg_id']] = src, b\n"
	"        say(me, 'lin-tso', type='ts', msg_id=b['msg_id'])\n"
	"    else:\n"
	"        other = 'n1' if me == 'n0' else 'n0'\n"
	"        if kind == 'echo' and mode in ('odd', 'odd-service'):\n"
	"            say(me, other if mode == 'odd' else 'lin-kv', type='odd', odd=odd)\n"
	"        if kind == 'broadcast':\n"
	"            known.append(b['message'])\n"
	"            say(me, other, type='number', number=b['message'])\n"
	"        say(me, src, type=kind + '_ok', in_reply_to=b['msg_id'], echo=b.get('echo'), messages=known)\n";

/* These programs are Maelstrom's nodes. They say `done` only on systems that cannot see that they are idle. */
static const char lines[] = "import os, sys\n"
							"def lines():\n"
							"    for line in sys.stdin:\n"
							"        yield line\n"
							"        if 'SAYS_DONE' in os.environ: print('done', flush=True)\n";

static void find_out_about_idleness(void)
{
	struct output output = finish(start(RUN "--set protocol.command='echo; cat >/dev/null'"));
	if (strstr(output.out, "must end each answer with the line `done`") != NULL ||
		strstr(output.err, "must end each answer with the line `done`") != NULL) {
		setenv("SAYS_DONE", "1", 1);
	}
	output_free(&output);
}

static void need_idleness(void)
{
	if (getenv("SAYS_DONE") != NULL) {
		skip_without("Linux's view of idle programs");
	}
}

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("kv.yaml", scenario);
	write_file("store.py", store);
	write_file("busy.py", busy);
	write_file("node.py", echo_node);
	write_file("echo.yaml",
		"validators: 2\nprotocol: {kind: external, command: python3 -S node.py plain}\n"
		"network: {latency: 10 ms}\nworkload: {kind: requests, clients: 2}\nstop: {items: 12}\n");
	write_file("lines.py", lines);
	find_out_about_idleness();
	return status;
}

TEST(nobody_starts_programs_unasked)
{
	expect("$SYNOD run kv.yaml", 2, "allow them with --allow-external");
	expect("$SYNOD check kv.yaml", 1, "allow them with --allow-external");
	expect("$SYNOD check kv.yaml --allow-external --set protocol.keep=on", 1, "it belongs under workload.model");
	expect("$SYNOD run kv.yaml --set protocol=raft -q", 0, "completed");
	expect("$SYNOD run kv.yaml --allow-external --set workload=ledger", 2,
		"use the workload requests, kv, transactions or broadcast");
}

TEST(a_register_is_judged)
{
	expect("$SYNOD run kv.yaml --allow-external -q -o a.h5 && $SYNOD verify a.h5 --allow-external", 0, "reproduced");
	expect("$SYNOD run kv.yaml --allow-external -q --set workload.concurrency=optimistic -o b.h5 && "
		   "$SYNOD show b.h5 --csv | head -1 | tr , '\\n' | grep -n '^retries$' | cut -d: -f1 >at; "
		   "$SYNOD show b.h5 --csv | tail -1 | cut -d, -f$(cat at) | grep -v '^0$'",
		0, NULL);
	expect("$SYNOD run kv.yaml --allow-external -q --set protocol.command='python3 store.py each'", 0,
		"linearizability broken");
}

#define UNREPLICATED \
	"kv.yaml --allow-external -q -j 1 --set protocol.command='python3 -S store.py each' --set workload.conflict=0 "

/* With private keys, every client reads only its own writes, from its own validator. */
TEST(a_store_that_replicates_nothing_does_not_pass_in_silence)
{
	expect("$SYNOD run " UNREPLICATED, 0, "was not checked across validators");
	expect("$SYNOD explore " UNREPLICATED "--runs 1", 2, "a search raises workload.conflict to 0.5");
}

TEST(a_trace_shows_no_value_for_a_refusal)
{
	expect(
		"$SYNOD trace kv.yaml --allow-external --set protocol.command='python3 -S busy.py' --set stop='{time: 50 ms}' "
		"--kind reply",
		0, "an error: the command had no effect");
}

/* As Maelstrom's codes have it: what was refused has failed, of the rest nobody knows. Clients go on either way. */
TEST(errors_say_what_they_know)
{
	expect(
		"$SYNOD run kv.yaml --allow-external -q --set protocol.command='python3 store.py unsure' --set record=[history] "
		"-o e.h5",
		0, "completed");
	expect("$SYNOD show e.h5 --history json | python3 -c 'import json, sys, collections as c; "
		   "n = c.Counter((o[\"type\"], o[\"value\"][0][0]) for o in json.load(sys.stdin)); "
		   "print(all(n[t, f] > 2 for t in (\"info\", \"fail\") for f in \"rw\"), n)'",
		0, "True");
	expect(
		"for w in requests '{kind: broadcast, settle: 1 s}'; do "
		"$SYNOD run kv.yaml --allow-external -q --set protocol.command='python3 busy.py' --set workload=\"$w\" --set stop.items=9 --set validators=1 | "
		"grep -o completed; done",
		0, "completed\ncompleted\n");
}

TEST(services_answer_as_in_maelstrom)
{
	write_file("services.py", services);
	expect("$SYNOD run kv.yaml --allow-external -q --set protocol.command='python3 services.py' "
		   "--set network.topology=star --set workload='{kind: broadcast, settle: 1 s}' "
		   "--set stop.items=1",
		0, "completed");
}

TEST(a_request_is_forwarded)
{
	expect(AS("forward"), 0, "completed");
	/* The client asks n1 again if the reply of n0 is lost. */
	expect(AS("forward") "--set faults='[{kind: rule, message: reply, to_nodes: [client 1], nth: 1, action: drop}]'", 0,
		"completed");
	expect(AS("invent"), 1, "n1: the program forwarded a request that no client had sent");
}

/* A new leader answers the requests that it finds in its log. */
TEST(any_node_may_answer_a_request)
{
	expect(AS("quote"), 0, "completed");
	expect(AS("quote") "--set faults='[{kind: rule, message: reply, to_nodes: [client 1], nth: 1, action: drop}]'", 0,
		"completed");
	expect(AS("misquote"), 1, "n0: the program answered a request that no client had sent");
}

TEST(lines_between_nodes_arrive_unchanged)
{
	expect(AS("odd"), 0, "completed");
	expect(AS("odd-service"), 1, "the program wrote an invalid message");
}

TEST(messages_of_services_are_counted)
{
	expect(AS("service") "--json | grep -E '\"messages_per_item\": *(\\{[^}]*\"mean\": *)?2[,}]'", 0, NULL);
}

#define BROADCAST "--set workload='{kind: broadcast, clients: 2, settle: 1 s}' "
#define NO_TIMER "no program asked for a timer"

TEST(lost_messages_without_timers_get_a_note)
{
	expect(RUN BROADCAST "--set faults='[{kind: loss, probability: 0.5}]'", 0, NO_TIMER);
	expect(RUN BROADCAST "--set faults='[{kind: crash, nodes: [1], from: 25 ms, until: 45 ms}]'", 0, NO_TIMER);
	expect_prose(AS("timer") BROADCAST "-q --set faults='[{kind: loss, probability: 0.5}]' || true",
		"one run run # is unsafe: delivery broken at # s at client c0, transaction # [unsafe]");
}

TEST(who_falls_silent_is_named)
{
	need_idleness();
	write_file("silent.sh",
		"read x; n=${x#*'dest\":\"'}; n=${n%%'\"'*}\n"
		"echo \"{'src':'$n','dest':'synod','body':{'type':'init_ok','in_reply_to':1}}\" | tr \"'\" '\"'; cat >/dev/null\n");
	expect("$SYNOD run kv.yaml --allow-external -q --set protocol.command='sh silent.sh'", 0,
		"4 of 4 items are not accepted; n0 has not answered msg_id 1 (`liveness_bound`)\n");
	expect(
		"$SYNOD run kv.yaml --allow-external -q --set protocol.command='python3 busy.py' --set liveness_bound='1 s' | "
		"grep -c 'items are not accepted; n[0-2] has answered msg_id [0-9]* with error 11 (.liveness_bound.)$'",
		0, "1\n");
}

TEST(what_fails_is_said)
{
	static const struct {
		const char *program, *said;
	} cases[] = {
		{"exit 3", "n0: the program ended with status 3"},
		{"echo oh no >&2; exit 4", "n0: the program ended with status 4; its last line on standard error: oh no"},
		{"echo hello; cat", "n0: the program wrote an invalid message"},
		{"read x; echo \\{\\}; cat", "n0: the program wrote an invalid message, without dest or body: '{}'"},
		{"sleep 99", "n0: the program did not read its input within 0.3 s"},
		{"read x; while :; do :; done", "n0: the program was still busy after 0.3 s"},
		{"cat >/dev/null",
			"n0: the program did not answer `init` with `init_ok`: it wrote nothing; does it flush its "
			"output?"},
		{"read x; printf hello; cat >/dev/null", "n0: the program's answer ends without a newline: 'hello'"},
		{"read x; printf 'a\\0b\\n'; cat", "n0: the program's answer contains a NUL byte"},
		{"read x; yes oh no >&2", "n0: the program was still busy after 0.3 s"},
	};
	need_idleness();
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char command[400];
		write_file("broken.sh", cases[i].program);
		snprintf(command, sizeof(command),
			"$SYNOD run kv.yaml --allow-external -q --set protocol.command='sh broken.sh' --set protocol.patience='300 ms'");
		expect(command, 1, cases[i].said);
	}
	expect("$SYNOD run kv.yaml --allow-external -q --set protocol.command='read x; cat /dev/zero'", 1,
		"n0: the program's answer to one line is longer than 16 MiB");
}

/* The program, or what stands for gnuplot, ends synod. No process and no temporary folder stay behind, and the files of
 * an interrupted run are only its journal. */
TEST(nothing_stays_behind)
{
	static const int ends[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};
	for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++) {
		signal(ends[i], SIG_DFL); /* synod does not end by signals that it inherits as ignored, such as under nohup */
	}
	write_file("end.sh",
		"test -z \"$END\" || { echo $$ >$HERE/pid; kill -$END $PPID; exec sleep 5555; }; exec python3 store.py one\n");
	write_file("gnuplot", "#!/bin/sh\n: >box.svg.partial\n. $HERE/end.sh\n");
#ifndef HAS_OWN_HANDLER
	setenv("SEGV", "SEGV", 1);
#endif
	write_file("ends.sh",
		"export HERE=$PWD TMPDIR=$PWD/tmp; mkdir tmp; chmod +x gnuplot; ulimit -c 0\n"
		"$SYNOD run kv.yaml --allow-external -q --set protocol.command='exec sh end.sh' -o end.h5 >/dev/null || exit\n"
		"for END in HUP INT QUIT TERM $SEGV; do export END\n"
		"  for command in 'run kv.yaml --allow-external --set protocol.command=\"exec sh end.sh\"' 'verify end.h5 --allow-external' \\\n"
		"    'report end.h5 -o end.html' 'plot end.h5 -o .'; do\n"
		"    case $END.$command in SEGV.report*|SEGV.plot*) continue;; esac\n"
		"    rm -f pid; eval \"PATH=$PWD:$PATH $SYNOD $command\" >/dev/null 2>&1\n"
		"    test $? -gt 128 && test -s pid && ! kill -0 $(cat pid) 2>/dev/null && rmdir tmp && mkdir tmp && ! ls *.partial 2>/dev/null || echo $END $command\n"
		"  done\ndone\n");
	expect("sh ends.sh >wrong 2>&1; cat wrong; test ! -s wrong", 0, NULL);
}

ALL_TESTS_WITH(prepare, remove_folder);
