#include "test.h"

#include "base/note_list.h"

#include <string.h>

static char texts[NOTE_LIST_BYTES], records[NOTE_LIST_BYTES / 2];

TEST(only_a_placeholder_with_meaning_makes_a_variant)
{
	const struct note_record note = NOTE_ON("gas", "one-replica", "they differ", "3", "`gas`");
	assert_string_equal(note.text,
		"they differ at the end, but some KPIs are measured only at validator 3 (`gas`). "
		"Other validators may have other values, so do not treat these KPIs as results of the whole system");
	assert_true(note_concerns(&note, "gas"));
	assert_string_equal(note.words, NOTE_ON("gas", "one-replica", "they differ", "4", "`gas`").words);
	assert_string_not_equal(note.words, NOTE_ON("gas", "one-replica", "all are down", "3", "`gas`").words);
}

TEST(a_note_with_bars_stays_one_note_with_its_code)
{
	static const char *const given[][2] = {
		{"first mae", "P(a | b) is low"}, {"second", "| at both ends |"}, {"third rmse", "|x| | a\\|b"}};
	struct note_list list = {0};
	for (size_t i = 0; i < 6; i++) {
		note_list_add(&list, given[i % 3][0], given[i % 3][1]);
	}
	note_list_add(&list, NULL, "`gas` | `bytes`\ngrow");
	note_list_store(&list, texts, records);
	note_list_finish(&list);
	const char *text = texts, *record = records;
	struct note_record note;
	for (size_t i = 0; i < 3; i++) {
		assert_true(note_record_next(&text, &record, &note));
		assert_string_equal(note.words, given[i][0]);
		assert_string_equal(note.text, given[i][1]);
	}
	assert_true(note_record_next(&text, &record, &note));
	assert_string_equal(note.words, "remark gas bytes");
	assert_string_equal(note.text, "`gas` | `bytes` grow");
	assert_false(note_record_next(&text, &record, &note));
}

TEST(a_full_column_keeps_the_highest_priorities_and_says_so)
{
	struct note_list list = {0};
	note_list_put(&list, NOTE("kept-all"));
	for (int i = 0; i < 200; i++) {
		note_list_add(&list, "own", PHRASE("%300d", i));
	}
	assert_true(list.n < 30);
	note_list_put(&list, NOTE("diverged"));
	note_list_store(&list, texts, records);
	note_list_finish(&list);
	assert_null(strstr(records, "kept-all"));
	assert_memory_equal(records, "own | own", 9);
	assert_non_null(strstr(records, "own | dropped-notes | diverged loss"));
}
