/* For the function `finish` of a plugin, which checks its parameters. */
#ifndef BASE_PARAM_REFUSE_H
#define BASE_PARAM_REFUSE_H

#include "base/format_into.h"

#include <stdbool.h>

/* Reports an error about the parameter `name`. Returns false. */
__attribute__((format(printf, 4, 5))) static inline bool param_refuse(
	const char *name, const char **param, char error[256], const char *format, ...)
{
	FORMAT_INTO(error, 256, format);
	*param = name;
	return false;
}

#endif
