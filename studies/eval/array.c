/* Reads a matrix of doubles in NumPy's format .npy, version 1, with a row for each participant. Such a file has six bytes
 * of magic, two of its version, the length of a header in two bytes, the header as a Python dict, and the numbers. */
#include "studies/eval.h"

#include "evaluation.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define HEADER_MAX 1024
#define HEADER_BEGIN "{'descr': '<f8', 'fortran_order': False, 'shape': ("

bool eval_is_array(const char *path)
{
	const char *ending = strrchr(path, '.');
	return ending != NULL && strcmp(ending, ".npy") == 0;
}

/* False: the file is no such matrix, or it is cut short. */
static bool read_shape(FILE *file, struct participants *out)
{
	unsigned char begin[10];
	char header[HEADER_MAX] = "", *end;
	struct stat status;
	if (fread(begin, sizeof(begin), 1, file) != 1 || memcmp(begin, "\x93NUMPY\1", 7) != 0) {
		return false;
	}
	size_t n_header = begin[8] + (size_t)256 * begin[9];
	if (n_header >= HEADER_MAX || fread(header, n_header, 1, file) != 1 ||
		strncmp(header, HEADER_BEGIN, strlen(HEADER_BEGIN)) != 0 || fstat(fileno(file), &status) != 0) {
		return false;
	}
	uint64_t n = strtoull(header + strlen(HEADER_BEGIN), &end, 10), dims = 1;
	if (strncmp(end, ", ", 2) == 0) {
		dims = strtoull(end + 2, &end, 10);
	} else {
		end += *end == ',';
	}
	*out = (struct participants){.n = (uint32_t)n, .dims = (uint32_t)dims};
	return *end == ')' && n > 0 && n <= SIM_NODES_MAX && dims > 0 && dims <= UINT32_MAX &&
		(uint64_t)status.st_size == sizeof(begin) + n_header + n * dims * sizeof(double);
}

static bool read_array(const struct evaluation *it, FILE *file, struct participants *out)
{
	if (!read_shape(file, out)) {
		return table_input_refuse(it->input,
			"the array must be complete, of float64 in C order, and have one or two dimensions and 1 to %u rows",
			SIM_NODES_MAX);
	}
	size_t n = (size_t)out->n * out->dims;
	double *values = arena_array(it->arena, double, n);
	uint32_t *lines = arena_array(it->arena, uint32_t, out->n);
	bool finite = fread(values, sizeof(*values), n, file) == n;
	for (size_t i = 0; i < n; i++) {
		finite &= fabs(values[i]) < INFINITY;
	}
	for (uint32_t i = 0; i < out->n; i++) {
		lines[i] = i + 1;
	}
	out->values = values;
	out->lines = lines;
	return finite || table_input_refuse(it->input, "the array must have finite numbers only");
}

bool eval_read(const struct evaluation *it, const struct participants_request *wanted, struct participants *out)
{
	if (!eval_is_array(it->input->path)) {
		return participants_read(it->input, wanted, out, it->arena);
	}
	if (wanted->n_columns > 0) {
		return table_input_refuse(it->input, "an array has no names of columns: leave out --column");
	}
	FILE *file = fopen(it->input->path, "rb");
	if (file == NULL) {
		it->input->unreadable = true;
		return table_input_refuse(it->input, "%s", strerror(errno));
	}
	bool good = read_array(it, file, out);
	fclose(file);
	return good;
}
