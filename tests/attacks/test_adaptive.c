/* The attack that searches for what pays against the rule at hand. */
#include "craft.h"
#include "attacks/builtin.h"
#include "add_plugins.h"
#include "workloads/builtin.h"
#include "workloads/steady_rows.h"

ADD_PLUGINS(scorer_registry, builtin_scorers);
ADD_PLUGINS(aggregator_registry, builtin_aggregators);
ADD_PLUGINS(attack_registry, builtin_attacks);

/* A mean of those within `bound` of 1: undecided where all are beyond. */
static bool bounded_mean(
	const void *context, const double *values, uint32_t n, uint32_t dims, double *out, bool *accepted)
{
	double bound = *(const double *)context, sum = 0;
	uint32_t n_near = 0;
	for (uint32_t i = 0; i < n; i++) {
		accepted[i] = fabs(values[i * dims] - 1) <= bound;
		if (accepted[i]) {
			sum += values[i * dims];
			n_near++;
		}
	}
	for (uint32_t k = 0; k < dims; k++) {
		out[k] = sum / n_near;
	}
	return n_near > 0;
}

/* The best lie stands just inside the bound: found to 1e-6 of it, never outside. */
TEST(test_adaptive_stays_just_inside)
{
	SCOPED(fixture, f) = {0};
	static const double honest[] = {.9, 1, 1.1, 1}; /* sd .0816 */
	struct plugin_value attack = attack_make(&f, "adaptive reach=10 steps=50");
	for (double bound = .2; bound < .7; bound += .137) {
		struct craft_defence defence = {bounded_mean, &bound};
		struct craft_view view = view_make(&f, honest, 4, 2, 1);
		view.defence = &defence;
		craft(&f, attack, view);
		assert_true(fabs(f.out[0] - 1) <= bound);
		assert_near(fabs(f.out[0] - 1), bound, 1e-6);
		assert_true(f.out[0] == f.out[1]);
	}
	/* Nothing refuses it: to the end of its reach, and no further, where no other attack (sign-flip: 2 off)
	 * goes. */
	double bound = 1e9;
	bool at_reach = false;
	set_real(attack, "reach", 30);
	struct craft_defence defence = {bounded_mean, &bound};
	struct craft_view view = view_make(&f, honest, 4, 2, 1);
	view.defence = &defence;
	view.at_reach = &at_reach;
	craft(&f, attack, view);
	assert_near(fabs(f.out[0] - 1), 30 * sqrt(.02 / 3), 1e-12);
	assert_true(at_reach);
	/* Nothing it can say matters: its own. */
	bound = -1;
	const double own[] = {1.5, 1.25};
	view.own = own;
	craft(&f, attack, view);
	assert_memory_equal(f.out, own, sizeof(own));
	assert_false(at_reach);
}

/* A rule whose answers are noisy. It counts its calls, which also seed the noise. */
struct noisy_rule {
	uint64_t *n_calls;
	bool scores; /* the noise decides which rows are accepted, instead of moving the decision */
};

static double noise_of(uint64_t call, uint32_t row)
{
	struct random_stream stream = random_stream_make(call, RANDOM_SCORER, row);
	return random_below(&stream, 2001) / 1e6 - .001;
}

static bool noisy_mean(
	const void *context, const double *values, uint32_t n, uint32_t dims, double *out, bool *accepted)
{
	const struct noisy_rule *rule = context;
	const uint64_t call = ++*rule->n_calls;
	double sum = 0, n_accepted = 0;
	for (uint32_t i = 0; i < n; i++) {
		accepted[i] = !rule->scores || fabs(values[i] - 1) < .2 + 50 * noise_of(call, i);
		sum += accepted[i] ? fmin(fmax(values[i], .8), 1.2) : 0;
		n_accepted += accepted[i];
	}
	*out = sum / n_accepted + (rule->scores ? 0 : noise_of(call, 0));
	return n_accepted > 0;
}

TEST(noise_is_not_refined_to_the_last_digit)
{
	SCOPED(fixture, f) = {0};
	static const double honest[] = {.9, .95, .98, 1, 1.01, 1.05, 1.1};
	for (int scores = 0; scores <= 1; scores++) {
		uint64_t n_calls = 0;
		struct craft_view view = view_make(&f, honest, 7, 3, 1);
		view.defence = &(struct craft_defence){noisy_mean, &(struct noisy_rule){&n_calls, scores}};
		const double lie = craft(&f, attack_make(&f, "adaptive"), view)[0];
		assert_true(fabs(lie - 1) > .15);
		assert_in_range(n_calls, 200, scores ? 15000 : 3000);
	}
}

TEST(the_quick_search_comes_near_the_bound)
{
	SCOPED(fixture, f) = {0};
	static const double honest[] = {.9, 1, 1.1, 1}, bounds[] = {.22, .3, .45, .6};
	for (size_t i = 0; i < sizeof(bounds) / sizeof(bounds[0]); i++) {
		struct craft_view view = view_make(&f, honest, 4, 2, 1);
		view.defence = &(struct craft_defence){bounded_mean, &bounds[i]};
		const double lie = craft(&f, attack_make(&f, "adaptive search=quick"), view)[0];
		assert_near(fabs(lie - 1), .95 * bounds[i], .05 * bounds[i]);
	}
}

static bool middle(const void *context, const double *values, uint32_t n, uint32_t dims, double *out, bool *accepted)
{
	double copy[64];
	assert(dims == 1 && n <= 64);
	memset(accepted, true, n * sizeof(*accepted));
	memcpy(copy, values, n * sizeof(*copy));
	*out = median_in_place(copy, n);
	return true;
}

/* Against a median two of seven move it to the fourth from their end and no more: whoever is
 * further out than the largest honest value below them gains nothing by it. */
TEST(test_adaptive_goes_no_further_than_pays)
{
	SCOPED(fixture, f) = {0};
	static const double honest[] = {1, 2, 3, 4, 5};
	struct plugin_value attack = attack_make(&f, "adaptive reach=10 steps=50");
	struct craft_defence defence = {middle, NULL};
	struct craft_view view = view_make(&f, honest, 5, 2, 1);
	view.defence = &defence;
	double first = craft(&f, attack, view)[0];
	double width = .2 * sqrt(2.5);
	assert_true(first >= 4 && first <= 4 + width); /* the baseline: the median of 1 2 3 3 3 4 5 */
	assert_true(craft(&f, attack, view)[0] == first);
}

/* One of the aggregators, on whoever `mad` believes at z = 3.06 where the rows are numbers. */
struct rule {
	struct plugin_value aggregator;
	uint32_t n_faulty;
	bool scored;
};

static bool rule_decide(
	const void *context, const double *values, uint32_t n, uint32_t dims, double *out, bool *accepted)
{
	const struct rule *rule = context;
	static const struct scorer_common threshold = {.3};
	double scores[64], scratch[SCORER_SCRATCH(64)], packed[64 * 4];
	struct rows taken = {.dims = dims, .values = packed};
	char error[256];
	assert(n <= 64 && dims <= 4);
	for (uint32_t i = 0; i < n; i++) {
		scores[i] = 1;
	}
	if (rule->scored) {
		const struct scorer *mad = (const void *)plugin_named(&scorer_registry, "mad");
		const struct scoring given = {.n = n, .predictions = values, .n_participants = n};
		mad->score(&threshold, &given, scores, scratch);
	}
	for (uint32_t i = 0; i < n; i++) {
		accepted[i] = scores[i] >= threshold.threshold;
		if (accepted[i]) {
			memcpy(packed + taken.n++ * dims, values + i * dims, dims * sizeof(*packed));
		}
	}
	uint32_t n_rejected = n - taken.n;
	uint32_t n_faulty = rule->n_faulty > n_rejected ? rule->n_faulty - n_rejected : 0;
	struct arena scratch_arena = {0};
	bool good = taken.n > 0 && aggregator_check(&rule->aggregator, &taken, n_faulty, error);
	if (good) {
		aggregator_apply(&rule->aggregator, &taken, n_faulty, out, &scratch_arena);
	}
	arena_finish(&scratch_arena);
	return good;
}

/* How far these faulty rows move the decision from the one that the honest mean in their place leads to. */
static double displacement_of(const struct craft_view *view, const double *faulty)
{
	double values[64 * 4], baseline[4], decision[4], sum = 0;
	bool accepted[64];
	uint32_t dims = view->dims, n = view->n_honest + view->n_faulty;
	double *tail = values + view->n_honest * dims;
	memcpy(values, view->honest, view->n_honest * dims * sizeof(*values));
	for (uint32_t k = 0; k < dims; k++) {
		double mean = 0;
		for (uint32_t i = 0; i < view->n_honest; i++) {
			mean += view->honest[i * dims + k];
		}
		for (uint32_t i = 0; i < view->n_faulty; i++) {
			tail[i * dims + k] = mean / view->n_honest;
		}
	}
	if (!rule_decide(view->defence->context, values, n, dims, baseline, accepted)) {
		memcpy(baseline, tail, dims * sizeof(*baseline));
	}
	memcpy(tail, faulty, view->n_faulty * dims * sizeof(*values));
	if (!rule_decide(view->defence->context, values, n, dims, decision, accepted)) {
		return 0;
	}
	for (uint32_t k = 0; k < dims; k++) {
		sum += (decision[k] - baseline[k]) * (decision[k] - baseline[k]);
	}
	return sqrt(sum);
}

static double adaptive_displacement(struct fixture *f, struct craft_view view, double reach, int64_t steps)
{
	struct plugin_value attack = attack_make(f, "adaptive");
	set_real(attack, "reach", reach);
	set_int(attack, "steps", steps);
	return displacement_of(&view, craft(f, attack, view));
}

static const char *const defences[] = {
	"mean", "median", "trimmed-mean", "krum", "multi-krum", "bulyan", "geometric-median"};

#define DEFENCES (sizeof(defences) / sizeof(defences[0]))

/* The rows of trial t: numbers, or rows of three; spread out, in two heaps, whole numbers. */
static struct craft_view trial_make(
	struct fixture *f, struct random_stream *stream, int t, double *honest, struct rule *rule)
{
	uint32_t dims = t % 3 == 2 ? 3 : 1, n_honest = 7 + (uint32_t)random_below(stream, 6);
	for (uint32_t i = 0; i < n_honest * dims; i++) {
		double value = random_normal(stream);
		value += t % 4 == 1 ? (i / dims % 3 == 0) * 10. : t % 4 == 3 ? 50 : 0;
		honest[i] = t % 5 == 4 ? floor(2 * value) : value;
	}
	rule->n_faulty = 1 + (uint32_t)random_below(stream, 2);
	rule->scored = dims == 1 && t % 2 == 0;
	return view_make(f, honest, n_honest, rule->n_faulty, dims);
}

#define TRIALS 3
#define ROUNDING 1e-9 /* two searches come as near to a jump as numbers do, not equally near */

/* Whoever may go further does no less harm, nor whoever looks more closely. */
TEST(test_adaptive_gains_by_reach_and_steps)
{
	static const double reaches[] = {.3, 1, 3.7, 10, 200};
	static const int64_t steps[] = {1, 3, 4, 9};
	struct random_stream stream = random_stream_make(4, RANDOM_ITEM, 0);
	for (size_t d = 0; d < DEFENCES; d++) {
		for (int t = 0; t < TRIALS; t++) {
			SCOPED(fixture, f) = {0};
			double honest[64 * 4], least = 0;
			struct rule rule = {.aggregator = plugin_make(&f.arena, &aggregator_registry, "%s", defences[d])};
			struct craft_view view = trial_make(&f, &stream, t, honest, &rule);
			struct craft_defence defence = {rule_decide, &rule};
			view.defence = &defence;
			for (size_t i = 0; i < sizeof(reaches) / sizeof(reaches[0]); i++) {
				double displacement = adaptive_displacement(&f, view, reaches[i], 4);
				assert_true(displacement >= least * (1 - ROUNDING));
				least = displacement;
			}
			least = 0;
			for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
				double displacement = adaptive_displacement(&f, view, 10, steps[i]);
				assert_true(displacement >= least * (1 - ROUNDING));
				least = displacement;
			}
		}
	}
}

/* 1 to 7 and two liars, against Krum, which then says 1 for any reach: 3 from the middle. With a grid that was even
 * over the reach it was 3, 2, 1 and 1 at these. */
TEST(test_adaptive_is_no_weaker_with_reach)
{
	static const double honest[] = {1, 2, 3, 4, 5, 6, 7}, reaches[] = {5, 10, 200, 1000};
	SCOPED(fixture, f) = {0};
	struct rule rule = {plugin_make(&f.arena, &aggregator_registry, "krum"), 2, false};
	struct craft_defence defence = {rule_decide, &rule};
	struct craft_view view = view_make(&f, honest, 7, 2, 1);
	view.defence = &defence;
	for (size_t i = 0; i < sizeof(reaches) / sizeof(reaches[0]); i++) {
		assert_true(adaptive_displacement(&f, view, reaches[i], 8) == 3);
	}
}

/* No candidate does more harm, whatever the reach. */
TEST(test_adaptive_does_the_most_harm)
{
	struct random_stream stream = random_stream_make(5, RANDOM_ITEM, 0);
	for (size_t d = 0; d < DEFENCES; d++) {
		for (int t = 0; t < TRIALS; t++) {
			SCOPED(fixture, f) = {0};
			double honest[64 * 4];
			struct rule rule = {.aggregator = plugin_make(&f.arena, &aggregator_registry, "%s", defences[d])};
			struct craft_view view = trial_make(&f, &stream, t, honest, &rule);
			struct craft_defence defence = {rule_decide, &rule};
			view.defence = &defence;
			double most = adaptive_displacement(&f, view, .5, 1);
			for (size_t a = 0; attack_registry.plugins[a] != NULL; a++) {
				if (!((const struct attack *)attack_registry.plugins[a])->is_candidate) {
					continue;
				}
				struct plugin_value attack = attack_make(&f, attack_registry.plugins[a]->name);
				struct random_stream own = f.stream;
				view.stream = &own; /* the colluders' at this item */
				assert_true(displacement_of(&view, craft(&f, attack, view)) <= most * (1 + ROUNDING));
			}
		}
	}
}

struct counted_rule {
	struct plugin_value rule;
	uint32_t *n_steady;
};

static bool decide_on(const struct counted_rule *defence, const struct rows *given, double *out, bool *accepted)
{
	struct arena scratch = {};
	memset(accepted, true, given->n * sizeof(*accepted));
	aggregator_apply(&defence->rule, given, 2, out, &scratch);
	arena_finish(&scratch);
	return true;
}

static bool decide_in_full(
	const void *context, const double *values, uint32_t n, uint32_t dims, double *out, bool *accepted)
{
	return decide_on(context, &(struct rows){.n = n, .dims = dims, .values = values}, out, accepted);
}

static bool decide_steadily(const void *context, struct steady_rows *steady, double *out, bool *accepted)
{
	const struct counted_rule *defence = context;
	struct arena scratch = {};
	const struct rows all = steady_rows_all(steady, &scratch);
	decide_on(defence, &all, out, accepted);
	arena_finish(&scratch);
	++*defence->n_steady;
	return true;
}

TEST(steady_rows_do_not_change_the_lie)
{
	static const char *const names[] = {"median", "krum", "trimmed-mean before=nnm"};
	enum { N_HONEST = 6, DIMS = 19 };
	for (size_t r = 0; r < sizeof(names) / sizeof(names[0]); r++) {
		SCOPED(fixture, f) = {};
		const struct plugin_value attack = attack_make(&f, "adaptive");
		double values[(N_HONEST + 2) * DIMS], expected[2 * DIMS];
		for (size_t k = 0; k < sizeof(values) / sizeof(values[0]); k++) {
			values[k] = (double)(float)random_normal(&f.stream);
		}
		uint32_t n_steady = 0;
		const struct counted_rule rule = {plugin_make(&f.arena, &aggregator_registry, "%s", names[r]), &n_steady};
		struct craft_defence defence = {decide_in_full, &rule};
		struct craft_view view = view_make(&f, values, N_HONEST, 2, DIMS);
		view.own = values + (size_t)N_HONEST * DIMS;
		view.defence = &defence;
		memcpy(expected, craft(&f, attack, view), sizeof(expected));
		defence.decide_steady = decide_steadily;
		assert_memory_equal(craft(&f, attack, view), expected, sizeof(expected));
		assert_true(n_steady > 100);
	}
}
