/* Reads parameters with one value for all validators or one for each (`each` in sim/param.h): from a list, a
 * distribution with its median, or a file. */
#include "params.h"

#include "sim/distribution.h"
#include "base/param_kind.h"

#include <math.h>
#include <string.h>

/* The value that corresponds to 1 in a distribution. Files contain ms, like all files of times, or Mbit/s.
 * Other distributions consist of shares in descending order, and the scenario gives the median of the values.
 * Returns a negative number on error. */
static double unit_of(struct reader *reader, const struct tree *value, const struct param *single,
	const struct number_list *shares, const struct key_path *path)
{
	const struct key_path at = {path, "median", 0};
	const struct tree *median = tree_get(value, "median");
	union {
		int64_t ns;
		double bps;
	} stored;
	double middle = 0;
	if (tree_get(value, "file")) {
		return 1e6;
	}
	if (!median) {
		diagnostics_error(reader->diagnostics, value->place, "%s needs a `median`: the median value of all validators",
			path_text(path).text);
		diagnostics_note(
			reader->diagnostics, "write median: %s", single->kind == PARAM_BANDWIDTH ? "1 Gbit/s" : "50 us");
		return -1;
	}
	if (!read_value(reader, median, single, &stored, &at)) {
		return -1;
	}
	(void)param_number(single->kind, &stored, &middle);
	size_t n = shares->n;
	return n == 0 ? 1 : middle * 2 / (shares->numbers[(n - 1) / 2] + shares->numbers[n / 2]);
}

static bool read_distribution(struct reader *reader, const struct tree *value, const struct param *single,
	struct value_list *out, const struct key_path *path)
{
	char columns[80]; /* of a file */
	const char *dot = strrchr(single->name, '.');
	snprintf(columns, sizeof(columns), "%.40s/any (%s)|@validator", dot ? dot + 1 : single->name,
		single->kind == PARAM_BANDWIDTH ? "Mbit/s" : "ms");
	const struct param numbers = {.name = single->name,
		.kind = PARAM_NUMBERS,
		.max = 1e18,
		.registry = &distribution_registry,
		.columns = columns};
	const struct tree *distribution = tree_get(value, "file") ? value
															  : tree_map_remove(reader->scratch, value, "median");
	struct number_list shares;
	if (!read_value(reader, distribution, &numbers, &shares, path)) {
		return false;
	}
	double unit = unit_of(reader, value, single, &shares, path);
	size_t size = param_size(single->kind);
	char *values = arena_alloc(reader->scratch, (shares.n + 1) * size);
	for (size_t i = 0; i < shares.n && unit >= 0; i++) {
		double number = floor(shares.numbers[i] * unit + .5); /* an integer in ns or bit/s */
		if (!(number < 9e18) || !param_holds(single, number)) {
			diagnostics_error(reader->diagnostics, value->place,
				"%s: the distribution gives validator %zu the value %g %s, which is outside the allowed range",
				path_text(path).text, i, shares.numbers[i] * unit / 1e6,
				single->kind == PARAM_BANDWIDTH ? "Mbit/s" : "ms");
			return false;
		}
		const int64_t integer = (int64_t)number;
		memcpy(values + i * size, single->kind == PARAM_BANDWIDTH ? (const void *)&number : &integer, size);
	}
	*out = (struct value_list){shares.n, intern(&reader->interned, values, shares.n * size)};
	return unit >= 0;
}

static bool read_listed(struct reader *reader, const struct tree *value, const struct param *single,
	struct value_list *out, const struct key_path *path)
{
	size_t size = param_size(single->kind);
	char *values = arena_alloc(reader->scratch, value->n * size);
	bool good = true;
	for (size_t i = 0; i < value->n && !diagnostics_full(reader->diagnostics); i++) {
		const struct key_path at = {path, NULL, i};
		good &= read_value(reader, value->values[i], single, values + i * size, &at);
	}
	*out = (struct value_list){value->n, intern(&reader->interned, values, value->n * size)};
	return good;
}

bool read_by_validator(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path)
{
	struct param single = *param;
	struct value_list list;
	single.each = 0;
	single.flags &= PARAM_EXCLUDE_MIN; /* validators only have numbers, not words */
	single.no_limit.words = NULL;
	memset(at, 0, param_size(param->kind));
	if (value->kind == TREE_LIST && value->n == 0) {
		return refuse_value(reader, value, param, path);
	}
	bool good = value->kind == TREE_LIST ? read_listed(reader, value, &single, &list, path)
										 : read_distribution(reader, value, &single, &list, path);
	if (good) {
		*param_by_validator(param, at) = list;
	}
	return good;
}
