#include "base/param_kind.h"

#include <string.h>

/* Wrappers with a common type for the table, around the functions for each type of number. */
#define NUMBER(name, type) \
	static enum quantity_problem read_##name(const char *text, void *value) \
	{ \
		return quantity_##name(text, value); \
	} \
	static void print_##name(const void *value, char *out, size_t size) \
	{ \
		name##_print(*(const type *)value, out, size); \
	}

NUMBER(integer, int64_t)
NUMBER(real, double)
NUMBER(duration, sim_time)
NUMBER(rate, double)
NUMBER(bytes, int64_t)
NUMBER(bandwidth, double)
NUMBER(amount, money)

/* clang-format off */
#define PLAIN(name) read_##name, print_##name, .per_unit = 1
#define WITH_UNIT(name, size, si, article, ...) \
	read_##name, print_##name, .per_unit = (size), .unit = (si), .noun = (article), .units = name##_units, \
	.common_units = {__VA_ARGS__}

const struct param_kind_info param_kinds[] = {
	[PARAM_INT] = {STORED_INTEGER, 0, "a whole number", "whole number", PLAIN(integer)},
	[PARAM_REAL] = {STORED_REAL, 0, "a number", "number", PLAIN(real)},
	[PARAM_BOOL] = {STORED_BOOL, 0, "on or off", "on or off"},
	[PARAM_DURATION] = {STORED_INTEGER, 0, "a duration such as 20 ms", "duration",
		WITH_UNIT(duration, 1e9, "s", "a duration", "ms", "s")},
	[PARAM_DURATION_RANGE] = {STORED_PAIR, PARAM_DURATION, "two durations such as [150 ms, 300 ms]",
		"[duration, duration]"},
	[PARAM_DURATIONS] = {STORED_LIST, PARAM_DURATION, "a list of durations such as [5 s, 20 s]", "list of durations"},
	[PARAM_NUMBERS] = {STORED_LIST, PARAM_REAL, "a list of numbers such as [1, 2.5]", "list of numbers"},
	[PARAM_RATE] = {STORED_REAL, 0, "a rate such as 100 /s", "rate", WITH_UNIT(rate, 1, "1/s", "a rate", "/s")},
	[PARAM_BYTES] = {STORED_INTEGER, 0, "a size such as 64 KiB", "bytes",
		WITH_UNIT(bytes, 1, "bytes", "a size", "B", "KiB")},
	[PARAM_BANDWIDTH] = {STORED_REAL, 0, "a bandwidth such as 1 Gbit/s", "bandwidth",
		WITH_UNIT(bandwidth, 1, "bit/s", "a bandwidth", "Mbit/s", "Gbit/s")},
	[PARAM_AMOUNT] = {STORED_MONEY, 0, "an amount such as 0.1 ether", "amount",
		WITH_UNIT(amount, 1e18, "ether", "an amount", "ether", "gwei")},
	[PARAM_CHOICE] = {STORED_CHOICE, 0, "one of ", "choice"},
	[PARAM_STRING] = {STORED_TEXT, 0, "a text", "text"},
	[PARAM_PATH] = {STORED_TEXT, 0, "a file's name", "file"},
	[PARAM_NODES] = {STORED_NODES, 0, "a list of validators such as [0, 1]", "list of validators"},
	[PARAM_NAMES] = {STORED_LIST, PARAM_STRING, "a list of names", "list of names"},
	[PARAM_GROUPS] = {STORED_LIST, PARAM_NODES, "a list of lists of validators such as [[0, 1], [2, 3]]",
		"list of lists of validators"},
	[PARAM_TABLE] = {STORED_TABLE, 0, "a file's name", "file"},
	[PARAM_MATRIX] = {STORED_TABLE, 0, "a built-in matrix or a CSV file's name", "name or file"},
	[PARAM_PLUGIN] = {STORED_PLUGIN, 0, "a kind or {kind: ...}", "plugin"},
	[PARAM_PLUGINS] = {STORED_LIST, PARAM_PLUGIN, "a list of {kind: ...}", "list"},
};
/* clang-format on */

const struct param *param_find(const struct param *table, const char *name)
{
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		if (param->name[0] == name[0] && strcmp(param->name, name) == 0) {
			return param;
		}
	}
	return NULL;
}

size_t param_size(enum param_kind kind)
{
	static const size_t sizes[] = {
		[STORED_INTEGER] = sizeof(int64_t),
		[STORED_REAL] = sizeof(double),
		[STORED_MONEY] = sizeof(money),
		[STORED_BOOL] = sizeof(bool),
		[STORED_CHOICE] = sizeof(int),
		[STORED_TEXT] = sizeof(const char *),
		[STORED_NODES] = sizeof(struct node_list),
		[STORED_TABLE] = sizeof(const struct csv_table *),
		[STORED_PLUGIN] = sizeof(struct plugin_value),
		[STORED_LIST] = sizeof(struct value_list),
	};
	const struct param_kind_info *info = &param_kinds[kind];
	return info->storage == STORED_PAIR ? 2 * param_size(info->element) : sizes[info->storage];
}

bool param_number(enum param_kind kind, const void *value, double *out)
{
	switch (param_kinds[kind].storage) {
	case STORED_INTEGER:
		*out = (double)*(const int64_t *)value;
		return true;
	case STORED_REAL:
		*out = *(const double *)value;
		return true;
	case STORED_MONEY:
		*out = (double)*(const money *)value;
		return true;
	case STORED_BOOL:
		*out = *(const bool *)value;
		return true;
	case STORED_CHOICE:
		*out = *(const int *)value;
		return true;
	default:
		return false;
	}
}

struct value_list *param_by_validator(const struct param *param, const void *value)
{
	return param->each == 0 ? NULL : (void *)((uintptr_t)value - param->offset + param->each);
}

struct param_word param_word(const struct param *param, size_t i)
{
	const unsigned with_words = PARAM_AUTO | PARAM_N | PARAM_NONE;
	if ((param->flags & with_words) == 0 && param->no_limit.words == NULL) {
		return (struct param_word){NULL};
	}
	const struct {
		bool is_there;
		struct param_word word;
	} all[] = {
		{param->flags & PARAM_AUTO, {"auto", PARAM_AUTO_VALUE}},
		{param->flags & PARAM_N, {"n", .validators = true}},
		{param->flags & PARAM_NONE, {"none", -1}},
		{param->no_limit.words != NULL, {param->no_limit.words, param->no_limit.value}},
	};
	for (size_t k = 0; k < sizeof(all) / sizeof(all[0]); k++) {
		if (all[k].is_there && i-- == 0) {
			return all[k].word;
		}
	}
	return (struct param_word){NULL};
}

static void add_text(const char *text, struct content_sink *sink)
{
	size_t n = text == NULL ? SIZE_MAX : strlen(text);
	sink->add(sink, &n, sizeof(n));
	sink->add(sink, text, text == NULL ? 0 : n);
}

static void add_table(const struct csv_table *table, struct content_sink *sink)
{
	if (sink->tables_by_address || table == NULL) {
		sink->add(sink, &table, sizeof(table));
		return;
	}
	sink->add(sink, &table->n_columns, sizeof(table->n_columns));
	sink->add(sink, &table->n_rows, sizeof(table->n_rows));
	for (size_t i = 0; i < table->n_columns; i++) {
		add_text(table->column_names == NULL ? NULL : table->column_names[i], sink);
	}
	sink->add(sink, table->cells, table->n_rows * table->n_columns * sizeof(*table->cells));
}

static void add_value(enum param_kind kind, const void *value, struct content_sink *sink)
{
	const struct param_kind_info *info = &param_kinds[kind];
	size_t size = param_size(kind);
	switch (info->storage) {
	case STORED_INTEGER:
	case STORED_REAL: /* never -0 */
	case STORED_MONEY:
	case STORED_BOOL:
	case STORED_CHOICE:
	case STORED_PAIR:
		sink->add(sink, value, size);
		break;
	case STORED_TEXT:
		add_text(*(const char *const *)value, sink);
		break;
	case STORED_NODES: {
		const struct node_list *nodes = value;
		const uint64_t head[] = {(uint64_t)nodes->word << 1 | nodes->leader, nodes->given, nodes->n};
		sink->add(sink, head, sizeof(head));
		sink->add(sink, nodes->nodes, nodes->n * sizeof(*nodes->nodes));
		break;
	}
	case STORED_TABLE:
		add_table(*(const struct csv_table *const *)value, sink);
		break;
	case STORED_PLUGIN:
		plugin_content(value, NULL, sink);
		break;
	case STORED_LIST: {
		struct value_list list;
		memcpy(&list, value, sizeof(list));
		sink->add(sink, &list.n, sizeof(list.n));
		for (size_t i = 0; i < list.n; i++) {
			add_value(info->element, (const char *)list.values + i * param_size(info->element), sink);
		}
		break;
	}
	}
}

void param_content(const struct param *param, const void *value, struct content_sink *sink)
{
	const struct value_list *list = param_by_validator(param, value);
	if (list != NULL) {
		sink->add(sink, &list->n, sizeof(list->n));
		sink->add(sink, list->values, list->n * param_size(param->kind));
	}
	add_value(param->kind, value, sink);
}

void plugin_content(
	const struct plugin_value *value, bool (*counts)(const struct param *param), struct content_sink *sink)
{
	add_text(value->plugin == NULL ? NULL : value->plugin->name, sink);
	const struct param *param = value->plugin == NULL ? NULL : value->plugin->params;
	for (; param != NULL && param->name != NULL; param++) {
		if (counts == NULL || counts(param)) {
			param_content(param, (const char *)value->settings + param->offset, sink);
		}
	}
}
