#include "fault_common.h"

#include "engine/model_work.h"
#include "base/facts.h"
#include "engine/builtin.h"
#include "sim/message_format.h"

extern const struct fault fault_crash, fault_pause, fault_partition, fault_cut, fault_flap, fault_isolate,
	fault_slow_node, fault_slow_disk, fault_disk, fault_slow_link, fault_skew, fault_loss, fault_duplicate,
	fault_reorder, fault_corrupt, fault_stabilise, fault_asynchrony, fault_rule, fault_step, fault_churn, fault_chaos,
	fault_against_coin;

const struct plugin *const builtin_faults[] = {&fault_crash.plugin, &fault_pause.plugin, &fault_partition.plugin,
	&fault_cut.plugin, &fault_flap.plugin, &fault_isolate.plugin, &fault_churn.plugin, &fault_slow_node.plugin,
	&fault_slow_disk.plugin, &fault_disk.plugin, &fault_slow_link.plugin, &fault_skew.plugin, &fault_loss.plugin,
	&fault_duplicate.plugin, &fault_reorder.plugin, &fault_corrupt.plugin, &fault_stabilise.plugin,
	&fault_asynchrony.plugin, &fault_rule.plugin, &fault_step.plugin, &fault_chaos.plugin, &fault_against_coin.plugin,
	NULL};

bool fault_is_step(const struct plugin_value *fault)
{
	return fault->plugin == &fault_step.plugin;
}

bool fault_changes_members(const struct plugin_value *fault)
{
	return fault_is_step(fault) && ((const struct fault_step *)fault->settings)->action == STEP_CHANGE_MEMBERSHIP;
}

sim_time fault_release_ns(const struct plugin_value *fault)
{
	const struct fault_rule *rule = fault->settings;
	return fault->plugin == &fault_rule.plugin && rule->action == RULE_HOLD ? rule->release_ns : 0;
}

bool fault_finish_window(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct fault_common *common = settings;
	return common->until_ns > common->from_ns || param_refuse("until", param, error, "must be later than `from`");
}

bool fault_finish_nodes(const struct node_list *nodes, const char *name, const char **param, char error[256])
{
	return nodes->leader || nodes->n > 0 || !nodes->given ||
		param_refuse(name, param, error, "names no node: give a list such as [0, 3], or leader");
}

void fault_tell(struct world *world, uint32_t node, struct fault_event event)
{
	model_work_see_fault(world, node);
	if (world->ops->fault_told != NULL) {
		world->ops->fault_told(world, node, &event);
	}
	if (world->tracer != NULL && world->tracer->fault != NULL) {
		world->tracer->fault(world->tracer->context, node, &event);
	}
}

void fault_add_follower(struct world *world, struct follower *follower)
{
	follower->next = world->followers;
	world->followers = follower;
}

void fault_remove_follower(struct world *world, const struct follower *follower)
{
	struct follower **at = &world->followers;
	while (*at != follower) {
		at = &(*at)->next;
	}
	*at = follower->next;
}

void fault_follow(struct world *world)
{
	for (const struct follower *follower = world->followers; follower != NULL; follower = follower->next) {
		follower->leads(world, follower->context);
	}
}

struct leader_wait {
	struct follower follower;
	sim_time until_ns;
	world_call begin;
	void *context;
};

/* The fault begins when the leader's running handler has ended. */
static void first_leader_leads(struct world *world, void *context)
{
	struct leader_wait *wait = context;
	fault_remove_follower(world, &wait->follower);
	if (world->now < wait->until_ns) {
		world_changes_at(world, world->now);
		world_call_at(world, world->now, wait->begin, wait->context, 0);
	}
}

void fault_await_leader(struct world *world, const struct fault_common *common, world_call begin, void *context)
{
	if (common->leaderless || world->ops->leader(world) != NODE_NONE) {
		begin(world, context, 0);
		return;
	}
	struct leader_wait *wait = arena_new(&world->arena, struct leader_wait);
	*wait = (struct leader_wait){{.leads = first_leader_leads, .context = wait}, common->until_ns, begin, context};
	fault_add_follower(world, &wait->follower);
}

static void tell(struct world *world, const struct fault_window *window, bool begins)
{
	char text[64];
	snprintf(text, sizeof(text), "%s %s", window->name, begins ? "begins" : "ends");
	const char *own_text = begins ? window->begins : window->ends;
	const struct fault_event event = {
		own_text != NULL ? own_text : text, window->name, begins ? FAULT_BEGINS : FAULT_ENDS, window->kind};
	if (window->nodes == NULL || window->nodes->n == 0) {
		fault_tell(world, NODE_NONE, event);
		return;
	}
	for (size_t i = 0; i < window->nodes->n; i++) {
		fault_tell(world, window->nodes->nodes[i], event);
	}
}

static void changed(struct world *world, const struct fault_window *window)
{
	if (window->links && world->ops->links != NULL) {
		world->ops->links(world);
	}
}

static void window_begins(struct world *world, void *context, uint64_t argument)
{
	struct fault_window *window = context;
	if (!window->begun) {
		window->begun = true;
		window->change(world, window->state, true);
	}
	tell(world, window, true);
	world->ops->fault_began(world);
	changed(world, window);
}

static void window_awaits_leader(struct world *world, void *context, uint64_t argument)
{
	struct fault_window *window = context;
	fault_await_leader(world, window->common, window_begins, window);
}

static void window_ends(struct world *world, void *context, uint64_t argument)
{
	struct fault_window *window = context;
	world->n_changes_pending -= window->links;
	if (window->begun) { /* otherwise no leader has come */
		window->change(world, window->state, false);
		tell(world, window, false);
		world->ops->fault_ended(world);
	}
	changed(world, window);
}

/* Schedules the ends at the start as well. An end then precedes all other events of its instant, which makes
 * windows half-open. Code that runs at the beginning also knows all scheduled changes. */
void fault_window_schedule(struct world *world, const struct fault_window *window)
{
	struct fault_window *copy = arena_new(&world->arena, struct fault_window);
	*copy = *window;
	if (copy->early && !copy->on_leader && copy->common->from_ns == 0) {
		copy->begun = true;
		copy->change(world, copy->state, true);
	}
	world_call_at(world, copy->common->from_ns, copy->on_leader ? window_awaits_leader : window_begins, copy, 0);
	if (copy->common->until_ns != SIM_NEVER) {
		world->n_changes_pending += copy->links;
		world_call_at(world, copy->common->until_ns, window_ends, copy, 0);
	}
}

void fault_mark(struct world *world, const struct node_list *list, uint8_t *marks, uint8_t bit)
{
	if (list->leader) {
		uint32_t leader = world->ops->leader(world);
		if (leader != NODE_NONE) {
			marks[leader] |= bit;
		}
	} else if (!list->given) {
		for (uint32_t i = 0; i < world->n_nodes; i++) {
			marks[i] |= bit;
		}
	} else {
		for (size_t i = 0; i < list->n; i++) {
			marks[list->nodes[i]] |= bit;
		}
	}
}

static uint64_t named_value(const struct message_format *formats, const struct message *message, size_t offset,
	enum field_type type, uint64_t stored)
{
	const struct message_format *format = message_format_for(formats, message);
	for (size_t i = 0; format != NULL && format->fields != NULL && format->fields[i].name != NULL; i++) {
		const struct message_field *field = &format->fields[i];
		if (format->name != NULL && field->type == type) { /* the message describes itself */
			return message_get(message, field);
		}
		if (field->or_none && field->type != FIELD_VALIDATOR && field->place == FIELD_IN_MESSAGE &&
			field->offset == offset) {
			return field->type == type ? message_get(message, field) : FIELD_NONE;
		}
	}
	return stored;
}

uint64_t fault_view_of(const struct message_format *formats, const struct message *message)
{
	return named_value(formats, message, offsetof(struct message, view), FIELD_VIEW, message->view);
}

uint64_t fault_instance_of(const struct message_format *formats, const struct message *message)
{
	return named_value(formats, message, offsetof(struct message, instance), FIELD_INDEX, message->instance);
}

void fault_key(struct world *world, struct random_key *key, uint32_t index, uint32_t which)
{
	world_key(world, key, RANDOM_FAULT, (uint64_t)index << 8 | which);
}

/* Stands in for a fault's shaper until that has changed a copy, and costs nothing afterwards. */
struct shaper_watch {
	struct shaper *shaper, original;
	bool *acted;
};

static bool is_same_fate(const struct shaping *a, const struct shaping *b)
{
	return a->unsent == b->unsent && a->by == b->by && a->dropped == b->dropped && a->way_ns == b->way_ns &&
		a->delay_ns == b->delay_ns && a->not_before_ns == b->not_before_ns && a->n_duplicates == b->n_duplicates &&
		a->holder == b->holder;
}

static void watch_shape(void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	const struct shaper_watch *watch = context;
	const struct shaping before = *shaping;
	watch->original.shape(watch->original.context, from, to, copy, shaping);
	if (!is_same_fate(&before, shaping)) {
		*watch->acted = true;
		watch->shaper->shape = watch->original.shape;
		watch->shaper->context = watch->original.context;
	}
}

static void watch_shaper(struct world *world, struct shaper *shaper, size_t index)
{
	struct shaper_watch *watch = arena_new(&world->arena, struct shaper_watch);
	*watch = (struct shaper_watch){shaper, *shaper, &world->faults_acted[index]};
	shaper->shape = watch_shape;
	shaper->context = watch;
}

bool fault_forges(const struct plugin_value *fault)
{
	return fault->plugin == &fault_rule.plugin && ((const struct fault_rule *)fault->settings)->action == RULE_REPLACE;
}

/* A validator that restarts has missed the messages of its outage. A stalled disk only holds messages back. */
bool fault_loses_messages(const struct plugin_value *fault)
{
	const struct fault_common *common = fault->settings;
	if (fault->plugin == &fault_crash.plugin && common->until_ns != SIM_NEVER) {
		return true;
	}
	if (fault->plugin == &fault_rule.plugin && ((const struct fault_rule *)fault->settings)->action == RULE_RESTART) {
		return true;
	}
	if (fault->plugin == &fault_disk.plugin) {
		return false;
	}
	if (fault->plugin == &fault_step.plugin) {
		return ((const struct fault_step *)fault->settings)->action == STEP_RESTART;
	}
	return plugin_declares(fault, "loses messages") || plugin_declares(fault, "loses messages at random") ||
		fault_forges(fault);
}

/* An entry without a plugin only keeps the numbers of the others. */
void world_faults(struct world *world, const struct plugin_list *list)
{
	/* `stabilise` can lose messages too, so each fault needs at most one window. */
	world->loss_windows = arena_array(&world->arena, struct loss_window, list->n + 1);
	world->cuts = arena_array(&world->arena, struct cut *, list->n + 1);
	world->faults_acted = arena_array(&world->arena, bool, list->n + 1);
	struct shaper **end = &world->shapers;
	while (*end != NULL) {
		end = &(*end)->next;
	}
	for (size_t i = 0; i < list->n; i++) {
		const struct fault *fault = (const struct fault *)list->values[i].plugin;
		if (fault == NULL) {
			continue;
		}
		world->has_faults = true;
		tape_share_flag(world, &world->faults_acted[i]);
		world->may_lose |= fault_loses_messages(&list->values[i]);
		fault->schedule(world, list->values[i].settings, (uint32_t)i);
		for (; *end != NULL; end = &(*end)->next) {
			watch_shaper(world, *end, i);
		}
	}
	net_filter(world);
}
