/* Joins the tokens of libyaml's scanner, which has already removed the quotes and escapes. */
#include "unquoted.h"

#include "base/memory.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

static void print_scalar(const char *text, FILE *out)
{
	for (; *text != '\0'; text++) {
		if (strchr("{}[]:,\"'\\", *text) != NULL) {
			fprintf(out, "\\%02x", (unsigned char)*text);
		} else {
			fputc(*text, out);
		}
	}
}

/* Returns false for a token that has no place in a value, such as an anchor. */
static bool print_token(const yaml_token_t *token, FILE *out)
{
	static const char *const signs[YAML_SCALAR_TOKEN] = {
		[YAML_STREAM_START_TOKEN] = "",
		[YAML_STREAM_END_TOKEN] = "",
		[YAML_FLOW_SEQUENCE_START_TOKEN] = "[",
		[YAML_FLOW_SEQUENCE_END_TOKEN] = "]",
		[YAML_FLOW_MAPPING_START_TOKEN] = "{",
		[YAML_FLOW_MAPPING_END_TOKEN] = "}",
		[YAML_FLOW_ENTRY_TOKEN] = ", ",
		[YAML_KEY_TOKEN] = "",
		[YAML_VALUE_TOKEN] = ": ",
	};
	if (token->type == YAML_SCALAR_TOKEN) {
		print_scalar((const char *)token->data.scalar.value, out);
		return true;
	}
	if (token->type > YAML_SCALAR_TOKEN || signs[token->type] == NULL) {
		return false;
	}
	fputs(signs[token->type], out);
	return true;
}

char *value_unquoted(const char *value)
{
	if (value[0] != '{' && value[0] != '[') {
		return NULL;
	}
	yaml_parser_t parser;
	if (!yaml_parser_initialize(&parser)) {
		out_of_memory("libyaml");
	}
	yaml_parser_set_input_string(&parser, (const unsigned char *)value, strlen(value));
	char *text = NULL;
	size_t n_bytes = 0;
	FILE *out = must(open_memstream(&text, &n_bytes));
	bool is_good = true;
	for (bool has_ended = false; is_good && !has_ended;) {
		yaml_token_t token;
		is_good = yaml_parser_scan(&parser, &token) && print_token(&token, out);
		has_ended = token.type == YAML_STREAM_END_TOKEN;
		yaml_token_delete(&token);
	}
	fclose(out);
	yaml_parser_delete(&parser);
	if (!is_good) {
		free(text);
		return NULL;
	}
	return text;
}
