/* The time of each message on the network, and the speed of network cards. */
#include "calibration.h"

#include "base/golden_section.h"
#include "base/memory.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define CARD_CLEAR 12 /* required gain in log-likelihood, so that chance hardly ever produces a card */

static struct transit *transit_of(
	const struct message_log *log, struct transit *transits, const struct logged_message *message)
{
	return &transits[message - log->messages];
}

static double receive_ns(const struct work *work, const struct logged_message *message)
{
	return work->receive_ns[message->kind] + work->byte.found.mean * message->size_bytes;
}

/* As in sim/engine/send.c and sim/engine/arrive.c: the processor handles messages in order of arrival, and sends all messages of a
 * handler before the next one. */
static size_t replay(
	const struct message_log *log, const struct timeline *node, const struct work *work, struct transit *transits)
{
	double free_at = -INFINITY, margin = 3 * work->spread_ns + 2;
	double much = margin + .1 * (work->receive.mean + work->sign.mean);
	size_t s = 0, n_early = 0;
	for (size_t i = 0; i <= node->n_handled; i++) {
		double handled = i < node->n_handled ? node->handled[i]->received_ns : INFINITY;
		double start = i < node->n_handled ? handled - receive_ns(work, node->handled[i]) : handled;
		double busy_until = free_at;
		for (size_t first = s; s < node->n_sent && node->sent[s]->sent_ns < handled; s++) {
			const struct logged_message *sent = node->sent[s], *before = s == first ? NULL : node->sent[s - 1];
			bool in_service = sent->sent_ns > start;
			free_at = fmax(free_at, in_service ? handled : sent->sent_ns);
			if (before == NULL || before->sent_ns != sent->sent_ns || before->number != sent->number ||
				before->kind != sent->kind) {
				free_at += work->sign.mean;
			}
			free_at += work->send.mean;
			transit_of(log, transits, sent)->departs_ns = free_at;
			busy_until = in_service ? busy_until : free_at;
		}
		if (i < node->n_handled) {
			struct transit *transit = transit_of(log, transits, node->handled[i]);
			transit->start_ns = start;
			transit->waited = start <= busy_until + margin;
			n_early += start < busy_until - much;
			free_at = fmax(free_at, handled);
		}
	}
	return n_early;
}

size_t transits_find(
	const struct message_log *log, const struct timeline *nodes, const struct work *work, struct transit *transits)
{
	size_t n_early = 0;
	for (uint32_t i = 0; i < log->n_validators; i++) {
		n_early += replay(log, &nodes[i], work, transits);
	}
	for (uint32_t i = log->n_validators; i < log->n_nodes; i++) {
		for (size_t k = 0; k < nodes[i].n_sent; k++) {
			transit_of(log, transits, nodes[i].sent[k])->departs_ns = nodes[i].sent[k]->sent_ns;
		}
		for (size_t k = 0; k < nodes[i].n_handled; k++) {
			transit_of(log, transits, nodes[i].handled[k])->start_ns = nodes[i].handled[k]->received_ns;
		}
	}
	return n_early;
}

/* The time that the receiver's card adds to the k-th message of a node if no others wait in it (sim/engine/card.c). The
 * card works while a validator transmits, and adds only the time that it needs for other messages meanwhile. */
static double card_adds_ns(const struct message_log *log, const struct timeline *node, const struct transit *transits,
	size_t k, double ns_per_byte)
{
	double takes = ns_per_byte * node->handled[k]->size_bytes, others = 0;
	if (node->handled[k]->from >= log->n_validators) {
		return takes;
	}
	double begins = transits[node->handled[k] - log->messages].start_ns - takes;
	while (k-- > 0 && others < takes) {
		double inside = transits[node->handled[k] - log->messages].start_ns - (begins - others);
		if (inside <= 0) {
			break;
		}
		others += fmin(inside, ns_per_byte * node->handled[k]->size_bytes);
	}
	return fmin(others, takes);
}

/* The least time between the messages k - 1 and k at the end of a card. A small one can overtake a large one. */
static double card_least_gap_ns(
	const struct message_log *log, const struct timeline *node, size_t k, double ns_per_byte)
{
	const struct logged_message *message = node->handled[k], *before = node->handled[k - 1];
	bool at_once = message->from >= log->n_validators;
	return ns_per_byte * (at_once ? message->size_bytes : fmin(message->size_bytes, before->size_bytes));
}

size_t transits_delays(const struct message_log *log, const struct timeline *nodes, const struct transit *transits,
	double ns_per_byte, struct delay *delays)
{
	double *leaves = memory_zeroed(log->n, sizeof(*leaves));
	size_t n = 0;
	for (uint32_t i = 0; i < log->n_nodes; i++) {
		double free_at = -INFINITY, ns_each = i < log->n_validators ? ns_per_byte : 0;
		for (size_t k = 0; k < nodes[i].n_sent; k++) {
			size_t at = (size_t)(nodes[i].sent[k] - log->messages);
			double departs = transits[at].departs_ns;
			free_at = fmax(free_at, departs) + ns_each * nodes[i].sent[k]->size_bytes;
			leaves[at] = ns_each > 0 ? free_at : departs;
		}
	}
	for (uint32_t i = 0; i < log->n_nodes; i++) {
		double earliest = -INFINITY, taken = -INFINITY, ns_each = i < log->n_validators ? ns_per_byte : 0;
		for (size_t k = 0; k < nodes[i].n_handled; k++) {
			const struct logged_message *message = nodes[i].handled[k];
			size_t at = (size_t)(message - log->messages);
			/* Its last packet came to the card then, unless it had to wait there or for the processor: then between the
			 * one before it and this. */
			double comes = transits[at].start_ns - card_adds_ns(log, &nodes[i], transits, k, ns_each);
			bool waited = transits[at].waited ||
				(k > 0 && transits[at].start_ns - taken < card_least_gap_ns(log, &nodes[i], k, ns_each));
			earliest = waited && k > 0 ? fmin(earliest, comes) : comes;
			taken = transits[at].start_ns;
			delays[n++] = (struct delay){earliest - leaves[at], comes - leaves[at],
				place_of(log, message->from) * log->n_validators + place_of(log, i), message, leaves[at],
				waited && k > 0};
		}
	}
	free(leaves);
	return n;
}

bool card_is_possible(const struct message_log *log, const struct timeline *nodes, const struct transit *transits,
	double ns_per_byte, const struct delay *delays, size_t n)
{
	size_t n_backwards = 0, n_behind = 0, n_sooner = 0;
	for (size_t i = 0; i < n; i++) {
		n_backwards += delays[i].high < 0;
	}
	for (uint32_t i = 0; i < log->n_validators; i++) {
		for (size_t k = 1; k < nodes[i].n_handled; k++) {
			const struct transit *before = &transits[nodes[i].handled[k - 1] - log->messages];
			const struct transit *transit = &transits[nodes[i].handled[k] - log->messages];
			double after = transit->start_ns - before->start_ns,
				   takes = card_least_gap_ns(log, &nodes[i], k, ns_per_byte);
			if (!before->waited && !transit->waited && after < takes) {
				n_behind++;
				n_sooner += after < takes / 2;
			}
		}
	}
	return n_backwards <= n / 100 && n_sooner <= n_behind / 10;
}

void transits_split_costs(
	const struct message_log *log, const struct timeline *nodes, struct work *work, struct transit *transits)
{
	enum { PARTS = 20 };
	struct delay *delays = memory_zeroed(log->n, sizeof(*delays));
	double sum = work->sign.mean, least = INFINITY, best = 0;
	for (int i = 0; i <= PARTS && work->copies_each > 0; i++) {
		double median, send = sum / work->copies_each * i / PARTS;
		size_t n_known;
		work->send.mean = send;
		work->sign.mean = sum - send * work->copies_each;
		transits_find(log, nodes, work, transits);
		size_t n = transits_delays(log, nodes, transits, 0, delays);
		double spread = spread_by_pair(delays, n, &median, 1, &n_known);
		if (spread < least) {
			least = spread;
			best = send;
		}
	}
	if (work->copies_each > 0) {
		size_t n = work->sign.n;
		work->send = (struct interval){n, best, 0, work->sign.high / work->copies_each};
		double left = sum - best * work->copies_each;
		work->sign = (struct interval){n, left < .5 ? 0 : left, 0, work->sign.high};
	}
	free(delays);
}

/* The likelihood of the log for this speed of cards, from the variance of delays without waiting. It is smallest if sizes no
 * longer explain any of it. */
struct likelihood {
	const struct message_log *log;
	const struct timeline *nodes;
	const struct transit *transits;
	struct delay *delays;
	double *means;
	size_t n_known; /* for cards without any cost */
};

static double likelihood_at(const struct likelihood *it, double ns_per_byte)
{
	size_t n_pairs = (size_t)it->log->n_validators * it->log->n_validators, n_known;
	size_t n = transits_delays(it->log, it->nodes, it->transits, ns_per_byte, it->delays);
	double sd = spread_by_pair(it->delays, n, it->means, n_pairs, &n_known);
	bool could = ns_per_byte <= 0 || card_is_possible(it->log, it->nodes, it->transits, ns_per_byte, it->delays, n);
	return !could || 2 * n_known < it->n_known ? -INFINITY : -(double)it->n_known * log(sd);
}

/* The most likely value in [low, high], by golden sections. */
static double most_likely(const struct likelihood *it, double low, double high)
{
	struct golden_search search = golden_start(low, high);
	search.value = likelihood_at(it, search.best);
	/* Towards 0, the relative width never gets small, and the search ends at the last representable step. */
	while (search.high - search.low > 1e-5 * search.high && golden_next(&search) != search.best) {
		golden_narrow(&search, likelihood_at(it, golden_next(&search)));
	}
	return (search.low + search.high) / 2;
}

/* The limit between a value that is likely enough and one that is not. */
static double bound(const struct likelihood *it, double enough, double in, double out)
{
	for (int i = 0; i < 12; i++) {
		double middle = (in + out) / 2;
		*(likelihood_at(it, middle) >= enough ? &in : &out) = middle;
	}
	return (in + out) / 2;
}

/* Excludes messages that may have waited at the card, whatever their size. Otherwise large messages would only count if
 * they arrive late. */
static void leave_out_queued(
	const struct message_log *log, const struct timeline *nodes, struct transit *transits, double ns)
{
	for (uint32_t i = 0; i < log->n_validators; i++) {
		for (size_t k = 1; k < nodes[i].n_handled; k++) {
			struct transit *transit = transit_of(log, transits, nodes[i].handled[k]);
			transit->waited |= transit->start_ns - transit_of(log, transits, nodes[i].handled[k - 1])->start_ns < ns;
		}
	}
}

double card_maximum(const struct message_log *log)
{
	double most = INFINITY;
	for (size_t i = 0; i < log->n; i++) {
		const struct logged_message *message = &log->messages[i];
		double taken = message->received_ns - message->sent_ns;
		if (taken >= 0 && message->size_bytes > 0) {
			most = fmin(most, taken / message->size_bytes);
		}
	}
	return isfinite(most) ? most : 0;
}

static struct interval card_search(
	const struct message_log *log, const struct timeline *nodes, const struct transit *transits)
{
	enum { STEPS = 20 };
	size_t n_pairs = (size_t)log->n_validators * log->n_validators;
	struct likelihood it = {
		log, nodes, transits, memory_zeroed(log->n, sizeof(*it.delays)), memory_zeroed(n_pairs, sizeof(*it.means)), 0};
	size_t n = transits_delays(log, nodes, transits, 0, it.delays);
	spread_by_pair(it.delays, n, it.means, n_pairs, &it.n_known);
	double most = card_maximum(log), steps[STEPS + 2] = {0}, best = likelihood_at(&it, 0), at_none = best;
	size_t at = 0;
	for (size_t i = 1; i <= STEPS && most > 0; i++) {
		steps[i] = ldexp(most, (int)i - STEPS);
		double likely = likelihood_at(&it, steps[i]);
		if (likely > best) {
			best = likely;
			at = i;
		}
	}
	steps[STEPS + 1] = most;
	struct interval card = {log->n, 0, 0, 0};
	if (most > 0) {
		double found = most_likely(&it, at == 0 ? 0 : steps[at - 1], steps[at + 1]);
		/* Half of the .95-quantile of chi squared, increased because medians vary more than means. */
		double likely = likelihood_at(&it, found), enough = likely - 1.92 * M_PI / 2;
		card.mean = found;
		card.low = at_none > likely - CARD_CLEAR ? 0 : bound(&it, enough, found, 0);
		card.high = bound(&it, enough, found, fmin(most, 2 * found));
	}
	free(it.means);
	free(it.delays);
	return card;
}

struct interval card_estimate(
	const struct message_log *log, const struct timeline *nodes, const struct transit *transits)
{
	struct interval card = card_search(log, nodes, transits);
	double largest = 0;
	for (size_t i = 0; i < log->n; i++) {
		largest = fmax(largest, log->messages[i].size_bytes);
	}
	if (card.low > 0) {
		struct transit *apart = memory_zeroed(log->n, sizeof(*apart));
		memcpy(apart, transits, log->n * sizeof(*apart));
		leave_out_queued(log, nodes, apart, 1.2 * largest * card.mean);
		card = card_search(log, nodes, apart);
		free(apart);
	}
	return card;
}
