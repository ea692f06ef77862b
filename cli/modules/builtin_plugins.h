/* The built-in plugins of the program. */
#ifndef CLI_BUILTIN_H
#define CLI_BUILTIN_H

/* Adds them to their registries. Called once, before the registries are read. */
void builtin_add(void);

#endif
