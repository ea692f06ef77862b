/* Writes a table for other programs, without converting its numbers to text. */
#include "results/show.h"

#include "base/json.h"

#include "reader.h"

/* Without a file, it names no tables. */
static void describe(struct results_file *file, const struct table_schema *schema, FILE *out)
{
	static const char *const types[] = {[COLUMN_REAL] = "real", [COLUMN_INT] = "integer", [COLUMN_STRING] = "text"};
	struct json json = {.out = out};
	json_begin(&json, NULL, '{');
	json_begin(&json, "tables", '[');
	for (int i = 0; i < TABLES_MAX && file != NULL; i++) {
		const struct table_schema *other = results_schema(file, (enum table_id)i);
		if (other != NULL) {
			json_text(&json, NULL, schema_name(other, (enum table_id)i));
		}
	}
	json_end(&json, ']');
	json_begin(&json, "columns", '[');
	for (size_t i = 0; i < schema->n_columns; i++) {
		const struct column *column = &schema->columns[i];
		json_begin(&json, NULL, '{');
		json_text(&json, "name", column->name);
		json_text(&json, "type", types[column->type]);
		json_text(&json, "unit", column->unit != NULL ? column->unit : "");
		json_text(&json, "help", column->help != NULL ? column->help : "");
		json_end(&json, '}');
	}
	json_end(&json, ']');
	json_end(&json, '}');
	putc('\n', out);
}

static void write_part(void *out, const struct table_schema *schema, const struct block *block)
{
	const uint64_t sizes[] = {block->n_rows, block->text_bytes};
	fwrite(sizes, sizeof(sizes), 1, out);
	fwrite(block->cells, sizeof(*block->cells), block->n_cells, out);
	fwrite(block->text_bytes > 0 ? block->text : "", 1, block->text_bytes, out);
}

bool journal_show_binary(
	struct journal *journal, const struct table_schema *runs, FILE *out, struct results_error *error)
{
	describe(NULL, runs, out);
	return journal_visit(journal, write_part, out, error);
}

int results_show_binary(struct results_file *file, const char *name, FILE *out, struct results_error *error)
{
	enum table_id table = results_find_table(file, name);
	const struct table_schema *schema = table < TABLES_MAX ? results_schema(file, table) : NULL;
	if (schema == NULL) {
		return results_show_table(file, name, NULL, 0, false, out, error); /* explains it */
	}
	describe(file, schema, out);
	struct block block = {0};
	uint64_t n = results_n_rows(file, table);
	bool read = true;
	for (uint64_t first = 0; first < n && read; first += READER_ROWS) {
		read = results_read(file, table, first, n - first < READER_ROWS ? n - first : READER_ROWS, &block, error);
		if (read) {
			write_part(out, schema, &block);
		}
	}
	block_finish(&block);
	return read ? 0 : -1;
}
