/* The stored scenarios keep their results.
 *
 *     test_kept numbers           compares the results, as a test
 *     test_kept numbers --accept  stores today's results, and prints those that differ
 *
 * numbers.tsv has a row for each scenario, and a column for each column of `runs` and for each other table, such as
 * `/decisions`. A table's cell has its number of columns, its number of rows and a digest, which does not depend on the
 * order of the columns. The columns `?check`, `?run` and `?notes` say which notes and errors appear, without their words.
 * An empty cell is not compared: the scenario had no such column when it was stored. */
#include "isolated.h"
#include "store.h"
#include "test.h"

#include "base/note_list.h"
#include "engine/tape.h"
#include "lab/replay.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <xxhash.h>

#define NUMBERS_PATH SOURCE_FOLDER "/tests/kept/numbers.tsv"

/* --- Results as text --- */

/* A real number gets the fewest digits that give the same bits again. */
static void write_cell(char text[CELL_BYTES], union cell cell, enum column_type type)
{
	if (type == COLUMN_STRING) {
		snprintf(text, CELL_BYTES, "'%.*s'", CELL_BYTES - 3, cell.string);
	} else if (type == COLUMN_INT) {
		snprintf(text, CELL_BYTES, "%" PRId64, cell.integer);
	} else if (isnan(cell.real)) {
		snprintf(text, CELL_BYTES, "NaN");
	} else {
		for (int n_digits = 15; n_digits <= 17; n_digits++) {
			snprintf(text, CELL_BYTES, "%.*g", n_digits, cell.real);
			if (strtod(text, NULL) == cell.real) {
				break;
			}
		}
	}
}

static void write_table(char text[CELL_BYTES], const struct outcome *outcome, enum table_id id)
{
	const struct table_schema *schema = &outcome->schemas.tables[id];
	const struct block *block = &outcome->blocks.tables[id];
	uint64_t sum = 0;
	for (size_t k = 0; k < schema->n_columns; k++) {
		const struct column *column = &schema->columns[k];
		uint64_t digest = XXH3_64bits(column->name, strlen(column->name));
		for (size_t row = 0; row < block->n_rows; row++) {
			const union cell cell = block_get(block, schema, row, k);
			if (column->type == COLUMN_STRING) {
				digest = XXH3_64bits_withSeed(cell.string, strlen(cell.string), digest);
			} else {
				digest = XXH3_64bits_withSeed(&cell.integer, sizeof(cell.integer), digest);
			}
		}
		sum += digest;
	}
	snprintf(text, CELL_BYTES, "%zux%zu:%08" PRIx32, schema->n_columns, block->n_rows, (uint32_t)sum);
}

/* What the run adds to the notes: how a guarantee failed, and why parts had no effect. */
static void write_causes(char text[CELL_BYTES], const struct run_summary *summary)
{
	snprintf(text, CELL_BYTES, "%" PRIx64 "%s%.150s", summary->range_findings, *summary->idle_causes != '\0' ? " " : "",
		summary->idle_causes);
}

/* The code of each note of the run, in their order. The rest of a note's record may depend on its wording. */
static void write_codes(char text[CELL_BYTES], const struct run_summary *summary)
{
	snprintf(text, CELL_BYTES, "none");
	size_t n_bytes = 0;
	struct note_record note;
	for (const char *texts = summary->notes, *records = summary->note_records;
		 note_record_next(&texts, &records, &note);) {
		n_bytes += (size_t)snprintf(text + n_bytes, CELL_BYTES - n_bytes, "%s%.*s", n_bytes > 0 ? " " : "",
			(int)strcspn(note.words, " "), note.words);
		assert(n_bytes < CELL_BYTES);
	}
}

/* Today's value of a stored column. */
static void write_value(char text[CELL_BYTES], const struct trial *trial, const char *column)
{
	const struct outcome *outcome = &trial->outcome;
	const struct table_schema *runs = &outcome->schemas.tables[TABLE_RUNS];
	snprintf(text, CELL_BYTES, "missing");
	if (strcmp(column, "?check") == 0) {
		snprintf(text, CELL_BYTES, "%s", trial->places);
	} else if (outcome->file == NULL) {
		snprintf(text, CELL_BYTES, "refused");
	} else if (strcmp(column, "?run") == 0) {
		write_causes(text, &outcome->summary);
	} else if (strcmp(column, "?notes") == 0) {
		write_codes(text, &outcome->summary);
	} else if (*column == '/') {
		const enum table_id id = run_schemas_find(&outcome->schemas, column + 1);
		if (id != TABLE_NONE) {
			write_table(text, outcome, id);
		}
	} else if (schema_find(runs, column) >= 0) {
		const size_t k = (size_t)schema_find(runs, column);
		write_cell(text, block_get(&outcome->blocks.tables[TABLE_RUNS], runs, 0, k), runs->columns[k].type);
	}
}

/* --- One scenario --- */

static void store_value(struct store *store, size_t i, const struct trial *trial, const char *column)
{
	write_value(store_cell(store, i, column), trial, column);
}

/* These columns of `runs` change if a sentence for people is reworded. */
static bool depends_on_wording(const char *column)
{
	return strcmp(column, "verdict_reason") == 0 || strcmp(column, "notes") == 0 || strcmp(column, "note_records") == 0;
}

static void store_all(struct store *store, size_t i, const struct trial *trial)
{
	const struct outcome *outcome = &trial->outcome;
	store_value(store, i, trial, "?check");
	if (outcome->file == NULL) {
		return;
	}
	store_value(store, i, trial, "?run");
	store_value(store, i, trial, "?notes");
	const struct table_schema *runs = &outcome->schemas.tables[TABLE_RUNS];
	for (size_t k = 0; k < runs->n_columns; k++) {
		if (!depends_on_wording(runs->columns[k].name)) {
			store_value(store, i, trial, runs->columns[k].name);
		}
	}
	for (enum table_id id = 0; id < TABLES_MAX; id++) {
		if (id != TABLE_RUNS && outcome->schemas.tables[id].n_columns > 0) {
			char column[NAME_BYTES];
			snprintf(column, sizeof(column), "/%s", schema_name(&outcome->schemas.tables[id], id));
			store_value(store, i, trial, column);
		}
	}
}

static void compare(struct store *store, size_t i, const struct trial *trial)
{
	bool has_changed = false;
	for (size_t k = 0; k < store->n_columns; k++) {
		char *kept = store->cells[i][k], today[CELL_BYTES];
		if (*kept == '\0') {
			continue;
		}
		write_value(today, trial, store->columns[k]);
		if (strcmp(today, kept) != 0) {
			if (!has_changed) {
				printf("CHANGED: %s/%s\n%s%s", WORK_FOLDER, store->names[i], trial->side.text, trial->said);
			}
			printf("    %s is %s, but was %s\n", store->columns[k], today, kept);
			memcpy(kept, today, CELL_BYTES);
			has_changed = true;
		}
	}
	store->n_changed += has_changed;
}

/* Shows the author of a scenario whether it does what it should. */
static void announce(struct store *store, size_t i, const struct trial *trial)
{
	char verdict[CELL_BYTES], codes[CELL_BYTES];
	write_value(verdict, trial, "verdict");
	write_value(codes, trial, "?notes");
	printf("NEW: %s/%s: verdict %s, notes: %s\n%s", WORK_FOLDER, store->names[i], verdict, codes, trial->said);
	store->n_new++;
}

static void failed(void *context, size_t i, const char *how, bool at_limit)
{
	struct store *store = context;
	printf("FAILED: %s/%s: %s\n", WORK_FOLDER, i < store->n_cases ? store->names[i] : "", how);
	store->n_failed++;
}

static bool runs_with_tape(struct outcome *outcome, struct tape *tape, bool replays)
{
	run_blocks_finish(&outcome->blocks);
	outcome->blocks = (struct run_blocks){0};
	outcome->taping = &(struct taping){tape, replays};
	outcome_run(outcome);
	const bool is_complete = outcome->taping->is_complete;
	outcome->taping = NULL;
	return is_complete;
}

/* Finds features that work past the tape. */
static void compare_replay(struct store *store, size_t i, struct trial *trial)
{
	struct outcome *outcome = &trial->outcome;
	uint64_t key[2];
	if (outcome->file == NULL || !traffic_key(outcome->scenario, key)) {
		return;
	}
	struct tape *tape = tape_create(UINT64_MAX);
	if (runs_with_tape(outcome, tape, false)) {
		const size_t n_changed = store->n_changed;
		compare(store, i, trial);
		const bool is_complete = runs_with_tape(outcome, tape, true);
		compare(store, i, trial);
		if (!is_complete || store->n_changed > n_changed) {
			failed(store, i, "the recording or its replay differs from the full run", false);
		}
		store->n_replayed++;
	}
	tape_destroy(tape);
}

static void run_case(void *context, size_t i)
{
	static struct trial trial;
	struct store *store = context;
	trial_read(&trial, store->names[i]);
	if (trial_check(&trial, NULL)) {
		outcome_run(&trial.outcome); /* the verdict is compared like any other column */
	}
	if (strstr(trial.said, "this needs Lua") != NULL) {
		store->n_without_lua++;
	} else if (trial.outcome.file != NULL && outcome_n_rows(&trial.outcome, "runs") != 1) {
		failed(store, i, "the run has no result", false);
	} else if (!store->has_row[i]) {
		announce(store, i, &trial);
		store_all(store, i, &trial);
	} else if (!trial_has_other_digits(&trial)) {
		compare(store, i, &trial);
		store_all(store, i, &trial);
		compare_replay(store, i, &trial);
	}
	outcome_close(&trial.outcome);
}

static struct store *run_all(void)
{
	struct store *store = store_read(NUMBERS_PATH, WORK_FOLDER);
	isolated_run(&(struct isolated){store->n_cases, run_case, failed, store});
	printf("Of %zu stored scenarios, %zu are new, %zu have changed and %zu have failed. %zu were replayed.\n",
		store->n_cases, store->n_new, store->n_changed, store->n_failed, store->n_replayed);
	return store;
}

TEST(the_stored_scenarios_keep_their_results)
{
	unsetenv("SYNOD_LUA_WANTED"); /* a missing Lua must not excuse the other scenarios */
	const struct store *store = run_all();
	if (store->n_changed > 0) {
		printf("If the old results were wrong, run `./dev kept`, and say why in the commit.\n");
	}
	if (store->n_new + store->n_removed > 0) {
		printf("After adding or removing a scenario, run `./dev kept`, and commit tests/kept/numbers.tsv.\n");
	}
	assert_int_equal(store->n_changed + store->n_failed + store->n_new + store->n_removed, 0);
	assert_true(store->n_replayed > 0);
	if (store->n_without_lua > 0) {
		skip_without("Lua for some scenarios; the others keep their results");
	}
}

TESTS_MAIN(argc, argv)
{
	if (argc == 1) {
		return tests_run();
	}
	if (strcmp(argv[1], "--accept") != 0) {
		fprintf(stderr, "the option is --accept, not %s\n", argv[1]);
		return 2;
	}
	struct store *store = run_all();
	if (store->n_failed == 0) {
		store_write(store, NUMBERS_PATH);
	}
	return store->n_failed != 0;
}
