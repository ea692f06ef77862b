/* The words of a study whose bad reports are recorded faults. Its KPIs and columns have their usual names, but the labels,
 * headings and help texts speak of faulty readings and sources, since nobody attacks. */
#ifndef LAB_FAULT_WORDS_H
#define LAB_FAULT_WORDS_H

#include "lab/kpi_list.h"

/* Does the table of some point label its faults? */
bool any_point_has_labels(const struct scenario_file *file);
/* The same, and no point has an attack. */
bool speaks_of_faults(const struct scenario_file *file);
/* Replaces the KPIs that speak of attacks by copies, which the list owns. */
void fault_words_for_kpis(struct kpi_list *list);
/* The heading of the KPI in such a study; NULL: it has its usual one. */
const char *fault_words_heading(const char *name);
/* Rewords a column of the table `series`. */
void fault_words_for_column(struct column *column);

#endif
