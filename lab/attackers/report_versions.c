/* See report_versions.h.
 *
 * An attacker may send its true prediction to some receivers, and this prediction may come first in the log. Metrics
 * of attack detection then treat it as honest. Metrics that compare the decision with the honest predictions do not
 * include it among them.
 *
 * `adaptive` optimises against each group of receivers separately, and does not anticipate the order in the log.
 * Each conflicting gradient has to be uploaded separately.
 *
 * If validators commit to their predictions before revealing them, only the prediction that matches the attacker's
 * first commitment in the log is accepted. The others are refused without a penalty. */
#include "report_versions.h"

#include "attackers.h"
#include "clients/clients.h"
#include "clients/item_arrivals.h"
#include "replicas/replicas.h"
#include "clients/transaction_store.h"

#include "workloads/adversary.h"
#include "workloads/outside.h"

#include <string.h>

/* The transactions of one command, which have consecutive numbers. */
struct family {
	transaction_id first;
	uint32_t n;
	transaction_id by_audience[]; /* TRANSACTION_NONE: the audience gets nothing */
};

struct report_versions {
	uint32_t n_audiences;
	const uint32_t *audience_of;    /* by validator */
	const struct family **families; /* by transaction; NULL: it is the only version */
	size_t n_families, families_capacity;
	struct random_stream stream;
	uint32_t *order; /* scratch: of the audiences */
	void *batch;     /* scratch: a struct batch */
	size_t batch_capacity;
};

void report_versions_start(struct lab *lab)
{
	const struct adversary *adversary = lab->environment->adversary;
	if (adversary == NULL || adversary->n_audiences < 2) {
		return;
	}
	struct report_versions *versions = arena_new(&lab->world.arena, struct report_versions);
	versions->n_audiences = adversary->n_audiences;
	versions->audience_of = adversary->audience_of;
	versions->order = arena_array(&lab->world.arena, uint32_t, adversary->n_audiences);
	world_key(&lab->world, &versions->stream.key, RANDOM_ADVERSARY, 2);
	lab->attacks.versions = versions;
}

uint32_t report_audience(const struct lab *lab, uint32_t validator)
{
	assert(validator < lab->world.n_validators);
	return lab->attacks.versions->audience_of[validator];
}

static const struct family *family_of(const struct lab *lab, transaction_id transaction)
{
	const struct report_versions *versions = lab->attacks.versions;
	return transaction < versions->n_families ? versions->families[transaction] : NULL;
}

bool report_has_versions(const struct lab *lab, transaction_id transaction)
{
	return family_of(lab, transaction) != NULL;
}

transaction_id report_version_for(const struct lab *lab, transaction_id transaction, uint32_t audience)
{
	const struct family *family = family_of(lab, transaction);
	assert(audience < lab->attacks.versions->n_audiences);
	if (family == NULL || family->by_audience[audience] == TRANSACTION_NONE) {
		return transaction;
	}
	return family->by_audience[audience];
}

bool report_is_for(const struct lab *lab, transaction_id transaction, uint32_t validator)
{
	const struct family *family = family_of(lab, transaction);
	return family == NULL || family->by_audience[report_audience(lab, validator)] == transaction;
}

/* Does each validator only ever execute its own version? */
static bool keeps_versions_apart(const struct lab *lab)
{
	return !lab->protocol->ordered && !lab->replicas->converges;
}

/* --- Submitting --- */

/* Makes a transaction of the audience's version. */
static transaction_id add_version(
	struct lab *lab, uint32_t item, const struct command *command, uint32_t audience, struct family *family)
{
	struct report_versions *versions = lab->attacks.versions;
	struct command version = command_for(command, audience);
	if (lab->attacks.alter_commands) {
		attackers_alter(lab, &version);
	}
	const transaction_id id = client_prepare(lab->environment, item, &version);
	assert(id == family->first + family->n);
	family->n++;
	versions->families = arena_grow(&lab->world.arena, versions->families, sizeof(struct family *),
		versions->n_families, (size_t)id + 1, &versions->families_capacity);
	while (versions->n_families < id) {
		versions->families[versions->n_families++] = NULL;
	}
	versions->families[versions->n_families++] = family;
	return id;
}

/* Makes a transaction of each different version, in random order. */
static const struct family *add_family(struct lab *lab, uint32_t item, const struct command *command)
{
	struct report_versions *versions = lab->attacks.versions;
	const struct command_version *all = command->body;
	const uint32_t n = versions->n_audiences;
	struct family *family = arena_alloc(&lab->world.arena, sizeof(*family) + n * sizeof(transaction_id));
	family->first = (transaction_id)lab->transactions->n;
	random_permutation(&versions->stream, versions->order, n);
	for (uint32_t k = 0; k < n; k++) {
		const uint32_t audience = versions->order[k];
		family->by_audience[audience] = TRANSACTION_NONE;
		if (all[audience].like == audience && !all[audience].is_withheld) {
			family->by_audience[audience] = add_version(lab, item, command, audience, family);
		}
	}
	for (uint32_t audience = 0; audience < n; audience++) {
		assert(all[audience].like <= audience);
		family->by_audience[audience] = family->by_audience[all[audience].like];
		tape_note(&lab->world, family->by_audience[audience]); /* a leader that equivocates exchanges them */
	}
	return family;
}

void report_versions_submit(struct lab *lab, uint32_t item, const struct command *command)
{
	assert(command->n_versions == lab->attacks.versions->n_audiences);
	const struct family *family = add_family(lab, item, command);
	if (family->n == 0) {
		return;
	}
	if (item != OUTSIDE_NO_ITEM) {
		item_of(lab, item)->has_versions = true;
	}
	if (keeps_versions_apart(lab)) {
		client_send(lab, report_version_for(lab, family->first, report_audience(lab, command->sender)));
		return;
	}
	for (uint32_t k = 0; k < family->n; k++) {
		client_send(lab, family->first + k);
	}
}

/* --- Protocols without an order --- */

/* Marks the versions that the validator does not execute, so that nobody waits for them. */
static void pass_over_others(struct node *node, uint64_t instance, const struct family *family, transaction_id own)
{
	struct lab *lab = lab_of(node);
	for (transaction_id id = family->first; id < family->first + family->n; id++) {
		if (id != own && !replica_has_executed(replica_of(lab, node->id), id)) {
			replica_mark_executed(lab, node, instance, id);
			transaction_of(lab, id)->answered |= transaction_of(lab, id)->command.sender == node->id;
		}
	}
}

static void apply_own_versions(
	struct node *node, uint64_t instance, uint64_t view, const struct batch *batch, bool reply)
{
	struct lab *lab = lab_of(node);
	struct report_versions *versions = lab->attacks.versions;
	const size_t size = sizeof(*batch) + batch->n * sizeof(transaction_id);
	versions->batch = arena_grow(&lab->world.arena, versions->batch, 1, 0, size, &versions->batch_capacity);
	struct batch *own = versions->batch;
	*own = (struct batch){.digest = batch->digest, .size_bytes = batch->size_bytes};
	for (uint32_t i = 0; i < batch->n; i++) {
		transaction_id id = batch->transactions[i];
		const struct family *family = family_of(lab, id);
		if (family != NULL) {
			id = family->by_audience[report_audience(lab, node->id)];
			pass_over_others(node, instance, family, id);
		}
		if (id != TRANSACTION_NONE) {
			own->transactions[own->n++] = id;
		}
	}
	replica_apply(node, instance, view, own, reply);
}

void report_versions_route(const struct lab *lab, struct host_ops *ops)
{
	if (lab->attacks.versions != NULL && keeps_versions_apart(lab)) {
		assert(ops->apply == replica_apply);
		assert(!lab->replicas->revocable); /* its log would keep the scratch batch */
		ops->apply = apply_own_versions;
	}
}

/* --- Leaders that equivocate --- */

static bool concerns_versions(const struct lab *lab, transaction_id transaction)
{
	if (transaction >= lab->transactions->n) {
		return false; /* a protocol in Lua can invent a number */
	}
	const uint32_t item = transaction_of(lab, transaction)->item;
	return report_has_versions(lab, transaction) || (item < lab->items->n && item_of(lab, item)->has_versions);
}

const struct batch *report_versions_exchange(struct node *node, const struct batch *batch, uint32_t one, uint32_t other)
{
	const struct lab *lab = lab_of(node);
	struct arena scratch = {0};
	transaction_id *ids = arena_array(&scratch, transaction_id, batch->n + 1);
	bool concerns = false, changes = false;
	for (uint32_t i = 0; i < batch->n; i++) {
		const transaction_id id = batch->transactions[i];
		const transaction_id of_one = report_version_for(lab, id, one), of_other = report_version_for(lab, id, other);
		ids[i] = id;
		if (id == of_one) {
			ids[i] = of_other;
		} else if (id == of_other) {
			ids[i] = of_one;
		}
		concerns = concerns || concerns_versions(lab, id);
		changes = changes || ids[i] != id;
	}
	const struct batch *exchanged = changes ? node_batch(node, ids, batch->n) : batch;
	arena_finish(&scratch);
	return concerns ? exchanged : NULL;
}
