/* `synod new --data` on small generated tables of each kind. */
#include "printed_notes.h"
#include "program.h"

#include "tables/known_words.h"

/* Writes a table with this header and n rows, which awk prints from i = 0, 1, ... */
static void table(const char *name, const char *header, int n, const char *row)
{
	char command[600];
	snprintf(command, sizeof(command), "awk -v OFS=, 'BEGIN { print \"%s\"; for (i = 0; i < %d; i++) print %s }' >%s",
		header, n, row, name);
	expect(command, 0, NULL);
}

TEST(columns_of_one_scale_are_sources)
{
	table("wide.csv", "date,a,b: #2,c,d,height,Reference", 12,
		"1700 + 29 * i \"-01-01\", i + 1.5, i + 1.5, i + 1.5, i + 1.5, 900.5 + i % 2, i + .25");
	expect("mkdir sub && $SYNOD new sub/wide --data wide.csv", 0, "  b: #2      source    number from 1.5 to 12.5\n");
	expect("cat sub/wide.yaml", 0, "    date: {type: time, format: \"%Y-%m-%d\"}\n    a: {type: number}\n");
	expect("$SYNOD check sub/wide.yaml", 0, "#   height     not used  number: it is not among the chosen sources\n");
	expect("$SYNOD new why --data wide.csv", 0, "unless --sources names them: [height].");
	/* One of four adds 5 * 5.6, which moves the mean by 7 and the median not at all. */
	expect("$SYNOD run sub/wide.yaml --set replications=1 >said && grep -E '^mean +targeted' said", 0, " 15.25");
	expect("grep -E '^median.*targeted' said", 0, " 1.25");
	expect("$SYNOD new untimed --data wide.csv --set workload.time=none", 0, "date       not used");
}

/* A heading alone does not remove a column whose values are like those of the other sources. */
TEST(a_source_may_have_the_name_of_an_identifier)
{
	table("named.csv", "a,NAME,c,truth", 8, "i + .5, i + .25, i + .75, i + .5");
	expect("for word in $(echo '" WORDS_IDENTIFIER "|" WORDS_SUM "' | tr '|' ' '); do "
		   "sed s/NAME/$word/ named.csv >word.csv && $SYNOD new word --force --data word.csv 2>&1 | "
		   "grep -qE \"^  $word +source \" || echo $word; done >lost; cat lost; test ! -s lost",
		0, NULL);
}

TEST(rows_of_classes_have_a_truth_in_another_file)
{
	table("votes.csv", "photo,worker,answer", 40, "int(i / 4), 70 + i % 4, int(i / 4) % 2");
	table("right.csv", "photo,kind", 10, "i, (i < 8 ? i % 2 : 1 - i % 2)");
	expect("$SYNOD new votes --data votes.csv --item photo --truth-file right.csv", 0,
		"10 items with 40 reports of 4 sources");
	expect("$SYNOD run votes.yaml --set replications=1 --kpi accuracy,corruption_rate | tr -s ' '", 0,
		"completed 80 20\n");
	expect("cat votes.yaml", 0, "aggregator: [majority, weighted-majority]");
}

TEST(models_meet_the_gradient_attack)
{
	table("plant.csv", "heat,rare,load,power", 40,
		"i % 7 + .5, (i % 5 ? -999 : i + .5), 100 * (i % 11) + .5, 2 * (i % 7) + i % 11 + 5000.5");
	expect("$SYNOD new plant --data plant.csv", 2, "Name a column to predict with --target");
	expect("$SYNOD new gaps --data plant.csv --target power", 0, "set `missing: -999`");
	expect("$SYNOD new plant --data plant.csv --target power --missing -999", 0,
		"20 are for training and 20 are items, with 2 features");
	expect("$SYNOD run plant.yaml --set replications=1 -o plant.h5", 0, "gradient");
	expect("cat plant.yaml", 0, "kind: gradient");
	expect("$SYNOD verify plant.h5", 0, NULL);
}

TEST(no_gradient_attack_is_proposed_if_all_features_are_names)
{
	table("shifts.csv", "site,shift,power", 120, "\"s\" i % 3, \"t\" i % 2, 2 * (i % 3) + i % 7 + 50.5");
	expect("$SYNOD new shifts --data shifts.csv --target power && $SYNOD new agreed --like consensus --data shifts.csv "
		   "--target power && grep -q targeted agreed.yaml && ! grep 'kind: gradient' shifts.yaml agreed.yaml",
		0, NULL);
}

TEST(many_sources_get_fewer_items)
{
	table("many.csv", "item,source,value", 6000, "int(i / 300), i % 300, int(i / 300) + i % 7 / 10");
	expect("$SYNOD new some --data many.csv && ! grep '^stop' some.yaml", 0, "99 of the 300 validators are Byzantine");
	table("more.csv", "item,source,value", 7200, "int(i / 600), i % 600, int(i / 600) + i % 7 / 10");
	expect("$SYNOD new more --data more.csv --set protocol=none && grep -A1 '^stop' more.yaml", 0, "items: 10 ");
	expect("$SYNOD new all --data more.csv && ! grep '^stop' all.yaml && cat all.yaml", 0, "replicas: one");
	expect("$SYNOD new cut --data many.csv --set 'faults=[{kind: isolate, nodes: [0]}]' && cat cut.yaml", 0,
		"protocol: none");
}

TEST(units_in_headings_are_understood)
{
	table("air.csv", "a [hPa],b [hPa],reference", 6, "i + .5, i + .25, i + .75");
	expect("$SYNOD new air --data air.csv && cat air.yaml", 0, "  unit: hPa\n");
	table("warm.csv", "a (K),b (K),reference (K)", 6, "i + .5, i + .25, i + .75");
	expect("$SYNOD new warm --data warm.csv", 0, "  reference (K)  truth ");
	table("mixed.csv", "a (old),b (new)", 6, "i + .5, i + .25");
	expect("$SYNOD new mixed --data mixed.csv && ! grep unit: mixed.yaml", 0, NULL);
}

TEST(only_gaps_that_favour_the_liars_get_a_note)
{
	table("three.csv", "a,b,c,d", 6, "i + .5, i + .25, i + .75, (i == 2 ? \"\" : i + .5)");
	expect_words("$SYNOD new three --data three.csv",
		"three.csv has # rows: # used, # of the header These are # items with # reports of # sources. The values "
		"are numbers from # to #. An error above # is a wrong decision (`max_error`). There is no truth "
		"(--truth): `shift` shows how far attacks move the decisions. In each attack, # of the # validators is "
		"Byzantine. To correct the guessed roles, edit these options and add them to your command: --force "
		"--sources a,b,c,d three.yaml: edit this scenario, and run it with `synod run three.yaml`");
	table("two.csv", "a,b,c,d", 6, "i + .5, i + .25, (i == 2 ? \",\" : i + .75 \",\" i + .5)");
	expect("$SYNOD new two --data two.csv", 0, "the attackers may send half or more");
}

TEST(the_commands_in_the_comments_draw_into_the_folder_of_the_study)
{
	table("days.csv", "date,a,b,c,truth", 6, "\"2020-01-0\" i + 1, i + .5, i + .25, i + .75, i + .5");
	expect("$SYNOD new days --data days.csv && cat days.yaml", 0, "synod plot days.h5 -o days-figures\n");
	expect("sed -n '/-time.h5/s/^# *synod/$SYNOD/p' days.yaml | sed '$s/$/ --format svg/' >draw.sh && . ./draw.sh", 0,
		"days-figures/readings.svg");
}

TEST(claims_and_ages_follow_their_sources)
{
	table("sd.csv", "b.std,a,b,a_sd,a_age,b_age,truth", 6, "2, i + 100.5, i + 100.25, 1, 0, 1, i + 100");
	expect("$SYNOD new sd --data sd.csv >said && grep -E '^  (sources|sd|age):' sd.yaml | "
		   "sed 's/ *#.*//'",
		0, "  sources: [a, b]\n  sd: [a_sd, b.std]\n  age: [a_age, b_age]\n");
	expect("$SYNOD new one --data sd.csv --sources b,a && cat one.yaml", 0, "  sd: [b.std, a_sd]");
	table("part.csv", "a,b,a_sd", 6, "i + 100.5, i + 100.25, 1");
	expect("$SYNOD new part --data part.csv", 0, "  a_sd  not used");
	table("other.csv", "a,b,u,v", 6, "i + 100.5, i + 100.25, 1.5, 1.5");
	expect("$SYNOD new other --data other.csv", 2, "--set 'workload.sd=[...]'");
	expect("$SYNOD new other --data other.csv --set 'workload.sd=[u, v]'", 0, "  v  sd  ");
}

/* Each claim and each panel of the study must have numbers. */
static void expect_study(const char *options, const char *changes, const char *claim)
{
	char command[400];
	snprintf(command, sizeof(command),
		"$SYNOD new own --force --like consensus %s && "
		"$SYNOD run own.yaml --set replications=2 --set stop.items=6 %s --no-table --force -o own.h5 >ran && "
		"$SYNOD show own.h5 --claims",
		options, changes);
	expect(command, 0, claim);
	expect("$SYNOD show own.h5 --claims", 0, "supported: A Byzantine leader breaks Raft.");
	expect("sed '/^claims:/,$d' ran | grep -cv '^note: \\|^ \\|^$'", 1, "0\n"); /* the claims expect the unsafe runs */
	expect("$SYNOD show own.h5 --claims --json >said && grep -q '\"mean\": [0-9]' said && ! grep '\"mean\": null' said",
		0, NULL);
	expect("$SYNOD show own.h5 --csv | grep -c ,stalled,", 1, "0");
	expect("$SYNOD plot own.h5 -o own.svg && grep -c 'Cost without' own.svg", 0, NULL);
}

TEST(a_full_quorum_cannot_be_raised)
{
	write_file("lost.yaml",
		"validators: 5\nprotocol: none\nstop: {items: 40}\naggregator: median\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 1}}\n"
		"workload: {kind: readings, quorum: n, deadline: 10 ms}\nattacks: [{kind: targeted, offset: 99, count: 2}]\n");
	expect("$SYNOD run lost.yaml", 0, "The deadline is the cause");
	expect("$SYNOD run lost.yaml --set workload.quorum=4", 0, "The deadline is the cause");
	expect("$SYNOD run lost.yaml --set workload.quorum=4 --set workload.deadline=10s", 0, "Raise `workload.quorum`");
}

TEST(the_study_of_consensus_fits_each_kind_of_table)
{
	table("level.csv", "date,a,b,c,d,real", 9, "\"2020-01-0\" i + 1, i + .5, i + .5, i + .5, i + .5, i + .25");
	expect_study(
		"--data level.csv --truth real", "--set attacks.0.offset=8", "error 0.25 (median) against 2.25 (mean)");
	expect("cat own.yaml", 0, "shuffle: on");
	expect("cat own.yaml", 0, "PBFT withstands");
	expect(
		"$SYNOD run own.yaml --set replications=2 --set stop.items=6 --set 'claims=[]' --no-table", 0, " is unsafe: ");
	expect(
		"$SYNOD run own.yaml --set replications=2 --set stop.items=6 --set network.loss=1 -o lost.h5 >ran && $SYNOD plot lost.h5 -o lost.svg && cat lost.svg",
		0, "left out");
	expect(
		"$SYNOD plot own.h5 --width column -o own.svg && grep lmargin own.gp | sort -u | wc -l | grep -x 2", 0, NULL);
	expect("cat own.yaml", 0, "offset: 5.5}");
	expect("$SYNOD check own.yaml --set 'sweep.attacks.0.kind=[{kind: random}]'", 1, "sweep `attacks.0` itself");
	expect_study("--data level.csv --sources a,b,c --time date", "", "they keep their order");
	expect_words("grep -o 'says: [^.]*' own.yaml",
		"says: Consensus does not correct false reports says: The median withstands one attacker better than the "
		"mean says: Equivocation makes validators disagree without consensus says: Raft makes them agree says: A "
		"Byzantine leader breaks Raft");
	expect_study("--data level.csv --truth real --set aggregator=trimmed-mean --set scorer=mad", "",
		"Your trimmed-mean withstands one attacker better than the mean.\n    mean absolute error 0.25 (");
	expect("$SYNOD check own.yaml --set aggregator=median", 1, "as a further case");
	table("mill.csv", "heat,load,power", 60, "i % 7 + .5, i % 11 + .5, 2 * (i % 7) + i % 11 + i % 3 / 4");
	expect_study("--data mill.csv --target power", "", "shifts each feature");
	table("gas.csv", "id,CO,NO,O3,truth", 8, "i, i + .5, i + .25, i + .75, (i % 4 ? \"\" : i + .5)");
	expect("$SYNOD new gas --like consensus --data gas.csv && cat gas.yaml", 0, "sources: [CO, O3, NO]");
	expect("$SYNOD new gas2 --like consensus --data gas.csv --set workload.needs_truth=off", 0,
		"Only 2 of the table's 8 items have a truth");
	table("rare.csv", "a,b [2],c,d,truth", 200, "i + .5, i + .5, i + .5, i + .5, (i % 50 == 7 ? i + .25 : \"\")");
	expect_study("--data rare.csv", "--set attacks.0.offset=8 --set stop.items=2",
		"error 0.25 (median) against 2.25 (mean), from 2 pairs");
	table("pets.csv", "a,b,c,d,truth", 9, "(i % 2 ? \"cat,cat,dog,cat,cat\" : \"dog,cat,dog,dog,dog\")");
	expect_study("--data pets.csv", "", "`divergence = 0` in 6 of 6 runs");
	expect_study(
		"--data pets.csv --set 'aggregator={kind: majority, ties: undecided}'", "", "Your aggregator 1 withstands");
	expect("$SYNOD new no --like consensus --data level.csv --sources a,b", 2, "two honest validators");
	expect("$SYNOD new no --like consensus --data level.csv --set protocol=raft", 2, "compares protocols");
	expect("$SYNOD new no --like consensus --data mill.csv --label power", 2, "--target");
	expect("$SYNOD new no --like questions/04-liars --data level.csv", 2, "--like consensus");
}

TEST(the_usual_names_of_a_truth_are_no_silent_sources)
{
	static const char *const headers[] = {"a,b,y,y_true", "a,b,y,Y_test", "a,b,y,GT"};
	write_file("ml.yaml", "protocol: none\nworkload: {kind: readings, data: ml.csv}\n");
	for (size_t i = 0; i < 3; i++) {
		table("ml.csv", headers[i], 9, "i + .5, i + .75, i + .5, i + .25");
		expect("$SYNOD new ml2 --force --data ml.csv && cat ml2.yaml", 0, "sources: [a, b, y]");
		expect("$SYNOD check ml.yaml", 0, "is read as a source");
		expect_prose("$SYNOD check ml.yaml --set workload.truth=none -q", "");
	}
}

TEST(the_study_takes_the_sources_that_share_most_items)
{
	/* The source `lone` has the most items, but shares none. Only s0 lacks the first shared item. */
	table("crowd.csv", "item,source,value", 55, "(i < 12 ? 100 + i \",lone\" : int(i / 11) \",s\" i % 11), i + .5");
	expect("$SYNOD new crowd --like consensus --data crowd.csv", 0, ": [s1, s2, s3, s4, s5, s6, s7, s8, s9, s10].");
	table("sure.csv", "a,b,c,d,a_sd,b_sd,c_sd,d_sd", 6, "(i ? i + .5 : \"\"), i + .5, i + .25, i + .75, 1, 2, 3, 4");
	expect("$SYNOD new sure --like consensus --data sure.csv --set validators=3 && cat sure.yaml", 0,
		"sd: [b_sd, c_sd, d_sd]");
}

TEST(mistakes_leave_no_scenario)
{
	table("few.csv", "time,a,b", 6, "9 - i, i + .5, i + .25");
	expect("$SYNOD new bad --data few.csv --truth c", 2, "has no column `c`");
	expect("$SYNOD new bad --data few.csv --time time --set workload.sort=off", 2, "sort: on");
	expect("$SYNOD new bad --data few.csv --sources a", 2, "has one source");
	expect("$SYNOD new bad --data few.csv --set aggregator=krum", 2, "change it in the scenario");
	expect("$SYNOD new bad --data absent.csv", 2, "absent.csv: can't be read");
	expect("$SYNOD new bad --truth a", 2, "add --data");
	assert_false(exists("bad.yaml"));
	expect("$SYNOD new few --data few.csv", 0, "The times in [time] are unsorted or unclear");
}

ALL_TESTS_WITH(make_folder, remove_folder);

TEST(a_label_gives_a_training)
{
	table("houses.csv", "area,rooms,price", 120, "50 + i, i % 3, 3 * i + i % 3");
	expect("$SYNOD new prices --data houses.csv --label price && cat prices.yaml", 0, "model: linear");
	expect(
		"$SYNOD new rooms --data houses.csv --label rooms --set protocol=central && ! grep linear rooms.yaml", 0, NULL);
	expect("$SYNOD run rooms.yaml --set replications=1 --set workload.rounds=2", 0, "centered-clipping");
	expect("$SYNOD new both --data houses.csv --label price --truth area", 2, "has no `workload.truth`");
}

TEST(a_few_recurring_numbers_are_classes_whatever_their_values)
{
	table("moods.csv", "x,y", 60, "i % 7 + .5, i % 3 - 1");
	expect("$SYNOD new moods --data moods.csv --label y && ! grep linear moods.yaml", 0, "class, 3 different: -1");
	table("codes.csv", "x,y", 60, "i % 7 + .5, 2019 + i % 3");
	expect("$SYNOD new codes --data codes.csv --label y && ! grep linear codes.yaml", 0, "class, 3 different: 2019");
	table("rents.csv", "x,y", 20, "i % 7 + .5, 1000 + 50 * (i % 4)");
	expect("$SYNOD new rents --data rents.csv --label y && cat rents.yaml", 0, "model: linear");
}

TEST(the_words_of_the_field_lead_to_the_keys_of_training)
{
	expect("printf 'validators: 3\\nprotocol: exchange\\nworkload: {kind: fltrain}\\n' >mixing.yaml", 0, NULL);
	expect("$SYNOD list 'Gossip Learning'", 0, "exchange");
	expect("$SYNOD run mixing.yaml --set protocol=FedAvg", 2, "`protocol: central`");
	expect("$SYNOD run mixing.yaml --set protocol.rounds=7", 2, "`workload.rounds`");
	expect("$SYNOD run mixing.yaml --set workload.target=y", 2, "`label`");
	expect("$SYNOD check mixing.yaml --set aggregator.before=arc", 0, "whole models");
	expect("$SYNOD check mixing.yaml --set aggregator=fltrust 2>&1 | grep -c foolsgold", 1, "0");
	expect("echo 'panels: [{kpi: acuracy, x: bytes}]' >>mixing.yaml && $SYNOD check mixing.yaml 2>&1 | grep yaml:4:", 0,
		"did you mean `accuracy`?");
}

#define ON_GRAPH(text, kind) \
	"printf '" text "' >graph.csv && echo '{validators: 3, protocol: exchange, workload: vector, aggregator: mean, " \
	"network: {topology: {file: graph.csv, kind: " kind "}}}' | $SYNOD check -"

TEST(files_of_graphs_are_explained)
{
	expect(ON_GRAPH("3\\n0 1\\n1 2\\n", "edges"), 1, "`form: {skip: 1}`");
	expect(ON_GRAPH("3\\n0 1\\n1 2\\n", "edges, form: {skip: 1}"), 0, "both directions");
	expect(ON_GRAPH(".5,.5,0\\n0,.5,.5\\n.5,0,.5\\n", "edges"), 1, "`kind: matrix`");
	expect(ON_GRAPH(".5,.5,0\\n0,.5,.5\\n.5,0,.5\\n", "matrix") " 2>&1 | grep -c note:", 1, "0");
	expect(ON_GRAPH(".5,.5,0\\n0,.5,.5\\n.2,0,.8\\n", "matrix"), 0, "does not preserve the mean");
	expect(ON_GRAPH(".5,.5,0\\n0,.5,.5\\n.2,0,.8\\n", "matrix") " --set aggregator=median", 0, "ignores the weights");
}

#define ACCURACY_WITHOUT_ATTACK(name) " && $SYNOD run " name ".yaml --set replications=1 | tr -s ' '"

/* The mean of the two models is right in three of four rows. */
TEST(groups_of_columns_with_the_sum_1_are_probabilities)
{
	static const char *const headers[] = {"a_cat,a_dog,b_cat,b_dog,truth", "knn.Cat,knn.Dog,p_svm.Cat,p_svm.Dog,label"};
	for (size_t i = 0; i < sizeof(headers) / sizeof(headers[0]); i++) {
		table(
			"soft.csv", headers[i], 12, "i % 2 ? \".2,.8,.4,.6\" : \".9,.1,.3,.7\", (i % 4 == 1 ? \"dog\" : \"cat\")");
		expect("$SYNOD new soft --force --data soft.csv" ACCURACY_WITHOUT_ATTACK("soft"), 0, "mean none 75 ");
	}
	table("otto.csv", "a_Class_1,b_Class_1,a_Class_2,b_Class_2,y", 12,
		"i % 2 ? \".2,.4,.8,.6,Class_2\" : \".9,.3,.1,.7,Class_1\"");
	expect("$SYNOD new otto --data otto.csv" ACCURACY_WITHOUT_ATTACK("otto"), 0, "mean none 100 ");
	expect("! grep scorer otto.yaml", 0, NULL);
	expect("cut -d, -f1-4 otto.csv >bare.csv && $SYNOD new bare --data bare.csv && ! grep offset bare.yaml", 0,
		"probabilities of 2 classes");
}

TEST(a_row_for_each_report_may_have_probabilities)
{
	table("long.csv", "id,model,Cat,Dog,truth", 12,
		"int(i / 3), \"m\" i % 3, i % 3 ? \".8,.2\" : \".3,.7\", (i < 9 ? \"cat\" : \"dog\")");
	expect("$SYNOD new long --data long.csv", 0, "4 items with 12 reports of 3 sources");
	expect(
		"$SYNOD new lower --data long.csv --set 'workload.probability_of=[cat, dog]'" ACCURACY_WITHOUT_ATTACK("lower"),
		0, "mean none 75 ");
	expect("sed 1s/model,Cat,Dog/maker,p_cat,p_dog/ long.csv >maker.csv && $SYNOD new maker --data maker.csv", 2,
		"--source and --item");
	expect("$SYNOD new maker --data maker.csv --source maker", 0, "4 items with 12 reports of 3 sources");
	expect(
		"echo '{protocol: raft, workload: {kind: readings, data: maker.csv, probability_of: [cat, dog]}}' | $SYNOD check -",
		0, "only the source `p`");
}

TEST(other_columns_with_the_sum_1_are_no_probabilities)
{
	table("soil.csv", "sand,clay,is_0,is_1,class", 60, "i % 10 / 10, 1 - i % 10 / 10, i % 2, 1 - i % 2, i % 3");
	expect("$SYNOD new soil --data soil.csv", 0, "with 4 features");
	table("half.csv", "s_1,s_2,s_3,s_4", 20, ".25 + sin(i) / 999, .25, .25 + cos(i) / 999, .251");
	expect("$SYNOD new half --data half.csv", 0, "80 reports of 4 sources");
	table("turned.csv", "cat_a,dog_a,cat_b,dog_b", 20, "i / 20, 1 - i / 20, i % 5 / 5, 1 - i % 5 / 5");
	expect("$SYNOD new turned --data turned.csv", 2, "SOURCE_CLASS");
	expect("$SYNOD new turned --data turned.csv --sources dog_a,dog_b && cat turned.yaml", 0, "factor: -1, offset: 1}");
}

TEST(a_training_reports_an_ambiguous_number)
{
	expect("awk 'BEGIN {print \"dose;pay;sex;ill\"; for (i = 0; i < 30; i++) printf \"%d,5;2.%d;%s;%d\\n\", "
		   "i, 200 + i, (i % 3 ? \"f\" : \"m\"), i % 2}' >marks.csv; $SYNOD new marks --data marks.csv --label ill",
		2, "2.200");
	table("towns.csv", "x,a,b,c,d,e,f,g,h,k,y", 130, "cos(i), (t = \"t\" i % 60), t, t, t, t, t, t, t, t, i % 2");
	expect("$SYNOD new towns --data towns.csv --label y", 0, "only its columns of numbers");
}

TEST(owners_of_rows_are_the_validators_and_have_their_names)
{
	table("sites.csv", "site,x,y", 60,
		"(i == 7 ? \"E\" : substr(\"ABCD\", 1 + i % 4, 1)), (i == 7 ? \"\" : cos(i)), i % 3");
	expect("$SYNOD new sites --data sites.csv --label y --set workload.shards_by=site && cat sites.yaml", 0,
		"validators: 4 ");
	write_file("named.yaml",
		"validators: 4\nprotocol: central\nworkload: {kind: fltrain, data: sites.csv, shards_by: site, rounds: 3}\n");
	expect(
		"same() { for v in \"$2\" \"$3\"; do $SYNOD run named.yaml --set workload.$1=\"$v\" -q --force -o named.h5 >&2 && "
		"$SYNOD show named.h5 --csv | cksum; done | uniq -c; }; "
		"same committee '{kind: fixed, members: [C], keep: 1}' '{kind: fixed, members: [2], keep: 1}' | grep '^ *2 ' && "
		"same plan.members '[[B, D]]' '[[1, 3]]' | grep '^ *2 '",
		0, NULL);
}

TEST(saved_row_numbers_are_no_feature)
{
	table("saved.csv", "...1,level_0,level_1,y", 40, "i + 1, i * 7 % 41, i % 9, i / 3");
	expect("$SYNOD new saved --data saved.csv --label y && cat saved.yaml", 0, "inputs: [level_1] ");
	expect(
		"echo '{validators: 4, protocol: raft, workload: {kind: fltrain, data: saved.csv, model: linear}}' | $SYNOD check - 2>&1 | tr -s ' ' >said; "
		"grep -c ' feature number' said | grep -x 1 && cat said",
		0, "y label number from 0 to 13");
	table("water.csv", "level_0,level_1,y", 40, "i % 7, i % 9, i % 2");
	expect("$SYNOD new water --data water.csv --label y && cat water.yaml", 0, "inputs: [level_0, level_1] ");
}

TEST(codes_under_the_heading_of_an_identifier_are_a_feature)
{
	table("crops.csv", "sample,region,x,y", 60, "i * 7 % 61, i % 4, cos(i), i % 2");
	expect("$SYNOD new crops --data crops.csv --label y && cat crops.yaml", 0, "inputs: [region, x] ");
}

#define SOURCES_OF(name) "$SYNOD new " name " --force --data " name ".csv && sed 's/ *#.*//' " name ".yaml"

/* All columns have the same scale, but the features do not follow the predictions. */
TEST(features_are_no_sources_beside_marked_predictions)
{
	table("oof.csv", "depth,rf_pred,width,PredictedKnn,pred_error,rf_pred_sd,y", 20,
		"i * 7 % 20 + .1, i + .5, i * 9 % 20 + .2, i + .25, i + .3, i + .4, i + .75");
	expect(SOURCES_OF("oof"), 0, "  sources: [rf_pred, PredictedKnn]\n  truth: y\n");
	expect("$SYNOD new named --force --data oof.csv --sources depth,rf_pred,width", 0, "60 reports of 3 sources");
	table("pets.csv", "mass,age,pred_a,pred_b,pred_a_score,Actual_Pet", 20,
		"i + .5, i + .25, (i % 2 ? \"cat,dog\" : \"dog,dog\"), i / 20, (i % 3 ? \"cat\" : \"dog\")");
	expect(SOURCES_OF("pets"), 0, "  sources: [pred_a, pred_b]\n");
	expect(SOURCES_OF("pets"), 0, "If `Actual_Pet` holds the true values, name it with --truth.");
	table("lone.csv", "actual,forecast,wind", 20, "i + .5, i + .25, i * 7 % 20 + .75");
	expect(SOURCES_OF("lone"), 2, "only `forecast` seems to hold predictions");
	table("lead.csv", "gfs,icon,forecast_hour,observed", 20, "i + 500.5, i + 500.25, i % 4, i + 500.75");
	expect(SOURCES_OF("lead"), 0, "  sources: [gfs, icon]\n");
}

TEST(a_single_marked_prediction_is_joined_by_the_columns_that_follow_it)
{
	table("rival.csv", "truth,lstm_pred,wind,baseline", 20, "i + .5, i + .25, i * 7 % 20 + .75, i + i % 3 - .75");
	expect(SOURCES_OF("rival"), 0, "  sources: [lstm_pred, baseline]\n");
	table("kinds.csv", "truth,pred_a,rf,neighbour", 24,
		"(i % 2 ? \"cat,cat\" : \"dog,dog\"), (i % 2 || i == 4 ? \"cat\" : \"dog\"), (i % 4 < 2 ? \"cat\" : \"dog\")");
	expect(SOURCES_OF("kinds"), 0, "  sources: [pred_a, rf]\n");
}

TEST(unmarked_models_join_several_marked_ones_if_the_truth_is_known)
{
	table("five.csv", "id,actual,arima_forecast,ets_forecast,prophet,lstm,naive,true_sales", 20,
		"i, i + .5, i + .1, i + .2, i + .3, i + .4, i - .5, i + .5");
	expect(SOURCES_OF("five"), 0, "  sources: [arima_forecast, ets_forecast, prophet, lstm, naive]\n");
	table("sales.csv", "sales,arima_forecast,ets_forecast", 20, "i + .5, i + .1, i + .2");
	expect(SOURCES_OF("sales"), 0, "  sources: [arima_forecast, ets_forecast]\n");
}

TEST(a_y_without_an_x_is_the_truth)
{
	table("y.csv", "y,naive,ets,arima", 20, "i + .5, i + .1, i + .2, i + .3");
	expect(SOURCES_OF("y"), 0, "  sources: [naive, ets, arima]\n  truth: y\n");
	expect("$SYNOD new y --force --data y.csv --set workload.truth=none", 0, "of 4 sources");
	table("apart.csv", "a,b,c,y", 20, "i + .1, i + .2, i + .3, (i % 2 ? \"cat\" : \"dog\")");
	expect(SOURCES_OF("apart"), 0, "There is no truth");
	table("axes.csv", "X,Y,Z", 20, "i + .5, i + .1, i + .2");
	expect(SOURCES_OF("axes"), 0, "of 3 sources");
}

TEST(bounds_of_intervals_are_no_sources)
{
	table("band.csv", "y,yhat,yhat_lower,yhat_upper", 20, "i + .5, i + .1, i - .9, i + 1.1");
	expect(SOURCES_OF("band"), 2, "only `yhat` seems to hold predictions");
	table("bands.csv", "y,ets,ets-lo-95,ets-hi-95,upper", 20, "i + .5, i + .1, i - .9, i + 1.1, i + .2");
	expect(SOURCES_OF("bands"), 0, "  sources: [ets, upper]\n");
	expect("cut -d, -f1-4 bands.csv >one.csv && " SOURCES_OF("one"), 2, "has one source");
}

TEST(sensors_stay_sources_although_their_names_suit_forecasts)
{
	table("known.csv", "truth,temp,temp_lower,temp_upper", 20, "i + .4, i + .5, i + i % 2 * .9, i + i % 3 * .4");
	expect(SOURCES_OF("known"), 0, "of 3 sources");
	table("grids.csv", "actual,pred_hi_res,pred_lo_res", 20, "i + .4, i + .5, i + i % 2 * .9");
	expect(SOURCES_OF("grids"), 0, "of 2 sources");
	table("lead.csv", "forecast_step,actual,pred_hi_res,pred_lo_res", 20, "48, i + .4, i + .5, i + i % 2 * .9");
	expect(SOURCES_OF("lead"), 0, "of 2 sources");
	table("tank.csv", "temp,temp_lower,temp_upper", 20, "i + .5, i + .1, i + .9");
	expect(SOURCES_OF("tank"), 0, "of 3 sources");
	table("pair.csv", "y,z,pressure", 20, "i + .5, i + .1, 1000.5 + i % 3");
	expect(SOURCES_OF("pair"), 0, "`y` is taken as a source");
}

TEST(a_row_for_each_model_leads_to_its_options)
{
	table("rows.csv", "id,model,y_true,y_pred", 30, "int(i / 3), \"m\" i % 3, int(i / 3) + .5, i / 3");
	expect(SOURCES_OF("rows"), 2, "--item, --source and --value");
	expect("$SYNOD new rows --force --data rows.csv --item id --source model --value y_pred", 0,
		"\n    --force --truth y_true\n");
}

TEST(probabilities_of_one_model_are_no_sources_beside_votes)
{
	table("both.csv", "y_true,pred_a,pred_b,proba_0,proba_1", 20,
		"i % 2, i % 2, i % 3 % 2, .9 - i % 2 * .8, .1 + i % 2 * .8");
	expect(SOURCES_OF("both"), 0, "  sources: [pred_a, pred_b]\n");
	expect("cut -d, -f1-3,5 both.csv >proba.csv && " SOURCES_OF("proba"), 0, "  sources: [pred_a, pred_b]\n");
}

TEST(the_printed_options_repeat_the_guess)
{
	table("odd.csv", "y,naive,my ets,\\\"arima(1,1)\\\"", 20, "i + .5, i + .1, i + .2, i + .3");
	expect("$SYNOD new odd --data odd.csv | tee said", 0,
		"\n    --force --sources naive,'my ets' --sources 'arima(1,1)' --truth y\n");
	expect("grep -v guessed: odd.yaml >guessed && eval $SYNOD new odd --data odd.csv $(grep -e --force said) >again && "
		   "cmp odd.yaml guessed && ! grep -e --force again",
		0, NULL);
}

TEST(folds_and_truths_are_no_sources_beside_unmarked_models)
{
	table("cv.csv", "svm,cv_fold,knn,truth", 20, "i % 5 + .5, i % 5, i % 5 + .25, i % 5 + .75");
	expect(SOURCES_OF("cv"), 0, "  sources: [svm, knn]\n");
	table("churn.csv", "svm,knn,true_churn", 20, "i % 2, i % 3 % 2, i % 5 % 2");
	expect(SOURCES_OF("churn"), 2, "`true_churn` may hold the true values. Name it with --truth, or");
	expect("$SYNOD new churn --data churn.csv --truth true_churn", 0, "40 reports of 2 sources");
	table("seen.csv", "observation_1,observation_2", 20, "i + .5, i + .25");
	expect(SOURCES_OF("seen"), 0, "  sources: [observation_1, observation_2]\n");
}

TEST(a_range_among_numbers_leads_to_the_option_columns)
{
	table("flats.csv", "area,rooms,target", 60, "i + .5, (i % 4 == 3 ? \"4-6\" : 1 + i % 4), i % 7 + .5");
	expect("$SYNOD new flats --data flats.csv", 2, "write `{rooms: class}` in `columns` or --columns");
	expect("$SYNOD new flats --data flats.csv --label target", 2, "write `{rooms: class}` in `columns` or --columns");
	expect("$SYNOD new flats --data flats.csv --columns '{rooms: class}'", 0, "class, 4 different");
}

TEST(panels_and_claims_select_cases_by_the_names_that_tables_show)
{
	table("four.csv", "a,b,c,d,truth", 9, "i + .5, i + .25, i + .75, i + .5, i + .25");
	expect_prose("$SYNOD new four --like consensus --data four.csv >said", "");
	expect("grep -c 'case=Byzantine leader' four.yaml", 0, "3");
	expect_prose("$SYNOD check consensus-demo -q", "");
	expect("sed 's/case=Byzantine leader/case=nobody/' four.yaml >none.yaml && $SYNOD check none.yaml -q", 1,
		"selects no run");
}

TEST(a_trimmed_mean_is_proposed_only_if_it_differs_from_the_median)
{
	write_file("five.csv", "a,b,c,d,e\n1.1,1.2,1.3,1.4,1.5\n2.1,2.2,2.3,2.4,2.5\n");
	expect("$SYNOD new five --force --data five.csv && grep trimmed five.yaml", 0, NULL);
	expect(
		"$SYNOD new five --force --data five.csv --sources a,b,c,d && grep aggregator: five.yaml", 0, "[mean, median]");
}

TEST(guessed_roles_keep_their_warnings_until_the_user_confirms_them)
{
	expect(
		"awk 'BEGIN {print \"truth,p,q,shop,r\"; for (i = 0; i < 30; i++) {t = i % 2 ? \"cat\" : \"dog\"; print t \",\" t \",\" t \",s\" i % 3 \",\" t}}' >pets.csv",
		0, NULL);
	expect("$SYNOD new pets --force --data pets.csv >said 2>&1 && grep ' sources:' pets.yaml", 0, "[p, q, r]");
	expect("sed -i 's/p, q, r/p, q, shop/' pets.yaml && $SYNOD run pets.yaml --json >guessed.json", 0,
		"`shop` never reports any class that occurs among the true values");
	expect("$SYNOD run pets.yaml -o pets.h5 >said 2>&1 && $SYNOD show pets.h5 --notes", 0, "delete `guessed: on`");
	expect("grep '^  shop  *source' said", 0, NULL);
	expect_prose("sed /guessed/d pets.yaml >checked.yaml && $SYNOD run checked.yaml -q -o checked.h5",
		"in every row: latency # ms, msgs/item # means over # replications, with # % confidence intervals; all "
		"runs completed results: checked.h5");
	expect("$SYNOD run checked.yaml --json | cmp - guessed.json", 0, NULL);
	expect(
		"$SYNOD new pets --force --data pets.csv --sources p,q,r --truth truth && ! grep guessed pets.yaml", 0, NULL);
}

TEST(parts_of_a_date_are_no_sources)
{
	static const char *const headers[] = {"Yr,Mo,Dy", "Month,Day,Hour", "YY,MM,DD", "dd,hh,mm",
		"MONTH,day_of_week,hour_utc", "Jahr,Monat,Tag", "week,dayofyear,Minute", "Y,M,D", "obs_month,obs_day,obs_hour",
		"Date.Year,Date.Month,Date.Day"};
	for (size_t i = 0; i < sizeof(headers) / sizeof(*headers); i++) {
		char header[80];
		snprintf(header, sizeof(header), "%s,a,b,c", headers[i]);
		table("wind.csv", header, 24, "1 + int(i / 2), 1 + i % 12, 1 + i % 7, i % 9 + .5, i % 9 + .25, i % 9 + .75");
		expect(SOURCES_OF("wind"), 0, "  sources: [a, b, c]\n");
	}
	table("states.csv", "MO,KS,NE", 24, "1 + i % 9, 2 + i % 9, 1 + i % 9 + i % 2");
	expect(SOURCES_OF("states"), 0, "  sources: [MO, KS, NE]\n");
	table("letters.csv", "day,C,D,E", 24, "1 + i, 1 + i % 9, 2 + i % 9, 1 + i % 9 + i % 2");
	expect(SOURCES_OF("letters"), 0, "  sources: [C, D, E]\n");
	table("pulse.csv", "day,HR,watch,ring", 24, "1 + i, 60 + i % 9, 61 + i % 9, 60 + i % 9 + i % 2");
	expect(SOURCES_OF("pulse"), 0, "  sources: [HR, watch, ring]\n");
}

/* The target is twice the first column, which no other column tells. */
TEST(a_measurement_may_have_the_heading_of_row_numbers)
{
	static const struct {
		const char *header, *first;
		bool is_feature;
	} cases[] = {{"no,no2", "i * 7 % 11", true}, {"NO,NO_2", "i * 7 % 11", true}, {"NO,NOx (ppb)", "i * 7 % 11", true},
		{"NO,PM10", "i * 7 % 11", true}, {"index,wind", "i * 7 % 11 + .5", true}, {"no,wind", "i * 7 % 11", false},
		{"No,NO2", "i * 7 % 11", false}, {"no,no2", "i % 30", false}, {"index,wind", "i / 4", false}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		char header[80], row[120];
		snprintf(header, sizeof(header), "%s,target", cases[i].header);
		snprintf(row, sizeof(row), "%s, i %% 5 + .5, 2 * (%s) + .5", cases[i].first, cases[i].first);
		table("air.csv", header, 60, row);
		expect("$SYNOD new air --force --data air.csv >said && grep -q 'features: .[^,]*, ' air.yaml",
			!cases[i].is_feature, NULL);
	}
	table("air.csv", "no,no2,target", 60, "i * 7 % 11, i % 5 + .5, 2 * (i * 7 % 11) + .5");
	expect("echo 'workload: {kind: readings, data: air.csv, target: target}\nprotocol: raft' >plain.yaml", 0, NULL);
	expect("$SYNOD check plain.yaml | grep -E '^#   no +feature'", 0, NULL);
}

/* The second half of the rows reverses the relation that the models learn from the first half. */
TEST(a_model_that_loses_against_a_constant_gets_a_note)
{
	expect("echo 'workload: {kind: readings, data: turn.csv, target: y}\nprotocol: raft' >turn.yaml", 0, NULL);
	table("turn.csv", "x,y", 80, "i % 8, (i < 40 ? i % 8 : 7 - i % 8) + .5");
	expect("$SYNOD run turn.yaml", 0, "`mae` than always predicting");
	expect_not_noted("$SYNOD run turn.yaml --set 'attacks=[{kind: targeted, count: 1}]'", "below-constant");
	table("turn.csv", "x,y", 80, "i % 8, ((i < 40 ? i % 8 : 7 - i % 8) < 3 ? \"low\" : \"high\")");
	expect("$SYNOD run turn.yaml", 0, "is less accurate than always predicting");
	table("turn.csv", "x,y", 80, "i % 8, i % 8 + 100.5");
	expect_not_noted("$SYNOD run turn.yaml", "below-constant");
}

TEST(a_faulty_sensor_stays_a_source)
{
	table(
		"stuck.csv", "gauge8,gauge9,gauge10,gauge11,depth", 20, "50.1 + i % 2, 50.2 + i % 2, 0.5, 50.3 + i % 2, 900.5");
	expect("$SYNOD new stuck --data stuck.csv && cat stuck.yaml", 0, "[gauge8, gauge9, gauge10, gauge11]");
	table("step.csv", "inlet,outlet,roof,yard", 20, "50.1 + i % 2, 50.2 + i % 2, 50.5 + 70 * (i > 9), 50.3 + i % 2");
	expect("$SYNOD new step --data step.csv && cat step.yaml", 0, "[inlet, outlet, roof, yard]");
}

TEST(saved_classes_are_not_taken_for_features)
{
	table("saved.csv", "id,svm,knn,tree,class", 40, "i, i % 3, (i + (i < 5)) % 3, (i + (i > 30)) % 3, i % 3");
	expect("$SYNOD new asked --data saved.csv", 2, "name this column with --truth");
	expect("$SYNOD new asked --data saved.csv --truth class", 0, NULL);
	expect("$SYNOD new taught --data saved.csv --target class", 0, NULL);
}

TEST(the_column_that_the_predictions_name_is_the_truth)
{
	table("load.csv", "Peak Load,peak_load_forecast,arima", 20, "7 * i + .5, 7 * i + 1.5, 7 * i + 2.5");
	expect("$SYNOD new load --data load.csv", 0, "--truth 'Peak Load'");
	table("two.csv", "price,rf_pred_price,pred_price_xgb", 20, "7 * i + .5, 7 * i + 1.5, 7 * i + 2.5");
	expect("$SYNOD new priced --data two.csv", 0, "--truth price");
}
