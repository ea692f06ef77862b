/* `requests`: clients submit opaque transactions, for studies of protocols alone. There are no predictions; the
 * decision is the order of the requests in the log. */
#include "client_params.h"
#include "apps/common/program_errors.h"

#include <stdio.h>
#include <string.h>

static const struct param params[] = {
	CLIENT_PARAMS("protocol.fast_path = on",
		"fraction of requests that access one shared object, and so can conflict. Every other request "
		"accesses an object of its own"),
	{PARAM(INT, "bundle", struct workload_common, bundle), RANGE(1, 1e4), .fallback = "1", .unit = "requests",
		.help = "number of real requests that each simulated request represents, to speed up simulations of high "
				"loads. A bundle has the bytes, CPU costs and block space of all its requests. Rates, limits and "
				"KPIs still count real requests, and `stop.items` is rounded up to whole bundles. A protocol that "
				"limits its block size must do so with a parameter `batch`, which synod divides by this number. Only "
				"the workload `requests` supports bundles"},
	PARAM_END,
};

/* With probability `conflict` a request touches the object 0, otherwise an object of its own. */
static void arrives(struct outside *outside, void *state, uint32_t item)
{
	const struct workload_common *common = outside_settings(outside);
	uint32_t client = outside_client(outside, item);
	struct command command = {COMMAND_BY(client, 0, 1 + (uint64_t)item, (uint32_t)common->size_bytes)};
	if (common->conflict > 0) {
		struct random_stream stream = random_stream_make(outside_seed(outside), RANDOM_ITEM, item);
		if (random_unit(&stream) < common->conflict) {
			command.subject = 0;
		}
	}
	outside_submit(outside, item, &command);
}

static uint64_t key(const void *shared, const struct command *command)
{
	return command->subject;
}

/* A false result must differ from all valid ones: no run has so many instances. */
static uint64_t misinform(const void *settings, const struct command *command, uint64_t result)
{
	return result + UINT64_C(1000000000);
}

/* Maelstrom's workload `echo`: the answer repeats the request. */
static void ask(const void *settings, const struct command *command, char *out, size_t size)
{
	snprintf(out, size, "\"type\":\"echo\",\"echo\":\"Please echo %u\"", command->number);
}

static bool understand(const void *settings, const struct command *command, const struct program_answer *answer,
	uint64_t *result, char why[200])
{
	char said[40];
	snprintf(said, sizeof(said), "Please echo %u", command->number);
	*result = command->number;
	if (program_error_of(answer) != PROGRAM_NO_ERROR) {
		*result = RESULT_ERROR;
		return true;
	}
	if (strcmp(answer->type, "echo_ok") != 0 || answer->text == NULL || strcmp(answer->text, said) != 0) {
		snprintf(why, 200, "no echo of '%s'", said);
		return false;
	}
	return true;
}

/* After an error the client submits the request again. */
static bool answered(struct outside *outside, void *state, const struct command *command, uint64_t result)
{
	if (result == RESULT_ERROR) {
		outside_submit(outside, outside_item_of(outside, command->number), command);
	}
	return result != RESULT_ERROR;
}

static const struct app_words words = {.workload = "echo", .ask = ask, .understand = understand};

static const struct command_kind commands[] = {{"request", 0}, {NULL, 0}};

const struct app app_requests = {
	.plugin = {PLUGIN("requests", params, struct workload_common),
		.summary = "clients send requests of a given size that have no content, to measure the protocol alone",
		.facts = "has plain requests, takes further requests, offers support for changing members"},
	.value_unit = "",
	.commands = commands,
	.has_clients = true,
	.key = key,
	.misinform = misinform,
	.words = &words,
	.arrives = arrives,
	.answered = answered,
};
