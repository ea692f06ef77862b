/* Scenes for approximate agreement. Validators stay apart if the liars pull each of two camps to its own side, and if each camp
 * hears some validators of the other one last. */
#include "draw.h"

#include <assert.h>

/* At most n of the validators. */
static uint64_t some_of(struct drawing *drawing, uint64_t validators, uint32_t n)
{
	while ((uint32_t)__builtin_popcountll(validators) > n) {
		validators &= ~(UINT64_C(1) << draw_bit(drawing, validators));
	}
	return validators;
}

static void pull(struct writer *writer, uint64_t camp, double offset)
{
	struct drawing *drawing = &writer->drawing;
	const struct kinds *attacks = &writer->frame->attacks;
	for (uint32_t i = 0; i < attacks->n; i++) {
		if (param_find(attacks->all[i]->params, "offset") != NULL) {
			draw_part(drawing, "attacks", attacks->all[i])->blame = BLAME_LIES;
			put_nodes(drawing, "nodes", writer->liars);
			put_real(drawing, "offset", offset);
			put_nodes(drawing, "heard_by", camp);
			put_moment(drawing, "until", drawing->span_ns);
			return;
		}
	}
}

void draw_exchange_scene(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	const uint64_t honest = draw_everyone(drawing) & ~writer->liars;
	const uint64_t low = honest & draw_some_nodes(drawing), high = honest & ~low;
	const uint32_t n_faulty = writer->frame->fewest[drawing->n_validators].f;
	assert(writer->liars != 0);
	drawing->span_ns = writer->schedule->span_ns = drawing->pace_ns << draw_below(drawing, 3);
	if (low == 0 || high == 0) {
		return;
	}
	const double offset = DRAW_ONE_OF(drawing, double, 1e-3, 1, 1e3, 1e9, 1e9, 1e300);
	pull(writer, low, -offset);
	pull(writer, high, offset);
	if (n_faulty > 0 && draw_coin(drawing)) {
		draw_delay_rule(writer, NULL, some_of(drawing, high, n_faulty), low);
		draw_delay_rule(writer, NULL, some_of(drawing, low, n_faulty), high);
	}
}
