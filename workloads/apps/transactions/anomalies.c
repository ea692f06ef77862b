#include "anomalies.h"
#include "cycles.h"

#include "base/format_into.h"
#include "base/memory.h"
#include "base/sort_order.h"

#include <stdio.h>
#include <stdlib.h>

#define NO_TXN UINT32_MAX

const char *const anomaly_names[ANOMALY_N] = {"garbage-read", "duplicate-elements", "incompatible-order", "internal",
	"G0", "G1a", "G1b", "G1c", "lost-update", "G-single", "G-nonadjacent", "write-skew", "G2-item"};

struct append {
	uint32_t key, element, txn, op;
	uint32_t position; /* in the longest list read, from 1; 0: not in it */
};

struct list_read {
	uint32_t key, txn, op;
	bool external; /* its transaction's first operation on the key */
	const struct list *list;
};

struct analysis {
	const struct txn *history;
	struct dependencies dependencies;
	anomaly_report *report;
	void *context;
	uint64_t n_found;
};

/* A key's appends, sorted by element, and its reads, the longest first. */
struct key_history {
	uint32_t key;
	struct append *appends;
	const struct list_read *reads;
	size_t n_appends, n_reads;
	uint32_t length;            /* of the longest */
	const struct list **prefix; /* of the longest, by length */
	uint32_t *writers;          /* of its elements, from 1; NO_TXN: unknown or failed */
	uint32_t failed;            /* position of the first element of a failed transaction; UINT32_MAX: none */
};

static int compare(uint64_t a, uint64_t b)
{
	return a < b ? -1 : a > b;
}

static int by_element(const void *left, const void *right)
{
	const struct append *a = left, *b = right;
	return compare((uint64_t)a->key << 32 | a->element, (uint64_t)b->key << 32 | b->element);
}

static int by_length(const void *left, const void *right)
{
	const struct list_read *a = left, *b = right;
	int order = compare(a->key, b->key);
	order = order != 0 ? order : compare(list_length(b->list), list_length(a->list));
	return order != 0 ? order : compare((uint64_t)a->txn << 32 | a->op, (uint64_t)b->txn << 32 | b->op);
}

__attribute__((format(printf, 5, 6))) static void report_anomaly(
	struct analysis *analysis, enum anomaly_kind kind, uint32_t a, uint32_t b, const char *format, ...)
{
	char what[200];
	FORMAT_INTO(what, sizeof(what), format);
	struct anomaly anomaly = {.kind = kind, .n = b == NO_TXN ? 1 : 2, .txns = {a, b}, .what = what};
	analysis->report(analysis->context, &anomaly);
	analysis->n_found++;
}

static uint32_t id_of(const struct analysis *analysis, uint32_t txn)
{
	return analysis->history[txn].id;
}

/* Does the transaction append to the key after its append of `element`? 0: at all? */
static bool appends_after(const struct txn *txn, uint32_t key, uint32_t element)
{
	bool past = element == 0;
	for (uint32_t i = 0; i < txn->n_ops; i++) {
		if (txn->ops[i].key == key && txn->ops[i].element != 0) {
			if (past) {
				return true;
			}
			past = txn->ops[i].element == element;
		}
	}
	return false;
}

/* A transaction must read what it read before, plus its own appends since. */
static void check_internal_consistency(struct analysis *analysis, uint32_t number)
{
	const struct txn *txn = &analysis->history[number];
	for (uint32_t i = 0; i < txn->n_ops; i++) {
		if (txn->ops[i].element != 0) {
			continue;
		}
		const struct list *list = txn->results[i];
		uint32_t before = i;
		bool good = true;
		while (good && before-- > 0 && (txn->ops[before].key != txn->ops[i].key || txn->ops[before].element != 0)) {
			if (txn->ops[before].key == txn->ops[i].key) {
				good = list != NULL && list->element == txn->ops[before].element;
				list = good ? list->before : NULL;
			}
		}
		if (!good || (before != UINT32_MAX && list != txn->results[before])) {
			report_anomaly(analysis, ANOMALY_INTERNAL, number, NO_TXN,
				"transaction %u reads key %u without the effect of its own earlier operations", txn->id,
				txn->ops[i].key);
			return;
		}
	}
}

static struct append *append_of(const struct key_history *key, uint32_t element)
{
	struct append wanted = {.key = key->key, .element = element};
	return key->n_appends == 0 ? NULL : bsearch(&wanted, key->appends, key->n_appends, sizeof(wanted), by_element);
}

/* Finds the appends that the longest list read consists of. */
static void match_appends(struct analysis *analysis, struct key_history *key)
{
	bool garbage = false, twice = false;
	for (const struct list *list = key->reads[0].list; list != NULL; list = list->before) {
		struct append *append = append_of(key, list->element);
		bool failed = append != NULL && analysis->history[append->txn].status == TXN_FAILED;
		key->prefix[list->length] = list;
		key->writers[list->length] = append == NULL || failed ? NO_TXN : append->txn;
		key->failed = failed ? list->length : key->failed;
		if (append == NULL && !garbage) {
			garbage = true;
			report_anomaly(analysis, ANOMALY_GARBAGE_READ, key->reads[0].txn, NO_TXN,
				"transaction %u has read element %u in key %u, but no transaction has appended it",
				id_of(analysis, key->reads[0].txn), list->element, key->key);
		} else if (append != NULL && append->position != 0 && !twice) {
			twice = true;
			report_anomaly(analysis, ANOMALY_DUPLICATE_ELEMENT, key->reads[0].txn, append->txn,
				"transaction %u has read element %u twice in key %u, but transaction %u appended it once",
				id_of(analysis, key->reads[0].txn), list->element, key->key, id_of(analysis, append->txn));
		}
		if (append != NULL) { /* a duplicate counts at its first position */
			key->writers[append->position] = NO_TXN;
			append->position = list->length;
		}
	}
}

/* Does the read contain an element that the same transaction appended later? */
static bool reads_own_future(
	const struct analysis *analysis, const struct key_history *key, const struct list_read *list_read)
{
	const struct txn *txn = &analysis->history[list_read->txn];
	for (uint32_t i = list_read->op + 1; i < txn->n_ops; i++) {
		const struct txn_op *op = &txn->ops[i];
		uint32_t position = op->key == key->key && op->element != 0 ? append_of(key, op->element)->position : 0;
		if (position != 0 && position <= list_length(list_read->list)) {
			return true;
		}
	}
	return false;
}

/* Reports anomalies in a single read, at most one of each kind a key. */
#define READ_ANOMALIES 4

static bool check_read(struct analysis *analysis, const struct key_history *key, const struct list_read *list_read,
	bool reported[READ_ANOMALIES])
{
	uint32_t length = list_length(list_read->list), who = id_of(analysis, list_read->txn);
	if (list_read->list != key->prefix[length]) {
		if (!reported[0]) {
			report_anomaly(analysis, ANOMALY_INCOMPATIBLE_ORDER, list_read->txn, key->reads[0].txn,
				"transactions %u and %u have read the elements of key %u in different orders", who,
				id_of(analysis, key->reads[0].txn), key->key);
		}
		reported[0] = true;
		return false;
	}
	if (length >= key->failed && !reported[1]) {
		uint32_t element = key->prefix[key->failed]->element;
		uint32_t writer = append_of(key, element)->txn;
		report_anomaly(analysis, ANOMALY_G1A, list_read->txn, writer,
			"transaction %u has read element %u in key %u, appended by transaction %u, which failed", who, element,
			key->key, id_of(analysis, writer));
		reported[1] = true;
	}
	uint32_t writer = length == 0 ? NO_TXN : key->writers[length];
	if (writer != NO_TXN && writer != list_read->txn && !reported[2] &&
		appends_after(&analysis->history[writer], key->key, list_read->list->element)) {
		report_anomaly(analysis, ANOMALY_G1B, list_read->txn, writer,
			"transaction %u has read key %u between two appends of transaction %u", who, key->key,
			id_of(analysis, writer));
		reported[2] = true;
	}
	if (!reported[3] && reads_own_future(analysis, key, list_read)) {
		report_anomaly(analysis, ANOMALY_INTERNAL, list_read->txn, NO_TXN,
			"transaction %u has read an element in key %u that it appended only later", who, key->key);
		reported[3] = true;
	}
	return true;
}

static void add_dependency(
	struct analysis *analysis, uint32_t from, uint32_t to, enum dependency_kind kind, uint32_t key, uint32_t element)
{
	if (from != NO_TXN && to != NO_TXN && from != to) {
		dependencies_add(&analysis->dependencies, from, to, kind, key, element);
	}
}

/* Dependencies on committed appends that no read has seen yet: they follow the longest list. */
static void add_unread_appends(
	struct analysis *analysis, const struct key_history *key, uint32_t from, enum dependency_kind kind)
{
	for (size_t i = 0; i < key->n_appends; i++) {
		const struct append *append = &key->appends[i];
		if (append->position == 0 && analysis->history[append->txn].status == TXN_OK) {
			add_dependency(analysis, from, append->txn, kind, key->key, append->element);
		}
	}
}

/* Lost updates: two transactions that read the same list and appended to it. Reads of equal lists are adjacent. */
static void find_lost_updates(struct analysis *analysis, const struct key_history *key)
{
	const struct list_read *first = NULL;
	for (size_t i = 0; i < key->n_reads; i++) {
		const struct list_read *list_read = &key->reads[i];
		if (!list_read->external || !appends_after(&analysis->history[list_read->txn], key->key, 0)) {
			continue;
		}
		if (first != NULL && first->list == list_read->list) {
			report_anomaly(analysis, ANOMALY_LOST_UPDATE, first->txn, list_read->txn,
				"transactions %u and %u have both read key %u with %u elements, and then both appended to it",
				id_of(analysis, first->txn), id_of(analysis, list_read->txn), key->key, list_length(list_read->list));
		} else {
			first = list_read;
		}
	}
}

static void check_key(struct analysis *analysis, struct key_history *key)
{
	key->length = key->n_reads == 0 ? 0 : list_length(key->reads[0].list);
	key->failed = UINT32_MAX;
	key->prefix = memory_zeroed(key->length + (size_t)1, sizeof(*key->prefix));
	key->writers = memory_zeroed(key->length + (size_t)1, sizeof(*key->writers));
	key->writers[0] = NO_TXN; /* also for appends that were never read */
	if (key->n_reads > 0) {
		match_appends(analysis, key);
	}
	for (uint32_t i = 1; i < key->length; i++) {
		uint32_t writer = key->writers[i];
		if (writer != NO_TXN && writer == key->writers[i + 1] &&
			append_of(key, key->prefix[i]->element)->op > append_of(key, key->prefix[i + 1]->element)->op) {
			report_anomaly(analysis, ANOMALY_INTERNAL, writer, NO_TXN,
				"the elements that transaction %u appended to key %u are there in another order",
				id_of(analysis, writer), key->key);
		}
		add_dependency(
			analysis, key->writers[i], key->writers[i + 1], DEPENDS_WW, key->key, key->prefix[i + 1]->element);
	}
	add_unread_appends(analysis, key, key->writers[key->length], DEPENDS_WW);
	bool reported[READ_ANOMALIES] = {false, false, false, false};
	for (size_t i = 0; i < key->n_reads; i++) {
		const struct list_read *list_read = &key->reads[i];
		uint32_t length = list_length(list_read->list);
		if (!check_read(analysis, key, list_read, reported) || !list_read->external) {
			continue;
		}
		if (length > 0) {
			add_dependency(
				analysis, key->writers[length], list_read->txn, DEPENDS_WR, key->key, list_read->list->element);
		}
		if (length < key->length) {
			uint32_t next = key->writers[length + 1], element = key->prefix[length + 1]->element;
			add_dependency(analysis, list_read->txn, next, DEPENDS_RW, key->key, element);
		} else {
			add_unread_appends(analysis, key, list_read->txn, DEPENDS_RW);
		}
	}
	find_lost_updates(analysis, key);
	free(key->prefix);
	free(key->writers);
}

struct event {
	uint32_t clock, txn;
	bool answered;
};

static int by_moment(const void *left, const void *right)
{
	return compare(((const struct event *)left)->clock, ((const struct event *)right)->clock);
}

/* Real-time order: a transaction precedes those invoked after its answer. Nodes for points in time keep this at two
 * edges a transaction. */
static void add_realtime_order(struct analysis *analysis, size_t n)
{
	struct event *events = memory_zeroed(2 * n, sizeof(*events));
	size_t n_events = 0;
	for (uint32_t i = 0; i < n; i++) {
		const struct txn *txn = &analysis->history[i];
		if (txn->status != TXN_FAILED) {
			events[n_events++] = (struct event){txn->invoked, i, false};
		}
		if (txn->status == TXN_OK) {
			events[n_events++] = (struct event){txn->answered, i, true};
		}
	}
	sort_stable(events, n_events, sizeof(*events), by_moment);
	struct dependencies *dependencies = &analysis->dependencies;
	uint32_t latest = NO_TXN;
	for (size_t i = 0; i < n_events; i++) {
		if (!events[i].answered) {
			add_dependency(analysis, latest, events[i].txn, DEPENDS_TIME, 0, 0);
			continue;
		}
		if (i == 0 || !events[i - 1].answered) {
			uint32_t clock = dependencies->n_nodes++;
			add_dependency(analysis, latest, clock, DEPENDS_TIME, 0, 0);
			latest = clock;
		}
		add_dependency(analysis, events[i].txn, latest, DEPENDS_TIME, 0, 0);
	}
	free(events);
}

static bool is_external(const struct txn *txn, uint32_t op)
{
	for (uint32_t i = 0; i < op; i++) {
		if (txn->ops[i].key == txn->ops[op].key) {
			return false;
		}
	}
	return true;
}

uint64_t anomalies_find(const struct txn *history, size_t n, anomaly_report *report, void *context)
{
	struct analysis analysis = {.history = history,
		.report = report,
		.context = context,
		.dependencies = {.n_txns = (uint32_t)n, .n_nodes = (uint32_t)n}};
	size_t n_appends = 0, n_reads = 0, capacity_appends = 0, capacity_reads = 0;
	struct append *appends = memory_grow(NULL, sizeof(*appends), 1, &capacity_appends);
	struct list_read *reads = memory_grow(NULL, sizeof(*reads), 1, &capacity_reads);
	for (uint32_t i = 0; i < n; i++) {
		const struct txn *txn = &history[i];
		for (uint32_t k = 0; k < txn->n_ops; k++) {
			const struct txn_op *op = &txn->ops[k];
			if (op->element != 0) {
				appends = memory_grow(appends, sizeof(*appends), n_appends + 1, &capacity_appends);
				appends[n_appends++] = (struct append){op->key, op->element, i, k, 0};
			} else if (txn->status == TXN_OK) {
				reads = memory_grow(reads, sizeof(*reads), n_reads + 1, &capacity_reads);
				reads[n_reads++] = (struct list_read){op->key, i, k, is_external(txn, k), txn->results[k]};
			}
		}
		if (txn->status == TXN_OK) {
			check_internal_consistency(&analysis, i);
		}
	}
	sort_stable(appends, n_appends, sizeof(*appends), by_element);
	sort_stable(reads, n_reads, sizeof(*reads), by_length);
	for (size_t a = 0, r = 0; a < n_appends || r < n_reads;) {
		bool unread = r == n_reads || (a < n_appends && appends[a].key < reads[r].key);
		uint32_t key = unread ? appends[a].key : reads[r].key;
		struct key_history history_of_key = {.key = key, .appends = appends + a, .reads = reads + r};
		while (a < n_appends && appends[a].key == key) {
			a++;
			history_of_key.n_appends++;
		}
		while (r < n_reads && reads[r].key == key) {
			r++;
			history_of_key.n_reads++;
		}
		check_key(&analysis, &history_of_key);
	}
	add_realtime_order(&analysis, n);
	analysis.n_found += cycles_find(&analysis.dependencies, history, report, context);
	dependencies_finish(&analysis.dependencies);
	free(appends);
	free(reads);
	return analysis.n_found;
}
