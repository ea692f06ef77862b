/* Texts that are no scenario at all: each refused at once, with a clear error and no harm. */
#include "fakes.h"

#include <stdio.h>
#include <unistd.h>

#define REQUESTS "validators: 4\nprotocol: pbft\nworkload: requests\n"

static void expect_part(const char *text, size_t n, const char *part)
{
	char *errors = read_wrong_n(text, n, NULL, 0);
	if (!strstr(errors, part)) {
		fail_msg("no `%s` in:\n%s", part, errors);
	}
	free(errors);
}

TEST(test_empty)
{
	expect_error("", "t.yaml: error: the file is empty");
	expect_error("\n# nothing\n", "t.yaml: error: the file is empty");
	expect_error("---\n...\n", "t.yaml: error: the file is empty");
	expect_error("{}\n", "t.yaml: error: the file is empty");
	expect_error("hello\n", "t.yaml:1:1: error: a scenario is a map of keys, such as `validators: 4`");
	expect_error("- 1\n- 2\n", "t.yaml:1:1: error: a scenario is a map of keys, such as `validators: 4`");
}

TEST(test_junk)
{
	static const char elf[] = "\x7f"
							  "ELF\x02\x01\x01\0\0\0\0\xff\xfe\x80";
	expect_part(elf, sizeof(elf), "t.yaml:1:1: error: a text can't contain the character U+007F");
	expect_part("ab\xff", 3, "t.yaml:1:3: error: byte 0xff is not UTF-8 text");
	expect_part("a: b\nc: \0d\n", 11, "t.yaml:2:4: error: a text can't contain the character U+0000");
	expect_part("a: \xc3", 4, "t.yaml:1:4: error: byte 0xc3");
	expect_part("a: \xed\xa0\x80", 6, "error: byte 0xed"); /* half of a surrogate pair */
	expect_part("a: \xc0\x80", 5, "error: byte 0xc0");     /* an overlong NUL */
	expect_part("title: \"a\\0b\"\n", 14, "t.yaml:1:8: error: a text can't contain a NUL character");
}

TEST(test_yaml_errors)
{
	expect_errors("a: 1\n\tb: 2\n",
		"t.yaml:2:1: error: a tab indents this line: indent it with blanks\n"
		"    2 | \tb: 2\n"
		"      | ^\n");
	expect_error("a: [1, 2\nb: 3\n", "t.yaml:2:2: error: not valid YAML: did not find expected ',' or ']'");
}

TEST(test_aliases)
{
	expect_error("a: [*b]\nb: &b 1\n",
		"t.yaml:1:5: error: the alias *b has no anchor: write &b before an earlier value, or put quotes around a text");
	expect_error("a: &a 1\nb: &a {c: *a}\n",
		"t.yaml:2:11: error: the alias *a stands inside its own anchor, so its value would never end");
	const char merged[] = "x-a: &a [1]\nstop: {<<: *a}\n";
	expect_part(merged, strlen(merged), "t.yaml:2:8: error: `<<` takes a map or a list of maps");
	/* Nine levels of nine: a billion laughs, if it were expanded. */
	char bomb[2000];
	size_t n = (size_t)snprintf(bomb, sizeof(bomb), "a0: &a0 x\n");
	for (int i = 1; i <= 9; i++) {
		n += (size_t)snprintf(bomb + n, sizeof(bomb) - n, "a%d: &a%d [", i, i);
		for (int k = 0; k < 9; k++) {
			n += (size_t)snprintf(bomb + n, sizeof(bomb) - n, "%s*a%d", k ? ", " : "", i - 1);
		}
		n += (size_t)snprintf(bomb + n, sizeof(bomb) - n, "]\n");
	}
	expect_part(bomb, n, "written out, the scenario has more than 1000000 bytes or 64 levels");
}

TEST(test_tags_documents_keys)
{
	expect_error(
		REQUESTS "seed: !!int 3\n", "t.yaml:4:7: error: a scenario must not contain tags: tag:yaml.org,2002:int");
	expect_error(REQUESTS "---\na: 1\n",
		"t.yaml:4:1: error: a second document begins here: a scenario file must contain only one");
	expect_error(REQUESTS "? [a]\n: 1\n", "t.yaml:4:3: error: a key must be a word");
	expect_errors(REQUESTS "validators: 7\n",
		"t.yaml:4:1: error: key `validators` is given twice\n"
		"    4 | validators: 7\n"
		"      | ^\n"
		"note: it is also in line 1\n");
}

TEST(test_a_repeated_key_is_one_error_in_every_spelling)
{
	static const char *const sections[] = {
		"sample: 9\nsweep: {network.loss: {from: 0, to: 0.1}, network.loss: {from: 0, to: 0.2}}",
		"sample: 9\nsweep: {network.loss: {from: 0, to: 0.1}, Network.Loss: {from: 0, to: 0.2}}",
		"sample: 9\nsweep: {network.loss: {from: 0, to: 0.1}, network: {loss: {from: 0, to: 0.2}}}",
		"sample: 9\nsweep: [{network.loss: {from: 0, to: 0.1}}, {network.loss: {from: 0, to: 0.2}}]",
		"sweep: {network.loss: [0], network.loss: [0.1]}",
		"zip: {network: {loss: [0]}, network.loss: [0.1]}",
	};
	for (size_t i = 0; i < sizeof(sections) / sizeof(*sections); i++) {
		char text[256];
		snprintf(text, sizeof(text), REQUESTS "%s\n", sections[i]);
		char *errors = read_wrong_n(text, strlen(text), NULL, 0);
		const char *first = strstr(errors, "error: key `network.loss` is given twice");
		if (first == NULL || first != strstr(errors, "error:") || strstr(first + 1, "error:") != NULL) {
			fail_msg("%s gives:\n%s", sections[i], errors);
		}
		free(errors);
	}
}

TEST(test_deep)
{
	size_t n = 10000;
	char *text = malloc(n);
	assert_non_null(text);
	memset(text, '[', n);
	expect_part(text, n, "t.yaml:1:65: error: nested more than 64 levels deep");
	memset(text, '{', n);
	expect_part(text, n, "nested more than 64 levels deep");
	for (size_t i = 0; i < n; i++) {
		text[i] = i % 2 ? ' ' : '-';
	}
	expect_part(text, n, "nested more than 64 levels deep");
	free(text);
}

TEST(test_many_keys)
{
	size_t n = 0, size = 990000;
	char *text = malloc(size + 32);
	assert_non_null(text);
	for (unsigned i = 0; n < size; i++) {
		n += (size_t)snprintf(text + n, 32, "k%u: 1\n", i);
	}
	expect_part(text, n, "there may be more errors: only the first 100 are shown");
	free(text);
}

TEST(test_large_file)
{
	char path[] = "/tmp/synod-large-XXXXXX";
	int file = mkstemp(path);
	assert_true(file >= 0);
	assert_int_equal(ftruncate(file, 100000000), 0); /* sparse: it takes no room */
	close(file);
	struct diagnostics *diagnostics = diagnostics_create();
	assert_null(scenario_read(path, NULL, 0, diagnostics));
	char printed[300] = "", expected[300];
	FILE *out = fmemopen(printed, sizeof(printed), "w");
	diagnostics_print(diagnostics, out);
	fclose(out);
	snprintf(expected, sizeof(expected), "%s: error: it is too large: it has 100 MB, but the limit is 1 MB\n", path);
	assert_string_equal(printed, expected);
	diagnostics_destroy(diagnostics);
	unlink(path);
}

TEST(test_unreadable)
{
	struct diagnostics *diagnostics = diagnostics_create();
	assert_null(scenario_read("/nonexistent/a.yaml", NULL, 0, diagnostics));
	assert_null(scenario_read("/tmp", NULL, 0, diagnostics));
	char printed[300] = "";
	FILE *out = fmemopen(printed, sizeof(printed), "w");
	diagnostics_print(diagnostics, out);
	fclose(out);
	assert_string_equal(printed,
		"/nonexistent/a.yaml: error: it can't be read: No such file or directory\n"
		"/tmp: error: it can't be read: it is a folder\n");
	diagnostics_destroy(diagnostics);
}
