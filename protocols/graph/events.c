/* Reports the events of a graph to its watcher, and describes its blocks for traces. Nothing here owns memory. */
#include "lua/values.h"

#include "base/memory.h"

#define LISTED_MAX 16 /* parents; more of them are only counted */

void graph_report_added(const struct node *node, const struct graph_block *block)
{
	const char *lie = block->fields == NULL ? NULL : block->fields->lie;
	graph_tell(node,
		(struct graph_event){GRAPH_ADDED, graph_place_of(block),
			.added = {block->ids, block->far, block->n_far, block->is_further, lie}});
}

void graph_skip(const struct node *node, uint64_t round, uint32_t leader)
{
	graph_of(node)->n_skipped++;
	graph_tell(node, (struct graph_event){GRAPH_SKIPPED, {.round = round, .author = leader}});
}

bool protocol_has_graph(const struct protocol *protocol)
{
	return protocol->view == graph_view;
}

bool protocol_graphs_have_kpi(const char *name)
{
	const struct kpi *kpi = graph_kpis->kpis;
	while (kpi->name != NULL && strcmp(kpi->name, name) != 0) {
		kpi++;
	}
	return kpi->name != NULL;
}

void protocol_watch_graph(const struct protocol *protocol, const struct node *node, graph_watcher watcher)
{
	assert(protocol_has_graph(protocol));
	struct graph_common *common = protocol_is_script(protocol) ? &scripted_run_of(node)->graph
															   : node_common(node, sizeof(*common));
	common->watcher = watcher;
}

static bool is_certified(const struct protocol *protocol)
{
	return protocol->messages[0].fields == narwhal_messages[0].fields;
}

const struct graph_block *graph_block_in(const struct protocol *protocol, const struct message *message)
{
	bool has_block = protocol_has_graph(protocol) &&
		(message->kind == GRAPH_BLOCK || (message->kind == NARWHAL_HEADER && is_certified(protocol)));
	return has_block ? message->body : NULL;
}

static void tell_parents(const struct graph_block *block, FILE *out)
{
	if (block->n_near + block->n_far > LISTED_MAX || block->n_near == 0) {
		fprintf(out, ", %u parents", block->n_near + block->n_far);
		return;
	}
	for (uint32_t author = 0, n = 0; n < block->n_near; author++) {
		if (bits_test(block->near, author)) {
			fprintf(out, "%s%u", n++ == 0 ? ", parents " : ",", author);
		}
	}
	for (uint32_t i = 0; i < block->n_far; i++) {
		fprintf(out, " and %u of round %llu", block->far[i].author, (unsigned long long)block->far[i].round);
	}
}

bool protocol_tell_block(const struct protocol *protocol, const struct message *message, char *out, size_t size)
{
	const struct graph_block *block = graph_block_in(protocol, message);
	if (block == NULL || size == 0) {
		return false;
	}
	FILE *text = must(fmemopen(out, size, "w"));
	fprintf(text, "round %llu, author %lld, block %04x", (unsigned long long)block->round,
		(long long)(message->instance - 1), (unsigned)(message->digest >> 48));
	tell_parents(block, text);
	fprintf(text, ", batch of %u", block->batch->n);
	if (message->kind == GRAPH_BLOCK && is_certified(protocol)) {
		fprintf(text, ", votes %u", block->n_voters);
	} else if (block->fields != NULL && block->fields->digest != 0) {
		fputs(", ", text);
		value_tell(block->fields->content, text);
	}
	fclose(text);
	out[size - 1] = '\0';
	return true;
}

bool protocol_is_upkeep(const struct protocol *protocol, const struct message *message)
{
	return protocol_has_graph(protocol) &&
		(message->kind == GRAPH_FETCH || message->kind == GRAPH_BLOCKS ||
			(message->kind == NARWHAL_VOTE && is_certified(protocol)));
}

const char *protocol_block_lie(const struct protocol *protocol, const struct message *message)
{
	const struct graph_block *block = graph_block_in(protocol, message);
	return block == NULL || block->fields == NULL ? NULL : block->fields->lie;
}

void protocol_tell_line(const struct protocol *protocol, const struct node *node, char *out, size_t size)
{
	lua_State *lua = protocol_is_script(protocol) ? ((const struct scripted_node *)node->state)->lua : NULL;
	lua_Debug caller;
	out[0] = '\0';
	if (lua != NULL && lua_getstack(lua, 1, &caller) && lua_getinfo(lua, "Sl", &caller) && caller.currentline > 0) {
		snprintf(out, size, " (%s:%d)", caller.short_src, caller.currentline);
	}
}
