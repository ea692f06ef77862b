/* A lie about a value within a script's message or block. An attack states it, and the script's protocol carries it out. */
#ifndef SIM_SCRIPT_LIE_H
#define SIM_SCRIPT_LIE_H

#include "sim/types.h"

#define SCRIPT_LIE_CHANGES "none|previous|next|earlier|zero|fill"
enum script_change : int { CHANGE_NONE, CHANGE_PREVIOUS, CHANGE_NEXT, CHANGE_EARLIER, CHANGE_ZERO, CHANGE_FILL };

#define SCRIPT_LIE_BLOCK "graph.fields"      /* in place of a message's name */
#define SCRIPT_LIE_EARLY "graph.may_advance" /* in place of a field's name */

struct script_lie {
	const char *message;
	const char *field; /* "block.parent"; NULL: the liar makes its block early */
	enum script_change change;
	sim_time wait_ns;  /* before an early block */
	bool ignores_leader;
	const char *statement; /* the name of the certificate that fills an empty field; NULL: any */
};

/* The liar's two latest different values of the field. Zeroed at first. */
struct script_lie_memory {
	char last[16], before[16];
};

#endif
