/* Groups the KPIs that are statistics of the same values, so that a note about one of them also reaches the others. */
#ifndef BASE_RELATED_KPIS_H
#define BASE_RELATED_KPIS_H

#include <stdbool.h>

/* Returns true if the words, which are separated by blanks, include the KPI or the mean of the same values. For example, a
 * note about `mae` concerns `rmse`. Records list only the mean, so this also holds for the notes in old result files. */
bool words_concern_kpi(const char *words, const char *kpi);

#endif
