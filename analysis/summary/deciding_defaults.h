/* Finds the defaults that decide a KPI of a sweep. The runs' column `acted_keys` names suspects, and a suspect is confirmed
 * by repeating one run with another value. The result depends only on the scenario and the runs, and not on the machine. */
#ifndef SUMMARY_DECIDING_DEFAULTS_H
#define SUMMARY_DECIDING_DEFAULTS_H

#include "results/acted_keys.h"
#include "scenarios/default_keys.h"
#include "summary/summary.h"

/* A default at a point. */
struct suspect {
	struct acted_key acted; /* with the share in all runs of the point together */
	struct default_key values;
	size_t point;
	size_t run;         /* in which it acted most */
	double scale;       /* the mean of what it did in the runs, divided by what it did in that one */
	size_t other_run;   /* in which it acted most apart from `run`; the same if there is none */
	double other_scale; /* as `scale` */
	size_t least_run;   /* in which it acted least, but enough for a suspect */
	bool acts_always;   /* that much in each of the point's runs */
	size_t rank;        /* among the suspects with the same key */
};

struct deciding_default {
	struct suspect suspect;
	const struct rerun *rerun;    /* NULL: no run could be repeated, but the suspect's share is large */
	struct summary_columns moved; /* the KPIs that it decides, the one that moves most first */
	double move;                  /* the largest relative one, apart from those of outcomes by a timer */
	bool moves_verdict;           /* the rerun completes, and its run did not */
};

struct rerun {
	struct rerun *next;
	const char *key;
	size_t run;
	enum default_side side;
	bool has_result; /* false: the value does not fit the scenario, or the run failed or took too long */
	bool is_damaged; /* it has done less of its work than its run, so its values may flatter it */
	bool is_cut;     /* it has reached its limit of events, so only its latencies count */
	bool is_paid;    /* from the budget of the present search */
	double cost;
	enum verdict verdict;
	double kpis[KPIS_MAX];
};

#define DECIDING_DEFAULTS_MAX 8

struct deciding_defaults {
	struct deciding_default list[DECIDING_DEFAULTS_MAX];
	size_t n;
	/* Further timers that have a large share, or whose other values have moved a speed or a cost a little. Timers act together, so one
	 * of these may decide as soon as the listed defaults are changed. The summary owns the keys. */
	const char *related[DECIDING_DEFAULTS_MAX];
	size_t n_related;
};

/* Examines the KPIs of the summary's long table, or the chosen ones. The summary keeps the reruns for further calls. */
void deciding_defaults_find(const struct summary *summary, struct deciding_defaults *found);
/* The moved KPIs that the summary's table shows. Without a table, all count. */
struct summary_columns deciding_default_shown(const struct summary *summary, const struct deciding_default *found);

#endif
