/* The attack `dissensus`, whose values the exchange computes, since they depend on what their receiver has heard. */
#ifndef ATTACKS_DISSENSUS_H
#define ATTACKS_DISSENSUS_H

#include "sim/param.h"

/* The setting `epsilon`. nullptr: the attack is another one, or has no settings. */
const double *dissensus_strength(const struct plugin_value *attack);

#endif
