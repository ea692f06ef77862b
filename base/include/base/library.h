/* Libraries that are loaded when they are first needed. They stay loaded until the program ends. */
#ifndef BASE_LIBRARY_H
#define BASE_LIBRARY_H

#include <stdbool.h>

struct library_symbol {
	const char *name; /* NULL ends a list */
	void *pointer;    /* the address of the pointer that gets the symbol's address */
};

enum library_outcome {
	LIBRARY_LOADED,
	LIBRARY_ABSENT,     /* `why` is the loader's message, valid until this thread loads another library */
	LIBRARY_INCOMPLETE, /* `why` is the name of the missing symbol */
};

/* Loads a library and looks up its symbols. A name without a slash is searched in the system's folders. `global`:
 * libraries that are loaded later can use its symbols. */
enum library_outcome library_load(const char *name, bool global, const struct library_symbol *wanted, const char **why);

/* A library in C++ keeps the stream that is `stdout` while it is loaded, and flushes it at exit. After this call, libraries get
 * the present stream, also if a temporary one has taken its place. Call it before any thread starts. */
void library_keep_stdout(void);

#endif
