/* Up to 1.9, the tables /faults and /violations said some things only in words. This file derives the columns of codes from those
 * words, which describe past releases and therefore never change. */
#include "older_files.h"

#include "base/fault_event.h"
#include "base/memory.h"
#include "base/text_ends.h"
#include "schema_copy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CODES_MAX 2
#define CODE_BYTES 40

static void set_fault(char codes[CODES_MAX][CODE_BYTES], const char *name, size_t length, enum fault_phase phase)
{
	snprintf(codes[0], CODE_BYTES, "%.*s", (int)length, name);
	snprintf(codes[1], CODE_BYTES, "%s", fault_phase_name(phase));
}

static void derive_fault(const char *event, char codes[CODES_MAX][CODE_BYTES])
{
	static const struct fault_event known[] = {{"crash", "crash", FAULT_BEGINS}, {"restart", "crash", FAULT_ENDS},
		{"pause", "pause", FAULT_BEGINS}, {"resume", "pause", FAULT_ENDS}, {"flap down", "flap down", FAULT_DOWN},
		{"flap up", "flap down", FAULT_UP}, {"not stable", "instability", FAULT_BEGINS},
		{"stable", "instability", FAULT_ENDS}, {"disk fails", "disk fault", FAULT_BEGINS},
		{"disk works", "disk fault", FAULT_ENDS}};
	for (size_t i = 0; i < sizeof(known) / sizeof(*known); i++) {
		if (strcmp(event, known[i].text) == 0) {
			set_fault(codes, known[i].name, strlen(known[i].name), known[i].phase);
			return;
		}
	}
	const size_t length = strlen(event);
	if (text_begins(event, "step: ")) {
		set_fault(codes, event + strlen("step: "), length - strlen("step: "), FAULT_STEP);
	} else if (text_ends(event, " begins")) {
		set_fault(codes, event, length - strlen(" begins"), FAULT_BEGINS);
	} else if (text_ends(event, " ends")) {
		set_fault(codes, event, length - strlen(" ends"), FAULT_ENDS);
	}
}

static void derive_check(const char *detail, char codes[CODES_MAX][CODE_BYTES])
{
	static const char *const checks[][2] = {{"no honest validator had committed", "uncommitted"},
		{"has executed all instances", "lost-transaction"}, {"another batch was committed", "other-batch"}};
	for (size_t i = 0; i < sizeof(checks) / sizeof(*checks); i++) {
		if (strstr(detail, checks[i][0]) != NULL) {
			snprintf(codes[0], CODE_BYTES, "%s", checks[i][1]);
		}
	}
}

static const struct derivation {
	const char *from; /* the column with the words */
	void (*derive)(const char *words, char codes[CODES_MAX][CODE_BYTES]);
	size_t n_codes;
	const char *codes[CODES_MAX];
} derivations[TABLES_MAX] = {
	[TABLE_FAULTS] = {"event", derive_fault, 2, {"fault", "phase"}},
	[TABLE_VIOLATIONS] = {"detail", derive_check, 1, {"check"}},
};

bool older_codes_add(enum table_id table, const struct table_schema *schema, const struct block *rows,
	struct table_schema *new_schema, struct block *new_rows)
{
	const struct derivation *derivation = &derivations[table];
	const int from = derivation->from == NULL ? -1 : schema_find_text(schema, derivation->from);
	if (from < 0 || schema_find(schema, derivation->codes[0]) >= 0) {
		return false;
	}
	const size_t n_stored = schema->n_columns, n = n_stored + derivation->n_codes;
	struct column *columns = memory_zeroed(n, sizeof(*columns));
	memcpy(columns, schema->columns, n_stored * sizeof(*columns));
	for (size_t i = n_stored; i < n; i++) {
		columns[i] = (struct column){
			derivation->codes[i - n_stored], COLUMN_STRING, "", "derived from the stored words"};
	}
	*new_schema = schema_copy(&(struct table_schema){.n_columns = n, .columns = columns});
	free(columns);
	union cell *cells = memory_zeroed(n, sizeof(*cells));
	for (size_t row = 0; row < rows->n_rows; row++) {
		char codes[CODES_MAX][CODE_BYTES] = {};
		derivation->derive(block_get(rows, schema, row, (size_t)from).string, codes);
		for (size_t i = 0; i < n; i++) {
			cells[i] = i < n_stored ? block_get(rows, schema, row, i) : (union cell){.string = codes[i - n_stored]};
		}
		block_append(new_rows, new_schema, cells);
	}
	free(cells);
	return true;
}
