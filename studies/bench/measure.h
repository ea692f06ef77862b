/* The measurements of `synod bench`. Each function measures one case once. The cases repeat the calls, and
 * report medians. */
#ifndef LAB_BENCH_MEASURE_H
#define LAB_BENCH_MEASURE_H

#include "base/clock.h"

#include "studies/bench.h"

#include <stdbool.h>
#include <stdint.h>

/* The hold model. There are always `pending` events, and each one schedules another after 0.1 + Exp(0.9) s, a
 * quarter of them for another entity. Each event has `payload` bytes, which its creator writes and its
 * executor reads. Returns ns for each event. `heap`: uses the binary heap instead of the queue. */
double bench_hold(uint64_t pending, uint64_t payload, bool heap);

/* Sets as many timers, of which a share is cancelled before they expire. Returns ns for each timer.
 * *queue_max: the maximum number of entries in the queue. */
double bench_timers(double cancelled, uint64_t *queue_max);

struct bench_protocol {
	double processor_ms; /* for all its runs */
	double ns_per_message, ns_per_event, messages_per_s, ms_per_decision;
	double peak_mb; /* of a process that only executes this run */
	double bytes;   /* memory at the end of the run, as counted by the laboratory; the same on all machines */
	uint64_t messages;
};

/* Runs `text` (a scenario with one point) in a process of its own and measures its processor time. False if
 * it fails. */
bool bench_scenario(const char *text, struct bench_protocol *out);

struct bench_sweep {
	double runs_per_s;
	double processor_ms_per_run; /* sum over all threads, which grows if they slow each other down */
};

/* Runs all points of `text` with this number of threads. False if a run fails. */
bool bench_sweep(const char *text, unsigned n_threads, struct bench_sweep *out);

/* One measured quantity with its repetitions. Printing sorts them. */
struct figure {
	const char *name;
	int n;
	double values[REPEAT_MAX];
};

/* Members of a case's JSON object that identify it. */
struct bench_key {
	const char *name; /* NULL: the end */
	const char *text; /* NULL: `number` is the value */
	double number;
};
#define BENCH_KEYS(...) ((const struct bench_key[]){__VA_ARGS__, {NULL}})

/* Prints figures. `row`: the name of the case in a table. */
void bench_print(
	struct printer *printer, const char *row, const struct bench_key *keys, struct figure *figures, int n_figures);

#endif
