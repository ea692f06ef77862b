#include "command.h"
#include "run/mpi_sweep.h"

#include "studies/bench.h"
#include "protocols/protocol.h"
#include "scenarios/scenario.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static const struct option_spec options[] = {
	{"--pending", NULL, "N",
		"for the event queue benchmark `hold`: number of pending events (default: seven numbers from 16 to 1,000,000)"},
	{"--payload", NULL, "BYTES", "for `hold`: size of the data in an event, in bytes (default: 64)"},
	{"--validators", "-n", "N",
		"for `protocol`: number of validators (default: 4 to 1024); for `kernels`: number of input vectors"},
	{"--columns", NULL, "N",
		"for `kernels`: length of each input vector (default: five sizes from 10 x 1,000 to 10 x 1,000,000)"},
	{"--latency", NULL, "KIND",
		"for `protocol`: the network model, which is normal, constant, or queues (with bandwidth and CPU costs)"},
	{"--repeat", "-r", "N", "number of repetitions; the median is reported (default: 5)"},
	{"--json", NULL, NULL, "print JSON instead of a table: an object for one case, else a list of objects"},
	{0},
};

enum { OPTION_PENDING, OPTION_PAYLOAD, OPTION_VALIDATORS, OPTION_COLUMNS, OPTION_LATENCY, OPTION_REPEAT, OPTION_JSON };

static long long number_or(
	const struct option_values *values, int option, long long otherwise, long long min, long long max, bool *good)
{
	long long number = otherwise;
	if (!option_number(options[option].name, option_last(&values[option]), min, max, &number)) {
		*good = false;
	}
	return number;
}

static const char *const benches[] = {
	"hold", "protocol", "kernels", "timers", "sweep", "raft", "short", "memory", "growth"};
#define BENCHES (sizeof(benches) / sizeof(benches[0]))
enum { BENCH_HOLD, BENCH_PROTOCOL, BENCH_KERNELS, BENCH_TIMERS, BENCH_OTHERS };

/* Benchmarks without options of their own. */
static const struct {
	bool (*run)(struct printer *printer, int repeat);
	bool one; /* has a single case */
} others[BENCHES - BENCH_OTHERS] = {
	{bench_sweeps, true}, {bench_raft, true}, {bench_short, false}, {bench_memory, false}, {bench_growth, false}};

static const char *const latencies[] = {"normal", "constant", "queues"};
#define LATENCIES (sizeof(latencies) / sizeof(latencies[0]))

/* The index of `name` among the names. Returns n for an unknown one, with an error that lists the nearest
 * name and all others. `what`: "protocol". */
static size_t one_of(const char *what, const char *name, const char *const *names, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (strcmp(names[i], name) == 0) {
			return i;
		}
	}
	const char *nearest = nearest_name(name, names, n);
	char all[800];
	names_join(all, sizeof(all), names, n, " and ");
	complain("there is no %s '%s'%s%s%s", what, name, nearest == NULL ? "; there are " : "; did you mean '",
		nearest == NULL ? all : nearest, nearest == NULL ? "" : "'?");
	return n;
}

#define PROTOCOLS_MAX 256

static bool is_protocol(const char *name)
{
	const char *names[PROTOCOLS_MAX];
	size_t n = 0;
	for (; protocol_registry.plugins[n] != NULL; n++) {
		assert(n < PROTOCOLS_MAX);
		names[n] = protocol_registry.plugins[n]->name;
	}
	return one_of("protocol", name, names, n) < n;
}

static bool run_protocols(struct printer *printer, const char *only, long long n, const char *latency, int repeat)
{
	static const uint64_t sizes[] = {4, 16, 64, 128, 256, 1024};
	for (size_t p = 0; protocol_registry.plugins[p] != NULL; p++) {
		const char *name = protocol_registry.plugins[p]->name;
		if (((const struct protocol *)(const void *)protocol_registry.plugins[p])->external) {
			continue; /* depends on the speed of external programs */
		}
		for (size_t l = 0; l < LATENCIES; l++) {
			for (size_t s = 0; s < (n > 0 ? 1 : 6); s++) {
				if ((only != NULL && strcmp(only, name) != 0) ||
					(latency != NULL ? strcmp(latency, latencies[l]) != 0 : only != NULL && l > 0)) {
					continue;
				}
				if (!bench_protocol(printer, name, n > 0 ? (uint64_t)n : sizes[s], latencies[l], repeat)) {
					return false;
				}
			}
		}
	}
	return true;
}

#define KERNEL_ROWS_MIN 3
#define KERNEL_ROWS_MAX 1000
#define KERNEL_NUMBERS_MAX 100000000

/* A size on the command line selects the aggregators, since training has sizes of its own. */
static int run_kernels(struct printer *printer, const char *only, long long n_rows, long long n_columns, int repeat)
{
	size_t first = 0, end = N_BENCH_KERNELS;
	if (only != NULL) {
		first = one_of("kernel", only, bench_kernel_names, N_BENCH_KERNELS);
		end = first + 1;
		if (first == N_BENCH_KERNELS) {
			return EXIT_USAGE;
		}
	}
	if (n_rows > 0 || n_columns > 0) {
		n_rows = n_rows > 0 ? n_rows : 10;
		n_columns = n_columns > 0 ? n_columns : 1000;
		end -= end == N_BENCH_KERNELS;
		if (first == end) {
			complain("`training` has fixed sizes: leave out --validators and --columns");
			return EXIT_USAGE;
		}
		if (n_rows < KERNEL_ROWS_MIN || n_rows > KERNEL_ROWS_MAX || n_rows * n_columns > KERNEL_NUMBERS_MAX) {
			complain("kernels need %d to %d rows and at most %d numbers in all, got %lld x %lld", KERNEL_ROWS_MIN,
				KERNEL_ROWS_MAX, KERNEL_NUMBERS_MAX, n_rows, n_columns);
			return EXIT_USAGE;
		}
		printer->is_list = only == NULL;
	}
	for (size_t i = first; i < end; i++) {
		if (!bench_kernel(printer, i, (uint32_t)n_rows, (uint32_t)n_columns, repeat)) {
			complain("a run of the benchmark failed");
			return EXIT_ENVIRONMENT;
		}
	}
	bench_end(printer);
	return EXIT_DONE;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	static const uint64_t pending_sizes[] = {16, 64, 256, 1000, 10000, 100000, 1000000};
	bool good = true;
	int repeat = (int)number_or(values, OPTION_REPEAT, 5, 1, REPEAT_MAX, &good);
	long long pending = number_or(values, OPTION_PENDING, 0, 1, 100000000, &good);
	long long payload = number_or(values, OPTION_PAYLOAD, 64, 0, 65536, &good);
	long long n = number_or(values, OPTION_VALIDATORS, 0, 1, 100000, &good);
	long long n_columns = number_or(values, OPTION_COLUMNS, 0, 1, KERNEL_NUMBERS_MAX, &good);
	const char *what = n_arguments > 0 ? arguments[0] : NULL;
	const char *only = NULL;
	size_t which = what == NULL ? BENCHES : one_of("bench", what, benches, BENCHES);
	if (what != NULL && which == BENCHES) {
		return EXIT_USAGE;
	}
	if (n_arguments == 2) {
		if (which != BENCH_PROTOCOL && which != BENCH_KERNELS) {
			complain("only `bench protocol` and `bench kernels` take a name");
			return EXIT_USAGE;
		}
		only = arguments[1];
		good = (which == BENCH_KERNELS || is_protocol(only)) && good;
	}
	const char *latency = NULL;
	if (values[OPTION_LATENCY].n > 0) {
		latency = option_last(&values[OPTION_LATENCY]);
		good = one_of("latency", latency, latencies, LATENCIES) < LATENCIES && good;
	}
	if (!good) {
		return EXIT_USAGE;
	}
	bool one = (which == BENCH_HOLD && pending > 0) || (which == BENCH_PROTOCOL && only != NULL && n > 0) ||
		which == BENCH_TIMERS || (which >= BENCH_OTHERS && which < BENCHES && others[which - BENCH_OTHERS].one);
	struct printer printer = {
		.json = {stdout}, .as_json = values[OPTION_JSON].n > 0, .is_list = !one, .n_threads = processors_allowed()};
	if (which == BENCH_KERNELS) {
		return run_kernels(&printer, only, n, n_columns, repeat);
	}
	/* Benchmarks in processes of their own come first, since a child process would inherit this one's memory. */
	bool ran = (which != BENCH_PROTOCOL && which != BENCHES) || run_protocols(&printer, only, n, latency, repeat);
	for (size_t i = BENCHES; ran && i-- > BENCH_OTHERS;) {
		ran = (which != i && which != BENCHES) || others[i - BENCH_OTHERS].run(&printer, repeat);
	}
	if (!ran) {
		complain("a run of the benchmark failed");
		return EXIT_ENVIRONMENT;
	}
	if (which == BENCH_TIMERS || which == BENCHES) {
		bench_cancelled_timers(&printer, repeat);
	}
	for (size_t i = 0; (which == BENCH_HOLD || which == BENCHES) && i < (pending > 0 ? 1 : 7); i++) {
		bench_queue(&printer, pending > 0 ? (uint64_t)pending : pending_sizes[i], (uint64_t)payload, repeat);
	}
	bench_end(&printer);
	return EXIT_DONE;
}

const struct command command_bench = {
	COMMAND("bench", 0, 2),
	.summary = "measure the simulator's speed and memory use on this machine",
	.usage =
		"[hold | protocol [NAME] | kernels [NAME] | timers | sweep | raft | short | memory | growth] [--pending N] [--payload BYTES] "
		"[--validators N] [--columns N] [--latency KIND] [--repeat N] [--json]",
	.example =
		"  synod bench hold --pending 1000 --payload 64 --json\n"
		"  synod bench protocol pbft --validators 128\n"
		"  synod bench kernels krum --validators 100 --columns 30000\n"
		"      time the aggregators and a round of training, which `synod bench` alone skips\n"
		"  synod bench memory\n"
		"      counted_bytes: memory of a run at its end; bytes_per_item: additional memory for each item\n"
		"  The table shows the median, minimum and maximum. heap_ratio is the speedup over a plain binary heap.\n",
};
