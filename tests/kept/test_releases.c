/* With `defaults: X`, the stored scenarios give the results that the program of release X gave.
 *
 *     test_kept releases                  compares the results of all releases in releases/, as a test
 *     test_kept releases --add X PROGRAM  stores the results of PROGRAM for the scenarios that have no row in releases/X.tsv
 *
 * A row describes the first replication of a scenario's last point. It has a cell for each table of the release's result
 * file, with the number of columns, the number of rows, and a digest of the values that `synod verify` compares. Columns that
 * were added later do not enter the digest, since they come last. If the release refused the scenario, the row says only
 * that. Today's results are never stored in place of a release's own, because they would prove nothing. */
#include "isolated.h"
#include "store.h"
#include "test.h"

#include "results/diff.h"

#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>
#include <xxhash.h>

#define RELEASES_FOLDER SOURCE_FOLDER "/tests/kept/releases"
#define OWN_FOLDER WORK_FOLDER "-of-releases" /* kept/numbers may be writing its own folder at the same time */
#define RESULT_PATH "released.h5"
#define STAMP "# synod "
#define REFUSED "?refused"
#define STATUS_REFUSED 2

/* --- A table as a cell --- */

struct rows {
	const struct table_schema *schema;
	const struct block *block;
	size_t first, end;
};

static uint64_t digest_column(struct rows rows, size_t k, uint64_t digest)
{
	const struct column *column = &rows.schema->columns[k];
	digest = XXH3_64bits_withSeed(column->name, strlen(column->name), digest);
	for (size_t row = rows.first; row < rows.end; row++) {
		const union cell cell = block_get(rows.block, rows.schema, row, k);
		if (column->type == COLUMN_STRING) {
			digest = XXH3_64bits_withSeed(cell.string, strlen(cell.string), digest);
		} else {
			digest = XXH3_64bits_withSeed(&cell.integer, sizeof(cell.integer), digest);
		}
	}
	return digest;
}

/* Describes the first `n_columns` columns. The index of the run is left out, because the test runs no whole sweep. */
static void describe(char text[CELL_BYTES], struct rows rows, size_t n_columns)
{
	if (n_columns > rows.schema->n_columns) {
		n_columns = rows.schema->n_columns;
	}
	if (rows.first == rows.end) {
		snprintf(text, CELL_BYTES, "%zux0", n_columns);
		return;
	}
	uint64_t digest = 0;
	for (size_t k = 0; k < n_columns; k++) {
		const struct column *column = &rows.schema->columns[k];
		if (diff_is_promised(column) && strcmp(column->name, "run") != 0) {
			digest = digest_column(rows, k, digest);
		}
	}
	snprintf(text, CELL_BYTES, "%zux%zu:%08" PRIx32, n_columns, rows.end - rows.first, (uint32_t)digest);
}

/* --- Storing a release's results --- */

/* Runs the scenario into RESULT_PATH, and returns the program's exit status, or -1 if it has crashed. */
static int run_released(const char *program, const char *name)
{
	unlink(RESULT_PATH);
	fflush(NULL);
	const pid_t child = fork();
	assert(child >= 0);
	if (child == 0) {
		const int nowhere = open("/dev/null", O_WRONLY);
		dup2(nowhere, STDOUT_FILENO);
		dup2(nowhere, STDERR_FILENO);
		execl(program, program, "run", name, "-q", "-j", "1", "--force", "-o", RESULT_PATH, (char *)NULL);
		_exit(EXIT_FAILURE);
	}
	int status = 0;
	const pid_t ended = waitpid(child, &status, 0);
	assert(ended == child);
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static struct rows read_table(struct results_file *file, enum table_id id)
{
	struct results_error error = {0};
	struct rows rows = {0};
	rows.block = results_table(file, id, &rows.schema, &error);
	assert(rows.block != NULL);
	rows.end = rows.block->n_rows;
	return rows;
}

static int64_t integer_at(struct rows rows, size_t row, const char *column)
{
	const int k = schema_find(rows.schema, column);
	assert(k >= 0);
	return block_get(rows.block, rows.schema, row, (size_t)k).integer;
}

/* Returns the index of the run that outcome_run repeats, which is the first replication of the last point. */
static int64_t repeated_run(struct results_file *file)
{
	const struct rows runs = read_table(file, TABLE_RUNS);
	int64_t run = -1, last_point = -1;
	for (size_t row = 0; row < runs.end; row++) {
		if (integer_at(runs, row, "replication") == 0 && integer_at(runs, row, "point") > last_point) {
			last_point = integer_at(runs, row, "point");
			run = integer_at(runs, row, "run");
		}
	}
	assert(run >= 0);
	return run;
}

static struct rows rows_of_run(struct rows rows, int64_t run)
{
	while (rows.first < rows.end && integer_at(rows, rows.first, "run") != run) {
		rows.first++;
	}
	while (rows.first < rows.end && integer_at(rows, rows.end - 1, "run") != run) {
		rows.end--;
	}
	return rows;
}

static void store_tables(struct store *store, size_t i, struct results_file *file)
{
	const int64_t run = repeated_run(file);
	for (enum table_id id = 0; id < TABLES_MAX; id++) {
		if (results_schema(file, id) != NULL) {
			const struct rows rows = rows_of_run(read_table(file, id), run);
			describe(store_cell(store, i, schema_name(rows.schema, id)), rows, rows.schema->n_columns);
		}
	}
}

static void add_row(struct store *store, size_t i, const char *program)
{
	const int status = run_released(program, store->names[i]);
	struct results_error error = {0};
	struct results_file *file = results_open(RESULT_PATH, &error);
	if (file != NULL) {
		store_tables(store, i, file);
		results_close(file);
		store->n_new++;
	} else if (status == STATUS_REFUSED) {
		printf("REFUSED: %s/%s\n", OWN_FOLDER, store->names[i]);
		snprintf(store_cell(store, i, REFUSED), CELL_BYTES, "yes");
	} else {
		printf(
			"FAILED: %s/%s: the program wrote no result, and its status is %d\n", OWN_FOLDER, store->names[i], status);
		store->n_failed++;
	}
}

static int add_rows(const char *release, const char *program)
{
	char path[sizeof(RELEASES_FOLDER) + NAME_BYTES];
	snprintf(path, sizeof(path), RELEASES_FOLDER "/%s.tsv", release);
	struct store *store = store_read(path, OWN_FOLDER);
	snprintf(store->stamp, sizeof(store->stamp), STAMP "%s", release);
	for (size_t i = 0; i < store->n_cases; i++) {
		if (!store->has_row[i]) {
			add_row(store, i, program);
		}
	}
	store_write(store, path);
	printf("Added the results of %zu scenarios to %s.\n", store->n_new, path);
	return store->n_failed != 0;
}

/* --- Comparing --- */

static const char *release_of(const struct store *store)
{
	assert(strncmp(store->stamp, STAMP, strlen(STAMP)) == 0);
	return store->stamp + strlen(STAMP);
}

static bool has_results(struct store *store, size_t i)
{
	return store->has_row[i] && *store_cell(store, i, REFUSED) == '\0';
}

static bool sets_defaults(const char *text)
{
	return strncmp(text, "defaults:", strlen("defaults:")) == 0 || strstr(text, "\ndefaults:") != NULL;
}

static void compare(struct store *store, size_t i, const struct outcome *outcome)
{
	bool has_changed = false;
	for (size_t k = 0; k < store->n_columns; k++) {
		const char *kept = store->cells[i][k];
		if (*kept == '\0') {
			continue;
		}
		char today[CELL_BYTES] = "missing";
		const enum table_id id = run_schemas_find(&outcome->schemas, store->columns[k]);
		if (id != TABLE_NONE) {
			const struct block *block = &outcome->blocks.tables[id];
			describe(
				today, (struct rows){&outcome->schemas.tables[id], block, 0, block->n_rows}, strtoul(kept, NULL, 10));
		}
		if (strcmp(today, kept) == 0) {
			continue;
		}
		if (!has_changed) {
			printf("CHANGED: %s/%s with `defaults: %s`\n", OWN_FOLDER, store->names[i], release_of(store));
		}
		printf("    the table `%s` is %s, but was %s\n", store->columns[k], today, kept);
		has_changed = true;
	}
	store->n_changed += has_changed;
}

static void failed(void *context, size_t i, const char *how, bool at_limit)
{
	struct store *store = context;
	const char *name = i < store->n_cases ? store->names[i] : "";
	printf("FAILED: %s/%s with `defaults: %s`: %s\n", OWN_FOLDER, name, release_of(store), how);
	store->n_failed++;
}

static void run_case(void *context, size_t i)
{
	static struct trial trial;
	struct store *store = context;
	if (!has_results(store, i)) {
		return;
	}
	char set[2 * NAME_BYTES];
	snprintf(set, sizeof(set), "defaults=%s", release_of(store));
	trial_read(&trial, store->names[i]);
	const bool is_accepted = trial_check(&trial, sets_defaults(trial.side.text) ? NULL : set);
	if (strstr(trial.said, "this needs Lua") != NULL) {
		store->n_without_lua++;
	} else if (!is_accepted) {
		failed(store, i, trial.said, false);
	} else if (!trial_has_other_digits(&trial)) {
		outcome_run(&trial.outcome); /* the verdict is part of the table `runs` */
		compare(store, i, &trial.outcome);
	}
	outcome_close(&trial.outcome);
}

/* Returns the number of faults, and adds to the number of scenarios that need a missing Lua. */
static size_t compare_release(const char *path, size_t *n_without_lua)
{
	struct store *store = store_read(path, OWN_FOLDER);
	size_t n_stored = 0;
	for (size_t i = 0; i < store->n_cases; i++) {
		n_stored += has_results(store, i);
	}
	assert_true(n_stored > 0);
	isolated_run(&(struct isolated){store->n_cases, run_case, failed, store});
	printf("Release %s has results for %zu of %zu stored scenarios. Of these, %zu have changed and %zu have failed.\n",
		release_of(store), n_stored, store->n_cases, store->n_changed, store->n_failed);
	const size_t n_faults = store->n_changed + store->n_failed + store->n_removed;
	*n_without_lua += store->n_without_lua;
	store_close(store);
	return n_faults;
}

TEST(the_defaults_of_a_release_repeat_its_results)
{
	unsetenv("SYNOD_LUA_WANTED"); /* a missing Lua must not excuse the other scenarios */
	glob_t files;
	assert_int_equal(glob(RELEASES_FOLDER "/*.tsv", 0, NULL, &files), 0);
	size_t n_faults = 0, n_without_lua = 0;
	for (size_t i = 0; i < files.gl_pathc; i++) {
		n_faults += compare_release(files.gl_pathv[i], &n_without_lua);
	}
	globfree(&files);
	if (n_faults > 0) {
		printf("Old result files may no longer verify. See \"Results of old releases\" in CONTRIBUTING.md.\n");
	}
	assert_int_equal(n_faults, 0);
	if (n_without_lua > 0) {
		skip_without("Lua for some scenarios; the others keep their results");
	}
}

TESTS_MAIN(argc, argv)
{
	if (argc == 1) {
		return tests_run();
	}
	if (argc != 4 || strcmp(argv[1], "--add") != 0) {
		fprintf(stderr, "the only option is --add RELEASE PROGRAM\n");
		return 2;
	}
	return add_rows(argv[2], argv[3]);
}
