/* Searches the attack that makes a KPI worst, by successive halving. */
#include "studies/worst_case.h"

#include "attack_space.h"
#include "attacks/choose.h"
#include "fitting_attacks.h"
#include "workloads/items.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "studies/shared_batches.h"
#include "protocols/protocol.h"
#include "protocols/questions.h"
#include "scenarios/plugin_settings.h"
#include "sim/random.h"
#include "workloads/models.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#define FIRST_ROUND .3 /* its share of the runs; the later rounds have equal shares of the rest */
#define BATCH 512      /* runs; an interrupted search repeats at most so many */
#define ENTRANTS_MIN 8
#define KINDS_CHANGED 6    /* so many of the worst kinds get changed copies, even if they are behind */
#define HARM_OF_GAPS 1e300 /* unfinished work is worse than any value of the finished work */
#define HANDICAP .01       /* share of its effect that a second attack, a time window or `heard_by` must add */
#define PAIRS .15          /* share of changed attacks that get a second one beside them */
#define PLANNED 12         /* a round has one turn of planned changes for so many entrants */

/* The runs of each attack in each round, if the round has enough for ENTRANTS_MIN attacks. */
static const unsigned replications[] = {1, 2, 2, 3, 4, 6, 10, 16};
#define ROUNDS (sizeof(replications) / sizeof(replications[0]))

struct entrant {
	struct attack_choice choice;
	double harm;   /* the mean of the KPI, larger for worse; -INFINITY: undefined, or as without the attack */
	size_t number; /* in its round */
};

/* The entrants of a round, which all differ. */
struct field {
	struct entrant *entrants;
	size_t n, n_wanted;
	uint64_t *seen; /* n_wanted words, with a bit set for the hash of each text */
};

/* The worst attack of each kind, in the order in which the kinds left the search, last first. */
struct kinds {
	struct entrant worst[WORST_ATTACKS_MAX];
	size_t n;
};

struct search {
	const struct worst_case_request *request;
	struct worst_case *result;
	struct attack_space space;
	struct scenario_file *bare; /* the scenario without an attack, for the schemas */
	struct run_schemas schemas;
	size_t kpi;
	double sign; /* 1: a large KPI is worse */
	struct random_stream stream;
	uint64_t n_runs;
	size_t n_turns; /* of planned changes */
	char *honest;   /* the scenario's `attacks` without a lie */
	bool any_value; /* some run had a value of the KPI */
};

struct outcome {
	double value;    /* of the KPI; NaN: it is undefined, or the run failed */
	int ending;      /* enum worst_ending; WORST_ENDINGS: another one */
	bool has_gap;    /* the KPI leaves out work of this run */
	char error[256]; /* of WORST_FAILED */
};

/* Runs that threads and ranks share, batch by batch. */
struct round {
	struct search *search;
	char *const *attacks;
	size_t n_attacks;
	uint64_t n_replications, seed;
	struct outcome *outcomes; /* by attack and replication */
	struct model_cache *models;
	size_t first; /* of the current batch */
};

/* Runs the scenario with this attack. */
static struct outcome run_once(const struct round *round, const char *attacks, uint64_t replication, size_t kpi)
{
	const struct search *search = round->search;
	struct outcome outcome = {.value = NAN, .ending = WORST_ENDINGS};
	struct scenario_file *file = scenario_attacked(search->request, attacks, round->seed);
	if (file == NULL) {
		return outcome;
	}
	struct run_request request = {.file = file,
		.schemas = &search->schemas,
		.replication = replication,
		.memory = {memory_of_machine(), search->request->n_threads},
		.models = round->models};
	struct run_blocks blocks = {0};
	struct run_summary summary;
	if (run_one(&request, &blocks, &summary, outcome.error)) {
		outcome.value = summary.kpis[kpi];
		/* A late attack looks like a growing queue, so a run that has answered everything counts by its value. */
		outcome.has_gap = summary.left.evidence != EVIDENCE_GROWTH &&
			kpi_has_sure_gap(&search->schemas.kpis, &summary, kpi);
		if (isnan(outcome.value) && summary.left.has_diverged &&
			(search->schemas.kpis.kpis[kpi]->traits & KPI_OVERFLOWS) != 0) {
			outcome.value = HARM_OF_GAPS;
		}
		const bool has_halted = summary.left.is_sure && summary.left.evidence != EVIDENCE_NONE &&
			(summary.left.cause == CAUSE_HALTED || summary.left.cause == CAUSE_STARVED);
		outcome.ending = summary.verdict == VERDICT_STALLED || (summary.verdict != VERDICT_UNSAFE && has_halted)
			? WORST_STALLED
			: summary.verdict == VERDICT_UNSAFE ? WORST_UNSAFE
												: WORST_ENDINGS;
	} else {
		outcome.ending = WORST_FAILED;
	}
	run_blocks_finish(&blocks);
	scenario_close(file);
	return outcome;
}

/* A KPI of one run before the search. */
static double first_value(struct search *search, const char *attacks, size_t kpi)
{
	const struct round round = {.search = search, .seed = 1};
	return run_once(&round, attacks, 0, kpi).value;
}

static thread_local const char *running; /* for the crash handler */

const char *worst_case_running(void)
{
	return running;
}

static size_t execute(void *context, size_t in_batch, bool *is_last)
{
	struct round *round = context;
	size_t i = round->first + in_batch;
	running = round->attacks[i / round->n_replications];
	round->outcomes[i] = run_once(round, running, i % round->n_replications, round->search->kpi);
	return sizeof(struct outcome);
}

static void condense(void *context, size_t n, FILE *record)
{
	const struct round *round = context;
	fwrite(&round->outcomes[round->first], sizeof(struct outcome), n, record);
}

static void show_progress(void *context, size_t n_begun)
{
	const struct round *round = context;
	const struct worst_case_request *request = round->search->request;
	request->progress(request->context, round->search->n_runs + round->first + n_begun);
}

/* Runs are numbered through all rounds. */
static void run_batches(struct round *round)
{
	const struct worst_case_request *request = round->search->request;
	size_t n = round->n_attacks * round->n_replications;
	for (; round->first < n; round->first += BATCH) {
		const struct shared_batch batch = {.context = round,
			.first_run = round->search->n_runs + round->first,
			.n_runs = n - round->first < BATCH ? n - round->first : BATCH,
			.n_threads = request->n_threads,
			.outcomes = &round->outcomes[round->first],
			.outcome_size = sizeof(struct outcome),
			.execute = execute,
			.condense = condense,
			.progress = show_progress};
		size_t n_bytes;
		void *record = shared_batch_run(request->sharing, &batch, &n_bytes);
		assert(record != NULL); /* all ranks end at the same run */
		assert(n_bytes == batch.n_runs * batch.outcome_size);
		memcpy(batch.outcomes, record, n_bytes);
		free(record);
	}
}

static char *text_of(const struct search *search, const struct attack_choice *choice)
{
	return attacks_text(&search->space, choice);
}

/* The mean KPI of an attack; NaN: undefined. */
static double mean_of(const struct round *round, size_t attack)
{
	double sum = 0, n_defined = 0;
	for (uint64_t r = 0; r < round->n_replications; r++) {
		double value = round->outcomes[attack * round->n_replications + r].value;
		sum += isnan(value) ? 0 : value;
		n_defined += !isnan(value);
	}
	return sum / n_defined;
}

/* The share of an attack's runs in which the KPI leaves work out. */
static double share_with_gaps(const struct round *round, size_t attack)
{
	double n = 0;
	for (uint64_t r = 0; r < round->n_replications; r++) {
		n += round->outcomes[attack * round->n_replications + r].has_gap;
	}
	return n / (double)round->n_replications;
}

/* Keeps the first attack that ends a run in each way. The runs of honest validators are the last ones of the round. */
static void note_endings(const struct round *round)
{
	struct worst_case *result = round->search->result;
	size_t n_runs = round->n_attacks * round->n_replications;
	bool anyway[WORST_ENDINGS + 1] = {[WORST_ENDINGS] = true};
	for (size_t i = n_runs - round->n_replications; i < n_runs; i++) {
		anyway[round->outcomes[i].ending] = true;
	}
	for (size_t i = 0; i < n_runs; i++) {
		const struct outcome *outcome = &round->outcomes[i];
		if (!anyway[outcome->ending] && result->endings[outcome->ending] == NULL) {
			result->endings[outcome->ending] = memory_copy_text(round->attacks[i / round->n_replications]);
			if (outcome->ending == WORST_FAILED) {
				snprintf(result->error, sizeof(result->error), "%s", outcome->error);
			}
		}
	}
}

/* Runs each attack, and honest validators, with the same random numbers. Writes the mean harm. */
static void run_round(struct search *search, struct entrant *entrants, size_t n, uint64_t n_replications, uint64_t seed)
{
	char **attacks = memory_zeroed(n + 1, sizeof(*attacks));
	struct round round = {.search = search,
		.attacks = attacks,
		.n_attacks = n + 1,
		.n_replications = n_replications,
		.seed = seed,
		.outcomes = memory_zeroed((n + 1) * n_replications, sizeof(struct outcome)),
		.models = model_cache_create(MODEL_CACHE_BYTES)};
	for (size_t i = 0; i < n; i++) {
		attacks[i] = text_of(search, &entrants[i].choice);
	}
	attacks[n] = search->honest;
	run_batches(&round);
	note_endings(&round);
	/* A search for the largest error would otherwise end at the first attack that halts the service. The ranking names such attacks. */
	const struct kpi_meaning meaning = kpi_meaning_of(search->schemas.kpis.kpis[search->kpi]);
	for (size_t i = 0; i < n; i++) {
		double mean = mean_of(&round, i);
		bool changes = !isnan(mean) && mean != mean_of(&round, n);
		const struct attack_choice *choice = &entrants[i].choice;
		double extras = (double)choice->n - 1 + (choice->from > 0 || choice->until < 1) +
			(choice->heard != HEARD_BY_ALL);
		double handicap = HANDICAP * extras * fmax(fabs(mean - mean_of(&round, n)), 0);
		entrants[i].harm = changes ? search->sign * mean - handicap : -INFINITY;
		if (!kpi_is_error(&meaning) && share_with_gaps(&round, i) > 0 && share_with_gaps(&round, n) == 0) {
			entrants[i].harm = HARM_OF_GAPS * share_with_gaps(&round, i) * (1 - HANDICAP * extras);
		}
		search->any_value |= !isnan(mean);
		free(attacks[i]);
	}
	search->n_runs += (n + 1) * n_replications;
	search->request->progress(search->request->context, search->n_runs);
	model_cache_destroy(round.models);
	free(round.outcomes);
	free(attacks);
}

static int worst_first(const void *a, const void *b)
{
	const struct entrant *x = a, *y = b;
	if (x->harm != y->harm) {
		return x->harm < y->harm ? 1 : -1;
	}
	return (x->number > y->number) - (x->number < y->number);
}

/* Puts the kinds of a round, whose entrants are in order, before those of earlier rounds. */
static void keep_kinds(struct kinds *kinds, const struct entrant *entrants, size_t n)
{
	struct kinds all = {.n = 0};
	for (size_t i = 0; i < n + kinds->n && all.n < WORST_ATTACKS_MAX; i++) {
		const struct entrant *next = i < n ? &entrants[i] : &kinds->worst[i - n];
		bool known = next->choice.n > 1 && i > 0 &&
			i < n; /* of pairs, only the worst attack of a round is interesting */
		for (size_t k = 0; k < all.n && !known; k++) {
			known = attack_choice_alike(&all.worst[k].choice, &next->choice);
		}
		if (!known) {
			all.worst[all.n++] = *next;
		}
	}
	*kinds = all;
}

static struct field field_make(size_t n_wanted)
{
	return (struct field){.entrants = memory_zeroed(n_wanted, sizeof(struct entrant)),
		.n_wanted = n_wanted,
		.seen = memory_zeroed(n_wanted, sizeof(uint64_t))};
}

static void field_finish(struct field *field)
{
	free(field->entrants);
	free(field->seen);
}

/* Adds the attack, unless the field is full or has it. */
static void enter(const struct search *search, struct field *field, const struct attack_choice *choice)
{
	char *text = text_of(search, choice);
	uint64_t hash = XXH3_64bits(text, strlen(text));
	uint64_t *word = &field->seen[(hash >> 32) % field->n_wanted];
	uint64_t bits = UINT64_C(1) << (hash & 63) | UINT64_C(1) << (hash >> 6 & 63) | UINT64_C(1) << (hash >> 12 & 63);
	free(text);
	if (field->n < field->n_wanted && (*word & bits) != bits) {
		*word |= bits;
		field->entrants[field->n] = (struct entrant){.choice = *choice, .number = field->n};
		field->n++;
	}
}

/* A number below n; small ones are more likely. */
static size_t draw_rank(struct search *search, size_t n)
{
	double u = random_unit(&search->stream);
	return (size_t)(u * u * u * (double)n);
}

/* A changed copy of an attack, or sometimes a pair with one of another kind. */
static struct attack_choice changed(
	struct search *search, const struct attack_choice *from, const struct kinds *kinds, double step)
{
	struct attack_choice choice = *from;
	const struct attack_choice *other = &kinds->worst[random_below(&search->stream, kinds->n)].choice;
	if (choice.n == 1 && other->n == 1 && random_unit(&search->stream) < PAIRS && !attack_choice_alike(from, other)) {
		return attack_choice_pair(from, other);
	}
	attack_choice_change(&search->space, &choice, step, &search->stream);
	return choice;
}

/* Enters the changes that chance would seldom bring:
 *
 * 1. Damage often grows with a number up to a cliff, such as a timeout. The worst kinds get a neighbour on each side: first at
 *    the ends of the range, then at a distance that halves with each round.
 * 2. The worst attack moves to each validator in turn.
 * 3. It gets each other kind in turn beside it. That kind has its defaults, since the settings that are worst alone often
 *    silence the attacker.
 * 4. The next worst kinds start late, after the attackers have earned trust.
 * 5. The worst attack moves to the validators with the largest stakes. */
static void enter_planned(struct search *search, struct field *field, const struct kinds *kinds, unsigned round)
{
	const struct attack_space *space = &search->space;
	const struct attack_choice *worst = &kinds->worst[0].choice;
	double step = round == 1 ? 1 : .5 / (1U << round);
	for (size_t i = 0; i < kinds->n && i <= field->n_wanted / PLANNED; i++) {
		struct attack_choice neighbours[2];
		attack_choice_neighbours(space, &kinds->worst[i].choice, step, &search->stream, neighbours);
		enter(search, field, &neighbours[0]);
		enter(search, field, &neighbours[1]);
		size_t turn = ++search->n_turns;
		struct attack_choice moved = attack_choice_moved(space, worst, turn);
		enter(search, field, &moved);
		size_t kind = kinds->worst[turn % kinds->n].choice.parts[0].kind;
		if (kind != worst->parts[0].kind) {
			struct attack_choice plain = attack_choice_plain(space, kind);
			struct attack_choice pair = attack_choice_pair(worst, &plain);
			enter(search, field, &pair);
		}
		if (i > 0) {
			struct attack_choice late = attack_choice_late(&kinds->worst[i].choice, round - 1);
			enter(search, field, &late);
		}
	}
	if (space->stakes != NULL) {
		struct attack_choice richest = *worst;
		richest.attackers = ATTACKERS_RICHEST;
		enter(search, field, &richest);
	}
}

/* Fills a third of the field with the worst attacks and the worst of each kind, and the rest with changed copies of such
 * attacks. The worst of all also runs without its time window, and with a late start. The n entrants of the last round are in order. */
static void enter_next(struct search *search, struct field *field, const struct entrant *last, size_t n,
	const struct kinds *kinds, unsigned round)
{
	size_t n_old = (field->n_wanted + 2) / 3;
	struct attack_choice always = last->choice;
	always.from = 0;
	always.until = 1;
	enter(search, field, &last->choice);
	enter(search, field, &always);
	struct attack_choice late = attack_choice_late(&last->choice, round - 1);
	enter(search, field, &late);
	n_old++; /* the late start takes the place of a changed copy */
	for (size_t i = 0; i < n && field->n < n_old; i++) {
		enter(search, field, &last[i].choice);
		if (i + 1 < kinds->n) {
			enter(search, field, &kinds->worst[i + 1].choice);
		}
	}
	enter_planned(search, field, kinds, round);
	size_t n_parents = n < n_old ? n : n_old;
	size_t n_kinds = kinds->n < KINDS_CHANGED ? kinds->n : KINDS_CHANGED;
	for (size_t i = 0; i < 20 * field->n_wanted && field->n < field->n_wanted; i++) {
		const struct entrant *parent = i % 2 == 0 ? &last[draw_rank(search, n_parents)]
												  : &kinds->worst[random_below(&search->stream, n_kinds)];
		struct attack_choice choice = changed(search, &parent->choice, kinds, .5 / round);
		enter(search, field, &choice);
	}
}

/* The stakes of the rules, or else those of the protocol. NULL: they are equal. */
static const double *unequal_stakes(const struct scenario *point)
{
	const struct number_list *stakes = point->stakes.n > 0 ? &point->stakes
														   : protocol_traits_of(&point->protocol).power;
	bool differ = false;
	for (size_t i = 1; stakes != NULL && stakes->n == (size_t)point->n_validators && i < stakes->n; i++) {
		differ |= stakes->numbers[i] != stakes->numbers[0];
	}
	return differ ? stakes->numbers : NULL;
}

/* Finds the attacks that fit the scenario, and the length of a run without them. */
static void open_space(struct search *search)
{
	const struct worst_case_request *request = search->request;
	const struct scenario *point = scenario_point(request->file, request->point);
	const struct protocol *protocol = (const void *)point->protocol.plugin;
	sim_time timeout_ns = protocol_patience_of(protocol, point->protocol.settings).least_ns;
	struct attack_space *space = &search->space;
	*space = (struct attack_space){.n_validators = (uint32_t)point->n_validators,
		.n_clients = point->shape.n_clients,
		.n_liars = request->n_liars,
		.has_leader = protocol->leader_based,
		.has_order = protocol->ordered,
		.stakes = unequal_stakes(point),
		.lowest = request->lowest,
		.highest = request->highest,
		.within = request->within,
		.scale = request->within,
		.delay_ns = fmax((double)point->shape.delay_p999_ns, SIM_MS),
		.timeout_ns = timeout_ns == SIM_NEVER ? 0 : (double)timeout_ns};
	const struct items_app *items = items_of((const void *)point->workload.plugin);
	if (space->scale == 0 && items != NULL && items->data != NULL) {
		space->scale = (items->data->high - items->data->low) / 10;
	}
	space->lasts_s = first_value(search, "[]", (size_t)kpi_find(&search->schemas.kpis, "simulated_s"));
	fitting_attacks_find(space, request, search->result);
}

/* A backdoor's success is measured only if the scenario names its trigger, which nobody needs to plant. */
static void try_unplanted(struct search *search, struct worst_case *result)
{
	struct attack_space empty = search->space;
	empty.n_liars = 0;
	for (size_t i = 0; i < empty.n; i++) {
		if (empty.kinds[i].attack->backdoor == NULL) {
			continue;
		}
		struct attack_choice choice = attack_choice_plain(&empty, i);
		choice.attackers = ATTACKERS_DRAWN;
		char *text = attacks_text(&empty, &choice);
		if (!isnan(first_value(search, text, search->kpi))) {
			free(result->honest);
			result->honest = text;
			return;
		}
		free(text);
	}
}

/* Writes the attacks of a run without lies. Some KPIs, such as the attackers' share of all rewards, need attackers. */
static void find_honest(struct search *search, struct worst_case *result)
{
	static const char *const harmless[] = {
		"[]", "[{kind: inflation, count: %u, share: 0}]", "[{kind: replay, count: %u, probability: 0}]"};
	for (size_t i = 0; i < sizeof(harmless) / sizeof(harmless[0]); i++) {
		char text[100];
		snprintf(text, sizeof(text), harmless[i], search->request->n_liars);
		bool defined = !isnan(first_value(search, text, search->kpi));
		if (i == 0 || defined) {
			free(result->honest);
			result->honest = memory_copy_text(text);
		}
		if (defined) {
			return;
		}
	}
	try_unplanted(search, result);
}

/* A small trigger, such as the default one, may hide that a rule lets backdoors in. */
static void enter_large_triggers(const struct search *search, struct field *field)
{
	for (size_t i = 0; i < search->space.n; i++) {
		struct attack_choice choice = attack_choice_plain(&search->space, i);
		if (search->space.kinds[i].n_features > 0 && attack_choice_combine(&search->space, &choice, 0)) {
			enter(search, field, &choice);
		}
	}
}

/* Each attack on predictions with its defaults and a late start. A rule may withstand it only from the beginning. */
static void enter_late(const struct search *search, struct field *field)
{
	for (size_t i = 0; i < search->space.n; i++) {
		if (attack_on_predictions(search->space.kinds[i].attack)) {
			struct attack_choice plain = attack_choice_plain(&search->space, i);
			struct attack_choice late = attack_choice_late(&plain, 0);
			enter(search, field, &late);
		}
	}
}

/* Adds an attack beyond the field's size. */
static void enter_beyond(struct field *field, struct attack_choice choice)
{
	field->entrants = memory_resize(field->entrants, (field->n + 1) * sizeof(*field->entrants));
	field->entrants[field->n] = (struct entrant){.choice = choice, .number = field->n};
	field->n++;
}

/* Pairs an attack on predictions with each attack that chooses the reports, at the first leaders. */
static void enter_with_leaders(const struct attack_space *space, struct field *field, const struct attack_choice *lie)
{
	for (size_t i = 0; i < space->n; i++) {
		const bool chooses = space->kinds[i].attack->ignores != NULL || space->kinds[i].attack->defers != NULL;
		struct attack_choice leader = attack_choice_plain(space, i);
		for (size_t k = 0; chooses && attack_choice_combine(space, &leader, k); k++) {
			enter_beyond(field, attack_choice_pair(&leader, lie));
		}
	}
}

/* A leader that chooses the reports does little harm alone, and would leave the search before it gets a partner. It gets
 * the worst false predictions so far, and a plain shift, since a robust aggregator may let none of them do harm alone. */
static void enter_choosing_leaders(const struct attack_space *space, struct field *field, const struct kinds *kinds)
{
	struct attack_choice shift;
	if (attack_choice_shift(space, &shift)) {
		enter_with_leaders(space, field, &shift);
	}
	for (size_t i = 0; i < kinds->n; i++) {
		if (attack_on_predictions(space->kinds[kinds->worst[i].choice.parts[0].kind].attack)) {
			enter_with_leaders(space, field, &kinds->worst[i].choice);
			break;
		}
	}
}

/* Each kind with its defaults, then late, then with each combination of words and list sizes, and then with drawn settings.
 * Kinds without parameters get fewer of these. */
static void enter_first(struct search *search, struct field *field)
{
	const struct attack_space *space = &search->space;
	const struct worst_case *similar = search->request->similar;
	for (size_t i = 0; similar != NULL && similar->n_kinds == space->n && i < similar->n; i++) {
		enter(search, field, &similar->choices[i]);
	}
	for (size_t i = 0; i < 50 * field->n_wanted && field->n < field->n_wanted; i++) {
		if (i == space->n) {
			enter_large_triggers(search, field);
			enter_late(search, field);
		}
		struct attack_choice choice = attack_choice_plain(space, i % space->n);
		if (i >= space->n && !attack_choice_combine(space, &choice, i / space->n - 1)) {
			attack_choice_draw(space, &choice, &search->stream);
		}
		if (i < space->n || space->kinds[i % space->n].n_params > 0 || i / space->n % 4 == 2) {
			enter(search, field, &choice);
		}
	}
}

/* Adds the attack beyond the field's size, if the scenario accepts it and if it differs from the one it was made of. */
static void enter_heard(
	const struct search *search, struct field *field, const struct attack_choice *from, enum lies_heard heard)
{
	struct attack_choice choice = *from;
	choice.heard = heard;
	char *text = text_of(search, &choice), *before = text_of(search, from);
	struct scenario_file *file = strcmp(text, before) == 0 ? NULL : scenario_attacked(search->request, text, 1);
	if (file != NULL) {
		enter_beyond(field, choice);
		scenario_close(file);
	}
	free(text);
	free(before);
}

static bool equivocates(const struct search *search, size_t kind)
{
	const struct attack *attack = search->space.kinds[kind].attack;
	if (attack->groups == NULL) {
		return false;
	}
	const struct attack_choice plain = attack_choice_plain(&search->space, kind);
	char *text = text_of(search, &plain);
	struct scenario_file *file = scenario_attacked(search->request, text, 1);
	assert(file != NULL); /* the space has only attacks that fit */
	const bool does = attack_equivocates(attack, scenario_point(file, 0)->attacks.values[0].settings);
	scenario_close(file);
	free(text);
	return does;
}

/* Gives each lie two faces. A protocol with an order lets only one of them count, unless its leader equivocates. */
static void enter_two_faces(const struct search *search, struct field *field)
{
	const struct attack_space *space = &search->space;
	const struct protocol *protocol =
		(const void *)scenario_point(search->request->file, search->request->point)->protocol.plugin;
	size_t equivocator = protocol->ordered ? 0 : space->n;
	while (equivocator < space->n && !equivocates(search, equivocator)) {
		equivocator++;
	}
	for (size_t i = 0; i < space->n; i++) {
		struct attack_choice choice = attack_choice_plain(space, i);
		if (equivocator < space->n) {
			const struct attack_choice leader = attack_choice_plain(space, equivocator);
			choice = attack_choice_pair(&leader, &choice);
		}
		enter_heard(search, field, &choice, HEARD_BY_HALF);
	}
}

/* Adds lies that not all validators hear: one of each kind in the first round, and later the worst attack with its other
 * audiences. While all hear the worst attack, this happens only in every third round. */
static void enter_audiences(const struct search *search, struct field *field, const struct kinds *kinds, unsigned round)
{
	if (round == 1) {
		enter_two_faces(search, field);
		return;
	}
	const struct attack_choice *worst = &kinds->worst[0].choice;
	const bool is_due = worst->heard != HEARD_BY_ALL || round % 3 == 0;
	for (int heard = 0; heard < HEARD_WAYS && is_due; heard++) {
		enter_heard(search, field, worst, (enum lies_heard)heard);
	}
}

/* For most KPIs, a lie does most harm if all hear it. Lies with an audience therefore stay in the search only while one of
 * them is the worst attack. The n entrants are in order. Returns the number of those that stay. */
static size_t drop_audiences(struct entrant *entrants, size_t n)
{
	if (n == 0 || entrants[0].choice.heard != HEARD_BY_ALL) {
		return n;
	}
	size_t n_kept = 0;
	for (size_t i = 0; i < n; i++) {
		if (entrants[i].choice.heard == HEARD_BY_ALL) {
			entrants[n_kept++] = entrants[i];
		}
	}
	return n_kept;
}

/* Puts the entrants in order, and returns the number of those that have an effect. */
static size_t order_field(struct field *field)
{
	sort_stable(field->entrants, field->n, sizeof(*field->entrants), worst_first);
	size_t n = 0;
	while (n < field->n && field->entrants[n].harm > -INFINITY) {
		n++;
	}
	return n;
}

static void run_rounds(struct search *search, struct kinds *kinds)
{
	const struct worst_case_request *request = search->request;
	size_t n_first = (size_t)(FIRST_ROUND * (double)request->n_runs);
	size_t each = (request->n_runs - n_first) / (ROUNDS - 1), n_replications = 1;
	size_t n_least = search->space.n; /* each kind, and each backdoor with a large trigger */
	for (size_t i = 0; i < search->space.n; i++) {
		n_least += search->space.kinds[i].n_features > 0;
	}
	struct field field = field_make(n_first > n_least ? n_first : n_least);
	enter_first(search, &field);
	search->result->n_tried = field.n;
	for (unsigned round = 1;; round++) {
		const size_t n_usual = field.n;
		enter_audiences(search, &field, kinds, round);
		if (round % 3 == 1 && search->space.has_order) { /* a pair that loses one noisy round is gone */
			enter_choosing_leaders(&search->space, &field, kinds);
		}
		search->result->n_tried += field.n - n_usual;
		run_round(search, field.entrants, field.n, n_replications, random_replication_seed(request->seed, round) >> 32);
		size_t n = drop_audiences(field.entrants, order_field(&field));
		keep_kinds(kinds, field.entrants, n);
		if (kinds->n == 0 || round == ROUNDS) {
			break;
		}
		size_t n_next = each / replications[round];
		struct field next = field_make(n_next > ENTRANTS_MIN ? n_next : ENTRANTS_MIN);
		if (n > 0) {
			enter_next(search, &next, field.entrants, n, kinds, round);
		} else {
			enter_next(search, &next, kinds->worst, kinds->n, kinds, round);
		}
		search->result->n_tried += next.n - (next.n + 2) / 3;
		n_replications = each / next.n_wanted + (each < next.n_wanted);
		field_finish(&field);
		field = next;
	}
	field_finish(&field);
}

/* A digest of the scenario with this attack and all defaults. */
static uint64_t settings_digest(const struct search *search, const char *attacks)
{
	struct scenario_file *file = scenario_attacked(search->request, attacks, 1);
	if (file == NULL) {
		return XXH3_64bits(attacks, strlen(attacks));
	}
	char *text = NULL;
	size_t size;
	FILE *out = must(open_memstream(&text, &size));
	scenario_print(file, 0, out);
	fclose(out);
	uint64_t digest = XXH3_64bits(must(text), size);
	free(text);
	scenario_close(file);
	return digest;
}

/* An attack of the scenario can have the same settings as one of the registry. The result has it once. */
static void report_kinds(const struct search *search, const struct kinds *kinds, struct worst_case *result)
{
	uint64_t digests[WORST_ATTACKS_MAX];
	result->choices = memory_zeroed(kinds->n, sizeof(*result->choices));
	for (size_t i = 0; i < kinds->n; i++) {
		char *text = text_of(search, &kinds->worst[i].choice);
		digests[result->n] = settings_digest(search, text);
		size_t same = 0;
		while (digests[same] != digests[result->n]) {
			same++;
		}
		if (same < result->n) {
			free(text);
			continue;
		}
		result->choices[result->n] = kinds->worst[i].choice;
		result->attacks[result->n++] = text;
	}
}

void worst_case_search(const struct worst_case_request *request, struct worst_case *result)
{
	struct search search = {
		.request = request, .result = result, .stream = random_stream_make(request->seed, RANDOM_ANALYSIS, 0)};
	*result = (struct worst_case){0};
	search.bare = scenario_attacked(request, "[]", 1);
	run_schemas_init(&search.schemas, search.bare);
	search.kpi = (size_t)kpi_find(&search.schemas.kpis, request->kpi);
	search.sign = search.schemas.kpis.kpis[search.kpi]->more_is_better ? -1 : 1;
	open_space(&search);
	find_honest(&search, result);
	search.honest = result->honest;
	result->n_kinds = search.space.n;
	struct kinds kinds = {.n = 0};
	if (search.space.n > 0) {
		run_rounds(&search, &kinds);
	}
	if (kinds.n == 0 && search.any_value) {
		kinds.worst[kinds.n++].choice = attack_choice_plain(&search.space, 0);
	}
	report_kinds(&search, &kinds, result);
	result->n_runs = search.n_runs;
	run_schemas_finish(&search.schemas);
	scenario_close(search.bare);
	for (size_t i = 0; i < search.space.n; i++) {
		attack_kind_finish(&search.space.kinds[i]);
	}
}

void worst_case_finish(struct worst_case *result)
{
	for (size_t i = 0; i < result->n; i++) {
		free(result->attacks[i]);
	}
	for (size_t i = 0; i < WORST_ENDINGS; i++) {
		free(result->endings[i]);
	}
	free(result->choices);
	free(result->honest);
}
