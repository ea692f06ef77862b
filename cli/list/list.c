/* `synod list`: prints the contents of the registries and their tables. */
#include "list.h"

#include "base/memory.h"
#include "command.h"
#include "glossary.h"
#include "list_brief.h"
#include "list_facts.h"
#include "list_json.h"
#include "list_notes.h"
#include "list_registry.h"
#include "list_schema.h"
#include "shipped_scenarios.h"

#include "lab/run.h"
#include "protocols/graph_events.h"
#include "scenarios/scenario.h"
#include "sim/distribution.h"
#include "base/text_wrap.h"
#include "base/param_kind.h"
#include "workloads/rules.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--json", NULL, NULL, "print JSON: an object with a member for each list"},
	{"--long", NULL, NULL, "print every entry of a long list with its parameters"},
	{"--schema", NULL, NULL, "print a JSON Schema of scenarios, with which editors complete keys and show their help"},
	{0},
};

#define NAMES_MAX 1024 /* candidates for spelling suggestions */

/* Lists that are not registries. */
static const char *const others[] = {"kpis", "keys", "tables", "scenarios", "glossary", "facts", "notes"};
enum { LIST_KPIS, LIST_KEYS, LIST_TABLES, LIST_SCENARIOS, LIST_GLOSSARY, LIST_FACTS, LIST_NOTES, OTHERS };

static void print_column(const struct column *column)
{
	bool unit = column->unit[0] != '\0' && column->sort != SORT_SHARE; /* the help text of a share states it */
	printf("  %-24s %s%s%s%s%s", column->name, strlen(column->name) < 24 ? "" : " ", column->help, unit ? " (" : "",
		unit ? column->unit : "", unit ? ")" : "");
}

static void print_views(const char *kpi)
{
	static const char *const words[] = {[VIEW_RUN] = "the events of the whole run",
		[VIEW_CLIENTS] = "the answers that clients accept",
		[VIEW_HONEST] = "all honest validators",
		[VIEW_REPLICA] = "one honest replica"};
	const unsigned views = kpi_views(kpi);
	unsigned n = 0;
	for (unsigned view = VIEW_RUN; view <= VIEW_REPLICA; view++) {
		if ((views >> view & 1) != 0) {
			printf("%s %s", n++ == 0 ? "; is based on" : " or, in another workload,", words[view]);
		}
	}
}

static void print_kpi(const struct kpi_list *kpis, size_t i, const char *value_unit)
{
	const struct column column = kpi_column(kpis->kpis[i], value_unit);
	print_column(&column);
	print_views(column.name);
	static const char *const covers[] = {
		"; covers only finished work", "", "; is incomplete if the run ends before the event that it measures"};
	printf("%s%s", covers[kpis->kpis[i]->covers],
		kpis->kpis[i]->neither_is_better ? "; neither higher nor lower is better" : "");
	const char *only[REGISTRIES_MAX], *heading = kpis->kpis[i]->shown.heading;
	size_t n = kpi_bringers(kpis, i, only, REGISTRIES_MAX);
	for (size_t k = 0; k < n; k++) {
		printf("%s `%s`", k == 0 ? "; only with" : ",", only[k]);
	}
	if (protocol_graphs_have_kpi(column.name)) {
		printf(" and scripts on a DAG");
	}
	if (heading != NULL) {
		printf("; `%s` in the table of `synod run`", heading);
	}
	printf("\n");
}

#define THE_UNIT "the workload's unit"

static void print_kpis(void)
{
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	printf("kpis\n\n");
	for (size_t i = 0; i < kpis.n; i++) {
		print_kpi(&kpis, i, THE_UNIT);
	}
	printf("\n");
}

static void print_keys(void)
{
	printf("keys of a scenario\n\n");
	list_params(scenario_params);
	printf("\n");
}

/* Prints which files contain the table. */
static void print_when(const struct table *table)
{
	if (table->always) {
		return;
	}
	printf("; record: [%s]", table_word(table));
	if (table->too != NULL) {
		printf(" or [%s]", table->too);
	}
	if (table_find(table->name) == TABLE_N) {
		const struct plugin *apps[REGISTRIES_MAX];
		size_t n = scenario_table_bringers(table, apps, REGISTRIES_MAX);
		for (size_t i = 0; i < n; i++) {
			printf("%s `%s`", i == 0 ? "; only with" : ",", apps[i]->name);
		}
	}
}

static void print_table(const struct table *table)
{
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	bool runs = table == &result_tables[TABLE_RUNS];
	printf("%s: %s", table->name, table->help);
	print_when(table);
	printf("\n\n");
	struct table_schema schema = table_describe(table);
	for (size_t i = 0; i < schema.n_columns; i++) {
		if (!runs || kpi_find(&kpis, schema.columns[i].name) < 0) {
			print_column(&schema.columns[i]);
			printf("\n");
		}
	}
	free((void *)(uintptr_t)schema.columns);
	printf("%s\n", runs ? "  also a column for each swept key and for each KPI (`synod list kpis`)\n" : "");
}

/* Prints the columns of all tables in result files. KPIs have a list of their own. */
static void print_tables(void)
{
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	for (size_t t = 0; t < n; t++) {
		print_table(tables[t]);
	}
}

/* Prints a key of the scenario, by its path or the last part of it, or all keys of a section: `stop.time`,
 * `mac`, `stop`. */
static bool print_key_named(const char *name)
{
	size_t n = strlen(name);
	bool found = false;
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		const char *dot = strchr(param->name, '.');
		bool section = strncmp(param->name, name, n) == 0 && (param->name[n] == '\0' || param->name[n] == '.');
		if (section || (dot != NULL && strcmp(dot + 1, name) == 0)) {
			const struct param one[] = {*param, PARAM_END};
			printf("%s", found ? "" : "keys of a scenario\n\n");
			list_params(one);
			found = true;
		}
	}
	printf("%s", found ? "\n" : "");
	return found;
}

static bool says_the_same(const struct param *a, const struct param *b)
{
	const char *x = a->fallback == NULL ? "" : a->fallback, *y = b->fallback == NULL ? "" : b->fallback;
	return strcmp(a->help, b->help) == 0 && strcmp(x, y) == 0 && a->min == b->min && a->max == b->max;
}

/* Prints a parameter of the plugins in one registry. Plugins with the same description share one entry. */
static bool print_param_of(const struct registry *registry, const char *name)
{
	bool found = false;
	for (size_t i = 0; registry->plugins[i] != NULL; i++) {
		const struct param *param = param_find(registry->plugins[i]->params, name);
		bool told = param == NULL;
		for (size_t k = 0; k < i && !told; k++) {
			const struct param *before = param_find(registry->plugins[k]->params, name);
			told = before != NULL && says_the_same(before, param);
		}
		if (told) {
			continue;
		}
		printf("%s: ", registry->plural);
		for (size_t k = i; registry->plugins[k] != NULL; k++) {
			const struct param *other = param_find(registry->plugins[k]->params, name);
			if (other != NULL && says_the_same(other, param)) {
				printf("%s%s", k == i ? "" : ", ", registry->plugins[k]->name);
			}
		}
		const struct param one[] = {*param, PARAM_END};
		printf("\n\n");
		list_params(one);
		printf("\n");
		found = true;
	}
	return found;
}

/* Prints the table's columns with this name. A heading in the table of `synod run` also names a KPI. */
static bool print_columns_of(const struct table *table, const struct kpi_list *kpis, const char *name)
{
	struct table_schema schema = table_describe(table);
	bool found = false;
	for (size_t i = 0; i < schema.n_columns; i++) {
		const struct column *column = &schema.columns[i];
		int kpi = table == &result_tables[TABLE_RUNS] ? kpi_find(kpis, column->name) : -1;
		if (strcmp(column->name, name) != 0 && (kpi < 0 || strcmp(column->name, kpi_called(name)) != 0)) {
			continue;
		}
		printf("table %s\n\n", table->name);
		if (kpi < 0) {
			print_column(column);
			printf("\n\n");
		} else {
			print_kpi(kpis, (size_t)kpi, column->unit);
			printf("\n");
		}
		found = true;
	}
	free((void *)(uintptr_t)schema.columns);
	return found;
}

/* Prints a table, a KPI, or a column of a table. */
static bool print_of_tables(const char *name)
{
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	bool found = false;
	for (size_t t = 0; t < n; t++) {
		if (strcmp(tables[t]->name, name) == 0) {
			print_table(tables[t]);
			found = true;
		}
		found = print_columns_of(tables[t], &kpis, name) || found;
	}
	return found;
}

struct lists {
	const struct registry *registries[REGISTRIES_MAX];
	size_t n;
};

/* Adds the innermost registries through which a path leads: that of arrivals for `workload.arrivals.rate`. False: the path
 * does not begin with a key of the table that takes plugins. */
static bool follow_path(const struct param *table, const char *path, struct lists *reached)
{
	bool found = false;
	for (const struct param *param = table; param != NULL && param->name != NULL; param++) {
		const struct registry *registry = param->each != 0 ? &distribution_registry : param->registry;
		const size_t n = strlen(param->name);
		if (registry == NULL || strncmp(path, param->name, n) != 0 || path[n] != '.') {
			continue;
		}
		bool is_done = false;
		for (size_t i = 0; registry->plugins[i] != NULL; i++) {
			is_done |= follow_path(registry->plugins[i]->params, path + n + strspn(path + n, ".0123456789"), reached);
		}
		for (size_t r = 0; r < reached->n; r++) {
			is_done |= reached->registries[r] == registry;
		}
		if (!is_done) {
			assert(reached->n < REGISTRIES_MAX);
			reached->registries[reached->n++] = registry;
		}
		found = true;
	}
	return found;
}

/* Prints a parameter by its name or its path in a scenario: `batch`, `protocol.batch`, `attacks.0.epsilon`. A name may have a
 * dot itself, as `store.nodes` has, so the longest end of the path counts. */
static bool print_param_named(const struct lists *lists, const char *name)
{
	struct lists reached = {.n = 0};
	const bool is_path = follow_path(scenario_params, name, &reached);
	lists = is_path ? &reached : lists;
	bool found = false;
	for (const char *end = name; *end != '\0' && !found && (is_path || end == name); end += *end == '.') {
		for (size_t r = 0; r < lists->n; r++) {
			found = print_param_of(lists->registries[r], end) || found;
			if (is_path && strcmp(end, "kind") == 0) {
				list_names(lists->registries[r]);
				found = true;
			}
		}
		end += strcspn(end, ".");
	}
	return found;
}

/* Prints all entries with this name and the list of each. False if there are none. */
static bool print_named(const struct lists *lists, const char *name)
{
	bool found = false;
	for (size_t r = 0; r < lists->n; r++) {
		const struct registry *registry = lists->registries[r];
		for (size_t i = 0; registry->plugins[i] != NULL; i++) {
			if (strcmp(registry->plugins[i]->name, name) == 0) {
				printf("%s\n", registry->plural);
				list_plugin(registry, registry->plugins[i]);
				printf("\n");
				found = true;
			}
		}
	}
	found = print_param_named(lists, name) || found;
	found = print_key_named(name) || found;
	found = print_of_tables(name) || found;
	found = list_scenario(name) || found;
	found = glossary_print_word(name) || found;
	found = found || list_note(name);
	if (keys_of_method(name, NULL) != NULL) {
		printf("%sIn synod, %s. See docs/guide/training.md.\n", found ? "\n" : "", keys_of_method(name, NULL));
		return true;
	}
	return found;
}

static void refuse_name(const struct lists *lists, const char *name)
{
	const char *names[NAMES_MAX];
	size_t n = 0;
	char known[800];
	for (size_t r = 0; r < lists->n + OTHERS; r++) {
		names[n++] = r < lists->n ? lists->registries[r]->plural : others[r - lists->n];
	}
	names_join(known, sizeof(known), names, n, " and ");
	for (size_t r = 0; r < lists->n; r++) {
		for (size_t i = 0; lists->registries[r]->plugins[i] != NULL && n < NAMES_MAX; i++) {
			names[n++] = lists->registries[r]->plugins[i]->name;
		}
	}
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	for (size_t i = 0; i < kpis.n && n < NAMES_MAX; i++) {
		names[n++] = kpis.kpis[i]->name;
	}
	struct arena words = {0};
	n += glossary_words(&words, names + n, NAMES_MAX - n);
	const char *nearest = nearest_name(name, names, n);
	complain(nearest == NULL ? "there is no list or entry '%s'; the lists are %s"
							 : "there is no list or entry '%s'; did you mean '%s'?",
		name, nearest == NULL ? known : nearest);
	arena_finish(&words);
}

static void print_all_names(const struct lists *lists, bool is_long)
{
	for (size_t i = 0; i < lists->n; i++) {
		list_names(lists->registries[i]);
	}
	printf("%-12s ", "kpis");
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	size_t n_printed = 0;
	for (size_t i = 0; i < kpis.n; i++) {
		if (is_long || brief_is_usual("kpis", kpis.kpis[i]->name)) {
			printf("%s%s", n_printed++ == 0 ? "" : ", ", kpis.kpis[i]->name);
		}
	}
	if (n_printed < kpis.n) {
		printf(",\n%-12s and %zu more, which `synod list kpis` describes", "", kpis.n - n_printed);
	}
	printf("\n%-12s ", "tables");
	const struct table *tables[SCENARIO_TABLES_MAX];
	size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	for (size_t i = 0; i < n; i++) {
		printf("%s%s", i == 0 ? "" : ", ", tables[i]->name);
	}
	printf("\n");
}

static void print_overview(const struct lists *lists, bool is_long)
{
	if (is_long || !isatty(STDOUT_FILENO)) {
		print_all_names(lists, is_long);
	} else {
		struct text_wrapping lines;
		stdout = text_wrap_begin(&lines, stdout);
		print_all_names(lists, is_long);
		stdout = text_cut_end(&lines, "");
		printf("\n`synod list --long` prints all names.\n");
	}
	printf("\n`synod list NAME` describes one of these lists, or a single entry such as `pbft`. `synod list keys` "
		   "describes the scenario's keys, `synod list scenarios` shows the scenarios that come with synod, and "
		   "`synod list glossary` explains the terms.\n");
}

static void print_kpis_briefly(void)
{
	struct brief_list list = {.name = "kpis"};
	struct kpi_list kpis;
	kpi_list_init(&kpis, NULL);
	for (size_t i = 0; i < kpis.n; i++) {
		const char *only[REGISTRIES_MAX];
		char part[100] = "";
		if (kpi_bringers(&kpis, i, only, REGISTRIES_MAX) == 1) {
			snprintf(part, sizeof(part), "of `%s`", only[0]);
		}
		brief_add(&list, kpis.kpis[i]->name, kpis.kpis[i]->help, part);
	}
	brief_print(&list);
}

static void print_keys_briefly(void)
{
	struct brief_list list = {.name = "keys"};
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		const int n = (int)strcspn(param->name, ".");
		char part[100] = "";
		if (param->name[n] == '.') {
			snprintf(part, sizeof(part), "in `%.*s`", n, param->name);
		}
		brief_add(&list, param->name, param->help, part);
	}
	brief_print(&list);
}

static void print_tables_briefly(void)
{
	struct brief_list list = {.name = "tables"};
	const struct table *tables[SCENARIO_TABLES_MAX];
	const size_t n = scenario_tables(tables, SCENARIO_TABLES_MAX);
	for (size_t i = 0; i < n; i++) {
		brief_add(&list, tables[i]->name, tables[i]->help, "");
	}
	brief_print(&list);
}

static bool print_list(const struct lists *lists, const char *name, bool is_long)
{
	for (size_t i = 0; i < lists->n; i++) {
		if (strcmp(lists->registries[i]->plural, name) == 0) {
			list_registry(lists->registries[i], is_long);
			return true;
		}
	}
	static void (*const print[OTHERS])(void) = {[LIST_KPIS] = print_kpis,
		[LIST_KEYS] = print_keys,
		[LIST_TABLES] = print_tables,
		[LIST_SCENARIOS] = list_scenarios,
		[LIST_GLOSSARY] = glossary_print,
		[LIST_FACTS] = list_facts,
		[LIST_NOTES] = list_notes};
	static void (*const print_briefly[OTHERS])(void) = {[LIST_KPIS] = print_kpis_briefly,
		[LIST_KEYS] = print_keys_briefly,
		[LIST_TABLES] = print_tables_briefly,
		[LIST_SCENARIOS] = list_scenarios_briefly};
	for (size_t i = 0; i < OTHERS; i++) {
		if (strcmp(others[i], name) != 0) {
			continue;
		}
		if (is_long || !isatty(STDOUT_FILENO)) {
			print[i]();
		} else if (print_briefly[i] != NULL) {
			print_briefly[i]();
		} else {
			brief_print_lines(name, print[i]);
		}
		return true;
	}
	return print_named(lists, name);
}

static struct lists all_lists(void)
{
	struct lists lists;
	lists.n = scenario_registries(lists.registries, REGISTRIES_MAX);
	return lists;
}

bool list_has(const char *name)
{
	const struct lists lists = all_lists();
	char *unread;
	size_t n_bytes;
	FILE *shown = stdout;
	stdout = must(open_memstream(&unread, &n_bytes));
	bool found = print_list(&lists, name, false);
	fclose(stdout);
	stdout = shown;
	free(unread);
	return found;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	const struct lists lists = all_lists();
	if (values[2].n > 0 && (n_arguments > 0 || values[1].n > 0)) {
		complain("--schema describes whole scenarios: leave out the names and --long");
		return EXIT_USAGE;
	}
	if (values[2].n > 0) {
		list_schema(stdout);
		return EXIT_DONE;
	}
	if (values[0].n > 0) {
		if (!list_json(arguments, (size_t)n_arguments)) {
			complain("there is no list or entry with this name; `synod list --json` prints all names");
			return EXIT_USAGE;
		}
		return EXIT_DONE;
	}
	struct text_wrapping wrapping;
	stdout = text_wrap_begin(&wrapping, stdout);
	if (n_arguments == 0) {
		print_overview(&lists, values[1].n > 0);
	}
	int n_printed = 0;
	char why[PLUGIN_WHY] = "";
	for (; n_printed < n_arguments; n_printed++) {
		const char *name = arguments[n_printed], *ending = strrchr(name, '.');
		bool is_script = ending != NULL && strcmp(ending, ".lua") == 0;
		why[0] = '\0';
		if (is_script ? !list_script(lists.registries, lists.n, name, why)
					  : !print_list(&lists, name, values[1].n > 0)) {
			break;
		}
	}
	stdout = text_wrap_end(&wrapping, 0);
	if (n_printed < n_arguments && why[0] != '\0') {
		complain("%s", why);
	} else if (n_printed < n_arguments) {
		refuse_name(&lists, arguments[n_printed]);
	}
	return n_printed < n_arguments ? EXIT_USAGE : EXIT_DONE;
}

const struct command command_list = {
	COMMAND("list", 0, -1),
	.summary = "list protocols, attacks, KPIs, keys and everything else, with parameters, units and defaults",
	.usage = "[LIST | NAME]... [--json | --long | --schema]",
	.example =
		"  synod list protocols\n  synod list keys kpis\n  synod list equivocate\n      every entry with this name, "
		"including KPIs, columns and keys\n  synod list protocol.batch\n      a parameter, by its name or its path "
		"in a scenario\n  synod list mine.lua\n      the parameters and messages of your script\n  synod list "
		"facts\n      the properties that plugins require or provide, which determine whether plugins can be "
		"combined\n  synod list notes\n      the warnings about runs and sweeps, with their codes\n  synod list "
		"glossary\n      all terms; `synod list closing` explains only the term `closing`\n",
};
