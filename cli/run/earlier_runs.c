/* See earlier_runs.h.
 *
 * When `run` extends or reuses a result, it simulates failed runs again, and also runs that start a program or did not
 * measure a KPI or column that the new sweep needs.
 *
 * Comments, the sweep's other points, `title`, `replications`, `compress`, `skip_unfit`, `workload.guessed`, claims
 * and panels do not prevent the reuse of a run. A point is not reused if it reads a pipe, or if another point of the
 * sweep has the same settings. */
#include "earlier_runs.h"
#include "modules/module_notes.h"

#include "base/file_digest.h"
#include "base/for_python.h"
#include "base/notice.h"
#include "results/diff.h"
#include "results/same_runs.h"
#include "results/verdict.h"
#include "scenarios/as_data.h"
#include "scenarios/study.h"
#include "studies/run_all.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static bool starts_programs(const struct scenario_file *file)
{
	for (size_t i = 0; i < scenario_n_points(file); i++) {
		if (scenario_command(scenario_point(file, i), 0) != NULL) {
			return true;
		}
	}
	return false;
}

void note_unchecked_files(const struct scenario_file *file)
{
	if (starts_programs(file)) {
		notice_note("files that a program reads were not checked for changes, unless its `command` names them");
	}
}

static void name_saved_result(const char *output, char saved[PATH_MAX])
{
	struct stat status;
	unsigned number = 0;
	do {
		snprintf(saved, PATH_MAX, "%s.%u", output, ++number);
	} while (lstat(saved, &status) == 0);
}

bool save_earlier_result(
	const struct scenario_file *file, const char *output, char saved[PATH_MAX], struct results_error *error)
{
	struct stat status;
	saved[0] = '\0';
	if (!starts_programs(file) || lstat(output, &status) != 0 || status.st_size == 0) {
		return true;
	}
	name_saved_result(output, saved);
	/* Some file systems have no links. */
	if (link(output, saved) == 0 || rename(output, saved) == 0) {
		return true;
	}
	snprintf(error->text, sizeof(error->text), "cannot save the earlier result as %.300s: %s", saved, strerror(errno));
	saved[0] = '\0';
	return false;
}

/* Returns true if B has all runs of A with the same values. A run that failed in A has no values to lose. */
static bool loses_no_run(const struct diff *diff)
{
	const struct diff_side *old = &diff->sides[0];
	size_t n_wanted = 0, n_kept = 0;
	for (size_t row = 0; row < old->runs->n_rows; row++) {
		n_wanted += verdict_of_row(old->runs, old->schema, row) != VERDICT_FAILED;
	}
	for (size_t i = 0; i < diff->n_pairs; i++) {
		n_kept += diff->pairs[i].has_kpis && diff->pairs[i].grade == DIFF_EQUAL;
	}
	return n_kept == n_wanted;
}

static bool is_superseded(const char *old_path, const char *new_path)
{
	struct results_error error = {0};
	struct results_file *old = results_open(old_path, &error);
	struct results_file *new = old == NULL ? NULL : results_open(new_path, &error);
	bool is = false;
	if (new != NULL) {
		struct diff diff;
		is = diff_init(&diff, old, new, (struct diff_rules){.only_common = true}, &error) && loses_no_run(&diff);
		diff_finish(&diff);
	}
	results_close(new);
	results_close(old);
	return is;
}

void settle_earlier_result(const char *output, const char *saved)
{
	if (saved[0] == '\0') {
		return;
	}
	char old[33], new[33];
	if (!file_digest(output, new) || (file_digest(saved, old) && strcmp(old, new) == 0)) {
		/* The old file returns with its time of modification, by which the Python package sees that nothing has changed.
		 * If both names are still links to the same file, `rename` leaves both. */
		if (rename(saved, output) == 0) {
			unlink(saved);
		}
	} else if (is_superseded(saved, output)) {
		unlink(saved);
	} else {
		notice_remark("the earlier result differs from the new one, so it is saved as %s", saved);
	}
}

/* Returns true if the memory of the machine has ended a run, which may succeed in a second attempt. */
static bool has_accidents(const char *path)
{
	struct results_error error = {0};
	struct results_file *results = results_open(path, &error);
	const struct table_schema *schema;
	const struct block *runs = results == NULL ? NULL : results_table(results, TABLE_RUNS, &schema, &error);
	bool has = false;
	for (size_t row = 0; runs != NULL && row < runs->n_rows; row++) {
		has |= run_lacked_memory(runs, schema, row);
	}
	results_close(results);
	return has;
}

bool is_complete(const struct earlier_request *request)
{
	struct results_error error;
	const char *output = request->output;
	if (output == NULL || results_begun(output) || starts_programs(request->sweep.file) ||
		results_find(output, request->sweep.header, request->force, &error) != FOUND_FINISHED) {
		return false;
	}
	return !has_accidents(output);
}

/* Opens the existing result if the sweep contains all its runs. NULL: see `refusal`. */
static struct extension *open_extended(
	const struct earlier_request *request, bool is_same_sweep, struct results_error *refusal)
{
	struct results_error error = {0};
	struct extension *extension = extension_open(request->output, &request->sweep, &error);
	if (extension == NULL) {
		*refusal = error;
		return NULL;
	}
	const struct extension_fit *fit = extension_fit(extension);
	if (is_same_sweep || fit->n_fitting == fit->n_runs) {
		return extension;
	}
	refusal->other = true;
	snprintf(refusal->text, sizeof(refusal->text),
		FOR_CALLER("cannot write %.120s: %s; name another file%s, or replace it with [[--force|force=True]]"),
		request->output, fit->cause, fit->is_by_columns ? "" : FOR_CALLER(REUSE_ADVICE));
	extension_close(extension);
	return NULL;
}

/* The warnings on modules belong to the runs, so they come along. */
static int64_t copy_runs(struct extension *earlier, struct journal *journal, struct results_error *error)
{
	if (extension_fit(earlier)->n_fitting > 0) {
		module_notes_adopt(extension_fit(earlier)->header);
	}
	return extension_copy(earlier, journal, error);
}

static void read_run(void *until, const struct table_schema *schema, const struct block *row)
{
	stopping_rule_read(until, schema, row);
}

/* Would `until` or `search` drop some of these runs? */
static bool has_surplus(const struct earlier_request *request, struct journal *journal, struct results_error *error)
{
	struct stopping_rule *until = stopping_rule_create(request->sweep.file, request->sweep.schemas, (char[256]){0});
	bool has = false;
	if (until != NULL && journal_visit(journal, read_run, until, error)) {
		for (uint64_t run = 0; run < request->n_runs; run++) {
			has |= journal_holds(journal, run) && !stopping_rule_keeps(until, run);
		}
	}
	stopping_rule_destroy(until);
	return has;
}

static bool extend(const struct earlier_request *request, struct extension *extended, struct journal *journal,
	struct results_error *error)
{
	const int64_t n = copy_runs(extended, journal, error);
	/* With programs, the journal has only some of the old runs, and settle_earlier_result protects them all. */
	const bool drops_runs = n > 0 && !starts_programs(request->sweep.file) && has_surplus(request, journal, error);
	if (drops_runs && extension_fit(extended)->is_search && scenario_search(request->sweep.file) != NULL) {
		notice_remark("the runs that only the earlier search needed are removed from %s", request->output);
	} else if (drops_runs) {
		error->other = true;
		snprintf(error->text, sizeof(error->text),
			FOR_CALLER(
				"cannot write %.120s: it has runs that `until` or `search` would leave out; name another file" REUSE_ADVICE
				", or replace it with [[--force|force=True]]"),
			request->output);
		return false;
	}
	return n >= 0;
}

/* A later attempt takes a journal's runs for all that the result has. The journal therefore gets its name only after the
 * last of them, so that a kill or a full disk loses none. */
static bool begin_extension(
	const struct earlier_request *request, struct extension *extended, struct results_error *error)
{
	char name[PATH_MAX + 8], path[PATH_MAX + 16];
	snprintf(name, sizeof(name), "%s.copying", request->output);
	snprintf(path, sizeof(path), "%s.journal", name);
	struct journal *journal = journal_open(
		name, request->sweep.header, request->sweep.schemas->tables, request->n_runs, false, error);
	if (journal == NULL) {
		return false;
	}
	bool good = extend(request, extended, journal, error);
	if (good) {
		fsync(journal_descriptor(journal));
		good = results_adopt_journal(request->output, path, error);
	}
	unlink(path);
	journal_close(journal);
	return good;
}

/* Opens the journal beside the output, with the runs of the result that it extends. NULL: see `error`. */
static struct journal *open_beside(const struct earlier_request *request, bool *extends, struct results_error *error)
{
	const char *output = request->output;
	enum results_found found = results_find(output, request->sweep.header, request->force, error);
	const bool is_other = found == FOUND_OTHER_SCENARIO || found == FOUND_OTHER_INPUTS;
	/* A shard only contains runs of its own sweep. */
	const bool may_fit = found == FOUND_FINISHED || found == FOUND_PART ||
		(is_other && request->sweep.shard.count == 0);
	/* The journal of an extension has the old runs already, and that of --force must not get them. */
	if (may_fit && !results_begun(output)) {
		struct extension *extended = open_extended(request, found == FOUND_FINISHED, error);
		*extends = extended != NULL && begin_extension(request, extended, error);
		extension_close(extended);
	}
	/* An unfinished sweep beside another result was either started with --force or extends that result. */
	const bool is_free = found == FOUND_NOTHING || results_begun(output);
	if (found == FOUND_FOREIGN || !is_free) {
		complain(
			"%s%s", error->text, found == FOUND_UNREADABLE ? FOR_CALLER("; [[--force|force=True]] replaces it") : "");
		return NULL;
	}
	struct journal *journal = journal_open(
		output, request->sweep.header, request->sweep.schemas->tables, request->n_runs, !request->force, error);
	if (journal == NULL) {
		complain("%s", error->text);
	} else if (!journal_is_locked(journal)) {
		notice_note("the file system of %s has no locks: make sure that no other synod writes there", output);
	}
	return journal;
}

static void tell_of_reuse(const char *path, const struct extension_fit *fit, int64_t n_copied)
{
	if (n_copied > 0) {
		notice_remark("%s: %lld of its %llu runs are reused%s%s", path, (long long)n_copied,
			(unsigned long long)fit->n_runs, fit->is_by_columns ? ", and not more, since " : "",
			fit->is_by_columns ? fit->cause : "");
		return;
	}
	const char *cause = fit->n_runs == 0 ? "it has none" : fit->cause;
	fprintf(stderr, "%sno run of %s is reused, since %s\n", NOTICE_LABEL("synod: note: ", NOTICE_NOTE, "not_reused"),
		path, fit->n_fitting > 0 ? "its fitting runs have failed, start a program or are there already" : cause);
}

/* Without a journal, it only checks that the files can be read. One file is open at a time, since there may be many shards. */
static bool reuse_all(const struct earlier_request *request, struct journal *journal, struct results_error *error)
{
	bool good = true;
	for (size_t i = 0; i < request->reuse->n && good; i++) {
		const char *path = request->reuse->values[i];
		*error = (struct results_error){0};
		struct extension *earlier = extension_open(path, &request->sweep, error);
		const int64_t n = earlier == NULL || journal == NULL ? 0 : copy_runs(earlier, journal, error);
		good = earlier != NULL && n >= 0;
		if (good && journal != NULL) {
			tell_of_reuse(path, extension_fit(earlier), n);
		}
		extension_close(earlier);
	}
	return good;
}

static bool fill(
	const struct earlier_request *request, bool extends, struct journal *journal, struct results_error *error)
{
	const uint64_t n_held = extends ? 0 : journal_count(journal);
	if (extends && journal_count(journal) > 0) {
		const unsigned long long n = journal_count(journal), n_all = n > request->n_needed ? n : request->n_needed;
		notice_remark("extending %s: %llu of %llu runs are reused", request->output, n, n_all);
	} else if (n_held > 0) {
		notice_remark("continuing %s: %llu of %llu runs are complete", request->output, (unsigned long long)n_held,
			(unsigned long long)request->n_needed);
		note_unchecked_files(request->sweep.file);
	}
	if (!reuse_all(request, journal, error)) {
		return false;
	}
	if (journal_count(journal) > n_held && scenario_has_claims(request->sweep.file)) {
		notice_remark("if you chose a claim after seeing these runs, test it with another seed");
	}
	return true;
}

int take_earlier_runs(const struct earlier_request *request, struct journal **journal)
{
	struct results_error error = {0};
	bool extends = false;
	*journal = NULL;
	if (!reuse_all(request, NULL, &error)) {
		complain("%s", error.text);
	} else if (request->output != NULL) {
		*journal = open_beside(request, &extends, &error);
	} else {
		*journal = journal_open_nameless(
			-1, request->sweep.header, request->sweep.schemas->tables, request->n_runs, &error);
		if (*journal == NULL) {
			complain("%s", error.text);
		}
	}
	if (*journal != NULL && !fill(request, extends, *journal, &error)) {
		complain("%s", error.text);
		journal_close(*journal);
		*journal = NULL;
	}
	if (*journal != NULL) {
		return -1;
	}
	return error.other ? EXIT_USAGE : EXIT_ENVIRONMENT;
}
