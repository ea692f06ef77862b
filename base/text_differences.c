/* Shortens a long text so that it still differs from some others. */
#include "base/memory.h"
#include "base/text_wrap.h"
#include "base/unicode.h"

#include <assert.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#define CONTEXT 25 /* characters on both sides of a difference */

static size_t character_bytes(const char *text)
{
	return unicode_character(text, UNICODE_BYTES_MAX).n_bytes;
}

size_t text_n_characters(const char *text)
{
	size_t n = 0;
	for (; *text != '\0'; text += character_bytes(text)) {
		n++;
	}
	return n;
}

const char *text_after(const char *text, size_t k)
{
	for (; *text != '\0' && k > 0; k--) {
		text += character_bytes(text);
	}
	return text;
}

/* The number of common characters at the beginning of both texts. */
static size_t alike(const char *a, const char *b)
{
	size_t n = 0;
	for (size_t at = 0; a[at] != '\0' && strncmp(a + at, b + at, character_bytes(a + at)) == 0; n++) {
		at += character_bytes(a + at);
	}
	return n;
}

char *text_among(const char *const *texts, size_t n, size_t i, size_t n_whole)
{
	assert(i < n);
	assert(n_whole >= CONTEXT);
	const size_t length = text_n_characters(texts[i]), size = strlen(texts[i]) + 3 * length + 1;
	if (length <= n_whole) {
		return memory_copy_text(texts[i]);
	}
	bool *is_kept = memory_zeroed(length + CONTEXT + 1, sizeof(*is_kept));
	memset(is_kept, true, CONTEXT);
	for (size_t k = 0; k < n; k++) {
		const size_t at = alike(texts[i], texts[k]), first = at > CONTEXT ? at - CONTEXT : 0;
		memset(is_kept + first, true, strcmp(texts[i], texts[k]) == 0 ? 0 : at + CONTEXT - first);
	}
	char *out = memory_zeroed(size, 1);
	const char *text = texts[i];
	for (size_t at = 0; at < length; at++, text = text_after(text, 1)) {
		if (is_kept[at]) {
			text_append(out, size, "%.*s", (int)(text_after(text, 1) - text), text);
		} else if (is_kept[at - 1]) {
			text_append(out, size, "…");
		}
	}
	free(is_kept);
	return out;
}
