#include "linearizable.h"

#include "base/memory.h"
#include "base/sort_order.h"

#include <stdlib.h>

/* Summary of the operations on one value. */
struct cluster {
	const struct linear_operation *write; /* NULL: the initial value has no write */
	const struct linear_operation *first_end, *last_start;
	uint64_t end, start; /* the earliest end, the latest start */
};

struct checking {
	struct cluster *clusters; /* the clusters of one key */
	size_t n;
	bool found;
	struct linear_violation violation;
};

/* Sorts by key and value, with a value's write before its reads. */
static int by_cluster(const void *a, const void *b)
{
	const struct linear_operation *x = a, *y = b;
	int order = ORDER(x->key, y->key);
	order = order != 0 ? order : ORDER(x->value, y->value);
	order = order != 0 ? order : y->write - x->write;
	order = order != 0 ? order : ORDER(x->start, y->start);
	return order != 0 ? order : ORDER(x->id, y->id);
}

/* Sorts by the earliest end. */
static int by_end(const void *a, const void *b)
{
	const struct cluster *x = a, *y = b;
	int order = ORDER(x->end, y->end);
	return order != 0 ? order : ORDER(x->start, y->start);
}

static void found(struct checking *checking, enum linear_fault fault, const struct linear_operation *read,
	const struct linear_operation *other)
{
	if (!checking->found || read->start < checking->violation.read.start) {
		checking->violation.fault = fault;
		checking->violation.read = *read;
		checking->violation.other = other != NULL ? *other : *read;
	}
	checking->found = true;
}

/* Adds a cluster with the operations on one value. A write without an answer whose value was never read has no end, and
 * its zone conflicts with no other. */
static void add_cluster(struct checking *checking, const struct linear_operation *operations, size_t n)
{
	bool initial = operations->value == LINEAR_INITIAL;
	const struct linear_operation *write = operations->write ? operations : NULL;
	assert(!initial || write == NULL);
	assert(n < 2 || !operations[1].write); /* values are distinct */
	if (write == NULL && !initial) {
		found(checking, LINEAR_UNWRITTEN, operations, NULL);
		return;
	}
	struct cluster cluster = {write, operations, operations, operations->end, operations->start};
	if (initial) {
		cluster.end = 0; /* the initial value is written before all operations */
	}
	for (size_t i = 0; i < n; i++) {
		const struct linear_operation *operation = &operations[i];
		if (write != NULL && operation->end < write->start) {
			found(checking, LINEAR_EARLY, operation, write);
		}
		if (operation->end < cluster.end) {
			cluster.end = operation->end;
			cluster.first_end = operation;
		}
		if (operation->start > cluster.start) {
			cluster.start = operation->start;
			cluster.last_start = operation;
		}
	}
	checking->clusters[checking->n++] = cluster;
}

static bool written_before(const struct cluster *a, const struct cluster *b)
{
	return a->write == NULL || (b->write != NULL && a->write->end < b->write->start);
}

/* Checks two values. They conflict if each must come before the other. The violation is then a read of an overwritten
 * value: the one that was written first or, if the writes were concurrent, the one that was read last. */
static void check_pair(struct checking *checking, const struct cluster *a, const struct cluster *b)
{
	if (a->end < b->start && b->end < a->start) {
		bool a_is_stale = written_before(a, b) || (!written_before(b, a) && a->start > b->start);
		const struct cluster *stale = a_is_stale ? a : b;
		found(checking, LINEAR_STALE, stale->last_start, (a_is_stale ? b : a)->first_end);
	}
}

static void check_zones(struct checking *checking)
{
	sort_stable(checking->clusters, checking->n, sizeof(*checking->clusters), by_end);
	/* Clusters are sorted by their earliest ends. Each is compared only with `furthest`: of the clusters before it, the
	 * one with the greatest latest start. This finds a conflict if there is one. Let x and y conflict, x before y, and
	 * let z, also before y, have a greater latest start than x. If z does not conflict with y, then z's earliest end is
	 * not before y's latest start. Then z comes after x, and conflicts with x or with the cluster that was `furthest`
	 * when z was checked. */
	const struct cluster *furthest = NULL;
	for (size_t i = 0; i < checking->n; i++) {
		const struct cluster *cluster = &checking->clusters[i];
		if (furthest != NULL) {
			check_pair(checking, furthest, cluster);
		}
		if (furthest == NULL || cluster->start > furthest->start) {
			furthest = cluster;
		}
	}
}

size_t linear_check(struct linear_operation *operations, size_t n, linear_tell *tell, void *context)
{
	if (n == 0) {
		return 0;
	}
	sort_stable(operations, n, sizeof(*operations), by_cluster);
	struct checking checking = {.clusters = memory_zeroed(n, sizeof(struct cluster))};
	size_t n_keys = 0;
	for (size_t at = 0; at < n;) {
		uint64_t key = operations[at].key;
		checking.n = 0;
		checking.found = false;
		while (at < n && operations[at].key == key) {
			size_t first = at;
			while (at < n && operations[at].key == key && operations[at].value == operations[first].value) {
				at++;
			}
			add_cluster(&checking, &operations[first], at - first);
		}
		check_zones(&checking);
		if (checking.found) {
			n_keys++;
			tell(context, &checking.violation);
		}
	}
	free(checking.clusters);
	return n_keys;
}
