/* The section "Reproduce these results" of a report.
 *
 * A result does not store the folder of its scenario, so `synod report` finds this folder by the checksums of the
 * input files. It looks in the current folder, in the folder of the result, and up to three levels below the current
 * folder. */
#include "report_parts.h"

#include "base/text.h"

#include <limits.h>
#include <string.h>

/* "again-fast" for a first file fast.h5, and "again2-fast" for a second one. The commands of all sections and of other reports
 * can then run in one folder. */
static void name_repetition(char name[PATH_MAX], const char *path, size_t file_i)
{
	const char *slash = strrchr(path, '/'), *base = slash == NULL ? path : slash + 1, *dot = strrchr(base, '.');
	snprintf(name, PATH_MAX, "again");
	if (file_i > 0) {
		text_append(name, PATH_MAX, "%zu", file_i + 1);
	}
	text_append(name, PATH_MAX, "-%.*s", (int)(dot == NULL ? strlen(base) : (size_t)(dot - base)), base);
}

static void print_commands(
	FILE *out, const struct report_request *request, size_t file_i, const struct results_header *header)
{
	char name[PATH_MAX], scenario[PATH_MAX] = "", result[PATH_MAX] = "";
	name_repetition(name, request->paths[file_i], file_i);
	text_append(scenario, sizeof(scenario), "%s%s.yaml", request->folders[file_i], name);
	text_append(result, sizeof(result), "%s.h5", name);
	fputs("<p>Go to the folder where you ran <code>synod report</code>, and save the scenario below as ", out);
	html_element(out, "code", scenario);
	fputs(". The following commands repeat its runs and compare them with this result. Use synod ", out);
	html_string(out, header->synod_version);
	fputs(" (source ", out);
	html_string(out, header->source);
	fputs(")", out);
	if (header->modules != NULL) {
		fputs(" with the modules ", out);
		html_string(out, header->modules);
	}
	fputs(" on Linux with the same versions of GSL and SLEEF:</p>\n<pre>synod run ", out);
	html_shell(out, scenario);
	const bool is_shard = header->shard != NULL && header->shard[strspn(header->shard, "0123456789/")] == '\0';
	if (is_shard) {
		fputs(" --shard ", out);
		html_shell(out, header->shard);
	}
	fputs(" -o ", out);
	html_shell(out, result);
	fputs("\nsynod diff ", out);
	html_shell(out, result);
	fputs(" ", out);
	html_shell(out, request->paths[file_i]);
	fputs("</pre>\n", out);
}

void report_reproduction(
	FILE *out, const struct report_request *request, size_t file_i, const struct results_header *header)
{
	char digest[33];
	print_commands(out, request, file_i, header);
	results_digest(request->paths[file_i], digest);
	if (digest[0] != '\0') {
		fprintf(out,
			"<p class=\"note\">Checksum (XXH3-128) of the result file, as recorded in its header: <code>%s</code></p>\n",
			digest);
	}
	if (header->inputs != NULL) {
		fputs("<p>The scenario reads these files, listed with their checksums (XXH3-128). "
			  "A relative path starts at the scenario's folder.</p>\n",
			out);
		html_element(out, "pre", header->inputs);
	}
	if (header->tables != NULL) {
		fputs("<p>The tables were read as follows:</p>\n", out);
		html_element(out, "pre", header->tables);
	}
	html_element(out, "pre", header->scenario);
}
