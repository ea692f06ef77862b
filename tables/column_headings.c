#include "tables/headings.h"

#include "base/text.h"
#include "base/unicode.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* Units without spellings that are also common words. A `b` is a bit and a `B` is a byte, so that the spellings of the first
 * units count as they are written. */
#define N_EXACT 11
static const struct heading_unit units[] = {
	{"bit/s", UNIT_BANDWIDTH, 1, "b/s|bps"},
	{"kbit/s", UNIT_BANDWIDTH, 1e3, "kb/s|Kb/s|kbps|Kbps"},
	{"Mbit/s", UNIT_BANDWIDTH, 1e6, "Mb/s|Mbps|mbps|Mb"},
	{"Gbit/s", UNIT_BANDWIDTH, 1e9, "Gb/s|Gbps|gbps|Gb"},
	{"B/s", UNIT_BANDWIDTH, 8, "B/s|Bps|bytes/s"},
	{"KB/s", UNIT_BANDWIDTH, 8e3, "KB/s|kB/s|KBps|kBps"},
	{"MB/s", UNIT_BANDWIDTH, 8e6, "MB/s|MBps"},
	{"GB/s", UNIT_BANDWIDTH, 8e9, "GB/s|GBps"},
	{"KiB/s", UNIT_BANDWIDTH, 8 * 1024., "KiB/s|KiBps"},
	{"MiB/s", UNIT_BANDWIDTH, 8 * 1048576., "MiB/s|MiBps"},
	{"GiB/s", UNIT_BANDWIDTH, 8 * 1073741824., "GiB/s|GiBps"},
	{"ns", UNIT_TIME, 1, "ns|nsec|nsecs|nanos|nanosec|nanosecs|nanosecond|nanoseconds"},
	{"us", UNIT_TIME, 1e3, "us|\xc2\xb5s|\xce\xbcs|usec|usecs|micros|microsec|microsecs|microsecond|microseconds"},
	{"ms", UNIT_TIME, 1e6, "ms|msec|msecs|millis|millisec|millisecs|millisecond|milliseconds"},
	{"s", UNIT_TIME, 1e9, "s|sec|secs|second|seconds"},
	{"min", UNIT_TIME, 60e9, "minute|minutes|mins"},
	{"h", UNIT_TIME, 3600e9, "h|hr|hrs|hour|hours"},
	{"days", UNIT_TIME, 86400e9, "day|days"},
	{"mm", UNIT_LENGTH, 10, "mm|millimetre|millimeter|millimetres|millimeters"},
	{"cm", UNIT_LENGTH, 100, "cm|cms|centimetre|centimeter|centimetres|centimeters"},
	{"dm", UNIT_LENGTH, 1000, "dm"},
	{"m", UNIT_LENGTH, 1e4, "m|metre|meter|metres|meters"},
	{"km", UNIT_LENGTH, 1e7, "km|kilometre|kilometer|kilometres|kilometers"},
	{"miles", UNIT_LENGTH, 16093440, "mile|miles"},
	{"inch", UNIT_LENGTH, 254, "inch|inches"},
	{"ft", UNIT_LENGTH, 3048, "ft|feet|foot"},
	{"mg", UNIT_MASS, 1, "mg"},
	{"g", UNIT_MASS, 1e3, "g|gram|grams|gramme|grammes"},
	{"kg", UNIT_MASS, 1e6, "kg|kgs|kilogram|kilograms|kilo|kilos"},
	{"t", UNIT_MASS, 1e9, "t|tonnes"},
	{"lb", UNIT_MASS, 453592.37, "lb|lbs|pound|pounds"},
	{"oz", UNIT_MASS, 28349.523125, "oz|ounce|ounces"},
	{"bytes", UNIT_SIZE, 1, "byte|bytes"},
	{"KB", UNIT_SIZE, 1e3, "kb|kbytes|kilobyte|kilobytes"},
	{"MB", UNIT_SIZE, 1e6, "mb|mbytes|megabyte|megabytes"},
	{"GB", UNIT_SIZE, 1e9, "gb|gbytes|gigabyte|gigabytes"},
	{"KiB", UNIT_SIZE, 1024., "kib|kibibyte|kibibytes"},
	{"MiB", UNIT_SIZE, 1048576., "mib|mebibyte|mebibytes"},
	{"GiB", UNIT_SIZE, 1073741824., "gib|gibibyte|gibibytes"},
	{"bit/s", UNIT_BANDWIDTH, 1, "bit/s|bits/s|bit/sec|bits/sec|bits/second|bits per second|bits_per_second"},
	{"kbit/s", UNIT_BANDWIDTH, 1e3, "kbit|kbits|kilobit|kilobits"},
	{"Mbit/s", UNIT_BANDWIDTH, 1e6, "mbit|mbits|megabit|megabits"},
	{"Gbit/s", UNIT_BANDWIDTH, 1e9, "gbit|gbits|gigabit|gigabits"},
	{"%", UNIT_SHARE, 1, "%|percent|per cent|pct|percentage"},
	{"share", UNIT_SHARE, 100, "share|fraction"},
	{"bits or bytes", UNIT_UNCLEAR, 1, "b/s|kb/s|mb/s|gb/s|bps|kbps|mbps|gbps"},
};

/* These count only where nothing but a unit can stand, and as they are written. */
static const struct heading_unit measures[] = {
	{"K", UNIT_TEMPERATURE, 9, "K|kelvin|Kelvin"},
	{"°C", UNIT_TEMPERATURE, 9, "°C|ºC|℃|° C|C|degC|deg C|Deg C|celsius|Celsius", 9 * 273.15},
	{"°F", UNIT_TEMPERATURE, 5, "°F|ºF|℉|° F|F|degF|deg F|Deg F|fahrenheit|Fahrenheit", 5 * 459.67},
	{"Pa", UNIT_PRESSURE, 1, "Pa"},
	{"hPa", UNIT_PRESSURE, 100, "hPa|mbar"},
	{"kPa", UNIT_PRESSURE, 1e3, "kPa"},
	{"bar", UNIT_PRESSURE, 1e5, "bar"},
	{"m/s", UNIT_SPEED, 3600, "m/s"},
	{"km/h", UNIT_SPEED, 1000, "km/h|kph"},
	{"mph", UNIT_SPEED, 1609.344, "mph"},
	{"ml", UNIT_VOLUME, 1, "ml|mL|cm3|cm³|cm^3"},
	{"l", UNIT_VOLUME, 1e3, "l|L|litre|liter|litres|liters"},
	{"m3", UNIT_VOLUME, 1e6, "m3|m³|m^3"},
	{"W", UNIT_POWER, 1, "W"},
	{"kW", UNIT_POWER, 1e3, "kW"},
	{"MW", UNIT_POWER, 1e6, "MW"},
	{"Wh", UNIT_ENERGY, 1, "Wh"},
	{"kWh", UNIT_ENERGY, 1e3, "kWh"},
	{"MWh", UNIT_ENERGY, 1e6, "MWh"},
	{"mV", UNIT_VOLTAGE, 1, "mV"},
	{"V", UNIT_VOLTAGE, 1e3, "V"},
	{"µg/m³", UNIT_DENSITY, 1, "µg/m³|μg/m³|µg/m3|μg/m3|ug/m3|ug/m^3"},
	{"mg/m³", UNIT_DENSITY, 1e3, "mg/m³|mg/m3|mg/m^3"},
	{"ppb", UNIT_PARTS, 1, "ppb"},
	{"ppm", UNIT_PARTS, 1e3, "ppm"},
};

static const struct heading_unit rate = {"1/s", UNIT_RATE, 1, ""};

#define PER_SECOND "/s|/sec|/second| per sec| per second|_per_sec|_per_second"
/* Half of a round trip; rtt/2 is as well. */
#define HALF "0.5|\xc2\xbd"
#define DIVIDED "\xc3\xb7"

#define N_OF(table) (sizeof(table) / sizeof((table)[0]))

static bool is_letter(const char *at)
{
	return isalnum((unsigned char)*at) || *at == '%' || ((unsigned char)*at >= 0x80 && strncmp(at, DIVIDED, 2) != 0);
}

/* Does a word begin or end between text[i - 1] and text[i]? */
static bool is_boundary(const char *text, size_t i)
{
	if (!is_letter(&text[i]) || text[i] == '%' || text[i - 1] == '%') {
		return true;
	}
	bool capital = isupper((unsigned char)text[i]), before = isupper((unsigned char)text[i - 1]);
	if (strncmp(text + i - 1, "pH", 2) == 0 && (i == 1 || !is_letter(text + i - 2)) &&
		!islower((unsigned char)text[i + 1])) {
		return false; /* pH is one word */
	}
	return capital && (!before || islower((unsigned char)text[i + 1]));
}

/* The length of the longest spelling of a unit that the text begins with; 0: none. */
static size_t spelled(const char *text, const char *spellings, int (*differ)(const char *, const char *, size_t))
{
	size_t longest = 0;
	for (const char *at = spellings; *at != '\0';) {
		size_t n = strcspn(at, "|");
		if (n > longest && (*text | ' ') == (*at | ' ') && differ(text, at, n) == 0 && is_boundary(text, n)) {
			longest = n;
		}
		at += n + (at[n] == '|');
	}
	return longest;
}

static const struct heading_unit *unit_at(const char *text, size_t *n)
{
	const struct heading_unit *unit = NULL;
	*n = 0;
	/* A spelling has no digit, and contains the whole first word. Wide tables have many headings without one. */
	char word[16] = {(char)tolower((unsigned char)*text)};
	for (size_t i = 1; *text != '\0' && i + 1 < sizeof(word) && !is_boundary(text, i); i++) {
		word[i] = (char)tolower((unsigned char)text[i]);
	}
	if (strpbrk(word, "0123456789") != NULL) {
		return NULL;
	}
	for (size_t i = 0; i < N_OF(units); i++) {
		if (i >= N_EXACT && strstr(units[i].spellings, word) == NULL) {
			continue;
		}
		size_t n_spelled = spelled(text, units[i].spellings, i < N_EXACT ? strncmp : strncasecmp);
		if (n_spelled > *n) {
			*n = n_spelled;
			unit = &units[i];
		}
	}
	if (unit != NULL && unit->dimension == UNIT_BANDWIDTH) { /* Gbit and Gbits/sec are the same */
		*n += spelled(text + *n, PER_SECOND, strncasecmp);
	}
	return unit;
}

const struct heading_unit *heading_unit_spelled(const char *text)
{
	size_t n;
	const struct heading_unit *unit = *text == '\0' ? NULL : unit_at(text, &n);
	return unit != NULL && text[n] == '\0' ? unit : heading_unit(text); /* `min` is a minimum in headings */
}

const struct heading_unit *heading_unit(const char *name)
{
	for (size_t i = 0; i < N_OF(units); i++) {
		if (strcmp(units[i].name, name) == 0) {
			return &units[i];
		}
	}
	return NULL;
}

const struct heading_unit *unit_spelled(const char *text)
{
	const size_t n = strlen(text);
	for (size_t i = 0; i < N_OF(measures) && n > 0; i++) {
		if (spelled(text, measures[i].spellings, strncmp) == n) {
			return &measures[i];
		}
	}
	return heading_unit_spelled(text);
}

bool units_agree(const struct heading_unit *one, const struct heading_unit *other)
{
	const bool by_name = one->dimension == UNIT_OTHER || one->dimension == UNIT_UNCLEAR;
	return one->dimension == other->dimension && (!by_name || strcmp(one->name, other->name) == 0);
}

double unit_convert(double value, const struct heading_unit *from, const struct heading_unit *to)
{
	assert(units_agree(from, to));
	if (from->zero == to->zero) {
		return heading_convert(value, from, to);
	}
	return (value * from->size + (from->zero - to->zero)) / to->size;
}

/* Appends a word after case folding, and in the singular. `latency` and `delay` are the same word. */
static void add_word(struct heading *heading, const char *word, size_t n)
{
	unsigned start = heading->starts[heading->n_words];
	size_t room = sizeof(heading->letters) - 1 - start;
	if (heading->n_words == HEADING_WORDS) {
		return;
	}
	n = n < room ? n : room;
	char *to = heading->letters + start;
	for (size_t i = 0; i < n; i++) {
		to[i] = (char)tolower((unsigned char)word[i]);
	}
	to[n] = '\0';
	if (!unicode_is_ascii(to, n)) {
		char *folded = unicode_folded(to);
		snprintf(to, room + 1, "%s", folded);
		free(folded);
		n = strlen(to);
	}
	if (n > 3 && to[n - 1] == 's' && to[n - 2] != 's') {
		to[--n] = '\0';
	}
	if (cell_is_one_of(to, WORDS_READ_AS_DELAY)) {
		memcpy(to, "delay", n = sizeof("delay") - 1);
		to[n] = '\0';
	}
	heading->starts[++heading->n_words] = (unsigned char)(start + n);
}

/* Finds successive words that form one of the texts "a|b|c" and begin at a word from `from` to `to` - 1, which is then *first.
 * Returns their number. */
static unsigned find_words(
	const struct heading *heading, const char *texts, unsigned from, unsigned to, unsigned *first)
{
	for (const char *at = texts; *at != '\0';) {
		size_t n = strcspn(at, "|");
		for (*first = from; *first < to; (*first)++) {
			size_t start = heading->starts[*first];
			for (unsigned end = *first + 1; end <= heading->n_words && heading->starts[end] <= start + n; end++) {
				if (heading->starts[end] == start + n && memcmp(heading->letters + start, at, n) == 0) {
					return end - *first;
				}
			}
		}
		at += n + (at[n] == '|');
	}
	return 0;
}

bool heading_has_word(const struct heading *heading, const char *words)
{
	unsigned first;
	return find_words(heading, words, 0, heading->n_words, &first) > 0;
}

bool heading_has_only(const struct heading *heading, const char *words)
{
	bool named = false;
	for (unsigned i = 0, n, first; i < heading->n_words; i += n) {
		n = heading->aside[i] ? 1 : find_words(heading, words, i, i + 1, &first);
		if (n == 0) {
			return false;
		}
		named |= !heading->aside[i];
	}
	return named;
}

bool heading_ends_with(const struct heading *heading, const char *words)
{
	unsigned last = heading->n_words, first;
	while (last > 0 && heading->aside[last - 1]) {
		last--;
	}
	return last > 0 && find_words(heading, words, last - 1, last, &first) > 0;
}

bool cell_is_one_of(const char *text, const char *words)
{
	const size_t length = strlen(text);
	for (size_t n; *words != '\0'; words += n + (words[n] == '|')) {
		const char *bar = strchr(words, '|'); /* much quicker than strcspn, and each cell of a table may come here */
		n = bar != NULL ? (size_t)(bar - words) : strlen(words);
		if (n == length && strncasecmp(text, words, n) == 0) {
			return true;
		}
	}
	return false;
}

/* Finds words that are not a part of the name. */
static bool set_aside(struct heading *heading, const char *words)
{
	unsigned first, n = find_words(heading, words, 0, heading->n_words, &first);
	memset(heading->aside + first, n > 0, n);
	return n > 0;
}

/* Finds the direction of a delay. A heading that has no other name is a delay. */
static void find_way(struct heading *heading)
{
	if (set_aside(heading, WORDS_ONE_WAY)) {
		heading->way = WAY_ONE;
	} else if (set_aside(heading, WORDS_ROUND_TRIP)) {
		heading->way = set_aside(heading, WORDS_HALF) ? WAY_ONE : WAY_ROUND;
	}
	bool named = heading->way == WAY_UNKNOWN;
	for (unsigned i = 0; i < heading->n_words; i++) {
		named |= !heading->aside[i];
	}
	if (!named) {
		add_word(heading, "delay", 5);
	}
}

/* Finds brackets with nothing but a factor and the heading's unit: (10 us), [1e-6 s]. Neither (1 ms) nor (1/s) has one. */
static void find_multiple(struct heading *heading, const char *text)
{
	for (const char *at = text; heading->unit != NULL && (at = strpbrk(at, "([")) != NULL;) {
		at++;
		size_t n_factor = strspn(at, "0123456789./^*-ex "), n_unit;
		bool has_factor = strcspn(at, "0123456789") < n_factor &&
			!(at[0] == '1' && 1 + strspn(at + 1, "/ ") == n_factor);
		if (has_factor && unit_at(at + n_factor, &n_unit) == heading->unit && strcspn(at, ")]") == n_factor + n_unit) {
			snprintf(heading->multiple, sizeof(heading->multiple), "%.*s", (int)(n_factor + n_unit), at);
		}
	}
}

struct heading heading_read(const char *text)
{
	struct heading heading = {0};
	const struct heading_unit *first = NULL; /* the first word, if it is a unit */
	char before = '\0';                      /* the character before the word, without blanks */
	bool is_of_number = false;               /* the unit so far may belong to a number, as in `99 % latency (ms)` */
	for (const char *at = text; *at != '\0';) {
		if (!is_letter(at)) {
			before = *at == ' ' ? before : (unsigned char)*at >= 0x80 ? '/' : *at;
			at += (unsigned char)*at >= 0x80 ? 2 : 1;
			continue;
		}
		size_t n, n_word = 1;
		const struct heading_unit *unit = unit_at(at, &n);
		while (!is_boundary(at, n_word)) {
			n_word++;
		}
		bool bracketed = before == '(' || before == '[', is_min = n_word == 3 && strncasecmp(at, "min", 3) == 0;
		if (bracketed && (is_min || (n_word == 2 && strncasecmp(at, "in", 2) == 0))) {
			unit = heading_unit(is_min ? "min" : "inch");
			n = n_word;
		}
		bool per = heading.n_words > 1 && heading_ends_with(&heading, "per");
		if (unit != NULL && unit->dimension == UNIT_TIME && unit->size >= 1e9 &&
			(per || (before == '/' && !heading_has_word(&heading, WORDS_TIME)))) {
			unit = &rate; /* requests/s */
		}
		heading.may_be_minutes |= is_min && !bracketed && heading.n_words > 0;
		const bool is_free = heading.unit == NULL ||
			(is_of_number && (bracketed || heading.unit->dimension == UNIT_SHARE));
		bool counts = unit != NULL && is_free && (heading.n_words > 0 || bracketed || *at == '%');
		if (counts) {
			is_of_number = !bracketed && heading.n_words > 0 &&
				isdigit((unsigned char)heading.letters[heading.starts[heading.n_words - 1]]);
		}
		heading.unit = counts ? unit : heading.unit;
		if (counts && heading_ends_with(&heading, "in")) { /* length in cm */
			heading.aside[heading.n_words - 1] = true;
		}
		first = heading.n_words == 0 ? unit : first;
		n = counts || n > n_word ? n : n_word;
		size_t n_half = spelled(at, before == '/' ? "2" : HALF, strncmp);
		n = n_half > 0 ? n_half : n;
		add_word(&heading, n_half > 0 ? "half" : at, n_half > 0 ? 4 : n);
		heading.aside[heading.n_words - 1] = counts;
		at += n;
		if (bracketed && heading.n_words > 1 && (*at == ')' || *at == ']')) {
			heading.bracketed = heading.n_words;
			heading.capitalised = isupper((unsigned char)*(at - n));
		}
		before = '\0';
	}
	/* length (") and length' */
	const char *mark = text + strcspn(text, "\"'");
	size_t n_marks = strspn(mark, "\"'");
	if (heading.unit == NULL && n_marks > 0 && mark > text && mark[n_marks + strspn(mark + n_marks, ") ]")] == '\0') {
		heading.unit = heading_unit(*mark == '"' || n_marks == 2 ? "inch" : "ft");
	}
	if (heading.unit == NULL && first != NULL && (heading.n_words == 1 || strlen(first->name) > 1)) {
		heading.unit = first;
		heading.aside[0] = true;
	}
	find_multiple(&heading, text);
	find_way(&heading);
	return heading;
}

/* Do at most n_edits insertions, deletions, replacements or swaps of letters turn the word into the spelling? */
static bool is_near(const char *word, const char *spelling, unsigned n_edits)
{
	while (*word != '\0' && *word == *spelling) {
		word++;
		spelling++;
	}
	if (*word == '\0' || *spelling == '\0') {
		return strlen(word) + strlen(spelling) <= n_edits;
	}
	if (n_edits == 0) {
		return false;
	}
	const bool swapped = word[0] == spelling[1] && word[1] == spelling[0];
	return is_near(word + 1, spelling, n_edits - 1) || is_near(word, spelling + 1, n_edits - 1) ||
		is_near(word + 1, spelling + 1, n_edits - 1) || (swapped && is_near(word + 2, spelling + 2, n_edits - 1));
}

/* Copies the first text of a list "a|b|c" in lower case, and returns the rest of the list. */
static const char *list_next(const char *list, char text[32])
{
	size_t n = strcspn(list, "|");
	assert(n < 32);
	for (size_t i = 0; i < n; i++) {
		text[i] = (char)tolower((unsigned char)list[i]);
	}
	text[n] = '\0';
	return list + n + (list[n] == '|');
}

/* Can the word in brackets be a foreign or misspelt unit of this dimension? Otherwise it is a label, as in `delay (Tokyo)`. */
static bool may_be_unit(const char *word, bool capitalised, enum dimension dimension)
{
	char text[32];
	/* Names such as D, UK and Minsk resemble short units by chance. Only units of data begin with a capital. */
	const bool name = capitalised && dimension != UNIT_BANDWIDTH && dimension != UNIT_SIZE;
	bool found = cell_is_one_of(word, WORDS_BRACKETED_UNIT) && (!name || strlen(word) > 2);
	for (const char *at = PARTS_OF_UNIT; *at != '\0';) {
		at = list_next(at, text);
		found |= strstr(word, text) != NULL;
	}
	const size_t shortest = name ? 6 : 2;
	for (size_t i = 0; i < N_OF(units) && strlen(word) > 1; i++) {
		for (const char *at = units[i].spellings; units[i].dimension == dimension && *at != '\0';) {
			at = list_next(at, text);
			found |= strlen(text) >= shortest && is_near(word, text, strlen(text) < 8 ? 1 : 2);
		}
	}
	return found && !cell_is_one_of(word, WORDS_NO_UNIT);
}

void heading_note_factor(const struct heading *heading, char note[TEXT_NOTES_BYTES])
{
	if (heading->multiple[0] != '\0') {
		text_add_note(
			note, "the unit `%s` is read as %s, and its factor is ignored", heading->multiple, heading->unit->name);
	}
}

bool heading_has_unknown_unit(const struct heading *heading, enum dimension dimension, char word[32])
{
	for (unsigned i = 1; i < heading->n_words; i++) {
		snprintf(word, 32, "%.*s", heading->starts[i + 1] - heading->starts[i], heading->letters + heading->starts[i]);
		const bool before_seconds = i + 1 < heading->n_words && heading->aside[i + 1] &&
			heading->unit == heading_unit("s");
		if (before_seconds && cell_is_one_of(word, WORDS_PREFIX)) {
			return true;
		}
		const bool alone = heading->bracketed == i + 1 && strpbrk(word, "0123456789") == NULL; /* not p99 */
		const bool unknown = cell_is_one_of(word, WORDS_OTHER_UNIT) ||
			(alone && may_be_unit(word, heading->capitalised, dimension));
		if (unknown && heading->unit == NULL && !heading->aside[i] && strcmp(word, "delay") != 0) {
			return true;
		}
	}
	return false;
}

enum heading_match heading_matches(const struct heading *heading, const char *name)
{
	struct heading wanted = heading_read(name);
	unsigned first, n_found = find_words(heading, wanted.letters, 0, heading->n_words, &first);
	if (n_found == 0) {
		return HEADING_DIFFERS;
	}
	for (unsigned i = 0; i < heading->n_words; i++) {
		if (!heading->aside[i] && (i < first || i >= first + n_found)) {
			return HEADING_CONTAINS;
		}
	}
	return HEADING_EQUALS;
}
