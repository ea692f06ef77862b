/* Fragments of erasure codes in scripts: what they reveal, their sizes and costs, and the attack `miscode`. */
#include "program.h"

#define RUN(protocol) "$SYNOD run base.yaml --strict --set protocol=" protocol " "

/* Validator 0 disperses each request. The others pass their fragments on, and commit what they restore. */
static const char disperse[] = "tolerates = 'n > 3f'\n"
							   "local how, held = parameter('how', 'checked', ''), {}\n"
							   "function request(transaction)\n"
							   "  if self ~= 0 then return end\n"
							   "  propose(transaction + 1, {transaction})\n"
							   "  local fragments = encode({transaction}, 2)\n"
							   "  for to = 0, n - 1 do send(to, 'proposal', transaction + 1, fragments[to]) end\n"
							   "end\n"
							   "function message.proposal(from, instance, fragment)\n"
							   "  broadcast('echo', instance, fragment.root, fragment)\n"
							   "end\n"
							   "function message.echo(from, instance, digest, fragment)\n"
							   "  held[instance] = held[instance] or {}\n"
							   "  if held[instance].done or from == 0 then return end\n"
							   "  held[instance][from] = fragment\n"
							   "  local value = decode(digest, held[instance], how)\n"
							   "  if value == false then print('inconsistent') end\n"
							   "  if value ~= nil then held[instance].done = true; commit(instance, value or {}) end\n"
							   "end\n";

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("base.yaml", "validators: 4\nnetwork: {latency: 10 ms}\nworkload: {kind: requests}\nstop: {items: 1}\n");
	write_file("disperse.lua", disperse);
	return status;
}

/* Runs these statements for the request `t`. */
static void expect_of(const char *statements, const char *options, int status, const char *wanted)
{
	char text[2000];
	snprintf(text, sizeof(text), "function request(t)\n%s\ncommit(t + 1, t)\nend\n", statements);
	write_file("one.lua", text);
	snprintf(text, sizeof(text), RUN("one.lua") "%s", options);
	expect(text, status, wanted);
}

TEST(any_k_fragments_restore_the_value_and_fewer_do_not)
{
	expect_of(
		"local all, root = encode({word = 'secret'}, 3, 6)\n"
		"local others, other_root = encode({word = 'public'}, 3, 6)\n"
		"assert(root ~= other_root and root == select(2, encode({word = 'secret'}, 3, 6)))\n"
		"assert(root ~= select(2, encode({word = 'secret'}, 2, 6)))\n"
		"for set = 0, 63 do\n"
		"  local some = {}\n"
		"  for i = 0, 5 do if set >> i & 1 == 1 then some[#some + 1] = all[i] end end\n"
		"  local enough = #some >= 3\n"
		"  some.twice, some.foreign, some.junk = some[1], others[4], 7\n"
		"  local value, again = decode(root, some)\n"
		"  assert(enough and value.word == 'secret' and again[5] == all[5] or not enough and value == nil)\n"
		"end\n"
		"local one = all[2]\n"
		"assert(one.index == 2 and one.k == 3 and one.n == 6 and one.root == root)\n"
		"assert(one[1] == nil and one.word == nil and tostring(one) == 'fragment' and not verify(one, 0))\n"
		"assert(is_fragment(one) and is_fragment(one, root) and is_fragment(one, root, 2))\n"
		"assert(not is_fragment(one, other_root) and not is_fragment(one, root, 3) and not is_fragment(one, nil))\n"
		"assert(not is_fragment(signed(self, 'vote')) and not is_fragment{root = root})",
		"", 0, "completed");
}

/* A transaction has 40 bytes besides its payload. */
TEST(a_fragment_has_its_share_and_a_merkle_path)
{
	expect_of("assert(encode({t}, 4, 10)[9].bytes == 250000 + 128)", "--set workload.size=999960B", 0, "completed");
	expect_of("assert(encode({t, t}, 19, 50)[0].bytes == 55189 + 192)", "--set workload.size=524248B", 0, "completed");
	expect_of("assert(encode(t, 32, 64)[63].bytes == 1024 + 192)", "--set workload.size=32728B", 0, "completed");
	/* Fragments have 500 + 64 bytes. Three proposals add 48 each, and twelve echoes 56. */
	expect(RUN("disperse.lua") "--set workload.size=960B --long", 0, " 9276");
}

/* With 1 MB, the leader encodes for 7 ms, and a receiver decodes and checks for 14 ms before it answers. The latency and the
 * commit time follow. */
TEST(coding_takes_time_by_the_byte)
{
#define CODED \
	RUN("disperse.lua") "--set workload.size=999960B --set node.code_per_mb=7ms --kpi latency_mean_s,commit_mean_s "
	expect(CODED "| tr -s ' '", 0, " 61 27\n");
	expect(CODED "--set protocol.how=unchecked | tr -s ' '", 0, " 54 27\n");
}

TEST(only_the_check_detects_inconsistent_fragments)
{
#define MISCODE(node) \
	"--set 'attacks=[{kind: miscode, nodes: [" node "]}]' --set liveness_bound=1s " \
	"--set 'faults=[{kind: rule, from_nodes: [2], to_nodes: [1], action: delay, delay: 5 ms}]' "
	expect(RUN("disperse.lua") MISCODE("0") "2>&1 | grep -c 'inconsistent$\\|agreement'", 0, "4\n");
	expect(RUN("disperse.lua") MISCODE("0") "--set protocol.how=unchecked", 1, "agreement broken");
	expect(RUN("disperse.lua") MISCODE("3"), 0, "(miscode) had no effect");
	expect(RUN("simplex") MISCODE("0"), 2, "calls `encode`");
}

TEST(a_leader_equivocates_with_fragments)
{
	expect("$SYNOD trace base.yaml --set protocol=disperse.lua --set 'attacks=[{kind: equivocate, nodes: [0]}]' | "
		   "grep 'receive  *proposal from v0' | grep -o 'value ....' | sort -u | wc -l",
		0, "2\n");
}

TEST(mistakes_are_named)
{
	expect_of("encode(t, 5)", "", 1, "k must be from 1 to the number of fragments");
	expect_of("encode(t, 1, 1 << 40)", "", 1, "1 to 65536 fragments");
	expect_of("encode(nil, 1)", "", 1, "must not be nil");
	expect_of("encode(print, 1)", "", 1, "an encoded value");
	expect_of("decode(1, {}, 'fast')", "", 1, "invalid option");
	expect_of("encode(t, 1)[0].index = 1", "", 1, "a fragment can't be changed");
}

TEST(a_call_can_be_passed_as_a_value)
{
	expect_of("assert(not select(2, pcall(is_fragment, 7)))", "", 0, "completed");
}

TEST(a_script_keeps_its_own_variables_and_functions)
{
	write_file("own.lua",
		"assert(encode == nil)\nfunction decode(x) return x end\n"
		"function request(t) encode = t; commit(t + 1, decode(encode)) end\n");
	expect(RUN("own.lua"), 0, "completed");
}

ALL_TESTS_WITH(prepare, remove_folder);
