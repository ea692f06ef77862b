/* The papers and data sets behind synod's plugins: the entries of docs/references.bib. */
#ifndef CLI_REFERENCES_H
#define CLI_REFERENCES_H

#include <stdbool.h>
#include <stdio.h>

/* The i-th entry, or NULL after the last. */
const char *reference_entry(size_t i);

/* Calls `about` for each plugin and setting that the entry belongs to, until one returns true: "attack fang", "before:
 * nnm". */
bool reference_any(const char *entry, bool (*about)(const void *context, const char *what), const void *context);

/* Prints the entry for BibTeX. */
void reference_print(const char *entry, FILE *out);
/* Prints "Castro, Liskov: Practical Byzantine Fault Tolerance, OSDI 1999". */
void reference_print_line(const char *entry, FILE *out);

#endif
