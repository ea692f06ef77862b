#include "test.h"

#include <stdlib.h>

#define TESTS_MAX 200

CMFixtureFunction tests_setup, tests_teardown;

static struct CMUnitTest tests[TESTS_MAX];
static int lines[TESTS_MAX];
static size_t n_tests;

/* The order of constructors is the compiler's: the line says where a test belongs. */
void test_add(int line, const struct CMUnitTest *test)
{
	size_t at = n_tests++;
	if (n_tests > TESTS_MAX) {
		abort();
	}
	for (; at > 0 && lines[at - 1] > line; at--) {
		tests[at] = tests[at - 1];
		lines[at] = lines[at - 1];
	}
	tests[at] = *test;
	lines[at] = line;
}

int tests_run(void)
{
	return _cmocka_run_group_tests("tests", tests, n_tests, tests_setup, tests_teardown);
}
