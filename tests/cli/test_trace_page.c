/* The page of `synod trace` that plays a run. */
#include "program.h"

#define CHECK "python3 $SOURCE/tests/cli/trace_page.py"
#define CHROMIUM \
	"chromium-headless-shell $([ $(id -u) = 0 ] && echo --no-sandbox) --disable-gpu --disable-background-networking " \
	"--disable-component-update --disable-sync --no-first-run --user-data-dir=$PWD/profile "
/* Reads a page, and prints the items in its list of decisions. */
#define DECIDED \
	"python3 -c 'import json, re, sys; run = json.loads(re.search(\"(?s)id=.data.>(.*?)</script>\", sys.stdin.read())[1]); " \
	"print([it[0] for it in run[\"decisions\"]])'"

/* More events than a page holds; the first primary crashes in the middle. The title tries to become markup. */
static const char scenario[] =
	"title: '</script><script>alert(1)</script> <!-- \"a\" & \\'\n"
	"validators: 7\n"
	"protocol: {kind: pbft, window: 200, view_timeout: 300 ms}\n"
	"stop: {items: 400}\n"
	"network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
	"workload: {kind: requests, arrivals: {kind: poisson, rate: 100 /s}, client_timeout: 100 ms}\n"
	"faults:\n"
	"  - {kind: pause, nodes: [3], from: 1 s, until: 1100 ms}\n"
	"  - {kind: crash, nodes: [0], from: 2 s}\n";

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml", scenario);
	return status;
}

TEST(a_page_has_the_lines_of_the_text)
{
	expect("$SYNOD trace trace-view-change.yaml -o v.html && $SYNOD trace trace-view-change.yaml >v.txt && " CHECK
		   " v.html v.txt",
		0, "168 of 168 events, 2 moments, 1 items");
	expect("$SYNOD trace s.yaml -o s.html && $SYNOD trace s.yaml >s.txt && " CHECK " s.html s.txt", 0, "of ");
	expect("$SYNOD trace s.yaml --format html | cmp - s.html", 0, NULL);
}

TEST(a_long_trace_is_cut)
{
	expect("$SYNOD trace s.yaml -o s.html && $SYNOD trace s.yaml >s.txt && test $(wc -l <s.txt) -gt 30000 && " CHECK
		   " s.html s.txt | awk '$1 > 19900 && $1 <= 20000 && $5 == 4 {print \"full\"}'",
		0, "full");
}

TEST(choices_narrow_a_page)
{
	expect(
		"for o in '--node v1,c0' '--kind view-change,leads,timer' '--without receive' '--from 2100ms --until 2400ms'; do "
		"$SYNOD trace s.yaml $o -o c.html && $SYNOD trace s.yaml $o >c.txt && " CHECK " c.html c.txt || exit 1; done",
		0, " events, ");
	/* A fault that began before the selected time still lasts. */
	expect(
		"$SYNOD trace s.yaml --from '3 s' --until '3001 ms' -o c.html && grep -c '\"moments_texts\":\\[\"crash\",\"pause\",\"resume\"\\]' c.html",
		0, "1\n");
	expect("$SYNOD trace s.yaml --until '1 us' --kind send -o c.html", 0,
		"ms, has no event for these options: change --from");
	expect("$SYNOD trace s.yaml --from '1000 s' -o c.html && $SYNOD trace s.yaml --from '1000 s' >c.txt && " CHECK
		   " c.html c.txt",
		0, "0 of 0 events");
}

/* On a phone and on a desk, with the keyboard alone; the browser reports nothing. */
TEST(a_page_can_be_used)
{
	if (system("command -v chromium-headless-shell >/dev/null") != 0) {
		skip_without("chromium-headless-shell");
	}
	expect(
		"$SYNOD trace s.yaml -o s.html && (cat s.html; echo '<script>'; cat $SOURCE/tests/cli/trace_page.js; echo '</script>') "
		">m.html; for width in 390 1200; do " CHROMIUM "--virtual-time-budget=20000 --enable-logging=stderr "
		"--window-size=$width,800 --dump-dom file://$PWD/m.html 2>log.txt >dom.html; "
		"grep -q '<title>no mistakes' dom.html || { grep '<title>' dom.html; exit 1; }; grep CONSOLE log.txt && exit 1; done; "
		"echo used",
		0, "used");
}

/* Opens the page of a trace in a browser, and compares the value of a function of trace_displays.js with `wanted`. */
static void expect_display(const char *arguments, const char *call, const char *wanted)
{
	if (system("command -v chromium-headless-shell >/dev/null") != 0) {
		skip_without("chromium-headless-shell");
	}
	char command[1500];
	snprintf(command, sizeof(command),
		"$SYNOD trace %s -o d.html && (cat d.html; echo '<script>'; cat $SOURCE/tests/cli/trace_displays.js; "
		"echo \"document.title = 'result: ' + %s;</script>\") >m.html && " CHROMIUM
		"--window-size=390,800 --dump-dom file://$PWD/m.html 2>log.txt | grep -m 1 '<title>'",
		arguments, call);
	expect(command, 0, wanted);
}

/* Two attackers exceed PBFT's bound. Equal delays put the steps of many validators at the same instant. Durability is
 * checked at the end of the run. */
TEST(a_violation_leads_to_its_message_and_is_no_election)
{
	write_file("v.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nworkload: requests\nstop: {items: 3, time: 100 ms}\n"
		"attacks: [{kind: equivocate, nodes: [0, 1]}]\n");
	expect_display("v.yaml --from '1 ms'", "violations()", "result: each leads to commit,the end; 0 black pixels<");
	expect_display("v.yaml --from '1 ms'", "opening()",
		"have decided on different batches at instance 1, which violates agreement.; no digest; an axis<");
}

/* The gateways of `readings` repeat their requests during the election. */
TEST(repeated_requests_are_no_timeouts_of_the_protocol)
{
	write_file("r.yaml",
		"validators: 5\nprotocol: raft\nnetwork: {latency: 5 ms}\nworkload: {kind: readings, client_timeout: 50 ms}\n"
		"stop: {items: 3}\nfaults: [{kind: crash, nodes: [0], from: 1 ms}]\n");
	expect_display("r.yaml", "timeouts($($SYNOD trace r.yaml | grep -c 'timer  *election timeout'))",
		"result: 0 wrong timeouts, and some repeated requests<");
}

/* The only client submits the second item once the first is accepted. */
TEST(the_events_of_a_request_lead_to_its_item)
{
	write_file(
		"i.yaml", "validators: 4\nprotocol: pbft\nnetwork: {latency: 5 ms}\nworkload: requests\nstop: {items: 2}\n");
	expect_display("i.yaml",
		"[...new Set(events.filter(item_of).map(it => (run.kinds[it.kind] ?? it.what) + item_of(it)[0]))]",
		"result: submitted0,request0,reply0,accepted0,submitted1,request1,reply1,accepted1<");
}

/* Jolteon changes its view with each block. The text has the view of each validator at each of its events. */
TEST(a_view_is_right_or_unknown)
{
	write_file("j.yaml",
		"validators: 4\nprotocol: jolteon\nnetwork: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"
		"workload: requests\nstop: {items: 500}\n");
	const char *call =
		"views_at([$($SYNOD trace j.yaml | awk '$2 == \"v2\" && $1 != at { if (at) print \"[\" at \",\" view "
		"\"],\" } $2 == \"v2\" { at = $1; view = $3 }')])";
	expect_display("j.yaml", call, "result: right, unknown<");
	expect_display("j.yaml --kind proposed", call, "result: right, unknown<");
	expect_display("j.yaml", "before_cut()", "result: names the options<");
}

/* The table has 30 items. An attacker adds 3,000 to the mean of three reports, so item i has the error 3,000 + i.
 * It arrives after (i + 1) * 100 ms. */
static void write_decisions(void)
{
	expect(
		"(echo 'a,<b>b</b>,</script>,truth'; seq 0 29 | awk '{ print 100 + $1 \",\" 100 + $1 \",\" 100 + $1 \",100\" }') "
		">d.csv",
		0, NULL);
	write_file("d.yaml",
		"protocol: raft\nnetwork: {latency: 1 ms}\nworkload: {kind: readings, data: d.csv, sources: [a, '<b>b</b>', '</script>'], quorum: n, arrivals: "
		"{kind: regular, rate: 10 /s}}\naggregator: mean\nattacks: [{kind: targeted, offset: 9000, nodes: [1]}]\n"
		"sweep: {scorer: [none]}\n");
}

TEST(the_worst_decisions_have_the_words_of_why)
{
	write_decisions();
	expect(
		"$SYNOD why d.yaml --item 27 | sed '1,/^the reports of/d; /^note on/,$d' | tr -d ' \\n' | od -An -v -tx1 | tr -d ' \\n' >why.hex",
		0, NULL);
	expect_display("d.yaml", "decision(2, '$(cat why.hex)')",
		"result: 20 from item 29: corrupted to item 10: corrupted; as why; no markup; fits; scorer: none<");
}

TEST(a_page_has_the_decisions_of_its_time)
{
	write_decisions();
	expect("$SYNOD trace d.yaml --from '450 ms' --until '750 ms' -f html | " DECIDED, 0, "[6, 5, 4]");
	expect("$SYNOD trace d.yaml --set workload.min_reports=3 --set 'faults=[{kind: crash, nodes: [2], from: 250 ms}]' "
		   "--set workload.deadline=50ms --set stop.items=4 -f html | " DECIDED,
		0, "[1, 0, 2, 3]");
}

TEST(a_page_names_the_time_that_it_covers)
{
	static const char call[] = "element('about').textContent";
	write_decisions();
	expect_display("d.yaml --until '750 ms'", call, "cover only the time until 750 ms.");
	expect_display("d.yaml --from '0.5 ms'", call, "cover only the time from 0.5 ms.");
}

TEST(a_page_names_the_attackers_of_predictions)
{
	write_file("f.yaml",
		"validators: 4\nprotocol: raft\nworkload: dimweight\nstop: {items: 1}\n"
		"attacks: [{kind: random, nodes: [2]}, {kind: honest, nodes: [3]}]\n");
	expect_display("f.yaml", "element('about').textContent", "Attackers control the predictions of v2. ");
}

TEST(an_item_without_a_value_is_not_called_decided)
{
	write_file("e.yaml",
		"validators: 3\nprotocol: central\nworkload: {kind: dimweight, quorum: n, min_reports: n, deadline: 50 ms}\n"
		"stop: {items: 1}\nfaults: [{kind: crash, nodes: [2]}]\n");
	expect_display("e.yaml", "names_of_decision(0)",
		"result: item 0: no value; Item 0 closed without a value; number 1 is a step<");
}

TEST(the_texts_of_many_senders_are_cut)
{
	write_file("c.yaml",
		"validators: 4\nprotocol: central\nstop: {items: 2}\naggregator: mean\nattacks: [{kind: sign-flip, count: 1}]\n"
		"workload: {kind: fltrain, data: synthetic, features: 2, classes: 2, rows: 8000, population: 4000, cohort: 4000}\n");
	expect("$SYNOD trace c.yaml --kind verdict -o c.html && test $(wc -c <c.html) -lt 250000 && cat c.html", 0,
		"(`synod why` lists the other senders.)\\u000a\",0,\"\\u000aEach update");
}

/* `pages` is a colour scheme, followed by pairs of a page and a call of trace_controls.js. */
static void expect_no_mistakes(const char *pages)
{
	if (system("command -v chromium-headless-shell >/dev/null") != 0) {
		skip_without("chromium-headless-shell");
	}
	char command[1000];
	snprintf(
		command, sizeof(command), "python3 $SOURCE/tests/cli/browser.py $SOURCE/tests/cli/trace_controls.js %s", pages);
	expect(command, 0, "no mistakes");
}

/* Raft's second leader serves 9 clients, which have a line each, or 30, which share one. */
TEST(the_controls_hide_nothing_and_undo_nothing)
{
	write_file("k.yaml",
		"validators: 3\nprotocol: {kind: raft, election_timeout: [100 ms, 200 ms]}\nnetwork: {latency: 5 ms}\n"
		"workload: {kind: requests, clients: 9, arrivals: {kind: regular, rate: 100 /s}, client_timeout: 80 ms}\n"
		"stop: {items: 60}\nfaults: [{kind: crash, nodes: [0], from: 50 ms}]\n");
	write_decisions();
	expect("$SYNOD trace k.yaml -o few.html && $SYNOD trace k.yaml --set workload.clients=30 -o many.html && "
		   "$SYNOD trace k.yaml --node v2 -o v2.html && $SYNOD trace d.yaml -o d.html",
		0, NULL);
	expect_no_mistakes(
		"light few.html '[...search_mistakes(), ...client_mistakes(9)]' many.html '[...client_mistakes(30), ...step_mistakes()]' "
		"d.html '[...decision_mistakes(), ...decision_word_mistakes()]' "
		"v2.html \"node_mistakes($($SYNOD trace k.yaml --node v2 --kind receive | grep -c ' from [vc]'))\"");
}

/* A flapping link makes more faults than the page lists, long before two attackers exceed PBFT's bound. */
TEST(a_page_opens_at_a_late_violation)
{
	write_file("late.yaml",
		"validators: 4\nprotocol: pbft\nnetwork: {latency: 10 ms}\nstop: {time: 1500 ms}\n"
		"workload: {kind: requests, arrivals: {kind: regular, rate: 10 /s}}\n"
		"faults: [{kind: flap, nodes: [3], up: 1 ms, down: 1 ms, until: 1100 ms}]\n"
		"attacks: [{kind: equivocate, nodes: [0, 1], from: 1200 ms}]\n");
	expect("$SYNOD trace late.yaml -o late.html", 0, NULL);
	expect_no_mistakes("dark late.html 'opening_mistakes(1000)'");
}

ALL_TESTS_WITH(prepare, remove_folder);
