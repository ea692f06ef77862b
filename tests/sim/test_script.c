/* Scripts: rules in Lua, their limits, and what they can't reach. */
#include "sim/real.h"
#include "sim/script.h"
#include "sim/script_lines.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "test.h"

struct base {
	int64_t faulty;
	bool keeps;
};

static const struct param base_params[] = {
	{PARAM(INT, "faulty", struct base, faulty), .fallback = "0", .help = "f"}, PARAM_END};
static const struct plugin lua = {PLUGIN("lua", base_params, struct base)};

/* Reads a script with this text. */
static const struct script_file *script_with(struct arena *arena, const char *text, char why[SCRIPT_WHY])
{
	char path[] = "/tmp/script-XXXXXX";
	int file = mkstemp(path);
	assert_int_equal(write(file, text, strlen(text)), strlen(text));
	close(file);
	const struct script_file *script = script_read_for(NULL, arena, path, &lua, why);
	unlink(path);
	return script;
}

/* Calls the function `rule` of a script with the list 3, 1, 2, and compares its result or its error. The name of the file
 * is left out of errors. */
static void assert_rule(const char *text, double expected, const char *error)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	const double numbers[] = {3, 1, 2};
	const struct script_value list = {.numbers = numbers, .n = 3};
	const struct script_file *script = script_with(&arena, text, why);
	double out = 0;
	bool good = script != NULL && script_apply(script, &(struct base){0}, "rule", &list, 1, NULL, &out, 1, why);
	if (error == NULL) {
		assert_string_equal(why, "");
		assert_memory_equal(&out, &expected, sizeof(out));
	} else {
		assert_false(good);
		assert_non_null(strchr(why, ':'));
		assert_string_equal(strchr(why, ':'), error);
	}
	arena_finish(&arena);
}

TEST(rules_compute_with_the_exact_functions)
{
	assert_rule("function rule(x) table.sort(x) return x[1] + 10 * x[2] + 100 * x[3] end", 321, NULL);
	assert_rule(
		"function rule() local t = table.move({1, 2, 3}, 1, 2, 2) return t[1] + 10 * t[2] + 100 * t[3] end", 211, NULL);
	assert_rule("function rule() local t = table.move({1, 2, 3}, 2, 3, 1, {}) return t[1] + 10 * t[2] + 100 * #t end",
		232, NULL);
	assert_rule("function rule() table.move({}, 1, 1 << 60, 1) end", 0,
		":1: bad argument #3 to 'move' (too many elements to move)");
	assert_rule("function rule(x) return {#x} end", 3, NULL);
	/* glibc's results differ from these three in their last bits. */
	assert_rule("function rule() return 0.51 ^ 0.3 end", real_pow(0.51, 0.3), NULL);
	assert_rule("function rule() return math.exp(0.27) end", real_exp(0.27), NULL);
	assert_rule("function rule() return math.log(0.73) end", real_log(0.73), NULL);
	assert_rule("function rule(x) return (x[1] / 7) ^ 0.3 end", real_pow(3 / 7.0, 0.3), NULL);
	assert_rule("function rule() return math.exp(0.7) + math.log(3) end", real_exp(0.7) + real_log(3), NULL);
}

TEST(keys_are_visited_in_ascending_order)
{
	const char *order = "function rule() local t, n = {c = 3, [7] = 1, a = 4, [-1] = 5, [2.5] = 9, b = 2}, 0\n"
						"for k, v in pairs(t) do t[k] = nil n = 10 * n + v end return n end";
	assert_rule(order, 591423, NULL);
	assert_rule(
		"function rule() local t = {z = 1, y = 2, [4] = 3} return t[next(t)] * 10 + t[next(t, 'y')] end", 31, NULL);
	assert_rule(
		"function rule() local n = 0 for _, v in pairs({1, 2, nil, 3}) do n = 10 * n + v end return n end", 123, NULL);
	assert_rule("function rule() for k in pairs({[{}] = 1}) do end end", 0,
		":1: a key of the table is a table, which has no place in an order: use numbers or texts as keys");
}

TEST(errors_name_the_line_and_the_cause)
{
	assert_rule("function rule(x)\nreturn x.y.z end", 0, ":2: attempt to index a nil value (field 'y')");
	assert_rule("function rule(x)\ntable.sort({{}, {}}) end", 0, ":2: attempt to compare two table values");
	assert_rule("function rule(x) return x[1] +\nend", 0, ":2: unexpected symbol near 'end'");
	assert_rule("x = 1", 0, ": there is no function `rule` in this script");
	assert_rule(
		"\nfunction rule(x)\nreturn 1 / 0 end", 0, ":2: `rule` must return a finite number, but it returned inf");
	assert_rule("\nfunction rule(x) end", 0, ":2: `rule` must return a finite number, but it returned nil");
	assert_rule("function rule(x) return {1, 2} end", 0,
		":1: `rule` must return a finite number, but it returned more numbers");
	assert_rule("function rule()\n\nerror({}) end", 0, ": `error` was called with a table instead of a text");
}

TEST(loops_and_memory_are_limited)
{
	const char *endless = ":2: more than 50000000 loops and calls in one step: does a loop never end?";
	assert_rule("function rule()\nwhile true do end end", 0, endless);
	assert_rule("function rule()\nwhile true do pcall(rule) end end", 0, endless);
	assert_rule("function rule() local text = 'x'\nwhile true do text = text .. text end end", 0,
		":2: the script needs more than 256 MiB");
	assert_rule("function rule() local list = {}\n\nfor i = 1, 1 << 25 do list[i] = i end end", 0,
		":3: the script needs more than 256 MiB");
}

/* Texts and tables of every size take the blocks of collected ones. */
TEST(reused_memory_keeps_live_values)
{
	assert_rule("function rule() local kept, good = {}, 0\n"
				"for i = 1, 9000 do local t, n = {}, i % 300\n"
				"for k = 1, n // 8 do t[k] = i end\n"
				"t.text = string.char(i % 256):rep(n) kept[i % 301 + 1] = {i, t} end\n"
				"for _, pair in ipairs(kept) do local i, t = pair[1], pair[2]\n"
				"if t.text == string.char(i % 256):rep(i % 300) and #t == i % 300 // 8 and (t[#t] or i) == i then\n"
				"good = good + 1 end end return good end",
		301, NULL);
	/* More small blocks than the chunks hold. */
	assert_rule("function rule() local kept, text, sum = {}, ('x'):rep(200), 0\n"
				"for i = 1, 160000 do kept[i % 80000 + 1] = text .. i end\n"
				"for _, own in ipairs(kept) do sum = sum + #own end return sum end",
		80000 * 206 - 19999, NULL);
}

/* The first call in each script uses up nearly all steps, so that the test is quick. */
TEST(the_library_charges_its_work)
{
	static const char *const endless[] = {
		"string.rep('', 1 << 50, '')",
		"('x'):rep(30):match(('x?'):rep(30) .. ('x'):rep(30))",
		"('ab'):rep(3000):gsub('.-.-c', '')",
		"for _ in ('('):rep(20000):gmatch('%b()') do end",
		"('a'):rep(200000):find(('a'):rep(100000) .. 'b', 1, true)",
		"table.remove(setmetatable({}, {__len = function() return 1 << 60 end}), 1)",
		"table.concat(setmetatable({}, {__index = rawlen}), '', 1, 1 << 60)",
		"local text = ('x'):rep(100000) for i = 1, 1000 do text:upper() end",
		"local t = {('x'):rep(5000):byte(1, -1)} for i = 1, 1000 do next(t) end",
	};
	for (size_t i = 0; i < sizeof(endless) / sizeof(endless[0]); i++) {
		char text[300];
		snprintf(
			text, sizeof(text), "function rule() for i = 1, 475000 do pcall(type, 1) end\n%s return 1 end", endless[i]);
		assert_rule(text, 0, ":2: more than 50000000 loops and calls in one step: does a loop never end?");
	}
}

TEST(patterns_keep_their_results_and_errors)
{
	assert_rule("function rule() local a, b = ('k = [a(b)] 12'):match('^(%w+)%s*=%s*%b[]%s-%f[%d](%d+)$')\n"
				"return #a + b + select(2, ('abab'):gsub('(a)b?', '%1')) + ('a.b'):find('.', 1, true) end",
		17, NULL);
	assert_rule("function rule() ('a'):find('[a') end", 0, ":1: malformed pattern (missing ']')");
	assert_rule("function rule() ('a'):match('a%') end", 0, ":1: malformed pattern (ends with '%')");
	assert_rule("function rule() ('a'):rep(300):match(('a?'):rep(300)) end", 0, ":1: pattern too complex");
}

/* Lua moves its stack while the allocator refuses. */
TEST(memory_may_end_while_the_stack_grows)
{
	assert_rule("local function down(...) return 1 + down(1, 2, 3) end\n"
				"function rule() local kept, part = {}, ('x'):rep(1 << 10):rep(1 << 10)\n"
				"for i = 1, 248 do kept[i] = part .. i end return 0 + down() end",
		0, ": the script needs more than 256 MiB");
}

/* Global and local variables of the file begin anew in each call. */
TEST(calls_do_not_depend_on_earlier_ones)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	const struct script_file *script = script_with(
		&arena, "n = 0 local m = 0 function rule() n = n + 1 m = m + 1 return n + m end", why);
	for (int i = 0; i < 3; i++) {
		double out;
		assert_true(script_apply(script, &(struct base){0}, "rule", NULL, 0, NULL, &out, 1, why));
		assert_true(out == 2);
	}
	arena_finish(&arena);
}

/* Calls share their libraries, also across runs. */
TEST(scripts_leave_nothing_behind)
{
	assert_rule(
		"function rule() math.calls = 1 end", 0, ":1: the library `math` can't be changed: use a variable of your own");
	assert_rule("rawset(string, 'rep', 1)", 0, ":1: the library `string` can't be changed: use a variable of your own");
	assert_rule("table.insert(table, 1)", 0, ":1: the library `table` can't be changed: use a variable of your own");
	assert_rule("setmetatable(math, {})", 0, ":1: the metatable of this table can't be changed");
	assert_rule(
		"setmetatable({}, {__gc = print})", 0, ":1: scripts can't use `__gc`, whose effect depends on earlier runs");
	assert_rule("function rule() local _, visited = pairs(math) visited.pi = 3\n"
				"assert(visited.abs and not (getmetatable(math) or getmetatable('') or getmetatable(_ENV)))\n"
				"return math.floor(10 * math.pi) end",
		31, NULL);
	assert_rule("function rule() local t = setmetatable({}, {__index = {a = 1}, __newindex = error})\n"
				"return rawset(t, 'b', 20).a + t.b end",
		21, NULL);
}

TEST(a_byte_order_mark_is_skipped)
{
	assert_rule("\xef\xbb\xbf function rule() return 1 end", 1, NULL);
	assert_rule("\xef\xbb\xbf#!/usr/bin/lua5.4\nerror('here')", 0, ":2: here");
}

TEST(files_clocks_addresses_and_random_numbers_are_out_of_reach)
{
	assert_rule("function rule() for _, name in ipairs({'io', 'os', 'debug', 'package', 'load', 'loadfile',\n"
				"'dofile', 'collectgarbage', 'coroutine'}) do assert(_ENV[name] == nil, name) end return 1 end",
		1, NULL);
	assert_rule(
		"function rule(x) return #(tostring(x) .. tostring(rule) .. string.format('%s %p', x, x)) end", 25, NULL);
	assert_rule("function rule() return math.random() end", 0,
		":1: there are no random numbers here, since every validator must get the same result");
}

TEST(scripts_declare_their_parameters)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	const struct script_file *script = script_with(&arena,
		"local share, delta = parameter('share', 0.5, 'kept part'), parameter('delta', '20 ms')\n"
		"local fast, name = parameter('fast', false), parameter('name', 'x')\n"
		"function rule() return share + delta + (fast and 10 or 20) + 100 * #name end",
		why);
	const struct param *params = script->params;
	assert_string_equal(params[0].name, "faulty");
	assert_string_equal(params[1].name, "share");
	assert_string_equal(params[1].help, "kept part");
	assert_string_equal(params[1].fallback, "0.5");
	assert_int_equal(params[2].kind, PARAM_DURATION);
	assert_int_equal(params[3].kind, PARAM_BOOL);
	assert_string_equal(params[4].fallback, "x");
	assert_null(params[5].name);

	char *settings = arena_alloc(&arena, script->settings_size);
	double out;
	*(double *)(void *)(settings + params[1].offset) = 0.25;
	*(sim_time *)(void *)(settings + params[2].offset) = SIM_SECOND / 2;
	*(bool *)(settings + params[3].offset) = true;
	*(const char **)(void *)(settings + params[4].offset) = "four";
	assert_true(script_apply(script, settings, "rule", NULL, 0, NULL, &out, 1, why));
	assert_true(out == 410.75);
	assert_null(script_with(&arena, "parameter('faulty', 1)", why));
	assert_non_null(strstr(why, ":1: bad argument #1 to 'parameter' (this parameter exists already)"));
	arena_finish(&arena);
}

/* The file sets a variable, and fills small and large blocks. Its second state is the first one, restored. */
TEST(a_state_that_is_opened_again_is_new)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	const struct script_file *file = script_with(&arena,
		"assert(not seen) seen = {}\n"
		"for i = 1, 500 do seen['key ' .. i] = ('x'):rep(i) end\n",
		why);
	assert_string_equal(why, "");
	size_t bytes[3][2];
	for (int i = 0; i < 3; i++) {
		struct script *script = script_open(NULL, file, &(struct base){0}, why);
		bytes[i][0] = script_bytes(script);
		assert_true(script_begin(script, why));
		bytes[i][1] = script_bytes(script);
		script_close(script);
		assert_memory_equal(bytes[i], bytes[0], sizeof(bytes[0]));
	}
	assert_true(bytes[0][1] > bytes[0][0] + 100000);
	arena_finish(&arena);
}

/* Stands in for the timer, which sends this signal once in each second of the processor. */
static int tick(struct lua_State *state)
{
	return raise(SIGVTALRM);
}

TEST(the_processors_clock_adds_no_steps)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY] = "";
	const struct script_host host = {.prepare = tick};
	struct script *script = script_open(&host, script_with(&arena, "", why), &(struct base){0}, why);
	assert_non_null(script);
	assert_in_range(script_steps(script), 0, 10);
	script_close(script);
	arena_finish(&arena);
}

static int add_nothing(struct lua_State *state)
{
	return 0;
}

TEST(a_host_hears_whether_a_script_has_hit_a_limit)
{
	static const struct {
		const char *text;
		bool hits_limit;
	} cases[] = {{"while true do end", true},
		{"local t = {} for i = 1, 300 do t[i] = string.rep('x', 1000000) end", true},
		{"error('does a loop never end?')", false}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct arena arena = {0};
		char why[SCRIPT_WHY];
		bool has_hit_limit = false;
		const struct script_host host = {
			.prepare = add_nothing, .example = cases[i].text, .has_hit_limit = &has_hit_limit};
		assert_null(script_read_for(&host, &arena, NULL, &lua, why));
		assert_int_equal(has_hit_limit, cases[i].hits_limit);
		arena_finish(&arena);
	}
}

static void note_line(void *context, const char *name, int line)
{
	char *lines = context;
	sprintf(lines + strlen(lines), " %d", line);
}

/* The script has each kind of constant, a repeated text, and a gap of 300 lines, which does not fit into one byte. */
TEST(the_lines_with_code_are_read_from_the_compiled_script)
{
	struct arena arena = {0};
	char why[SCRIPT_WHY], gap[301] = "", text[700], lines[100] = "";
	snprintf(text, sizeof(text),
		"local large, half = 1 << 40, 0.5\n"
		"-- a comment\n"
		"function rule(x, ...)\n"
		"  local name = 'rule'\n"
		"  if x == nil then\n"
		"    return -123456789012\n"
		"  end\n"
		"%s"
		"  return #'a text of more than forty bytes, which Lua keeps apart'\n"
		"end\n",
		(char *)memset(gap, '\n', sizeof(gap) - 1));
	const struct script_file *script = script_with(&arena, text, why);
	assert_non_null(script);
	script_visit_lines(script, note_line, lines);
	assert_string_equal(
		lines, " 1 3 4 5 6 308 309"); /* the function is created at its end, and named at its beginning */
	arena_finish(&arena);
}
