/* Registries begin empty, and take what is whole. */
#include "sim/registry.h"

#include <stdio.h>
#include <string.h>

#include "test.h"

static bool lacks_start;

static const char *lacks(const struct plugin *plugin)
{
	return lacks_start ? "start" : NULL;
}

REGISTRY(fruit_registry, .sort = "fruit", .plural = "fruits", .settings_min = 8, .lacks = lacks);
REGISTRY(small_registry, .sort = "fruit", .plural = "fruits");

static const struct plugin apple = {.name = "apple", .summary = "", .settings_size = 8};
static const struct plugin pear = {.name = "pear", .summary = "", .settings_size = 16};

static void assert_refused(const struct registry *registry, const struct plugin *plugin, const char *expected)
{
	char why[REGISTRY_WHY] = "";
	size_t n = 0;
	while (registry->plugins[n] != NULL) {
		n++;
	}
	assert_false(registry_add(registry, plugin, "a.so", why));
	assert_string_equal(why, expected);
	assert_null(registry->plugins[n]);
}

TEST(test_unknown_facts)
{
	const struct plugin plugin = {.name = "lucky", .summary = "a plugin", .settings_size = 64, .facts = "needs luck"};
	char why[REGISTRY_WHY];
	assert_false(registry_add(&small_registry, &plugin, "a.so", why));
	assert_non_null(strstr(why, "'lucky', `needs luck` is no known fact"));
}

TEST(plugins_stand_in_the_order_in_which_they_come)
{
	assert_null(fruit_registry.plugins[0]);
	registry_fill(&fruit_registry, (const struct plugin *const[]){&pear, NULL});
	registry_fill(&fruit_registry, (const struct plugin *const[]){&apple, NULL});
	assert_ptr_equal(fruit_registry.plugins[0], &pear);
	assert_ptr_equal(fruit_registry.plugins[1], &apple);
	assert_null(fruit_registry.plugins[2]);
}

TEST(what_is_not_whole_is_refused)
{
	const struct plugin loud = {.name = "Apple", .summary = "", .settings_size = 8},
						silent = {.name = "plum", .settings_size = 8},
						small = {.name = "plum", .summary = "", .settings_size = 4},
						plum = {.name = "plum", .summary = "", .settings_size = 8};
	const char *nameless =
		"a.so has a fruit without a summary or without a valid name (lower-case letters, digits and hyphens)";
	assert_refused(&fruit_registry, &loud, nameless);
	assert_refused(&fruit_registry, &silent, nameless);
	assert_refused(&fruit_registry, &small,
		"a.so: the settings of the fruit 'plum' have 4 bytes, but need at least 8 for the common settings that they begin with (settings_size)");
	assert_refused(&fruit_registry, &apple, "a.so adds the fruit 'apple', but that name is taken");
	lacks_start = true;
	assert_refused(&fruit_registry, &plum, "a.so: the fruit 'plum' has no `start`");
	lacks_start = false;
}

TEST(a_full_registry_takes_no_more)
{
	static char names[PLUGINS_MAX][8];
	static struct plugin plugins[PLUGINS_MAX];
	char why[REGISTRY_WHY];
	for (size_t i = 0; i < PLUGINS_MAX; i++) {
		snprintf(names[i], sizeof(names[i]), "a%zu", i);
		plugins[i] = (struct plugin){.name = names[i], .summary = ""};
	}
	for (size_t i = 0; i < PLUGINS_MAX - 1; i++) {
		assert_true(registry_add(&small_registry, &plugins[i], "a.so", why));
	}
	assert_refused(
		&small_registry, &plugins[PLUGINS_MAX - 1], "a.so: no room for the fruit 'a127': synod can hold at most 127");
}
