/* Tests that list themselves. A file of tests is a row of
 *
 *     TEST(quorums_intersect)
 *     {
 *         assert_int_equal(...);
 *     }
 *
 * and has no main(): that of test.c runs all tests of the program in the order in which they stand in the file.
 * TEST_WITH adds what goes before and after one test, ALL_TESTS_WITH what goes before the first and after the last. */
#ifndef TESTING_TEST_H
#define TESTING_TEST_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* cmocka 2 has another name for this macro, and one macro with a name that tests use. */
#ifdef assert_uint_in_range
#undef assert_in_range
#define assert_in_range assert_uint_in_range
#endif
#undef stop

/* Skips the test, and tells `./dev` what it lacks. */
#define skip_without(what) (print_message("NOT TRIED, for want of %s\n", what), skip())

#define TEST(name) TEST_WITH(name, NULL, NULL)

#define TEST_WITH(name, setup, teardown) \
	static void name(void **state); \
	__attribute__((constructor)) static void add_##name(void) \
	{ \
		test_add(__LINE__, &(struct CMUnitTest){#name, name, setup, teardown, NULL}); \
	} \
	static void name(__attribute__((unused)) void **state)

#define ALL_TESTS_WITH(setup, teardown) \
	__attribute__((constructor)) static void add_setup_and_teardown(void) \
	{ \
		tests_setup = setup; \
		tests_teardown = teardown; \
	} \
	_Static_assert(1, "takes the semicolon")

extern CMFixtureFunction tests_setup, tests_teardown;

void test_add(int line, const struct CMUnitTest *test);

/* Runs all tests and returns the number that failed: for a program whose main() has more to do than that. */
int tests_run(void);

#endif
