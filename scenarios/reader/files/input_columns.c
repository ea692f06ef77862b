/* Takes the columns that a plugin wants out of the files in its settings. */
#include "table_files.h"

#include "tables/take_columns.h"
#include "workloads/labelled_reports.h"
#include "workloads/training_outline.h"
#include "workloads/training_tables.h"

#include <stdio.h>
#include <string.h>

/* Each choice is made once, so that equal settings have the same pointer. */
struct taken_table {
	struct taken_table *next;
	const struct csv_table *from, *to; /* to: NULL: refused, see `error` */
	const char *columns, *chosen, *owner;
	const struct source_names *sources;
	uint32_t n_validators;
	enum label_reading labels;
	const char *account;
	char note[TEXT_NOTES_BYTES], warning[256], error[256]; /* note: about the columns; warning: about the rows */
};

static const struct taken_table *take_table(
	struct reader *reader, const struct csv_table *table, const struct columns_request *request)
{
	const char *columns = intern_text(&reader->interned, request->columns);
	const char *chosen = request->chosen ? intern_text(&reader->interned, request->chosen) : NULL;
	const char *owner = request->owner ? intern_text(&reader->interned, request->owner) : NULL;
	for (struct taken_table *taken = reader->taken_tables; taken; taken = taken->next) {
		if (taken->from == table && taken->columns == columns && taken->chosen == chosen && taken->owner == owner &&
			taken->sources == request->sources && taken->n_validators == request->n_validators &&
			taken->labels == request->labels) {
			return taken;
		}
	}
	struct taken_table *taken = arena_new(reader->arena, struct taken_table);
	taken->from = table;
	taken->columns = columns;
	taken->chosen = chosen;
	taken->owner = owner;
	taken->sources = request->sources;
	taken->n_validators = request->n_validators;
	taken->labels = request->labels;
	struct columns_request telling = *request;
	telling.account = &taken->account;
	taken->to = columns_take(reader->arena, table, &telling, taken->note, taken->error);
	if (taken->to != NULL && strcmp(columns, LABELLED_REPORTS_COLUMNS) == 0) {
		labelled_reports_warn(taken->to, taken->warning);
	}
	taken->next = reader->taken_tables;
	reader->taken_tables = taken;
	return taken;
}

/* Adds to the account of a file what the plugin does to its numbers. */
static const char *with_scaling(struct reader *reader, const struct plugin_value *plugin, const char *account)
{
	static const char line[] =
		"  Each feature is scaled to mean 0 and standard deviation 1 in `data`; `standardise: off` keeps the numbers.\n";
	if (account == NULL || !training_outline(plugin).standardises) {
		return account;
	}
	const size_t size = strlen(account) + sizeof(line);
	char *text = arena_alloc(reader->scratch, size);
	snprintf(text, size, "%s%s", account, line);
	return intern_text(&reader->interned, text);
}

/* The table of a training with `inputs`. It is made once, like a struct taken_table. */
struct training_table {
	struct training_table *next;
	const struct csv_table *from, *to; /* to: NULL: refused, see `findings` */
	struct training_request request;
	struct data_findings findings;
};

static bool same_name(const char *a, const char *b)
{
	return a == NULL || b == NULL ? a == b : strcmp(a, b) == 0;
}

/* The reader has interned the lists of names. */
static bool same_request(const struct training_request *a, const struct training_request *b)
{
	return memcmp(&a->inputs, &b->inputs, sizeof(a->inputs)) == 0 && same_name(a->label, b->label) &&
		same_name(a->owner, b->owner) && a->has_classes == b->has_classes && a->like == b->like;
}

static const struct csv_table *take_inputs(struct reader *reader, const struct plugin_value *plugin,
	const struct csv_table *table, const struct training_request *request, const struct tree *file,
	const struct key_path *path)
{
	struct training_table *made = reader->training_tables;
	while (made != NULL && !(made->from == table && same_request(&made->request, request))) {
		made = made->next;
	}
	if (made == NULL) {
		made = arena_new(reader->arena, struct training_table);
		*made = (struct training_table){.next = reader->training_tables, .from = table, .request = *request};
		made->to = training_table_read(table, request, reader->arena, &made->findings);
		reader->training_tables = made;
	}
	keep_account(reader, file, path, with_scaling(reader, plugin, made->findings.account));
	for (size_t i = 0; i < made->findings.n_notes; i++) {
		diagnostics_warning(reader->diagnostics, (struct place){file->place.source, PLACE_WHOLE, 0}, "%s: %s",
			path_text(path).text, made->findings.notes[i]);
	}
	if (made->to == NULL) {
		diagnostics_error(reader->diagnostics, file->place, "%s: %s", path_text(path).text, made->findings.error);
	}
	return made->to;
}

static enum label_reading label_reading_of(const struct plugin_value *plugin)
{
	if (!training_outline(plugin).is_training) {
		return LABELS_AS_THEY_APPEAR;
	}
	if (!training_has_classes(plugin->settings)) {
		return LABELS_ARE_NUMBERS;
	}
	return training_keeps_labels(plugin->settings) ? LABELS_AS_THEY_APPEAR : LABELS_SORTED;
}

/* `text` may be empty. */
static void warn_of_file(struct reader *reader, const struct tree *file, const struct key_path *path, const char *text)
{
	if (*text != '\0') {
		diagnostics_warning(reader->diagnostics, (struct place){file->place.source, PLACE_WHOLE, 0}, "%s: `%s`: %s",
			path_text(path).text, excerpt(file->text).text, text);
	}
}

bool read_columns(
	struct reader *reader, const struct tree *value, const struct plugin_value *plugin, const struct key_path *path)
{
	bool good = true;
	const struct training_outline outline = training_outline(plugin);
	struct training_request training = {0}; /* the test file has the features and the label of the file before */
	for (const struct param *param = plugin->plugin->params; param && param->name; param++) {
		bool is_table = param->kind == PARAM_TABLE || param->kind == PARAM_MATRIX;
		const struct tree *file = is_table ? param_tree(value, param) : NULL;
		const struct csv_table **at = (void *)((char *)plugin->settings + param->offset);
		if (!file || !param->columns || !strcmp(param->columns, "*") || !*at || !(*at)->cells) {
			continue;
		}
		bool selects = param[1].name && (param[1].flags & PARAM_HEADING);
		const struct columns_request request = {
			.owner = outline.owner_column,
			.columns = reader->columns ? reader->columns : param->columns,
			.key = selects ? param[1].name : NULL,
			.chosen = selects ? *(const char **)((char *)plugin->settings + param[1].offset) : NULL,
			.sources = outline.is_training ? NULL : reader->sources,
			.n_validators = reader->sources && !outline.is_training ? reader->n_validators : 0,
			.labels = label_reading_of(plugin),
			.is_stored = file->place.source != NULL && file->place.source->has_runs,
		};
		const struct key_path below = {path, param->name, 0};
		if (outline.inputs.columns.n > 0) {
			training = (struct training_request){outline.inputs, request.chosen ? request.chosen : training.label,
				request.owner, training_has_classes(plugin->settings), training.like};
			training.like = *at = take_inputs(reader, plugin, *at, &training, table_name(file), &below);
			good &= *at != NULL;
			continue;
		}
		if (reader->is_alone && columns_need_positions(*at, request.columns)) {
			warn_of_file(reader, table_name(file), &below,
				"the columns are read by their positions, since their headings are not those that `synod list` names");
			continue;
		}
		const struct taken_table *taken = take_table(reader, *at, &request);
		*at = taken->to;
		file = table_name(file);
		keep_account(reader, file, &below, with_scaling(reader, plugin, taken->account));
		if (!taken->to) {
			diagnostics_error(reader->diagnostics, file->place, "%s: `%s` %s", path_text(&below).text,
				excerpt(file->text).text, taken->error);
			good = false;
		} else {
			warn_of_file(reader, file, &below, taken->note);
			warn_of_file(reader, file, &below, taken->warning);
		}
	}
	return good;
}
