/* The classes or statuses of an application on items, for attacks that send another one. */
#ifndef ATTACKS_CLASSES_H
#define ATTACKS_CLASSES_H

#include "workloads/items.h"

#pragma GCC visibility push(default)

/* 0: the values are numbers, or `workload` is NULL. */
static inline uint32_t classes_count(const struct items_app *workload)
{
	return workload != NULL && workload->statuses != NULL ? 2 : items_n_classes(workload);
}

/* Finds a class by its name. False, with a sentence: there is none. */
bool class_named(const struct items_app *workload, const char *name, uint32_t *class, char error[256]);

#pragma GCC visibility pop

#endif
