/* Reads the options that choose the fitted rows and keys, and the values among which each key is searched. */
#include "fitting.h"

#include "base/for_python.h"
#include "base/param_kind.h"
#include "base/text.h"
#include "scenarios/as_data.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SEARCH_FACTOR 1000 /* around the scenario's value */

char *list_take(struct arena *arena, const char **list)
{
	*list += strspn(*list, ", ");
	if (**list == '\0') {
		return NULL;
	}
	char *item = arena_strdup(arena, *list);
	size_t n = strcspn(item, ",");
	*list += n;
	while (item[n - 1] == ' ') {
		n--;
	}
	item[n] = '\0';
	return item;
}

/* --- Rows --- */

static bool choose_span(struct fit *fit, const char *span)
{
	char *end;
	const unsigned long first = strtoul(span, &end, 10);
	const unsigned long last = *end == '-' ? strtoul(end + 1, &end, 10) : first;
	if (*end != '\0' || first < 1 || first > last || last > fit->n_table_rows) {
		return table_input_fail(fit->request.table,
			FOR_CALLER("[[--rows]] takes `all`, or numbers of rows from 1 to %zu, as in 1,3,5-7; got '%s'"),
			fit->n_table_rows, excerpt(span).text);
	}
	for (size_t row = first - 1; row < last; row++) {
		if (first == last && !fit->rows[row].is_measured) {
			return table_input_refuse(
				fit->request.table, "row %zu, in line %u, has no measured value to fit", row + 1, fit->rows[row].line);
		}
		fit->rows[row].is_fitted = fit->rows[row].is_measured;
	}
	return true;
}

bool fitted_rows_choose(struct fit *fit)
{
	const char *list = fit->request.rows;
	if (fit->request.keys == NULL) {
		return list == NULL ||
			table_input_fail(fit->request.table, FOR_CALLER("[[--rows]] chooses the rows of a fit: add [[--fit KEY]]"));
	}
	const bool all = list == NULL || strcmp(list, "all") == 0;
	for (const char *span; !all && (span = list_take(&fit->arena, &list)) != NULL;) {
		if (!choose_span(fit, span)) {
			return false;
		}
	}
	bool any = false;
	for (struct fit_row *row = fit->rows; row < fit->rows + fit->n_table_rows; row++) {
		row->is_fitted |= all && row->is_measured;
		any |= row->is_fitted;
	}
	return any || table_input_refuse(fit->request.table, "none of the chosen rows has a measured value to fit");
}

/* --- Keys --- */

/* Prints the reader's own sentence if the key does not exist. It suggests the right spelling. */
static bool refuse_key(struct fit *fit, const char *path)
{
	struct diagnostics *diagnostics = diagnostics_create();
	const struct scenario_change change = {path, "0"};
	scenario_close(scenario_variant(fit->request.file, 0, &change, 1, diagnostics));
	const char *unknown = diagnostics_text_of_code(diagnostics, "unknown_key");
	if (unknown != NULL) {
		table_input_fail(fit->request.table, FOR_CALLER("[[--fit]]: %s"), unknown);
	} else {
		table_input_fail(fit->request.table,
			FOR_CALLER(
				"[[--fit]]: `%s` is not a key with one number in this scenario; `synod check` prints all keys with their values"),
			excerpt(path).text);
	}
	diagnostics_destroy(diagnostics);
	return false;
}

/* A row may have a plugin that the scenario itself lacks. */
static bool find_given(struct fit *fit, struct fit_key *key)
{
	const struct fit_point given = point_given();
	bool found = true;
	for (size_t row = fit->n_table_rows; row-- > 0 && found;) {
		struct diagnostics *silent = diagnostics_create();
		struct scenario_file *file = row_scenario(fit, &fit->rows[row], &given, silent);
		found = scenario_number_key(scenario_point(file, 0), key->path, &key->given);
		if (found) { /* the parameters of a script belong to its scenario */
			struct param *param = arena_new(&fit->arena, struct param);
			param->kind = key->given.param->kind;
			key->given.param = param;
		}
		scenario_close(file);
		diagnostics_destroy(silent);
	}
	return found;
}

static bool read_bound(const struct param *param, const char *text, double *value)
{
	union {
		int64_t whole;
		double real;
	} stored;
	return param_kinds[param->kind].read(text + strspn(text, " "), &stored) == QUANTITY_FINE &&
		param_number(param->kind, &stored, value);
}

static bool read_search(struct fit *fit, struct fit_key *key, char *range)
{
	char *colon = strchr(range, ':');
	if (colon != NULL) {
		*colon = '\0';
	}
	const struct param *param = key->given.param;
	if (colon == NULL || !read_bound(param, range, &key->least) || !read_bound(param, colon + 1, &key->most) ||
		key->least <= 0 || key->least >= key->most) {
		return table_input_fail(fit->request.table,
			"the search of `%s` needs two rising values above 0, as in LOW:HIGH, and each must be %s", key->path,
			param_kinds[param->kind].expected);
	}
	return true;
}

/* A key that is 0 or unlimited gives no scale. False: its kind gives none either. */
static bool choose_search(struct fit_key *key)
{
	const double given = key->given.value;
	const enum param_kind kind = key->given.param->kind;
	if (given > 0 && isfinite(given)) {
		key->least = value_moved(key->given.param, given / SEARCH_FACTOR, 0);
		key->most = value_moved(key->given.param, given * SEARCH_FACTOR, 0);
	} else if (kind == PARAM_DURATION) {
		key->least = 1e3;
		key->most = 1e10;
	} else if (kind == PARAM_BYTES) {
		key->least = 1e3;
		key->most = 1e9;
	} else if (kind == PARAM_BANDWIDTH) {
		key->least = 1e5;
		key->most = 1e12;
	} else if (isfinite(key->given.most)) {
		key->least = key->given.most / 1e6;
		key->most = key->given.most;
	}
	return key->most > 0;
}

static bool check_unused(const struct fit *fit, const char *path)
{
	for (size_t key = 0; key < fit->n_keys; key++) {
		if (strcmp(fit->keys[key].path, path) == 0) {
			return table_input_fail(fit->request.table, FOR_CALLER("[[--fit]] names `%s` twice"), excerpt(path).text);
		}
	}
	for (size_t column = 0; column < fit->n_columns; column++) {
		for (size_t row = 0; row < fit->n_table_rows && strcmp(fit->columns[column].key, path) == 0; row++) {
			if (fit->rows[row].settings[column] != NULL) {
				return table_input_refuse(
					fit->request.table, "`%s` is a column, so it cannot be fitted: remove one of the two", path);
			}
		}
	}
	return true;
}

static bool read_key(struct fit *fit, char *item)
{
	struct table_input *table = fit->request.table;
	char *range = strchr(item, '=');
	if (range != NULL) {
		*range++ = '\0';
	}
	struct fit_key key = {.path = item, .has_limits = range != NULL};
	if (!check_unused(fit, item) || (!find_given(fit, &key) && !refuse_key(fit, item))) {
		return false;
	}
	if (key.given.is_by_validator) {
		return table_input_fail(
			table, FOR_CALLER("[[--fit]]: `%s` has a value for each validator; give it a single value first"), item);
	}
	if (range != NULL && !read_search(fit, &key, range)) {
		return false;
	}
	if (range == NULL && !choose_search(&key)) {
		return table_input_fail(table,
			FOR_CALLER(
				"[[--fit]]: `%s` has no value to begin with; set one, or write [[--fit |fit={\"]]%s[[=LOW:HIGH|\": (LOW, HIGH)}]]"),
			item, item);
	}
	const bool is_whole = param_kinds[key.given.param->kind].storage == STORED_INTEGER;
	key.least = fmax(fmax(is_whole ? ceil(key.least) : key.least, key.given.least), is_whole);
	key.most = fmin(key.most, key.given.most);
	if (key.least >= key.most) {
		return table_input_fail(table, FOR_CALLER("[[--fit]]: these values are outside the range of `%s`"), item);
	}
	key.start = fmin(fmax(key.given.value, key.least), key.most);
	fit->keys[fit->n_keys++] = key;
	return true;
}

/* The rows take the place of a sweep. One that they leave open would have to be chosen by chance. */
static bool check_sweep(const struct fit *fit)
{
	const struct scenario_file *file = fit->request.file;
	for (size_t swept = 0; swept < scenario_n_swept(file); swept++) {
		const char *path = scenario_swept_key(file, swept);
		for (size_t key = 0; key < fit->n_keys; key++) {
			if (strcmp(fit->keys[key].path, path) == 0) {
				return table_input_fail(
					fit->request.table, "the scenario sweeps `%s`, so it cannot be fitted: give it one value", path);
			}
		}
		size_t n_set = 0;
		for (size_t column = 0; column < fit->n_columns; column++) {
			for (size_t row = 0; row < fit->n_table_rows && strcmp(fit->columns[column].key, path) == 0; row++) {
				n_set += fit->rows[row].settings[column] != NULL;
			}
		}
		if (n_set < fit->n_table_rows && scenario_n_points(file) > 1) {
			return table_input_fail(fit->request.table,
				FOR_CALLER(
					"the scenario sweeps `%s`, and the table does not give it in each row: add this column, or remove the sweep "
					"with [[--set sweep=none --set zip=none|set={\"sweep\": None, \"zip\": None}]]"),
				path);
		}
	}
	return true;
}

bool fitted_keys_read(struct fit *fit)
{
	const char *list = fit->request.keys;
	for (char *item; list != NULL && (item = list_take(&fit->arena, &list)) != NULL;) {
		if (fit->n_keys == FIT_KEYS_MAX) {
			return table_input_fail(fit->request.table, FOR_CALLER("[[--fit]] takes at most %d keys"), FIT_KEYS_MAX);
		}
		if (!read_key(fit, item)) {
			return false;
		}
	}
	if (list != NULL && fit->n_keys == 0) {
		return table_input_fail(fit->request.table,
			FOR_CALLER("[[--fit]] needs keys, such as node.receive_per_mb,network.transport.window"));
	}
	return check_sweep(fit);
}
