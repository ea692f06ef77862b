/* Proposals of scripts without an instance, who answers them, and the notes on wrong ones. Messages take 10 ms. */
#include "printed_notes.h"
#include "program.h"

#define RUN "$SYNOD run joins.yaml "
#define KPIS(settings) \
	RUN settings \
		" -q --force -o r.h5 >/dev/null && $SYNOD show r.h5 --csv | sed 's/\"[^\"]*\"//g' | awk -F, '" \
		"NR == 1 { for (i = 1; i <= NF; i++) c[$i] = i } NR == 2 { printf \"%d messages, %.2f ms, %.2f ms\", " \
		"$c[\"client_messages\"], 1e3 * $c[\"commit_mean_s\"], 1e3 * $c[\"commit_p50_s\"] }'"

/* Each validator sends its client's request to validator 0, and validator 3 waits 40 ms before it does. Validator 0 commits
 * the first of the four requests alone, and joins the other three in one instance, in which the last one stands twice. */
static int prepare(void **state)
{
	int status = make_folder(state);
	write_file("joins.lua",
		"tolerates, clients = 'n > 3f', 'next'\n"
		"local reports = parameter('reports', 'list', '')\n"
		"local waiting, last = {}, 0\n"
		"function request(transaction)\n"
		"  if reports == 'list' then propose{transaction} end\n"
		"  if reports == 'guess' then propose(transaction + 1, transaction) end\n"
		"  set_timer('pass', self == 3 and 0.04 or 0, transaction)\n"
		"end\n"
		"function timer.pass(transaction) send(0, 'block', transaction) end\n"
		"function message.block(from, transaction)\n"
		"  waiting[#waiting + 1] = transaction\n"
		"  if from == 3 then waiting[#waiting + 1] = transaction elseif from ~= 0 then return end\n"
		"  last = last + 1\n"
		"  if reports == 'order' then propose(last, waiting) end\n"
		"  broadcast('order', last, waiting)\n"
		"  waiting = {}\n"
		"end\n"
		"function message.order(from, instance, transactions) commit(instance, transactions) end\n");
	write_file("joins.yaml",
		"validators: 4\nprotocol: joins.lua\nreplies: proposer\nnetwork: {latency: 10 ms}\n"
		"workload: {kind: requests, clients: 4}\nstop: {items: 4}\n");
	return status;
}

/* The four requests take 10, 60, 60 and 60 ms. The mean over the two instances would be 35 ms. */
TEST(lists_are_matched_by_transaction)
{
	expect(KPIS(""), 0, "8 messages, 47.50 ms, 60.00 ms");
	expect(KPIS("--set replies=all"), 0, "20 messages, 47.50 ms");
	expect(RUN "--set 'workload={kind: kv, clients: 4}' --set stop.items=80 --strict -o kv.h5", 0, NULL);
	expect_not_noted("$SYNOD show kv.h5 --summary", "no-proposals", "wrong-proposals");
}

TEST(missing_and_wrong_proposals_get_notes)
{
	expect(RUN "--set protocol.reports=none", 0,
		"has not called `propose`, so synod does not know which validator proposed");
	expect_not_noted(RUN "--set protocol.reports=none --set replies=all", "no-proposals", "wrong-proposals");
	expect(RUN "--set protocol.reports=guess --set 'stop={time: 1 s}'", 0,
		"different transactions were then committed in that instance");
	expect_not_noted(RUN "--set protocol.reports=order --set 'stop={time: 1 s}'", "no-proposals", "wrong-proposals");
}

TEST(only_the_proposer_answers_if_a_script_tolerates_only_crashes)
{
	expect("sed 's/n > 3f/n > 2f/' joins.lua > crashes.lua", 0, NULL);
	expect(KPIS("--set 'protocol={kind: crashes.lua, reports: order}'"), 0, "8 messages");
}

ALL_TESTS_WITH(prepare, remove_folder);
