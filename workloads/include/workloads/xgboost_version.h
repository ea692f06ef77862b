/* Versions of XGBoost grow different trees from the same rows, so a result stores the version that it has used. */
#ifndef WORKLOADS_XGBOOST_VERSION_H
#define WORKLOADS_XGBOOST_VERSION_H

#include "sim/param.h"

#define XGBOOST_VERSION_BYTES 40

/* Does XGBoost train this plugin, or one in its settings, such as a member of an ensemble? */
bool xgboost_trains(const struct plugin_value *value);
/* Loads the library, and writes its version, such as "1.7.4". Returns `text`, or NULL if the library is missing. */
const char *xgboost_version(char text[XGBOOST_VERSION_BYTES]);

#endif
