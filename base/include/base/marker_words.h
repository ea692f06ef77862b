/* Words that one part of synod writes into a text, and another part looks for. Both use the names below, so a rewording changes
 * both. Prefer a field or a code: add words here only if the text is all that passes between the parts, as in a stored column. */
#ifndef BASE_MARKER_WORDS_H
#define BASE_MARKER_WORDS_H

/* --- Words in result files. If you change one, results/older_files.c must translate the former word. --- */

/* The events of faults, in traces and in the table /faults. Most faults have the events "KIND begins" and "KIND ends". */
#define MARKER_BEGINS "begins"
#define MARKER_ENDS "ends"
#define MARKER_CRASH "crash"
#define MARKER_RESTART "restart"
#define MARKER_PAUSE "pause"
#define MARKER_RESUME "resume"
#define MARKER_UNSTABLE "not stable"
#define MARKER_STABLE "stable"
#define MARKER_DOWN "down"
#define MARKER_UP "up"
#define MARKER_FLAP "flap "  /* precedes MARKER_DOWN and MARKER_UP */
#define MARKER_RULE "rule "  /* precedes the index of a rule for messages */
#define MARKER_STEP "step: " /* precedes the action of the fault `step` */

/* In the reason of a verdict. */
#define MARKER_MACHINE_LIMIT \
	"the limit on this machine" /* the machine's memory has ended the run, and not its scenario */

/* In the detail of a violation, if the checks of one invariant store values with different meanings. */
#define MARKER_UNCOMMITTED "no honest validator had committed"
#define MARKER_ALL_EXECUTED "has executed all instances"
#define MARKER_OTHER_BATCH "another batch was committed"

/* --- Words in traces --- */

/* The actions of node_log that only fetch, repeat or acknowledge the blocks of a graph. */
#define MARKER_REQUEST "-> request "
#define MARKER_REPEAT_HEADER "-> repeat the header"
#define MARKER_RESEND_REPLY "-> resend reply"
#define MARKER_SEND_CERTIFICATE "-> send the certificate"

#define MARKER_ATTACKED "attacked" /* in the name of a step whose values an attack may have changed */

/* --- Words in errors --- */

/* At the beginning of an error about a file. */
#define MARKER_UNREADABLE "can't be read"
#define MARKER_LINE "line "
#define MARKER_NO_COLUMN "has no column"

/* In the error of a script. */
#define MARKER_ENDLESS "does a loop never end?"
#define MARKER_TOO_LARGE "the script needs more than"
#define MARKER_MUST_RETURN "must return"

#endif
