/* `synod plot` loses no edit of a file that it has written. */
#include "program.h"

#define PLOT "$SYNOD plot r.h5 "

static void run_sweep(void)
{
	write_file("s.yaml", "protocol: raft\nworkload: requests\nstop: {items: 5}\nsweep: {validators: [3, 5, 7]}\n");
	expect("rm -rf f; $SYNOD run s.yaml -q --force -o r.h5", 0, NULL);
}

TEST(each_edit_survives_each_way_to_plot_again)
{
	static const char *const ways[] = {PLOT "--kind line --format svg,png,pdf -o f",
		PLOT "--format svg,png,pdf -o f --force",
		"for end in svg png pdf; do " PLOT "--kind box -o f/line.$end --force || exit; done"};
	run_sweep();
	expect(PLOT "--kind line --format svg,png,pdf -o f", 0, NULL);
	for (size_t i = 0; i < sizeof(ways) / sizeof(*ways); i++) {
		char command[600];
		snprintf(command, sizeof(command),
			"files='style.gp line.gp line.dat line.svg line.png line.pdf'; "
			"for file in $files; do echo '# mine %zu' >>f/$file && cp f/$file $file.mine; done; (%s) >said 2>&1 && "
			"for file in $files; do cmp $file.mine f/$file.%zu && grep -Eq \"saved as f/$file.%zu($|;)\" said || exit; done && "
			"! grep -l 'mine' f/style.gp f/line.gp",
			i, ways[i], i + 1, i + 1);
		expect(command, 0, NULL);
	}
}

TEST(files_without_edits_get_no_copy)
{
	run_sweep();
	expect(PLOT "--kind line -o f/a.svg && " PLOT "--kind box -o f/a.pdf && " PLOT "--kind box -o f/a.svg && " PLOT
				"--kind line -o f/a.pdf && cp -r f g && " PLOT "--kind line -o g/a.svg && ls f g | grep -c '[0-9]$'",
		1, "0");
}

TEST(a_folder_without_the_list_gets_copies_only_of_files_that_change)
{
	run_sweep();
	expect(PLOT "-o f/a.svg && rm f/.synod-plot && " PLOT "-o f/a.svg && ls f | grep -c '[0-9]$'", 1, "0");
	expect("rm f/.synod-plot && " PLOT "--kind box -o f/a.svg 2>&1", 0,
		"f/a.gp may have been edited, so it is saved as f/a.gp.1; its legend and axes fit only the earlier data");
}

TEST(a_copy_replaces_nothing)
{
	run_sweep();
	expect(PLOT "--kind line -o f/a.svg && mkdir f/a.gp.1 && echo old >f/a.gp.2 && echo '# mine' >>f/a.gp && " PLOT
				"--kind line -o f/a.svg && tail -qn 1 f/a.gp.2 f/a.gp.3",
		0, "old\n# mine\n");
}
ALL_TESTS_WITH(make_folder, remove_folder);
