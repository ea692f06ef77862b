/* Whether the nodes of a scenario repeat messages. This is the only thing that they know of a fault before it begins, and
 * `network.repetitions: always` makes it the same in all runs. */
#ifndef LAB_REPETITIONS_H
#define LAB_REPETITIONS_H

struct scenario;

enum repeating {
	REPEATING_UNUSED, /* the protocol has no repetitions that depend on the scenario */
	REPEATING_OFF,    /* nothing in the scenario turns them on */
	REPEATING_SLOW,   /* node_may_miss holds, but Raft and PBFT leave out their quick repair (node_may_lose) */
	REPEATING_ON,
};

/* O(attacks and faults). */
enum repeating scenario_repeating(const struct scenario *scenario);

#endif
