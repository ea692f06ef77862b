/* `readings`: each truth finds its item, and no row of a table is lost. */
#include "program.h"

/* Runs a table with these keys, and expects the words. */
static void expect_of(const char *table, const char *truth, const char *keys, int status, const char *words)
{
	char scenario[300];
	snprintf(scenario, sizeof(scenario), "protocol: none\nworkload: {kind: readings, quorum: n, data: t.csv, %s%s}\n",
		truth == NULL ? "" : "truth_file: truth.csv, ", keys);
	write_file("t.csv", table);
	write_file("truth.csv", truth == NULL ? "" : truth);
	write_file("s.yaml", scenario);
	expect("$SYNOD run s.yaml -q --json --kpi mae,decided", status, words);
}

#define MAE(value) "\"mae\": {\"n\": 1, \"mean\": " value ","

TEST(rows_are_matched_by_their_times_however_these_are_written)
{
	expect_of("at,a,b\n2025-03-01 00:00,4.5,4.5\n2025-03-01 00:01,8.5,8.5\n",
		"y,at\n8,2025-03-01T00:01:00\n4,2025-03-01T00:00:00\n", "time: at", 0, MAE("0.5"));
	expect_of("day,clock,a,b\n2025-03-01,23:59,4.5,4.5\n2025-03-02,00:00,8.5,8.5\n",
		"clock,y,day\n00:00,8,2025-03-02\n23:59,4,2025-03-01\n", "time: [day, clock]", 0, MAE("0.5"));
}

TEST(rows_go_by_their_order_only_if_nothing_names_them)
{
	const char *const table = "site,a,b\nnorth,1.5,1.5\nsouth,6.5,6.5\n";
	expect_of(table, "truth\n1\n6\n", "", 0, MAE("0.5"));
	expect_of(table, "truth,site\n6,south\n1,north\n", "", 2, "in both files, such as `site`");
	expect_of(table, "truth,site\n6,south\n1,north\n", "item: site", 0, MAE("0.5"));
	expect_of(table, "truth\n1\n6\n3\n", "", 2, "has 3 rows for 2 items");
}

TEST(a_truth_is_recognised)
{
	expect_of("truth [V],a [V],b [V]\n1,1.5,1.5\n6,6.5,6.5\n", NULL, "", 0, MAE("0.5"));
	expect_of("a,b\n3,3\n4,4\n3,3\n", "truth\n3.25\n3.75\n3.25\n", "", 0, MAE("0.25")); /* no classes */
}

TEST(no_item_is_lost)
{
	expect_of("x,y,z\nred,red,blue\nblue,red,blue\nred,N/A,red\nblue,blue,red\nred,blue,red\n", NULL, "", 0,
		"\"decided\": {\"n\": 1, \"mean\": 5,");
	expect_of("item,source,value\n18014398509481985,a,1.5\n18014398509481984,a,2.5\n", NULL, "", 2, "too many digits");
	expect_of("t,a,b\n0,2,2\n1,2.01,2.01\n2,2.011,2.011\n", NULL, "time: t, publish: {deviation: 0.5 %}", 0,
		"\"decided\": {\"n\": 1, \"mean\": 2,");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(an_unknown_unit_that_most_sources_share_is_no_label)
{
	expect_of("a (brix),b (plato),c (plato),truth\n1.5,1.5,1.5,1\n", NULL, "", 0, "compared without conversion");
}

TEST(windows_and_ages_treat_the_file_like_a_column)
{
	const char *const table = "at,a,b\n2025-03-01 08:20,4.5,4.5\n2025-03-01 09:00,8.5,8.5\n2025-03-01 10:40,9.5,9.5\n";
	const char *const truth = "at,y\n2025-02-01 08:00,0\n2025-03-01 08:10,4\n2025-03-01 09:00,8\n2025-03-01 10:30,6\n";
	expect_of(table, truth, "time: at, window: 1 h", 0, MAE("1.5")); /* 0.5, 0.5 and 3.5 */
	expect_of(table, truth, "time: at, max_age: 15 min", 0, MAE("1.5"));
	expect_of(table, truth, "", 2, "needs `time`");
}
