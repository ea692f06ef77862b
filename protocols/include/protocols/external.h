/* What the laboratory and the search ask about the programs of `protocol: external`. */
#ifndef PROTOCOLS_EXTERNAL_H
#define PROTOCOLS_EXTERNAL_H

#include "protocols/protocol.h"

/* The error code in the answer to a request that its client gives up. No program has sent this answer. */
#define PROGRAM_GIVEN_UP INT64_MIN

/* Is the protocol `external`, and has none of its programs asked for a timer? `node` is any validator of the run. */
bool programs_lack_timers(const struct protocol *protocol, const struct node *node);

/* Ends the programs that wait for another run, so that the next run starts new processes. */
void programs_end_idle(void);

/* Why two runs of the validators' programs may differ, as a sentence. NULL: this process has started none. */
const char *programs_causes_of_difference(void);

/* Keys that a search sets if the scenario leaves them open. */
#define PROGRAM_KEY_FOLDER "protocol.folder"
#define PROGRAM_KEY_GIVE_UP "protocol.give_up"
#define PROGRAM_KEY_MESSAGES "protocol.messages"
#define PROGRAM_TYPES_MAX 48 /* entries of `messages` */

struct program_open_keys {
	bool folder, give_up, messages;
};

struct program_open_keys programs_open_keys(const void *settings);

#endif
