/* Compares the stored settings, since two scenarios may spell equal values in other ways. A change also alters automatic
 * values, so only keys that one of the scenarios states are named. */
#include "results/other_scenario.h"

#include "base/spelling.h"
#include "results/settings.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define SETTINGS_BYTES_MAX 200000 /* the comparison takes a time that grows with their square */

/* Has the YAML text these n bytes as a key, or as a word of a dotted path? A stored scenario ends with all
 * defaults, which do not count. */
static bool states_word(const char *text, const char *word, size_t n)
{
	const char *defaults = strstr(text, "\ndefaults:"), *end = defaults != NULL ? defaults : text + strlen(text);
	for (const char *at = text; (at = memmem(at, (size_t)(end - at), word, n)) != NULL; at += n) {
		const bool begins = at == text || (!isalnum((unsigned char)at[-1]) && at[-1] != '_');
		if (begins && at[n] != '\0' && strchr(":.\"", at[n]) != NULL) {
			return true;
		}
	}
	return false;
}

static bool states_key(const char *text, const char *key)
{
	const char *dot = strrchr(key, '.'), *last = dot == NULL ? key : dot + 1;
	return strcspn(key, ".") > 0 && *last != '\0' && states_word(text, key, strcspn(key, ".")) &&
		(isdigit((unsigned char)*last) || states_word(text, last, strlen(last)));
}

/* Does a line of the settings begin with these n bytes? */
static bool has_line(const char *settings, const char *start, size_t n)
{
	for (const char *line = settings; line != NULL; line = strchr(line, '\n')) {
		line += *line == '\n';
		if (strncmp(line, start, n) == 0) {
			return true;
		}
	}
	return false;
}

/* Finds a key that has a value in `a` which it has at no point of `b`. */
static bool find_key(const struct results_header *a, const struct results_header *b, char key[SETTING_KEY_BYTES])
{
	for (const char *line = a->settings; *line != '\0'; line += strcspn(line, "\n"), line += *line == '\n') {
		const size_t n_key = strcspn(line, "\t\n");
		snprintf(key, SETTING_KEY_BYTES, "%.*s", (int)n_key, line);
		snprintf(key, SETTING_KEY_BYTES, "%.200s", key_spelled(key).text);
		if (line[n_key] == '\t' && (states_key(a->scenario, key) || states_key(b->scenario, key)) &&
			!has_line(b->settings, line, n_key + 2 + strcspn(line + n_key + 1, "\t\n"))) {
			return true;
		}
	}
	return false;
}

const char *results_other_scenario(
	const struct results_header *a, const struct results_header *b, char out[OTHER_SCENARIO_BYTES])
{
	char key[SETTING_KEY_BYTES];
	const bool is_known = a->settings != NULL && b->settings != NULL &&
		strlen(a->settings) + strlen(b->settings) <= SETTINGS_BYTES_MAX;
	if (!is_known || (!find_key(a, b, key) && !find_key(b, a, key))) {
		return "another scenario or other settings";
	}
	snprintf(out, OTHER_SCENARIO_BYTES, "a scenario with another value of `%.80s`", key);
	return out;
}
