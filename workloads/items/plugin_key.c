/* Keys for plugins and their settings: see workloads/plugin_key.h. */
#include "workloads/plugin_key.h"

#include "base/param_kind.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

struct key_sink {
	struct content_sink sink;
	XXH3_state_t state;
};

static void add(struct content_sink *sink, const void *bytes, size_t n)
{
	XXH3_128bits_update(&((struct key_sink *)sink)->state, bytes, n);
}

static void begin(struct key_sink *sink, const uint64_t key[2])
{
	sink->sink = (struct content_sink){add};
	XXH3_INITSTATE(&sink->state);
	XXH3_128bits_reset(&sink->state);
	add(&sink->sink, key, 2 * sizeof(*key));
}

static void end(struct key_sink *sink, uint64_t key[2])
{
	XXH128_hash_t hash = XXH3_128bits_digest(&sink->state);
	key[0] = hash.low64;
	key[1] = hash.high64;
}

void key_add(uint64_t key[2], const void *bytes, size_t n)
{
	struct key_sink sink;
	begin(&sink, key);
	add(&sink.sink, bytes, n);
	end(&sink, key);
}

void key_add_plugin(uint64_t key[2], const struct plugin_value *value, bool (*counts)(const struct param *))
{
	struct key_sink sink;
	begin(&sink, key);
	plugin_content(value, counts, &sink.sink);
	end(&sink, key);
}

void key_add_content(
	uint64_t key[2], void (*write)(const void *context, struct content_sink *sink), const void *context)
{
	struct key_sink sink;
	begin(&sink, key);
	write(context, &sink.sink);
	end(&sink, key);
}
