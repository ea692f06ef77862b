/* See attacker_counts.h. The KPI `attackers` has the number of distinct attackers in a run, and the settings that of each
 * attack.
 *
 * A swept `fraction` of attackers is normally drawn at the fraction that was simulated, after rounding to whole
 * validators. For example, 45 % of ten validators appears at 50 %. A figure with several numbers of validators keeps
 * the requested fractions. */
#include "attacker_counts.h"

#include "base/memory.h"
#include "study_keys.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PREFIX "attacks."

struct attack_key {
	char text[48];
};

/* "attacks.1", or "attacks.1.count" for the name ".count". */
static struct attack_key key_of(size_t attack, const char *name)
{
	struct attack_key key;
	snprintf(key.text, sizeof(key.text), PREFIX "%zu%s", attack, name);
	return key;
}

static const char *setting(const struct frame *frame, size_t row, size_t attack, const char *name)
{
	return frame_setting(frame, row, key_of(attack, name).text);
}

static bool has_attack(const struct frame *frame, size_t row, size_t attack)
{
	return setting(frame, row, attack, ".kind")[0] != '\0';
}

static double n_candidates(const struct frame *frame, size_t row, size_t attack)
{
	const bool of_clients = frame_has_fact(frame, row, key_of(attack, "").text, FACT_BY_CLIENTS);
	return strtod(frame_setting(frame, row, of_clients ? "workload.population" : "validators"), NULL);
}

/* Reads a setting that begins with a number. False: it is not given. */
static bool read_amount(const char *text, double *number)
{
	*number = strtod(text, NULL) / (strchr(text, '%') != NULL ? 100 : 1);
	return isdigit((unsigned char)text[0]);
}

double frame_rounded_attackers(const struct frame *frame, size_t row, size_t attack)
{
	char key[48];
	snprintf(key, sizeof(key), "traits.attackers.%zu", attack);
	return strtod(frame_setting(frame, row, key), NULL);
}

/* The attackers of one attack; NaN: unknown. */
static double n_own(const struct frame *frame, size_t row, size_t attack)
{
	const char *nodes = setting(frame, row, attack, ".nodes");
	double number;
	if (nodes[0] == '[' && level_number(nodes, &number)) {
		return number;
	}
	if (strcmp(nodes, "leader") == 0) {
		return 1;
	}
	if (read_amount(setting(frame, row, attack, ".count"), &number)) {
		return number;
	}
	if (read_amount(setting(frame, row, attack, ".fraction"), &number)) {
		return frame_rounded_attackers(frame, row, attack);
	}
	return NAN;
}

/* The rest of a key after "attacks.N"; NULL: it is another key. */
static const char *attack_of(const char *key, size_t *attack)
{
	char *rest;
	if (strncmp(key, PREFIX, strlen(PREFIX)) != 0 || !isdigit((unsigned char)key[strlen(PREFIX)])) {
		return NULL;
	}
	*attack = strtoul(key + strlen(PREFIX), &rest, 10);
	return rest;
}

bool factor_counts_attackers(const struct factor *factor)
{
	size_t attack;
	const char *rest = attack_of(factor->key, &attack);
	return rest != NULL &&
		(strcmp(rest, ".count") == 0 || strcmp(rest, ".fraction") == 0 || strcmp(rest, ".nodes") == 0);
}

double frame_actual_share(const struct frame *frame, const struct factor *factor, const bool *selected, size_t row)
{
	size_t attack;
	const char *rest = attack_of(factor->key, &attack);
	if (rest == NULL || strcmp(rest, ".fraction") != 0) {
		return NAN;
	}
	const double n = n_candidates(frame, row, attack);
	bool has_attackers = false;
	for (size_t other = 0; other < frame->n_rows; other++) {
		if (!selected[other] || frame->point[other] != other) {
			continue;
		}
		if (n_candidates(frame, other, attack) != n) {
			return NAN;
		}
		has_attackers = has_attackers || n_own(frame, other, attack) > 0;
	}
	return has_attackers ? n_own(frame, row, attack) / n : NAN;
}

/* Is the attack's kind the same in all rows, and that of no other attack? */
static bool kind_names_attack(const struct frame *frame, size_t attack)
{
	const char *kind = setting(frame, 0, attack, ".kind");
	bool names = true;
	for (size_t row = 0; row < frame->n_rows && names; row++) {
		for (size_t other = 0; frame->point[row] == row && has_attack(frame, row, other); other++) {
			names &= (strcmp(setting(frame, row, other, ".kind"), kind) == 0) == (other == attack);
		}
	}
	return names;
}

static bool has_other_attackers(const struct frame *frame, size_t attack)
{
	double *n_attackers = memory_zeroed(frame->n_rows, sizeof(*n_attackers));
	const bool is_known = frame_values(frame, "attackers", n_attackers);
	bool has = false;
	for (size_t row = 0; row < frame->n_rows && is_known && !has; row++) {
		has = has_attack(frame, row, 1) && n_attackers[row] > n_own(frame, row, attack);
	}
	free(n_attackers);
	return has;
}

void frame_name_attackers(struct frame *frame)
{
	for (struct factor *factor = frame->factors; factor < frame->factors + frame->n_factors; factor++) {
		size_t attack;
		const char *rest = attack_of(factor->key, &attack);
		if (rest == NULL || (rest[0] != '\0' && !factor_counts_attackers(factor)) ||
			!has_other_attackers(frame, attack)) {
			continue;
		}
		const struct attack_key key = key_of(attack, "");
		text_clean(factor->whose, sizeof(factor->whose),
			kind_names_attack(frame, attack) ? setting(frame, 0, attack, ".kind") : key.text, LEVEL_SHOWN);
		factor_set_labels(factor, factor->unit);
	}
}

const char *factor_words_key(const struct factor *factor)
{
	return factor->whose[0] != '\0' && !factor_counts_attackers(factor) ? "" : factor->key;
}

struct attack_sorts frame_attack_sorts(const struct frame *frame, size_t row)
{
	/* In these two cases the protocol itself filters values. */
	const bool filters = strcmp(frame_setting(frame, row, "workload.validation"), "tolerance") == 0 ||
		frame_has_fact(frame, row, "protocol", "offers an exchange");
	struct attack_sorts sorts = {false, false};
	for (size_t attack = 0; has_attack(frame, row, attack); attack++) {
		if (n_own(frame, row, attack) == 0) {
			continue;
		}
		if (!filters && frame_has_fact(frame, row, key_of(attack, "").text, "needs predictions")) {
			sorts.beyond_f = true;
		} else {
			sorts.within_f = true;
		}
	}
	return sorts;
}

void frame_find_majorities(const struct frame *frame, const struct factor *factor, const bool *selected, bool *prevail)
{
	double *n_attackers = memory_zeroed(frame->n_rows, sizeof(*n_attackers));
	frame_values(frame, "attackers", n_attackers);
	for (size_t row = 0; row < frame->n_rows; row++) {
		double n = 0;
		for (size_t attack = 0; selected[row] && has_attack(frame, row, attack); attack++) {
			n = fmax(n, n_candidates(frame, row, attack));
		}
		prevail[factor->of_row[row]] |= n > 0 && 2 * n_attackers[row] >= n;
	}
	free(n_attackers);
}
