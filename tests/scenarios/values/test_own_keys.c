/* A key that a user's script or program declares wins against each key that synod has added since. The test goes over all
 * plugins that a file completes, and also gives each of them a key of a future release. */
#include "base/facts.h"
#include "base/param_kind.h"
#include "scenarios/scenario.h"
#include "sim/arena.h"
#include "sim/script.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "test.h"

#define KEYS_MAX 64

/* No user could ever declare these keys. Never extend a line. A new sort of scripts starts a line of its own. */
static const char *const reserved[] = {
	"attack: fraction count nodes from until lasts ramp confidence lowest highest ",
	"aggregator: faulty before s norm ",
	"scorer: threshold ",
	("reward strategy: pool sessions epochs epoch work consistency outliers limit exclude funds stake slash claim_epochs pause "
	 "claims data "),
	"predictor: train shards label_noise drift retrain retrain_at cost command name patience log keep batch raw classifier ",
	"protocol: planted power batch leader_timeout ask_after signatures replies leader leader_wait ",
	/* A script's key replaces these ones altogether. */
	"protocol: first_leaders write_delay show cache_certificates ",
};

static bool is_reserved(const char *sort, const char *key)
{
	char word[80];
	snprintf(word, sizeof(word), " %s ", key);
	bool is = strcmp(key, "file") == 0 || strchr(key, '.') != NULL;
	for (size_t i = 0; i < sizeof(reserved) / sizeof(*reserved); i++) {
		is |= strncmp(reserved[i], sort, strlen(sort)) == 0 && strstr(reserved[i], word) != NULL;
	}
	return is;
}

/* The forms of users' files. A declaration stands between `before` and `after`. */
static const struct form {
	const char *before, *after, *shipped;
} forms[] = {
	{"{\"", "\": \"text\"}"},
	{"parameter('",
		"', 'mine')\nlocal function any() end\nlie, aggregate, score, weights, billed, request, review = any, any, any, any, any, any, any\n"},
	{"parameter('",
		"', 'mine')\nlocal disk = stored {}\nfunction request() return stake(0), leader_of(0), collect(), signed() end\n"},
	{"parameter('", "', 'mine')\n", "sailfish.lua"},
};

static const struct plugin *declaring(
	struct arena *arena, const struct plugin *base, const struct form *form, const char *key)
{
	char path[] = "/tmp/synod-own-keys-XXXXXX", why[PLUGIN_WHY];
	FILE *file = fdopen(mkstemp(path), "w");
	assert_non_null(file);
	fprintf(
		file, "%s%s%s%s", form->before, key, form->after, form->shipped != NULL ? script_shipped(form->shipped) : "");
	fclose(file);
	const struct plugin *made = base->from_file(arena, base, path, why);
	unlink(path);
	return made;
}

static void check_key(
	struct arena *arena, const char *sort, const struct plugin *base, const struct form *form, const struct param *key)
{
	const struct plugin *made = declaring(arena, base, form, key->name);
	const struct param *own = made == NULL ? NULL : param_find(made->params, key->name);
	if (own == NULL || own->kind != PARAM_STRING || own->offset == key->offset) {
		fail_msg("the %s `%s` takes the key `%s` from its user: give it PARAM_YIELDS", sort, base->name, key->name);
		return;
	}
	char name[80], why[PLUGIN_WHY];
	snprintf(name, sizeof(name), "synod_%s", key->name);
	const struct param *renamed = param_find(made->params, name);
	if (renamed == NULL) {
		fail_msg("the %s `%s` has lost `%s` and its default: give it PARAM_YIELDS", sort, base->name, key->name);
		return;
	}
	assert_int_equal(renamed->offset, key->offset);
	assert_ptr_equal(renamed->fallback, key->fallback);
	if (strcmp(key->name, "future") == 0) {
		assert_string_equal(renamed->facts, "needs vectors if synod_future > 7");
		assert_true(facts_check(renamed->facts, made->params, why));
	}
}

static struct plugin with_future_key(struct arena *arena, const struct plugin *plugin)
{
	struct plugin base = *plugin;
	struct param *params = arena_array(arena, struct param, KEYS_MAX);
	size_t n = 0;
	for (; plugin->params[n].name != NULL; n++) {
		assert_true(n + 2 < KEYS_MAX);
		params[n] = plugin->params[n];
	}
	params[n] = (struct param){
		.name = "future", .kind = PARAM_INT, .fallback = "7", .facts = "needs vectors if future > 7", .help = "future"};
	base.params = params;
	return base;
}

/* Returns the number of keys that it has tried. */
static size_t check_plugin(const char *sort, const struct plugin *plugin)
{
	struct arena arena = {0};
	const struct plugin base = with_future_key(&arena, plugin);
	size_t n = 0;
	for (const struct form *form = forms; form < forms + sizeof(forms) / sizeof(*forms); form++) {
		const struct plugin *plain = declaring(&arena, &base, form, "mine");
		assert_true(plain != NULL || strcmp(sort, "protocol") != 0 || form == forms);
		for (const struct param *key = plain == NULL ? NULL : plain->params; key != NULL && key->name != NULL; key++) {
			const bool is_synods = key->offset < base.settings_size && strcmp(key->name, "mine") != 0;
			if (is_synods && !is_reserved(sort, key->name)) {
				check_key(&arena, sort, &base, form, key);
				n++;
			}
		}
	}
	arena_finish(&arena);
	return n;
}

TEST(later_keys_yield_to_those_of_users)
{
	char why[PLUGIN_WHY];
	if (!script_is_possible(why)) {
		skip_without("Lua");
	}
	const struct registry *registries[REGISTRIES_MAX];
	const size_t n = scenario_registries(registries, REGISTRIES_MAX);
	size_t n_plugins = 0;
	for (size_t i = 0; i < n; i++) {
		for (const struct plugin *const *plugin = registries[i]->plugins; *plugin != NULL; plugin++) {
			if ((*plugin)->from_file != NULL && param_find((*plugin)->params, "file") != NULL) {
				if (check_plugin(registries[i]->sort, *plugin) == 0) {
					fail_msg("no form of file fits the %s `%s`", registries[i]->sort, (*plugin)->name);
				}
				n_plugins++;
			}
		}
	}
	assert_true(n_plugins >= 7);
}
