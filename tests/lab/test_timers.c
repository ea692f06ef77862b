/* Every built-in timer is declared, and each of its keys exists. */
#include "clients/clients.h"
#include "traced.h"

#include "mempool/mempool.h"
#include "items/agents.h"
#include "scenarios/number_keys.h"
#include "sim/exchange.h"
#include "workloads/treasury.h"

#include <stdio.h>

/* `path` is relative to the parameters, and may lead into any plugin that one of them accepts. */
static bool has_path(const struct param *params, const char *path)
{
	for (const struct param *param = params; param != NULL && param->name != NULL; param++) {
		const size_t n = strlen(param->name);
		if (strcmp(param->name, path) == 0) {
			return true;
		}
		const bool leads_in = param->registry != NULL && strncmp(param->name, path, n) == 0 && path[n] == '.';
		for (size_t i = 0; leads_in && param->registry->plugins[i] != NULL; i++) {
			if (has_path(param->registry->plugins[i]->params, path + n + 1)) {
				return true;
			}
		}
	}
	return false;
}

/* Keys that begin with `prefix` must be among `own`, and not only among those of some other plugin. */
static void check_keys(const struct timer_kind *timer, const char *prefix, const struct param *own)
{
	assert_true(timer->name[0] != '\0');
	for (const char *at = timer->key; at != NULL && *at != '\0'; at += strspn(at, " ")) {
		char key[100];
		at += snprintf(key, sizeof(key), "%.*s", (int)strcspn(at, " "), at);
		const bool is_own = own != NULL && strncmp(key, prefix, strlen(prefix)) == 0;
		if (!(is_own ? has_path(own, key + strlen(prefix)) : has_path(scenario_params, key))) {
			fail_msg("the timer `%s` names the key `%s`, which does not exist", timer->name, key);
		}
	}
}

static size_t check_app_timers(const struct app_timer *timers, const struct param *own)
{
	size_t n = 0;
	for (; timers != NULL && timers[n].kind.name != NULL; n++) {
		check_keys(&timers[n].kind, "workload.", own);
		assert_non_null(timers[n].expires);
	}
	return n;
}

TEST(keys_of_workloads)
{
	size_t n = check_app_timers(items_timers, NULL) + check_app_timers(app_treasury.timers, NULL);
	for (const struct plugin *const *plugin = workload_registry.plugins; *plugin != NULL; plugin++) {
		const struct app *app = (const void *)*plugin;
		n += check_app_timers(app->timers, app->plugin.params);
		assert_true(app->happens == NULL || app->happens == items_happens); /* its events would have no names */
	}
	assert_true(n > 30);
}

TEST(keys_of_clients_mempools_and_the_exchange)
{
	check_keys(&exchange_deadline, "", NULL);
	for (const struct timer_kind *timer = client_timers; timer->name != NULL; timer++) {
		check_keys(timer, "", NULL);
	}
	for (const struct timer_kind *timer = mempool_timers; timer->name != NULL; timer++) {
		check_keys(timer, "", NULL);
	}
}

static void begin(void *context, const struct trace_run *run)
{
}

static void check_expiry(void *context, const struct trace_event *event)
{
	if (event->what == TRACE_TIMER) {
		assert_string_not_equal(event->text, "timer");
		++*(size_t *)context;
	}
}

#define FAULTY \
	"validators: 6\nprotocol: %s\nworkload: {kind: requests, clients: 2}\nstop: {items: 12}\nnetwork: {loss: 0.1}\n" \
	"faults: [{kind: crash, nodes: [0], from: 50 ms, until: 5 s}]\n"

TEST(timers_of_protocols)
{
	size_t n_expired = 0;
	for (const struct plugin *const *plugin = protocol_registry.plugins; *plugin != NULL; plugin++) {
		struct study *study = ((const struct protocol *)*plugin)->external ? NULL : study_try(FAULTY, (*plugin)->name);
		if (study == NULL) {
			continue;
		}
		const struct protocol *protocol = (const void *)scenario_point(study->file, 0)->protocol.plugin;
		assert_true(protocol->words == NULL || protocol->words->timer_names == NULL);
		/* Some DAGs share the leader's timer with the others, but never wait for a leader. */
		const bool never_waits = protocol->patience == NULL;
		for (unsigned i = 0; protocol_timer(protocol, i) != NULL; i++) {
			const struct timer_kind *timer = protocol_timer(protocol, i);
			const bool is_unused = never_waits && strcmp(timer->name, "leader timeout") == 0;
			check_keys(timer, "protocol.", is_unused ? NULL : protocol->plugin.params);
		}
		run_with(study, &(struct trace_sink){&n_expired, begin, check_expiry}, 0, NULL);
		study_close(study);
	}
	assert_true(n_expired > 100);
}

static sim_time patience_ns(const struct study *study)
{
	const struct plugin_value *protocol = &scenario_point(study->file, 0)->protocol;
	return protocol_patience_of((const void *)protocol->plugin, protocol->settings).least_ns;
}

/* Notes name this key if an outage is about as long as the patience. */
TEST(the_key_of_the_leaders_timer_sets_the_patience)
{
	size_t n_tried = 0;
	for (const struct plugin *const *plugin = protocol_registry.plugins; *plugin != NULL; plugin++) {
		struct study *study = ((const struct protocol *)*plugin)->external ? NULL : study_try(FAULTY, (*plugin)->name);
		if (study == NULL) {
			continue;
		}
		const struct timer_kind *timer = scenario_leader_timer(scenario_point(study->file, 0));
		if (timer != NULL) {
			char key[100], protocol[300];
			assert_int_equal(sscanf(timer->key, "protocol.%99s", key), 1);
			const char *value = strcmp(key, "election_timeout") == 0 ? "[900 s, 901 s]" : "900 s";
			snprintf(protocol, sizeof(protocol), "{kind: %s, %s: %s}", (*plugin)->name, key, value);
			struct study *longer = study_open(FAULTY, protocol);
			assert_true(patience_ns(longer) > patience_ns(study));
			study_close(longer);
			n_tried++;
		}
		study_close(study);
	}
	assert_true(n_tried >= 15);
}

/* The names of a script's parameters tell which timers they set. */
TEST(keys_of_a_script)
{
	struct study *study = study_open(FAULTY, "simplex");
	const struct protocol *protocol = (const void *)scenario_point(study->file, 0)->protocol.plugin;
	assert_string_equal(protocol_timer(protocol, 0)->name, "fetch");
	assert_string_equal(protocol_timer(protocol, 0)->key, "protocol.fetch_after");
	assert_string_equal(protocol_timer(protocol, 1)->name, "view");
	assert_string_equal(protocol_timer(protocol, 1)->key, "protocol.timeout");
	study_close(study);
}

/* Workloads as modules build them: `vector`, with an event 100 ms after each item's arrival. */
#define PAUSE_NS (100 * SIM_MS)

static unsigned n_events;

static void count_event(struct outside *outside, void *state, uint64_t item)
{
	assert_int_equal(outside_now(outside), item_state(state, (uint32_t)item)->arrived + PAUSE_NS);
	n_events++;
}

static void arrives_with_timer(struct outside *outside, void *state, uint32_t item)
{
	static const struct app_timer timer = {{"pause", NULL}, count_event};
	items_arrives(outside, state, item);
	outside_after(outside, &timer, PAUSE_NS, item);
}

static void arrives_with_number(struct outside *outside, void *state, uint32_t item)
{
	items_arrives(outside, state, item);
	outside_at(outside, outside_now(outside) + PAUSE_NS, item);
}

/* A validator is down, so that each item closes at its deadline. */
TEST(events_of_modules)
{
	static const struct {
		void (*arrives)(struct outside *outside, void *state, uint32_t item);
		void (*happens)(struct outside *outside, void *state, uint64_t what);
		bool is_unhandled;
	} cases[] = {
		{arrives_with_timer, items_happens, false},
		{arrives_with_number, count_event, false},
		{arrives_with_number, items_happens, true},
	};
	struct study *study = study_open(
		"validators: 4\nprotocol: none\nworkload: {kind: vector, quorum: n, deadline: 1 s}\n"
		"stop: {items: 5}\nfaults: [{kind: crash, nodes: [3]}]\n");
	struct plugin_value *workload = (void *)(uintptr_t)&scenario_point(study->file, 0)->workload;
	const struct plugin *vector = workload->plugin;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct items_app app = *items_of((const void *)vector);
		app.app.arrives = cases[i].arrives;
		app.app.happens = cases[i].happens;
		workload->plugin = &app.app.plugin;
		n_events = 0;
		struct outcome *outcome = study_run(study, 0, 0);
		assert_int_equal(n_events, cases[i].is_unhandled ? 0 : 5);
		assert_near(kpi(outcome, "latency_mean_s"), 1, 1e-9);
		assert_int_equal(has_note(outcome, "unhandled-event"), cases[i].is_unhandled);
		outcome_destroy(outcome);
		workload->plugin = vector;
	}
	study_close(study);
}
