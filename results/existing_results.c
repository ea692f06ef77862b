/* Examines existing files under the name of a new result. */
#include "h5_errors.h"
#include "atomic_file.h"
#include "base/for_python.h"
#include "base/note_list.h"
#include "results/diff.h"
#include "results/same_runs.h"
#include "seal.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CAUSE_BYTES 256

bool results_begun(const char *path)
{
	struct stat status;
	char *path_journal = place_beside(path, ".journal");
	bool begun = lstat(path_journal, &status) == 0;
	free(path_journal);
	return begun;
}

bool results_adopt_journal(const char *path, const char *journal_path, struct results_error *error)
{
	char *beside = place_beside(path, ".journal");
	const bool good = place_check(path, error) && (results_begun(path) || place_rename(journal_path, beside, error));
	free(beside);
	return good;
}

/* Is the file certainly not a result? Damaged files may be results, and format 1 is only recognised when the
 * file is opened. */
static bool is_foreign(const char *path)
{
	char start[SEAL_MAGIC_BYTES] = {0};
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC);
	ssize_t n = fd < 0 ? 0 : read(fd, start, sizeof(start));
	if (fd >= 0) {
		close(fd);
	}
	if (n <= 0 || memcmp(start, SEAL_MAGIC, (size_t)n) == 0) {
		return false;
	}
	struct results_error error;
	struct results_file *file = results_open(path, &error);
	results_close(file);
	return file == NULL;
}

static bool same_text(const char *a, const char *b)
{
	return strcmp(a ? a : "", b ? b : "") == 0;
}

/* A line of results_header.inputs. */
struct input {
	const char *digest, *name;
	size_t n_digest, n_name;
};

/* Reads the line at *inputs and moves on to the next one. False: there is none of this form. */
static bool next_input(const char **inputs, struct input *input)
{
	const char *line = *inputs;
	size_t n = strcspn(line, "\n"), n_digest = strcspn(line, " \n");
	if (line[n] == '\0' || n < n_digest + 2) {
		return false;
	}
	*input = (struct input){line, line + n_digest + 2, n_digest, n - n_digest - 2};
	*inputs = line + n + 1;
	return true;
}

static bool same_bytes(const char *a, size_t n_a, const char *b, size_t n_b)
{
	return n_a == n_b && memcmp(a, b, n_a) == 0;
}

const char *inputs_changed(const char *old, const char *new, int *n)
{
	struct input then, now;
	while (old && new &&next_input(&old, &then)) {
		bool listed = false, same = false;
		for (const char *rest = new; !same &&next_input(&rest, &now);) {
			bool named = same_bytes(then.name, then.n_name, now.name, now.n_name);
			listed |= named;
			same = named && same_bytes(then.digest, then.n_digest, now.digest, now.n_digest) &&
				*then.digest != 'u'; /* unknown */
		}
		if (listed && !same) {
			*n = (int)then.n_name;
			return then.name;
		}
	}
	return NULL;
}

static const char *only_in_first(const char *first, const char *second, const char *ending, int *n)
{
	const size_t n_ending = strlen(ending);
	for (struct input own, other; first != NULL && next_input(&first, &own);) {
		bool is_listed = false;
		for (const char *rest = second; rest != NULL && !is_listed && next_input(&rest, &other);) {
			is_listed = same_bytes(own.name, own.n_name, other.name, other.n_name);
		}
		if (!is_listed && own.n_name >= n_ending && memcmp(own.name + own.n_name - n_ending, ending, n_ending) == 0) {
			*n = (int)own.n_name;
			return own.name;
		}
	}
	return NULL;
}

const char *inputs_differ(const char *old, const char *new, bool any_file, int *n)
{
	const char *ending = any_file ? "" : ".lua";
	const char *name = inputs_changed(old, new, n);
	name = name != NULL ? name : only_in_first(old, new, ending, n);
	return name != NULL ? name : only_in_first(new, old, ending, n);
}

bool results_mix_programs(const struct results_header *header)
{
	struct note_list notes = {0};
	if (header->notes != NULL) {
		note_list_read_lines(&notes, header->notes, header->note_records);
	}
	bool mixes = false;
	for (size_t i = 0; i < notes.n; i++) {
		mixes |= words_have(notes.all[i].record, "changed-program");
	}
	note_list_finish(&notes);
	return mixes;
}

bool results_other_xgboost(const struct results_header *a, const struct results_header *b)
{
	return a->xgboost != NULL && b->xgboost != NULL && strcmp(a->xgboost, b->xgboost) != 0;
}

const char *results_other_program(
	const struct results_header *header, const struct results_header *own, char words[PROGRAM_WORDS_BYTES])
{
	if (!same_text(header->synod_version, own->synod_version) || !same_text(header->source, own->source)) {
		snprintf(words, PROGRAM_WORDS_BYTES, "another version of synod (%.30s, %.60s)", header->synod_version,
			header->source);
		return words;
	}
	if (!same_text(header->modules, own->modules)) {
		snprintf(words, PROGRAM_WORDS_BYTES, "a synod with other modules (%.120s)",
			header->modules == NULL ? "none" : header->modules);
		return words;
	}
	if (results_other_xgboost(header, own)) {
		snprintf(
			words, PROGRAM_WORDS_BYTES, "another version of XGBoost (%.40s, not %.40s)", header->xgboost, own->xgboost);
		return words;
	}
	return NULL;
}

static enum results_found classify(
	const struct results_header *found, const struct results_header *header, char cause[CAUSE_BYTES])
{
	const char *result = found->shard ? "a partial result" : "the finished result";
	const bool has_same_text = same_text(found->scenario, header->scenario);
	char program[PROGRAM_WORDS_BYTES], scenario[OTHER_SCENARIO_BYTES];
	if (results_other_program(found, header, program) != NULL) {
		snprintf(cause, CAUSE_BYTES, "it is %s of %s", result, program);
		return FOUND_OTHER_VERSION;
	}
	if (results_mix_programs(found)) {
		snprintf(cause, CAUSE_BYTES, "a program changed during the sweep of this result");
		return FOUND_OTHER_VERSION;
	}
	int n;
	const char *changed = has_same_text ? inputs_differ(found->inputs, header->inputs, false, &n)
										: inputs_changed(found->inputs, header->inputs, &n);
	if (changed != NULL) {
		snprintf(cause, CAUSE_BYTES, "%.*s has changed since this result was made", n, changed);
		return FOUND_OTHER_INPUTS;
	}
	if (!has_same_text || found->seed != header->seed) {
		snprintf(cause, CAUSE_BYTES, "it is %s of %s", result, diff_other_scenario(found, header, scenario));
		return FOUND_OTHER_SCENARIO;
	}
	if (same_text(found->shard, header->shard)) {
		return FOUND_FINISHED;
	}
	snprintf(cause, CAUSE_BYTES, "it is %s of another part of this sweep, or the whole sweep", result);
	return header->shard ? FOUND_OTHER_SCENARIO : FOUND_PART;
}

static enum results_found compare(const char *path, const struct results_header *header, struct results_error *error)
{
	struct results_file *file = results_open(path, error);
	if (!file) {
		return FOUND_UNREADABLE;
	}
	char cause[CAUSE_BYTES];
	const enum results_found what = classify(results_header(file), header, cause);
	results_close(file);
	if (what != FOUND_FINISHED && what != FOUND_PART) {
		error->other = true;
		results_fail(error,
			FOR_CALLER("cannot write %s: %s; name another file%s, or replace it with [[--force|force=True]]"), path,
			cause, what == FOUND_OTHER_VERSION ? "" : FOR_CALLER(REUSE_ADVICE));
	}
	return what;
}

enum results_found results_find(
	const char *path, const struct results_header *header, bool force, struct results_error *error)
{
	error->text[0] = '\0';
	error->other = false;
	struct stat status;
	if (lstat(path, &status) != 0 || !S_ISREG(status.st_mode) || status.st_size == 0) {
		return FOUND_NOTHING;
	}
	if (is_foreign(path)) {
		error->other = true;
		results_fail(error, "cannot write %s: the existing file is not a result file and is not replaced", path);
		return FOUND_FOREIGN;
	}
	return force ? FOUND_NOTHING : compare(path, header, error);
}
