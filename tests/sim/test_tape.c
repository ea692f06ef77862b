/* A replayed world has no state of the traffic, and departs if its host behaves differently from the recorded one. */
#include "host.h"

#include "engine/tape.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#define TAPE_BYTES (1 << 20)

/* What the host does and answers. */
struct conduct {
	sim_time sends_at;
	uint32_t transaction_bytes;
	sim_time deadline_ns;
};

static const struct conduct usual = {5, 100, SIM_NEVER};

static uint32_t transaction_bytes(const struct node *node, transaction_id transaction)
{
	const struct host *host = node->world->host;
	return ((const struct conduct *)host->user)->transaction_bytes;
}

/* The protocol passes the message on, and takes its size from the host. */
static void pass_on(struct host *host, struct node *node, const struct message *message)
{
	if (node->id == 1) {
		host_send(host, 1, 2, KIND, node_transaction_bytes(node, 0), 0);
	}
}

static void send_first(struct world *world, void *host, uint64_t unused)
{
	ON_TRAFFIC(world, 0, host_send(host, 0, 1, KIND, 10, 0));
}

static struct host *begin(struct tape *tape, bool replays, const struct conduct *conduct)
{
	struct host *host = host_with_delay(3, 7, 0);
	host->ops.transaction_bytes = transaction_bytes;
	host->on_message = pass_on;
	host->user = (void *)(uintptr_t)conduct;
	host->world.deadline_ns = conduct->deadline_ns;
	if (replays) {
		tape_replay(&host->world, tape);
	} else {
		tape_record(&host->world, tape, 0, NULL);
	}
	world_call_at(&host->world, conduct->sends_at, send_first, host, 0);
	return host;
}

static uint64_t n_bytes_sent;

static void run(void *context)
{
	struct world *world = context;
	world_run(world);
	FROM_TRAFFIC(world, 0, n_bytes_sent, world->nodes[1].traffic->bytes_sent);
}

static bool completes(struct tape *tape, bool replays, const struct conduct *conduct, char digest[DIGEST_TEXT])
{
	struct host *host = begin(tape, replays, conduct);
	n_bytes_sent = 0;
	tape_try(&host->world, run, &host->world);
	const bool is_complete = tape_end(&host->world);
	assert_true(!is_complete || (host->world.now == 19 && host->world.events == 3 && n_bytes_sent == 100));
	assert_true(!replays || host->n == 0); /* no message has arrived */
	digest_text(&host->world.digest, digest);
	host_destroy(host);
	return is_complete;
}

TEST(only_an_equal_host_completes_a_replay)
{
	struct tape *tape = tape_create(TAPE_BYTES);
	char recorded[DIGEST_TEXT], replayed[DIGEST_TEXT];
	assert_true(completes(tape, false, &usual, recorded));
	assert_false(completes(tape, true, &(struct conduct){6, 100, SIM_NEVER}, replayed));
	assert_false(completes(tape, true, &(struct conduct){5, 101, SIM_NEVER}, replayed));
	assert_false(completes(tape, true, &(struct conduct){5, 100, 15}, replayed));
	assert_true(completes(tape, true, &usual, replayed));
	assert_string_equal(recorded, replayed);
	tape_destroy(tape);
}

TEST(a_recording_gives_up_at_its_budget)
{
	struct tape *tape = tape_create(100);
	char digest[DIGEST_TEXT];
	assert_false(completes(tape, false, &usual, digest));
	assert_int_equal(n_bytes_sent, 100);
	assert_int_equal(tape_bytes(tape), 0);
	tape_destroy(tape);
}

enum { N_READERS = 8 };

static uint64_t read_past_the_tape(const struct world *world, int reader)
{
	switch (reader) {
	case 0:
		return world->traffic->counts.messages[CLASS_AGREEMENT];
	case 1:
		return world->traffic->queue.n;
	case 2:
		return world->nodes[1].traffic->bytes_sent;
	case 3:
		return (uint64_t)world->ports[2].timer_at[0];
	case 4:
		return *(const uint64_t *)world->nodes[1].state;
	case 5:
		return node_timer_runs(&world->nodes[0], 0);
	case 6:
		return (uint64_t)node_ahead_ns(&world->nodes[0]);
	default:
		return (uint64_t)node_busy_ns(&world->nodes[0]);
	}
}

static bool survives(struct tape *tape, bool replays, int reader)
{
	const pid_t child = fork();
	if (child == 0) {
		static uint64_t state;
		signal(SIGSEGV, SIG_DFL);
		dup2(open("/dev/null", O_WRONLY), STDERR_FILENO); /* a sanitizer would report the crash */
		struct host *host = host_with_delay(3, 7, 0);
		host->world.nodes[1].state = &state;
		if (replays) {
			tape_replay(&host->world, tape);
		}
		const volatile uint64_t value = read_past_the_tape(&host->world, reader);
		(void)value;
		_exit(0);
	}
	int status = 0;
	assert_int_equal(waitpid(child, &status, 0), child);
	return status == 0;
}

TEST(a_reader_of_the_traffic_crashes_in_a_replay)
{
	struct tape *tape = tape_create(TAPE_BYTES);
	char digest[DIGEST_TEXT];
	assert_true(completes(tape, false, &usual, digest));
	for (int reader = 0; reader < N_READERS; reader++) {
		assert_true(survives(tape, false, reader));
		assert_false(survives(tape, true, reader));
	}
	tape_destroy(tape);
}
