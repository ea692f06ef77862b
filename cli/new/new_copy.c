/* `synod new --kind --like`: copies the source of a built-in plugin as a module. The copy is the original's own code, so that
 * each difference between their results comes from the user's edits. */
#include "new_copy.h"

#include "argument_errors.h"
#include "attacks/attack.h"
#include "base/memory.h"
#include "base/system.h"
#include "base/text.h"
#include "base/text_file.h"
#include "command.h"
#include "new_script.h"
#include "protocols/protocol.h"
#include "results/output.h"
#include "shipped_scenarios.h"
#include "sim/registry.h"
#include "source_root.h"
#include "tables/headings.h"
#include "version.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SOURCE_BYTES_MAX (1 << 20)
#define FILES_MAX 100
#define FILE_NAME_BYTES (NAME_MAX + 1)

/* meson.build installs these files. Other plugins call private functions, or have code in other folders. */
static const struct original {
	const struct registry *registry;
	const char *name, *folder;
	const char *file; /* NULL: all of the folder */
} originals[] = {
	{&protocol_registry, "pbft", "protocols/pbft"},
	{&protocol_registry, "raft", "protocols/raft"},
	{&attack_registry, "random", "attacks", "random_anywhere.c"},
	{&attack_registry, "targeted", "attacks", "targeted.c"},
	{&attack_registry, "gradient", "attacks", "gradient.c"},
	{0},
};

/* The headers in protocols/ that several protocols share, and that are not public. */
static const char *const shared_headers[] = {SYNOD_SHARED_HEADERS, NULL};

/* The copy owns its texts. */
struct copy {
	const struct original *original;
	const char *name;
	bool force;
	size_t n_files;
	struct {
		char name[FILE_NAME_BYTES];
		char *text;
	} files[FILES_MAX];
};

static const struct original *find_original(const char *like)
{
	const struct original *original = originals;
	while (original->name != NULL && strcmp(original->name, like) != 0) {
		original++;
	}
	return original->name == NULL ? NULL : original;
}

const char *new_copy_kind(const char *like)
{
	const struct original *original = find_original(like);
	return original == NULL ? NULL : original->registry->sort;
}

/* Returns the text with `with` in place of each `old`, and frees the first text. */
static char *replaced(char *text, const char *old, const char *with)
{
	char *result;
	size_t n;
	FILE *out = must(open_memstream(&result, &n));
	const char *rest = text;
	for (const char *next; (next = strstr(rest, old)) != NULL; rest = next + strlen(old)) {
		fprintf(out, "%.*s%s", (int)(next - rest), rest, with);
	}
	fputs(rest, out);
	fclose(out);
	free(text);
	return result;
}

/* --- Reading the original --- */

static bool read_file(struct copy *copy, const char *folder, const char *name)
{
	char path[PATH_MAX], error[256];
	char *found = data_folder(folder);
	snprintf(path, sizeof(path), "%s/%s", found == NULL ? "" : found, name);
	char *text = found == NULL || copy->n_files == FILES_MAX ? NULL : text_read(path, SOURCE_BYTES_MAX, error);
	free(found);
	if (text != NULL) {
		snprintf(copy->files[copy->n_files].name, FILE_NAME_BYTES, "%s", name);
		copy->files[copy->n_files++].text = text;
	}
	return text != NULL;
}

static bool read_folder(struct copy *copy, const char *folder)
{
	char *found = data_folder(folder);
	DIR *files = found == NULL ? NULL : opendir(found);
	free(found);
	if (files == NULL) {
		return false;
	}
	bool good = true;
	for (const struct dirent *file; good && (file = readdir(files)) != NULL;) {
		if (file->d_name[0] != '.' && has_ending(file->d_name, ".c .h")) {
			good = read_file(copy, folder, file->d_name);
		}
	}
	closedir(files);
	return good && copy->n_files > 0;
}

static bool has_file(const struct copy *copy, const char *name)
{
	for (size_t i = 0; i < copy->n_files; i++) {
		if (strcmp(copy->files[i].name, name) == 0) {
			return true;
		}
	}
	return false;
}

/* Reads the plugin's own files, and the shared headers that they include, also through each other. */
static bool read_original(struct copy *copy)
{
	const struct original *original = copy->original;
	bool good = original->file == NULL ? read_folder(copy, original->folder)
									   : read_file(copy, original->folder, original->file);
	for (size_t i = 0; good && i < copy->n_files; i++) {
		for (const char *const *header = shared_headers; good && *header != NULL; header++) {
			char line[100];
			snprintf(line, sizeof(line), "#include \"%s\"", *header);
			if (strstr(copy->files[i].text, line) != NULL && !has_file(copy, *header)) {
				good = read_file(copy, "protocols", *header);
			}
		}
	}
	return good;
}

/* --- Writing the copy --- */

/* `end` follows the text. */
static int write_file(const struct copy *copy, const char *path, const char *text, const char *end)
{
	struct output output;
	struct results_error error;
	const struct output_kind kind = {.begins = "", .force = copy->force, .always_new = true};
	if (output_open(&output, path, &kind, &error)) {
		fprintf(output.file, "%s%s", text, end);
		output_close(&output, true, &error);
	}
	return error.text[0] == '\0' ? EXIT_DONE : output_failed(&error);
}

static int write_sources(struct copy *copy)
{
	const char *sort = copy->original->registry->sort, *like = copy->original->name;
	char old_name[100], new_name[100], module[400], path[PATH_MAX];
	snprintf(old_name, sizeof(old_name), "PLUGIN(\"%s\"", like);
	snprintf(new_name, sizeof(new_name), "PLUGIN(\"%s\"", copy->name);
	snprintf(module, sizeof(module),
		"\n/* Copied from synod " SYNOD_VERSION ". The copy receives no later corrections of `%s`. */\n"
		"#include \"synod/module.h\"\nSYNOD_MODULE(.name = \"%s\", .%ss = {&%s_%s}, .copy_of = \"%s %s\");\n",
		like, copy->name, sort, sort, like, sort, like);
	int status = EXIT_DONE;
	for (size_t i = 0; i < copy->n_files && status == EXIT_DONE; i++) {
		char **text = &copy->files[i].text;
		const bool has_plugin = strstr(*text, old_name) != NULL;
		*text = replaced(*text, old_name, new_name);
		/* The built-in attack `adaptive` would try the copy, too, and so change its own results. */
		*text = replaced(*text, "\t.is_candidate = true,\n", "");
		snprintf(path, sizeof(path), "%s/%s", copy->name, copy->files[i].name);
		status = write_file(copy, path, *text, has_plugin ? module : "");
	}
	return status;
}

/* The caller frees the text. NULL: the installation lacks the template. */
static char *scenario_of(const struct copy *copy, const char *subject, const char *purpose)
{
	char template[100];
	snprintf(template, sizeof(template), "new/%s-%s.yaml.in", subject, purpose);
	char *text = shipped_text(template);
	if (text == NULL) {
		return NULL;
	}
	text = replaced(text, "@ORIGINAL@", copy->original->name);
	return replaced(text, "@COPY@", copy->name);
}

/* Leaves no half of a new folder behind. */
static int write_copy(struct copy *copy, const char *scenario_path, const char *scenario)
{
	const bool is_new = mkdir(copy->name, 0777) == 0;
	if (!is_new && !(errno == EEXIST && copy->force)) {
		complain("cannot create the folder %s: %s", copy->name, strerror(errno));
		return EXIT_ENVIRONMENT;
	}
	int status = write_sources(copy);
	if (status == EXIT_DONE) {
		status = write_file(copy, scenario_path, scenario, "");
	}
	if (status != EXIT_DONE && is_new) {
		system_remove_folder(copy->name);
	}
	return status;
}

/* --- The command --- */

/* A scenario would read the first words as values, and a command would read a leading hyphen as an option. */
static bool is_free_name(const struct registry *registry, const char *name)
{
	if (!is_plugin_name(name) || !islower((unsigned char)name[0]) || cell_is_one_of(name, "null|none|off")) {
		complain("'%s' cannot name a copy: begin with a lower-case letter, use only such letters, digits and hyphens, "
				 "%d at most, and avoid null, none and off",
			excerpt(name).text, PLUGIN_NAME_MAX - 1);
		return false;
	}
	for (const struct plugin *const *plugin = registry->plugins; *plugin != NULL; plugin++) {
		if (strcmp((*plugin)->name, name) == 0) {
			complain("there is already a%s %s `%s`: choose another name, such as my-%s",
				registry == &attack_registry ? "n" : "", registry->sort, name, name);
			return false;
		}
	}
	return true;
}

/* `pack` would take a C file with this name for the source of the module, so even --force does not allow it. */
static bool has_room(const char *name, const char *scenario_path, bool force)
{
	char single[PLUGIN_NAME_MAX + 10];
	snprintf(single, sizeof(single), "%s.c", name);
	if (access(single, F_OK) == 0) {
		complain("%s may be the source of another module with this name: choose another name", single);
		return false;
	}
	const char *taken = access(name, F_OK) == 0 ? name : scenario_path;
	if (!force && access(taken, F_OK) == 0) {
		complain("%s exists: choose another name, or replace its content with --force", taken);
		return false;
	}
	return true;
}

/* The printed command compiles each C file of the folder, so a file that --force leaves would become part of the copy. */
static bool leaves_no_source(const struct copy *copy)
{
	DIR *files = opendir(copy->name);
	if (files == NULL) {
		return true;
	}
	bool good = true;
	for (const struct dirent *file; good && (file = readdir(files)) != NULL;) {
		good = file->d_name[0] == '.' || !has_ending(file->d_name, ".c") || has_file(copy, file->d_name);
		if (!good) {
			complain("%s/%s is no file of `%s`, but would be compiled with the copy: move it, or choose another name",
				copy->name, excerpt(file->d_name).text, copy->original->name);
		}
	}
	closedir(files);
	return good;
}

int new_copy(const char *kind, const char *like, const char *name, bool force)
{
	const struct original *original = find_original(like);
	if (original == NULL || strcmp(original->registry->sort, kind) != 0) {
		complain("there is no %s `%s` to copy: --like copies pbft and raft with --kind protocol, and random, targeted "
				 "and gradient with --kind attack",
			excerpt(kind).text, excerpt(like).text);
		return EXIT_USAGE;
	}
	char usual[PLUGIN_NAME_MAX], scenario_path[PLUGIN_NAME_MAX + 10];
	snprintf(usual, sizeof(usual), "my-%s", like);
	name = name == NULL ? usual : name;
	snprintf(scenario_path, sizeof(scenario_path), "%s.yaml", name);
	if (!is_free_name(original->registry, name) || !has_room(name, scenario_path, force)) {
		return EXIT_USAGE;
	}
	struct copy copy = {.original = original, .name = name, .force = force};
	char *scenario = scenario_of(&copy, kind, "copy"), *search = scenario_of(&copy, like, "search");
	int status = EXIT_ENVIRONMENT;
	if (search != NULL) { /* a file of the folder; attacks have none */
		strcpy(copy.files[0].name, "search.yaml");
		copy.files[copy.n_files++].text = search;
	}
	if (scenario == NULL || !read_original(&copy)) {
		complain("the source of `%s` is missing from the installation: install synod again", like);
	} else {
		status = leaves_no_source(&copy) ? write_copy(&copy, scenario_path, scenario) : EXIT_USAGE;
	}
	if (status == EXIT_DONE) {
		printf("%s/: edit this copy of %s, and compare both with `", name, like);
		new_print_compiler();
		printf(" %s/*.c -o %s.so && synod run %s --module %s.so`\n", name, name, scenario_path, name);
		if (search != NULL) {
			printf("Switch your change on under protocol in %s/search.yaml, and try to break it with "
				   "`synod explore %s/search.yaml --module %s.so --first --runs 20000 -o found`\n",
				name, name, name);
		}
	}
	for (size_t i = 0; i < copy.n_files; i++) {
		free(copy.files[i].text);
	}
	free(scenario);
	return status;
}
