/* See engine/key_accounts.h. A handler's messages are the growth of the world's counts while its account is open. */
#include "tape_inner.h"

static uint64_t count_messages(const struct world *world)
{
	uint64_t n = 0;
	for (size_t i = 0; i < CLASS_N; i++) {
		n += world->traffic->counts.messages[i];
	}
	return n;
}

static uint64_t n_messages(const struct world *world)
{
	uint64_t n;
	FROM_TRAFFIC(world, 0, n, count_messages(world));
	return n;
}

static uint64_t n_transactions(const struct world *world)
{
	return world->accounts.n_transactions == NULL ? 0 : *world->accounts.n_transactions;
}

static void count_expiry(struct world *world)
{
	struct key_account *account = world->accounts.open;
	account->expired_at = world->accounts.expired_at = world->now;
	account->waited_ns = world->accounts.open_waited_ns;
}

/* The accounts belong to the host, so the traffic reaches them through the tape. */
static void close_on_host(struct world *world, void *unused, uint64_t argument)
{
	key_accounts_close(world);
}

static void expire_on_host(struct world *world, void *timer, uint64_t waited_ns)
{
	world_timer_expires(world, timer, (sim_time)waited_ns);
}

void key_accounts_close(struct world *world)
{
	if (world->side == TAPE_TRAFFIC) {
		recorder_call_host(world, close_on_host, NULL, 0);
		return;
	}
	struct key_account *account = world->accounts.open;
	assert(account != NULL);
	const uint64_t n_sent = n_messages(world) - world->accounts.n_messages_before;
	/* Nothing has waited for a timer that finds nothing to repeat. */
	if (account->timer->only_repeats && n_sent > 0) {
		count_expiry(world);
	}
	account->n_messages += n_sent;
	account->n_transactions += n_transactions(world);
	world->accounts.open = NULL;
}

static struct key_account *account_of(struct world *world, const struct timer_kind *timer)
{
	struct key_account **at = &world->accounts.first;
	while (*at != NULL && (*at)->timer != timer) {
		at = &(*at)->next;
	}
	if (*at == NULL) {
		*at = arena_new(&world->arena, struct key_account);
		(*at)->timer = timer;
	}
	return *at;
}

void world_timer_expires(struct world *world, const struct timer_kind *timer, sim_time waited_ns)
{
	if (world->side == TAPE_TRAFFIC) {
		recorder_call_host(world, expire_on_host, timer, (uint64_t)waited_ns);
		return;
	}
	if (world->accounts.open != NULL) {
		key_accounts_close(world);
	}
	if (timer->key == NULL || waited_ns == 0) {
		return;
	}
	struct key_account *account = account_of(world, timer);
	account->n_transactions -= n_transactions(world);
	world->accounts.open = account;
	world->accounts.open_waited_ns = waited_ns;
	world->accounts.n_messages_before = n_messages(world);
	if (!timer->only_repeats) {
		count_expiry(world);
	}
}
