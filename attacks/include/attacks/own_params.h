/* Tells the parameters of one kind of attack from those that all attacks have. */
#ifndef ATTACKS_OWN_PARAMS_H
#define ATTACKS_OWN_PARAMS_H

#include "attacks/attack.h"

/* The settings of each attack begin with a struct attack_common. */
static inline bool attack_param_is_own(const struct param *param)
{
	return param->offset >= sizeof(struct attack_common);
}

#endif
