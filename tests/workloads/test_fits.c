/* The numerical methods of the predictors, on problems whose exact solutions are known. */
#include "settings.h"

#include "predictors/cholesky.h"
#include "predictors/lbfgs.h"
#include "predictors/predictors.h"
#include "predictors/tridiagonal.h"

#include "add_plugins.h"
#include "workloads/builtin.h"

#include <stdio.h>

ADD_PLUGINS(predictor_registry, builtin_predictors);

struct trained {
	const struct predictor *method;
	void *model;
};

static struct trained train(struct arena *arena, const struct dataset *sample, const char *settings)
{
	char error[256] = "";
	const struct plugin_value value = plugin_make(arena, &predictor_registry, "%s", settings);
	const struct predictor *method = (const void *)value.plugin;
	void *model = arena_alloc(arena, method->model_size);
	if (!method->train(value.settings, model, sample, arena, error)) {
		fail_msg("%s", error);
	}
	return (struct trained){method, model};
}

/* An element of a Hadamard matrix. Its columns hold 1 and -1 and are orthogonal, and column 0 is constant. */
static double wave(size_t row, size_t column)
{
	return __builtin_parityl(row & column) ? -1 : 1;
}

/* A Hadamard matrix has a power of 2 of rows. Three copies of one with 64 rows fill one and a half blocks. */
enum { N_ROWS = 192 };

static void assert_weights(const struct trained *trained, const double *expected, size_t n, double tolerance)
{
	double weights[FEATURES_MAX];
	trained->method->gradient(trained->model, (double[FEATURES_MAX]){}, weights);
	for (size_t j = 0; j < n; j++) {
		assert_near(weights[j], expected[j], tolerance);
	}
}

/* All numbers are exact, and the noise is orthogonal to the features. The normal equations alone would have an error of
 * 1e-16 / gap^2, and the fourth column differs from the others on a second scale. */
TEST(linear_is_accurate_on_nearly_dependent_columns)
{
	static const double weights[] = {5, -4, 2, 3};
	for (int exponent = 3; exponent <= 27; exponent += 3) {
		SCOPED(arena, arena) = {};
		const double gap = ldexp(1, -exponent);
		double x[N_ROWS][4], target[N_ROWS];
		for (size_t i = 0; i < N_ROWS; i++) {
			x[i][0] = 10 + 3 * wave(i, 1) + 7 * wave(i, 6);
			x[i][1] = x[i][0] + gap * wave(i, 2);
			x[i][2] = wave(i, 9) + wave(i, 1);
			x[i][3] = x[i][1] - x[i][2] + ldexp(wave(i, 33), -exponent / 2);
			target[i] = 7 + 5 * x[i][0] - 4 * x[i][1] + 2 * x[i][2] + 3 * x[i][3] + gap * wave(i, 20);
		}
		const struct dataset sample = {.n = N_ROWS, .n_features = 4, .x = x[0], .target = target};
		const struct trained linear = train(&arena, &sample, "linear");
		assert_weights(&linear, weights, 4, 1e-14 / gap);
		assert_near(linear.method->output(linear.model, x[5]), target[5] - gap * wave(5, 20), 1e-12);
	}
}

/* The third column is the sum of the first two, and has twice their range. The weights (3 - t, -t, t) all fit, and
 * (3 - t)^2 + t^2 + (2 t)^2 is least for t = 1/2. The last column nearly equals the first, but keeps its own weight. */
TEST(linear_tells_exact_from_near_dependence)
{
	SCOPED(arena, arena) = {};
	double x[N_ROWS][4], target[N_ROWS];
	for (size_t i = 0; i < N_ROWS; i++) {
		x[i][0] = 1000 + 3 * wave(i, 5);
		x[i][1] = 3 * wave(i, 12);
		x[i][2] = x[i][0] + x[i][1];
		x[i][3] = x[i][0] + ldexp(wave(i, 7), -20);
		target[i] = 3 * x[i][0] - 2 * x[i][3];
	}
	const struct dataset sample = {.n = N_ROWS, .n_features = 4, .x = x[0], .target = target};
	const struct trained linear = train(&arena, &sample, "linear");
	assert_weights(&linear, (double[]){2.5, -.5, .5, -2}, 4, 1e-8);
}

/* Each of 20 orthogonal features occurs three times, so each copy gets the weight n b / (3 n + lambda). */
TEST(ridge_divides_a_weight_among_equal_columns)
{
	enum { N_DISTINCT = 20, N_FEATURES = 3 * N_DISTINCT };
	static const double lambdas[] = {1e-30, 1e-7, 50, 1e12};
	static double x[N_ROWS][N_FEATURES];
	double target[N_ROWS] = {}, weights[N_FEATURES];
	for (size_t i = 0; i < N_ROWS; i++) {
		for (size_t j = 0; j < N_DISTINCT; j++) {
			x[i][j] = x[i][j + N_DISTINCT] = x[i][j + 2 * N_DISTINCT] = 4 + wave(i, j + 1);
			target[i] += (double)j * x[i][j];
		}
	}
	for (size_t k = 0; k < sizeof(lambdas) / sizeof(*lambdas); k++) {
		SCOPED(arena, arena) = {};
		char settings[64];
		snprintf(settings, sizeof(settings), "ridge lambda=%g", lambdas[k]);
		const double shrinkage = N_ROWS / (3 * N_ROWS + lambdas[k]);
		for (size_t j = 0; j < N_FEATURES; j++) {
			weights[j] = shrinkage * (double)(j % N_DISTINCT);
		}
		const struct dataset sample = {.n = N_ROWS, .n_features = N_FEATURES, .x = x[0], .target = target};
		const struct trained ridge = train(&arena, &sample, settings);
		assert_weights(&ridge, weights, N_FEATURES, 1e-10 * shrinkage);
	}
}

/* The matrix has the products of the columns (1, 0), (2, 0) and (0, 3). The first is the smaller of two parallel ones. */
TEST(cholesky_leaves_out_a_dependent_column)
{
	SCOPED(arena, arena) = {};
	const double lower[] = {1, NAN, NAN, 2, 4, NAN, 0, 0, 9};
	double b[] = {4, 8, 27}, room[3];
	const struct cholesky cholesky = cholesky_decompose(lower, 3, 3, 1e-6, &arena);
	cholesky_solve(&cholesky, b, room);
	assert_int_equal(cholesky.rank, 2);
	assert_near(b[0], 0, 0);
	assert_near(b[1], 2, 0);
	assert_near(b[2], 3, 0);
}

/* Reduces the matrix of the elements rho^|i - j| - less I, with y = (1, ..., 1). Unused elements are NaN. */
static struct tridiagonal reduce_powers(size_t n, double rho, double less, struct arena *arena)
{
	const size_t stride = tridiagonal_stride(n);
	double *lower = arena_array(arena, double, stride *stride), *y = arena_array(arena, double, n);
	for (size_t i = 0; i < stride; i++) {
		for (size_t j = 0; j < stride; j++) {
			lower[i * stride + j] = j <= i && i < n ? pow(rho, (double)(i - j)) - less * (i == j) : NAN;
		}
	}
	for (size_t i = 0; i < n; i++) {
		y[i] = 1;
	}
	return tridiagonal_reduce(lower, y, n, arena);
}

/* The first matrix is the covariance of an AR(1) process, whose determinant and inverse are known. The second has only
 * ones, so its eigenvalues are n and 0, and the reduction runs out of rows to reflect. */
TEST(a_tridiagonal_form_gives_determinants_and_inverses)
{
	const double rho = .75, shift = .125;
	for (size_t size = 1; size <= 19; size++) {
		SCOPED(arena, arena) = {};
		const double n = (double)size;
		const struct tridiagonal process = reduce_powers(size, rho, shift, &arena);
		struct shifted shifted = tridiagonal_shift(&process, shift);
		assert_near(shifted.log_determinant, (n - 1) * log(1 - rho * rho), 1e-12);
		assert_near(shifted.product, 1 + (n - 1) * (1 - rho) / (1 + rho), 1e-12);

		const struct tridiagonal ones = reduce_powers(size, 1, 0, &arena);
		shifted = tridiagonal_shift(&ones, shift);
		assert_near(shifted.log_determinant, log(n + shift) + (n - 1) * log(shift), 1e-12);
		assert_near(shifted.product, n / (n + shift), 1e-12);
	}
}

/* NumPy's `solve` and `slogdet` found these settings, by trying the whole grid. */
TEST(gp_chooses_the_most_likely_settings)
{
	enum { N = 45 };
	static const struct {
		double roughness;
		const char *search, *best;
	} cases[] = {
		{0, "gp", "gp length=1 noise=1e-5"},
		{.05, "gp", "gp length=1 noise=1e-3"},
		{.05, "gp noise=1e-4", "gp length=2 noise=1e-4"},
		{.6, "gp", "gp length=1 noise=0.1"},
		{.6, "gp length=0.5", "gp length=0.5 noise=0.1"},
	};
	for (size_t k = 0; k < sizeof(cases) / sizeof(*cases); k++) {
		SCOPED(arena, arena) = {};
		double x[N][2], target[N];
		for (int i = 0; i < N; i++) {
			x[i][0] = i * 7 % N / 10.0;
			x[i][1] = i * i % 13 / 5.0;
			target[i] = sin(1.5 * x[i][0]) + x[i][1] + cases[k].roughness * (i * i * i % 11 - 5) / 5;
		}
		const struct dataset sample = {.n = N, .n_features = 2, .x = x[0], .target = target};
		const struct trained found = train(&arena, &sample, cases[k].search);
		const struct trained best = train(&arena, &sample, cases[k].best);
		const double at[] = {1.23, .45};
		assert_near(found.method->output(found.model, at), best.method->output(best.model, at), 0);
	}
}

/* The sum of sqrt(1 + (scale (x - j))^2) is nearly flat far from its minimum, so that whole steps overshoot. */
static double hyperbolas(void *context, double *gradient)
{
	const double *x = context;
	double sum = 0;
	for (int j = 0; j < 5; j++) {
		const double scale = 1 << j, off = scale * (x[j] - j), height = sqrt(1 + off * off);
		gradient[j] = scale * off / height;
		sum += height;
	}
	return sum;
}

TEST(lbfgs_finds_a_badly_scaled_minimum)
{
	SCOPED(arena, arena) = {};
	double x[] = {9, -9, 9, -9, 9};
	double far[5] = {[2] = NAN};
	assert_false(lbfgs_minimise(&(struct objective){5, far, hyperbolas, far}, 100, 0, &arena));
	assert_true(lbfgs_minimise(&(struct objective){5, x, hyperbolas, x}, 100, 0, &arena));
	for (int j = 0; j < 5; j++) {
		assert_near(x[j], j, 1e-6);
	}
}

/* Without a penalty, a model with one binary feature predicts the frequencies of the classes in both groups. With a
 * penalty, the expected values are those of scikit-learn without an intercept, on the standardised feature and a 1. */
TEST(logistic_reaches_the_minimum_of_its_loss)
{
	enum { N = 80 };
	static const double classes[2][8] = {{0, 0, 0, 0, 0, 1, 1, 2}, {0, 1, 1, 1, 2, 2, 2, 2}};
	static const struct {
		const char *settings;
		double tolerance, expected[2][3];
	} cases[] = {
		{"logistic decay=0", 1e-3, {{.625, .25, .125}, {.125, .375, .5}}},
		{"logistic decay=0.5", 1e-3, {{.4542, .2950, .2509}, {.2534, .3466, .4000}}},
		{"logistic decay=0.5 batch=40", 1e-2, {{.4542, .2950, .2509}, {.2534, .3466, .4000}}},
	};
	double x[N], target[N], probabilities[3];
	for (size_t i = 0; i < N; i++) {
		x[i] = (double)(i % 2);
		target[i] = classes[i % 2][i / 2 % 8];
	}
	const struct dataset sample = {.n = N, .n_features = 1, .x = x, .target = target, .n_classes = 3};
	for (size_t k = 0; k < sizeof(cases) / sizeof(*cases); k++) {
		SCOPED(arena, arena) = {};
		const struct trained logistic = train(&arena, &sample, cases[k].settings);
		for (size_t group = 0; group < 2; group++) {
			logistic.method->probabilities(logistic.model, &x[group], probabilities);
			for (size_t c = 0; c < 3; c++) {
				assert_near(probabilities[c], cases[k].expected[group][c], cases[k].tolerance);
			}
		}
	}
}
