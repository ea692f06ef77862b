#include "sim/own_kpis.h"

#include "sim/real.h"

#include <assert.h>
#include <lauxlib.h>
#include <stdio.h>

const char *const own_summaries[] = {"mean", "sum", "max", "last", NULL};

/* -1: there is none. */
static int summary_called(const char *name)
{
	for (int i = 0; own_summaries[i] != NULL; i++) {
		if (strcmp(own_summaries[i], name) == 0) {
			return i;
		}
	}
	return -1;
}

unsigned own_kpis_find(const struct own_kpis *kpis, const char *column)
{
	unsigned i = 0;
	while (i < kpis->n && strcmp(kpis->all[i].column, column) != 0) {
		i++;
	}
	return i;
}

bool own_kpis_declare(struct own_kpis *kpis, const char *name, const char *summary, const char *help, char why[256])
{
	const size_t n = strlen(name);
	struct own_kpi kpi = {.help = help};
	snprintf(kpi.column, sizeof(kpi.column), OWN_PREFIX "%s", name);
	if (n == 0 || n > OWN_NAME_BYTES || strspn(name, "_abcdefghijklmnopqrstuvwxyz0123456789") != n) {
		snprintf(why, 256, "the name of a KPI must have 1 to %d lower-case letters, digits and `_`", OWN_NAME_BYTES);
	} else if (summary_called(summary) < 0) {
		snprintf(why, 256, "the summary of the KPI `%s` must be `mean`, `sum`, `max` or `last`", name);
	} else if (own_kpis_find(kpis, kpi.column) < kpis->n) {
		snprintf(why, 256, "the KPI `%s` exists already: give each KPI its own name", name);
	} else if (kpis->n == OWN_KPIS_MAX) {
		snprintf(why, 256, "there can be at most %d KPIs, but `%s` is a further one", OWN_KPIS_MAX, name);
	} else {
		kpi.summary = (enum own_summary)summary_called(summary);
		kpis->all[kpis->n++] = kpi;
		return true;
	}
	return false;
}

void own_kpis_add(const struct own_kpis *kpis, struct kpi_samples *samples, unsigned i, double value)
{
	assert(i < kpis->n);
	const enum own_summary summary = kpis->all[i].summary;
	if (summary == OWN_MEAN || summary == OWN_SUM) {
		samples->values[i] += value;
	} else if (summary == OWN_LAST || samples->n[i] == 0 || value > samples->values[i]) {
		samples->values[i] = value;
	}
	samples->n[i]++;
}

double own_kpis_value(const struct own_kpis *kpis, const struct kpi_samples *samples, unsigned i)
{
	assert(i < kpis->n);
	const enum own_summary summary = kpis->all[i].summary;
	if (samples->n[i] == 0) {
		return summary == OWN_SUM ? 0 : real_nan();
	}
	return summary == OWN_MEAN ? samples->values[i] / (double)samples->n[i] : samples->values[i];
}

void own_kpis_declare_in_lua(lua_State *lua, struct own_kpis *kpis, struct arena *arena)
{
	const char *name = luaL_checkstring(lua, 1), *help = luaL_optstring(lua, 2, NULL);
	const char *summary = luaL_optstring(lua, 3, own_summaries[OWN_MEAN]);
	char why[256];
	if (!own_kpis_declare(kpis, name, summary, help == NULL ? NULL : arena_strdup(arena, help), why)) {
		luaL_error(lua, "%s", why);
	}
}

unsigned own_kpis_find_in_lua(lua_State *lua, const struct own_kpis *kpis)
{
	const char *name = luaL_checkstring(lua, 1);
	for (unsigned i = 0; i < kpis->n; i++) {
		if (strcmp(kpis->all[i].column + strlen(OWN_PREFIX), name) == 0) {
			return i;
		}
	}
	return (unsigned)luaL_error(lua, "a KPI must be declared where the file begins, whatever the parameters are");
}
