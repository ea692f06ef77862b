#include "file_versions.h"

#include "lab/kpi_list.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#define VERSION_BYTES 32

long release_of(const char *version)
{
	return strncmp(version, "0.", 2) == 0 ? strtol(version + 2, NULL, 10) : LONG_MAX;
}

static bool read_version(const char *path, char version[VERSION_BYTES])
{
	struct results_error error = {0};
	struct results_file *results = results_open(path, &error);
	if (results == NULL) {
		return false;
	}
	snprintf(version, VERSION_BYTES, "%s", results_header(results)->synod_version);
	results_close(results);
	return true;
}

void note_other_versions(const char *const *paths, size_t n_paths)
{
	char first[VERSION_BYTES], other[VERSION_BYTES];
	if (n_paths < 2 || !read_version(paths[0], first)) {
		return;
	}
	for (size_t i = 1; i < n_paths; i++) {
		if (read_version(paths[i], other) && strcmp(first, other) != 0) {
			fprintf(stderr,
				"synod: note: %s was written by synod %s, and %s by synod %s. A difference may come from a correction that docs/upgrading.md lists: run the older file again\n",
				paths[0], first, paths[i], other);
		}
	}
}

void explain_newer_kpi(const char *kpi, const char *const *paths, size_t n_paths, struct results_error *error)
{
	if (kpi == NULL || strstr(error->text, " KPI `") == NULL) {
		return;
	}
	struct kpi_list all;
	kpi_list_init(&all, NULL);
	int kpi_i = kpi_find(&all, kpi);
	for (size_t i = 0; i < n_paths && kpi_i >= 0; i++) {
		char version[VERSION_BYTES];
		int since = all.kpis[kpi_i]->since;
		if (read_version(paths[i], version) && release_of(version) < since) {
			snprintf(error->text, sizeof(error->text),
				"the KPI `%.60s` exists since synod 0.%d, but %.150s was written by synod %s: run it again with `synod run %.150s -o NEW.h5`",
				kpi, since, paths[i], version, paths[i]);
			return;
		}
	}
}
