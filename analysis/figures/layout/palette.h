/* The colours of a file's swept values. They depend only on the file and on --colours, so that a value has the same colour
 * in all figures and in the report. A protocol also has the same colour in all files. The values of another key have
 * successive colours from the first one on. The keys that colour
 * the scenario's panels follow each other instead, since they meet in one figure. */
#ifndef ANALYSIS_PALETTE_H
#define ANALYSIS_PALETTE_H

#include "runs/study_keys.h"

#define PALETTE_GREY 9 /* the colour of a panel without groups */

/* Sets the places of the frame's levels, which are their colours. `first` is the value of --colours, or NULL. */
void palette_place(struct frame *frame, const char *first);
/* The key that colours a panel: the first one of `by` with names, or else its first one. -1: there is none. */
int palette_key(const struct frame *frame, const struct study_panel *panel);

#endif
