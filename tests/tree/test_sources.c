/* Rules about the sources that docs/extending/architecture.md gives: which folder may include which, the length of
 * files, the ABI's number. The form of the code is clang-format's, the length of functions clang-tidy's. */
#include "sources.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FILE_LINES_MAX 800
#define LOOSE_FILES_MAX 45
#define LAB_LINES_MAX 180
#define LAB_MEMBERS_MAX 25

/* Whose public headers each folder may include beside its own; the node API and the engine are two. */
static const struct {
	const char *folder, *may;
} layers[] = {
	{"base", ""},
	{"tables", "base"},
	{"sim", "base tables"},
	{"protocols", "base tables sim plain"},
	{"workloads", "base tables sim plain"},
	{"attacks", "base sim workloads"},
	{"scenarios", "base tables sim engine protocols workloads attacks plain"},
	{"results/archive", "base sim scenarios results plain"},
	{"results", "base"},
	{"examples", "protocols"},
	{"lab", "base tables sim engine protocols workloads attacks scenarios results plain"},
	{"studies", "base tables sim engine protocols workloads attacks scenarios lab results plain"},
	{"analysis/summary", "base sim engine protocols workloads attacks scenarios lab results plain analysis advice"},
	{"analysis/advice", "base sim engine protocols workloads attacks scenarios lab results plain analysis summary"},
	{"analysis/effects", "base sim engine protocols workloads attacks scenarios lab results plain analysis"},
	{"analysis/rankings", "base sim engine protocols workloads attacks scenarios lab studies results plain analysis"},
	{"analysis/traces", "base sim engine protocols workloads attacks scenarios lab results plain analysis"},
	{"analysis", "base tables results plain"},
	{"cli",
		"base tables sim engine protocols workloads attacks scenarios lab studies results plain archive analysis summary advice experiments"},
};

/* Where public headers lie. */
static const struct {
	const char *folder, *part;
} publics[] = {
	{"base/include", "base"},
	{"tables/include", "tables"},
	{"sim/include", "sim"},
	{"sim/engine/include", "engine"},
	{"protocols/include", "protocols"},
	{"workloads/include", "workloads"},
	{"attacks/include", "attacks"},
	{"scenarios/reader/include", "scenarios"},
	{"lab/include", "lab"},
	{"studies/include", "studies"},
	{"results/archive/include", "archive"},
	{"results/include", "results"},
	{"results/plain", "plain"},
	{"analysis/include", "analysis"},
	{"analysis/summary/include", "summary"},
	{"analysis/advice/include", "advice"},
	{"analysis/effects", "experiments"},
	{"analysis/rankings", "experiments"},
	{"analysis/traces", "experiments"},
};

/* Exceptions, each with its reason. */
static struct {
	const char *rule, *where, *reason;
	bool needed;
} known[] = {
	{"layer", "protocols/include/synod/protocol.h", "includes synod/module.h only in a module"},
	{"layer", "workloads/include/synod/workload.h", "includes synod/module.h only in a module"},
	{"layer", "workloads/include/synod/aggregator.h", "includes synod/module.h only in a module"},
	{"layer", "workloads/include/synod/membership.h", "includes synod/module.h only in a module"},
	{"layer", "attacks/include/synod/attack.h", "includes synod/module.h only in a module"},
	{"layer", "studies/explore/attempt.c", "the search reads the inner state of a run"},
	{"guard", "base/row_products_path.h", "is included once for each path of the kernel"},
	{"raw runs", "analysis/summary/summary_cells.c", "reads the verdicts of stored runs, before its pivot exists"},
	{"raw runs", "analysis/figures/figure_job.c", "reads the values that the pivots of a figure then measure"},
	{"raw runs", "analysis/figures/kinds/latency_cdf.c",
		"has no mean of runs, and cuts each item at its own run's warm-up and end"},
	{"raw runs", "analysis/figures/kinds/survival_curve.c", "has no mean of runs, and censors each run at its own end"},
	{.rule = NULL},
};

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static struct sources tree;
static size_t n_complaints;

static void complain(const char *rule, const char *where, const char *what)
{
	for (size_t i = 0; known[i].rule != NULL; i++) {
		if (strcmp(known[i].rule, rule) == 0 && strcmp(known[i].where, where) == 0) {
			known[i].needed = true;
			return;
		}
	}
	fprintf(stderr, "%s: %s; or add to `known`: {\"%s\", \"%s\", \"REASON\"}\n", where, what, rule, where);
	n_complaints++;
}

static void expect_none(void)
{
	size_t n = n_complaints;
	n_complaints = 0;
	assert_int_equal(n, 0);
}

static bool is_header(const char *path)
{
	return path[strlen(path) - 1] == 'h';
}

static bool has_word(const char *words, const char *word)
{
	size_t n = strlen(word);
	for (const char *at = words; (at = strstr(at, word)) != NULL; at++) {
		if ((at == words || at[-1] == ' ') && (at[n] == ' ' || at[n] == '\0')) {
			return true;
		}
	}
	return false;
}

/* The public part that the path belongs to, or NULL. */
static const char *part_of(const char *path)
{
	for (size_t i = 0; i < COUNT(publics); i++) {
		if (source_in(path, publics[i].folder)) {
			return publics[i].part;
		}
	}
	return NULL;
}

static void check_include(const char *path, const char *folder, const char *may, const char *name)
{
	char what[600];
	bool own = false, allowed = false;
	const char *found = NULL;
	for (size_t i = 0; i < tree.n; i++) {
		const char *other = tree.all[i].path;
		size_t n = strlen(other), m = strlen(name);
		if (source_in(other, "tests") || n <= m || other[n - m - 1] != '/' || strcmp(other + n - m, name) != 0) {
			continue;
		}
		const char *part = part_of(other);
		own = own || source_in(other, folder);
		allowed = allowed || (part != NULL && has_word(may, part));
		found = other;
	}
	if (found != NULL && !own && !allowed) {
		snprintf(what, sizeof(what), "may not include %s (%s)", name, found);
		complain("layer", path, what);
	}
}

TEST(includes_go_the_right_way)
{
	for (size_t i = 0; i < tree.n; i++) {
		const struct source *source = &tree.all[i];
		for (const char *at = source->text; (at = strstr(at, "#include \"")) != NULL;) {
			char name[200];
			at += strlen("#include \"");
			snprintf(name, sizeof(name), "%.*s", (int)strcspn(at, "\"\n"), at);
			if (strstr(name, "..") != NULL) {
				complain("relative", source->path, name);
			}
			for (size_t k = 0; k < COUNT(layers); k++) {
				if (source_in(source->path, layers[k].folder)) {
					check_include(source->path, layers[k].folder, layers[k].may, name);
					break; /* a folder stands before the one that contains it */
				}
			}
		}
	}
	expect_none();
}

/* Every folder with sources has its line above. */
TEST(every_folder_has_a_layer)
{
	for (size_t i = 0; i < tree.n; i++) {
		bool has = source_in(tree.all[i].path, "tests");
		for (size_t k = 0; k < COUNT(layers); k++) {
			has = has || source_in(tree.all[i].path, layers[k].folder);
		}
		if (!has) {
			complain("layer", tree.all[i].path, "its folder has no line in `layers`");
		}
	}
	expect_none();
}

/* The function's name: what stands before the first parenthesis of the lines above its brace. */
static void name_function(const char *code, const char *brace, char name[100])
{
	const char *start = brace;
	while (start > code && !(start[-1] == '\n' && start < brace && (isalpha((unsigned char)*start) != 0))) {
		start--;
	}
	const char *end = start + strcspn(start, "(\n");
	const char *begin = end;
	while (begin > start && (isalnum((unsigned char)begin[-1]) != 0 || begin[-1] == '_')) {
		begin--;
	}
	snprintf(name, 100, "%.*s", (int)(end - begin), begin);
}

static unsigned count_lines(const char *text)
{
	unsigned n = 0;
	for (; *text != '\0'; text++) {
		n += *text == '\n';
	}
	return n;
}

TEST(files_are_short)
{
	for (size_t i = 0; i < tree.n; i++) {
		const char *path = tree.all[i].path;
		unsigned n = count_lines(tree.all[i].text),
				 most = strcmp(path, "lab/lab.h") == 0 ? LAB_LINES_MAX : FILE_LINES_MAX;
		char what[100];
		snprintf(what, sizeof(what), "%u lines, at most %u", n, most);
		if (n > most) {
			complain("file", path, what);
		}
	}
	expect_none();
}

/* Newcomers open these folders first, so most of their files belong in subfolders. */
TEST(folders_are_not_crowded)
{
	static const char *const folders[] = {"cli", "lab", "scenarios/reader", "analysis/figures", "base"};
	for (size_t k = 0; k < COUNT(folders); k++) {
		unsigned n = 0;
		for (size_t i = 0; i < tree.n; i++) {
			const char *path = tree.all[i].path;
			n += source_in(path, folders[k]) && source_name(path) == path + strlen(folders[k]) + 1;
		}
		assert_true(n > 0);
		if (n > LOOSE_FILES_MAX) {
			char what[100];
			snprintf(what, sizeof(what), "%u loose C files and headers, at most %d", n, LOOSE_FILES_MAX);
			complain("folder", folders[k], what);
		}
	}
	expect_none();
}

/* Members of the struct whose brace is at `at`; those of a struct within it are its own. */
static unsigned count_members(const char *at)
{
	unsigned n = 0, braces = 0, others = 0;
	bool any = false;
	for (; *at != '\0'; at++) {
		braces += *at == '{';
		braces -= *at == '}';
		others += *at == '(' || *at == '[';
		others -= *at == ')' || *at == ']';
		if (braces == 0) {
			break;
		}
		if (braces == 1 && others == 0) {
			any = any || isalpha((unsigned char)*at) != 0;
			n += (*at == ',' || *at == ';') && any;
			any = any && *at != ';';
		}
	}
	return n;
}

TEST(structs_of_the_lab_are_small)
{
	for (size_t i = 0; i < tree.n; i++) {
		const struct source *source = &tree.all[i];
		if (!source_in(source->path, "lab") && !source_in(source->path, "studies")) {
			continue;
		}
		for (const char *at = source->code; (at = strstr(at, "struct ")) != NULL;) {
			at += strlen("struct ");
			size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz0123456789_");
			const char *brace = at + n + (n > 0 && at[n] == ' ');
			if (*brace == '{' && count_members(brace) > LAB_MEMBERS_MAX) {
				char where[1200], what[100];
				snprintf(where, sizeof(where), "%s:%.*s", source->path, (int)n, at);
				snprintf(what, sizeof(what), "%u members, at most %d", count_members(brace), LAB_MEMBERS_MAX);
				complain("struct", where, what);
			}
		}
	}
	expect_none();
}

/* The folders of the laboratory, from the lowest up: a folder calls itself and those before it. Folders in one string may
 * call each other, and each stands for the files that lie directly in it. */
static const char *const lab_folders[] = {"lab/theory", "lab/measure", "lab/watch", "lab/trace",
	"lab lab/clients lab/replicas lab/attackers", "studies/sweep", "studies/explore"};

/* The place of a file's folder in lab_folders; their number for all other files. */
static size_t lab_rank(const char *path)
{
	char folder[200];
	snprintf(folder, sizeof(folder), "%.*s", (int)(source_name(path) - 1 - path), path);
	size_t rank = 0;
	while (rank < COUNT(lab_folders) && !has_word(lab_folders[rank], folder)) {
		rank++;
	}
	return rank;
}

/* Does the function whose brace this is begin with `static`? */
static bool is_static(const char *code, const char *brace)
{
	while (brace > code && !(brace[-1] == '\n' && isalpha((unsigned char)*brace) != 0)) {
		brace--;
	}
	return strncmp(brace, "static ", 7) == 0;
}

/* Nothing in a folder below `rank` calls the function. */
static void check_calls(const char *function, size_t rank)
{
	for (size_t i = 0; i < tree.n; i++) {
		size_t n = strlen(function);
		const char *code = lab_rank(tree.all[i].path) < rank ? tree.all[i].code : "";
		for (const char *at = code; (at = strstr(at, function)) != NULL; at += n) {
			if (at > code && !isalnum((unsigned char)at[-1]) && strchr("_.>", at[-1]) == NULL && at[n] == '(') {
				complain("circle", tree.all[i].path, function);
			}
		}
	}
}

TEST(the_lab_calls_one_way)
{
	size_t n = 0;
	for (size_t i = 0; i < tree.n; i++) {
		const char *code = tree.all[i].code;
		size_t rank = lab_rank(tree.all[i].path);
		for (const char *at = code; rank < COUNT(lab_folders) && (at = strstr(at, "\n{\n")) != NULL; at++) {
			char name[100];
			name_function(code, at + 1, name);
			if (!is_static(code, at) && name[0] != '\0') {
				check_calls(name, rank);
				n++;
			}
		}
	}
	assert_true(n > 50); /* else they were not found */
	expect_none();
}

/* The engine returns sentences to its callers, and leaves the places of cells to tables/. */
TEST(the_engine_does_not_print)
{
	static const char *const forbidden[] = {"stderr", "stdout", "row_place("};
	for (size_t i = 0; i < tree.n; i++) {
		for (size_t k = 0; k < COUNT(forbidden); k++) {
			if (source_in(tree.all[i].path, "sim") && strstr(tree.all[i].code, forbidden[k]) != NULL) {
				complain("print", tree.all[i].path, forbidden[k]);
			}
		}
	}
	expect_none();
}

/* `synod run` simulates only what the user has asked for. The layers keep these folders from the sweeps of studies/. */
TEST(the_summary_and_the_advice_start_no_run)
{
	static const char *const forbidden[] = {"run_one", "world_", "scenario_variant", "scenario_off_default"};
	for (size_t i = 0; i < tree.n; i++) {
		const char *path = tree.all[i].path;
		const bool only_reads = source_in(path, "analysis/advice") || source_in(path, "analysis/summary");
		for (size_t k = 0; k < COUNT(forbidden) && only_reads; k++) {
			if (strstr(tree.all[i].code, forbidden[k]) != NULL) {
				complain("run", path, forbidden[k]);
			}
		}
	}
	expect_none();
}

/* Tables, figures and sentences take their runs, means and intervals from a pivot (analysis/pivot.h). */
static const struct {
	const char *rule, *names[12];
	const char *owners; /* the folders and files of analysis/ that may use the names */
} guarded[] = {
	{"raw runs",
		{"frame_values(", "frame_watched(", "frame->runs", "frame.runs", "frame->outcomes", "frame.outcomes",
			"repeated[", "row_at[", "verdict_of_row("},
		"runs pivot compare.c influence.c limit_frame.c search_limits.c"},
	{"intervals",
		{"stats_t_", "stats_share_", "stats_bca(", "stats_quantile_interval(", "share_wilson(",
			"share_clopper_pearson(", "gsl_stats_mean(", "gsl_cdf_tdist_Pinv("},
		"pivot calibrate bootstrap.c claim_test.c comparisons.c estimates.h independent.c intervals.c kpi_interval.c line_fit.c paired.c "
		"repeated_measures.c shares.c tukey.c"},
};

TEST(printers_read_only_cells)
{
	for (size_t i = 0; i < tree.n; i++) {
		const struct source *source = &tree.all[i];
		char folder[100];
		if (sscanf(source->path, "analysis/%99[^/]", folder) != 1) {
			continue;
		}
		for (size_t k = 0; k < COUNT(guarded); k++) {
			const bool owns = has_word(guarded[k].owners, folder) ||
				has_word(guarded[k].owners, strrchr(source->path, '/') + 1);
			for (const char *const *name = guarded[k].names; *name != NULL && !owns; name++) {
				if (strstr(source->code, *name) != NULL) {
					complain(guarded[k].rule, source->path, *name);
				}
			}
		}
	}
	expect_none();
}

TEST(headers_have_guards)
{
	for (size_t i = 0; i < tree.n; i++) {
		if (is_header(tree.all[i].path) && strstr(tree.all[i].code, "#ifndef") == NULL) {
			complain("guard", tree.all[i].path, "has no #ifndef");
		}
	}
	expect_none();
}

/* FNV-1a of what is no blank; of the line that begins with `but`, nothing. */
static uint64_t digest(uint64_t hash, const char *code, const char *but)
{
	const char *left_out = strstr(code, but);
	for (const char *at = code; *at != '\0'; at++) {
		if (at == left_out) {
			at = strchr(at, '\n');
		} else if (!isspace((unsigned char)*at)) {
			hash = (hash ^ (unsigned char)*at) * UINT64_C(0x100000001b3);
		}
	}
	return hash;
}

/* What modules are built against, as the build's public_headers has it, by its code alone, and the ABI's number. */
static uint64_t digest_of_headers(const char *build, unsigned abi)
{
	char path[200], number[20];
	const char *at = strstr(build, "\npublic_headers = {"), *end = at == NULL ? NULL : strstr(at, "\n}");
	uint64_t hash = UINT64_C(0xcbf29ce484222325);
	size_t n = 0;
	assert_non_null(end);
	for (; (at = strchr(at, '\'')) != NULL && at < end; at = strchr(at + 1, '\'') + 1) {
		snprintf(path, sizeof(path), "%.*s", (int)strcspn(at + 1, "'"), at + 1);
		for (size_t i = 0; i < tree.n; i++) {
			if (strcmp(tree.all[i].path, path) == 0) {
				/* A new planted bug must not refuse all modules. */
				assert_null(strstr(tree.all[i].code, "PLANTED"));
				assert_null(strstr(tree.all[i].text, "planted.h\""));
				hash = digest(hash, tree.all[i].code, "#define SYNOD_ABI ");
				n++;
			}
		}
	}
	assert_true(n > 30);
	snprintf(number, sizeof(number), "%u", abi);
	return digest(hash, number, "#");
}

/* So that nobody forgets to raise it: the number is in the digest beside it. */
TEST(the_abi_has_a_number)
{
	char path[4096];
	snprintf(path, sizeof(path), "%s/meson.build", getenv("SOURCE"));
	char *build = text_read(path);
	unsigned abi = 0;
	uint64_t said = 0;
	for (size_t i = 0; i < tree.n; i++) {
		if (strcmp(tree.all[i].path, "cli/synod/module.h") == 0) {
			const char *line = strstr(tree.all[i].text, "#define SYNOD_ABI ");
			assert_non_null(line);
			sscanf(line, "#define SYNOD_ABI %u /* headers %" SCNx64, &abi, &said);
		}
	}
	if (digest_of_headers(build, abi) != said) {
		fprintf(stderr,
			"{\"abi\"}: what modules are built against has changed; write in cli/synod/module.h: "
			"#define SYNOD_ABI %u /* headers %016" PRIx64 " */\n",
			abi + 1, digest_of_headers(build, abi + 1));
		n_complaints++;
	}
	free(build);
	expect_none();
}

TEST(known_exceptions_are_needed)
{
	size_t n_stale = 0;
	for (size_t i = 0; known[i].rule != NULL; i++) {
		if (!known[i].needed || known[i].reason == NULL) {
			fprintf(stderr, "{\"%s\", \"%s\"} is no exception or lacks its reason\n", known[i].rule, known[i].where);
			n_stale++;
		}
	}
	assert_int_equal(n_stale, 0);
}

TESTS_MAIN(argc, argv)
{
	tree = sources_read(getenv("SOURCE"));
	int n_failed = tests_run();
	sources_free(&tree);
	return n_failed;
}
