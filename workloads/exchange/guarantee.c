/* Checks the guarantee of the rule in the neighbourhood of each honest validator. An attacker counts as a liar also where it
 * tells the truth. See exchange.h. */
#include "exchange.h"

#include "base/facts.h"
#include "items/held.h"

#include <stdio.h>
#include <string.h>

#define SENTENCE_BYTES 120
#define TOO_FEW_HONEST \
	"some honest validators received too few honest values, so the falsified ones exceeded what their " \
	"aggregator tolerates. "

void guarantee_start(struct exchange *exchange)
{
	const struct plugin_value *rule = &exchange->rule;
	if (plugin_declares(rule, "has breakdown point 0")) {
		return; /* it promises nothing */
	}
	struct range_watch *of_decisions = exchange->outside->range;
	struct stakes stakes = exchange->user.stakes;
	stakes.n_validators = exchange->n_validators;
	exchange->range = range_watch_create(exchange->outside, rule, stakes, exchange->n_validators);
	exchange->outside->range = of_decisions;
}

/* Lists the validator and all its senders. The n counted values are in the same order. */
static uint32_t list_reports(
	const struct exchange *exchange, const struct exchange_round *round, uint32_t node, uint32_t n)
{
	const struct neighbourhood *around = &round->graph->of[node];
	const struct received *counted = exchange->received;
	for (uint32_t i = 0; i <= around->n_senders; i++) {
		const uint32_t sender = i == 0 ? node : around->senders[i - 1];
		const double *row = round->values[sender].row;
		struct range_report *report = &exchange->range->reports[i];
		*report = (struct range_report){.sender = sender, .lies = exchange->attacks[sender], .ends_at = RANGE_QUORUM};
		if (counted < exchange->received + n && counted->sender == sender) {
			report->ends_at = RANGE_AGGREGATOR;
			report->numbers = report->lies ? NULL : counted->row;
			report->score = counted++->weight;
		} else if (!exchange->port->nodes[sender].alive) {
			report->ends_at = RANGE_CRASHES;
		} else if (row != NULL && !all_finite(row, exchange->user.dims)) {
			report->ends_at = RANGE_GAPS;
		}
	}
	return around->n_senders + 1;
}

/* Keeps the neighbourhood that list_reports has just listed, if it is the first with this cause. */
static void keep_failure(struct exchange *exchange, enum range_part cause, uint32_t size)
{
	struct failed_guarantee *failed = &exchange->failed[cause];
	if (failed->n_peers == 0) {
		*failed = (struct failed_guarantee){.node = exchange->range->reports[0].sender, .n_peers = size - 1};
		for (uint32_t i = 1; i < size; i++) {
			failed->n_liars += exchange->range->reports[i].lies;
		}
	}
}

void guarantee_check(struct exchange *exchange, const struct exchange_series *series, uint32_t node, uint32_t n)
{
	struct range_watch *watch = exchange->range;
	const uint32_t size = list_reports(exchange, series->rounds[series->members[node].round], node, n);
	assert(!exchange->attacks[node]);
	watch->n_faulty = mixing_faulty(exchange, n, size);
	if (range_tolerates(watch, size, RANGE_QUORUM)) {
		if (watch->bound != NULL && (n > 2 * watch->n_faulty || !range_rule_reads_faulty(&exchange->rule))) {
			range_judge(watch, series->rows + (size_t)node * exchange->user.dims, exchange->user.dims, size);
		}
		for (enum range_part part = RANGE_VALIDATORS; watch->findings != 0 && part < RANGE_PARTS; part++) {
			if (range_has_found(watch, part)) {
				keep_failure(exchange, part, size);
			}
		}
		return;
	}
	enum range_part cause = RANGE_VALIDATORS;
	for (; cause < RANGE_QUORUM; cause++) {
		uint32_t n_left = 0;
		for (uint32_t i = 0; i < size; i++) {
			n_left += watch->reports[i].ends_at > cause;
		}
		watch->n_faulty = mixing_faulty(exchange, n_left, size);
		if (!range_tolerates(watch, size, cause)) {
			break;
		}
	}
	/* Under Dolev's rules, the own value replaces the missing ones. */
	if (cause == RANGE_VALIDATORS || !exchange->settings->is_dolev) {
		keep_failure(exchange, cause, size);
	}
}

static const char *too_many_liars(const struct exchange *exchange, char room[SENTENCE_BYTES])
{
	if (exchange->settings->is_dolev) {
		snprintf(room, SENTENCE_BYTES,
			"honest validators have more Byzantine peers than their aggregator tolerates (`faulty` = %u)",
			exchange->port->nodes[0].n_faulty);
		return room;
	}
	if (range_rule_reads_faulty(&exchange->rule)) {
		return "some honest validators have more Byzantine peers than their aggregator tolerates. Set `aggregator.faulty`, which by "
			   "default is a third of a validator's peers, rounded down";
	}
	return "some honest validators have more Byzantine peers than their aggregator tolerates";
}

void guarantee_remark(const struct exchange *exchange)
{
	if (exchange->range == NULL) {
		return;
	}
	char room[SENTENCE_BYTES];
	const char *const notes[RANGE_PARTS] = {
		[RANGE_VALIDATORS] = too_many_liars(exchange, room),
		[RANGE_GAPS] = TOO_FEW_HONEST "Gaps in the data are the cause",
		[RANGE_CRASHES] = TOO_FEW_HONEST "Crashes are the cause",
		[RANGE_QUORUM] = TOO_FEW_HONEST "Honest values were lost or late: see `protocol.wait` and `protocol.deadline`",
		[RANGE_SCORER] =
			"some validators left the range of the honest values that they combined. The weights of the links favour the attackers",
		[RANGE_AGGREGATOR] =
			"some validators left the range of the honest values that they combined, so the aggregator does not "
			"keep its guarantee: check its code, and the bound that it declares",
	};
	for (enum range_part part = RANGE_VALIDATORS; part < RANGE_PARTS; part++) {
		const struct failed_guarantee *failed = &exchange->failed[part];
		if (notes[part] != NULL && failed->n_peers > 0) {
			outside_add_note(exchange->outside,
				NOTE("mixed-outside-honest", notes[part], PHRASE("%u", failed->node),
					PHRASE("%u attacker%s", failed->n_liars, failed->n_liars == 1 ? "" : "s"),
					PHRASE("%u peer%s", failed->n_peers, failed->n_peers == 1 ? "" : "s")));
		}
	}
}
