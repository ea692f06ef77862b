/* `counter`: one number, to which clients add. */
#include "synod/workload.h"

/* The kinds of commands. `add` adds the number in the command's field `subject`. */
static const struct command_kind commands[] = {{"add", 0}, {NULL, 0}};

/* The state of a replica, which is zero at the start. */
struct counter {
	uint64_t sum;
};

static void execute(
	void *replica, const struct command *command, struct log_place place, struct effect *effect, void *undo)
{
	struct counter *counter = replica;
	(void)place, (void)undo;
	counter->sum += command->subject;
	effect->result = counter->sum; /* the answer to the client */
}

static void undo_one(void *replica, const struct command *command, const void *undo)
{
	(void)undo;
	((struct counter *)replica)->sum -= command->subject;
}

static uint64_t digest(const void *replica)
{
	return ((const struct counter *)replica)->sum;
}

/* Called when a client's next request is due. */
static void arrives(struct outside *outside, void *state, uint32_t item)
{
	uint32_t client = outside_client(outside, item);
	const struct command command = {.sender = client, .identity = client, .bytes = 8, .subject = 1 + item % 3};
	(void)state;
	outside_submit(outside, item, &command);
}

static const struct param params[] = {
	CLIENT_PARAMS(
		NULL, "has no effect: all commands touch the same number"), /* help text of the parameter `conflict` */
	PARAM_END,
};

static const struct app app_counter = {
	.plugin = {PLUGIN("counter", params, struct workload_common), .summary = "one number, to which clients add"},
	.commands = commands,
	.has_clients = true,
	.replica_size = sizeof(struct counter),
	.execute = execute,
	.undo = undo_one,
	.digest = digest,
	.arrives = arrives,
};

SYNOD_MODULE(.name = "counter", .workloads = {&app_counter});
