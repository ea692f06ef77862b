/* Changes of single bytes seldom give a valid text with a value of another type, or with an extreme one. A third of the
 * mutations therefore replace a whole value of YAML, JSON or CSV. */
#include <stdint.h>
#include <string.h>

size_t LLVMFuzzerMutate(uint8_t *bytes, size_t n_bytes, size_t capacity);
size_t LLVMFuzzerCustomMutator(uint8_t *bytes, size_t n_bytes, size_t capacity, unsigned seed);

size_t LLVMFuzzerCustomMutator(uint8_t *bytes, size_t n_bytes, size_t capacity, unsigned seed)
{
	static const char *const values[] = {"", "\"\"", "[]", "{}", "[[0]]", "[0, 1]", "{\"a\": []}", "null", "true",
		"none", "auto", "0", "1", "-1", "4294967296", "9223372036854775807", "-9223372036854775808", "1e308", "-1e308",
		"1e-320", "nan", "inf", "0 s", "1 ns", "9e9 s"};
	const size_t n_values = sizeof(values) / sizeof(*values);
	const char *value = values[seed / 3 % n_values];
	const size_t n = strlen(value);
	size_t from = seed / 3 / n_values % (n_bytes + 1), to = from;
	while (to < n_bytes && strchr(",;\n]}", bytes[to]) == NULL) {
		to++;
	}
	for (from = to; from > 0 && strchr(",;\n[{:=", bytes[from - 1]) == NULL;) {
		from--;
	}
	if (from < to && bytes[from] == ' ') {
		from++;
	}
	if (seed % 3 != 0 || from == 0 || n_bytes + n > capacity) {
		return LLVMFuzzerMutate(bytes, n_bytes, capacity);
	}
	memmove(bytes + from + n, bytes + to, n_bytes - to);
	for (size_t i = 0; i < n; i++) {
		bytes[from + i] = (uint8_t)value[i];
	}
	return n_bytes - (to - from) + n;
}
