/* The forms of a parameter's `means` that analysis/runs/setup_words.c promises to modules. */
#include "test.h"

#include "runs/setup_words.h"

TEST(a_value_takes_its_place_in_the_words)
{
	static const char *const cases[][3] = {
		{"[0] no decoys|{} decoy{s}", "0", "no decoys"},
		{"[0] no decoys|{} decoy{s}", "1", "1 decoy"},
		{"[0] no decoys|{} decoy{s}", "10", "10 decoys"},
		{"[off]|for {}", "off", ""},
		{"{%} of the links", "0.125", "12.5 % of the links"},
		{"node{s} {}", "[4]", "node 4"},
		{"groups {}", "[[0, 1], [2], [3]]", "groups [0, 1], [2] and [3]"},
		{"{}", "[1, 2, 3, 4, 5, 6, 7, 8, 9]", "1, 2, 3, 4, ..., 9 (9 in all)"},
		{"wait {to}", "[1.25 s, 2.55447992 s]", "wait 1.25 s to 2.55 s"},
		{"file {}", "a{s}|b\nc", "file a{s}|b c"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		const struct note_phrase phrase = setup_words(cases[i][0], cases[i][1]);
		assert_string_equal(phrase.text, cases[i][2]);
	}
}

TEST(a_range_is_ordered_whatever_its_units)
{
	assert_true(setup_magnitude("900 ms") < setup_magnitude("2 s"));
	assert_true(setup_magnitude("[900 ms, 9 s]") < setup_magnitude("[2 s, 3 s]"));
	assert_true(setup_magnitude("800 Mbit/s") < setup_magnitude("1 Gbit/s"));
	const struct note_phrase phrase = setup_words_of_range("[1] alone|{} peer{s}", "1", "6");
	assert_string_equal(phrase.text, "1 to 6 peers");
}
