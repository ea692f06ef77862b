/* The column `acted_keys` of a run: words such as `workload.deadline:waited=98`, each with a key, what it did, and the
 * percentage that this concerned, or 0 if that is not measured. analysis/advice/default_notes.c defines the percentages. */
#ifndef RESULTS_ACTED_KEYS_H
#define RESULTS_ACTED_KEYS_H

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ACTED_KEYS_BYTES 1024

/* The name of a KPI is a deed as well, if the key concerns this KPI alone. */
#define DEED_WAITED "waited"       /* of the items' latency */
#define DEED_SENT "sent"           /* of the messages or transactions */
#define DEED_DISCARDED "discarded" /* of the honest work, which can change the outcome but hardly the speed */
#define DEED_LIMITED "limited"     /* of the occasions on which a count could bind */
#define DEED_BUSY "busy"           /* of the CPU time of the busiest validator */
#define DEED_CHOSEN "chosen" /* of the participants or reports whose fate follows from a choice that is no number */

/* Only `seed` has this deed, in a run that has drawn no random number that mattered. */
#define DEED_UNUSED "unused"

struct acted_key {
	char key[96], deed[32];
	double share;
};

static inline bool acted_keys_match(const struct acted_key *a, const struct acted_key *b)
{
	return strcmp(a->key, b->key) == 0 && strcmp(a->deed, b->deed) == 0;
}

/* Appends a word, if all of it fits. */
static inline void acted_key_append(char *list, size_t size, const struct acted_key *acted)
{
	const size_t at = strlen(list);
	const int n = snprintf(
		list + at, size - at, "%s%s:%s=%d", at > 0 ? " " : "", acted->key, acted->deed, (int)(100 * acted->share + .5));
	list[at + ((size_t)n < size - at ? (size_t)n : 0)] = '\0';
}

/* Reads the next word, and advances `*list`. False: there are no more. */
static inline bool acted_key_next(const char **list, struct acted_key *acted)
{
	const char *word = *list + strspn(*list, " "), *deed = strchr(word, ':');
	const char *share = deed == NULL ? NULL : strchr(deed, '=');
	if (share == NULL || (size_t)(deed - word) >= sizeof(acted->key) || (size_t)(share - deed) > sizeof(acted->deed)) {
		return false;
	}
	char *end;
	*acted = (struct acted_key){.share = (double)strtol(share + 1, &end, 10) / 100};
	memcpy(acted->key, word, (size_t)(deed - word));
	memcpy(acted->deed, deed + 1, (size_t)(share - deed) - 1);
	*list = end;
	return true;
}

/* The share that the list has for this key and deed; 0: it has none. */
static inline double acted_key_share(const char *list, const struct acted_key *wanted)
{
	for (struct acted_key acted; acted_key_next(&list, &acted);) {
		if (acted_keys_match(&acted, wanted)) {
			return acted.share;
		}
	}
	return 0;
}

#endif
