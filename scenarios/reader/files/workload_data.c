/* Workloads that the user's data complete (from_data in struct items_app): each way of reading the data is prepared once,
 * and gives the defaults of other keys, such as the number of validators. */
#include "point.h"
#include "table_files.h"
#include "defaults/replaced_defaults.h"

#include "workloads/items.h"

#include <stdio.h>
#include <string.h>

#define OTHER_COLUMNS_MAX 100 /* of a table of sources: its truth, times and identifiers */

struct prepared_workload {
	struct prepared_workload *next;
	const char *key;             /* interned: the parameters that concern the data */
	const struct items_app *app; /* NULL: refused, see `findings` */
	struct data_findings findings;
};

struct key_sink {
	struct content_sink sink;
	struct text text;
};

static void add_to_key(struct content_sink *sink, const void *bytes, size_t n)
{
	text_add_n(&((struct key_sink *)sink)->text, bytes, n);
}

static const struct prepared_workload *prepare(struct reader *reader, const struct plugin_value *workload)
{
	const struct plugin *plugin = workload->plugin;
	struct key_sink sink = {{add_to_key, .tables_by_address = true}};
	text_add(&sink.text, plugin->name);
	for (const struct param *param = plugin->params; param->name; param++) {
		if (param->offset > plugin->self) {
			param_content(param, (const char *)workload->settings + param->offset, &sink.sink);
		}
	}
	const char *key = intern(&reader->interned, sink.text.bytes, sink.text.n);
	text_free(&sink.text);
	struct prepared_workload *prepared = reader->prepared_workloads;
	while (prepared && prepared->key != key) {
		prepared = prepared->next;
	}
	if (!prepared) {
		struct items_app base = *items_of((const void *)plugin);
		base.app.plugin.params = defaults_table(reader, plugin);
		prepared = arena_new(reader->arena, struct prepared_workload);
		prepared->next = reader->prepared_workloads;
		prepared->key = key;
		prepared->app = base.from_data(&base, workload->settings, reader->arena, &prepared->findings);
		reader->prepared_workloads = prepared;
	}
	return prepared;
}

static const struct tree *with_key(const struct tree *map, const char *key, struct tree *value, struct arena *arena)
{
	return tree_map_put(arena, map, tree_scalar(arena, key, value->place), value);
}

static bool is_classifier(const struct tree *predictor)
{
	const struct tree *kind = predictor->kind == TREE_MAP ? tree_get(predictor, "kind") : predictor;
	for (size_t i = 0; kind && kind->kind == TREE_SCALAR && predictor_registry.plugins[i]; i++) {
		const struct predictor *known = (const void *)predictor_registry.plugins[i];
		if (known->only_classes && !strcmp(known->plugin.name, kind->text)) {
			return true;
		}
	}
	return is_on(predictor, "classifier");
}

/* The workload with the keys that follow from the predictor. NULL: they contradict it. */
static const struct tree *for_predictor(struct reader *reader, const struct tree *root, const struct param *params)
{
	const struct tree *tree = tree_get(root, "workload"), *predictor = tree_get(root, "predictor");
	bool raw = predictor && is_on(predictor, "raw");
	if (is_on(tree, "raw") && !raw) {
		diagnostics_error(reader->diagnostics, tree_get(tree, "raw")->place,
			"workload.raw: only an `external` predictor with `raw: on` takes names and gaps: remove the key");
		return NULL;
	}
	if (!predictor || tree->kind != TREE_MAP || !tree_get(tree, "data") || !param_find(params, "raw")) {
		return tree;
	}
	struct tree *on = tree_scalar(reader->scratch, "on", predictor->place);
	const struct tree *classes = tree_get(tree, "classes");
	bool undecided = !classes || (classes->kind == TREE_SCALAR && !strcmp(classes->text, "auto"));
	if (is_classifier(predictor) && tree_get(tree, "target") && undecided) {
		tree = with_key(tree, "classes", on, reader->scratch);
	}
	return raw ? with_key(tree, "raw", on, reader->scratch) : tree;
}

/* The columns of the workload's file, if all but a few of them would become validators; otherwise 0. */
static size_t n_default_sources(const struct tree *root, const struct tree *tree, const struct plugin_value *workload)
{
	const struct param *data = param_find(workload->plugin->params, "data");
	const struct plugin_value *kind = data ? (const void *)((const char *)workload->settings + data->offset) : NULL;
	const struct param *file = kind && kind->plugin ? param_find(kind->plugin->params, "file") : NULL;
	if (!file || file->kind != PARAM_TABLE || tree_get(root, "validators") || tree_get(tree, "sources") ||
		tree_get(tree, "source") || tree_get(tree, "target") || tree_get(tree, "sd") || tree_get(tree, "age") ||
		tree_get(tree, "probability_of") || tree_get(tree, "fault_labels")) {
		return 0;
	}
	return (*(const struct csv_table *const *)(const void *)((const char *)kind->settings + file->offset))->n_columns;
}

static const struct items_app *refuse_sources(
	struct reader *reader, const struct tree *data, size_t n, const char *what)
{
	diagnostics_error(reader->diagnostics, data->place,
		"workload.data: has %zu %s, but a run has at most %g validators: name some in `sources`, or set `validators`",
		n, what, param_find(scenario_params, "validators")->max);
	return NULL;
}

const struct items_app *workload_of_data(struct reader *reader, const struct tree *root, const struct items_app *base)
{
	const struct tree *tree = for_predictor(reader, root, base->app.plugin.params);
	const struct key_path path = {NULL, "workload", 0};
	struct plugin_value workload = {0};
	if (!tree || !read_plugin(reader, tree, param_find(scenario_params, "workload"), &workload, &path)) {
		return NULL;
	}
	const size_t n_most = (size_t)param_find(scenario_params, "validators")->max;
	const size_t n_columns = n_default_sources(root, tree, &workload);
	if (n_columns > n_most + OTHER_COLUMNS_MAX) {
		return refuse_sources(reader, tree_get(tree, "data"), n_columns, "columns");
	}
	const struct prepared_workload *prepared = prepare(reader, &workload);
	const struct data_findings *findings = &prepared->findings;
	const struct tree *data = tree_get(tree, "data");
	for (size_t i = 0; i < findings->n_notes; i++) {
		diagnostics_warning(reader->diagnostics, (struct place){data->place.source, PLACE_WHOLE, 0},
			"workload.data: %s", findings->notes[i]);
	}
	if (findings->account) {
		keep_account(reader, data, &(struct key_path){&path, "data", 0}, findings->account);
	}
	if (!prepared->app) {
		const struct tree *at = tree_get(tree, findings->param);
		diagnostics_error(
			reader->diagnostics, (at ? at : data)->place, "workload.%s: %s", findings->param, findings->error);
	}
	if (prepared->app && prepared->app->data->n_validators > n_most && !tree_get(root, "validators")) {
		return refuse_sources(reader, data, prepared->app->data->n_validators, "sources");
	}
	return prepared->app;
}

const struct tree *with_data_defaults(const struct tree *root, const struct items_data *data, struct arena *arena)
{
	const struct place place = tree_get(root, "workload")->place;
	const struct tree *stop = tree_get(root, "stop");
	char text[40];
	if (!tree_get(root, "validators")) {
		snprintf(text, sizeof(text), "%u", data->n_validators);
		root = with_key(root, "validators", tree_scalar(arena, arena_strdup(arena, text), place), arena);
	}
	if (tree_get(stop, "items") || tree_get(stop, "time") || (stop && stop->kind != TREE_MAP)) {
		return root;
	}
	bool counted = data->n_items != INT64_MAX;
	snprintf(text, sizeof(text), "%lld%s", (long long)(counted ? data->n_items : data->lasts_ns), counted ? "" : " ns");
	struct tree *key = tree_scalar(arena, counted ? "items" : "time", place);
	struct tree *value = tree_scalar(arena, arena_strdup(arena, text), place);
	return with_key(root, "stop", stop ? tree_map_put(arena, stop, key, value) : tree_map_of(arena, key, value), arena);
}

void workload_complete(struct plugin_value *workload, const struct items_app *app)
{
	workload->plugin = &app->app.plugin;
	if (workload->settings) {
		memcpy((char *)workload->settings + workload->plugin->self, &workload->plugin, sizeof(workload->plugin));
	}
}
