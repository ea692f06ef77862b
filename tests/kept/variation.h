/* Random changes of a scenario: further settings from starts.txt, further plugins, and unusual values of keys. */
#ifndef TESTS_KEPT_VARIATION_H
#define TESTS_KEPT_VARIATION_H

#include "example.h"

/* Reads starts.txt. Call it before the other functions. */
void variation_init(void);
/* Replaces the draft with one of the starts. */
void variation_start(struct draft *draft, struct dice *dice);
/* Makes one change, which `check` may refuse. `scenario` is the checked draft. */
void variation_change(struct draft *draft, struct dice *dice, const struct scenario *scenario);

#endif
