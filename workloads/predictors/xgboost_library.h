/* XGBoost's C API, loaded at its first use, so that programs without trees start faster and need less memory. The
 * library stays loaded. Nothing is stored between calls, since the dynamic loader counts references. */
#ifndef WORKLOADS_XGBOOST_H
#define WORKLOADS_XGBOOST_H

#include "sim/types.h"

#ifdef HAVE_XGBOOST

#include <xgboost/c_api.h>

/* The functions in use, with the types of the header at build time. */
struct xgboost {
	__typeof__(&XGBoostVersion) version;
	__typeof__(&XGBGetLastError) last_error;
	__typeof__(&XGBSetGlobalConfig) set_global_config;
	__typeof__(&XGDMatrixCreateFromMat_omp) matrix_create;
	__typeof__(&XGDMatrixSetFloatInfo) matrix_set_floats;
	__typeof__(&XGDMatrixFree) matrix_free;
	__typeof__(&XGBoosterCreate) booster_create;
	__typeof__(&XGBoosterFree) booster_free;
	__typeof__(&XGBoosterSetParam) set_param;
	__typeof__(&XGBoosterUpdateOneIter) update;
	__typeof__(&XGBoosterSaveModelToBuffer) save;
	__typeof__(&XGBoosterPredict) predict;
};

/* Loads the library. False, with a sentence that says what to install: it is missing. */
bool xgboost_load(struct xgboost *out, char error[256]);

#endif

/* Is the library supported by this build, and can it be loaded? False, with a sentence that says what to do. */
bool xgboost_check(char error[256]);

#endif
