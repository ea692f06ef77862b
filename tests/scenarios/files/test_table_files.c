/* Table files that a scenario names. */
#include "fakes.h"

#include <stdio.h>
#include <unistd.h>

static char folder[] = "/tmp/synod-csv-XXXXXX";

static int make_folder(void **state)
{
	return mkdtemp(folder) ? 0 : -1;
}

static int remove_folder(void **state)
{
	return rmdir(folder);
}

static const char *write_file(const char *name, const char *text)
{
	static char path[200];
	snprintf(path, sizeof(path), "%s/%s", folder, name);
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
	return path;
}

/* Files are named relative to the scenario, and mistakes in them stand at the name. */
TEST(test_in_scenario)
{
	char csv[200], yaml[200], printed[1000] = "", expected[1000];
	snprintf(csv, sizeof(csv), "%s", write_file("data.csv", "length\n1\n2,3,4\n"));
	snprintf(yaml, sizeof(yaml), "%s",
		write_file("s.yaml",
			"validators: 4\nprotocol: pbft\n"
			"workload: {kind: dimweight, data: data.csv}\n"
			"network: {latency: {kind: regions, matrix: awss}}\n"));
	struct diagnostics *diagnostics = diagnostics_create();
	assert_null(scenario_read(yaml, NULL, 0, diagnostics));
	FILE *out = fmemopen(printed, sizeof(printed), "w");
	diagnostics_print(diagnostics, out);
	fclose(out);
	diagnostics_destroy(diagnostics);
	snprintf(expected, sizeof(expected),
		"%s:3:35: error: workload.data: `data.csv` has an error in line 3: the row has 3 cells, "
		"but the header has 1: write decimal commas as points, and texts with commas in quotes\n"
		"    3 | workload: {kind: dimweight, data: data.csv}\n"
		"      |                                   ^\n"
		"%s:4:44: error: network.latency.matrix: `awss` is not a built-in name, and the file of this name "
		"can't be read: No such file or directory\n"
		"    4 | network: {latency: {kind: regions, matrix: awss}}\n"
		"      |                                            ^\n",
		yaml, yaml);
	assert_string_equal(printed, expected);

	write_file("data.csv", "length\n1\n2\n");
	write_file("s.yaml",
		"validators: 4\nprotocol: pbft\n"
		"workload: {kind: dimweight, data: data.csv}\nsweep: {validators: [4, 7]}\n");
	diagnostics = diagnostics_create();
	struct scenario_file *file = scenario_read(yaml, NULL, 0, diagnostics);
	assert_non_null(file);
	const struct fake_dimweight *settings = scenario_point(file, 1)->workload.settings;
	assert_int_equal(settings->data->n_rows, 2);
	char *text = print_point(file, 1);
	assert_non_null(strstr(text, "  data: data.csv\n")); /* as it was named, not where it was found */
	free(text);
	scenario_close(file);
	diagnostics_destroy(diagnostics);
	unlink(csv);
	unlink(yaml);
}

/* A workbook is no distribution, and gets the advice of the reader. */
TEST(test_workbook)
{
	char book[200], yaml[200], printed[1000] = "";
	snprintf(book, sizeof(book), "%s", write_file("speeds.ODS", "PK\3\4"));
	snprintf(yaml, sizeof(yaml), "%s",
		write_file("s.yaml", "validators: 4\nprotocol: pbft\nworkload: dimweight\nnode: {sign: speeds.ODS}\n"));
	struct diagnostics *diagnostics = diagnostics_create();
	assert_null(scenario_read(yaml, NULL, 0, diagnostics));
	FILE *out = fmemopen(printed, sizeof(printed), "w");
	diagnostics_print(diagnostics, out);
	fclose(out);
	diagnostics_destroy(diagnostics);
	assert_non_null(strstr(printed, "`speeds.ODS` is a workbook"));
	unlink(book);
	unlink(yaml);
}

ALL_TESTS_WITH(make_folder, remove_folder);
