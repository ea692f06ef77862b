/* scenarios/questions/, and the pages that `./dev questions` makes of them. */
#include "program.h"

#include <glob.h>

#define ANSWERS "scenarios/questions/README.md"

static glob_t questions;

static int find(void **state)
{
	char pattern[512];
	snprintf(pattern, sizeof(pattern), "%s/scenarios/questions/*.yaml", getenv("SOURCE"));
	return make_folder(state) != 0 || glob(pattern, 0, NULL, &questions) != 0;
}

/* Only `05-trees` needs XGBoost, which is optional. */
static bool lacks_library(const char *path)
{
	if (strstr(path, "05-trees") == NULL) {
		return false;
	}
	struct output output = finish(start("$SYNOD run questions/05-trees -q --set replications=1 --set stop.items=1"));
	const bool lacks = output.status != 0 && strstr(output.err, "libxgboost") != NULL;
	output_free(&output);
	return lacks;
}

TEST(each_runs)
{
	for (size_t i = 0; i < questions.gl_pathc; i++) {
		if (lacks_library(questions.gl_pathv[i])) {
			continue;
		}
		char command[600];
		snprintf(command, sizeof(command), "$SYNOD run %s -q --set replications=1 --set 'stop={items: 2}'",
			questions.gl_pathv[i]);
		expect(command, 0, "completed");
	}
	expect("$SYNOD check 13-load -q && $SYNOD check questions/13-load.yaml -q", 0, NULL);
}

TEST(they_have_claims_that_fit)
{
	expect(
		"cd $SOURCE/scenarios/questions && for f in $(ls *.yaml | grep -v ^19-worst); do " /* this one starts a search */
		"grep -q ^claims: $f && { $SYNOD check $f -q 2>&1 | grep -q libxgboost || $SYNOD check $f -q; } || { echo $f; exit 1; }; done",
		0, NULL);
}

TEST(each_has_an_answer_in_three_parts)
{
	char path[512];
	snprintf(path, sizeof(path), "%s/" ANSWERS, getenv("SOURCE"));
	char *page = read_file(path, NULL);
	for (size_t i = 0; i < questions.gl_pathc; i++) {
		char heading[8];
		const char *name = strrchr(questions.gl_pathv[i], '/') + 1;
		snprintf(heading, sizeof(heading), "## %.2s.", name);
		const char *begin = strstr(page, heading);
		assert_non_null(begin);
		begin = strchr(begin + 1, '\n');
		const char *end = strstr(begin, "\n##");
		char *section = end == NULL ? strdup(begin) : strndup(begin, (size_t)(end - begin));
		const char *held = strstr(section + strspn(section, "\n"), "\n**Where it also held.**");
		if (held == NULL || strstr(held, "\n**Where it did not hold.**") == NULL) {
			fail_msg("the answer to %s must give a result, then where it held, then where it did not", name);
		}
		free(section);
	}
	free(page);
}

TEST(the_overview_has_the_first_sentence_of_each_answer)
{
	write_file("answers.md", "# Title\n\nText.\n\n### 02. Is n > 4 slow?\n\nIt takes 1.5 s. That is long.\n\nMore.\n");
	expect("sh $SOURCE/tools/answers/overview.sh <answers.md", 0,
		"\n### 02. Is n > 4 slow?\n\nIt takes 1.5 s. [More](../../" ANSWERS "#02-is-n--4-slow)\n");
	expect("cd $SOURCE && sh tools/answers/overview.sh <" ANSWERS " | diff - docs/topics/questions.md", 0, NULL);
}

/* A page of one question, whose sentence is true. Then its number is wrong, and then its direction. */
TEST(other_seeds_contradict_only_false_sentences)
{
	expect("mkdir -p tools scenarios/questions && touch " ANSWERS, 0, NULL);
	write_file("scenarios/questions/01-wait.yaml",
		"replications: 8\nstop: {items: 10}\nvalidators: 4\nworkload: requests\n"
		"network: {latency: {kind: lognormal, median: 20 ms, sigma: 0.25}}\nsweep: {protocol: [raft, pbft]}\n");
	write_file("tools/answers.sh",
		"answers() {\n\tquestion 01-wait 'How long?'\n}\n"
		"answer_01() {\n\techo \"PBFT takes $(pair 01-wait latency_mean_s ms protocol raft pbft).\"\n}\n");
	expect("sh $SOURCE/tools/questions.sh $SYNOD && cat " ANSWERS, 0, " more.");
	const char *const check = "sh $SOURCE/tools/questions.sh $SYNOD --seeds 2";
	char command[200];
	snprintf(command, sizeof(command), "%s > said.txt && test ! -s said.txt", check);
	expect(command, 0, NULL);
	snprintf(command, sizeof(command), "sed -i 's/takes /takes 9/' " ANSWERS "; %s", check);
	expect(command, 1, "PBFT takes 9");
	snprintf(command, sizeof(command), "sed -i 's/takes 9/takes /; s/ more/ less/' " ANSWERS "; %s", check);
	expect(command, 1, "less.\n  seed 1: PBFT takes ");
}

TEST(only_wide_intervals_are_printed)
{
	expect("mkdir -p tools scenarios/questions && : > " ANSWERS, 0, NULL);
	write_file("tools/answers.sh",
		"answers() {\n\techo 'A 20+-0.3 ms [19.2, 20.8], b 20 % [19.5, 22], c -4 [-4.1, -3.9], d 0 % [0, 2], nodes [0, 1].'\n}\n");
	expect("sh $SOURCE/tools/questions.sh $SYNOD >/dev/null && cat " ANSWERS, 0,
		"A 20 ms, b 20 % [19.5, 22], c -4, d 0 % [0, 2], nodes [0, 1].");
}

/* Raft answers within 0.1 s on a fast network, but not on a slow one. */
TEST(an_answer_holds_at_its_neighbours_or_says_where_it_ends)
{
	expect("mkdir -p tools scenarios/questions && touch " ANSWERS, 0, NULL);
	write_file("scenarios/questions/02-fast.yaml",
		"# Neighbours:\n#   with five servers: --set validators=5\n#   on a slow network: --set 'network.latency=50 ms'\n"
		"stop: {items: 2}\nvalidators: 3\nworkload: requests\nsweep: {protocol: [raft, none]}\n");
	write_file("tools/answers.sh",
		"answers() {\n\tquestion 02-fast 'Fast?'\n}\nanswer_02() {\n\techo \"Yes${END:+, but not $(ends \"$END\")}.\"\n}\n"
		"holds_02() {\n\tcheck 'Raft is fast' \"$(value 02-fast latency_p50_s protocol raft) < 0.1\"\n}\n");
	expect("END='with five servers' RESULTS=kept sh $SOURCE/tools/questions.sh $SYNOD", 1,
		"02, with five servers: the answer says that it ends here, but all its conclusions hold\n"
		"02, on a slow network: it is false that Raft is fast (0.2");
	expect("END='on a slow network' RESULTS=kept sh $SOURCE/tools/questions.sh $SYNOD >/dev/null && cat " ANSWERS, 0,
		"Yes, but not on a slow network.");
	expect(
		"sed -i 's/Yes/Yes, also $(also \"$ALSO\")/' tools/answers.sh && export END='on a slow network' RESULTS=kept && "
		"ALSO='with five servers' sh $SOURCE/tools/questions.sh $SYNOD",
		0, "Yes, also with five servers, but not on a slow network.");
	expect("ALSO='on a slow network' END='on a slow network' RESULTS=kept sh $SOURCE/tools/questions.sh $SYNOD", 1,
		"02, on a slow network: the answer says both that it holds here and that it ends here");
}

/* The claim about `none` does not fit the last neighbour, whose sweep lacks it. */
TEST(claims_are_conclusions)
{
	expect("mkdir -p tools scenarios/questions && : > " ANSWERS, 0, NULL);
	write_file("scenarios/questions/05-claimed.yaml",
		"# Neighbours:\n#   on a slow network: --set 'network.latency=40 ms'\n"
		"#   beside PBFT: --set 'sweep={protocol: [raft, pbft]}'\n"
		"replications: 2\n"
		"stop: {items: 2}\nvalidators: 4\nworkload: requests\nsweep: {protocol: [central, none]}\nclaims:\n"
		"  - {says: None is fast., that: latency_p50_s < 50 ms, where: [protocol=none]}\n");
	write_file("tools/answers.sh",
		"answers() {\n\tquestion 05-claimed 'Fast?'\n}\n"
		"answer_05() {\n\techo \"Yes${END:+, but not $(ends \"$END\")}.\"\n}\n");
	expect("RESULTS=claimed sh $SOURCE/tools/questions.sh $SYNOD", 1,
		"05, on a slow network: it is false that None is fast. (contradicted: ");
	expect("END='on a slow network' RESULTS=claimed sh $SOURCE/tools/questions.sh $SYNOD", 0, NULL);
}

/* Raft answers within 0.1 s with either change, but not with both. */
TEST(neighbours_are_tried_in_pairs)
{
	expect("mkdir -p tools scenarios/questions && : > " ANSWERS, 0, NULL);
	write_file("scenarios/questions/04-pairs.yaml",
		"# Neighbours, also in pairs:\n#   with slow links: --set 'network.latency=20 ms'\n"
		"#   with slow execution: --set 'node.execute=40 ms'\n#   with very slow links: --set 'network={latency: 1 s}'\n"
		"stop: {items: 2}\nvalidators: 3\nworkload: requests\nsweep: {protocol: [raft, none]}\n");
	write_file("tools/answers.sh",
		"answers() {\n\tquestion 04-pairs 'Fast?'\n}\n"
		"answer_04() {\n\techo \"Not $(ends 'with very slow links')${END:+, or $(ends \"$END\")}.\"\n}\n"
		"holds_04() {\n\tcheck 'Raft is fast' \"$(value 04-pairs latency_p50_s protocol raft) < 0.1\"\n}\n");
	expect("RESULTS=pairs sh $SOURCE/tools/questions.sh $SYNOD", 1,
		"04, with slow links and with slow execution: it is false that Raft is fast");
	expect("END='with slow links and with slow execution' RESULTS=pairs sh $SOURCE/tools/questions.sh $SYNOD", 0, NULL);
}

/* The mean follows a liar to the limit of its lies. Other seeds run the same attack again. */
TEST(an_answer_names_the_worst_attack_with_an_interval)
{
	expect("mkdir -p tools scenarios/questions && : > " ANSWERS, 0, NULL);
	write_file("scenarios/questions/03-liar.yaml",
		"# Searches:\n#   one liar: --worst mae --liars 1 --lies +-4 --runs 20 --without adaptive\n"
		"stop: {items: 2}\nvalidators: 4\nprotocol: none\nworkload: {kind: dimweight, quorum: n}\npredictor: oracle\n"
		"scorer: none\naggregator: mean\n");
	write_file("tools/answers.sh",
		"answers() {\n\tquestion 03-liar 'How bad?'\n}\n"
		"answer_03() {\n\techo \"Under $(at 'one liar' attack), the error is $(at 'one liar' worst mae kg).\"\n}\n"
		"holds_03() {\n\tcheck_worst 'the error is small' 'one liar' mae \"< $LIMIT\"\n}\n");
	expect(
		"LIMIT=0.5 RESULTS=found sh $SOURCE/tools/questions.sh $SYNOD", 1, "03: it is false that the error is small");
	expect("grep -E '^Under `[a-z-]+`.*, the error is (0.9|1)[.0-9]* kg' " ANSWERS " && "
		   "grep -F ' kg [' found/questions.md && "
		   "LIMIT=2 RESULTS=found sh $SOURCE/tools/questions.sh $SYNOD --seeds 1 && ls found/1/03-liar-*/03-liar.h5",
		0, NULL);
}

ALL_TESTS_WITH(find, remove_folder);
