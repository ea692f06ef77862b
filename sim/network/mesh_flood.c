/* The way of a message through a mesh (sim/mesh.h).
 *
 * For each message and member, `earliest` holds the time of the earliest copy that is under way, rounded to 16 bits. A later
 * copy is a duplicate, and is only added to the load of its receiver's card. The others enter the queue with their exact
 * times. The world calls `run` at the time of the first entry, and `run` continues until the world has an event itself.
 *
 * Messages that a validator has handed to Gasper's gossip mesh are still sent if it crashes, and keep the `delay` of
 * the fault `slow-node` even if that fault ends first.
 *
 * In our tests, approximating the duplicates as an even flow changed the mean delays by 7 % when the network was
 * saturated, and by less than 1 % otherwise. */
#include "mesh_inner.h"

#include "engine/fault.h"

#include <math.h>
#include <string.h>

/* Values of `earliest`. Those between them are times since the publication, in steps of 2^18 ns. */
#define HAS_IT 0
#define NO_COPY UINT16_MAX
#define STEP_BITS 18

#define ENTRIES_A_CALL 65536 /* the world checks its limits between calls */
#define OUTSIDER (SIM_NODES_MAX - 1)

/* A message on its way. */
struct mesh_flood {
	struct mesh *mesh;
	uint16_t *earliest; /* by member */
	void *body;
	sim_time published_ns;
	uint64_t number;              /* from 1; 0: the struct is unused */
	uint64_t mark;                /* of its arrivals, for the digest */
	uint32_t size_bytes, n_items; /* the size is that of all items */
	uint32_t n_entries;           /* in the queue */
	uint32_t next_free;
};

/* An entry of the queue. */
struct hop {
	uint32_t flood;  /* 23 bits */
	uint32_t member; /* the receiver, or the publisher; OUTSIDER: the publisher `from` is no member */
	uint32_t from;   /* a validator; the receiver itself if it publishes */
	bool is_checked; /* the copy has passed the card and the processor */
};

#define FLOODS_MAX (UINT32_C(1) << 23)
static_assert(SIM_NODES_MAX == 1 << 20, "a hop has 20 bits for a validator");

static struct hop hop_of(uint64_t handle)
{
	return (struct hop){(uint32_t)(handle >> 41), handle >> 21 & OUTSIDER, handle >> 1 & OUTSIDER, handle & 1};
}

static inline void push(struct mesh_network *network, sim_time at_ns, struct hop hop)
{
	struct mesh_flood *flood = &network->floods[hop.flood];
	sim_time end_ns = flood->mesh->topic.end_ns;
	flood->n_entries++;
	queue_push(&network->queue, at_ns < end_ns ? at_ns : end_ns,
		(uint64_t)hop.flood << 41 | (uint64_t)hop.member << 21 | (uint64_t)hop.from << 1 | hop.is_checked);
}

/* Histograms. */

static inline void times_add(struct mesh_times *times, sim_time ns, uint32_t n)
{
	unsigned shift = 56 - (unsigned)__builtin_clzll((uint64_t)ns | 128);
	times->counts[128 * shift + (size_t)(ns >> shift)] += n;
	times->sum_ns += (double)ns * n;
	times->n += n;
}

double mesh_mean_s(const struct mesh_times *times)
{
	return times->n == 0 ? (double)NAN : times->sum_ns / (double)times->n / 1e9;
}

double mesh_quantile_s(const struct mesh_times *times, double share)
{
	uint64_t n = 0;
	for (unsigned i = 0; times->n > 0 && i < sizeof(times->counts) / sizeof(times->counts[0]); i++) {
		n += times->counts[i];
		if (n > 0 && (double)n >= share * (double)times->n) {
			unsigned shift = i < 128 ? 0 : i / 128 - 1;
			uint64_t lowest_ns = (uint64_t)(i - 128 * shift) << shift;
			return (double)(lowest_ns + (UINT64_C(1) << shift >> 1)) / 1e9;
		}
	}
	return (double)NAN;
}

/* Network cards and processors. */

/* Occupies a card with the duplicates that have arrived by now. */
static void receive_duplicates(struct mesh_network *network, uint32_t id)
{
	struct world *world = network->world;
	struct duplicates *duplicates = &network->duplicates[id];
	if (duplicates->bytes == 0 || duplicates->from_ns >= world->now) {
		return;
	}
	double now = (double)world->now, from = (double)duplicates->from_ns;
	double end = 2 * duplicates->byte_ns / duplicates->bytes - from;
	double bytes = end <= now ? duplicates->bytes : duplicates->bytes * (now - from) / (end - from);
	sim_time takes_ns = delay_of(world->ports[id].costs->ns_per_byte * bytes);
	card_receive(world, &world->nodes[id], duplicates->from_ns - duplicates->lead_ns, duplicates->from_ns, takes_ns);
	duplicates->bytes -= bytes;
	duplicates->byte_ns = duplicates->bytes * (now + end) / 2;
	duplicates->from_ns = world->now;
}

static inline void add_duplicate(
	struct mesh_network *network, uint32_t id, sim_time at_ns, sim_time sent_for_ns, double bytes)
{
	struct duplicates *duplicates = &network->duplicates[id];
	if (duplicates->byte_ns < duplicates->bytes * (double)network->world->now) {
		receive_duplicates(network, id); /* most of them belong to the past */
	}
	duplicates->from_ns = duplicates->bytes == 0 || at_ns < duplicates->from_ns ? at_ns : duplicates->from_ns;
	duplicates->lead_ns = duplicates->bytes == 0 ? sent_for_ns : later_of(duplicates->lead_ns, sent_for_ns);
	duplicates->bytes += bytes;
	duplicates->byte_ns += bytes * (double)at_ns;
}

/* Returns the time at which a copy whose last packet arrives now has passed the card. */
static sim_time pass_card(struct mesh_network *network, struct node *node, uint32_t from, uint32_t size_bytes)
{
	struct world *world = network->world;
	if (world->ns_per_byte == 0) {
		return world->now;
	}
	receive_duplicates(network, node->id);
	return card_receive_copy(world, node, from, size_bytes, 1);
}

/* Gives the processor the work for a message: its signatures, and the sending and receiving of all its copies. Cores share
 * it in equal parts, one for each signature. Returns the time of the end, for work that can begin at ready_ns. */
static sim_time work(struct node *node, const struct mesh_flood *flood, bool publishes, sim_time ready_ns)
{
	struct world *world = node->world;
	if (!world->queued) {
		return ready_ns;
	}
	struct port *port = &world->ports[node->id];
	const struct node_costs *costs = port->costs;
	const struct mesh *mesh = flood->mesh;
	uint32_t degree = mesh->network->settings.degree;
	double n_peers = degree < mesh->n_members ? degree : mesh->n_members - 1;
	double copies_ns = publishes
		? n_peers * (double)costs->send_ns
		: (n_peers > 1 ? n_peers - 1 : 1) * ((double)costs->send_ns + (double)costs->receive_ns);
	double signatures_ns = mesh->topic.n_signatures * (double)(publishes ? costs->sign_ns : costs->verify_ns) +
		mesh->topic.n_aggregates * (double)(publishes ? costs->aggregate_ns : costs->verify_aggregate_ns);
	sim_time cost_ns = delay_of(flood->n_items * (copies_ns + signatures_ns));
	if (cost_ns == 0) {
		return ready_ns;
	}
	if (port->cores == NULL) {
		return later_of(world_work(world, node, cost_ns), sim_time_add(ready_ns, cost_ns));
	}
	uint64_t n_parts = (uint64_t)flood->n_items * (mesh->topic.n_signatures + mesh->topic.n_aggregates);
	if (n_parts <= 1) {
		return later_of(cores_work(port->cores, node, cost_ns), sim_time_add(ready_ns, cost_ns));
	}
	sim_time part_ns = cost_ns / (sim_time)n_parts;
	sim_time least_ns = times_or_never(part_ns, (n_parts + port->cores->n - 1) / port->cores->n);
	return later_of(cores_share(port->cores, node, part_ns, n_parts), sim_time_add(ready_ns, least_ns));
}

/* Hops. */

static bool is_lost(struct world *world, const struct mesh_flood *flood, uint32_t from, uint32_t to)
{
	if (!world->nodes[to].alive) {
		return true;
	}
	if (world->n_cuts > 0 && !world_reaches(world, from, to)) {
		world->traffic->counts.cut += flood->n_items;
		return true;
	}
	if (world->loss_validators > 0 &&
		random_unit_at(world->ports[from].loss, MESH_DRAW_LOSS + flood->number, to) < world->loss_validators) {
		world->traffic->counts.lost += flood->n_items;
		fault_note_loss(world, false);
		return true;
	}
	return false;
}

/* Sends a copy on each link, except on that to hop.from. */
static void forward(struct mesh_network *network, struct node *node, struct hop hop)
{
	struct world *world = network->world;
	const struct mesh_flood *flood = &network->floods[hop.flood];
	struct mesh *mesh = flood->mesh;
	if (world->now >= mesh->link_at_ns) {
		mesh_link(mesh);
	}
	struct mesh_link chosen[MESH_DEGREE_MAX];
	bool is_member = hop.member != OUTSIDER, has_cards = world->ns_per_byte > 0;
	const struct mesh_link *links = is_member ? mesh->links + (size_t)hop.member * network->settings.degree : chosen;
	uint32_t n_links = is_member ? mesh->n_links[hop.member] : mesh_link_outsider(mesh, node->id, chosen);
	sim_time takes_ns = has_cards ? card_transmit_ns(world, &world->ports[node->id], flood->size_bytes) : 0;
	sim_time leaves_ns = has_cards ? later_of(node->traffic->egress_until, world->now) : world->now;
	bool may_lose = world->has_faults || world->lossy;
	uint64_t n_sent = 0;
	for (const struct mesh_link *link = links; link < links + n_links; link++) {
		if (link->node == hop.from) {
			continue;
		}
		n_sent++;
		leaves_ns = sim_time_add(leaves_ns, takes_ns);
		sim_time at_ns = sim_time_add(leaves_ns, link->delay_ns);
		if ((may_lose && is_lost(world, flood, node->id, link->node)) || at_ns == SIM_NEVER) {
			continue;
		}
		sim_time steps = 1 + ((at_ns - flood->published_ns) >> STEP_BITS);
		uint16_t rounded = steps < NO_COPY ? (uint16_t)steps : NO_COPY - 1, *earliest = &flood->earliest[link->member];
		if (rounded <= *earliest || network->settings.every_copy) {
			*earliest = rounded < *earliest ? rounded : *earliest;
			push(network, at_ns, (struct hop){hop.flood, link->member, node->id, false});
		} else if (has_cards) {
			add_duplicate(network, link->node, at_ns, takes_ns, flood->size_bytes);
		}
	}
	node->traffic->egress_until = has_cards ? leaves_ns : node->traffic->egress_until;
	node->traffic->messages_sent += n_sent * flood->n_items;
	node->traffic->bytes_sent += n_sent * flood->size_bytes;
	world->traffic->counts.messages[CLASS_AGREEMENT] += n_sent * flood->n_items;
	world->traffic->counts.bytes[CLASS_AGREEMENT] += n_sent * flood->size_bytes;
}

static void on_checked(struct mesh_network *network, struct node *node, struct hop hop)
{
	struct mesh_flood *flood = &network->floods[hop.flood];
	const struct mesh_topic *topic = &flood->mesh->topic;
	sim_time now = network->world->now;
	if (hop.from != node->id) {
		times_add(&topic->arrivals->since_published, now - flood->published_ns, flood->n_items);
		times_add(&topic->arrivals->since_begin, later_of(now - topic->begin_ns, 0), flood->n_items);
		flood->mark += (uint64_t)now * (2 * (uint64_t)node->id + 1);
	}
	if (hop.member >= flood->mesh->n_listeners || topic->deliver(node, hop.from, topic->round, flood->body)) {
		forward(network, node, hop);
	}
}

static void on_hop(struct mesh_network *network, struct hop hop)
{
	struct world *world = network->world;
	const struct mesh_flood *flood = &network->floods[hop.flood];
	struct node *node = &world->nodes[hop.member == OUTSIDER ? hop.from : flood->mesh->nodes[hop.member]];
	if (world->now >= flood->mesh->topic.end_ns) {
		return;
	}
	if (!node->alive) {
		if (hop.member != OUTSIDER && (hop.is_checked || flood->earliest[hop.member] != HAS_IT)) {
			flood->earliest[hop.member] = NO_COPY; /* it takes a copy that is sent after its restart */
		}
		return;
	}
	if (!hop.is_checked) {
		sim_time at_ns = pass_card(network, node, hop.from, flood->size_bytes);
		if (flood->earliest[hop.member] == HAS_IT) {
			return;
		}
		flood->earliest[hop.member] = HAS_IT;
		at_ns = work(node, flood, false, at_ns);
		if (at_ns > world->now) {
			hop.is_checked = true;
			push(network, at_ns, hop);
			return;
		}
	}
	on_checked(network, node, hop);
}

static void end_flood(struct mesh_network *network, uint32_t index)
{
	struct mesh_flood *flood = &network->floods[index];
	digest_add(&network->world->digest, (uint64_t)network->world->now, flood->mark ^ flood->number);
	mesh_give_back(network, flood->earliest, flood->mesh->n_members * sizeof(*flood->earliest));
	mesh_release(flood->mesh);
	*flood = (struct mesh_flood){.next_free = network->flood_free};
	network->flood_free = index;
}

/* The queue. */

/* Large meshes do not fit into the processor's cache. The memory for an entry is prefetched in three steps, since each part
 * is found through the one before. gcc removes calls of functions that only prefetch, unless it must inline them. */
#define EXPECT_FLOOD 32
#define EXPECT_MEMBER 20
#define EXPECT_NODE 10
#define EXPECT_ENTRIES 1024 /* sorted at a time, or a 32nd of all if these are fewer */

static inline __attribute__((always_inline)) void expect_member(const struct mesh_network *network, struct hop hop)
{
	const struct mesh_flood *flood = &network->floods[hop.flood];
	const struct mesh_link *links = flood->mesh->links + (size_t)hop.member * network->settings.degree;
	__builtin_prefetch(&flood->mesh->nodes[hop.member]);
	__builtin_prefetch(&flood->earliest[hop.member]);
	if (hop.is_checked || !network->world->queued) {
		__builtin_prefetch(&flood->mesh->n_links[hop.member]);
		__builtin_prefetch(links);
		__builtin_prefetch(links + 4);
	}
}

static inline __attribute__((always_inline)) void expect_node(const struct mesh_network *network, struct hop hop)
{
	const struct mesh_flood *flood = &network->floods[hop.flood];
	const struct mesh *mesh = flood->mesh;
	uint32_t id = mesh->nodes[hop.member];
	const struct port *port = &network->world->ports[id];
	const struct node *node = &network->world->nodes[id];
	__builtin_prefetch(node);
	__builtin_prefetch(&node->traffic->bytes_sent);
	__builtin_prefetch(&port->costs);
	if (!hop.is_checked && network->world->queued) {
		__builtin_prefetch(&port->cores);
		if (network->world->cards != NULL) {
			__builtin_prefetch(&network->world->cards[id]);
		}
		__builtin_prefetch(&network->duplicates[id]);
		__builtin_prefetch(network->cores[id]);
		__builtin_prefetch((const char *)network->cores[id] + 64);
		return;
	}
	const struct mesh_link *links = mesh->links + (size_t)hop.member * network->settings.degree;
	for (uint32_t i = 0; i < mesh->n_links[hop.member]; i++) {
		__builtin_prefetch(&flood->earliest[links[i].member]);
		__builtin_prefetch(&network->duplicates[links[i].node]);
	}
}

/* The time of the first entry. */
static inline sim_time expect(struct mesh_network *network)
{
	struct queue *queue = &network->queue;
	if (queue->head == queue->n_current && queue->n > 0) {
		queue_advance(queue);
		queue_extend(queue, queue->n / 32 < EXPECT_ENTRIES ? queue->n / 32 : EXPECT_ENTRIES);
	}
	if (queue->head + EXPECT_FLOOD < queue->n_current) {
		const struct queue_entry *next = queue->current + queue->head;
		struct hop member = hop_of(next[EXPECT_MEMBER].handle), node = hop_of(next[EXPECT_NODE].handle);
		__builtin_prefetch(&network->floods[hop_of(next[EXPECT_FLOOD].handle).flood]);
		if (member.member != OUTSIDER) {
			expect_member(network, member);
		}
		if (node.member != OUTSIDER) {
			expect_node(network, node);
		}
	}
	return queue_next_time(queue);
}

static void run(struct world *world, void *context, uint64_t argument);

static void call_for_first(struct mesh_network *network)
{
	sim_time first_ns = queue_next_time(&network->queue);
	if (first_ns < network->called_at) {
		network->called_at = first_ns;
		world_call_at(network->world, first_ns, run, network, 0);
	}
}

static void run(struct world *world, void *context, uint64_t argument)
{
	struct mesh_network *network = context;
	if (world->now != network->called_at) {
		return; /* an earlier call has replaced this one */
	}
	sim_time began_ns = world->now;
	for (uint32_t n = 0; n < ENTRIES_A_CALL && !world->stopped; n++) {
		sim_time at_ns = expect(network);
		if (at_ns > began_ns && (at_ns >= queue_next_time(&world->traffic->queue) || at_ns > world->deadline_ns)) {
			break;
		}
		struct hop hop = hop_of(queue_take(&network->queue).handle);
		world->now = at_ns;
		on_hop(network, hop);
		if (--network->floods[hop.flood].n_entries == 0) {
			end_flood(network, hop.flood);
		}
	}
	size_t bytes = queue_memory(&network->queue);
	world->traffic->waiting_bytes += bytes - network->queue_bytes;
	network->queue_bytes = bytes;
	network->called_at = SIM_NEVER;
	call_for_first(network);
}

/* Publishing. */

static uint32_t member_of(const struct mesh *mesh, uint32_t node)
{
	uint32_t member = node < mesh->n_members && mesh->nodes[node] == node ? node : 0;
	while (member < mesh->n_members && mesh->nodes[member] != node) {
		member++;
	}
	return member < mesh->n_members ? member : OUTSIDER;
}

static void begin_at(struct node *node, struct mesh_network *network, uint32_t index)
{
	const struct mesh_flood *flood = &network->floods[index];
	uint32_t member = member_of(flood->mesh, node->id);
	if (member != OUTSIDER) {
		if (flood->earliest[member] == HAS_IT) {
			return;
		}
		flood->earliest[member] = HAS_IT;
		flood->mesh->topic.arrivals->n_wanted -= flood->n_items;
	}
	push(network, work(node, flood, true, network->world->now), (struct hop){index, member, node->id, true});
	call_for_first(network);
}

struct mesh_ticket mesh_publish(struct node *node, struct mesh *mesh, void *body, uint32_t size_bytes, uint32_t n_items)
{
	struct mesh_network *network = mesh->network;
	assert(network->world->now < mesh->topic.end_ns);
	uint32_t index = network->flood_free;
	if (index != FREE_NONE) {
		network->flood_free = network->floods[index].next_free;
	} else {
		assert(network->n_floods < FLOODS_MAX);
		network->floods = arena_grow(&network->world->arena, network->floods, sizeof(*network->floods),
			network->n_floods, network->n_floods + 1, &network->floods_capacity);
		index = (uint32_t)network->n_floods++;
	}
	uint64_t bytes = (uint64_t)size_bytes * n_items;
	struct mesh_flood *flood = &network->floods[index];
	*flood = (struct mesh_flood){.mesh = mesh,
		.earliest = mesh_take(network, mesh->n_members * sizeof(*flood->earliest)),
		.body = body,
		.published_ns = network->world->now,
		.number = ++network->n_published,
		.size_bytes = bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX,
		.n_items = n_items};
	memset(flood->earliest, NO_COPY & 0xff, mesh->n_members * sizeof(*flood->earliest));
	mesh->n_users++;
	mesh->topic.arrivals->n_wanted += (uint64_t)mesh->n_members * n_items;
	begin_at(node, network, index);
	return (struct mesh_ticket){index, flood->number};
}

bool mesh_publish_equal(struct node *node, struct mesh_network *network, struct mesh_ticket ticket)
{
	if (ticket.number == 0 || network->floods[ticket.index].number != ticket.number) {
		return false;
	}
	begin_at(node, network, ticket.index);
	return true;
}

struct mesh_network *mesh_network_create(const struct node *node, const struct mesh_settings *settings)
{
	struct world *world = node->world;
	assert(settings->degree <= MESH_DEGREE_MAX);
	assert(world->n_validators <= OUTSIDER);
	struct mesh_network *network = arena_new(&world->arena, struct mesh_network);
	network->world = world;
	network->settings = *settings;
	network->called_at = SIM_NEVER;
	network->flood_free = FREE_NONE;
	network->duplicates = arena_array(&world->arena, struct duplicates, world->n_validators);
	network->cores = arena_array(&world->arena, const void *, world->n_validators);
	for (uint32_t i = 0; i < world->n_validators; i++) {
		network->cores[i] = world->ports[i].cores != NULL ? (const void *)world->ports[i].cores : &world->ports[i];
	}
	return network;
}

void mesh_network_finish(struct mesh_network *network)
{
	queue_finish(&network->queue);
}
