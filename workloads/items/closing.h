/* The functions of closing.c that modules cannot call. held.h has the others. */
#ifndef ITEMS_CLOSING_H
#define ITEMS_CLOSING_H

#include "held.h"

/* Like closing_decide_alone for an item below `min_reports`, whose predictions reach only the scorer. */
void closing_score_alone(const struct application *application, const struct scoring *given, struct closing_room *room);

/* The largest f up to n_faulty with which the aggregator decides from n reports, or 0. */
uint32_t closing_faulty_within(const struct application_settings *settings, uint32_t n_faulty, uint32_t n);

#endif
