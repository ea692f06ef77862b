#include "base/library.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

static FILE *lasting_stream; /* NULL: it is never replaced */

void library_keep_stdout(void)
{
	lasting_stream = stdout;
}

static void *open_library(const char *name, int flags)
{
	FILE *present = stdout;
	if (lasting_stream == NULL || lasting_stream == present) {
		return dlopen(name, flags);
	}
	stdout = lasting_stream;
	void *library = dlopen(name, flags);
	stdout = present;
	return library;
}

enum library_outcome library_load(const char *name, bool global, const struct library_symbol *wanted, const char **why)
{
	void *library = open_library(name, RTLD_NOW | RTLD_NODELETE | (global ? RTLD_GLOBAL : RTLD_LOCAL));
	if (library == NULL) {
		*why = dlerror();
		return LIBRARY_ABSENT;
	}
	for (; wanted->name != NULL; wanted++) {
		void *symbol = dlsym(library, wanted->name);
		if (symbol == NULL) {
			*why = wanted->name;
			return LIBRARY_INCOMPLETE;
		}
		memcpy(wanted->pointer, &symbol, sizeof(symbol)); /* ISO C has no cast from data to code */
	}
	return LIBRARY_LOADED;
}
