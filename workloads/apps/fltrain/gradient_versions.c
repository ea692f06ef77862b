/* See gradient_versions.h. */
#include "gradient_versions.h"
#include "held_numbers.h"

#include "base/kernels.h"

#include <string.h>

/* The head of a block. Each audience's struct command_version follows, and then its struct gradient. */
struct told {
	struct told *next;
	uint64_t round;
};

struct gradient_versions {
	uint32_t n_audiences;
	struct recycling *blocks;
	struct liar {
		float *rows;            /* by audience, for the newest model; NULL: the node has never lied */
		bool *lies;             /* by audience; all false: `rows` is not set */
		struct worker *workers; /* for the audiences from 1 on; NULL: the node computes the same for all */
		struct told *told;      /* the blocks that rounds may still count */
	} * liars;                  /* by node */
};

struct gradient_versions *gradient_versions_create(struct outside *outside, const struct fl_nodes *training)
{
	if (training->adversary == NULL || training->adversary->n_audiences < 2) {
		return NULL;
	}
	struct arena *arena = outside_arena(outside);
	struct gradient_versions *versions = arena_new(arena, struct gradient_versions);
	const size_t each = sizeof(struct command_version) + sizeof(struct gradient);
	versions->n_audiences = training->adversary->n_audiences;
	versions->blocks = recycling_create(arena, sizeof(struct told) + versions->n_audiences * each);
	versions->blocks->is_overwritten = true;
	versions->liars = arena_array(arena, struct liar, training->shared->n_validators);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		struct liar *liar = &versions->liars[i];
		liar->lies = arena_array(arena, bool, versions->n_audiences);
		if (training->adversary->trains_apart[i]) {
			liar->workers = arena_array(arena, struct worker, versions->n_audiences - 1);
			for (uint32_t k = 1; k < versions->n_audiences; k++) {
				worker_begin(&liar->workers[k - 1], training->shared, arena);
			}
		}
	}
	return versions;
}

struct worker *gradient_versions_worker(struct fl_nodes *training, uint32_t node, uint32_t audience)
{
	assert(audience > 0);
	assert(training->versions->liars[node].workers != NULL);
	return &training->versions->liars[node].workers[audience - 1];
}

void gradient_versions_keep(struct fl_nodes *training, uint32_t audience)
{
	const struct gradient_versions *versions = training->versions;
	const size_t dims = training->shared->n_numbers;
	assert(audience < versions->n_audiences);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		struct liar *liar = &versions->liars[i];
		const double *sent = training->sent + i * dims;
		liar->lies[audience] = training->attacked[i] ||
			memcmp(sent, training->honest + i * dims, dims * sizeof(*sent)) != 0;
		if (!liar->lies[audience] && liar->workers == NULL) {
			continue;
		}
		if (liar->rows == NULL) {
			liar->rows = arena_alloc(training->shared->arena, versions->n_audiences * dims * sizeof(float));
		}
		kernels()->to_floats(liar->rows + audience * dims, sent, dims);
	}
}

void gradient_versions_adopt_lies(struct fl_nodes *training)
{
	const struct gradient_versions *versions = training->versions;
	const size_t dims = training->shared->n_numbers, size = dims * sizeof(float);
	for (uint32_t i = 0; i < training->shared->n_validators; i++) {
		struct liar *liar = &versions->liars[i];
		const bool *first_lie = memchr(liar->lies, true, versions->n_audiences);
		float *to_send = training->to_send + i * dims;
		if (first_lie == NULL) {
			continue;
		}
		for (uint32_t k = 0; k < versions->n_audiences; k++) {
			if (!liar->lies[k] && liar->workers == NULL) {
				memcpy(liar->rows + k * dims, to_send, size);
			}
		}
		memcpy(to_send, liar->rows + (size_t)(first_lie - liar->lies) * dims, size);
		training->attacked[i] = true;
	}
}

/* A round counts no gradient that is more than `age_max` rounds old. A client may settle a round long after the liar has left it. */
static void recycle(struct outside *outside, const struct fl_nodes *training, uint32_t node)
{
	const struct session *session = session_of(outside, node);
	const uint32_t own = session->version->number, oldest = own < training->n_settled ? own : training->n_settled;
	struct told **at = &training->versions->liars[node].told;
	while (*at != NULL && training->recycles && session->deferred == NULL) {
		struct told *told = *at;
		if (told->round + (uint64_t)training->shared->settings->age_max < oldest) {
			*at = told->next;
			recycling_give(training->versions->blocks, outside, told);
		} else {
			at = &told->next;
		}
	}
}

bool gradient_has_versions(const struct fl_nodes *training, uint32_t node, const struct gradient *gradient)
{
	const uint32_t n = training->versions->n_audiences;
	for (const struct told *told = training->versions->liars[node].told; told != NULL; told = told->next) {
		const struct command_version *versions = (const void *)(told + 1);
		for (uint32_t k = 0; k < n; k++) {
			if (versions[k].body == gradient) {
				return true;
			}
		}
	}
	return false;
}

static uint32_t first_alike(const float *rows, size_t dims, uint32_t audience)
{
	uint32_t like = 0;
	while (like < audience && memcmp(rows + like * dims, rows + audience * dims, dims * sizeof(*rows)) != 0) {
		like++;
	}
	return like;
}

static bool tells_apart(const struct liar *liar, uint32_t n_audiences, size_t dims)
{
	bool differ = false;
	for (uint32_t k = 1; k < n_audiences && memchr(liar->lies, true, n_audiences) != NULL; k++) {
		differ = differ || first_alike(liar->rows, dims, k) > 0;
	}
	return differ;
}

const struct command_version *gradient_versions_make(
	struct outside *outside, struct fl_nodes *training, uint32_t node, const struct gradient *like)
{
	const uint32_t n = training->versions->n_audiences, dims = training->shared->n_numbers;
	struct liar *liar = &training->versions->liars[node];
	recycle(outside, training, node);
	if (!tells_apart(liar, n, dims)) {
		return NULL;
	}
	struct told *told = recycling_take(training->versions->blocks);
	*told = (struct told){.next = liar->told, .round = session_of(outside, node)->version->number};
	liar->told = told;
	struct command_version *versions = (void *)(told + 1);
	struct gradient *gradients = (void *)(versions + n);
	like->held->told = recycling_take(training->told_numbers);
	const float *rows = memcpy(like->held->told, liar->rows, (size_t)n * dims * sizeof(*rows));
	for (uint32_t k = 0; k < n; k++) {
		const uint32_t first = first_alike(rows, dims, k);
		if (first < k) {
			versions[k] = versions[first];
			continue;
		}
		gradients[k] = *like;
		gradients[k].values = rows + (size_t)k * dims;
		gradients[k].digest = gradient_digest(gradients[k].values, dims);
		gradients[k].attacked = liar->lies[k];
		versions[k] = (struct command_version){
			.argument = {.integer = {(int64_t)gradients[k].digest, 0}}, .body = &gradients[k], .like = k};
	}
	return versions;
}
