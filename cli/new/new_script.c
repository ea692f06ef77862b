/* `synod new --kind`: writes a script in Lua, a module in C or a program in Python, with comments, from scenarios/new/. */
#include "new_script.h"

#include "argument_errors.h"
#include "base/memory.h"
#include "base/system.h"
#include "base/text.h"
#include "command.h"
#include "results/output.h"
#include "shipped_scenarios.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STEM "mine." /* how the files in scenarios/new/ call themselves, before the ending */

/* Prints n bytes of a template, with the new file's name in place of the template's. */
static void print_renamed(const char *text, size_t n, const char *path, FILE *out)
{
	const int n_stem = (int)(strrchr(path, '.') + 1 - path);
	for (const char *next; (next = memmem(text, n, STEM, strlen(STEM))) != NULL;) {
		fprintf(out, "%.*s%.*s", (int)(next - text), text, n_stem, path);
		n -= (size_t)(next - text) + strlen(STEM);
		text = next + strlen(STEM);
	}
	fprintf(out, "%.*s", (int)n, text);
}

static void print_command(const char *text, const char *begin, const char *path)
{
	const char *command = text == NULL ? NULL : strstr(text, begin);
	if (command != NULL) {
		print_renamed(command, strcspn(command, "\n"), path, stdout);
	}
}

/* Finds the folder with this program's synod.pc, in an installation or in a build folder. False: there is none. */
static bool find_package(char folder[PATH_MAX])
{
	static const char *const places[] = {"../share/pkgconfig/synod.pc", "meson-uninstalled/synod-uninstalled.pc"};
	char program[PATH_MAX], path[PATH_MAX + 100];
	system_program_folder(program);
	for (size_t i = 0; i < sizeof(places) / sizeof(*places); i++) {
		snprintf(path, sizeof(path), "%s/%s", program, places[i]);
		if (realpath(path, folder) != NULL) {
			*strrchr(folder, '/') = '\0';
			return true;
		}
	}
	folder[0] = '\0';
	return false;
}

void new_print_compiler(void)
{
	char folder[PATH_MAX];
	const char *chosen = getenv("PKG_CONFIG_PATH");
	const bool names_folder = find_package(folder) &&
		strcmp(folder, chosen == NULL ? "/usr/share/pkgconfig" : chosen) != 0;
	/* pkg-config puts backslashes before the spaces of a path, and only `eval` understands them. */
	printf("%scc -O2 -shared -fPIC $(", strchr(folder, ' ') != NULL ? "eval " : "");
	if (names_folder) {
		fputs("PKG_CONFIG_PATH=", stdout);
		text_print_shell(stdout, folder);
		putchar(' ');
	}
	fputs("pkg-config --cflags synod)", stdout);
}

struct language {
	const char *ending, *template_ending, *comment, *noun;
};

static const struct language in_lua = {".lua", ".lua", "--", "script"}, in_c = {".c", ".c.in", "//", "module"},
							 in_python = {".py", ".py.in", "#", "program"};

static const struct language *language_of(const char *kind, const char *name)
{
	if (has_ending(name, in_python.ending)) {
		return &in_python;
	}
	const bool is_c = has_ending(name, in_c.ending) ||
		(strcmp(kind, "attack") == 0 && !has_ending(name, in_lua.ending));
	return is_c ? &in_c : &in_lua;
}

/* NULL, with a message: there is no such template. The caller frees the text. */
static char *read_template(const char *kind, const struct language *language)
{
	char template[80];
	const bool is_lie = strcmp(kind, "attack") == 0 && language == &in_lua;
	snprintf(template, sizeof(template), "new/%.40s%s", is_lie ? "lie" : kind, language->template_ending);
	char *text = strchr(kind, '/') == NULL ? shipped_text(template) : NULL;
	if (text == NULL && language == &in_c) {
		complain(
			"only --kind attack and membership have templates in C: --like copies pbft or raft, the manual's folder "
			"docs/extending has a complete protocol, workload and aggregator, and a name such as mine.lua gives a script");
	} else if (text == NULL && language == &in_python) {
		complain("only --kind membership has a template in Python: the manual's page docs/topics/python-rules.md has "
				 "examples of other rules, and a name such as mine.lua gives a script");
	} else if (text == NULL) {
		complain("--kind must be " NEW_SCRIPT_KINDS ", got %s", kind);
	}
	return text;
}

/* `require` looks beside the script first, so a script with the name of its library would load itself. */
static bool hides_its_library(const char *text, const char *path)
{
	const char *slash = strrchr(path, '/'), *file = slash == NULL ? path : slash + 1;
	char call[100];
	snprintf(call, sizeof(call), "require \"%.*s\"", (int)(strrchr(file, '.') - file), file);
	return strstr(text, call) != NULL;
}

int new_script(const char *kind, const char *name, bool force)
{
	name = name == NULL ? "mine" : name;
	const struct language *language = language_of(kind, name);
	const char *ending = language->ending;
	char *text = read_template(kind, language);
	if (text == NULL) {
		return EXIT_USAGE;
	}
	const size_t size = strlen(name) + strlen(ending) + 1;
	char *path = memory_zeroed(size, 1);
	snprintf(path, size, "%s%s", name, has_ending(name, ending) ? "" : ending);
	if (hides_its_library(text, path)) {
		complain("%s would hide the library with this name, which it needs: choose another name", path);
		free(path);
		free(text);
		return EXIT_USAGE;
	}
	struct output_kind output_kind = {
		.endings = ending + 1, .begins = language->comment, .force = force, .always_new = true};
	struct output output;
	struct results_error error;
	if (output_open(&output, path, &output_kind, &error)) {
		print_renamed(text, strlen(text), path, output.file);
		output_close(&output, true, &error);
	}
	int status = error.text[0] == '\0' ? EXIT_DONE : output_failed(&error);
	if (status == EXIT_DONE) {
		printf("%s: edit this %s, and run it with `", path, language->noun);
		if (language == &in_c) {
			new_print_compiler();
			print_command(text, " " STEM "c -o ", path);
			fputs(" && ", stdout);
		}
		if (language == &in_python) {
			print_command(text, "python3 ", path);
		} else {
			print_command(strstr(text, "     synod "), "synod ", path);
		}
		fputs("`\n", stdout);
	}
	free(path);
	free(text);
	return status;
}
