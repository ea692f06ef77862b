/* Loss and corruption, which affect each copy with a probability at its arrival. */
#include "fault_common.h"

#define PARAMS(what) \
	{ \
		FAULT_PROBABILITY(struct fault_loss, \
			"probability that a message is " what ", drawn independently for each message and receiver"), \
			FAULT_AMONG(struct fault_loss), FAULT_WINDOW(struct fault_loss), PARAM_END \
	}

static const struct param loss_params[] = PARAMS("lost"), corrupt_params[] = PARAMS("corrupted");

/* Combines the windows as independent events. */
static double in_force(const struct world *world, double probability, bool corrupts, bool all)
{
	for (uint32_t i = 0; i < world->n_loss_windows; i++) {
		const struct loss_window *window = &world->loss_windows[i];
		if (window->corrupts == corrupts && (window->all || !all) && window->from_ns <= world->now &&
			world->now < window->until_ns) {
			probability += (1 - probability) * window->probability;
		}
	}
	return probability;
}

void fault_losses_change(struct world *world)
{
	world->loss_validators = in_force(world, world->settings.loss, false, false);
	world->loss_all = in_force(world, world->settings.loss, false, true);
	world->corrupt_validators = in_force(world, 0, true, false);
	world->corrupt_all = in_force(world, 0, true, true);
}

void fault_note_loss(struct world *world, bool corrupts)
{
	for (uint32_t i = 0; i < world->n_loss_windows; i++) {
		const struct loss_window *window = &world->loss_windows[i];
		*window->acted |= window->corrupts == corrupts && window->probability > 0 && window->from_ns <= world->now &&
			world->now <= window->until_ns;
	}
}

static void change(struct world *world, void *state, bool begins)
{
	fault_losses_change(world);
}

void fault_add_loss(struct world *world, const struct loss_window *window)
{
	world->loss_windows[world->n_loss_windows++] = *window;
	world->lossy |= !window->corrupts;
	world->garbled |= window->corrupts;
	fault_losses_change(world); /* a window from time 0 on also applies to messages sent at time 0 */
}

static void schedule(struct world *world, const struct fault_loss *settings, uint32_t index, bool corrupts)
{
	fault_add_loss(world,
		&(struct loss_window){settings->common.from_ns, settings->common.until_ns, settings->probability,
			settings->among == 1, corrupts, &world->faults_acted[index]});
	fault_window_schedule(world,
		&(struct fault_window){.common = &settings->common, .name = corrupts ? "corrupt" : "loss", .change = change});
}

static void loss_schedule(struct world *world, const void *settings, uint32_t index)
{
	schedule(world, settings, index, false);
}

static void corrupt_schedule(struct world *world, const void *settings, uint32_t index)
{
	schedule(world, settings, index, true);
}

const struct fault fault_loss = {
	.plugin = {PLUGIN("loss", loss_params, struct fault_loss),
		.summary = "messages are lost at random, independently for each receiver", .finish = fault_finish_window,
		.facts = "loses messages, loses messages at random, works in meshes, allows replays"},
	.schedule = loss_schedule,
	.idle_reason = "no message was randomly selected to be lost",
};

const struct fault fault_corrupt = {
	.plugin = {PLUGIN("corrupt", corrupt_params, struct fault_loss),
		.summary = "messages are corrupted at random. Receivers spend the usual CPU time on them, and then discard "
				   "them",
		.finish = fault_finish_window, .facts = "loses messages, loses messages at random, allows replays"},
	.schedule = corrupt_schedule,
	.idle_reason = "no message was randomly selected to be corrupted",
};
