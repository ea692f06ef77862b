#include "base/text.h"

#include "base/json.h"
#include "test.h"

#include <stdlib.h>
#include <string.h>

static void print_cell(FILE *out, const char *text)
{
	text_print_csv(out, text, false);
}

static void assert_printed(void (*print)(FILE *out, const char *text), const char *text, const char *wanted)
{
	char *printed = NULL;
	size_t n;
	FILE *out = open_memstream(&printed, &n);
	print(out, text);
	fclose(out);
	assert_string_equal(printed, wanted);
	free(printed);
}

static void print_json_number(FILE *out, const char *text)
{
	json_number(&(struct json){.out = out}, nullptr, strtod(text, nullptr));
}

/* The digests of stored answers include the text of each question, so whole numbers must look as "%.17g" prints them. */
TEST(json_numbers_have_one_form)
{
	const char *const numbers[] = {
		"0", "-0", "7", "10", "-3", "0.5", "4294967295", "4294967295.5", "4294967296", "1e+17"};
	for (size_t i = 0; i < sizeof(numbers) / sizeof(*numbers); i++) {
		assert_printed(print_json_number, numbers[i], numbers[i]);
	}
	assert_printed(print_json_number, "nan", "null");
	assert_printed(print_json_number, "inf", "null");
}

TEST(text_is_escaped_for_where_it_goes)
{
	static const struct {
		const char *text, *visible, *json, *shell, *cell;
	} rows[] = {
		{"plain-1.h5", "plain-1.h5", "\"plain-1.h5\"", "plain-1.h5", "plain-1.h5"},
		{"", "", "\"\"", "''", ""},
		{"my file.h5", "my file.h5", "\"my file.h5\"", "'my file.h5'", "my file.h5"},
		{"it's", "it's", "\"it's\"", "'it'\\''s'", "it's"},
		{"-x", "-x", "\"-x\"", "./-x", "'-x"},
		{"\033[31m", "\\x1b[31m", "\"\\u001b[31m\"", "'\033[31m'", "\033[31m"},
		{"a\xff\xc3", "a\\xff\\xc3", "\"a\\ufffd\\ufffd\"", "'a\xff\xc3'", "a\xff\xc3"},
		{"\xc2\x9b", "\\xc2\\x9b", "\"\\u009b\"", "'\xc2\x9b'", "\xc2\x9b"},
		{"\u00e9\u20ac", "\u00e9\u20ac", "\"\u00e9\u20ac\"", "'\u00e9\u20ac'", "\u00e9\u20ac"},
		{"a\"b\\", "a\"b\\", "\"a\\\"b\\\\\"", "'a\"b\\'", "\"a\"\"b\\\""},
		{"ab\x7f~ \"c", "ab\\x7f~ \"c", "\"ab\\u007f~ \\\"c\"", "'ab\x7f~ \"c'", "\"ab\x7f~ \"\"c\""},
		{"=1+1", "=1+1", "\"=1+1\"", "=1+1", "'=1+1"},
		{"=A(1,2)", "=A(1,2)", "\"=A(1,2)\"", "'=A(1,2)'", "\"'=A(1,2)\""},
		{"'=1", "'=1", "\"'=1\"", "''\\''=1'", "''=1"},
		{"-5 ms", "-5 ms", "\"-5 ms\"", "./'-5 ms'", "-5 ms"},
		{"-2+cmd|' /C calc'!A0", "-2+cmd|' /C calc'!A0", "\"-2+cmd|' /C calc'!A0\"", "./'-2+cmd|'\\'' /C calc'\\''!A0'",
			"'-2+cmd|' /C calc'!A0"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
		char visible[64];
		text_make_visible(visible, sizeof(visible), rows[i].text);
		assert_string_equal(visible, rows[i].visible);
		assert_printed(text_print_json, rows[i].text, rows[i].json);
		assert_printed(text_print_shell, rows[i].text, rows[i].shell);
		assert_printed(print_cell, rows[i].text, rows[i].cell);
		if (rows[i].cell[0] != '"') { /* quotes are the reader's */
			assert_string_equal(text_of_cell(rows[i].cell), rows[i].text);
		}
	}
	char cut[5];
	text_make_visible(cut, sizeof(cut), "abc\u00e9");
	assert_string_equal(cut, "abc");
}
