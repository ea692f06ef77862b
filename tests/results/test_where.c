/* Values of swept keys as a scenario writes them, both ways. */

#include "test.h"

#include "results/where.h"

TEST(test_both_ways)
{
	static const struct {
		const char *unit, *text;
		double number;
	} cases[] = {
		{"s", "0 s", 0},
		{"s", "33.3 ms", .0333},
		{"s", "250 us", 250e-6},
		{"s", "90 s", 90},
		{"s", "1.5 s", 1.5},
		{"bytes", "1500 B", 1500},
		{"bytes", "64 KiB", 65536},
		{"bytes", "1 GiB", 1 << 30},
		{"bit/s", "1500 kbit/s", 1.5e6},
		{"bit/s", "1 Gbit/s", 1e9},
		{"1/s", "0.5 /s", .5},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char text[VALUE_MAX];
		assert_true(value_written(text, cases[i].number, cases[i].unit));
		assert_string_equal(text, cases[i].text);
		assert_true(value_reads(text, cases[i].unit, cases[i].number));
	}
	char text[VALUE_MAX];
	assert_false(value_written(text, 7, "nodes"));
	assert_false(value_written(text, 7, NULL));
}

TEST(test_reads)
{
	assert_true(value_reads("20ms", "s", .02));
	assert_true(value_reads("2 min", "s", 120));
	assert_true(value_reads("30 /min", "1/s", .5));
	assert_true(value_reads("2e-2", "s", .02));
	assert_false(value_reads("20", "s", .02));
	assert_false(value_reads("20 ms", "bytes", .02));
	assert_false(value_reads("20 ms", NULL, .02));
	assert_false(value_reads("ms", "s", .001));
	assert_false(value_reads("", "s", 0));
	assert_true(text_reads("5ms", "5 ms"));
	assert_true(text_reads("[[0,1], [2]] ", "[[0, 1], [2]]"));
	assert_true(text_reads("[]", "none") && text_reads("none", "[]"));
	assert_true(text_reads("{\"b\": \"Z\\u00fcrich\", \"a\": \"0.1 s\"}", "{a: 100 ms, b: \"Zürich\"}"));
	assert_true(text_reads("[Zürich, 'a, b']", "[\"Zürich\", \"a, b\"]"));
	assert_false(text_reads("[a, b]", "[\"a, b\"]"));
	assert_false(text_reads("[\"a\", &b", "[a]"));
	assert_false(text_reads("5 m", "5 ms"));
	assert_false(text_reads("5 ms", "5 m"));
}
