/* Lua's values as bytes: the content of messages, statements, timers' arguments and stored tables.
 *
 * Each value begins with a letter: i(nteger), d(ouble), s(tring), t(rue), f(alse), n(il), c(ertificate or fragment), or
 * `{`, which keys and values follow up to `}`. */
#ifndef PROTOCOLS_LUA_VALUES_H
#define PROTOCOLS_LUA_VALUES_H

#include "node.h"

#include "signatures.h"

#include <stdio.h>
#include <string.h>

#define VALUE_INTEGER_BYTES (1 + sizeof(lua_Integer))
#define VALUE_CERTIFICATE_BYTES (1 + sizeof(void *))

/* What values add to a message, beside their own bytes. */
struct load {
	uint64_t bytes; /* of transactions and certificates */
	uint64_t n_certificates, n_signatures;
};

/* A statement, which is a list of values, and the validators that have signed it. Scripts see its address as light user data,
 * which they cannot make themselves. It lives as long as the run, and only `sent` changes. */
struct certificate {
	uint64_t id;   /* for rules of a scenario: certificate_find */
	uint64_t hash; /* of the statement */
	const char *statement;
	size_t n_bytes;
	struct load content;              /* of the statement, with its own bytes */
	const struct scripted_kind *kind; /* the message that the statement's first value names; NULL: none */
	int64_t stake;
	uint32_t n_signers, maker;
	bool sent;
	double threshold;            /* that it has reached */
	struct certificate *earlier; /* of the same tally */
	const struct code *code;     /* fragments.h: it is the fragment `index` of this code; NULL: it is no fragment */
	uint32_t index;
	uint64_t signers[];
};

/* Writes into the buffer of the node whose function is running. */
struct writer {
	lua_State *lua;
	struct node *node;
	const char *what; /* for errors: "a message" */
	size_t n;
	size_t n_unsent; /* bytes that a real message would not have */
	struct load load;
	bool sends;      /* the values are a message */
	bool aggregated; /* the node sends one of its own certificates for the first time */
	lua_State *from; /* the state that has the values; errors are raised in `lua` */
};

static inline struct writer writer_make(lua_State *lua, struct node *node, const char *what)
{
	return (struct writer){.lua = lua, .node = node, .what = what, .from = lua};
}

static inline const char *writer_bytes(const struct writer *writer)
{
	return ((const struct scripted_node *)writer->node->state)->buffer;
}

static inline uint64_t writer_wire_bytes(const struct writer *writer)
{
	return writer->n - writer->n_unsent + writer->load.bytes;
}

/* Appends the value at the positive index `i` of the stack. `carries`: it is a transaction or a list of them. */
void value_put(struct writer *writer, int i, bool carries);
/* Writes the values from `first` to the top of the stack, and returns their hash. */
uint64_t values_put_all(struct writer *writer, int first);
/* The size of a transaction; 0: the number is none. */
uint32_t value_payload(const struct node *node, lua_Integer number);

/* These three return the end of the value. */
const char *value_push(lua_State *lua, const char *from);
const char *value_skip(const char *from);
const char *value_tell(const char *from, FILE *out);
/* A table's value for this key; NULL: it has none, or is no table. */
const char *value_entry(const char *table, const char *key);
/* Equal values have equal hashes, whatever the order in which their tables were filled. */
uint64_t values_hash(const char *from, size_t n);
/* The hash of earlier values, followed by these. */
uint64_t values_hash_more(uint64_t hash, const char *from, size_t n);

static inline const struct certificate *value_certificate(const char *from)
{
	const struct certificate *certificate;
	memcpy(&certificate, from + 1, sizeof(void *));
	return certificate;
}

static inline void value_set_certificate(char *to, const struct certificate *certificate)
{
	*to = 'c';
	memcpy(to + 1, &certificate, sizeof(void *));
}

/* certificates.c: adds `collect`, `collected`, `signed` and `verify` to the table on top of the stack. */
void scripted_add_certificates(lua_State *lua);
/* `statement` must live as long as the run. */
struct certificate *certificate_of_one(
	struct node *node, uint32_t signer, const char *statement, size_t n_bytes, struct load content);
/* Gives it an id. */
void certificate_register(struct node *node, struct certificate *certificate);
/* NULL: no certificate has this id. */
const struct certificate *certificate_find(const struct node *node, uint64_t id);

/* forge.c: a liar remembers the blocks that it has hashed, and the certificates that it has made or received. */
void scripted_liar_hashed(struct node *node, uint64_t hash, const char *values, size_t n);
void scripted_liar_saw(struct node *node, const struct certificate *certificate);
/* What a liar puts in place of a certificate, for CHANGE_PREVIOUS, CHANGE_NEXT and CHANGE_ZERO. */
const struct certificate *scripted_false_certificate(
	struct node *node, const struct certificate *honest, enum script_change change);

#endif
