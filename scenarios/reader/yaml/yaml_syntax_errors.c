#include "yaml_syntax_errors.h"

#include "base/unicode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#define LEVELS_MAX 64

/* What the scan knows about the lines above. */
struct scan {
	size_t levels[LEVELS_MAX]; /* the columns of the open maps */
	size_t n_levels;
	char key[40];      /* the latest key */
	bool has_value;    /* that key has a value in its line */
	size_t block;      /* the column of the key of a block text (`|`); SIZE_MAX: none */
	unsigned brackets; /* number of open ones */
	char quote;        /* the open one, or 0 */
};

/* The first colon before a blank or the end, outside quotes and brackets; n: there is none. */
static size_t find_colon(const char *text, size_t n)
{
	char quote = 0;
	for (size_t i = 0; i < n; i++) {
		if (quote) {
			quote = text[i] == quote ? 0 : quote;
		} else if ((text[i] == '"' || text[i] == '\'') && i == 0) {
			quote = text[i];
		} else if (strchr("[{", text[i])) {
			return n;
		} else if (text[i] == ':' && (i + 1 == n || text[i + 1] == ' ')) {
			return i;
		}
	}
	return n;
}

/* Counts the brackets that a line in flow style opens and closes. */
static unsigned count_brackets(unsigned open, const char *text, size_t n)
{
	char quote = 0;
	for (size_t i = 0; i < n; i++) {
		if (quote) {
			quote = text[i] == quote ? 0 : quote;
		} else if (text[i] == '"' || text[i] == '\'') {
			quote = text[i];
		} else if (strchr("[{", text[i])) {
			open++;
		} else if (strchr("]}", text[i]) && open > 0) {
			open--;
		}
	}
	return open;
}

/* The length of the line without a comment and blanks at its end. */
static size_t content_length(const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		if (text[i] == '#' && (i == 0 || text[i - 1] == ' ')) {
			n = i;
		}
	}
	while (n > 0 && strchr(" \r", text[n - 1])) {
		n--;
	}
	return n;
}

/* Opens and closes maps for a key at `column`. Returns false with a message if no map can have a key there. */
static bool indent(struct scan *scan, size_t column, char out[300])
{
	size_t last = scan->n_levels ? scan->levels[scan->n_levels - 1] : column;
	if (column > last && scan->has_value) {
		snprintf(out, 300, "this line is indented more than `%s` above it, which has a value: indent both equally",
			scan->key);
		return false;
	}
	while (scan->n_levels && scan->levels[scan->n_levels - 1] > column) {
		scan->n_levels--;
	}
	if (scan->n_levels && scan->levels[scan->n_levels - 1] == column) {
		return true;
	}
	if (column < last) {
		snprintf(out, 300, "the indentation of this line matches no line above it: indent the keys of a map equally");
		return false;
	}
	if (scan->n_levels < LEVELS_MAX) {
		scan->levels[scan->n_levels++] = column;
	}
	return true;
}

/* An anchor or a tag is no value. */
static const char *value_after(const char *colon)
{
	const char *value = colon + 1 + strspn(colon + 1, " ");
	value += *value == '&' || *value == '!' ? strcspn(value, " \n") : 0;
	return value + strspn(value, " ");
}

/* Examines a line from its first character on, which is at `column`. Returns a message in `out`, or false. */
static bool examine(struct scan *scan, const char *text, size_t n, size_t column, bool is_item, char out[300])
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_-.";
	size_t colon = find_colon(text, n), word = strspn(text, letters);
	if (strchr("[{", *text)) {
		scan->brackets = count_brackets(0, text, n);
		scan->has_value = true;
		return false;
	}
	static const char *const beginnings[][2] = {{"//", "a comment begins with `#`"},
		{"```", "remove this line, which belongs to the text around the scenario"},
		{"* ", "an entry of a list begins with `- `"}, {"\xe2\x80\x93", "an entry of a list begins with `- `"},
		{"\xe2\x80\xa2", "an entry of a list begins with `- `"}};
	for (size_t i = 0; i < sizeof(beginnings) / sizeof(beginnings[0]); i++) {
		if (!strncmp(text, beginnings[i][0], strlen(beginnings[i][0]))) {
			snprintf(out, 300, "%s", beginnings[i][1]);
			return true;
		}
	}
	if (*text == '-' && n > 1 && !strchr(" -.0123456789", text[1])) {
		snprintf(out, 300, "a blank is missing after the dash");
		return true;
	}
	if (colon == n) {
		bool continues = scan->has_value && scan->n_levels && column > scan->levels[scan->n_levels - 1];
		size_t value = word + strspn(text + word, " =:");
		scan->has_value |= is_item;
		if (is_item || continues || word == 0 || (value == word && word < n)) {
			return false;
		}
		if (value >= n) {
			snprintf(out, 300, "`%.*s` needs a colon", (int)word, text);
			return true;
		}
		snprintf(out, 300, "`%.*s` needs a colon and a blank: write `%.*s: %.*s`", (int)word, text, (int)word, text,
			(int)(n - value < 60 ? n - value : 60), text + value);
		return true;
	}
	scan->has_value &= !is_item;
	if (!indent(scan, column, out)) {
		return true;
	}
	const char *value = value_after(text + colon);
	size_t n_value = value < text + n ? (size_t)(text + n - value) : 0;
	scan->has_value = n_value > 0;
	snprintf(scan->key, sizeof(scan->key), "%.*s", (int)colon, text);
	if (n_value == 0) {
		return false;
	}
	if (strchr("|>", *value)) {
		scan->block = column;
	} else if (strchr("\"'", *value)) {
		const char *closing = memchr(value + 1, *value, n_value - 1);
		scan->quote = closing ? 0 : *value;
		if (closing && closing[1] != *value && closing + 1 < value + n_value) {
			snprintf(out, 300, "the text continues after its closing quote: write it with the other kind of quotes");
			return true;
		}
	} else if (strchr("[{", *value)) {
		scan->brackets = count_brackets(0, value, n_value);
	} else if (find_colon(value, n_value) < n_value) {
		size_t n_word = strspn(value, letters);
		bool map = strcmp(scan->key, "title") != 0 && strcmp(scan->key, "caption") != 0 &&
			strcmp(scan->key, "says") != 0;
		bool one = value[n_word] == ':';
		n_value -= map && value[n_value - 1] == '}'; /* only the opening one is missing */
		if (map && !one) {
			snprintf(out, 300,
				"a line has only one key: write others on their own lines, or in braces: {kind: pbft, batch: 8}");
			return true;
		}
		snprintf(out, 300, "a %s: write %s: %c%.*s%c",
			map ? "map after a key needs braces" : "text that contains a colon and a blank needs quotes", scan->key,
			map ? '{' : '"', (int)(n_value < 60 ? n_value : 60), value, map ? '}' : '"');
		return true;
	}
	return false;
}

bool report_slip(const struct source *source, uint32_t last_line, struct diagnostics *diagnostics)
{
	struct scan scan = {.block = SIZE_MAX};
	const char *line = source->text, *end = line + source->n_bytes;
	for (uint32_t number = 0; line < end && number <= last_line; number++) {
		const char *next = memchr(line, '\n', (size_t)(end - line));
		next = next ? next + 1 : end;
		size_t n = content_length(line, (size_t)(next - line - (next[-1] == '\n'))), column = strspn(line, " ");
		bool is_item = false;
		char message[300];
		if (n >= 3 && (!memcmp(line, "---", 3) || !memcmp(line, "...", 3)) && (n == 3 || line[3] == ' ')) {
			column = 3 + strspn(line + 3, " "); /* behind the marker of a document */
		}
		if (scan.quote) {
			scan.quote = memchr(line, scan.quote, n) ? 0 : scan.quote;
		} else if (scan.brackets) {
			scan.brackets = count_brackets(scan.brackets, line, n);
		} else if (column < n && (scan.block == SIZE_MAX || column <= scan.block)) {
			scan.block = SIZE_MAX;
			for (; column + 1 < n && line[column] == '-' && line[column + 1] == ' '; is_item = true) {
				column += 1 + strspn(line + column + 1, " ");
			}
			bool tab = line[column] == '\t';
			if (column + 1 == n && line[column] == '-') { /* the entry begins in the next line */
				scan.has_value = false;
			} else if (tab || examine(&scan, line + column, n - column, column, is_item, message)) {
				diagnostics_error(diagnostics, (struct place){source, number, (uint32_t)column}, "%s",
					tab ? "a tab indents this line: indent it with blanks" : message);
				return true;
			}
		}
		line = next;
	}
	return false;
}

size_t plain_blanks(char *text, size_t n)
{
	enum { INDENTATION, KEY, GAP, VALUE, BRACKETS } part = INDENTATION; /* of the line */
	size_t n_new = 0;
	for (size_t i = 0; i < n; i++) {
		bool blank = i + 1 < n && !memcmp(text + i, "\xc2\xa0", 2) &&
			(part == INDENTATION || part == GAP || (part == BRACKETS && strchr(":,{[ ", text[n_new - 1])));
		i += blank;
		char c = blank ? ' ' : text[i];
		part = c == '\n'                              ? INDENTATION
			: part != VALUE && strchr("[{", c)        ? BRACKETS
			: part == INDENTATION && !strchr(" -", c) ? KEY
			: part == KEY && c == ':'                 ? GAP
			: part == GAP && c != ' '                 ? VALUE
													  : part;
		text[n_new++] = c;
	}
	return n_new;
}

/* The value of the escape `\uXXXX` at the beginning of the text; 0: there is none. */
static unsigned long escaped_unit(const char *text)
{
	char digits[5] = "";
	if (strncmp(text, "\\u", 2) != 0 || strnlen(text, 6) < 6) {
		return 0;
	}
	memcpy(digits, text + 2, 4);
	return strspn(digits, "0123456789abcdefABCDEF") == 4 ? strtoul(digits, NULL, 16) : 0;
}

static bool has_invalid_escape(const char *text, size_t n)
{
	yaml_parser_t parser;
	if (!yaml_parser_initialize(&parser)) {
		return false;
	}
	yaml_parser_set_input_string(&parser, (const unsigned char *)text, n);
	yaml_event_t event;
	for (unsigned depth = 0, more = 1; more && depth <= LEVELS_MAX && yaml_parser_parse(&parser, &event);) {
		depth += event.type == YAML_SEQUENCE_START_EVENT || event.type == YAML_MAPPING_START_EVENT;
		depth -= event.type == YAML_SEQUENCE_END_EVENT || event.type == YAML_MAPPING_END_EVENT;
		more = event.type != YAML_STREAM_END_EVENT;
		yaml_event_delete(&event);
	}
	bool has = parser.problem && strstr(parser.problem, "Unicode character escape");
	yaml_parser_delete(&parser);
	return has;
}

size_t join_surrogates(char *text, size_t n)
{
	if (!memmem(text, n, "\\u", 2) || !has_invalid_escape(text, n)) {
		return n;
	}
	size_t n_new = 0;
	for (size_t i = 0; i < n;) {
		unsigned long high = escaped_unit(text + i), low = high >> 10 == 0x36 ? escaped_unit(text + i + 6) : 0;
		if (low >> 10 == 0x37) {
			const int32_t code = (int32_t)(0x10000 + ((high & 0x3ff) << 10 | (low & 0x3ff)));
			n_new += unicode_encode(code, text + n_new);
			i += 12;
			continue;
		}
		if (text[i] == '\\' && text[i + 1] == '\\') { /* the second one begins no escape */
			text[n_new++] = text[i++];
		}
		text[n_new++] = text[i++];
	}
	text[n_new] = '\0';
	return n_new;
}
