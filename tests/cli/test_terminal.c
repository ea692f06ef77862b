/* A terminal gets short forms of long lists and tables, and a pipe gets everything. */
#include "printed_notes.h"
#include "program.h"

/* Writes what a terminal of 80 columns shows to the file `screen`. */
#define ON_SCREEN(arguments) \
	"COLUMNS=80 script -qec \"$SYNOD " arguments "\" /dev/null </dev/null | tr -d '\\r' >screen && "

TEST(a_long_list_has_one_line_for_each_name)
{
	expect("for list in protocols attacks faults scorers predictors workloads; do " ON_SCREEN("list $list") //
		"$SYNOD list $list | sed -n 's/^  \\([a-z0-9-]*\\): .*/\\1/p' | sort >all && test -s all && "
		"awk '/^  / { print $1 }' screen | sort | cmp - all && head -n 1 screen | grep \"^usual $list\" && "
		"tail -n 2 screen | grep -e --long && ! grep '.\\{81\\}' screen || exit 1; done",
		0, NULL);
	expect("for list in kpis keys; do " ON_SCREEN("list $list") //
		"$SYNOD list $list | awk '/^  [a-z]/ { print $1 }' | sort >all && "
		"awk '/^  / { print $1 }' screen | sort | cmp - all || exit 1; done",
		0, NULL);
	expect(ON_SCREEN("list aggregators tables scenarios glossary facts") "! grep '^   ' screen", 0, NULL);
	expect(ON_SCREEN("list faults") "sed -n 2p screen", 0, "  crash  ");
	expect(ON_SCREEN("list kpis --long") "! grep '^usual' screen && grep -c '^   ' screen", 0, NULL);
}

/* A name that has left its list would otherwise remain in the table of groups unnoticed. */
TEST(the_groups_have_only_names_that_exist)
{
	expect(ON_SCREEN(
			   "list protocols attacks aggregators faults workloads scorers predictors kpis keys tables scenarios") //
		"sed -n '/^} groups/,/^};/p' $SOURCE/cli/list/list_brief.c | tr -d '\\n' | grep -o '{\"[^}]*}' | "
		"cut -d , -f 3 | tr -d '\"}' >names && grep -w krum names && "
		"for name in $(cat names); do grep -q \"^  $name \" screen || { echo $name; exit 1; }; done",
		0, NULL);
}

TEST(a_long_table_is_shortened_only_on_a_terminal)
{
	write_file("s.yaml",
		"protocol: raft\nworkload: {kind: requests, clients: 1}\nstop: {items: 3}\nvalidators: 3\n"
		"sweep: {workload.size: [100 B, 200 B, 300 B, 400 B, 500 B, 600 B, 700 B, 800 B, 900 B], "
		"validators: [3, 4, 5, 6, 7, 8, 9]}\n");
	expect(ON_SCREEN("run s.yaml -q -o s.h5") "cat screen", 0,
		"no row depends on chance; all runs completed\nthese are the first 60 of 63 points\n");
	expect("grep -c '^[1-9]00 B ' screen", 0, "60\n");
	expect(ON_SCREEN("show s.h5 --summary") "cat screen", 0, "the first 60 of 63 points");
	expect(ON_SCREEN("show s.h5 --summary --long") "grep '^900 B  *9 ' screen", 0, NULL);
	expect("grep '^system ' screen", 0, "raft");
	expect("$SYNOD show s.h5 --summary >all && grep '^900 B  *9 ' all", 0, NULL);
	expect_words("cat all", "in every row: latency # ms no row depends on chance; all runs completed");
	expect_words(ON_SCREEN("run s.yaml -q --set 'sweep={validators: [3, 4]}'") "sed '/^system/,$d' screen",
		"--set sweep={validators: [#, #]}: note: this removes `workload.size` from the sweep in every row: "
		"latency # ms no row depends on chance; all runs completed");
}

TEST(gas_is_shown_only_if_the_scenario_uses_it)
{
	expect("$SYNOD check sensors >all && ! grep -E 'gas|gwei|ether$' all", 0, NULL);
	expect("$SYNOD check sensors --json", 0, "\"gas_price\"");
	expect("$SYNOD check sensors --set costs.block_gas=100000", 0, "  gas_price: 20 gwei\n");
	expect("$SYNOD check rewards --set costs.block_gas=off", 0, "  block_gas: off\n");
	expect("$SYNOD run sensors -q --set replications=1 --set stop.items=3 -o g.h5 >all && " //
		ON_SCREEN("show g.h5") "! grep -wE 'gas|ether' all screen && $SYNOD show g.h5 | grep -w gas",
		0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);
