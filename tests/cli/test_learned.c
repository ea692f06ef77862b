/* What the models learn from, and what becomes of their predictions. */
#include "rule_outputs.h"

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(only_linear_needs_more_rows_than_features)
{
	write_file("t.yaml", "validators: 4\nprotocol: central\nworkload: {kind: readings, data: t.csv, target: y}\n");
	expect(
		"awk 'BEGIN { print \"a,b,c,d,e,y\"; for (i = 0; i < 24; i++) { for (j = 1; j < 6; j++) printf(\"%f,\", sin(i * j)); "
		"print cos(i) } }' >t.csv; $SYNOD check t.yaml",
		1, "use `ridge` in place of `linear`");
	prints(KPI_OF("decided", "--set 'sweep={predictor: [ridge, gp, mlp]}'"), "12 12 12");
	expect("$SYNOD check t.yaml --set 'predictor={kind: ensemble, of: [ridge, linear]}'", 1, "too few rows to train");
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

/* Writes 90 days of a rising quantity. The birthdays in `born` have no order, and `time` is the day's Unix time. */
static void write_series(void)
{
	expect(
		"awk 'BEGIN { for (i = 0; i < 90; i++) printf(\"2021-%02d-%02d,%d-05-17,%d,%f,%f\\n\", 3 + i / 30, 1 + i % 30, "
		"1930 + i * 37 % 71, 1614556800 + 86400 * i, sin(i), sin(i) + i / 3) }' >rows",
		0, NULL);
}

/* Generates a study from some fields of `rows`, which a filter has reordered, and writes its errors to the file `name`. */
static void study_series(const char *name, const char *filter, const char *fields, const char *options)
{
	char command[600];
	snprintf(command, sizeof(command),
		"(echo day,born,time,x,y; %s <rows) | cut -d, -f%s >s.csv && "
		"$SYNOD new s --force --data s.csv --target y %s >said && "
		"$SYNOD run s.yaml -q --set replications=1 --no-table --force -o s.h5 && $SYNOD show s.h5 --json | "
		"sed -n 's/.*\"mae\": *\\([0-9.]*\\).*/\\1/p' | xargs printf '%%.6g\\n' >%s && grep -q '[1-9]' %s",
		filter, fields, options, name, name);
	expect(command, 0, NULL);
}

TEST(a_new_study_sorts_a_series_by_its_dates)
{
	write_series();
	study_series("sorted", "cat", "1,4,5", "");
	study_series("newest-first", "tac", "1,4,5", "");
	study_series("with-birthdays", "tac", "1,2,4,5", "--set workload.shuffle=off");
	study_series("in-three-parts", "awk '{ print NR % 3, $0 }' rows | sort -s -k1,1 | cut -c3-; :", "1,4,5", "");
	study_series("swapped", "sed '7 { h; d }; 8 G'", "3,4,5", "");
	expect("for f in newest-first with-birthdays in-three-parts swapped; do cmp sorted $f || exit; done", 0, NULL);
}

TEST(birthdays_make_no_series)
{
	write_series();
	study_series("plain", "cat", "4,5", "");
	study_series("with-birthdays", "cat", "2,4,5", "");
	expect("cmp plain with-birthdays && cat said", 0, "The rows are shuffled");
}

#define PARCELS "validators: 4\nprotocol: central\nstop: {items: 1000}\n"
#define EXACT PARCELS "workload: {kind: dimweight, quorum: n, volumetric: off, sensor_sd: 0, density_sd: 0}\n"
#define BETWEEN(low, high) " | awk '{ print ($1 > " #low " && $1 < " #high ") }'"

TEST(without_the_formula_the_model_makes_every_prediction)
{
	write_file("t.yaml", EXACT);
	prints(KPI_OF("mae", ""), "0");
	/* The formula does not read the density, and hides this drift for most parcels. */
	write_file(
		"t.yaml", EXACT "predictor: {kind: linear, drift: {kind: jump, feature: ln_density, size: -9, from: 1 ns}}\n");
	prints(KPI_OF("corruption_rate", "") BETWEEN(0.998, 1.1), "1");
	prints(KPI_OF("corruption_rate", "--set workload.volumetric=on") BETWEEN(0.2, 0.3), "1");
	expect("$SYNOD check t.yaml --set predictor.drift.from=0s", 0, "has no effect on the models");
}

/* By the normal distribution, a factor exp(0.2 N) lies outside [0.9, 1.1] with the probability 0.616. */
TEST(no_model_predicts_the_unexplained_factor)
{
	write_file("t.yaml", EXACT "record: [observations]\n");
	expect(
		"for sd in 0 0.2; do $SYNOD run t.yaml -q --set workload.unexplained_sd=$sd -o $sd.h5 && "
		"$SYNOD show $sd.h5 --csv --table observations | rev | cut -d, -f1-4 | rev >$sd.csv; done; cmp 0.csv 0.2.csv && head -1 0.csv",
		0, "ln_length,ln_width,ln_height,ln_density");
	prints(KPI_OF("corruption_rate", "--set workload.unexplained_sd=0.2") BETWEEN(0.57, 0.66), "1");
	write_file(
		"t.yaml", EXACT "attacks: [{kind: backdoor, count: 1, feature: ln_height, share: 0, trigger_rate: 1}]\n");
	prints(KPI_OF("corruption_rate", "--set workload.unexplained_sd=0.2") BETWEEN(0.57, 0.66), "1");
}

TEST(the_assumptions_of_parcels_are_stated_and_checked)
{
	write_file("t.yaml", PARCELS "workload: dimweight\n");
	expect("$SYNOD run t.yaml", 0, "often set by volume alone");
	expect("$SYNOD run t.yaml --set workload.volumetric=off", 0, "actual weight");
	expect(
		"(echo length,width,height,weight; seq 40 | awk '{ print $1 + 9 \",\" $1 % 7 + 9 \",\" $1 % 5 + 9 \",\" $1 % 3 + 1 }') >p.csv; "
		"$SYNOD run t.yaml --set workload.data=p.csv --long",
		0, "p.csv");
	expect("$SYNOD check t.yaml --set workload.data=p.csv --set workload.unexplained_sd=0.1", 1,
		"would change the true weights");
}
