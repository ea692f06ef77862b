/* Machines whose processor and network card `node.like` copies: each is a set of defaults for the keys of `node` and for
 * `network.bandwidth`. The numbers of a machine never change, so that results can be repeated.
 *
 * `server` was measured in December 2026 on a cloud server with an AMD EPYC 7003, in processor time on one core:
 *
 * - A message of 200 bytes over TCP, on the loopback device of Linux 7.3: 6 us to send it, and 4 us to wait for it with
 *   epoll and to receive it.
 * - libsodium 1.0.22 (Ed25519, HMAC-SHA256), libsecp256k1 0.7 (Schnorr) and blst 0.3.16, from conda-forge: the fastest of
 *   1000 short series. The costs of an aggregate are those for 100 signers of one message.
 *
 * Its number of cores and its card are those of Amazon's m5d.8xlarge, on which asonnino/hotstuff and facebookresearch/narwhal
 * were measured (benchmark/settings.json there).
 *
 * `laptop` is an AMD Ryzen 7 7840U (Zen 4, 3.3 GHz), and `board` a Raspberry Pi 4 (Cortex-A72, 1.5 GHz), with their cores
 * and Gigabit Ethernet. Their costs are those of `server` times 0.715 and 3.68: the ratios of the times to verify an Ed25519
 * signature in the table of lib25519 20260614 (https://lib25519.cr.yp.to/speed.html; Zen 3: 127996 cycles at 2.45 GHz,
 * Zen 4: 123236, Cortex-A72: 288050).
 *
 * Without a machine type, the signature schemes of `node.crypto` use published benchmarks: ed25519 on a Ryzen 7
 * 3700X (github.com/IntersectMBO/cardano-base/pull/219), secp256k1 from its authors
 * (github.com/bitcoin-core/secp256k1/pull/760), and bls12-381 on an i9-13900K
 * (gist.github.com/wallentx/148b06e187b946d56c6a19e1db412301). */
#include "machine_presets.h"

#define MACHINE(kind, name, member) PARAM(kind, name, struct machine, member)
#define COST(name, member, cost, text) \
	{ \
		MACHINE(DURATION, name, member), .fallback = (cost), .unit = "s", .help = "CPU time to " text \
	}

#define MACHINE_PARAMS(cores_, bandwidth_, send, receive, mac, ed25519_sign, ed25519_verify, secp256k1_sign, \
	secp256k1_verify, bls_sign, bls_verify, bls_aggregate, bls_verify_aggregate) \
	{ \
		{MACHINE(INT, "cores", cores), RANGE(1, 1024), .fallback = (cores_), .help = "number of CPU cores"}, \
			{MACHINE(BANDWIDTH, "bandwidth", bandwidth_bps), .flags = PARAM_EXCLUDE_MIN, .fallback = (bandwidth_), \
				.unit = "bit/s", .help = "bandwidth of the network interface, in each direction"}, \
			COST("send", message.send_ns, send, "send a message"), \
			COST("receive", message.receive_ns, receive, "receive a message"), \
			COST("mac", message.mac_ns, mac, "compute or verify a message authentication code (MAC)"), \
			COST("ed25519_sign", schemes[CRYPTO_ED25519].sign_ns, ed25519_sign, "sign with ed25519"), \
			COST("ed25519_verify", schemes[CRYPTO_ED25519].verify_ns, ed25519_verify, "verify with ed25519"), \
			COST("secp256k1_sign", schemes[CRYPTO_SECP256K1].sign_ns, secp256k1_sign, "sign with secp256k1"), \
			COST("secp256k1_verify", schemes[CRYPTO_SECP256K1].verify_ns, secp256k1_verify, "verify with secp256k1"), \
			COST("bls_sign", schemes[CRYPTO_BLS12_381].sign_ns, bls_sign, "sign with bls12-381"), \
			COST("bls_verify", schemes[CRYPTO_BLS12_381].verify_ns, bls_verify, "verify with bls12-381"), \
			COST("bls_aggregate", schemes[CRYPTO_BLS12_381].aggregate_ns, bls_aggregate, \
				"aggregate a quorum's signatures with bls12-381"), \
			COST("bls_verify_aggregate", schemes[CRYPTO_BLS12_381].verify_aggregate_ns, bls_verify_aggregate, \
				"verify an aggregate signature with bls12-381"), \
			{MACHINE(REAL, "slowdown", slowdown), RANGE(0.001, 1e6), .fallback = "1", \
				.when = "predictor.cost > 0 or scorer.cost > 0 or scorer.cost_per_report > 0 or aggregator.cost > 0", \
				.help = "factor by which this machine multiplies the CPU time (`cost`) of predictors, scorers " \
						"and aggregators"}, \
			PARAM_END \
	}

static const struct param server_params[] = MACHINE_PARAMS("16", "10 Gbit/s", "6 us", "4 us", "1.7 us", "21 us",
	"63 us", "23 us", "40 us", "440 us", "1.44 ms", "157 us", "1.5 ms");
static const struct param laptop_params[] = MACHINE_PARAMS("8", "1 Gbit/s", "4.3 us", "2.9 us", "1.2 us", "15 us",
	"45 us", "16 us", "29 us", "315 us", "1.03 ms", "112 us", "1.07 ms");
static const struct param board_params[] = MACHINE_PARAMS("4", "1 Gbit/s", "22 us", "15 us", "6.3 us", "77 us",
	"232 us", "85 us", "147 us", "1.62 ms", "5.3 ms", "578 us", "5.5 ms");

const struct plugin machine_server = {PLUGIN("server", server_params, struct machine),
	.summary = "a cloud server with 16 cores (AMD EPYC 7003, measured in 2026)"};
const struct plugin machine_laptop = {PLUGIN("laptop", laptop_params, struct machine),
	.summary = "a laptop with 8 cores (AMD Ryzen 7 7840U). Its costs are those of `server`, scaled by published "
			   "benchmark results"};
const struct plugin machine_board = {PLUGIN("board", board_params, struct machine),
	.summary = "a single-board computer with 4 cores (Raspberry Pi 4). Its costs are those of `server`, scaled "
			   "by published benchmark results"};
