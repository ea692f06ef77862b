/* Unusual spellings with one meaning: they give the same scenario as the usual ones, and are noted once. */
#include "fakes.h"

#include <stdio.h>

#define HEAD "validators: 4\nprotocol: pbft\n"

static const struct {
	const char *typed, *usual;
	size_t n_notes;
} rows[] = {
	/* units */
	{"network: {latency: 20 MS}", "network: {latency: 20 ms}", 1},
	{"network: {latency: 20msec}", "network: {latency: 20 ms}", 1},
	{"stop: {time: 2 minutes}", "stop: {time: 2 min}", 1},
	{"stop: {time: 1 hour}", "stop: {time: 1 h}", 1},
	{"network: {bandwidth: 1 Gbps}", "network: {bandwidth: 1 Gbit/s}", 1},
	{"workload: {kind: requests, size: 512 bytes}", "workload: {kind: requests, size: 512 B}", 1},
	{"workload: {kind: requests, arrivals: {rate: 50 per second}}",
		"workload: {kind: requests, arrivals: {rate: 50 /s}}", 1},
	{"network: {loss: 30 %}", "network: {loss: 0.3}", 1},
	{"stop: {items: 20 items}", "stop: {items: 20}", 1},
	{"stop: {time: 2 days}", "stop: {time: 2 d}", 1},
	{"stop: {time: 1 min 30 s}", "stop: {time: 90 s}", 1},
	{"stop: {time: 1h30m}", "stop: {time: 5400 s}", 1},
	{"workload: {kind: requests, arrivals: 2.5 ktx/s}", "workload: {kind: requests, arrivals: 2500 /s}", 1},
	{"workload: {kind: requests, arrivals: 3 keys/s}", "workload: {kind: requests, arrivals: 3 /s}", 1},
	{"workload: {kind: requests, arrivals: {rate: 50 requests/s}}",
		"workload: {kind: requests, arrivals: {rate: 50 /s}}", 1},
	/* marks between digits and typeset blanks */
	{"stop: {items: 1_000}", "stop: {items: 1000}", 1},
	{"stop: {items: 1,000,000}", "stop: {items: 1000000}", 1},
	{"stop: {items: 1.000.000}", "stop: {items: 1000000}", 1},
	{"stop: {time: 20\u00a0ms}", "stop: {time: 20 ms}", 0},
	{"stop: {time: \u201c20 ms\u201d}", "stop: {time: 20 ms}", 0},
	{"seed:\u00a05", "seed: 5", 0},
	{"network:\n\u00a0 loss: 0.1", "network:\n  loss: 0.1", 0},
	{"seed: 5,", "seed: 5", 1},
	{"stop: {items: 2k}", "stop: {items: 2000}", 1},
	{"workload: {kind: requests, arrivals: 50 tps}", "workload: {kind: requests, arrivals: 50 /s}", 1},
	/* lists without brackets */
	{"faults: [{kind: crash, nodes: 0, 1}]", "faults: [{kind: crash, nodes: [0, 1]}]", 1},
	{"record: Series, decisions", "record: [series, decisions]", 2},
	{"sweep: {faulty: [1], validators: 4, 7}", "sweep: {faulty: [1], validators: [4, 7]}", 1},
	{"sweep:\n  validators: 4,7", "sweep:\n  validators: [4, 7]", 1},
	{"sweep: {network: {loss: [0, 0.1]}}", "sweep: {network: {loss: [0, 0.1]}}", 0},
	{"network: [{loss: 0.1}, {latency: 5 ms}]", "network: [{loss: 0.1}, {latency: 5 ms}]", 0},
	{"protocol: [raft]", "protocol: [raft]", 0},
	/* plugins without `kind` */
	{"protocol: {type: raft, batch: 8}", "protocol: {kind: raft, batch: 8}", 1},
	{"replications: {until: latency_mean_s}", "replications: {until: latency_mean_s}", 0},
	/* words for no limit and nothing */
	{"stop: {time: never}", "stop: {time: off}", 1},
	{"network: {bandwidth: none}", "network: {bandwidth: unlimited}", 1},
	{"attacks: off", "attacks: none", 1},
	/* names */
	{"workload: Requests", "workload: requests", 1},
	{"scorer: {kind: MAD}", "scorer: {kind: mad}", 1},
	{"aggregator: trimmed_mean", "aggregator: trimmed-mean", 1},
	{"protocol: {kind: Raft, initial_leader: None}", "protocol: {kind: raft, initial_leader: none}", 2},
	{"protocol: {kind: pbft, view_timeout: OFF}", "protocol: {kind: pbft, view_timeout: off}", 1},
	{"record: [Decisions]", "record: [decisions]", 1},
	/* keys */
	{"protocol: {kind: pbft, view-timeout: 1 s}", "protocol: {kind: pbft, view_timeout: 1 s}", 1},
	{"Network:\n  Latency: 5 ms", "network:\n  latency: 5 ms", 2},
	/* each spelling once, wherever it is */
	{"sweep: {network.latency: [10 MS, 20 MS, 50 MS]}", "sweep: {network.latency: [10 ms, 20 ms, 50 ms]}", 1},
	{"sweep: {network.latency: {from: 10 MS, to: 50 MS, step: 10 MS}}",
		"sweep: {network.latency: {from: 10 ms, to: 50 ms, step: 10 ms}}", 1},
	{"sweep: {Protocol.view-timeout: [1 s, 2 s]}", "sweep: {protocol.view_timeout: [1 s, 2 s]}", 1},
	{"sweep: {protocol: [PBFT, {kind: Raft}]}", "sweep: {protocol: [pbft, {kind: raft}]}", 2},
	{"network: {latency: {kind: lognormal, median: \"5 MS\", sigma: 1}}",
		"network: {latency: {kind: lognormal, median: \"5 ms\", sigma: 1}}", 1},
	/* free texts */
	{"title: 20 MS", "title: 20 MS", 0},
	{"title: PBFT", "title: PBFT", 0},
};

/* Reads the row behind a common beginning, from a file or as settings. */
static struct scenario_file *read_row(const char *row, bool as_sets, size_t *n_notes)
{
	char text[400];
	const char *const defaults[] = {"validators: 4\n", "protocol: pbft\n", "workload: dimweight\n"};
	*text = '\0';
	for (size_t i = 0; i < 3; i++) {
		size_t n = strcspn(defaults[i], ":") + 1;
		strcat(text, as_sets || strncmp(row, defaults[i], n) != 0 ? defaults[i] : "");
	}
	char set[200], *colon;
	snprintf(set, sizeof(set), "%s", row);
	colon = strchr(set, ':');
	*colon = '=';
	const char *sets[] = {set};
	if (!as_sets) {
		strcat(text, row);
		strcat(text, "\n");
	}
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "t.yaml", NULL, sets, as_sets, diagnostics);
	char *printed = NULL;
	size_t size;
	FILE *out = open_memstream(&printed, &size);
	diagnostics_print(diagnostics, out);
	fclose(out);
	diagnostics_destroy(diagnostics);
	if (!file) {
		fail_msg("%s: %s", row, printed);
	}
	*n_notes = 0;
	for (const char *at = printed; (at = strstr(at, " is read as ")); at++) {
		++*n_notes;
	}
	free(printed);
	return file;
}

TEST(test_spellings)
{
	for (size_t i = 0; i < 2 * sizeof(rows) / sizeof(rows[0]); i++) {
		size_t n_typed, n_usual, row = i / 2;
		struct scenario_file *typed = read_row(rows[row].typed, i % 2, &n_typed);
		struct scenario_file *usual = read_row(rows[row].usual, i % 2, &n_usual);
		assert_string_equal(scenario_text(typed), scenario_text(usual));
		if (n_typed != rows[row].n_notes || n_usual != 0) {
			fail_msg("%s: %zu notes", rows[row].typed, n_typed);
		}
		scenario_close(typed);
		scenario_close(usual);
	}
}

/* A single attack need not be in a list, but an entry of the list is not itself a list. */
TEST(a_swept_entry_stays_as_it_is)
{
	static const char text[] = HEAD "workload: dimweight\nattacks: [{kind: silent, count: 1}]\n"
									"sweep: {attacks.0: [{kind: silent, count: 1}, {kind: silent, count: 2}]}\n";
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "t.yaml", NULL, NULL, 0, diagnostics);
	diagnostics_destroy(diagnostics);
	assert_non_null(file);
	assert_int_equal(scenario_n_points(file), 2);
	scenario_close(file);
}

/* A plugin's name may stand before its settings. */
TEST(test_plugins_without_kind)
{
	static const char *const texts[] = {"protocol: {raft: {batch: 8}}", "protocol: {raft, batch: 8}",
		"protocol:\n  raft:\n  batch: 8", "protocol:\n  - kind: raft\n    batch: 8"};
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		char text[200];
		snprintf(text, sizeof(text), "validators: 4\nworkload: requests\n%s\n", texts[i]);
		struct scenario_file *file = read_right(text, NULL, 0);
		const struct plugin_value *protocol = &scenario_point(file, 0)->protocol;
		assert_string_equal(protocol->plugin->name, "raft");
		assert_int_equal(((const struct fake_protocol *)protocol->settings)->batch, 8);
		scenario_close(file);
	}
}

/* Valid values that may mean something else. */
TEST(test_doubts)
{
	static const char *const doubts[][2] = {
		{"title: #1 of two",
			"t.yaml:4:7: note: `#` begins a comment, so this value is empty: put quotes around the text"},
		{"stop: {items: 2.000}", "t.yaml:4:15: note: `2.000` is read as 2: if you mean thousands, omit the point"},
		{"sweep: {network.loss: [0,1, 0,2]}",
			"t.yaml:4:23: note: this list is read as 4 numbers: if you mean decimals, write a point, not a comma"},
	};
	for (size_t i = 0; i < sizeof(doubts) / sizeof(doubts[0]); i++) {
		char text[200], *printed = NULL;
		size_t size;
		snprintf(text, sizeof(text), "validators: 4\nprotocol: pbft\nworkload: requests\n%s\n", doubts[i][0]);
		struct diagnostics *diagnostics = diagnostics_create();
		scenario_close(scenario_parse(text, strlen(text), "t.yaml", NULL, NULL, 0, diagnostics));
		FILE *out = open_memstream(&printed, &size);
		diagnostics_print(diagnostics, out);
		fclose(out);
		diagnostics_destroy(diagnostics);
		if (!strstr(printed, doubts[i][1])) {
			fail_msg("%s: %s", doubts[i][0], printed);
		}
		free(printed);
	}
}
