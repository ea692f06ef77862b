/* A model whose gradients and errors a program of the user computes (workloads/program.h).
 *
 * synod decides which rows a node learns from, and which rows test the model; the program knows the features. Weights and
 * test rows are part of a question only if they have changed since the last one. */
#ifndef FLTRAIN_EXTERNAL_MODEL_H
#define FLTRAIN_EXTERNAL_MODEL_H

#include "altered_rows.h"

#include "workloads/program.h"

struct external_settings {
	struct program_settings program;
	int64_t parameters;
	int labels; /* 0: classes, 1: numbers */
};

struct external_model {
	struct program *program;
	uint32_t n_parameters;
	double *weights; /* those that the program has */
	bool has_weights;
	struct samples tested; /* the rows of the last test */
	bool classifies;       /* the program has offered to answer the question `classify` */
	bool fits;             /* it trains a node itself, and answers the question `fit` instead of `gradient` */
};

/* Starts the program. Features of `data` are sent to it. NULL: it has its own data, and answers with the `labels` of all
 * its rows, of which there are *n_labels; NULL: the program has failed. */
struct external_model *external_begin(const struct external_settings *settings, struct program *program, uint64_t seed,
	const struct data *data, double **labels, uint32_t *n_labels, struct arena *arena);

/* As model_begin, model_loss and model_evaluate. After a failure of the program, the results are NaN and the run ends. */
void external_weights(const struct external_model *model, double *weights);
/* `alteration` may be NULL. The program must confirm one, since it could otherwise ignore it unnoticed. */
void external_gradient(struct external_model *model, const double *weights, const struct samples *samples,
	const struct alteration *alteration, double *gradient);
/* Who trains. */
struct external_client {
	uint32_t node; /* NODE_NONE: the rows are the trusted ones */
	uint32_t round;
	bool is_again; /* this training replaces the node's previous one */
};
/* The round's weights minus those after the program's own training. */
void external_fit(struct external_model *model, const double *weights, struct external_client client,
	const struct samples *samples, const struct alteration *alteration, double *update);
/* The *n numbers beyond the weights that belong to the model of this test, such as running statistics. */
const double *external_state(
	struct external_model *model, const double *weights, const struct samples *test, size_t *n, struct arena *arena);
/* Writes the predicted class of each sample. False: the program does not tell them. */
bool external_classify(
	struct external_model *model, const double *weights, const struct samples *samples, double *classes);
/* As trigger_success. */
double external_success(struct external_model *model, const double *weights, const struct trigger *trigger);
void external_evaluate(
	struct external_model *model, const double *weights, const struct samples *samples, struct evaluation *evaluation);

#endif
