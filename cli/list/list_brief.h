/* The short form of long lists, which a terminal gets: one line for each name, in groups, with the usual names first. */
#ifndef CLI_LIST_BRIEF_H
#define CLI_LIST_BRIEF_H

#include <stdbool.h>
#include <stddef.h>

/* An empty list is zeroed except for its name. It owns copies of all texts. */
struct brief_list {
	const char *name; /* as `synod list` takes it */
	struct brief_entry *entries;
	size_t n, room;
	int width; /* of the column of names */
};

/* `part` follows the list's name in the heading of the entry's group, unless the table of groups names the entry. It may be
 * empty. */
void brief_add(struct brief_list *list, const char *name, const char *summary, const char *part);
/* Prints the list and how to get the details, and releases the list. */
void brief_print(struct brief_list *list);
/* Calls a function that prints a list in its own order, and cuts the indented lines to the terminal's width. */
void brief_print_lines(const char *list, void (*print)(void));
/* Is the name in the first group of the list? */
bool brief_is_usual(const char *list, const char *name);

#endif
