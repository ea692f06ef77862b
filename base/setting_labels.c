/* The short forms of long settings in the terminal's tables (text_table.h). A setting is the text of a YAML value on one line,
 * such as `{kind: dirichlet, alpha: 1}`. Nothing here allocates memory. */
#include "base/text_table.h"

#include "base/text_wrap.h"
#include "base/unicode.h"

#include <ctype.h>
#include <string.h>

#define ENTRIES_MAX 2    /* of a map that its label shows */
#define SPELLED_WIDTH 40 /* of a label with entries */

/* A part of a text. */
struct span {
	const char *at;
	size_t n;
};

static bool are_equal(struct span a, struct span b)
{
	return a.n == b.n && strncmp(a.at, b.at, a.n) == 0;
}

/* Combining accents need bytes, but no columns. */
bool text_table_is_long(const char *text)
{
	return text_columns(text) > TEXT_SETTING_WIDTH || strlen(text) >= TEXT_LABEL_MAX - 1;
}

/* Takes the next entry, `key: value`, from the entries of a map. At the closing brace, the result is empty. */
static struct span take_entry(const char **entries)
{
	const char *start = *entries + strspn(*entries, ", "), *end = start;
	size_t depth = 0;
	for (bool is_quoted = false; *end != '\0' && (is_quoted || depth > 0 || strchr(",}]", *end) == NULL); end++) {
		if (is_quoted && end[0] == '\\' && end[1] != '\0') {
			end++;
		} else if (*end == '"') {
			is_quoted = !is_quoted;
		} else if (!is_quoted) {
			depth += *end == '{' || *end == '[';
			depth -= *end == '}' || *end == ']';
		}
	}
	*entries = end;
	return (struct span){start, (size_t)(end - start)};
}

struct map {
	struct span kind;    /* empty: it has none */
	const char *entries; /* after the kind; NULL: the text is no map */
};

/* Reads a map, or a list of one map. Any other text is a kind without entries. */
static struct map map_of(const char *text)
{
	const bool is_listed = text[0] == '[';
	const char *first = text + is_listed, *end = first + 1;
	if (*first == '{') {
		while (take_entry(&end).n > 0) {
		}
	}
	if (*first != '{' || strcmp(end, is_listed ? "}]" : "}") != 0) {
		return (struct map){{first, strcspn(first, "]")}, NULL};
	}
	const char *entries = first + 1;
	const struct span entry = take_entry(&entries);
	const size_t n_key = strlen("kind: ");
	if (strncmp(entry.at, "kind: ", n_key) != 0) {
		/* Rankings of attacks write the kind without its key, and keep their own form. */
		return (struct map){{"", 0}, memchr(entry.at, ':', entry.n) != NULL ? first + 1 : NULL};
	}
	return (struct map){{entry.at + n_key, entry.n - n_key}, entries};
}

static bool has_entry(struct map map, struct span entry)
{
	for (struct span own; map.entries != NULL && (own = take_entry(&map.entries)).n > 0;) {
		if (are_equal(own, entry)) {
			return true;
		}
	}
	return false;
}

static bool is_common(const char *const *texts, size_t n, struct span kind, struct span entry)
{
	for (size_t i = 0; i < n; i++) {
		const struct map other = map_of(texts[i]);
		if (are_equal(other.kind, kind) && !has_entry(other, entry)) {
			return false;
		}
	}
	return true;
}

/* Writes "dirichlet {alpha: 1}" with all entries of the map, or with `texts` only those that some map of its kind lacks.
 * False: there are none or too many, or they are too long. */
static bool spell_entries(char label[TEXT_LABEL_MAX], struct map map, const char *const *texts, size_t n)
{
	size_t n_shown = 0;
	snprintf(label, TEXT_LABEL_MAX, "%.*s%s{", (int)map.kind.n, map.kind.at, map.kind.n > 0 ? " " : "");
	for (struct span entry;
		 map.entries != NULL && n_shown <= ENTRIES_MAX && (entry = take_entry(&map.entries)).n > 0;) {
		if (texts == NULL || !is_common(texts, n, map.kind, entry)) {
			text_append(label, TEXT_LABEL_MAX, "%s%.*s", n_shown++ > 0 ? ", " : "", (int)entry.n, entry.at);
		}
	}
	text_append(label, TEXT_LABEL_MAX, "}");
	const bool has_room = strlen(label) + sizeof(" (18446744073709551615)") <= TEXT_LABEL_MAX;
	return n_shown > 0 && n_shown <= ENTRIES_MAX && text_columns(label) <= SPELLED_WIDTH && has_room;
}

/* A script is known by its file, if that has a short and plain name. */
static bool name_script(char kind[32], const char *text)
{
	const char *ending = strstr(text, ".lua");
	if (ending == NULL) {
		return false;
	}
	const char *end = ending + strlen(".lua"), *name = end;
	while (isalnum((unsigned char)name[-1]) || strchr("._-", name[-1]) != NULL) {
		name--;
	}
	if (end - name > 24 || strchr(",}", *end) == NULL || strchr("/ ", name[-1]) == NULL) {
		return false;
	}
	snprintf(kind, 32, "%.*s", (int)(end - name), name);
	return true;
}

bool text_table_label(char label[TEXT_LABEL_MAX], const char *const *texts, size_t n, size_t i, size_t number)
{
	const char *text = texts[i];
	if (!text_table_is_long(text)) {
		snprintf(label, TEXT_LABEL_MAX, "%s", text);
		return false;
	}
	char kind[32] = "";
	const bool is_named = sscanf(text, "{kind: %24[a-z0-9-]", kind) == 1,
			   is_script = is_named && name_script(kind, text);
	const struct map map = map_of(text);
	if (!is_script && spell_entries(label, map, NULL, 0)) {
		return false;
	}
	if (!is_script && spell_entries(label, map, texts, n)) {
		text_append(label, TEXT_LABEL_MAX, " (%zu)", number);
	} else {
		snprintf(label, TEXT_LABEL_MAX, "%s%s(%zu)", kind, is_named ? " " : "", number);
	}
	return true;
}
