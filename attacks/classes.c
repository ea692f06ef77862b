#include "classes.h"

#include <stdio.h>
#include <string.h>

bool class_named(const struct items_app *workload, const char *name, uint32_t *class, char error[256])
{
	const uint32_t n = classes_count(workload);
	if (n == 0) {
		snprintf(error, 256, "the target `%.60s` names a class, but the values of this workload are numbers", name);
		return false;
	}
	const char *const *names = workload->statuses != NULL ? workload->statuses : workload->data->class_names;
	assert(names != NULL);
	for (*class = 0; *class < n; ++*class) {
		if (strcmp(names[*class], name) == 0) {
			return true;
		}
	}
	snprintf(
		error, 256, "there is no class `%.60s`: write one such as `%.60s` or `%.60s`", name, names[0], names[n - 1]);
	return false;
}
