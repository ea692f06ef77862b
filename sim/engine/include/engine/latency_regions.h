/* Tells whether a network places its validators in regions. */
#ifndef ENGINE_LATENCY_REGIONS_H
#define ENGINE_LATENCY_REGIONS_H

#include "engine/latency.h"

/* The settings of the delay `regions`. nullptr: the delay is of another kind, or has no settings. */
const struct latency_regions *latency_regions_of(const struct plugin_value *latency);

#endif
