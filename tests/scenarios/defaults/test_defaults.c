/* The key `defaults`: other defaults than those of the tables, and the list of all defaults in a scenario's text. */
#include "fakes.h"

#define SMALL "validators: 4\nprotocol: pbft\nworkload: requests\n"

static const struct fake_protocol *protocol_of(const struct scenario_file *file)
{
	return scenario_point(file, 0)->protocol.settings;
}

/* The text names the same settings when it is read again, and stays as it is. */
static void expect_stable(const char *scenario)
{
	struct scenario_file *file = read_right(scenario, NULL, 0);
	struct scenario_file *again = read_right(scenario_text(file), NULL, 0);
	assert_string_equal(scenario_text(again), scenario_text(file));
	char *point = print_point(file, 0), *point_again = print_point(again, 0);
	assert_string_equal(point_again, point);
	free(point);
	free(point_again);
	scenario_close(again);
	scenario_close(file);
}

TEST(the_text_lists_all_defaults)
{
	struct scenario_file *file = read_right(SMALL "# the end", NULL, 0);
	expect_text(file, SMALL "# the end\n");
	assert_non_null(strstr(scenario_text(file), "\n  protocol pbft: {batch: "));
	assert_non_null(strstr(scenario_text(file), "view_timeout: auto, view_timeout.auto: ["));
	scenario_close(file);
	expect_stable(SMALL);
	expect_stable("# why\n" SMALL "title: |\n  two\n  lines\n");
	expect_stable("{validators: 4, protocol: pbft, workload: requests}");
	expect_stable("  validators: 4\n  protocol: pbft\n  workload: requests\n");
	expect_stable("---\n" SMALL "...\n");
	expect_stable("defaults: {protocol: {batch: 5}}\n" SMALL);
	expect_stable(SMALL "defaults: {protocol: {batch: 5}}\n");
	expect_stable("validators: 4\nprotocol: raft\nworkload: dimweight\nsweep: {protocol: [pbft, raft]}\n"
				  "attacks: [{kind: gradient, fraction: 0.5, epsilon: 1}]\n");
}

/* The defaults of the text hold, whatever those of the tables are. */
TEST(defaults_of_another_version)
{
	struct scenario_file *file = read_right(SMALL
		"defaults:\n  protocol: {batch: 5}\n  protocol pbft: {view_timeout.auto: [40, 3 s], unknown: 1}\n"
		"  scenario: {stop.events: 77}\n  protocol gone: {x: 1}\n",
		NULL, 0);
	assert_int_equal(protocol_of(file)->batch, 5);
	assert_int_equal(protocol_of(file)->view_timeout_ns, 3 * SIM_SECOND);
	assert_int_equal(scenario_point(file, 0)->stop.events, 77);
	struct scenario_file *again = read_right(
		scenario_text(file), (const char *const[]){"protocol.view_timeout=auto"}, 1);
	assert_int_equal(protocol_of(again)->batch, 5);
	assert_int_equal(protocol_of(again)->view_timeout_ns, 3 * SIM_SECOND);
	scenario_close(again);
	again = read_right(scenario_text(file), (const char *const[]){"defaults={}"}, 1);
	assert_int_equal(protocol_of(again)->view_timeout_ns, SIM_SECOND);
	scenario_close(again);
	scenario_close(file);
}

TEST(wrong_defaults)
{
#define NO_MAP \
	": remove the key, or write `{}` for the current defaults. To get the numbers of another release, run that release (see docs/upgrading.md)"
	expect_error(SMALL "defaults: 1.8", "t.yaml:4:11: error: defaults must be a map, got 1.8" NO_MAP);
	expect_error(SMALL "defaults: [0.1]", "t.yaml:4:11: error: defaults must be a map, got a list" NO_MAP);
	expect_error(SMALL "sweep: {defaults: [0.1, 0.2]}",
		"t.yaml:4:9: error: `defaults` can't be swept: it applies to the whole sweep");
	expect_error(SMALL "defaults: {protocol pbft: {batch: none}}",
		"t.yaml:2:11: error: protocol.batch must be a whole number from 1 to 4096, got none");
}
