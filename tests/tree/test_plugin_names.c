/* Outside a plugin's own folder, no code compares its name: it asks for facts (base/facts.h). Outside protocols/, no code
 * even names a protocol or one of its parameters: it asks the protocol (protocols/questions.h). Sentences for people may
 * give names as examples. The names are read from the sources. */
#include "sources.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAMES_MAX 400
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* `text`: the only literal that is allowed; NULL: all are. */
static struct {
	const char *path, *text, *reason;
	bool needed;
} allowed[] = {
	{"results/older_settings.c", NULL, "the facts of plugins in files from before 0.6"},
	{"studies/bench/fixed_cases.c", NULL, "the scenarios of benchmarks"},
	{"studies/bench/kernels.c", NULL, "the scenario of a benchmark"},
	{"analysis/figures/layout/palette.c", NULL,
		"the colours of protocols, which must also hold for older result files"},
	{"analysis/figures/plot_driver.c", NULL, "kinds of figures, such as `line` and `path`"},
	{"cli/new/new_copy.c", NULL, "the plugins whose source is installed"},
	{"scenarios/reader/defaults/replaced_defaults.c", "aggregator", "the scenario's own key of this name"},
	{"cli/bench.c", "raft", "the name of a benchmark"},
	{"scenarios/reader/print.c", "unit", "a comment on the unit that a table states itself"},
	{"workloads/apps/requests.c", "protocol.fast_path = on", "a condition that `synod list` prints"},
	{"analysis/calibrate/delay_laws.c", NULL, "the delays that it writes into scenarios"},
	{"workloads/apps/jobs/jobs.c", NULL, "the misconducts that it offers, which is a public member"},
	{"workloads/predictors/ensemble.c", "mean|median", "the choices of a key"},
	{"workloads/apps/fltrain/committee_choice.c", "honest|collude|reverse", "the choices of a key"},
	{"studies/new_study/training.c", "exchange", "the protocol that it writes into scenarios"},
	{"scenarios/reader/checks/exchange.c", "protocol.weights",
		"a member of struct exchange_settings, which a graph replaces"},
	{"workloads/exchange/rounds.c", "protocol.deadline", "the key of the exchange's timer, which runs in this file"},
	{"tables/include/tables/known_words.h", NULL, "words in headings"},
};

struct names {
	char all[NAMES_MAX][40];
	size_t n;
};

static struct sources tree;
static struct names protocols, params;

static bool has(const struct names *names, const char *text, size_t length)
{
	for (size_t i = 0; i < names->n; i++) {
		if (strlen(names->all[i]) == length && strncmp(names->all[i], text, length) == 0) {
			return true;
		}
	}
	return false;
}

/* Adds the first literal after each `mark`. */
static void collect(struct names *names, const char *text, const char *mark)
{
	for (const char *at = text; (at = strstr(at + 1, mark)) != NULL;) {
		const char *name = strchr(at, '"');
		if (!isalnum((unsigned char)at[-1]) && at[-1] != '_' && name != NULL) {
			assert_true(names->n < NAMES_MAX);
			snprintf(names->all[names->n++], sizeof(names->all[0]), "%.*s", (int)strcspn(name + 1, "\""), name + 1);
		}
	}
}

static size_t name_length(const char *text)
{
	return strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789_-");
}

/* Adds the names in `SHIPPED(pyth, ...`, and the first literal of other macros that define plugins. */
static void collect_by_macros(struct names *names, const char *text)
{
	collect(names, text, "MISCONDUCT(");
	collect(names, text, "MISCONDUCT_WITH(");
	collect(names, text, "PREVENTED_MISCONDUCT(");
	collect(names, text, "STRATEGY(");
	for (const char *at = text; (at = strstr(at, "\nSHIPPED(")) != NULL;) {
		at += strlen("\nSHIPPED(");
		assert_true(names->n < NAMES_MAX);
		char *name = names->all[names->n++];
		snprintf(name, sizeof(names->all[0]), "%.*s", (int)name_length(at), at);
		for (char *c = name; (c = strchr(c, '_')) != NULL;) {
			*c = '-';
		}
	}
}

/* Other sorts of plugins have these names, too. */
static bool is_protocol(const char *text)
{
	return has(&protocols, text, name_length(text)) && strncmp(text, "lua", 3) != 0 &&
		strncmp(text, "external", 8) != 0 && strncmp(text, "none", 4) != 0;
}

static bool begins(const char *text, const char *beginning)
{
	return strncmp(text, beginning, strlen(beginning)) == 0;
}

/* Does the literal name a protocol or a parameter, other than in a sentence? `before`: its statement up to it. */
static bool names_one(const char *text, const char *before)
{
	bool one_word = text[name_length(text)] == '\0';
	if (one_word && has(&params, text, strlen(text))) {
		return strstr(before, "protocol") != NULL;
	}
	if (begins(text, "protocol.")) {
		return has(&params, text + strlen("protocol."), name_length(text + strlen("protocol.")));
	}
	for (const char *line = text; line != NULL && *line != '\0'; line = strstr(line + 1, "\\n")) {
		const char *key = line == text ? line : line + 2;
		const char *value = begins(key, "protocol") ? key + strlen("protocol") : "";
		if (is_protocol(value + strspn(value, ": "))) {
			return true;
		}
	}
	return (one_word && is_protocol(text)) || begins(text, "protocol = ") || begins(text, "protocol != ");
}

/* The other kinds of plugins. */
static struct kind {
	const char *key, *folder;
	struct names names;
} kinds[] = {
	{"workload", "workloads/apps"},
	{"predictor", "workloads/predictors"},
	{"scorer", "workloads/scorers"},
	{"aggregator", "workloads/aggregators"},
	{"monitor", "workloads/items"},
	{"rewards", "workloads/rewards"},
	{"attacks", "attacks"},
	{"faults", "sim"},
	{"network", "sim/network"},
};

/* Is the text "a" or "a|b", with a name of this kind? `none` and `lua` are words of many keys. */
static bool lists_name(const struct kind *kind, const char *text)
{
	bool any = false;
	for (size_t n; (n = name_length(text)) > 0; text += n + (text[n] == '|')) {
		any |= has(&kind->names, text, n) && !begins(text, "none") && !begins(text, "lua");
	}
	return any && (*text == '\0' || begins(text, " or "));
}

/* Does the statement compare a plugin's name? Columns, events and keys have some of the same names. */
static bool is_comparison(const char *before)
{
	static const char *const calls[] = {"strcmp(", "strncmp(", "strstr(", "is_one_of(", "is_kind(", "_is("};
	static const char *const names[] = {"plugin->name", "plugin.name", "kind->name", ")->name", "rule,", "aggregator",
		"scorer", "predictor", "is_kind(", "_is(", "frame_setting(", "settings_get("};
	const char *call = NULL;
	for (size_t i = 0; i < COUNT(calls); i++) {
		for (const char *at = before; (at = strstr(at, calls[i])) != NULL; at++) {
			call = call == NULL || at > call ? at : call;
		}
	}
	bool any = false;
	for (size_t i = 0; call != NULL && i < COUNT(names); i++) {
		any |= strstr(call, names[i]) != NULL;
	}
	return any;
}

/* Does the literal compare the name of a plugin of this kind, in code or in a condition such as "scorer = mad"? */
static bool compares_name(const struct kind *kind, const char *text, const char *before)
{
	for (const char *at = text; (at = strstr(at, kind->key)) != NULL; at++) {
		const char *sign = at + strlen(kind->key);
		if ((begins(sign, " = ") || begins(sign, " != ")) && lists_name(kind, strchr(sign, '=') + 2)) {
			return true;
		}
	}
	return lists_name(kind, text) && is_comparison(before);
}

/* Is the text "a|b", or do `n_before` literals with such names precede it, as in an array? */
static bool is_list_of_names(const struct kind *kind, const char *text, size_t n_before)
{
	const size_t n = name_length(text);
	if (text[n] == '|') {
		return has(&kind->names, text, n) && has(&kind->names, text + n + 1, name_length(text + n + 1));
	}
	return n_before >= 2 && has(&kind->names, text, strlen(text));
}

/* Does the code look a key up by its name, although only single plugins have it? They declare a fact with that key, which
 * plugin_setting finds. The keys below have one meaning in all plugins of a kind, also in modules. */
static bool looks_up_own_key(const char *text, const char *before)
{
	static const char shared[] =
		"|ask_after|batch|before|columns|command|data|every|file|first_leaders|form|fraction|from|lasts|nodes|"
		"offset|outstanding|quorum|rate|raw|reads|receive|reports|send|sessions|size|until|view|";
	const char *call = strrchr(before, '(');
	char key[60];
	snprintf(key, sizeof(key), "|%s|", text);
	if (call == NULL || strchr(call, ',') == NULL || strchr(call, ')') != NULL ||
		strstr(call, "scenario_params") != NULL) {
		return false;
	}
	while (call > before && (isalpha((unsigned char)call[-1]) || call[-1] == '_')) {
		call--;
	}
	const bool looks_up = begins(call, "param_find(") || begins(call, "setting_of(") ||
		begins(call, "integer_setting(") || begins(call, "workload_setting(");
	return looks_up && strstr(shared, key) == NULL;
}

/* Does the code at "== &" or "!= &" name a plugin outside this file's folder? */
static bool compares_address(const char *path, const char *code)
{
	static const char *const prefixes[][2] = {{"app_", "workloads/apps"}, {"predictor_", "workloads/predictors"},
		{"scorer_", "workloads/scorers"}, {"aggregator_", "workloads/aggregators"}, {"attack_", "attacks"},
		{"fault_", "sim/faults"}, {"latency_model_", "sim/network"}, {"protocol_", "protocols"}};
	const char *name = code + strlen("== &");
	for (size_t i = 0; i < COUNT(prefixes); i++) {
		if (begins(name, prefixes[i][0]) && !begins(name + strlen(prefixes[i][0]), "registry")) {
			return !source_in(path, prefixes[i][1]);
		}
	}
	return false;
}

/* Does the statement compare a variable that its function has set to a plugin's name? */
static bool compares_copied_name(const char *code, size_t statement, const char *before)
{
	const char *call = strrchr(before, '(');
	if (call == NULL || call - before < 3 || !begins(call - 3, "cmp(")) {
		return false;
	}
	char assignment[80];
	snprintf(assignment, sizeof(assignment), "*%.*s = ", (int)name_length(call + 1), call + 1);
	for (const char *at = code + statement; at > code && !begins(at, "\n{"); at--) {
		if (begins(at, assignment)) {
			const size_t length = strcspn(at, ";");
			return memmem(at, length, "plugin->name", 12) != NULL || memmem(at, length, "plugin.name", 11) != NULL;
		}
	}
	return false;
}

static bool is_allowed(const char *path, const char *text)
{
	for (size_t i = 0; i < COUNT(allowed); i++) {
		if (strcmp(allowed[i].path, path) == 0 && (allowed[i].text == NULL || strcmp(allowed[i].text, text) == 0)) {
			allowed[i].needed = true;
			return true;
		}
	}
	return false;
}

static size_t n_offences(const struct source *source)
{
	size_t n = 0, statement = 0, n_in_a_row[COUNT(kinds)] = {0};
	for (size_t at = 0; source->code[at] != '\0'; at++) {
		const char *code = source->code + at;
		if ((begins(code, "== &") || begins(code, "!= &")) && compares_address(source->path, code)) {
			fprintf(
				stderr, "%s: `%.40s` compares the address of a plugin: ask for a fact instead\n", source->path, code);
			n++;
		}
		if (strchr("\", \t\n", *code) == NULL) {
			memset(n_in_a_row, 0, sizeof(n_in_a_row));
		}
		if (strchr(";{}", source->code[at]) != NULL) {
			statement = at + 1;
		}
		if (source->code[at] != '"') {
			continue;
		}
		size_t length = strcspn(source->code + at + 1, "\"");
		char *text = strndup(source->text + at + 1, length),
			 *before = strndup(source->code + statement, at - statement);
		for (const struct kind *kind = kinds; kind < kinds + COUNT(kinds); kind++) {
			size_t *n_before = &n_in_a_row[kind - kinds];
			const bool joins = compares_name(kind, text, before) || is_list_of_names(kind, text, *n_before) ||
				(lists_name(kind, text) && compares_copied_name(source->code, statement, before));
			*n_before = has(&kind->names, text, length) ? *n_before + 1 : 0;
			if (!source_in(source->path, kind->folder) && joins && !is_allowed(source->path, text)) {
				fprintf(stderr, "%s: \"%s\" compares the name of a plugin: ask for a fact (base/facts.h) instead\n",
					source->path, text);
				n++;
			}
		}
		if (!source_in(source->path, "protocols") && names_one(text, before) && !is_allowed(source->path, text)) {
			fprintf(stderr, "%s: \"%s\" names a protocol or its parameter: add a trait to protocols/traits.h instead\n",
				source->path, text);
			n++;
		}
		if (looks_up_own_key(text, before) && !is_allowed(source->path, text)) {
			fprintf(stderr, "%s: \"%s\" is the key of a single plugin: let it declare a fact\n", source->path, text);
			n++;
		}
		free(text);
		free(before);
		at += length + 1;
	}
	return n;
}

TEST(the_rule_tells_code_from_sentences)
{
	assert_true(names_one("gasper", "strcmp(name, "));
	assert_true(names_one("confirmations", "param_find(protocol->plugin.params, "));
	assert_true(names_one("protocol.reads = lease", ".when = "));
	assert_true(names_one("protocol != central", ".when = "));
	assert_true(names_one("validators: 4\\nprotocol: tusk\\n", ""));
	assert_false(names_one("quorum", "param_find(workload->params, "));
	assert_false(names_one("use a protocol with votes, such as pbft", ""));
}

TEST(the_rule_finds_comparisons_of_all_kinds)
{
	static const char *const examples[] = {
		"fltrain", "oracle", "mad", "chainlink|pyth|allora", "cusum", "yuma", "targeted", "crash", "regions"};
	for (size_t i = 0; i < COUNT(kinds); i++) {
		char condition[80];
		snprintf(condition, sizeof(condition), "a > 1 or %s != %s", kinds[i].key, examples[i]);
		assert_true(compares_name(&kinds[i], examples[i], "if (is_one_of(value->plugin->name, "));
		assert_true(compares_name(&kinds[i], condition, ".when = "));
		assert_false(compares_name(&kinds[i], examples[i], "strcmp(event->text, "));
	}
}

TEST(the_rule_finds_lists_addresses_and_keys)
{
	static const char *const examples[] = {"const char *all[] = {\"crash\", \"cut\", \"loss\"};",
		"is_one_of(fault->name, \"crash|pause\");", "return rule->plugin != &aggregator_mean.plugin;",
		"workload_setting(scenario, \"plan.members\");", "is_kind(latency, \"regions\");",
		"const char *name = part->value.plugin->name; return strcmp(name, \"partition\") == 0;",
		"return strcmp(frame_setting(frame, row, key), \"crash\") == 0;"};
	for (size_t i = 0; i < COUNT(examples); i++) {
		char *text = strdup(examples[i]);
		assert_int_equal(n_offences(&(struct source){(char[]){"lab/example.c"}, text, text}), 1);
		free(text);
	}
}

TEST(no_code_compares_the_names_of_other_plugins)
{
	size_t n = 0;
	for (size_t i = 0; i < tree.n; i++) {
		if (!source_in(tree.all[i].path, "tests")) {
			n += n_offences(&tree.all[i]);
		}
	}
	assert_int_equal(n, 0);
	/* An exception is no longer needed also if the parameter that it names has been renamed. */
	for (size_t i = 0; i < COUNT(allowed); i++) {
		if (!allowed[i].needed) {
			fail_msg("%s needs no exception for %s", allowed[i].path, allowed[i].reason);
		}
	}
}

TEST(the_shared_keys_exist)
{
	size_t n = 0;
	for (size_t i = 0; i < tree.n; i++) {
		const char *at = strcmp(source_name(tree.all[i].path), "questions.h") == 0 ? tree.all[i].text : "";
		for (; (at = strstr(at, "\"protocol.")) != NULL; n++) {
			at += strlen("\"protocol.");
			assert_true(has(&params, at, name_length(at)));
		}
	}
	assert_true(n > 0);
}

TESTS_MAIN(argc, argv)
{
	tree = sources_read(getenv("SOURCE"));
	for (size_t i = 0; i < tree.n; i++) {
		if (source_in(tree.all[i].path, "protocols")) {
			collect(&protocols, tree.all[i].text, "PLUGIN(\"");
			collect(&params, tree.all[i].text, "PARAM(");
		}
		for (struct kind *kind = kinds; kind < kinds + COUNT(kinds); kind++) {
			const bool is_delay = source_in(tree.all[i].path, "sim/network");
			if (source_in(tree.all[i].path, kind->folder) && is_delay == (strcmp(kind->key, "network") == 0)) {
				collect(&kind->names, tree.all[i].text, "PLUGIN(\"");
				collect_by_macros(&kind->names, tree.all[i].text);
			}
		}
	}
	int n_failed = tests_run();
	sources_free(&tree);
	return n_failed;
}
