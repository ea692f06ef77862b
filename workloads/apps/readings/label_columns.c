/* Recognises columns with labels of faults, and finds the sources to which their headings refer.
 *
 * If `sources` is not set, a column that looks like labels is not taken for a source, even if `fault_labels` does
 * not list it. Such a column has names or small whole numbers, and a word such as `label` or `fault` in its heading. */
#include "source_reader.h"

#include "workloads/readings_outline.h"

#include <ctype.h>
#include <string.h>

#define WORDS_OF_LABELS WORDS_FAULT_LABEL "|failure|fail|failed|broken|defect|defective|invalid"
/* A column with one of these may also hold an estimated error or a measured state, so its numbers must be 0 and 1. */
#define WORDS_OF_FLAGS "err|error|statu" /* a heading's words lose their final s */
#define WORDS_WITHOUT_SOURCE WORDS_OF_LABELS "|" WORDS_OF_FLAGS "|" WORDS_BESIDE_FAULT_LABEL

/* The words of a heading, among which each number is a word of its own: `fault01` has the words `fault` and `1`. */
static struct heading words_of(const char *name)
{
	char text[256];
	size_t n = 0;
	bool in_number = false;
	for (const char *at = name; *at != '\0' && n + 2 < sizeof(text); at++) {
		const bool is_digit = isdigit((unsigned char)*at);
		if (!in_number && *at == '0' && isdigit((unsigned char)at[1])) {
			continue;
		}
		if (is_digit != in_number) {
			text[n++] = ' ';
		}
		in_number = is_digit;
		text[n++] = *at;
	}
	text[n] = '\0';
	return heading_read(text);
}

static bool has_word_of(const struct heading *heading, const struct heading *other, unsigned word)
{
	const size_t n = (size_t)other->starts[word + 1] - other->starts[word];
	for (unsigned i = 0; i < heading->n_words; i++) {
		if ((size_t)heading->starts[i + 1] - heading->starts[i] == n &&
			memcmp(heading->letters + heading->starts[i], other->letters + other->starts[word], n) == 0) {
			return true;
		}
	}
	return false;
}

/* The number of the words of `one` that `other` has too. */
static unsigned n_shared(const struct heading *one, const struct heading *other, bool numbers_count)
{
	unsigned n = 0;
	for (unsigned i = 0; i < one->n_words; i++) {
		const bool counts = numbers_count || !isdigit((unsigned char)one->letters[one->starts[i]]);
		n += counts && has_word_of(other, one, i);
	}
	return n;
}

/* The number of the words that may name a source, such as the `a` of `has_fault_a`, and that `among` has too. */
static unsigned n_naming(const struct heading *heading, const struct heading *among)
{
	unsigned n = 0;
	for (unsigned i = 0; i < heading->n_words; i++) {
		char word[sizeof(heading->letters)] = "";
		memcpy(word, heading->letters + heading->starts[i], (size_t)heading->starts[i + 1] - heading->starts[i]);
		n += !cell_is_one_of(word, WORDS_WITHOUT_SOURCE) && has_word_of(among, heading, i);
	}
	return n;
}

bool readings_labels_refer_to(const struct csv_table *table, size_t labels, size_t reports)
{
	const struct heading own = words_of(table->column_names[labels]);
	const struct heading source = words_of(table_column(table, reports).stem);
	const unsigned n = n_naming(&own, &source);
	const bool has_whole_name = source.n_words > 0 && n_shared(&source, &own, true) == source.n_words;
	return has_whole_name || (n > 0 && n == n_naming(&own, &own));
}

static bool has_label_word(const struct csv_table *table, size_t column, const struct column_profile *profile)
{
	const struct heading heading = words_of(table->column_names[column]);
	const bool has_flags = profile->whole && profile->low >= 0 && profile->high <= 1;
	return heading_has_word(&heading, WORDS_OF_LABELS) ||
		((profile->content == CONTENT_NAMES || has_flags) && heading_has_word(&heading, WORDS_OF_FLAGS));
}

bool readings_may_label_faults(const struct csv_table *table, size_t column, const struct column_profile *profile)
{
	const bool has_codes = profile->whole && profile->low >= -1 && profile->high <= FAULT_CODE_MAX;
	return (profile->content == CONTENT_NAMES || (profile->content == CONTENT_NUMBERS && has_codes)) &&
		has_label_word(table, column, profile);
}

/* Among votes, a heading such as `svm_label` is a source like `knn`. Among measurements, it cannot be one. */
static bool accompanies(const struct source_reader *own, size_t column, const size_t *others, size_t n_others)
{
	const struct csv_table *table = own->reader->table;
	const struct heading heading = words_of(table->column_names[column]);
	bool does = n_naming(&heading, &heading) == 0;
	for (size_t i = 0; i < n_others && !does; i++) {
		const struct column_profile *other = &own->reader->profiles[others[i]];
		const bool may_be_vote = other->whole && other->low >= -1 && other->high <= FEW_VALUES_MAX;
		does = (other->content == CONTENT_NUMBERS && !may_be_vote) ||
			readings_labels_refer_to(table, column, others[i]);
	}
	return does;
}

void labels_leave_out_unnamed(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct csv_table *table = reader->table;
	size_t *plain = arena_array(&reader->scratch, size_t, own->n_columns), n_plain = 0;
	for (size_t i = 0; i < own->n_columns; i++) {
		plain[n_plain] = own->reports[i];
		n_plain += !has_label_word(table, own->reports[i], &reader->profiles[own->reports[i]]);
	}
	if (n_plain == 0) {
		return; /* the sources may be annotators, such as `label_1` and `label_2` */
	}
	const char **names = arena_array(&reader->scratch, const char *, own->n_columns);
	size_t n_kept = 0, n_names = 0;
	for (size_t i = 0; i < own->n_columns; i++) {
		const size_t column = own->reports[i];
		if (readings_may_label_faults(table, column, &reader->profiles[column]) &&
			accompanies(own, column, plain, n_plain)) {
			reader->use.columns[column] = (struct column_use){.reason = "it seems to hold labels"};
			reader->used[column] = true;
			names[n_names++] = table->column_names[column];
		} else {
			own->reports[n_kept++] = column;
		}
	}
	own->n_columns = n_kept;
	if (n_names > 0 && reader->keys->fault_labels.n == 0) {
		reader_note(reader,
			"ignoring columns that look like labels, unless you list them in `sources`: %s. If they say which reports "
			"were faulty, list them in `fault_labels`",
			reader_some_names(names, n_names).text);
	}
}

/* The source whose heading has most words of the i-th labels; i if no source has more than its own. */
static size_t likeliest_source(
	const struct heading *labels, const struct heading *sources, size_t n, size_t i, bool numbers_count)
{
	size_t best = i;
	unsigned most = n_shared(&labels[i], &sources[i], numbers_count);
	for (size_t k = 0; k < n; k++) {
		const unsigned shared = n_shared(&labels[i], &sources[k], numbers_count);
		if (shared > most) {
			most = shared;
			best = k;
		}
	}
	return best;
}

static bool check_order(const struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const char *const *names = reader->table->column_names;
	const size_t n = own->n_columns;
	struct heading *labels = arena_array(&reader->scratch, struct heading, n);
	struct heading *sources = arena_array(&reader->scratch, struct heading, n);
	for (size_t i = 0; i < n; i++) {
		labels[i] = words_of(names[own->labels[i].column]);
		sources[i] = words_of(names[own->reports[i]]);
	}
	/* If `label0` has no source among `s1` and `s2`, the two are numbered differently, and `label1` may belong to `s2`. */
	bool numbers_count = true;
	for (size_t i = 0; i < n && numbers_count; i++) {
		numbers_count = n_shared(&labels[i], &sources[likeliest_source(labels, sources, n, i, true)], true) > 0;
	}
	for (size_t i = 0; i < n; i++) {
		const size_t k = likeliest_source(labels, sources, n, i, numbers_count);
		if (k != i) {
			return reader_refuse(reader, "fault_labels",
				"`%s` seems to belong to `%s`, but has the place of `%s`: list the labels in the order of the sources",
				excerpt(names[own->labels[i].column]).text, excerpt(names[own->reports[k]]).text,
				excerpt(names[own->reports[i]]).text);
		}
	}
	return true;
}

bool labels_take_columns(struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const struct name_list *names = &reader->keys->fault_labels;
	own->labels = names->n == 0 ? NULL : arena_array(&reader->scratch, struct label_column, names->n);
	for (size_t i = 0; i < names->n; i++) {
		if (!reader_take(reader, "fault_labels", names->names[i], &own->labels[i].column)) {
			return false;
		}
		reader_use(reader, own->labels[i].column, ROLE_FAULT_LABEL);
	}
	return true;
}

bool labels_check_columns(const struct source_reader *own)
{
	struct table_reader *reader = own->reader;
	const size_t n = reader->keys->fault_labels.n;
	if (n == 0 || n == own->n_columns) {
		return n == 0 || check_order(own);
	}
	const char **names = arena_array(&reader->scratch, const char *, own->n_columns);
	for (size_t i = 0; i < own->n_columns; i++) {
		names[i] = reader->table->column_names[own->reports[i]];
	}
	return reader_refuse(reader, "fault_labels", "names %zu column%s, but needs one for each column of reports: %s%s",
		n, n == 1 ? "" : "s", reader_some_names(names, own->n_columns).text,
		n == 1 ? ". If each row has one report, name its columns with `source` and `value`" : "");
}
