/* The targets of `./dev fuzz`. The variable FUZZ_TARGET selects one, and fuzz.py makes the folder in which it runs.
 *
 * The linker replaces each function that has a WRAP, if meson.build lists it. */
#ifndef TESTS_FUZZ_FUZZ_H
#define TESTS_FUZZ_FUZZ_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define WRAP(type, name, ...) \
	type __real_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__)

/* A target may change its input, which a further NUL follows. It returns whether the parser has accepted the input. */
bool fuzz_scenarios(char *input, size_t n_bytes);
bool fuzz_tables(char *input, size_t n_bytes);
bool fuzz_conditions(char *input, size_t n_bytes);
bool fuzz_journals(char *input, size_t n_bytes);
bool fuzz_archives(char *input, size_t n_bytes);
bool fuzz_lines(char *input, size_t n_bytes);

/* Makes all checksums 0 from now on, and writes journals with such checksums as seeds. */
void fuzz_prepare_journals(void);

/* Calls the selected target. */
bool fuzz_one(const uint8_t *bytes, size_t n_bytes);

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t n_bytes);

#endif
