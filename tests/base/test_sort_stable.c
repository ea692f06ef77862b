#include "base/sort_order.h"
#include "test.h"

#include <string.h>

#define N_MAX 200
#define BYTES_MAX 40

static int by_first_byte(const void *a, const void *b)
{
	return ORDER(*(const unsigned char *)a, *(const unsigned char *)b);
}

static int in_direction(const void *a, const void *b, void *direction)
{
	return *(const int *)direction * by_first_byte(a, b);
}

/* An element has one of five keys in its first byte, and its first place in all other bytes. */
static void check(size_t n, size_t size, int direction)
{
	unsigned char sorted[N_MAX * BYTES_MAX], expected[N_MAX * BYTES_MAX], *to = expected;
	for (size_t i = 0; i < n; i++) {
		memset(sorted + i * size, (int)i, size);
		sorted[i * size] = (unsigned char)(i * i * 31 % 97 % 5);
	}
	for (int k = 0; k < 5; k++) {
		for (size_t i = 0; i < n; i++) {
			if (sorted[i * size] == (direction > 0 ? k : 4 - k)) {
				memcpy(to, sorted + i * size, size);
				to += size;
			}
		}
	}
	if (direction > 0) {
		sort_stable(sorted, n, size, by_first_byte);
	} else {
		sort_stable_with(sorted, n, size, in_direction, &direction);
	}
	assert_memory_equal(sorted, expected, n * size);
}

TEST(ties_keep_their_order)
{
	static const size_t sizes[] = {3, 4, 8, 16, BYTES_MAX};
	for (size_t i = 0; i < sizeof(sizes) / sizeof(*sizes); i++) {
		for (size_t n = 0; n <= N_MAX; n++) {
			check(n, sizes[i], 1);
			check(n, sizes[i], -1);
		}
	}
}
