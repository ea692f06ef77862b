/* A cache of trained models for the runs of one program.
 *
 * A model is trained once for each combination of workload, predictor, data, seed and poisoning. All runs and threads
 * that need it read the same copy, so that the points of a sweep share their models.
 *
 * The cache is bounded. When it is full, further models are trained for their own run. A sweep makes room by dropping
 * the models of its finished replications, whose seeds never return. */
#ifndef WORKLOADS_MODELS_H
#define WORKLOADS_MODELS_H

#include "workloads/prediction.h"

#pragma GCC visibility push(default)

struct adversary;
struct model_cache;

#define MODEL_CACHE_BYTES ((size_t)1 << 30)

/* Never returns NULL. The cache must outlive every run that uses it. */
struct model_cache *model_cache_create(size_t bytes_max);
void model_cache_destroy(struct model_cache *cache);

/* Returns the model of this key, trained now if the cache lacks it. The key must identify everything that `training`
 * depends on: two trainings with one key give the same bits. The model's memory is the cache's, or `arena`'s if the
 * cache is full or NULL. Waits while another thread trains the model. */
bool model_cache_take(struct model_cache *cache, const uint64_t key[2], const struct training *training,
	struct prediction_model *out, struct arena *arena, char error[256]);

/* The number of models trained, for tests and measurements. */
size_t model_cache_count(struct model_cache *cache);

/* The models of the validators of one run. */
struct models_settings {
	const struct items_app *workload;
	const void *workload_settings;
	const struct plugin_value *predictor;
	const struct adversary *adversary; /* may poison the training data; NULL: no adversary */
	struct model_cache *cache;         /* NULL: none */
	uint64_t seed;
	uint32_t n_validators;
	bool importance; /* compute the importance of each feature */
	bool bare;       /* compute only predictions (struct training) */
	/* `learned` is called after each training, and `watch` before it, with the sample. Each may be NULL. */
	void (*learned)(void *context, uint32_t node, const struct prediction_model *model, sim_time at_ns);
	void (*watch)(void *context, const struct training *training, const struct dataset *sample);
	void *context;
	struct arena *arena;     /* the run's */
	struct program *program; /* the run's; NULL: none */
	bool reads_claims;       /* a rule or a recorded table reads the standard deviations that the models claim */
};

struct models {
	struct models_settings settings;
	struct prediction_model *by_validator;
	uint32_t version;
	uint64_t training_key[2]; /* of the settings common to all trainings */
};

/* Trains the first version. NULL, with a sentence: the training failed. */
struct models *models_create(const struct models_settings *settings, char error[256]);
/* Trains the next version for each validator that is due for one. False, with a sentence: the training failed. */
bool models_refresh(struct models *models, sim_time now, char error[256]);

#pragma GCC visibility pop

#endif
