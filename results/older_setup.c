/* See older_setup.h. The lists in this file describe past releases, so they never change. */
#include "older_setup.h"

#include "base/memory.h"
#include "base/note_list.h"
#include "base/sort_order.h"
#include "base/spelling.h"
#include "base/text_wrap.h"
#include "results/settings.h"
#include "results/stored_setup.h"

#include <stdlib.h>
#include <string.h>

/* These are named even at their defaults. A `*` stands for the number of a list's entry. */
static const char *const usual[][2] = {
	{"validators", "{} validator{s}"},
	{"protocol.kind", "[none] no consensus|{}"},
	{"network.latency.kind", "[constant]|[regions] delays between regions|{} delays"},
	{"network.latency.value", "constant delay of {}"},
	{"network.loss", "[0]|{%} loss"},
	{"workload.kind", "{}"},
	{"workload.model.kind", "{} model"},
	{"workload.data", "data {}"},
	{"workload.rounds", "{} round{s}"},
	{"workload.arrivals.kind", "[none]|{} arrivals"},
	{"workload.arrivals.rate", "{}"},
	{"workload.clients", "{} client{s}"},
	{"workload.size", "[0 B] no payload|payload of {}"},
	{"workload.tolerance", "[0]|a decision is corrupted if it is more than {%} off"},
	{"predictor.kind", "{} predictor"},
	{"stop.items", "[unlimited]|{} item{s}"},
	{"stop.arrivals", "[off]|arrivals for {}"},
	{"attacks.*.kind", "{} attack"},
	{"attacks.*.count", "[none]|{} attacker{s}"},
	{"attacks.*.fraction", "[none]|about {%} attackers, rounded to whole ones"},
	{"attacks.*.nodes", "[leader] by the leader|by validator{s} {}"},
	{"attacks.*.until", "[off]|until {}"},
	{"faults.*.kind", "{}"},
	{"faults.*.nodes", "[leader] the leader|validator{s} {}"},
	{"faults.*.from", "from {}"},
	{"faults.*.until", "[off]|until {}"},
	{"scorer.kind", "[none] no scorer|{} scorer"},
	{"aggregator.kind", "{} aggregator"},
};
#define N_USUAL (sizeof(usual) / sizeof(*usual))

/* The sections that describe the simulated system. The others describe the study, such as its sweep or its claims. */
static const char *const sections[] = {"validators", "voters", "faulty", "protocol", "mempool", "replies", "proposals",
	"network", "node", "workload", "predictor", "stop", "warmup", "attacks", "faults", "scorer", "aggregator", "stakes",
	"monitor", "audit", "rewards", "membership", NULL};

static bool matches(const char *key, const char *pattern)
{
	const size_t n = strcspn(pattern, "*");
	if (pattern[n] == '\0' || strncmp(key, pattern, n) != 0) {
		return strcmp(key, pattern) == 0;
	}
	return strcmp(key + n + strspn(key + n, "0123456789"), pattern + n + 1) == 0;
}

/* The key's place in `usual`, or N_USUAL. */
static size_t place_of(const char *key)
{
	size_t place = 0;
	while (place < N_USUAL && !matches(key, usual[place][0])) {
		place++;
	}
	return place;
}

/* A file before 0.6 has each scalar of its scenario twice, as a value and as a plugin's kind. */
static bool is_twin(const struct point_settings *settings, size_t point, const char *key)
{
	const struct spelled plain = key_spelled(key);
	if (strcmp(plain.text, key) == 0) {
		const struct note_phrase kind = note_phrase("%s.kind", key);
		return place_of(kind.text) < N_USUAL && settings_get(settings, point, kind.text)[0] != '\0';
	}
	return place_of(key) == N_USUAL && settings_get(settings, point, plain.text)[0] != '\0';
}

/* `stated` has the entries of a list under their numbers. */
static bool is_stated(const struct point_settings *stated, size_t point, const char *key)
{
	return settings_get(stated, point, key_spelled(key).text)[0] != '\0' ||
		settings_below(stated, point, key, "0")[0] != '\0' || settings_below(stated, point, key, "0.0")[0] != '\0';
}

/* A stored `until` includes the `lasts` that the scenario sets, and rounds replace the default number of items. In both
 * cases, the file stores a default that had no effect. */
static bool is_replaced(
	const struct point_settings *settings, const struct point_settings *stated, size_t point, const char *key)
{
	const char *dot = strrchr(key, '.');
	if (dot != NULL && strcmp(dot, ".lasts") == 0) {
		const char *until = settings_get(settings, point, PHRASE("%.*s.until", (int)(dot - key), key));
		return until[0] != '\0' && strcmp(until, "off") != 0 &&
			!is_stated(stated, point, PHRASE("%.*s.every", (int)(dot - key), key));
	}
	return strcmp(key, "stop.items") == 0 && !is_stated(stated, point, key) &&
		settings_get(settings, point, "workload.rounds")[0] != '\0';
}

/* Most of these releases mark the default strengths of attacks and scorers, in one of two ways. */
static bool is_named(
	const struct point_settings *settings, const struct point_settings *stated, size_t point, const char *key)
{
	const bool is_marked = settings_below(settings, point, "summary.default", key)[0] != '\0' ||
		strstr(settings_get(settings, point, "summary.unstated"), PHRASE("`%s`", key)) != NULL;
	const bool is_strength = is_marked && (key_is_in(key, "attacks") || key_is_in(key, "scorer"));
	return place_of(key) < N_USUAL || is_strength || is_stated(stated, point, key);
}

/* Stores the key's words, and adds it to the list. */
static void add_key(struct point_settings *into, size_t point, const char *key, char list[SETUP_KEYS_BYTES])
{
	const size_t place = place_of(key);
	const struct spelled plain = key_spelled(key);
	const char *dot = strrchr(plain.text, '.');
	const bool has_name = dot != NULL && (dot[1] < '0' || dot[1] > '9');
	settings_put(into, point, PHRASE(SETUP_WORDS ".%s", key),
		place < N_USUAL ? usual[place][1] : PHRASE("%s {}", has_name ? dot + 1 : plain.text));
	settings_put(into, point, PHRASE(SETUP_VALUES ".%s", key), settings_get(into, point, key));
	text_append(list, SETUP_KEYS_BYTES, "%s\t", key);
}

static void add_point(struct point_settings *settings, const struct point_settings *stated, size_t point,
	const char *const *keys, size_t n)
{
	char list[SETUP_KEYS_BYTES] = "";
	for (size_t i = 0; i < n; i++) {
		if (settings_get(settings, point, keys[i])[0] != '\0' && !is_twin(settings, point, keys[i]) &&
			is_named(settings, stated, point, keys[i]) && !is_replaced(settings, stated, point, keys[i])) {
			add_key(settings, point, keys[i], list);
		}
	}
	settings_put(settings, point, SETUP_KEYS, list);
}

static int by_place(const void *first, const void *second)
{
	return ORDER(place_of(*(const char *const *)first), place_of(*(const char *const *)second));
}

void older_setup_add(struct point_settings *settings, struct results_file *file, size_t n_points)
{
	const char **keys = NULL, *key;
	size_t n = 0, capacity = 0;
	for (size_t i = 0; (key = settings_key(settings, i, "")) != NULL; i++) {
		if (key_is_in_any(key, sections) && strstr(key, "command") == NULL) {
			keys = memory_grow(keys, sizeof(*keys), n + 1, &capacity);
			keys[n++] = key;
		}
	}
	sort_stable(keys, n, sizeof(*keys), by_place);
	struct point_settings *stated = settings_stated_in(file);
	for (size_t point = 0; point < n_points; point++) {
		add_point(settings, stated, point, keys, n);
	}
	settings_destroy(stated);
	free(keys);
}
