/* Settings of faults and attacks as data, and how a search for flaws draws them.
 *
 * A kind of fault draws its settings in its function `draw`. Without such a function, and for all attacks, they follow from
 * the table of parameters. Each value has a type, by which a search varies and shrinks it. Names and words are never
 * copied: they are literals, or belong to the plugins of the scenario. */
#ifndef ENGINE_DRAWING_H
#define ENGINE_DRAWING_H

#include "sim/param.h"
#include "sim/random.h"

#define DRAWN_VALIDATORS_MAX 64 /* a bit each */
#define PART_SETTINGS_MAX 16

enum setting_type {
	SETTING_WORD, /* `word`, up to the first `|` */
	SETTING_WHOLE,
	SETTING_REAL,   /* with `word` as its unit, if there is one */
	SETTING_MOMENT, /* a time of the run, in ns */
	SETTING_LENGTH, /* any other duration, in ns */
	SETTING_NODES,
	/* Successive settings of the next types with the same name form one list. */
	SETTING_GROUP,  /* of `nodes` */
	SETTING_ENTRY,  /* `word`, or `whole` if there is none */
	SETTING_CHANGE, /* "word = source" */
};

struct setting {
	const char *name; /* "delay.mean" is a key of an inner map; NULL: the value of the whole part */
	const char *word;
	enum setting_type type;
	union {
		int64_t whole;
		double real;
		uint64_t nodes;
		const char *source;
	};
};

/* What a part means for the fault model. It concerns the validators of its first setting of the type SETTING_NODES. */
enum part_blame { BLAME_NONE, BLAME_LIES, BLAME_STAYS_DOWN };

/* An entry of the list `faults` or `attacks`, or the value of another key of the scenario. */
struct part {
	const char *key;
	const struct plugin *kind; /* of an entry; NULL: another key */
	enum part_blame blame;
	uint32_t n;
	struct setting settings[PART_SETTINGS_MAX];
};

struct parts {
	struct part *all; /* from malloc */
	size_t n, capacity;
};

/* What the settings of a run depend on. */
struct drawing {
	struct random_stream stream;
	struct parts *parts; /* the last one is being drawn */
	const struct shape *shape;
	uint32_t n_validators;
	sim_time span_ns;    /* faults begin and end within this time */
	sim_time pace_ns;    /* about how long a run and one change of leader take */
	sim_time timeout_ns; /* about how long validators wait for a leader */
	sim_time delay_ns;   /* the longest usual delay of a message */
	sim_time round_ns;   /* about how long a round of a graph of blocks takes; 0: the protocol builds none */
	bool has_leader, has_clients;
	bool is_leaderless; /* all validators act alike, on the first messages that they get */
	bool has_leases;    /* clocks may drift only a little, and no validator may begin an election early */
	bool has_slots;     /* the protocol acts at fixed times of the clock, or changes its leader at each height */
	bool counts_views;  /* views go on from one instance to the next */
	/* With `membership`: the fewest members that a step may name; UINT32_MAX: reviews choose them. 0: without the key. */
	uint32_t n_members_min;
};

/* The result is valid until the next part is added. */
struct part *parts_add(struct parts *parts, const struct part *part);
void parts_remove(struct parts *parts, size_t i);
/* NULL: the part has no setting with this name. */
struct setting *part_find(struct part *part, const char *name);
void part_remove(struct part *part, size_t i);

/* These functions begin a part. */
struct part *draw_part(struct drawing *drawing, const char *key, const struct plugin *kind);
struct part *draw_fault_named(struct drawing *drawing, const char *name);
/* Adds a fault of this kind with all its settings. Adds nothing if the kind does not suit the protocol. */
void draw_fault_of(struct drawing *drawing, const struct plugin *kind);

/* These functions add a setting to the last part. A part ignores settings beyond PART_SETTINGS_MAX. */
void put_setting(struct drawing *drawing, struct setting setting);
void put_word(struct drawing *drawing, const char *name, const char *word);
void put_whole(struct drawing *drawing, const char *name, int64_t whole);
void put_real(struct drawing *drawing, const char *name, double real);
void put_moment(struct drawing *drawing, const char *name, sim_time at_ns);
void put_length(struct drawing *drawing, const char *name, sim_time ns);
void put_nodes(struct drawing *drawing, const char *name, uint64_t nodes);
void put_group(struct drawing *drawing, const char *name, uint64_t nodes);
/* `leader`, one validator, or several. */
void put_whom(struct drawing *drawing, const char *name);
/* `from` and `until`, within the span. */
void put_window(struct drawing *drawing);
/* All required parameters of the table and half of the others, each by its kind and range. It leaves out the window, and
 * the parameters whose members lie in the first `common_size` bytes of the settings. */
void put_from_table(struct drawing *drawing, const struct param *params, size_t common_size);

static inline uint32_t draw_below(struct drawing *drawing, uint32_t n)
{
	return (uint32_t)random_below(&drawing->stream, n);
}

static inline bool draw_chance(struct drawing *drawing, double probability)
{
	return random_unit(&drawing->stream) < probability;
}

#define DRAW_ONE_OF(drawing, type, ...) \
	((type const[]){__VA_ARGS__})[draw_below(drawing, (uint32_t)(sizeof((type const[]){__VA_ARGS__}) / sizeof(type)))]

/* A positive time of at most about `most_ns`: whole ms, or whole us if `most_ns` is short. */
sim_time draw_time(struct drawing *drawing, double most_ns);
/* The same, for a share of the pace. */
sim_time draw_paces(struct drawing *drawing, double most);
/* The nearest time with three significant digits, at least 1 us. */
sim_time round_time(double ns);

/* Sets of validators, a bit each: all, `n` of them, and some but neither none nor all. */
uint64_t draw_everyone(const struct drawing *drawing);
uint64_t draw_nodes(struct drawing *drawing, uint32_t n);
uint64_t draw_some_nodes(struct drawing *drawing);
/* The number of one of the set bits. */
uint32_t draw_bit(struct drawing *drawing, uint64_t bits);

#endif
