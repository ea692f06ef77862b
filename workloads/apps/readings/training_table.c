/* Turns a table of features, as `readings` has read it, into the table of a training (workloads/training_tables.h). */
#include "readings.h"

#include "base/text.h"
#include "tables/take_columns.h"
#include "workloads/training_tables.h"

#include <string.h>

/* Copies the features by their names. A test file may lack some words of the training file, or have others. */
static void copy_features(struct table_reader *reader, const struct csv_table *out, double *cells)
{
	const struct readings_data *data = reader->data;
	const size_t n = out->n_columns - 1;
	for (size_t from = 0; from < data->app.n_features; from++) {
		const char *name = data->app.feature_names[from];
		size_t n_tried = 0;
		while (n_tried < n && strcmp(out->column_names[(from + n_tried) % n], name) != 0) {
			n_tried++;
		}
		if (n_tried == n) {
			reader_note(
				reader, "the model ignores `%s`, because it does not occur in any row of `data`", excerpt(name).text);
			continue;
		}
		for (size_t i = 0; i < data->n_rows; i++) {
			cells[i * out->n_columns + (from + n_tried) % n] = data->values[data->rows[i].first + from];
		}
	}
}

static const char *const *name_rows(const struct table_reader *reader, size_t owner)
{
	const struct readings_data *data = reader->data;
	const char **names = arena_array(reader->arena, const char *, data->n_rows);
	struct name_index owners = {0};
	for (size_t i = 0, row = 0; i < data->n_rows; row++) {
		assert(row < reader->table->n_rows);
		if (reader->table->lines[row] == data->rows[i].line) {
			const uint32_t number = row_owner(reader->table, row, owner, &owners, reader->arena);
			names[i++] = owners.names[number];
		}
	}
	return names;
}

static struct csv_table *make_table(struct table_reader *reader, const struct csv_table *like)
{
	const struct readings_data *data = reader->data;
	struct arena *arena = reader->arena;
	const size_t n = like != NULL ? like->n_columns - 1 : data->app.n_features;
	const char **names = arena_array(arena, const char *, n + 1);
	const char **classes = data->class_names == NULL ? NULL : arena_array(arena, const char *, data->n_rows);
	const char *const **texts = arena_array(arena, const char *const *, n + 1);
	double *cells = arena_array(arena, double, (n + 1) * data->n_rows);
	uint32_t *lines = arena_array(arena, uint32_t, data->n_rows);
	memcpy(names, like != NULL ? like->column_names : data->app.feature_names, n * sizeof(*names));
	names[n] = "label";
	texts[n] = classes;
	for (size_t i = 0; i < data->n_rows; i++) {
		cells[i * (n + 1) + n] = data->rows[i].truth;
		lines[i] = data->rows[i].line;
		if (classes != NULL) {
			classes[i] = data->class_names[(size_t)data->rows[i].truth];
		}
	}
	struct csv_table *out = arena_new(arena, struct csv_table);
	*out = (struct csv_table){.n_rows = data->n_rows,
		.n_columns = n + 1,
		.column_names = names,
		.cells = cells,
		.texts = texts,
		.lines = lines};
	copy_features(reader, out, cells);
	return out;
}

const struct csv_table *training_table_read(const struct csv_table *file, const struct training_request *request,
	struct arena *arena, struct data_findings *findings)
{
	const size_t owner = request->owner == NULL ? NO_COLUMN : column_called(file, request->owner);
	const struct table_keys keys = {.features = request->inputs.columns,
		.missing = request->inputs.missing,
		.target = request->label,
		.item = owner == NO_COLUMN ? NULL : request->owner,
		.classes = request->has_classes ? CLASSES_ON : CLASSES_OFF,
		.vector = 1,
		.window_ns = SIM_NEVER,
		.max_age_ns = SIM_NEVER};
	struct readings_data data = {.dims = 1};
	struct table_reader reader = {
		.keys = &keys, .table = file, .data = &data, .findings = findings, .arena = arena, .is_for_training = true};
	if (request->label == NULL) {
		reader_refuse(&reader, "label", "`inputs` needs `label`, the heading of the column that the model learns");
		return NULL;
	}
	char sentence[256];
	if (owner != NO_COLUMN && column_blurs_names(file, owner, sentence)) {
		reader_note(&reader, "%s", sentence);
	}
	struct csv_table *out = reader_read_table(&reader) ? make_table(&reader, request->like) : NULL;
	if (out != NULL && owner != NO_COLUMN) {
		out->row_names = name_rows(&reader, owner);
	}
	arena_finish(&reader.scratch);
	return out;
}
