/* Shared code of the HDF5 writer and reader: error messages.
 *
 * HDF5 prints a stack of thirty lines for every error. This output is disabled. Instead, one sentence
 * contains the path and the deepest cause on the stack, which names the system error. */
#ifndef RESULTS_H5_ERRORS_H
#define RESULTS_H5_ERRORS_H

#include "results/results.h"

#include <hdf5.h>

/* Sets the error's text. Returns false for the caller to return. */
bool results_fail(struct results_error *error, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* The system's message for an errno, with the relevant setting if a limit of the process is the cause. */
const char *results_cause(int number);

/* The dataset with the scenario's text, in formats from 2 on. */
#define SCENARIO_DATASET "scenario"

/* The name of the attribute with part i of a long text: `inputs`, `inputs.1`, ... */
#define PART_NAME 24
const char *part_name(char name[PART_NAME], const char *attribute, unsigned i);

/* Disables the output of HDF5. Every public function that uses HDF5 calls it first. */
void h5_quiet(void);

/* Reports "cannot ACTION PATH: CAUSE", with the cause from HDF5's error stack. Call it directly after the
 * failed function, since any other HDF5 function clears the stack. */
bool h5_fail(struct results_error *error, const char *action, const char *path);

/* Does the dataset store its rows compressed? */
bool h5_is_packed(hid_t dataset);

#endif
