#include "frames.h"

#include "isolated.h"

#include "base/param_kind.h"
#include "lab/run.h"
#include "protocols/protocol.h"
#include "workloads/workload.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static const char limits[] = "stop.items=8; stop.time=300 s; stop.events=20000; stop.memory=200 MB";

/* Applications with other data than their default. All registered applications follow. */
static const char *const applications[] = {
	"workload.kind=dimweight; predictor.kind=linear; predictor.train=140",
	"workload.kind=readings; workload.data.kind=file; workload.data.file=sources.csv; workload.time=time",
	"workload.kind=readings; workload.data=claims.csv; workload.sd=[a_sd, b_sd, c_sd, d_sd, e_sd, f_sd, g_sd]",
	"workload.kind=readings; workload.data=sources.csv; workload.vector=2; workload.sources=[a, b, c, d, e, f, g]",
	"workload.kind=readings; workload.data=classes.csv; aggregator.kind=majority",
	"workload.kind=readings; workload.data=features.csv; workload.target=y; workload.features=[u, v]",
	("workload.kind=readings; workload.data=features.csv; workload.target=label; aggregator.kind=majority; "
	 "predictor.kind=logistic; predictor.epochs=2"),
	"workload.kind=fltrain; workload.data=features.csv; workload.label=label; workload.rounds=3",
	"workload.kind=fltrain; workload.data=features.csv; workload.label=label; workload.rounds=3; workload.population=20",
	("workload.kind=fltrain; workload.data=features.csv; workload.label=label; workload.rounds=3; workload.population=20; "
	 "workload.answers.dropout=0.2; workload.answers.time=20 ms; workload.patience=2"),
	"workload.kind=readings; workload.data=probabilities.csv; workload.probability_of=[cat, dog, elk]",
	("workload.kind=readings; workload.data=features.csv; workload.target=label; workload.probabilities=on; "
	 "predictor.kind=logistic; predictor.epochs=2"),
};

static const char *const extras[] = {
	"workload.quorum=n",
	"workload.reports=sealed",
	"workload.identities=open",
	"rewards.kind=proportional; rewards.sessions=3; rewards.epochs=1; rewards.epoch=100 ms",
	"scorer.kind=mad",
	"aggregator.kind=weighted-median",
	"monitor.kind=cusum; monitor.learn=3; audit.share=0.5; audit.delay=10 ms",
	"mempool.kind=batches",
	"protocol.authentication=macs",
	"network.topology.kind=ring; network.gossip.kind=flood",
	"node.sign=100 us; node.send=10 us; network.bandwidth=100 Mbit/s",
	"attacks.0.kind=censor; attacks.0.of=[1]; attacks.0.count=2",
	"workload.per_kg=0.001 ether",
	"faulty=1",
	"network.topology.kind=ring",
	"protocol.write_delay=1 ms",
	"stop.items=40; stop.events=100000",
	"workload.rounds=8",
	"rewards.kind=lua; rewards.file=own.lua; rewards.epochs=1; rewards.epoch=100 ms",
	"predictor.kind=gp; predictor.train=40",
	"workload.quorum=4",
	"membership.kind=reputation",
};

#define LONGER "stop.items=40; stop.events=100000; "
#define LEADER_FAILS \
	"faults.8.kind=crash; faults.8.nodes=[0]; faults.8.from=150 ms; faults.8.until=6 s; workload.arrivals=2 /s; "
#define CAMPAIGN(node) "{kind: step, node: [" #node "], at: 20 ms, action: campaign, force: on}"
#define LIES_ABOUT(message, field) \
	LONGER LEADER_FAILS "attacks.0.nodes=[1, 2]; attacks.0.message=" message "; attacks.0.field=" field

/* Settings that are tried last, if a part has stayed dormant whose name begins with the text. They replace all others. */
static const struct {
	const char *part, *settings;
} occasions[] = {
	{"fault", LONGER "faults.0.until=200 s"},
	{"fault", LONGER "faults.0.until=200 s; faults.0.from_nodes=[1, 2, 3]; faults.0.to_nodes=[0, 4, 5]"},
	{"fault chaos",
		"faults.0.until=20 s; faults.0.steps=0.9; faults.0.cuts=0.9; faults.0.requests=0.3; faults.0.per=message"},
	{"fault asynchrony", LONGER "faults.0.until=20 s; faults.0.schedule=at-random; faults.0.delay=50 ms"},
	{"delay", "faults.0.from_nodes=[1, 2, 3]; faults.0.to_nodes=[0, 4, 5]"},
	{"fault step", "faults.0.node=[3]"},
	{"attack", LONGER "attacks.0.nodes=[0, 1]"},
	{"attack", LONGER "attacks.0.count=6"},
	{"attack", LONGER LEADER_FAILS "attacks.0.nodes=[1, 2]"},
	{"attack", LONGER "attacks.0.nodes=[1, 2]; network.loss=0.2; network.latency={kind: exponential, mean: 50 ms}"},
	{"attack collude", LONGER "attacks.0.nodes=[3, 4]; attacks.9.nodes=[0, 1, 2]; workload.arrivals=500 /s"},
	{"attack collude", LONGER "attacks.0.nodes=[3, 4]; attacks.0.groups=[[5, 6], [0, 1, 2]]; workload.arrivals=500 /s"},
	{"attack double-vote", "attacks.0.nodes=[5, 6]; faults.7=" CAMPAIGN(1) "; faults.8=" CAMPAIGN(2)},
	{"attack withhold-batches", "attacks.0.reach=1"},
	{"attack omit-votes", LONGER "attacks.0.nodes=[0, 1]; membership.kind=reputation"},
	{"attack inflation", "attacks.0.offset=-1"},
	{"attack pick-reports", "attacks.0.nodes=[0]; attacks.9={kind: sign-flip, nodes: [0]}; workload.quorum=4"},
	{"aggregator", LONGER "validators=11; workload.quorum=8"},
	{"aggregator", LONGER "validators=8; workload.quorum=7; stop.items=150; stop.events=400000"},
	{"fault asynchrony", LONGER "faults.0.until=200 s; faults.0.schedule=at-random; faults.0.delay=2 s"},
	{"attack censor", LONGER "attacks.0.nodes=[0, 1]; attacks.0.of=[0, 1, 2]"},
	{"attack false-field", LIES_ABOUT("proposal", "tip") "; attacks.0.change=previous"},
	{"attack false-field", LIES_ABOUT("proposal", "skips")},
	{"attack false-field", LIES_ABOUT("proposal", "nulls")},
	{"attack false-field", LIES_ABOUT("proposal", "proof")},
	{"attack false-field", LIES_ABOUT("promise", "proposals")},
};

struct frame {
	size_t application, protocol; /* 0 is the usual one of each */
	unsigned extras;              /* a bit for each */
	const char *occasion;         /* its settings; NULL: none */
};

#define TRIED_MAX 2048

struct search {
	const struct subjects *subjects;
	struct framed *best;
	struct frame frame; /* of the best */
	char *text;
	size_t n_tried;
	uint64_t tried[TRIED_MAX]; /* hashes of texts: frames that differ only in what a subject replaces are equal */
};

/* The i-th part of the registry; NULL: it has fewer. */
static const struct part *part_of(const struct registry *registry, size_t i)
{
	size_t n = 0;
	const struct part *parts = parts_all(&n);
	for (const struct part *part = parts; part < parts + n; part++) {
		if (part->slots->param->registry == registry && !part_needs_program(part) && i-- == 0) {
			return part;
		}
	}
	return NULL;
}

static size_t n_parts_of(const struct registry *registry)
{
	size_t n = 0;
	while (part_of(registry, n) != NULL) {
		n++;
	}
	return n;
}

static void put_frame(struct draft *draft, struct frame frame)
{
	char path[DRAFT_PATH];
	draft->n = 0;
	draft_put_all(draft, "validators=%d; protocol.kind=pbft; %s", FRAME_VALIDATORS, limits);
	if (frame.application < COUNT(applications)) {
		draft_put_all(draft, "%s", applications[frame.application]);
	} else {
		part_put(draft, part_of(&workload_registry, frame.application - COUNT(applications)), 0, path);
	}
	if (frame.protocol > 0) {
		part_put(draft, part_of(&protocol_registry, frame.protocol - 1), 0, path);
	}
	for (size_t i = 0; i < COUNT(extras); i++) {
		if ((frame.extras >> i & 1) != 0) {
			draft_put_all(draft, "%s", extras[i]);
		}
	}
	for (size_t i = 0; i < draft->n; i++) {
		draft->entries[i].is_subject = false;
	}
}

/* Fulfils the first condition in the parameter's `when`, if it is about a plain key of the same table. */
static void put_condition(struct draft *draft, const struct subjects *subjects, const char *path)
{
	const struct part *part = subjects->parts[0];
	char name[DRAFT_PATH], sign[3], word[DRAFT_PATH], key[DRAFT_PATH];
	if (subjects->param->when == NULL || sscanf(subjects->param->when, "%79s %2s %79[^| ]", name, sign, word) != 3) {
		return;
	}
	const struct param *other = param_find(part != NULL ? part->plugin->params : scenario_params, name);
	if (other == NULL || other->registry != NULL || (other->kind == PARAM_CHOICE && sign[0] != '=')) {
		return;
	}
	const char *value = sign[0] == '=' ? word : param_example("", other);
	if (value != NULL) {
		path_join(key, path, name);
		draft_put(draft, key, "%s", value);
	}
}

/* Removes the example of a key that excludes this parameter. */
static void remove_rival(struct draft *draft, const struct param *param, const char *path)
{
	static const char *const rivals[][2] = {
		{"fraction", "count"}, {"nodes", "count"}, {"lasts", "until"}, {"from", "until"}};
	for (size_t i = 0; i < COUNT(rivals); i++) {
		if (strcmp(param->name, rivals[i][0]) == 0) {
			char key[DRAFT_PATH];
			path_join(key, path, rivals[i][1]);
			draft_remove(draft, key);
		}
	}
}

/* Do all slots of the part belong to other parts? */
static bool is_nested(const struct part *part)
{
	return part->slots->owner != NULL;
}

/* Adds the settings without which a part has nothing to act on. */
static void put_companions(struct draft *draft, const struct part *part)
{
	static const char *const companions[][2] = {
		{"attack collude", "attacks.9.kind=equivocate; attacks.9.nodes=[0]"},
		{"attack early-block", "faults.9.kind=crash; faults.9.nodes=[1]"},
		{"attack false-field", "faults.9.kind=crash; faults.9.nodes=[1]"},
		{"attack skip-check", "workload.verify=challenge; workload.lazy=0.5"},
	};
	for (size_t i = 0; part != NULL && i < COUNT(companions); i++) {
		if (strcmp(part->name, companions[i][0]) == 0) {
			draft_put_all(draft, "%s", companions[i][1]);
		}
	}
}

static bool put_subjects(struct framed *framed, const struct subjects *subjects)
{
	const struct part *first = subjects->parts[0], *second = subjects->parts[1];
	char path[DRAFT_PATH] = "";
	if (second != NULL && is_nested(first)) { /* which can then choose the other part as its owner */
		first = subjects->parts[1];
		second = subjects->parts[0];
	}
	bool fits = true;
	if (first != NULL && subjects->slot_i != ANY_SLOT) {
		fits = part_put_at(&framed->draft, first, subjects->slot_i, path);
	} else if (first != NULL) {
		fits = part_put(&framed->draft, first, subjects->variety, path);
	}
	fits = fits && (second == NULL || part_put(&framed->draft, second, subjects->variety, path));
	put_companions(&framed->draft, first);
	put_companions(&framed->draft, second);
	if (fits && subjects->param != NULL) {
		put_condition(&framed->draft, subjects, path);
		remove_rival(&framed->draft, subjects->param, path);
		path_join(framed->key, path, subjects->param->name);
		draft_put(&framed->draft, framed->key, "%s", subjects->value)->is_subject = true;
	}
	return fits;
}

/* Does the text name a subject's key, between a space and `ending`? Then `why` gets the key and the reason. */
static bool names_subject(
	struct framed *framed, const char *text, const char *start, const char *ending, const char *reason)
{
	for (size_t i = 0; i < framed->draft.n; i++) {
		const char *path = framed->draft.entries[i].path, *kind = strstr(path, ".kind");
		const int n = (int)(kind != NULL ? (size_t)(kind - path) : strlen(path));
		char phrase[DRAFT_PATH + 40];
		snprintf(phrase, sizeof(phrase), "%s%.*s%s", start, n, path, ending);
		if (framed->draft.entries[i].is_subject && strstr(text, phrase) != NULL) {
			snprintf(framed->why, sizeof(framed->why), "%.*s %s", n, path, reason);
			return true;
		}
	}
	return false;
}

/* Runs an accepted scenario, and corrects its fit. An extreme value of a key may rightly keep its part from acting. */
static void run_framed(struct framed *framed, const struct scenario_file *file, bool must_act)
{
	FILE *nowhere = fopen("/dev/null", "w");
	assert(nowhere != NULL);
	scenario_print(file, 0, nowhere);
	fclose(nowhere);
	struct run_schemas schemas;
	run_schemas_init(&schemas, file);
	struct run_blocks blocks = {0};
	struct run_summary summary = {0};
	char error[256] = "", idle[sizeof(summary.idle_parts) + 16];
	const bool is_made = run_one(&(struct run_request){.file = file, .schemas = &schemas}, &blocks, &summary, error);
	if (!is_made || summary.verdict == VERDICT_FAILED) {
		memcpy(framed->why, is_made ? summary.verdict_reason : error, sizeof(framed->why));
		framed->fit = FIT_FAILS;
	} else if (must_act && framed->fit == FIT_ACTS) {
		snprintf(
			idle, sizeof(idle), " %s %s", summary.idle_parts, kpi_of(&summary, "decided") > 0 ? "" : "aggregator ");
		framed->fit = names_subject(framed, idle, " ", " ", "never took effect") ? FIT_DORMANT : FIT_ACTS;
	}
	run_blocks_finish(&blocks);
	run_schemas_finish(&schemas);
}

/* Checks the scenario of a frame, and runs it if it may be better than the best one. */
static void judge_frame(struct search *search, struct framed *framed)
{
	char *said = NULL;
	struct scenario_file *file = check_text(search->text, &said);
	framed->fit = FIT_REFUSED;
	framed->was_run = false;
	if (file != NULL && scenario_n_points(file) != 1) {
		framed->fit = FIT_FAILS;
		snprintf(framed->why, sizeof(framed->why), "the point is lost");
	} else if (file != NULL) {
		framed->fit = names_subject(framed, said, "`", "` has no effect", "cannot act, says `check`") ? FIT_IDLE
																									  : FIT_ACTS;
		framed->was_run = framed->fit > search->best->fit && scenario_command(scenario_point(file, 0), 0) == NULL;
	}
	if (framed->was_run) {
		isolated_allow(search->subjects->seconds > 0 ? search->subjects->seconds : ISOLATED_SECONDS);
		run_framed(framed, file, search->subjects->param == NULL);
	}
	scenario_close(file);
	free(said);
}

static bool is_new(struct search *search, const char *text)
{
	const uint64_t hash = XXH3_64bits(text, strlen(text));
	for (size_t i = 0; i < search->n_tried; i++) {
		if (search->tried[i] == hash) {
			return false;
		}
	}
	assert(search->n_tried < TRIED_MAX);
	search->tried[search->n_tried++] = hash;
	return true;
}

/* A subject that replaces the frame's application or protocol removes their keys, which it may need too. */
static void restore_extras(struct draft *draft, struct frame frame, const struct subjects *subjects)
{
	for (size_t i = 0; i < COUNT(extras) && subjects->param == NULL; i++) {
		if ((frame.extras >> i & 1) != 0 && strstr(extras[i], ".kind=") == NULL) {
			draft_put_all(draft, "%s", extras[i]);
		}
	}
}

static void try_frame(struct search *search, struct frame frame)
{
	static struct framed framed;
	if (search->best->fit >= FIT_ACTS) {
		return;
	}
	if (search->subjects->application > 0) {
		frame.application = search->subjects->application - 1;
	}
	if (search->subjects->protocol != NULL) {
		frame.protocol = 0;
	}
	put_frame(&framed.draft, frame);
	if (search->subjects->protocol != NULL) {
		draft_put(&framed.draft, "protocol.kind", "%s", search->subjects->protocol)->is_subject = false;
	}
	if (!put_subjects(&framed, search->subjects)) {
		return;
	}
	restore_extras(&framed.draft, frame, search->subjects);
	if (frame.occasion != NULL) {
		draft_put_all(&framed.draft, "%s", frame.occasion);
		if (draft_find(&framed.draft, "attacks.0", "nodes") != NULL) {
			draft_remove(&framed.draft, "attacks.0.count");
		}
	}
	draft_text(&framed.draft, search->text);
	if (!is_new(search, search->text)) {
		return;
	}
	judge_frame(search, &framed);
	if (framed.fit > search->best->fit) {
		*search->best = framed;
		search->frame = frame;
	}
}

size_t frames_n_applications(void)
{
	return COUNT(applications) + n_parts_of(&workload_registry);
}

/* Tries each other application and protocol in the frame. */
static void vary(struct search *search, struct frame frame)
{
	for (size_t i = 0, n = frames_n_applications(); i < n; i++) {
		try_frame(search, (struct frame){i, frame.protocol, frame.extras});
	}
	for (size_t i = 1, n = n_parts_of(&protocol_registry); i <= n; i++) {
		try_frame(search, (struct frame){frame.application, i, frame.extras});
	}
}

static void try_extras(struct search *search, struct frame frame)
{
	for (size_t i = 0; i < COUNT(extras); i++) {
		try_frame(search, (struct frame){frame.application, frame.protocol, frame.extras | 1U << i});
	}
}

static void try_occasions(struct search *search, struct frame frame)
{
	for (size_t i = 0; i < 2 * COUNT(occasions); i++) {
		const struct part *part = search->subjects->parts[i % 2];
		if (part != NULL && strstr(part->name, occasions[i / 2].part) == part->name) {
			frame.occasion = occasions[i / 2].settings;
			try_frame(search, frame);
		}
	}
}

/* Runs the best frame again with all tables, whose long list would slow down the search. */
static void try_all_tables(struct search *search)
{
	static struct framed framed, nothing;
	struct framed *best = search->best;
	framed = *best;
	draft_record_all(&framed.draft);
	draft_text(&framed.draft, search->text);
	search->best = &nothing;
	judge_frame(search, &framed);
	if (framed.fit == FIT_FAILS) {
		*best = framed;
	}
}

/* By part. A process that replaces a crashed one finds them here. */
static struct home {
	bool is_known;
	struct frame frame;
} * homes;

void frames_init(void)
{
	if (homes == NULL) {
		homes = isolated_share(PARTS_MAX * sizeof(*homes));
	}
}

/* The simplest frame in which the part acts alone. */
static struct frame home_of(const struct part *part, char text[DRAFT_TEXT])
{
	static struct framed best;
	if (part == NULL) {
		return (struct frame){0};
	}
	size_t n = 0;
	const ptrdiff_t part_i = part - parts_all(&n);
	if (!homes[part_i].is_known) {
		best.fit = FIT_APART;
		struct search search = {&(struct subjects){.parts = {part}, .slot_i = ANY_SLOT}, &best, .text = text};
		try_frame(&search, (struct frame){0});
		try_extras(&search, (struct frame){0});
		vary(&search, (struct frame){0});
		for (unsigned i = 0; i < COUNT(extras) && (best.fit == FIT_REFUSED || best.fit == FIT_DORMANT); i++) {
			vary(&search, (struct frame){.extras = 1U << i});
		}
		homes[part_i].is_known = true;
		homes[part_i].frame = search.frame;
	}
	return homes[part_i].frame;
}

void frames_search(const struct subjects *subjects, struct framed *best, char text[DRAFT_TEXT])
{
	const struct frame a = home_of(subjects->parts[0], text), b = home_of(subjects->parts[1], text);
	const struct frame both = {a.application != 0 ? a.application : b.application,
		a.protocol + (a.protocol == 0) * b.protocol, a.extras | b.extras};
	best->fit = FIT_APART;
	best->was_run = false;
	struct search search = {subjects, best, .text = text};
	try_frame(&search, (struct frame){subjects->variety % frames_n_applications(), both.protocol, both.extras});
	try_frame(&search, both);
	if (best->fit == FIT_REFUSED && subjects->param != NULL && strcmp(subjects->value, "none") == 0) {
		return; /* which most keys refuse in any frame */
	}
	try_frame(&search, (struct frame){b.application, b.protocol, both.extras});
	if (best->fit == FIT_DORMANT) {
		try_occasions(&search, both);
		try_occasions(&search, search.frame);
		try_extras(&search, search.frame);
	}
	vary(&search, both);
	try_extras(&search, best->fit >= FIT_IDLE ? search.frame : both);
	if (both.extras != 0) { /* one part may refuse the extra that the other prefers, as an exchange refuses gossip */
		try_extras(&search, (struct frame){both.application, both.protocol});
	}
	if (best->fit == FIT_DORMANT) {
		try_occasions(&search, search.frame);
		struct subjects in_next_slot = *subjects;
		in_next_slot.variety++;
		search.subjects = &in_next_slot;
		try_frame(&search, (struct frame){0, both.protocol, both.extras});
		search.subjects = subjects;
	}
	if (best->was_run && (subjects->variety >> 16 & 1) != 0 && draft_find(&best->draft, "", "record") == NULL) {
		try_all_tables(&search); /* in every other case */
	}
}
