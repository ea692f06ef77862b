#include "fitting_attacks.h"

#include "attacks/choose.h"
#include "base/list_search.h"
#include "base/memory.h"
#include "scenarios/plugin_settings.h"

#include <stdlib.h>
#include <string.h>

struct finding {
	const struct worst_case_request *request;
	struct worst_case *result;
	struct attack_space *space;
};

struct scenario_file *scenario_attacked(const struct worst_case_request *request, const char *attacks, uint64_t seed)
{
	char number[32];
	snprintf(number, sizeof(number), "%llu", (unsigned long long)seed);
	const struct scenario_change changes[] = {
		{"attacks", attacks}, {"seed", number}, {"replications", NULL}, {"record", NULL}};
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_variant(
		request->file, request->point, changes, sizeof(changes) / sizeof(changes[0]), diagnostics);
	diagnostics_destroy(diagnostics);
	return file;
}

char *attacks_text(const struct attack_space *space, const struct attack_choice *choice)
{
	char *text = NULL;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	attack_choice_text(space, choice, out);
	fclose(out);
	return must(text);
}

static bool is_excluded(const struct worst_case_request *request, const struct attack *attack)
{
	return texts_have(request->without, request->n_without, attack->plugin.name);
}

/* Does the attack fit the scenario? It is then the next kind of the space, which owns it. */
static bool add_kind(struct finding *finding, struct attack_kind kind)
{
	struct attack_space *space = finding->space;
	struct scenario_file *file = NULL;
	if (space->n < ATTACK_KINDS_MAX && !is_excluded(finding->request, kind.attack)) {
		space->kinds[space->n] = kind;
		struct attack_choice plain = attack_choice_plain(space, space->n);
		char *text = attacks_text(space, &plain);
		file = scenario_attacked(finding->request, text, 1);
		free(text);
	}
	if (file == NULL) {
		attack_kind_finish(&kind);
		return false;
	}
	space->n++;
	scenario_close(file);
	return true;
}

static void leave_out(char list[WORST_LIST_SIZE], const char *name, const char *param)
{
	char entry[100];
	snprintf(entry, sizeof(entry), "`%s%s%s`", name, param[0] == '\0' ? "" : ".", param);
	size_t n = strlen(list);
	if (strstr(list, entry) == NULL) {
		snprintf(list + n, WORST_LIST_SIZE - n, "%s%s", n == 0 ? "" : ", ", entry);
	}
}

bool worst_case_replaces(const struct scenario_file *file, size_t key)
{
	const char *path = scenario_swept_key(file, key);
	return strcmp(path, "attacks") == 0 || strncmp(path, "attacks.", strlen("attacks.")) == 0;
}

bool worst_case_is_shared(const struct scenario_file *file, size_t point, size_t other)
{
	bool shared = true;
	for (size_t k = 0; k < scenario_n_swept(file) && shared; k++) {
		char *here = scenario_swept_yaml(file, point, k), *there = scenario_swept_yaml(file, other, k);
		shared = worst_case_replaces(file, k) || strcmp(here, there) == 0;
		free(here);
		free(there);
	}
	return shared;
}

static struct attack_kind kind_of(const struct finding *finding, const struct plugin *attack)
{
	const struct scenario *point = scenario_point(finding->request->file, finding->request->point);
	return attack_kind_make((const void *)attack, &point->workload);
}

/* The attacks that a point names, with its settings as their defaults. */
static void add_own_kinds(struct finding *finding, size_t point)
{
	const struct scenario_file *file = finding->request->file;
	const struct plugin_list *attacks = &scenario_point(file, point)->attacks;
	for (size_t i = 0; i < attacks->n; i++) {
		struct attack_kind kind = kind_of(finding, attacks->values[i].plugin);
		bool is_new = false;
		for (size_t k = 0; k < kind.n_params; k++) {
			kind.given[k] = scenario_attack_yaml(file, point, i, kind.params[k]->name);
			is_new |= kind.given[k] != NULL;
		}
		for (size_t k = 0; k < finding->space->n; k++) {
			is_new = is_new && !attack_kind_equal(&kind, &finding->space->kinds[k]);
		}
		if (is_new && finding->space->n < OWN_KINDS_MAX) {
			add_kind(finding, kind);
			continue;
		}
		if (is_new) {
			leave_out(finding->result->left_out[WORST_TOO_MANY], kind.attack->plugin.name, "");
		}
		attack_kind_finish(&kind);
	}
}

static bool needs_settings(const struct attack_kind *kind)
{
	bool needs = kind->attack->chooses;
	for (size_t k = 0; k < kind->n_params; k++) {
		needs |= (kind->params[k]->flags & PARAM_REQUIRED) && kind->params[k]->kind != PARAM_NODES;
	}
	return needs;
}

/* Does the space lack this attack, although it has others on the same thing? */
static bool is_missing(const struct attack_space *space, const struct attack *attack)
{
	bool similar = false;
	for (size_t i = 0; i < space->n; i++) {
		const struct attack *other = space->kinds[i].attack;
		if (strcmp(other->plugin.name, attack->plugin.name) == 0) {
			return false;
		}
		similar |= attack_on_predictions(other) == attack_on_predictions(attack) &&
			(other->poison == NULL) == (attack->poison == NULL);
	}
	return similar;
}

static void note_left_out(struct finding *finding)
{
	struct attack_space *space = finding->space;
	struct worst_case *result = finding->result;
	for (size_t i = 0; attack_registry.plugins[i] != NULL; i++) {
		struct attack_kind kind = kind_of(finding, attack_registry.plugins[i]);
		if (is_excluded(finding->request, kind.attack)) {
			leave_out(result->left_out[WORST_EXCLUDED], kind.attack->plugin.name, "");
		} else if (needs_settings(&kind) && is_missing(space, kind.attack)) {
			leave_out(result->left_out[WORST_NEED_SETTINGS], kind.attack->plugin.name, "");
		}
	}
	size_t n_kept = 0;
	for (size_t i = 0; i < space->n; i++) {
		struct attack_kind *kind = &space->kinds[i];
		if (kind->attack->poison != NULL && (space->highest > 0 || space->within > 0)) {
			leave_out(result->left_out[WORST_UNLIMITED], kind->attack->plugin.name, "");
			attack_kind_finish(kind);
			continue;
		}
		for (size_t k = 0; k < kind->n_params; k++) {
			if (!attack_kind_varies(space, kind, k) && kind->params[k]->kind != PARAM_PATH) {
				leave_out(result->left_out[WORST_NOT_VARIED], kind->attack->plugin.name, kind->params[k]->name);
			}
		}
		space->kinds[n_kept++] = *kind;
	}
	space->n = n_kept;
}

void fitting_attacks_find(
	struct attack_space *space, const struct worst_case_request *request, struct worst_case *result)
{
	struct finding *finding = &(struct finding){request, result, space};
	for (size_t p = 0; p < scenario_n_points(request->file); p++) {
		if (worst_case_is_shared(request->file, request->point, p)) {
			add_own_kinds(finding, p);
		}
	}
	for (size_t i = 0; attack_registry.plugins[i] != NULL; i++) {
		struct attack_kind kind = kind_of(finding, attack_registry.plugins[i]);
		if (!needs_settings(&kind) && !attack_is_honest(attack_registry.plugins[i])) {
			add_kind(finding, kind);
		}
	}
	note_left_out(finding);
}
