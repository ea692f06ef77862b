/* Converts values of parameters between the scenario's text and their stored form. The kinds are described in
 * base/vocabulary/param_kind.c. */
#include "named_validators.h"
#include "files/table_files.h"

#include "sim/distribution.h"
#include "base/param_kind.h"
#include "base/sort_order.h"

#include <errno.h>
#include <float.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#define CHOICES_MAX 64

/* --- Words instead of a value --- */

/* The index of a word in "a|b|c", or -1. */
static int index_of(const char *text, const char *words)
{
	size_t n = strlen(text);
	int i = 0;
	for (const char *word = words; word; i++) {
		const char *end = word;
		while (*end != '\0' && *end != '|') {
			end++;
		}
		if ((size_t)(end - word) == n && !memcmp(word, text, n)) {
			return i;
		}
		word = *end == '|' ? end + 1 : NULL;
	}
	return -1;
}

bool is_one_of(const char *text, const char *words)
{
	return index_of(text, words) >= 0;
}

static bool store_word(struct reader *reader, const struct param_word *word, enum param_kind kind, void *at)
{
	int64_t value = !word->validators ? word->value : reader->n_validators ? reader->n_validators : 1;
	enum param_kind element = param_kinds[kind].element;
	switch (param_kinds[kind].storage) {
	case STORED_INTEGER:
		*(int64_t *)at = value;
		return true;
	case STORED_REAL:
		*(double *)at = (double)value;
		return true;
	case STORED_MONEY:
		*(money *)at = value;
		return true;
	case STORED_PAIR:
		return store_word(reader, word, element, at) &&
			store_word(reader, word, element, (char *)at + param_size(element));
	case STORED_TEXT:
	case STORED_TABLE:
	case STORED_LIST:
		memset(at, 0, param_size(kind));
		return true;
	default:
		return false;
	}
}

static bool read_word(struct reader *reader, const struct tree *value, const struct param *param, void *at)
{
	struct param_word word;
	for (size_t i = 0; value->kind == TREE_SCALAR && (word = param_word(param, i)).words; i++) {
		/* Many programs read `off` as a boolean, and write it back as `false`. */
		if (is_one_of(value->text, word.words) ||
			(strcasecmp(value->text, "false") == 0 && is_one_of("off", word.words))) {
			return store_word(reader, &word, param->kind, at);
		}
	}
	return false;
}

/* Appends the word for a stored number. False if it has none. */
static bool print_word(struct text *out, const struct param *param, enum param_storage storage, const void *at)
{
	struct param_word word;
	for (size_t i = 0; (word = param_word(param, i)).words; i++) {
		bool same = storage == STORED_INTEGER ? *(const int64_t *)at == word.value
			: storage == STORED_REAL          ? *(const double *)at == (double)word.value
											  : false;
		if (same && !word.validators) {
			text_add_n(out, word.words, strcspn(word.words, "|"));
			return true;
		}
	}
	return false;
}

/* --- Single values --- */

bool param_holds(const struct param *param, double value)
{
	bool above_min = (param->flags & PARAM_EXCLUDE_MIN) ? value > param->min : value >= param->min;
	bool has_max = param->max > param->min || (param->max == param->min && param->max != 0);
	return above_min && (!has_max || value <= param->max);
}

/* The digits of a number from the first to the last that is not 0. */
static size_t significant_digits(const char *text)
{
	size_t n = 0, n_significant = 0;
	for (text += strspn(text, "+-0._"); *text != '\0' && *text != 'e' && *text != 'E'; text++) {
		n += *text >= '0' && *text <= '9';
		n_significant = *text >= '1' && *text <= '9' ? n : n_significant;
	}
	return n_significant;
}

enum quantity_problem read_quantity(const struct reader *reader, enum param_kind kind, const char *text, void *value)
{
	const struct param_kind_info *info = &param_kinds[kind];
	double number;
	if (!reader->plain_numbers || !info->units || quantity_real(text, &number) != QUANTITY_FINE) {
		return info->read(text, value);
	}
	if (kind == PARAM_AMOUNT && number >= 1e6) {
		return QUANTITY_NO_UNIT; /* probably in 10^-18 ether, as without `plain_numbers` */
	}
	const char *unit = kind == PARAM_BYTES ? "B" : info->unit + (kind == PARAM_RATE); /* `1/s` is written `/s` */
	char whole[200];
	snprintf(whole, sizeof(whole), "%s %s", text, unit);
	enum quantity_problem problem = info->read(whole, value);
	if (problem == QUANTITY_FRACTION && kind == PARAM_DURATION) {
		snprintf(whole, sizeof(whole), "%.9f s", number); /* computed times have more digits than the clock */
		problem = info->read(whole, value);
	}
	return problem;
}

/* Notes a number without a unit that was probably meant in milliseconds or Mbit/s. */
static void note_implausible(
	struct reader *reader, const struct tree *value, enum param_kind kind, const struct key_path *path)
{
	double plain;
	if ((kind != PARAM_DURATION && kind != PARAM_BANDWIDTH) || quantity_real(value->text, &plain) != QUANTITY_FINE) {
		return;
	}
	const struct path_text key = path_text(path);
	bool long_delay = (strstr(key.text, "network.") && plain >= 1) || (strstr(key.text, "protocol.") && plain >= 50);
	if (kind == PARAM_DURATION && long_delay) {
		diagnostics_warning(reader->diagnostics, value->place,
			"%s: %g means %g seconds; write `%g ms` for milliseconds, or `%g s`", key.text, plain, plain, plain, plain);
	} else if (kind == PARAM_BANDWIDTH && plain > 0 && plain <= 1e4) {
		diagnostics_warning(reader->diagnostics, value->place,
			"%s: %g means %g bit/s; write it with a unit, such as `%g Mbit/s`", key.text, plain, plain, plain);
	}
}

static bool read_number(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path)
{
	const struct param_kind_info *info = &param_kinds[param->kind];
	union {
		int64_t integer;
		double real;
		money amount;
	} number = {0};
	bool percent = param->kind == PARAM_REAL && (param->flags & PARAM_PERCENT);
	enum quantity_problem problem = percent ? quantity_percent(value->text, &number.real)
											: read_quantity(reader, param->kind, value->text, &number);
	if (problem) {
		return refuse_number(reader, value, param, path, problem);
	}
	if (param->kind == PARAM_REAL && param->unit && !strcmp(param->unit, "ether") &&
		significant_digits(value->text) > DBL_DIG) {
		diagnostics_error(reader->diagnostics, value->place,
			"%s: %s ether cannot be paid exactly: round it to %d digits", path_text(path).text,
			excerpt(value->text).text, DBL_DIG);
		return false;
	}
	if (info->storage == STORED_REAL && number.real == 0) {
		number.real = 0; /* avoids -0 */
	}
	double size = 0;
	(void)param_number(param->kind, &number, &size);
	if (!param_holds(param, size)) {
		return size > param->min ? refuse_number(reader, value, param, path, QUANTITY_TOO_LARGE)
								 : refuse_value(reader, value, param, path);
	}
	if (reader->plain_numbers) {
		note_implausible(reader, value, param->kind, path);
	}
	memcpy(at, &number, param_size(param->kind));
	return true;
}

int bool_of(const char *text)
{
	static const char *const bool_words[] = {
		"off", "on", "false", "true", "no", "yes", "0", "1", "disabled", "enabled"};
	for (size_t i = 0; i < sizeof(bool_words) / sizeof(bool_words[0]); i++) {
		if (!strcasecmp(text, bool_words[i])) {
			return i % 2;
		}
	}
	return -1;
}

static bool read_choice(
	struct reader *reader, const struct tree *value, const struct param *param, int *at, const struct key_path *path)
{
	int off = index_of("off", param->choices), on = index_of("on", param->choices);
	int choice = index_of(value->text, param->choices);
	if (choice < 0 && strcasecmp(value->text, "false") == 0) {
		choice = off;
	}
	/* `yes` means `on` in choices that include on and off. */
	if (choice < 0 && off >= 0 && on >= 0 && bool_of(value->text) >= 0) {
		choice = bool_of(value->text) ? on : off;
	}
	if (choice >= 0) {
		*at = choice;
		return true;
	}
	const char *names[CHOICES_MAX], *word = param->choices;
	size_t n = 0;
	for (; n < CHOICES_MAX && *word; word += strcspn(word, "|"), word += *word == '|') {
		names[n++] = text_part(reader->scratch, word, strcspn(word, "|"));
	}
	refuse_value(reader, value, param, path);
	const char *nearest = nearest_name(value->text, names, n);
	if (nearest) {
		diagnostics_note(reader->diagnostics, "did you mean `%s`?", nearest);
	} else if (param->help) {
		diagnostics_note(reader->diagnostics, "%s", param->help);
	}
	return false;
}

static bool read_path(struct reader *reader, const struct tree *value, const char **at, const struct key_path *path)
{
	const char *file = file_path(reader, value);
	if (!*value->text || access(file, R_OK) != 0) {
		diagnostics_error(reader->diagnostics, value->place, "%s: `%s` can't be read: %s", path_text(path).text,
			excerpt(value->text).text, *value->text ? strerror(errno) : "the name is empty");
		note_folders(reader, value);
		return false;
	}
	*at = intern_text(&reader->interned, file);
	return true;
}

static bool read_scalar(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path)
{
	if (value->kind != TREE_SCALAR && param_kinds[param->kind].storage != STORED_TABLE) {
		return value->kind != TREE_BAD && refuse_value(reader, value, param, path);
	}
	switch (param_kinds[param->kind].storage) {
	case STORED_BOOL:
		*(bool *)at = bool_of(value->text) == 1;
		return bool_of(value->text) >= 0 || refuse_value(reader, value, param, path);
	case STORED_CHOICE:
		return read_choice(reader, value, param, at, path);
	case STORED_TEXT:
		if (param->kind == PARAM_PATH) {
			return read_path(reader, value, at, path);
		}
		*(const char **)at = intern_text(&reader->interned, value->text);
		return true;
	case STORED_TABLE:
		return read_table(reader, value, param, at, path);
	default:
		return read_number(reader, value, param, at, path);
	}
}

/* --- Validators --- */

static bool read_node(struct reader *reader, const struct tree *value, const struct param *param, uint32_t *out,
	const struct key_path *path)
{
	int64_t node = 0;
	if (value->kind == TREE_BAD) {
		return false;
	}
	bool client = value->kind == TREE_SCALAR && (param->flags & PARAM_CLIENTS) && !strncmp(value->text, "client ", 7);
	if (!client && names_source(reader, value, path)) {
		return read_source(reader, value, out, path);
	}
	if (value->kind != TREE_SCALAR || quantity_integer(value->text + (client ? 7 : 0), &node) != QUANTITY_FINE ||
		(client && (node < 0 || node >= SIM_NODES_MAX))) {
		return refuse_value(reader, value, param, path);
	}
	if (client) {
		*out = NODE_CLIENT + (uint32_t)node; /* the workload checks the number later */
		return true;
	}
	const char *list = path->up != NULL && path->up->up != NULL ? path->up->up->word : NULL;
	if (reader->population > 0 && list != NULL && !strcmp(list, "attacks") && !strcmp(param->name, "nodes") &&
		node >= 0) {
		*out = (uint32_t)node; /* the attack checks whether it is a client or a validator */
		if (node < reader->population || node < reader->n_validators) {
			return true;
		}
		diagnostics_error(reader->diagnostics, value->place, "%s: there is no client or validator %lld",
			path_text(path).text, (long long)node);
		return false;
	}
	uint32_t n = reader->n_validators;
	if (node < 0 || node >= (n ? n : SIM_NODES_MAX)) {
		diagnostics_error(
			reader->diagnostics, value->place, "%s: there is no validator %lld", path_text(path).text, (long long)node);
		if (n == 1) {
			diagnostics_note(reader->diagnostics, "there is one validator, 0");
		} else if (n) {
			diagnostics_note(reader->diagnostics, "%u validators are numbered 0 to %u", n, n - 1);
		}
		return false;
	}
	*out = (uint32_t)node;
	return true;
}

/* Returns the entries of a list. A value that may replace a list with one entry is its only entry. */
static struct tree *const *entries_of(const struct tree *const *value, size_t *n)
{
	bool list = (*value)->kind == TREE_LIST;
	*n = list ? (*value)->n : 1;
	return list ? (*value)->values : (struct tree *const *)(uintptr_t)value;
}

static const char *const node_words[] = {[NODES_ALL] = "all", [NODES_HALF] = "half", [NODES_OTHER_HALF] = "other-half"};

static bool read_nodes(struct reader *reader, const struct tree *value, const struct param *param,
	struct node_list *out, const struct key_path *path)
{
	*out = (struct node_list){.given = true};
	const bool has_halves = (param->flags & PARAM_HALVES) != 0;
	for (int word = NODES_ALL; word <= NODES_OTHER_HALF && has_halves && value->kind == TREE_SCALAR; word++) {
		if (!strcmp(value->text, node_words[word])) {
			out->word = (enum node_word)word;
			return true;
		}
	}
	if (value->kind == TREE_SCALAR && !strcmp(value->text, "leader") && !has_halves) {
		out->leader = true;
		return true;
	}
	if (value->kind == TREE_MAP) {
		return refuse_value(reader, value, param, path);
	}
	const size_t n_words = has_halves ? NODES_OTHER_HALF - NODES_ALL + 1 : 0;
	if (reports_slip_in_nodes(reader, value, &node_words[NODES_ALL], n_words, path)) {
		return false;
	}
	size_t n;
	struct tree *const *entries = entries_of(&value, &n);
	uint32_t *nodes = arena_array(reader->scratch, uint32_t, n + 1);
	const bool takes_leader = param->kind == PARAM_NODES && !has_halves;
	bool good = true;
	for (size_t i = 0; i < n && !diagnostics_full(reader->diagnostics); i++) {
		const bool is_read = read_node(reader, entries[i], param, &nodes[i], path);
		if (!is_read && takes_leader && entries[i]->kind == TREE_SCALAR && !strcmp(entries[i]->text, "leader")) {
			diagnostics_note(reader->diagnostics, "`leader` cannot be part of a list: write `%s: leader`", param->name);
		}
		good &= is_read;
	}
	if (!good) {
		return false;
	}
	const uint32_t *stored = nodes;
	if (reader->has_seats && (param->flags & PARAM_SEATS) != 0) {
		stored = memcpy(arena_array(reader->scratch, uint32_t, n + 1), nodes, n * sizeof(*nodes));
	}
	sort_stable(nodes, n, sizeof(*nodes), order_indices);
	for (size_t i = 1; i < n; i++) {
		if (nodes[i] == nodes[i - 1]) {
			diagnostics_error(reader->diagnostics, value->place, "%s: %s %u is named twice", path_text(path).text,
				nodes[i] < NODE_CLIENT ? "validator" : "client", nodes[i] % NODE_CLIENT);
			return false;
		}
	}
	out->n = n;
	out->nodes = intern(&reader->interned, stored, n * sizeof(*nodes));
	return true;
}

/* --- Lists --- */

/* PARAM_DURATION_RANGE. */
static bool read_pair(struct reader *reader, const struct tree *value, const struct param *param, sim_time *out,
	const struct key_path *path)
{
	bool two = value->kind == TREE_LIST && value->n == 2;
	for (size_t i = 0; i < 2 && two; i++) {
		two = value->values[i]->kind == TREE_SCALAR || value->values[i]->kind == TREE_BAD;
	}
	if (!two) {
		return refuse_value(reader, value, param, path);
	}
	struct param element = *param;
	element.kind = param_kinds[param->kind].element;
	bool good = read_scalar(reader, value->values[0], &element, &out[0], path);
	good &= read_scalar(reader, value->values[1], &element, &out[1], path);
	if (good && out[0] > out[1]) {
		diagnostics_error(
			reader->diagnostics, value->place, "%s: the range ends before it begins", path_text(path).text);
		return false;
	}
	return good;
}

/* PARAM_NUMBERS by a distribution: a number for each validator. */
static bool read_distribution(struct reader *reader, const struct tree *value, const struct param *param,
	struct number_list *out, const struct key_path *path)
{
	struct param plugin = *param;
	struct plugin_value law = {0};
	char error[256] = "";
	plugin.kind = PARAM_PLUGIN;
	plugin.flags = PARAM_REQUIRED;
	if (!read_plugin(reader, value, &plugin, &law, path)) {
		return false;
	}
	uint32_t n = reader->n_validators;
	double *numbers = arena_array(reader->scratch, double, n);
	const struct distribution *distribution = (const void *)law.plugin;
	bool good = n == 0 || distribution->fill(law.settings, numbers, n, error);
	for (uint32_t i = 0; i < n && good; i++) {
		good = numbers[i] >= param->min && numbers[i] <= param->max;
		if (!good) {
			snprintf(error, sizeof(error), "validator %u has %.15g, outside the range from %g to %g", i, numbers[i],
				param->min, param->max);
		}
	}
	if (!good) {
		diagnostics_error(reader->diagnostics, value->place, "%s: %s", path_text(path).text, error);
		return false;
	}
	*out = (struct number_list){n, intern(&reader->interned, numbers, n * sizeof(*numbers))};
	return true;
}

/* Each time must be later than the one before it. */
static bool times_ascend(
	struct reader *reader, const sim_time *times, struct tree *const *entries, size_t n, const struct key_path *path)
{
	for (size_t i = 1; i < n; i++) {
		if (times[i] <= times[i - 1]) {
			diagnostics_error(reader->diagnostics, entries[i]->place, "%s: the times must ascend, and %s does not",
				path_text(path).text, excerpt(entries[i]->text).text);
			return false;
		}
	}
	return true;
}

/* Reads lists of all kinds except PARAM_PLUGINS. */
static bool read_list(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path)
{
	bool times = param->kind == PARAM_DURATIONS, names = param->kind == PARAM_NAMES;
	bool groups = param->kind == PARAM_GROUPS, numbers = param->kind == PARAM_NUMBERS;
	memset(at, 0, param_size(param->kind));
	if (numbers && value->kind != TREE_LIST && param->registry) {
		return read_distribution(reader, value, param, at, path);
	}
	if (value->kind == TREE_LIST ? value->n == 0 && (times || numbers)
								 : value->kind == TREE_MAP || !(times || names)) { /* a single entry need not be in a
																					* list */
		return refuse_value(reader, value, param, path);
	}
	struct param element = *param;
	element.kind = param_kinds[param->kind].element;
	size_t n, size = param_size(element.kind);
	struct tree *const *entries = entries_of(&value, &n);
	char *values = arena_alloc(reader->scratch, (n + 1) * size);
	bool good = true;
	for (size_t i = 0; i < n && !diagnostics_full(reader->diagnostics); i++) {
		const struct key_path entry = {path, NULL, i};
		if (names && entries[i]->kind != TREE_SCALAR) {
			return refuse_value(reader, value, param, path);
		}
		if (!groups) {
			good &= read_scalar(reader, entries[i], &element, values + i * size, numbers ? &entry : path);
		} else if (entries[i]->kind == TREE_LIST) {
			good &= read_nodes(reader, entries[i], &element, (void *)(values + i * size), &entry);
		} else {
			good = entries[i]->kind != TREE_BAD && refuse_value(reader, entries[i], param, path);
		}
	}
	if (!good || (times && !times_ascend(reader, (void *)values, entries, n, path))) {
		return false;
	}
	const struct value_list list = {n, intern(&reader->interned, values, n * size)};
	memcpy(at, &list, sizeof(list));
	return true;
}

/* PARAM_CHAIN: choices that are applied in order, stored in one number. */
static bool read_chain(
	struct reader *reader, const struct tree *value, const struct param *param, int *out, const struct key_path *path)
{
	bool good = value->n <= PARAM_CHAIN_MAX;
	unsigned chain = 0, n = 0;
	if (!good) {
		diagnostics_error(reader->diagnostics, value->place, "%s: the list may have at most %d entries, got %zu",
			path_text(path).text, PARAM_CHAIN_MAX, value->n);
	}
	for (size_t i = 0; i < value->n && good; i++) {
		const struct key_path entry = {path, NULL, i};
		int choice = 0;
		good = read_scalar(reader, value->values[i], param, &choice, &entry);
		if (choice != 0) {
			chain |= (unsigned)choice << (PARAM_CHAIN_BITS * n++);
		}
	}
	*out = (int)chain;
	return good;
}

/* --- Any value --- */

/* Stores a swept value as a number when it is matched with a parameter for the first time. */
static void note_swept(
	struct reader *reader, const struct tree *value, const struct param *param, const void *at, bool is_word)
{
	struct swept_cell *cell = NULL;
	for (size_t i = 0; i < reader->n_swept && !cell; i++) {
		cell = reader->swept[i]->tree == value && !reader->swept[i]->typed ? reader->swept[i] : NULL;
	}
	if (!cell) {
		return;
	}
	const struct plugin *plain;
	const struct param *main = param->kind == PARAM_PLUGIN ? plain_param(param->registry, &plain) : NULL;
	const struct param_kind_info *info = &param_kinds[main ? main->kind : param->kind];
	int64_t quantity;
	cell->typed = true;
	cell->unit = info->unit ? info->unit : param->unit && !param_is_validator(param) ? param->unit : "";
	if (is_word || value->kind != TREE_SCALAR || !info->read ||
		(main && read_quantity(reader, main->kind, value->text, &quantity) != QUANTITY_FINE)) {
		return;
	}
	at = main ? &quantity : at; /* a number in place of a plugin */
	cell->is_real = param_number(main ? main->kind : param->kind, at, &cell->real);
	cell->real /= info->per_unit;
	cell->is_int = info->storage == STORED_INTEGER && info->per_unit == 1;
	cell->integer = cell->is_int ? *(const int64_t *)at : 0;
}

bool read_value(
	struct reader *reader, const struct tree *value, const struct param *param, void *at, const struct key_path *path)
{
	if (value->kind == TREE_BAD) {
		return false;
	}
	if (tree_is_null(value) && param->fallback && !*param->fallback) {
		*(const char **)at = intern_text(&reader->interned, "");
		return true;
	}
	static const struct tree nothing = {.kind = TREE_LIST};
	if (tree_is_null(value) && param->fallback && !strcmp(param->fallback, "[]")) {
		value = &nothing; /* all entries are comments */
	}
	if (tree_is_null(value)) {
		diagnostics_error(reader->diagnostics, value->place, "%s has no value", path_text(path).text);
		if (!(param->flags & PARAM_REQUIRED)) {
			diagnostics_note(reader->diagnostics, "leave the key out to use its default%s%s",
				param->fallback ? ", " : "", param->fallback ? param->fallback : "");
		}
		return false;
	}
	enum param_storage storage = param_kinds[param->kind].storage;
	const struct tree *table = param->each ? as_table(reader, value, &distribution_registry) : NULL;
	value = table ? table : value;
	bool is_word = read_word(reader, value, param, at);
	const struct tree *given = value;
	value = is_word ? value : without_names(reader, value, param, path);
	if (value == NULL) {
		return false;
	}
	bool good = is_word                                            ? true
		: param->each && value->kind != TREE_SCALAR                ? read_by_validator(reader, value, param, at, path)
		: value->kind == TREE_LIST && (param->flags & PARAM_CHAIN) ? read_chain(reader, value, param, at, path)
		: param->kind == PARAM_PLUGINS                             ? read_plugins(reader, value, param, at, path)
		: storage == STORED_PLUGIN                                 ? read_plugin(reader, value, param, at, path)
		: storage == STORED_NODES                                  ? read_nodes(reader, value, param, at, path)
		: storage == STORED_PAIR                                   ? read_pair(reader, value, param, at, path)
		: storage == STORED_LIST                                   ? read_list(reader, value, param, at, path)
																   : read_scalar(reader, value, param, at, path);
	if (good) {
		note_swept(reader, given, param, at, is_word || value != given);
	}
	return good;
}

/* --- Printing --- */

static void print_choice(struct text *out, const struct param *param, int index)
{
	const char *word = param->choices;
	if ((param->flags & PARAM_CHAIN) && index >> PARAM_CHAIN_BITS) {
		const char *before = "[";
		for (; index; index >>= PARAM_CHAIN_BITS, before = ", ") {
			text_add(out, before);
			print_choice(out, param, index & ((1 << PARAM_CHAIN_BITS) - 1));
		}
		text_add(out, "]");
		return;
	}
	for (; index > 0; index--) {
		word += strcspn(word, "|") + 1;
	}
	text_add_n(out, word, strcspn(word, "|"));
}

static void print_nodes(struct text *out, const struct node_list *nodes)
{
	if (nodes->leader || nodes->word != NODES_LISTED) {
		text_add(out, nodes->leader ? "leader" : node_words[nodes->word]);
		return;
	}
	text_add(out, "[");
	for (size_t i = 0; i < nodes->n; i++) {
		char number[32];
		snprintf(number, sizeof(number), "%s%s%u", i ? ", " : "", nodes->nodes[i] < NODE_CLIENT ? "" : "client ",
			nodes->nodes[i] % NODE_CLIENT);
		text_add(out, number);
	}
	text_add(out, "]");
}

static void print_single(struct text *out, const struct param *param, const struct tree *tree, const void *at);

/* "[a, b]", of the kind `element`. */
static void print_entries(struct text *out, const struct param *param, const void *values, size_t n)
{
	struct param element = *param;
	element.kind = param_kinds[param->kind].element;
	text_add(out, "[");
	for (size_t i = 0; i < n; i++) {
		text_add(out, i ? ", " : "");
		print_single(out, &element, NULL, (const char *)values + i * param_size(element.kind));
	}
	text_add(out, "]");
}

static void print_single(struct text *out, const struct param *param, const struct tree *tree, const void *at)
{
	const struct param_kind_info *info = &param_kinds[param->kind];
	char number[80];
	switch (info->storage) {
	case STORED_REAL:
		/* -1 means that another key replaces this one, so it is not printed. */
		if (*(const double *)at == -1 && param->fallback && !strcmp(param->fallback, "-1")) {
			break;
		}
		__attribute__((fallthrough));
	case STORED_INTEGER:
	case STORED_MONEY:
		if (!print_word(out, param, info->storage, at)) {
			info->print(at, number, sizeof(number));
			text_add(out, number);
		}
		break;
	case STORED_BOOL:
		text_add(out, *(const bool *)at ? "on" : "off");
		break;
	case STORED_CHOICE:
		print_choice(out, param, *(const int *)at);
		break;
	case STORED_PAIR:
		if (!print_word(out, param, param_kinds[info->element].storage, at)) {
			print_entries(out, param, at, 2);
		}
		break;
	case STORED_NODES:
		if (((const struct node_list *)at)->given) {
			print_nodes(out, at);
		}
		break;
	case STORED_LIST: {
		struct value_list list;
		memcpy(&list, at, sizeof(list));
		bool optional = param->kind == PARAM_DURATIONS || param->kind == PARAM_NUMBERS; /* an empty list means that the
																						 * value is not given */
		if (param->kind != PARAM_PLUGINS && (list.n > 0 || !optional)) {
			print_entries(out, param, list.values, list.n);
		}
		break;
	}
	case STORED_TEXT:
		if (param->kind == PARAM_STRING) {
			const char *text = *(const char *const *)at;
			if (text) {
				tree_emit_scalar(text, out);
			} else {
				text_add(out, (param->flags & PARAM_NONE) ? "none" : "");
			}
			break;
		}
		__attribute__((fallthrough));
	case STORED_TABLE:
		if (tree) {
			tree_emit_flow(tree, out);
		}
		break;
	case STORED_PLUGIN:
		break;
	}
}

void print_value(struct text *out, const struct param *param, const struct tree *tree, const void *at)
{
	const struct value_list *list = param_by_validator(param, at);
	if (!list || list->n == 0) {
		print_single(out, param, tree, at);
		return;
	}
	for (size_t i = 0; i < list->n; i++) {
		text_add(out, i ? ", " : "[");
		print_single(out, param, NULL, (const char *)list->values + i * param_size(param->kind));
	}
	text_add(out, "]");
}
