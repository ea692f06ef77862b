/* The cases of `synod bench`. Each function measures its cases `repeat` times, and prints the median, the minimum and the
 * maximum of each figure. Those with a result return false if a run failed. */
#ifndef LAB_BENCH_H
#define LAB_BENCH_H

#include "base/json.h"

#define REPEAT_MAX 100

struct printer {
	struct json json; /* its stream also gets the table */
	bool as_json;
	bool is_list;       /* of several objects */
	unsigned n_threads; /* for the case that runs a sweep */
};

void bench_queue(struct printer *printer, uint64_t pending, uint64_t payload, int repeat);
void bench_cancelled_timers(struct printer *printer, int repeat);
/* `latency`: normal, constant or queues. */
bool bench_protocol(struct printer *printer, const char *name, uint64_t n, const char *latency, int repeat);
bool bench_sweeps(struct printer *printer, int repeat);
bool bench_raft(struct printer *printer, int repeat);
bool bench_short(struct printer *printer, int repeat);
bool bench_memory(struct printer *printer, int repeat);
bool bench_growth(struct printer *printer, int repeat);
/* The names of the kernels' cases: aggregators, and `training` as the last. */
#define N_BENCH_KERNELS 7
extern const char *const bench_kernel_names[N_BENCH_KERNELS];
/* Measures one of them in the usual sizes, or with these numbers of rows and columns if n_rows is not 0. */
bool bench_kernel(struct printer *printer, size_t kernel_i, uint32_t n_rows, uint32_t n_columns, int repeat);

/* Ends the output after the last case. */
void bench_end(struct printer *printer);

#endif
