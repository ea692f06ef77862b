/* The one header that an application needs, in the source tree or in a module (docs/extending/add-a-workload.md). */
#ifndef SYNOD_WORKLOAD_H
#define SYNOD_WORKLOAD_H

#include "client_params.h"
#include "item_params.h"
#include "items/agents.h"
#include "kpi_value.h"
#include "results/kpi.h"
#include "sim/money.h"
#include "sim/real.h"
#include "workloads/app.h"
#include "workloads/holdings.h"
#include "workloads/replicated_time.h"
#include "workloads/row_errors.h"

/* SYNOD_MODULE. The folders of built-in plugins do not have this header in their include paths. */
#if __has_include("synod/module.h")
#include "synod/module.h"
#endif

#endif
