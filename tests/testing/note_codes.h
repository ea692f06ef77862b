/* The codes of notes in tests. A test that a note is absent would pass for ever with a misspelt or retired code, so each
 * helper that looks for a code calls assert_declared first. */
#ifndef TESTING_NOTE_CODES_H
#define TESTING_NOTE_CODES_H

#include "test.h"

#include "base/note_list.h"

#include <string.h>

static inline void assert_declared(const char *code)
{
	if (strchr(code, ' ') != nullptr || note_declared(code) == nullptr) {
		fail_msg("no note is declared with the code `%s`", code);
	}
}

#endif
