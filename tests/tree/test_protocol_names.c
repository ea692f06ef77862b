/* Outside protocols/, no code names a protocol or one of its parameters: it asks the protocol (protocols/questions.h).
 * Sentences for people may give them as examples. The names are read from the sources in protocols/. */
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
	{"scenarios/reader/versioned_defaults.c", NULL, "the table of earlier defaults"},
	{"studies/bench/fixed_cases.c", NULL, "the scenarios of benchmarks"},
	{"studies/bench/kernels.c", NULL, "the scenario of a benchmark"},
	{"cli/bench.c", "raft", "the name of a benchmark"},
	{"workloads/apps/requests.c", "protocol.fast_path = on", "a condition that `synod list` prints"},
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

/* Other sorts of plugins have these names, too. */
static bool is_protocol(const char *text)
{
	return has(&protocols, text, name_length(text)) && strncmp(text, "lua", 3) != 0 &&
		strncmp(text, "external", 8) != 0;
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
	size_t n = 0, statement = 0;
	for (size_t at = 0; source->code[at] != '\0'; at++) {
		if (strchr(";{}", source->code[at]) != NULL) {
			statement = at + 1;
		}
		if (source->code[at] != '"') {
			continue;
		}
		size_t length = strcspn(source->code + at + 1, "\"");
		char *text = strndup(source->text + at + 1, length),
			 *before = strndup(source->code + statement, at - statement);
		if (names_one(text, before) && !is_allowed(source->path, text)) {
			fprintf(stderr, "%s: \"%s\" names a protocol or its parameter: add a trait to protocols/traits.h instead\n",
				source->path, text);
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

TEST(only_protocols_name_protocols_and_their_parameters)
{
	size_t n = 0;
	for (size_t i = 0; i < tree.n; i++) {
		if (!source_in(tree.all[i].path, "protocols") && !source_in(tree.all[i].path, "tests")) {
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

int main(void)
{
	tree = sources_read(getenv("SOURCE"));
	for (size_t i = 0; i < tree.n; i++) {
		if (source_in(tree.all[i].path, "protocols")) {
			collect(&protocols, tree.all[i].text, "PLUGIN(\"");
			collect(&params, tree.all[i].text, "PARAM(");
		}
	}
	int n_failed = tests_run();
	sources_free(&tree);
	return n_failed;
}
