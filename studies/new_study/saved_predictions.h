/* Recognises the true values in a table of saved predictions, so that `synod new` takes them for neither a target nor a source. */
#ifndef LAB_NEW_STUDY_SAVED_PREDICTIONS_H
#define LAB_NEW_STUDY_SAVED_PREDICTIONS_H

#include "study.h"

/* Refuses a guessed target that most other columns repeat, as saved predictions of classes do. False: it has refused. */
bool study_ask_about_label(struct study *study);
/* The only column without a role whose name is part of all n headings of predictions, as `Sales` is of `Predicted_Sales`,
 * and whose values follow theirs. NO_COLUMN: there is none. */
size_t study_predicted_column(const struct study *study, const char *const *predictions, size_t n);

#endif
