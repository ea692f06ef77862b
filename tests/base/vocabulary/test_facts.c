/* Declarations of facts, and their conditions. */
#include "test.h"

#include "base/facts.h"

#include <string.h>

struct settings {
	int mode, chain;
	bool flag;
	double bin;
	sim_time age_ns;
	const char *word;
	struct plugin_value inner;
};

static const struct param params[] = {
	{PARAM(CHOICE, "mode", struct settings, mode), .choices = "a|b|c", .facts = "needs vectors if mode = b|c"},
	{PARAM(CHOICE, "chain", struct settings, chain), .flags = PARAM_CHAIN, .choices = "none|x|y"},
	{PARAM(BOOL, "flag", struct settings, flag)},
	{PARAM(REAL, "bin", struct settings, bin)},
	{PARAM(DURATION, "age", struct settings, age_ns), .no_limit = {"off", SIM_NEVER}},
	{PARAM(STRING, "word", struct settings, word)},
	{PARAM(PLUGIN, "inner", struct settings, inner)},
	PARAM_END,
};

static bool holds(const char *facts, struct settings settings, const char *phrase)
{
	char why[PLUGIN_WHY];
	const struct plugin plugin = {PLUGIN("p", params, struct settings), .facts = facts};
	assert_true(facts_check(facts, params, why));
	return plugin_declares(&(struct plugin_value){&plugin, &settings}, phrase);
}

TEST(a_plugin_has_its_own_facts_and_those_of_its_parameters_and_inner_plugins)
{
	const struct plugin inner = {.name = "inner", .facts = "depends on chance"};
	assert_true(holds("needs numbers, weighs by stake", (struct settings){0}, "weighs by stake"));
	assert_false(holds("needs numbers", (struct settings){0}, "offers numbers"));
	assert_false(holds(NULL, (struct settings){0}, "needs vectors"));
	assert_true(holds(NULL, (struct settings){.mode = 2}, "needs vectors"));
	assert_true(holds(NULL, (struct settings){.inner = {&inner}}, "depends on chance"));
	assert_false(plugin_declares(&(struct plugin_value){0}, "depends on chance"));
}

TEST(conditions_follow_the_settings)
{
	const struct {
		const char *facts;
		struct settings yes, no;
	} cases[] = {
		{"depends on time if flag = on", {.flag = true}, {0}},
		{"depends on time if bin > 1 and mode != a", {.bin = 2, .mode = 1}, {.bin = 2}},
		{"depends on time if age != off", {.age_ns = 5}, {.age_ns = SIM_NEVER}},
		{"depends on time if age > 2", {.age_ns = 3 * SIM_SECOND}, {.age_ns = SIM_SECOND}},
		{"depends on time if chain = y", {.chain = 1 | 2 << PARAM_CHAIN_BITS}, {.chain = 1}},
		{"depends on time if chain != none", {.chain = 1}, {0}},
		{"depends on time if word = late", {.word = "late"}, {0}},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_true(holds(cases[i].facts, cases[i].yes, "depends on time"));
		assert_false(holds(cases[i].facts, cases[i].no, "depends on time"));
	}
}

TEST(mistakes_are_refused)
{
	const char *const wrong[] = {"needs luck", "weighs", "needs vectors if", "needs vectors if size > 1",
		"needs vectors if mode = d", "needs vectors if bin < 1", "needs vectors if bin > 1 or flag = on",
		"needs vectors if inner = x", "needs vectors if bin > 1 and", "needs vectors if word > 1"};
	char why[PLUGIN_WHY];
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		assert_false(facts_check(wrong[i], params, why));
	}
}
