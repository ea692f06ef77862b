/* A script states its traits and its textbook numbers. */
#include "printed_notes.h"
#include "program.h"

/* Validator 0 proposes, and commits when all have answered. */
#define PROTOCOL \
	"local last, requests, votes = 0, {}, {}\n" \
	"function request(transaction)\n" \
	"  if self == 0 then\n" \
	"    last = last + 1\n" \
	"    requests[last], votes[last] = transaction, 1\n" \
	"    propose(last, transaction)\n" \
	"    multicast('proposal', last, transaction)\n" \
	"  end\n" \
	"end\n" \
	"function message.proposal(from, instance, transaction) send(from, 'vote', instance) end\n" \
	"function message.vote(from, instance)\n" \
	"  votes[instance] = votes[instance] + 1\n" \
	"  if votes[instance] == n then\n" \
	"    multicast('commit', instance, requests[instance])\n" \
	"    commit(instance, requests[instance])\n" \
	"  end\n" \
	"end\n" \
	"function message.commit(from, instance, transaction) commit(instance, transaction) end\n"

static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("s.yaml",
		"validators: 6\nprotocol: {kind: lua, file: mine.lua}\nnetwork: {latency: 7 ms}\nworkload: requests\n"
		"stop: {items: 5}\n");
	return status;
}

TEST(theory_is_a_function_of_the_scenario)
{
	write_file("mine.lua",
		"local other = parameter('other', false)\n"
		"theory{source = 'my ' .. n .. ' and ' .. f, messages = 3 * (n - 1), departs = other,\n"
		"  steps = {'proposal', 'to-leader', 'proposal'}}\n" PROTOCOL);
	expect("$SYNOD run s.yaml -q -o a.h5 && $SYNOD stats a.h5 --kpi messages_per_instance --theory", 0, "my 6 and 2");
	expect("$SYNOD stats a.h5 --kpi messages_per_instance --theory | tr -s ' '", 0, "15 15");
	expect("$SYNOD stats a.h5 --kpi commit_mean_s --theory | tr -s ' '", 0, "0.021 0.021 equal");
	expect("$SYNOD run s.yaml -q -o b.h5 --set protocol.other=on && $SYNOD stats b.h5 --kpi commit_mean_s --theory", 0,
		"settings differ");
}

TEST(readers_of_a_result_notice_a_changed_script)
{
	write_file("mine.lua", "theory{source = 'me', messages = 15}\n" PROTOCOL);
	expect_prose("$SYNOD run s.yaml -q -o e.h5 && $SYNOD stats e.h5 --kpi messages_per_instance --theory",
		"one run results: e.h5 messages_per_instance compared with theory Theory: me. n includes identical runs. "
		"errors: the difference from theory in standard errors; it is above # at # of # points.");
	write_file("mine.lua", "theory{source = 'me', messages = 16}\n" PROTOCOL);
	const char *note = "mine.lua has changed since e.h5 was made";
	expect("$SYNOD stats e.h5 --kpi messages_per_instance --theory --json 2>&1 >/dev/null", 0, note);
	expect("$SYNOD trace e.h5 2>&1 >/dev/null", 0, note);
}

TEST(numbers_that_a_script_leaves_out_are_not_zero)
{
	write_file("mine.lua", "theory{source = 'me'}\n" PROTOCOL);
	expect("$SYNOD run s.yaml -q -o c.h5 && $SYNOD stats c.h5 --kpi messages_per_instance --theory", 0, "not known");
	expect("$SYNOD stats c.h5 --kpi latency_mean_s --theory", 0, "not known");
}

TEST(a_paced_protocol_has_no_textbook_latency)
{
	write_file(
		"mine.lua", "theory{source = 'me', steps = {'proposal', 'to-leader', 'proposal'}, paced = true}\n" PROTOCOL);
	expect("$SYNOD run s.yaml -q -o p.h5 && $SYNOD stats p.h5 --kpi latency_mean_s --theory", 0, "timer");
}

TEST(mistakes_are_refused_with_their_line)
{
	static const char *const rows[][2] = {
		{"theory{source = 'x', mesages = 1}", "mine.lua:1: `theory` has no key `mesages`; known: source, departs"},
		{"theory{messages = 1}", "needs `source`"},
		{"theory{source = 'x', messages = 0 / 0}", "`messages` must be a number"},
		{"theory{source = 'x', steps = '><'}", "`steps` must be a list"},
		{"theory{source = 'x', steps = {'proposal', 'vote'}}", "unknown step `vote`; known: proposal, to-leader"},
		{"theory{source = 'x', steps = {'to-all'}}", "must begin with"},
		{"traits{batch = 1.5}", "`batch` must be a whole number"},
		{"traits{leases = 'yes'}", "`leases` must be true or false"},
		{"traits{400}", "unknown trait `1`"},
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char text[2000];
		snprintf(text, sizeof(text), "%s\n%s", rows[i][0], PROTOCOL);
		write_file("mine.lua", text);
		expect("$SYNOD check s.yaml", 1, rows[i][1]);
	}
}

/* 100 requests in batches of 30 need four rounds, so that clients wait four times as long. */
TEST(a_stated_batch_lengthens_the_timeout_of_clients)
{
	write_file("mine.lua", "traits{batch = parameter('most', 1000)}\n" PROTOCOL);
	expect("$SYNOD check s.yaml --set workload.clients=100", 0, "client_timeout: 1 s");
	expect("$SYNOD check s.yaml --set workload.clients=100 --set protocol.most=30", 0, "client_timeout: 4 s");
}

TEST(names_in_a_script_mean_nothing_to_synod)
{
	write_file(
		"mine.lua", "local signatures = parameter('signatures', 0.3)\nfunction theory() end\ntraits = {1}\n" PROTOCOL);
	expect("$SYNOD run s.yaml -q --set node.crypto=ed25519", 0, "completed");
}

ALL_TESTS_WITH(prepare, remove_folder);
