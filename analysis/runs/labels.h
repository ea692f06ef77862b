/* Names for KPIs, scenario keys and their values on axes, in legends and in messages. */
#ifndef ANALYSIS_LABELS_H
#define ANALYSIS_LABELS_H

#include "results/column.h"
#include "base/text_wrap.h"
#include "results/kpi.h"
#include "results/names.h"

#include <stdbool.h>
#include <stddef.h>

#define LABEL_MAX 96

#define LEVEL_SHOWN 24 /* maximum characters of a level at a tick */
#define LEVEL_NAMED 48 /* the same in a legend or a title, which can have several lines */
#define TIC_SHOWN 40   /* the same at a tick with space for several lines */

/* The name of a quantity, and its scale on an axis. */
struct quantity {
	char name[LABEL_MAX];      /* "mean latency" */
	char axis[LABEL_MAX + 32]; /* "mean latency (ms)" */
	char drawn[LABEL_MAX];     /* what a figure draws in place of `axis`, while its data keep that; "": the same */
	char unit[24];             /* "ms" */
	char usual[24];            /* synod's own choice, if the user has stated another unit; otherwise "" */
	double scale;              /* shown = stored * scale */
	bool share;                /* in [0, 1], shown in per cent */
	const char *of;            /* for a share: the KPI that counts the whole, or NULL */
};

/* Describes a column. `largest`, the largest absolute value, determines the prefix, such as ms or kB. A column without a
 * label is described by its name. */
struct quantity quantity_describe(const struct column *column, double largest);

/* The label of an axis, and what a figure must know about it. It points to texts that others own. */
struct axis_label {
	const char *text;  /* "mean latency (ms)"; NULL: the axis has no label */
	const char *unit;  /* of the numbers along the axis; NULL or "": they have none */
	const char *drawn; /* as in struct quantity, or NULL */
	const char *time;  /* the text without its unit, for seconds that a long axis may show as hours or days; or NULL */
};
/* These take string literals. */
#define PLAIN_AXIS(name) ((struct axis_label){.text = (name)})
#define UNIT_AXIS(name, of_numbers) ((struct axis_label){.text = name " (" of_numbers ")", .unit = (of_numbers)})
#define TIME_AXIS(name) ((struct axis_label){.text = name " (s)", .unit = "s", .time = (name)})

struct axis_label quantity_axis(const struct quantity *quantity);
/* The text that a figure draws; NULL: there is none. */
const char *axis_drawn(struct axis_label label);

/* The words for a scenario key, without a unit. */
struct key_words {
	char noun[LABEL_MAX];  /* "attackers", or the last word of the path */
	char one[LABEL_MAX];   /* the singular of a plural noun; otherwise "" */
	char prose[LABEL_MAX]; /* for a sentence: "start of the attack" for "attack from" */
	bool is_share;         /* its values are fractions */
};

/* `whose` is a word that tells the attackers of this key from others, as in "collude attackers", or "". */
struct key_words key_words_of(const char *key, const char *whose);
/* The words for a name that the user has chosen. Its sentences omit a remark in brackets. */
struct key_words key_words_given(const char *name);
/* Is this the last word of the key's path, apart from a final `kind` or `value`? */
bool key_ends_with(const char *key, const char *word);
/* Is the key the list of the nodes that a fault affects? */
bool key_is_faulty_nodes(const char *key);

/* The label of a key: "attackers (share)", "delay (ms)". Returns false if it omits `unit`, as "max bytes" does. */
bool key_label(char out[LABEL_MAX], const struct key_words *words, const char *unit);
/* The unit that the numbers of such a label have: "share", `unit` or "". */
const char *key_unit(const struct key_words *words, const char *unit);

/* The values of `case` are the user's own text, and no lists or maps. */
bool key_is_case(const char *key);

/* A number with three digits for a sentence, without an exponent up to 10^15. */
const char *digits_words(double number, char out[32]);

/* The unit with the prefix for numbers up to `largest`, such as ms, kbit/s or MB: shown = number * scale. `binary`: KiB
 * and MiB instead of kB and MB. */
struct unit_scale {
	double scale;
	char unit[24];
};
struct unit_scale unit_scale_of(const char *unit, double largest, bool binary);
/* "50 Mbit/s", "20 ms", "64 KiB", "0.3". */
void number_words(char out[LABEL_MAX], double number, const char *unit);

/* A level for a legend: "pbft", "no scorer", "7 validators", "30 % attackers". `whose` is that of key_words_of. */
void level_label(char out[LABEL_MAX], const char *key, const char *whose, const char *unit, const char *level);

/* Writes a level such as `{kind: krum, faulty: 3}` as its kind and the keys that differ from other levels of this kind:
 * "krum", "nnm, then trimmed-mean". If `key` is an attack, its only level without attackers is "no attack". Other levels
 * are copied. O(n_levels * length). */
void level_words(char *out, size_t size, const char *key, char *const *levels, size_t n_levels, size_t level);

/* The same for all levels, as whole texts without `forms`. Lists of different lengths are their lengths, "4" for
 * `[0, 1, 2, 3]`. O(n_levels^2 * length) for maps. */
struct short_names levels_in_words(const char *key, char *const *levels, size_t n_levels);
/* The same, with numbers in place of the texts that are too long. */
struct short_names levels_shorten(const char *key, char *const *levels, size_t n_levels, struct name_room room);

/* Are all levels lists of plain values with different lengths? */
bool levels_differ_in_length(char *const *levels, size_t n_levels);
/* Names the members of a list of nodes: "attacker 6", "nodes 4–6". False: the level is no such list. */
bool level_nodes_words(char out[LABEL_MAX], const char *key, const char *whose, const char *level);
/* Writes only the members of a list, "4–6". False: they are cut short, here and in level_nodes_words. */
bool level_members(char out[LABEL_MAX], const char *list);

/* Does a name contain a comma? A list of them then needs semicolons: "raft, mean: 3; raft, median: 5". */
bool names_hold_commas(char *const *names, size_t n);

/* Reads a level that is a number, or counts the elements of a list such as `[0, 1, 2]`. False: it is neither. */
[[nodiscard]] bool level_number(const char *level, double *number);

/* Copies at most max_characters, with an ellipsis if the text is longer. Replaces control characters and invalid UTF-8.
 * `out` has 4 * max_characters + 4 bytes, or LABEL_MAX. */
void text_clean(char *out, size_t size, const char *text, size_t max_characters);

/* The known name with the smallest edit distance to `name`, or NULL if none is similar. O(n * length^2). */
const char *label_nearest(const char *name, const char *const *known, size_t n);

/* Appends the i-th of n words to a list: "a", "a and b", "a, b and c". */
void list_append(char *out, size_t size, const char *word, size_t i, size_t n);

/* "unknown WHAT `NAME`; did you mean `NEAREST`?", or a list of the known names. Returns true if that list is cut short. */
bool name_unknown(char *out, size_t size, const char *what, const char *name, const char *const *known, size_t n);

#endif
