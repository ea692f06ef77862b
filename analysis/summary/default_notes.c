/* Puts the defaults that decide a KPI into words, in one note. */
#include "deciding_defaults.h"
#include "summary_runs.h"

#include "base/memory.h"
#include "base/text_wrap.h"
#include "scenarios/as_data.h"

#define KPIS_NAMED 3
#define TYPICAL_SCALE 0.9 /* below it, the quoted run overstates the mean */
/* A smaller share of the wait is not quoted. It may be a nominal one, or make the default look harmless. */
#define TOLD_SHARE 0.3

static bool is_marked(const struct summary *summary, size_t point, const struct run_values *unused, const void *context)
{
	return ((const bool *)context)[point];
}

/* The share of corrupted decisions does not show that the key would also lower it under another defence. */
static bool is_comparable(const struct summary *summary, const struct suspect *suspect, size_t point)
{
	const struct scenario *own = scenario_point(summary->file, suspect->point),
						  *other = scenario_point(summary->file, point);
	return strcmp(suspect->acted.deed, "corruption_rate") != 0 ||
		(own->scorer.plugin == other->scorer.plugin && own->aggregator.plugin == other->aggregator.plugin);
}

/* Marks the points that leave the key to synod, and at which it acts at least half as much as at the suspect's own. False: the
 * table has none of them. */
static bool mark_points(const struct summary *summary, const struct suspect *suspect, bool *marks)
{
	bool is_shown = false;
	for (size_t point = 0; point < summary->n_points; point++) {
		const struct run_values *runs = &summary->runs[point * summary->n_replications];
		double excess = 0;
		for (size_t i = 0; i < summary->n_replications; i++) {
			excess += runs[i].present ? acted_key_share(runs[i].acted_keys, &suspect->acted) - suspect->acted.share / 2
									  : 0;
		}
		if ((excess > 0 || point == suspect->point) && !summary_omits(summary, point) &&
			is_comparable(summary, suspect, point) && scenario_leaves_auto(summary->file, point, suspect->acted.key)) {
			marks[point] = is_shown = true;
		}
	}
	return is_shown;
}

static struct note_phrase value_words(const struct kpi *kpi, double value)
{
	if (isnan(value)) {
		return note_phrase("undefined");
	}
	if (kpi->sort == SORT_SHARE) {
		return note_phrase("%.3g %%", 100 * value);
	}
	const char *unit = kpi->sort == SORT_TIME ? " s" : "";
	if (kpi->sort == SORT_TIME && value < 1) {
		value *= 1e3;
		unit = " ms";
	} else if (kpi->unit != NULL && strcmp(kpi->unit, "bytes") == 0 && value >= 1e5) {
		value /= 1e6;
		unit = " MB";
	}
	return note_phrase(fabs(value) >= 100 && fabs(value) < 1e9 ? "%.0f%s" : "%.3g%s", value, unit);
}

static struct note_phrase default_words(const struct suspect *suspect)
{
	const struct default_key *values = &suspect->values;
	return values->above[0] == '\0' ? note_phrase("%s", values->value)
									: note_phrase("%s, below `%s`", values->value, values->above);
}

/* The share of the latency that waited for the default, if a shorter one has lowered the latency; otherwise 0. It is the
 * smaller of two estimates: the runs' account, and the line through the two values of the default. */
static double waited_share(const struct summary *summary, const struct deciding_default *found, size_t latency)
{
	const struct suspect *suspect = &found->suspect;
	if (strcmp(suspect->acted.deed, DEED_WAITED) != 0 || found->rerun->side != DEFAULT_LOWER ||
		suspect->values.is_count) {
		return 0;
	}
	const double saved = 1 - found->rerun->kpis[latency] / summary->runs[suspect->run].values[latency];
	return fmin(suspect->acted.share, saved / (1 - 1. / DEFAULT_FACTOR));
}

static struct note_record note_of_unconfirmed(
	const struct deciding_default *found, const char *kpis, const char *others)
{
	static const char *const deeds[][2] = {{DEED_WAITED, "of the latency may have waited for it"},
		{DEED_SENT, "of the messages or transactions came from its timer"},
		{DEED_DISCARDED, "of the honest work was lost to it"}};
	const struct suspect *suspect = &found->suspect;
	const char *words = "of the occasions reached this limit";
	for (size_t i = 0; i < sizeof(deeds) / sizeof(*deeds); i++) {
		words = strcmp(deeds[i][0], suspect->acted.deed) == 0 ? deeds[i][1] : words;
	}
	return NOTE_ON(kpis, "default-suspected", suspect->acted.key, default_words(suspect).text,
		PHRASE("%.0f %%", 100 * suspect->acted.share), words, others);
}

/* "`a`", "`a` and `b`" or "`a`, `b` and `c`", for the first few KPIs. */
static struct note_phrase names_of(const struct summary *summary, const struct summary_columns *shown)
{
	struct note_phrase names = {""};
	for (size_t i = 0; i < shown->n && i < KPIS_NAMED; i++) {
		const char *joint = i + 1 == shown->n || i + 1 == KPIS_NAMED ? " and " : ", ";
		text_append(
			names.text, sizeof(names.text), "%s`%s`", i == 0 ? "" : joint, summary->kpis->kpis[shown->kpis[i]]->name);
	}
	return names;
}

/* `kpis` are those of all defaults in the note, and `others` has a sentence on each further default. */
static struct note_record note_of(
	const struct summary *summary, const struct deciding_default *found, const char *kpis, const char *others)
{
	const struct suspect *suspect = &found->suspect;
	if (found->rerun == NULL) {
		return note_of_unconfirmed(found, kpis, others);
	}
	const struct run_values *run = &summary->runs[suspect->run];
	const char *key = suspect->acted.key, *other = suspect->values.others[found->rerun->side];
	const struct note_phrase number = note_phrase(
		"%zu%s", suspect->run, suspect->scale < TYPICAL_SCALE ? ", in which it acted more than usual" : "");
	if (found->moves_verdict) {
		return NOTE_ON(kpis, "default-decides", key, default_words(suspect).text, "the verdict", other, "it",
			verdict_name(found->rerun->verdict), verdict_name(run->verdict), number.text, others);
	}
	const struct summary_columns shown = deciding_default_shown(summary, found);
	const size_t latency = (size_t)kpi_find(summary->kpis, "latency_mean_s");
	const double waited = summary_columns_have(&shown, latency) ? waited_share(summary, found, latency) : 0;
	const size_t at = waited >= TOLD_SHARE ? latency : shown.kpis[0];
	const struct kpi *kpi = summary->kpis->kpis[at];
	const struct note_phrase after = value_words(kpi, found->rerun->kpis[at]);
	const struct note_phrase before = value_words(kpi, run->values[at]);
	if (waited >= TOLD_SHARE) {
		return NOTE_ON(kpis, "default-wait", PHRASE("%.0f %%", 100 * waited), key, default_words(suspect).text, other,
			after.text, before.text, number.text, others);
	}
	return NOTE_ON(kpis, "default-decides", key, default_words(suspect).text,
		PHRASE("much of %s", names_of(summary, &shown).text), other, shown.n == 1 ? "it" : PHRASE("`%s`", kpi->name),
		after.text, before.text, number.text, others);
}

/* The parts of the note that all its defaults contribute to. */
struct note_parts {
	char kpis[NOTE_BYTES / 3], keys[NOTE_BYTES / 2], others[NOTE_BYTES / 2];
};

/* A phrase that does not fit is left out whole. */
static void add_other(struct note_parts *parts, const char *phrase)
{
	if (strlen(parts->others) + strlen(phrase) < sizeof(parts->others)) {
		text_append(parts->others, sizeof(parts->others), "%s", phrase);
	}
}

static void add_words(const struct summary *summary, const struct deciding_default *found,
	const struct summary_columns *shown, struct note_parts *parts)
{
	text_append(parts->keys, sizeof(parts->keys), " key=%s:%s", found->suspect.acted.key,
		found->moves_verdict ? "verdict," : "");
	for (size_t i = 0; i < shown->n; i++) {
		const char *name = summary->kpis->kpis[shown->kpis[i]]->name;
		text_append(parts->keys, sizeof(parts->keys), "%s,", name);
		if (!words_have(parts->kpis, name)) {
			text_append(parts->kpis, sizeof(parts->kpis), "%s%s", parts->kpis[0] == '\0' ? "" : " ", name);
		}
	}
}

/* The note begins with the points of its first default, so a further one names its own protocol. */
static struct note_phrase place_words(const struct summary *summary, const struct suspect *suspect)
{
	if (summary->n_points == 1) {
		return (struct note_phrase){""};
	}
	const bool has_one_protocol = summary_common(summary, "traits.name")[0] != '\0';
	return note_phrase(", as in run %zu%s", suspect->run,
		has_one_protocol ? "" : PHRASE(" of %s", settings_get(summary->settings, suspect->point, "traits.name")));
}

static void add_related(const struct deciding_defaults *found, struct note_parts *parts)
{
	const char *keys[DECIDING_DEFAULTS_MAX];
	size_t n = 0;
	for (size_t i = 0; i < found->n_related; i++) {
		keys[n] = found->related[i];
		n += strstr(parts->keys, PHRASE(" key=%s:", found->related[i])) == NULL;
	}
	for (size_t i = 0; i < n; i++) {
		const char *first = n == 1 ? ". The study's results can also change with the default"
								   : ". The study's results can also change with the defaults";
		add_other(parts, PHRASE("%s `%s`", i == 0 ? first : i + 1 == n ? " and" : ",", keys[i]));
	}
}

void default_notes(const struct summary *summary, struct note_list *notes)
{
	struct deciding_defaults found;
	deciding_defaults_find(summary, &found);
	const struct deciding_default *first = NULL;
	struct note_parts parts = {"", "", ""};
	/* The note begins with the points of its first default. */
	bool *is_concerned = memory_zeroed(2 * summary->n_points, sizeof(*is_concerned));
	for (const struct deciding_default *one = found.list; one < found.list + found.n; one++) {
		struct summary_columns shown = deciding_default_shown(summary, one);
		if ((shown.n == 0 && !one->moves_verdict) ||
			!mark_points(summary, &one->suspect, first == NULL ? is_concerned : is_concerned + summary->n_points)) {
			continue;
		}
		add_words(summary, one, &shown, &parts);
		shown.n = shown.n > 0 ? 1 : 0;
		if (first != NULL) {
			const struct note_phrase what = one->moves_verdict ? note_phrase("the verdict") : names_of(summary, &shown);
			add_other(&parts,
				PHRASE(". The default `%s` (%s) %s %s%s", one->suspect.acted.key, default_words(&one->suspect).text,
					one->rerun == NULL ? "may affect" : "affects", one->rerun == NULL ? "the results" : what.text,
					place_words(summary, &one->suspect).text));
		}
		first = first != NULL ? first : one;
	}
	if (first != NULL && summary_select(summary, is_marked, is_concerned) > 0) {
		add_related(&found, &parts);
		struct note_record note = note_of(summary, first, parts.kpis, parts.others);
		text_append(note.words, sizeof(note.words), "%s", parts.keys);
		summary_say(summary, note, notes);
	}
	free(is_concerned);
}

void default_caveats(const struct summary *summary, struct claims *claims)
{
	if (summary->stored != NULL) {
		claims_name_defaults(claims, summary->cells->frame, summary->stored->note_records);
	} else if (claims->n > 0) {
		struct note_list notes = {0};
		struct summary usual = *summary;
		usual.chosen.n = 0;
		default_notes(&usual, &notes);
		char *records = note_list_lines(&notes, true);
		claims_name_defaults(claims, summary->cells->frame, records);
		free(records);
		note_list_finish(&notes);
	}
}
