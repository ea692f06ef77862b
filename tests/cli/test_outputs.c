/* What commands write: names and existing files, two writers, a full disk, and text from strangers. */
#include "program.h"

#include <sys/file.h>

static int prepare(void **state)
{
	if (make_folder(state) != 0) {
		return 1;
	}
	write_file("s.yaml", "# A study\nvalidators: 3\nprotocol: raft\nworkload: requests\nstop: {items: 3}\n");
	expect("$SYNOD run s.yaml -q --set replications=2 -o r.h5", 0, NULL);
	return 0;
}

TEST(an_unusual_extension_gets_a_note)
{
	expect("$SYNOD trace s.yaml -f chrome -o t.csv && grep -q displayTimeUnit t.csv", 0,
		"note: t.csv gets the format .json");
	expect("$SYNOD run s.yaml -q -o r.txt && $SYNOD show r.txt", 0, "note: r.txt gets the format .h5");
	expect("$SYNOD merge r.h5 -o m.xlsx", 0, "note: m.xlsx gets the format .h5");
	expect("$SYNOD run s.yaml -q -o r.JSON", 2, "the extension does not fit");
	expect("$SYNOD plot r.h5 --kind box -o out.pdf -f svg && ls out.pdf/*.svg", 0, "out.pdf is taken for a folder");
}

TEST(a_file_with_the_extension_of_the_output_needs_force)
{
	expect("echo old >t.txt && $SYNOD trace s.yaml -o t.txt", 2, "replace it with --force");
	expect("$SYNOD trace s.yaml -o t.txt --force && $SYNOD trace s.yaml -o t.txt 2>said && test ! -s said", 0, NULL);
	expect(
		"echo '<?xml ' >f.svg && $SYNOD trace s.yaml -o f.svg --force && grep -q Gnuplot f.svg", 0, "saved as f.svg.1");
	/* Scenarios, results and archives stay, under any name. */
	write_file("s.json", "{\"validators\": 3, \"protocol\": \"raft\", \"workload\": \"requests\"}");
	expect("$SYNOD trace s.yaml -o s.json", 2, "replace it with --force");
	expect("cp s.yaml other.yaml && $SYNOD trace s.yaml -f text -o other.yaml", 2, "replace it with --force");
	expect("cp r.h5 result.csv && $SYNOD trace s.yaml -o result.csv", 2, "replace it with --force");
	expect("printf 'PK\\003\\004' >zip.html && $SYNOD trace s.yaml -o zip.html", 2, "replace it with --force");
}

/* Does what the first writer does. */
static int lock(const char *name)
{
	char path[256];
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	int fd = open(path, O_RDWR | O_CLOEXEC);
	assert_int_equal(flock(fd, LOCK_EX), 0);
	return fd;
}

TEST(a_second_writer_is_refused)
{
	write_file("two.txt.partial", "# the first half");
	int fd = lock("two.txt.partial");
	expect("$SYNOD trace s.yaml -o two.txt", 3, "two.txt: another synod process is writing it now");
	expect("cat two.txt.partial", 0, "# the first half");
	close(fd);
	expect("$SYNOD trace s.yaml -o two.txt && $SYNOD trace s.yaml | cmp - two.txt", 0, NULL);
	/* The first writer's script is complete, and gnuplot is still drawing. */
	write_file("gnuplot",
		"#!/bin/sh\nPATH=$USUAL\n$SYNOD trace $HERE/s.yaml -o $HERE/drawn.svg 2>$HERE/second\nexec gnuplot \"$@\"\n");
	expect(
		"chmod +x gnuplot && HERE=$PWD USUAL=$PATH PATH=$PWD:$PATH $SYNOD plot r.h5 --kind box -o drawn.svg && cat second",
		0, "another synod process is writing it now");
}

TEST(a_full_disk_leaves_no_cut_copy)
{
	expect("(echo delay_ms; seq 2000) >delays.csv", 0, NULL);
	write_file("x.yaml",
		"validators: 4\nprotocol: {kind: pbft, quorum: 1}\nworkload: requests\nstop: {items: 4}\n"
		"network: {latency: delays.csv}\n");
	expect("(ulimit -f 4; $SYNOD explore x.yaml --runs 60 -j 1 -o found >/dev/null)", 3,
		"cannot write all of found/delays.csv");
	expect("ls found | grep -v journal | wc -l", 0, "0\n"); /* the journal lets the search continue */
}

TEST(text_from_a_file_cannot_control_the_terminal)
{
	write_file("e.yaml",
		"validators: 3\r\nprotocol: raft\r\nworkload: requests\r\nstop: {items: 3}\r\ntitle: \"one\\ntwo\"\r\n"
		"sweep: {network.latency: [\"b\\a.csv\", \"c\\nd.csv\"]}\r\n");
	expect(
		"printf 'delay_ms\\n5\\n' >\"$(printf 'b\\a.csv')\" && printf 'delay_ms\\n6\\n' >\"$(printf 'c\\nd.csv')\" && "
		"$SYNOD run e.yaml -q -o e.h5 >all && $SYNOD show e.h5 >>all && $SYNOD show e.h5 --csv >>all && "
		"$SYNOD show e.h5 --json >>all && ! grep \"$(printf '\\a')\" all",
		0, NULL);
	expect("$SYNOD show e.h5", 0, "  b\\x07.csv\n");
	expect("$SYNOD show e.h5 | grep -c 'c\\\\nd.csv'", 0, "2\n");
	expect("$SYNOD show e.h5 --scenario >again.yaml && $SYNOD check again.yaml", 0, NULL);
	expect("$SYNOD trace e.yaml", 0, "# one\\ntwo\n# raft");
}

TEST(json_has_the_seed_as_text)
{
	expect("$SYNOD show r.h5 --json | grep -c '\"seed\": \\([0-9]*\\),.*\"seed_text\": \"\\1\"'", 0, "2\n");
}

ALL_TESTS_WITH(prepare, remove_folder);
