/* See stated_units.h. The spellings of units are those of users' tables.
 *
 * A label can give its unit as in `Latency (ms)`, `Latency [s]`, `Latency in ms` or `Latency / ms`. A unit in
 * `--xlabel`, `--ylabel` or the `--title` of a heat map takes precedence over a unit in the file of `--names`. Units
 * exist for durations, proportions, sizes (also per item, as in `kB/request`), rates, bandwidths, and the predicted
 * values of a workload that has a unit. */
#include "stated_units.h"

#include "results/where.h"
#include "tables/headings.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LAST_WORDS "%|ns|us|µs|ms|s|kb|mb|kib|mib|g|kg"
#define COUNTED \
	"1|tx|txs|txn|txns|req|reqs|op|ops|item|items|request|requests|msg|msgs|message|messages|" \
	"transaction|transactions|operation|operations|decision|decisions|parcel|parcels"
#define MULTIPLES "hundred|hundreds|thousand|thousands|million|millions|billion|billions"

/* A unit may be per second, as in "ktx/s", or per item, as in "kB per request". Its size is NaN if it is unknown. */
static struct heading_unit unit_of(const char *word)
{
	const struct heading_unit unknown = {"", UNIT_OTHER, NAN}, *unit = unit_spelled(word);
	if (unit != NULL) {
		return strcmp(word, "US") == 0 ? unknown : *unit;
	}
	if (strcmp(word, "B") == 0 || cell_is_one_of(word, "probability")) {
		return *heading_unit(word[0] == 'B' ? "bytes" : "share");
	}
	if (cell_is_one_of(word, "tps|ktps")) {
		return (struct heading_unit){"1/s", UNIT_RATE, strlen(word) == 4 ? 1e3 : 1};
	}
	const char *slash = strchr(word, '/'), *sign = slash != NULL ? slash : strstr(word, "per ");
	if (sign == NULL) {
		return unknown;
	}
	char above[24];
	snprintf(above, sizeof(above), "%.*s", (int)(sign - word) - (sign > word && sign[-1] == ' '), word);
	const char *below = sign + (slash != NULL ? 1 : strlen("per"));
	const struct heading_unit *time = unit_spelled(below + strspn(below, " "));
	if (time == NULL || time->dimension != UNIT_TIME) {
		return unit_of(above);
	}
	const bool is_thousand = above[0] == 'k' && cell_is_one_of(above + 1, COUNTED);
	const bool is_noun = above[0] != 'k' && above[strspn(above, "abcdefghijklmnopqrstuvwxyz")] == '\0';
	/* Another word may stand for a multiple, so it is trusted only where the time asks for a conversion. */
	const bool is_trusted = above[0] == '\0' ||
		(is_noun && time->size != heading_unit("s")->size && !cell_is_one_of(above, MULTIPLES));
	if (!is_thousand && !is_trusted && !cell_is_one_of(above, COUNTED)) {
		return unknown;
	}
	return (struct heading_unit){"1/s", UNIT_RATE, (is_thousand ? 1e3 : 1) * heading_unit("s")->size / time->size};
}

double stated_ratio(const char *from, const char *to)
{
	const struct heading_unit a = unit_of(from), b = unit_of(to);
	if (isnan(a.size) || isnan(b.size)) {
		return unit_ratio(from, to);
	}
	return units_agree(&a, &b) && a.zero == b.zero ? a.size / b.size : (double)NAN;
}

/* A single letter may be a symbol, as in "Time (t)" and "Delay (d)". Some words are units only where they fit, unlike in
 * "Accuracy (min)" and "Latency (per second)". */
static enum unit_fit fit_of(const char *word, const char *own)
{
	if (!isnan(stated_ratio(own, word)) && strcmp(word, "d") != 0) {
		return UNIT_FITS;
	}
	const bool is_prose = strcmp(word, "min") == 0 || strncmp(word, "per ", 4) == 0;
	const bool is_unit = !is_prose && !isnan(unit_of(word).size) && (word[1] != '\0' || strchr("s%g", word[0]) != NULL);
	if (!isnan(unit_of(own).size)) {
		return is_unit ? UNIT_CONFLICTS : UNIT_UNCHECKED;
	}
	return is_unit || is_prose ? UNIT_UNCHECKED : UNIT_UNSTATED;
}

/* The length of the words at `at` that may precede a unit; 0: there are none. */
static size_t lead_length(const char *text, const char *at)
{
	if (strncmp(at, " in ", 4) == 0 || strncmp(at, "(in ", 4) == 0) {
		return 4;
	}
	if (*at == '(' || *at == '[') {
		const bool is_plural = at > text && at[-1] != ' ' && strncmp(at, "(s) ", 4) == 0; /* "Request(s) per second" */
		return !is_plural;
	}
	if (strncmp(at, ", ", 2) == 0 || strncmp(at, "; ", 2) == 0) {
		return 2;
	}
	const size_t n = strspn(at, " /"); /* "Latency / ms" and "Loss %", but not "Latency at 20 ms" */
	const bool follows_word = *at == ' ' && at > text && strchr("0123456789/", at[-1]) == NULL;
	return follows_word && cell_is_one_of(at + n, LAST_WORDS) ? n : 0;
}

struct stated_unit stated_unit(const char *text, const char *own)
{
	struct stated_unit stated = {UNIT_UNSTATED, .scale = 1};
	snprintf(stated.bare, sizeof(stated.bare), "%s", text != NULL ? text : "");
	for (const char *at = text; at != NULL && *at != '\0' && stated.fit != UNIT_FITS; at++) {
		const char *start = at + lead_length(text, at), *end = start + strcspn(start, ",;()[]");
		char word[sizeof(stated.unit)];
		snprintf(word, sizeof(word), "%.*s", (int)(end - start) - (end > start && end[-1] == ' '), start);
		const bool opens = *at == '(' || *at == '[';
		const enum unit_fit fit = start == at || word[0] == '\0' ? UNIT_UNSTATED : fit_of(word, own);
		const bool is_least = strncmp(word, "min", 3) == 0 && strstr(text, "max") != NULL;
		/* Outside of brackets, a word that does not fit is no unit, as in "Requests / s". */
		if (fit <= stated.fit || is_least || (fit != UNIT_FITS && !opens && *end != ')' && *end != ']')) {
			continue;
		}
		stated.fit = fit;
		strcpy(stated.unit, word);
		if (fit == UNIT_FITS) {
			const bool keeps_bracket = opens && (*end == ',' || *end == ';'); /* "(ms, p99)" becomes "(p99)" */
			const char *cut = keeps_bracket ? at + 1 : at - (at > text && at[-1] == ' ');
			end += keeps_bracket ? strspn(end, ",; ") : (size_t)(opens && *end != '\0');
			end -= !opens && end[-1] == ' ';
			snprintf(stated.bare, sizeof(stated.bare), "%.*s%s", (int)(cut - text), text, end);
			stated.scale = stated_ratio(own, word);
		}
	}
	return stated;
}

void quantity_follow(struct quantity *quantity, const char *text)
{
	const struct stated_unit stated = stated_unit(text, quantity->unit);
	if (stated.fit != UNIT_FITS || stated.scale == 1) {
		return;
	}
	if (quantity->usual[0] == '\0') {
		strcpy(quantity->usual, quantity->unit);
	}
	quantity->scale *= stated.scale;
	quantity->share = quantity->share && quantity->scale == 100;
	strcpy(quantity->unit, stated.unit);
	quantity->drawn[0] = '\0';
	snprintf(quantity->axis, sizeof(quantity->axis), "%s (%s)", quantity->name, quantity->unit);
}
