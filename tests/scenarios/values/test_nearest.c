#include "fakes.h"

static const char *const names[] = {"constant", "lognormal", "normal", "pbft", "raft", "us", "ms", "trimmed-mean"};

static void expect(const char *text, const char *nearest)
{
	const char *found = nearest_name(text, names, sizeof(names) / sizeof(names[0]));
	if (!nearest) {
		assert_null(found);
	} else {
		assert_non_null(found);
		assert_string_equal(found, nearest);
	}
}

TEST(test_near)
{
	expect("pbtf", "pbft"); /* two letters swapped are one mistake */
	expect("pfbt", "pbft");
	expect("PBFT", "pbft");
	expect("lognorm", "lognormal");
	expect("norml", "normal");
	expect("trimmed_mean", "trimmed-mean");
	expect("usx", "us");
}

TEST(test_beginning_is_near)
{
	expect("const", "constant");
	expect("trim", "trimmed-mean");
}

TEST(test_far)
{
	expect("hotstuff", NULL);
	expect("", NULL);
	expect("x", NULL);
	char long_word[300];
	memset(long_word, 'a', sizeof(long_word) - 1);
	long_word[sizeof(long_word) - 1] = '\0';
	expect(long_word, NULL);
	assert_null(nearest_name("pbft", NULL, 0));
}
