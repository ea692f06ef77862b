/* The KPIs that users declare in a protocol, a scorer or an aggregator: their names, their summaries, and the function `kpi`
 * of scripts. A declaration is plain data, so it can be copied, and can be a part of a plugin's settings. */
#ifndef SIM_OWN_KPIS_H
#define SIM_OWN_KPIS_H

#include "sim/kpi_samples.h"
#include "sim/script.h"

#include <string.h>

#define OWN_PREFIX "own_" /* keeps their columns apart from synod's */
#define OWN_NAME_BYTES 23

enum own_summary { OWN_MEAN, OWN_SUM, OWN_MAX, OWN_LAST };
extern const char *const own_summaries[]; /* their names; ends with NULL */

struct own_kpi {
	char column[sizeof(OWN_PREFIX) + OWN_NAME_BYTES];
	enum own_summary summary;
	const char *help; /* NULL: none */
};

struct own_kpis {
	unsigned n;
	struct own_kpi all[OWN_KPIS_MAX];
};

static inline bool is_own_column(const char *name)
{
	return strncmp(name, OWN_PREFIX, strlen(OWN_PREFIX)) == 0;
}

/* Adds a KPI, and keeps the pointer to `help`. False, with a sentence: the declaration is invalid. */
bool own_kpis_declare(struct own_kpis *kpis, const char *name, const char *summary, const char *help, char why[256]);
/* The place of the KPI with this column; kpis->n: there is none. */
unsigned own_kpis_find(const struct own_kpis *kpis, const char *column);

void own_kpis_add(const struct own_kpis *kpis, struct kpi_samples *samples, unsigned i, double value);
/* The summary of the samples. Without any, it is 0 for a sum, and otherwise NaN. */
double own_kpis_value(const struct own_kpis *kpis, const struct kpi_samples *samples, unsigned i);

/* Both functions read the arguments of a function in Lua, and raise an error if these are invalid. The first one declares
 * `kpi(name, help, summary)`. The second one finds this KPI when the script runs again. */
void own_kpis_declare_in_lua(struct lua_State *lua, struct own_kpis *kpis, struct arena *arena);
unsigned own_kpis_find_in_lua(struct lua_State *lua, const struct own_kpis *kpis);

/* --- Rules --- */

/* The KPIs that the script of a rule declares; NULL: none. */
const struct own_kpis *own_kpis_of_script(const struct script_file *file);
/* This thread's next calls of rules add their values to the samples. With NULL for these, the values are dropped. */
void own_kpis_collect(const struct own_kpis *kpis, struct kpi_samples *samples);
/* Records a rule's value, unless it is NaN. False: it is infinite, and would count. */
bool own_kpis_record(const char *column, double value);

#endif
