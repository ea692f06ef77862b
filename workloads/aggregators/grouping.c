/* Divisions of the validators into groups: see workloads/grouping.h. */
#include "workloads/grouping.h"

#include "base/memory.h"
#include "base/param_refuse.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

static bool check_members(const struct node_groups *lists, uint32_t n, const char **param, char error[256])
{
	for (size_t g = 0; g < lists->n; g++) {
		if (lists->groups[g].n == 0) {
			return param_refuse("members", param, error, "group %zu has no members: list its validators", g);
		}
	}
	uint32_t *n_groups_of = memory_zeroed(n, sizeof(*n_groups_of));
	for (const struct node_list *list = lists->groups; list < lists->groups + lists->n; list++) {
		for (size_t i = 0; i < list->n; i++) {
			if (list->nodes[i] < n) {
				n_groups_of[list->nodes[i]]++;
			}
		}
	}
	uint32_t odd = 0;
	while (odd < n && n_groups_of[odd] == 1) {
		odd++;
	}
	const uint32_t n_groups = odd < n ? n_groups_of[odd] : 1;
	free(n_groups_of);
	return n_groups == 1 ||
		param_refuse(
			"members", param, error, "each validator must be in exactly one group, but %u is in %u", odd, n_groups);
}

bool grouping_check(const struct grouping *grouping, uint32_t n, const char **param, char error[256])
{
	const int n_given = (grouping->count > 0) + (grouping->size > 0) + (grouping->members.n > 0);
	if (n_given != 1) {
		return param_refuse(NULL, param, error, "needs exactly one of `count`, `size` and `members`, got %d", n_given);
	}
	if (grouping->count > n || grouping->size > n) {
		return param_refuse(grouping->count > 0 ? "count" : "size", param, error,
			"must be at most the number of validators, %u, got %" PRId64, n, grouping->count + grouping->size);
	}
	return grouping->members.n == 0 || check_members(&grouping->members, n, param, error);
}

uint32_t grouping_count(const struct grouping *grouping, uint32_t n)
{
	assert(grouping_is_given(grouping));
	if (grouping->size > 0) {
		return n / (uint32_t)grouping->size;
	}
	return grouping->count > 0 ? (uint32_t)grouping->count : (uint32_t)grouping->members.n;
}

uint32_t grouping_size(const struct grouping *grouping, uint32_t n, uint32_t group)
{
	const uint32_t count = grouping_count(grouping, n);
	assert(group < count);
	if (grouping->members.n > 0) {
		return (uint32_t)grouping->members.groups[group].n;
	}
	return (n - group + count - 1) / count;
}

uint32_t grouping_smallest_size(const struct grouping *grouping, uint32_t n)
{
	uint32_t smallest = n;
	for (uint32_t g = 0; g < grouping_count(grouping, n); g++) {
		const uint32_t size = grouping_size(grouping, n, g);
		smallest = size < smallest ? size : smallest;
	}
	return smallest;
}

uint32_t grouping_member(const struct grouping *grouping, uint32_t n, uint32_t group, uint32_t place)
{
	assert(place < grouping_size(grouping, n, group));
	if (grouping->members.n > 0) {
		return grouping->members.groups[group].nodes[place];
	}
	return group + place * grouping_count(grouping, n);
}
