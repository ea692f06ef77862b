#include "text_width.h"

#include "base/unicode.h"

#include <ctype.h>
#include <math.h>
#include <stdbool.h>
#include <string.h>

/* The width of the character that begins at this byte, in ems. Its further bytes add nothing. */
static double byte_ems(const char *at)
{
	static const struct {
		const char *characters;
		double ems;
	} classes[] = {{" ',.:;/|ijlIJ", .32}, {"!()-[]frt", .4}, {"?*_csz", .54}, {"#&+<=>^~w", .84}, {"%@mMW", .98}};
	const unsigned char c = (unsigned char)*at;
	if (c >= 0x80) {
		static const double by_columns[] = {0, .7, 1}; /* Chinese, Japanese and Korean characters are squares */
		const struct character character = unicode_character(at, UNICODE_BYTES_MAX);
		return character.code == UNICODE_INVALID ? 0 : by_columns[character.n_columns];
	}
	for (size_t i = 0; i < sizeof(classes) / sizeof(classes[0]); i++) {
		if (strchr(classes[i].characters, c) != NULL) {
			return classes[i].ems;
		}
	}
	return isupper(c) ? .74 : .64;
}

static double bytes_pt(const char *text, size_t n, double size_pt)
{
	double ems = 0;
	for (size_t i = 0; i < n; i++) {
		ems += byte_ems(text + i);
	}
	return ems * size_pt;
}

double text_pt(const char *text, double size_pt)
{
	double widest = 0;
	for (size_t n; *text != '\0'; text += n + (text[n] == '\n')) {
		n = strcspn(text, "\n");
		double line = bytes_pt(text, n - (n > 0 && text[n - 1] == ' '), size_pt);
		widest = fmax(widest, line);
	}
	return widest;
}

/* Does the word after this space belong to the one before it, as in `20 ms` and `Student's t`? */
static bool is_bound(const char *space)
{
	static const char *const units[] = {"%", "ns", "us", "ms", "s", "min", "h"};
	const size_t n = strcspn(space + 1, " .,;:)");
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]) && isdigit((unsigned char)space[-1]); i++) {
		if (strlen(units[i]) == n && strncmp(units[i], space + 1, n) == 0) {
			return true;
		}
	}
	return space[-1] == 's' && n == 1 && space[1] == 't';
}

/* The letter of a panel, as in `. (b) `, belongs to the sentence that it begins. */
static bool follows_letter(const char *text, const char *space)
{
	return space - text >= 5 && space[-5] == '.' && space[-3] == '(' && space[-1] == ')';
}

size_t text_break(char *text, double size_pt, double room_pt)
{
	size_t n_lines = 1;
	double line_pt = 0;
	char *space = NULL;
	for (char *c = text; *c != '\0'; c++) {
		line_pt += byte_ems(c) * size_pt;
		if (*c == ' ' && c > text && c[1] != '\0' && !is_bound(c) && !follows_letter(text, c)) {
			space = c;
		}
		if (line_pt > room_pt && space != NULL) {
			*space = '\n';
			line_pt = bytes_pt(space + 1, (size_t)(c - space), size_pt);
			space = NULL;
			n_lines++;
		}
	}
	return n_lines;
}

size_t text_break_name(char *out, size_t size, const char *name, double size_pt, double room_pt)
{
	size_t length = 0, n_lines = 1;
	double line_pt = 0;
	for (size_t n; *name != '\0'; name += n) {
		n = strcspn(name, " -,_/");
		n += name[n] != '\0';
		n += name[n] == ' ';
		if (length + n + 2 > size) {
			break;
		}
		if (line_pt > 0 && line_pt + bytes_pt(name, n - (name[n - 1] == ' '), size_pt) > room_pt) {
			out[length++] = '\n';
			line_pt = 0;
			n_lines++;
		}
		memcpy(out + length, name, n);
		length += n;
		line_pt += bytes_pt(name, n, size_pt);
	}
	out[length] = '\0';
	return n_lines;
}
