/* Cases of `synod bench` for the queue, the timers and the protocols. */
#include "measure.h"

#include <string.h>

void bench_queue(struct printer *printer, uint64_t pending, uint64_t payload, int repeat)
{
	struct figure figures[] = {
		{"ns_per_event", repeat, {0}}, {"heap_ns_per_event", repeat, {0}}, {"heap_ratio", repeat, {0}}};
	for (int i = 0; i < repeat; i++) {
		figures[0].values[i] = bench_hold(pending, payload, false);
		figures[1].values[i] = bench_hold(pending, payload, true);
		figures[2].values[i] = figures[1].values[i] / figures[0].values[i];
	}
	char row[64];
	snprintf(
		row, sizeof(row), "hold, %llu pending, %llu bytes", (unsigned long long)pending, (unsigned long long)payload);
	bench_print(printer, row,
		BENCH_KEYS({"bench", "hold"}, {"pending", NULL, (double)pending}, {"payload", NULL, (double)payload}), figures,
		3);
}

/* Runs the given number of decisions of a protocol. */
static bool decide(
	const char *name, uint64_t n, const char *latency, uint64_t decisions, struct bench_protocol *measured)
{
	char text[512];
	bool queues = strcmp(latency, "queues") == 0;
	snprintf(text, sizeof(text),
		"validators: %llu\nprotocol: %s\nworkload: {kind: requests, clients: 4}\nstop: {items: %llu}\n"
		"defaults: {protocol pbft: {window: 200}}\n" /* each request is a decision of its own */
		"network: {latency: %s%s}\n%s",
		(unsigned long long)n, name, (unsigned long long)decisions,
		strcmp(latency, "constant") == 0 ? "{kind: constant, value: 10 ms}" : "{kind: normal, mean: 10 ms, sd: 2 ms}",
		queues ? ", bandwidth: 1 Gbit/s" : "",
		queues ? "node: {send: 1 us, receive: 1 us, sign: 2 us, verify: 2 us}\n" : "");
	return bench_scenario(text, measured);
}

/* The number of decisions for about a fifth of a second, estimated from the messages of the first decision. */
static uint64_t decisions_for(const struct bench_protocol *first)
{
	double wanted = 3e6 / (double)first->messages;
	return wanted < 1 ? 1 : wanted > 20000 ? 20000 : (uint64_t)wanted;
}

bool bench_protocol(struct printer *printer, const char *name, uint64_t n, const char *latency, int repeat)
{
	struct bench_protocol measured;
	if (!decide(name, n, latency, 1, &measured)) {
		return false;
	}
	uint64_t decisions = decisions_for(&measured);
	struct figure figures[] = {{"ns_per_message", repeat, {0}}, {"M_messages_per_s", repeat, {0}},
		{"ms_per_decision", repeat, {0}}, {"peak_MB", repeat, {0}}};
	for (int i = 0; i < repeat; i++) {
		if (!decide(name, n, latency, decisions, &measured)) {
			return false;
		}
		figures[0].values[i] = measured.ns_per_message;
		figures[1].values[i] = measured.messages_per_s / 1e6;
		figures[2].values[i] = measured.ms_per_decision;
		figures[3].values[i] = measured.peak_mb;
	}
	char row[64];
	snprintf(row, sizeof(row), "%s, n = %llu, %s", name, (unsigned long long)n, latency);
	bench_print(printer, row,
		BENCH_KEYS({"bench", "protocol"}, {"protocol", name}, {"validators", NULL, (double)n}, {"latency", latency}),
		figures, 4);
	return true;
}

void bench_cancelled_timers(struct printer *printer, int repeat)
{
	struct figure figures[] = {{"ns_per_timer", repeat, {0}}, {"cancelled_ns_per_timer", repeat, {0}},
		{"ratio", repeat, {0}}, {"queue_max", repeat, {0}}};
	for (int i = 0; i < repeat; i++) {
		uint64_t queue_max;
		figures[0].values[i] = bench_timers(0, &queue_max);
		figures[1].values[i] = bench_timers(.9, &queue_max);
		figures[2].values[i] = figures[1].values[i] / figures[0].values[i];
		figures[3].values[i] = (double)queue_max;
	}
	bench_print(
		printer, "timers, 90 % cancelled", BENCH_KEYS({"bench", "timers"}, {"cancelled", NULL, .9}), figures, 4);
}
