/* The automatic strength of the attack `alie`, which tables print. */
#ifndef ATTACKS_ALIE_H
#define ATTACKS_ALIE_H

#include <stdint.h>

/* The z of [baruch2019], section 3, for n participants. Needs n_faulty < n. */
double alie_auto_z(uint32_t n, uint32_t n_faulty);

#endif
