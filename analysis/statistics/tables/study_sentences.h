/* A line for each setting of a search or a sample. Keys and KPIs stand between backticks. */
#ifndef ANALYSIS_STUDY_SENTENCES_H
#define ANALYSIS_STUDY_SENTENCES_H

#include "runs/frame.h"

struct limits;
struct influence;

void limit_sentences(const struct limits *limits, FILE *out);
void influence_sentences(const struct influence *influence, const char *kpi, FILE *out);

/* The share of corrupted decisions if it varies, otherwise the mean latency. */
const char *influence_default_kpi(const struct frame *frame);

#endif
