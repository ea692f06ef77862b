/* Packets, which hold a message from its creation until its last copy has been handled, and batches. */
#include "world_inner.h"

#include "base/memory.h"
#include "base/poison.h"

#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

void packet_chunk_add(struct world *world)
{
	world->packet_chunks = memory_grow(world->packet_chunks, sizeof(*world->packet_chunks),
		(size_t)world->n_packet_chunks + 1, &world->packet_chunks_capacity);
	struct packet *chunk = must(aligned_alloc(64, sizeof(struct packet) << PACKET_CHUNK_BITS));
	world->packet_chunks[world->n_packet_chunks++] = chunk;
}

static inline struct message *message_make(
	struct node *node, unsigned kind, enum message_class class, uint32_t size_bytes)
{
	static_assert(sizeof(struct packet) == 64, "a packet fills one cache line");
	const uint32_t signature_bytes = node->world->settings.own_signature_bytes;
	const bool is_signed = kind - MESSAGE_PROTOCOL < MESSAGE_WORKER - MESSAGE_PROTOCOL || kind == MESSAGE_HINT;
	if (is_signed && ckd_add(&size_bytes, size_bytes, signature_bytes)) {
		size_bytes = UINT32_MAX;
	}
	struct packet *packet = packet_take(node->world);
	packet->message = (struct message){
		.kind = (uint8_t)kind,
		.class = (uint8_t) class,
		.from = node->id,
		.size_bytes = size_bytes,
	};
	return &packet->message;
}

/* No packet is free, and a new one may need memory. A separate function keeps the usual path without a call. */
static __attribute__((noinline)) struct message *message_in_new_packet(
	struct node *node, unsigned kind, enum message_class class, uint32_t size_bytes)
{
	return message_make(node, kind, class, size_bytes);
}

struct message *node_message(struct node *node, unsigned kind, enum message_class class, uint32_t size_bytes)
{
	if (node->world->packet_free == FREE_NONE) {
		return message_in_new_packet(node, kind, class, size_bytes);
	}
	return message_make(node, kind, class, size_bytes);
}

/* Free batches are linked through their digests. */
static struct batch *batch_take(struct world *world, uint32_t n)
{
	struct batch *batch = n < BATCHES_KEPT ? world->batches_free[n] : NULL;
	size_t size = sizeof(*batch) + n * sizeof(batch->transactions[0]);
	if (batch == NULL) {
		return arena_alloc(&world->arena, size);
	}
	unpoison(batch, size);
	memcpy(&world->batches_free[n], &batch->digest, sizeof(batch));
	return batch;
}

void world_batch_free(struct world *world, const struct batch *batch)
{
	static_assert(sizeof(batch) <= sizeof(batch->digest), "a pointer fits");
	uint32_t n = batch->n;
	if (n == 0 || n >= BATCHES_KEPT) {
		return;
	}
	struct batch *own = (struct batch *)(uintptr_t)batch; /* made by batch_take */
	memcpy(&own->digest, &world->batches_free[n], sizeof(batch));
	world->batches_free[n] = POISONED_FOR_GOOD ? NULL : own;
	poison(own, sizeof(*own) + n * sizeof(own->transactions[0]));
}

void *node_passing(struct node *node, size_t size)
{
	struct world *world = node->world;
	return arena_alloc(world->passes ? &world->passing[world->passing_now] : node_arena(node), size);
}

void world_pass(struct world *world)
{
	world->passing_now ^= 1;
	arena_finish(&world->passing[world->passing_now]);
	world->passes = true;
}

const struct batch *node_batch(struct node *node, const transaction_id *transactions, uint32_t n)
{
	static const struct batch nothing;
	if (n == 0) {
		return &nothing;
	}
	struct batch *batch = batch_take(node->world, n);
	batch->n = n;
	uint64_t size_bytes = 0;
	for (uint32_t i = 0; i < n; i++) {
		batch->transactions[i] = transactions[i];
		size_bytes += node_transaction_bytes(node, transactions[i]);
	}
	assert(size_bytes <= UINT32_MAX); /* the workloads limit the size of transactions */
	batch->size_bytes = (uint32_t)size_bytes;
	batch->digest = XXH3_64bits(transactions, n * sizeof(transactions[0])) | 1;
	return batch;
}

/* A free packet, and one that is taken but not sent yet, has no outstanding arrivals. */
void world_note_flights(const struct world *world, struct flights *flights)
{
	flights->n = 0;
	flights->paid_at = world->events + world->traffic->n_packets_used;
	if (world->gossip != NULL) {
		gossip_note(world->gossip);
	}
	for (uint32_t i = 0; i < world->traffic->n_packets_used; i++) {
		const struct packet *packet = packet_at(world, i);
		if (packet->remaining == 0) {
			continue;
		}
		flights->list = memory_grow(flights->list, sizeof(*flights->list), flights->n + 1, &flights->capacity);
		flights->list[flights->n++] = (struct flight){i, packet->message.from, packet->message.number};
	}
}

bool world_landed(const struct world *world, struct flights *flights)
{
	if (world->events < flights->paid_at) {
		return false; /* the caller would search all packets again, which takes quadratic time while queues grow */
	}
	if (world->gossip != NULL && !gossip_landed(world->gossip)) {
		return false;
	}
	for (; flights->n > 0; flights->n--) {
		const struct flight *last = &flights->list[flights->n - 1];
		const struct packet *packet = packet_at(world, last->packet);
		if (packet->remaining > 0 && packet->message.from == last->from && packet->message.number == last->number) {
			return false; /* the others need no look before it has landed */
		}
	}
	return true;
}
