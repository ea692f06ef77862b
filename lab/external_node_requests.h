/* Communication between the application and nodes that are external programs: protocols with external state
 * (sim/node.h). Replicas execute nothing in such runs. */
#ifndef LAB_EXTERNAL_NODE_REQUESTS_H
#define LAB_EXTERNAL_NODE_REQUESTS_H

#include "lab.h"

void external_request(const struct node *node, transaction_id transaction, char *out, size_t size);
[[nodiscard]] bool external_parse(struct node *node, transaction_id transaction, const struct program_answer *answer,
	uint64_t *result, char why[200]);
void external_answer(struct node *node, transaction_id transaction, uint64_t result);
void external_fail(struct node *node, const char *why);
bool external_wants_links(const struct node *node);
/* A note on a run that may have gone wrong because its programs rely on real clocks. "": none. */
const char *external_remark(const struct lab *lab);

#endif
