/* Tries the laws of laws.c on random scenarios. A case draws examples until one meets the conditions of its law.
 *
 *     test_laws                      a few cases of each law, as a test
 *     test_laws N [LAW [FIRST]]      N cases of each law, or of one; a case depends only on its law and its number */
#include "isolated.h"
#include "laws.h"
#include "test.h"

#include <stdlib.h>
#include <unistd.h>
#include <xxhash.h>

#define SAMPLE_CASES 8
#define REASONS_MAX 16
#define ATTEMPTS_MAX 1000
#define CASE_SECONDS 120 /* an adaptive attack on a rule in Lua can take many seconds */

/* What the child tells the parent. */
struct progress {
	struct side sides[2];
	size_t n_broken, n_attempts;
	struct discards {
		const char *reason; /* a literal has the same address in both processes */
		size_t n;
	} discards[REASONS_MAX];
};

struct series {
	const struct law *law;
	size_t first;
	struct progress *progress;
};

static void print_if_used(const struct side *side, const char *path)
{
	FILE *file = strstr(side->text, path) != NULL ? fopen(path, "r") : NULL;
	if (file != NULL) {
		for (int c = fgetc(file); c != EOF; c = fgetc(file)) {
			putchar(c);
		}
		fclose(file);
	}
}

static void print_side(const struct side *side)
{
	printf("%s", side->text);
	print_if_used(side, side->table_path);
	print_if_used(side, side->script_path);
	print_if_used(side, side->links_path);
	printf("\n");
}

static void report(const struct series *series, size_t i, const char *why)
{
	series->progress->n_broken++;
	printf("BROKEN: %s, case %zu: %s\n", series->law->name, series->first + i, why);
	print_side(&series->progress->sides[0]);
	print_side(&series->progress->sides[1]);
}

static void count_discard(struct progress *progress, const char *reason)
{
	struct discards *entry = progress->discards;
	while (entry->n > 0 && strcmp(entry->reason, reason) != 0) {
		entry++;
		assert(entry < progress->discards + REASONS_MAX);
	}
	*entry = (struct discards){reason, entry->n + 1};
}

static void print_discards(const struct progress *progress)
{
	for (size_t i = 0; i < REASONS_MAX && progress->discards[i].n > 0; i++) {
		printf("%20.1f %% were discarded: %s\n", 100 * (double)progress->discards[i].n / (double)progress->n_attempts,
			progress->discards[i].reason);
	}
}

static void run_case(void *context, size_t i)
{
	static struct attempt attempt;
	const struct series *series = context;
	struct progress *progress = series->progress;
	const char *name = series->law->name;
	isolated_allow(CASE_SECONDS);
	attempt.dice = (struct dice){.seed = XXH3_64bits_withSeed(name, strlen(name), series->first + i)};
	attempt.before.side = &progress->sides[0];
	attempt.after.side = &progress->sides[1];
	enum ruling ruling = LAW_IRRELEVANT;
	for (size_t k = 0; k < ATTEMPTS_MAX && ruling == LAW_IRRELEVANT; k++) {
		progress->n_attempts++;
		progress->sides[1].text[0] = '\0';
		attempt.discarded = "another condition of the law is not met";
		ruling = series->law->try(&attempt);
		if (ruling == LAW_IRRELEVANT) {
			count_discard(progress, attempt.discarded);
		}
		outcome_close(&attempt.before);
		outcome_close(&attempt.after);
	}
	if (ruling != LAW_HOLDS) {
		report(series, i, ruling == LAW_BROKEN ? attempt.why : "no example meets the conditions");
	}
}

static void died(void *context, size_t i, const char *how, bool at_limit)
{
	report(context, i, how);
}

/* Returns the number of laws that do not hold. `name` NULL: all laws. */
static size_t try_laws(const char *name, size_t first, size_t n_cases)
{
	struct progress *progress = isolated_share(sizeof(*progress));
	const char *temporary = getenv("TMPDIR");
	char folder[160];
	snprintf(folder, sizeof(folder), "%s/synod-laws-XXXXXX", temporary != NULL ? temporary : "/tmp");
	const bool is_made = mkdtemp(folder) != NULL;
	assert(is_made);
	for (size_t i = 0; i < 2; i++) {
		snprintf(progress->sides[i].table_path, sizeof(progress->sides[i].table_path), "%s/%zu.csv", folder, i + 1);
		snprintf(progress->sides[i].script_path, sizeof(progress->sides[i].script_path), "%s/%zu.lua", folder, i + 1);
		snprintf(
			progress->sides[i].links_path, sizeof(progress->sides[i].links_path), "%s/links%zu.csv", folder, i + 1);
	}
	size_t n_parts = 0, n_tried = 0, n_broken = 0;
	parts_all(&n_parts); /* once for all children */
	for (const struct law *law = laws; law->name != NULL; law++) {
		if (name == NULL || strcmp(name, law->name) == 0) {
			progress->n_broken = progress->n_attempts = 0;
			memset(progress->discards, 0, sizeof(progress->discards));
			isolated_run(&(struct isolated){n_cases, run_case, died, &(struct series){law, first, progress}});
			printf("%-15s is broken in %zu of %zu cases, for which %zu examples were drawn\n", law->name,
				progress->n_broken, n_cases, progress->n_attempts);
			print_discards(progress);
			n_broken += progress->n_broken != 0;
			n_tried++;
		}
	}
	unlink(progress->sides[0].table_path);
	unlink(progress->sides[1].table_path);
	unlink(progress->sides[1].script_path);
	unlink(progress->sides[0].links_path);
	unlink(progress->sides[1].links_path);
	rmdir(folder);
	if (n_tried == 0) {
		fprintf(stderr, "there is no law `%s`: tests/laws/laws.c lists them\n", name);
	}
	return n_broken + (n_tried == 0);
}

TEST(the_laws_hold_in_a_sample)
{
	assert_int_equal(try_laws(NULL, 0, SAMPLE_CASES), 0);
}

int main(int argc, char **argv)
{
	if (argc == 1) {
		return tests_run();
	}
	const size_t first = argc > 3 ? strtoull(argv[3], NULL, 10) : 0;
	return try_laws(argc > 2 ? argv[2] : NULL, first, strtoull(argv[1], NULL, 10)) != 0;
}
