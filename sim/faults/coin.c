/* The coins that honest validators have drawn, and the faults that wait for them. All memory comes from the world's arena. */
#include "sim/coin.h"

#include "fault_common.h"

#define COINS_KEPT 1024

struct coins {
	uint64_t numbers[COINS_KEPT]; /* a ring */
	uint64_t n;
	struct coin_watcher *watchers;
};

static struct coins *coins_of(struct world *world)
{
	if (world->traffic->coins == NULL) {
		world->traffic->coins = arena_new(&world->arena, struct coins);
	}
	return world->traffic->coins;
}

void fault_watch_coins(struct world *world, struct coin_watcher *watcher)
{
	struct coins *coins = coins_of(world);
	watcher->next = coins->watchers;
	coins->watchers = watcher;
}

/* Each seating has coins of its own. */
static uint64_t name_of(const struct node *node, uint64_t number)
{
	if (node->seating == NULL) {
		return number;
	}
	return number ^ seating_view(node->seating, 0);
}

bool node_coin_is_revealed(const struct node *node, uint64_t number)
{
	const struct coins *coins = node->world->traffic->coins;
	for (uint64_t age = 1; coins != NULL && age <= coins->n && age <= COINS_KEPT; age++) {
		if (coins->numbers[(coins->n - age) % COINS_KEPT] == name_of(node, number)) {
			return true;
		}
	}
	return false;
}

double node_coin(struct node *node, uint64_t number)
{
	struct world *world = node->world;
	struct random_stream stream = node_beacon(node, number);
	double coin = random_unit(&stream);
	if (node_may_miss(node) && !world_has_lied(world, node_real(node)->id) && !node_coin_is_revealed(node, number)) {
		struct coins *coins = coins_of(world);
		coins->numbers[coins->n++ % COINS_KEPT] = name_of(node, number);
		for (struct coin_watcher *watcher = coins->watchers; watcher != NULL; watcher = watcher->next) {
			watcher->drawn(watcher->context, coin);
		}
	}
	return coin;
}
