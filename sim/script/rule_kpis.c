/* The own KPIs of rules: the function `kpi` of their scripts, and the samples that get their values. A rule has no argument
 * that leads to its run, so each thread has one place for the samples. */
#include "sim/own_kpis.h"
#include "state.h"

#include <assert.h>
#include <math.h>

static thread_local struct {
	const struct own_kpis *kpis;
	struct kpi_samples *samples;
} collecting;

void own_kpis_collect(const struct own_kpis *kpis, struct kpi_samples *samples)
{
	collecting.kpis = kpis;
	collecting.samples = samples;
}

bool own_kpis_record(const char *column, double value)
{
	if (collecting.samples == NULL || isnan(value)) {
		return true;
	}
	own_kpis_add(collecting.kpis, collecting.samples, own_kpis_find(collecting.kpis, column), value);
	return isfinite(value);
}

struct host_with_kpis {
	struct script_host host;
	int (*prepare)(lua_State *lua); /* of the original host; NULL: there is none */
	struct own_kpis kpis;
	bool was_called; /* `kpi`, in the first reading */
};

static int record(lua_State *lua)
{
	const struct own_kpi *kpi = lua_touserdata(lua, lua_upvalueindex(1));
	if (lua_type(lua, 1) != LUA_TNUMBER && !lua_isboolean(lua, 1)) {
		return luaL_error(lua, "the KPI `%s` needs a number, and not a %s value", kpi->column, luaL_typename(lua, 1));
	}
	const double value = lua_isboolean(lua, 1) ? lua_toboolean(lua, 1) : lua_tonumber(lua, 1);
	if (!script_of(lua)->quiet && !own_kpis_record(kpi->column, value)) {
		return luaL_error(lua, "the KPI `%s` is infinite: limit it, or record nothing for this item", kpi->column);
	}
	return 0;
}

/* `kpi(name, help, summary)` returns the function that records a value. */
static int kpi(lua_State *lua)
{
	struct host_with_kpis *own = script_context(lua);
	struct own_kpis *kpis = &own->kpis;
	struct arena *first_reading = script_of(lua)->declared.arena;
	if (first_reading != NULL) {
		own->was_called = true;
		const char *help = luaL_optstring(lua, 2, "");
		for (int i = OWN_SUM; own_summaries[i] != NULL && lua_isnoneornil(lua, 3); i++) {
			luaL_argcheck(
				lua, strcmp(help, own_summaries[i]) != 0, 2, "this is the KPI's meaning; its summary follows");
		}
		own_kpis_declare_in_lua(lua, kpis, first_reading);
	}
	lua_pushlightuserdata(lua, &kpis->all[own_kpis_find_in_lua(lua, kpis)]);
	lua_pushcclosure(lua, record, 1);
	return 1;
}

static int prepare(lua_State *lua)
{
	const struct host_with_kpis *own = script_context(lua);
	lua_pushcfunction(lua, kpi);
	lua_setfield(lua, -2, "kpi");
	return own->prepare == NULL ? 0 : own->prepare(lua);
}

const struct script_host *script_host_with_kpis(const struct script_host *host, struct arena *arena)
{
	struct host_with_kpis *own = arena_new(arena, struct host_with_kpis);
	if (host != NULL) {
		assert(host->context == NULL);
		*own = (struct host_with_kpis){.host = *host, .prepare = host->prepare};
	}
	own->host.prepare = prepare;
	own->host.context = own;
	return &own->host;
}

bool script_has_called_kpi(const struct script_host *host)
{
	assert(host->prepare == prepare);
	return ((const struct host_with_kpis *)host->context)->was_called;
}

const struct own_kpis *own_kpis_of_script(const struct script_file *file)
{
	if (file->host == NULL || file->host->prepare != prepare) {
		return NULL;
	}
	return &((const struct host_with_kpis *)file->host->context)->kpis;
}
