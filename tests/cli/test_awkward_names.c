/* A name or a text is never code: every command that draws or writes takes them as they are. */
#include "program.h"

/* Each would create the file MARK in the test's folder, or break a script, if gnuplot or a shell interpreted it. */
static const char *const awkward[] = {
	"a`cd $HERE;touch MARK`",
	"<cd $HERE;touch MARK;",
	"|cd $HERE;touch MARK;",
	"''`cd $HERE;touch MARK`'",
	"5\"1 disk\";system('cd $HERE;touch MARK');\"",
	"two\n!cd $HERE;touch MARK;\n",
	"$data @x {%s} #1 ü\\",
	"-e",
	"1+23,4\\ ",
};

#define N_AWKWARD (sizeof(awkward) / sizeof(*awkward))

static int prepare(void **state)
{
	if (make_folder(state) != 0) {
		return 1;
	}
	setenv("HERE", folder, 1);
	write_file("b.yaml",
		"validators: 4\nprotocol: pbft\nworkload: requests\nstop: {items: 9}\nreplications: 2\n"
		"sweep: {protocol: [pbft, raft]}\n");
	expect("$SYNOD run b.yaml -q -o r.h5", 0, NULL);
	return 0;
}

/* Runs the command with each awkward text as $N. */
static void with_each(const char *command)
{
	for (size_t i = 0; i < N_AWKWARD; i++) {
		setenv("N", awkward[i], 1);
		expect(command, 0, NULL);
		assert_false(exists("MARK"));
	}
}

TEST(a_figure_has_the_given_name)
{
	with_each("$SYNOD plot r.h5 --kind cost -o \"./$N.svg\" && test -s \"./$N.svg\" && mv \"./$N.svg\" first.svg && "
			  "gnuplot \"./$N.gp\" && cmp \"./$N.svg\" first.svg");
	with_each("$SYNOD trace b.yaml --until 30ms -o \"./$N-trace.svg\" && test -s \"./$N-trace.svg\"");
	expect("$SYNOD plot r.h5 --kind cost -o style.svg", 2, "a figure cannot be named `style`");
}

TEST(texts_and_folders_stay_text)
{
	with_each("$SYNOD plot r.h5 --kind box --kpi latency_mean_s -f svg -o \"./$N-folder\" \"--title=$N\" \"--note=$N\" "
			  "\"--xlabel=$N\" \"--ylabel=$N\" && test -s \"./$N-folder/box-latency_mean_s.svg\"");
	setenv("N", awkward[0], 1);
	expect("$SYNOD run b.yaml -q --set \"title='$N'\" -o \"$N.h5\" && $SYNOD report \"$N.h5\" -o \"$N.html\"", 0, NULL);
	assert_false(exists("MARK"));
}

TEST(the_names_in_an_archive_are_not_interpreted)
{
	struct output output = finish(start("$SYNOD verify nothing.zip"));
	bool without_archives = strstr(output.err, "without it") != NULL;
	output_free(&output);
	if (without_archives) {
		skip_without("libarchive");
	}
	expect("$SYNOD plot r.h5 --kind cost -o fig -f svg '--title=C:\\' && $SYNOD pack r.h5 --figures fig && "
		   "python3 -m zipfile -e r.zip .",
		0, NULL);
	with_each(
		"rm -rf copy x.zip && cp -r r copy && for e in gp dat; do mv copy/figures/cost.$e \"copy/figures/$N.$e\"; "
		"done && python3 -m zipfile -c x.zip copy && $SYNOD verify x.zip 2>&1 | "
		"grep -q '^figure .*: reproduced\\|is not unpacked, since it contains the name'");
	/* The result's name is no option, and the folder's name no pattern. */
	expect("cp -r r '[r]' && mv '[r]/r.h5' '[r]/--module=r.h5' && echo 1 >>'[r]/figures/cost.dat' && "
		   "python3 -m zipfile -c y.zip '[r]' && $SYNOD verify y.zip",
		1, "figure cost: its data are not those of the result");
}

ALL_TESTS_WITH(prepare, remove_folder);
