/* `synod merge`: combines the shards of a sweep into the same result file as one run of the whole sweep. */
#include "base/memory.h"
#include "base/notice.h"
#include "command.h"
#include "earlier_runs.h"
#include "modules/module_notes.h"

#include "studies/extend.h"
#include "studies/run_all.h"
#include "results/diff.h"
#include "results/output.h"
#include "results/repairs.h"
#include "results/same_runs.h"
#include "results/show.h"
#include "scenarios/as_data.h"
#include "scenarios/scenario.h"
#include "sweep_notes.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct option_spec options[] = {
	{"--output", "-o", "OUT.h5", "the merged result file"},
	{"--partial", NULL, NULL,
		"write a result even if runs are missing; the input may be a single FILE.h5.journal. To complete the result later, use `synod run` of the same version with the same -o"},
	{"--force", NULL, NULL, "overwrite an existing result file, even if it belongs to another scenario"},
	{"--postponed", NULL, NULL,
		"used by the Python package: write the result file from the OUT.h5.journal that `synod run --postpone` left"},
	{0},
};

enum { OPTION_OUTPUT, OPTION_PARTIAL, OPTION_FORCE, OPTION_POSTPONED };

struct merge {
	const char *output;
	const char *const *paths;
	int n_paths;
	struct scenario_file *file;
	struct run_schemas today, schemas; /* schemas: with the tables of the first shard */
	struct results_header header;      /* of the first shard; its strings belong to the open file `first` */
	struct results_file *first;
	uint64_t n_runs;
	int *holder;                 /* by run: the number of its shard, from 1, or 0 */
	struct stopping_rule *until; /* NULL: every point has all its replications */
	struct summary *summary;     /* of the runs of all shards */
	char shards[512];            /* "0/3, 2/3" */
	struct note_list warnings;   /* of the shards, which no row implies */
};

static bool same(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

/* Does the file belong to the same sweep and program version? */
static bool fits(const struct merge *merge, const char *path, const struct results_header *header)
{
	const struct results_header *first = &merge->header;
	char program[PROGRAM_WORDS_BYTES];
	const char *what = results_other_program(header, first, program);
	char scenario[OTHER_SCENARIO_BYTES];
	if (what == NULL && (!same(header->scenario, first->scenario) || header->seed != first->seed)) {
		what = diff_other_scenario(header, first, scenario);
	}
	int n;
	const char *changed = inputs_differ(first->inputs, header->inputs, false, &n);
	if (what != NULL) {
		complain("%s is from %s than %s: nothing was merged", path, what, merge->paths[0]);
	} else if (changed != NULL) {
		complain(
			"%.*s has changed between the runs of %s and %s: nothing was merged", n, changed, merge->paths[0], path);
	}
	return what == NULL && changed == NULL;
}

static void keep_warnings(struct note_list *warnings, const struct results_header *header)
{
	module_notes_keep(header);
	struct note_list notes = {0};
	if (header->notes != NULL) {
		note_list_read_lines(&notes, header->notes, header->note_records);
	}
	for (size_t i = 0; i < notes.n; i++) {
		if (words_have(notes.all[i].record, "changed-program")) {
			note_list_add(warnings, notes.all[i].record, notes.all[i].text);
		}
	}
	note_list_finish(&notes);
}

/* Records the runs of a shard. */
static bool take_stock(struct merge *merge, int shard, struct results_file *file)
{
	struct results_error error = {0};
	const struct table_schema *schema;
	const struct block *runs = results_stored_runs(file, &schema, &error);
	int column = runs == NULL ? -1 : schema_find(schema, "run");
	if (column < 0) {
		complain("%s: %s", merge->paths[shard], error.text[0] != '\0' ? error.text : "it has no valid table `runs`");
		return false;
	}
	for (size_t row = 0; row < runs->n_rows; row++) {
		uint64_t run = (uint64_t)block_get(runs, schema, row, (size_t)column).integer;
		if (run >= merge->n_runs || merge->holder[run] != 0) {
			complain(run >= merge->n_runs ? "%s contains run %llu, which is not in its scenario"
										  : "%s contains run %llu, and so does %s: nothing was merged",
				merge->paths[shard], (unsigned long long)run,
				run >= merge->n_runs ? "" : merge->paths[merge->holder[run] - 1]);
			return false;
		}
		merge->holder[run] = shard + 1;
	}
	if (merge->until != NULL) {
		stopping_rule_read(merge->until, schema, runs);
	}
	runs = results_table(file, TABLE_RUNS, &schema, &error); /* the notes also use estimated columns */
	if (!are_runs_of(merge->file, schema, runs)) {
		complain("%s contains runs that are not in its scenario: nothing was merged", merge->paths[shard]);
		return false;
	}
	summary_read(merge->summary, schema, runs);
	keep_warnings(&merge->warnings, results_header(file));
	const char *part = results_header(file)->shard;
	size_t length = strlen(merge->shards);
	snprintf(merge->shards + length, sizeof(merge->shards) - length, "%s%s", length > 0 ? ", " : "",
		part == NULL ? "all" : part);
	return true;
}

/* Takes the tables of the first shard, since shards of an earlier version lack some of today's columns. A file lists the
 * tables of plugins by name, but a run writes them in the order of today's schemas. */
static void take_schemas(struct merge *merge)
{
	struct table_schema *tables = merge->schemas.tables;
	merge->schemas = merge->today;
	for (enum table_id i = 0; i < TABLES_MAX; i++) {
		const struct table_schema *schema = results_schema(merge->first, i);
		tables[i] = schema ? *schema : (struct table_schema){0};
	}
	for (size_t wanted = TABLE_N, n_placed = TABLE_N; wanted < TABLES_MAX; wanted++) {
		const char *name = merge->today.tables[wanted].name;
		for (size_t i = n_placed; name != NULL && i < TABLES_MAX; i++) {
			const struct table_schema found = tables[i];
			if (found.name != NULL && same(found.name, name)) {
				tables[i] = tables[n_placed];
				tables[n_placed++] = found;
			}
		}
	}
}

struct setting_check {
	const struct point_settings *stored;
	size_t point;
	bool is_equal;
};

static void check_setting(void *context, const char *key, const char *value)
{
	struct setting_check *check = context;
	const char *stored = settings_get(check->stored, check->point, key);
	check->is_equal &= stored[0] == '\0' || same(stored, value);
}

/* Has the scenario the points that the shards store? */
static bool has_stored_points(const struct scenario_file *file, const struct point_settings *stored)
{
	const char *n_points = settings_get(stored, 0, "summary.points");
	struct setting_check check = {
		stored, 0, n_points[0] == '\0' || strtoull(n_points, NULL, 10) == scenario_n_points(file)};
	for (; check.is_equal && check.point < scenario_n_points(file); check.point++) {
		scenario_visit_labels(file, check.point, &(struct setting_visitor){check_setting, &check});
	}
	return check.is_equal;
}

/* The rows need no scenario, but the notes on the whole sweep do. Its table of points comes from the shards, unless they are
 * older, or its lists are too long for a scenario. */
static bool read_sweep(struct merge *merge)
{
	const struct point_settings *stored = results_settings(merge->first);
	const char *text = merge->header.scenario, *lists = settings_get(stored, 0, ZIPPED_KEY);
	char *set = memory_zeroed(strlen("zip=") + strlen(lists) + 1, 1);
	sprintf(set, "zip=%s", lists);
	for (size_t n_sets = lists[0] != '\0' ? 2 : 1; merge->file == NULL && n_sets-- > 0;) {
		struct diagnostics *diagnostics = diagnostics_create();
		merge->file = scenario_parse(
			text, strlen(text), merge->paths[0], ".", (const char *[]){set}, n_sets, diagnostics);
		if (merge->file == NULL && n_sets == 0) {
			diagnostics_print(diagnostics, stderr);
			tell_of_modules(merge->paths[0], &merge->header);
		}
		diagnostics_destroy(diagnostics);
	}
	free(set);
	int n;
	const char *changed = merge->file == NULL ? NULL
											  : inputs_changed(merge->header.inputs, scenario_inputs(merge->file), &n);
	if (changed != NULL && !has_stored_points(merge->file, stored)) {
		complain("%.*s has changed since the runs of %s, and gives their sweep other points: restore it", n, changed,
			merge->paths[0]);
		scenario_close(merge->file);
		merge->file = NULL;
	} else if (changed != NULL) {
		notice_note("%.*s has changed since the runs of %s. The runs stay as they are, but the notes on the whole "
					"sweep may quote settings from the present file",
			n, changed, merge->paths[0]);
	}
	return merge->file != NULL;
}

/* Reads the sweep of the first shard. */
static bool begin(struct merge *merge)
{
	struct results_error error = {0};
	merge->first = results_open(merge->paths[0], &error);
	if (merge->first == NULL) {
		complain("%s", error.text);
		return false;
	}
	merge->header = *results_header(merge->first);
	merge->header.notes = merge->header.note_records = NULL; /* they are about one shard */
	if (!read_sweep(merge)) {
		return false;
	}
	merge->n_runs = shard_count((struct shard){0}, merge->file);
	merge->holder = memory_zeroed(merge->n_runs, sizeof(*merge->holder));
	run_schemas_init(&merge->today, merge->file);
	take_schemas(merge);
	merge->summary = summary_create(merge->file, &merge->today);
	char why[256];
	merge->until = stopping_rule_create(merge->file, &merge->schemas, why);
	return true;
}

static bool look_at_all(struct merge *merge)
{
	for (int i = 0; i < merge->n_paths; i++) {
		if (results_begun(merge->paths[i]) && access(merge->paths[i], F_OK) == 0 &&
			strcmp(merge->paths[i], merge->output) != 0) {
			complain(
				"cannot merge %s, since a later attempt is unfinished: continue it without --force, or delete %s.journal",
				merge->paths[i], merge->paths[i]);
			return false;
		}
		struct results_error error = {0};
		struct results_file *file = results_open(merge->paths[i], &error);
		if (file == NULL) {
			complain("%s", error.text);
			return false;
		}
		bool good = fits(merge, merge->paths[i], results_header(file)) && take_stock(merge, i, file);
		results_close(file);
		if (!good) {
			return false;
		}
	}
	return true;
}

static bool lacks(const struct merge *merge, uint64_t run)
{
	return merge->holder[run] == 0 && stopping_rule_keeps(merge->until, run);
}

/* Prints the missing runs to stderr, "3-5, 9". Returns their number. */
static uint64_t tell_missing(const struct merge *merge)
{
	uint64_t n = 0;
	for (uint64_t run = 0, last; run < merge->n_runs; run = last + 1) {
		last = run;
		if (!lacks(merge, run)) {
			continue;
		}
		while (last + 1 < merge->n_runs && lacks(merge, last + 1)) {
			last++;
		}
		fputs(n == 0 ? notice_label(NOTICE_REMARK) : "", stderr);
		fprintf(stderr, n == 0 ? "no shard contains run %llu" : ", %llu", (unsigned long long)run);
		if (last > run) {
			fprintf(stderr, "-%llu", (unsigned long long)last);
		}
		n += last - run + 1;
	}
	if (n > 0) {
		fprintf(stderr, " (%llu of %llu)\n", (unsigned long long)n, (unsigned long long)merge->n_runs);
	}
	return n;
}

static bool copy_all(const struct merge *merge, struct journal *journal, struct results_error *error)
{
	const struct wanted_sweep sweep = {.file = merge->file, .schemas = &merge->schemas};
	for (int i = 0; i < merge->n_paths; i++) {
		struct extension *shard = extension_open(merge->paths[i], &sweep, error);
		bool good = shard != NULL && extension_copy(shard, journal, error) >= 0;
		if (good && extension_fit(shard)->n_fitting < extension_fit(shard)->n_runs) {
			snprintf(error->text, sizeof(error->text), "cannot merge %.200s: %s", merge->paths[i],
				extension_fit(shard)->cause);
			good = false;
		}
		extension_close(shard);
		if (!good) {
			return false;
		}
	}
	for (uint64_t run = 0; run < merge->n_runs; run++) {
		assert(merge->holder[run] == 0 || journal_holds(journal, run));
	}
	return true;
}

/* Finds the notes on all shards together. The result stores them, unless it has no settings, which stored notes need. */
static bool add_notes(
	const struct merge *merge, struct journal *journal, struct note_list *notes, struct results_error *error)
{
	*notes = sweep_notes(&(struct sweep_runs){merge->file, merge->summary, merge->until}, &merge->header);
	for (size_t i = 0; i < merge->warnings.n; i++) {
		note_list_add(notes, merge->warnings.all[i].record, merge->warnings.all[i].text);
	}
	return merge->header.settings == NULL || store_notes(journal, notes, error);
}

static int write_result(struct merge *merge, bool force, bool partial)
{
	struct results_error error = {0};
	merge->header.shard = partial ? merge->shards : NULL;
	enum results_found found = results_find(merge->output, &merge->header, force, &error);
	if (found != FOUND_NOTHING && found != FOUND_PART && found != FOUND_FINISHED) {
		complain("%s", error.text);
		return EXIT_USAGE;
	}
	/* Resuming refuses the unfinished work of another sweep. The runs of this one come from the shards alone. */
	const bool is_begun = found == FOUND_FINISHED && results_begun(merge->output);
	struct journal *journal = journal_open(
		merge->output, &merge->header, merge->schemas.tables, merge->n_runs, is_begun, &error);
	if (journal != NULL && is_begun) {
		journal_close(journal);
		journal = journal_open(merge->output, &merge->header, merge->schemas.tables, merge->n_runs, false, &error);
	}
	if (journal == NULL) {
		complain("%s", error.text);
		return error.other ? EXIT_USAGE : EXIT_ENVIRONMENT;
	}
	struct note_list notes = {0};
	char saved[PATH_MAX] = "";
	if (!copy_all(merge, journal, &error) || !add_notes(merge, journal, &notes, &error) ||
		(!force && !save_earlier_result(merge->file, merge->output, saved, &error))) {
		note_list_finish(&notes);
		journal_close(journal);
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	uint64_t n = journal_count(journal);
	const bool is_written = journal_complete(journal, &error);
	settle_earlier_result(merge->output, saved);
	if (!is_written) {
		note_list_finish(&notes);
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	printf("results: %s, %llu of %llu runs\n", merge->output, (unsigned long long)n,
		(unsigned long long)(merge->until == NULL ? merge->n_runs : stopping_rule_n_runs(merge->until)));
	print_wrapped_notes(&notes, stdout);
	note_unchecked_files(merge->file);
	return EXIT_DONE;
}

/* `merge --partial JOURNAL`: the finished runs of an interrupted sweep. */
static int save_journal(const struct journal *journal, const char *path, const char *output, bool force)
{
	struct results_error error = {0};
	if (journal_count(journal) == 0) {
		complain("%s has no finished run", path);
		return EXIT_USAGE;
	}
	/* An earlier copy of this journal is replaced, since the journal may have grown. */
	enum results_found found = results_find(output, journal_header(journal), force, &error);
	if (found != FOUND_NOTHING && found != FOUND_FINISHED) {
		complain("%s", error.text);
		return EXIT_USAGE;
	}
	if (!journal_save(journal, output, &error)) {
		complain("%s", error.text);
		return error.other ? EXIT_USAGE : EXIT_ENVIRONMENT;
	}
	const unsigned long long n = journal_count(journal);
	printf("results: %s, %llu run%s of the unfinished sweep\n", output, n, n == 1 ? "" : "s");
	return EXIT_DONE;
}

static int write_postponed(const char *path, const char *output)
{
	struct results_error error;
	struct journal *journal = access(output, F_OK) == 0 ? NULL : journal_read(path, &error);
	if (journal == NULL) {
		complain("--postponed needs the journal of `synod run --postpone`, and an output that does not exist");
		return EXIT_USAGE;
	}
	if (!journal_complete_later(journal, output, &error)) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	return EXIT_DONE;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	struct merge merge = {.output = option_last(&values[OPTION_OUTPUT]), .paths = arguments, .n_paths = n_arguments};
	if (merge.output == NULL) {
		complain("the output file is missing: add -o OUT.h5");
		return EXIT_USAGE;
	}
	const struct output_kind result = {.endings = "h5 hdf5", .inputs = arguments, .n_inputs = (size_t)n_arguments};
	struct results_error error;
	if (!output_check(merge.output, &result, &error)) {
		return output_failed(&error);
	}
	if (values[OPTION_POSTPONED].n > 0) {
		return write_postponed(arguments[0], merge.output);
	}
	int status = EXIT_USAGE;
	bool may_be_journal = n_arguments == 1 && values[OPTION_PARTIAL].n > 0;
	struct journal *journal = may_be_journal ? journal_read(arguments[0], &error) : NULL;
	if (journal != NULL) {
		status = save_journal(journal, arguments[0], merge.output, values[OPTION_FORCE].n > 0);
		journal_close(journal);
	} else if (may_be_journal && error.text[0] != '\0') {
		complain("cannot save %s: %s", arguments[0], error.text);
	} else if (begin(&merge) && look_at_all(&merge)) {
		bool lacking = tell_missing(&merge) > 0, partial = values[OPTION_PARTIAL].n > 0;
		if (lacking && !partial) {
			complain("nothing was merged; --partial writes the available runs");
		} else {
			status = write_result(&merge, values[OPTION_FORCE].n > 0, lacking);
		}
	}
	if (merge.file != NULL) {
		summary_destroy(merge.summary);
		run_schemas_finish(&merge.today);
		scenario_close(merge.file);
	}
	stopping_rule_destroy(merge.until);
	results_close(merge.first);
	note_list_finish(&merge.warnings);
	free(merge.holder);
	return status;
}

const struct command command_merge = {
	COMMAND("merge", 1, -1),
	.summary = "merge the shards of a sweep into one result file, identical to that of a single run",
	.usage = "-o OUT.h5 SHARD.h5... [--partial] [--force]",
	.example =
		"  synod merge -o sweep.h5 0.h5 1.h5 2.h5\n"
		"      merge the shards written by `synod run sweep.yaml --shard 0/3 -o 0.h5`, and likewise 1/3 and 2/3\n",
};
