/* Registries are empty until a test adds the plugins that it needs:
 *
 *     ADD_PLUGINS(attack_registry, builtin_attacks);
 *
 * adds a list before the tests of this file run. Programs that are linked with `all_plugins` (meson.build) have all
 * built-in ones. */
#ifndef TESTING_ADD_PLUGINS_H
#define TESTING_ADD_PLUGINS_H

#include "test.h"

#include "sim/registry.h"

#define ADD_PLUGINS(registry_, list_) \
	static void fill_##registry_(void) \
	{ \
		registry_fill(&registry_, list_); \
	} \
	__attribute__((constructor)) static void add_##registry_(void) \
	{ \
		test_add_preparation(__BASE_FILE__, fill_##registry_); \
	} \
	static_assert(1, "takes the semicolon")

#endif
