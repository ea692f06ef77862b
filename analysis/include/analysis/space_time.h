/* Space-time diagrams (Lamport 1978): each node is a line, each message an arrow, and time runs to the right.
 *
 * The caller converts its trace to these types. As with other figures, a gnuplot script and a data file lie beside the
 * figure (analysis/figures.h). */
#ifndef ANALYSIS_SPACE_TIME_H
#define ANALYSIS_SPACE_TIME_H

#include "analysis/figures.h"
#include "base/fault_event.h"

/* Times are in seconds. Lifelines are numbered from the top. */
struct space_time_arrow {
	double from_s, until_s; /* sent, and handled or lost */
	size_t from, to;        /* lifelines */
	size_t phase;
	bool lost; /* drawn with a cross at its end */
	bool lie;  /* drawn with a red head */
};

enum space_time_mark_kind {
	SPACE_TIME_COMMIT,
	SPACE_TIME_TIMEOUT,
	SPACE_TIME_ACCEPTED,
	SPACE_TIME_CRASH,
	SPACE_TIME_RESTART,
	SPACE_TIME_CONFLICT, /* a ring around a commit that breaks agreement */
	SPACE_TIME_MARKS,
};

struct space_time_mark {
	double at_s;
	size_t line;
	enum space_time_mark_kind kind;
};

/* A part of a lifeline in which the node was down, or led. */
struct space_time_span {
	double from_s, until_s;
	size_t line;
};

/* A fault of one node or of all (line SIZE_MAX) with its text in traces, such as "isolate begins". The time until its end
 * is shaded. Crashes have their own marks. Faults are in order of time, including those before the window. */
struct space_time_fault {
	double at_s;
	size_t line;
	char name[40]; /* as in struct fault_event */
	enum fault_phase phase;
};

/* A label at a lifeline. Labels that do not fit without touching others are left out, and the caption has their number. */
struct space_time_word {
	double at_s;
	size_t line;
	char text[40];
};

#define SPACE_TIME_PHASES_MAX 64

struct space_time {
	const char *title, *caption;
	bool wide; /* 17.5 cm, else 8.5 */
	double from_s, until_s;
	size_t n_lines;
	const char *const *lines; /* names, from the top */
	size_t n_phases;
	const char *const *phases; /* names; a phase without arrows is not in the legend */
	size_t n_client_phases;    /* the first ones: drawn in grey */
	size_t n_arrows, n_marks, n_downs, n_leads, n_words, n_faults;
	const struct space_time_arrow *arrows;
	const struct space_time_mark *marks;
	const struct space_time_span *downs, *leads;
	const struct space_time_word *words;
	const struct space_time_fault *faults;
	bool shortens_pauses; /* if most of the time passes without events; the data file then has positions, not times */
};

/* Draws NAME.svg (.png, .pdf) into the request's folder. Uses only its folder, formats and gnuplot_data. False: see
 * `error`. */
bool space_time_draw(const struct figures_request *request, const char *name, const struct space_time *figure,
	struct results_error *error);

#endif
