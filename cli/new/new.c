/* `synod new`: writes a scenario for the user to change. It is the template scenarios/new/scenario.yaml, a scenario of the
 * user, a shipped one, with fewer replications if it would take longer than a few seconds, or one for the user's table. */
#include "argument_errors.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/notice.h"
#include "base/text.h"
#include "base/text_ends.h"
#include "base/text_split.h"
#include "command.h"
#include "list/list_schema.h"
#include "new_copy.h"
#include "new_data.h"
#include "new_script.h"
#include "shipped_scenarios.h"

#include "results/output.h"
#include "scenarios/scenario.h"

#include <libgen.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SECONDS_MAX 3.5 /* of processor time */
/* A tag behind a value of a shipped scenario. The value that makes the scenario small enough follows it. */
#define SMALLER "# synod-new: "

static const struct option_spec options[] = {
	{"--like", NULL, "SCENARIO",
		"start from a copy of this scenario; a shipped scenario is scaled down to run in a few seconds. With --kind: copy the C source of the protocol pbft or raft, or of the attack random, targeted or gradient"},
	{"--kind", NULL, "KIND",
		"instead of a scenario, write a plugin to edit, as a Lua script or, for an attack, also in C. KIND is " NEW_SCRIPT_KINDS},
	{"--force", NULL, NULL, "replace an existing file"},
	NEW_DATA_OPTIONS,
	{0},
};

enum { OPTION_LIKE, OPTION_KIND, OPTION_FORCE, OPTION_DATA };

struct draft {
	FILE *out;
	const char *path; /* of the new file */
	const char *like; /* the scenario to begin with; NULL: the template */
	double seconds;   /* for one of its replications; 0: unknown */
};

/* Prints the new file's name with another extension, as a word for the shell. */
static void print_name(const struct draft *draft, const char *ending)
{
	char *name;
	const char *dot = strrchr(draft->path, '.');
	if (asprintf(&name, "%.*s%s", (int)(dot - draft->path), draft->path, ending) >= 0) {
		text_print_shell(draft->out, name);
		free(name);
	}
}

/* Prints a command of the shipped scenario's comment for the new file's name. */
static void print_command(const struct draft *draft, const char *indent, const char *line, size_t n)
{
	fprintf(draft->out, "#     %s", indent);
	char *text = must(strndup(line, n)), *rest = text;
	for (char *word; (word = text_split(&rest, " ")) != NULL;) {
		if (has_ending(word, ".yaml") || has_ending(word, ".h5") || strcmp(word, "it.png") == 0) {
			print_name(draft, strrchr(word, '.'));
		} else if (strcmp(word, "it-figures") == 0) {
			print_name(draft, "-figures");
		} else {
			fputs(word, draft->out);
		}
		fputc(rest == NULL ? '\n' : ' ', draft->out);
	}
	free(text);
}

/* The text of a comment's line. */
static const char *comment_text(const char *line)
{
	return line + 1 + strspn(line + 1, " ");
}

/* Commands are indented, unlike sentences that begin with the program's name. */
static bool is_command(const char *line)
{
	return text_begins(line, "#  ") && text_begins(comment_text(line), "synod ");
}

static const char *next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line == '\n');
}

/* Prints the commands of the shipped scenario's comment for the new file. */
static void print_commands(const struct draft *draft, const char *text)
{
	bool drawn = false, continued = false;
	for (const char *line = text; line[0] == '#'; line = next_line(line)) {
		const char *command = comment_text(line);
		size_t n = strcspn(command, "\n");
		if (continued || (is_command(line) && !text_begins(command, "synod run "))) {
			print_command(draft, continued ? "    " : "", command, n);
			continued = command[n - 1] == '\\';
			drawn = drawn || text_begins(command, "synod plot ");
		}
	}
	if (!drawn) {
		print_command(draft, "", "synod plot it.h5", strlen("synod plot it.h5"));
	}
}

/* Prints the first paragraph of the shipped scenario's comment, or the others, without its commands. */
static void print_explanation(const struct draft *draft, const char *text, bool first)
{
	bool parted = false, continued = false, begun = first;
	for (const char *line = text; line[0] == '#'; line = next_line(line)) {
		const char *what = comment_text(line), *next = next_line(line);
		int n = (int)strcspn(line, "\n");
		if (continued || is_command(line)) {
			continued = line[n - 1] == '\\';
		} else if (*what == '\n') {
			if (first) {
				return;
			}
			parted = begun = true;
		} else if (begun) {
			next = text_begins(next, "#\n") ? next_line(next) : next;
			bool announces = line[n - 1] == ':' && is_command(next);
			fprintf(draft->out, "%s%.*s%s\n", parted ? "#\n" : "", n - announces, line, announces ? "." : "");
			parted = false;
		}
	}
}

/* Prints a line of the settings, with a smaller value where the shipped scenario takes too long. */
static void print_setting(const struct draft *draft, const char *line, size_t n)
{
	const char *marked = memmem(line, n, SMALLER, strlen(SMALLER)), *colon = memmem(line, n, ": ", 2);
	double fitting = fmax(1, floor(SECONDS_MAX / draft->seconds));
	bool fewer = text_begins(line, "replications: ") && strtod(colon + 2, NULL) > fitting;
	if (marked == NULL && !fewer) {
		fprintf(draft->out, "%.*s\n", (int)n, line);
		return;
	}
	size_t n_key = (size_t)(colon + 2 - line), n_value = (marked == NULL ? n : (size_t)(marked - line)) - n_key;
	while (line[n_key + n_value - 1] == ' ') {
		n_value--;
	}
	fprintf(draft->out, "%.*s", (int)n_key, line);
	if (fewer) {
		fprintf(draft->out, "%g", fitting);
	} else {
		fprintf(draft->out, "%.*s", (int)(line + n - marked - strlen(SMALLER)), marked + strlen(SMALLER));
	}
	fprintf(draft->out, "   # %.*s in %s\n", (int)n_value, line + n_key, draft->like);
}

static void print_scenario(const struct draft *draft, const char *text)
{
	static const char run[] = "synod run it.yaml -o it.h5", report[] = "synod report it.h5";
	print_explanation(draft, text, true);
	fputs(text[0] == '#' ? "\n" : "", draft->out);
	fputs("# `synod report` prints the question above and the title: change them with the scenario.\n#\n", draft->out);
	print_command(draft, "", run, strlen(run));
	print_commands(draft, text);
	print_command(draft, "", report, strlen(report));
	print_explanation(draft, text, false);
	const char *line = text;
	while (line[0] == '#') {
		line = next_line(line);
	}
	for (; *line != '\0'; line = next_line(line)) {
		print_setting(draft, line, strcspn(line, "\n"));
	}
}

static bool options_fit(const struct option_values *values)
{
	const char *like = option_last(&values[OPTION_LIKE]);
	const bool like_other = like != NULL && strcmp(like, "consensus") != 0 && strcmp(like, "consensus-demo") != 0;
	if (values[OPTION_DATA].n > 0 && (like_other || values[OPTION_KIND].n > 0)) {
		complain("--data writes a scenario of its own: leave out --like and --kind, or write --like consensus");
		return false;
	}
	if (like != NULL && values[OPTION_DATA + DATA_LABEL].n > 0) {
		complain("--label writes a training: leave out --like, or name the column to predict with --target");
		return false;
	}
	for (int i = OPTION_DATA; i < OPTION_DATA + DATA_OPTIONS; i++) {
		if (values[i].n > 0 && values[OPTION_DATA].n == 0) {
			complain("%s concerns a table: add --data FILE.csv", options[i].name);
			return false;
		}
	}
	return true;
}

/* Returns NULL if the text is no valid scenario for a file at `path`. */
static struct scenario_file *read_at(const char *text, const char *path)
{
	char *copy = memory_copy_text(path);
	struct diagnostics *ignored = diagnostics_create();
	struct scenario_file *file = scenario_parse(text, strlen(text), path, dirname(copy), NULL, 0, ignored);
	diagnostics_destroy(ignored);
	free(copy);
	return file;
}

/* A scenario finds scripts and data in its own folder, so a copy in another folder may not run. Explains this and returns false
 * in that case. */
static bool copy_finds_its_files(const char *text, const char *original, const char *path)
{
	struct scenario_file *file = read_at(text, path);
	if (file != NULL) {
		scenario_close(file);
		return true;
	}
	file = read_at(text, original);
	if (file == NULL) {
		return true; /* it has other problems, such as a module that is not loaded */
	}
	complain("%s would not find the files that %s reads. Copy these files next to it first:", path, original);
	size_t n;
	const char *const *paths = scenario_paths(file, &n);
	for (size_t i = 0; i < n; i++) {
		if (strcmp(paths[i], original) != 0) {
			fprintf(stderr, "  %s\n", paths[i]);
		}
	}
	scenario_close(file);
	return false;
}

static int write_plugin(const struct option_values *values, const char *name)
{
	const char *kind = option_last(&values[OPTION_KIND]), *like = option_last(&values[OPTION_LIKE]);
	const bool force = values[OPTION_FORCE].n > 0;
	return like == NULL ? new_script(kind, name, force) : new_copy(kind, like, name, force);
}

/* Explains that the scenario `like`, or the template if it is NULL, was not found. Returns the exit status. */
static int explain_missing(const char *like)
{
	if (like == NULL) {
		complain("the template is missing from the installation: install synod again");
		return EXIT_ENVIRONMENT;
	}
	if (new_copy_kind(like) != NULL) {
		complain("there is no scenario %s: add --kind %s for a copy of its source", like, new_copy_kind(like));
	} else {
		complain("there is no scenario %s, neither here nor among those that come with synod", like);
		suggest_scenario(like, false);
	}
	return EXIT_USAGE;
}

static int run(const struct option_values *values, const char *const *arguments, int n_arguments)
{
	if (!options_fit(values)) {
		return EXIT_USAGE;
	}
	if (values[OPTION_KIND].n > 0) {
		return write_plugin(values, n_arguments == 0 ? NULL : arguments[0]);
	}
	if (n_arguments > 0 && has_ending(arguments[0], ".lua .c")) {
		complain(has_ending(arguments[0], ".c") ? "%s is the name of a module: add --kind attack"
												: "%s is the name of a script: add --kind with " NEW_SCRIPT_KINDS,
			arguments[0]);
		return EXIT_USAGE;
	}
	const char *name = n_arguments == 0 ? NEW_SCENARIO : arguments[0], *like = option_last(&values[OPTION_LIKE]);
	char *own = like == NULL ? NULL : own_text(like), *path;
	char *text = own != NULL ? own : shipped_text(like == NULL ? "new/scenario" : like);
	if (text == NULL) {
		return explain_missing(like);
	}
	const char *slash = strrchr(name, '/'), *file = slash == NULL ? name : slash + 1;
	if (asprintf(&path, "%s%s", name, *file == '\0' ? NEW_SCENARIO : strchr(file, '.') == NULL ? ".yaml" : "") < 0) {
		path = memory_copy_text(name);
	}
	char *account = NULL;
	if (values[OPTION_DATA].n > 0) {
		free(text);
		text = new_data_scenario(values + OPTION_DATA, like != NULL, path, &account);
		if (text == NULL) {
			free(path);
			return EXIT_USAGE;
		}
	} else if (like != NULL) {
		char *original = own != NULL ? memory_copy_text(like) : shipped_path(like);
		const bool would_run = copy_finds_its_files(text, original, path);
		free(original);
		if (!would_run) {
			free(path);
			free(text);
			return EXIT_USAGE;
		}
	}
	struct output_kind kind = {
		.endings = "yaml yml", .begins = "# ", .force = values[OPTION_FORCE].n > 0, .always_new = true};
	struct output output;
	struct results_error error;
	int status = EXIT_DONE;
	if (output_open(&output, path, &kind, &error)) {
		const bool is_shipped = like != NULL && own == NULL && values[OPTION_DATA].n == 0;
		struct draft draft = {output.file, path, like, is_shipped ? shipped_seconds(like) : 0};
		const bool is_file = output.partial != NULL;
		print_scenario(&draft, text);
		fputs(is_file && strstr(text, SCHEMA_COMMENT) == NULL ? SCHEMA_COMMENT : "", output.file);
		if (output_close(&output, true, &error) && is_file) {
			schema_write_beside(path);
		}
	}
	if (error.text[0] != '\0') {
		status = output_failed(&error);
	} else if (account != NULL && is_for_python()) { /* `synod.study` runs the scenario itself */
		fputs(account, stdout);
	} else {
		printf("%s%s: edit this scenario, and run it with `synod run ", account == NULL ? "" : account, path);
		text_print_shell(stdout, path);
		printf("`\n");
		free(text);
		text = like == NULL ? shipped_text(name) : NULL;
		if (text != NULL) {
			fprintf(stderr, "%sit is not a copy of the shipped scenario %s, which `--like %s` makes\n",
				NOTICE_LABEL("note: ", NOTICE_NOTE, NULL), name, name);
		}
	}
	free(account);
	free(path);
	free(text);
	return status;
}

const struct command command_new = {
	COMMAND("new", 0, 1),
	.summary = "create a commented scenario file for you to edit",
	.usage = "[NAME] [--like SCENARIO | --kind KIND [--like PLUGIN]] [--data FILE.csv [OPTION]...] [--force]",
	.example = "  synod new study\n"
			   "      write study.yaml, which compares three protocols\n"
			   "  synod new liars --like questions/04-liars\n"
			   "      start from one of the scenarios in `synod list scenarios`\n"
			   "  synod new study --data sensors.csv --truth reference\n"
			   "      compare aggregators under attack on your own table\n"
			   "  synod new faults --data sensors.csv --fault-labels is_faulty\n"
			   "      compare scorers on the faults that your table labels\n"
			   "  synod new mine --like consensus --data sensors.csv --truth reference\n"
			   "      compare runs with and without consensus on your table, with a figure and claims\n"
			   "  synod new training --data patients.csv --label diagnosis\n"
			   "      compare aggregators in decentralized training\n"
			   "  synod new mine.lua --kind protocol\n"
			   "      write a protocol in Lua\n"
			   "  synod new mine.c --kind attack\n"
			   "      write an attack in C\n"
			   "  synod new my-pbft --kind protocol --like pbft\n"
			   "      copy PBFT, to compare your variant with the original\n",
	.rare = "--truth-file|--faulty-sources|--time-format|--missing|--unit|--columns|--form",
};
