/* The machines that `node.like` names. */
#ifndef MACHINE_PRESETS_H
#define MACHINE_PRESETS_H

#include "sim/node.h"
#include "sim/param.h"

/* In the order of the choices of `node.crypto`. */
enum crypto { CRYPTO_NONE, CRYPTO_ED25519, CRYPTO_BLS12_381, CRYPTO_SECP256K1, CRYPTO_N };

struct machine {
	int64_t cores;
	double bandwidth_bps, slowdown;
	struct node_costs message; /* send, receive, mac */
	struct node_costs schemes[CRYPTO_N];
};

extern const struct plugin machine_server, machine_laptop, machine_board;

#endif
