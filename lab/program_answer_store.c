#include "program_answer_store.h"

#include "attacks/attack.h"
#include "base/memory.h"
#include "environment.h"
#include "lab/kept_answers.h"
#include "measure/measure.h"
#include "workloads/rule_program.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* The text of an answer is its line and, after a newline, its numbers in hexadecimal. It is stored in parts, since all texts of a column take as much room as the longest. */
#define PART_BYTES 200

#define DIGEST_BYTES 17

struct kept_answer {
	uint64_t run;
	int64_t question;
	uint64_t asked;
	size_t line, numbers, n_numbers; /* places in kept.text */
};

/* All answers of a file, in order of runs and questions. */
static struct {
	struct kept_answer *answers;
	size_t n, capacity;
	char *text;
	size_t n_text, text_capacity;
	bool used;
} kept;

static void failed(void *context, const char *why)
{
	const struct lab *lab = context;
	if (lab->environment != NULL) { /* else environment_open reports it */
		outside_fail(lab->environment, "a program has failed", why);
	}
}

static void remark(void *context, const char *text)
{
	const struct lab *lab = context;
	if (lab->environment != NULL) {
		outside_remark(lab->environment, text);
	}
}

/* --- Writing --- */

/* The length of the next part, which ends between two characters. */
static size_t part_length(const char *text)
{
	size_t n = strnlen(text, PART_BYTES);
	while (n == PART_BYTES && n > PART_BYTES - 4 && ((unsigned char)text[n] & 0xc0) == 0x80) {
		n--;
	}
	return n;
}

static char *text_of(const struct process_message *answer)
{
	static const char digits[] = "0123456789abcdef";
	size_t n_line = strlen(answer->line), n_bytes = answer->n_numbers * sizeof(double);
	char *text = memory_resize(NULL, n_line + 2 * n_bytes + 2), *to = text + n_line;
	const unsigned char *bytes = answer->numbers;
	memcpy(text, answer->line, n_line);
	if (n_bytes > 0) {
		*to++ = '\n';
	}
	for (size_t i = 0; i < n_bytes; i++) {
		*to++ = digits[bytes[i] >> 4];
		*to++ = digits[bytes[i] & 15];
	}
	*to = '\0';
	return text;
}

static void answered(void *context, int64_t number, uint64_t asked, uint64_t answer_digest,
	const struct process_message *answer, bool keep)
{
	const struct lab *lab = context;
	enum table_id table = measure_table(lab, "answers");
	if (!measure_records(lab, table)) {
		return;
	}
	char digests[2][DIGEST_BYTES], part[PART_BYTES + 1];
	char *text = keep ? text_of(answer) : memory_copy_text("");
	snprintf(digests[0], DIGEST_BYTES, "%016" PRIx64, asked);
	snprintf(digests[1], DIGEST_BYTES, "%016" PRIx64, answer_digest);
	const char *at = text;
	do {
		size_t n = part_length(at);
		snprintf(part, sizeof(part), "%.*s", (int)n, at);
		measure_row(lab, table,
			(union cell[]){{.integer = (int64_t)lab->number.run}, {.integer = number}, {.string = digests[0]},
				{.string = digests[1]}, {.string = part}});
		at += n;
	} while (*at != '\0');
	free(text);
}

/* --- Reading --- */

static unsigned digit(char c)
{
	return (unsigned)(c <= '9' ? c - '0' : c - 'a' + 10);
}

/* The last answer is whole: decodes its numbers, at the same place. */
static void finish_answer(void)
{
	if (kept.n == 0) {
		return;
	}
	struct kept_answer *last = &kept.answers[kept.n - 1];
	char *end = strchr(kept.text + last->line, '\n');
	if (end == NULL) {
		kept.n_text++; /* after its 0 */
		return;
	}
	*end++ = '\0';
	size_t n_bytes = strlen(end) / 2;
	for (size_t i = 0; i < n_bytes; i++) {
		end[i] = (char)(digit(end[2 * i]) << 4 | digit(end[2 * i + 1]));
	}
	last->numbers = (size_t)(end - kept.text);
	last->n_numbers = n_bytes / sizeof(double);
	kept.n_text = last->numbers + n_bytes;
}

/* Adds the rows of a block. The parts of an answer follow each other. */
static bool add_rows(const struct block *block, const struct table_schema *schema)
{
	for (size_t row = 0; row < block->n_rows; row++) {
		uint64_t run = (uint64_t)block_get(block, schema, row, 0).integer;
		int64_t question = block_get(block, schema, row, 1).integer;
		const char *text = block_get(block, schema, row, 4).string;
		const struct kept_answer *last = kept.n == 0 ? NULL : &kept.answers[kept.n - 1];
		size_t n = strlen(text);
		if (n == 0) {
			return false;
		}
		if (last == NULL || last->run != run || last->question != question) {
			finish_answer();
			kept.answers = memory_grow(kept.answers, sizeof(*kept.answers), kept.n + 1, &kept.capacity);
			kept.answers[kept.n++] = (struct kept_answer){.run = run,
				.question = question,
				.asked = strtoull(block_get(block, schema, row, 2).string, NULL, 16),
				.line = kept.n_text};
		}
		kept.text = memory_grow(kept.text, 1, kept.n_text + n + 2, &kept.text_capacity);
		memcpy(kept.text + kept.n_text, text, n + 1);
		kept.n_text += n;
	}
	return true;
}

bool kept_answers_use(struct results_file *file, struct results_error *error)
{
	enum { ROWS = 10000 };
	enum table_id table = results_find_table(file, "answers");
	const struct table_schema *schema = table == TABLE_NONE ? NULL : results_schema(file, table);
	uint64_t n = schema == NULL ? 0 : results_n_rows(file, table);
	struct block block = {0};
	error->text[0] = '\0';
	kept.n = kept.n_text = 0; /* an earlier file's */
	kept.used = n > 0;
	for (uint64_t row = 0; row < n && kept.used; row += ROWS) {
		size_t n_rows = n - row < ROWS ? (size_t)(n - row) : ROWS;
		kept.used = results_read(file, table, row, n_rows, &block, error) && add_rows(&block, schema);
	}
	finish_answer();
	block_finish(&block);
	return kept.used;
}

bool kept_answers_are_used(void)
{
	return kept.used;
}

static int compare(const void *a, const void *b)
{
	const struct kept_answer *x = a, *y = b;
	return x->run != y->run ? (x->run > y->run) - (x->run < y->run)
							: (x->question > y->question) - (x->question < y->question);
}

static bool find(void *context, int64_t number, uint64_t asked, struct process_message *answer, char why[PROCESS_WHY])
{
	const struct lab *lab = context;
	const struct kept_answer wanted = {.run = lab->number.run, .question = number};
	const struct kept_answer *found = bsearch(&wanted, kept.answers, kept.n, sizeof(wanted), compare);
	if (found == NULL || found->asked != asked) {
		snprintf(why, PROCESS_WHY,
			"the result file has no answer to question %" PRId64 " of run %" PRIu64
			", since something has changed: start the program with --allow-external",
			number, wanted.run);
		return false;
	}
	*answer = (struct process_message){kept.text + found->line, kept.text + found->numbers, found->n_numbers};
	return true;
}

static sim_time attacks_end_ns(const struct plugin_list *attacks)
{
	sim_time end_ns = 0;
	for (size_t i = 0; i < attacks->n; i++) {
		const struct attack_common *common = attacks->values[i].settings;
		if (attack_on_predictions((const void *)attacks->values[i].plugin) && common->until_ns > end_ns) {
			end_ns = common->until_ns;
		}
	}
	return end_ns;
}

struct program *program_of_run(struct lab *lab)
{
	static thread_local int64_t n_questions; /* a thread has one run at a time */
	const struct program_host host = {lab, failed, answered, kept.used ? find : NULL, remark, &n_questions, lab->seed,
		attacks_end_ns(&lab->scenario->attacks)};
	n_questions = 0;
	rule_programs_begin(&host);
	return program_create(&host);
}
