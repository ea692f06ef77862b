/* Least squares for `linear` and `ridge`.
 *
 * Each feature is centred and divided by its range, so that neither its origin nor its unit matters. The normal
 * equations are then solved by a Cholesky decomposition. They are fast, but lose twice as many digits as the data
 * warrant if a column nearly depends on others. The decomposition therefore leaves such a column out. The column is
 * replaced by its residual, which is what remains after its regression on the other columns, and the products of the
 * columns are computed from the rows again. A residual is orthogonal to the other columns, so the next round can take
 * it without a loss. Most samples need one round, and those with a category need two.
 *
 * If a residual vanishes, the column depends on the others exactly, and many weights fit the sample equally well. The
 * shortest of them is chosen. Columns of 0 and 1 keep their scale, so the weights of a category have the sum 0, as in
 * scikit-learn. A constant gets no weight.
 *
 * The target is the last column, and its regression gives the weights. A second regression of its residual corrects
 * their rounding errors. */
#include "cholesky.h"
#include "predictors.h"

#include "base/kernels.h"

#include <float.h>
#include <math.h>
#include <string.h>

/* A feature is constant if its range is below this share of its mean, since rounding errors explain such a range. */
static constexpr double CONSTANT_SHARE = 1e-12;
/* A residual vanishes if its root mean square is below this share of the feature's range. */
static constexpr double VANISHING_SHARE = 1e-10;
/* A round leaves a column out if the others explain all but this share of its sum of squares. A regression then loses
 * about six digits, which the second regression of the target restores. */
static constexpr double PIVOT_SHARE_MIN = 1e-6;
/* A column shrinks a thousandfold whenever it is left out, so it vanishes after four rounds. This limit is generous. */
static constexpr int ROUNDS_MAX = 16;

/* The rows of the sample that stay in the cache while they are multiplied. */
static constexpr size_t BLOCK_ROWS = 128;
/* The products are computed for this many columns at a time, which omits most of those above the diagonal. */
static constexpr size_t PANEL_COLUMNS = 16;
static constexpr size_t COLUMNS_MAX = FEATURES_MAX + 2;

/* The original columns are the scaled features, a column of ones, and the centred target. */
struct problem {
	const struct dataset *sample;
	size_t n_columns;
	double means[FEATURES_MAX], factors[FEATURES_MAX], target_mean;
	double penalty_root;
	/* Row j has the coefficients that combine the original columns into the current column j. */
	double *combinations;
	bool is_replaced[COLUMNS_MAX], has_vanished[COLUMNS_MAX];
	double *products; /* of the current columns, in the lower triangle */
	double *block, *panel;
};

/* Finds the means and the factors. False: a range is too large for a double. */
static bool choose_scales(struct problem *problem)
{
	const struct dataset *sample = problem->sample;
	const size_t n_features = sample->n_features;
	const double share = 1 / (double)sample->n;
	double low[FEATURES_MAX], high[FEATURES_MAX];
	memcpy(low, sample->x, n_features * sizeof(*low));
	memcpy(high, sample->x, n_features * sizeof(*high));
	for (size_t i = 0; i < sample->n; i++) {
		const double *x = sample->x + i * n_features;
		for (size_t j = 0; j < n_features; j++) {
			low[j] = x[j] < low[j] ? x[j] : low[j];
			high[j] = x[j] > high[j] ? x[j] : high[j];
		}
		kernels()->add_multiple(problem->means, problem->means, share, x, n_features);
		problem->target_mean += share * sample->target[i];
	}
	for (size_t j = 0; j < n_features; j++) {
		const double range = high[j] - low[j];
		if (isinf(range)) {
			return false;
		}
		/* The penalty is one more entry of the column, so it belongs to the column's scale. */
		if (range > fmax(CONSTANT_SHARE * fabs(problem->means[j]), DBL_MIN)) {
			problem->factors[j] = 1 / fmax(range, problem->penalty_root);
		}
	}
	return true;
}

/* Writes row i of the original columns. After the sample come the rows of the penalty: each asks one weight to be 0. */
static void original_row(const struct problem *problem, size_t i, double *restrict row)
{
	const struct dataset *sample = problem->sample;
	const size_t n_features = sample->n_features;
	if (i >= sample->n) {
		memset(row, 0, problem->n_columns * sizeof(*row));
		row[i - sample->n] = problem->penalty_root * problem->factors[i - sample->n];
		return;
	}
	const double *x = sample->x + i * n_features;
	for (size_t j = 0; j < n_features; j++) {
		row[j] = (x[j] - problem->means[j]) * problem->factors[j];
	}
	row[n_features] = 1;
	row[n_features + 1] = sample->target[i] - problem->target_mean;
}

/* Fills the block with n_rows rows of the current columns, from row `first` on. */
static void fill_block(struct problem *problem, size_t first, size_t n_rows)
{
	const size_t n = problem->n_columns;
	double *original = problem->panel;
	size_t replaced[COLUMNS_MAX], n_replaced = 0;
	for (size_t j = 0; j < n; j++) {
		if (problem->is_replaced[j]) {
			replaced[n_replaced++] = j;
		}
	}
	for (size_t i = 0; i < n_rows; i++) {
		double *row = problem->block + i * n;
		original_row(problem, first + i, original);
		memcpy(row, original, n * sizeof(*row));
		for (size_t k = 0; k < n_replaced; k++) {
			row[replaced[k]] = kernels()->dot(problem->combinations + replaced[k] * n, original, n);
		}
	}
}

/* Computes the products of the current columns from `first_column` on with those before them, and with themselves. */
static void multiply_columns(struct problem *problem, size_t first_column)
{
	const size_t n = problem->n_columns;
	const size_t n_rows = problem->sample->n + (problem->penalty_root > 0 ? problem->sample->n_features : 0);
	const double *rows[BLOCK_ROWS];
	for (size_t i = 0; i < BLOCK_ROWS; i++) {
		rows[i] = problem->block + i * n;
	}
	memset(problem->products + first_column * n, 0, (n - first_column) * n * sizeof(*problem->products));
	for (size_t first = 0; first < n_rows; first += BLOCK_ROWS) {
		const size_t n_terms = n_rows - first < BLOCK_ROWS ? n_rows - first : BLOCK_ROWS;
		fill_block(problem, first, n_terms);
		for (size_t begin = first_column; begin < n; begin += PANEL_COLUMNS) {
			const size_t end = n - begin < PANEL_COLUMNS ? n : begin + PANEL_COLUMNS;
			kernels()->add_product(&(struct product){.n_rows = end - begin,
				.n_terms = n_terms,
				.n_columns = end,
				.a = problem->block + begin,
				.a_row_step = 1,
				.a_term_step = n,
				.b_rows = rows,
				.c = problem->panel,
				.replaces = true});
			for (size_t j = begin; j < end; j++) {
				double *sums = problem->products + j * n;
				kernels()->add_multiple(sums, sums, 1, problem->panel + (j - begin) * end, j + 1);
			}
		}
	}
}

/* Replaces column j by the residual of its regression on the columns that the decomposition has taken. */
static void regress(struct problem *problem, const struct cholesky *cholesky, size_t j)
{
	const size_t n = problem->n_columns;
	double coefficients[COLUMNS_MAX], room[COLUMNS_MAX], *combination = problem->combinations + j * n;
	for (size_t k = 0; k < cholesky->n; k++) {
		coefficients[k] = problem->products[k < j ? j * n + k : k * n + j];
	}
	cholesky_solve(cholesky, coefficients, room);
	for (size_t i = 0; i < cholesky->rank; i++) {
		const size_t k = cholesky->order[i];
		kernels()->add_multiple(combination, combination, -coefficients[k], problem->combinations + k * n, n);
	}
	problem->is_replaced[j] = true;
}

/* Replaces columns by their residuals until the decomposition takes all that have not vanished. */
static struct cholesky decompose(struct problem *problem, struct arena *scratch)
{
	const size_t n = problem->n_columns, n_unknowns = n - 1;
	const double vanishing_sum = VANISHING_SHARE * VANISHING_SHARE * (double)problem->sample->n;
	for (int round = 1;; round++) {
		size_t n_vanished = 0;
		multiply_columns(problem, 0);
		for (size_t j = 0; j < n_unknowns; j++) {
			problem->has_vanished[j] = problem->products[j * n + j] <= vanishing_sum;
			if (problem->has_vanished[j]) {
				problem->products[j * n + j] = 0;
				n_vanished++;
			}
		}
		const struct cholesky cholesky = cholesky_decompose(problem->products, n_unknowns, n, PIVOT_SHARE_MIN, scratch);
		if (cholesky.rank + n_vanished == n_unknowns || round == ROUNDS_MAX) {
			return cholesky;
		}
		for (size_t i = cholesky.rank; i < n_unknowns; i++) {
			if (!problem->has_vanished[cholesky.order[i]]) {
				regress(problem, &cholesky, cholesky.order[i]);
			}
		}
	}
}

/* Makes combination j orthogonal to those of the vanished columns before it, which must be orthogonal to each other.
 * They add up to 0 in every row, so this shortens the combination without changing its column. */
static void shorten(struct problem *problem, size_t j)
{
	const size_t n = problem->n_columns;
	double *combination = problem->combinations + j * n;
	for (size_t k = 0; k < j; k++) {
		if (problem->has_vanished[k]) {
			const double *idle = problem->combinations + k * n;
			const double along = kernels()->dot(idle, combination, n) / kernels()->dot(idle, idle, n);
			kernels()->add_multiple(combination, combination, -along, idle, n);
		}
	}
}

/* Leaves the target's residual in the last column. */
static void solve(struct problem *problem, struct arena *scratch)
{
	const size_t n = problem->n_columns, target = n - 1;
	problem->combinations = arena_array(scratch, double, n *n);
	problem->products = arena_array(scratch, double, n *n);
	problem->block = arena_array(scratch, double, BLOCK_ROWS *n);
	problem->panel = arena_array(scratch, double, PANEL_COLUMNS *n);
	for (size_t j = 0; j < n; j++) {
		problem->combinations[j * n + j] = 1;
	}
	const struct cholesky cholesky = decompose(problem, scratch);
	for (size_t j = 0; j < target; j++) {
		if (problem->has_vanished[j]) {
			shorten(problem, j);
		}
	}
	regress(problem, &cholesky, target);
	shorten(problem, target);
	multiply_columns(problem, target);
	regress(problem, &cholesky, target);
	shorten(problem, target);
}

bool least_squares_fit(struct linear_model *model, const struct dataset *sample, double penalty)
{
	assert(sample->n > 0);
	assert(sample->n_features <= FEATURES_MAX);
	assert(penalty >= 0);
	const size_t n = sample->n_features + (size_t)2;
	struct problem problem = {.sample = sample, .n_columns = n, .penalty_root = sqrt(penalty)};
	if (!choose_scales(&problem)) {
		return false;
	}
	struct arena scratch = {};
	solve(&problem, &scratch);
	/* The residual is the target minus the prediction, so its coefficients are the negative weights. */
	const double *residual = problem.combinations + (n - 1) * n;
	model->n_features = sample->n_features;
	model->intercept = problem.target_mean - residual[sample->n_features];
	for (size_t j = 0; j < sample->n_features; j++) {
		model->weights[j] = 0 - residual[j] * problem.factors[j];
		model->intercept -= model->weights[j] * problem.means[j];
	}
	arena_finish(&scratch);
	/* A weight that is not finite makes the intercept infinite or NaN too. */
	return isfinite(model->intercept);
}
