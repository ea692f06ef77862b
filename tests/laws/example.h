/* A random scenario with its table, which a law changes in one respect.
 *
 * The plugins come from the registries, and some of their parameters get random values. An example has no pointers to
 * memory of its own, so that an assignment copies it. */
#ifndef TESTS_LAWS_EXAMPLE_H
#define TESTS_LAWS_EXAMPLE_H

#include "parts.h"

#define SOURCES_MAX 9
#define ROWS_MAX 60
#define CLASSES 4
#define SCALED_MAX 16
#define NAME_MAX_BYTES 12

/* Random numbers of the test itself. */
struct dice {
	uint64_t seed, n_thrown;
};
size_t dice_below(struct dice *dice, size_t n);
bool dice_chance(struct dice *dice, double probability);
double dice_between(struct dice *dice, double low, double high);
/* Writes a random order of 0 to n - 1. */
void dice_shuffle(struct dice *dice, size_t *order, size_t n);

/* The forms of applications. All but the last are tables for `readings`. */
enum form {
	FORM_NUMBERS = 1 << 0,
	FORM_CLASSES = 1 << 1,
	FORM_VECTORS = 1 << 2,
	FORM_LEARNED_NUMBERS = 1 << 3, /* validators learn the truth from two features */
	FORM_LEARNED_CLASSES = 1 << 4,
	FORM_BUILT_IN = 1 << 5, /* any application with its own data */
	FORM_SOURCES = FORM_NUMBERS | FORM_CLASSES | FORM_VECTORS,
	FORM_TABLES = FORM_SOURCES | FORM_LEARNED_NUMBERS | FORM_LEARNED_CLASSES,
	FORM_ANY = FORM_TABLES | FORM_BUILT_IN,
};

/* What an example may have besides its rules. */
enum variety {
	WITH_GAPS = 1 << 0,
	WITH_ATTACKS = 1 << 1,
	WITH_FAULTS = 1 << 2,
	WITH_NETWORKS = 1 << 3, /* any protocol and latency; otherwise a quick protocol and constant delays */
	WITH_REWARDS = 1 << 4,
	WITH_AUDITS = 1 << 5,
	WITH_ALL = (1 << 6) - 1,
};

struct source {
	char name[NAME_MAX_BYTES];
	double reports[ROWS_MAX]; /* NaN: a gap. Classes are indexes of `class_names`. */
	double sd, stake;
	bool lies; /* if the example has an attack */
};

struct example {
	enum form form;
	size_t n_sources, n_rows; /* there is a validator for each source */
	struct source sources[SOURCES_MAX];
	double truths[ROWS_MAX], times_s[ROWS_MAX], features[ROWS_MAX][2];
	char class_names[CLASSES][NAME_MAX_BYTES];
	bool has_times, has_sds, has_stakes;
	bool has_probabilities; /* in the place of votes for classes */
	bool is_rounded;        /* the reports have ties */
	bool sds_vary;          /* a source claims another deviation in each row */
	bool is_long;           /* the table has a row for each report */
	double unit;            /* the factor on all numbers of the table, and on `scaled` */
	/* The settings whose help says that they are in the unit of the values. */
	size_t n_scaled;
	struct {
		char path[DRAFT_PATH];
		double value;
	} scaled[SCALED_MAX];
	struct draft draft; /* all other settings */
};

/* `forms` and `variety` are sums of the constants above. `check` may refuse the result. */
void example_draw(struct example *example, struct dice *dice, unsigned forms, unsigned variety);

/* A random part of a kind such as "aggregators". It needs no program, and declares the fact with some of its settings,
 * unless that is NULL. */
const struct part *example_draw_part(
	const struct example *example, struct dice *dice, const char *kind, const char *fact);
/* Adds the part in place of another of its kind, or at the end of a list, and writes its path. */
void example_put(struct example *example, struct dice *dice, const struct part *part, char path[DRAFT_PATH]);
/* Makes it the only attack, by the sources that lie. */
void example_put_attack(struct example *example, struct dice *dice, const struct part *attack);
/* Sets a key that is in the unit of the values. */
void example_put_scaled(struct example *example, const char *path, double value);
void example_remove(struct example *example, const char *path);

bool example_has_classes(const struct example *example);
bool example_has_votes(const struct example *example);

/* Writes the table to a file, and the scenario that reads it. */
void example_write(const struct example *example, const char *table_path, char text[DRAFT_TEXT]);

#endif
