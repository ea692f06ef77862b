#include "base/text_table.h"
#include "base/text_wrap.h"

#include "test.h"

#include <stdlib.h>
#include <string.h>

/* Prints a table whose columns and cells are separated by "|". Settings begin with "=", numbers with "#". */
static char *printed(const char *headings, const char *cells, size_t width)
{
	struct text_table table = {0};
	char *text, words[600], *rest;
	size_t n_bytes;
	FILE *out = open_memstream(&text, &n_bytes);
	snprintf(words, sizeof(words), "%s", headings);
	for (char *word = strtok_r(words, "|", &rest); word != NULL; word = strtok_r(NULL, "|", &rest)) {
		text_table_column(&table,
			*word == '='       ? TEXT_SETTING
				: *word == '#' ? TEXT_NUMBER
							   : TEXT_WORDS,
			word + (*word == '=' || *word == '#'));
	}
	snprintf(words, sizeof(words), "%s", cells);
	for (char *word = strtok_r(words, "|", &rest); word != NULL; word = strtok_r(NULL, "|", &rest)) {
		text_table_cell(&table, word);
	}
	text_table_print(&table, width, out);
	fclose(out);
	return text;
}

TEST(tables_fit_and_print_nothing_twice)
{
	static const struct {
		size_t width;
		const char *headings, *cells, *expected;
	} rows[] = {
		/* no settings: columns that do not fit follow below */
		{14, "verdict|#items|#ms", "fine|10|5 ±1", "verdict  items\nfine        10\n\n  ms\n5 ±1\n"},
		/* equal columns stand once, and the settings are repeated beside what does not fit */
		{12, "=rule|#n|#mae|#cost", "mean|5|0.1|10|median|5|0.25|200",
			"these\ncolumns are\nthe same for\nall values\nof rule:\nn\n5\n\nrule     mae\nmean     0.1\nmedian  0.25\n\nrule    cost\nmean      10\n"
			"median   200\n"},
		/* a setting without an effect is named once */
		{60, "=a|=b|#x", "1|1|7|1|2|7|2|1|8|2|2|8",
			"these columns are the same for all values of b:\na  x\n1  7\n2  8\n"},
		/* settings that vary together both stay */
		{60, "=a|=b|#x", "1|1|7|2|2|8|3|3|8", "a  b  x\n1  1  7\n2  2  8\n3  3  8\n"},
		/* of settings that vary together, one is enough if they are wide */
		{20, "=rate|=price|#x", "on|high|7|off|low|8",
			"rate  x\non    7\noff   8\n\nrate on: price high\nrate off: price low\n"},
		/* values that give the same rows stand together */
		{40, "=a|=b|#x", "u|1|5|u|2|6|v|1|5|v|2|7|w|1|5|w|2|6",
			"a     b  x\nu, w  1  5\nu, w  2  6\nv     1  5\nv     2  7\n"},
		/* long headings of settings take two lines where this saves a part */
		{21, "=attacks.0.count|#x|#y", "1|123|1234|2|321|4321",
			"attacks.0.\ncount         x     y\n1           123  1234\n2           321  4321\n"},
		/* a long map with one or two entries keeps them */
		{60, "=protocol|#x", "{kind: pbft, batch: 64, window: 4}|1|{kind: pbft, batch: 1, window: 4}|2|raft|3",
			"protocol                     x\npbft {batch: 64, window: 4}  1\npbft {batch: 1, window: 4}   2\nraft                         3\n"},
		/* a map with more entries shows those that differ, and needs its number for the rest */
		{60, "=p|#x",
			"{kind: k, a: [1, 2], b: 2, c: 3}|1|{kind: k, a: [1, 3], b: 2, c: 3}|2|{kind: m, a: 1, b: 2, c: 3}|3",
			"p                  x\nk {a: [1, 2]} (1)  1\nk {a: [1, 3]} (2)  2\nm (3)              3\n\n(1)  {kind: k, a: [1, 2], b: 2, c: 3}\n"
			"(2)  {kind: k, a: [1, 3], b: 2, c: 3}\n(3)  {kind: m, a: 1, b: 2, c: 3}\n"},
		{60, "=a|#x", "[{slow-primary, nodes: [0]}]|1|none|2",
			"a     x\n(1)   1\nnone  2\n\n(1)  [{slow-primary, nodes: [0]}]\n"},
		/* a list of one map is treated like that map */
		{60, "=attacks|#x", "[{kind: sign-flip, count: 2}]|1|[]|2",
			"attacks               x\nsign-flip {count: 2}  1\n[]                    2\n"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char *text = printed(rows[i].headings, rows[i].cells, rows[i].width);
		assert_string_equal(text, rows[i].expected);
		free(text);
	}
}

/* With 2 x 8 x 2 rows, `cost` needs two of them, and `mae` eight. */
TEST(columns_with_few_settings_have_a_table_of_their_own)
{
	char cells[600] = "";
	for (int i = 0; i < 32; i++) {
		snprintf(cells + strlen(cells), sizeof(cells) - strlen(cells), "p%d|%d|s%d|%d|%d|", i / 16, i / 2 % 8, i % 2,
			i / 16, 100 + i / 2 % 8);
	}
	char *text = printed("=protocol|=count|=scorer|#cost|#mae", cells, 80);
	assert_string_equal(text,
		"these columns are the same for all values of count, scorer:\nprotocol  cost\np0           0\np1           1\n\n"
		"these columns are the same for all values of protocol, scorer:\ncount  mae\n0      100\n1      101\n2      102\n3      103\n"
		"4      104\n5      105\n6      106\n7      107\n");
	free(text);
}

TEST(lines_are_broken_between_words)
{
	static const struct {
		size_t width;
		const char *text, *expected;
	} rows[] = {
		{0, "one two three\n", "one two three\n"},
		{9, "one two three\n\nfour\n", "one two\nthree\n\nfour\n"},
		{7, "one two three", "one two\nthree\n"},
		{5, "a incredible b\n", "a\nincredible\nb\n"},
		{20, "  -q  show no progress\n", "  -q  show no\n      progress\n"},
		{8, "±±±± ±±±±\n", "±±±±\n±±±±\n"},
		{9, "±±±± ±±±±\n", "±±±± ±±±±\n"},
		{8, "東京 大阪\n", "東京\n大阪\n"},
		{9, "東京 大阪\n", "東京 大阪\n"},
		{3, "e\u0301 o\u0308\n", "e\u0301 o\u0308\n"},
		{14, "東京  one two three\n", "東京  one two\n      three\n"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char *text;
		size_t n_bytes;
		FILE *out = open_memstream(&text, &n_bytes);
		text_print_wrapped(out, rows[i].text, rows[i].width);
		fclose(out);
		assert_string_equal(text, rows[i].expected);
		free(text);
	}
}
