/* Options and commands are spelled for the caller, and only the Python package gets records in place of labels. */
#include "base/for_python.h"
#include "base/notice.h"
#include "test.h"

#include <stdlib.h>

TEST(placeholders_are_spelled_for_the_caller)
{
	static const struct {
		const char *text, *in_shell, *in_python;
	} cases[] = {
		{"plain --kpi [a] | b", "plain --kpi [a] | b", "plain --kpi [a] | b"},
		{"[[--worst-over]] or [[--for]].", "--worst-over or --for.", "worst_over= or for_=."},
		{"[[--kind box-plot]]", "--kind box-plot", "kind=\"box-plot\""},
		{"([[--set %s.kind=%s]])", "(--set %s.kind=%s)", "(set={\"%s.kind\": \"%s\"})"},
		{"`[[synod list a b]]`", "`synod list a b`", "`synod.call(\"list\", \"a\", \"b\")`"},
		{"[[Note: |]]use [[--full|full=True]]", "Note: use --full", "use full=True"},
	};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		unsetenv(CALLER_VARIABLE);
		assert_string_equal(FOR_CALLER(cases[i].text), cases[i].in_shell);
		setenv(CALLER_VARIABLE, "command", 1);
		assert_string_equal(FOR_CALLER(cases[i].text), cases[i].in_shell);
		setenv(CALLER_VARIABLE, "function", 1);
		assert_string_equal(FOR_CALLER(cases[i].text), cases[i].in_python);
	}
	assert_string_equal(OPTION_FOR_CALLER("--from"), "from_=");
	assert_string_equal(OPTION_FOR_CALLER("-j"), "-j");
}

TEST(a_record_replaces_the_label)
{
	unsetenv(CALLER_VARIABLE);
	assert_string_equal(notice_label(NOTICE_ERROR), "synod: error: ");
	assert_string_equal(NOTICE_LABEL("note: ", NOTICE_NOTE, "code"), "note: ");
	setenv(CALLER_VARIABLE, "command", 1);
	assert_string_equal(notice_label(NOTICE_ERROR), "\u2064error\u2064");
	assert_string_equal(NOTICE_LABEL("note: ", NOTICE_NOTE, "code"), "\u2064note code\u2064");
}
