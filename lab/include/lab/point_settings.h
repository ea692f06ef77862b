/* Describes the points of a scenario for the readers of its results (results/settings.h). */
#ifndef LAB_POINT_SETTINGS_H
#define LAB_POINT_SETTINGS_H

#include "results/kpi.h"
#include "results/settings.h"

struct scenario_file;

enum settings_extent {
	SETTINGS_FOR_SUMMARY, /* only the keys of the whole study, and the traits of the protocols */
	SETTINGS_FOR_FILE,    /* also all resolved settings and facts */
};

/* The caller destroys the result. O(points). */
struct point_settings *settings_of_scenario(const struct scenario_file *file, enum settings_extent extent);
/* SETTINGS_FOR_FILE, which take long for a large sweep, so the file keeps and owns them. Not thread-safe. */
const struct point_settings *settings_for_file(const struct scenario_file *file);

/* How the summary shows a column of the table of runs. The texts belong to the arguments. */
struct kpi kpi_of_settings(const struct point_settings *settings, const struct column *column);

#endif
