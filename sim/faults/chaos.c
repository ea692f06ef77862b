/* Chaos: an adversary that disturbs the network view by view and step by step, at random.
 *
 * A step consists of all messages of one kind in one view. Most flaws need the same events in a row: a step reaches only a
 * few validators, these fall silent, and the others go on without them. Independent losses rarely do that. The adversary
 * therefore makes a plan for each view when it sees the first message of this view, and treats all copies of a step alike,
 * including repeated ones. It reads only the kinds, views and instances of messages.
 *
 * With `hides`, one cut holds for the messages of all views, and moves at random steps. Little else needs to be disturbed then,
 * so that the protocol gets through several views in each of which another validator keeps its news to itself.
 *
 * Each decision is a hash of the run's seed, `variant` and the step, so that other faults do not shift the decisions.
 * Partitions by view are from [bano2021]. */
#include "fault_common.h"

#include "sim/message_format.h"

enum chaos_unit : int { PER_VIEW, PER_INSTANCE, PER_MESSAGE };

struct fault_chaos {
	struct fault_common common;
	sim_time timeout_ns;
	double steps, cuts, hides, deciders, late, restarts, requests;
	enum chaos_unit per;
	int64_t variant;
	const struct message_format *formats;
};

#define SHARE(key, member, usual, what) \
	{ \
		PARAM(REAL, key, struct fault_chaos, member), RANGE(0, 1), .fallback = usual, .help = what \
	}

static const struct param params[] = {
	{PARAM(DURATION, "timeout", struct fault_chaos, timeout_ns), RANGE(1000, 1e17), .fallback = "2 s", .unit = "s",
		.help = "time after which the adversary draws new disturbances if the protocol is stuck in one view. If the "
				"previous view took long, the adversary waits for about twice that view's length instead"},
	SHARE("steps", steps, "0.3",
		"average probability that a protocol step (all messages of one type in one view) is disturbed, so "
		"that its messages reach only some validators, or none"),
	SHARE("cuts", cuts, "0.5",
		"probability that some validators are cut off from the others during a view. The adversary tends to cut off "
		"validators that have reached a protocol step before the majority"),
	SHARE("hides", hides, "0",
		"average probability that the adversary interrupts a protocol step, so that most validators do not learn "
		"its outcome. A step consists of all messages of one type in one view. The adversary cuts off their first "
		"sender, or the few validators that have received them, and may reconnect validators that it cut off "
		"earlier"),
	SHARE("deciders", deciders, "0",
		"probability that a validator is cut off just after it has sent the first reply to a request. It stays cut "
		"off for one or more times the length of `timeout`"),
	SHARE("late", late, "0", "fraction of the disturbances in which messages are delayed instead of lost"),
	SHARE("restarts", restarts, "0",
		"probability that validators crash and restart just after sending the messages of a protocol step, "
		"or just before a delayed message reaches them"),
	SHARE("requests", requests, "0", "probability that a client's request fails to reach a given validator"),
	{PARAM(CHOICE, "per", struct fault_chaos, per), .choices = "view|instance|message", .fallback = "view",
		.help = "granularity of the disturbances. With `view`, all instances in a view are disturbed in the same "
				"way. With `instance`, each instance is disturbed separately. With `message`, each message to each "
				"receiver is disturbed independently"},
	{PARAM(INT, "variant", struct fault_chaos, variant), RANGE(0, 1e9), .fallback = "0",
		.help = "additional random seed for this fault. Change it to get different disturbances without changing the "
				"scenario's `seed`. The fault disturbs some types of message more often than others. The variants 0 "
				"to 999 all favour the same types, 1000 to 1999 make a new choice, and so on"},
	FAULT_WINDOW(struct fault_chaos),
	PARAM_END,
};

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	((struct fault_chaos *)settings)->formats = shape->messages;
	if (shape->n_validators > DRAWN_VALIDATORS_MAX) {
		return param_refuse("steps", param, error, "can be disturbed among at most %d validators: use `loss` for more",
			DRAWN_VALIDATORS_MAX);
	}
	return fault_finish_window(settings, shape, param, error);
}

#define PLANS 128       /* of the latest views */
#define STEPS 16        /* the latest steps */
#define RESTARTS_MAX 24 /* a validator may repeat a step after each restart */
#define KINDS 256

/* Validators are bits. */
struct plan {
	uint64_t id;     /* a hash of the view and of n_replans; 0: unused */
	uint64_t chosen; /* the validators that disturbed steps treat differently */
	uint64_t cut;    /* they reach only each other */
	double way;      /* near 0: they still hear the others; near 1: the others still hear them */
};

struct step {
	uint64_t id, senders, restarted;
	uint64_t only, unheard; /* only these receive it, and not from those; only 0: it is no such step */
	bool judged;
};

struct chaos {
	struct shaper shaper;
	bool *acted;
	const struct fault_chaos *settings;
	struct world *world;
	uint64_t salt, habits, everyone;
	uint64_t n_replans;
	sim_time view_began_ns, planned_ns, wait_ns;
	uint64_t seen[PLANS]; /* hashes of views */
	struct plan plans[PLANS], latest;
	struct step steps[STEPS];
	uint32_t n_steps, n_restarts;
	uint64_t n_answered; /* one more than the highest transaction that has been answered */
	uint64_t answerers;  /* of that transaction */
	struct plan hidden;  /* its cut applies to all views */
	sim_time hidden_until_ns;
	uint64_t views[DRAWN_VALIDATORS_MAX]; /* of each validator's last message with a view */
	bool has_view[KINDS];
	bool open;
	char by[44];
};

/* Independent decisions about one subject. */
enum question {
	ASK_WHETHER = 1,
	ASK_HOW,
	ASK_WHOM,
	ASK_WHO_ELSE,
	ASK_CHOSEN,
	ASK_LATE,
	ASK_HABIT,
	ASK_RESTART,
	ASK_LINK,
	ASK_HIDE,
	ASK_HIDE_HOW
};

/* The output function of SplitMix64. */
static uint64_t mix(uint64_t hash, uint64_t value)
{
	hash += (value + 1) * UINT64_C(0x9e3779b97f4a7c15);
	hash = (hash ^ hash >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
	hash = (hash ^ hash >> 27) * UINT64_C(0x94d049bb133111eb);
	return hash ^ hash >> 31;
}

static double unit(uint64_t subject, enum question question)
{
	return (double)(mix(subject, question) >> 11) * 0x1p-53;
}

static uint64_t bit(uint64_t validator)
{
	return UINT64_C(1) << validator;
}

/* One validator; in larger clusters sometimes up to f. */
static uint64_t few(const struct chaos *chaos, uint64_t hash)
{
	uint32_t n = chaos->world->n_validators, f = chaos->world->settings.n_faulty;
	uint64_t nodes = bit(mix(hash, 0) % n);
	for (uint64_t i = f > 1 ? hash % f : 0; i > 0; i--) {
		nodes |= bit(mix(hash, i) % n);
	}
	return nodes;
}

static bool is_minority(const struct chaos *chaos, uint64_t nodes)
{
	return (uint32_t)__builtin_popcountll(nodes) * 2 < chaos->world->n_validators;
}

/* The senders of the latest step that few have taken: these validators know something that the others may lack. */
static uint64_t ahead(const struct chaos *chaos)
{
	for (uint32_t i = 0; i < STEPS && i < chaos->n_steps; i++) {
		uint64_t senders = chaos->steps[(chaos->n_steps - 1 - i) % STEPS].senders;
		if (is_minority(chaos, senders)) {
			return senders;
		}
	}
	return 0;
}

static uint64_t choose_cut(const struct chaos *chaos, uint64_t id, uint32_t opener)
{
	const uint64_t choices[] = {ahead(chaos), ahead(chaos), ahead(chaos), chaos->latest.chosen, chaos->latest.chosen,
		chaos->latest.cut, chaos->latest.cut, bit(opener), mix(id, ASK_WHO_ELSE) & chaos->everyone, 0};
	uint64_t cut = choices[mix(id, ASK_WHOM) % (sizeof(choices) / sizeof(choices[0]))];
	return cut != 0 ? cut : few(chaos, mix(id, ASK_WHO_ELSE));
}

/* A plan may keep a view from ending, so that it is given up after a while. */
static void note_view(struct chaos *chaos, uint64_t view)
{
	sim_time now = chaos->world->now;
	if (chaos->seen[view % PLANS] != view) {
		chaos->seen[view % PLANS] = view;
		sim_time took_ns = now - chaos->view_began_ns,
				 longer_ns = sim_time_add(times_or_never(took_ns, 2), took_ns / 4);
		if (took_ns > chaos->settings->timeout_ns / 8) {
			chaos->wait_ns = longer_ns > chaos->settings->timeout_ns ? longer_ns : chaos->settings->timeout_ns;
		}
		chaos->view_began_ns = chaos->planned_ns = now;
	} else if (now - chaos->planned_ns > chaos->wait_ns) {
		chaos->n_replans++;
		chaos->planned_ns = now;
	}
}

static const struct plan *plan_of(struct chaos *chaos, uint32_t from, unsigned kind, const struct message *copy)
{
	if (chaos->has_view[kind]) {
		chaos->views[from] = copy->view;
	}
	uint64_t view = mix(chaos->salt, chaos->views[from]);
	if (chaos->settings->per == PER_INSTANCE) {
		view = mix(view, copy->instance);
	}
	note_view(chaos, view);
	uint64_t id = mix(view, chaos->n_replans);
	struct plan *plan = &chaos->plans[id % PLANS];
	if (plan->id != id) {
		*plan = (struct plan){.id = id, .chosen = few(chaos, mix(id, ASK_CHOSEN)), .way = unit(id, ASK_HOW)};
		plan->cut = unit(id, ASK_WHETHER) < chaos->settings->cuts ? choose_cut(chaos, id, from) : 0;
		chaos->latest = *plan;
	}
	return plan;
}

static struct step *step_of(struct chaos *chaos, uint64_t id)
{
	for (uint32_t i = 0; i < STEPS && i < chaos->n_steps; i++) {
		struct step *step = &chaos->steps[(chaos->n_steps - 1 - i) % STEPS];
		if (step->id == id) {
			return step;
		}
	}
	struct step *step = &chaos->steps[chaos->n_steps++ % STEPS];
	*step = (struct step){.id = id};
	return step;
}

/* Flaws often need the same event in several views. In each run, some kinds are therefore disturbed more often than others,
 * and mostly in the same way. `habit` is the hash of the kind. */
static double weight_of(uint64_t habit, enum question question)
{
	static const double weights[] = {0, 0, .5, 1, 1.5, 3};
	return weights[mix(habit, question) % (sizeof(weights) / sizeof(weights[0]))];
}

static bool step_loses(
	const struct chaos *chaos, const struct plan *plan, uint64_t step, uint64_t habit, uint32_t from, uint32_t to)
{
	if (unit(step, ASK_WHETHER) >= chaos->settings->steps * weight_of(habit, ASK_WHETHER)) {
		return false;
	}
	switch (mix(unit(step, ASK_HABIT) < .6 ? habit : step, ASK_HOW) % 10) {
	case 0:
	case 1:
	case 2:
	case 3:
		return (plan->chosen & bit(to)) == 0;
	case 4:
		return true;
	case 5:
		return (plan->chosen & bit(to)) != 0;
	case 6:
		return (plan->chosen & bit(from)) != 0;
	case 7:
	case 8:
		return (mix(step, ASK_WHOM) & bit(to)) != 0;
	default:
		return (mix(mix(step, ASK_LINK), from) & bit(to)) != 0;
	}
}

static void restart_receiver(struct world *world, void *context, uint64_t node)
{
	fault_tell(world, (uint32_t)node, (struct fault_event){"chaos: restart", .kind = FAULT_CHAOS_RESTART});
	fault_restart_soon(world, (uint32_t)node, NULL);
}

/* Drops the copy, or delays it by 1/32 of the timeout to four times the timeout. Its receiver may restart just before it
 * arrives, and so forget why it is too late. */
static void disturb(struct chaos *chaos, uint64_t subject, uint32_t from, uint32_t to, struct shaping *shaping)
{
	const struct fault_chaos *settings = chaos->settings;
	shaping->by = chaos->by;
	shaping->by_chaos = true;
	if (unit(subject, ASK_LATE) >= settings->late) {
		shaping->dropped = chaos->by;
		return;
	}
	uint64_t link = mix(mix(subject, ASK_LATE), unit(subject, ASK_LINK) < .5 ? 0 : (uint64_t)from << 32 | to);
	double least_ns = (double)settings->timeout_ns / 32 * (double)(1U << link % 7);
	shaping->delay_ns = sim_time_add(shaping->delay_ns, round_time(least_ns * (1 + unit(link, ASK_HOW))));
	sim_time at_ns = sim_time_add(chaos->world->now, shaping->delay_ns);
	if (chaos->n_restarts < RESTARTS_MAX && unit(link, ASK_RESTART) < 2 * settings->restarts &&
		at_ns < settings->common.until_ns) {
		chaos->n_restarts++;
		world_call_at(chaos->world, at_ns, restart_receiver, NULL, to);
	}
}

static void consider_restart(struct chaos *chaos, struct step *step, uint64_t habit, uint32_t from)
{
	double probability = chaos->settings->restarts * weight_of(habit, ASK_RESTART);
	if ((step->restarted & bit(from)) != 0 || chaos->n_restarts == RESTARTS_MAX ||
		unit(step->id, ASK_RESTART) >= probability) {
		return;
	}
	if (unit(step->id, ASK_CHOSEN) < .5 || (mix(step->id, ASK_WHO_ELSE) & bit(from)) != 0) {
		step->restarted |= bit(from);
		chaos->n_restarts++;
		*chaos->acted = true;
		fault_restart_soon(chaos->world, from, NULL);
	}
}

static uint64_t hidden_now(const struct chaos *chaos)
{
	return chaos->world->now < chaos->hidden_until_ns ? chaos->hidden.cut : 0;
}

/* Those who were hidden before return, unless the protocol can do without them as well. */
static void hide(struct chaos *chaos, uint64_t subject, uint64_t nodes)
{
	uint64_t id = mix(subject, ASK_HIDE), both = nodes | hidden_now(chaos);
	bool adds = nodes != 0 && (uint32_t)__builtin_popcountll(both) <= chaos->world->settings.n_faulty &&
		unit(id, ASK_WHO_ELSE) < .6;
	chaos->hidden = (struct plan){.id = id, .cut = adds ? both : nodes, .way = unit(id, ASK_HOW)};
	chaos->hidden_until_ns = sim_time_add(
		chaos->world->now, times_or_never(chaos->wait_ns, 1U << mix(id, ASK_WHETHER) % 4));
}

static uint64_t liars(const struct chaos *chaos)
{
	uint64_t nodes = 0;
	for (uint32_t i = 0; i < chaos->world->n_validators; i++) {
		nodes |= world_has_lied(chaos->world, i) ? bit(i) : 0;
	}
	return nodes;
}

/* Leaves the network alone, except that a few validators take the news of a step with them. Liars can hide it themselves. */
static void consider_hiding(struct chaos *chaos, struct step *step, uint64_t habit, uint32_t from)
{
	step->judged = true;
	if (unit(step->id, ASK_HIDE) >= chaos->settings->hides * weight_of(habit, ASK_HIDE)) {
		return;
	}
	uint64_t lying = unit(step->id, ASK_WHOM) < .3 ? liars(chaos) : 0;
	uint64_t some = lying != 0 ? lying : few(chaos, mix(step->id, ASK_CHOSEN));
	uint64_t how = mix(unit(step->id, ASK_HABIT) < .7 ? habit : step->id, ASK_HIDE_HOW) % 10;
	const uint64_t hidden[] = {bit(from), bit(from), bit(from), some, 0, bit(from), some & ~lying};
	step->only = how >= 5 ? some : 0;
	step->unheard = hidden_now(chaos);
	hide(chaos, step->id, hidden[how < 6 ? how : 6]);
}

/* An answer shows that its sender has decided. The others are to go on without it. */
static void note_answer(struct chaos *chaos, uint32_t from, uint64_t transaction)
{
	chaos->answerers |= transaction + 1 == chaos->n_answered ? bit(from) : 0;
	if (transaction < chaos->n_answered) {
		return;
	}
	uint64_t answer = mix(chaos->salt + 2, transaction);
	chaos->n_answered = transaction + 1;
	chaos->answerers = bit(from);
	if (chaos->open && (chaos->settings->hides > 0 || hidden_now(chaos) == 0) &&
		unit(answer, ASK_WHETHER) < chaos->settings->deciders) {
		hide(chaos, answer, bit(from));
	}
}

static bool separates(const struct plan *plan, uint32_t from, uint32_t to)
{
	bool cut_sends = (plan->cut & bit(from)) != 0, cut_receives = (plan->cut & bit(to)) != 0;
	return cut_sends != cut_receives && (cut_sends ? plan->way < .88 : plan->way > .3);
}

static void shape(void *context, struct node *node, uint32_t to, struct message *copy, struct shaping *shaping)
{
	struct chaos *chaos = context;
	uint32_t from = node->id;
	unsigned kind = node->world->gossip == NULL ? copy->kind : gossip_said(copy)->kind;
	if (kind == MESSAGE_REPLY && from < node->n_validators) {
		note_answer(chaos, from, copy->instance);
	}
	if (to >= node->n_validators) {
		return;
	}
	if (kind == MESSAGE_REQUEST && chaos->open) {
		if (from >= node->n_validators) {
			note_view(chaos, chaos->salt); /* without any other message, requests must get through in the end */
		}
		uint64_t request = mix(mix(mix(~chaos->salt, copy->instance), chaos->n_replans), to);
		if (unit(request, ASK_WHETHER) < chaos->settings->requests) {
			disturb(chaos, request, 0, to, shaping);
		}
	}
	if (kind < MESSAGE_PROTOCOL || from >= node->n_validators) {
		return;
	}
	const struct plan *plan = plan_of(chaos, from, kind, copy);
	struct step *step = step_of(chaos, mix(~plan->id, kind));
	step->senders |= bit(from);
	if (!chaos->open) {
		return;
	}
	uint64_t habit = mix(chaos->habits, kind);
	if (!step->judged && (hidden_now(chaos) & bit(from)) == 0) {
		consider_hiding(chaos, step, habit, from);
	}
	if (step->only != 0) {
		if ((step->only & bit(to)) == 0 || (step->unheard & bit(from)) != 0) {
			disturb(chaos, step->id, from, to, shaping);
		}
	} else if (hidden_now(chaos) != 0 && separates(&chaos->hidden, from, to)) {
		disturb(chaos, chaos->hidden.id, from, to, shaping);
	} else if (separates(plan, from, to)) {
		disturb(chaos, plan->id, from, to, shaping);
	} else if (chaos->settings->per == PER_MESSAGE) {
		uint64_t own = mix(mix(step->id, fault_counter(node, copy)), to);
		if (unit(own, ASK_WHETHER) < chaos->settings->steps * (.4 + .4 * weight_of(habit, ASK_WHETHER))) {
			disturb(chaos, own, from, to, shaping);
		}
	} else if (step_loses(chaos, plan, step->id, habit, from, to)) {
		disturb(chaos, step->id, from, to, shaping);
	}
	if (chaos->settings->restarts > 0) {
		consider_restart(chaos, step, habit, from);
	}
}

/* Chaos that begins in the middle of a run goes on from what has happened so far. */
static void hide_at_first(struct chaos *chaos)
{
	const uint64_t choices[] = {0, few(chaos, chaos->salt), ahead(chaos) & ~liars(chaos), few(chaos, ~chaos->salt)};
	bool few_decide = chaos->answerers != 0 && is_minority(chaos, chaos->answerers);
	if (few_decide && unit(chaos->salt, ASK_WHETHER) < chaos->settings->deciders) {
		hide(chaos, chaos->salt, chaos->answerers);
	} else if (chaos->settings->hides > 0) {
		hide(chaos, chaos->salt, choices[chaos->salt % (chaos->n_steps == 0 ? 2 : 4)]);
	}
}

static void change(struct world *world, void *context, bool begins)
{
	struct chaos *chaos = context;
	chaos->open = begins;
	if (begins) {
		hide_at_first(chaos);
	}
	for (uint32_t i = 0; i < world->n_nodes; i++) {
		fault_shape(world, i, begins);
	}
}

static bool names_view(const struct message_format *format)
{
	for (const struct message_field *field = format->fields; field->name != NULL; field++) {
		if (field->place == FIELD_IN_MESSAGE && field->offset == offsetof(struct message, view)) {
			return field->type == FIELD_VIEW || field->type == FIELD_ROUND;
		}
	}
	return false;
}

static void schedule(struct world *world, const void *settings, uint32_t index)
{
	const struct fault_chaos *fault = settings;
	struct chaos *chaos = arena_new(&world->arena, struct chaos);
	struct random_stream stream = random_stream_make(
		world->seed, RANDOM_FAULT, UINT64_C(1) << 61 | (uint64_t)fault->variant);
	chaos->shaper = (struct shaper){.shape = shape, .context = chaos};
	chaos->settings = fault;
	chaos->world = world;
	chaos->acted = &world->faults_acted[index];
	chaos->salt = random_u64(&stream);
	chaos->habits = mix(world->seed, (uint64_t)fault->variant / CHAOS_ALIKE);
	chaos->everyone = UINT64_MAX >> (64 - world->n_validators);
	chaos->wait_ns = fault->timeout_ns;
	for (unsigned kind = MESSAGE_PROTOCOL; kind < KINDS; kind++) {
		const struct message_format *format = message_format_of(fault->formats, kind);
		if (format == NULL && fault->formats != NULL) {
			break;
		}
		chaos->has_view[kind] = format == NULL || names_view(format);
	}
	snprintf(chaos->by, sizeof(chaos->by), "by chaos (faults.%u)", index);
	world->may_crash |= fault->restarts > 0;
	world_add_windowed_shaper(world, &chaos->shaper);
	fault_window_schedule(world,
		&(struct fault_window){
			.common = &fault->common, .name = "chaos", .change = change, .state = chaos, .early = true});
}

/* Without leaders, a run depends on which messages each validator gets first. */
static void draw_races(struct drawing *drawing)
{
	put_length(drawing, "timeout", round_time(DRAW_ONE_OF(drawing, double, .5, 1, 2) * (double)drawing->timeout_ns));
	put_real(drawing, "steps", DRAW_ONE_OF(drawing, double, .3, .5, .7));
	put_real(drawing, "cuts", 0);
	put_real(drawing, "late", 1);
	put_real(drawing, "deciders", DRAW_ONE_OF(drawing, double, 0, 1));
	put_real(drawing, "requests", DRAW_ONE_OF(drawing, double, 0, .4));
	if (draw_chance(drawing, .3)) {
		put_real(drawing, "restarts", DRAW_ONE_OF(drawing, double, .05, .15, .4));
	}
	put_word(drawing, "per", "message");
	put_whole(drawing, "variant", draw_below(drawing, 1000000));
	put_window(drawing);
}

/* Half of the draws leave out each of the rarer faults, since a frequent fault hides others. */
static void draw(struct drawing *drawing)
{
	if (drawing->is_leaderless && draw_chance(drawing, .7)) {
		draw_races(drawing);
		return;
	}
	double timeouts = DRAW_ONE_OF(drawing, double, .5, 1.5, 2.5, 2.5, 4);
	put_length(drawing, "timeout", round_time(timeouts * (double)drawing->timeout_ns));
	bool hides = draw_chance(drawing, .5);
	/* With few validators, independent losses often hit the right links. */
	bool single = draw_chance(drawing, drawing->n_validators <= 3 ? .4 : .15);
	double steps = DRAW_ONE_OF(drawing, double, .1, .2, .3, .4, .5, .7),
		   cuts = DRAW_ONE_OF(drawing, double, 0, .2, .4, .6, .8, 1);
	put_real(drawing, "steps", hides ? DRAW_ONE_OF(drawing, double, 0, single ? .2 : 0, .1) : steps);
	put_real(drawing, "cuts", hides || (single && draw_chance(drawing, .7)) ? 0 : cuts);
	if (hides) {
		put_real(drawing, "hides", DRAW_ONE_OF(drawing, double, .1, .2, .3, .5));
	}
	if (draw_chance(drawing, .7)) {
		put_real(drawing, "deciders", DRAW_ONE_OF(drawing, double, .4, 1, 1));
	}

	/* What a restart has erased matters most for a message that comes late. */
	bool restarts = draw_chance(drawing, .4);
	if (single || draw_chance(drawing, restarts ? .7 : .3)) {
		put_real(drawing, "late", DRAW_ONE_OF(drawing, double, .2, .5, .9, 1));
	}
	if (restarts) {
		put_real(drawing, "restarts", DRAW_ONE_OF(drawing, double, .05, .15, .4));
	}
	if (draw_chance(drawing, .6)) {
		put_real(drawing, "requests", DRAW_ONE_OF(drawing, double, .2, .4));
	}
	if (single) {
		put_word(drawing, "per", "message");
	} else if (draw_chance(drawing, drawing->counts_views ? .25 : .7)) {
		put_word(drawing, "per", "instance");
	}
	put_whole(drawing, "variant", draw_below(drawing, 1000000));
	put_window(drawing);
}

const struct fault fault_chaos = {
	.plugin = {PLUGIN("chaos", params, struct fault_chaos),
		.summary = "an adversary disturbs each view at random: some types of message reach only some validators, "
				   "and some validators are cut off",
		.finish = finish, .facts = "disturbs whole views, loses messages"},
	.schedule = schedule,
	.draw = draw,
	.idle_reason = "no message was randomly selected to be disturbed",
};
