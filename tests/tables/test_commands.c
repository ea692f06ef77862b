/* The tables that commands read: groups for `stats`, and participants for `eval`. */
#include "tables/groups.h"
#include "tables/meanings.h"
#include "tables/participants.h"

#include "test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct reading {
	char path[32], notes[1000], rows[200];
	struct table_input input;
	struct arena arena;
};

static void reading_init(struct reading *reading, const char *text)
{
	*reading = (struct reading){.path = "/tmp/synod-table-XXXXXX"};
	int file = mkstemp(reading->path);
	assert_int_equal(write(file, text, strlen(text)), strlen(text));
	close(file);
	reading->input.path = reading->path;
	reading->input.notes = fmemopen(reading->notes, sizeof(reading->notes), "w");
}

/* `words` are in the notes or the error; NULL: there are none. */
static void reading_finish(struct reading *reading, const char *rows, const char *words)
{
	fclose(reading->input.notes);
	unlink(reading->path);
	arena_finish(&reading->arena);
	const char *said = reading->input.error[0] != '\0' ? reading->input.error : reading->notes;
	assert_false(reading->input.unreadable);
	assert_string_equal(reading->rows, rows);
	if (words == NULL ? *said != '\0' : strstr(said, words) == NULL) {
		fail_msg("%s: %s", rows, said);
	}
}

/* The group of each row is in the first column, `g`. */
static void expect_groups(const char *text, const char *rows, const char *words)
{
	const char *value = "v", *pair = NULL, *by = "g";
	const struct groups_request request = {&value, &pair, &by, 1};
	struct reading reading;
	struct groups groups = {0};
	reading_init(&reading, text);
	(void)groups_read(&reading.input, &request, &groups, &reading.arena);
	for (size_t i = 0, n = 0; i < groups.n_rows; i++) {
		n += (size_t)snprintf(reading.rows + n, sizeof(reading.rows) - n, "%s;", groups.cells[i * groups.n_columns]);
	}
	reading_finish(&reading, rows, words);
}

static void expect_values(const char *text, const char *rows, const char *words)
{
	const struct participants_request request = {0};
	struct reading reading;
	struct participants read = {0};
	reading_init(&reading, text);
	(void)participants_read(&reading.input, &request, &read, &reading.arena);
	for (size_t i = 0, n = 0; i < (size_t)read.n * read.dims; i++) {
		n += (size_t)snprintf(
			reading.rows + n, sizeof(reading.rows) - n, "%g%c", read.values[i], (i + 1) % read.dims == 0 ? ';' : ',');
	}
	reading_finish(&reading, rows, words);
}

TEST(na_is_a_name_among_names)
{
	expect_groups("g,v\nSA,1\nNA,2\n", "SA;NA;", "NA is read as the name of a group");
	expect_groups("g,v\n4,1\nNA,2\n7,3\n", "4;7;", "ignoring 1 row without a group");
	expect_groups("g,v\nSA,1\nN/A,2\n,3\n", "SA;", "ignoring 2 rows without a group");
}

/* A subtotal stands below a row with its name, and the header is no such row. */
TEST(a_first_row_is_no_subtotal)
{
	expect_groups("g,v\ng Total,1\nb,2\nb Total,2\nc,3\n", "g Total;b;c;", "1 row with totals");
}

TEST(short_names_keep_their_case)
{
	expect_groups("g,v\n10 Mb,1\n10 MB,2\nx,3\nX,4\n", "10 Mb;10 MB;x;X;", NULL);
	expect_groups("g,v\nraft,1\nRaft,2\n", "raft;raft;", "Raft is treated as the same group as raft");
}

TEST(accents_have_two_forms)
{
	expect_groups(
		"g,v\nVi\xe1\xbb\x87t,1\nVie\xcc\xa3\xcc\x82t,2\nViet,3\n", "Vi\xe1\xbb\x87t;Vi\xe1\xbb\x87t;Viet;", NULL);
}

TEST(control_characters_are_utf8)
{
	expect_groups("g,v,remark\nK\xc3\xb6ln,1,a\xc2\x96z\n", "K\xc3\xb6ln;", NULL);
}

TEST(a_wrong_row_is_the_fault_of_the_table)
{
	expect_groups("g,v\na,1\nb,2,3\nc,4\n", "", "line 3: the row has 3 cells");
}

TEST(commas_separate_cells)
{
	expect_values("12,500,250\n7,100,900\n", "12,500,250;7,100,900;", "commas are read as column separators");
}

TEST(no_row_is_lost)
{
	expect_values("\xe2\x88\x92"
				  "4\n2\n",
		"-4;2;", "minus signs, the first in line 1");
	expect_values("y\n\xe2\x80\x93"
				  "0.25\n1\n",
		"-0.25;1;", "minus signs, the first in line 2");
	expect_values("\xe2\x82\xac"
				  "4\n2\n",
		"", "line 1: column 1");
	expect_values("y\n\xc2\xb1"
				  "4\n2\n",
		"", "line 2: column `y`");
	expect_values("#my rows\n1,2\n#3,4\n5,6\n", "1,2;5,6;", "ignoring 2 lines with a comment");
}

TEST(a_name_may_begin_with_a_digit)
{
	expect_values("mean,95th\n1,2\n", "1,2;", "columns mean, 95th");
	expect_values("\xce\x94"
				  "1\n1\n",
		"1;", NULL);
}

TEST(single_texts_have_their_meaning_in_a_table)
{
	static const char *const cells[][2] = {{"-1.50", "number"}, {"20 ms", "quantity"}, {"+2", "quantity"},
		{"1.250,5", "quantity"}, {"n/a", "missing"}, {"01", "name"}, {"5G", "name"}, {"1,2", "doubtful"},
		{"(75)", "doubtful"}, {"1,2,3", "name"}, {"10 Downing Street", "name"}};
	for (size_t i = 0; i < sizeof(cells) / sizeof(cells[0]); i++) {
		assert_string_equal(cell_meaning(cells[i][0]), cells[i][1]);
	}
	assert_string_equal(heading_meaning("Truth (°C)"), "truth");
	assert_string_equal(heading_meaning("mass_units"), "unit");
	assert_string_equal(heading_meaning("items sold"), "none");
	struct arena arena = {0};
	assert_string_equal(cell_as_setting("1.250,5", "ms", &arena), "1250.5 ms");
	assert_string_equal(cell_as_setting("1,250.5 us", "ms", &arena), "1250.5 us");
	assert_string_equal(cell_as_setting("12,5", "ms", &arena), "12.5 ms");
	assert_string_equal(cell_as_setting("1,2", "", &arena), "1,2");
	assert_string_equal(cell_as_setting("auto", "ms", &arena), "auto");
	arena_finish(&arena);
}
