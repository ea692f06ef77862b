/* The pacemaker: when validators enter a view, and when they give it up.
 *
 * The papers leave this open (Yin et al., section 5: "PaceMaker"). The certificate of the previous view opens a view
 * at once. So does a quorum that has given up all earlier views. When a view's timer expires, the parameter
 * `synchronizer` decides:
 *
 *   timeout      enters the next view and informs its leader; from the second failed view in a row on, informs all
 *   certificate  stays and informs all: no validator leaves a view alone (Jolteon, section 3.2)
 *   naive        enters the next view and informs no other validator
 *
 * A validator that learns that f + 1 others have moved on, at least one of them honest, follows them. A validator
 * that knows more than the sender of a message, or receives a repeated request for a view that has begun, answers
 * with its proposal or its certificates.
 *
 * Messages can be lost. A validator that has work and makes no progress for a quarter of the base timeout repeats its
 * vote, or asks the leader for the proposal. It waits up to twice as long if a block takes longer to send. It does so once more
 * after the same time, and then once in a base
 * timeout. After it has given up the view, it repeats that instead, and also when it hears from a validator again after
 * a longer silence. An outage of any length therefore ends within one base timeout.
 *
 * Each proposal contains a proof that its view has begun, so that lagging validators can catch up.
 *
 * If a validator is missing an ancestor of a block, it fetches the ancestor from the block's sender. Except in
 * MonadBFT, a leader that is still waiting for an ancestor abandons its view after a quarter of the initial timeout. */
#include "chained.h"

#include "sim/interface.h"

#define QUICK_REPEATS 2 /* of a message, after `retransmit` each */
#define NEW_VIEW_BYTES (BLOCK_HEADER_BYTES + 16)

/* Flags of a new-view. */
#define IS_ANSWER 1 /* do not answer */
#define ASKS 2      /* the sender was down and needs an answer */
#define FOLLOWS 4   /* the previous view has succeeded; no answer is needed, however late this message arrives */
#define RESIGNS 8   /* the leader of the current view cannot propose in it */

static bool is_stable(const struct node *node)
{
	return chained_settings_of(node)->leader == LEADER_STABLE;
}

uint64_t chained_label(const struct node *node, uint64_t view)
{
	return is_stable(node) ? view / CHAINED_REIGN : view;
}

uint32_t chained_leader(const struct node *node, uint64_t view)
{
	const struct elected *elected = chained_of(node)->elected;
	if (elected != NULL && elected[view % CHAINED_ELECTED].next == view + 1) {
		return elected[view % CHAINED_ELECTED].leader;
	}
	uint32_t turn = (uint32_t)(chained_label(node, view) % node->n_validators);
	if (chained_of(node)->order == NULL) {
		return turn;
	}
	return chained_settings_of(node)->weighs ? chained_leader_by_stake(node, chained_label(node, view))
											 : chained_of(node)->order[turn];
}

/* The view after a failed one. */
static uint64_t view_after(const struct node *node, uint64_t view)
{
	return is_stable(node) ? (view / CHAINED_REIGN + 1) * CHAINED_REIGN : view + 1;
}

#define UNFINISHED_MAX 8

/* Whether the timer restarts with this view. With a stable leader, three consecutive certificates make a block
 * final. A leader could leave out the latest ones each time and collect certificates without ever making a block
 * final. After UNFINISHED_MAX such views the timer therefore keeps running. */
static bool restarts_timer(const struct node *node, uint64_t view)
{
	uint64_t since = chained_of(node)->blocks.final->view, first = view / CHAINED_REIGN * CHAINED_REIGN;
	return !is_stable(node) || view - (since > first ? since : first) <= UNFINISHED_MAX ||
		chained_label(node, view) != chained_label(node, chained_of(node)->view);
}

void chained_enter(struct node *node, uint64_t view, const struct timeout_certificate *timeouts)
{
	struct chained *chained = chained_of(node);
	if (view > chained->view) {
		if (restarts_timer(node, view)) {
			node_timer_cancel(node, CHAINED_TIMER_VIEW);
		}
		chained->view = view;
		chained->n_repeats = 0;
		chained->timeouts = timeouts;
	} else if (view == chained->view && chained->timeouts == NULL) {
		chained->timeouts = timeouts;
	}
}

/* Sets the timer to the next repetition or to the end of the view's timeout. If no message can be lost, a validator
 * repeats only that it has given up the view. */
static void set_timer(struct node *node)
{
	struct chained *chained = chained_of(node);
	chained->pause_from = node_now(node);
	sim_time at = chained->give_up_at;
	if (chained->may_miss || chained_has_given_up(node)) {
		sim_time pause_ns = chained->n_repeats < QUICK_REPEATS ? chained->repeat_ns
															   : chained_settings_of(node)->slow_retransmit_ns;
		if (chained->n_repeats == 0 && !chained_has_given_up(node)) {
			pause_ns = sim_time_add(pause_ns, chained_settings_of(node)->vote_pace_ns);
		}
		sim_time repeat_at = sim_time_add(node_now(node), pause_ns);
		at = repeat_at < at ? repeat_at : at;
	}
	node_timer_set(node, CHAINED_TIMER_VIEW, at);
}

static __attribute__((noinline)) void start_timer(struct node *node)
{
	struct chained *chained = chained_of(node);
	const struct chained_settings *settings = chained_settings_of(node);
	if (settings->view_timeout_ns != SIM_NEVER) {
		sim_time timeout_ns = backoff_timeout_ns(
			settings->view_timeout_ns, settings->timeout_growth, chained->n_failed, settings->base_ns);
		timeout_ns = sim_time_add(timeout_ns, settings->vote_pace_ns);
		chained->timeout_from = node_now(node);
		chained->give_up_at = chained_has_given_up(node) ? SIM_NEVER : sim_time_add(node_now(node), timeout_ns);
		set_timer(node);
	}
}

void chained_watch(struct node *node)
{
	if (!chained_has_work(node)) {
		node_timer_cancel(node, CHAINED_TIMER_VIEW);
	} else if (!node_timer_runs(node, CHAINED_TIMER_VIEW)) {
		start_timer(node);
	}
}

void chained_defer(struct node *node)
{
	if (chained_of(node)->may_miss && node_timer_runs(node, CHAINED_TIMER_VIEW)) {
		set_timer(node);
	}
}

void chained_heard_again(struct node *node, uint32_t from)
{
	struct chained *chained = chained_of(node);
	sim_time now = node_now(node);
	if (chained->heard_at == NULL) {
		chained->heard_at = arena_array(node_arena(node), sim_time, node->n_validators);
	}
	sim_time last = chained->heard_at[from] > chained->gave_up_at ? chained->heard_at[from] : chained->gave_up_at;
	chained->heard_at[from] = now;
	if (now - last > sim_time_add(chained_settings_of(node)->slow_retransmit_ns, chained->repeat_ns) &&
		now - chained->repeated_at > chained->repeat_ns && node_timer_runs(node, CHAINED_TIMER_VIEW)) {
		node_log(
			node, "first message from a validator after a long silence -> repeat the message that gives up the view");
		chained->n_repeats = 0;
		node_timer_set(node, CHAINED_TIMER_VIEW, now);
	}
}

/* The node's own signed new-view message. */
static struct message *new_view(struct node *node, uint64_t view, uint16_t flags)
{
	const struct certificate *high = chained_of(node)->high;
	const struct blocks *blocks = &chained_of(node)->blocks;
	struct new_view *said = node_passing(node, sizeof(*said));
	*said = (struct new_view){high, node_sign(node, chained_new_view_statement(view, high->next))};
	struct message *message = node_message(node, CHAINED_NEW_VIEW, CLASS_CONTROL, NEW_VIEW_BYTES);
	certificate_add_size(node, high, false, message);
	message->view = view;
	message->digest = high->id;
	message->extra = blocks->final == blocks->genesis ? 0 : blocks->final->view + 1;
	message->flags |= flags;
	message->body = said;
	return message;
}

/* Updates n_at and n_beyond if the view has changed. O(1) if no validator has asked for a view beyond the last one. */
static void count_new_views(struct node *node)
{
	struct chained *chained = chained_of(node);
	uint64_t before = chained->counted;
	if (before == chained->view + 1) {
		return;
	}
	bool any = before == 0 || before > chained->view || chained->n_beyond > 0;
	chained->counted = chained->view + 1;
	chained->n_at = chained->n_beyond = 0;
	for (uint32_t i = 0; any && i < node->n_validators; i++) {
		chained->n_at += chained->new_views[i].view >= chained->view;
		chained->n_beyond += chained->new_views[i].view > chained->view;
	}
}

static bool hear(struct node *node, uint32_t from, uint64_t view, uint64_t high, uint64_t signature)
{
	struct chained *chained = chained_of(node);
	if (chained->new_views == NULL) {
		chained->new_views = arena_array(node_arena(node), struct given_up, node->n_validators);
	}
	count_new_views(node);
	uint64_t before = chained->new_views[from].view;
	if (view <= before) {
		return false;
	}
	chained->n_at += view >= chained->view && before < chained->view;
	chained->n_beyond += view > chained->view && before <= chained->view;
	chained->new_views[from] = (struct given_up){view, high, signature, from};
	return true;
}

/* Whether the node leads the current view and lacks blocks that its proposal must extend. */
static bool cannot_propose(const struct node *node)
{
	const struct chained *chained = chained_of(node);
	const struct block *tip = blocks_find(&chained->blocks, chained->high->id);
	return chained_leader(node, chained->view) == node->id && chained->propose_from <= chained->view &&
		(tip == NULL || !tip->chained);
}

static void ask(struct node *node, uint64_t view, bool all, enum message_class class, uint16_t flags)
{
	struct chained *chained = chained_of(node);
	chained->asked = view > chained->asked ? view : chained->asked;
	if (chained->rules->promises && chained->vote_from < view) {
		chained->vote_from = view;
	}
	uint64_t high = chained->high->next;
	hear(node, node->id, view, high, node_sign(node, chained_new_view_statement(view, high)));
	if (all) {
		node_multicast(node, new_view(node, view, flags));
	} else if (chained_leader(node, view) != node->id) {
		struct message *message = new_view(node, view, flags);
		message->class = (uint8_t) class & 15;
		node_send(node, chained_leader(node, view), message);
	}
}

void chained_count_given_up(struct node *node)
{
	struct chained *chained = chained_of(node);
	if (chained->given_up_to <= chained->view) {
		chained->given_up_to = chained->view + 1;
		chained->gave_up_at = node_now(node);
		chained->n_given_up++;
	}
}

/* Gives up all views before this one. */
static void give_up_to(struct node *node, uint64_t view)
{
	uint16_t flags = cannot_propose(node) ? RESIGNS : 0;
	chained_count_given_up(node);
	if (chained_synchronizer(node) == SYNCHRONIZER_CERTIFICATE) {
		ask(node, view, true, CLASS_CONTROL, flags);
	} else {
		chained_enter(node, view, NULL);
		ask(node, view, chained_of(node)->n_failed > 1, CLASS_CONTROL, 0);
	}
}

/* The weight of the validators that have asked for this view or a later one. */
static uint64_t weight_asking(const struct node *node, uint64_t view)
{
	uint64_t weight = 0;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		weight += chained_of(node)->new_views[i].view >= view ? chained_weight(node, i) : 0;
	}
	return weight;
}

/* The latest view that `enough` validators have asked for, or a later one. With stake, they must also have this weight. O(n)
 * for each different view. */
static uint64_t agreed(const struct node *node, uint32_t enough, uint64_t weight)
{
	const struct given_up *new_views = chained_of(node)->new_views;
	for (uint64_t view = UINT64_MAX, n = 0;;) {
		uint64_t next = 0;
		for (uint32_t i = 0; i < node->n_validators; i++) {
			next = new_views[i].view < view && new_views[i].view > next ? new_views[i].view : next;
		}
		view = next;
		for (uint32_t i = 0; i < node->n_validators; i++) {
			n += new_views[i].view == view;
		}
		if (view == 0 || (n >= enough && (!chained_settings_of(node)->weighs || weight_asking(node, view) >= weight))) {
			return view;
		}
	}
}

static const struct timeout_certificate *certify(struct node *node, uint64_t view)
{
	const struct given_up *new_views = chained_of(node)->new_views;
	size_t size = sizeof(struct timeout_certificate) + node->n_validators * sizeof(struct given_up);
	struct timeout_certificate *timeouts = chained_take_for_view(
		node, &chained_of(node)->timeout_certificates, size, view);
	timeouts->view = view;
	timeouts->checked = 1;
	for (uint32_t i = 0; i < node->n_validators; i++) {
		if (new_views[i].view >= view) {
			timeouts->given_up[timeouts->n++] = new_views[i];
		}
	}
	chained_remember_timeouts(node, view, timeouts_high(timeouts));
	return timeouts;
}

/* Handles the effects of a request for a view. */
static void process_new_views(struct node *node)
{
	struct chained *chained = chained_of(node);
	count_new_views(node);
	bool joins = chained->n_beyond > node->n_faulty && !PLANTED(chained_settings_of(node), NEVER_JOINS);
	uint64_t joined = joins ? agreed(node, node->n_faulty + 1, chained_settings_of(node)->weights.few) : 0;
	if (chained->rules->is_phased && chained_leader(node, joined) == node->id && joined > chained->view) {
		chained_enter(node, joined, NULL);
		ask(node, joined, false, CLASS_CONTROL, 0); /* also asks on its own behalf */
	} else if (joined > chained->view && joined > chained->asked) {
		node_log(node, "f + 1 validators have given up the view -> give it up");
		give_up_to(node, joined);
	}
	count_new_views(node);
	uint32_t quorum = chained->quorum - PLANTED(chained_settings_of(node), TIMEOUTS_SHORT);
	bool opens = chained->n_beyond >= quorum || (chained->n_at >= quorum && chained->timeouts == NULL);
	uint64_t opened = opens ? agreed(node, quorum, chained_settings_of(node)->weights.quorum) : 0;
	if (opened > chained->view || (opened == chained->view && chained->timeouts == NULL && opened > 0)) {
		/* The leader sends the timeout certificate to the others. Other validators need not make one. */
		bool leads = chained_leader(node, opened) == node->id;
		chained_enter(node, opened, leads ? certify(node, opened) : NULL);
	}
}

void chained_give_up(struct node *node)
{
	uint64_t view = view_after(node, chained_of(node)->view);
	node_log(node, "no progress in this view -> give it up");
	if (chained_synchronizer(node) == SYNCHRONIZER_NAIVE) {
		chained_count_given_up(node);
		chained_enter(node, view, NULL);
	} else {
		give_up_to(node, view);
		process_new_views(node);
	}
}

static void count_ready(struct node *node, uint32_t from)
{
	struct chained *chained = chained_of(node);
	if (chained->ready == NULL) {
		chained->ready = arena_array(node_arena(node), uint64_t, bits_words(node->n_validators));
	}
	chained->n_ready += bits_add(chained->ready, from);
}

/* Begins the first view of a protocol with phases: informs its leader. */
static void first_view(struct node *node)
{
	if (chained_leader(node, 0) == node->id) {
		count_ready(node, node->id);
	} else {
		node_send(node, chained_leader(node, 0), new_view(node, 0, 0));
	}
}

/* Repeats the node's vote, or asks the leader for its proposal. The others may be in other views if each leaves alone. */
static void repeat(struct node *node)
{
	const struct chained *chained = chained_of(node);
	bool all = chained_synchronizer(node) == SYNCHRONIZER_TIMEOUT && chained->n_failed > 1;
	uint32_t to = all ? NODE_NONE : chained_leader(node, chained->view);
	node_log(node, "no progress for a while -> repeat the latest message");
	if (!chained->rules->vote_again(node) && to != node->id && chained_synchronizer(node) != SYNCHRONIZER_NAIVE) {
		chained->rules->ask(node, to);
	}
}

static void on_view_timer(struct node *node)
{
	struct chained *chained = chained_of(node);
	if (cannot_propose(node) && !chained_has_given_up(node)) {
		node_log(node, "leads this view and lacks earlier blocks -> let the next leader propose");
		chained->give_up_at = node_now(node);
	}
	bool is_over = node_now(node) >= chained->give_up_at;
	if (is_over) {
		chained->n_failed++;
	} else {
		chained->n_repeats++;
		set_timer(node);
	}
	/* With unfinished work of its own, a repetition would only delay the node further. */
	if (is_over || node_ahead_ns(node) <= chained->repeat_ns) {
		chained->repeated_at = node_now(node);
		(is_over || chained_has_given_up(node) ? chained->rules->give_up : repeat)(node);
	}
	if (chained->settled != chained->high) { /* the node asked before has not answered */
		blocks_retrieve(node, &chained->blocks, blocks_at(node, &chained->blocks, chained->high->id),
			(node->id + chained->n_failed + chained->n_repeats) % node->n_validators);
	}
	chained->rules->apply(node);
}

/* A view that the node leaves on another's word has waited for neither key. */
static void book_expiry(struct node *node)
{
	static const struct timer_kind timeout = {"view timeout", "protocol.view_timeout"};
	static const struct timer_kind repetition = {"no progress", "protocol.retransmit", .only_repeats = true};
	const struct chained *chained = chained_of(node);
	const sim_time now = node_now(node);
	if (now < chained->give_up_at) {
		world_timer_expires(node->world, &repetition, now - chained->pause_from);
	} else {
		world_timer_expires(node->world, &timeout, chained->give_up_at == 0 ? 0 : now - chained->timeout_from);
	}
}

void chained_timer(struct node *node, unsigned which)
{
	if (which == CHAINED_TIMER_FIRST) {
		first_view(node);
	} else if (which == CHAINED_TIMER_PACE) {
		chained_of(node)->rules->apply(node);
	} else {
		book_expiry(node);
		on_view_timer(node);
	}
}

/* Ends the timeout of the current view. */
static void expire(struct node *node)
{
	struct chained *chained = chained_of(node);
	chained->give_up_at = chained_has_given_up(node) ? SIM_NEVER : 0;
}

bool chained_step(struct node *node, enum protocol_step step, const struct protocol_step_argument *argument)
{
	if (step != STEP_CAMPAIGN) {
		return false;
	}
	expire(node);
	on_view_timer(node);
	return true;
}

void chained_next_view(struct node *node, enum message_class class)
{
	uint64_t view = chained_of(node)->view + 1;
	chained_enter(node, view, NULL);
	ask(node, view, false, class, FOLLOWS);
	process_new_views(node);
}

void chained_ask(struct node *node, uint32_t to)
{
	struct message *message = new_view(node, chained_of(node)->asked, ASKS);
	if (to == NODE_NONE) {
		node_multicast(node, message);
	} else {
		node_send(node, to, message);
	}
}

bool chained_is_sending(const struct node *node)
{
	return node_sending_ns(node) > chained_settings_of(node)->retransmit_ns / 8;
}

void chained_answer(struct node *node, uint32_t to)
{
	const struct chained *chained = chained_of(node);
	const struct block *own = chained->proposed;
	bool leads = own != NULL && own->view == chained->view;
	if (leads && !chained_is_sending(node)) {
		struct message *message = block_proposal(node, CHAINED_PROPOSAL, CLASS_CONTROL, own, own->proof);
		justification_add_size(node, own->proof, message);
		node_send(node, to, message);
	}
	if (!leads || chained_has_given_up(node)) {
		node_send(node, to, new_view(node, chained->asked, IS_ANSWER));
	}
}

/* The certificate that made a block final here may be on a branch that the others have left. If they give up views with the
 * same highest certificate, they need further blocks. With f validators down, they may need this node's turn to lead. */
static void note_lagging(struct chained *chained, const struct message *message)
{
	const struct block *final = chained->blocks.final;
	if ((message->flags & (IS_ANSWER | ASKS | FOLLOWS)) == 0 && message->view > chained->view &&
		message->digest == chained->high->id && final != chained->blocks.genesis && message->extra <= final->view) {
		chained->final_alone = final->view + 1;
	}
}

void chained_on_new_view(struct node *node, const struct message *message)
{
	struct chained *chained = chained_of(node);
	note_lagging(chained, message);
	const struct new_view *said = message->body;
	if (!certificate_holds(node, said->high) ||
		!node_has_signed(
			node, message->from, chained_new_view_statement(message->view, said->high->next), said->signature)) {
		node_refuse(node, "a new-view message with an invalid certificate or signature");
		return;
	}
	bool knows_less = said->high->next < chained->high->next;
	if (!PLANTED(chained_settings_of(node), HIGH_IGNORED)) {
		chained_on_certificate(node, said->high, message->from);
	}
	if (message->view == 0 && chained_of(node)->rules->is_phased) {
		count_ready(node, message->from);
	}
	bool begins = message->view == 0 && (message->flags & (IS_ANSWER | ASKS)) == 0;
	if (chained_synchronizer(node) == SYNCHRONIZER_NAIVE || begins) {
		chained_apply_rules(node);
		return;
	}
	bool again = !hear(node, message->from, message->view, said->high->next, said->signature);
	bool is_behind = message->view < chained->view || (again && message->view == chained->view);
	process_new_views(node);
	if ((message->flags & FOLLOWS) != 0) {
		chained_apply_rules(node);
		return;
	}
	bool leaves = chained_synchronizer(node) == SYNCHRONIZER_TIMEOUT || (message->flags & RESIGNS) != 0;
	if (leaves && message->view > chained->view && !chained_has_given_up(node) &&
		message->from == chained_leader(node, chained->view) && node_timer_runs(node, CHAINED_TIMER_VIEW)) {
		node_log(node, "the leader has left this view -> leave it too");
		expire(node);
		node_timer_set(node, CHAINED_TIMER_VIEW, node_now(node));
	}
	if ((message->flags & IS_ANSWER) == 0 && (knows_less || is_behind || (message->flags & ASKS) != 0)) {
		node_log(node, "the sender has fallen behind -> send the latest proposal or certificate");
		chained_answer(node, message->from);
	}
	if (chained->rules->inform != NULL) {
		chained->rules->inform(node, message);
	}
	chained_apply_rules(node);
}
