/* Protocols in Lua that do not end, need too much memory, or contain unusual text. */
#include "program.h"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("mine.yaml",
		"validators: 4\nprotocol: lua\nnetwork: {latency: 10 ms}\nworkload: {kind: requests, clients: 2}\n"
		"stop: {items: 10}\n");
	return status;
}

static void expect_failure(const char *script, const char *reason)
{
	write_file("bad.lua", script);
	expect("$SYNOD run mine.yaml -q --set protocol=bad.lua 2>&1 || true", 0, reason);
}

TEST(runs_without_an_end_are_stopped)
{
	expect_failure("function request() send(self, 'm') end\nfunction message.m(from) send(self, 'm') end",
		"bad.lua:2: more than 500000 messages and timers");
	expect_failure("function request(t) propose(1 << 31, t) end", "this instance is too far ahead");
}

/* No limit on a call or on a run ends a script that merely is slow in each of them. */
TEST(an_archive_has_a_time_limit)
{
	write_file("slow.lua", "function request() for _ = 1, 1e5 do end end");
	expect(
		"$SYNOD run mine.yaml -q --set protocol=slow.lua --set stop.time=1s -o slow.h5; $SYNOD pack slow.h5", 0, NULL);
	expect("$SYNOD verify slow.zip --for 1ms", 3, "slow.zip is not verified after 0.001 s: allow more time with --for");
	expect("$SYNOD verify slow.zip --for 5min", 0, "reproduced");
	expect("$SYNOD verify slow.h5 --for 5min", 2, "only to archives");
}

TEST(a_message_may_exhaust_the_memory)
{
	expect_failure("kept, part = {}, ('x'):rep(1 << 10):rep(1 << 10)\n"
				   "for i = 1, self == 1 and 250 or 0 do kept[i] = part .. i end\n"
				   "function request() if self == 0 then send(1, 'm', {part:rep(8)}) end end\n"
				   "function message.m(from, texts) end",
		"the script needs more than 256 MiB (at validator 1)");
}

TEST(failures_have_no_addresses)
{
	expect_failure("function request() executed(print) end", "bad.lua:1: function is not a transaction");
}

TEST(a_reason_stays_on_its_line)
{
	write_file("lines.lua", "function request() log('a\\nb\\nc') end");
	expect("$SYNOD trace mine.yaml --set protocol=lines.lua --until '50 ms' || true", 0, "a\\nb\\nc\n");
}

ALL_TESTS_WITH(prepare, remove_folder);
