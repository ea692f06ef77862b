/* What other commands ask of `synod list`. */
#ifndef CLI_LIST_H
#define CLI_LIST_H

#include <stdbool.h>

/* Does `synod list NAME` print a list or an entry? */
bool list_has(const char *name);

#endif
