/* A digest of the labels of rows, by which two tables are compared. */
#ifndef TABLES_ROW_LABELS_H
#define TABLES_ROW_LABELS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>

/* Begins with zeros. */
struct row_labels {
	uint64_t hash, next;
	bool any, skips; /* some label is not empty; they are not 0, 1, 2 or 1, 2, 3 and so on */
};

static inline void row_labels_add(struct row_labels *labels, const char *label)
{
	char *end;
	const uint64_t number = strtoull(label, &end, 10);
	labels->skips |= end == label || *end != '\0' || (number != labels->next && (labels->any || number != 1));
	labels->next = number + 1;
	labels->any |= *label != '\0';
	do {
		labels->hash = (labels->hash ^ (unsigned char)*label) * UINT64_C(0x100000001b3);
	} while (*label++ != '\0');
}

/* 0: there are no labels. All labels that only count the rows have one digest. */
static inline uint64_t row_labels_digest(const struct row_labels *labels)
{
	return labels->skips && labels->any ? labels->hash : labels->any;
}

#endif
