/* Writes JSON objects and lists, with commas where they are needed. Numbers have 17 significant digits; null: not finite. */
#ifndef BASE_JSON_H
#define BASE_JSON_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct json {
	FILE *out;
	bool begun;      /* the innermost object or list has an element */
	bool compact;    /* no blanks after commas and colons */
	const char *gap; /* white space before the next element or closing bracket only, such as a line break */
};

/* `name`: NULL in a list, and of the outermost. `bracket`: '{' or '['. */
void json_begin(struct json *json, const char *name, char bracket);
void json_end(struct json *json, char bracket);
void json_number(struct json *json, const char *name, double value);
#define json_numbers(json, ...) json_members(json, (const struct json_member[]){__VA_ARGS__, {NULL, 0}})
struct json_member {
	const char *name; /* NULL: the end */
	double value;
};
void json_members(struct json *json, const struct json_member *members);
void json_text(struct json *json, const char *name, const char *value);
void json_whole(struct json *json, const char *name, int64_t value);
/* These write a whole list. */
void json_texts(struct json *json, const char *name, const char *const *texts, size_t n);
void json_reals(struct json *json, const char *name, const double *numbers, size_t n);
/* A value whose text the caller chooses: a number with fixed digits, or JSON that is already written. */
void json_formatted(struct json *json, const char *name, const char *format, ...) __attribute__((format(printf, 3, 4)));

#endif
