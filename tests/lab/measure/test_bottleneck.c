/* What limits the throughput of a run (lab/bottleneck.h). Each answer is put to the test: with twice as much of that
 * resource the throughput rises, and with twice as much of another one it does not. */
#include "study.h"

#include "lab/bottleneck.h"

#include <string.h>

#define RUN "validators: 4\nstop: {time: 1 s}\n"

static const struct {
	enum bottleneck wanted;
	const char *text;
	const char *more, *more_of_another; /* lines that replace those of the text */
} cases[] = {
	{BOTTLENECK_PROCESSOR, "protocol: raft\nworkload: {kind: requests, clients: 4000}\nnode: {receive: 100 us}\n",
		"node: {receive: 50 us}\n", "network: {latency: 5 ms}\n"},
	{BOTTLENECK_PROCESSOR,
		"protocol: mysticeti\nworkload: {kind: requests, clients: 4000}\nnode: {sign: 1 ms, cores: 4}\n",
		"node: {sign: 0.5 ms, cores: 4}\n", "network: {latency: 5 ms}\n"},
	{BOTTLENECK_PROCESSOR, /* an open loop, in which the processors become busy after some time */
		"protocol: mysticeti\nnetwork: {latency: 20 ms}\nnode: {sign: 500 us}\n"
		"workload: {kind: requests, clients: 8, arrivals: {kind: poisson, rate: 4000 /s}}\n",
		"node: {sign: 250 us}\n",
		"workload: {kind: requests, clients: 16, arrivals: {kind: poisson, rate: 4000 /s}}\n"},
	{BOTTLENECK_FULL_CONNECTION,
		"protocol: pbft\nworkload: {kind: requests, clients: 20, size: 10 KB}\nnetwork: {transport: {window: 20 kB}}\n",
		"network: {transport: {window: 40 kB}}\n", "workload: {kind: requests, clients: 24, size: 10 KB}\n"},
	{BOTTLENECK_CARDS_IN_TURN,
		"protocol: hotstuff\nworkload: {kind: requests, clients: 40, size: 10 KB}\nnetwork: {bandwidth: 200 Mbit/s, latency: 100 us}\n",
		"network: {bandwidth: 400 Mbit/s, latency: 100 us}\n",
		"workload: {kind: requests, clients: 50, size: 10 KB}\n"},
	{BOTTLENECK_CARD,
		"protocol: pbft\nworkload: {kind: requests, clients: 200, size: 1 KB}\nnetwork: {bandwidth: 20 Mbit/s}\n",
		"network: {bandwidth: 40 Mbit/s}\n", "network: {bandwidth: 20 Mbit/s, latency: 5 ms}\n"},
	{BOTTLENECK_DELAYS,
		"protocol: {kind: hotstuff, batch: 50}\nworkload: {kind: requests, clients: 400}\nnode: {send: 2 us}\n",
		"network: {latency: 5 ms}\n", "node: {send: 1 us}\n"},
	{BOTTLENECK_DELAYS, "protocol: {kind: tendermint, batch: 1}\nworkload: {kind: requests, clients: 4}\n",
		"network: {latency: 5 ms}\n", "workload: {kind: requests, clients: 8}\n"},
	{BOTTLENECK_WINDOW, "protocol: {kind: raft, window: 2, batch: 1}\nworkload: {kind: requests, clients: 40}\n",
		"protocol: {kind: raft, window: 4, batch: 1}\n", "workload: {kind: requests, clients: 80}\n"},
	{BOTTLENECK_CLIENTS, "protocol: pbft\nworkload: {kind: requests, clients: 5}\nnode: {crypto: ed25519}\n",
		"workload: {kind: requests, clients: 10}\n", "node: {crypto: ed25519, cores: 4}\n"},
	{BOTTLENECK_NONE,
		"protocol: hotstuff\nworkload: {kind: requests, clients: 10, arrivals: {kind: poisson, rate: 900 /s}}\nnode: {send: 2 us}\n",
		"workload: {kind: requests, clients: 10, arrivals: {kind: poisson, rate: 1800 /s}}\n", "node: {send: 1 us}\n"},
	{BOTTLENECK_NONE, /* requests wait for others, and not for an open proposal */
		"protocol: {kind: pbft, batch_delay: 200 ms}\nworkload: {kind: requests, clients: 20}\n",
		"protocol: {kind: pbft, batch_delay: 100 ms}\n", "protocol: {kind: pbft, batch_delay: 200 ms, window: 400}\n"},
	{BOTTLENECK_DELAYS, /* an open loop that does not keep up */
		"protocol: {kind: hotstuff, batch: 10}\nworkload: {kind: requests, arrivals: {kind: poisson, rate: 900 /s}}\n",
		"network: {latency: 5 ms}\n", "workload: {kind: requests, arrivals: {kind: poisson, rate: 1800 /s}}\n"},
	{BOTTLENECK_DELAYS, /* one client fills the blocks of one validator */
		"protocol: {kind: bullshark, batch: 10}\nworkload: {kind: requests, clients: 1, arrivals: 900 /s}\n",
		"network: {latency: 5 ms}\n", "workload: {kind: requests, clients: 1, arrivals: 1800 /s}\n"},
	{BOTTLENECK_DELAYS, "protocol: {kind: mysticeti, batch: 10}\nworkload: {kind: requests, clients: 500}\n",
		"network: {latency: 5 ms}\n", "workload: {kind: requests, clients: 1000}\n"},
	{BOTTLENECK_CLIENTS, "protocol: tusk\nworkload: {kind: requests, clients: 20}\n",
		"workload: {kind: requests, clients: 40}\n", "protocol: {kind: tusk, batch: 800}\n"},
	{BOTTLENECK_CLIENTS, /* most of the latency is the way of the clients' messages */
		"protocol: raft\nworkload: {kind: requests, clients: 3}\nnetwork: {clients: {latency: 60 ms}}\n",
		"workload: {kind: requests, clients: 6}\n", "protocol: {kind: raft, window: 1000}\n"},
	{BOTTLENECK_CLIENTS, /* an item is a read, and then a write */
		"protocol: raft\nworkload: {kind: transactions, clients: 4, isolation: read-committed, reads: 0}\n",
		"workload: {kind: transactions, clients: 8, isolation: read-committed, reads: 0}\n",
		"protocol: {kind: raft, window: 1000}\n"},
	{BOTTLENECK_DELAYS, /* both fill the blocks */
		"protocol: {kind: tendermint, batch: 4}\nworkload: {kind: transactions, clients: 12, isolation: read-committed}\n",
		"network: {latency: 5 ms}\n", "workload: {kind: transactions, clients: 14, isolation: read-committed}\n"},
};

/* The text with `line` in place of the one for the same key. */
static void replaced(char text[600], const char *old, const char *line)
{
	size_t n = strcspn(line, ":") + 1, used = (size_t)snprintf(text, 600, RUN "%s", line);
	for (; *old; old += strcspn(old, "\n") + 1) {
		if (strncmp(old, line, n) != 0) {
			used += (size_t)snprintf(text + used, 600 - used, "%.*s\n", (int)strcspn(old, "\n"), old);
		}
	}
}

static double throughput(const char *text, enum bottleneck *found)
{
	struct outcome *outcome = run_text("%s", text);
	double per_s = kpi(outcome, "throughput_per_s");
	*found = run_bottleneck(scenario_point(outcome->study->file, 0), &outcome->summary);
	outcome_close(outcome);
	return per_s;
}

/* Full blocks at fixed times: neither faster messages nor more clients help. */
TEST(slots_are_no_resource)
{
	enum bottleneck found;
	static const enum bottleneck wanted[] = {BOTTLENECK_CLIENTS, BOTTLENECK_NONE};
	for (int i = 0; i < 2; i++) {
		char text[300];
		snprintf(text, sizeof(text),
			"validators: 4\nstop: {time: 300 s}\nprotocol: {kind: authority, batch: 10}\n"
			"workload: {kind: requests, clients: %d}\n",
			i == 0 ? 5 : 100);
		throughput(text, &found);
		assert_int_equal(found, wanted[i]);
	}
}

TEST(names_the_resource_that_limits)
{
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		enum bottleneck found, other;
		char text[600];
		snprintf(text, sizeof(text), RUN "%s", cases[i].text);
		double before = throughput(text, &found);
		replaced(text, cases[i].text, cases[i].more);
		double with_more = throughput(text, &other);
		replaced(text, cases[i].text, cases[i].more_of_another);
		double with_another = throughput(text, &other);
		if (found != cases[i].wanted || with_more < 1.4 * before || with_another > 1.1 * before) {
			fail_msg("%sis limited by %d, wanted %d: %.0f /s, with %s%.0f /s, with %s%.0f /s", cases[i].text, found,
				cases[i].wanted, before, cases[i].more, with_more, cases[i].more_of_another, with_another);
		}
	}
}

#define FLOOD(rate) \
	"validators: 4\nstop: {time: 4 s}\nwarmup: 2 s\n" \
	"workload: {kind: requests, clients: 4, size: 1 kB, client_timeout: off, arrivals: " #rate " /s}\n"
#define WORKERS(keys) "protocol: jolteon\nnode: {receive_per_mb: 2 s}\nmempool: {kind: batches, size: 10 kB" keys "}\n"

TEST(names_the_cause_of_congestion)
{
	static const struct {
		enum congestion wanted;
		const char *text;
	} floods[] = {
		{CONGESTION_NONE, FLOOD(300) WORKERS(", propose: received")},
		{CONGESTION_VOTERS, FLOOD(1500) WORKERS(", propose: received")},
		{CONGESTION_ACKNOWLEDGEMENTS, FLOOD(1500) WORKERS("")},
		{CONGESTION_MESSAGES, FLOOD(1500) "protocol: raft\nnode: {receive: 1 ms}\n"},
		{CONGESTION_NONE, FLOOD(1500) "protocol: raft\nnode: {execute: 2 ms}\n"},
		{CONGESTION_NONE, FLOOD(1500) "protocol: {kind: hotstuff, batch: 5}\n"},
		{CONGESTION_NONE, FLOOD(300) "protocol: pbft\nfaults: [{kind: crash, nodes: [0, 1], from: 1 s}]\n"},
		{CONGESTION_NONE,
			FLOOD(300) "protocol: {kind: raft, batch: 1}\nmembership: {kind: staking, every: 1, reward: 0}\n"},
		{CONGESTION_TIMEOUTS,
			FLOOD(1500) "protocol: {kind: jolteon, view_timeout: 200 ms, timeout_growth: 1, batch: 65536}\n"
						"network: {transport: {window: 20 kB}}\n"},
	};
	for (size_t i = 0; i < sizeof(floods) / sizeof(*floods); i++) {
		struct outcome *outcome = run_text("%s", floods[i].text);
		enum congestion found = run_congestion(scenario_point(outcome->study->file, 0), &outcome->summary);
		if (found != floods[i].wanted) {
			fail_msg("cause %d instead of %d:\n%s", found, floods[i].wanted, floods[i].text);
		}
		outcome_close(outcome);
	}
}

TEST(the_busier_resource_is_named_from_its_threshold_on)
{
	static const struct {
		struct resource_use use;
		enum bottleneck wanted;
	} uses[] = {
		{{.processor_busy = 1, .card_busy = 1}, BOTTLENECK_PROCESSOR},
		{{.processor_busy = .95, .card_busy = .96}, BOTTLENECK_CARD},
		{{.processor_busy = .9, .closed = true}, BOTTLENECK_PROCESSOR},
		{{.card_busy = .9, .full = true}, BOTTLENECK_CARD},
		{{.processor_busy = .89, .card_busy = .89}, BOTTLENECK_NONE},
		{{.processor_busy = .7, .waits = true, .has_window = true}, BOTTLENECK_PROCESSOR},
		{{.processor_busy = .69, .waits = true, .has_window = true}, BOTTLENECK_WINDOW},
		{{.waits = true, .full = true, .closed = true}, BOTTLENECK_DELAYS},
		{{.full = true, .has_window = true, .closed = true}, BOTTLENECK_CLIENTS},
	};
	for (size_t i = 0; i < sizeof(uses) / sizeof(uses[0]); i++) {
		assert_int_equal(bottleneck_of(&uses[i].use), uses[i].wanted);
	}
}
