/* Checks the needs of a scenario's parts (scenarios/parts.h), and words the unmet ones. */
#ifndef READER_NEEDS_H
#define READER_NEEDS_H

#include "values/params.h"
#include "scenarios/parts.h"

/* Refuses each part with an unmet need. `protocol` and `attacks` state whether these are valid. Invalid parts are not
 * checked, and count as offering everything. */
bool check_needs(
	struct reader *reader, const struct tree *root, const struct scenario *scenario, bool protocol, bool attacks);

struct need_sentence {
	char text[500];
};

/* "`yuma` needs vectors, but `dimweight` has single values". */
struct need_sentence need_sentence(const struct scenario *scenario, const struct unmet_need *unmet);

#endif
