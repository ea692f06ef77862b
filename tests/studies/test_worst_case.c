/* The search for the worst attack. */
#include "study.h"

#include "studies/worst_case.h"

#include <math.h>

#define FRAME \
	"validators: 7\nprotocol: none\nstop: {items: 10}\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\n" \
	"aggregator: %s\n"

static void ignore(void *context, uint64_t n_done)
{
}

static void search(const struct study *study, uint64_t n_runs, unsigned n_threads, struct worst_case *found)
{
	const struct worst_case_request request = {.file = study->file,
		.kpi = "mae",
		.n_liars = 2,
		.lowest = .5,
		.highest = 2,
		.n_runs = n_runs,
		.seed = 3,
		.n_threads = n_threads,
		.progress = ignore};
	worst_case_search(&request, found);
	assert_true(found->n > 3);
	assert_string_equal(found->honest, "[]");
}

static double mae(const char *aggregator, const char *attacks)
{
	struct study *study = study_open(FRAME "seed: 77\nreplications: 10\nattacks: %s\n", aggregator, attacks);
	double sum = 0;
	for (size_t r = 0; r < study->n_replications; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		sum += kpi(outcome, "mae");
		outcome_destroy(outcome);
	}
	study_close(study);
	return sum;
}

/* Compares the search with all factors between its limits, on other runs. */
static void compare_with_grid(const char *aggregator)
{
	struct study *study = study_open(FRAME, aggregator);
	struct worst_case found;
	search(study, 1000, 2, &found);
	double worst = 0;
	for (int percent = 50; percent <= 200; percent += 5) {
		char attacks[100];
		snprintf(attacks, sizeof(attacks), "[{kind: targeted, count: 2, threshold: 0, factor: %g}]", percent / 100.);
		worst = fmax(worst, mae(aggregator, attacks));
	}
	assert_true(mae(aggregator, found.attacks[0]) >= .95 * worst);
	worst_case_finish(&found);
	study_close(study);
}

TEST(test_it_is_as_bad_as_a_grid)
{
	compare_with_grid("median");
	compare_with_grid("krum");
}

TEST(test_threads_change_nothing)
{
	struct study *study = study_open(FRAME, "median");
	struct worst_case one, three;
	search(study, 60, 1, &one);
	search(study, 60, 3, &three);
	assert_int_equal(one.n, three.n);
	for (size_t i = 0; i < one.n; i++) {
		assert_string_equal(one.attacks[i], three.attacks[i]);
	}
	worst_case_finish(&one);
	worst_case_finish(&three);
	study_close(study);
}

static double mean_kpi(const char *frame, const char *name, const char *attacks)
{
	struct study *study = study_open("%sseed: 77\nreplications: 4\nattacks: %s\n", frame, attacks);
	double sum = 0;
	for (size_t r = 0; r < study->n_replications; r++) {
		struct outcome *outcome = study_run(study, 0, r);
		sum += kpi(outcome, name);
		outcome_destroy(outcome);
	}
	study_close(study);
	return sum;
}

/* Searches with one liar and few runs, and compares the mean latency with that under an attack by hand. */
static void compare_with_hand(const char *frame, const char *by_hand)
{
	struct study *study = study_open("%s", frame);
	const struct worst_case_request request = {.file = study->file,
		.kpi = "latency_mean_s",
		.n_liars = 1,
		.n_runs = 200,
		.seed = 1,
		.n_threads = 1,
		.progress = ignore};
	struct worst_case found;
	worst_case_search(&request, &found);
	assert_true(mean_kpi(frame, request.kpi, found.attacks[0]) >= .95 * mean_kpi(frame, request.kpi, by_hand));
	worst_case_finish(&found);
	study_close(study);
}

/* Only one size of the groups does this harm, and `equivocate` refuses groups that contain the attacker. */
TEST(test_each_size_of_groups_is_tried)
{
	compare_with_hand("validators: 7\nprotocol: simplex\nnetwork: {latency: 30 ms}\n"
					  "workload: {kind: requests, clients: 2}\nstop: {items: 12}\n",
		"[{kind: equivocate, nodes: [0], groups: [[1, 2], [3, 4, 5, 6]]}]");
}

/* The latency grows with the delay, and drops when the validators replace the leader. */
TEST(test_a_cliff_is_approached)
{
	compare_with_hand("validators: 4\nprotocol: {kind: pbft, view_timeout: 300 ms}\nnetwork: {latency: 5 ms}\n"
					  "workload: {kind: requests, clients: 2, client_timeout: 400 ms}\nstop: {items: 6}\n",
		"[{kind: slow-primary, nodes: [0], delay: 680 ms}]");
}

/* The best delay lies above `auto`, just before the clients' and the validators' timeouts have both expired. */
TEST(test_automatic_delays_and_lists_are_varied)
{
	static const char frame[] =
		"validators: 4\nprotocol: {kind: pbft, window: 200, view_timeout: 300 ms}\nnetwork: {latency: 5 ms}\n"
		"workload: {kind: requests, clients: 2, client_timeout: 400 ms}\nstop: {items: 6}\n";
	struct study *study = study_open("%s", frame);
	const struct worst_case_request request = {.file = study->file,
		.kpi = "latency_mean_s",
		.n_liars = 1,
		.n_runs = 600,
		.seed = 1,
		.n_threads = 1,
		.progress = ignore};
	struct worst_case found;
	worst_case_search(&request, &found);
	double by_hand = mean_kpi(frame, request.kpi, "[{kind: slow-primary, nodes: [0], delay: 660 ms}]");
	assert_true(by_hand > 1.5 * mean_kpi(frame, request.kpi, "[{kind: slow-primary, nodes: [0]}]"));
	assert_true(mean_kpi(frame, request.kpi, found.attacks[0]) >= .95 * by_hand);
	bool censors = false, selects = false;
	for (size_t i = 0; i < found.n; i++) {
		censors |= strstr(found.attacks[i], "of: [client ") != NULL;
		selects |= strstr(found.attacks[i], "to: [") != NULL;
	}
	assert_true(censors && selects);
	assert_non_null(strstr(found.left_out[WORST_NOT_VARIED], "`censor.item`"));
	worst_case_finish(&found);
	study_close(study);
}
