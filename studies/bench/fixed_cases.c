/* Cases of `synod bench` that take no options: sweeps, short runs, Raft under load, memory, growth. */
#include "measure.h"

#include <stdio.h>

#define NORMAL "network: {latency: {kind: normal, mean: 10 ms, sd: 2 ms}}\n"

/* Two threads on two cores should double the speed. If other programs use the cores, only `processor_ratio`
 * is meaningful: how much less processor time a run takes when it is alone. */
bool bench_sweeps(struct printer *printer, int repeat)
{
	static const char text[] = "validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 100}\n"
							   "replications: 2000\n" NORMAL;
	unsigned n_threads = printer->n_threads;
	struct figure figures[] = {{"runs_per_s", repeat, {0}}, {"runs_per_s_1_thread", repeat, {0}},
		{"speedup", repeat, {0}}, {"processor_ratio", repeat, {0}}};
	for (int i = 0; i < repeat; i++) {
		struct bench_sweep all, one;
		if (!bench_sweep(text, n_threads, &all) || !bench_sweep(text, 1, &one)) {
			return false;
		}
		figures[0].values[i] = all.runs_per_s;
		figures[1].values[i] = one.runs_per_s;
		figures[2].values[i] = all.runs_per_s / one.runs_per_s;
		figures[3].values[i] = all.processor_ms_per_run / one.processor_ms_per_run;
	}
	char row[64];
	snprintf(row, sizeof(row), "sweep, n = 4, 100 decisions, %u threads", n_threads);
	bench_print(printer, row, BENCH_KEYS({"bench", "sweep"}, {"threads", NULL, n_threads}), figures, 4);
	return true;
}

/* Many short runs, as in typical studies, where the setup of a run matters. */
bool bench_short(struct printer *printer, int repeat)
{
	static const char *const predictors[] = {"oracle", "linear", "forest"};
	for (size_t p = 0; p < sizeof(predictors) / sizeof(predictors[0]); p++) {
		char text[400];
		snprintf(text, sizeof(text),
			"validators: 4\nprotocol: pbft\nstop: {items: 20}\nreplications: %d\npredictor: %s\n" NORMAL
			"workload: dimweight\n",
			p < 2 ? 500 : 3, predictors[p]);
		struct figure figures[] = {{"processor_ms_per_run", repeat, {0}}};
		for (int i = 0; i < repeat; i++) {
			struct bench_sweep measured;
			if (!bench_sweep(text, 1, &measured)) {
				return false;
			}
			figures[0].values[i] = measured.processor_ms_per_run;
		}
		char row[64];
		snprintf(row, sizeof(row), "short, n = 4, 20 parcels, %s", predictors[p]);
		bench_print(printer, row, BENCH_KEYS({"bench", "short"}, {"predictor", predictors[p]}), figures, 1);
	}
	return true;
}

/* Raft with many concurrent requests. */
bool bench_raft(struct printer *printer, int repeat)
{
	static const char text[] = "validators: 5\nprotocol: raft\nstop: {items: 100000}\n"
							   "network: {latency: {kind: lognormal, median: 10 ms, sigma: 0.25}}\n"
							   "workload: {kind: requests, clients: 8, arrivals: {kind: poisson, rate: 5000 /s}}\n";
	struct figure figures[] = {
		{"ns_per_event", repeat, {0}}, {"ms_per_decision", repeat, {0}}, {"peak_MB", repeat, {0}}};
	for (int i = 0; i < repeat; i++) {
		struct bench_protocol measured;
		if (!bench_scenario(text, &measured)) {
			return false;
		}
		figures[0].values[i] = measured.ns_per_event;
		figures[1].values[i] = measured.ms_per_decision;
		figures[2].values[i] = measured.peak_mb;
	}
	bench_print(
		printer, "raft, n = 5, 5000 requests/s", BENCH_KEYS({"bench", "raft"}, {"rate", NULL, 5000}), figures, 3);
	return true;
}

/* The memory of a run and its growth with each item, from two runs of which one is four times as long. The
 * numbers are counted and therefore the same each time. The peak is the operating system's number for the
 * longer run. */
bool bench_memory(struct printer *printer, int repeat)
{
	static const struct {
		const char *name, *text;
		int items;
	} cases[] = {
		{"pbft-requests", "validators: 4\nprotocol: pbft\nworkload: requests\n", 25000},
		{"raft-requests", "validators: 5\nprotocol: raft\nworkload: requests\n", 25000},
		{"raft-kv", "validators: 5\nprotocol: raft\nworkload: {kind: kv, clients: 16}\n", 25000},
		{"pbft-dimweight",
			"validators: 10\nprotocol: pbft\n"
			"workload: {kind: dimweight, arrivals: {kind: poisson, rate: 200 /s}}\n",
			2500},
		{"tendermint-requests", "validators: 4\nprotocol: tendermint\nworkload: requests\n", 2500},
		{"jolteon-requests", "validators: 4\nprotocol: jolteon\nworkload: requests\n", 2500},
		{"mysticeti-requests", "validators: 4\nprotocol: mysticeti\nworkload: requests\n", 2500},
		{"nakamoto-requests", "validators: 4\nprotocol: nakamoto\nworkload: {kind: requests, clients: 16}\n", 2500},
		{"gasper-requests", "validators: 4\nprotocol: gasper\nworkload: {kind: requests, clients: 16}\n", 2500},
		{"raft-ledger", "validators: 5\nprotocol: raft\nworkload: ledger\n", 2500},
	};
	(void)repeat;
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		struct bench_protocol runs[2];
		for (int i = 0; i < 2; i++) {
			char text[400];
			snprintf(text, sizeof(text), "%sstop: {items: %d}\n" NORMAL, cases[c].text,
				i == 0 ? cases[c].items : 4 * cases[c].items);
			if (!bench_scenario(text, &runs[i])) {
				return false;
			}
		}
		struct figure figures[] = {{"counted_bytes", 1, {runs[1].bytes}},
			{"bytes_per_item", 1, {(runs[1].bytes - runs[0].bytes) / (3 * cases[c].items)}},
			{"peak_MB", 1, {runs[1].peak_mb}}};
		char row[64];
		snprintf(row, sizeof(row), "memory, %s, %d items", cases[c].name, 4 * cases[c].items);
		bench_print(printer, row, BENCH_KEYS({"bench", "memory"}, {"case", cases[c].name}), figures, 3);
	}
	return true;
}

/* The growth of a run's cost along several axes. Each case changes one setting and keeps the others. */
bool bench_growth(struct printer *printer, int repeat)
{
	static const char *const base = "protocol: pbft\n" NORMAL;
	static const struct {
		const char *axis, *text; /* contains one %d */
		int values[5];
	} axes[] = {
		{"items", "validators: 4\nworkload: requests\nstop: {items: %d}\n", {1000, 4000, 16000, 64000, 256000}},
		{"validators", "validators: %d\nworkload: requests\nstop: {items: 50}\n", {4, 12, 36, 108, 324}},
		{"clients", "validators: 4\nworkload: {kind: requests, clients: %d}\nstop: {items: 20000}\n",
			{1, 4, 16, 64, 256}},
		{"outstanding", "validators: 4\nworkload: {kind: requests, outstanding: %d}\nstop: {items: 20000}\n",
			{1, 4, 16, 64, 256}},
		{"runs", "validators: 4\nworkload: requests\nstop: {items: 100}\nreplications: %d\n", {10, 40, 160, 640, 2560}},
	};
	for (size_t a = 0; a < sizeof(axes) / sizeof(axes[0]); a++) {
		for (size_t v = 0; v < 5; v++) {
			char text[400], row[64];
			int at = snprintf(text, sizeof(text), "%s", base), value = axes[a].values[v];
			snprintf(text + at, sizeof(text) - (size_t)at, axes[a].text, value);
			struct figure figures[] = {{"processor_ms", repeat, {0}}, {"peak_MB", repeat, {0}}};
			for (int i = 0; i < repeat; i++) {
				struct bench_protocol measured;
				if (!bench_scenario(text, &measured)) {
					return false;
				}
				figures[0].values[i] = measured.processor_ms;
				figures[1].values[i] = measured.peak_mb;
			}
			snprintf(row, sizeof(row), "growth, %d %s", value, axes[a].axis);
			bench_print(printer, row, BENCH_KEYS({"bench", "growth"}, {"axis", axes[a].axis}, {"value", NULL, value}),
				figures, 2);
		}
	}
	return true;
}
