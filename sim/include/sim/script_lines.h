/* Lists the lines of a script that have code, and reports which of them run. */
#ifndef SIM_SCRIPT_LINES_H
#define SIM_SCRIPT_LINES_H

#include "sim/script.h"

/* Visits the lines with code in the script and in the libraries beside it, in ascending order for each file. */
void script_visit_lines(
	const struct script_file *file, void (*visit)(void *context, const char *name, int line), void *context);

struct script_line_watch {
	const char *name; /* of the script */
	/* This line runs, in a function of the lines `first` to `last`. Returns whether other lines of this function are still
	 * wanted. If none are, the function runs at full speed, and only some of its lines are reported. */
	bool (*runs)(void *context, const char *name, int line, int first, int last);
	void *context;
	/* Private, and zeroed at first. */
	uint8_t *answers;
	uint64_t serial;
	const uint32_t *stepped;
	bool is_asking, answer;
};

/* Watches the states that this thread opens for the script after this call. NULL ends the watch, and frees its memory. */
void script_watch_lines(struct script_line_watch *watch);

#endif
