/* Feeds sweeps of known costs to the estimate, and compares it with the time that they still take. No clock is read. */
#include "study.h"

#include "studies/time_left.h"

#include <math.h>

#define RUNS_MAX 1200
#define THREADS_MAX 16
#define N_LOOKS 20

struct planned {
	uint64_t point;
	double began_s, took_s;
};

/* A sweep as the pool executes it. A run prepares itself for a share of its time, and then works evenly.
 * Its items arrive before their work and are accepted after it, while the share `in_flight` of them is under way. The more
 * these are, the more the first items cost. */
struct model {
	const struct study *study;
	size_t n_runs, n_threads;
	double preparation, in_flight, n_items, total_s;
	struct planned runs[RUNS_MAX];
};

struct tally {
	size_t n_looks, n_about, n_wrong;
};

static double draw(uint64_t *state)
{
	*state = *state * 6364136223846793005U + 1442695040888963407U;
	return (double)(*state >> 11) * 0x1p-53;
}

/* `step` is coprime to the number of points. Replications differ by up to 20 %. */
static void schedule(struct model *model, const double *costs_s, size_t step, uint64_t *state)
{
	double free_s[THREADS_MAX] = {0};
	for (size_t i = 0; i < model->n_runs; i++) {
		size_t thread = 0;
		for (size_t other = 1; other < model->n_threads; other++) {
			thread = free_s[other] < free_s[thread] ? other : thread;
		}
		const uint64_t point = i * step % model->study->n_points;
		model->runs[i] = (struct planned){point, free_s[thread], costs_s[point] * (.8 + .4 * draw(state))};
		free_s[thread] += model->runs[i].took_s;
		model->total_s = fmax(model->total_s, free_s[thread]);
	}
}

static struct time_estimate estimate_at(const struct model *model, double now_s)
{
	struct running_run running[THREADS_MAX];
	struct run_all_progress now = {.n_runs = model->n_runs, .elapsed_s = now_s, .running = running};
	struct time_left *left = time_left_create(model->study->file);
	for (const struct planned *run = model->runs; run < model->runs + model->n_runs && run->began_s < now_s; run++) {
		const double took_s = now_s - run->began_s, prepared_s = model->preparation * run->took_s;
		const double work = fmax(took_s - prepared_s, 0) / (run->took_s - prepared_s);
		const double begun = (1 + model->in_flight) * pow(work, 1 + model->in_flight);
		const double n_arrived = ceil(fmin(begun, 1) * model->n_items);
		const double n_accepted = floor(pow(fmax(begun - model->in_flight, 0), 1 + model->in_flight) * model->n_items);
		if (took_s >= run->took_s) {
			now.n_done++;
			time_left_add(left, &(struct run_summary){.point = run->point, .took_s = run->took_s});
		} else {
			running[now.n_running++] = (struct running_run){run->point,
				{took_s, n_arrived / model->n_items, n_accepted / model->n_items},
				.first = {fmin(prepared_s, took_s), fmin(n_arrived, 1) / model->n_items, 0}};
		}
	}
	const struct time_estimate estimate = time_left_estimate(left, &now);
	time_left_destroy(left);
	return estimate;
}

/* Looks from a tenth of the time on. An estimate is within a factor of three, and a lower bound is not too high. */
static void judge(const struct model *model, struct tally *tally)
{
	for (size_t look = 0; look < N_LOOKS; look++) {
		const double now_s = model->total_s * (.1 + .85 * (double)look / (N_LOOKS - 1));
		const struct time_estimate estimate = estimate_at(model, now_s);
		const double ratio = fmax(estimate.left_s, 0) / (model->total_s - now_s);
		tally->n_looks++;
		tally->n_about += !estimate.is_lower_bound;
		tally->n_wrong += !(estimate.is_lower_bound ? ratio <= 1 : ratio > 1. / 3 && ratio < 3);
	}
}

static struct study *open_sweep(const char *sweep, size_t n_replications)
{
	return study_open(
		"validators: 4\nprotocol: raft\nworkload: requests\nstop: {items: 1}\nreplications: %zu\nsweep: %s\n",
		n_replications, sweep);
}

#define SIZES "validators: [4, 16, 64, 128, 256]"
#define PROTOCOLS "protocol: [none, raft, pbft], "

/* The seconds of 20 items with predictions, as measured or extrapolated. One point has nearly all the time, which no other point suggests. */
TEST(one_point_takes_nearly_all_the_time)
{
	static const double costs_s[] = {.01, .02, .1, .34, 1.2, .01, .02, .09, .26, .9, .01, .03, .52, 4.5, 45};
	for (size_t n_replications = 1; n_replications <= 10; n_replications += 9) {
		struct study *study = open_sweep("{" PROTOCOLS SIZES "}", n_replications);
		for (size_t n_threads = 1; n_threads <= THREADS_MAX; n_threads *= 2) {
			struct model model = {
				study, 15 * n_replications, n_threads, .preparation = .01, .in_flight = .6, .n_items = 20};
			struct tally tally = {0};
			schedule(&model, costs_s, 11, &(uint64_t){n_threads});
			judge(&model, &tally);
			assert_int_equal(tally.n_wrong, 0);
			const struct time_estimate early = estimate_at(&model, model.total_s / 5);
			assert_true(early.left_s > model.total_s / 20);
			assert_int_equal(early.costliest, 14);
		}
		study_close(study);
	}
}

/* Each protocol has its own power of the size, and each point a further factor of chance. */
TEST(random_sweeps_get_honest_times)
{
	static const struct {
		const char *sweep;
		size_t n_sizes, n_others, step;
	} shapes[] = {{"none", 1, 1, 1}, {"{" SIZES "}", 5, 1, 4}, {"{" PROTOCOLS SIZES "}", 5, 1, 11},
		{"{" PROTOCOLS SIZES ", workload.size: {from: 1 B, to: 8 B, step: 1 B}}", 5, 8, 77},
		{"{workload.size: {from: 1 B, to: 100 B, step: 1 B}}", 1, 100, 63}};
	struct tally tally = {0};
	uint64_t chance = 1;
	for (size_t i = 0; i < 2 * sizeof(shapes) / sizeof(shapes[0]); i++) {
		const size_t n_replications = i % 2 == 0 ? 1 : 10, n_sizes = shapes[i / 2].n_sizes,
					 n_others = shapes[i / 2].n_others;
		struct study *study = open_sweep(shapes[i / 2].sweep, n_replications);
		for (size_t example = 0; example < 20; example++) {
			const double powers[] = {3 * draw(&chance), 3 * draw(&chance), 3 * draw(&chance)},
						 other = 2 * draw(&chance);
			double costs_s[RUNS_MAX];
			for (size_t p = 0; p < study->n_points; p++) {
				costs_s[p] = pow(3, (double)(p / n_others % n_sizes) * powers[p / n_others / n_sizes]) *
					pow(1 + (double)(p % n_others), other) * exp(draw(&chance));
			}
			struct model model = {study, study->n_points * n_replications, (size_t)1 << example % 5,
				.preparation = .4 * draw(&chance), .in_flight = draw(&chance) * (example % 2 == 0 ? 1 : .05),
				.n_items = example % 2 == 0 ? 20 : 1000};
			schedule(&model, costs_s, shapes[i / 2].step, &chance);
			judge(&model, &tally);
		}
		study_close(study);
	}
	print_message("of %zu looks, %zu say `about`, and %zu are wrong\n", tally.n_looks, tally.n_about, tally.n_wrong);
	assert_true(100 * tally.n_wrong <= tally.n_looks);
	assert_true(3 * tally.n_about >= 2 * tally.n_looks);
}

/* The default of `stop.items` is far above these rounds. Each round is told, since a rule may take long. */
TEST(the_progress_of_a_training_follows_its_rounds)
{
	struct study *study = study_open("validators: 7\nprotocol: pbft\nworkload: {kind: fltrain, rounds: 30}\n");
	struct run_progress progress = {0};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	char error[256];
	assert_true(
		run_one(&(struct run_request){study->file, &study->schemas, .progress = &progress}, &blocks, &summary, error));
	assert_int_equal(progress.n_rounds, 30);
	assert_int_equal(progress.n_ended, 30);
	assert_true(fabs(progress.done - (double)progress.n_ended / 30) < 1e-12);
	run_blocks_finish(&blocks);
	study_close(study);
}

TEST(runs_without_times_give_no_estimate)
{
	struct study *study = open_sweep("none", 4);
	struct time_left *left = time_left_create(study->file);
	assert_true(isnan(time_left_estimate(left, &(struct run_all_progress){4, 1, .elapsed_s = 30}).left_s));
	struct running_run slow = {.now = {.took_s = 20, .begun = .005, .done = .002}};
	const struct run_all_progress now = {.n_runs = 4, .elapsed_s = 20, .running = &slow, .n_running = 1};
	assert_true(isnan(time_left_estimate(left, &now).left_s));
	time_left_destroy(left);
	study_close(study);
}
