/* Training and predicting with `linear` on `dimweight`. */
#include "settings.h"
#include "add_plugins.h"
#include "workloads/builtin.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

ADD_PLUGINS(workload_registry, builtin_apps);
ADD_PLUGINS(predictor_registry, builtin_predictors);

static struct prediction_model train(
	struct arena *arena, struct plugin_value dimweight, int64_t n, uint64_t seed, uint32_t node)
{
	struct prediction_model model;
	struct plugin_value linear = plugin_make(arena, &predictor_registry, "linear");
	set_int(linear, "train", n);
	char error[256] = "";
	const struct training training = {
		workload_of(dimweight), dimweight.settings, &linear, .seed = seed, .node = node, .n_validators = node + 1};
	if (!prediction_model_learn(&model, &training, arena, error)) {
		fail_msg("%s", error);
	}
	return model;
}

/* Rows on a plane give back the plane. */
TEST(test_least_squares_is_exact_on_a_plane)
{
	struct random_stream stream = random_stream_make(1, RANDOM_TRAINING, 0);
	const struct predictor *linear = (const void *)plugin_named(&predictor_registry, "linear");
	double x[100 * 3], target[100], gradient[3];
	char error[256];
	for (int i = 0; i < 100; i++) {
		for (int j = 0; j < 3; j++) {
			x[3 * i + j] = random_uniform(&stream, -5, 5);
		}
		target[i] = 4 - 2 * x[3 * i] + .5 * x[3 * i + 1] + 10 * x[3 * i + 2];
	}
	SCOPED(arena, arena) = {0};
	void *model = arena_alloc(&arena, linear->model_size);
	struct dataset sample = {.n = 100, .n_features = 3, .x = x, .target = target, .truth = target};
	assert_true(linear->train(NULL, model, &sample, &arena, error));
	linear->gradient(model, x, gradient);
	assert_near(gradient[0], -2, 1e-12);
	assert_near(gradient[1], .5, 1e-12);
	assert_near(gradient[2], 10, 1e-12);
	assert_near(linear->output(model, (double[]){0, 0, 0}), 4, 1e-12);
	assert_near(linear->output(model, (double[]){1, 2, 3}), 33, 1e-12);
}

/* Features that never vary, or follow from others but for rounding, get no huge weights that
 * cancel; the fit is as good. */
TEST(test_redundant_features)
{
	const struct predictor *linear = (const void *)plugin_named(&predictor_registry, "linear");
	double x[40 * 4], target[40], gradient[4];
	char error[256];
	struct random_stream stream = random_stream_make(1, RANDOM_TRAINING, 0);
	for (int i = 0; i < 40; i++) {
		double *row = x + 4 * (size_t)i;
		row[0] = random_unit(&stream);
		row[1] = 2.7;
		row[2] = random_unit(&stream);
		row[3] = row[0] / 3 + row[2] / 7 + .1;
		target[i] = 1 + 3 * row[0] + 1e-3 * random_normal(&stream);
	}
	SCOPED(arena, arena) = {0};
	void *model = arena_alloc(&arena, linear->model_size);
	struct dataset sample = {.n = 40, .n_features = 4, .x = x, .target = target, .truth = target};
	assert_true(linear->train(NULL, model, &sample, &arena, error));
	linear->gradient(model, x, gradient);
	for (int i = 0; i < 4; i++) {
		assert_true(fabs(gradient[i]) < 5);
	}
	assert_near(linear->output(model, (double[]){.5, 2.7, .5, .5 / 3 + .5 / 7 + .1}), 2.5, 1e-3);
}

TEST(test_what_cannot_be_fitted)
{
	const struct predictor *linear = (const void *)plugin_named(&predictor_registry, "linear");
	double x[1] = {1}, model[2 * FEATURES_MAX];
	char error[256] = "";
	SCOPED(arena, arena) = {0};
	struct dataset sample = {.n = 1, .n_features = 1, .x = x, .target = x, .truth = x};
	assert_true(linear->model_size <= sizeof(model));
	assert_false(linear->train(NULL, model, &sample, &arena, error));
	assert_non_null(strstr(error, "1 training rows"));
}

/* The learned log-weight is w.x with w near the law's; the errors are those that the noise makes:
 * the learned branch's relative error is sqrt(.05^2 + .01^2 (1.06^2 + .82^2 + .61^2)) = 5.2 %, the
 * volumetric one's sqrt(3) %, so nearly all are within 10 %. */
TEST(test_held_out_error)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	static const double law[4] = {1.0600, 0.8204, 0.6139, 1};
	double within = 0;
	for (uint32_t node = 0; node < 20; node++) {
		struct prediction_model model = train(&arena, dimweight, 1000, 3, node);
		double x[4] = {0}, weights[4];
		model.predictor->gradient(model.model, x, weights);
		for (int i = 0; i < 4; i++) {
			assert_near(weights[i], law[i], .03);
		}
		assert_true(model.held_out.r2 > .97);
		assert_true(model.held_out.mae < .4);
		assert_true(model.held_out.rmse >= model.held_out.mae);
		assert_true(fabs(model.held_out.bias) < .1);
		assert_true(model.label_min > 0 && model.label_min < .5 && model.label_max > 20);
		within += model.held_out.within_tolerance / 20;
		if (node == 0) {
			print_message("held out: mae %.3f kg, rmse %.3f kg, r2 %.4f, bias %+.4f kg, %.1f %% within "
						  "10 %%; labels %.3g to %.3g kg\n",
				model.held_out.mae, model.held_out.rmse, model.held_out.r2, model.held_out.bias,
				100 * model.held_out.within_tolerance, model.label_min, model.label_max);
		}
	}
	assert_true(within > .96 && within < 1);
}

/* Without noise the law is found again, to rounding. */
TEST(test_exact_without_noise)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	set_real(dimweight, "sensor_sd", 0);
	set_real(dimweight, "density_sd", 0);
	struct prediction_model model = train(&arena, dimweight, 100, 3, 0);
	assert_true(model.held_out.mae < 1e-9);
	assert_true(model.held_out.within_tolerance == 1);
}

TEST(test_each_validator_learns_on_its_own)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	struct prediction_model a = train(&arena, dimweight, 200, 3, 0);
	struct prediction_model again = train(&arena, dimweight, 200, 3, 0);
	struct prediction_model node = train(&arena, dimweight, 200, 3, 1);
	struct prediction_model seed = train(&arena, dimweight, 200, 4, 0);
	assert_memory_equal(a.model, again.model, a.predictor->model_size);
	assert_memory_equal(&a.held_out, &again.held_out, sizeof(a.held_out));
	assert_memory_not_equal(a.model, node.model, a.predictor->model_size);
	assert_memory_not_equal(a.model, seed.model, a.predictor->model_size);
}

/* The prediction is the larger branch, and the gradient that of the branch taken: both against
 * finite differences on light, large and on heavy, small parcels. */
TEST(test_value_and_gradient)
{
	SCOPED(arena, arena) = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	struct prediction_model model = train(&arena, dimweight, 1000, 3, 0);
	const double airy[4] = {log(50), log(40), log(30), log(.2)};
	const double heavy[4] = {log(30), log(20), log(10), log(5)};
	assert_near(prediction_value(&model, airy), 50 * 40 * 30 / 5000.0, 1e-12);
	assert_true(prediction_value(&model, heavy) > 30 * 20 * 10 / 5000.0);
	assert_near(prediction_value(&model, heavy), exp(model.predictor->output(model.model, heavy)) / 1000, 1e-12);
	for (int which = 0; which < 2; which++) {
		const double *seen = which ? heavy : airy;
		double gradient[4];
		prediction_gradient(&model, seen, gradient);
		for (int i = 0; i < 4; i++) {
			double up[4], down[4], h = 1e-5;
			memcpy(up, seen, sizeof(up));
			memcpy(down, seen, sizeof(down));
			up[i] += h;
			down[i] -= h;
			double slope = (prediction_value(&model, up) - prediction_value(&model, down)) / (2 * h);
			assert_near(gradient[i], slope, 1e-6);
		}
		assert_true(which == 1 || gradient[3] == 0);
	}
}

/* Prints what a training comes to, bit for bit, and a hash of what libm's own exp does. */
static int print_bits(void)
{
	struct arena arena = {0};
	struct plugin_value dimweight = plugin_make(&arena, &workload_registry, "dimweight");
	uint64_t libm = 0;
	for (int i = 1; i <= 200000; i++) {
		double value = exp(i * 1e-4 - 10);
		uint64_t word;
		memcpy(&word, &value, sizeof(word));
		libm = (libm ^ word) * UINT64_C(0x100000001b3);
	}
	printf("%" PRIx64 "\n", libm);
	for (uint32_t node = 0; node < 20; node++) {
		struct prediction_model model = train(&arena, dimweight, 300, 3, node);
		double weights[4];
		model.predictor->gradient(model.model, weights, weights);
		printf("%a %a %a %a %a %a %a ", weights[0], weights[1], weights[2], weights[3], model.held_out.mae,
			model.held_out.rmse, model.label_max);
	}
	printf("\n");
	arena_finish(&arena);
	return 0;
}

static const char *self;

static void read_bits(const char *prefix, char *libm, char *bits, size_t size)
{
	char command[5000];
	snprintf(command, sizeof(command), "%s '%s' predict --bits", prefix, self);
	FILE *pipe = popen(command, "r");
	assert_non_null(pipe);
	assert_non_null(fgets(libm, (int)size, pipe));
	assert_non_null(fgets(bits, (int)size, pipe));
	assert_int_equal(pclose(pipe), 0);
}

/* A processor without fused multiply-add learns the same bits; libm's exp has others. */
TEST(test_same_bits_without_fma)
{
	static char libm[2][16384], bits[2][16384];
	read_bits("", libm[0], bits[0], sizeof(bits[0]));
	read_bits("GLIBC_TUNABLES=glibc.cpu.hwcaps=-FMA,-AVX2,-FMA4", libm[1], bits[1], sizeof(bits[1]));
	assert_string_equal(bits[0], bits[1]);
	if (strcmp(libm[0], libm[1]) == 0) {
		skip(); /* the mask had no effect: a processor without FMA, or another libc */
	}
}

TESTS_MAIN(argc, argv)
{
	if (argc == 2 && strcmp(argv[1], "--bits") == 0) {
		return print_bits();
	}
	self = argv[0];
	return tests_run();
}
