/* Linux's control groups, with which Slurm, systemd and containers limit the memory of a process. */
#ifndef BASE_SYSTEM_CONTROL_GROUPS_H
#define BASE_SYSTEM_CONTROL_GROUPS_H

#include <stdint.h>

/* The lowest limit, in bytes, of the process's groups and of all groups above them; UINT64_MAX: none. `list` is the file
 * that names the process's groups, and `root` is the folder in which the groups are mounted. */
uint64_t control_groups_memory(const char *list, const char *root);

#endif
