/* The example with bytes changed, dropped, doubled and moved: whatever it is then, reading it ends,
 * with a scenario or with errors, and under sanitizers without a complaint. */
#include "fakes.h"
#include "sample.h"

#include <stdio.h>

#define TRIES 20000
#define SAMPLE_STEP 5

static uint64_t random_state = 20240607;

/* xorshift64*: Vigna, An experimental exploration of Marsaglia's xorshift generators, scrambled,
 * 2016. */
static uint64_t random_next(void)
{
	random_state ^= random_state >> 12;
	random_state ^= random_state << 25;
	random_state ^= random_state >> 27;
	return random_state * UINT64_C(2685821657736338717);
}

static size_t below(size_t n)
{
	return (size_t)(random_next() % n);
}

/* Changes text[0..n), which has room for 64 more bytes; returns the new n. */
static size_t mutate(char *text, size_t n)
{
	static const char *const parts[] = {"[", "]", "{", "}", ": ", "- ", "\n", "  ", "&a ", "*a", "!!x ", "\"", "'", "#",
		"1e99", "-1", "0", "auto", "off", "none", "n", "\t", "\xc3\xa4", "|\n", "? ", "99999999999999999999", "%", "~",
		"..", "from", "sweep", "kind", "zip", ", ", "1,5 ms", "20 MS", "\xc2\xa0", "\xe2\x80\x9c", "'", ",",
		"network: "};
	size_t at = below(n);
	switch (below(4)) {
	case 0:
		text[at] = (char)below(256);
		return n;
	case 1: {
		size_t dropped = below(n - at < 16 ? n - at : 16);
		memmove(text + at, text + at + dropped, n - at - dropped);
		return n - dropped;
	}
	case 2: {
		const char *part = parts[below(sizeof(parts) / sizeof(parts[0]))];
		size_t length = strlen(part);
		memmove(text + at + length, text + at, n - at);
		memcpy(text + at, part, length);
		return n + length;
	}
	default: {
		char moved[16];
		size_t from = below(n), length = below(n - from < 16 ? n - from : 16);
		memcpy(moved, text + from, length);
		memmove(text + at + length, text + at, n - at);
		memcpy(text + at, moved, length);
		return n + length;
	}
	}
}

TEST(test_mutations)
{
	size_t n_example = strlen(example);
	char *text = malloc(n_example + 1000);
	assert_non_null(text);
	FILE *out = fopen("/dev/null", "w");
	assert_non_null(out);
	size_t n_right = 0, n_wrong = 0;
	for (size_t i = 0; i < TRIES; i += sample_step(SAMPLE_STEP)) {
		memcpy(text, example, n_example);
		size_t n = n_example;
		for (size_t k = below(6) + 1; k > 0; k--) {
			n = mutate(text, n);
		}
		struct diagnostics *diagnostics = diagnostics_create();
		struct scenario_file *file = scenario_parse(text, n, "t.yaml", NULL, NULL, 0, diagnostics);
		assert_true((file == NULL) == (diagnostics_count(diagnostics) > 0));
		diagnostics_print(diagnostics, out);
		if (file) {
			scenario_print(file, scenario_n_points(file) - 1, out);
		}
		n_right += file != NULL;
		n_wrong += file == NULL;
		scenario_close(file);
		diagnostics_destroy(diagnostics);
	}
	/* Neither all refused nor all taken: the changes reach past the first check. */
	assert_true(n_right > 0 && n_wrong > 0);
	fclose(out);
	free(text);
}
