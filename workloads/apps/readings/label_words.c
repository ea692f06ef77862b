/* Tells names of faults from other words among labels. Any word may name a fault, so only likely mistakes are recognised. */
#include "source_reader.h"

#include "base/unicode.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WORDS_NEGATION "no|not|non|never|without"
/* The absence of one of these is a fault, as in `no signal` and `not ok`. */
#define WORDS_OF_WORKING \
	WORDS_SOUND "|signal|data|value|reading|response|responding|working|power|connection|connected|calibrated|linear"
/* These say whether somebody has looked at a report, but not what was found. */
#define WORDS_OF_REVIEW \
	"checked|verified|unverified|reviewed|unreviewed|inspected|tested|untested|pending|todo|undecided"
#define WORDS_WITHOUT_FAULT "faultless|faultfree|errorfree|nonfaulty|notfaulty|noerror|noanomaly"
#define WORDS_NOT_OK "nok|ko"

bool label_is_doubtful(const char *text)
{
	if (strchr("0123456789+-.#", *text) != NULL || strchr(text, '?') != NULL ||
		cell_is_one_of(text, WORDS_UNDECIDED "|" WORDS_OF_REVIEW "|" WORDS_INFINITE "|" WORDS_WITHOUT_FAULT)) {
		return true;
	}
	const struct heading words = heading_read(text);
	if (words.n_words == 0) {
		return false; /* a mark such as `*` */
	}
	char first[sizeof(words.letters)] = "";
	memcpy(first, words.letters, words.starts[1]);
	const char *last = words.letters + words.starts[words.n_words - 1];
	if (cell_is_one_of(first, WORDS_NEGATION)) {
		return !cell_is_one_of(last, WORDS_OF_WORKING);
	}
	return cell_is_one_of(first, WORDS_SOUND) || cell_is_one_of(last, WORDS_SOUND "|free");
}

/* One letter is added, missing or wrong, or two neighbours are swapped. */
static bool differs_in_one_letter(const char *text, const char *sound)
{
	if (strlen(sound) < 2 || cell_is_one_of(text, WORDS_NOT_OK)) {
		return false;
	}
	while (*text != '\0' && strncasecmp(text, sound, 1) == 0) {
		text++;
		sound++;
	}
	if (*text == '\0' || *sound == '\0') {
		return strlen(text) + strlen(sound) == 1;
	}
	const bool swaps = strncasecmp(text, sound + 1, 1) == 0 && strncasecmp(text + 1, sound, 1) == 0;
	return strcasecmp(text + 1, sound) == 0 || strcasecmp(text, sound + 1) == 0 ||
		strcasecmp(text + 1, sound + 1) == 0 || (swaps && strcasecmp(text + 2, sound + 2) == 0);
}

bool label_misspells(const char *text, const char *sound)
{
	char *folded_text = unicode_folded(text), *folded_sound = unicode_folded(sound);
	const bool misspells = differs_in_one_letter(folded_text, folded_sound);
	free(folded_text);
	free(folded_sound);
	return misspells;
}
