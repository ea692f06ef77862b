/* Workers' machines and what jobs need: processors, memory and graphics memory. The three numbers are packed into one, so
 * that the contract stores and compares them like other capabilities. */
#include "jobs.h"
#include "base/param_refuse.h"

#include <math.h>

#define BITS 21
#define FIELD ((INT64_C(1) << BITS) - 1)

bool machines_are_given(const struct jobs *settings)
{
	return settings->needs[0].n + settings->needs[1].n + settings->needs[2].n > 0;
}

static size_t n_kinds(const struct number_list lists[MACHINE_PARTS])
{
	size_t n = 1;
	for (size_t k = 0; k < MACHINE_PARTS; k++) {
		n = lists[k].n > n ? lists[k].n : n;
	}
	return n;
}

/* Kind number i. A part that is not given is 0. Fractions count against the worker. */
static int64_t pack(const struct number_list lists[MACHINE_PARTS], size_t i, bool needed)
{
	int64_t packed = 0;
	for (size_t k = 0; k < MACHINE_PARTS; k++) {
		double number = lists[k].n == 0 ? 0 : lists[k].numbers[i];
		packed |= (int64_t)(needed ? ceil(number) : floor(number)) << (BITS * k);
	}
	return packed;
}

int64_t machines_draw(const struct number_list lists[MACHINE_PARTS], struct random_stream *stream)
{
	return pack(lists, random_below(stream, n_kinds(lists)), false);
}

int64_t machines_draw_needs(const struct number_list lists[MACHINE_PARTS], struct random_stream *stream)
{
	return pack(lists, random_below(stream, n_kinds(lists)), true);
}

bool machines_suit(int64_t machine, int64_t needs)
{
	for (size_t k = 0; k < MACHINE_PARTS; k++) {
		if ((machine >> (BITS * k) & FIELD) < (needs >> (BITS * k) & FIELD)) {
			return false;
		}
	}
	return true;
}

static bool is_even(
	const struct number_list lists[MACHINE_PARTS], const char *section, const char **param, char error[256])
{
	static const char *const paths[2][MACHINE_PARTS] = {{"machines.processors", "machines.memory", "machines.graphics"},
		{"needs.processors", "needs.memory", "needs.graphics"}};
	for (size_t k = 0; k < MACHINE_PARTS; k++) {
		if (lists[k].n != 0 && lists[k].n != n_kinds(lists)) {
			return param_refuse(paths[section[0] == 'n'][k], param, error,
				"has %zu numbers, but another list in `%s` has %zu: the lists must be equally long, with one number for each kind of machine or job",
				lists[k].n, section, n_kinds(lists));
		}
	}
	return true;
}

bool machines_finish(const struct jobs *settings, const char **param, char error[256])
{
	if (!is_even(settings->machines, "machines", param, error) || !is_even(settings->needs, "needs", param, error)) {
		return false;
	}
	for (size_t i = 0; machines_are_given(settings) && i < n_kinds(settings->needs); i++) {
		int64_t needs = pack(settings->needs, i, true);
		size_t k = 0, n = n_kinds(settings->machines);
		while (k < n && !machines_suit(pack(settings->machines, k, false), needs)) {
			k++;
		}
		if (k == n) {
			return param_refuse("needs", param, error,
				"asks too much: jobs of kind %zu need %lld CPUs, %lld GiB of memory and %lld GiB of graphics memory, "
				"which no kind of `machines` has",
				i + 1, (long long)(needs & FIELD), (long long)(needs >> BITS & FIELD), (long long)(needs >> 2 * BITS));
		}
	}
	return true;
}
