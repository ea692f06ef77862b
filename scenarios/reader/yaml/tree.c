/* Converts libyaml's events to a tree. */
#include "yaml_syntax_errors.h"
#include "tree.h"
#include "tree_aliases.h"

#include "base/memory.h"
#include "base/quantity.h"
#include "base/sort_order.h"
#include "base/unicode.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

struct yaml_reader {
	struct arena *arena;
	const struct source *source;
	struct diagnostics *diagnostics;
	yaml_parser_t parser;
	struct anchors anchors;
	bool expanded; /* as in struct tree */
	bool failed;   /* reading cannot continue */
};

static struct place place_of(const struct yaml_reader *reader, yaml_mark_t mark)
{
	return (struct place){reader->source, (uint32_t)mark.line, (uint32_t)mark.column};
}

/* Checks that the text contains only characters allowed in YAML, and reports the position of the first error.
 * libyaml would only give a byte offset. */
static bool check_bytes(struct yaml_reader *reader)
{
	const char *text = reader->source->text;
	size_t n = reader->source->n_bytes;
	struct place place = {reader->source, 0, 0};
	for (size_t i = 0; i < n;) {
		const int32_t value = unicode_character(text + i, n - i).code;
		if (value == UNICODE_INVALID) {
			diagnostics_error(reader->diagnostics, place, "byte 0x%02x is not UTF-8 text: convert the text to UTF-8",
				(unsigned char)text[i]);
			return false;
		}
		if ((value < 0x20 && value != '\t' && value != '\n' && value != '\r') || value == 0x7f ||
			(value >= 0x80 && value < 0xa0 && value != 0x85) || value == 0xfffe || value == 0xffff) {
			diagnostics_error(reader->diagnostics, place,
				"a text can't contain the character U+%04X: is this a scenario file?", value);
			return false;
		}
		i += place_advance(&place, text + i, n - i);
	}
	return true;
}

static void refuse_yaml(struct yaml_reader *reader)
{
	yaml_parser_t *parser = &reader->parser;
	struct place place = place_of(reader, parser->problem_mark);
	const char *problem = parser->problem ? parser->problem : "it can't be read";
	reader->failed = true;
	if (reader->source->has_lines && report_slip(reader->source, place.line, reader->diagnostics)) {
		return;
	}
	diagnostics_error(reader->diagnostics, place, "not valid YAML: %s", problem);
	if (strstr(problem, "unexpected ':'")) {
		diagnostics_note(reader->diagnostics, "a blank must follow the colon");
	}
	bool quoted = parser->context && strstr(parser->context, "quoted");
	if (quoted && (strstr(problem, "escape") || strstr(problem, "hex"))) {
		diagnostics_note(reader->diagnostics, "a backslash begins an escape in double quotes: use single quotes");
	} else if (reader->source->has_lines && (quoted || (parser->context && strstr(parser->context, "flow")))) {
		diagnostics_note(reader->diagnostics, "%s that begins in line %zu, column %zu, is not closed%s",
			quoted ? "the text in quotes" : "the list or map", parser->context_mark.line + 1,
			parser->context_mark.column + 1, quoted ? "" : ", or a comma is missing in it");
	}
}

static bool next_event(struct yaml_reader *reader, yaml_event_t *event)
{
	if (diagnostics_full(reader->diagnostics)) {
		reader->failed = true;
	}
	if (reader->failed) {
		return false;
	}
	if (!yaml_parser_parse(&reader->parser, event)) {
		refuse_yaml(reader);
		return false;
	}
	return true;
}

/* PyYAML tags a tuple, which is a list. */
static void read_properties(
	struct yaml_reader *reader, const yaml_event_t *event, const yaml_char_t *anchor, const yaml_char_t *tag)
{
	struct place place = place_of(reader, event->start_mark);
	reader->expanded |= anchor || tag;
	anchor_set(&reader->anchors, (const char *)anchor, NULL);
	if (tag &&
		(event->type != YAML_SEQUENCE_START_EVENT ||
			strcmp((const char *)tag, "tag:yaml.org,2002:python/tuple") != 0)) {
		diagnostics_error(
			reader->diagnostics, place, "a scenario must not contain tags: %s", excerpt((const char *)tag).text);
		diagnostics_note(reader->diagnostics, "remove the tag: each key already has a fixed type");
	}
}

static struct tree *new_tree(struct yaml_reader *reader, enum tree_kind kind, const yaml_event_t *event)
{
	struct tree *tree = arena_new(reader->arena, struct tree);
	tree->kind = kind;
	tree->place = place_of(reader, event->start_mark);
	return tree;
}

struct keyed {
	const char *text;
	size_t index;
};

static int compare_keyed(const void *left, const void *right)
{
	const struct keyed *a = left, *b = right;
	int order = strcmp(a->text, b->text);
	return order ? order : a->index < b->index ? -1 : a->index > b->index;
}

void tree_check_keys(struct tree *map, struct diagnostics *diagnostics)
{
	/* Sorting keeps this fast for very large maps. */
	struct keyed *sorted = must(malloc((map->n + 1) * sizeof(*sorted)));
	for (size_t i = 0; i < map->n; i++) {
		sorted[i] = (struct keyed){map->keys[i]->text, i};
	}
	sort_stable(sorted, map->n, sizeof(*sorted), compare_keyed);
	for (size_t i = 1; i < map->n; i++) {
		if (!strcmp(sorted[i].text, sorted[i - 1].text)) {
			const struct tree *first = map->keys[sorted[i - 1].index];
			diagnostics_error(diagnostics, map->keys[sorted[i].index]->place, "key `%s` is given twice",
				excerpt(sorted[i].text).text);
			diagnostics_note(diagnostics, "it is also in line %u", first->place.line + 1);
			map->values[sorted[i].index] = NULL;
		}
	}
	free(sorted);
	size_t n = 0;
	for (size_t i = 0; i < map->n; i++) {
		if (map->values[i] != NULL) {
			map->keys[n] = map->keys[i];
			map->values[n++] = map->values[i];
		}
	}
	map->n = n;
}

static struct tree *read_node(struct yaml_reader *reader, yaml_event_t *event, unsigned depth);

static struct tree *read_scalar(struct yaml_reader *reader, const yaml_event_t *event)
{
	struct tree *tree = new_tree(reader, TREE_SCALAR, event);
	read_properties(reader, event, event->data.scalar.anchor, event->data.scalar.tag);
	tree->quoted = event->data.scalar.style != YAML_PLAIN_SCALAR_STYLE;
	const char *value = (const char *)event->data.scalar.value;
	if (strlen(value) != event->data.scalar.length) {
		diagnostics_error(reader->diagnostics, tree->place, "a text can't contain a NUL character");
		tree->kind = TREE_BAD;
	}
	tree->text = arena_strdup(reader->arena, value);
	return tree;
}

/* The number of characters between two plain scalars in one line; 0: they are not so. */
static size_t gap_between(const struct tree *before, const struct tree *after)
{
	bool plain = before->kind == TREE_SCALAR && after->kind == TREE_SCALAR && !before->quoted && !after->quoted;
	size_t end = plain ? before->place.column + strlen(before->text) : 0;
	return plain && before->place.line == after->place.line && after->place.column > end ? after->place.column - end
																						 : 0;
}

static bool is_whole_number(const struct tree *tree)
{
	return tree->kind == TREE_SCALAR && *tree->text && strspn(tree->text, "0123456789") == strlen(tree->text);
}

static void join(struct yaml_reader *reader, struct tree *before, const char *separator, const struct tree *after)
{
	char *joined = arena_alloc(reader->arena, strlen(before->text) + strlen(after->text) + 3);
	sprintf(joined, "%s%s%s", before->text, separator, after->text);
	before->text = joined;
}

/* Joins `1,5 ms`, which YAML splits inside brackets, if the blanks around show that it is one number. Its spelling is
 * judged later. */
static void join_numbers(struct yaml_reader *reader, struct tree *list)
{
	size_t n = 0, n_plain = 0;
	bool tight_before = false;
	for (size_t i = 0; i < list->n; i++) {
		struct tree *value = list->values[i], *next = i + 1 < list->n ? list->values[i + 1] : NULL;
		bool tight = next && gap_between(value, next) == 1;
		bool tight_after = i + 2 < list->n && gap_between(next, list->values[i + 2]) == 1;
		bool alone = tight && is_whole_number(value) && ((i > 0 && !tight_before) || (i + 2 < list->n && !tight_after));
		struct quantity quantity = {.unit = ""};
		bool unit = alone && strcmp(value->text, "0") != 0 && quantity_split(next->text, &quantity) && *quantity.unit;
		if (unit) {
			join(reader, value, ",", next);
			i++;
		}
		n_plain += alone && !unit && is_whole_number(next);
		tight_before = unit ? tight_after : tight;
		list->values[n++] = value;
	}
	list->n = n;
	if (n >= 4 && 2 * n_plain == n) {
		diagnostics_warning(reader->diagnostics, list->place,
			"this list is read as %zu numbers: if you mean decimals, write a point, not a comma", n);
	}
}

static void read_list(struct yaml_reader *reader, struct tree *list, unsigned depth)
{
	size_t capacity = 0;
	for (;;) {
		yaml_event_t event;
		if (!next_event(reader, &event)) {
			return;
		}
		if (event.type == YAML_SEQUENCE_END_EVENT) {
			yaml_event_delete(&event);
			join_numbers(reader, list);
			return;
		}
		struct tree *value = read_node(reader, &event, depth);
		list->values = arena_grow(reader->arena, list->values, sizeof(*list->values), list->n, list->n + 1, &capacity);
		list->values[list->n++] = value;
	}
}

static void read_map(struct yaml_reader *reader, struct tree *map, unsigned depth)
{
	size_t key_capacity = 0, value_capacity = 0;
	for (;;) {
		yaml_event_t event;
		if (!next_event(reader, &event)) {
			break;
		}
		if (event.type == YAML_MAPPING_END_EVENT) {
			yaml_event_delete(&event);
			break;
		}
		struct tree *key = read_node(reader, &event, depth);
		if (!next_event(reader, &event)) {
			break;
		}
		struct tree *value = read_node(reader, &event, depth);
		if (key->kind != TREE_SCALAR) {
			if (key->kind != TREE_BAD) {
				diagnostics_error(reader->diagnostics, key->place, "a key must be a word");
			}
			continue;
		}
		struct tree *before = map->n ? map->values[map->n - 1] : NULL;
		size_t gap = before && tree_is_null(value) && isdigit((unsigned char)*key->text) ? gap_between(before, key) : 0;
		if (gap > 0 && gap <= 2) { /* `1,5 ms` or `nodes: 1, 2` without brackets */
			join(reader, before, gap == 1 ? "," : ", ", key);
			continue;
		}
		map->keys = arena_grow(reader->arena, map->keys, sizeof(*map->keys), map->n, map->n + 1, &key_capacity);
		map->values = arena_grow(reader->arena, map->values, sizeof(*map->values), map->n, map->n + 1, &value_capacity);
		map->keys[map->n] = key;
		map->values[map->n] = value;
		map->n++;
	}
	tree_check_keys(map, reader->diagnostics);
	reader->expanded |= !reader->failed && merge_keys(&reader->anchors, map);
}

/* Reads a node and releases its event. Never returns NULL. */
static struct tree *read_node(struct yaml_reader *reader, yaml_event_t *event, unsigned depth)
{
	struct tree *tree = NULL;
	if (depth > TREE_DEPTH_MAX) {
		tree = new_tree(reader, TREE_BAD, event);
		diagnostics_error(reader->diagnostics, tree->place, "nested more than %d levels deep", TREE_DEPTH_MAX);
		reader->failed = true;
	} else if (event->type == YAML_SCALAR_EVENT) {
		tree = read_scalar(reader, event);
		anchor_set(&reader->anchors, (const char *)event->data.scalar.anchor, tree);
	} else if (event->type == YAML_SEQUENCE_START_EVENT) {
		tree = new_tree(reader, TREE_LIST, event);
		read_properties(reader, event, event->data.sequence_start.anchor, event->data.sequence_start.tag);
		read_list(reader, tree, depth + 1);
		anchor_set(&reader->anchors, (const char *)event->data.sequence_start.anchor, tree);
	} else if (event->type == YAML_MAPPING_START_EVENT) {
		tree = new_tree(reader, TREE_MAP, event);
		read_properties(reader, event, event->data.mapping_start.anchor, event->data.mapping_start.tag);
		read_map(reader, tree, depth + 1);
		anchor_set(&reader->anchors, (const char *)event->data.mapping_start.anchor, tree);
	} else {
		assert(event->type == YAML_ALIAS_EVENT);
		tree = alias_expand(
			&reader->anchors, (const char *)event->data.alias.anchor, place_of(reader, event->start_mark), depth);
		reader->failed = tree == NULL;
		tree = tree != NULL ? tree : new_tree(reader, TREE_BAD, event);
	}
	yaml_event_delete(event);
	return tree;
}

static struct tree *read_document(struct yaml_reader *reader)
{
	struct tree *root = NULL;
	for (yaml_event_t event; next_event(reader, &event);) {
		yaml_event_type_t type = event.type;
		if (type == YAML_STREAM_START_EVENT || type == YAML_DOCUMENT_END_EVENT) {
			yaml_event_delete(&event);
		} else if (type == YAML_STREAM_END_EVENT) {
			yaml_event_delete(&event);
			break;
		} else if (type == YAML_DOCUMENT_START_EVENT) {
			if (root) {
				diagnostics_error(reader->diagnostics, place_of(reader, event.start_mark),
					"a second document begins here: a scenario file must contain only one");
				reader->failed = true;
			}
			yaml_event_delete(&event);
		} else {
			root = read_node(reader, &event, 1);
			root->expanded = reader->expanded;
		}
	}
	return reader->failed ? NULL : root;
}

struct tree *tree_parse(struct arena *arena, const struct source *source, struct diagnostics *diagnostics)
{
	struct yaml_reader reader = {
		.arena = arena, .source = source, .diagnostics = diagnostics, .anchors = {arena, diagnostics, source->n_bytes}};
	if (source->n_bytes > TREE_BYTES_MAX) {
		diagnostics_error(diagnostics, (struct place){source, PLACE_WHOLE, 0},
			"the file is larger than %d bytes, the maximum for a scenario", TREE_BYTES_MAX);
		return NULL;
	}
	if (!check_bytes(&reader)) {
		return NULL;
	}
	if (!yaml_parser_initialize(&reader.parser)) {
		out_of_memory("libyaml");
	}
	yaml_parser_set_encoding(&reader.parser, YAML_UTF8_ENCODING);
	yaml_parser_set_input_string(&reader.parser, (const unsigned char *)source->text, source->n_bytes);
	struct tree *root = read_document(&reader);
	yaml_parser_delete(&reader.parser);
	return root;
}
