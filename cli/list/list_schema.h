/* A JSON Schema of scenarios, made from the registries, so that editors complete keys and show their help. */
#ifndef CLI_LIST_SCHEMA_H
#define CLI_LIST_SCHEMA_H

#include <stdio.h>

/* The schema knows every key, also in sweeps, the names of plugins and choices, and the ranges of plain numbers. It leaves units,
 * combinations and the parameters of scripts to `synod check`. It accepts what `check` accepts, unless a wrong setting is
 * replaced at every point of a sweep. */
void list_schema(FILE *out);

/* The comment that leads the YAML language server from a scenario to the schema in its folder. The name is relative, since a
 * scenario's text goes into result files. */
#define SCHEMA_FILE ".synod-schema.json"
#define SCHEMA_COMMENT "# yaml-language-server: $schema=./" SCHEMA_FILE "\n"

/* Writes that file beside the scenario. A failure gets a note, since the scenario works without it. */
void schema_write_beside(const char *scenario);

#endif
