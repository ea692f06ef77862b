#include "sweep_file.h"

#include "runs/labels.h"

#include <stdlib.h>
#include <string.h>

TEST(test_quantities)
{
	static const struct column latency = {"latency_mean_s", COLUMN_REAL, "s", "", "mean latency", SORT_TIME},
							   corruption = {"corruption_rate", COLUMN_REAL, "share", "", "corrupted decisions",
								   SORT_SHARE, "decided"},
							   bytes = {"bytes", COLUMN_INT, "bytes", "", "traffic", SORT_COUNT},
							   mae = {"mae", COLUMN_REAL, "kg", "", "mean absolute error", SORT_VALUE},
							   old = {"corruption_rate", COLUMN_REAL, "", ""},
							   old_time = {"gossip_delay_s", COLUMN_REAL, "s", "", ""};
	assert_string_equal(quantity_describe(&latency, 0.3).axis, "mean latency (ms)");
	assert_near(quantity_describe(&latency, 0.3).scale, 1000, 0);
	assert_string_equal(quantity_describe(&latency, 3).axis, "mean latency (s)");
	assert_string_equal(quantity_describe(&corruption, 0.3).axis, "corrupted decisions (%)");
	assert_string_equal(quantity_describe(&corruption, 0.3).of, "decided");
	assert_string_equal(quantity_describe(&bytes, 3e6).axis, "traffic (kB)");
	assert_string_equal(quantity_describe(&bytes, 3e7).axis, "traffic (MB)");
	assert_string_equal(quantity_describe(&mae, 1).axis, "mean absolute error (kg)");
	/* A file of before says no label and no sort: nothing is guessed. */
	assert_string_equal(quantity_describe(&old, 0.3).axis, "corruption_rate");
	assert_false(quantity_describe(&old, 0.3).share);
	assert_string_equal(quantity_describe(&old_time, 2).axis, "gossip_delay_s (s)");
}

static void assert_key(const char *key, const char *unit, const char *expected)
{
	char label[LABEL_MAX];
	const struct key_words words = key_words_of(key, "");
	key_label(label, &words, unit);
	assert_string_equal(label, expected);
}

static void assert_level(const char *key, const char *unit, const char *level, const char *expected)
{
	char label[LABEL_MAX];
	level_label(label, key, "", unit, level);
	assert_string_equal(label, expected);
}

TEST(test_keys)
{
	assert_key("attacks.0.fraction", "", "attackers (share)");
	assert_key("attacks.12.fraction", "", "attackers (share)");
	assert_key("protocol.kind", "", "protocol");
	assert_key("faults.0.delay.value", "s", "delay (s)");
	assert_key("faults.0.lasts", "s", "length of the fault (s)");
	assert_key("workload.client_timeout", "s", "client timeout (s)");
	assert_key("validators", "nodes", "validators");
	assert_level("attacks.0.fraction", "", "0", "no attackers");
	assert_level("attacks.0.fraction", "", "0.3", "30 % attackers");
	assert_level("protocol", "", "none", "none");
	assert_level("scorer", "", "none", "no scorer");
	assert_level("workload.rate_once", "", "off", "rate once off");
	assert_level("validators", "nodes", "7", "7 validators");
	assert_level("attacks.0.count", "nodes", "0", "no attackers");
	assert_level("attacks.0.nodes", "", "1", "1 attacker");
	assert_key("predictor.drift.from", "s", "drift from (s)");
	assert_level("protocol.view_timeout", "s", "2", "view timeout 2 s");
}

TEST(the_words_of_a_key_are_apart_from_its_unit)
{
	const struct key_words share = key_words_of("attacks.1.fraction", "collude");
	assert_string_equal(share.noun, "collude attackers");
	assert_string_equal(share.one, "collude attacker");
	assert_string_equal(key_unit(&share, ""), "share");
	assert_string_equal(key_words_of("attacks.1.from", "collude").prose, "start of the attack");
	assert_string_equal(key_words_of("faults.0.kind", "").prose, "fault");
	assert_string_equal(key_words_of("faults", "").one, "fault");
	assert_string_equal(key_words_given("Servers (n)").one, "Server");

	char label[LABEL_MAX];
	const struct key_words size = key_words_of("protocol.max_bytes", "");
	assert_false(key_label(label, &size, "bytes"));
	assert_string_equal(key_unit(&size, "bytes"), "bytes");
	level_label(label, "attacks.1.count", "collude", "nodes", "1");
	assert_string_equal(label, "1 collude attacker");
	assert_true(level_nodes_words(label, "attacks.1.nodes", "collude", "[4, 5, 6]"));
	assert_string_equal(label, "collude attackers 4–6");
	assert_false(level_members(label, "[10, 12, 14, 16, 18, 20, 22, 24, 26, 28, 30, 32, 34]"));
}

static void assert_number(double number, const char *unit, const char *expected)
{
	char words[LABEL_MAX];
	number_words(words, number, unit);
	assert_string_equal(words, expected);
}

TEST(test_units)
{
	assert_number(5e7, "bit/s", "50 Mbit/s");
	assert_number(2.5e9, "bit/s", "2.5 Gbit/s");
	assert_number(500, "bit/s", "500 bit/s");
	assert_number(.02, "s", "20 ms");
	assert_number(2e-6, "s", "2 µs");
	assert_number(90, "s", "90 s");
	assert_number(0, "s", "0 s");
	assert_number(65536, "bytes", "64 KiB");
	assert_number(100000, "bytes", "100 kB");
	assert_number(64, "bytes", "64 bytes");
	assert_number(.3, "", "0.3");
	assert_level("network.bandwidth", "bit/s", "50000000", "bandwidth 50 Mbit/s");
	assert_level("network.latency.mean", "s", "0.02", "mean delay 20 ms");
}

static void assert_words(char *const *levels, size_t n, size_t level, const char *expected)
{
	char words[64];
	level_words(words, sizeof(words), "", levels, n, level);
	assert_string_equal(words, expected);
}

/* Of a map its kind, and what tells it from others of that kind. */
TEST(test_maps)
{
	char *levels[] = {"mean", "{kind: krum, faulty: 3}", "{kind: trimmed-mean, faulty: 3}",
		"{kind: trimmed-mean, faulty: 3, before: nnm}", "{kind: combined, of: [mad, {kind: iqr}]}",
		"{kind: combined, of: [mad, z-score]}", "{kind: mean, before: nnm}", "{kind"};
	size_t n = sizeof(levels) / sizeof(levels[0]);
	assert_words(levels, n, 0, "mean");
	assert_words(levels, n, 1, "krum");
	assert_words(levels, n, 2, "trimmed-mean");
	assert_words(levels, n, 3, "nnm, then trimmed-mean");
	assert_words(levels, n, 4, "combined, of [mad, {kind: iqr}]");
	assert_words(levels, n, 5, "combined, of mad + z-score");
	assert_words(levels, n, 6, "nnm, then mean");
	assert_words(levels, n, 7, "{kind");
	char *alone[] = {"{kind: krum, faulty: 3}"};
	assert_words(alone, 1, 0, "krum");
	char *chains[] = {"{kind: krum, before: none}", "{kind: krum, before: [clipping, nnm], faulty: 2}"};
	assert_words(chains, 2, 0, "krum");
	assert_words(chains, 2, 1, "clipping, nnm, then krum, faulty 2");
	char small[6];
	level_words(small, sizeof(small), "", levels, n, 3);
	assert_string_equal(small, "nnm, ");
}

/* A list counts as its length. */
TEST(test_numbers)
{
	double number;
	assert_true(level_number("0.25", &number) && number == 0.25);
	assert_true(level_number("[0, 1, 7]", &number) && number == 3);
	assert_true(level_number("[[0, 1], [2]]", &number) && number == 2);
	assert_true(level_number("[]", &number) && number == 0);
	assert_false(level_number("", &number));
	assert_false(level_number("3 s", &number));
	assert_false(level_number("inf", &number));
	assert_false(level_number("{kind: mad}", &number));
}

TEST(test_clean)
{
	char out[256];
	text_clean(out, sizeof(out),
		"a\nb\x07"
		"c\x7f",
		40);
	assert_string_equal(out, "a b c ");
	text_clean(out, sizeof(out), "\xc3\xa9 \xff\xc0\x80", 40); /* é, then what is no UTF-8 */
	assert_string_equal(out, "\xc3\xa9 ???");
	text_clean(out, sizeof(out), "\xef\xbf\xbe", 40); /* no character of XML */
	assert_string_equal(out, "???");
	text_clean(out, sizeof(out), "0123456789", 5);
	assert_string_equal(out, "0123…");
	char small[16];
	text_clean(small, sizeof(small), "0123456789abcdefghij", 40);
	assert_true(strlen(small) < sizeof(small));
}

TEST(test_nearest)
{
	const char *const known[] = {"latency-cdf", "box", "series"};
	assert_string_equal(label_nearest("sereis", known, 3), "series");
	assert_string_equal(label_nearest("cdf", known, 3), "latency-cdf");
	assert_null(label_nearest("qqqqqq", known, 3));
	char longest[300];
	memset(longest, 'x', sizeof(longest) - 1);
	longest[sizeof(longest) - 1] = '\0';
	assert_null(label_nearest(longest, known, 3));
}

static void level_short(
	char *out, size_t size, const char *key, char *const *levels, size_t n, size_t level, size_t width)
{
	struct short_names names = levels_shorten(key, levels, n, (struct name_room){width, size - 1});
	snprintf(out, size, "%s", names.texts[level]);
	short_names_finish(&names);
}

/* Five groups that begin alike are five names. */
TEST(test_levels_that_begin_alike)
{
	char *levels[] = {"{kind: partition, groups: [[0, 1, 2, 3], [4, 5, 6]], from: 10 s}",
		"{kind: partition, groups: [[0, 1, 2, 3], [4, 5]], from: 10 s}",
		"{kind: partition, groups: [[0, 1, 2, 3], [4, 6]], from: 10 s}",
		"{kind: partition, groups: [[0, 1, 2, 3, 4], [5]], from: 10 s}", "none"};
	char shown[5][200];
	for (size_t i = 0; i < 5; i++) {
		level_short(shown[i], sizeof(shown[i]), "", levels, 5, i, 24);
		assert_true(text_n_characters(shown[i]) <= 24);
		for (size_t k = 0; k < i; k++) {
			assert_string_not_equal(shown[i], shown[k]);
		}
	}
	assert_string_equal(shown[4], "none");
	/* Without their keys' names they fit; or are no longer two. */
	static char *groups[] = {
		"{kind: partition, groups: [[0, 1, 2, 3]]}", "{kind: partition, groups: [[0, 7]]}", "flap"};
	static char *ways[] = {"{kind: cut, from_nodes: [0, 1, 2]}", "{kind: cut, to_nodes: [0, 1, 2]}"};
	level_short(shown[0], sizeof(shown[0]), "", groups, 3, 0, 24);
	level_short(shown[1], sizeof(shown[1]), "", groups, 3, 1, 24);
	level_short(shown[2], sizeof(shown[2]), "", ways, 2, 0, 22);
	assert_string_equal(shown[0], "partition, groups 0–3");
	assert_string_equal(shown[1], "partition, groups 0, 7");
	assert_string_equal(shown[2], "cut, from_nodes 0–2");
}

TEST(test_lists_of_validators_are_no_counts)
{
	static const char *const cases[][3] = {{"attacks.1.heard_by", "[5]", "attack heard by validator 5"},
		{"attacks.0.heard_by", "[1, 2, 3]", "attack heard by validators 1–3"},
		{"attacks.0.heard_by", "[]", "attack heard by nobody"}, {"attacks.0.heard_by", "half", "attack heard by half"},
		{"faults.2.nodes", "[]", "no affected nodes"}, {"attacks.0.nodes", "[]", "no attackers"}};
	char shown[LABEL_MAX];
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		assert_true(level_nodes_words(shown, cases[i][0], "", cases[i][1]));
		assert_string_equal(shown, cases[i][2]);
	}
	static char *audiences[] = {"half", "[5]"}, *attacks[] = {"{kind: alie}", "{kind: alie, heard_by: [5]}"};
	level_short(shown, sizeof(shown), "attacks.0.heard_by", audiences, 2, 1, 24);
	assert_string_equal(shown, "validator 5");
	assert_words(attacks, 2, 1, "alie, heard by validator 5");
}

TEST(test_ranges_and_names_keep_their_brackets)
{
	static char *levels[] = {"[20 ms, 40 ms]", "PBFT [3]", "[3] PBFT", "[0.5, 0.25]"}, *cases[] = {"[3]", "[4, 5]"};
	for (size_t i = 0; i < 4; i++) {
		assert_words(levels, 4, i, levels[i]);
	}
	char shown[LABEL_MAX];
	level_short(shown, sizeof(shown), "case", cases, 2, 1, 24);
	assert_string_equal(shown, "[4, 5]");
	level_label(shown, "case", "", "", "none");
	assert_string_equal(shown, "none");
}

TEST(a_key_that_is_called_like_its_unit_stands_once)
{
	assert_level("stop.items", "items", "100", "100 items");
}

TEST(test_lists_in_words)
{
	static char *nodes[] = {"[0]", "[0, 1, 2, 3]", "[]"}, *alike[] = {"[0, 1]", "[2, 3]"};
	static char *words[] = {"{kind: of, x: [a, b, c, d, e, f]}", "{kind: of, x: [a]}"};
	static char *groups[] = {"[[0, 1], [2, 3, 4], [7]]", "[[0, 1], [2, 3, 4]]"};
	static char *crashes[] = {"[{kind: crash, nodes: [4]}]", "[{kind: crash, nodes: [0, 3]}]",
		"[{kind: crash, nodes: leader}]", "[{kind: pause, nodes: 4}]", "[{kind: pause, nodes: 0}]"};
	static char *faults[] = {"[]", "[{kind: partition, groups: [[0, 1]]}]", "[{kind: partition, groups: [[0, 7]]}]"};
	static char *attacks[] = {"{kind: alie, count: 0}", "{kind: alie, count: 3}", "{kind: fang, fraction: 0}"};
	const struct {
		char **levels;
		size_t n, level;
		const char *expected;
	} cases[] = {{attacks, 2, 0, "no attack"}, {attacks, 3, 0, "alie, count 0"}, {nodes, 3, 1, "4"}, {nodes, 3, 2, "0"},
		{alike, 2, 1, "2, 3"}, {faults, 3, 0, "none"}, {faults, 3, 2, "partition, groups 0, 7"},
		{crashes, 5, 0, "crash, validator 4"}, {crashes, 5, 1, "crash, validators 0, 3"},
		{crashes, 5, 2, "crash, the leader"}, {crashes, 5, 3, "pause, validator 4"},
		{words, 2, 0, "of, x a + b + c + d + e + f"}, {groups, 2, 0, "0, 1 | 2–4 | 7"}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		char shown[200];
		level_short(shown, sizeof(shown), "attacks.0", cases[i].levels, cases[i].n, cases[i].level, 48);
		assert_string_equal(shown, cases[i].expected);
	}
	assert_words(attacks, 2, 0, "alie, count 0"); /* of a key that is no attack */
	const struct column outage = {"outage_max_s", COLUMN_REAL, "s", "", "longest outage", SORT_TIME};
	assert_string_equal(quantity_describe(&outage, 60000).axis, "longest outage (h)");
}

TEST(test_digits)
{
	char digits[32];
	assert_string_equal(digits_words(.0123456, digits), "0.0123");
	assert_string_equal(digits_words(-999.4, digits), "-999");
	assert_string_equal(digits_words(999.9, digits), "1000");
	assert_string_equal(digits_words(-1123.4, digits), "-1120");
}
