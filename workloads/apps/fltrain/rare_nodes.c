/* See rare_nodes.h. A gradient counts here if it has reached the defences, whatever they made of it. Rounds in a committee are left
 * out, and so are nodes that attack or crash, since the scenario itself asks for their absence. */
#include "rare_nodes.h"

#include "workloads/outside.h"

#include <stdio.h>

#define RARE_SHARE .25 /* of the rounds in which a node would have counted at the rate of the others */
#define EXPECTED_MIN 4 /* of these rounds; with fewer, chance alone leaves out many nodes */
#define NAMED_MAX 8

struct attendance {
	double n_expected, n_counted; /* rounds */
};

static bool is_rare(struct attendance own, struct attendance all)
{
	const double n_of_others = all.n_expected - own.n_expected;
	if (n_of_others == 0) {
		return false;
	}
	const double n_usual = own.n_expected * (all.n_counted - own.n_counted) / n_of_others;
	return n_usual >= EXPECTED_MIN && own.n_counted < RARE_SHARE * n_usual;
}

static struct attendance attendance_of(const struct fltrain_shared *shared, const struct version *last, uint32_t node)
{
	struct attendance own = {0};
	for (const struct version *version = last; version->number > 0; version = version->before) {
		own.n_expected += fltrain_expects(shared, version->before, node);
		own.n_counted += version->rows[node] != NULL;
	}
	assert(own.n_counted <= own.n_expected);
	return own;
}

/* Writes "node 2", "nodes 2, 3 and 5", or the first few with "and 12 more". */
static void name_nodes(const uint32_t *nodes, uint32_t n, char *out, size_t size)
{
	size_t length = (size_t)snprintf(out, size, "node%s %u", n > 1 ? "s" : "", nodes[0]);
	for (uint32_t i = 1; i < n && i < NAMED_MAX; i++) {
		length += (size_t)snprintf(out + length, size - length, "%s%u", i + 1 == n ? " and " : ", ", nodes[i]);
		assert(length < size);
	}
	if (n > NAMED_MAX) {
		snprintf(out + length, size - length, " and %u more", n - NAMED_MAX);
	}
}

void rare_nodes_remark(
	struct outside *outside, const struct fltrain_shared *shared, const struct version *last, bool was_impatient)
{
	if (fltrain_samples(shared)) {
		return;
	}
	struct arena scratch = {0};
	struct attendance *nodes = arena_array(&scratch, struct attendance, shared->n_validators), all = {0};
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		if (outside_honest(outside, i) && !outside_attacks(outside, i)) {
			nodes[i] = attendance_of(shared, last, i);
			all.n_expected += nodes[i].n_expected;
			all.n_counted += nodes[i].n_counted;
		}
	}
	uint32_t *rare = arena_array(&scratch, uint32_t, shared->n_validators), n_rare = 0;
	for (uint32_t i = 0; i < shared->n_validators; i++) {
		if (is_rare(nodes[i], all)) {
			rare[n_rare++] = i;
		}
	}
	if (n_rare > 0) {
		char names[128];
		name_nodes(rare, n_rare, names, sizeof(names));
		outside_add_note(outside, NOTE("rare-nodes", names, was_impatient ? "workload.patience" : "workload.quorum"));
	}
	arena_finish(&scratch);
}
