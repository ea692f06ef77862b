/* Applies one registered rule to the rows of a file, without a run: `synod eval`. */
#ifndef LAB_EVAL_H
#define LAB_EVAL_H

#include <stdbool.h>
#include <stdio.h>

struct table_input; /* tables/input.h */

struct eval_request {
	const char *rule;        /* its name, or a Lua file */
	const char *against;     /* the aggregator that an adaptive attack optimises against; NULL: none */
	const char *const *sets; /* parameters of the rule, as KEY=VALUE */
	size_t n_sets;
	const char *const *columns; /* with the values; none: all columns of numbers but identifiers */
	size_t n_columns;
	long long n_faulty; /* below 0: the rule's default */
};

/* Is it the name of an array in NumPy's format? Each row of the result is then `#N`, a line feed, and N binary doubles. */
bool eval_is_array(const char *path);

/* Prints the result as rows of numbers. False: see input->error. A script that fails goes to script_report_to. */
bool eval_rule(const struct eval_request *request, struct table_input *input, FILE *out);

#endif
