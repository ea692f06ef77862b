/* Names that begin alike stay apart, whatever is cut. */
#include "results/names.h"

#include <string.h>

#include "test.h"

static void expect(const char *const *names, size_t n, size_t i, const char *wanted)
{
	struct short_names shortened = names_shorten(names, n, (struct name_room){16, 64});
	assert_string_equal(shortened.texts[i], wanted);
	short_names_finish(&shortened);
}

TEST(cuts_where_they_differ)
{
	static const char *const names[] = {"short", "a long name that differs here",
		"the same beginning of two, and then one", "the same beginning of two, and then another tail of it",
		"the same beginning of two, and then (a name of its own) after which comes more"};
	expect(names, 5, 0, "short");
	expect(names, 5, 1, "a long name tha…");
	expect(names, 5, 2, "the s…d then one");
	expect(names, 5, 3, "the s…en anothe…");
	expect(names, 5, 4, "the s…en (a nam…");
}

TEST(names_that_differ_in_two_places_get_numbers)
{
	static const char *const names[] = {"sensor north of the old bridge 1", "sensor north of the old bridge 2",
		"sensor south of the old bridge 1", "sensor south of the old bridge 2", "none"};
	expect(names, 5, 2, "(3) sensor…");
	expect(names, 5, 4, "none");
}

TEST(counts_characters)
{
	static const char *const names[] = {"ääääääääääääääää", "ääääääääääääääääö", "ääääääääääääääääü"};
	expect(names, 3, 0, "ääääääääääääääää");
	expect(names, 3, 1, "äääää…äääääääääö");
	expect(names, 3, 2, "äääää…äääääääääü");
}
