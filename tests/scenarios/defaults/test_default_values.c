/* The defaults of the real plugins, and those that protocols share. */
#include "tables/csv.h"
#include "defaults/replaced_defaults.h"

#include "protocols/protocol.h"
#include "workloads/workload.h"

#include <stdlib.h>
#include <string.h>

#include "test.h"

/* A default in one spelling; "~": none. */
static void spell(struct reader *reader, const struct param *param, struct text *out)
{
	const struct tree *tree = default_tree(reader, param, (struct place){0});
	text_add(out, "");
	if (tree && (tree->kind != TREE_SCALAR || tree->text[0])) {
		tree_emit_flow(tree, out);
	} else {
		text_add(out, "~");
	}
	for (size_t i = 0; i < 2 && (param->auto_delays[i] > 0 || param->auto_min_ns[i] > 0); i++) {
		char rule[80];
		snprintf(rule, sizeof(rule), " (%g delays, at least %g s)", param->auto_delays[i],
			(double)param->auto_min_ns[i] / 1e9);
		text_add(out, rule);
	}
}

/* What a parameter is compared under: its name, or the meaning that it shares with others whose names come from papers. */
static const char *meaning(const char *name)
{
	static const char *const base_timeouts[] = {"view_timeout", "round_timeout", "leader_timeout", "election_timeout"};
	for (size_t i = 0; i < sizeof(base_timeouts) / sizeof(base_timeouts[0]); i++) {
		if (!strcmp(name, base_timeouts[i])) {
			return "base timeout";
		}
	}
	return name;
}

static bool is_shared(const struct param *a, const struct param *b)
{
	const char *of_a = meaning(a->name), *of_b = meaning(b->name);
	return !strcmp(of_a, of_b) && !a->own_default && !b->own_default;
}

/* Fails for two defaults that differ, unless one of them gives a reason. `only`: the parameter; NULL: all. */
static void compare_shared(
	struct reader *reader, const struct plugin *a, const struct plugin *b, const char *only, unsigned *n_wrong)
{
	for (const struct param *mine = a->params; mine && mine->name; mine++) {
		for (const struct param *its = b->params; its && its->name; its++) {
			if (!is_shared(mine, its) || (only && strcmp(mine->name, only) != 0)) {
				continue;
			}
			/* Of a range, as Raft's, the lower end. */
			struct param first = *mine, second = *its;
			first.auto_delays[1] = second.auto_delays[1] = 0;
			first.auto_min_ns[1] = second.auto_min_ns[1] = 0;
			struct text in_a = {0}, in_b = {0};
			spell(reader, &first, &in_a);
			spell(reader, &second, &in_b);
			if (strcmp(in_a.bytes, in_b.bytes) != 0) {
				print_error("%s %s is %s, %s %s is %s: none of them has `own_default`\n", a->name, mine->name,
					in_a.bytes, b->name, its->name, in_b.bytes);
				++*n_wrong;
			}
			text_free(&in_a);
			text_free(&in_b);
		}
	}
}

/* A comparison of protocols does not depend on defaults without a reason. */
TEST(shared_defaults_are_equal)
{
	struct arena arena = {0};
	struct diagnostics *diagnostics = diagnostics_create();
	struct reader reader = {.diagnostics = diagnostics, .arena = &arena, .scratch = &arena};
	const struct {
		const struct registry *registry;
		const char *only;
	} shared[] = {{&protocol_registry, NULL}, {&workload_registry, "client_timeout"}};
	unsigned n_wrong = 0;
	for (size_t i = 0; i < 2; i++) {
		for (const struct plugin *const *a = shared[i].registry->plugins; *a; a++) {
			for (const struct plugin *const *b = a + 1; *b; b++) {
				compare_shared(&reader, *a, *b, shared[i].only, &n_wrong);
			}
		}
	}
	assert_int_equal(n_wrong, 0);
	reader_finish(&reader);
	diagnostics_destroy(diagnostics);
	arena_finish(&arena);
}

/* A round of Tendermint has three timeouts, which make up the base timeout of other protocols. Clients are faster. */
TEST(base_timeouts_are_comparable)
{
	const struct param *params = NULL, *base = NULL;
	for (const struct plugin *const *plugin = protocol_registry.plugins; *plugin; plugin++) {
		params = strcmp((*plugin)->name, "tendermint") ? params : (*plugin)->params;
		base = strcmp((*plugin)->name, "pbft") ? base : param_find((*plugin)->params, "view_timeout");
	}
	static const char *const names[] = {"timeout_propose", "timeout_prevote", "timeout_precommit"};
	double delays = 0;
	sim_time least_ns = 0;
	for (size_t i = 0; i < 3; i++) {
		const struct param *param = param_find(params, names[i]);
		delays += param->auto_delays[0];
		least_ns += param->auto_min_ns[0];
	}
	const struct param *client = param_find(workload_registry.plugins[0]->params, "client_timeout");
	assert_true(client->auto_delays[0] < base->auto_delays[0] && client->auto_min_ns[0] < base->auto_min_ns[0]);
	assert_true(delays == base->auto_delays[0]);
	assert_int_equal(least_ns, base->auto_min_ns[0]);
}

/* A key may be spelled in any case, and in the singular. A spelling that fits two keys is unknown. */
TEST(a_spelling_of_two_keys_is_refused)
{
	static const char text[] = "validators: 4\nprotocol: pbft\nworkload: dimweight\nrewards: proportional\n";
	static const char *const sets[] = {"rewards.EPOCHS=2", "rewards.EPOCH=2", "sweep={rewards.e_poch: [2, 3]}"};
	for (size_t i = 0; i < sizeof(sets) / sizeof(*sets); i++) {
		struct diagnostics *diagnostics = diagnostics_create();
		struct scenario_file *file = scenario_parse(text, strlen(text), "t.yaml", NULL, &sets[i], 1, diagnostics);
		assert_int_equal(file != NULL, i == 0);
		scenario_close(file);
		diagnostics_destroy(diagnostics);
	}
}

TEST(automatic_times_stay_within_their_ranges)
{
	const struct shape slowest = {.delay_p999_ns = SIM_NEVER - 1};
	unsigned n_bounded = 0;
	for (const struct plugin *const *plugin = protocol_registry.plugins; *plugin != NULL; plugin++) {
		for (const struct param *own = (*plugin)->params; own != NULL && own->name != NULL; own++) {
			if (own->auto_delays[0] > 0 && own->max > own->min) {
				struct param param = *own;
				sim_time times_ns[2] = {PARAM_AUTO_VALUE};
				param.offset = 0;
				resolve_auto(&param, times_ns, &slowest);
				assert_true((double)times_ns[0] <= own->max && (double)times_ns[1] <= own->max);
				n_bounded += own->max < 9e18;
			}
		}
	}
	assert_true(n_bounded > 0);
}

/* The sanitizers see an overflow in any of the times that are derived from these. */
TEST(each_protocol_is_checked_with_the_longest_times)
{
	static const char text[] = "validators: 4\nworkload: requests\n"
							   "network: {latency: {kind: normal, mean: 10 ms, sd: 9e9 s}, bandwidth: 1 Mbit/s}\n"
							   "node: {send: 9e9 s, verify: 9e9 s}\n";
	unsigned n_accepted = 0;
	for (const struct plugin *const *plugin = protocol_registry.plugins; *plugin != NULL; plugin++) {
		char set[80];
		snprintf(set, sizeof(set), "protocol=%s", (*plugin)->name);
		struct diagnostics *diagnostics = diagnostics_create();
		struct scenario_file *file = scenario_parse(
			text, strlen(text), "t.yaml", NULL, (const char *[]){set}, 1, diagnostics);
		n_accepted += file != NULL;
		scenario_close(file);
		diagnostics_destroy(diagnostics);
	}
	assert_true(n_accepted >= 10);
}

static bool is_accepted_with(const char *set)
{
	static const char text[] =
		"validators: 4\nprotocol: pbft\nworkload: dimweight\nnetwork: {latency: {value: 1 ms}}\n";
	struct diagnostics *diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), "t.yaml", NULL, &set, 1, diagnostics);
	const bool is_accepted = file != NULL;
	assert_true(is_accepted || diagnostics_count(diagnostics) > 0);
	scenario_close(file);
	diagnostics_destroy(diagnostics);
	return is_accepted;
}

TEST(any_stated_default_is_accepted_or_refused_with_a_sentence)
{
	static const char *const values[] = {"~", "x", "'['", "[[]]", "{a: 1}"};
	for (const struct param *param = scenario_params; param->name != NULL; param++) {
		for (size_t i = 0; i < sizeof(values) / sizeof(*values); i++) {
			char set[120];
			snprintf(set, sizeof(set), "defaults={scenario: {%s: %s}}", param->name, values[i]);
			is_accepted_with(set);
		}
	}
	assert_true(is_accepted_with("defaults={protocol: {view_timeout.auto: [0, 3 s]}, scenario: {record: [outputs]}}"));
	assert_false(is_accepted_with("defaults={protocol: {view_timeout.auto: [[], 3 s]}}"));
	assert_false(is_accepted_with("defaults={protocol: {view_timeout.auto: [0, 0 s]}}"));
	assert_false(is_accepted_with("defaults={protocol: {batch: ~}}"));
}

TEST(an_unknown_attack_is_refused_beside_an_audience)
{
	assert_true(is_accepted_with("attacks=[{kind: random, count: 1, heard_by: [0, 1]}]"));
	assert_false(is_accepted_with("attacks=[{kind: random, count: 1, heard_by: [0, 1]}, {kind: unknown}]"));
	assert_false(is_accepted_with("attacks=[{kind: random, count: 0, heard_by: [0, 1]}, {count: 1}]"));
}
