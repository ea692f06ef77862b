#include "engine/digest.h"

#include "base/memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <xxhash.h>

void digest_init(struct digest *digest)
{
	*digest = (struct digest){.state = must(XXH3_createState())};
	XXH3_128bits_reset(digest->state);
}

void digest_finish(struct digest *digest)
{
	XXH3_freeState(digest->state);
	digest->state = NULL;
}

void digest_flush(struct digest *digest)
{
	if (digest->before_flush != NULL) {
		digest->before_flush(digest);
	}
	XXH3_128bits_update(digest->state, digest->records, digest->n * sizeof(digest->records[0]));
	digest->n = 0;
}

void digest_text(struct digest *digest, char text[DIGEST_TEXT])
{
	digest_flush(digest);
	XXH128_hash_t hash = XXH3_128bits_digest(digest->state);
	snprintf(text, DIGEST_TEXT, "%016" PRIx64 "%016" PRIx64, (uint64_t)hash.high64, (uint64_t)hash.low64);
}
