/* The one header that a membership rule needs, in a module. `synod new --kind membership` writes an example. */
#ifndef SYNOD_MEMBERSHIP_H
#define SYNOD_MEMBERSHIP_H

#include "sim/real.h"
#include "workloads/membership_rule.h"

/* SYNOD_MODULE. The folders of built-in plugins do not have this header in their include paths. */
#if __has_include("synod/module.h")
#include "synod/module.h"
#endif

#endif
