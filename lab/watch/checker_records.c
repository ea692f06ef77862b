/* The checkers' records of a run: its instances and the violated invariants. */
#include "proposals.h"
#include "watch.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "engine/ring.h"
#include "measure/measure.h"
#include "reachable_quorum.h"
#include "results/violation_place.h"

#include <stdlib.h>
#include <string.h>

void watch_start(struct lab *lab)
{
	static const struct batch nothing;
	lab->watch = memory_zeroed(1, sizeof(*lab->watch));
	lab->watch->discarded = (struct instance_record){
		.batch = &nothing, .proposed_at = SIM_NEVER, .proposer = NODE_NONE, .committed = true, .commit_counted = true};
	lab->watch->leader_failed_at = SIM_NEVER;
	if (quorums_are_weighted(lab)) {
		lab->watch->committed_by = memory_grow(
			NULL, set_words(lab) * sizeof(uint64_t), 1, &lab->watch->committed_by_capacity);
	}
	lab->watch->reported = arena_array(&lab->world.arena, struct reported, lab->world.n_validators);
	proposals_start(lab);
}

uint64_t watch_bytes(const struct lab *lab)
{
	const struct watch *watch = lab->watch;
	const struct positions *positions = &watch->positions;
	uint64_t capacity = watch->log_nodes_capacity;
	uint64_t log_nodes = capacity < watch->n_instances ? capacity : watch->n_instances;
	return (watch->n_instances - watch->first_instance) * sizeof(*watch->instances) +
		positions->capacity * (sizeof(*positions->transactions) + sizeof(*positions->diverged)) +
		watch->terms.capacity * sizeof(*watch->terms.latest) + log_nodes * sizeof(*watch->log_nodes) +
		watch->committed_by_capacity * set_words(lab) * sizeof(*watch->committed_by);
}

void watch_discard(struct lab *lab, uint64_t instance)
{
	struct watch *watch = lab->watch;
	uint64_t from = watch->first_instance;
	for (uint64_t i = from; watch->log_nodes != NULL && i < instance; i++) {
		struct log_node **at = &watch->log_nodes[i & (watch->log_nodes_capacity - 1)];
		while (*at != NULL) {
			struct log_node *gone = *at;
			*at = gone->next;
			gone->next = watch->log_nodes_free;
			watch->log_nodes_free = gone;
		}
	}
	ring_forget(watch->instances, sizeof(*watch->instances), from, instance, watch->instances_capacity, true);
	watch->first_instance = instance;
}

void watch_finish(struct lab *lab)
{
	struct watch *watch = lab->watch;
	ring_free(watch->instances, sizeof(*watch->instances), watch->instances_capacity);
	free(watch->positions.transactions);
	free(watch->positions.diverged);
	terms_finish(&watch->terms);
	ring_free(watch->log_nodes, sizeof(*watch->log_nodes), watch->log_nodes_capacity);
	free(watch->committed_by);
	free(watch->violations);
	free(watch);
}

struct instance_record *watch_instance_new(struct lab *lab, uint64_t instance)
{
	struct watch *watch = lab->watch;
	assert(instance < UINT32_MAX);
	watch->instances = ring_grow(
		watch->instances, sizeof(*watch->instances), watch->first_instance, instance + 1, &watch->instances_capacity);
	uint64_t first_new = watch->n_instances;
	watch->n_instances = instance + 1;
	for (uint64_t i = first_new; i <= instance; i++) {
		ring_make(watch->instances, sizeof(*watch->instances), i, watch->instances_capacity);
		*watch_instance(lab, i) = (struct instance_record){.proposed_at = SIM_NEVER, .proposer = NODE_NONE};
	}
	return watch_instance(lab, instance);
}

/* Adds the validators whose signed votes prove them guilty to `detail`. */
static const char *blame_signers(struct lab *lab, const char *detail)
{
	char text[DETAIL_BYTES];
	size_t length = (size_t)snprintf(text, sizeof(text), "%s", detail);
	uint32_t n = 0;
	bool any = false;
	for (uint32_t i = 0; i < lab->world.n_validators && length + 80 < sizeof(text); i++) {
		const struct reported *seen = &lab->watch->reported[i];
		any |= seen->signer != NULL;
		if (seen->slashable) {
			length += (size_t)snprintf(text + length, sizeof(text) - length, "%s %u",
				n++ == 0 ? "; contradictory votes were signed by" : ",", i);
		}
	}
	if (!any) {
		return detail;
	}
	if (n == 0) {
		snprintf(text + length, sizeof(text) - length, "; no validator has signed contradictory votes");
	}
	return arena_strdup(&lab->world.arena, text);
}

/* A number above 32 bits is a digest, of which traces show the first four digits. */
static void value_in_words(uint64_t value, char text[24])
{
	const bool is_digest = value > UINT32_MAX;
	snprintf(text, 24, is_digest ? "digest %04llx" : "%llu", (unsigned long long)(is_digest ? value >> 48 : value));
}

bool violation_in_words(const struct violation *violation, char *out, size_t size)
{
	char values[2][24];
	value_in_words(violation->value_a, values[0]);
	value_in_words(violation->value_b, values[1]);
	size_t n = 0;
	bool has_values = false;
	for (const char *rest = violation->detail; rest != NULL && *rest != '\0' && n + sizeof(*values) < size;) {
		if (strncmp(rest, "value_a", strlen("value_a")) == 0 || strncmp(rest, "value_b", strlen("value_b")) == 0) {
			n += (size_t)snprintf(out + n, size - n, "%s", values[rest[strlen("value_")] - 'a']);
			rest += strlen("value_a");
			has_values = true;
		} else {
			out[n++] = *rest++;
		}
	}
	out[n] = '\0';
	return has_values;
}

/* "agreement broken at 0.04 s at validators 1 and 2, instance 1". A violation without an instance has its detail
 * instead. */
static void describe_violation(const struct lab *lab, const struct violation *first, char *out, size_t size)
{
	uint32_t before = first->transaction ? lab->world.n_validators : 0;
	const char *c = first->transaction ? "c" : "";
	size_t n = (size_t)snprintf(out, size, "%s broken at %.9g s at %s%s %s%u", first->invariant,
		sim_time_to_s(first->at), first->transaction ? "client" : "validator",
		first->node_a != first->node_b ? "s" : "", c, first->node_a - before);
	if (first->node_a != first->node_b) {
		n += (size_t)snprintf(out + n, size - n, " and %s%u", c, first->node_b - before);
	}
	const char *place = first->transaction ? "transaction" : violation_place(first->invariant, "instance");
	if (first->transaction || (place != nullptr && first->instance > 0)) {
		snprintf(out + n, size - n, ", %s %llu", place, (unsigned long long)first->instance);
	} else {
		char detail[DETAIL_BYTES];
		violation_in_words(first, detail, sizeof(detail));
		snprintf(out + n, size - n, ": %.*s", (int)size, detail);
	}
}

/* Violations between clients are found at the end of a run, when the verdict follows at once. */
static void tell_listener(struct lab *lab, const struct violation *violation)
{
	const struct violation_listener *listener = lab->ending.listener;
	if (listener != NULL && !violation->liveness && !lab->world.stopped &&
		violation->node_a < lab->world.n_validators) {
		char reason[sizeof(lab->ending.verdict_reason)];
		describe_violation(lab, violation, reason, sizeof(reason));
		listener->tell(listener->context, lab->number.run, reason);
		lab->ending.listener = NULL;
	}
}

void watch_violated(struct lab *lab, const char *invariant, uint32_t a, uint32_t b, uint64_t instance, uint64_t value_a,
	uint64_t value_b, const char *detail)
{
	watch_check_violated(lab, invariant, "", a, b, instance, value_a, value_b, detail);
}

void watch_check_violated(struct lab *lab, const char *invariant, const char *check, uint32_t a, uint32_t b,
	uint64_t instance, uint64_t value_a, uint64_t value_b, const char *detail)
{
	/* A wrongly committed batch is also executed, but only reported once. */
	const uint64_t n_kept = lab->watch->n_violations < VIOLATIONS_MAX ? lab->watch->n_violations : VIOLATIONS_MAX;
	for (uint64_t i = n_kept; i-- > 0 && instance <= lab->watch->violations[i].highest_instance;) {
		const struct violation *told = &lab->watch->violations[i];
		if (told->instance == instance && told->node_b == b && told->value_a == value_a && told->value_b == value_b &&
			strcmp(told->invariant, invariant) == 0) {
			return;
		}
	}
	if (lab->watch->violations == NULL) {
		lab->watch->violations = memory_zeroed(VIOLATIONS_MAX, sizeof(*lab->watch->violations));
	}
	if (lab->watch->n_violations < VIOLATIONS_MAX) {
		const uint64_t highest = n_kept == 0 ? 0 : lab->watch->violations[n_kept - 1].highest_instance;
		detail = strcmp(invariant, "agreement") == 0 ? blame_signers(lab, detail) : detail;
		lab->watch->violations[lab->watch->n_violations] = (struct violation){invariant, lab->world.now, a, b, instance,
			value_a, value_b, detail, 0, strcmp(invariant, "liveness") == 0 || strcmp(invariant, "totality") == 0,
			false, instance > highest ? instance : highest, check};
		tell_listener(lab, &lab->watch->violations[lab->watch->n_violations]);
	}
	lab->watch->n_violations++;
}

static int by_time(const void *a, const void *b)
{
	const struct violation *x = a, *y = b;
	return x->at != y->at ? ORDER(x->at, y->at) : ORDER(x->order, y->order);
}

/* Sorts violations by time, since the final checks may find earlier ones. The verdict names the first safety
 * violation. */
void watch_conclude(struct lab *lab)
{
	size_t n = lab->watch->n_violations < VIOLATIONS_MAX ? lab->watch->n_violations : VIOLATIONS_MAX;
	for (size_t i = 0; i < n; i++) {
		lab->watch->violations[i].order = (uint32_t)i;
	}
	sort_stable(lab->watch->violations, n, sizeof(*lab->watch->violations), by_time);
	const struct violation *first = lab->watch->violations;
	while (first < lab->watch->violations + n && first->liveness) {
		first++;
	}
	if (first == lab->watch->violations + n) {
		return; /* slow, not unsafe: the verdict stays the same */
	}
	lab->ending.verdict = VERDICT_UNSAFE;
	snprintf(lab->ending.broken, sizeof(lab->ending.broken), "%s", first->invariant);
	describe_violation(lab, first, lab->ending.verdict_reason, sizeof(lab->ending.verdict_reason));
}

/* The transaction that wrote the value, as a decimal number; "" for the initial value. */
static void transaction_value(uint64_t value, char text[24])
{
	if (value == UINT64_MAX) { /* LINEAR_INITIAL - 1 */
		text[0] = '\0';
	} else {
		snprintf(text, 24, "%llu", (unsigned long long)value);
	}
}

void violations_table(struct lab *lab)
{
	for (uint64_t i = 0; i < lab->watch->n_violations && i < VIOLATIONS_MAX; i++) {
		const struct violation *violation = &lab->watch->violations[i];
		char nodes[32];
		char value_a[24];
		char value_b[24];
		if (violation->transaction) {
			uint32_t n = lab->world.n_validators;
			snprintf(nodes, sizeof(nodes), "c%u c%u", violation->node_a - n, violation->node_b - n);
			transaction_value(violation->value_a, value_a);
			transaction_value(violation->value_b, value_b);
		} else {
			snprintf(nodes, sizeof(nodes), "%u %u", violation->node_a, violation->node_b);
			snprintf(value_a, sizeof(value_a), "%016llx", (unsigned long long)violation->value_a);
			snprintf(value_b, sizeof(value_b), "%016llx", (unsigned long long)violation->value_b);
		}
		union cell cells[] = {{.integer = (int64_t)lab->number.run}, {.real = sim_time_to_s(violation->at)},
			{.string = violation->invariant}, {.string = nodes}, {.integer = (int64_t)violation->instance},
			{.string = value_a}, {.string = value_b}, {.string = violation->detail}, {.integer = (int64_t)lab->seed},
			{.string = violation->check}};
		measure_row(lab, TABLE_VIOLATIONS, cells);
	}
}
