#include "stored_run.h"

#include "command.h"

#include "base/file_digest.h"
#include "base/notice.h"
#include "results/repairs.h"

#include <math.h>
#include <string.h>

/* Describes the first KPI that has another value in the row. KPIs that only one side defines are not compared. */
static bool find_other_kpi(const struct run_summary *summary, const struct block *runs,
	const struct table_schema *schema, size_t row, char *out, size_t size)
{
	const struct kpi_list *kpis = &summary->schemas->kpis;
	for (size_t i = 0; i < schema->n_columns; i++) {
		int kpi = kpi_find(kpis, schema->columns[i].name);
		if (kpi < 0 || schema->columns[i].type != COLUMN_REAL) {
			continue;
		}
		double stored = block_get(runs, schema, row, i).real, repeated = summary->kpis[kpi];
		if (!isnan(stored) && !isnan(repeated) && stored != repeated) {
			snprintf(out, size, "%s is %.10g in the file, and %.10g here", schema->columns[i].name, stored, repeated);
			return true;
		}
	}
	return false;
}

static bool differs(const char *path, struct results_file *results, const struct run_summary *summary)
{
	struct results_error error = {0};
	const struct table_schema *schema;
	const struct block *runs = results_stored_runs(results, &schema, &error);
	if (runs == NULL) {
		return false;
	}
	int run = schema_find(schema, "run"), digest = schema_find(schema, "digest");
	if (run < 0 || digest < 0 || schema->columns[digest].type != COLUMN_STRING) {
		return false;
	}
	for (size_t row = 0; row < runs->n_rows; row++) {
		if ((uint64_t)block_get(runs, schema, row, (size_t)run).integer != summary->run) {
			continue;
		}
		char what[200] = "its events have another digest";
		if (find_other_kpi(summary, runs, schema, row, what, sizeof(what)) ||
			strcmp(block_get(runs, schema, row, (size_t)digest).string, summary->digest) != 0) {
			notice_note("this run differs from run %llu in %s: %s; `synod verify` on that file says why",
				(unsigned long long)summary->run, path, what);
			return true;
		}
	}
	return false;
}

long long most_corrupted_run(const char *path)
{
	struct results_error error = {0};
	struct results_file *results = path != NULL && is_result(path) ? results_open(path, &error) : NULL;
	const struct table_schema *schema = NULL;
	const struct block *runs = results == NULL ? NULL : results_table(results, TABLE_RUNS, &schema, &error);
	long long worst = -1;
	if (runs != NULL) {
		const int run = schema_find(schema, "run"), kpi = schema_find(schema, "corruption_rate");
		double highest = 0;
		for (size_t row = 0; run >= 0 && kpi >= 0 && row < runs->n_rows; row++) {
			const double rate = block_get(runs, schema, row, (size_t)kpi).real;
			if (rate > highest) {
				highest = rate;
				worst = block_get(runs, schema, row, (size_t)run).integer;
			}
		}
	}
	results_close(results);
	return worst;
}

bool note_other_run(const char *path, const struct run_summary *summary)
{
	struct results_error error = {0};
	struct results_file *results = path != NULL && is_result(path) ? results_open(path, &error) : NULL;
	const bool is_other = results != NULL && differs(path, results, summary);
	results_close(results);
	return is_other;
}

/* A line of `inputs` has a digest, two blanks and a name. */
bool stored_input_next(struct stored_input *input, const char *result)
{
	const char *slash = strrchr(result, '/'), *line = input->rest;
	if (line == NULL || strchr(line, '\n') == NULL) {
		return false;
	}
	const int n_folder = slash == NULL ? 0 : (int)(slash + 1 - result), n_digest = (int)strcspn(line, " \n");
	const char *name = line + n_digest + strspn(line + n_digest, " ");
	const int n_name = (int)strcspn(name, "\n");
	*input = (struct stored_input){name + n_name + 1};
	snprintf(input->digest, sizeof(input->digest), "%.*s", n_digest, line);
	snprintf(input->name, sizeof(input->name), "%.*s", n_name, name);
	for (int i = 0; i < 2 && !input->is_found; i++) {
		char digest[sizeof(input->digest)];
		snprintf(input->path, sizeof(input->path), "%.*s%.*s", i * n_folder, result, n_name, name);
		input->is_found = file_digest(input->path, digest) && strcmp(digest, input->digest) == 0;
		input->is_beside = input->is_found && i * n_folder > 0;
	}
	return true;
}
