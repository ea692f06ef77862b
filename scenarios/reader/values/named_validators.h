/* Sources' names in place of validators' numbers. A bare number is always a position, and `source 17` is the source whose
 * name is 17. */
#ifndef NAMED_VALIDATORS_H
#define NAMED_VALIDATORS_H

#include "params.h"

struct items_data;

/* The current point has the sources of these data. NULL: it has none. Call it when the number of validators is known. */
void names_use(struct reader *reader, const struct items_data *data);
/* In a training with `shards_by`, the names in that column serve as those of sources. */
void names_use_clients(struct reader *reader, const struct tree *root);

/* Is the value meant as a source's name? Notes a number that is also the name of another source. */
bool names_source(struct reader *reader, const struct tree *value, const struct key_path *path);
/* The validator that reports this source. False, after an error: there is none. */
[[nodiscard]] bool read_source(
	struct reader *reader, const struct tree *value, uint32_t *out, const struct key_path *path);
/* Reports a misplaced `same`, or a word that resembles one of the parameter's n `words` more than any source. False: the
 * value is neither. */
bool reports_slip_in_nodes(
	struct reader *reader, const struct tree *value, const char *const *words, size_t n, const struct key_path *path);

/* Is it a whole number with the unit "validator"? */
bool param_is_validator(const struct param *param);
/* The value with numbers in the place of names, if the parameter is one validator, or has a value for each and is given
 * as a map such as {north: 5, others: 1}. Otherwise `value` itself. NULL, after an error: a name is wrong or missing. */
const struct tree *without_names(
	struct reader *reader, const struct tree *value, const struct param *param, const struct key_path *path);

#endif
