/* Finds the usual spelling of numbers: `2 minutes` is `2 min`, `1 Gbps` is `1 Gbit/s`, `1_000` is `1000`. */
#include "normalise_spelling.h"

#include "tables/headings.h"
#include "base/param_kind.h"

#include <ctype.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

/* Spellings that tables/column_headings.c does not have, since they are no units of columns, or have another usual one there. */
static const char *const other_units[][2] = {{"days", "d"}, {"bytes", "B"}, {"hz", "/s"}, {"tps", "/s"}, {"rps", "/s"},
	{"per s", "/s"}, {"per sec", "/s"}, {"per seconds", "/s"}, {"per minutes", "/min"}, {"per hours", "/h"},
	{"/sec", "/s"}, {"/seconds", "/s"}, {"/minutes", "/min"}, {"/hours", "/h"}, {"eth", "ether"}};

bool bits_or_bytes(const char *unit)
{
	unit += *unit && strchr("kKmMgG", *unit) != NULL;
	return tolower((unsigned char)*unit) == 'b' && (!unit[1] || unit[1] == '/' || !strcasecmp(unit + 1, "ps"));
}

static const char *usual_unit(const char *unit, const char *const *units)
{
	const struct heading_unit *known = heading_unit_spelled(unit);
	if (bits_or_bytes(unit) && (!known || known->dimension != UNIT_BANDWIDTH)) {
		return NULL;
	}
	const char *usual = known ? known->name : unit;
	for (size_t i = 0; i < sizeof(other_units) / sizeof(other_units[0]); i++) {
		usual = same_word(usual, strlen(usual), other_units[i][0], strlen(other_units[i][0])) ? other_units[i][1]
																							  : usual;
	}
	size_t n = 0;
	while (units[n] && strcasecmp(usual, units[n]) != 0) {
		n++;
	}
	/* `requests/s` is `/s` for a rate. */
	const char *noun = units == rate_units && strlen(unit) > 2 ? strchr(unit + 1, '/') : NULL;
	const bool is_other = (known && known->dimension == UNIT_BANDWIDTH) || strpbrk(unit, "0123456789");
	return units[n] || !noun || is_other ? units[n] : usual_unit(noun, units);
}

/* The power of ten with which the unit of a rate begins: 3 for `ktx/s` and `k/s`, and 0 for `keys/s`. */
static int rate_exponent(const char *unit)
{
	char word[USUAL_MAX];
	snprintf(word, sizeof(word), "%.*s", (int)strcspn(unit, " /"), unit);
	const bool is_prefix = word[0] &&
		(!word[1] || cell_is_one_of(word + 1, "tx|txs|txn|txns|op|ops|req|reqs|msg|msgs|requests|items"));
	if (cell_is_one_of(word, "thousand") || (is_prefix && tolower((unsigned char)word[0]) == 'k')) {
		return 3;
	}
	return cell_is_one_of(word, "million") || (is_prefix && word[0] == 'M') ? 6 : 0;
}

/* Does the mark separate thousands? A single one can also be a decimal point or comma. */
static bool has_thousands(const char *text, char mark)
{
	size_t n = 0;
	for (const char *at = strchr(text, mark); at; at = strchr(at + 1, mark)) {
		if (strspn(at + 1, "0123456789") != 3) {
			return false;
		}
		n += mark == ',' && at[4] == '.' ? 2 : 1;
	}
	return n > 1;
}

/* Replaces the blanks and the minus sign of typeset text, and removes marks between digits. */
static void clean(const char *text, char out[USUAL_MAX])
{
	const char *marks = has_thousands(text, ',') ? "_'," : has_thousands(text, '.') ? "_'." : "_'";
	static const char *const characters[][2] = {{"\xc2\xa0", " "}, {"\xe2\x80\x89", " "}, {"\xe2\x80\xaf", " "},
		{"\xe2\x88\x92", "-"}, {"\t", " "}, {"\xe2\x80\x9c", " "}, {"\xe2\x80\x9d", " "}};
	size_t n = 0;
	while (*text) {
		const char *one = NULL;
		for (size_t i = 0; i < sizeof(characters) / sizeof(characters[0]) && !one; i++) {
			size_t length = strlen(characters[i][0]);
			if (!strncmp(text, characters[i][0], length)) {
				one = characters[i][1];
				text += length;
			}
		}
		char c = one ? *one : *text++;
		bool digits = n > 0 && isdigit((unsigned char)out[n - 1]) && isdigit((unsigned char)*text);
		if (!(strchr(marks, c) && digits) && !(c == ' ' && (n == 0 || out[n - 1] == ' ' || !*text))) {
			out[n++] = c;
		}
	}
	while (n > 0 && strchr(" ,;", out[n - 1])) { /* as at the end of a line in other languages */
		n--;
	}
	out[n] = '\0';
}

/* `30 %` is 0.3 for a share, which is at most 1. */
static bool usual_share(const struct param *param, const struct quantity *quantity, char out[USUAL_MAX])
{
	bool percent = !strcmp(quantity->unit, "%") || !strcasecmp(quantity->unit, "percent");
	if (!percent || param->kind != PARAM_REAL || !param_has_max(param) || param->max > 1) {
		return false;
	}
	double share;
	decimal_print((struct decimal){quantity->number.mantissa, quantity->number.exponent - 2}, out, USUAL_MAX);
	return quantity_real(out, &share) == QUANTITY_FINE && share <= param->max;
}

/* Information about the numbers that the parameter contains. */
static const struct param_kind_info *number_info(const struct param *param)
{
	const struct param_kind_info *info = &param_kinds[param->kind];
	while (info->storage == STORED_PAIR || info->storage == STORED_LIST) {
		info = &param_kinds[info->element];
	}
	return info;
}

/* Adds the parts of `1 min 30 s` or `1m30s`, each of which is smaller than the unit before it. */
static bool usual_sum(const char *text, char out[USUAL_MAX])
{
	sim_time total = 0, unit_before = SIM_NEVER;
	size_t n_parts = 0;
	for (; *text; n_parts++) {
		size_t n = strspn(text, "0123456789."), gap = strspn(text + n, " ");
		size_t n_unit = strcspn(text + n + gap, " 0123456789");
		char unit[20], one[40], part[80];
		snprintf(unit, sizeof(unit), "%.*s", (int)n_unit, text + n + gap);
		const char *usual = usual_unit(strcmp(unit, "m") ? unit : "min", duration_units);
		snprintf(one, sizeof(one), "1 %s", usual ? usual : "");
		snprintf(part, sizeof(part), "%.*s %s", (int)(n < 40 ? n : 40), text, usual ? usual : "");
		sim_time unit_ns, part_ns;
		if (n == 0 || !usual || quantity_duration(one, &unit_ns) || quantity_duration(part, &part_ns) ||
			part_ns >= unit_before) {
			return false;
		}
		total = sim_time_add(total, part_ns);
		unit_before = unit_ns;
		text += n + gap + n_unit;
		text += strspn(text, " ");
	}
	duration_print(total, out, USUAL_MAX);
	return n_parts > 1 && total != SIM_NEVER;
}

bool usual_number(const struct param *param, const char *text, char out[USUAL_MAX])
{
	const struct param_kind_info *info = number_info(param);
	money value; /* the largest type */
	struct quantity quantity;
	if (!info->read || strlen(text) >= USUAL_MAX / 2 || info->read(text, &value) == QUANTITY_FINE) {
		return false;
	}
	char number[USUAL_MAX];
	clean(text, number);
	if (!quantity_split(number, &quantity)) {
		return false;
	}
	if (info->units == duration_units && usual_sum(number, out)) {
		return true;
	}
	if (usual_share(param, &quantity, out)) {
		return !(param->flags & PARAM_PERCENT) || strcmp(quantity.unit, "%") != 0;
	}
	size_t n = (size_t)(quantity.unit - number);
	const char *unit = quantity.unit;
	if (*unit && info->units) {
		unit = usual_unit(unit, info->units);
	} else if (*unit &&
		((param->unit && same_word(unit, strlen(unit), param->unit, strlen(param->unit))) ||
			same_word(unit, strlen(unit), param->name, strlen(param->name)))) {
		unit = ""; /* `10 items` where only a number of items is possible */
	} else if (*unit) {
		int64_t factor = !strcasecmp(unit, "k")                  ? 1000
			: !strcmp(unit, "M") || !strcasecmp(unit, "million") ? 1000000
																 : 0;
		if (factor == 0 || ckd_mul(&quantity.number.mantissa, quantity.number.mantissa, factor)) {
			return false;
		}
		decimal_print(quantity.number, out, USUAL_MAX);
		return info->read(out, &value) == QUANTITY_FINE;
	}
	if (!unit) {
		return false;
	}
	if (info->units == rate_units && rate_exponent(quantity.unit) > 0) {
		quantity.number.exponent += rate_exponent(quantity.unit);
		for (; quantity.number.exponent > 0 && llabs(quantity.number.mantissa) < INT32_MAX;
			 quantity.number.exponent--) {
			quantity.number.mantissa *= 10; /* 2500, and not 25e2 */
		}
		decimal_print(quantity.number, number, USUAL_MAX / 2);
		n = strlen(number);
	}
	while (!*unit && n > 0 && number[n - 1] == ' ') {
		n--;
	}
	snprintf(out, USUAL_MAX, "%.*s%s%s", (int)n, number, *unit && number[n - 1] != ' ' ? " " : "", unit);
	return info->read(out, &value) == QUANTITY_FINE;
}

bool refuse_comma(struct diagnostics *diagnostics, const struct param *param, const char *text, struct place place)
{
	const char *comma = strchr(text, ',');
	char point[USUAL_MAX], usual[USUAL_MAX];
	money value;
	if (!comma || !comma[1] || strlen(text) >= USUAL_MAX || !number_info(param)->read) {
		return false;
	}
	size_t n = 0;
	bool thousands = false; /* points, as in 1.000,5 */
	for (const char *at = text; at < comma; at++) {
		bool mark = *at == '.' && strspn(at + 1, "0123456789") == 3;
		thousands = thousands || mark;
		point[n] = *at;
		n += !mark;
	}
	snprintf(point + n, sizeof(point) - n, ".%s", comma + 1);
	if (!usual_number(param, point, usual)) {
		memcpy(usual, point, sizeof(usual));
	}
	if (number_info(param)->read(usual, &value) != QUANTITY_FINE) {
		return false;
	}
	if (!thousands && strspn(comma + 1, "0123456789") == 3) {
		diagnostics_error(diagnostics, place, "`%s` can mean %.*s%s or %s: write it without a comma",
			excerpt(text).text, (int)(comma - text), text, comma + 1, usual);
	} else {
		diagnostics_error(diagnostics, place, "`%s` has a decimal comma: write %s", excerpt(text).text, usual);
	}
	return true;
}
