/* The Python package asks for marked output. It gets codes with which it can recognise a message, so that it need not search
 * the wording. */
#ifndef BASE_FOR_PYTHON_H
#define BASE_FOR_PYTHON_H

#include "base/note_list.h"
#include "base/text_table.h"

#include <stdlib.h>

#define CODE_MARK "\u2064" /* differs from the mark of a cell, so that a code is found without the words around it */

static inline bool is_for_python(void)
{
	return getenv(TEXT_MARKS_VARIABLE) != NULL;
}

/* The text that precedes a message: its code between marks, or "" if the reader is not Python or the code is NULL. */
#define PYTHON_CODE(code) (python_code(code).text)
static inline struct note_phrase python_code(const char *code)
{
	if (code == NULL || !is_for_python()) {
		return (struct note_phrase){""};
	}
	return note_phrase(CODE_MARK "%.900s" CODE_MARK, code);
}

#endif
