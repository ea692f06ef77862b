/* XGBoost's C API, loaded at its first use, so that programs without trees start faster and need less memory. The
 * library stays loaded. Nothing is stored between calls, since the dynamic loader counts references. */
#ifndef WORKLOADS_XGBOOST_H
#define WORKLOADS_XGBOOST_H

#include "sim/types.h"

#ifdef HAVE_XGBOOST

#include <xgboost/c_api.h>

/* The functions in use, with the types of the header at build time. */
struct xgboost {
	typeof(&XGBoostVersion) version;
	typeof(&XGBGetLastError) last_error;
	typeof(&XGBSetGlobalConfig) set_global_config;
	typeof(&XGDMatrixCreateFromMat_omp) matrix_create;
	typeof(&XGDMatrixSetFloatInfo) matrix_set_floats;
	typeof(&XGDMatrixFree) matrix_free;
	typeof(&XGBoosterCreate) booster_create;
	typeof(&XGBoosterFree) booster_free;
	typeof(&XGBoosterSetParam) set_param;
	typeof(&XGBoosterUpdateOneIter) update;
	typeof(&XGBoosterSaveModelToBuffer) save;
	typeof(&XGBoosterPredict) predict;
};

/* Loads the library. False, with a sentence that says what to install: it is missing. */
bool xgboost_load(struct xgboost *out, char error[256]);

#endif

/* Is the library supported by this build, and can it be loaded? False, with a sentence that says what to do. */
bool xgboost_check(char error[256]);

#endif
