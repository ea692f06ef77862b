/* Parameters that mean the same in several protocols, with one default, so that a comparison of protocols does not
 * depend on defaults. A test compares the defaults of all parameters that share a name. Where a protocol needs
 * another one, its table gives the reason (`own_default` in sim/param.h). */
#ifndef PROTOCOLS_SHARED_PARAMS_H
#define PROTOCOLS_SHARED_PARAMS_H

#include "sim/param.h"

#define BATCH_MAX 65536

/* `settings`: the struct, with a member int64_t batch. `where`: "an instance", "a block". */
#define BATCH_PARAM(settings, most, where) \
	{ \
		PARAM(INT, "batch", settings, batch), RANGE(1, (most)), \
			.fallback = "400", .unit = "transactions", .means = "batch limit {}", \
			.help = \
				"maximum number of transactions in " where \
				". synod raises the default if the load needs more, and lowers it on slow links if the load needs less" \
	}

/* The time after which a view, a round or a leader without progress is given up: 20 one-way delays, at least 1 s. */
#define BASE_TIMEOUT .fallback = "auto", .auto_delays = {20}, .auto_min_ns = {SIM_SECOND}, .unit = "s"

#endif
