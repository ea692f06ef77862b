/* The repairs for which cli/earlier/ has no file. Each test writes one run in the form of some release. */
#include "fixture.h"

#include "base/note_list.h"
#include "results/kpi_looks.h"
#include "results/outcome.h"
#include "results/repairs.h"

#include <math.h>
#include <stdlib.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static struct results_file *written(
	void **state, struct results_header header, struct table_schema runs, const union cell *cells, size_t n_rows)
{
	const struct table_schema schemas[TABLES_MAX] = {[TABLE_RUNS] = runs};
	const char *path = in_folder(state, "old.h5");
	struct results_error error = {0};
	header.source = "test";
	struct journal *journal = journal_open(path, &header, schemas, n_rows, false, &error);
	assert_non_null(journal);
	for (size_t row = 0; row < n_rows; row++) {
		struct run_blocks blocks = {0};
		block_append(&blocks.tables[TABLE_RUNS], &runs, &cells[row * runs.n_columns]);
		assert_true(journal_append(journal, row, &blocks, &error));
		run_blocks_finish(&blocks);
	}
	must_complete(journal);
	struct results_file *file = results_open(path, &error);
	assert_non_null(file);
	return file;
}

static struct run_outcome first_outcome(struct results_file *file)
{
	const struct table_schema *schema;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, &(struct results_error){0});
	const struct outcome_columns columns = outcome_columns_of(schema);
	return outcome_of_row(&columns, runs, 0);
}

/* The outage of 1 s explains a latency of 2 s, so nothing shows an overload. */
TEST(a_file_of_0_7_gets_its_evidence_and_todays_declarations)
{
	static const struct column columns[] = {{"verdict", COLUMN_STRING}, {"latency_max_s"}, {"outage_max_s"},
		{"throughput_per_s"}, {"unfinished_cause", COLUMN_STRING}};
	const union cell cells[] = {{.string = "completed"}, {2}, {1}, {5}, {.string = "overload"}};
	const struct results_header header = {.scenario = "",
		.synod_version = "0.7.0",
		.settings = "kpis.covers_all\titems\tall\nkpis.of_system\tqueue_max divergence gas\tall\n"};
	struct results_file *file = written(state, header, (struct table_schema){COUNT(columns), columns}, cells, 1);
	assert_int_equal(first_outcome(file).left.evidence, EVIDENCE_NONE);
	assert_int_equal(kpi_meaning_read(results_settings(file), "divergence").traits, 0);
	assert_int_equal(kpi_meaning_read(results_settings(file), "gas").traits, KPI_OF_SYSTEM);
	assert_int_equal(kpi_meaning_read(results_settings(file), "throughput_per_s").traits, KPI_RATE);
	assert_string_equal(results_header(file)->settings, header.settings);
	const struct table_schema *stored;
	results_stored_runs(file, &stored, &(struct results_error){0});
	assert_int_equal(stored->n_columns, COUNT(columns));
	results_close(file);
}

TEST(a_file_of_0_1_gets_its_traffic_per_item_and_empty_texts)
{
	static const struct column columns[] = {{"verdict", COLUMN_STRING}, {"items", COLUMN_INT}, {"bytes", COLUMN_INT}};
	const union cell cells[] = {{.string = "completed"}, {.integer = 8}, {.integer = 100}, {.string = "stalled"},
		{.integer = 0}, {.integer = 30}, {.string = "failed"}, {.integer = -1}, {.integer = -1}};
	const struct results_header header = {.scenario = "", .synod_version = "0.1.0"};
	struct results_file *file = written(state, header, (struct table_schema){COUNT(columns), columns}, cells, 3);
	const struct table_schema *schema;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, &(struct results_error){});
	const int traffic = schema_find(schema, "bytes_per_item");
	assert_true(traffic >= 0);
	assert_true(block_get(runs, schema, 0, (size_t)traffic).real == 12.5);
	assert_true(isnan(block_get(runs, schema, 1, (size_t)traffic).real));
	assert_true(isnan(block_get(runs, schema, 2, (size_t)traffic).real));
	static const char *const texts[] = {"idle_parts", "idle_causes", "acted_keys", "notes", "note_records"};
	for (size_t i = 0; i < COUNT(texts); i++) {
		const int text = schema_find_text(schema, texts[i]);
		assert_true(text >= 0);
		assert_string_equal(block_get(runs, schema, 0, (size_t)text).string, "");
	}
	results_close(file);
}

TEST(only_an_older_file_has_the_kpis_of_users_before_its_notes)
{
	static const struct column columns[] = {{"verdict", COLUMN_STRING}, {"training_diverged"}, {"notes", COLUMN_STRING},
		{"unfinished_cause", COLUMN_STRING}, {"unfinished_evidence", COLUMN_STRING}};
	const union cell cells[] = {{.string = "completed"}, {1}, {.string = ""}, {.string = ""}, {.string = ""}};
	for (int is_old = 0; is_old < 2; is_old++) {
		const struct results_header header = {.scenario = "", .synod_version = is_old ? "1.9.0" : "2.0.0"};
		struct results_file *file = written(state, header, (struct table_schema){COUNT(columns), columns}, cells, 1);
		assert_int_equal(first_outcome(file).left.has_diverged, !is_old);
		results_close(file);
	}
}

TEST(the_words_of_faults_and_violations_become_codes)
{
	static const struct {
		enum table_id table;
		const char *words, *codes[2];
	} rows[] = {{TABLE_FAULTS, "restart", {"crash", "ends"}}, {TABLE_FAULTS, "rule 3 begins", {"rule 3", "begins"}},
		{TABLE_FAULTS, "slow-link ends", {"slow-link", "ends"}}, {TABLE_FAULTS, "step: restart", {"restart", "step"}},
		{TABLE_FAULTS, "flap up", {"flap down", "up"}}, {TABLE_FAULTS, "chaos: restart", {"", ""}},
		{TABLE_FAULTS, "stable", {"instability", "ends"}},
		{TABLE_VIOLATIONS, "the validator has executed all instances up to this", {"lost-transaction"}},
		{TABLE_VIOLATIONS, "committed different batches in one instance", {""}}};
	for (size_t i = 0; i < COUNT(rows); i++) {
		const struct column columns[] = {
			{"run", COLUMN_INT}, {rows[i].table == TABLE_FAULTS ? "event" : "detail", COLUMN_STRING}};
		struct table_schema schemas[TABLES_MAX] = {[TABLE_RUNS] = {1, columns}};
		schemas[rows[i].table] = (struct table_schema){2, columns};
		const char *path = in_folder(state, PHRASE("%zu.h5", i));
		struct results_error error = {0};
		struct journal *journal = journal_open(path, &fixture_header, schemas, 1, false, &error);
		const union cell cells[] = {{.integer = 0}, {.string = rows[i].words}};
		struct run_blocks blocks = {0};
		block_append(&blocks.tables[TABLE_RUNS], &schemas[TABLE_RUNS], cells);
		block_append(&blocks.tables[rows[i].table], &schemas[rows[i].table], cells);
		assert_true(journal_append(journal, 0, &blocks, &error));
		run_blocks_finish(&blocks);
		must_complete(journal);
		struct results_file *file = results_open(path, &error);
		const struct table_schema *schema;
		const struct block *table = results_table(file, rows[i].table, &schema, &error);
		for (size_t k = 0; k < 2 && rows[i].codes[k] != NULL; k++) {
			assert_string_equal(block_get(table, schema, 0, 2 + k).string, rows[i].codes[k]);
		}
		results_close(file);
	}
}

TEST(an_imitated_release_becomes_a_setting)
{
	static const struct column columns[] = {{"verdict", COLUMN_STRING}};
	const struct results_header header = {.scenario = "defaults:\n  rules of 0.9: off\n  rules of 1.0: off\n",
		.synod_version = "1.9.0",
		.settings = "validators\t4\tall\n"};
	struct results_file *file = written(
		state, header, (struct table_schema){1, columns}, &(union cell){.string = "completed"}, 1);
	assert_string_equal(settings_get(results_settings(file), 0, "behaviour of release"), "1.1");
	results_close(file);
}

TEST(an_older_file_keeps_the_nearest_number_of_attackers)
{
	static const struct column columns[] = {{"point", COLUMN_INT}};
	const struct results_header header = {.scenario = "",
		.synod_version = "1.9.0",
		.settings = "attacks.0.fraction\t0.33\tall\nattacks.0.kind\tsilent\tall\nvalidators\t5\t0\nvalidators\t8\t1\n"};
	const union cell cells[] = {{.integer = 0}, {.integer = 1}};
	struct results_file *file = written(state, header, (struct table_schema){1, columns}, cells, 2);
	assert_string_equal(settings_get(results_settings(file), 0, "traits.attackers.0"), "2");
	assert_string_equal(settings_get(results_settings(file), 1, "traits.attackers.0"), "3");
	results_close(file);
}

static void expect_first_case(void **state, const char *scenario, const char *second, const char *wanted)
{
	static const struct column columns[] = {{"case", COLUMN_STRING}};
	const union cell cells[] = {{.string = "two lies"}, {.string = second}};
	struct results_file *file = written(state, (struct results_header){.scenario = scenario, .synod_version = "1.9.0"},
		(struct table_schema){1, columns}, cells, 2);
	const struct table_schema *schema;
	const struct block *runs = results_table(file, TABLE_RUNS, &schema, &(struct results_error){0});
	assert_string_equal(block_get(runs, schema, 0, 0).string, wanted);
	assert_string_equal(block_get(runs, schema, 1, 0).string, second);
	assert_string_equal(results_repairs(file)->stored_scenario, scenario);
	results_close(file);
}

TEST(a_case_is_renamed_only_if_it_stays_distinct_and_the_scenario_lists_it)
{
	expect_first_case(state, "zip:\n  case:\n  - two lies\n  - two lies more\n", "two lies more", "equivocation");
	expect_first_case(state, "zip: {case: [two lies, equivocation]}", "equivocation", "two lies");
	expect_first_case(state, "zip: {case: [two lies, split lie]}", "split lie", "two lies");
	expect_first_case(state, "zip: points.csv\npanels: [{where: case=two lies}]", "other", "two lies");
}

/* Shards are merged only if their scenarios are equal, although each may have the runs of other cases. */
TEST(a_scenario_is_renamed_whichever_runs_its_file_has)
{
	static const struct column columns[] = {{"case", COLUMN_STRING}};
	const struct results_header header = {.synod_version = "1.9.0",
		.scenario = "title: 'one lie'\nzip: {case: [one lie, \"two lies\"]}\npanels: [{where: case=two lies}]\n"};
	struct results_file *file = written(
		state, header, (struct table_schema){1, columns}, &(union cell){.string = "one lie"}, 1);
	assert_string_equal(results_header(file)->scenario,
		"title: 'one lie'\nzip: {case: [no equivocation, \"equivocation\"]}\npanels: [{where: case=equivocation}]\n");
	results_close(file);
}

static struct results_file *with_kpis(void **state, struct results_header header, const char *further_kpi)
{
	const struct column columns[] = {{"blocks_lost"}, {"seats_of_attackers"}, {"served_in_time"}, {further_kpi}};
	return written(state, header, (struct table_schema){COUNT(columns), columns}, (union cell[COUNT(columns)]){}, 1);
}

TEST(retired_headings_become_names_in_rules_and_options_and_headings_in_tables)
{
	const struct results_header header = {.synod_version = "2.0.0",
		.scenario = "title: all kpi: lost\nreplications:\n  until:\n  - kpi: Lost # first\n"
					"  - {\"kpi\": 'attackers'' seats %', halfwidth: 1 %}\n  - kpi: lost_messages\n",
		.settings = "replications.until.0.kpi\tLost\tall\nsummary.looks.served_in_time\t0 4 0 0 0 0 1 in time\tall\n"};
	struct results_file *file = with_kpis(state, header, "lost_messages");
	assert_string_equal(results_header(file)->scenario,
		"title: all kpi: lost\nreplications:\n  until:\n  - kpi: blocks_lost # first\n"
		"  - {\"kpi\": 'seats_of_attackers', halfwidth: 1 %}\n  - kpi: lost_messages\n");
	assert_string_equal(settings_get(results_settings(file), 0, "replications.until.0.kpi"), "blocks_lost");
	assert_string_equal(
		kpi_stored_looks(results_settings(file), "served_in_time").shown.heading, "time with none late");
	static const char *const options[][2] = {{"--kpi=in-time %", "--kpi=served_in_time"},
		{"--y=served in time", "--y=served_in_time"}, {"--title=lost", "--title=lost"}};
	for (size_t i = 0; i < COUNT(options); i++) {
		char *renamed = repairs_rename(results_repairs(file), options[i][0]);
		assert_string_equal(renamed, options[i][1]);
		free(renamed);
	}
	results_close(file);
}

TEST(a_retired_heading_stays_in_a_newer_file_and_as_the_name_of_a_kpi)
{
	static const char *const files[][2] = {{"2.1.0", "items"}, {"2.0.0", "lost"}};
	for (size_t i = 0; i < COUNT(files); i++) {
		const struct results_header header = {
			.synod_version = files[i][0], .scenario = "replications: {until: [{kpi: lost}]}"};
		struct results_file *file = with_kpis(state, header, files[i][1]);
		assert_string_equal(results_header(file)->scenario, header.scenario);
		results_close(file);
	}
}

TEST(a_note_on_further_points_continues_its_predecessor)
{
	const struct results_header header = {.scenario = "",
		.synod_version = "1.8.0",
		.notes = "first\nsecond\n",
		.note_records = "congestion mae\nfurther-points\n"};
	struct results_file *file = with_kpis(state, header, "items");
	assert_string_equal(results_header(file)->note_records, "congestion mae\nfurther-points continues=1\n");
	results_close(file);
}

TEST(the_parts_of_an_older_file_begin_with_their_key_from)
{
	const struct results_header header = {.scenario = "",
		.synod_version = "0.6.0",
		.settings = "attacks.0.from\t3 s\tall\nattacks.0.kind\tsilent\tall\nfaults.0.from\t1 s\t0\n"
					"faults.0.from\t9 s\t1\nfaults.0.kind\tcrash\tall\nsummary.points\t2\tall\n"};
	struct results_file *file = with_kpis(state, header, "items");
	assert_string_equal(settings_get(results_settings(file), 1, "traits.start.attacks.0"), "3 s");
	assert_string_equal(settings_get(results_settings(file), 0, "traits.start.faults.0"), "1 s");
	assert_string_equal(settings_get(results_settings(file), 1, "traits.start.faults.0"), "9 s");
	results_close(file);
}

ALL_TESTS_WITH(folder_setup, folder_teardown);
