#include "xgboost_library.h"

#include "workloads/xgboost_version.h"

#include <stdio.h>

#ifdef HAVE_XGBOOST

#include "base/library.h"

bool xgboost_load(struct xgboost *out, char error[256])
{
	const struct library_symbol wanted[] = {
		{"XGBoostVersion", &out->version},
		{"XGBGetLastError", &out->last_error},
		{"XGBSetGlobalConfig", &out->set_global_config},
		{"XGDMatrixCreateFromMat_omp", &out->matrix_create},
		{"XGDMatrixSetFloatInfo", &out->matrix_set_floats},
		{"XGDMatrixFree", &out->matrix_free},
		{"XGBoosterCreate", &out->booster_create},
		{"XGBoosterFree", &out->booster_free},
		{"XGBoosterSetParam", &out->set_param},
		{"XGBoosterUpdateOneIter", &out->update},
		{"XGBoosterSaveModelToBuffer", &out->save},
		{"XGBoosterPredict", &out->predict},
		{0},
	};
	const char *why;
	enum library_outcome outcome = library_load("libxgboost.so.0", false, wanted, &why);
	if (outcome == LIBRARY_ABSENT) {
		outcome = library_load("libxgboost.so", false, wanted, &why);
	}
	if (outcome == LIBRARY_ABSENT) {
		snprintf(error, 256,
			"trees need XGBoost's library, which can't be loaded; install the package libxgboost0 (%.100s)", why);
	} else if (outcome == LIBRARY_INCOMPLETE) {
		snprintf(error, 256, "trees need a version of XGBoost with %s, such as 1.7 in the package libxgboost0", why);
	}
	return outcome == LIBRARY_LOADED;
}

bool xgboost_check(char error[256])
{
	struct xgboost xgboost;
	return xgboost_load(&xgboost, error);
}

const char *xgboost_version(char text[XGBOOST_VERSION_BYTES])
{
	struct xgboost xgboost;
	char error[256];
	if (!xgboost_load(&xgboost, error)) {
		return NULL;
	}
	int major = 0, minor = 0, patch = 0;
	xgboost.version(&major, &minor, &patch);
	snprintf(text, XGBOOST_VERSION_BYTES, "%d.%d.%d", major, minor, patch);
	return text;
}

#else

const char *xgboost_version(char text[XGBOOST_VERSION_BYTES])
{
	return NULL;
}

bool xgboost_check(char error[256])
{
	snprintf(error, 256,
		"trees need XGBoost, but this program was built without it; install the package libxgboost-dev and build again");
	return false;
}

#endif
