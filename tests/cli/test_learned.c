/* What the models learn from, and what becomes of their predictions. */
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(only_linear_needs_more_rows_than_features)
{
	write_file("t.yaml", "validators: 4\nprotocol: central\nworkload: {kind: readings, data: t.csv, target: y}\n");
	expect(
		"awk 'BEGIN { print \"a,b,c,d,e,y\"; for (i = 0; i < 24; i++) { for (j = 1; j < 6; j++) printf(\"%f,\", sin(i * j)); "
		"print cos(i) } }' >t.csv; $SYNOD check t.yaml",
		2, "use `ridge` in place of `linear`");
	prints(KPI_OF("decided", "--set 'sweep={predictor: [ridge, gp, mlp]}'"), "12 12 12");
	expect("$SYNOD check t.yaml --set 'predictor={kind: ensemble, of: [ridge, linear]}'", 2, "too few rows to train");
}

TEST(a_new_study_shuffles_all_but_time_series)
{
	expect(
		"awk 'BEGIN { print \"size,coating,y\"; for (i = 0; i < 200; i++) "
		"print sin(i) \",\" (i % 4 ? \"none\" : i % 8 ? \"zinc\" : \"paint\") \",\" cos(i) }' >sorted.csv; "
		"$SYNOD new sorted --data sorted.csv --target y && grep 'shuffle: on' sorted.yaml && grep 'features.*coating' sorted.yaml",
		0, "The rows are shuffled");
	expect("awk '{ print (NR == 1 ? \"Week\" : NR % 52) \",\" $0 }' sorted.csv >weeks.csv; "
		   "$SYNOD new weeks --data weeks.csv --target y && grep 'shuffle: off' weeks.yaml",
		0, "since `Week` seems to be a time");
}
