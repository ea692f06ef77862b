#include "ranges.h"

#include "sweep.h"

#include "sim/real.h"

#include <float.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SEARCH_FACTOR 1.02
#define SEARCH_STEPS 1000
#define NORMAL_REACH 6 /* standard deviations; no sample is large enough to reach them */
#define WHOLE_MAX 9e15 /* larger doubles skip integers */

static bool read_as(enum range_kind kind, const char *text, double *out)
{
	int64_t whole = 0;
	if (kind == RANGE_RATE || kind == RANGE_BANDWIDTH) {
		return (kind == RANGE_RATE ? quantity_rate : quantity_bandwidth)(text, out) == QUANTITY_FINE;
	}
	bool fine = (kind == RANGE_DURATION ? quantity_duration : quantity_bytes)(text, &whole) == QUANTITY_FINE;
	*out = (double)whole;
	return fine;
}

/* The size of a unit in the unit of storage; 0: it is no unit of this kind. RANGE_PLAIN stands for money here. */
static double unit_size(enum range_kind kind, const char *unit)
{
	char one[64];
	double size = 0;
	money amount = 0;
	snprintf(one, sizeof(one), "1 %s", unit);
	if (kind == RANGE_PLAIN) {
		return quantity_amount(one, &amount) == QUANTITY_FINE ? (double)amount : 0;
	}
	return read_as(kind, one, &size) ? size : 0;
}

static double number_of(struct decimal number)
{
	char digits[64];
	decimal_print(number, digits, sizeof(digits));
	return strtod(digits, NULL);
}

const struct tree *range_in_one_unit(struct arena *arena, const struct tree *map)
{
	static const char *const names[] = {"from", "to", "step"};
	struct quantity parts[3];
	for (size_t i = 0; i < 3; i++) {
		const struct tree *value = tree_get(map, names[i]);
		if (!value || value->kind != TREE_SCALAR || !quantity_split(value->text, &parts[i])) {
			return map;
		}
	}
	for (enum range_kind kind = RANGE_PLAIN; kind <= RANGE_BANDWIDTH; kind++) {
		double sizes[3];
		size_t least = 2; /* a step is never 0, so it has a unit */
		bool fits = true;
		for (size_t i = 3; i-- > 0;) {
			sizes[i] = *parts[i].unit ? unit_size(kind, parts[i].unit) : INFINITY;
			fits = fits && sizes[i] > 0;
			least = sizes[i] < sizes[least] ? i : least;
		}
		for (size_t i = 0; i < 3 && fits; i++) {
			if (*parts[i].unit && strcmp(parts[i].unit, parts[least].unit) != 0) {
				char text[100];
				double number = number_of(parts[i].number) * (sizes[i] / sizes[least]);
				snprintf(text, sizeof(text), "%.15g %s", number, parts[least].unit);
				struct tree *value = tree_scalar(arena, arena_strdup(arena, text), tree_get(map, names[i])->place);
				map = tree_map_put(arena, map, tree_key(map, names[i]), value);
			}
		}
		if (fits) {
			break;
		}
	}
	return map;
}

static bool read_ends(const struct tree *map, struct open_range *range, struct diagnostics *diagnostics)
{
	const struct tree *from = tree_get(map, "from"), *to = tree_get(map, "to");
	struct quantity first, last;
	if (!from || !to || from->kind != TREE_SCALAR || to->kind != TREE_SCALAR || !quantity_split(from->text, &first) ||
		!quantity_split(to->text, &last)) {
		diagnostics_error(diagnostics, map->place, "a range needs numbers as its `from` and `to`");
		return false;
	}
	range->unit = *last.unit ? last.unit : first.unit;
	for (range->kind = RANGE_DURATION; *range->unit && range->kind <= RANGE_BANDWIDTH; range->kind++) {
		if (read_as(range->kind, from->text, &range->from) && read_as(range->kind, to->text, &range->to)) {
			range->whole = range->kind == RANGE_BYTES;
			return true;
		}
	}
	range->kind = RANGE_PLAIN;
	range->from = number_of(first.number);
	range->to = number_of(last.number);
	if (strcmp(first.unit, last.unit) != 0 && range->from != 0 && range->to != 0) {
		diagnostics_error(diagnostics, to->place,
			"a range's `from` and `to` must have units of one kind, got `%s` and `%s`", excerpt(from->text).text,
			excerpt(to->text).text);
		return false;
	}
	return true;
}

static const char *check_numbers(const struct open_range *range, bool has_factor)
{
	if (range->from == range->to && !has_factor) {
		return "the range's `from` and `to` are equal";
	}
	if (!(fmax(fabs(range->from), fabs(range->to)) < (range->kind == RANGE_PLAIN ? 1e300 : 9e18))) {
		return "the range is too long";
	}
	if ((has_factor || range->logarithmic) && fmin(range->from, range->to) <= 0) {
		return "a range with `factor` or `scale: log` needs `from` and `to` above 0";
	}
	if (has_factor &&
		(range->factor <= 0 || range->factor == 1 || (range->factor - 1) * (range->to - range->from) < 0)) {
		return "this `factor` does not lead from the start of the range to its end: write a number such as 2 or 0.5";
	}
	return NULL;
}

/* Reads a member of a distribution, in the unit of its centre. A missing member leaves `out` as it is. */
static bool read_member(const struct open_range *range, const char *name, double *out, struct diagnostics *diagnostics)
{
	const struct tree *value = tree_get(range->map, name);
	struct quantity quantity;
	if (!value) {
		return true;
	}
	bool good = value->kind == TREE_SCALAR && quantity_split(value->text, &quantity);
	if (good && range->kind == RANGE_PLAIN) {
		*out = number_of(quantity.number);
		good = *out == 0 || !strcmp(quantity.unit, range->unit);
	} else if (good) {
		good = read_as(range->kind, value->text, out);
	}
	if (!good) {
		diagnostics_error(
			diagnostics, value->place, "`%s` must be a number with the distribution's kind of unit", name);
	}
	return good;
}

static bool has_members(const struct tree *map, const char *allowed, const char *centre, const char *spread)
{
	bool has = tree_get(map, centre) && tree_get(map, spread);
	for (size_t i = 0; i < map->n; i++) {
		has = has && is_one_of(map->keys[i]->text, allowed);
	}
	return has;
}

/* The share of a distribution that lies below a value, before it is cut off. Bisection inverts the quantile function,
 * which gives the same bits on every machine. */
static double share_below(const struct open_range *range, double value)
{
	const double distance = range->logarithmic ? real_log(value / range->centre) : value - range->centre;
	double low = 0, high = 1;
	for (int step = 0; step < DBL_MANT_DIG - 1; step++) {
		const double middle = (low + high) / 2;
		*(real_normal_quantile(middle) <= distance / range->spread ? &low : &high) = middle;
	}
	return low;
}

static bool read_distribution(const struct tree *name, struct open_range *range, struct diagnostics *diagnostics)
{
	const struct tree *map = range->map;
	const bool is_log = name->kind == TREE_SCALAR && !strcmp(name->text, "lognormal");
	const struct tree *centre = tree_get(map, is_log ? "median" : "mean"), *sigma = tree_get(map, "sigma");
	struct quantity quantity;
	bool good = is_log ? has_members(map, "distribution|median|sigma|from|to", "median", "sigma")
					   : has_members(map, "distribution|mean|sd|from|to", "mean", "sd");
	good = good && (is_log || (name->kind == TREE_SCALAR && !strcmp(name->text, "normal")));
	good = good && centre->kind == TREE_SCALAR && quantity_split(centre->text, &quantity);
	if (!good ||
		(is_log && (sigma->kind != TREE_SCALAR || quantity_real(sigma->text, &range->spread) != QUANTITY_FINE))) {
		diagnostics_error(diagnostics, map->place,
			"write {distribution: normal, mean: 20 ms, sd: 5 ms} or {distribution: lognormal, median: 20 ms, sigma: 0.25}; "
			"`from` and `to` may cut it off");
		return false;
	}
	range->is_normal = true;
	range->logarithmic = is_log;
	range->unit = quantity.unit;
	range->centre = number_of(quantity.number);
	for (enum range_kind kind = RANGE_DURATION; *range->unit && kind <= RANGE_BANDWIDTH; kind++) {
		double stored;
		if (read_as(kind, centre->text, &stored)) {
			range->kind = kind;
			range->centre = stored;
		}
	}
	range->whole = range->kind == RANGE_BYTES;
	if (!read_member(range, "sd", &range->spread, diagnostics)) {
		return false;
	}
	const double reach = NORMAL_REACH * range->spread;
	range->from = is_log ? range->centre * real_exp(-reach) : range->centre - reach;
	range->to = is_log ? range->centre * real_exp(reach) : range->centre + reach;
	if (!read_member(range, "from", &range->from, diagnostics) || !read_member(range, "to", &range->to, diagnostics)) {
		return false;
	}
	if (range->spread > 0 && range->from < range->to && (!is_log || (range->centre > 0 && range->from >= 0))) {
		range->shares[0] = tree_get(map, "from") ? share_below(range, range->from) : 0;
		range->shares[1] = tree_get(map, "to") ? share_below(range, range->to) : 1;
		return true;
	}
	diagnostics_error(diagnostics, map->place,
		is_log ? "the distribution needs a `median` and a `sigma` above 0, and a `from` between 0 and its `to`"
			   : "the distribution needs an `sd` above 0, and a `from` below its `to`");
	return false;
}

bool open_range_read(const struct tree *map, struct open_range *range, struct diagnostics *diagnostics)
{
	*range = (struct open_range){.map = map};
	if (tree_get(map, "distribution")) {
		return read_distribution(tree_get(map, "distribution"), range, diagnostics);
	}
	const struct tree *factor = tree_get(map, "factor"), *scale = tree_get(map, "scale");
	for (size_t i = 0; i < map->n; i++) {
		const char *key = map->keys[i]->text;
		if (!is_one_of(key, factor ? "from|to|factor" : "from|to|scale")) {
			diagnostics_error(diagnostics, map->keys[i]->place,
				"`%s` does not fit this range: a range has `from`, `to` and one of `step`, `factor` and `scale`",
				excerpt(key).text);
			return false;
		}
	}
	if (scale && (scale->kind != TREE_SCALAR || !is_one_of(scale->text, "log|linear"))) {
		diagnostics_error(diagnostics, scale->place, "the `scale` of a range must be linear or log");
		return false;
	}
	range->logarithmic = scale && !strcmp(scale->text, "log");
	if (factor && (factor->kind != TREE_SCALAR || quantity_real(factor->text, &range->factor) != QUANTITY_FINE)) {
		range->factor = 0;
	}
	if (!read_ends(map, range, diagnostics)) {
		return false;
	}
	const char *wrong = check_numbers(range, factor != NULL);
	if (wrong) {
		diagnostics_error(diagnostics, map->place, "%s", wrong);
	}
	return !wrong;
}

static double with_digits(double value, int digits)
{
	char text[40];
	snprintf(text, sizeof(text), "%.*e", digits - 1, value);
	return strtod(text, NULL);
}

/* Rounds to four digits, or to more if the numbers that must stay apart differ only by the share `width`. */
static double rounded(const struct open_range *range, double value, double width)
{
	int digits = 4;
	while (width < .5 && digits < 15) {
		width *= 10;
		digits++;
	}
	value = range->whole ? round(value) : with_digits(value, digits);
	return fmin(fmax(value, fmin(range->from, range->to)), fmax(range->from, range->to));
}

static struct tree *scalar_of(struct arena *arena, const struct open_range *range, double value)
{
	char text[160];
	if (range->kind == RANGE_DURATION || range->kind == RANGE_BYTES) {
		(range->kind == RANGE_BYTES ? bytes_print : duration_print)(llround(value), text, sizeof(text));
	} else if (range->kind != RANGE_PLAIN) {
		(range->kind == RANGE_RATE ? rate_print : bandwidth_print)(value, text, sizeof(text));
	} else if (range->whole && fabs(value) < WHOLE_MAX) {
		snprintf(text, sizeof(text), "%lld", llround(value));
	} else {
		char digits[64];
		real_print(value, digits, sizeof(digits));
		snprintf(text, sizeof(text), "%s%s%.60s", digits, *range->unit ? " " : "", range->unit);
	}
	return tree_scalar(arena, arena_strdup(arena, text), range->map->place);
}

static double relative_width(const struct open_range *range)
{
	return fabs(range->to - range->from) / fmax(fabs(range->from), fabs(range->to));
}

/* The i-th of the n values. Powers of factors such as 2 and 0.5 stay exact, and a search reaches the end of its range. */
static double value_at(const struct open_range *range, double factor, size_t i, size_t n)
{
	if (i == 0 || (range->factor == 0 && i + 1 == n)) {
		return i == 0 ? range->from : range->to;
	}
	if (factor == 0) {
		return rounded(range, range->from + (range->to - range->from) * (double)i / SEARCH_STEPS, 1);
	}
	double value = range->from * real_pow(factor, (double)i);
	if (factor == floor(factor) || 1 / factor == floor(1 / factor)) {
		return rounded(range, value, 1e-8);
	}
	return rounded(range, value, 100 * fabs(factor - 1));
}

struct tree *open_range_values(struct arena *arena, const struct open_range *range, struct diagnostics *diagnostics)
{
	double factor = range->factor, count = SEARCH_STEPS + 1;
	if (factor == 0 && fmin(range->from, range->to) > 0) {
		factor = 1 + (SEARCH_FACTOR - 1) * fmin(1, 2 * relative_width(range)); /* a narrow range has finer steps */
		factor = range->from < range->to ? factor : 1 / factor;
	}
	if (factor != 0) {
		count = floor((real_log(range->to) - real_log(range->from)) / real_log(factor) + 1e-9) + 1 +
			(range->factor == 0);
	}
	if (!(count >= 1 && count <= SWEEP_POINTS_MAX)) {
		diagnostics_error(diagnostics, range->map->place, "the range has more than %d values", SWEEP_POINTS_MAX);
		return NULL;
	}
	struct tree *list = arena_new(arena, struct tree);
	*list = (struct tree){.kind = TREE_LIST, .place = range->map->place};
	list->values = arena_array(arena, struct tree *, (size_t)count);
	for (size_t i = 0; i < (size_t)count; i++) {
		struct tree *value = scalar_of(arena, range, value_at(range, factor, i, (size_t)count));
		if (list->n == 0 || strcmp(value->text, list->values[list->n - 1]->text) != 0) {
			list->values[list->n++] = value;
		}
	}
	return list;
}

static double normal_at(const struct open_range *range, double share)
{
	const double low = range->shares[0], high = range->shares[1];
	const double z = real_normal_quantile(fmin(fmax(low + share * (high - low), 1e-300), nextafter(1, 0)));
	return range->logarithmic ? range->centre * real_exp(z * range->spread) : range->centre + z * range->spread;
}

struct tree *open_range_at(struct arena *arena, const struct open_range *range, double share)
{
	assert(share >= 0 && share < 1);
	if (range->is_normal) {
		return scalar_of(arena, range, rounded(range, normal_at(range, share), relative_width(range)));
	}
	/* Each integer stands for the interval up to the next one, so that the ends are as likely as their neighbours. */
	double low = fmin(range->from, range->to), high = fmax(range->from, range->to) + range->whole;
	double value = low + share * (high - low);
	if (range->logarithmic) {
		value = real_exp(real_log(low) + share * (real_log(high) - real_log(low)));
	}
	return scalar_of(arena, range, rounded(range, range->whole ? floor(value) : value, relative_width(range)));
}
