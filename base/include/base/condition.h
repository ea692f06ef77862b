/* A condition on a run, as `search.while` writes it: `latency_p99_s < 500 ms`, or a single word such as `unsafe`. */
#ifndef BASE_CONDITION_H
#define BASE_CONDITION_H

#include <stdbool.h>
#include <stddef.h>

struct condition {
	char name[64]; /* of a KPI or a verdict */
	char sign[3];  /* "<", "<=", ">" or ">="; "": the name stands alone */
	double bound;  /* in `unit` */
	/* As in result files: "s", "1/s", "bytes", "bit/s" or "share". "": the bound is a plain number. */
	const char *unit;
};

/* False: the text has another form. */
[[nodiscard]] bool condition_parse(const char *text, struct condition *out);
/* False for NaN. The condition must have a sign. */
bool condition_holds(const struct condition *condition, double value);

/* A condition of `where`, such as `protocol=raft` or `attacks.0.count <= 2`. Its key begins the text. */
struct selector {
	int n_key;
	char sign[3];      /* "=", "!=", "<", "<=", ">" or ">="; "": the text has no sign or no key */
	const char *value; /* points into the text */
};

struct selector selector_of(const char *text);

#endif
