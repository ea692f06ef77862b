#include "input_digests.h"

#include "base/file_digest.h"
#include "base/memory.h"
#include "base/process.h"
#include "base/text.h"
#include "base/text_ends.h"
#include "scenarios/scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct input *inputs_add(struct inputs *inputs, const char *path, const char *name)
{
	size_t i = 0;
	while (i < inputs->n && strcmp(inputs->all[i].name, name) != 0) {
		i++;
	}
	if (i == inputs->n) {
		inputs->all = arena_grow(inputs->arena, inputs->all, sizeof(*inputs->all), i, i + 1, &inputs->capacity);
		inputs->all[inputs->n++] = (struct input){arena_strdup(inputs->arena, path), arena_strdup(inputs->arena, name)};
	}
	if (inputs->point > inputs->all[i].last_point) {
		inputs->all[i].last_point = inputs->point;
		inputs->uses = arena_grow(inputs->arena, inputs->uses, sizeof(*inputs->uses), inputs->n_uses,
			inputs->n_uses + 1, &inputs->uses_capacity);
		inputs->uses[inputs->n_uses++] = i;
	}
	return &inputs->all[i];
}

const char *input_digest(struct input *input)
{
	if (input->digest[0] == '\0' && !file_digest(input->path, input->digest)) {
		snprintf(input->digest, sizeof(input->digest), DIGEST_OF_PIPE); /* a pipe can be read only once */
	}
	return input->digest;
}

void inputs_add_account(struct inputs *inputs, const char *key, const char *name, const char *account)
{
	bool known = inputs->n_accounts > ACCOUNTS_MAX;
	for (size_t i = 0; i < inputs->n_accounts; i++) {
		known = known || inputs->accounts[i] == account;
	}
	if (known) {
		return;
	}
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	fputs(inputs->accounts_text ? inputs->accounts_text : "", out);
	if (inputs->n_accounts < ACCOUNTS_MAX) {
		fprintf(out, "%s: %s has %s", key, excerpt(name).text, account);
	} else {
		fputs("Further points read other tables: `synod check` with their settings shows them.\n", out);
	}
	fclose(out);
	inputs->accounts[inputs->n_accounts++] = account;
	inputs->accounts_text = arena_strdup(inputs->arena, text);
	free(text);
}

static bool is_file(const char *path)
{
	struct stat status;
	return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

/* False: the word of a command names no file. */
static bool add_word(struct inputs *inputs, const char *word)
{
	const char *path = is_file(word) ? word : scenario_kept_input(word, inputs->arena);
	if (path) {
		inputs_add(inputs, path, word)->is_of_program = true;
	}
	return path != NULL;
}

static void add_from_path(struct inputs *inputs, const char *program)
{
	const char *folders = getenv("PATH");
	for (size_t n; folders && *folders; folders += n + (folders[n] == ':')) {
		char path[4096];
		n = strcspn(folders, ":");
		snprintf(path, sizeof(path), "%.*s/%s", (int)n, folders, program);
		if (is_file(path) && access(path, X_OK) == 0) {
			if (strncmp(path, "/usr/bin/", 9) != 0 && strncmp(path, "/bin/", 5) != 0) {
				inputs_add(inputs, path, path)->is_of_program = true;
			}
			return;
		}
	}
}

/* Does the program write this file, the word at `at` in the command? */
static bool is_log(const char *command, const char *at, const char *word)
{
	while (at > command && at[-1] == ' ') {
		at--;
	}
	return (at > command && at[-1] == '>') || text_ends(word, ".log");
}

static bool is_outside(const char *word)
{
	return *word == '/' || strstr(word, "../") != NULL;
}

/* Adds the files whose names stand in quotes, since they contain signs that end a word. */
static void add_quoted(struct inputs *inputs, const char *command, const char *between, bool confined)
{
	char *words = memory_copy_text(command);
	for (char *open = strpbrk(words, "'\""), *close; open && (close = strchr(open + 1, *open));
		 open = strpbrk(close + 1, "'\"")) {
		const char *word = open + 1;
		*close = '\0';
		if (strpbrk(word, between) && !is_log(command, command + (open - words), word) &&
			!(confined && is_outside(word))) {
			add_word(inputs, word);
		}
	}
	free(words);
}

void inputs_add_command(struct inputs *inputs, const char *command)
{
	static const char between[] = " \t\n'\"`;|&<>()=";
	bool confined = reads_archive_alone() && !programs_allowed();
	char *words = memory_copy_text(command), *rest = NULL;
	for (char *word = strtok_r(words, between, &rest); word; word = strtok_r(NULL, between, &rest)) {
		if (is_log(command, command + (word - words), word) || (confined && is_outside(word))) {
			continue;
		}
		if (!add_word(inputs, word) && !confined && !strchr(word, '/')) {
			add_from_path(inputs, word);
		}
	}
	free(words);
	add_quoted(inputs, command, between, confined);
}

const char *inputs_text(const struct inputs *inputs)
{
	char *text = NULL;
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	for (size_t i = 0; i < inputs->n; i++) {
		fprintf(out, "%s  ", input_digest(&inputs->all[i]));
		for (const char *c = inputs->all[i].name; *c != '\0'; c++) {
			fputs(*c == '\n' ? "\\n" : (char[]){*c, '\0'}, out); /* a line for each file */
		}
		fputc('\n', out);
	}
	fclose(out);
	const char *kept = inputs->n > 0 ? arena_strdup(inputs->arena, text) : NULL;
	free(text);
	return kept;
}

const char *inputs_changed_program(const struct inputs *inputs)
{
	for (size_t i = 0; i < inputs->n; i++) {
		struct input *then = &inputs->all[i], now = {.path = then->path};
		if (then->is_of_program && strcmp(input_digest(then), input_digest(&now)) != 0) {
			return then->name;
		}
	}
	return NULL;
}
