/* The kinds of parameters (sim/param.h): one table, param_kinds, with an entry for each kind.
 *
 * All generic code for settings uses this table: reading and printing scenarios (scenarios/reader/values/values.c),
 * finding equal settings, cache keys, `synod list`. A new kind of number or list only needs a new entry. A
 * value with a new way of storage also needs a `case` in the code that reads, prints and compares values. */
#ifndef SIM_PARAM_KIND_H
#define SIM_PARAM_KIND_H

#include "sim/param.h"
#include "base/quantity.h"

enum param_storage {
	STORED_INTEGER, /* int64_t */
	STORED_REAL,    /* double */
	STORED_MONEY,   /* money */
	STORED_BOOL,    /* bool */
	STORED_CHOICE,  /* int */
	STORED_TEXT,    /* const char *; NULL: not set */
	STORED_NODES,   /* struct node_list */
	STORED_TABLE,   /* const struct csv_table *; NULL: not set */
	STORED_PLUGIN,  /* struct plugin_value */
	STORED_PAIR,    /* two values of the kind `element` */
	STORED_LIST,    /* a count, and a pointer to as many values of the kind `element` */
};

struct param_kind_info {
	enum param_storage storage;
	enum param_kind element;
	const char *expected; /* the expected value in messages: "a duration such as 20 ms" */
	const char *listed;   /* the name in `synod list`: "duration" */
	/* For numbers; NULL for all other kinds. */
	enum quantity_problem (*read)(const char *text, void *value);
	void (*print)(const void *value, char *out, size_t size);
	double per_unit; /* the stored value of 1 `unit`: 1e9 (ns) for "s" */
	/* For numbers with a unit; NULL for plain ones. */
	const char *unit;            /* the unit in result files */
	const char *noun;            /* "a duration" */
	const char *const *units;    /* the units that scenarios may use, ending with NULL */
	const char *common_units[2]; /* units that the author may have meant if the number has none: "ms", "s" */
};

extern const struct param_kind_info param_kinds[];

/* The parameter with this name in a table that ends with PARAM_END; NULL: none. `table` may be NULL. */
const struct param *param_find(const struct param *table, const char *name);

/* The size of a value in bytes. */
size_t param_size(enum param_kind kind);

/* Converts a number, or the index of a switch or choice, to a double. False for values of other kinds. */
[[nodiscard]] bool param_number(enum param_kind kind, const void *value, double *out);

/* Returns the list of values by validator for a parameter whose single value is at `value`. NULL: the
 * parameter has no such list. */
struct value_list *param_by_validator(const struct param *param, const void *value);

/* Words that a scenario may use instead of a value. */
struct param_word {
	const char *words; /* "off|unlimited": each is read, the first is printed; NULL: there are no more */
	int64_t value;     /* the stored value; strings, tables and lists are empty then */
	bool validators;   /* the value is the number of validators */
};
struct param_word param_word(const struct param *param, size_t i);

/* Serialises the content of settings: equal settings give equal bytes, independently of their addresses. */
struct content_sink {
	void (*add)(struct content_sink *sink, const void *bytes, size_t n);
	bool tables_by_address; /* equal tables share one address, so that the address may stand for their content */
};
void param_content(const struct param *param, const void *value, struct content_sink *sink);
/* Serialises a plugin's name and the parameters that `counts` selects. NULL: all parameters. */
void plugin_content(
	const struct plugin_value *value, bool (*counts)(const struct param *param), struct content_sink *sink);

#endif
