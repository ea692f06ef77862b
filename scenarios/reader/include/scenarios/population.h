/* Who reports in a scenario: the validators, or the sampled clients of a training. */
#ifndef SCENARIOS_POPULATION_H
#define SCENARIOS_POPULATION_H

#include "scenarios/scenario.h"

/* The number of clients; 0: the validators report. */
uint32_t workload_population(const struct plugin_value *workload);
/* The most reports of one item or round: the cohort, or else the validators. */
uint32_t scenario_n_reporters(const struct scenario *scenario);
/* The number of reports that a committee passes to the aggregator; 0: there is no committee. */
uint32_t scenario_n_kept(const struct scenario *scenario);
/* Are the attackers of attack number `a` clients of a population? */
bool attack_is_by_clients(const struct scenario *scenario, size_t a);
/* The number of clients or validators among which this attack chooses its attackers. */
uint32_t attack_n_candidates(const struct scenario *scenario, size_t a);
/* The most reporters of one item that attacks on predictions control. Of a cohort: their expected number, rounded up. */
uint32_t scenario_n_false_reporters(const struct scenario *scenario);
/* Does the aggregator rely on a default `faulty` that is below this number? */
bool scenario_has_low_faulty(const struct scenario *scenario);

#endif
