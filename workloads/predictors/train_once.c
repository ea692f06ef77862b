#include "train_once.h"

#include "workloads/plugin_key.h"
#include "workloads/shared_block.h"

#include <string.h>

struct fitted {
	void *model;
	bool learned;
	char error[256];
};

static const void *fit_shared(const void *context, struct arena *arena)
{
	const struct fit *fit = context;
	struct fitted *shared = arena_new(arena, struct fitted);
	shared->model = arena_alloc(arena, fit->model_size);
	shared->learned = fit->train(fit->settings, shared->model, fit->sample, arena, shared->error);
	return shared;
}

bool train_once(const struct fit *fit, uint64_t key[2], void *model, struct arena *arena, char error[256])
{
	const struct dataset *sample = fit->sample;
	key_add(key, sample->x, sample->n * sample->n_features * sizeof(*sample->x));
	key_add(key, sample->target, sample->n * sizeof(*sample->target));
	const struct fitted *shared = shared_block_take(sample->cache, key, fit_shared, fit, arena);
	memcpy(model, shared->model, fit->model_size);
	if (!shared->learned) {
		memcpy(error, shared->error, sizeof(shared->error));
	}
	return shared->learned;
}
