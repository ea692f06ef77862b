/* Tests that list themselves. A file of tests is a row of
 *
 *     TEST(quorums_intersect)
 *     {
 *         assert_int_equal(...);
 *     }
 *
 * and has no main(). The files of a suite share one program, and each process runs the tests of one file, in the order in
 * which they stand there: `test_lab kpis` runs those of test_kpis.c. Everything else in such a file is static.
 * TEST_WITH adds what goes before and after one test, ALL_TESTS_WITH what goes before the file's first and after its last. */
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
		test_add(__BASE_FILE__, __LINE__, &(struct CMUnitTest){#name, name, setup, teardown, NULL}); \
	} \
	static void name([[maybe_unused]] void **state)

#define ALL_TESTS_WITH(setup_, teardown_) \
	__attribute__((constructor)) static void add_setup_and_teardown(void) \
	{ \
		test_file(__BASE_FILE__)->setup = setup_; \
		test_file(__BASE_FILE__)->teardown = teardown_; \
	} \
	static_assert(1, "takes the semicolon")

/* Begins a function that takes the place of main() for this file, and may call tests_run. `argv` has the program's path and
 * the arguments after the file's name. */
#define TESTS_MAIN(argc, argv) \
	static int tests_main(int, char **); \
	__attribute__((constructor)) static void add_main(void) \
	{ \
		test_file(__BASE_FILE__)->main = tests_main; \
	} \
	static int tests_main(int argc, char **argv)

#define TESTS_MAX 200 /* in one file */
#define TEST_PREPARATIONS_MAX 32

struct test_file {
	const char *path;
	struct CMUnitTest tests[TESTS_MAX];
	int lines[TESTS_MAX];
	size_t n_tests;
	CMFixtureFunction setup, teardown;
	void (*preparations[TEST_PREPARATIONS_MAX])(void);
	size_t n_preparations;
	int (*main)(int argc, char **argv);
};

/* Returns the entry of a source file, which the first call creates. */
struct test_file *test_file(const char *path);

void test_add(const char *path, int line, const struct CMUnitTest *test);

/* Adds a function that is called first in a process that runs this file. A file without tests, such as a harness,
 * prepares every process of its program. */
void test_add_preparation(const char *path, void (*prepare)(void));

/* Runs the file that `argv[1]` names, and returns the program's exit status. */
int tests_run_named(int argc, char **argv);

/* Runs the tests of the named file, and returns the number that failed. A program with its own main() names no file, and
 * runs the tests of all its files. */
int tests_run(void);

#endif
