/* What the stored settings of a result (results/settings.h) say about its points and its swept keys. */
#ifndef ANALYSIS_STUDY_KEYS_H
#define ANALYSIS_STUDY_KEYS_H

#include "frame.h"

#include "base/condition.h"
#include "base/spelling.h"
#include "results/settings.h"

struct search_keys {
	char key[256];
	bool largest;
	struct condition condition;
	char written[160]; /* the condition */
};

/* The number of a row's point in the file. In a table without points, each row is one. */
size_t frame_point_number(const struct frame *frame, size_t row);
/* The resolved value of a dotted key in a row, such as "10 ms"; "": it has none. A plugin's name is under `kind`. */
const char *frame_setting(const struct frame *frame, size_t row, const char *key);
/* The values of a KPI that a caveat needs, by row, or NaN. A frame of several files has them among its settings. The caller
 * frees them. */
double *frame_values_for_caveat(const struct frame *frame, const char *kpi);
/* The value of a key that belongs to no point, such as `title` or `panels.0.x`; "": it has none. */
const char *study_setting(const struct frame *frame, const char *key);
/* Do all rows have the setting KEY=VALUE? */
bool frame_is_fixed_at(const struct frame *frame, const char *condition);
/* The swept key of a condition KEY=VALUE, or -1. */
int condition_factor(const struct frame *frame, const char *condition);
/* Does a part, such as "protocol" or "attacks.0", have this fact in a row? */
bool frame_has_fact(const struct frame *frame, size_t row, const char *part, const char *fact);

/* False: the scenario has no search. */
bool frame_searches(const struct frame *frame, struct search_keys *out);
bool frame_samples(const struct frame *frame);

/* Sets `name`, `zipped` and `shown` of a factor with levels. */
void factor_read_settings(struct factor *factor, const struct frame *frame);

#define STUDY_PANELS_MAX 6
#define PANEL_ENTRIES 16
#define PANEL_TEXT 200

struct panel_texts {
	size_t n;
	char texts[PANEL_ENTRIES][PANEL_TEXT];
};

/* An entry of `panels`; a text that is not given is "". Commas separate the keys of `x`. */
struct study_panel {
	char title[PANEL_TEXT], x[PANEL_TEXT], along[PANEL_TEXT], marks[PANEL_TEXT], log[PANEL_TEXT], bound[PANEL_TEXT];
	char than[PANEL_TEXT];
	struct panel_texts kpis, by, where; /* there are one or two KPIs */
};

/* Returns the number of panels. */
size_t frame_panels(const struct frame *frame, struct study_panel out[STUDY_PANELS_MAX]);

/* Do the data of the study label their faulty readings? */
bool frame_has_labels(const struct frame *frame);
/* The same, and the study has no attack. Its outputs then speak of faulty readings and sources. */
bool frame_speaks_of_faults(const struct frame *frame);

/* Does some row have a population of clients? */
bool frame_samples_clients(const struct frame *frame);

/* Writes a sentence with the numbers of attackers that stand for their shares, if a share or the number of validators or clients
 * is swept and a share is rounded; else "". `used` NULL: all rows. */
void frame_rounded_shares(const struct frame *frame, const bool *used, char *out, size_t size);

/* The keys that vary together and have several values, as bits. */
uint64_t frame_zipped_keys(const struct frame *frame);
/* Are the points scattered over several keys, so that a line along one of them means nothing? This holds for a sample, and
 * for a `zip` of many points in which two numbers do not rise or fall together. */
bool frame_is_scattered(const struct frame *frame);
/* The correlation of two keys' levels over the rows, from -1 to 1. */
double frame_correlation(const struct frame *frame, size_t a, size_t b);

#endif
