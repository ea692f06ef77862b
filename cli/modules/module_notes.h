/* Notes on mistakes in modules, which would otherwise give wrong numbers in silence. Their codes begin with `module-`. The
 * notes on a module itself belong to the process, and every command prints them to standard error. */
#ifndef CLI_MODULE_NOTES_H
#define CLI_MODULE_NOTES_H

#include "base/note_list.h"

#include <stdint.h>

struct results_header;
struct scenario_file;
struct synod_module;

/* Checks the file of a module that has just been loaded, and watches its variables until the program ends. */
void module_notes_watch(const struct synod_module *module, const char *path);

/* May a run depend on earlier runs of this process, since a module has changed a variable or calls `rand`? */
bool modules_keep_state(void);

/* Returns a bit for each module, in the order of loading, whose variables have changed in this process. */
uint64_t modules_changed(void);
/* Takes over such bits from the workers of a sweep under MPI, which have loaded the same modules. */
void module_notes_hear(uint64_t changed_modules);
/* Has a module changed a variable in another process, whose runs this one has taken? */
bool modules_keep_state_elsewhere(void);

/* Takes over the notes on modules that a result has stored, since its runs took place in another process. */
void module_notes_keep(const struct results_header *header);
/* The same for runs that take the place of new ones. The warning on variables is then printed as after new runs. */
void module_notes_adopt(const struct results_header *header);

/* Adds the notes on the modules themselves. No run may be under way. */
void module_notes_add(struct note_list *notes);
/* Adds the notes on their plugins in this scenario. */
void module_notes_add_for(const struct scenario_file *file, struct note_list *notes);

bool module_has_protocol(const char *name);

#endif
