/* Finds the files that a scenario names: beside the scenario, otherwise in the current folder. */
#include "input_digests.h"
#include "values/params.h"

#include "scenarios/scenario.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct found_file {
	struct found_file *next;
	const char *name, *path;
};

static const char *join(struct arena *arena, const char *folder, const char *name)
{
	size_t n = strlen(folder);
	char *path = arena_alloc(arena, n + strlen(name) + 2);
	sprintf(path, "%s%s%s", folder, n && folder[n - 1] == '/' ? "" : "/", name);
	return path;
}

/* A result file may stand for its scenario. Returns the file beside it or, if there is none, `otherwise`. */
static const char *beside_result(struct arena *arena, const struct tree *value, const char *otherwise)
{
	char *folder = arena_strdup(arena, value->place.source ? value->place.source->name : "");
	char *slash = strrchr(folder, '/');
	if (!slash) {
		return otherwise;
	}
	slash[1] = '\0';
	const char *path = join(arena, folder, value->text);
	return access(path, F_OK) == 0 ? path : otherwise;
}

/* The file of another folder, in an archive of `synod pack`; NULL: it is not there. */
static const char *search_outside(struct reader *reader, const struct tree *value)
{
	char name[4096];
	scenario_packed_name(value->text, name, sizeof(name));
	if (strncmp(name, "outside/", 8) != 0 || !reader->directory) {
		return NULL;
	}
	const struct tree packed = {.place = value->place, .text = arena_strdup(reader->arena, name)};
	const char *beside = *reader->directory ? join(reader->arena, reader->directory, name) : packed.text;
	const char *path = access(beside, F_OK) == 0 ? beside : beside_result(reader->arena, &packed, beside);
	return access(path, F_OK) == 0 ? path : NULL;
}

static char *(*find_script)(const char *name);

void scenario_find_scripts_with(char *(*find)(const char *name))
{
	find_script = find;
}

/* The script of this name that comes with synod; otherwise `otherwise`. */
static const char *shipped_script_or(struct arena *arena, const char *name, const char *otherwise)
{
	char *path = find_script && access(otherwise, F_OK) != 0 ? find_script(name) : NULL;
	const char *found = path ? arena_strdup(arena, path) : otherwise;
	free(path);
	return found;
}

bool reads_archive_alone(void)
{
	return getenv("SYNOD_IN_ARCHIVE") != NULL; /* set by results/archive/run_program.c */
}

/* The path in the unpacked archive, which is the current folder. It never leads out of that folder. */
static const char *path_in_archive(struct arena *arena, const char *name)
{
	char packed[4096];
	scenario_packed_name(name, packed, sizeof(packed));
	return arena_strdup(arena, packed);
}

const char *scenario_kept_input(const char *name, struct arena *arena)
{
	const char *folders = getenv(RESULT_FOLDERS_VARIABLE);
	if (!folders || !strstr(name, "-inputs/") || reads_archive_alone() || access(name, F_OK) == 0) {
		return NULL;
	}
	char *rest = NULL;
	for (char *folder = strtok_r(arena_strdup(arena, folders), "\n", &rest); folder;
		 folder = strtok_r(NULL, "\n", &rest)) {
		const char *path = join(arena, folder, name);
		if (access(path, F_OK) == 0) {
			return path;
		}
	}
	return NULL;
}

static const char *search(struct reader *reader, const struct tree *value)
{
	if (reads_archive_alone()) {
		return shipped_script_or(reader->arena, value->text, path_in_archive(reader->arena, value->text));
	}
	const char *name = value->text, *home = getenv("HOME"), *outside = search_outside(reader, value);
	outside = outside ? outside : scenario_kept_input(name, reader->arena);
	if (outside) {
		return outside;
	}
	if (!strncmp(name, "~/", 2) && home) {
		return join(reader->arena, home, name + 2);
	}
	if (*name == '/' || !reader->directory || !*reader->directory) {
		return shipped_script_or(reader->arena, name, arena_strdup(reader->arena, name));
	}
	const char *beside = join(reader->arena, reader->directory, name);
	struct stat first, second;
	bool is_beside = stat(beside, &first) == 0, is_here = stat(name, &second) == 0;
	bool same = is_beside && is_here && first.st_dev == second.st_dev && first.st_ino == second.st_ino;
	bool from_file = value->place.source && value->place.source->has_lines;
	if (is_here && !same && is_beside != from_file) {
		diagnostics_warning(reader->diagnostics, value->place, "using the file %s%s", is_beside ? beside : name,
			is_beside ? ", beside the scenario, not the file of this name in the current folder"
					  : " in the current folder, since the scenario's folder has no such file");
	}
	if (!is_beside && !is_here) {
		return shipped_script_or(reader->arena, name, beside_result(reader->arena, value, beside));
	}
	return is_beside ? beside : arena_strdup(reader->arena, name);
}

const char *file_path(struct reader *reader, const struct tree *value)
{
	struct found_file *file = reader->found_files;
	while (file && strcmp(file->name, value->text) != 0) {
		file = file->next;
	}
	if (!file) {
		file = arena_new(reader->arena, struct found_file);
		*file = (struct found_file){
			reader->found_files, arena_strdup(reader->arena, value->text), search(reader, value)};
		reader->found_files = file;
	}
	if (reader->inputs) {
		inputs_add(reader->inputs, file->path, file->name);
	}
	return file->path;
}

void note_folders(struct reader *reader, const struct tree *value)
{
	bool is_file = strchr(value->text, '.') != NULL; /* not a misspelt built-in name */
	if (reads_archive_alone()) {
		if (access(file_path(reader, value), F_OK) != 0) {
			diagnostics_note(reader->diagnostics,
				"the archive lacks the file %s: ask its author for a complete archive", file_path(reader, value));
		}
	} else if (is_file && *value->text != '/' && reader->directory && *reader->directory &&
		access(file_path(reader, value), F_OK) != 0) {
		if (strcmp(reader->directory, ".") == 0 && value->place.source) {
			diagnostics_note(reader->diagnostics,
				"it is neither in the current folder nor beside %s: run the command in the folder of the scenario",
				value->place.source->name);
		} else {
			diagnostics_note(reader->diagnostics, "it is neither in %s nor in the current folder", reader->directory);
		}
	}
}
