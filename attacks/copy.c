/* `mimic` and `free-rider`: attacks that repeat values of others, so that no value is an outlier.
 *
 * `mimic`: all colluders copy one honest participant, always the same, whose peculiarities then count several
 * times. No rule that only examines values can detect it.
 *
 * Source: [karimireddy2022], section 3.2. In the paper, the victim is the participant along the data's main direction,
 * which a warm-up learns (`pick: direction`). Otherwise the scenario names the victim, or it is the farthest one for each
 * item.
 *
 * `free-rider`: avoids its own work. Each attacker copies another participant's prediction or the previous
 * decision.
 *
 * Source: the problem, for federated learning: [lin2019]. */
#include "common.h"
#include "precise_craft.h"
#include "base/kernels.h"
#include "base/sums.h"

#include <math.h>
#include <string.h>

#define POWER_STEPS 50 /* at the first item */

enum { PICK_FIXED, PICK_FARTHEST, PICK_DIRECTION };

struct attack_mimic {
	struct attack_common common;
	int64_t row;
	int pick;
	int64_t warmup;
};

/* What the warm-up has learned of the honest rows. */
struct warmup {
	int64_t n_items;
	uint32_t n_honest, victim;
	double *mean;      /* of all rows */
	double *direction; /* of their largest variance */
	double *sums;      /* one row for each honest participant */
};

static uint32_t farthest_row(const struct craft_view *view)
{
	struct arena scratch = {0};
	scalar *mean = arena_array(&scratch, scalar, view->dims);
	craft_mean(view, mean);
	uint32_t at = craft_farthest(view, mean);
	arena_finish(&scratch);
	return at;
}

#ifndef SINGLE_PRECISION
static void normalise(double *row, uint32_t dims)
{
	double length = sqrt(craft_length2(row, dims));
	for (uint32_t k = 0; k < dims && length > 0; k++) {
		row[k] /= length;
	}
}

/* A step of the power method with the covariance of this item's rows. Earlier items keep their share of the direction. */
static void turn_direction(struct warmup *learned, const struct craft_view *view, double *turned, double *offset)
{
	uint32_t dims = view->dims;
	memset(turned, 0, dims * sizeof(*turned));
	for (uint32_t i = 0; i < view->n_honest; i++) {
		kernels()->add_multiple(offset, craft_row(view->honest, i, dims), -1, learned->mean, dims);
		kernels()->add_multiple(turned, turned, kernels()->dot(offset, learned->direction, dims), offset, dims);
	}
	normalise(turned, dims);
	for (uint32_t k = 0; k < dims; k++) {
		learned->direction[k] = (double)learned->n_items * learned->direction[k] + turned[k];
	}
	normalise(learned->direction, dims);
}

/* Adds an item to the warm-up. The victim is the participant whose rows reach farthest along the direction, in sum. */
static void warm_up(struct warmup *learned, const struct craft_view *view, struct arena *scratch)
{
	uint32_t dims = view->dims;
	double *room = arena_array(scratch, double, dims), most = 0;
	bool first = learned->n_items == 0;
	assert(view->n_honest == learned->n_honest);
	craft_mean(view, room);
	const double *farthest = craft_row(view->honest, craft_farthest(view, room), dims);
	for (uint32_t k = 0; k < dims; k++) {
		learned->mean[k] += (room[k] - learned->mean[k]) / (double)(learned->n_items + 1);
		if (first) {
			learned->direction[k] = farthest[k] - room[k];
		}
	}
	double *offset = arena_array(scratch, double, dims);
	for (int step = 0; step < (first ? POWER_STEPS : 1); step++) {
		turn_direction(learned, view, room, offset);
	}
	for (uint32_t i = 0; i < view->n_honest; i++) {
		double *sum = learned->sums + (size_t)i * dims;
		for (uint32_t k = 0; k < dims; k++) {
			sum[k] += craft_row(view->honest, i, dims)[k];
		}
		double reach = fabs(sum_of_products(sum, learned->direction, dims));
		if (reach > most) {
			most = reach;
			learned->victim = i;
		}
	}
	learned->n_items++;
}

/* The warm-up begins again if the number of honest participants changes, since their places then change. */
static uint32_t row_along_direction(const struct attack_mimic *attack, const struct craft_view *view)
{
	struct arena scratch = {0};
	struct craft_memory once = {.arena = &scratch}, *memory = view->memory == NULL ? &once : view->memory;
	struct warmup *learned = memory->kept;
	if (learned == NULL || learned->n_honest != view->n_honest) {
		learned = memory->kept = arena_new(memory->arena, struct warmup);
		learned->n_honest = view->n_honest;
		learned->mean = arena_array(memory->arena, double, view->dims);
		learned->direction = arena_array(memory->arena, double, view->dims);
		learned->sums = arena_array(memory->arena, double, (size_t)view->n_honest * view->dims);
	}
	if (learned->n_items < attack->warmup) {
		warm_up(learned, view, &scratch);
	}
	uint32_t victim = learned->victim;
	arena_finish(&scratch);
	return victim;
}
#endif

void PRECISE(mimic_craft)(const void *settings, const struct craft_view *view, scalar *out)
{
	const struct attack_mimic *attack = settings;
	uint32_t at = (uint32_t)(attack->row % view->n_honest);
	if (attack->pick == PICK_FARTHEST) {
		at = farthest_row(view);
	} else if (attack->pick == PICK_DIRECTION) {
#ifdef SINGLE_PRECISION
		*out = NAN; /* the warm-up needs doubles */
		return;
#else
		at = row_along_direction(attack, view);
#endif
	}
	craft_same(view, craft_row(view->honest, at, view->dims), out);
}

#ifndef SINGLE_PRECISION
static const struct param mimic_params[] = {
	ATTACK_COMMON_PARAMS(struct attack_mimic),
	{PARAM(INT, "row", struct attack_mimic, row), .max = SIM_NODES_MAX, .fallback = "0", .when = "pick = fixed",
		.help = "index of the honest participant that the attackers copy, counted from 0 among the honest "
				"participants. An index that is too large wraps around"},
	{PARAM(CHOICE, "pick", struct attack_mimic, pick), .choices = "fixed|farthest|direction", .fallback = "fixed",
		.help = "how the attackers choose the honest participant to copy. `fixed` always copies the one given by "
				"`row`. `farthest` copies, for each item, the one farthest from the honest mean. `direction` "
				"estimates the direction of largest variance during `warmup`, and copies the one that lies farthest "
				"along it (Karimireddy et al. 2022)"},
	{PARAM(INT, "warmup", struct attack_mimic, warmup), RANGE(1, 1e9), .fallback = "1", .when = "pick = direction",
		.help = "number of items or training rounds that the attackers observe in order to choose a participant to "
				"copy. After that, their choice is fixed"},
	PARAM_END,
};

const struct attack attack_mimic = {
	.plugin = {PLUGIN("mimic", mimic_params, struct attack_mimic),
		.summary = "all attackers copy the prediction of the same honest participant",
		.facts =
			"depends on the order of reports, depends on the order of classes if pick != fixed, replaces earlier lies",
		.finish = attack_finish},
	.knows = "all honest predictions before the attackers send theirs (rushing). The attackers collude. The attack "
			 "overwrites the values of any attacks listed before it",
	.is_candidate = true,
	.craft = mimic_craft,
	.craft_single = mimic_craft_single,
	.effortless = true,
};

enum { COPIES_PARTICIPANT, COPIES_DECISION };

struct attack_free_rider {
	struct attack_common common;
	int copies;
};

static void free_rider_craft(const void *settings, const struct craft_view *view, double *out)
{
	const struct attack_free_rider *attack = settings;
	if (attack->copies == COPIES_DECISION) {
		if (view->decision != NULL) {
			craft_same(view, view->decision, out);
		} else {
			craft_own(view, out);
		}
		return;
	}
	for (uint32_t i = 0; i < view->n_faulty; i++) {
		memcpy(out + (size_t)i * view->dims, craft_row(view->honest, i % view->n_honest, view->dims),
			view->dims * sizeof(*out));
	}
}

static const struct param free_rider_params[] = {
	ATTACK_COMMON_PARAMS(struct attack_free_rider),
	{PARAM(CHOICE, "copies", struct attack_free_rider, copies), .choices = "participant|decision",
		.fallback = "participant",
		.help = "what the attackers copy. With `participant`, the k-th attacker copies the prediction of the k-th "
				"honest participant. With `decision`, all attackers copy the most recent decision, and send their "
				"own predictions until the first decision exists"},
	PARAM_END,
};

const struct attack attack_free_rider = {
	.plugin = {PLUGIN("free-rider", free_rider_params, struct attack_free_rider),
		.summary = "avoids work by copying another participant's prediction, or the most recent decision",
		.facts =
			"depends on the order of reports if copies = participant, replaces earlier lies if copies = participant, "
			"remembers items if copies = decision",
		.finish = attack_finish},
	.knows =
		"the prediction of one honest participant before the attacker sends its own (rushing), or the latest "
		"decision. The attacker needs no predictor. The attack overwrites the values of any attacks listed before it",
	.is_candidate = true,
	.craft = free_rider_craft,
	.effortless = true,
};
#endif
