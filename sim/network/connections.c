/* Connections: a model of TCP with one record for each sender, receiver and worker, and without packets. The copies of a
 * multicast share the sender's card, and therefore finish together (connections_send). Each copy then passes four steps:
 *
 * 1. The window. A byte leaves when the byte that is one window before it has been acknowledged. With slow start, the
 *    congestion window (slow_start.h) applies if it is smaller.
 * 2. Nagle's algorithm, in Minshall's form as in Linux. The last segment of a copy is usually not full. It waits while an
 *    earlier such segment has no acknowledgement, or until later copies fill it.
 * 3. Loss. A copy that `network.loss` takes is sent again.
 * 4. Order. No copy arrives before an earlier one (connection_in_order).
 *
 * Acknowledgements take one delay, cost nothing and are never lost. Only step 2 needs an event. The records are in a hash
 * table, since most pairs of nodes in a large world never talk. All memory comes from the world's arena. */
#include "slow_start.h"
#include "world_inner.h"

#include <math.h>
#include <string.h>

#define SEGMENT_BYTES TRANSPORT_SEGMENT_BYTES
/* Linux's limits of the retransmission timeout, which is a round trip and TIMEOUT_MIN_NS in a steady network. */
#define TIMEOUT_MIN_NS (200 * SIM_MS)
#define TIMEOUT_MAX_NS (120 * SIM_SECOND)
#define N_LANES 4                     /* connections from one machine to another, at most */
#define N_TRIES_MAX 256               /* a copy that is lost so often never arrives */
#define DRAW_LOSS (UINT64_C(5) << 48) /* a counter of the key `loss`, after that of routes.c */

static const struct param params[] = {
	{PARAM(BOOL, "nagle", struct transport_settings, nagle), .fallback = "off",
		.help = "whether Nagle's algorithm is used, as in programs that do not set TCP_NODELAY. A small message then "
				"waits until the previous small message is acknowledged"},
	{PARAM(BYTES, "window", struct transport_settings, window_bytes), .no_limit = {"unlimited|off", INT64_MAX},
		RANGE(4000, 1e12), .fallback = "unlimited", .unit = "bytes",
		.help = "maximum number of unacknowledged bytes in flight on one connection"},
	{PARAM(CHOICE, "slow_start", struct transport_settings, slow_start), .choices = "off|on|once", .fallback = "off",
		.help = "whether connections use TCP slow start, in which they send 14 kB in the first round trip, and twice "
				"as much in each further one. With `on`, the congestion window shrinks again while a connection is "
				"idle, which is the default in Linux. With `once`, it never shrinks, as with "
				"tcp_slow_start_after_idle=0"},
	PARAM_END,
};

static const struct plugin tcp = {PLUGIN("tcp", params, struct transport_settings),
	.summary = "TCP connections: messages arrive in order, and those lost through `network.loss` are "
			   "retransmitted"};

const struct registry transport_registry = {
	.sort = "transport",
	.plural = "transports",
	.plugins = (const struct plugin *const[]){&tcp, NULL},
};

/* A copy between the sender's card and the network. */
struct copy {
	uint32_t to, packet;
	sim_time ready_ns; /* when the card and the window let its last byte leave */
	sim_time way_ns, back_ns;
	sim_time slow_ns, slow_until_ns; /* struct shaping */
	sim_time not_before_ns;          /* by the delays that rules, attacks and other faults give to this copy alone */
	sim_time duplicate_after_ns;
	uint32_t n_duplicates;
};

/* A copy whose time in the card is not known yet, because it depends on the other copies of its message. */
struct added_copy {
	uint32_t to, packet;
	sim_time left_ns,
		wire_ns; /* if the card transmitted one copy at a time: when it would leave, and how long it would take */
	struct shaping shaping;
};

/* Bytes under way. */
struct sent_bytes {
	sim_time acknowledged_ns;
	int64_t n_bytes;
};

struct connection {
	sim_time arrived_ns; /* the latest arrival so far */
	sim_time left_ns;    /* the latest departure so far; -1: none */

	/* The window: a queue of the last bytes. */
	struct sent_bytes *sent;
	size_t sent_first, sent_end, sent_capacity;
	int64_t n_bytes_sent;
	double byte_ns;                /* the sum of the times for which all bytes so far were under way */
	sim_time sent_ns;              /* when the last of them leaves */
	struct congestion *congestion; /* NULL: no slow start */

	/* Nagle's algorithm. */
	bool has_nagle;
	sim_time partial_acknowledged_ns; /* for the last segment that was not full */
	struct copy *waiting;             /* copies that end in the segment that waits */
	size_t n_waiting, waiting_capacity;
	uint32_t n_bytes_waiting;
};

struct connections {
	struct transport_settings settings;
	double loss;
	uint8_t lane_of[UINT8_MAX + 1], n_apart; /* by kind: 0, or its number among the kinds of transport_set_apart */
	struct connection_slot {
		uint64_t key;
		struct connection *connection; /* NULL: the slot is free */
	} * slots;
	size_t n, capacity;       /* a power of two */
	struct added_copy *added; /* a stack, since a shaper may send a message of its own between two copies */
	size_t n_added, added_capacity;
};

void connections_start(struct world *world)
{
	enum { N_SLOTS = 64 };
	world->connections = arena_new(&world->arena, struct connections);
	*world->connections = (struct connections){.settings = *world->settings.transport,
		.loss = world->settings.loss,
		.slots = arena_array(&world->arena, struct connection_slot, N_SLOTS),
		.capacity = N_SLOTS};
	world->settings.loss = 0; /* no node notices it */
	world->detours = true;
	for (uint32_t i = 0; i < world->n_nodes; i++) {
		world_shape(world, i);
	}
}

void transport_set_apart(struct world *world, unsigned kind)
{
	assert(world->connections != NULL);
	assert(kind <= UINT8_MAX);
	assert(world->connections->n_apart + 1 < N_LANES);
	world->connections->lane_of[kind] = ++world->connections->n_apart;
}

double transport_n_waits(const struct transport_settings *settings, double n_bytes)
{
	double window_bytes = (double)settings->window_bytes, n_waits = 0;
	int64_t flight_bytes = settings->slow_start == SLOW_START_OFF ? INT64_MAX : TRANSPORT_FIRST_WINDOW_BYTES;
	for (; flight_bytes < settings->window_bytes / 2 && n_bytes > (double)flight_bytes; flight_bytes *= 2) {
		n_bytes -= (double)flight_bytes;
		n_waits++;
	}
	if (flight_bytes < settings->window_bytes && n_bytes > (double)flight_bytes) {
		n_bytes -= (double)flight_bytes;
		n_waits++;
	}
	return n_waits + floor(n_bytes / window_bytes);
}

static struct connection_slot *slot_of(const struct connections *all, uint64_t key)
{
	size_t i = (size_t)(key * UINT64_C(0x9e3779b97f4a7c15) >> 32) & (all->capacity - 1);
	while (all->slots[i].connection != NULL && all->slots[i].key != key) {
		i = (i + 1) & (all->capacity - 1);
	}
	return &all->slots[i];
}

static void grow_table(struct world *world)
{
	struct connections *all = world->connections;
	const struct connection_slot *old = all->slots;
	size_t n_old = all->capacity;
	all->capacity *= 2;
	all->slots = arena_array(&world->arena, struct connection_slot, all->capacity);
	for (size_t i = 0; i < n_old; i++) {
		if (old[i].connection != NULL) {
			*slot_of(all, old[i].key) = old[i];
		}
	}
}

/* It is called once for each connection: noinline keeps the path of the other messages short. */
static __attribute__((noinline)) struct connection *open_connection(
	struct world *world, struct connection_slot *slot, uint64_t key, bool is_apart)
{
	struct connections *all = world->connections;
	struct connection *connection = arena_new(&world->arena, struct connection);
	connection->left_ns = -1;
	connection->has_nagle = all->settings.nagle || is_apart;
	if (all->settings.slow_start != SLOW_START_OFF) {
		connection->congestion = arena_new(&world->arena, struct congestion);
		congestion_init(connection->congestion);
	}
	*slot = (struct connection_slot){key, connection};
	if (2 * ++all->n > all->capacity) {
		grow_table(world);
	}
	return connection;
}

static inline struct connection *connection_of(struct world *world, uint32_t to, const struct message *message)
{
	struct connections *all = world->connections;
	unsigned lane = all->lane_of[message->kind];
	uint64_t machine = is_for_worker(world, message) ? 1 + message_worker(message) : 0;
	uint64_t key = ((N_LANES * machine + lane) * SIM_NODES_MAX + message->from) * SIM_NODES_MAX + to;
	struct connection_slot *slot = slot_of(all, key);
	return slot->connection != NULL ? slot->connection : open_connection(world, slot, key, lane > 0);
}

sim_time connection_in_order(struct world *world, uint32_t to, const struct message *message, sim_time at_ns)
{
	struct connection *connection = connection_of(world, to, message);
	if (at_ns == SIM_NEVER) {
		return at_ns; /* a copy that a rule holds for ever counts as lost */
	}
	connection->arrived_ns = later_of(connection->arrived_ns, at_ns);
	return connection->arrived_ns;
}

/* The network's delay for bytes that leave at at_ns. */
static sim_time way_ns(const struct copy *copy, sim_time at_ns)
{
	return at_ns < copy->slow_until_ns ? sim_time_add(copy->way_ns, copy->slow_ns) : copy->way_ns;
}

static inline sim_time arrival_ns(const struct copy *copy, sim_time at_ns)
{
	return later_of(sim_time_add(at_ns, way_ns(copy, at_ns)), copy->not_before_ns);
}

/* Step 1. */

static inline void push_sent(struct world *world, struct connection *connection, struct sent_bytes bytes)
{
	if (connection->sent_end == connection->sent_capacity && 2 * connection->sent_first > connection->sent_end) {
		connection->sent_end -= connection->sent_first;
		memmove(connection->sent, connection->sent + connection->sent_first, connection->sent_end * sizeof(bytes));
		connection->sent_first = 0;
	}
	if (connection->sent_end == connection->sent_capacity) {
		connection->sent = arena_grow(&world->arena, connection->sent, sizeof(bytes), connection->sent_end,
			connection->sent_end + 1, &connection->sent_capacity);
	}
	connection->sent[connection->sent_end++] = bytes;
	connection->n_bytes_sent += bytes.n_bytes;
}

/* The window that applies at present, if that of the settings is `limit_bytes`. */
static int64_t window_of(const struct congestion *congestion, int64_t limit_bytes)
{
	return congestion != NULL && congestion->window_bytes < limit_bytes ? congestion->window_bytes : limit_bytes;
}

/* Waits from at_ns until the window has room, and returns that time. */
static inline sim_time wait_for_room(
	struct connection *connection, struct congestion *congestion, int64_t limit_bytes, sim_time at_ns)
{
	for (; connection->sent_first < connection->sent_end; connection->sent_first++) {
		const struct sent_bytes *oldest = &connection->sent[connection->sent_first];
		if (connection->n_bytes_sent < window_of(congestion, limit_bytes) && oldest->acknowledged_ns > at_ns) {
			break;
		}
		at_ns = later_of(at_ns, oldest->acknowledged_ns);
		connection->n_bytes_sent -= oldest->n_bytes;
		if (congestion != NULL) {
			congestion_acknowledge(congestion, oldest->n_bytes);
		}
	}
	return at_ns;
}

/* Sends the copy's bytes in parts that fit into the window, and sets its `ready_ns`. The card begins to transmit them at
 * card_ns. Returns the time at which the first byte leaves. O(parts). `congestion` is that of the connection. The
 * function is inlined, so that connections without it do not pay for slow start. */
static inline __attribute__((always_inline)) sim_time pass_window(struct world *world, struct connection *connection,
	struct congestion *congestion, struct copy *copy, sim_time card_ns, int64_t n_bytes)
{
	const struct connections *all = world->connections;
	int64_t limit_bytes = all->settings.window_bytes;
	double ns_per_byte = n_bytes > 0 ? (double)(copy->ready_ns - card_ns) / (double)n_bytes : 0;
	sim_time at_ns = wait_for_room(connection, congestion, limit_bytes, later_of(card_ns, connection->sent_ns));
	sim_time first_ns = at_ns;
	if (congestion != NULL && all->settings.slow_start == SLOW_START_ON && connection->n_bytes_sent == 0) {
		sim_time trip_ns = sim_time_add(copy->way_ns, copy->back_ns);
		congestion_resume(congestion, at_ns - connection->sent_ns, sim_time_add(trip_ns, TIMEOUT_MIN_NS));
	}
	bool has_waited = false;
	for (int64_t n_sent = 0; n_sent < n_bytes;) {
		if (n_sent > 0) {
			at_ns = wait_for_room(connection, congestion, limit_bytes, at_ns);
		}
		int64_t window_bytes = window_of(congestion, limit_bytes);
		int64_t n_free = window_bytes - connection->n_bytes_sent;
		int64_t n_part = n_free < n_bytes - n_sent ? n_free : n_bytes - n_sent;
		n_sent += n_part;
		at_ns = later_of(at_ns, sim_time_add(card_ns, delay_of(ns_per_byte * (double)n_sent)));
		/* A delay of the whole copy counts once, at its end. A copy that a rule holds for ever counts as lost. */
		bool is_last = n_sent == n_bytes && copy->not_before_ns != SIM_NEVER;
		sim_time arrives_ns = is_last ? arrival_ns(copy, at_ns) : sim_time_add(at_ns, way_ns(copy, at_ns));
		sim_time acknowledged_ns = sim_time_add(arrives_ns, copy->back_ns);
		push_sent(world, connection, (struct sent_bytes){acknowledged_ns, n_part});
		if (congestion != NULL) {
			has_waited = window_bytes < limit_bytes && (has_waited || n_part == n_free);
			const struct departure departure = {at_ns, acknowledged_ns, connection->n_bytes_sent, has_waited};
			congestion_send(congestion, &departure);
		}
		connection->byte_ns += (double)n_part * ((double)(arrives_ns - at_ns) + (double)copy->back_ns);
	}
	connection->sent_ns = copy->ready_ns = later_of(copy->ready_ns, at_ns);
	return first_ns;
}

double transport_busy_share(const struct world *world)
{
	const struct connections *all = world->connections;
	if (all == NULL || all->settings.window_bytes == INT64_MAX) {
		return 0;
	}
	double most = 0;
	for (size_t i = 0; i < all->capacity; i++) {
		const struct connection *connection = all->slots[i].connection;
		most = connection != NULL && connection->byte_ns > most ? connection->byte_ns : most;
	}
	return busier_share(world, most / (double)all->settings.window_bytes, 0);
}

/* Step 3: the time by which losses delay a copy. `next_ns`: the time until another segment follows.
 *
 * The acknowledgement of the next segment reveals the loss, and the sender waits another quarter of a round trip for
 * reordering (RFC 8985, RACK). Without such a segment, and after further losses, it waits for a timeout, which doubles
 * (RFC 6298). */
static sim_time repair_ns(struct world *world, const struct copy *copy, sim_time at_ns, sim_time next_ns)
{
	const struct message *message = &packet_at(world, copy->packet)->message;
	sim_time trip_ns = sim_time_add(way_ns(copy, at_ns), copy->back_ns);
	sim_time timeout_ns = sim_time_add(trip_ns, TIMEOUT_MIN_NS), late_ns = 0;
	sim_time revealed_ns = sim_time_add(next_ns, sim_time_add(trip_ns, trip_ns / 4));
	for (uint64_t n_lost = 0; n_lost < N_TRIES_MAX; n_lost++) {
		uint64_t counter = DRAW_LOSS | n_lost << 32 | message->number;
		if (random_unit_at(world->ports[message->from].loss, counter, copy->to) >= world->connections->loss) {
			return late_ns;
		}
		if (n_lost == 0 && revealed_ns < timeout_ns) {
			late_ns = revealed_ns;
		} else {
			late_ns = sim_time_add(late_ns, timeout_ns);
			timeout_ns = timeout_ns < TIMEOUT_MAX_NS / 2 ? 2 * timeout_ns : later_of(timeout_ns, TIMEOUT_MAX_NS);
		}
	}
	return SIM_NEVER;
}

/* Steps 3 and 4 for a copy whose last segment leaves at at_ns. Returns the time of its acknowledgement. */
static sim_time transmit(struct world *world, struct connection *connection, const struct copy *copy, sim_time at_ns)
{
	const struct connections *all = world->connections;
	at_ns = later_of(at_ns, copy->ready_ns);
	sim_time arrives_ns = arrival_ns(copy, at_ns);
	if (all->loss > 0) {
		/* The gap to the previous copy stands for that to the next one. Nagle's algorithm would hold a small one back. */
		sim_time next_ns = connection->left_ns < 0 || connection->has_nagle ? SIM_NEVER : at_ns - connection->left_ns;
		if (packet_at(world, copy->packet)->message.size_bytes > SEGMENT_BYTES) {
			next_ns = 0;
		}
		arrives_ns = sim_time_add(arrives_ns, repair_ns(world, copy, at_ns, later_of(next_ns, 0)));
	}
	connection->left_ns = later_of(connection->left_ns, at_ns);
	if (arrives_ns == SIM_NEVER) {
		send_arrival(world, copy->to, copy->packet, SIM_NEVER);
		return at_ns;
	}
	connection->arrived_ns = arrives_ns = later_of(connection->arrived_ns, arrives_ns);
	send_arrival(world, copy->to, copy->packet, arrives_ns);
	send_duplicates(world, copy->to, copy->packet, arrives_ns, copy->n_duplicates, copy->duplicate_after_ns);
	return sim_time_add(arrives_ns, copy->back_ns);
}

/* Step 2. */

/* The segment that waits leaves at at_ns. Returns the time of its acknowledgement. */
static sim_time release(struct world *world, struct connection *connection, sim_time at_ns)
{
	sim_time acknowledged_ns = at_ns;
	for (size_t i = 0; i < connection->n_waiting; i++) {
		acknowledged_ns = transmit(world, connection, &connection->waiting[i], at_ns);
	}
	connection->n_waiting = 0;
	connection->n_bytes_waiting = 0;
	return acknowledged_ns;
}

static void release_if_acknowledged(struct world *world, struct connection *connection, sim_time at_ns)
{
	if (connection->n_waiting > 0 && connection->partial_acknowledged_ns <= at_ns) {
		connection->partial_acknowledged_ns = release(world, connection, connection->partial_acknowledged_ns);
	}
}

static void on_acknowledgement(struct world *world, void *connection, uint64_t argument)
{
	release_if_acknowledged(world, connection, world->now);
}

static void pass_nagle(
	struct world *world, struct connection *connection, const struct copy *copy, sim_time first_ns, uint32_t n_bytes)
{
	release_if_acknowledged(world, connection, first_ns);
	bool is_called = connection->n_waiting > 0; /* on_acknowledgement is scheduled */
	uint64_t n_all = (uint64_t)connection->n_bytes_waiting + n_bytes;
	if (n_all >= SEGMENT_BYTES) {
		release(world, connection, first_ns);
	}
	if (n_all >= SEGMENT_BYTES && n_all % SEGMENT_BYTES == 0) {
		transmit(world, connection, copy, first_ns);
		return;
	}
	connection->waiting = arena_grow(&world->arena, connection->waiting, sizeof(*copy), connection->n_waiting,
		connection->n_waiting + 1, &connection->waiting_capacity);
	connection->waiting[connection->n_waiting++] = *copy;
	connection->n_bytes_waiting = (uint32_t)(n_all % SEGMENT_BYTES);
	release_if_acknowledged(world, connection, copy->ready_ns);
	if (connection->n_waiting > 0 && !is_called) {
		world_call_at(world, connection->partial_acknowledged_ns, on_acknowledgement, connection, 0);
	}
}

/* The card transmits the copy's first byte at first_ns, and its last one at left_ns. */
static void connection_send(struct world *world, uint32_t to, uint32_t packet, sim_time first_ns, sim_time left_ns,
	const struct shaping *shaping)
{
	const struct connections *all = world->connections;
	const struct message *message = &packet_at(world, packet)->message;
	struct connection *connection = connection_of(world, to, message);
	bool has_window = all->settings.window_bytes != INT64_MAX || connection->congestion != NULL;
	sim_time whole_ns = sim_time_add(shaping->way_ns, shaping->delay_ns);
	sim_time unslowed_ns = later_of(whole_ns - shaping->slow_ns, 0);
	struct copy copy = {.to = to,
		.packet = packet,
		.ready_ns = left_ns,
		.way_ns = shaping->way_ns < unslowed_ns ? shaping->way_ns : unslowed_ns,
		.slow_ns = shaping->slow_ns,
		.slow_until_ns = shaping->slow_until_ns,
		.not_before_ns = later_of(shaping->not_before_ns, sim_time_add(left_ns, whole_ns)),
		.duplicate_after_ns = shaping->duplicate_after_ns,
		.n_duplicates = shaping->n_duplicates};
	if (has_window || connection->has_nagle || all->loss > 0) {
		copy.back_ns = world_way_ns(world, to, message->from, message->number);
	}
	if (connection->congestion != NULL) {
		first_ns = pass_window(world, connection, connection->congestion, &copy, first_ns, message->size_bytes);
	} else if (has_window) {
		first_ns = pass_window(world, connection, NULL, &copy, first_ns, message->size_bytes);
	}
	if (shaping->holder != NULL) {
		release(world, connection, first_ns);
		shaping->holder->hold(shaping->holder, to, packet, arrival_ns(&copy, copy.ready_ns), shaping->way_ns);
	} else if (connection->has_nagle) {
		pass_nagle(world, connection, &copy, first_ns, message->size_bytes);
	} else {
		transmit(world, connection, &copy, first_ns);
	}
}

void connections_add(struct world *world, uint32_t to, uint32_t packet, sim_time left_ns, const struct shaping *shaping)
{
	struct connections *all = world->connections;
	const struct message *message = &packet_at(world, packet)->message;
	const bool has_card = message->from < world->n_validators;
	const sim_time takes_ns = has_card ? wire_ns(&world->ports[message->from], message->size_bytes) : 0;
	if (all->n_added == all->added_capacity) {
		all->added = arena_grow(
			&world->arena, all->added, sizeof(*all->added), all->n_added, all->n_added + 1, &all->added_capacity);
	}
	all->added[all->n_added++] = (struct added_copy){to, packet, left_ns, takes_ns, *shaping};
}

void connections_send(struct world *world, uint32_t n)
{
	struct connections *all = world->connections;
	assert(n > 0);
	assert(n <= all->n_added);
	all->n_added -= n;
	const struct added_copy *copies = all->added + all->n_added;
	sim_time shared_ns = copies[0].wire_ns, together_ns = copies[0].left_ns;
	for (uint32_t i = 1; i < n; i++) {
		shared_ns = sim_time_add(shared_ns, copies[i].wire_ns);
		together_ns = sim_time_add(together_ns, copies[i].wire_ns);
	}
	/* Receivers' cards keep their gaps for this long. */
	world->traffic->longest_wire_ns = later_of(world->traffic->longest_wire_ns, shared_ns);
	for (const struct added_copy *copy = copies; copy < copies + n; copy++) {
		if (copy->shaping.dropped != NULL) {
			continue;
		}
		/* A processor that is slower than the card can still make a copy later than the others. */
		const sim_time left_ns = later_of(copy->left_ns, together_ns);
		const sim_time first_ns = left_ns == SIM_NEVER ? SIM_NEVER : later_of(world->now, left_ns - shared_ns);
		struct packet *packet = packet_at(world, copy->packet);
		if (world->may_crash && left_ns > world->now) {
			outbox_add(world, &packet->message, copy->to, left_ns);
		}
		packet->next_free = PACKET_SHARED + n;
		connection_send(world, copy->to, copy->packet, first_ns, left_ns, &copy->shaping);
	}
}
