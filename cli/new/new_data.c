/* `synod new --data`: a scenario for the user's table. */
#include "new_data.h"

#include <stdlib.h>

char *new_data_scenario(
	const struct option_values values[DATA_OPTIONS], bool like_consensus, const char *path, char **account)
{
	struct data_values given[DATA_OPTIONS];
	for (int i = 0; i < DATA_OPTIONS; i++) {
		given[i] = (struct data_values){values[i].n, values[i].values};
	}
	struct new_study study = new_study_design(given, like_consensus, path, stderr);
	if (study.error != NULL) {
		complain("%s", study.error);
	}
	free(study.error);
	*account = study.account;
	return study.scenario;
}
