#include "base/param_kind.h"

#include <string.h>

#include "test.h"

TEST(every_kind_has_an_entry)
{
	for (enum param_kind kind = PARAM_INT; kind <= PARAM_PLUGINS; kind++) {
		assert_non_null(param_kinds[kind].expected);
		assert_non_null(param_kinds[kind].listed);
		assert_true(param_size(kind) > 0);
	}
}

TEST(flags_and_no_limit_give_words)
{
	static const struct {
		struct param param;
		const char *words;
		int64_t value;
	} rows[] = {
		{{.kind = PARAM_INT, .flags = PARAM_NONE}, "none", -1},
		{{.kind = PARAM_INT, .no_limit = {"off|unlimited", 7}}, "off|unlimited", 7},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct param_word word = param_word(&rows[i].param, 0);
		assert_string_equal(word.words, rows[i].words);
		assert_int_equal(word.value, rows[i].value);
		assert_null(param_word(&rows[i].param, 1).words);
	}
}

struct bytes_sink {
	struct content_sink sink;
	char bytes[200];
	size_t n;
};

static void add(struct content_sink *sink, const void *bytes, size_t n)
{
	struct bytes_sink *out = (struct bytes_sink *)sink;
	assert_true(out->n + n <= sizeof(out->bytes));
	if (n > 0) {
		memcpy(out->bytes + out->n, bytes, n);
	}
	out->n += n;
}

static bool same(enum param_kind kind, const void *a, const void *b)
{
	const struct param param = {.kind = kind};
	struct bytes_sink left = {{add}, "", 0}, right = {{add}, "", 0};
	param_content(&param, a, &left.sink);
	param_content(&param, b, &right.sink);
	return left.n == right.n && memcmp(left.bytes, right.bytes, left.n) == 0;
}

TEST(content_is_what_settings_say)
{
	const char one[] = "a", other[] = "a";
	const char *const texts[] = {one, other, "b", NULL, ""};
	assert_true(same(PARAM_STRING, &texts[0], &texts[1]));
	assert_false(same(PARAM_STRING, &texts[0], &texts[2]));
	assert_false(same(PARAM_STRING, &texts[3], &texts[4]));
	/* ["ab", "c"] is not ["a", "bc"]. */
	const struct name_list left = {2, (const char *const[]){"ab", "c"}}, right = {2, (const char *const[]){"a", "bc"}};
	assert_false(same(PARAM_NAMES, &left, &right));
	assert_true(same(PARAM_NAMES, &left, &(struct name_list){2, (const char *const[]){"ab", "c"}}));
}
