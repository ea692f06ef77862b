/* Words that one part of synod writes into a text, and another part looks for. Both use the names below, so a rewording changes
 * both. Prefer a field or a code: add words here only if the text is all that passes between the parts, as in a stored column. */
#ifndef BASE_MARKER_WORDS_H
#define BASE_MARKER_WORDS_H

/* --- Words in labels and captions --- */

#define MARKER_SHARE "(share)"
#define MARKER_AFFECTED " affected node"
#define MARKER_ATTACK_FROM "attack from"

#endif
