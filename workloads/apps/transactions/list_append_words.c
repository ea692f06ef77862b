/* Transactions for external programs, as in Maelstrom's workload `txn-list-append`:
 *
 *     {"type": "txn", "txn": [["append", 3, 1], ["r", 3, null]]}
 *     {"type": "txn_ok", "txn": [["append", 3, 1], ["r", 3, [1]]]} */
#include "transactions_app.h"

#include "apps/common/program_errors.h"

#include <assert.h>
#include <stdio.h>

static void ask(const void *settings, const struct command *command, char *out, size_t size)
{
	const struct txn_op *ops = command->body;
	size_t n = (size_t)snprintf(out, size, "\"type\":\"txn\",\"txn\":");
	for (uint32_t i = 0; i < command->n_body; i++) {
		char before = i == 0 ? '[' : ',';
		if (ops[i].element == 0) {
			n += (size_t)snprintf(out + n, size - n, "%c[\"r\",%u,null]", before, ops[i].key);
		} else {
			n += (size_t)snprintf(out + n, size - n, "%c[\"append\",%u,%u]", before, ops[i].key, ops[i].element);
		}
		assert(n + 1 < size);
	}
	snprintf(out + n, size - n, "]");
}

/* For each operation, `values` has its key, the length of the list that it has read, and the list's elements. */
static bool read_lists(struct txn_shared *shared, const struct command *command, const struct program_answer *answer,
	const struct list **lists)
{
	const struct txn_op *ops = command->body;
	const int64_t *at = answer->values, *end = at + answer->n_values;
	for (uint32_t i = 0; i < command->n_body; i++) {
		if (at == end || at[0] != ops[i].key) {
			return false;
		}
		assert(at + 2 + at[1] <= end);
		const int64_t *after = at + 2 + at[1];
		for (at += 2; at < after; at++) {
			if (*at < 0 || *at > UINT32_MAX) {
				return false;
			}
			lists[i] = lists_append(&shared->lists, ops[i].key, lists[i], (uint32_t)*at);
		}
	}
	return at == end;
}

static bool understand(
	void *shared, const struct command *command, const struct program_answer *answer, uint64_t *result, char why[200])
{
	const struct list *lists[TXN_OPS_MAX] = {0};
	enum program_error error = program_error_of(answer);
	bool fits = error != PROGRAM_NO_ERROR ||
		(strcmp(answer->type, "txn_ok") == 0 && answer->has_values && read_lists(shared, command, answer, lists));
	if (!fits) {
		snprintf(why, 200, "no `txn_ok` with the request's operations and the lists that they have read");
		return false;
	}
	*result = error == PROGRAM_UNSURE ? RESULT_ERROR : txn_result_of(shared, command, lists, error == PROGRAM_REFUSES);
	return true;
}

const struct app_words txn_words = {.workload = "txn-list-append", .ask = ask, .understand_shared = understand};
