#include "identity.h"

#include "files/input_digests.h"
#include "values/params.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <xxhash.h>

#define KEPT_HASH_DIGITS 12 /* in the names that the Python package gives to its files */

static void add_bytes(struct transcript *transcript, const void *bytes, size_t n)
{
	const XXH128_hash_t hash = XXH3_128bits_withSeed(bytes, n, transcript->low);
	transcript->low = hash.low64;
	transcript->high += hash.high64;
}

/* Does the text begin with a file's name such as data-0123456789ab.csv? */
static bool is_named_by_content(const char *name)
{
	const size_t n = strcspn(name, "./ ");
	return name[n] == '.' && n > KEPT_HASH_DIGITS && name[n - KEPT_HASH_DIGITS - 1] == '-' &&
		strspn(name + n - KEPT_HASH_DIGITS, "0123456789abcdef") == KEPT_HASH_DIGITS;
}

/* Does the path end with a folder of the Python package, NAME-inputs or its temporary synod-XXXX? */
static bool is_folder_of_package(const char *path, const char *end)
{
	const char *name = end;
	while (name > path && name[-1] != '/') {
		name--;
	}
	const size_t n_ending = strlen("-inputs");
	return strncmp(name, "synod-", strlen("synod-")) == 0 ||
		((size_t)(end - name) > n_ending && strncmp(end - n_ending, "-inputs", n_ending) == 0);
}

/* The Python package keeps tables and code in a folder for each result, under names that follow from their content. Returns
 * this name, so that another result can reuse the runs, or else the whole path. */
static const char *without_folder(const char *path)
{
	const char *slash = strrchr(path, '/');
	return slash != NULL && is_named_by_content(slash + 1) && is_folder_of_package(path, slash) ? slash + 1 : path;
}

/* The name of packed code in its command is its identity. Its bytes also have line numbers and comments. */
static bool is_packed_code(const char *path, const struct inputs *inputs)
{
	const char *ending = strchr(without_folder(path), '.');
	if (without_folder(path) == path || !is_one_of(ending, ".pickle|.source.txt")) {
		return false;
	}
	const size_t n_stem = (size_t)(ending - path);
	bool has_source = false; /* a user's own pickle has none */
	for (size_t i = 0; i < inputs->n && !has_source; i++) {
		const char *other = inputs->all[i].name;
		has_source = strncmp(other, path, n_stem) == 0 && strcmp(other + n_stem, ".source.txt") == 0;
	}
	return has_source;
}

static void add_text(struct transcript *transcript, const char *text)
{
	add_bytes(transcript, text, strlen(text));
}

/* The command of packed code lists files with one name and several endings. */
static void add_command(struct transcript *transcript, const char *command)
{
	const char *name = strncmp(command, SERVE, strlen(SERVE)) == 0 ? without_folder(command) : command;
	add_bytes(transcript, name, name == command ? strlen(name) : strcspn(name, "."));
}

static void add_tree(struct transcript *transcript, const struct tree *tree)
{
	const bool is_scalar = tree != NULL && tree->kind == TREE_SCALAR;
	add_text(transcript, is_scalar ? without_folder(tree->text) : "");
	for (size_t i = 0; tree != NULL && i < tree->n; i++) {
		add_tree(transcript, tree->kind == TREE_MAP ? tree->keys[i] : NULL);
		add_tree(transcript, tree->values[i]);
	}
	add_text(transcript, "");
}

struct transcript_sink {
	struct content_sink sink;
	struct transcript *transcript;
};

static void add_content(struct content_sink *sink, const void *bytes, size_t n)
{
	add_bytes(((struct transcript_sink *)sink)->transcript, bytes, n);
}

void transcript_restart(struct reader *reader)
{
	reader->transcript = (struct transcript){0};
}

void transcript_add_map(struct transcript *transcript, const struct tree *map, const char *kind)
{
	add_text(transcript, kind == NULL ? "" : kind);
	add_tree(transcript, tree_get(map, "columns"));
	add_tree(transcript, tree_get(map, "form"));
}

void transcript_add_value(
	struct transcript *transcript, const struct param *param, const struct tree *value, const void *at)
{
	add_bytes(transcript, param->name, strlen(param->name));
	if (param->kind == PARAM_PLUGIN || param->kind == PARAM_PLUGINS) {
		return; /* their own maps have been added */
	}
	if (strcmp(param->name, "clients") == 0) {
		return; /* the resolved setting counts, so that a result can be extended from the automatic number */
	}
	/* A file counts by its name in the scenario, since its path depends on the current folder. */
	const bool names_file = param->kind == PARAM_PATH || param_kinds[param->kind].storage == STORED_TABLE;
	const bool is_command = (param->flags & PARAM_COMMAND) != 0;
	if (is_command && value != NULL && value->kind == TREE_SCALAR) {
		add_command(transcript, value->text);
	} else if (value == NULL || names_file || is_command) {
		add_tree(transcript, value);
	} else {
		param_content(param, at, &(struct transcript_sink){{add_content}, transcript}.sink);
	}
}

void transcript_add_setting(struct transcript *transcript, const char *key, const char *value)
{
	/* The package's files have been added by their names. */
	if (value[0] != '\0' && !is_key_of_study(key) && without_folder(value) == value) {
		add_bytes(transcript, key, strlen(key));
		add_text(transcript, value);
	}
}

bool is_key_of_study(const char *key)
{
	return strncmp(key, "replications", strlen("replications")) == 0 ||
		is_one_of(key, "title|compress|skip_unfit|plain_numbers|workload.guessed");
}

void identity_write(const struct point_reading *reading, const struct inputs *inputs, char identity[33])
{
	struct transcript sum = reading->transcript;
	identity[0] = '\0';
	/* The order of the files depends on the reader's caches, so their hashes are added up. */
	for (size_t i = reading->first_use; i < reading->end_use; i++) {
		struct input *input = &inputs->all[inputs->uses[i]];
		if (strcmp(input_digest(input), DIGEST_OF_PIPE) == 0) {
			return;
		}
		if (is_packed_code(input->name, inputs)) {
			continue;
		}
		struct transcript file = {0};
		add_text(&file, without_folder(input->name));
		add_text(&file, input_digest(input));
		sum.low += file.low;
		sum.high += file.high;
	}
	snprintf(identity, 33, "%016" PRIx64 "%016" PRIx64, sum.high, sum.low);
}
