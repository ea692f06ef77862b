#include "calibration.h"

#include "base/golden_section.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "results/output.h"
#include "statistics/estimates.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define OUTLIERS_MAX 5 /* kinds or pairs that are listed */

struct calibration {
	const struct message_log *log;
	struct timeline *nodes;
	struct work work;
	struct interval card; /* ns per byte */
	struct delay *delays; /* minus the smallest delay of the pair if pairs differ */
	size_t n, n_early;
	struct law_fit fits[LAW_N];
	enum law law;
	double *leasts; /* the smallest delay of each pair, ns; NaN: no message. NULL: all pairs are alike */
	double typical_ns;
};

/* Timelines. */

static int compare_sent(const void *a, const void *b)
{
	const struct logged_message *x = *(const struct logged_message *const *)a;
	const struct logged_message *y = *(const struct logged_message *const *)b;
	return x->from != y->from      ? ORDER(x->from, y->from)
		: x->sent_ns != y->sent_ns ? ORDER(x->sent_ns, y->sent_ns)
		: x->number != y->number   ? ORDER(x->number, y->number)
		: x->kind != y->kind       ? ORDER(x->kind, y->kind)
								   : ORDER(x->to, y->to);
}

static int compare_handled(const void *a, const void *b)
{
	const struct logged_message *x = *(const struct logged_message *const *)a;
	const struct logged_message *y = *(const struct logged_message *const *)b;
	return x->to != y->to                  ? ORDER(x->to, y->to)
		: x->received_ns != y->received_ns ? ORDER(x->received_ns, y->received_ns)
										   : ORDER(x, y);
}

/* Makes the timelines. The caller frees them and the pointers. */
static struct timeline *timelines_of(const struct message_log *log, const struct logged_message ***pointers)
{
	struct timeline *nodes = memory_zeroed(log->n_nodes, sizeof(*nodes));
	const struct logged_message **sent = memory_zeroed(2 * log->n + 1, sizeof(*sent)), **handled = sent + log->n;
	size_t n_handled = 0;
	for (size_t i = 0; i < log->n; i++) {
		sent[i] = &log->messages[i];
		nodes[log->messages[i].from].n_sent++;
		if (!isnan(log->messages[i].received_ns)) {
			handled[n_handled++] = &log->messages[i];
			nodes[log->messages[i].to].n_handled++;
		}
	}
	sort_stable(sent, log->n, sizeof(const struct logged_message *), compare_sent);
	sort_stable(handled, n_handled, sizeof(const struct logged_message *), compare_handled);
	*pointers = sent;
	for (uint32_t i = 0; i < log->n_nodes; i++) {
		nodes[i].sent = sent;
		nodes[i].handled = handled;
		sent += nodes[i].n_sent;
		handled += nodes[i].n_handled;
	}
	return nodes;
}

static size_t try_work(const struct calibration *it, bool with_bytes, struct work *work, struct transit *transits)
{
	work_estimate(it->log, it->nodes, with_bytes, work);
	transits_split_costs(it->log, it->nodes, work, transits);
	return transits_find(it->log, it->nodes, work, transits);
}

/* The signatures of a proposal's requests look like a cost of bytes. Other messages then contradict this cost. */
static void doubt_cost_of_bytes(struct calibration *it, struct transit *transits)
{
	struct work by_kind;
	if (2 * try_work(it, false, &by_kind, transits) < it->n_early) {
		free(it->work.receive_ns);
		it->work = by_kind;
	} else {
		free(by_kind.receive_ns);
	}
	it->n_early = transits_find(it->log, it->nodes, &it->work, transits);
}

/* Estimates the costs of processors. If more than one message in twenty contradicts the result, because a processor would
 * have handled it too early, the cost of sending is dropped, and then all costs. */
static void find_work(struct calibration *it, struct transit *transits)
{
	struct work *work = &it->work;
	it->n_early = try_work(it, true, work, transits);
	if (work->byte.found.n > 0 && it->n_early > it->n / 1000) {
		doubt_cost_of_bytes(it, transits);
	}
	if (it->n_early > it->n / 20) {
		work->send = work->sign = (struct interval){0};
		work->copies_each = 0;
		it->n_early = transits_find(it->log, it->nodes, work, transits);
	}
	if (it->n_early > it->n / 20) {
		memset(work->receive_ns, 0, it->log->n_kinds * sizeof(*work->receive_ns));
		*work = (struct work){.receive_ns = work->receive_ns, .byte.most = work->byte.most};
		it->n_early = transits_find(it->log, it->nodes, work, transits);
	}
}

/* If delays differ more between pairs than within them, subtracts the smallest delay of each pair. */
static void subtract_pair_delays(struct calibration *it)
{
	size_t n_pairs = (size_t)it->log->n_validators * it->log->n_validators;
	double *leasts = memory_zeroed(n_pairs, sizeof(*leasts));
	size_t n_known;
	double apart = spread_by_pair(it->delays, it->n, leasts, n_pairs, &n_known);
	double together = spread_by_pair(it->delays, it->n, &it->typical_ns, 1, &n_known);
	/* Pairs must explain more than half of the variance, and more than rounding errors. */
	if (apart * apart > together * together / 2 || together < 1e-3 * it->typical_ns) {
		free(leasts);
		return;
	}
	it->leasts = leasts;
	for (size_t k = 0; k < n_pairs; k++) {
		leasts[k] = NAN;
	}
	for (size_t i = 0; i < it->n; i++) {
		/* fmin ignores NaN. */
		leasts[it->delays[i].pair] = fmin(leasts[it->delays[i].pair], it->delays[i].high);
	}
	for (size_t i = 0; i < it->n; i++) {
		it->delays[i].low -= leasts[it->delays[i].pair];
		it->delays[i].high -= leasts[it->delays[i].pair];
		it->delays[i].left_ns += leasts[it->delays[i].pair];
	}
}

/* Fits the distributions for this speed of network cards. Returns the criterion of the best one. */
static double fit_at(struct calibration *it, const struct transit *transits, double ns_per_byte)
{
	free(it->leasts);
	it->leasts = NULL;
	transits_delays(it->log, it->nodes, transits, ns_per_byte, it->delays);
	bool could = ns_per_byte <= 0 || card_is_possible(it->log, it->nodes, transits, ns_per_byte, it->delays, it->n);
	subtract_pair_delays(it);
	for (size_t i = 0; i < it->n; i++) {
		it->delays[i].high = fmax(it->delays[i].high, 0);
		it->delays[i].low = fmin(fmax(it->delays[i].low, 0), it->delays[i].high);
	}
	it->law = laws_fit(it->delays, it->n, it->fits);
	for (enum law law = 0; law < LAW_N && !could; law++) {
		it->fits[law].aic = INFINITY;
	}
	return it->fits[it->law].aic;
}

/* Does this kind of message cost a processor more than others? */
static bool is_costly(const struct calibration *it, uint32_t kind)
{
	double more = it->work.receive_ns[kind] - it->work.receive.mean;
	return it->work.seen && more > .01 * it->work.receive.mean + 3 * it->work.spread_ns;
}

/* Finds the most likely speed of network cards for this distribution, with an interval by Fisher's information. */
static void refine_card(struct calibration *it, const struct transit *transits)
{
	enum { ROUNDS = 12 };
	const double beside = .05;
	enum law law = it->law;
	struct golden_search search = golden_start(.75 * it->card.mean, 1.35 * it->card.mean);
	fit_at(it, transits, search.best);
	search.value = -it->fits[law].aic;
	for (int round = 0; round < ROUNDS; round++) {
		fit_at(it, transits, golden_next(&search));
		golden_narrow(&search, -it->fits[law].aic);
	}
	double found = (search.low + search.high) / 2, least = (fit_at(it, transits, found), it->fits[law].aic), more = 0;
	for (int side = -1; side <= 1; side += 2) {
		fit_at(it, transits, found * (1 + side * beside));
		more += fmax(it->fits[law].aic - least, 0) / 2;
	}
	double reach = isfinite(more) && more > 0 ? beside * found * sqrt(3.84 / more) : it->card.high - it->card.mean;
	it->card = (struct interval){it->card.n, found, fmax(found - reach, 1e-6 * found), found + reach};
	fit_at(it, transits, found);
}

/* Divides the sum of `sign` and `send` again after the speed of cards is known, by maximum likelihood. */
static void split_send_cost(struct calibration *it, struct transit *transits)
{
	enum { PARTS = 20 };
	struct work *work = &it->work;
	double sum = work->sign.mean + work->send.mean * work->copies_each, least = INFINITY, best = work->send.mean;
	double card = it->card.low > 0 ? it->card.mean : 0;
	for (int i = 0; i <= PARTS + 1; i++) {
		work->send.mean = i > PARTS ? best : sum / work->copies_each * i / PARTS;
		work->sign.mean = fmax(sum - work->send.mean * work->copies_each, 0);
		it->n_early = transits_find(it->log, it->nodes, work, transits);
		double unlikely = fit_at(it, transits, card);
		if (unlikely < least) {
			least = unlikely;
			best = work->send.mean;
		}
	}
	work->sign.mean = work->sign.mean < .5 ? 0 : work->sign.mean;
}

/* Tries speeds of network cards that increase the likelihood, although the variance of delays does not show them. */
static void search_card(struct calibration *it, const struct transit *transits)
{
	enum { STEPS = 16, CLEAR = 24 };
	double most = card_maximum(it->log), least = fit_at(it, transits, 0) - CLEAR;
	bool constant = it->law == LAW_CONSTANT;
	for (int i = 0; i < STEPS && most > 0 && !constant; i++, most /= 1.5) {
		double unlikely = fit_at(it, transits, most);
		if (unlikely < least && it->law != LAW_CONSTANT) {
			least = unlikely;
			it->card = (struct interval){it->n, most, most, most};
		}
	}
}

static bool sizes_differ(const struct message_log *log)
{
	double least = INFINITY, most = 0;
	for (size_t i = 0; i < log->n; i++) {
		least = fmin(least, log->messages[i].size_bytes);
		most = fmax(most, log->messages[i].size_bytes);
	}
	return most > 1.1 * least;
}

/* Does the time that a card needs for large messages explain the high costs of some kinds? Successive messages leave a busy
 * card at this distance. */
static bool card_explains(const struct calibration *it, const double *own_ns)
{
	const struct message_log *log = it->log;
	double *sizes = memory_zeroed(2 * (size_t)log->n_kinds, sizeof(*sizes)), *counts = sizes + log->n_kinds;
	for (size_t i = 0; i < log->n; i++) {
		sizes[log->messages[i].kind] += log->messages[i].size_bytes;
		counts[log->messages[i].kind]++;
	}
	bool explains = true;
	for (uint32_t i = 0; i < log->n_kinds; i++) {
		double takes = it->card.mean * sizes[i] / fmax(counts[i], 1);
		explains = explains && (own_ns[i] == it->work.receive_ns[i] || fabs(takes - own_ns[i]) < .3 * own_ns[i]);
	}
	free(sizes);
	return explains;
}

/* Estimates the speed of network cards. Large messages may have waited for a card instead of a processor: the costs of all
 * kinds become equal if this makes the delays more likely. */
static void find_card(struct calibration *it, struct transit *transits)
{
	uint32_t n_kinds = it->log->n_kinds, n_costly = 0;
	for (uint32_t i = 0; i < n_kinds; i++) {
		n_costly += is_costly(it, i);
	}
	it->card = card_estimate(it->log, it->nodes, transits);
	if (n_costly > 0) {
		double unlikely = fit_at(it, transits, it->card.low > 0 ? it->card.mean : 0);
		double *own_ns = it->work.receive_ns, *alike_ns = memory_zeroed(n_kinds, sizeof(*alike_ns));
		struct interval card = it->card;
		for (uint32_t i = 0; i < n_kinds; i++) {
			alike_ns[i] = is_costly(it, i) ? it->work.receive.mean : own_ns[i];
		}
		it->work.receive_ns = alike_ns;
		it->n_early = transits_find(it->log, it->nodes, &it->work, transits);
		it->card = card_estimate(it->log, it->nodes, transits);
		bool better = it->card.low > 0 && card_explains(it, own_ns) && fit_at(it, transits, it->card.mean) < unlikely;
		if (!better) {
			it->work.receive_ns = own_ns;
			it->card = card;
			it->n_early = transits_find(it->log, it->nodes, &it->work, transits);
		}
		free(better ? own_ns : alike_ns);
	}
	if (it->card.low <= 0) {
		search_card(it, transits);
	}
	fit_at(it, transits, it->card.low > 0 ? it->card.mean : 0);
	if (it->card.low > 0 && it->law != LAW_CONSTANT) {
		refine_card(it, transits);
	}
	if (it->work.copies_each > 0 && it->law != LAW_CONSTANT) {
		split_send_cost(it, transits);
	}
}

/* Printing. */

struct text {
	char text[32];
};

static struct text time_text(double ns)
{
	static const char *const units[] = {"ns", "us", "ms", "s"};
	struct text text;
	int unit = 0;
	ns = fabs(ns) < .0005 ? 0 : ns; /* a rounding error */
	for (; unit < 3 && fabs(ns) >= 999.995; unit++) {
		ns /= 1000;
	}
	snprintf(text.text, sizeof(text.text), "%.5g %s", ns, units[unit]);
	return text;
}

static struct text bandwidth_text(double ns_per_byte)
{
	static const char *const units[] = {"bit/s", "kbit/s", "Mbit/s", "Gbit/s"};
	struct text text;
	double bps = 8e9 / ns_per_byte;
	int unit = 0;
	for (; unit < 3 && bps >= 999.995; unit++) {
		bps /= 1000;
	}
	snprintf(text.text, sizeof(text.text), isfinite(bps) ? "%.5g %s" : "unlimited", bps, units[unit]);
	return text;
}

static struct text value_text(const struct law_value *value, double number)
{
	struct text text;
	snprintf(text.text, sizeof(text.text), "%.4g", number);
	return value->is_time ? time_text(number) : text;
}

static void print_law(const struct law_fit *fit, FILE *out)
{
	fprintf(out, "{kind: %s", law_names[fit->law]);
	for (int i = 0; i < 2 && law_values[fit->law][i].name != NULL; i++) {
		const struct law_value *value = &law_values[fit->law][i];
		fprintf(out, ", %s: %s", value->name, value_text(value, fit->values[i].mean).text);
	}
	putc('}', out);
}

/* Do delays vary within pairs? */
static bool has_law(const struct calibration *it)
{
	return it->leasts == NULL || law_quantile(&it->fits[it->law], .975) > 1e-3 * it->typical_ns;
}

static void print_matrix(const struct calibration *it, const char *begin, FILE *out)
{
	uint32_t n = it->log->n_validators;
	fprintf(out, "%sround_trip_ms", begin);
	for (uint32_t i = 0; i < n; i++) {
		fprintf(out, ",%s", it->log->nodes[i]);
	}
	for (uint32_t i = 0; i < n; i++) {
		fprintf(out, "\n%s%s", begin, it->log->nodes[i]);
		for (uint32_t k = 0; k < n; k++) {
			double there = it->leasts[i * n + k], back = it->leasts[k * n + i];
			there = isnan(there) ? back : there;
			fprintf(out, ",%.6g", isnan(there) ? 0 : 2e-6 * there);
		}
	}
	putc('\n', out);
}

static void print_latency(const struct calibration *it, const char *matrix, FILE *out)
{
	if (it->leasts != NULL) {
		fprintf(out, "{kind: regions, matrix: %s, place: [", matrix == NULL ? "delays.csv" : matrix);
		for (uint32_t i = 0; i < it->log->n_validators; i++) {
			fprintf(out, "%s%s", i > 0 ? ", " : "", it->log->nodes[i]);
		}
		fputs("]", out);
		if (has_law(it)) {
			fputs(", jitter: ", out);
			print_law(&it->fits[it->law], out);
		}
		fputs("}\n", out);
	} else {
		print_law(&it->fits[it->law], out);
		putc('\n', out);
	}
}

static void print_sections(const struct calibration *it, const char *matrix, struct tally lost, FILE *out)
{
	fputs("network:\n  latency: ", out);
	print_latency(it, matrix, out);
	if (it->card.low > 0) {
		fprintf(out, "  bandwidth: %s\n", bandwidth_text(it->card.mean).text);
	}
	if (lost.k > 0) {
		fprintf(out, "  loss: %.4g\n", (double)lost.k / (double)lost.n);
	}
	if (it->work.seen) {
		fprintf(out, "node: {send: %s, receive: %s, sign: %s", time_text(it->work.send.mean).text,
			time_text(it->work.receive.mean).text, time_text(it->work.sign.mean).text);
		if (it->work.byte.found.n > 0) {
			fprintf(out, ", receive_per_mb: %s", time_text(1e6 * it->work.byte.found.mean).text);
		}
		fputs("}\n", out);
	}
}

static void print_interval(const char *name, struct text value, struct text low, struct text high, FILE *out)
{
	fprintf(out, "#   %-12s %14s %14s %14s\n", name, value.text, low.text, high.text);
}

static void print_work(const char *name, const struct interval *cost, FILE *out)
{
	print_interval(name, time_text(cost->mean), time_text(cost->low), time_text(cost->high), out);
}

static void print_bytes(const struct calibration *it, FILE *out)
{
	const struct byte_cost *byte = &it->work.byte;
	if (byte->found.n > 0) {
		fprintf(out, "# Bytes: `receive_per_mb` is estimated from %zu large messages of the kind %s that waited.\n",
			byte->found.n, it->log->kinds[byte->kind]);
	} else if (isnan(byte->most)) {
		fprintf(out, "# Bytes: `receive_per_mb` cannot be estimated, since too few messages have at least %d bytes.\n",
			LARGE_BYTES);
	} else {
		fprintf(out,
			"# Bytes: the log shows only that `receive_per_mb` is at most %s. The delay or the bandwidth includes it.\n",
			time_text(1e6 * byte->most).text);
	}
	fputs(
		"# Capacity: the transport's window size is not estimated. To fit it to a load test, use `synod calibrate --to`.\n",
		out);
}

static void print_intervals(const struct calibration *it, struct tally lost, FILE *out)
{
	const struct law_fit *fit = &it->fits[it->law];
	fprintf(out, "#\n#   %-12s %14s %14s %14s\n", "", "value", "95 % low", "high");
	for (int i = 0; i < 2 && has_law(it) && law_values[fit->law][i].name != NULL; i++) {
		const struct law_value *value = &law_values[fit->law][i];
		const struct interval *found = &fit->values[i];
		print_interval(value->name, value_text(value, found->mean), value_text(value, found->low),
			value_text(value, found->high), out);
	}
	if (it->card.low > 0) {
		print_interval("bandwidth", bandwidth_text(it->card.mean), bandwidth_text(it->card.high),
			bandwidth_text(it->card.low), out);
	}
	if (lost.k > 0) {
		struct interval share = share_wilson(lost, .95);
		static const struct law_value number = {"loss", false};
		print_interval("loss", value_text(&number, (double)lost.k / (double)lost.n), value_text(&number, share.low),
			value_text(&number, share.high), out);
	}
	if (it->work.seen) {
		print_work("send", &it->work.send, out);
		print_work("receive", &it->work.receive, out);
		print_work("sign", &it->work.sign, out);
		const struct interval *byte = &it->work.byte.found;
		if (byte->n > 0) {
			print_work("per MB", &(struct interval){byte->n, 1e6 * byte->mean, 1e6 * byte->low, 1e6 * byte->high}, out);
		}
		fprintf(out,
			"#\n# CPU: estimated from %zu messages that waited for an earlier one. `receive` includes "
			"`verify`%s.\n",
			it->work.receive.n, it->work.copies_each > 0 ? "; only the sum of `sign` and `send` is certain" : "");
	} else {
		fputs("#\n# CPU: no message queued behind another, so CPU costs cannot be separated from the network delay.\n",
			out);
	}
	print_bytes(it, out);
	if (!sizes_differ(it->log) && it->card.low <= 0) {
		fputs(
			"# Network interface: all messages have about the same size, so the bandwidth cannot be estimated.\n", out);
	} else if (it->card.low <= 0) {
		fputs("# Network interface: large messages take no longer than small ones.\n", out);
	}
}

/* Differences between model and log. */

/* A message that waited counts as close to the model as its bounds allow. */
static double nearest_delay(const struct calibration *it, size_t i, double middle)
{
	return fmin(fmax(middle, it->delays[i].low), it->delays[i].high);
}

static void print_quantiles(const struct calibration *it, const double *ascending, FILE *out)
{
	static const double shares[] = {.01, .1, .5, .9, .99, .999};
	const struct law_fit *fit = &it->fits[it->law];
	fprintf(out, "#\n#   %-12s %14s %14s\n", it->leasts == NULL ? "delays" : "jitter", "log", law_names[it->law]);
	for (size_t i = 0; i < sizeof(shares) / sizeof(shares[0]); i++) {
		if ((double)it->n * fmin(shares[i], 1 - shares[i]) < 10) {
			continue;
		}
		double seen = gsl_stats_quantile_from_sorted_data(ascending, 1, it->n, shares[i]),
			   said = law_quantile(fit, shares[i]);
		char name[16];
		snprintf(name, sizeof(name), "%g %%", 100 * shares[i]);
		fprintf(out, "#   %-12s %14s %14s", name, time_text(seen).text, time_text(said).text);
		double off = said / seen - 1;
		if (fabs(off) > .05 && fabs(said - seen) > 1000) {
			fprintf(out, "   disagrees: %+.0f %%", 100 * off);
		}
		putc('\n', out);
	}
}

struct outlier {
	size_t group, n;
	double sum, off; /* off: from the mean of all, ns */
};

static int compare_outliers(const void *a, const void *b)
{
	const struct outlier *x = a, *y = b;
	return (fabs(x->off) < fabs(y->off)) - (fabs(x->off) > fabs(y->off));
}

/* Prints kinds of messages, or pairs, whose delays differ by more than 1 % and by more than chance. Returns their number. */
static size_t print_outliers(const struct calibration *it, const double *values, bool by_pair, FILE *out)
{
	uint32_t n_places = it->log->n_validators;
	size_t n_groups = by_pair ? (size_t)n_places * n_places : it->log->n_kinds, n_outliers = 0;
	struct outlier *outliers = memory_zeroed(n_groups, sizeof(*outliers));
	double mean = gsl_stats_mean(values, 1, it->n), sd = gsl_stats_sd(values, 1, it->n);
	for (size_t i = 0; i < it->n; i++) {
		struct outlier *outlier = &outliers[by_pair ? it->delays[i].pair : it->delays[i].message->kind];
		outlier->sum += values[i];
		outlier->n++;
	}
	for (size_t k = 0; k < n_groups; k++) {
		double off = outliers[k].n == 0 ? 0 : outliers[k].sum / (double)outliers[k].n - mean;
		if (fabs(off) > .01 * it->typical_ns && fabs(off) > 4.5 * sd / sqrt((double)outliers[k].n)) {
			outliers[n_outliers++] = (struct outlier){k, outliers[k].n, 0, off};
		}
	}
	sort_stable(outliers, n_outliers, sizeof(*outliers), compare_outliers);
	for (size_t k = 0; k < n_outliers && k < OUTLIERS_MAX; k++) {
		size_t group = outliers[k].group;
		fprintf(out, "# Disagrees: %s%s%s takes %s %s than the mean (%zu messages).\n",
			by_pair ? it->log->nodes[group / n_places] : it->log->kinds[group], by_pair ? " -> " : "",
			by_pair ? it->log->nodes[group % n_places] : "", time_text(fabs(outliers[k].off)).text,
			outliers[k].off > 0 ? "longer" : "less", outliers[k].n);
	}
	if (n_outliers > OUTLIERS_MAX) {
		fprintf(out, "# ... and so do %zu other %s.\n", n_outliers - OUTLIERS_MAX, by_pair ? "pairs" : "kinds");
	}
	free(outliers);
	return n_outliers;
}

/* A proposal with requests, or a certificate, rightly costs more than a vote. */
static void print_costly(const struct calibration *it, FILE *out)
{
	for (uint32_t i = 0; i < it->log->n_kinds; i++) {
		if (is_costly(it, i)) {
			fprintf(out,
				"# Signatures: %s costs its receiver %s more. If it contains signatures of others, move the time for "
				"one of them from `receive` to `verify`.\n",
				it->log->kinds[i], time_text(it->work.receive_ns[i] - it->work.receive.mean).text);
		}
	}
}

static void print_disagreement(const struct calibration *it, FILE *out)
{
	double *values = memory_zeroed(it->n, sizeof(*values)), middle = law_quantile(&it->fits[it->law], .5);
	for (size_t i = 0; i < it->n; i++) {
		values[i] = nearest_delay(it, i, middle);
	}
	print_costly(it, out);
	size_t n_outliers = print_outliers(it, values, false, out);
	n_outliers += it->leasts == NULL ? print_outliers(it, values, true, out) : 0;
	if (it->n_early > it->n / 1000) {
		fprintf(out, "# Disagrees: %zu of %zu messages were handled sooner than these CPU costs allow.\n", it->n_early,
			it->n);
	} else if (n_outliers == 0) {
		fputs(
			"# For each kind of message and pair of nodes, the mean delay differs from the model's by less than 1 %, or "
			"only by chance.\n",
			out);
	}
	if (has_law(it) && it->law != LAW_CONSTANT) {
		fprintf(out,
			"#\n# The %s distribution fits best. Akaike's criterion is higher for the others, by:", law_names[it->law]);
		for (enum law law = LAW_UNIFORM; law < LAW_N; law++) {
			if (law != it->law && isfinite(it->fits[law].aic)) {
				fprintf(out, " %s %.0f", law_names[law], it->fits[law].aic - it->fits[it->law].aic);
			}
		}
		putc('\n', out);
		stats_sort(values, it->n);
		print_quantiles(it, values, out);
	}
	free(values);
}

/* Says which delays clients get. If the log has none and all pairs are alike, it gives `it` a matrix that places clients beside
 * validators: the shortest delay lies between all validators, and the rest is jitter. */
static void place_clients(struct calibration *it, const char *matrix, FILE *out)
{
	const uint32_t n = it->log->n_validators;
	if (it->leasts != NULL) {
		fputs(
			"#\n# Clients: client 0 is beside validator 0, and so on; the diagonal of the matrix has their round trips.\n",
			out);
		return;
	}
	fputs(
		"#\n# Clients get the same network delay as validators, so a request's latency is its commit time plus one round trip.\n",
		out);
	if (it->log->n_nodes > n) {
		return;
	}
	double least = INFINITY;
	for (size_t i = 0; i < it->n; i++) {
		least = fmin(least, it->delays[i].high);
	}
	for (size_t i = 0; i < it->n; i++) {
		it->delays[i].low = fmax(it->delays[i].low - least, 0);
		it->delays[i].high -= least;
	}
	it->law = laws_fit(it->delays, it->n, it->fits);
	it->leasts = memory_zeroed((size_t)n * n, sizeof(*it->leasts));
	for (size_t k = 0; k < (size_t)n * n; k++) {
		it->leasts[k] = k / n == k % n ? 0 : least;
	}
	fputs(
		"# The log has no clients. To put client 0 beside validator 0, and so on, write instead:\n#   latency: ", out);
	print_latency(it, matrix, out);
}

/* Gives pairs of validators without any message the mean delay of the other pairs, and says so. */
static void fill_silent_pairs(struct calibration *it, FILE *out)
{
	const size_t n = it->log->n_validators;
	size_t n_known = 0, n_silent = 0;
	double sum = 0;
	for (size_t k = 0; k < n * n; k++) {
		if (k / n != k % n && !isnan(it->leasts[k])) {
			sum += it->leasts[k];
			n_known++;
		}
	}
	for (size_t k = 0; k < n * n && n_known > 0; k++) {
		if (k / n != k % n && isnan(it->leasts[k]) && isnan(it->leasts[k % n * n + k / n])) {
			it->leasts[k] = sum / (double)n_known;
			n_silent++;
		}
	}
	if (n_silent > 0) {
		fprintf(out,
			"# Pairs of validators without any message: %zu. The matrix gives them the mean delay of the others.\n",
			n_silent);
	}
}

/* Without this comment, the matrix would look like one that the user has measured. */
#define MATRIX_BEGINS "# Estimated by `synod calibrate`\n"

static bool write_matrix(
	const struct calibration *it, const char *matrix, bool force, FILE *out, struct results_error *error)
{
	if (matrix == NULL) {
		fputs("#\n# delays.csv has the delay between each two nodes; --matrix delays.csv writes it:\n", out);
		print_matrix(it, "# ", out);
		return true;
	}
	const struct output_kind kind = {
		.endings = "csv txt", .begins = MATRIX_BEGINS, .inputs = &it->log->path, .n_inputs = 1, .force = force};
	struct output output;
	bool good = output_open(&output, matrix, &kind, error);
	if (good) {
		fputs(MATRIX_BEGINS, output.file);
		print_matrix(it, "", output.file);
	}
	return output_close(&output, good, error) && good;
}

int calibrate_print(const struct message_log *log, const char *matrix, bool force, FILE *out, char error[512])
{
	struct results_error why = {0};
	const struct logged_message **pointers;
	struct calibration it = {.log = log, .nodes = timelines_of(log, &pointers)};
	struct transit *transits = memory_zeroed(log->n + 1, sizeof(*transits));
	it.delays = memory_zeroed(log->n + 1, sizeof(*it.delays));
	for (uint32_t i = 0; i < log->n_nodes; i++) {
		it.n += it.nodes[i].n_handled;
	}
	bool good = it.n >= CALIBRATE_LEAST;
	if (!good) {
		why.other = true; /* the fault of the table */
		snprintf(why.text, sizeof(why.text), "%.150s: %zu messages were received, but the estimate needs %d", log->path,
			it.n, CALIBRATE_LEAST);
	} else {
		struct tally lost = {log->n - it.n, log->n};
		find_work(&it, transits);
		find_card(&it, transits);
		law_fit_queued(it.delays, it.n, &it.fits[it.law]);
		fprintf(out, "# From %s: %zu messages; validators: %u, clients: %u.\n", log->path, log->n, log->n_validators,
			log->n_nodes - log->n_validators);
		print_sections(&it, matrix, lost, out);
		print_intervals(&it, lost, out);
		print_disagreement(&it, out);
		place_clients(&it, matrix, out);
		if (it.leasts != NULL) {
			fill_silent_pairs(&it, out);
			good = write_matrix(&it, matrix, force, out, &why);
		}
	}
	free(it.leasts);
	free(it.work.receive_ns);
	free(it.delays);
	free(transits);
	free(pointers);
	free(it.nodes);
	snprintf(error, 512, "%s", why.text);
	return good ? 0 : why.other ? 2 : 3;
}
