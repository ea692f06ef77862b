/* Lists all registries that a scenario can refer to, by following the parameters for plugins, and all tables. */
#include "scenarios/scenario.h"

#include "workloads/app.h"
#include "workloads/rewards.h"
#include "workloads/workload.h"

#include <string.h>

static size_t find(const struct param *table, const struct registry **out, size_t n, size_t max)
{
	for (const struct param *param = table; param && param->name; param++) {
		bool known = !param->registry;
		for (size_t i = 0; i < n && !known; i++) {
			known = !strcmp(out[i]->plural, param->registry->plural);
		}
		if (known || n == max) {
			continue;
		}
		out[n++] = param->registry;
		for (size_t i = 0; param->registry->plugins[i]; i++) {
			n = find(param->registry->plugins[i]->params, out, n, max);
		}
	}
	return n;
}

size_t scenario_registries(const struct registry **out, size_t max)
{
	return find(scenario_params, out, 0, max);
}

static bool is_among(const char *name, const struct table *const *tables, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (tables[i]->name[0] == name[0] && strcmp(tables[i]->name, name) == 0) {
			return true;
		}
	}
	return false;
}

/* Applications for rewards follow the workloads. All strategies share one application. */
static const struct app *app_number(size_t i)
{
	size_t n = 0;
	while (workload_registry.plugins[n] != NULL) {
		n++;
	}
	const struct reward_strategy *first = (const void *)reward_registry.plugins[0];
	return i < n ? (const struct app *)workload_registry.plugins[i] : i == n && first != NULL ? first->treasury : NULL;
}

size_t scenario_tables(const struct table **out, size_t max)
{
	size_t n = 0;
	for (; n < TABLE_N && n < max; n++) {
		out[n] = &result_tables[n];
	}
	for (const struct table *table = named_tables; table->name != NULL && n < max; table++) {
		out[n++] = table;
	}
	const struct app *app;
	for (size_t i = 0; (app = app_number(i)) != NULL; i++) {
		for (const struct table *table = app->tables; table != NULL && table->name != NULL; table++) {
			if (n < max && !is_among(table->name, out, n)) {
				out[n++] = table;
			}
		}
	}
	return n;
}

const struct table *scenario_own_table(const struct scenario *scenario, const char *name)
{
	const struct app *app = (const void *)scenario->workload.plugin;
	for (const struct table *table = app == NULL ? NULL : app->tables; table != NULL && table->name != NULL; table++) {
		if (table->columns != NULL && strcmp(table->name, name) == 0) {
			return table;
		}
	}
	return NULL;
}

size_t scenario_table_bringers(const struct table *table, const struct plugin **out, size_t max)
{
	size_t n = 0;
	const struct app *app;
	for (size_t i = 0; (app = app_number(i)) != NULL && n < max; i++) {
		const struct table *own = app->tables;
		while (own != NULL && own->name != NULL && strcmp(own->name, table->name) != 0) {
			own++;
		}
		if (own != NULL && own->name != NULL) {
			out[n++] = &app->plugin;
		}
	}
	return n;
}

static bool has_name(const struct name_list *names, const char *name)
{
	for (size_t i = 0; i < names->n && name != NULL; i++) {
		if (names->names[i][0] == name[0] && strcmp(names->names[i], name) == 0) {
			return true;
		}
	}
	return false;
}

size_t scenario_record_words(const char *out[SCENARIO_TABLES_MAX])
{
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX), n_words = 0;
	for (size_t t = 0; t < n; t++) {
		if (!tables[t]->always && tables[t]->with == NULL) {
			out[n_words++] = tables[t]->name;
		}
	}
	const struct app *app;
	for (size_t i = 0; (app = app_number(i)) != NULL;
		 i++) { /* a module's table may have the name of one without a word */
		for (const struct table *own = app->tables; own != NULL && own->name != NULL; own++) {
			const bool has_word = own->columns != NULL && !own->always && own->with == NULL;
			if (has_word && n_words < SCENARIO_TABLES_MAX &&
				!has_name(&(struct name_list){.n = n_words, .names = out}, own->name)) {
				out[n_words++] = own->name;
			}
		}
	}
	return n_words;
}

const char *scenario_record_word(size_t i)
{
	const char *words[SCENARIO_TABLES_MAX];
	return i < scenario_record_words(words) ? words[i] : NULL;
}

bool scenario_records(const struct scenario *scenario, const struct table *table)
{
	const struct name_list *words = &scenario->record;
	return table->always || has_name(words, table_word(table)) || has_name(words, table->too) ||
		(table->faults && has_name(words, "readings")); /* whose figure shades the faults */
}
