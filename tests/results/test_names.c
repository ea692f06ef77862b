/* A name stays whole, or gets a number. */
#include "results/names.h"

#include <string.h>

#include "test.h"

static void expect(const char *const *names, size_t n, size_t i, const char *wanted)
{
	struct short_names shortened = names_shorten(names, n, (struct name_room){16, 64});
	assert_string_equal(shortened.texts[i], wanted);
	short_names_finish(&shortened);
}

TEST(long_names_get_numbers)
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
	expect(names, 3, 1, "(2) ääääääääää…");
	expect(names, 3, 2, "(3) ääääääääää…");
}
