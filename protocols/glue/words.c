/* The words for a library's views, timers and messages. This file is linked even without modules, since protocol_is_glue
 * recognises a glue by them. */
#include "synod/glue.h"

#include <stdio.h>

static bool tell(const struct message *message, char *out, size_t size)
{
	snprintf(out, size, "digest %04x", (unsigned)(message->digest >> 48));
	return message->digest != 0;
}

static const struct timer_kind timers[] = {{"tick", "protocol.tick"}, {NULL, NULL}};
const struct protocol_words glue_words = {.view = "view", .timers = timers, .tell = tell};
