/* Recognises the true values in a table of saved predictions, so that `synod new` takes them for neither a target nor a source. */
#ifndef LAB_NEW_STUDY_SAVED_PREDICTIONS_H
#define LAB_NEW_STUDY_SAVED_PREDICTIONS_H

#include "study.h"

/* Refuses a guessed target that most other columns repeat, as saved predictions of classes do. False: it has refused. */
bool study_ask_about_label(struct study *study);

#endif
