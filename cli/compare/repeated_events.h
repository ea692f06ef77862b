/* Repeats one run of a result file, and sends its events and values through a pipe. Each repetition is a process of its own,
 * since each file has its own folder, programs and stored answers.
 *
 * Words for an event take far longer than its simulation. A repetition therefore either sends short marks for all events, or
 * describes a few of them. */
#ifndef CLI_REPEATED_EVENTS_H
#define CLI_REPEATED_EVENTS_H

#include "results/diff.h"

#include <sys/types.h>

#define MARK_EVENTS 256

/* Stands for up to MARK_EVENTS events, or for one step of a value. The numbers of a step follow it in the pipe, as doubles. */
struct event_mark {
	uint64_t hash; /* of all but the numbers; data has no time, so that it also matches in runs that have parted */
	uint64_t first_event;
	uint32_t n_numbers;
	uint16_t is_data, is_unused; /* as in struct value_step */
};

struct event_words {
	uint64_t hash;
	double time_s, item; /* NaN: the run has ended before this event, or it concerns no item */
	char node[24], step[32];
	char details[1024];
	bool is_of_sender; /* `node` owns the report; otherwise it is the place of the event */
	bool is_data, follows_attacks, has_probing_attack, has_rewards, has_validation;
};

#define ALL_MARKS UINT64_MAX

struct repetition {
	const char *path;
	int64_t run;
	bool has_tolerance;      /* the marks omit digests, which change with the last digits of a value */
	bool skips_side_effects; /* of an attack's mere presence: see is_side_effect */
	bool has_inputs_beside;  /* the result's folder has an input as it was, and the current folder has not */
	FILE *pipe;
	bool lacks_versions; /* after its end: it has printed what its program needs */
	pid_t process;
};

/* The pipe gets ALL_MARKS, or the words for MARK_EVENTS + 1 events from this one on. */
void repetition_begin(struct repetition *repetition, uint64_t event_i);
/* Waits for the end. False: a run with ALL_MARKS could not be read, or has other numbers than its file. The process has then
 * printed the reason. */
bool repetition_end(struct repetition *repetition);

#endif
