/* The steps and conditions that several laws share. */
#ifndef TESTS_LAWS_STEPS_H
#define TESTS_LAWS_STEPS_H

#include "laws.h"

#define EXACTLY ((struct likeness){0})

enum ruling holds_if(bool holds);
/* Returns LAW_IRRELEVANT, and keeps the reason, which must be a string literal. The next two functions keep theirs too. */
enum ruling discard(struct attempt *attempt, const char *reason);
bool checks_before(struct attempt *attempt);
/* Runs the checked scenario, unless it has run already. */
bool runs_before(struct attempt *attempt);
bool declares(const struct attempt *attempt, const char *phrase);
/* Runs the checked scenario and the changed example. Returns LAW_HOLDS if both have results. A change that `check` refuses
 * breaks the law, unless it adds a part. */
enum ruling run_both(struct attempt *attempt, bool adds_part);
enum ruling all_is_same(struct attempt *attempt, bool adds_part, struct likeness like);
/* Rounding can turn a comparison, as in the search of an adaptive attack. A difference between the two runs does not count
 * if the second one also changes when its numbers change in their last digits. */
enum ruling unless_by_rounding(struct attempt *attempt, enum ruling ruling);
bool depends_on_order(const struct attempt *attempt);
bool scorer_remembers(const struct attempt *attempt);
double kpi(const struct outcome *outcome, const char *name);
bool has_ties(const struct attempt *attempt);
/* Did each item close with all its reports, and after the item before it, both in the log and in time? */
bool counts_all_in_order(const struct outcome *outcome);
/* Lets items arrive one after the other, and wait for all reports. */
void wait_for_all(struct example *example);
/* Adds an attack that leaves the protocol's messages alone. */
void put_attack_on_reports(struct attempt *attempt);
/* Replaces the aggregator by one that declares the fact with some of its settings. */
void put_aggregator(struct attempt *attempt, const char *fact);
/* Replaces the protocol by an exchange, and removes the parts that need a log. False: it is approximate agreement. */
bool put_exchange(struct attempt *attempt);
/* Gives `exchange` a ring, a changing graph, or a directed one with weights. */
void put_graph(struct attempt *attempt);

bool notes_say(const struct outcome *outcome, const char *text);
/* Does a note say that such a graph gives liars too much of a neighbourhood? */
bool graph_lets_liars_in(struct attempt *attempt);

#endif
