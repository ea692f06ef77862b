/* Poisoning of recycled memory. A build with -Db_sanitize=address stops at the first access to it. In other
 * builds these macros do nothing. */
#ifndef SIM_POISON_H
#define SIM_POISON_H

#include <stdbool.h>

#ifdef __SANITIZE_ADDRESS__
#define SIM_POISONS 1
#endif

/* Should poisoned memory stay poisoned instead of being reused? After reuse, a late access would read another
 * object's data without an error. */
#ifdef SIM_POISONS
#define POISONED_FOR_GOOD true
#else
#define POISONED_FOR_GOOD false
#endif

#ifdef SIM_POISONS
#include <sanitizer/asan_interface.h>
#define poison(memory, size) __asan_poison_memory_region((memory), (size))
#define unpoison(memory, size) __asan_unpoison_memory_region((memory), (size))
#else
#define poison(memory, size) ((void)0)
#define unpoison(memory, size) ((void)0)
#endif

#endif
