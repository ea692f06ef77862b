/* See sender_memory.h. The memory consists of doubles: the width, and then each sender followed by its numbers, in ascending
 * order of the senders. Equal memories therefore have equal bytes. Callers may store these bytes at any address. */
#include "sender_memory.h"
#include "row_kernels.h"

#include "workloads/rule_context.h"

#include <string.h>

/* A memory as it was stored. */
struct stored {
	const unsigned char *records;
	size_t n, width;
};

static double number_at(const unsigned char *bytes)
{
	double number;
	memcpy(&number, bytes, sizeof(number));
	return number;
}

static struct stored stored_in(const struct rule_context *context)
{
	if (context == nullptr || context->memory.n == 0) {
		return (struct stored){};
	}
	const size_t width = (size_t)number_at(context->memory.bytes), n_numbers = context->memory.n / sizeof(double);
	assert((n_numbers - 1) % (width + 1) == 0);
	return (struct stored){context->memory.bytes + sizeof(double), (n_numbers - 1) / (width + 1), width};
}

static const unsigned char *record_of(const struct stored *stored, size_t i)
{
	return stored->records + i * (stored->width + 1) * sizeof(double);
}

static double *zeroed_room(struct script_memory_room *room, size_t n_bytes)
{
	if (n_bytes > room->capacity) {
		room->capacity = room->capacity == 0 ? n_bytes : 2 * n_bytes; /* a room that is used again may grow further */
		room->bytes = large_room(room->capacity, room->arena);
	} else {
		memset(room->bytes, 0, n_bytes);
	}
	return (double *)(void *)room->bytes;
}

/* The senders of the rows and of the memory in ascending order, each once. Returns their number. */
static uint32_t list_senders(const struct rows *rows, const struct stored *stored, double *senders)
{
	const uint32_t n_listed = rows->n + (uint32_t)stored->n;
	for (uint32_t i = 0; i < n_listed; i++) {
		senders[i] = i < rows->n ? rows->senders[i] : number_at(record_of(stored, i - rows->n));
	}
	sorted_copy(senders, n_listed, senders);
	uint32_t n = 0;
	for (uint32_t i = 0; i < n_listed; i++) {
		if (n == 0 || senders[i] != senders[n - 1]) {
			senders[n++] = senders[i];
		}
	}
	return n;
}

static uint32_t place_of(const double *senders, uint32_t n, double sender)
{
	uint32_t low = 0;
	for (uint32_t high = n; high - low > 1;) {
		const uint32_t middle = low + (high - low) / 2;
		if (senders[middle] <= sender) {
			low = middle;
		} else {
			high = middle;
		}
	}
	assert(senders[low] == sender);
	return low;
}

struct sender_memory sender_memory_open(const struct rows *rows, uint32_t width, bool is_kept, struct arena *scratch)
{
	struct rule_context *context = rows->context;
	const struct stored stored = stored_in(context);
	double *senders = arena_array(scratch, double, rows->n + stored.n);
	const uint32_t n_senders = list_senders(rows, &stored, senders);
	struct sender_memory memory = {.width = stored.width > width ? (uint32_t)stored.width : width,
		.numbers = arena_array(scratch, double *, rows->n + stored.n)};
	const size_t step = (size_t)memory.width + 1, n_bytes = (1 + n_senders * step) * sizeof(double);
	is_kept = is_kept && context != nullptr && context->room != nullptr;
	assert(!is_kept || stored.n == 0 || context->room->bytes != context->memory.bytes);
	double *copy = zeroed_room(is_kept ? context->room : &(struct script_memory_room){.arena = scratch}, n_bytes);
	double *records = copy + 1;
	bool *is_present = arena_array(scratch, bool, n_senders);
	copy[0] = memory.width;
	for (; memory.n < rows->n; memory.n++) {
		const uint32_t place = place_of(senders, n_senders, rows->senders[memory.n]);
		is_present[place] = true;
		records[place * step] = senders[place];
		memory.numbers[memory.n] = records + place * step + 1;
	}
	for (size_t i = 0; i < stored.n; i++) {
		const uint32_t place = place_of(senders, n_senders, number_at(record_of(&stored, i)));
		memcpy(records + place * step, record_of(&stored, i), (stored.width + 1) * sizeof(double));
		if (!is_present[place]) {
			memory.numbers[memory.n++] = records + place * step + 1;
		}
	}
	if (is_kept) {
		context->memory_after = (struct script_memory){(const unsigned char *)copy, n_bytes};
	}
	return memory;
}

void sender_weights_report(const struct rows *rows, const double *weights)
{
	struct rule_context *context = rows->context;
	if (context == nullptr) {
		return;
	}
	context->called = true;
	context->has_interval = false;
	context->has_weights = weights != nullptr;
	for (uint32_t i = 0; i < rows->n && weights != nullptr && context->weights != nullptr; i++) {
		context->weights[rows->senders[i]] = weights[i];
	}
}
