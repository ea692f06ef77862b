/* The quick repair of lost messages in the normal case, by negative acknowledgements (nacks).
 *
 * Departs from thesis 5.2, where each replica multicasts its status periodically. A period of a round trip would cost
 * more messages than the agreement itself, so a replica asks only for overdue messages, and only their senders.
 * status.c remains for view changes, and for all that these rules miss.
 *
 * 1. Deadlines. D is the longest usual delay of a message. The pre-prepare is overdue D after the replica has learnt
 *    that it exists, from f+1 votes or from the primary. The prepares are overdue 2 D after the pre-prepare, and the
 *    commits 3 D after it. The others' checkpoints are overdue 2 D after the replica's own. A forwarded request is sent
 *    again if no pre-prepare has it after 2 D, unless a full batch shows that requests queue at the primary. Work that
 *    waits for the replica's processor or card puts off all these.
 * 2. Slow networks. D begins as the network's delay, and grows if steps take longer without any loss. As in Karn's rule
 *    for TCP, a step that has used a repetition is not measured. The votes that it has delayed carry PBFT_FLAG_LATE too.
 * 3. Backoff. A nack is repeated after 2 D, 2 D, 4 D, 8 D and so on, until status messages are more frequent. The
 *    rounds of nacks also become rarer while no instance advances, however many instances are overdue.
 * 4. Attackers. A replica sends another one at most as many nacks, and as many repetitions, as ordinary messages, apart
 *    from a small allowance. A nack touches no view timer.
 *
 * With a stated `retransmit`, the replica sends its nacks at this fixed period, without the rules 2 and 3 or a limit.
 *
 * The state is in the run's arena. The waits of the instances form a ring beside the slots, to keep these small. */
#include "repair.h"

#include "sim/losses.h"

#define NACK_INSTANCES 64 /* a nack has a bit for each */
#define FORWARDS_MAX 32   /* forwarded requests that a backup watches at a time; clients repeat the others */
#define QUICK_NACKS 2     /* for one message, before the pauses grow */
#define QUICK_ROUNDS 4    /* of nacks without progress, before the pauses grow */
#define FIRST_CREDIT 16   /* nacks and repetitions that each replica gets beyond its share */

/* The wait for one message, or for the votes of one step. */
struct wait {
	sim_time since, asked_at;
	unsigned n_asked;
	bool is_late; /* of an instance: it has used a message with PBFT_FLAG_LATE */
};

enum account { NACKS, REPETITIONS, N_ACCOUNTS };

struct pbft_repair {
	struct wait *instances; /* a ring of L, in use from executed + 1 to `last` */
	uint64_t last;          /* the last instance that is known to be proposed in this view */
	uint64_t checkpoint;    /* this replica's latest one */
	struct wait checkpoint_wait;
	struct forward {
		transaction_id transaction;
		struct wait wait;
	} forwards[FORWARDS_MAX];
	uint32_t n_forwards;
	bool primary_has_queue; /* its latest batch was full */

	sim_time measured_ns; /* the delay that recent steps suggest */
	sim_time wake_at;     /* of the timer, if it runs */
	sim_time round_at;    /* the time of the latest round of nacks */
	unsigned n_rounds;    /* since an instance was prepared or committed */

	uint64_t n_accepted, accepted_bytes; /* pre-prepares */
	uint64_t *spent[N_ACCOUNTS];         /* by replica: the credit that it has used; NULL: none */
};

static struct pbft_repair *repair_of(const struct node *node)
{
	assert(pbft_of(node)->repairs);
	return pbft_of(node)->repair;
}

static struct wait *wait_of(const struct node *node, uint64_t instance)
{
	return &repair_of(node)->instances[pbft_place(node, instance) - pbft_of(node)->slots];
}

static sim_time earlier(sim_time a, sim_time b)
{
	return a < b ? a : b;
}

static sim_time later(sim_time a, sim_time b)
{
	return a > b ? a : b;
}

static sim_time doubled(sim_time time_ns, unsigned n_times)
{
	return n_times > 62 || time_ns > SIM_NEVER >> n_times ? SIM_NEVER : time_ns << n_times;
}

static bool has_period(const struct node *node)
{
	return pbft_settings_of(node)->retransmit_ns != PARAM_AUTO_VALUE;
}

/* D of rule 1. */
static sim_time delay_ns(const struct node *node)
{
	const struct pbft_settings *settings = pbft_settings_of(node);
	if (has_period(node)) {
		return earlier(settings->delay_ns, settings->retransmit_ns);
	}
	return later(settings->delay_ns, repair_of(node)->measured_ns);
}

/* Rule 2: a step that should take `n_delays` is complete. The estimate follows the longest recent step, with a margin of a
 * half, and fades by a sixteenth with each step. */
static void measure(struct node *node, const struct wait *wait, int n_delays)
{
	struct pbft_repair *repair = repair_of(node);
	if (!wait->is_late) {
		sim_time one_ns = later(node_now(node) - wait->since, 0) / n_delays;
		one_ns = earlier(sim_time_add(one_ns, one_ns / 2), pbft_settings_of(node)->longest_pause_ns / 2);
		repair->measured_ns = later(one_ns, repair->measured_ns - repair->measured_ns / 16);
	}
}

/* The time at which the replica asks for a message that takes `n_delays`; SIM_NEVER: it has given up. */
static sim_time due_at(const struct node *node, const struct wait *wait, int n_delays)
{
	sim_time at = wait->since;
	for (int i = 0; i < n_delays; i++) {
		at = sim_time_add(at, delay_ns(node));
	}
	if (wait->n_asked == 0 || has_period(node)) {
		return at;
	}
	unsigned n_doublings = wait->n_asked > QUICK_NACKS ? wait->n_asked - QUICK_NACKS : 0;
	sim_time pause_ns = doubled(delay_ns(node), 1 + n_doublings);
	if (pause_ns > pbft_settings_of(node)->longest_pause_ns) {
		return SIM_NEVER;
	}
	return later(at, sim_time_add(wait->asked_at, pause_ns));
}

/* The first time from `at` on at which the replica may send a round of nacks. */
static sim_time next_round_at(const struct node *node, sim_time at)
{
	const struct pbft_repair *repair = repair_of(node);
	const struct pbft_settings *settings = pbft_settings_of(node);
	at = later(at, node_now(node));
	if (has_period(node)) {
		sim_time period_ns = settings->retransmit_ns;
		sim_time phase_ns = period_ns / node->n_validators * node->id; /* replicas do not start at the same time */
		sim_time tick = sim_time_add(at - at % period_ns, phase_ns);
		return tick > at ? tick : sim_time_add(tick, period_ns);
	}
	if (repair->n_rounds <= QUICK_ROUNDS) {
		return later(at, sim_time_add(repair->round_at, delay_ns(node) / 4));
	}
	sim_time pause_ns = earlier(doubled(delay_ns(node), repair->n_rounds - QUICK_ROUNDS), settings->longest_pause_ns);
	return later(at, sim_time_add(repair->round_at, pause_ns));
}

/* Makes the timer expire no later than the first round from `at` on. */
static void wake(struct node *node, sim_time at)
{
	struct pbft_repair *repair = repair_of(node);
	bool runs = node_timer_runs(node, PBFT_TIMER_REPAIR);
	if (at == SIM_NEVER || (runs && repair->wake_at <= at)) {
		return;
	}
	at = next_round_at(node, at);
	if (!runs || at < repair->wake_at) {
		repair->wake_at = at;
		node_timer_set(node, PBFT_TIMER_REPAIR, at);
	}
}

void pbft_repair_start(struct node *node)
{
	struct pbft *pbft = pbft_of(node);
	const struct pbft_settings *settings = pbft_settings_of(node);
	pbft->repairs = settings->retransmit_ns != SIM_NEVER && node->n_validators > 1 && node_may_lose(node);
	if (pbft->repairs) {
		pbft->repair = arena_new(node_arena(node), struct pbft_repair);
		pbft->repair->instances = arena_array(node_arena(node), struct wait, (size_t)settings->watermark_window);
	}
}

void pbft_repair_reset(struct node *node)
{
	struct pbft_repair *repair = repair_of(node);
	repair->last = repair->checkpoint = 0;
	repair->n_forwards = repair->n_rounds = 0;
	repair->primary_has_queue = false;
	repair->round_at = 0;
	node_timer_cancel(node, PBFT_TIMER_REPAIR);
}

/* Begins to wait for the pre-prepares up to `last`, since the primary numbers them without gaps. */
static void expect(struct node *node, uint64_t last, sim_time since)
{
	struct pbft_repair *repair = repair_of(node);
	assert(last <= pbft_high_watermark(node));
	uint64_t known = repair->last > pbft_of(node)->executed ? repair->last : pbft_of(node)->executed;
	if (last <= known) {
		return;
	}
	for (uint64_t instance = known + 1; instance <= last; instance++) {
		*wait_of(node, instance) = (struct wait){.since = since};
	}
	repair->last = last;
	wake(node, due_at(node, wait_of(node, last), 1));
}

static void forget_forwards(struct pbft_repair *repair, const struct batch *batch)
{
	for (uint32_t t = 0; t < batch->n && repair->n_forwards > 0; t++) {
		for (uint32_t i = 0; i < repair->n_forwards; i++) {
			if (repair->forwards[i].transaction == batch->transactions[t]) {
				repair->forwards[i] = repair->forwards[--repair->n_forwards];
				break;
			}
		}
	}
}

void pbft_repair_accepted(struct node *node, const struct pbft_slot *slot, bool is_late)
{
	struct pbft_repair *repair = repair_of(node);
	struct wait *wait = wait_of(node, slot->instance);
	uint64_t bytes = PBFT_HEADER_BYTES + (uint64_t)slot->batch->size_bytes;
	repair->n_accepted++;
	repair->accepted_bytes += bytes;
	forget_forwards(repair, slot->batch);
	repair->primary_has_queue = slot->batch->n >= pbft_settings_of(node)->batch;
	if (repair->primary_has_queue) {
		repair->n_forwards = 0;
	}
	if (slot->instance > repair->last) {
		expect(node, slot->instance - 1, node_now(node));
		repair->last = slot->instance;
	} else if (!is_late && slot->instance > pbft_of(node)->executed) {
		measure(node, wait, 1);
	}
	/* The deadlines count from the time at which the last copy has left the primary's card. A pre-prepare that waits
	 * for a write is not in the card yet. */
	sim_time sending_ns = node_wire_ns(node, bytes * (node->n_validators - 1));
	if (pbft_is_primary(node)) {
		sending_ns = sim_time_add(node_ahead_ns(node), pbft_of(node)->disk != NULL ? sending_ns : 0);
	}
	*wait = (struct wait){.since = sim_time_add(node_now(node), sending_ns), .is_late = is_late};
	wake(node, due_at(node, wait, 2));
}

void pbft_repair_counted(struct node *node, const struct pbft_slot *slot, const struct message *vote)
{
	if (slot->batch == NULL) {
		/* The votes of f replicas could be about an instance that does not exist. */
		if (slot->prepares.n > node->n_faulty || slot->commits.n > node->n_faulty) {
			expect(node, slot->instance, node_now(node));
		}
	} else if ((vote->flags & PBFT_FLAG_LATE) != 0) {
		bool is_needed = vote->kind == PBFT_COMMIT || !slot->prepared || slot->delays_commit;
		wait_of(node, slot->instance)->is_late |= is_needed;
	}
}

static void end_backoff(struct node *node)
{
	struct pbft_repair *repair = repair_of(node);
	bool has_backed_off = repair->n_rounds > QUICK_ROUNDS;
	repair->n_rounds = 0;
	if (has_backed_off) {
		wake(node, node_now(node));
	}
}

void pbft_repair_prepared(struct node *node, const struct pbft_slot *slot)
{
	struct wait *wait = wait_of(node, slot->instance);
	measure(node, wait, 2);
	end_backoff(node);
	if (wait->n_asked > 1) {
		wait->n_asked = 1;
		wake(node, due_at(node, wait, 2));
	}
}

/* The wait for fast votes may have lasted a part of the view timeout, which says nothing about the network. The commits
 * are overdue two delays after its end. */
void pbft_repair_fell_back(struct node *node, const struct pbft_slot *slot)
{
	struct wait *wait = wait_of(node, slot->instance);
	wait->since = later(wait->since, node_now(node) - delay_ns(node));
	wait->n_asked = 0;
	end_backoff(node);
	wake(node, due_at(node, wait, 3));
}

void pbft_repair_committed(struct node *node, const struct pbft_slot *slot)
{
	measure(node, wait_of(node, slot->instance), slot->delays_commit ? 2 : 3);
	end_backoff(node);
}

bool pbft_repair_is_late(const struct node *node, const struct pbft_slot *slot)
{
	return wait_of(node, slot->instance)->is_late;
}

void pbft_repair_executed(struct node *node)
{
	const struct pbft *pbft = pbft_of(node);
	const struct pbft_repair *repair = repair_of(node);
	if (repair->last <= pbft->executed && repair->checkpoint <= pbft->stable && repair->n_forwards == 0) {
		node_timer_cancel(node, PBFT_TIMER_REPAIR);
	}
}

void pbft_repair_checkpointed(struct node *node)
{
	struct pbft_repair *repair = repair_of(node);
	repair->checkpoint = pbft_of(node)->executed;
	repair->checkpoint_wait = (struct wait){.since = node_now(node)};
	wake(node, due_at(node, &repair->checkpoint_wait, 2));
}

void pbft_repair_forwarded(struct node *node, transaction_id transaction)
{
	struct pbft_repair *repair = repair_of(node);
	for (uint32_t i = 0; i < repair->n_forwards; i++) {
		if (repair->forwards[i].transaction == transaction) {
			return;
		}
	}
	if (repair->n_forwards < FORWARDS_MAX && !repair->primary_has_queue) {
		struct forward *forward = &repair->forwards[repair->n_forwards++];
		*forward = (struct forward){
			transaction, {.since = sim_time_add(node_now(node), pbft_settings_of(node)->batch_delay_ns)}};
		wake(node, due_at(node, &forward->wait, 2));
	}
}

sim_time pbft_repair_fetch_ns(const struct node *node, unsigned n_failed)
{
	const struct pbft_settings *settings = pbft_settings_of(node);
	/* A nack and its answer get their time first, since they cost less. */
	sim_time wait_ns = sim_time_add(doubled(delay_ns(node), 2), settings->bulk_ns);
	return doubled(has_period(node) ? later(wait_ns, settings->retransmit_ns) : wait_ns, n_failed);
}

/* Rule 4: takes `cost` from an account for the replica `to`, if any credit is left. Each accepted instance earns 2, for the
 * two messages that this replica sends about it, and the credit of at most L instances can be saved. */
static bool spend(struct node *node, enum account account, uint32_t to, uint64_t cost)
{
	struct pbft_repair *repair = repair_of(node);
	assert(to < node->n_validators);
	if (repair->spent[account] == NULL) {
		repair->spent[account] = arena_array(node_arena(node), uint64_t, node->n_validators);
	}
	uint64_t *spent = &repair->spent[account][to];
	uint64_t earned = 2 * repair->n_accepted, most = 2 * (uint64_t)pbft_settings_of(node)->watermark_window;
	if (earned > *spent + most) {
		*spent = earned - most;
	}
	if (*spent >= earned + FIRST_CREDIT) {
		node_log(node, "the other replica has had its share of nacks or repetitions -> send nothing");
		return false;
	}
	*spent += cost;
	return true;
}

static bool may_ask(struct node *node, uint32_t to)
{
	return has_period(node) || spend(node, NACKS, to, 1);
}

static bool may_repeat(struct node *node, uint32_t to, uint64_t cost)
{
	return spend(node, REPETITIONS, to, cost);
}

/* One expiry of the timer. */
struct round {
	sim_time ahead_ns; /* the work that waits at this replica, and may contain the missing messages */
	sim_time next_at;  /* the earliest deadline that remains */
	bool asks;
};

/* Whether the replica asks for a message in this round. If so, the wait counts the nack. */
static bool take_if_due(struct node *node, struct round *round, struct wait *wait, int n_delays)
{
	bool is_due = sim_time_add(due_at(node, wait, n_delays), round->ahead_ns) <= node_now(node);
	if (is_due) {
		wait->asked_at = node_now(node);
		wait->n_asked++;
		round->asks = true;
	}
	round->next_at = earlier(round->next_at, sim_time_add(due_at(node, wait, n_delays), round->ahead_ns));
	return is_due;
}

static struct message *make_nack(struct node *node, uint64_t instance)
{
	struct message *nack = node_message(node, PBFT_NACK, CLASS_CONTROL, PBFT_HEADER_BYTES);
	nack->view = pbft_of(node)->view;
	nack->instance = instance;
	return nack;
}

/* Whether the instance waits for that replica's pre-prepare or prepare. */
static bool lacks_first_vote(const struct node *node, const struct pbft_slot *slot, uint32_t from)
{
	if (from == pbft_primary(node, slot->view)) {
		return slot->batch == NULL;
	}
	return slot->batch != NULL && (!slot->prepared || slot->delays_commit) && !bits_test(slot->prepares.bits, from);
}

static bool lacks_commit(const struct pbft_slot *slot, uint32_t from)
{
	return slot->batch != NULL && !slot->delays_commit && !bits_test(slot->commits.bits, from);
}

/* Asks each replica for its missing messages about the instances first + i, for each bit i of `overdue`. */
static void send_nacks(struct node *node, uint64_t first, uint64_t overdue)
{
	node_log(node, "messages of an instance are overdue -> send nacks to their senders");
	for (uint32_t to = 0; to < node->n_validators; to++) {
		uint64_t first_votes = 0, commits = 0;
		for (uint64_t left = overdue; left != 0 && to != node->id; left &= left - 1) {
			int i = __builtin_ctzll(left);
			const struct pbft_slot *slot = pbft_place(node, first + (uint64_t)i);
			first_votes |= (uint64_t)lacks_first_vote(node, slot, to) << i;
			commits |= (uint64_t)lacks_commit(slot, to) << i;
		}
		if ((first_votes != 0 || commits != 0) && may_ask(node, to)) {
			struct message *nack = make_nack(node, first);
			nack->digest = first_votes;
			nack->extra = commits;
			pbft_send(node, to, nack);
		}
	}
}

/* The delays that the instance's next step takes, by rule 1. */
static int n_delays_of(const struct pbft_slot *slot)
{
	if (slot->batch == NULL) {
		return 1;
	}
	return !slot->prepared || slot->delays_commit ? 2 : 3;
}

static void ask_for_instances(struct node *node, struct round *round)
{
	uint64_t first = 0, overdue = 0;
	for (uint64_t instance = pbft_of(node)->executed + 1; instance <= repair_of(node)->last; instance++) {
		const struct pbft_slot *slot = pbft_slot(node, instance);
		if (slot->committed_batch != NULL || !take_if_due(node, round, wait_of(node, instance), n_delays_of(slot))) {
			continue;
		}
		if (overdue != 0 && instance - first >= NACK_INSTANCES) {
			send_nacks(node, first, overdue);
			overdue = 0;
		}
		first = overdue == 0 ? instance : first;
		overdue |= UINT64_C(1) << (instance - first);
	}
	if (overdue != 0) {
		send_nacks(node, first, overdue);
	}
}

static void ask_for_checkpoint(struct node *node, struct round *round)
{
	struct pbft_repair *repair = repair_of(node);
	if (repair->checkpoint <= pbft_of(node)->stable || repair->checkpoint > pbft_high_watermark(node) ||
		!take_if_due(node, round, &repair->checkpoint_wait, 2)) {
		return;
	}
	node_log(node, "checkpoint messages are overdue -> send nacks to their senders");
	const struct vote_set *votes = &pbft_find_checkpoint(node, repair->checkpoint)->votes;
	for (uint32_t to = 0; to < node->n_validators; to++) {
		if (to != node->id && !bits_test(votes->bits, to) && may_ask(node, to)) {
			struct message *nack = make_nack(node, repair->checkpoint);
			nack->flags = PBFT_FLAG_CHECKPOINT;
			pbft_send(node, to, nack);
		}
	}
}

static void forward_again(struct node *node, struct round *round)
{
	struct pbft_repair *repair = repair_of(node);
	uint32_t n_kept = 0;
	for (uint32_t i = 0; i < repair->n_forwards; i++) {
		struct forward *forward = &repair->forwards[i];
		if (node_executed(node, forward->transaction)) {
			continue;
		}
		if (take_if_due(node, round, &forward->wait, 2)) {
			node_log(node, "no pre-prepare has the forwarded request -> forward it again");
			pbft_forward(node, pbft_primary(node, pbft_of(node)->view), forward->transaction);
		}
		repair->forwards[n_kept++] = *forward;
	}
	repair->n_forwards = n_kept;
}

void pbft_repair_timer(struct node *node)
{
	struct pbft_repair *repair = repair_of(node);
	if (pbft_of(node)->changing) {
		return;
	}
	struct round round = {.ahead_ns = node_ahead_ns(node), .next_at = SIM_NEVER};
	ask_for_instances(node, &round);
	ask_for_checkpoint(node, &round);
	forward_again(node, &round);
	if (round.asks) {
		repair->round_at = node_now(node);
		repair->n_rounds++;
	}
	/* A busy replica would otherwise look again after each message that it has handled. */
	wake(node, later(round.next_at, sim_time_add(node_now(node), earlier(round.ahead_ns, delay_ns(node)))));
}

/* A pre-prepare of the mean size costs the credit of an instance, so that a nack for the largest batch gains nothing. */
static uint64_t pre_prepare_cost(const struct node *node, const struct pbft_slot *slot)
{
	const struct pbft_repair *repair = repair_of(node);
	assert(repair->n_accepted > 0);
	uint64_t mean_bytes = repair->accepted_bytes / repair->n_accepted;
	return (2 * (PBFT_HEADER_BYTES + (uint64_t)slot->batch->size_bytes) + mean_bytes - 1) / mean_bytes;
}

static void answer(struct node *node, uint32_t to, uint64_t instance, bool first_vote, bool commit)
{
	const struct pbft_slot *slot = pbft_place(node, instance);
	if (slot->instance != instance || slot->view != pbft_of(node)->view || slot->batch == NULL) {
		return;
	}
	if (pbft_is_primary(node)) {
		/* The first copy may still be on its way. The new view contains its own proposals. */
		bool has_arrived = node_now(node) >= due_at(node, &(struct wait){.since = wait_of(node, instance)->since}, 1);
		if (first_vote && has_arrived && !slot->from_new_view && pbft_has_room(node) &&
			may_repeat(node, to, pre_prepare_cost(node, slot))) {
			pbft_resend(node, to, slot, PBFT_PRE_PREPARE);
		}
	} else if (first_vote && (!slot->withheld || PLANTED(pbft_settings_of(node), WITHHELD_REPEATED)) &&
		may_repeat(node, to, 1)) {
		pbft_resend(node, to, slot, PBFT_PREPARE);
	}
	if (commit && pbft_may_repeat_commit(node, slot) && may_repeat(node, to, 1)) {
		pbft_resend(node, to, slot, PBFT_COMMIT);
	}
}

void pbft_on_nack(struct node *node, const struct message *message)
{
	const struct pbft *pbft = pbft_of(node);
	uint64_t first = message->instance, wanted = message->digest | message->extra;
	/* An attacker may send any number. */
	if (!pbft->repairs || first == 0 || first > UINT64_MAX - NACK_INSTANCES) {
		return;
	}
	if ((message->flags & PBFT_FLAG_CHECKPOINT) != 0) {
		if (pbft->executed >= first && may_repeat(node, message->from, 1)) {
			pbft_send_checkpoint(node, message->from, first);
		}
		return;
	}
	if (message->view != pbft->view || pbft->changing) {
		return;
	}
	for (; wanted != 0; wanted &= wanted - 1) {
		int i = __builtin_ctzll(wanted);
		uint64_t instance = first + (uint64_t)i;
		answer(node, message->from, instance, (message->digest >> i & 1) != 0, (message->extra >> i & 1) != 0);
		/* If the primary already misses votes, its pre-prepare is overdue too. */
		if (message->from == pbft_primary(node, pbft->view) && instance <= pbft_high_watermark(node)) {
			expect(node, instance, later(node_now(node) - delay_ns(node), 0));
		}
	}
}
