/* synod why: explains an item's latency step by step, and its value report by report. */
#include "base/note_list.h"
#include "base/text_wrap.h"
#include "command.h"
#include "stored_run.h"
#include "why_latency.h"
#include "why_unanswered.h"
#include "why_value.h"

#include "lab/run.h"
#include "lab/trace.h"
#include "results/show.h"
#include "scenarios/bundles.h"
#include "scenarios/scenario.h"

#include <stdlib.h>
#include <string.h>

static const struct option_spec options[] = {
	{"--item", NULL, "N",
		"index of the item or training round to explain, even an unanswered one (default: the slowest)"},
	{"--run", NULL, "R",
		"index of the run, as in the result file's table (default: 0; with --worst and a result file, the run with the highest corruption rate)"},
	{"--set", NULL, "KEY=VALUE", "set a key, such as stop.items=100 or attacks.0.count=2 (repeatable)"},
	{"--worst", NULL, NULL,
		"explain the decision with the largest error. If some decisions are corrupted, it is chosen among these. If the workload has no true values, the error is measured from the mean of the honest reports"},
	{0},
};

enum { OPTION_ITEM, OPTION_RUN, OPTION_SET, OPTION_WORST };

struct why {
	const char *stored; /* the file whose run is repeated; NULL: --set changes it */
	struct latency_story latency;
	struct value_story value;
};

static bool explain_worst(const struct value_story *value, long long run)
{
	if (value->text == NULL) {
		complain(
			"run %lld has no aggregate to explain. --worst needs a decided item with predictions, or a round of `fltrain` with a common model",
			run);
		return false;
	}
	const char *largest = value->rank.is_corrupted ? "has the largest error of the corrupted items"
												   : "has the largest error";
	const char *farthest = value->has_labels ? "is farthest from the sound reports"
											 : "is farthest from the honest senders";
	printf("item %lld %s; `--item %lld` also shows its latency\n\n%s", value->item,
		value->rank.has_truth ? largest : farthest, value->item, value->text);
	return true;
}

/* Prints the path and the value of the item, or what an item without an answer waited for. */
static bool explain(
	const struct why *why, struct item_requests *requests, const struct run_summary *summary, uint64_t bundle)
{
	const long long run = (long long)summary->run, n_items = (long long)(kpi_of(summary, "items") / (double)bundle);
	const size_t first = first_unanswered(requests), n_waiting = (size_t)kpi_of(summary, "unanswered");
	if (why->value.seeks_worst) {
		return explain_worst(&why->value, run);
	}
	if (why->latency.found) {
		latency_story_print(&why->latency, &requests->run, &requests->events, bundle);
	} else if (requests->n > 0) {
		item_requests_print(requests);
	} else if (why->latency.item >= n_items) {
		complain("run %lld has no request for item %lld; it has %lld items, numbered from 0", run, why->latency.item,
			n_items);
	} else if (why->latency.item >= 0) {
		complain("item %lld has no answer, and no request for it was submitted to the protocol", why->latency.item);
	} else if (n_waiting > 0) {
		complain("no item was accepted in run %lld; `--item %zu` shows what the first one was waiting for", run, first);
	} else {
		complain("run %lld has no items", run);
	}
	if (n_waiting > 0 && why->latency.found && why->latency.item < 0) {
		printf("\n%zu item%s no answer; `--item %zu` shows what %s waited for\n", n_waiting,
			n_waiting == 1 ? " has" : "s have", first, n_waiting == 1 ? "it" : "the first");
	}
	if (why->value.text != NULL) {
		printf("\n%s", why->value.text);
	} else if (why->value.has_values && why->latency.item < 0) {
		printf("\n`--item N` also explains how an item's value was decided; `--worst` selects the item with the "
			   "largest error\n");
	}
	return why->latency.found || requests->n > 0;
}

/* The workload's own timers and limits can cause a wait that the protocol's steps do not explain. */
static void print_workload_notes(const struct run_summary *summary)
{
	struct text_wrapping wrapping;
	FILE *out = text_wrap_begin(&wrapping, stdout);
	struct note_record note;
	for (const char *texts = summary->notes, *records = summary->note_records;
		 note_record_next(&texts, &records, &note);) {
		fprintf(out, "\nnote on the whole run: %s\n", note.text);
	}
	text_wrap_end(&wrapping, 0);
}

static int answer(struct why *why, const struct scenario_file *file, long long run)
{
	struct item_requests requests = {.item = why->latency.item};
	struct trace_sink sink = item_requests_sink(&requests);
	struct path_listener listener = {&why->latency, latency_story_hear};
	why->value.run = &requests.run;
	why->value.item = why->latency.item;
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	uint64_t n_replications = (uint64_t)scenario_point(file, 0)->replications;
	struct run_request request = {
		.file = file,
		.schemas = &schemas,
		.point = (uint64_t)run / n_replications,
		.replication = (uint64_t)run % n_replications,
		.trace = &sink,
		.paths = why->value.seeks_worst ? NULL : &listener,
		.decisions = &(struct decision_listener){&why->value, value_story_hear},
		.memory = {memory_of_machine(), 1},
	};
	why->latency.scenario = scenario_point(file, request.point);
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256] = "";
	bool good = run_one(&request, &blocks, &summary, error);
	if (good) {
		note_other_run(why->stored, &summary);
	}
	run_blocks_finish(&blocks);
	int status = good ? EXIT_DONE : EXIT_ENVIRONMENT;
	if (!good) {
		complain("%s", error);
	} else if (!explain(why, &requests, &summary, bundle_size(scenario_point(file, request.point)))) {
		status = EXIT_USAGE;
	} else if (!why->value.seeks_worst) {
		latency_story_print_limit(&why->latency, &summary);
		print_workload_notes(&summary);
	}
	if (good && summary.verdict != VERDICT_COMPLETED) {
		fprintf(status == EXIT_DONE ? stdout : stderr,
			"\nthe run %s: %s; `synod trace` of the same run shows its events\n", verdict_predicate(summary.verdict),
			summary.verdict_reason);
	}
	run_schemas_finish(&schemas);
	item_requests_finish(&requests);
	return status;
}

static void print_run(const struct scenario_file *file, long long run, long long n_runs, bool is_worst)
{
	printf("run %lld of %lld%s; choose another run with `--run R`\n", run, n_runs,
		is_worst ? ", which has the highest `corruption_rate`" : "");
	for (size_t key = 0; key < scenario_n_swept(file); key++) {
		char *value = scenario_swept_yaml(file, (size_t)(run / scenario_point(file, 0)->replications), key);
		printf("  %s: %s\n", scenario_swept_key(file, key), value);
		free(value);
	}
	putchar('\n');
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct why why = {.latency.item = -1, .stored = values[OPTION_SET].n == 0 ? arguments[0] : NULL};
	long long number = 0;
	if (!option_number("--item", option_last(&values[OPTION_ITEM]), 0, UINT32_MAX - 1, &why.latency.item)) {
		return EXIT_USAGE;
	}
	why.value.seeks_worst = values[OPTION_WORST].n > 0;
	if (why.value.seeks_worst && why.latency.item >= 0) {
		complain("--item and --worst both choose the item: leave one out");
		return EXIT_USAGE;
	}
	struct scenario_file *file = scenario_given(arguments[0], &values[OPTION_SET], false);
	int status = EXIT_USAGE;
	if (file != NULL) {
		long long n_runs = (long long)scenario_n_points(file) * scenario_point(file, 0)->replications;
		const long long worst = why.value.seeks_worst && values[OPTION_RUN].n == 0 ? most_corrupted_run(why.stored)
																				   : -1;
		if (option_number("--run", option_last(&values[OPTION_RUN]), 0, n_runs - 1, &number)) {
			const bool is_worst = worst >= 0 && worst < n_runs;
			number = is_worst ? worst : number;
			if (n_runs > 1) {
				print_run(file, number, n_runs, is_worst);
			}
			status = answer(&why, file, number);
		}
	}
	latency_story_finish(&why.latency);
	free(why.value.text);
	scenario_close(file);
	return status;
}

const struct command command_why = {
	COMMAND("why", 1, 1),
	.summary = "explain an item's latency and decision, or why it was never answered",
	.usage = "FILE.h5|SCENARIO [--item N | --worst] [--run R] [--set KEY=VALUE]...",
	.example = "  synod why three-attacks --worst\n      show the reports behind the decision with the largest "
			   "error, and the cause of that error\n  synod why crash.yaml --run 10\n      explain the slowest item "
			   "of run 10, and break down the mean latency\n  synod why results/demo.h5 --run 3 --item 17\n",
};
