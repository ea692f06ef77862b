/* Laws that every run obeys: each says which change of a scenario leaves which results alone. */
#ifndef TESTS_LAWS_LAWS_H
#define TESTS_LAWS_LAWS_H

#include "outcome.h"

/* The state of one attempt at a case. The caller closes the outcomes. */
struct attempt {
	struct dice dice;
	struct example example;
	struct outcome before, after;
	char why[DIFFERENCE_BYTES];
	const char *discarded; /* a string literal: why the law is irrelevant for the example */
};

enum ruling {
	LAW_HOLDS,
	LAW_BROKEN,     /* `why` has the difference */
	LAW_IRRELEVANT, /* `check` refuses the example, or it lacks a condition of the law */
};

struct law {
	const char *name;
	enum ruling (*try)(struct attempt *attempt);
};

extern const struct law laws[]; /* ends with a NULL name */

/* stated_laws.c */
enum ruling law_of_defaults(struct attempt *attempt);
enum ruling law_of_vectors(struct attempt *attempt);
enum ruling law_of_scripts(struct attempt *attempt);
enum ruling law_of_item_order(struct attempt *attempt);
enum ruling law_of_money(struct attempt *attempt);
enum ruling law_of_no_false_note(struct attempt *attempt);
enum ruling law_of_causes(struct attempt *attempt);

/* viewpoint_laws.c */
enum ruling law_of_numbers(struct attempt *attempt);
enum ruling law_of_servers(struct attempt *attempt);
enum ruling law_of_isolation(struct attempt *attempt);

/* client_laws.c */
enum ruling law_of_successors(struct attempt *attempt);
enum ruling law_of_idle_liars(struct attempt *attempt);
enum ruling law_of_shares(struct attempt *attempt);

#endif
