/* The attacks among which a search chooses, with their parameters, attackers and times.
 *
 * Each choice is a row of numbers, from which `attack_choice_text` makes the scenario's key `attacks`. A search can thus draw
 * and change choices without knowing the attacks. */
#ifndef LAB_ATTACK_SPACE_H
#define LAB_ATTACK_SPACE_H

#include "attacks/attack.h"

#include <stdio.h>

#define ATTACKS_TOGETHER 2
#define GENES_MAX 24
#define OWN_KINDS_MAX 16
#define ATTACK_KINDS_MAX (PLUGINS_MAX + OWN_KINDS_MAX)

/* An attack of the registry, or one that the scenario names. */
struct attack_kind {
	const struct attack *attack;
	size_t n_params;
	const struct param *params[GENES_MAX]; /* its own, without those that all attacks have */
	char *given[GENES_MAX];                /* the scenario's values, which replace the defaults; NULL: none */
	uint32_t n_features;                   /* those from which a backdoor in training takes its trigger; 0: unknown */
};

struct attack_space {
	struct attack_kind kinds[ATTACK_KINDS_MAX]; /* those that fit the scenario */
	size_t n;
	uint32_t n_validators, n_clients, n_liars;
	bool has_leader;
	bool has_order;         /* some validator chooses the order of the reports */
	const double *stakes;   /* by validator; NULL: they are equal */
	double lowest, highest; /* limits of false predictions, as multiples of the honest ones; 0: none */
	double within;          /* limit of their distance from the honest ones; 0: none */
	double scale;           /* the usual size of an `offset`; 0: offsets are not searched */
	double lasts_s;         /* a run without an attack */
	double delay_ns;        /* of a slow message; above 0 */
	double timeout_ns;      /* for leaders; 0: none */
};

enum attackers_chosen {
	ATTACKERS_DRAWN, /* by the run's seed */
	ATTACKERS_FIRST, /* validators from 0 on; in many protocols these are the first leaders */
	ATTACKERS_LAST,
	ATTACKERS_ANY,     /* the last ones in some order */
	ATTACKERS_LEADER,  /* a single liar is the validator that leads when the attack begins */
	ATTACKERS_RICHEST, /* those with the largest stakes; only if stakes differ */
	ATTACKERS_WAYS
};

/* Which honest validators hear the lies of a choice (`heard_by`). */
enum lies_heard {
	HEARD_BY_ALL,
	HEARD_BY_HALF,
	HEARD_BY_HALVES, /* the other half hears the second lie, or else the first one with opposite signs */
	HEARD_WAYS
};

/* An `order` is a number in [0, 1]. Below 0.5 it stands for a rotation of the validators or clients, else for a permutation. */
struct attack_choice {
	size_t n; /* one attack, or several of the same validators */
	struct attack_part {
		size_t kind;             /* an index in the space */
		double genes[GENES_MAX]; /* for each own parameter: its place in the range, [0, 1]; -1: the default */
		double order;            /* lists of receivers or clients are the first ones in this order */
	} parts[ATTACKS_TOGETHER];
	enum attackers_chosen attackers;
	double order;       /* of ATTACKERS_ANY */
	double from, until; /* shares of the run; 0 and 1: all of it */
	enum lies_heard heard;
};

struct attack_kind attack_kind_make(const struct attack *attack, const struct plugin_value *workload);
void attack_kind_finish(struct attack_kind *kind);
/* Are they the same attack with the same given values? */
bool attack_kind_equal(const struct attack_kind *one, const struct attack_kind *other);
/* Has it the common key `heard_by`, and no parameter of its own with that name? */
bool attack_kind_has_audience(const struct attack_kind *kind);
/* Does the search vary the k-th parameter? */
bool attack_kind_varies(const struct attack_space *space, const struct attack_kind *kind, size_t k);

/* The attack with its default parameters, during the whole run. */
struct attack_choice attack_choice_plain(const struct attack_space *space, size_t kind);
/* The same for the first attack that scales or shifts predictions. False: there is none. */
bool attack_choice_shift(const struct attack_space *space, struct attack_choice *choice);
/* Gives a single attack one combination of its words and of the sizes of its lists, counted from 0. Long lists have only some
 * of their sizes. False: the attack has fewer combinations, and stays as it is. */
bool attack_choice_combine(const struct attack_space *space, struct attack_choice *choice, size_t number);
/* Draws all parameters of a choice anew. Defaults and the ends of ranges are frequent. */
void attack_choice_draw(const struct attack_space *space, struct attack_choice *choice, struct random_stream *stream);
/* Changes one or a few of its settings. Numbers move by `step` of their ranges, or by much less. */
void attack_choice_change(
	const struct attack_space *space, struct attack_choice *choice, double step, struct random_stream *stream);
/* Writes two copies in which one drawn number is higher and lower by `step` of its range, if the choice has a number. */
void attack_choice_neighbours(const struct attack_space *space, const struct attack_choice *choice, double step,
	struct random_stream *stream, struct attack_choice neighbours[2]);
/* The same attack by neighbouring validators, from `first` modulo n_validators on. Its lists move with them. */
struct attack_choice attack_choice_moved(
	const struct attack_space *space, const struct attack_choice *choice, size_t first);
/* The same attack from a later time on, which differs from one turn to the next, until the end of the run. */
struct attack_choice attack_choice_late(const struct attack_choice *choice, size_t turn);
/* Both attacks together. */
struct attack_choice attack_choice_pair(const struct attack_choice *one, const struct attack_choice *other);
/* Does it consist of the same attacks, whatever their parameters? */
bool attack_choice_alike(const struct attack_choice *one, const struct attack_choice *other);

/* Writes the value of `attacks` in a scenario, such as `[{kind: alie, count: 2, z: 1.5}]`. */
void attack_choice_text(const struct attack_space *space, const struct attack_choice *choice, FILE *out);

#endif
