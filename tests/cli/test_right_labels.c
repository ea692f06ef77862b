/* Whose reports count as false or as used, and which columns count as a time. */
#include "rule_outputs.h"

/* Three equal gradients near the mean survive the trimming as often as honest ones, on either side of it. */
TEST(the_pay_of_colluders_ignores_the_sign_of_their_attack)
{
	write_file("t.yaml",
		"validators: 10\nprotocol: raft\nworkload: {kind: fltrain, data: synthetic, rows: 400, features: 20, quorum: n}\nstop: {items: 8}\n"
		"rewards: proportional\naggregator: trimmed-mean\nattacks: [{kind: alie, count: 3, z: 1}]\nsweep: {attacks.0.direction: [up, down]}\n");
	prints(KPI_OF("reward_of_attackers", "") " | xargs printf '%.1f\\n'", "0.3 0.3");
}

TEST(a_false_latency_is_a_false_report)
{
	write_file("t.yaml",
		"validators: 7\nprotocol: raft\nworkload: {kind: uptime, quorum: n}\nscorer: latency\nstop: {items: 10}\n"
		"attacks: [{kind: targeted, count: 2, target: up, confidence: 50}]\nrecord: [predictions]\n");
	prints(
		"$SYNOD run t.yaml --force -o t.h5 >&2; $SYNOD show t.h5 --csv --table predictions | cut -d, -f11 | grep -c 1",
		"20");
}

#define STUDY(heading, value, options) \
	"seq 300 | awk 'BEGIN { print \"" heading ",x,y\" } { print " value \
	" \",\" sin($1) \",\" $1 + cos($1) }' >t.csv; " \
	"rm -f new.yaml; $SYNOD new new --data t.csv --target y " options " >&2 && cat new.yaml "

TEST(a_heading_alone_makes_no_time)
{
	expect(STUDY("Time", "$1 % 12 * 2", "") "| grep features", 0, "Time");
	expect(STUDY("hours_per_week", "$1 * 17 % 41", "") "| grep -e shuffle -e features | xargs | grep hours_per_week", 0,
		"shuffle: on");
	expect(STUDY("week", "$1 % 52", ""), 0, "shuffle: off");
}

TEST(a_study_of_a_series_tests_stretches_in_order)
{
	expect(STUDY("month", "$1", "--like consensus") "| grep -v 'shuffle: on' | cmp - new.yaml && cat new.yaml", 0,
		"stretch: 40");
	write_file("t.yaml",
		"validators: 3\nprotocol: central\nworkload: {kind: readings, data: t.csv, target: y, stretch: 5}\nreplications: 3\nrecord: [readings]\n");
	prints("$SYNOD run t.yaml --force -o t.h5 >&2; $SYNOD show t.h5 --csv --table readings | "
		   "awk -F, 'NR > 1 && $2 > 151 { print $2 - $3 }' | uniq -c | awk '{ print $1 }'",
		"5 5 5");
}

ALL_TESTS_WITH(make_folder, remove_folder);
