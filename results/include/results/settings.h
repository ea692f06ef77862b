/* The resolved settings and the facts of a sweep's points, as texts under dotted keys. docs/reference/stored-settings.md lists
 * the keys.
 *
 * Most keys have one value at all points, so a key keeps ranges of points with equal values. The store owns its texts. */
#ifndef RESULTS_SETTINGS_H
#define RESULTS_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SETTING_KEY_BYTES 256
#define ALL_POINTS SIZE_MAX

/* Facts that follow from a part and its scenario, beside those of base/facts.h. */
#define FACT_ONLY_CRASHES "tolerates only crashes"
#define FACT_NO_AGREEMENT "promises no agreement"
#define FACT_BY_CLIENTS "is made by clients"

struct point_settings;

struct point_settings *settings_create(void);
void settings_destroy(struct point_settings *settings);

/* Sets a key at one point or at ALL_POINTS. The points of a key must ascend, and the first value at a point stays. An empty
 * value is not stored. */
void settings_put(struct point_settings *settings, size_t point, const char *key, const char *value);
/* Sets the key `comment` to the comment at the top of a scenario's text, without `#`. */
void settings_put_comment(struct point_settings *settings, const char *scenario);
/* Returns "" if the point lacks the key, or if `settings` is NULL. O(log keys + log points). */
const char *settings_get(const struct point_settings *settings, size_t point, const char *key);
/* The same for the key GROUP.NAME. */
const char *settings_below(const struct point_settings *settings, size_t point, const char *group, const char *name);
/* The value that a sweep over this key would have at the point: the setting, its plugin's name, or a constant delay. */
const char *settings_as_swept(const struct point_settings *settings, size_t point, const char *key);
/* The value that all points from `first` to `last` share, or "". */
const char *settings_common(const struct point_settings *settings, size_t first, size_t last, const char *key);
/* The number of keys that precede this one in the order of strcmp. */
size_t settings_place(const struct point_settings *settings, const char *key);
/* The key at a place in that order. NULL: there is none that begins with `prefix`. */
const char *settings_key(const struct point_settings *settings, size_t place, const char *prefix);
/* Does the key have several values? */
bool settings_vary(const struct point_settings *settings, const char *key);
/* Does a part, such as "protocol" or "attacks.0", have this fact at the point? */
bool settings_have_fact(const struct point_settings *settings, size_t point, const char *part, const char *fact);

/* Has a predictor, a scorer or an aggregator a cost at some point? The default outputs then show the CPU time. */
bool settings_price_work(const struct point_settings *settings);
/* Do the points have different automatic tolerances? These grow with the noise, so more noise would seem to corrupt fewer
 * decisions. The default outputs then show the error instead of `corruption_rate`. O(points). */
bool settings_tolerances_differ(const struct point_settings *settings);

/* Is the key GROUP, or does it begin with GROUP and a dot? `groups` ends with NULL. */
bool key_is_in(const char *key, const char *group);
bool key_is_in_any(const char *key, const char *const *groups);

/* The text for a result file, which the caller frees. It has a line for each key and value. Tabs separate the key, the value
 * and its points, such as "0-3,8" or "all". Backslashes, tabs and newlines are escaped as in C. */
char *settings_write(const struct point_settings *settings);
struct point_settings *settings_read(const char *text);

struct results_file;
/* The settings of a result, which belong to the file. For a file from before 0.6 they are those that its scenario writes out. */
const struct point_settings *results_settings(struct results_file *file);
/* The values that a result's scenario and its swept columns write out, without the stored defaults. A plugin's name is under
 * its key, without `kind`. The caller destroys them. */
struct point_settings *settings_stated_in(struct results_file *file);
/* The same before any run, with the stored labels in place of the swept columns. */
struct point_settings *settings_stated_without_runs(
	const char *scenario, const struct point_settings *stored, size_t n_points);

#endif
