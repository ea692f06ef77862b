/* A text costs much more than a comparison, so it is written only for a decision that enters the list. */
#include "worst_decisions.h"

#include "base/memory.h"
#include "lab/page_parts.h"
#include "workloads/items.h"

#include <stdlib.h>
#include <string.h>

#define TEXTS_BYTES 150000 /* of all texts in a page */
#define ROUNDS_MAX 5       /* fewer than of items, since the text of a round reads all updates several times */
#define NO_VALUE (-1)      /* the error of an item without a value, which thus comes last */

static bool is_training(const struct scenario *scenario)
{
	return items_of((const struct app *)scenario->workload.plugin) == NULL;
}

bool worst_decisions_are_listed(const struct scenario *scenario)
{
	return !is_training(scenario) || scenario->attacks.n > 0;
}

/* Leaves out the last rows of the table, if so many senders have reported that the text alone would exceed the limit. */
static void shorten(struct value_story *story)
{
	static const char mark[] = "\n(`synod why` lists the other senders.)\n";
	if (story->table_until <= TEXTS_BYTES) {
		return;
	}
	char *cut = strchr(story->text + TEXTS_BYTES, '\n');
	const char *sentences = story->text + story->table_until;
	if (cut + sizeof(mark) < sentences) {
		char *end = stpcpy(cut, mark);
		memmove(end, sentences, strlen(sentences) + 1);
		story->table_until = (size_t)(end - story->text);
	}
}

void worst_decisions_hear(void *context, const struct told_decision *told)
{
	struct worst_decisions *decisions = context;
	const sim_time now_ns = trace_page_now(decisions->page);
	if (now_ns < decisions->filter->from_ns || now_ns >= decisions->filter->until_ns) {
		return;
	}
	struct value_story story = {
		.run = trace_page_run(decisions->page), .item = -1, .seeks_worst = true, .has_long_lines = true};
	const size_t room = is_training(story.run->scenario) ? ROUNDS_MAX : WORST_DECISIONS_MAX;
	struct value_story *last = &decisions->worst[room - 1].story;
	if (decisions->n == room) {
		story.item = last->item;
		story.rank = last->rank;
	} else if (told->aggregate == NULL) {
		story.item = told->item;
		story.seeks_worst = false;
		story.rank.error = NO_VALUE;
	}
	value_story_hear(&story, told);
	if (story.text == NULL) {
		return;
	}
	shorten(&story);
	free(last->text);
	decisions->n += decisions->n < room;
	struct timed_story *place = &decisions->worst[decisions->n - 1];
	for (; place > decisions->worst && value_is_worse(story.rank, place[-1].story.rank); place--) {
		*place = place[-1];
	}
	*place = (struct timed_story){story, now_ns};
}

void worst_decisions_print(const struct worst_decisions *decisions, struct json *json)
{
	size_t n_bytes = 0;
	json_begin(json, "decisions", '[');
	for (size_t i = 0; i < decisions->n; i++) {
		const struct value_story *story = &decisions->worst[i].story;
		n_bytes += strlen(story->text);
		if (i > 0 && n_bytes > TEXTS_BYTES) {
			break;
		}
		json_begin(json, NULL, '[');
		json_whole(json, NULL, story->item);
		json_whole(json, NULL, decisions->worst[i].at_ns);
		json_whole(json, NULL, story->rank.is_corrupted);
		char *table = must(strndup(story->text + story->table_from, story->table_until - story->table_from));
		json_text(json, NULL, table);
		free(table);
		json_whole(json, NULL, story->rank.error == NO_VALUE);
		json_text(json, NULL, story->text + story->table_until);
		json_end(json, ']');
	}
	json_end(json, ']');
}

void worst_decisions_finish(struct worst_decisions *decisions)
{
	for (size_t i = 0; i < decisions->n; i++) {
		free(decisions->worst[i].story.text);
	}
}
