/* How the settings (results/settings.h) store the setup of a point, which analysis/setup.h puts into words. */
#ifndef RESULTS_STORED_SETUP_H
#define RESULTS_STORED_SETUP_H

/* The point's keys, each followed by a tab, in the order in which they are stated. */
#define SETUP_KEYS "summary.setup"
/* SETUP_VALUES.KEY has the value of such a key, and SETUP_WORDS.KEY its words, in the form of a parameter's member `means`. */
#define SETUP_VALUES "summary.values"
#define SETUP_WORDS "summary.words"
#define SETUP_KEYS_BYTES 16384 /* several hundred keys */

#endif
