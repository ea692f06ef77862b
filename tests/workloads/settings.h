/* Changes settings that plugin_make (plugins.h) has read, and compares numbers. */
#ifndef TESTS_SETTINGS_H
#define TESTS_SETTINGS_H

#include "workloads/rules.h"
#include "workloads/items.h"
#include "workloads/workload.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include "plugins.h"
#include "test.h"

static inline void scope_end(void *arena)
{
	arena_finish(arena);
}

/* A struct of a test that is an arena, or begins with one: its memory is freed at the end of the scope. */
#define SCOPED(type, name) struct type name __attribute__((cleanup(scope_end)))

/* The file's `struct fixture`, filled in by its fixture_make. */
#define FIXTURE(name, ...) \
	SCOPED(fixture, name); \
	fixture_make(&name __VA_OPT__(, ) __VA_ARGS__)

/* Both finite and no further apart than the tolerance, itself included. */
#define assert_near(actual_, expected_, tolerance_) near_check((actual_), (expected_), (tolerance_), __FILE__, __LINE__)

static inline void near_check(double actual, double expected, double tolerance, const char *file, int line)
{
	if (!(fabs(actual - expected) <= tolerance)) {
		print_error("%.17g is not within %g of %.17g\n", actual, tolerance, expected);
		_fail(file, line);
	}
}

/* Where the parameter of this name lies. */
static inline void *setting(struct plugin_value value, const char *name, enum param_kind kind)
{
	for (const struct param *param = value.plugin->params; param->name; param++) {
		if (strcmp(param->name, name) == 0) {
			assert(param->kind == kind);
			return (char *)value.settings + param->offset;
		}
	}
	assert(!"a parameter of this name");
	return NULL;
}

static inline void set_real(struct plugin_value value, const char *name, double real)
{
	*(double *)setting(value, name, PARAM_REAL) = real;
}

static inline void set_int(struct plugin_value value, const char *name, int64_t integer)
{
	*(int64_t *)setting(value, name, PARAM_INT) = integer;
}

static inline void set_choice(struct plugin_value value, const char *name, int choice)
{
	*(int *)setting(value, name, PARAM_CHOICE) = choice;
}

static inline const struct items_app *workload_of(struct plugin_value value)
{
	return (const void *)value.plugin;
}

#endif
