/* Scenes: schedules that lose chosen messages of consecutive views, as in Twins (Bano et al., 2020) and ByzzFuzz (Winter et
 * al., 2023).
 *
 * Most flaws of safety need the same events in a row: only one validator learns something, it then falls silent, and the others
 * go on without it. Faults at random times rarely do that. A scene therefore chooses messages by their view and kind, and takes
 * the same one or two validators again and again. It has a few such rules, or leaves the choices to the fault `chaos`.
 *
 * A scene never changes the protocol's timeouts. It slows the network instead, until a timeout is a few delays, or less than one. */
#include "draw.h"

#include "protocols/questions.h"
#include "sim/real.h"

/* Mostly one of the scene's two validators, as a bit. */
static uint64_t someone(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	return draw_fitted(drawing, FITTED_CHOSEN_VALIDATOR)
		? UINT64_C(1) << writer->schedule->scene.chosen[draw_below(drawing, 2)]
		: draw_nodes(drawing, 1);
}

/* Some validators, but not none. */
static uint64_t some(struct writer *writer)
{
	uint64_t nodes = someone(writer);
	return nodes | (random_u64(&writer->drawing.stream) & draw_everyone(&writer->drawing));
}

/* A time of the scene. Each doubling of the time is equally likely, as timeouts double too. */
static sim_time some_moment_ns(struct drawing *drawing)
{
	double half_ns = (double)(drawing->span_ns >> draw_below(drawing, 7)) / 2;
	return round_time(half_ns * (1 + random_unit(&drawing->stream)));
}

#define ALL_KINDS UINT32_MAX

/* Drops the messages, or holds them for a while. */
static void lose(struct writer *writer, uint32_t kind, uint32_t view, uint64_t from, uint64_t to)
{
	struct drawing *drawing = &writer->drawing;
	if (from == 0 || to == 0) {
		return;
	}
	draw_fault_named(drawing, "rule");
	if (kind != ALL_KINDS) {
		put_word(drawing, "message", writer->frame->protocol->message_names[kind]);
	}
	if (writer->frame->has_views) {
		put_whole(drawing, "view", view);
	}
	if (from != draw_everyone(drawing) || kind == ALL_KINDS) { /* only the protocol's own kinds leave clients out */
		put_nodes(drawing, "from_nodes", from);
	}
	if (to != draw_everyone(drawing) || kind == ALL_KINDS) {
		put_nodes(drawing, "to_nodes", to);
	}
	bool holds = writer->frame->has_views && draw_fitted(drawing, FITTED_HOLDS);
	put_word(drawing, "action", holds ? "hold" : "drop");
	if (writer->frame->has_views) {
		put_moment(drawing, "until", holds ? some_moment_ns(drawing) : drawing->span_ns);
		return;
	}
	/* A view takes about one timeout. */
	put_moment(drawing, "from", draw_fitted(drawing, FITTED_LOST_FROM_START) ? 0 : view * drawing->timeout_ns);
	put_moment(drawing, "until", (view + 1 + draw_below(drawing, 4)) * drawing->timeout_ns);
}

/* Mostly a kind of the normal case. */
static uint32_t some_kind(struct writer *writer)
{
	const struct frame *frame = writer->frame;
	uint64_t further = draw_fitted(&writer->drawing, FITTED_USUAL_KIND) ? 0 : frame->recovery_kinds;
	return draw_bit(&writer->drawing, frame->usual_kinds | further);
}

static void lose_in_view(struct writer *writer, uint32_t view)
{
	struct drawing *drawing = &writer->drawing;
	uint64_t all = draw_everyone(drawing), one = someone(writer), group = some(writer);
	uint32_t kind = some_kind(writer);
	switch (draw_below(drawing, 11)) {
	case 0:
	case 1: /* only one validator learns it, and may then be silent for some views */
		lose(writer, kind, view, all, all & ~one);
		for (uint32_t i = draw_below(drawing, 4); i > 0; i--) {
			lose(writer, ALL_KINDS, view + i, one, all);
		}
		break;
	case 2:
		lose(writer, kind, view, all, all & ~one);
		break;
	case 3:
		lose(writer, kind, view, all, one);
		break;
	case 4:
		lose(writer, kind, view, one, draw_fitted(drawing, FITTED_HITS_ALL) ? all : group);
		break;
	case 5:
		lose(writer, kind, view, all, draw_fitted(drawing, FITTED_HITS_ALL) ? all : group);
		break;
	case 6:
		lose(writer, ALL_KINDS, view, one, all);
		break;
	case 7:
		lose(writer, ALL_KINDS, view, all, one);
		break;
	case 8:
		draw_fault_named(drawing, "rule");
		put_word(drawing, "message", writer->frame->protocol->message_names[kind]);
		put_whole(drawing, "view", writer->frame->has_views ? view : 0);
		put_nodes(drawing, "from_nodes", draw_fitted(drawing, FITTED_HITS_ALL) ? all : group);
		put_word(drawing, "action", "restart");
		put_moment(drawing, "until", drawing->span_ns);
		break;
	default: /* a partition */
		group = draw_fitted(drawing, FITTED_CUTS_OFF_ONE) ? one : group;
		lose(writer, ALL_KINDS, view, group, all & ~group);
		lose(writer, ALL_KINDS, view, all & ~group, group);
		break;
	}
}

static bool may_campaign(const struct drawing *drawing)
{
	return (drawing->shape->steps >> STEP_CAMPAIGN & 1) != 0 && !drawing->has_leases;
}

bool has_elections(const struct drawing *drawing)
{
	return may_campaign(drawing) && (drawing->shape->steps >> STEP_TRANSFER & 1) != 0;
}

void draw_campaign(struct drawing *drawing, sim_time at_ns, uint64_t node)
{
	draw_fault_named(drawing, "step");
	put_moment(drawing, "at", at_ns);
	put_word(drawing, "action", "campaign");
	put_word(drawing, "force", "on");
	put_nodes(drawing, "node", node);
}

/* A fault that begins at a time, and not in a view. */
static void draw_moment(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	sim_time at_ns = some_moment_ns(drawing), until_ns = at_ns + some_moment_ns(drawing);
	uint64_t all = draw_everyone(drawing), one = someone(writer), group = some(writer);
	switch (draw_below(drawing, may_campaign(drawing) ? 6 : 4)) {
	case 0:
	case 1: /* a restart */
		draw_fault_named(drawing, "crash");
		put_nodes(drawing, "nodes", draw_fitted(drawing, FITTED_HITS_ALL) ? all : group);
		until_ns = at_ns + SIM_SECOND / 1000;
		break;
	case 2:
		draw_fault_named(drawing, "crash");
		put_nodes(drawing, "nodes", one);
		break;
	case 3:
		draw_fault_named(drawing, "cut");
		put_nodes(drawing, draw_coin(drawing) ? "from_nodes" : "to_nodes", one);
		break;
	default:
		draw_campaign(drawing, at_ns, one);
		return;
	}
	put_moment(drawing, "from", at_ns);
	put_moment(drawing, "until", until_ns);
}

void draw_scene_fault(struct writer *writer)
{
	const struct scene *scene = &writer->schedule->scene;
	if (draw_fitted(&writer->drawing, FITTED_AT_A_TIME)) {
		draw_moment(writer);
	} else {
		lose_in_view(writer, scene->first_view + draw_below(&writer->drawing, scene->n_views));
	}
}

void drop_kinds(struct writer *writer, uint64_t kinds, sim_time from_ns)
{
	struct drawing *drawing = &writer->drawing;
	const struct frame *frame = writer->frame;
	const char *const *names = frame->protocol->message_names;
	uint64_t existing = 0;
	for (uint32_t kind = 0; kind < 64 && names[kind] != NULL; kind++) {
		existing |= UINT64_C(1) << kind;
	}
	kinds &= existing;
	if (messages_are_open(frame->protocol->messages)) {
		kinds &= ~UINT64_C(1); /* the name of the first kind means all messages */
	}
	while (kinds != 0) {
		draw_fault_named(drawing, "rule");
		for (uint32_t i = 0; i < PART_SETTINGS_MAX - 3 && kinds != 0; i++, kinds &= kinds - 1) {
			put_setting(drawing,
				(struct setting){.name = "message", .type = SETTING_ENTRY, .word = names[__builtin_ctzll(kinds)]});
		}
		put_word(drawing, "action", "drop");
		if (from_ns > 0) {
			put_moment(drawing, "from", from_ns);
		}
		put_moment(drawing, "until", drawing->span_ns);
	}
}

/* Validators that catch up with the others would mend most of what a scene breaks. */
void hinder_catching_up(struct writer *writer, sim_time from_ns)
{
	struct drawing *drawing = &writer->drawing;
	const struct frame *frame = writer->frame;
	const char *const *names = frame->protocol->message_names;
	double share = random_unit(&drawing->stream) * 2;
	/* A protocol may need its other kinds to get anywhere. */
	uint64_t kinds = 0,
			 candidates = draw_fitted(drawing, FITTED_HINDERS_ONLY_NEWS) ? frame->announcing_kinds : UINT64_MAX;
	for (uint32_t kind = 0; kind < 64 && names[kind] != NULL; kind++) {
		bool usual = ((frame->usual_kinds & ~frame->announcing_kinds) >> kind & 1) != 0,
			 recovers = (frame->recovery_kinds >> kind & 1) != 0;
		kinds |= (uint64_t)(!usual && draw_chance(drawing, recovers ? share / 8 : share)) << kind;
	}
	drop_kinds(writer, kinds & candidates, from_ns);
}

/* True: a round trip now takes longer than a timeout. */
static bool slow_network(struct drawing *drawing)
{
	double delays = .5 * real_pow(30, random_unit(&drawing->stream)); /* in a timeout */
	double factor = (double)drawing->timeout_ns / delays / (double)(drawing->delay_ns + 1);
	if (factor > 1.5 && factor < 1e6) {
		draw_fault_named(drawing, "slow-link");
		put_whole(drawing, "factor", (int64_t)(factor + .5));
		put_moment(drawing, "until", drawing->span_ns);
	}
	return delays < 2;
}

/* A script may let the scenario choose its first leaders. */
static void draw_leaders(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	if (writer->frame->traits.leaders_key == NULL || !draw_fitted(drawing, FITTED_DRAWS_LEADERS)) {
		return;
	}
	draw_part(drawing, writer->frame->traits.leaders_key, NULL);
	for (uint32_t view = 0; view < 12; view++) {
		put_setting(drawing, (struct setting){.type = SETTING_ENTRY, .whole = __builtin_ctzll(someone(writer))});
	}
}

/* What all scenes have. The scene lasts for `n_timeouts`. */
static void set_scene(struct writer *writer, double n_timeouts)
{
	struct drawing *drawing = &writer->drawing;
	struct schedule *schedule = writer->schedule;
	schedule->scene.chosen[0] = draw_below(drawing, schedule->n_validators);
	schedule->scene.chosen[1] = draw_below(drawing, schedule->n_validators);
	drawing->span_ns = schedule->span_ns = round_time(n_timeouts * (double)drawing->timeout_ns);
	if (schedule->n_items > 8) {
		schedule->n_items = 4 + schedule->n_items / 3;
	}
	bool all_late = draw_fitted(drawing, FITTED_SLOW_NETWORK) && slow_network(drawing);
	hinder_catching_up(writer, 0);
	draw_leaders(writer);
	/* Many protocols answer late messages. If the answers are late too, copies of them multiply without end. */
	if (draw_fitted(drawing, FITTED_DUPLICATES) && !all_late) {
		draw_fault_named(drawing, "rule");
		put_word(drawing, "action", "duplicate");
		put_whole(drawing, "copies", 2);
		put_moment(drawing, "until", drawing->span_ns);
	}
}

static void put_outage(struct drawing *drawing, const char *fault, uint64_t nodes, sim_time from_ns, sim_time until_ns)
{
	draw_fault_named(drawing, fault);
	put_nodes(drawing, "nodes", nodes);
	put_moment(drawing, "from", from_ns);
	put_moment(drawing, "until", until_ns);
}

/* All validators restart. One campaigns, and is cut off before it can lead. Another one has missed this election, and
 * campaigns for the same view. Some voters restart in between. Each campaign follows a timeout without a leader, since voters
 * may ignore candidates until then. */
static void draw_contested_election(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	const uint64_t all = draw_everyone(drawing), first = draw_nodes(drawing, 1);
	const uint64_t second = UINT64_C(1) << draw_bit(drawing, all & ~first);
	const sim_time down_ns = some_moment_ns(drawing), trip_ns = round_time(2.5 * (double)drawing->delay_ns);
	const sim_time wait_ns = round_time((double)drawing->timeout_ns) + 2 * trip_ns;
	const sim_time won_ns = down_ns + wait_ns + trip_ns;
	put_outage(drawing, "crash", all, down_ns, down_ns + trip_ns);
	put_outage(drawing, "isolate", second, down_ns, won_ns + wait_ns - trip_ns);
	draw_campaign(drawing, down_ns + wait_ns, first);
	put_outage(drawing, "isolate", first, won_ns, won_ns + 2 * wait_ns);
	put_outage(drawing, "crash", some(writer), won_ns, won_ns + trip_ns);
	draw_campaign(drawing, won_ns + wait_ns, second);
	drawing->span_ns = writer->schedule->span_ns = won_ns + 2 * wait_ns;
}

void draw_scene(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	struct scene *scene = &writer->schedule->scene;
	scene->first_view = draw_fitted(drawing, FITTED_FROM_FIRST_VIEW) ? writer->frame->first.view
																	 : draw_below(drawing, 6);
	scene->n_views = 1 + draw_below(drawing, 2U << draw_below(drawing, 3));
	/* Where the lead can go to any validator, a view may have several candidates. */
	if (has_elections(drawing) && drawing->n_validators > 2 && draw_fitted(drawing, FITTED_CONTESTED_ELECTION)) {
		draw_contested_election(writer);
		return;
	}
	set_scene(writer, 4 * (2 + scene->n_views * (1 + draw_below(drawing, 3))));
	for (uint32_t i = 1 + draw_below(drawing, 2 + 2 * scene->n_views); i > 0; i--) {
		draw_scene_fault(writer);
	}
}

void draw_steps(struct writer *writer, sim_time at_ns)
{
	struct drawing *drawing = &writer->drawing;
	if (draw_fitted(drawing, FITTED_STEP_CHANGES_MEMBERS) && draw_change_at(drawing, at_ns)) {
		return;
	}
	bool transfers = (drawing->shape->steps >> STEP_TRANSFER & 1) != 0;
	for (uint32_t i = 1 + draw_below(drawing, 2); i > 0; i--) {
		if (transfers && draw_fitted(drawing, FITTED_STEP_TRANSFERS)) {
			draw_fault_named(drawing, "step");
			put_moment(drawing, "at", at_ns);
			put_word(drawing, "action", "transfer");
			put_word(drawing, "node", "leader");
			put_whole(drawing, "to", draw_below(drawing, drawing->n_validators));
		} else if (may_campaign(drawing)) {
			draw_campaign(drawing, at_ns, draw_nodes(drawing, 1));
		}
		at_ns += draw_time(drawing, (double)drawing->delay_ns);
	}
}

void draw_race(struct writer *writer, sim_time at_ns)
{
	struct drawing *drawing = &writer->drawing;
	const struct frame *frame = writer->frame;
	bool doubles =
		protocol_patience_of(frame->protocol, scenario_point(frame->file, frame->point)->protocol.settings).doubles;
	double delay_ns = (double)drawing->delay_ns + 1;
	double gap_ns = delay_ns * real_pow(4 * (double)drawing->timeout_ns / delay_ns, random_unit(&drawing->stream));
	for (uint32_t i = 2 + draw_below(drawing, 12); i > 0 && at_ns < drawing->span_ns && !doubles; i--) {
		draw_steps(writer, at_ns);
		at_ns += draw_time(drawing, gap_ns);
	}
}

void draw_chaos(struct writer *writer, sim_time from_ns)
{
	struct drawing *drawing = &writer->drawing;
	const struct plugin *chaos = draw_fault_named(drawing, "chaos")->kind;
	drawing->parts->n--;
	draw_fault_of(drawing, chaos);
	struct part *part = &drawing->parts->all[drawing->parts->n - 1];
	part_find(part, "from")->whole = from_ns;
	part_find(part, "until")->whole = drawing->span_ns;
}

void draw_chaos_scene(struct writer *writer)
{
	struct drawing *drawing = &writer->drawing;
	writer->schedule->scene = (struct scene){.first_view = writer->frame->first.view, .n_views = 4};
	set_scene(writer, DRAW_ONE_OF(drawing, double, 4, 8, 16, 16, 32, 80));
	if (draw_fitted(drawing, FITTED_CHAOS_WITH_RACE)) {
		draw_race(writer, some_moment_ns(drawing));
	}
	for (uint32_t i = draw_fitted(drawing, FITTED_CHAOS_WITH_STEPS) ? 1 + draw_below(drawing, 4) : 0; i > 0; i--) {
		draw_steps(writer, some_moment_ns(drawing));
	}
	draw_chaos(writer, 0);
}
