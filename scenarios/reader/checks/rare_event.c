/* `rare.event`: `MEASURE > BOUND`, or a verdict. */
#include "point.h"

#include <stdio.h>
#include <string.h>

static const struct {
	const char *name;
	enum rare_measure measure;
	bool bounded, lasts; /* bounded: has a bound; lasts: the bound is a duration */
} events[] = {
	{"latency", RARE_LATENCY, true, true},
	{"waiting", RARE_WAITING, true, false},
	{"split_votes", RARE_SPLIT_VOTES, true, false},
	{"leader_changes", RARE_LEADER_CHANGES, true, false},
	{"reorganisation_depth_max", RARE_DEPTH, true, false},
	{"stalled", RARE_STALLED, false, false},
	{"unsafe", RARE_UNSAFE, false, false},
};

#define N_EVENTS (sizeof(events) / sizeof(events[0]))

/* Splits "latency > 2 s" into the word and the bound. Returns the bound; NULL: none. */
static const char *split(const char *text, char word[40])
{
	const char *end = strchr(text, '>');
	size_t n = end != NULL ? (size_t)(end - text) : strlen(text);
	while (n > 0 && text[n - 1] == ' ') {
		n--;
	}
	snprintf(word, 40, "%.*s", (int)(n < 40 ? n : 39), text);
	return end == NULL ? NULL : end + 1 + strspn(end + 1, " ");
}

static bool is_bound(const char *text, bool lasts, double *out)
{
	sim_time ns = 0;
	if (lasts) {
		bool fine = quantity_duration(text, &ns) == QUANTITY_FINE;
		*out = sim_time_to_s(ns);
		return fine && ns > 0;
	}
	return quantity_real(text, out) == QUANTITY_FINE && *out >= 0;
}

bool finish_rare(struct reader *reader, const struct tree *root, struct rare_settings *rare)
{
	char word[40];
	if (rare->event[0] == '\0') {
		return true;
	}
	const char *bound = split(rare->event, word);
	for (size_t i = 0; i < N_EVENTS; i++) {
		if (strcmp(word, events[i].name) != 0) {
			continue;
		}
		rare->measure = events[i].measure;
		if (events[i].bounded ? bound != NULL && is_bound(bound, events[i].lasts, &rare->above) : bound == NULL) {
			return true;
		}
		return refuse_at(reader, root, "rare.event", "rare.event: %s %s, got `%s`", word,
			events[i].lasts         ? "must be above a duration, such as `latency > 2 s`"
				: events[i].bounded ? "must have the form `QUANTITY > NUMBER`, such as `split_votes > 4`"
									: "takes no value",
			rare->event);
	}
	const char *names[N_EVENTS];
	for (size_t i = 0; i < N_EVENTS; i++) {
		names[i] = events[i].name;
	}
	const char *nearest = nearest_name(word, names, N_EVENTS);
	char all[200];
	names_join(all, sizeof(all), names, N_EVENTS, " or ");
	return refuse_at(reader, root, "rare.event", "rare.event must begin with %s, got `%s`%s%s%s", all, rare->event,
		nearest ? "; did you mean `" : "", nearest ? nearest : "", nearest ? "`?" : "");
}
