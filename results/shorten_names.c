#include "results/names.h"

#include "base/memory.h"
#include "base/text_wrap.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* In characters. */
#define HEAD 10       /* after a number */
#define DESCRIBED 200 /* a sentence has a name of this length as a whole */
#define CONTEXT 25    /* on both sides of a difference in a longer one */

static bool continues_character(char c)
{
	return ((unsigned char)c & 0xc0) == 0x80;
}

static size_t count(const char *text)
{
	size_t n = 0;
	for (; *text != '\0'; text++) {
		n += !continues_character(*text);
	}
	return n;
}

/* The position of the k-th character, or the end. */
static const char *character(const char *text, size_t k)
{
	while (*text != '\0' && (k > 0 || continues_character(*text))) {
		text++;
		k -= !continues_character(*text);
	}
	return text;
}

/* The number of common characters at the beginning of both texts. */
static size_t alike(const char *a, const char *b)
{
	size_t bytes = 0, n = 0;
	while (a[bytes] != '\0' && a[bytes] == b[bytes]) {
		bytes++;
		n += !continues_character(a[bytes]);
	}
	return n;
}

static void number(char *out, size_t size, const char *name, size_t value)
{
	const char *kind = name + strspn(name, "[{");
	name = strncmp(kind, "kind: ", strlen("kind: ")) == 0 ? kind + strlen("kind: ") : name;
	size_t n = (size_t)(character(name, HEAD) - name);
	n = strcspn(name, ", }") < n ? strcspn(name, ", }") : n;
	snprintf(out, size, "(%zu)%s%.*s…", value, n > 0 ? " " : "", (int)n, name);
}

struct short_names names_shorten(const char *const *names, size_t n, struct name_room room)
{
	assert(room.n_characters >= 16 && room.n_bytes >= 64);
	struct short_names shortened = {n, memory_zeroed(n, sizeof(char *)), memory_zeroed(n, sizeof(enum name_form))};
	const size_t size = 4 * room.n_characters + 1;
	for (size_t i = 0; i < n; i++) {
		shortened.texts[i] = memory_zeroed(size, 1);
		if (count(names[i]) <= room.n_characters && strlen(names[i]) <= room.n_bytes) {
			snprintf(shortened.texts[i], size, "%s", names[i]);
		} else {
			shortened.forms[i] = NAME_NUMBERED;
			number(shortened.texts[i], size, room.is_bare ? "" : names[i], room.n_before + i + 1);
		}
	}
	return shortened;
}

void short_names_finish(struct short_names *names)
{
	for (size_t i = 0; i < names->n; i++) {
		free(names->texts[i]);
	}
	free(names->texts);
	free(names->forms);
	*names = (struct short_names){0};
}

void name_describe(const char *const *names, size_t n, size_t i, char *out, size_t size)
{
	const size_t length = count(names[i]);
	bool *is_kept = memory_zeroed(length + CONTEXT + 1, sizeof(*is_kept));
	memset(is_kept, true, length <= DESCRIBED ? length : CONTEXT);
	for (size_t k = 0; k < n && length > DESCRIBED; k++) {
		const size_t at = alike(names[i], names[k]), first = at > CONTEXT ? at - CONTEXT : 0;
		memset(is_kept + first, true, k == i ? 0 : at + CONTEXT - first);
	}
	const char *text = names[i];
	for (size_t at = 0; at < length; at++, text = character(text, 1)) {
		if (is_kept[at]) {
			text_append(out, size, "%.*s", (int)(character(text, 1) - text), text);
		} else if (is_kept[at - 1]) {
			text_append(out, size, "…");
		}
	}
	free(is_kept);
}

void name_explain(const struct short_names *shortened, const char *const *names, size_t i, char *out, size_t size)
{
	if (shortened->forms[i] == NAME_NUMBERED) {
		text_append(out, size, " %.*s) is ", (int)strcspn(shortened->texts[i], ")"), shortened->texts[i]);
		name_describe(names, shortened->n, i, out, size);
		text_append(out, size, ".");
	}
}
