/* Archives for reviewers: a result with everything that repeats it. */
#ifndef ARCHIVE_ARCHIVE_H
#define ARCHIVE_ARCHIVE_H

#include "archive/program.h"

/* In the order of the program's exit statuses. */
enum archive_outcome {
	ARCHIVE_DONE,
	ARCHIVE_DIFFERS, /* the archive's numbers are not reproduced */
	ARCHIVE_REFUSED, /* the request has an error */
	ARCHIVE_FAILED,  /* the environment has failed */
};

struct archive_paths {
	const char *const *values;
	size_t n;
};

struct pack_request {
	const char *result, *output;
	struct archive_paths sources; /* of the modules, in their order */
	struct archive_paths figures; /* folders */
	struct archive_paths others;  /* files that external programs need */
	bool force;
};

/* The usual name of a result's archive, which the caller frees. */
char *archive_beside(const char *result);

enum archive_outcome archive_pack(const struct archive_program *program, const struct pack_request *request);

/* Lists the figures in a folder that `synod plot` has drawn from another result than the one at `result`, as "box, line".
 * The caller frees the text, which is empty if there are none. */
char *figures_of_other_results(const struct archive_program *program, const char *folder, const char *result);

/* Does the file begin like a zip archive, or is it called one? */
bool is_archive(const char *path);

struct verify_request {
	const char *path;
	const char *const *options; /* of `synod verify`, for the result in the archive */
	size_t n_options;
	bool is_part;      /* these options choose some of the runs */
	bool may_run_code; /* modules and external programs */
	double limit_s;    /* of real time, for all runs and figures together; 0: the default */
};

/* Unpacks an archive into a temporary folder, builds its modules, and verifies its result there in another process. */
enum archive_outcome archive_verify(const struct archive_program *program, const struct verify_request *request);

#endif
