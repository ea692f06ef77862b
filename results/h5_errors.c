#include "h5_errors.h"
#include "base/format_into.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

bool results_fail(struct results_error *error, const char *format, ...)
{
	FORMAT_INTO(error->text, sizeof(error->text), format);
	return false;
}

const char *results_cause(int number)
{
	switch (number) {
	case EFBIG:
		return "File too large: the limit on the size of files (`ulimit -f`), or of the file system, is reached";
	case EMFILE:
		return "Too many open files: the limit on open files (`ulimit -n`) is too low";
	default:
		return strerror(number);
	}
}

const char *part_name(char name[PART_NAME], const char *attribute, unsigned i)
{
	snprintf(name, PART_NAME, i == 0 ? "%s" : "%s.%u", attribute, i);
	return name;
}

void h5_quiet(void)
{
	H5Eset_auto2(H5E_DEFAULT, NULL, NULL);
}

struct cause {
	char text[256];
};

/* HDF5's file drivers report "errno = 28, error message = ..." among other text. Only the system's message
 * for that number is used. Without a number, the innermost description is used. */
static herr_t find_cause(unsigned n, const H5E_error2_t *entry, void *into)
{
	struct cause *cause = into;
	const char *description = entry->desc ? entry->desc : "";
	const char *number = strstr(description, "errno = ");
	if (number) {
		snprintf(cause->text, sizeof(cause->text), "%s", results_cause(atoi(number + strlen("errno = "))));
		return 1;
	}
	if (!cause->text[0]) {
		snprintf(cause->text, sizeof(cause->text), "HDF5 says: %s", description);
	}
	return 0;
}

bool h5_fail(struct results_error *error, const char *action, const char *path)
{
	struct cause cause = {""};
	H5Ewalk2(H5E_DEFAULT, H5E_WALK_UPWARD, find_cause, &cause);
	return results_fail(error, "cannot %s %s: %s", action, path, cause.text[0] ? cause.text : "HDF5 gives no cause");
}

bool h5_is_packed(hid_t dataset)
{
	hid_t made = H5Dget_create_plist(dataset);
	bool packed = H5Pget_nfilters(made) > 0;
	H5Pclose(made);
	return packed;
}
