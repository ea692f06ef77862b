/* Every application under every protocol and every attack: what does not fit is refused, what fits runs to an end, and
 * twice to the same one, in two threads at once. This walks the registries, and so knows of no kind by name. */
#include "sample.h"
#include "shipped.h"
#include "study.h"

#include "attacks/attack.h"
#include "base/param_kind.h"
#include "protocols/protocol.h"
#include "workloads/items.h"
#include "workloads/workload.h"

#include <stdio.h>
#include <string.h>
#include <pthread.h>

/* A sample still has each pair of an application, a protocol and an attack, apart from the shipped scripts. */
#define SAMPLE_STEP 3

/* Whatever the kind can't do without. */
static void write_required(const struct attack *attack, char text[200])
{
	size_t n = 0;
	text[0] = '\0';
	for (const struct param *param = attack->plugin.params; param->name != NULL; param++) {
		if ((param->flags & PARAM_REQUIRED) != 0) {
			const char *value = param->kind == PARAM_NODES ? "[1, 2]"
				: param->kind == PARAM_STRING              ? "ln_density"
														   : "1";
			n += (size_t)snprintf(text + n, 200 - n, ", %s: %s", param->name, value);
		} else if ((param->flags & PARAM_CLIENTS) != 0) {
			n += (size_t)snprintf(text + n, 200 - n, ", %s: [0]", param->name);
		}
	}
}

static struct study *open_one(const struct app *app, const struct protocol *protocol, const struct attack *attack)
{
	const struct items_app *items = items_of(app);
	char required[200];
	write_required(attack, required);
	return study_try("seed: 3\nvalidators: 7\nprotocol: %s\nstop: {items: 12, time: 200 s, events: 100000}\n"
					 "workload: %s\nattacks: [{kind: %s, nodes: [2]%s}]\n%s",
		protocol->plugin.name, app->plugin.name, attack->plugin.name, required,
		items != NULL && items->n_features > 0 ? "predictor: {kind: linear, train: 50}\n" : "");
}

struct another {
	const struct study *study;
	struct outcome *outcome;
};

static void *run_another(void *context)
{
	struct another *another = context;
	another->outcome = study_run(another->study, 0, 0);
	return NULL;
}

static bool runs_the_same(struct study *study, const char *what)
{
	struct another another = {.study = study};
	pthread_t thread;
	assert_int_equal(pthread_create(&thread, NULL, run_another, &another), 0);
	struct outcome *first = study_run(study, 0, 0);
	pthread_join(thread, NULL);
	struct outcome *second = another.outcome;
	bool completed = first->summary.verdict == VERDICT_COMPLETED;
	bool same = strcmp(first->summary.digest, second->summary.digest) == 0 &&
		first->summary.verdict == second->summary.verdict;
	if (!same || first->summary.verdict == VERDICT_FAILED) {
		fail_msg("%s: %s (%s), then %s", what, verdict_name(first->summary.verdict), first->summary.verdict_reason,
			verdict_name(second->summary.verdict));
	}
	outcome_destroy(first);
	outcome_destroy(second);
	return completed;
}

TEST(test_all_of_them)
{
	size_t n_fit = 0, n_refused = 0, n_completed = 0;
	const size_t step = sample_step(SAMPLE_STEP);
	for (size_t w = 0; workload_registry.plugins[w] != NULL; w++) {
		for (size_t p = 0; protocol_registry.plugins[p] != NULL; p++) {
			for (size_t a = 0; attack_registry.plugins[a] != NULL; a++) {
				const struct attack *attack = (const void *)attack_registry.plugins[a];
				const struct protocol *protocol = (const void *)protocol_registry.plugins[p];
				const struct app *app = (const void *)workload_registry.plugins[w];
				if ((is_shipped_script(&protocol->plugin) && (w + p + a) % 24 != 0) || (w + p + a) % step != 0 ||
					param_find(attack->plugin.params, "command") != NULL) {
					continue;
				}
				struct study *study = open_one(app, protocol, attack);
				char what[200];
				snprintf(
					what, sizeof(what), "%s, %s, %s", app->plugin.name, protocol->plugin.name, attack->plugin.name);
				n_refused += study == NULL;
				n_fit += study != NULL;
				if (study != NULL) {
					n_completed += runs_the_same(study, what);
					study_close(study);
				}
			}
		}
	}
	print_message("%zu fit, of which %zu completed; %zu are refused\n", n_fit, n_completed, n_refused);
	assert_true(n_fit > 1000 / step && n_refused > 100 / step && n_completed > n_fit / 2);
}
