/* The model that ignores the features: it predicts the mean label of the training rows, or their commonest class. */
#ifndef FLTRAIN_CONSTANT_MODEL_H
#define FLTRAIN_CONSTANT_MODEL_H

#include "nodes.h"

/* Its prediction. O(rows). */
double constant_model_label(const struct data *data);
/* Notes a finished training without attackers whose model does worse on the test rows than this model or the untrained one,
 * and any model whose accuracy hides a neglected class. */
void constant_model_remark(struct outside *outside, const struct fl_nodes *training);

#endif
