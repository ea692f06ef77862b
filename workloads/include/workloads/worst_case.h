/* The worst error of each item (`kpi.worst`): the largest that the attackers among its counted reports could have caused with
 * other values. docs/reference/worst-case-rules.md has the definitions. The laboratory creates it as `outside->worst`, and
 * workloads/items fills it in. */
#ifndef WORKLOADS_WORST_CASE_H
#define WORKLOADS_WORST_CASE_H

#include "workloads/items.h"

struct closing_view;
struct worst_case;

/* Its memory is not the run's, so that it does not count for `stop.memory`. */
struct worst_case *worst_case_create(const struct outside *outside);
void worst_case_destroy(struct worst_case *worst); /* accepts NULL */

/* Do two decisions give the worst error with this defence? Otherwise a search finds an error that attackers reach. */
bool worst_case_is_monotone(
	const struct items_app *app, const struct plugin_value *scorer, const struct plugin_value *aggregator);

void worst_case_arrived(struct worst_case *worst, uint32_t item, double truth);
/* The item's client accepts this closing. `sent` has the reports by participant, or NaN. Changes nothing but `worst`, and the
 * contexts of tried decisions. */
void worst_case_judge(struct worst_case *worst, const struct closing_view *closing, const double *sent);

/* NaN: the item has no decision or no truth. With classes it is 1 if attackers can cause a wrong class, and otherwise 0. */
double worst_case_error(const struct worst_case *worst, uint64_t item);
/* What this attacker sends for the worst error of the closing that was judged last, which must still exist. NaN: its report
 * did not count, the sender is honest, or the item has no worst error. O(attackers). */
double worst_case_value(const struct worst_case *worst, uint32_t sender);

/* What limits the worst errors of the items so far. They are exact without the first two. */
struct worst_limits {
	bool has_searched;
	bool is_partial;  /* an item has closed without a report that was sent, or that an attacker could have sent */
	bool has_history; /* a rule has remembered something of earlier items */
};

struct worst_limits worst_case_limits(const struct worst_case *worst);

/* About so many decisions make the search for one item. */
double worst_case_decisions(const struct items_app *app, uint32_t n_attackers);

#endif
