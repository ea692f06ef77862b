/* The page of `synod trace` that plays a run. */
#include "program.h"

#define CHECK "python3 $SOURCE/tests/cli/trace_page.py"

/* More events than a page holds; the first primary crashes in the middle. The title tries to become markup. */
static const char scenario[] =
	"title: '</script><script>alert(1)</script> <!-- \"a\" & \\'\n"
	"validators: 7\n"
	"protocol: {kind: pbft, view_timeout: 300 ms}\n"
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
		0, "161 of 161 events, 2 moments, 1 items");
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

TEST(a_foreign_page_is_replaced_with_a_note)
{
	expect("$SYNOD trace trace-view-change.yaml -o v.html && $SYNOD trace trace-view-change.yaml -o v.html", 0, NULL);
	expect("echo '<!DOCTYPE html><p>mine' >mine.html; $SYNOD trace trace-view-change.yaml -o mine.html", 0,
		"mine.html is replaced, although synod did not write it");
}

/* On a phone and on a desk, with the keyboard alone; the browser reports nothing. */
TEST(a_page_can_be_used)
{
	if (system("command -v chromium >/dev/null") != 0) {
		skip_without("chromium");
	}
	expect(
		"$SYNOD trace s.yaml -o s.html && (cat s.html; echo '<script>'; cat $SOURCE/tests/cli/trace_page.js; echo '</script>') "
		">m.html; test $(id -u) = 0 && root=--no-sandbox; for width in 390 1200; do "
		"chromium --headless=new $root --disable-gpu --disable-background-networking --disable-component-update "
		"--disable-sync --no-first-run --virtual-time-budget=20000 --enable-logging=stderr --user-data-dir=$PWD/profile "
		"--window-size=$width,800 --dump-dom file://$PWD/m.html 2>log.txt >dom.html; "
		"grep -q '<title>no mistakes' dom.html || { grep '<title>' dom.html; exit 1; }; grep CONSOLE log.txt && exit 1; done; "
		"echo used",
		0, "used");
}

ALL_TESTS_WITH(prepare, remove_folder);
