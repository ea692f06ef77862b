#include "sim/arena.h"
#include "base/poison.h"

#include <string.h>
#include <sys/resource.h>

#include "test.h"

TEST(test_pieces_are_zeroed_aligned_and_apart)
{
	struct arena arena = {0};
	enum { N = 3000 };
	static unsigned char *pieces[N];
	static size_t sizes[N];
	for (int i = 0; i < N; i++) {
		sizes[i] = (size_t)(i * 37 % 1000) + (i % 100 == 0 ? 100000 : 0);
		pieces[i] = arena_alloc(&arena, sizes[i]);
		assert_non_null(pieces[i]);
		assert_int_equal((uintptr_t)pieces[i] % (sizes[i] >= 64 ? 64 : 16), 0);
		for (size_t k = 0; k < sizes[i]; k++) {
			assert_int_equal(pieces[i][k], 0);
		}
		memset(pieces[i], i % 255 + 1, sizes[i]);
	}
	for (int i = 0; i < N; i++) {
		for (size_t k = 0; k < sizes[i]; k++) {
			assert_int_equal(pieces[i][k], i % 255 + 1);
		}
	}
	arena_finish(&arena);
	assert_null(arena.blocks);
	assert_int_equal(arena.bytes, 0);
	arena_finish(&arena);
}

TEST(test_pieces_of_no_size_differ)
{
	struct arena arena = {0};
	void *a = arena_alloc(&arena, 0), *b = arena_alloc(&arena, 0);
	assert_non_null(a);
	assert_ptr_not_equal(a, b);
	arena_finish(&arena);
}

/* Small runs stay small; a large run asks the system seldom; little is wasted. */
TEST(test_blocks_grow)
{
	struct arena arena = {0};
	arena_alloc(&arena, 1);
	assert_int_equal(arena.bytes, 64 << 10);
	size_t n_blocks = 1, asked = arena.bytes, used = 0;
	while (used < (size_t)64 << 20) {
		arena_alloc(&arena, 1008);
		used += 1008;
		n_blocks += arena.bytes != asked;
		asked = arena.bytes;
	}
	assert_in_range(n_blocks, 8, 24);
	assert_in_range(arena.bytes, used, used + ((size_t)9 << 20) + used / 50);
	arena_finish(&arena);
}

/* What is large has a block of its own, and the smaller pieces go on beside it. */
TEST(test_large_piece_wastes_nothing)
{
	struct arena arena = {0};
	char *a = arena_alloc(&arena, 48);
	char *large = arena_alloc(&arena, (size_t)20 << 20);
	char *b = arena_alloc(&arena, 48);
	assert_ptr_equal(b, a + (POISONED_FOR_GOOD ? 96 : 48));
	large[((size_t)20 << 20) - 1] = 1;
	assert_true(arena.bytes <= ((size_t)20 << 20) + (128 << 10));
	arena_finish(&arena);
}

TEST(test_untouched_pages_cost_nothing)
{
	struct rusage before, after;
	getrusage(RUSAGE_SELF, &before);
	struct arena arena = {0};
	const size_t size = (size_t)2 << 30;
	char *ring = arena_alloc(&arena, size);
	ring[0] = 1;
	ring[size / 2] = 1;
	ring[size - 1] = 1;
	getrusage(RUSAGE_SELF, &after);
	assert_true(after.ru_maxrss - before.ru_maxrss < 16 << 10); /* KiB */
	arena_finish(&arena);
}

TEST(test_grow_keeps_the_elements)
{
	struct arena arena = {0};
	uint32_t *numbers = NULL;
	size_t capacity = 0, n_moves = 0;
	for (uint32_t i = 0; i < 100000; i++) {
		if (i == capacity) {
			numbers = arena_grow(&arena, numbers, sizeof(numbers[0]), i, (size_t)i + 1, &capacity);
			n_moves++;
		}
		numbers[i] = i;
	}
	for (uint32_t i = 0; i < 100000; i++) {
		assert_int_equal(numbers[i], i);
	}
	assert_in_range(n_moves, 10, 20);
	assert_ptr_equal(arena_grow(&arena, numbers, sizeof(numbers[0]), 10, capacity, &capacity), numbers);
	uint32_t *more = arena_grow(&arena, numbers, sizeof(numbers[0]), 10, 1000000, &capacity);
	assert_true(capacity >= 1000000);
	assert_int_equal(more[9], 9);
	more[999999] = 1;
	arena_finish(&arena);
}

TEST(test_strdup)
{
	struct arena arena = {0};
	char text[] = "use1";
	char *copy = arena_strdup(&arena, text);
	text[0] = 'x';
	assert_string_equal(copy, "use1");
	assert_string_equal(arena_strdup(&arena, ""), "");
	arena_finish(&arena);
}

/* A thread keeps small blocks for its next arena. They come as clean as new ones, and what was in them is no more. */
TEST(test_kept_blocks_are_clean)
{
	enum { SMALL = 30000, LARGE = 200000, N = 20 };
	struct rusage before, after;
	for (int round = 0; round < 50; round++) {
		struct arena arena = {0};
		for (int i = 0; i < N; i++) {
			size_t size = i % 2 == 0 ? SMALL : LARGE;
			char *piece = arena_alloc(&arena, size);
			for (size_t k = 0; k < size; k++) {
				assert_int_equal(piece[k], 0);
			}
			memset(piece, 0x5a, size);
		}
		arena_finish(&arena);
		getrusage(RUSAGE_SELF, round == 0 ? &before : &after);
	}
#ifndef SIM_POISONS
	assert_in_range(after.ru_minflt - before.ru_minflt, 0, 200); /* 28,000 pages have been written */
#endif
	arena_thread_finish();
}

#ifdef SIM_POISONS
/* Later rounds get the blocks of earlier ones. */
TEST(test_the_sanitizer_sees_both_ends_of_each_piece)
{
	static const size_t sizes[] = {0, 1, 8, 16, 63, 64, 64, 1000, 16384, 65472, 3000001, 9000001, (16 << 20) - 64};
	enum { N = sizeof(sizes) / sizeof(*sizes) };
	for (int round = 0; round < 12; round++) {
		struct arena arena = {0};
		char *pieces[N];
		for (size_t i = 0; i < N; i++) {
			pieces[i] = arena_alloc(&arena, sizes[i]);
		}
		for (size_t i = 0; i < N; i++) {
			assert_null(__asan_region_is_poisoned(pieces[i], sizes[i]));
			assert_true(__asan_address_is_poisoned(pieces[i] - 1));
			assert_true(__asan_address_is_poisoned(pieces[i] + sizes[i]));
			assert_true(__asan_address_is_poisoned(pieces[i] + sizes[i] + 15));
		}
		arena_finish(&arena);
	}
	arena_thread_finish();
}

TEST(test_the_sanitizer_sees_an_array_that_has_moved)
{
	struct arena arena = {0};
	size_t capacity = 0;
	int *old = arena_grow(&arena, NULL, sizeof(*old), 0, 8, &capacity);
	int *grown = arena_grow(&arena, old, sizeof(*old), 8, 9, &capacity);
	assert_true(__asan_address_is_poisoned(old));
	assert_true(__asan_address_is_poisoned(old + 7));
	assert_null(__asan_region_is_poisoned(grown, capacity * sizeof(*grown)));
	arena_finish(&arena);
}
#endif
