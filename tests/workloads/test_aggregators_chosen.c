/* Rules that choose, or weigh, rows by how they lie to one another, against slow and evident ones: mda, dnc, caf,
 * monna; and mixings in a chain. */
#include "aggregators.h"
#include "add_plugins.h"
#include "workloads/builtin.h"

ADD_PLUGINS(aggregator_registry, builtin_aggregators);

#define TRIALS 60

static double apart2(const double *a, const double *b, uint32_t dims)
{
	double sum = 0;
	for (uint32_t k = 0; k < dims; k++) {
		sum += (a[k] - b[k]) * (a[k] - b[k]);
	}
	return sum;
}

static void mean_of_set(const double *values, uint32_t n, uint32_t dims, uint32_t set, double *out)
{
	memset(out, 0, dims * sizeof(*out));
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < dims && (set >> i & 1) != 0; k++) {
			out[k] += values[i * dims + k] / __builtin_popcount(set);
		}
	}
}

static double diameter2(const double *values, uint32_t n, uint32_t dims, uint32_t set)
{
	double most = 0;
	for (uint32_t i = 0; i < n; i++) {
		for (uint32_t k = 0; k < i; k++) {
			bool both = (set >> i & set >> k & 1) != 0;
			most = both ? fmax(most, apart2(values + i * dims, values + k * dims, dims)) : most;
		}
	}
	return most;
}

/* All sets of n - f rows are gone through; several may be as narrow, and the answer is the mean of one of them. */
TEST(test_mda_is_the_narrowest_set)
{
	struct random_stream stream = random_stream_make(11, RANDOM_ITEM, 0);
	double values[10 * 3], out[3], mean[3];
	for (int trial = 0; trial < TRIALS; trial++) {
		uint32_t n = 3 + (uint32_t)random_below(&stream, 8), n_faulty = (uint32_t)random_below(&stream, (n + 1) / 2);
		double least = INFINITY;
		bool found = false;
		fill_normal(&stream, values, 3 * n);
		apply(rule_make("mda"), values, n, 3, n_faulty, out);
		for (uint32_t set = 0; set < 1u << n; set++) {
			if (__builtin_popcount(set) == (int)(n - n_faulty)) {
				least = fmin(least, diameter2(values, n, 3, set));
			}
		}
		for (uint32_t set = 0; set < 1u << n; set++) {
			if (__builtin_popcount(set) == (int)(n - n_faulty) && diameter2(values, n, 3, set) == least) {
				mean_of_set(values, n, 3, set, mean);
				found = found || apart2(mean, out, 3) < 1e-20;
			}
		}
		assert_true(found);
	}
	/* Two pairs are as close: the first stays. */
	assert_true(number("mda", (double[]){10, 1, 0}, 3, 1) == .5);
	assert_true(number("mda", (double[]){2, 1, 0}, 3, 1) == 1.5);
}

/* With single numbers, the narrowest set is a window of the sorted ones. The sets of the search span three words. */
TEST(mda_finds_the_narrowest_window_of_many_numbers)
{
	enum { N = 150, N_FAULTY = 49, N_KEPT = N - N_FAULTY };
	struct random_stream stream = random_stream_make(31, RANDOM_ITEM, 0);
	double ascending[N] = {}, mixed[N] = {}, mean = 0;
	for (int i = 1; i < N; i++) {
		mixed[i * 7 % N] = ascending[i] = ascending[i - 1] + random_unit(&stream);
	}
	int best = 0;
	for (int first = 1; first <= N_FAULTY; first++) {
		if (ascending[first + N_KEPT - 1] - ascending[first] < ascending[best + N_KEPT - 1] - ascending[best]) {
			best = first;
		}
	}
	for (int i = 0; i < N_KEPT; i++) {
		mean += ascending[best + i] / N_KEPT;
	}
	assert_near(number("mda", mixed, N, N_FAULTY), mean, 1e-10);
}

/* A whole weight acts like so many copies of its value, whose plain median needs only counting. */
TEST(the_weighted_median_is_that_of_repeated_values)
{
	enum { N_MOST = 40, N_VALUES = 12 };
	struct random_stream stream = random_stream_make(32, RANDOM_ITEM, 0);
	const struct plugin_value rule = rule_make("weighted-median");
	for (uint32_t trial = 0; trial < 1000; trial++) {
		const uint32_t n = 1 + trial % N_MOST;
		double values[N_MOST], scores[N_MOST], median;
		uint64_t n_copies[N_VALUES] = {}, n_all = 0;
		for (uint32_t i = 0; i < n; i++) {
			const uint64_t value = random_below(&stream, N_VALUES), weight = random_below(&stream, 4) + (i == 0);
			values[i] = (double)value;
			scores[i] = (double)weight / 10;
			n_copies[value] += weight;
			n_all += weight;
		}
		int low = 0, high = 0; /* the values of the two middle copies */
		for (uint64_t value = 0, n_up_to = 0; value < N_VALUES; value++) {
			n_up_to += n_copies[value];
			low += n_up_to <= (n_all - 1) / 2;
			high += n_up_to <= n_all / 2;
		}
		aggregator_apply(
			&rule, &(struct rows){.n = n, .dims = 1, .values = values, .scores = scores}, 0, &median, &arena);
		assert_near(median, (low + high) / 2., 0);
	}
}

/* The rule `mda` minimises the diameter. The others minimise the total squared distance from a centre. */
static double cost_of_set(const double *values, uint32_t n, uint32_t dims, const double *centre, uint32_t set)
{
	if (centre == NULL) {
		return diameter2(values, n, dims, set);
	}
	double sum = 0;
	for (uint32_t i = 0; i < n; i++) {
		sum += (set >> i & 1) * apart2(values + i * dims, centre, dims);
	}
	return sum;
}

/* Of two equally good sets, the better one has the first row in which they differ. */
static void expect_earliest_best_set(
	const char *name, const double *values, uint32_t n, uint32_t dims, uint32_t n_faulty, const double *centre)
{
	double least = INFINITY, out[12], mean[12];
	uint32_t best = 0;
	for (uint32_t set = 1; set < 1u << n; set++) {
		if (__builtin_popcount(set) != (int)(n - n_faulty)) {
			continue;
		}
		const double cost = cost_of_set(values, n, dims, centre, set);
		if (cost < least || (cost == least && (set >> __builtin_ctz(set ^ best) & 1) != 0)) {
			least = cost;
			best = set;
		}
	}
	mean_of_set(values, n, dims, best, mean);
	apply(rule_make(name), values, n, dims, n_faulty, out);
	assert_true(apart2(out, mean, dims) < 1e-20);
}

TEST(ties_go_to_the_earlier_row)
{
	struct random_stream stream = random_stream_make(21, RANDOM_ITEM, 0);
	double values[9 * 12];
	for (uint32_t trial = 0; trial < 300; trial++) {
		const uint32_t n = 3 + trial % 7, dims = trial % 3 == 0 ? 12 : trial % 3;
		const uint32_t n_faulty = 1 + (uint32_t)random_below(&stream, (n - 1) / 2);
		fill_rounded(&stream, values, n, dims);
		expect_earliest_best_set("mda", values, n, dims, n_faulty, NULL);
		expect_earliest_best_set("monna", values, n, dims, n_faulty, values);
		const double median = number("median", values, n, 0);
		expect_earliest_best_set("mean-around-median", values, n, 1, n_faulty, &median);
	}
	assert_true(number("dnc", (double[]){5, 7, 3}, 3, 1) == 6);
	assert_true(number("dnc", (double[]){5, 3, 7}, 3, 1) == 4);
}

/* A row that ties with the farthest one loses all its weight, however the unit rounds it. */
TEST(caf_does_not_depend_on_the_unit_of_rounded_readings)
{
	struct random_stream stream = random_stream_make(22, RANDOM_ITEM, 0);
	double values[10], tenths[10];
	for (int trial = 0; trial < 1000; trial++) {
		fill_rounded(&stream, values, 10, 1);
		for (int i = 0; i < 10; i++) {
			tenths[i] = (values[i] + 20) / 10;
		}
		assert_near(10 * number("caf", tenths, 10, 3) - 20, number("caf", values, 10, 3), 1e-6);
	}
}

TEST(the_place_of_an_outlier_does_not_change_bulyan)
{
	assert_true(number("bulyan", (double[]){500, 0, 1, 3, 7, 8, 10}, 7, 1) ==
		number("bulyan", (double[]){0, 1, 3, 7, 8, 10, 500}, 7, 1));
}

/* Returns the total distance from the point, and then moves it by a step of Weiszfeld. */
static double weiszfeld_step(const double *values, uint32_t n, uint32_t dims, double *point)
{
	double next[12] = {0}, total = 0, weights = 0;
	for (uint32_t i = 0; i < n; i++) {
		const double distance = sqrt(apart2(values + i * dims, point, dims)), weight = 1 / fmax(distance, 1e-13);
		total += distance;
		weights += weight;
		for (uint32_t k = 0; k < dims; k++) {
			next[k] += weight * values[i * dims + k];
		}
	}
	for (uint32_t k = 0; k < dims; k++) {
		point[k] = next[k] / weights;
	}
	return total;
}

/* Rows are equal, differ in their last digits, lie between others, or lie far away. */
TEST(no_point_beats_the_geometric_median_of_dependent_rows)
{
	struct random_stream stream = random_stream_make(23, RANDOM_ITEM, 0);
	double values[9 * 12], out[12], point[12];
	const uint32_t with_huge_step = 19351, with_stop_at_a_row = 54882; /* two rare tables */
	for (uint32_t trial = 0; trial <= with_stop_at_a_row; trial++) {
		const uint32_t n = 3 + trial % 7, dims = 2 + trial % 11;
		fill_rounded(&stream, values, n, dims);
		for (uint32_t i = 0; i < n * dims; i++) {
			if (trial % 5 == 1) {
				values[i] *= 1 + 3e-16 * random_normal(&stream);
			} else if (trial % 5 == 2 && i >= 3 * dims) {
				values[i] = values[i - dims] / 3 + 2 * values[i - 3 * dims] / 3;
			} else if (trial % 5 == 3) {
				values[i] = 2 + values[i] / 10;
			}
		}
		values[0] += trial % 3 == 0 ? 1000 : 0;
		if (trial >= 2000 && trial != with_huge_step && trial != with_stop_at_a_row) {
			continue;
		}
		apply(rule_make("geometric-median"), values, n, dims, 0, out);
		mean_of_set(values, n, dims, (1u << n) - 1, point);
		double least = INFINITY;
		for (int step = 0; step < 100; step++) {
			least = fmin(least, weiszfeld_step(values, n, dims, point));
		}
		assert_true(weiszfeld_step(values, n, dims, out) <= least * (1 + 1e-12) + 1e-12);
	}
}

/* Of two columns the direction of the largest variance is known: that of the larger root of the characteristic
 * equation. Gives the variance. */
static double along_two(const double *values, const double *weights, uint32_t n, double *mean, double *apart)
{
	double total = 0, xx = 0, xy = 0, yy = 0;
	mean[0] = mean[1] = 0;
	for (uint32_t i = 0; i < n; i++) {
		total += weights[i];
		mean[0] += weights[i] * values[2 * i];
		mean[1] += weights[i] * values[2 * i + 1];
	}
	mean[0] /= total;
	mean[1] /= total;
	for (uint32_t i = 0; i < n; i++) {
		double x = values[2 * i] - mean[0], y = values[2 * i + 1] - mean[1];
		xx += weights[i] * x * x / total;
		xy += weights[i] * x * y / total;
		yy += weights[i] * y * y / total;
	}
	double root = (xx + yy) / 2 + sqrt((xx - yy) * (xx - yy) / 4 + xy * xy);
	double u = xy, v = root - xx, length = sqrt(u * u + v * v);
	for (uint32_t i = 0; i < n; i++) {
		double along = ((values[2 * i] - mean[0]) * u + (values[2 * i + 1] - mean[1]) * v) / length;
		apart[i] = along * along;
	}
	return root;
}

/* The `n_cut` farthest along the direction go. */
static void dnc_of_two(const double *values, uint32_t n, uint32_t n_cut, double *out)
{
	double ones[10], apart[10], mean[2];
	uint32_t set = (1u << n) - 1;
	for (uint32_t i = 0; i < n; i++) {
		ones[i] = 1;
	}
	along_two(values, ones, n, mean, apart);
	for (uint32_t k = 0; k < n_cut; k++) {
		uint32_t worst = 0;
		for (uint32_t i = 1; i < n; i++) {
			worst = apart[i] > apart[worst] ? i : worst;
		}
		apart[worst] = -1;
		set &= ~(1u << worst);
	}
	mean_of_set(values, n, 2, set, out);
}

/* The paper's Algorithm 2, line by line. */
static void caf_of_two(const double *values, uint32_t n, uint32_t n_faulty, double *out)
{
	double weights[10], apart[10], mean[2], least = INFINITY, left = n;
	mean_of_set(values, n, 2, (1u << n) - 1, out);
	for (uint32_t i = 0; i < n; i++) {
		weights[i] = 1;
	}
	while (left > n - 2.0 * n_faulty) {
		double variance = along_two(values, weights, n, mean, apart), most = 0;
		if (variance < least) {
			least = variance;
			memcpy(out, mean, sizeof(mean));
		}
		for (uint32_t i = 0; i < n; i++) {
			most = weights[i] > 0 ? fmax(most, apart[i]) : most;
		}
		left = 0;
		for (uint32_t i = 0; i < n; i++) {
			weights[i] *= fmax(0, 1 - apart[i] / most);
			left += weights[i];
		}
	}
}

TEST(test_dnc_and_caf_look_where_rows_differ_most)
{
	struct random_stream stream = random_stream_make(12, RANDOM_ITEM, 0);
	double values[10 * 2], out[2], expected[2];
	for (int trial = 0; trial < TRIALS; trial++) {
		uint32_t n = 5 + (uint32_t)random_below(&stream, 6);
		uint32_t n_faulty = 1 + (uint32_t)random_below(&stream, (n - 1) / 2);
		fill_normal(&stream, values, 2 * n);
		apply(rule_make("dnc"), values, n, 2, n_faulty, out);
		dnc_of_two(values, n, n_faulty, expected);
		assert_true(apart2(out, expected, 2) < 1e-20);
		apply(rule_make("caf"), values, n, 2, n_faulty, out);
		caf_of_two(values, n, n_faulty, expected);
		assert_true(apart2(out, expected, 2) < 1e-16);
	}
}

/* Three who agree, far away along one line, are left out by both. */
TEST(test_colluders_stand_out)
{
	struct random_stream stream = random_stream_make(13, RANDOM_ITEM, 0);
	double values[10 * 4], honest[4], out[4];
	static const char *const names[] = {"dnc", "caf", "mda"};
	fill_normal(&stream, values, 7 * 4);
	mean_of_set(values, 7, 4, 127, honest);
	for (int i = 7 * 4; i < 10 * 4; i++) {
		values[i] = 100;
	}
	for (int rule = 0; rule < 3; rule++) {
		apply(rule_make(names[rule]), values, 10, 4, 3, out);
		assert_true(apart2(out, honest, 4) < 1);
	}
}

TEST(test_monna_finds_the_trusted_sender_wherever_it_stands)
{
	const struct rows rows = {
		.n = 6, .dims = 1, .values = (double[]){90, 1, 3, 2, 2, 4}, .senders = (uint32_t[]){3, 8, 0, 5, 6, 1}};
	struct plugin_value rule = rule_make("monna");
	double out;
	aggregator_apply(&rule, &rows, 1, &out, &arena);
	assert_near(out, 2.4, 1e-15);
	rule = mixed_make("monna", MIXING_BUCKETING); /* 45.5, 2.5 and 3 */
	set_int(rule, "trusted", 8);
	aggregator_apply(&rule, &rows, 1, &out, &arena);
	assert_near(out, 2.75, 0);
	set_int(rule, "trusted", 3);
	aggregator_apply(&rule, &rows, 1, &out, &arena);
	assert_near(out, 24.25, 0);
}

/* In buckets of three, the median of these rows is 1 if the two lies are in different buckets, and else 0. */
TEST(test_buckets_are_drawn_in_each_round_whatever_the_order_of_arrival)
{
	struct plugin_value rule = mixed_make("median", MIXING_BUCKETING);
	set_int(rule, "s", 3);
	struct rows rows = {.n = 9, .dims = 1, .values = (double[9]){3, 3}, .seed = 5}, turned = rows;
	turned.values = (double[9]){[2] = 3, [7] = 3};
	turned.senders = (uint32_t[]){8, 7, 1, 5, 4, 3, 2, 0, 6};
	double n_apart = 0, out, out_turned;
	for (; rows.round < 1000; rows.round++, turned.round++) {
		aggregator_apply(&rule, &rows, 0, &out, &arena);
		aggregator_apply(&rule, &turned, 0, &out_turned, &arena);
		assert_near(out, out_turned, 0);
		n_apart += out;
	}
	assert_near(n_apart, 750, 45); /* 6 of the 8 other places */
}

/* The first result is that of ByzFL's documentation. */
TEST(test_smoothed_steps_approach_the_geometric_median)
{
	const double rows[] = {1, 2, 3, 4, 5, 6, 7, 8, 9};
	struct plugin_value rule = rule_make("geometric-median");
	set_int(rule, "iterations", 3);
	set_real(rule, "smoothing", .1);
	expect_applied(rule, rows, 3, 0, 1e-8, 3.78788764, 4.78788764, 5.78788764);
	set_int(rule, "iterations", 100);
	expect_applied(rule, rows, 3, 0, 1e-9, 4, 5, 6);
	set_real(rule, "smoothing", 100); /* above all distances: the mean */
	assert_near(apply_one(rule, (double[]){1, 2, 9}, 3, 0), 4, 1e-15);
	assert_near(apply_one(rule, (double[]){1.7e308, -1.7e308, 1.7e308}, 3, 0), 1.7e308, 1e306);
}

TEST(test_monna_goes_by_the_trusted_row)
{
	struct plugin_value rule = rule_make("monna");
	const double values[5] = {9, 1, 2, 10, 3};
	assert_near(apply_one(rule, values, 5, 2), 22. / 3, 1e-15); /* 9, 10 and 3 */
	set_int(rule, "trusted", 2);
	assert_near(apply_one(rule, values, 5, 2), 2, 0);
	set_int(rule, "trusted", 7); /* has not spoken: the median, 3, stands for it */
	assert_near(apply_one(rule, values, 5, 2), 2, 0);
}

/* Clipping and ARC of three rows, as ByzFL's documentation has them; a chain is one after the other. */
TEST(test_clipping_and_chains)
{
	const double values[9] = {1, 2, 3, 4, 5, 6, 7, 8, 9};
	struct plugin_value rule = mixed_make("mean", MIXING_CLIPPING);
	double out[3], nnm[3];
	set_real(rule, "norm", 2);
	expect_applied(rule, values, 3, 1, 1e-8, (.53452248 + .91168461 + 1.00514142) / 3,
		(1.06904497 + 1.13960576 + 1.14873305) / 3, (1.60356745 + 1.36752692 + 1.29232469) / 3);
	expect_applied(mixed_make("mean", MIXING_ARC), values, 3, 1, 1e-8, (1 + 4 + 4.41004009) / 3,
		(2 + 5 + 5.04004582) / 3, (3 + 6 + 5.67005155) / 3);
	/* nnm of what was clipped, and not the other way round */
	const double clipped[3] = {-2, 1, 2};
	rule = mixed_make("median", (enum mixing)(MIXING_CLIPPING | MIXING_NNM << PARAM_CHAIN_BITS));
	set_real(rule, "norm", 2);
	apply(rule, (double[]){-50, 1, 8}, 3, 1, 1, out);
	apply(mixed_make("median", MIXING_NNM), clipped, 3, 1, 1, nnm);
	assert_true(out[0] == nnm[0] && out[0] == 1.5);
	/* What the rule needs of buckets of two, nnm before them. */
	rule = mixed_make("krum", (enum mixing)(MIXING_NNM | MIXING_BUCKETING << PARAM_CHAIN_BITS));
	assert_int_equal(aggregator_n_min(&rule, 1), 9);
}

/* From the last answer; without one from 0 (the paper's v_0). */
TEST(test_clipping_starts_at_the_last_answer)
{
	struct plugin_value rule = rule_make("centered-clipping");
	const double values[3] = {1, 2, 30}, previous = 4;
	struct rows rows = {.n = 3, .dims = 1, .values = values};
	double out;
	set_choice(rule, "start", 1);
	set_real(rule, "tau", 1);
	set_int(rule, "iterations", 1);
	aggregator_apply(&rule, &rows, 1, &out, &arena);
	assert_near(out, 1, 1e-15);
	rows.previous = &previous;
	aggregator_apply(&rule, &rows, 1, &out, &arena);
	assert_near(out, 4 - 1. / 3, 1e-15);
}
