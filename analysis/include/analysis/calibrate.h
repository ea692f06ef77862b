/* Estimates delays, processing costs and bandwidth of a real cluster from a log of its messages: `synod calibrate`. */
#ifndef ANALYSIS_CALIBRATE_H
#define ANALYSIS_CALIBRATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* One copy of a message, to one node. */
struct logged_message {
	uint32_t from, to, kind; /* indexes in the log's lists */
	uint64_t number;         /* copies of one message have the same sender, time, kind, size and number */
	double size_bytes;
	double sent_ns,
		received_ns; /* when it was sent, and when its handler began, from any origin; NaN: it never arrived */
};

struct message_log {
	const char *path;
	const struct logged_message *messages;
	size_t n;
	const char *const *nodes; /* validators, followed by clients, which have no processing costs */
	uint32_t n_nodes, n_validators;
	const char *const *kinds;
	uint32_t n_kinds;
};

struct arena;
struct table_input; /* tables/input.h */

/* Reads a log. The names of its clients begin with `clients`; NULL: they are c0 or client0 and so on. All memory comes from
 * the arena. False: see input->error. */
[[nodiscard]] bool message_log_read(
	struct table_input *input, const char *clients, struct message_log *log, struct arena *arena);

#define CALIBRATE_LEAST 100 /* received messages that an estimate needs */

/* Prints the sections `network` and `node` of a scenario. Comments contain the 95 % interval of each value, and differences
 * between the log and the model. If pairs of nodes have different delays, writes their matrix to the file `matrix`, or to a
 * comment if it is NULL. With `force`, the matrix replaces any existing file. Returns the program's exit status, and fills `error`
 * unless it is 0. docs/topics/calibrate.md describes the method. */
int calibrate_print(const struct message_log *log, const char *matrix, bool force, FILE *out, char error[512]);

#endif
