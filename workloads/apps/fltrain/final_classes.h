/* The metrics by class of a training. Its final models classify the test rows once more, so that rounds store nothing for them. */
#ifndef FLTRAIN_FINAL_CLASSES_H
#define FLTRAIN_FINAL_CLASSES_H

#include "nodes.h"

/* Sets the training's macro-F1 and the success of label flips to the means of these models, and records the sum of their confusion matrices. */
void final_classes_report(struct outside *outside, struct fl_nodes *training, const struct version *models, uint32_t n);

extern const struct kpi final_classes_kpis[];

#endif
