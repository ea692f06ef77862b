/* Votes that synod counts for a script. */
#include "program.h"

#define RUN "$SYNOD run base.yaml --strict "

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("base.yaml",
		"validators: 7\nprotocol: votes.lua\nnetwork: {latency: 10 ms}\nworkload: {kind: requests}\nstop: {items: 1}\n");
	return status;
}

/* Each validator runs `sends` at a time of its own, in the order of their numbers. Validator 0 notes the calls of its
 * functions: the sender, and the stake that `collect` has counted. */
static void expect_calls(const char *rule, const char *sends, const char *options, int status, const char *wanted)
{
	char text[2000];
	snprintf(text, sizeof(text),
		"local shares = count_votes%s\nlocal calls, all = '', stake.n\n"
		"local function note(from, ...) calls = calls .. ' ' .. from .. ':' .. select(2, collect(from, all, ...)) end\n"
		"function message.vote(from, view, digest) note(from, 'vote', view, digest) end\n"
		"function message.skip(from, view) note(from, 'skip', view) end\n"
		"function message.long(from, a, b, c, d, e, g, h, i) note(from, 'long', a, b, c, d, e, g, h, i) end\n"
		"function timer.turn() %s end\n"
		"function request(t) set_timer('turn', self / 10) set_timer('last', 1, t) end\n"
		"function timer.last(t)\n"
		"  local by, voters = (shares or function() return {}, 0 end)(1)\n"
		"  if self == 0 then print('calls' .. calls .. '.', by[8], by[9], by.skip, voters, collected('any', 1, 8)) end\n"
		"  commit(t + 1, t)\n"
		"end\n",
		rule, sends);
	write_file("votes.lua", text);
	snprintf(text, sizeof(text), RUN "%s >said 2>&1; status=$?; tr '\\t' ' ' <said; exit $status", options);
	expect(text, status, wanted);
}

#define TWICE "send(0, 'vote', 1, 8) send(0, 'vote', 1, 8)"

TEST(the_script_is_called_once_at_each_threshold)
{
	expect_calls("{'vote', at = {3, 5}}", TWICE, "", 0, "calls 2:3 4:5.");
	expect_calls("{'vote', at = 3}", "send(0, 'vote', 1, 8 + self % 2)", "", 0, "calls 4:3 5:3.");
	expect_calls("{'vote', at = {3, 5}}", TWICE, "--set 'protocol.power=[1, 1, 1, 1, 1, 1, 9]'", 0, "calls 2:3 4:5.");
	expect_calls("{'vote', at = {3, 5}}", TWICE, "--set 'protocol.power=[1, 9, 1, 1, 1, 1, 1]'", 0, "calls 1:10.");
	expect_calls("{'vote', at = 8}", "if self < 2 then send(0, 'skip', 1) end " TWICE, "", 0, "calls 0:1 1:2.");
}

TEST(statements_are_those_of_collect)
{
	expect_calls(
		"{'long', at = 4}", "send(0, 'long', -1, 0.5, 'x', nil, {y = {2}}, false, true, 1 << 62)", "", 0, "calls 3:4.");
}

TEST(once_counts_only_the_first_vote_of_a_view)
{
	expect_calls("{'vote', 'skip', at = 3, once = true}",
		"if self % 2 == 1 then send(0, 'skip', 1) end send(0, 'vote', 1, 8)", "", 0, "calls 4:3 5:3. 4 nil 3 7");
}

/* Validator 2 votes for two blocks, and so for none of them alone. */
TEST(dissent_calls_the_script_when_votes_are_split)
{
	expect_calls("{'vote', at = 7, dissent = 2}",
		"if self ~= 4 then send(0, 'vote', 1, 8) end if self == 2 or self == 4 then send(0, 'vote', 1, 9) end", "", 0,
		"calls 4:2 5:5 6:6. 5 1 nil 7");
	expect_calls("{'vote', at = 7, dissent = 2}", TWICE, "", 0, "calls 6:7. 7 nil nil 7");
}

TEST(also_counts_a_vote_for_a_second_statement)
{
	expect_calls("{'vote', at = 5, also = {vote = 'any'}}", TWICE, "", 0, "calls 4:5. nil nil nil 0 4");
}

TEST(mistakes_are_named)
{
	static const char *const cases[][2] = {{"{'vote'}", "`at` of `count_votes` must be an amount of stake"},
		{"{'vote', at = {3, 2 / 3}}", "not a share"},
		{"{'vote', at = 3, dissent = 0.2}", "`dissent` of `count_votes` is 0.2"},
		{"('vote', 3)", "needs messages and a threshold"}, {"{'vot', at = 3}", "vot"},
		{"{'vote', 'vote', at = 3}", "names `vote` twice"}, {"{'vote', at = {}}", "1 to 8 thresholds"},
		{"{'vote', at = 3, first = true}", "but not `first`"},
		{"{'vote', at = 3, also = {skip = 'x'}}", "`also` must"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		expect_calls(cases[i][0], "", "", 2, cases[i][1]);
	}
	expect_calls("{'vote', at = 3}", "count_votes{'skip', at = 1}", "", 1, "where the file begins");
}

TEST(a_script_keeps_its_variable)
{
	write_file("votes.lua", "function request(t) count_votes = (count_votes or 0) + 1; commit(count_votes, t) end\n");
	expect(RUN, 0, "completed");
}

ALL_TESTS_WITH(prepare, remove_folder);
