/* Writes a planned schedule (plans.h). Each of its pieces has a random stream of its own, so that a run can replace one piece
 * and keep the others.
 *
 * If views determine their leaders, as in PBFT, a turn is a view, and rules select its messages by their view. If any
 * validator can win an election, as in Raft, random timeouts would choose the leaders and the numbers of their terms. A turn is
 * then a period of time, which begins with the campaign of a chosen validator.
 *
 * Before the leader changes begin, some validators may be slow, or unable to send or to receive, for up to 100
 * items. This opening phase is possible only if `stop.items` is large enough, the clients have no explicit
 * `workload.arrivals`, and leaders do not rotate.
 *
 * Under Raft with leases, the schedule does not choose who starts each election. */
#include "draw.h"
#include "plans.h"

#include <assert.h>
#include <math.h>

#define PLAN_STREAMS (UINT64_C(1) << 41)      /* beyond those of the other schedules */
#define UNPLANNED_STREAMS (UINT64_C(1) << 40) /* for the points of a sweep that have no plans */
#define TERM_DELAYS 16                        /* the longest time for which an elected leader reaches anybody */

enum piece { PIECE_ROLES, PIECE_SETTING, PIECE_HISTORY, PIECE_TURN, PIECES = PIECE_TURN + PLANNED_TURNS };

/* Sets of validators have a bit for each. */
struct planner {
	struct writer writer;
	struct plans *plans;
	bool has_twins;
	uint64_t few; /* those that the previous turn has treated differently */
};

static struct random_stream stream_of(uint64_t seed, uint64_t run, unsigned piece)
{
	return random_stream_make(seed, RANDOM_FAULT, PLAN_STREAMS + run * PIECES + piece);
}

bool frame_has_plans(const struct frame *frame)
{
	const struct drawing *drawing = &frame->drawing;
	return frame->has_views && drawing->round_ns == 0 && !drawing->is_leaderless && !drawing->has_slots &&
		(frame->usual_kinds & ~frame->announcing_kinds) != 0 && frame->sizes[0] > 2;
}

/* As many of these validators as a quorum can do without. */
static uint64_t few_of(struct writer *writer, uint64_t nodes)
{
	uint64_t few = 0;
	for (uint32_t i = writer->frame->fewest[writer->drawing.n_validators].f; i > 0 && few != nodes; i--) {
		few |= UINT64_C(1) << draw_bit(&writer->drawing, nodes & ~few);
	}
	return few;
}

static uint64_t some_of(struct drawing *drawing, uint64_t nodes)
{
	return random_u64(&drawing->stream) & nodes;
}

static void put_times(struct drawing *drawing, sim_time from_ns, sim_time until_ns)
{
	if (from_ns > 0) {
		put_moment(drawing, "from", from_ns);
	}
	put_moment(drawing, "until", until_ns);
}

/* Begins a rule for the messages of these kinds, or of all kinds if `kinds` is 0. */
static void begin_rule(struct writer *writer, uint64_t kinds, uint64_t from, uint64_t to, const char *action)
{
	assert(from != 0);
	assert(to != 0);
	struct drawing *drawing = &writer->drawing;
	const uint32_t n_other_settings = 7;
	draw_fault_named(drawing, "rule");
	for (uint64_t i = 0, left = kinds; i < PART_SETTINGS_MAX - n_other_settings && left != 0; i++, left &= left - 1) {
		const char *name = writer->frame->protocol->message_names[__builtin_ctzll(left)];
		put_setting(drawing, (struct setting){.name = "message", .type = SETTING_ENTRY, .word = name});
	}
	/* Only the protocol's own kinds leave clients out. */
	if (from != draw_everyone(drawing) || kinds == 0) {
		put_nodes(drawing, "from_nodes", from);
	}
	if (to != draw_everyone(drawing) || kinds == 0) {
		put_nodes(drawing, "to_nodes", to);
	}
	put_word(drawing, "action", action);
}

/* --- The faulty history --- */

/* Requests arrive at equal intervals, so that the history ends after a known number of them. It has as many as the scenario
 * allows, and the schedule's other requests follow it. */
static void draw_history_load(struct planner *planner)
{
	struct writer *writer = &planner->writer;
	struct drawing *drawing = &writer->drawing;
	const struct frame_items *items = &writer->frame->items;
	const uint32_t n = (items->n < ITEMS_MAX ? items->n : ITEMS_MAX) - writer->schedule->n_items;
	const double gap_ns = fmax(2 * (double)items->each_ns, (double)drawing->timeout_ns / 16);
	const double rate_per_s = sim_time_to_s(round_time(1e18 / gap_ns)); /* a scenario shows three digits */
	draw_steady_arrivals(drawing, "regular", rate_per_s);
	writer->schedule->n_items += n;
	planner->plans->n_earlier_items = n;
	/* The turns begin just before the next request, at a whole microsecond. */
	planner->plans->begin_ns = (sim_time)((n + .99) / rate_per_s * 1e6) * 1000;
}

/* A few validators are silent, deaf or slow, towards all others or towards some. */
static void draw_history_fault(struct planner *planner)
{
	struct writer *writer = &planner->writer;
	struct drawing *drawing = &writer->drawing;
	const uint64_t all = draw_everyone(drawing);
	/* Validator 0 is often the first leader, and the history would then have fewer instances. */
	uint64_t faulty = few_of(writer, draw_fitted(drawing, FITTED_SPARES_LEADER) ? all - 1 : all);
	if (faulty == 0 || draw_fitted(drawing, FITTED_ONE_FAULTY)) {
		faulty = UINT64_C(1) << draw_bit(drawing, faulty == 0 ? all : faulty);
	}
	const uint64_t others = draw_fitted(drawing, FITTED_FAULTY_TO_ALL) ? all : draw_some_nodes(drawing);
	sim_time until_ns = planner->plans->begin_ns;
	if (draw_fitted(drawing, FITTED_HEALS_EARLIER)) {
		until_ns = round_time(.8 * (double)until_ns);
	} else if (draw_fitted(drawing, FITTED_HEALS_LATER)) { /* a protocol may forgive at the first message */
		until_ns += round_time(DRAW_ONE_OF(drawing, double, .9, 2.7, 6) * (double)drawing->timeout_ns);
	}
	enum { SILENT, DEAF, CUT_OFF, SLOW };
	const int how = DRAW_ONE_OF(drawing, int, SILENT, SILENT, SILENT, SILENT, CUT_OFF, CUT_OFF, DEAF, SLOW);
	if (how == SLOW) {
		begin_rule(writer, 0, faulty, others, "delay");
		put_length(drawing, "delay", round_time((double)drawing->timeout_ns / 4));
		put_times(drawing, 0, until_ns);
	}
	if (how == SILENT || how == CUT_OFF) {
		begin_rule(writer, 0, faulty, others, "drop");
		put_times(drawing, 0, until_ns);
	}
	if (how == DEAF || how == CUT_OFF) {
		begin_rule(writer, 0, others, faulty, "drop");
		put_times(drawing, 0, until_ns);
	}
	planner->plans->faulty = faulty;
}

/* --- Turns that are views --- */

/* Adds a rule for the rest of the span. False: it would match nothing. */
static bool add_view_rule(
	struct planner *planner, uint32_t view, uint64_t kinds, uint64_t from, uint64_t to, const char *action)
{
	struct drawing *drawing = &planner->writer.drawing;
	if (from == 0 || to == 0) {
		return false;
	}
	begin_rule(&planner->writer, kinds, from, to, action);
	put_whole(drawing, "view", view);
	put_times(drawing, planner->plans->begin_ns, drawing->span_ns);
	return true;
}

/* The time by which so many views have ended. Timeouts may double, but few runs need the longest ones. */
static sim_time views_end_ns(const struct planner *planner, uint32_t n_views)
{
	const sim_time n_timeouts = n_views < 6 ? 3 + (1 << n_views) : 12 * (sim_time)n_views;
	return planner->plans->begin_ns + n_timeouts * planner->writer.drawing.timeout_ns;
}

/* One step of the view reaches only some validators. The others may get it during a later view. */
static void cut_step(struct planner *planner, uint32_t turn, bool in_one_instance)
{
	struct writer *writer = &planner->writer;
	struct drawing *drawing = &writer->drawing;
	const struct frame *frame = writer->frame;
	const uint64_t all = draw_everyone(drawing), few = planner->few, liars = writer->liars;
	uint64_t steps = frame->usual_kinds & ~frame->announcing_kinds;
	if (turn > 0 && !in_one_instance && frame->recovery_kinds != 0 && draw_fitted(drawing, FITTED_CUTS_RECOVERY)) {
		steps = frame->recovery_kinds;
	}
	const uint64_t step = UINT64_C(1) << draw_bit(drawing, steps), some = some_of(drawing, all);
	const uint64_t reached = DRAW_ONE_OF(drawing, uint64_t, few, few, few | liars, few | liars, liars, some);
	const bool holds = draw_fitted(drawing, FITTED_STEP_COMES_LATE);
	if (!add_view_rule(planner, frame->first.view + turn, step, all, all & ~reached, holds ? "hold" : "drop")) {
		return;
	}
	if (holds) {
		part_find(&drawing->parts->all[drawing->parts->n - 1], "until")->whole = views_end_ns(planner, turn + 1);
	}
	if (in_one_instance) {
		put_whole(drawing, "instance", planner->plans->n_earlier_items + 1 + draw_below(drawing, 2));
	}
}

/* A plan says which twin takes part, whom the others do not hear, and which steps reach only a few. */
static void plan_view(struct planner *planner, uint32_t turn)
{
	struct writer *writer = &planner->writer;
	struct drawing *drawing = &writer->drawing;
	const uint32_t view = writer->frame->first.view + turn;
	const uint64_t all = draw_everyone(drawing), honest = all & ~writer->liars, some = some_of(drawing, all);
	const uint64_t steps = writer->frame->usual_kinds & ~writer->frame->announcing_kinds;
	if (planner->has_twins) {
		draw_twins_in_view(writer, writer->liars, view, DRAW_ONE_OF(drawing, uint64_t, 0, 0, 0, all, all, all, some));
		if (planner->plans->begin_ns > 0) {
			put_moment(drawing, "from", planner->plans->begin_ns);
		}
	}
	const uint64_t out = turn > 0 && draw_coin(drawing) ? planner->few : few_of(writer, honest);
	if (draw_fitted(drawing, turn == 0 ? FITTED_FIRST_LEAVES_OUT : FITTED_LEAVES_OUT)) {
		/* A twin that has missed earlier views may need to hear them, so that it follows into this one. */
		add_view_rule(planner, view, 0, out, draw_coin(drawing) ? honest : all, "drop");
		add_view_rule(planner, view, steps, all, draw_fitted(drawing, FITTED_LEFT_OUT_DEAF) ? out : 0, "drop");
	}
	planner->few = few_of(writer, honest);
	for (uint32_t i = DRAW_ONE_OF(drawing, uint32_t, 0, 1, 1, 1, 1, 1, 2, 2); i > 0; i--) {
		cut_step(planner, turn, i == 2 || draw_fitted(drawing, FITTED_ONE_INSTANCE));
	}
	if (draw_fitted(drawing, FITTED_VIEW_RESTARTS)) {
		add_view_rule(planner, view, UINT64_C(1) << draw_bit(drawing, steps), some, all, "restart");
	}
}

/* --- Turns that begin with an election --- */

/* After a term, all links are down for so long that the leader gives up, and voters listen to a candidate again. */
static sim_time term_period_ns(const struct drawing *drawing)
{
	return round_time(1.5 * (double)drawing->timeout_ns + TERM_DELAYS * (double)drawing->delay_ns);
}

/* Some messages of the term arrive one or two terms later. */
static void postpone_step(struct writer *writer, sim_time from_ns, sim_time until_ns, sim_time period_ns)
{
	struct drawing *drawing = &writer->drawing;
	const uint64_t kind = UINT64_C(1) << draw_bit(drawing, writer->frame->usual_kinds | writer->frame->recovery_kinds);
	const sim_time later_ns = period_ns * (1 + draw_below(drawing, 2));
	begin_rule(writer, kind, draw_some_nodes(drawing), draw_everyone(drawing), "delay");
	put_length(drawing, "delay", later_ns + drawing->delay_ns * draw_below(drawing, TERM_DELAYS / 4));
	put_times(drawing, from_ns, until_ns);
}

/* The smaller side of a term's partition, or 0. Partitions often last, or return to that of the history. */
static uint64_t some_minority(struct planner *planner)
{
	struct drawing *drawing = &planner->writer.drawing;
	const uint64_t fresh = few_of(&planner->writer, draw_everyone(drawing));
	const uint64_t old = DRAW_ONE_OF(drawing, uint64_t, 0, 0, planner->few, planner->plans->faulty);
	if (!draw_fitted(drawing, FITTED_TERM_HAS_PARTITION)) {
		return 0;
	}
	return old != 0 ? old : fresh;
}

/* A plan says how the network is partitioned, who campaigns, whom the new leader's entries reach, and after how many delays
 * all links fail. The first turn belongs to the first leader, which is usually validator 0. */
static void plan_term(struct planner *planner, uint32_t turn)
{
	struct writer *writer = &planner->writer;
	struct drawing *drawing = &writer->drawing;
	const sim_time period_ns = planner->plans->period_ns, delay_ns = drawing->delay_ns;
	const sim_time from_ns = planner->plans->begin_ns + turn * period_ns, until_ns = from_ns + period_ns;
	const uint64_t all = draw_everyone(drawing), few = planner->few = some_minority(planner);
	const uint64_t side = draw_fitted(drawing, FITTED_MINORITY_CAMPAIGNS) && few != 0 ? few : all & ~few;
	const uint64_t leader = turn == 0 ? 1 : UINT64_C(1) << draw_bit(drawing, side);
	if (turn > 0) {
		/* The candidate's term may be out of date. The refusals of its first campaign then tell it the latest one. */
		draw_campaign(drawing, from_ns, leader);
		draw_campaign(drawing, from_ns + 5 * delay_ns / 2, leader);
	}
	if (few != 0) {
		draw_fault_named(drawing, "partition");
		put_group(drawing, "groups", all & ~few);
		put_group(drawing, "groups", few);
		put_times(drawing, from_ns, until_ns);
	}
	const uint64_t voters = ((leader & few) != 0 ? few : all & ~few) & ~leader;
	const uint64_t one = voters == 0 ? 0 : UINT64_C(1) << draw_bit(drawing, voters);
	const uint64_t some = some_of(drawing, voters);
	const uint64_t unreached = DRAW_ONE_OF(drawing, uint64_t, voters, voters, voters & ~one, some, 0, 0);
	if (unreached != 0) {
		begin_rule(writer, writer->frame->usual_kinds, leader, unreached, "drop");
		put_times(drawing, from_ns, until_ns);
	}
	/* The election takes two delays, and the cut falls between the arrivals of two messages. */
	const bool is_early = draw_fitted(drawing, FITTED_TERM_ENDS_EARLY);
	const uint32_t n_delays = is_early ? 3 + draw_below(drawing, TERM_DELAYS / 2) : TERM_DELAYS - 1;
	const sim_time cut_ns = from_ns + n_delays * delay_ns + 3 * delay_ns / 4;
	draw_fault_named(drawing, "isolate");
	put_nodes(drawing, "nodes", all);
	put_times(drawing, cut_ns, until_ns);
	if (turn > 0 && draw_fitted(drawing, FITTED_TERM_WITHOUT_REQUESTS)) {
		draw_fault_named(drawing, "rule");
		put_word(drawing, "message", "request");
		put_word(drawing, "action", "drop");
		put_times(drawing, from_ns, until_ns);
	}
	if (draw_fitted(drawing, FITTED_STEP_COMES_LATE)) {
		postpone_step(writer, from_ns, cut_ns, period_ns);
	}
	if (draw_fitted(drawing, FITTED_TERM_RESTARTS)) {
		draw_fault_named(drawing, "crash");
		put_nodes(drawing, "nodes", draw_coin(drawing) ? leader : draw_some_nodes(drawing));
		put_times(drawing, cut_ns, cut_ns + SIM_MS);
	}
}

/* --- The whole schedule --- */

/* Only views that last can follow a history, since the plans need the number of their first view. */
static bool allows_history(const struct frame *frame)
{
	return frame->first.lasts && frame->items.n > FITTED_PLANNED_ITEMS && draws_arrivals(frame);
}

/* A history prefers the points of the sweep with many items. */
static const struct frame *some_frame(struct drawing *drawing, const struct frame *frames, bool has_history)
{
	const struct frame *frame = &frames[random_below(&drawing->stream, scenario_n_points(frames->file))];
	for (int i = 0; i < 2 && has_history; i++) {
		const struct frame *other = &frames[random_below(&drawing->stream, scenario_n_points(frames->file))];
		frame = other->items.n > frame->items.n ? other : frame;
	}
	return frame;
}

static uint32_t some_size(struct drawing *drawing, const struct frame *frame, bool is_large)
{
	if (!is_large || frame->n_sizes == 1) {
		return frame->sizes[0];
	}
	/* The smallest cluster that tolerates one more fault has the tightest quorums. */
	uint32_t i = 1;
	while (i + 1 < frame->n_sizes && frame->fewest[frame->sizes[i]].f == frame->fewest[frame->sizes[0]].f) {
		i++;
	}
	return frame->sizes[draw_fitted(drawing, FITTED_TIGHT_QUORUMS) ? i : 1 + draw_below(drawing, i)];
}

/* What holds in all views: validators can rarely catch up, and may learn the requests in different orders. */
static void draw_view_setting(struct planner *planner)
{
	struct writer *writer = &planner->writer;
	const struct frame *frame = writer->frame;
	if (draw_fitted(&writer->drawing, FITTED_NO_CATCHING_UP)) {
		drop_kinds(writer, ~(frame->usual_kinds | frame->recovery_kinds), planner->plans->begin_ns);
	}
	const uint64_t all = draw_everyone(&writer->drawing), most = all & ~few_of(writer, all);
	const uint64_t uninformed = DRAW_ONE_OF(&writer->drawing, uint64_t, 0, all, all, most);
	if (frame->announcing_kinds != 0 && uninformed != 0) {
		begin_rule(writer, frame->announcing_kinds, all, uninformed, "drop");
		put_times(&writer->drawing, planner->plans->begin_ns, writer->drawing.span_ns);
	}
	if (frame->drawing.has_clients && draw_fitted(&writer->drawing, FITTED_LOSES_REQUEST)) {
		draw_fault_named(&writer->drawing, "rule");
		put_word(&writer->drawing, "message", "request");
		put_nodes(&writer->drawing, "to_nodes", draw_nodes(&writer->drawing, 1));
		put_whole(&writer->drawing, "nth", 1);
		put_word(&writer->drawing, "action", "drop");
		put_times(&writer->drawing, planner->plans->begin_ns, writer->drawing.span_ns);
	}
}

static void draw_roles(struct planner *planner)
{
	struct writer *writer = &planner->writer;
	writer->liars = draw_liars(writer);
	planner->has_twins = writer->liars != 0 && twins_of(writer->frame) != NULL &&
		draw_fitted(&writer->drawing, FITTED_PLANS_TWINS);
	if (writer->liars != 0 && !planner->has_twins) {
		draw_lie(writer);
	}
}

void draw_plans(const struct frame *frames, uint64_t seed, struct plans plans, struct schedule *schedule)
{
	assert(plans.n > 0);
	assert(plans.n <= PLANNED_TURNS);
	struct drawing setting = {.stream = stream_of(seed, plans.setting, PIECE_SETTING)};
	struct drawing roles = {.stream = stream_of(seed, plans.roles, PIECE_ROLES)};
	const struct frame *frame = some_frame(&setting, frames, plans.has_history);
	if (!frame_has_plans(frame)) {
		draw_schedule(frames, seed, UNPLANNED_STREAMS + plans.turns[plans.n - 1], schedule);
		return;
	}
	const uint32_t n_items = 2 + draw_below(&setting, FITTED_PLANNED_ITEMS - 1);
	*schedule = (struct schedule){.plans = plans, .point = frame->point, .n_events = frame->n_events};
	schedule->seed = 1 + draw_below(&setting, 1000000);
	schedule->window = frame_window(frame, schedule->seed);
	schedule->n_validators = some_size(&roles, frame, plans.is_large);
	schedule->n_clients = frame->n_clients < FITTED_PLANNED_CLIENTS ? frame->n_clients : FITTED_PLANNED_CLIENTS;
	schedule->n_items = frame->items.n < n_items ? frame->items.n : n_items;
	struct planner planner = {
		writer_make(frame, schedule, stream_of(seed, plans.history, PIECE_HISTORY)), &schedule->plans};
	struct drawing *drawing = &planner.writer.drawing;
	if (plans.has_history && allows_history(frame)) {
		draw_history_load(&planner);
		draw_history_fault(&planner);
	}
	const bool elects = has_elections(drawing);
	if (elects) {
		schedule->plans.period_ns = term_period_ns(drawing);
		schedule->span_ns = schedule->plans.begin_ns + plans.n * schedule->plans.period_ns;
	} else {
		schedule->span_ns = views_end_ns(&planner, plans.n);
	}
	drawing->span_ns = schedule->span_ns;
	drawing->stream = roles.stream;
	draw_roles(&planner);
	if (!elects) {
		drawing->stream = setting.stream;
		draw_view_setting(&planner);
	}
	for (uint32_t turn = 0; turn < plans.n; turn++) {
		drawing->stream = stream_of(seed, plans.turns[turn], PIECE_TURN + turn);
		(elects ? plan_term : plan_view)(&planner, turn);
	}
}
