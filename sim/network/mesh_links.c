/* The members and links of a mesh.
 *
 * The links are the union of random rings, two for each member and ring. A ring passes over members that are down or cut
 * off. The members on each side of a partition are therefore connected, and a crash changes few links. */
#include "mesh_inner.h"

#include "base/system.h"

#include <string.h>

/* Random numbers of meshes come after those of single validators and messages. */
#define FIRST_NAME (UINT64_C(1) << 32)

static unsigned size_class(size_t size)
{
	return size <= sizeof(void *) ? 3 : 64 - (unsigned)__builtin_clzll(size - 1);
}

/* Large meshes are read at random places. Huge pages save them most translations of addresses. */
#define HUGE_PAGE ((size_t)2 << 20)

static void *new_piece(struct mesh_network *network, size_t size)
{
	struct arena *arena = &network->world->arena;
	network->taken_bytes += size;
	if (network->taken_bytes < HUGE_PAGE || size < 64) {
		return arena_alloc(arena, size);
	}
	if (network->spare_bytes < size) {
		network->spare_bytes = size > 8 * HUGE_PAGE ? size : 8 * HUGE_PAGE;
		network->spare = arena_alloc(arena, network->spare_bytes + HUGE_PAGE);
		network->spare += -(uintptr_t)network->spare & (HUGE_PAGE - 1);
		system_prefer_huge_pages(network->spare, network->spare_bytes);
	}
	network->spare += size;
	network->spare_bytes -= size;
	return network->spare - size;
}

void *mesh_take(struct mesh_network *network, size_t size)
{
	void **list = &network->unused[size_class(size)], *piece = *list;
	if (piece == NULL) {
		return new_piece(network, (size_t)1 << size_class(size));
	}
	memcpy(list, piece, sizeof(*list));
	return piece;
}

void mesh_give_back(struct mesh_network *network, void *piece, size_t size)
{
	void **list = &network->unused[size_class(size)];
	memcpy(piece, list, sizeof(*list));
	*list = piece;
}

/* The size of `links` and of the arrays that follow it. */
static size_t arrays_bytes(const struct mesh_network *network, uint32_t n_members)
{
	return n_members * (network->settings.degree * sizeof(struct mesh_link) + 2 * sizeof(uint32_t) + sizeof(uint8_t));
}

struct mesh *mesh_create(struct mesh_network *network, const struct mesh_topic *topic, const uint32_t *members,
	uint32_t n, uint32_t n_listeners)
{
	assert(n > 0);
	assert(topic->name < FIRST_NAME);
	struct mesh *mesh = mesh_take(network, sizeof(*mesh));
	*mesh = (struct mesh){
		.network = network, .topic = *topic, .n_members = n, .n_listeners = n_listeners, .n_users = 1};
	mesh->links = mesh_take(network, arrays_bytes(network, n));
	mesh->nodes = (uint32_t *)(void *)(mesh->links + (size_t)n * network->settings.degree);
	mesh->shuffled = mesh->nodes + n;
	mesh->n_links = (uint8_t *)(mesh->shuffled + n);
	memset(mesh->n_links, 0, n);
	memcpy(mesh->nodes, members == NULL ? network->world->ids : members, n * sizeof(*mesh->nodes));
	return mesh;
}

void mesh_release(struct mesh *mesh)
{
	if (--mesh->n_users == 0) {
		struct mesh_network *network = mesh->network;
		mesh_give_back(network, mesh->links, arrays_bytes(network, mesh->n_members));
		mesh_give_back(network, mesh, sizeof(*mesh));
	}
}

static struct mesh_link *links_of(const struct mesh *mesh, uint32_t member)
{
	return mesh->links + (size_t)member * mesh->network->settings.degree;
}

/* A link that is cut in one direction still serves the other one. */
static bool may_link(const struct mesh *mesh, uint32_t a, uint32_t b)
{
	const struct world *world = mesh->network->world;
	uint32_t u = mesh->nodes[a], v = mesh->nodes[b];
	if (mesh->n_links[b] == mesh->network->settings.degree || (world->has_faults && !world->nodes[v].alive) ||
		(world->n_cuts > 0 && !world_reaches(world, u, v) && !world_reaches(world, v, u))) {
		return false;
	}
	const struct mesh_link *links = links_of(mesh, a);
	for (uint32_t i = 0; i < mesh->n_links[a]; i++) {
		if (links[i].member == b) {
			return false;
		}
	}
	return true;
}

static void add_link(struct mesh *mesh, uint32_t from, uint32_t to)
{
	links_of(mesh, from)[mesh->n_links[from]++] = (struct mesh_link){.member = to, .node = mesh->nodes[to]};
}

/* Links each member to the next possible one in the order of `shuffled`. */
static void add_ring(struct mesh *mesh, bool is_first)
{
	uint32_t n = mesh->n_members;
	for (uint32_t i = 0; i < n; i++) {
		uint32_t member = mesh->shuffled[i];
		bool is_alone = !is_first && mesh->n_links[member] == 0; /* it is down, or reaches nobody */
		if (is_alone || mesh->n_links[member] == mesh->network->settings.degree ||
			!mesh->network->world->nodes[mesh->nodes[member]].alive) {
			continue;
		}
		for (uint32_t k = i + 1; k < i + n; k++) {
			uint32_t other = mesh->shuffled[k < n ? k : k - n];
			if (may_link(mesh, member, other)) {
				add_link(mesh, member, other);
				add_link(mesh, other, member);
				break;
			}
		}
	}
}

static void draw_delays(const struct mesh *mesh, uint32_t node, struct mesh_link *links, uint32_t n)
{
	const struct world *world = mesh->network->world;
	uint32_t to[MESH_DEGREE_MAX];
	sim_time delays_ns[MESH_DEGREE_MAX];
	if (n == 0) {
		return;
	}
	for (uint32_t i = 0; i < n; i++) {
		to[i] = links[i].node;
	}
	world->settings.latency->draw(world->settings.latency_settings, world->ports[node].latency,
		FIRST_NAME + mesh->topic.name, node, to, n, world->n_validators, delays_ns);
	for (uint32_t i = 0; i < n; i++) {
		links[i].delay_ns = delays_ns[i];
	}
}

void mesh_link(struct mesh *mesh)
{
	const struct world *world = mesh->network->world;
	const struct mesh_settings *settings = &mesh->network->settings;
	struct random_stream stream = random_stream_make(world->seed, RANDOM_GOSSIP, FIRST_NAME + mesh->topic.name);
	memset(mesh->n_links, 0, mesh->n_members);
	for (uint32_t ring = 0; 2 * ring < settings->degree; ring++) {
		random_permutation(&stream, mesh->shuffled, mesh->n_members);
		add_ring(mesh, ring == 0);
	}
	random_permutation(&stream, mesh->shuffled, mesh->n_members);
	for (uint32_t i = 0; i < mesh->n_members; i++) {
		draw_delays(mesh, mesh->nodes[i], links_of(mesh, i), mesh->n_links[i]);
	}
	const bool repairs = world->has_faults || world->settings.always_repeats;
	mesh->link_at_ns = repairs ? sim_time_add(world->now, settings->heartbeat_ns) : SIM_NEVER;
}

/* gossipsub's fanout. */
uint32_t mesh_link_outsider(const struct mesh *mesh, uint32_t node, struct mesh_link *links)
{
	const struct world *world = mesh->network->world;
	double unit = random_unit_at(world->ports[node].loss, MESH_DRAW_FANOUT + mesh->topic.name, node);
	uint32_t n = 0, first = (uint32_t)(unit * mesh->n_members);
	for (uint32_t i = 0; i < mesh->n_members && n < mesh->network->settings.degree; i++) {
		uint32_t member = mesh->shuffled[(first + i) % mesh->n_members], to = mesh->nodes[member];
		if (world->nodes[to].alive && world_reaches(world, node, to)) {
			links[n++] = (struct mesh_link){.member = member, .node = to};
		}
	}
	draw_delays(mesh, node, links, n);
	return n;
}
