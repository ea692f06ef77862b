/* Finds a scenario in which the subjects of a case can act.
 *
 * A frame is an application with its data, a protocol, and some extras such as a mempool. The search tries frames until
 * `check` accepts one and has no note that a subject is without effect, and its run lists no subject in `idle_parts`. It
 * therefore knows almost nothing about single plugins. */
#ifndef TESTS_PAIRS_FRAMES_H
#define TESTS_PAIRS_FRAMES_H

#include "parts.h"

#define FRAME_VALIDATORS 7

struct subjects {
	const struct part *parts[2]; /* NULL: there are fewer */
	size_t slot_i;               /* of the first part; ANY_SLOT: the search chooses */
	const struct param *param;   /* a key of the first part, or of the scenario if there is no part; NULL: none */
	const char *value;           /* of this key */
	uint64_t variety;            /* chooses among frames and slots that fit equally well */
	size_t application;          /* 1 + the only one to try, of frames_n_applications; 0: any */
	const char *protocol;        /* the only one to try; NULL: any */
	double seconds;              /* of processor time for each run; 0: ISOLATED_SECONDS */
};
#define ANY_SLOT SIZE_MAX

enum fit {
	FIT_APART,   /* the parts need different owners, as parcels and the shards of `fltrain` do */
	FIT_REFUSED, /* in all frames */
	FIT_IDLE,    /* accepted, but only with a note that a subject has no effect */
	FIT_DORMANT, /* accepted without such a note, but a subject took no effect in the run */
	FIT_ACTS,
	FIT_FAILS, /* accepted, but the run has no result */
};

struct framed {
	enum fit fit;
	struct draft draft;
	char key[DRAFT_PATH]; /* the whole path of the subjects' key */
	bool was_run;         /* false also if it needs a user's program */
	char why[256];        /* the dormant subject, or why the run has failed */
};

/* Call it before the first search, and before the processes of cases start. */
void frames_init(void);

size_t frames_n_applications(void);

/* Writes each scenario to `text` before it is checked, so that the caller has it if the check or the run crashes. */
void frames_search(const struct subjects *subjects, struct framed *best, char text[DRAFT_TEXT]);

#endif
