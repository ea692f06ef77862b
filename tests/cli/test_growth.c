/* Time in proportion to the input, in instructions, which callgrind counts: ten times the input may take a third more than
 * ten times as many. */
#include "program.h"

#define SWEEP(key, unit) \
	"(printf 'validators: 2\\nprotocol: none\\nworkload: requests\\nstop: {items: 1}\\nsweep: {" key ": ['; " \
	"seq -s ' " unit ", ' 1001 $((1000 + N)); echo ' " unit \
	"]}') >$N.yaml; $SYNOD run $N.yaml -q -o $N.h5 >/dev/null; "

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("gnuplot",
		"#!/bin/sh\necho '<svg viewBox=\"0 0 9 9\"><desc></desc></svg>' >${4%gp}svg.partial\n"
		"printf 'IEND\\256B`\\202' >${4%gp}png.partial\n");
	write_file("costs.sh",
		"chmod +x gnuplot; PATH=$PWD:$PATH; valgrind --tool=callgrind --callgrind-out-file=/dev/null \"$@\" 2>log >/dev/null "
		"&& sed -n 's/.*Collected : //p' log || cat log >&2\n");
	write_file("streamlet.yaml",
		"validators: 4\nprotocol: {kind: streamlet, delta: 5 us}\nnetwork: {latency: 20 ms}\nworkload: requests\n");
	return status;
}

TEST(time_grows_with_the_input)
{
	static const struct {
		const char *prepare, *command;
		int n;
	} rows[] = {
		{SWEEP("stop.time", "s"), "$SYNOD plot $N.h5 --kind line --kpi messages -o f$N", 1100},
		{SWEEP("network.latency.value", "us"), "$SYNOD report $N.h5 -o r.html", 400},
		{"", "$SYNOD run streamlet.yaml -q --set stop.events=$N", 4000},
	};
	if (system("valgrind --version >/dev/null 2>&1") != 0) {
		skip_without("valgrind");
	}
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		double costs[2];
		for (int k = 0; k < 2; k++) {
			char command[1000];
			snprintf(command, sizeof(command), "N=%d; %s sh costs.sh %s", k == 0 ? rows[i].n : 10 * rows[i].n,
				rows[i].prepare, rows[i].command);
			struct output output = finish(start(command));
			costs[k] = strtod(output.out, NULL);
			if (costs[k] <= 0) {
				fail_msg("`%s` has failed:\n%s", command, output.err);
			}
			output_free(&output);
		}
		if (costs[1] > 13.3 * costs[0]) {
			fail_msg("%s: %g times as many instructions for ten times the input", rows[i].command, costs[1] / costs[0]);
		}
	}
}

ALL_TESTS_WITH(prepare, remove_folder);
