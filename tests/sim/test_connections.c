/* Connections, workers, costs of bytes and of execution, and the places of clients. */
#include "host.h"

#include "engine/client_places.h"
#include "engine/transport.h"
#include "engine/workers.h"

#define MS SIM_MS

/* Three validators and a client, 10 ms apart unless `latency` is given. */
static struct host *connected(const struct host_latency *latency, bool nagle, int64_t window_bytes, double loss)
{
	static struct host_latency constant;
	constant = host_constant(10 * MS);
	struct world_settings settings = host_settings(3, latency != NULL ? latency : &constant);
	settings.n_clients = 1;
	settings.loss = loss;
	settings.transport = &(struct transport_settings){nagle, window_bytes};
	return host_create(&settings);
}

/* Runs the world, expects messages 0, 1, ... at these times, and destroys it. */
static void expect_times(struct host *host, size_t n, const sim_time *times)
{
	world_run(&host->world);
	assert_int_equal(host->n, n);
	for (size_t i = 0; i < n; i++) {
		assert_int_equal(host->trace[i].at, times[host->trace[i].instance]);
	}
	host_destroy(host);
}

#define EXPECT(host, ...) \
	expect_times(host, sizeof((sim_time[]){__VA_ARGS__}) / sizeof(sim_time), (sim_time[]){__VA_ARGS__})

TEST(test_all_arrive_in_order_despite_jitter_and_loss)
{
	struct host_latency latency = host_latency("uniform", "min", 1 * MS, "max", 30 * MS);
	for (int i = 0; i < 4; i++) {
		struct host *host = connected(&latency, i % 2 == 1, i < 2 ? INT64_MAX : 5000, 0.2);
		for (uint32_t k = 0; k < 300; k++) {
			host_send_at(host, k * MS, 0, NODE_NONE, KIND, k * 37 % 2000, k);
		}
		world_run(&host->world);
		uint64_t next[3] = {0};
		for (size_t k = 0; k < host->n; k++) {
			assert_int_equal(host->trace[k].instance, next[host->trace[k].node]++);
		}
		assert_int_equal(host->n, 600);
		assert_int_equal(host->world.traffic->counts.lost, 0);
		host_destroy(host);
	}
}

TEST(test_a_lone_message_is_sent_again_after_a_timeout)
{
	struct host *host = connected(NULL, false, INT64_MAX, 0.25);
	for (uint32_t k = 0; k < 1000; k++) {
		host_send_at(host, k * 1000 * SIM_SECOND, 0, 1, KIND, 100, k);
	}
	world_run(&host->world);
	double n_prompt = 0, n_once = 0, n_twice = 0;
	for (size_t k = 0; k < host->n; k++) {
		sim_time late_ns = host->trace[k].at % (1000 * SIM_SECOND) - 10 * MS;
		n_prompt += late_ns == 0;
		n_once += late_ns == 220 * MS;
		n_twice += late_ns == 660 * MS;
	}
	host_assert_near(n_prompt, 750, 14);
	host_assert_near(n_once, 187.5, 13);
	host_assert_near(n_twice, 46.9, 7);
	host_destroy(host);
}

/* A message of several segments is sent again 1.25 round trips after its loss, which is 25 ms. A second loss costs the
 * timeout of 220 ms, and a third one twice as much. */
TEST(test_a_later_segment_reveals_a_loss_early)
{
	struct host *host = connected(NULL, false, INT64_MAX, 0.25);
	for (uint32_t k = 0; k < 1000; k++) {
		host_send_at(host, k * 1000 * SIM_SECOND, 0, 1, KIND, 10000, k);
	}
	world_run(&host->world);
	assert_int_equal(host->n, 1000);
	double n_by_losses[4] = {0};
	for (size_t k = 0; k < host->n; k++) {
		const sim_time late_ns = host->trace[k].at % (1000 * SIM_SECOND) - 10 * MS;
		n_by_losses[0] += late_ns == 0;
		n_by_losses[1] += late_ns == 25 * MS;
		n_by_losses[2] += late_ns == 245 * MS;
		n_by_losses[3] += late_ns == 685 * MS;
	}
	host_assert_near(n_by_losses[0], 750, 14);
	host_assert_near(n_by_losses[1], 187.5, 13);
	host_assert_near(n_by_losses[2], 46.9, 7);
	host_assert_near(n_by_losses[3], 11.7, 2);
	host_destroy(host);
}

/* Small messages leave 50 ms apart. The first lost one of a series is revealed by the next, and arrives 50 + 25 ms late. */
TEST(test_the_next_message_reveals_a_loss_early)
{
	struct host *host = connected(NULL, false, INT64_MAX, 0.05);
	for (uint32_t k = 0; k < 1000; k++) {
		host_send_at(host, 50 * MS * k, 0, 1, KIND, 100, k);
	}
	world_run(&host->world);
	double n_once = 0;
	for (size_t k = 0; k < host->n; k++) {
		n_once += host->trace[k].at == 50 * MS * (sim_time)k + 85 * MS;
	}
	host_assert_near(n_once, 47.5, 7);
	host_destroy(host);
}

TEST(test_nagle_holds_small_messages_for_a_round_trip)
{
	struct host *host = connected(NULL, true, INT64_MAX, 0);
	host_send_at(host, 0, 0, 1, KIND, 100, 0);
	host_send_at(host, 1 * MS, 0, 1, KIND, 100, 1);
	host_send_at(host, 15 * MS, 0, 1, KIND, 100, 2);
	host_send_at(host, 2 * MS, 0, 2, KIND, 100, 3); /* other connections */
	host_send_at(host, 3 * MS, 1, 0, KIND, 100, 4);
	host_send_at(host, 25 * MS, 0, 1, KIND, 100, 5);
	host_send_at(host, 70 * MS, 0, 1, KIND, 100, 6);
	EXPECT(host, 10 * MS, 30 * MS, 30 * MS, 12 * MS, 13 * MS, 50 * MS, 80 * MS);
}

TEST(test_a_full_segment_does_not_wait)
{
	struct host *host = connected(NULL, true, INT64_MAX, 0);
	host_send_at(host, 0, 0, 1, KIND, 100, 0);
	host_send_at(host, 1 * MS, 0, 1, KIND, 1000, 1);
	host_send_at(host, 2 * MS, 0, 1, KIND, 1000, 2); /* fills the segment, and its own rest waits */
	EXPECT(host, 10 * MS, 12 * MS, 30 * MS);
}

TEST(test_a_window_takes_a_round_trip)
{
	for (int nagle = 0; nagle < 2; nagle++) {
		struct host *host = connected(NULL, nagle, 14480, 0);
		host_send_at(host, 0, 0, 1, KIND, 3 * 14480 + 7240, 0);
		host_send_at(host, 1 * MS, 0, 1, KIND, 7240, 1);
		host_send_at(host, 2 * MS, 0, 1, KIND, 1, 2);
		host_send_at(host, 3 * MS, 0, 2, KIND, 14480, 3);
		EXPECT(host, 70 * MS, 70 * MS, 90 * MS, 13 * MS);
	}
}

/* The card takes 20 ms for each window, and its time does not add to the window's. */
TEST(test_the_card_and_the_window_work_side_by_side)
{
	struct host_latency latency = host_constant(10 * MS);
	struct world_settings settings = host_settings(2, &latency);
	settings.bandwidth_bps = 4e6;
	settings.transport = &(struct transport_settings){false, 10000};
	struct host *host = host_create(&settings);
	host_send(host, 0, 1, KIND, 100000, 0);
	EXPECT(host, 210 * MS);
}

/* Validators whose cards need 1 ms for 1000 bytes. A signature takes 2 ms. */
static struct host *narrow(uint32_t n, sim_time delay_ns, int64_t window_bytes)
{
	static struct host_latency latency;
	latency = host_constant(delay_ns);
	struct world_settings settings = host_settings(n, &latency);
	settings.bandwidth_bps = 8e6;
	settings.costs.sign_ns = 2 * MS;
	settings.transport = &(struct transport_settings){false, window_bytes};
	return host_create(&settings);
}

/* Runs the world, expects n messages that all arrive at at_ns, and destroys it. */
static void expect_together(struct host *host, size_t n, sim_time at_ns)
{
	world_run(&host->world);
	assert_int_equal(host->n, n);
	for (size_t i = 0; i < n; i++) {
		assert_int_equal(host->trace[i].at, at_ns);
	}
	host_destroy(host);
}

/* Four copies of 7 ms each share the card. */
TEST(test_the_copies_of_a_multicast_finish_together)
{
	struct host *host = narrow(5, 10 * MS, INT64_MAX);
	host_send(host, 1, NODE_NONE, KIND, 7000, 0);
	expect_together(host, 4, (2 + 28 + 10) * MS);
}

/* Each card receives four copies at a quarter of its bandwidth, so none of them has to wait there. */
TEST(test_shared_copies_also_share_the_receivers_card)
{
	struct host *host = narrow(5, 10 * MS, INT64_MAX);
	for (uint32_t from = 0; from < 5; from++) {
		host_send(host, from, NODE_NONE, KIND, 7000, 0);
	}
	expect_together(host, 20, (2 + 28 + 10) * MS);
}

/* Two connections need 20 ms for their first windows. Each of the two further windows takes a round trip of 100 ms. */
TEST(test_the_windows_of_a_multicast_open_with_its_first_byte)
{
	struct host *host = narrow(3, 50 * MS, 10000);
	host_send(host, 0, NODE_NONE, KIND, 30000, 0);
	expect_together(host, 2, (2 + 20 + 200 + 50) * MS);
}

static void withhold_and_drop(
	void *context, struct node *from, uint32_t to, struct message *copy, struct shaping *shaping)
{
	shaping->unsent = to == 2;
	shaping->dropped = to == 4 ? "lost" : NULL;
}

TEST(test_a_dropped_copy_shares_the_card_and_a_withheld_one_does_not)
{
	struct host *host = narrow(5, 10 * MS, INT64_MAX);
	struct shaper shaper = {.shape = withhold_and_drop};
	world_add_shaper(&host->world, &shaper);
	host_send(host, 0, NODE_NONE, KIND, 7000, 0);
	expect_together(host, 2, (2 + 21 + 10) * MS);
}

/* Workers do not sign. */
TEST(test_the_copies_of_a_worker_finish_together)
{
	struct host *host = narrow(3, 10 * MS, INT64_MAX);
	workers_start(&host->world, 1, host->ops.receive);
	for (uint32_t from = 0; from < 3; from++) {
		struct node *node = &host->world.nodes[from];
		const uint32_t others[] = {(from + 1) % 3, (from + 2) % 3};
		worker_send(node, 0, others, 2, node_message(node, MESSAGE_WORKER, CLASS_AGREEMENT, 6000));
	}
	expect_together(host, 6, (12 + 10) * MS);
}

static struct host *starting_slowly(enum slow_start slow_start, int64_t window_bytes)
{
	static struct host_latency latency;
	latency = host_constant(10 * MS);
	struct world_settings settings = host_settings(2, &latency);
	settings.transport = &(struct transport_settings){false, window_bytes, slow_start};
	return host_create(&settings);
}

#define FIRST 14480 /* bytes in the first round trip */

/* k round trips carry 2^k - 1 first windows, until the settings' window is reached. */
TEST(test_slow_start_doubles_in_each_round_trip)
{
	static const struct {
		uint32_t size_bytes;
		int64_t window_bytes;
		int n_waits;
	} cases[] = {{FIRST - 1, INT64_MAX, 0}, {FIRST + 1, INT64_MAX, 1}, {7 * FIRST - 1, INT64_MAX, 2},
		{7 * FIRST + 1, INT64_MAX, 3}, {1000000, INT64_MAX, 6}, {9 * FIRST + 1, 3 * FIRST, 4}, {9001, 4500, 2}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct host *host = starting_slowly(SLOW_START_ON, cases[i].window_bytes);
		host_send(host, 0, 1, KIND, cases[i].size_bytes, 0);
		EXPECT(host, (10 + 20 * cases[i].n_waits) * MS);
		const struct transport_settings settings = {false, cases[i].window_bytes, SLOW_START_ON};
		assert_int_equal(transport_n_waits(&settings, cases[i].size_bytes), cases[i].n_waits);
	}
}

/* The first message leaves until 60 ms, and makes the window 16 first ones. Each timeout of 220 ms halves it. */
TEST(test_the_window_falls_back_in_an_idle_time)
{
	for (int n_timeouts = 0; n_timeouts <= 6; n_timeouts++) {
		for (enum slow_start mode = SLOW_START_ON; mode <= SLOW_START_ONCE; mode++) {
			struct host *host = starting_slowly(mode, INT64_MAX);
			sim_time at_ns = (60 + 220 * n_timeouts + 100) * MS;
			host_send(host, 0, 1, KIND, 15 * FIRST, 0);
			host_send_at(host, at_ns, 0, 1, KIND, 16 * FIRST, 1);
			int n_waits = n_timeouts < 4 ? n_timeouts : 4;
			EXPECT(host, 70 * MS, at_ns + (10 + 20 * (mode == SLOW_START_ON ? n_waits : 0)) * MS);
		}
	}
}

/* Each byte of a message that has waited widens the window (RFC 5681), also if its last part does not fill it. So 1.5
 * first windows leave a window of 2.5. */
TEST(test_the_rest_of_a_message_that_waited_widens_the_window)
{
	for (int n_bytes_over = 0; n_bytes_over <= 1; n_bytes_over++) {
		struct host *host = starting_slowly(SLOW_START_ON, INT64_MAX);
		host_send(host, 0, 1, KIND, 3 * FIRST / 2, 0);
		host_send_at(host, 100 * MS, 0, 1, KIND, 5 * FIRST / 2 + n_bytes_over, 1);
		EXPECT(host, 30 * MS, (110 + 20 * n_bytes_over) * MS);
	}
}

/* They preserve a window that has grown, and do not make it grow. */
TEST(test_small_messages_leave_the_window_as_it_is)
{
	for (uint32_t first_bytes = 1; first_bytes <= 15 * FIRST; first_bytes += 15 * FIRST - 1) {
		struct host *host = starting_slowly(SLOW_START_ON, INT64_MAX);
		host_send(host, 0, 1, KIND, first_bytes, 0);
		for (uint32_t k = 1; k <= 100; k++) {
			host_send_at(host, k * 200 * MS, 0, 1, KIND, k < 100 ? 5000 : 15 * FIRST, k);
		}
		world_run(&host->world);
		assert_int_equal(host->trace[100].at, 20000 * MS + (first_bytes == 1 ? 70 : 10) * MS);
		host_destroy(host);
	}
}

TEST(test_a_kind_set_apart_has_its_own_connection_with_nagle)
{
	struct host *host = connected(NULL, false, INT64_MAX, 0);
	transport_set_apart(&host->world, KIND + 1);
	host_send_at(host, 0, 0, 1, KIND, 100, 0);
	host_send_at(host, 1 * MS, 0, 1, KIND + 1, 2000, 1);
	host_send_at(host, 2 * MS, 0, 1, KIND + 1, 2000, 2);
	host_send_at(host, 3 * MS, 0, 1, KIND, 100, 3);
	EXPECT(host, 10 * MS, 11 * MS, 31 * MS, 13 * MS);
}

static void crash_and_restart(struct world *world, void *context, uint64_t node)
{
	world_crash(world, (uint32_t)node);
	world_restart(world, (uint32_t)node);
}

static void ignore_restart(struct node *node)
{
}

static void send_by_worker(struct host *host, uint32_t from, uint32_t worker, uint32_t to, uint64_t instance)
{
	struct node *node = &host->world.nodes[from];
	struct message *message = node_message(node, MESSAGE_WORKER, CLASS_AGREEMENT, 1000);
	message->instance = instance;
	worker_send(node, worker, &to, 1, message);
}

/* A message takes 1 ms in a card, and 2 ms in the receiver's thread. */
TEST(test_workers_have_cards_and_threads_of_their_own)
{
	struct host_latency latency = host_constant(10 * MS);
	struct world_settings settings = host_settings(3, &latency);
	settings.bandwidth_bps = 8e6;
	settings.costs = (struct node_costs){.receive_mb_ns = 2 * SIM_SECOND};
	struct host *host = host_create(&settings);
	workers_start(&host->world, 2, host->ops.receive);
	send_by_worker(host, 0, 0, 1, 0);
	send_by_worker(host, 0, 0, 1, 1);
	send_by_worker(host, 0, 1, 1, 2);
	host_send(host, 0, 1, KIND, 1000, 3);
	send_by_worker(host, 1, 1, 2, 4); /* the crash drops it */
	world_call_at(&host->world, 12 * MS, crash_and_restart, NULL, 2);
	host->ops.restart = ignore_restart;
	EXPECT(host, 13 * MS, 15 * MS, 13 * MS, 13 * MS);
}

TEST(test_bytes_take_the_time_of_the_protocols_thread)
{
	struct host_latency latency = host_constant(10);
	for (uint32_t cores = 1; cores <= 4; cores += 3) {
		struct world_settings settings = host_settings(3, &latency);
		settings.cores = cores;
		settings.costs = (struct node_costs){.receive_ns = 5, .verify_ns = 7, .receive_mb_ns = MS / 2};
		struct host *host = host_create(&settings);
		host_send(host, 0, 1, KIND, 1000, 0);
		host_send(host, 2, 1, KIND, 200, 1);
		EXPECT(host, 522, cores == 1 ? 634 : 627);
	}
}

TEST(test_only_answers_wait_for_the_execution)
{
	struct host_latency latency = host_constant(10);
	struct world_settings settings = host_settings(2, &latency);
	settings.costs.execute_ns = 100;
	struct host *host = host_create(&settings);
	struct node *node = &host->world.nodes[0];
	world_execute(&host->world, 0, 2);
	world_execute(&host->world, 0, 3);
	world_send_executed(node, 1, node_message(node, KIND, CLASS_CLIENT, 1));
	host_send(host, 0, 1, KIND, 1, 1);
	assert_int_equal(world_busy_ns(&host->world, 0), 500);
	EXPECT(host, 510, 10);
}

TEST(test_clients_beside_validators)
{
	struct host_latency latency = host_constant(10 * MS), own = host_constant(1 * MS);
	struct client_places places = {.latency = {&own.model->plugin, own.settings}};
	for (size_t n_beside = 0; n_beside <= 2; n_beside += 2) {
		struct world_settings settings = host_settings(3, &latency);
		places.beside = (struct name_list){n_beside, (const char *const[]){"2", "0"}};
		settings.n_clients = 3;
		settings.clients = &places;
		struct host *host = host_create(&settings);
		assert_int_equal(world_own_validator(&host->world, 4), n_beside > 0 ? 0 : 1);
		host_send(host, 5, 2, KIND, 1, 0);
		host_send(host, 5, 1, KIND, 1, 1);
		host_send(host, 2, 4, KIND, 1, 2);
		host_send(host, 0, 1, KIND, 1, 3);
		sim_time far_ns = n_beside > 0 ? 11 * MS : 1 * MS;
		EXPECT(host, 1 * MS, far_ns, far_ns, 10 * MS);
	}
}
