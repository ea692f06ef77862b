/* What the files of `synod eval` share. */
#ifndef LAB_EVALUATION_H
#define LAB_EVALUATION_H

#include "sim/own_kpis.h"
#include "tables/input.h"
#include "tables/participants.h"
#include "workloads/rules.h"

struct evaluation {
	struct table_input *input; /* also takes errors that are not about the file */
	FILE *out;
	struct arena *arena;
};

void eval_print_row(const struct evaluation *it, const double *row, uint32_t dims);
/* array.c: reads the participants from the input, which is a table or an array. */
[[nodiscard]] bool eval_read(
	const struct evaluation *it, const struct participants_request *wanted, struct participants *out);
/* Resolves `auto` in the settings for n participants, and checks them. */
bool eval_complete(const struct evaluation *it, const struct plugin_value *rule, uint32_t n, uint32_t n_faulty);

/* The own KPIs of one call of a scorer or an aggregator. */
struct eval_kpis {
	struct own_kpis declared;
	struct kpi_samples samples;
};
/* The rule's next call records its values here. One of the two rules is NULL, and the other one is complete. */
void eval_collect(struct eval_kpis *kpis, const struct plugin_value *scorer, const struct plugin_value *aggregator);

/* The rules that see each item of a series. A script may be several of them. No plugin: none. */
struct series_rules {
	struct plugin_value scorer, aggregator, rewards;
	long long n_faulty; /* below 0: that of the settings */
};

/* series.c: applies rules that know senders to each item of the rows, with the memory of the earlier items. */
bool eval_series(const struct evaluation *it, const struct series_rules *rules, const struct participants *rows);

/* Prints a line for each row: its share of the pool, or the result of a rule in `eval_reward_registry`. */
bool eval_rewards(const struct evaluation *it, const struct plugin_value *rule);

/* Rules that only exist for this command: `contributions` and `gas`. */
extern const struct registry eval_reward_registry;

#endif
