/* Parcels: their distributions, what is true of them, what is seen, and the user's own. */
#include "settings.h"

#include "apps/dimweight/parcel_distributions.h"

#include "sim/real.h"
#include "tables/take_columns.h"
#include "add_plugins.h"
#include "workloads/builtin.h"

ADD_PLUGINS(workload_registry, builtin_apps);

#define N_DRAWN 200000

static struct item item_draw(struct plugin_value dimweight, uint64_t index)
{
	struct random_stream stream = random_stream_make(7, RANDOM_ITEM, index);
	struct item item;
	workload_of(dimweight)->draw(dimweight.settings, &stream, index, &item);
	return item;
}

/* Means and covariances of the drawn logs against those of the fit to 32,945 real parcels, within
 * four standard errors: of a mean sqrt(v/n), of a covariance sqrt((v_i v_j + c^2)/n). */
TEST(test_model_moments)
{
	static const double mean[4] = {3.3093, 3.0318, 2.5432, 0};
	static const double covariance[4][4] = {
		{.2169, .1270, .0853, 0}, {.1270, .2110, .1223, 0}, {.0853, .1223, .6176, 0}, {0, 0, 0, .8641 * .8641}};
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	double sum[4] = {0}, product[4][4] = {{0}};
	for (uint64_t k = 0; k < N_DRAWN; k++) {
		struct item item = item_draw(dimweight, k);
		for (int i = 0; i < 4; i++) {
			double x = item.features[i] - mean[i];
			sum[i] += x;
			for (int j = 0; j < 4; j++) {
				product[i][j] += x * (item.features[j] - mean[j]);
			}
		}
	}
	for (int i = 0; i < 4; i++) {
		assert_near(sum[i] / N_DRAWN, 0, 4 * sqrt(covariance[i][i] / N_DRAWN));
		for (int j = 0; j < 4; j++) {
			double c = covariance[i][j];
			double error = sqrt((covariance[i][i] * covariance[j][j] + c * c) / N_DRAWN);
			assert_near(product[i][j] / N_DRAWN, c, 4 * error);
		}
	}
}

/* The weight's formula, and the larger of the two weights. */
TEST(test_truth)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	int n_volumetric = 0;
	for (uint64_t k = 0; k < 1000; k++) {
		struct item item = item_draw(dimweight, k);
		const double *x = item.features;
		double ln_grams = -0.8305 + 1.0600 * x[0] + 0.8204 * x[1] + 0.6139 * x[2] + x[3];
		double actual = exp(ln_grams) / 1000, volumetric = exp(x[0] + x[1] + x[2]) / 5000;
		assert_near(item.target, ln_grams, 1e-12);
		assert_near(item.truth / fmax(actual, volumetric), 1, 1e-12);
		n_volumetric += volumetric > actual;
	}
	assert_true(n_volumetric > 100 && n_volumetric < 900);
}

/* What is seen differs from what is by the sds of the sensors, and not on average. */
TEST(test_observation_noise)
{
	static const double sd[4] = {.01, .01, .01, .05};
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	struct item item = item_draw(dimweight, 0);
	struct random_stream stream = random_stream_make(7, RANDOM_OBSERVATION, 0);
	double sum[4] = {0}, square_sum[4] = {0}, seen[FEATURES_MAX];
	int n = 20000;
	for (int k = 0; k < n; k++) {
		workload_of(dimweight)->observe(dimweight.settings, &stream, &item, seen);
		for (int i = 0; i < 4; i++) {
			double error = seen[i] - item.features[i];
			sum[i] += error;
			square_sum[i] += error * error;
		}
	}
	for (int i = 0; i < 4; i++) {
		assert_near(sum[i] / n, 0, 4 * sd[i] / sqrt(n));
		assert_near(sqrt(square_sum[i] / n), sd[i], 4 * sd[i] / sqrt(2.0 * n));
	}
}

static void side_moments(struct plugin_value dimweight, int feature, double *mean, double *sd, double *min, double *max)
{
	double sum = 0, square_sum = 0;
	*min = INFINITY;
	*max = 0;
	for (uint64_t k = 0; k < N_DRAWN; k++) {
		double value = exp(item_draw(dimweight, k).features[feature]);
		sum += value;
		square_sum += value * value;
		*min = fmin(*min, value);
		*max = fmax(*max, value);
	}
	*mean = sum / N_DRAWN;
	*sd = sqrt(square_sum / N_DRAWN - *mean * *mean);
}

static struct plugin_value parcels_of(struct plugin_value dimweight)
{
	return *(struct plugin_value *)setting(dimweight, "parcels", PARAM_PLUGIN);
}

/* Moments of one side: uniform in 20 to 30 cm; exponential with mean 16 cm from 1 cm on; normal, cut two sds below the
 * mean: 30 + 15 phi(2)/Phi(2) for a cut at 0. */
TEST(test_plain_distributions)
{
	double hazard = exp(-2) / sqrt(2 * M_PI) / (.5 * erfc(-2 / sqrt(2)));
	const struct {
		const char *parcels;
		int side;
		struct {
			const char *name;
			double value;
		} set[2];
		double mean, mean_error, sd, sd_error, min, min_most, max;
	} cases[] = {
		{"uniform", 1, {{"width_min", 20}, {"width_max", 30}}, 25, 10 / sqrt(12), 10 / sqrt(12), .02, 20, 20.01, 30},
		{"exponential", 2, {{NULL, 0}}, 17, 16, 16, .25, 1, 1.01, INFINITY},
		{"normal", 0, {{"side_min", 1e-9}}, 30 + 15 * hazard, 15, 15 * sqrt(1 - 2 * hazard - hazard * hazard), .15, 0,
			30, INFINITY},
	};
	for (size_t c = 0; c < sizeof(cases) / sizeof(cases[0]); c++) {
		SCOPED(arena, arena) = {0};
		struct plugin_value dimweight = plugin_make(
			&arena, &workload_registry, "dimweight parcels=%s", cases[c].parcels);
		double mean, sd, min, max;
		for (int i = 0; i < 2 && cases[c].set[i].name != NULL; i++) {
			set_real(parcels_of(dimweight), cases[c].set[i].name, cases[c].set[i].value);
		}
		side_moments(dimweight, cases[c].side, &mean, &sd, &min, &max);
		assert_near(mean, cases[c].mean, 4 * cases[c].mean_error / sqrt(N_DRAWN));
		assert_near(sd, cases[c].sd, cases[c].sd_error);
		assert_true(min > 0 && min >= cases[c].min - 1e-9 && min < cases[c].min_most);
		assert_true(max <= cases[c].max + 1e-9 && (isinf(cases[c].max) || max > cases[c].max - .01));
	}
}

TEST(test_parcels_finish)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value uniform = plugin_make(&arena, &parcel_registry, "uniform");
	struct plugin_value normal = plugin_make(&arena, &parcel_registry, "normal");
	const char *param;
	char error[256];
	assert_true(uniform.plugin->finish(uniform.settings, NULL, &param, error));
	assert_true(normal.plugin->finish(normal.settings, NULL, &param, error));
	set_real(uniform, "height_max", 1);
	assert_false(uniform.plugin->finish(uniform.settings, NULL, &param, error));
	assert_string_equal(param, "height_max");
	set_real(normal, "density_mean", .01);
	assert_false(normal.plugin->finish(normal.settings, NULL, &param, error));
	assert_string_equal(param, "density_mean");
}

/* Columns in another order, one more that nobody asked for. */
static const char *const columns[5] = {"weight", "height", "colour", "length", "width"};

static bool data_finish(
	struct arena *arena, struct plugin_value dimweight, const struct csv_table *data, char error[256])
{
	struct shape shape = {.n_validators = 4};
	const char *param = NULL;
	char note[TEXT_NOTES_BYTES];
	const struct columns_request request = {.columns = "length (cm)|width (cm)|height (cm)|weight (kg, positive)"};
	data = columns_take(arena, data, &request, note, error);
	if (data == NULL) {
		return false;
	}
	*(const struct csv_table **)setting(dimweight, "data", PARAM_TABLE) = data;
	bool good = dimweight.plugin->finish(dimweight.settings, &shape, &param, error);
	assert_true(good || strcmp(param, "data") == 0);
	return good;
}

TEST(test_own_parcels)
{
	/* weight, height, colour, length, width: the first is heavy, the second all air */
	const double cells[10] = {7.5, 10, -1, 40, 25, .2, 30, -2, 50, 20};
	struct csv_table data = {.n_rows = 2, .n_columns = 5, .column_names = columns, .cells = cells};
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight client_timeout=1s");
	char error[256];
	const struct items_app *app = items_of((const void *)dimweight.plugin);
	size_t n_items;
	assert_true(data_finish(&arena, dimweight, &data, error));
	assert_int_equal(app->n_training(dimweight.settings, &n_items), 1);
	assert_int_equal(n_items, 1);
	for (size_t k = 0; k < 2; k++) {
		struct item item;
		app->table_row(dimweight.settings, 1, k, &item);
		bool heavy = k == 0;
		assert_near(item.truth, heavy ? 7.5 : 6, 1e-12);
		assert_near(item.target, log(heavy ? 7500 : 200), 1e-12);
		assert_near(item.features[0], log(heavy ? 40 : 50), 1e-12);
		assert_near(item.features[1], log(heavy ? 25 : 20), 1e-12);
		assert_near(item.features[2], log(heavy ? 10 : 30), 1e-12);
		assert_near(parcel_ln_grams(item.features), item.target, 1e-12);
	}
}

TEST(test_bad_parcels_are_refused)
{
	double cells[10] = {7.5, 10, -1, 40, 25, .2, 30, -2, 50, 20};
	struct csv_table data = {.n_rows = 2, .n_columns = 5, .column_names = columns, .cells = cells};
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight client_timeout=1s");
	char error[256];
	cells[5] = 0;
	assert_false(data_finish(&arena, dimweight, &data, error));
	assert_string_equal(error, "must have numbers above 0 under `weight`, got 0 in row 2");
	cells[5] = NAN;
	assert_false(data_finish(&arena, dimweight, &data, error));
	cells[5] = 1;
	assert_true(data_finish(&arena, dimweight, &data, error));
	data.n_columns = 4;
	assert_false(data_finish(&arena, dimweight, &data, error));
	assert_non_null(strstr(error, "no column `width`"));
}

TEST(test_quorum)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	struct workload_common *common = dimweight.settings;
	struct shape shape = {.n_validators = 10};
	const char *param;
	char error[256];
	common->client_timeout_ns = 5 * SIM_SECOND;
	common->quorum = PARAM_AUTO_VALUE;
	assert_true(dimweight.plugin->finish(common, &shape, &param, error));
	assert_int_equal(common->quorum, 7);
	common->quorum = 11;
	assert_false(dimweight.plugin->finish(common, &shape, &param, error));
	assert_string_equal(param, "quorum");
}
