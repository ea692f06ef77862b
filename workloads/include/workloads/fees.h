/* Costs of transactions, and the way in which accounts that pay for them submit them: two sections of a scenario. */
#ifndef WORKLOADS_COSTS_H
#define WORKLOADS_COSTS_H

#include "sim/money.h"

struct cost_settings {
	int64_t block_gas; /* the most gas in one batch; INT64_MAX: unlimited */
	money gas_price;   /* of one unit of gas */
	money cpu;         /* of a second of a validator's processor */
	money traffic;     /* of a byte between validators */
	/* The effort of one piece of work. */
	money prediction, gradient, job, check;
};

/* The gas of a transaction without a number of its own: a base cost for its signature, and a cost for each byte. */
#define GAS_TRANSACTION 21000
#define GAS_BYTE 16

#define SUBMIT_RETRIES_MAX 15

enum submit_mode : int { SUBMIT_QUEUE, SUBMIT_SINGLE };

struct submit_settings {
	enum submit_mode mode;
	int64_t batch;
	int64_t gas_limit;
	double gas_margin;
	sim_time confirm_timeout_ns, retry_delay_ns;
	int64_t retries;
};

#endif
