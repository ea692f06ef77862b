#include "module_notes.h"

#include "archive/module_source.h"
#include "base/notice.h"
#include "base/system.h"
#include "lab/hidden_kpis.h"
#include "modules.h"
#include "results/results.h"
#include "scenarios/scenario.h"
#include "synod/module.h"

#include <stdlib.h>
#include <string.h>

#define CODE_PREFIX "module-"

/* Generators of the C library whose state is shared by all runs, or comes from the system. */
static const char *const generators[] = {"rand", "random", "drand48", "lrand48", "mrand48", "arc4random",
	"arc4random_uniform", "getrandom", "getentropy", NULL};

static struct watched {
	const struct synod_module *module;
	uint64_t variables; /* their digest after loading */
	bool calls_generator;
	bool has_changed_elsewhere; /* in the process of a worker */
} watched[MODULES_MAX];
static size_t n_watched;
static struct note_list kept;    /* from loading, and from results */
static struct note_list adopted; /* the notes on variables of results whose runs take the place of new ones */

static bool has_changed(const struct watched *one)
{
	return system_library_variables(one->module) != one->variables;
}

static void add_notes_on_variables(struct note_list *notes)
{
	for (size_t i = 0; i < n_watched; i++) {
		if (watched[i].has_changed_elsewhere || has_changed(&watched[i])) {
			note_list_put(notes, NOTE("module-variable", watched[i].module->name));
		}
	}
}

static void warn(const char *text)
{
	notice_remark("warning: %s", text);
}

static void warn_of_variables(void)
{
	add_notes_on_variables(&adopted);
	for (size_t i = 0; i < adopted.n; i++) {
		warn(adopted.all[i].text);
	}
	note_list_finish(&adopted);
}

static void warn_and_keep(struct note_record note)
{
	warn(note.text);
	note_list_put(&kept, note);
}

/* The source lies beside the module's file, and has the name of this file or of the module. */
static bool find_source(const char *name, const char *path, char source[PATH_MAX])
{
	const char *slash = strrchr(path, '/'), *file = slash == NULL ? path : slash + 1;
	char like_file[PATH_MAX], like_module[PATH_MAX];
	snprintf(like_file, PATH_MAX, "%.*s", (int)(file - path) + (int)strcspn(file, "."), path);
	snprintf(like_module, PATH_MAX, "%.*s%s", (int)(file - path), path, name);
	return module_source_find(like_file, source) || module_source_find(like_module, source);
}

void module_notes_watch(const struct synod_module *module, const char *path)
{
	assert(n_watched < MODULES_MAX);
	if (n_watched == 0) {
		atexit(warn_of_variables);
	}
	struct watched *one = &watched[n_watched++];
	*one = (struct watched){module, system_library_variables(module)};
	for (const char *const *function = generators; *function != NULL && !one->calls_generator; function++) {
		if (system_library_imports(path, *function)) {
			one->calls_generator = true;
			warn_and_keep(NOTE("module-generator", module->name, *function));
		}
	}
	char source[PATH_MAX];
	if (find_source(module->name, path, source) && module_source_is_newer(source, path)) {
		const struct note_record note = NOTE("module-stale", module->name);
		warn(note.text); /* the times of files must not reach a result */
	}
}

bool modules_keep_state(void)
{
	for (size_t i = 0; i < n_watched; i++) {
		if (watched[i].calls_generator || has_changed(&watched[i])) {
			return true;
		}
	}
	return false;
}

uint64_t modules_changed(void)
{
	static_assert(MODULES_MAX <= 64, "each module needs a bit");
	uint64_t changed = 0;
	for (size_t i = 0; i < n_watched; i++) {
		changed |= (uint64_t)has_changed(&watched[i]) << i;
	}
	return changed;
}

void module_notes_hear(uint64_t changed_modules)
{
	for (size_t i = 0; i < n_watched; i++) {
		watched[i].has_changed_elsewhere |= (changed_modules >> i & 1) != 0;
	}
}

bool modules_keep_state_elsewhere(void)
{
	for (size_t i = 0; i < n_watched; i++) {
		if (watched[i].has_changed_elsewhere) {
			return true;
		}
	}
	return adopted.n > 0;
}

/* Copies the notes whose code begins with `prefix`. */
static void copy_notes(const struct note_list *from, const char *prefix, struct note_list *to)
{
	for (size_t i = 0; i < from->n; i++) {
		if (strncmp(from->all[i].record, prefix, strlen(prefix)) == 0) {
			note_list_add(to, from->all[i].record, from->all[i].text);
		}
	}
}

static void copy_stored(const struct results_header *header, const char *prefix, struct note_list *to)
{
	struct note_list stored = {0};
	note_list_read_lines(&stored, header->notes == NULL ? "" : header->notes, header->note_records);
	copy_notes(&stored, prefix, to);
	note_list_finish(&stored);
}

void module_notes_keep(const struct results_header *header)
{
	copy_stored(header, CODE_PREFIX, &kept);
}

void module_notes_adopt(const struct results_header *header)
{
	module_notes_keep(header);
	copy_stored(header, "module-variable", &adopted);
}

void module_notes_add(struct note_list *notes)
{
	copy_notes(&kept, CODE_PREFIX, notes);
	add_notes_on_variables(notes);
}

bool module_has_protocol(const char *name)
{
	return module_with(PHRASE("protocol %s", name)) != NULL;
}

static void check_kpis(const struct kpi_list *list, const struct scenario *point, const struct registry *registry,
	const struct plugin *plugin, struct note_list *notes)
{
	if (module_with(PHRASE("%s %s", registry->sort, plugin->name)) == NULL) {
		return;
	}
	struct hidden_kpi hidden;
	for (size_t i = 0; (hidden = kpi_hidden(list, point, registry, i)).name != NULL; i++) {
		note_list_put(notes, NOTE_ON(hidden.name, "module-kpi", hidden.name, hidden.plugin));
	}
}

void module_notes_add_for(const struct scenario_file *file, struct note_list *notes)
{
	if (n_watched == 0) {
		return;
	}
	struct kpi_list list;
	kpi_list_init(&list, file);
	for (size_t i = 0; i < scenario_n_points(file); i++) {
		const struct scenario *point = scenario_point(file, i);
		check_kpis(&list, point, &protocol_registry, point->protocol.plugin, notes);
		check_kpis(&list, point, &workload_registry, point->workload.plugin, notes);
	}
}
