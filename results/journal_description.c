/* A description is a sequence of fields that each end with a NUL: "-" for NULL, or "+" and a text or a decimal number. */
#include "journal_description.h"

#include "base/memory.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static void put_text(FILE *out, const char *text)
{
	fputc(text ? '+' : '-', out);
	fputs(text ? text : "", out);
	fputc('\0', out);
}

static void put_number(FILE *out, uint64_t number)
{
	fprintf(out, "+%" PRIu64 "%c", number, '\0');
}

char *description_write(
	const struct results_header *header, const struct table_schema schemas[TABLES_MAX], size_t *n_bytes)
{
	char *bytes = NULL;
	FILE *out = must(open_memstream(&bytes, n_bytes));
	const char *const texts[] = {
		header->scenario, header->synod_version, header->source, header->modules, header->shard};
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		put_text(out, texts[i]);
	}
	put_number(out, header->seed);
	put_number(out, header->compress);
	put_number(out, TABLES_MAX); /* a record has counts for so many tables */
	for (int i = 0; i < TABLES_MAX; i++) {
		put_text(out, schemas[i].name);
		put_number(out, schemas[i].n_columns);
		for (size_t j = 0; j < schemas[i].n_columns; j++) {
			const struct column *column = &schemas[i].columns[j];
			const char *const words[] = {column->name, column->unit, column->help, column->label, column->share_of};
			for (size_t k = 0; k < sizeof(words) / sizeof(*words); k++) {
				put_text(out, words[k]);
			}
			put_number(out, column->type);
			put_number(out, column->sort);
			put_number(out, column->more_is_better);
		}
	}
	put_text(out, header->tables);
	put_text(out, header->settings);
	if (header->xgboost != NULL) {
		put_text(out, header->xgboost);
	}
	fclose(out);
	return must(bytes);
}

struct fields {
	const char *at, *end;
	bool is_good;
};

static const char *take_text(struct fields *fields)
{
	const char *field = fields->at, *last = memchr(field, '\0', (size_t)(fields->end - field));
	if (last == NULL) {
		fields->is_good = false;
		return NULL;
	}
	fields->at = last + 1;
	return *field == '+' ? field + 1 : NULL;
}

/* 0 if the number is missing or above `most`. */
static uint64_t take_number(struct fields *fields, uint64_t most)
{
	const char *text = take_text(fields);
	uint64_t number = text ? strtoull(text, NULL, 10) : 0;
	fields->is_good &= text != NULL && number <= most;
	return fields->is_good ? number : 0;
}

static void take_column(struct fields *fields, struct column *column)
{
	const char **words[] = {&column->name, &column->unit, &column->help, &column->label, &column->share_of};
	for (size_t i = 0; i < sizeof(words) / sizeof(*words); i++) {
		*words[i] = take_text(fields);
	}
	column->type = (enum column_type)take_number(fields, COLUMN_STRING);
	column->sort = (enum column_sort)take_number(fields, SORT_N - 1);
	column->more_is_better = take_number(fields, 1) != 0;
	fields->is_good &= column->name != NULL;
}

bool description_read(const char *bytes, size_t n_bytes, struct arena *arena, struct results_header *header,
	struct table_schema schemas[TABLES_MAX])
{
	struct fields fields = {bytes, bytes + n_bytes, true};
	const char **texts[] = {
		&header->scenario, &header->synod_version, &header->source, &header->modules, &header->shard};
	for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		*texts[i] = take_text(&fields);
	}
	header->seed = take_number(&fields, UINT64_MAX);
	header->compress = take_number(&fields, 1) != 0;
	bool is_good = header->scenario && header->synod_version && header->source &&
		take_number(&fields, TABLES_MAX) == TABLES_MAX;
	for (int i = 0; i < TABLES_MAX && is_good; i++) {
		schemas[i].name = take_text(&fields);
		schemas[i].n_columns = take_number(&fields, n_bytes / 8);
		struct column *columns = arena_array(arena, struct column, schemas[i].n_columns + 1);
		for (size_t j = 0; j < schemas[i].n_columns; j++) {
			take_column(&fields, &columns[j]);
		}
		schemas[i].columns = columns;
		is_good = fields.is_good && (i < TABLE_N || schemas[i].n_columns == 0 || schemas[i].name != NULL);
	}
	header->tables = is_good && fields.at < fields.end ? take_text(&fields) : NULL;
	header->settings = is_good && fields.at < fields.end ? take_text(&fields) : NULL;
	header->xgboost = is_good && fields.at < fields.end ? take_text(&fields) : NULL;
	return is_good;
}
