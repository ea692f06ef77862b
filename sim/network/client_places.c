/* Clients with places and delays of their own. A world with such clients has a latency model that wraps the scenario's, so
 * that other worlds pay nothing for it. Its memory comes from the world's arena. */
#include "world_inner.h"

#include "tables/network_tables.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

extern const struct latency_model latency_model_regions;

#define DRAW_CLIENT (UINT64_C(1) << 40) /* added to a message's number, for the client's own delay */

static const struct param params[] = {
	{PARAM(NAMES, "beside", struct client_places, beside),
		.help = "validators next to which the clients are located, as a list or `all`. Clients are assigned to these "
				"validators in round-robin order. A client reaches its own validator without delay, and the others "
				"with the same delays as that validator"},
	{PARAM(NAMES, "regions", struct client_places, regions),
		.help = "regions in which the clients are located, named as in the matrix of `network.latency`. Clients are "
				"assigned to these regions in round-robin order, and each treats the nearest validator as its own"},
	{PARAM(PLUGIN, "latency", struct client_places, latency), .fallback = "none", .registry = &latency_extra_registry,
		.help = "extra one-way delay of messages to and from clients, which is added to the delay that follows from "
				"their location. If neither `beside` nor `regions` is set, it replaces `network.latency` for these "
				"messages"},
	PARAM_END,
};

static bool is_beside_all(const struct client_places *places)
{
	return places->beside.n == 1 && strcmp(places->beside.names[0], "all") == 0;
}

static bool finish(void *settings, const struct shape *shape, const char **param, char error[256])
{
	const struct client_places *places = settings;
	*param = "beside";
	if (places->beside.n > 0 && places->regions.n > 0) {
		snprintf(error, 256, "must not be given together with `regions`: remove one of them");
		return false;
	}
	if (places->beside.n == 0 && places->regions.n == 0 && strcmp(places->latency.plugin->name, "none") == 0) {
		snprintf(
			error, 256, "must name a validator, unless `regions` or `latency` is given: clients would have no delay");
		return false;
	}
	for (size_t i = 0; i < places->beside.n && !is_beside_all(places); i++) {
		const char *name = places->beside.names[i];
		bool is_number = name[0] != '\0' && name[strspn(name, "0123456789")] == '\0';
		if (!is_number || strtoull(name, NULL, 10) >= shape->n_validators) {
			snprintf(error, 256, "must be `all`, or list numbers of validators below %u, got `%.40s`",
				shape->n_validators, name);
			return false;
		}
	}
	return true;
}

static const struct plugin placed = {PLUGIN("placed", params, struct client_places),
	.summary = "places the clients next to given validators or in given regions, optionally with an extra delay",
	.finish = finish};

const struct registry client_places_registry = {
	.sort = "placement",
	.plural = "placements",
	.plugins = (const struct plugin *const[]){&placed, NULL},
};

bool client_places_fit(const struct client_places *places, const struct plugin_value *latency, char error[256])
{
	if (places->regions.n > 0 && latency->plugin != &latency_model_regions.plugin) {
		snprintf(
			error, 256, "needs a network.latency of kind `regions`, not `%s`; or use `beside`", latency->plugin->name);
		return false;
	}
	for (size_t i = 0; i < places->regions.n; i++) {
		const struct latency_regions *regions = latency->settings;
		const size_t row = region_row(regions->matrix, places->regions.names[i]);
		if (row == regions->matrix->n_rows) {
			region_refuse(regions->matrix, places->regions.names[i], error);
			return false;
		}
		for (size_t k = 0; k < regions->place.n; k++) {
			if (!regions_pair_check(regions->matrix, row, regions->rows[k], error)) {
				return false;
			}
		}
	}
	return true;
}

static size_t validator_row(const struct latency_regions *regions, uint32_t validator)
{
	return regions->rows[validator % regions->place.n];
}

static sim_time regions_way_ns(const struct latency_regions *regions, size_t from_row, size_t to_row)
{
	return delay_of(regions->matrix->cells[from_row * regions->matrix->n_columns + to_row] * 0.5e6);
}

sim_time client_places_extra_ns(
	const struct client_places *places, const struct plugin_value *latency, uint32_t n_validators)
{
	const struct latency_regions *regions = latency->settings;
	sim_time farthest_ns = 0;
	for (size_t i = 0; i < places->regions.n; i++) {
		size_t row = region_row(regions->matrix, places->regions.names[i]);
		for (uint32_t k = 0; k < n_validators && k < regions->place.n; k++) {
			farthest_ns = later_of(farthest_ns, regions_way_ns(regions, row, validator_row(regions, k)));
		}
	}
	const struct latency_model *own = (const void *)places->latency.plugin;
	return sim_time_add(farthest_ns, own->p999_ns(places->latency.settings, n_validators));
}

struct placed_clients {
	const struct client_places *places;
	const struct latency_model *network; /* between validators */
	const void *network_settings;
	struct placed_client {
		uint32_t home;
		size_t row; /* of its region, if `regions` is given */
	} * list;
};

/* The delay that the place of a client gives to a message between it and a validator. */
static sim_time place_ns(const struct placed_clients *clients, struct random_key key, uint64_t number, uint32_t from,
	uint32_t to, uint32_t n_validators)
{
	bool client_sends = from >= n_validators;
	uint32_t validator = client_sends ? to : from;
	const struct placed_client *client = &clients->list[from + to - validator - n_validators];
	sim_time ns = 0;
	if (clients->places->regions.n > 0) {
		const struct latency_regions *regions = clients->network_settings;
		const struct latency_model *jitter = (const void *)regions->jitter.plugin;
		size_t row = validator_row(regions, validator);
		jitter->draw(regions->jitter.settings, key, number, from, &to, 1, n_validators, &ns);
		return sim_time_add(
			ns, client_sends ? regions_way_ns(regions, client->row, row) : regions_way_ns(regions, row, client->row));
	}
	if (clients->places->beside.n > 0 && validator != client->home) {
		uint32_t sender = client_sends ? client->home : validator, receiver = validator + client->home - sender;
		clients->network->draw(clients->network_settings, key, number, sender, &receiver, 1, n_validators, &ns);
	}
	return ns;
}

static void draw(const void *settings, struct random_key key, uint64_t number, uint32_t from, const uint32_t *to,
	uint32_t n, uint32_t n_validators, sim_time *delays_ns)
{
	const struct placed_clients *clients = settings;
	const struct latency_model *own = (const void *)clients->places->latency.plugin;
	clients->network->draw(clients->network_settings, key, number, from, to, n, n_validators, delays_ns);
	for (uint32_t i = 0; i < n && (to != NULL || from >= n_validators); i++) {
		uint32_t whom = to == NULL ? i : to[i];
		if ((from < n_validators) != (whom < n_validators)) {
			sim_time own_ns;
			own->draw(
				clients->places->latency.settings, key, DRAW_CLIENT + number, from, &whom, 1, n_validators, &own_ns);
			delays_ns[i] = sim_time_add(own_ns, place_ns(clients, key, number, from, whom, n_validators));
		}
	}
}

static sim_time p999_ns(const void *settings, uint32_t n_validators)
{
	const struct placed_clients *clients = settings;
	return clients->network->p999_ns(clients->network_settings, n_validators);
}

static const struct latency_model with_clients = {.draw = draw, .p999_ns = p999_ns};

/* Of the validators that are nearest to a region, the one whose turn it is. */
static uint32_t nearest_validator(
	const struct latency_regions *regions, size_t row, uint32_t n_validators, uint32_t turn)
{
	sim_time least_ns = SIM_NEVER;
	uint32_t n_nearest = 0;
	for (uint32_t i = 0; i < n_validators; i++) {
		sim_time ns = regions_way_ns(regions, row, validator_row(regions, i));
		n_nearest = ns < least_ns ? 1 : n_nearest + (ns == least_ns);
		least_ns = ns < least_ns ? ns : least_ns;
	}
	assert(n_nearest > 0);
	turn %= n_nearest;
	for (uint32_t i = 0;; i++) {
		if (regions_way_ns(regions, row, validator_row(regions, i)) == least_ns && turn-- == 0) {
			return i;
		}
	}
}

void client_places_start(struct world *world)
{
	const struct client_places *places = world->settings.clients;
	struct placed_clients *clients = arena_new(&world->arena, struct placed_clients);
	*clients = (struct placed_clients){places, world->settings.latency, world->settings.latency_settings,
		arena_array(&world->arena, struct placed_client, world->settings.n_clients)};
	for (uint32_t i = 0; i < world->settings.n_clients; i++) {
		struct placed_client *client = &clients->list[i];
		client->home = i % world->n_validators;
		if (places->regions.n > 0) {
			const struct latency_regions *regions = clients->network_settings;
			client->row = region_row(regions->matrix, places->regions.names[i % places->regions.n]);
			client->home = nearest_validator(
				regions, client->row, world->n_validators, i / (uint32_t)places->regions.n);
		} else if (places->beside.n > 0 && !is_beside_all(places)) {
			client->home = (uint32_t)strtoul(places->beside.names[i % places->beside.n], NULL, 10);
		}
		assert(client->home < world->n_validators);
	}
	world->settings.latency = &with_clients;
	world->settings.latency_settings = clients;
}

uint32_t world_own_validator(const struct world *world, uint32_t node)
{
	assert(node < world->n_nodes);
	uint32_t n = world->n_validators;
	if (node < n || world->settings.clients == NULL) {
		return node % n;
	}
	return ((const struct placed_clients *)world->settings.latency_settings)->list[node - n].home;
}
