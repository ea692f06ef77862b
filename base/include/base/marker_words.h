/* Words that one part of synod writes into a text, and another part looks for. Both use the names below, so a rewording changes
 * both. Prefer a field or a code: add words here only if the text is all that passes between the parts, as in a stored column. */
#ifndef BASE_MARKER_WORDS_H
#define BASE_MARKER_WORDS_H

/* --- Words in errors --- */

/* At the beginning of an error about a file. */
#define MARKER_UNREADABLE "can't be read"
#define MARKER_LINE "line "
#define MARKER_NO_COLUMN "has no column"

/* In the error of a script. */
#define MARKER_ENDLESS "does a loop never end?"
#define MARKER_TOO_LARGE "the script needs more than"
#define MARKER_MUST_RETURN "must return"

/* --- Words in labels and captions --- */

#define MARKER_SHARE "(share)"
#define MARKER_AFFECTED " affected node"
#define MARKER_ATTACK_FROM "attack from"

#endif
