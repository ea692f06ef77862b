/* The README of an archive: what a reviewer finds in it, and how to repeat the results. */
#include "pack_readme.h"

#include "zip.h"

#include "archive/program.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/unicode.h"

#include <stdio.h>

static void print_commands(FILE *out, const struct packed *packed, const char *file)
{
	for (size_t i = 0; i < packed->n_modules; i++) {
		const char *name = packed->modules[i];
		fprintf(out, "    cc -O2 -shared -fPIC $(pkg-config --cflags synod) modules/%s/*.c -o %s.so\n", name, name);
	}
	fputs("    synod verify ", out);
	text_print_shell(out, file);
	for (size_t i = 0; i < packed->n_modules; i++) {
		fprintf(out, " " MODULE_OPTION " ./%s.so", packed->modules[i]);
	}
	fprintf(out, "%s\n", packed->starts_programs ? " " ALLOW_OPTION : "");
}

char *pack_readme(const struct packed *packed)
{
	const struct results_header *header = packed->header;
	const bool has_code = packed->n_modules > 0 || packed->starts_programs;
	char *text = NULL, file[ZIP_NAME];
	size_t n_bytes;
	FILE *out = must(open_memstream(&text, &n_bytes));
	snprintf(file, sizeof(file), "%s.h5", packed->name);
	fprintf(out,
		"This archive contains the results of %llu simulated run%s, and the files needed to repeat them.\n"
		"They were produced by synod %s (%s), a simulator of consensus protocols.\n\n"
		"CHECK THE RESULTS\n\n"
		"This command runs all simulations again and compares all numbers%s:\n\n    synod verify ",
		(unsigned long long)packed->n_runs, packed->n_runs == 1 ? "" : "s", header->synod_version, header->source,
		packed->figures[0] == '\0' ? "" : ", also those in the figures");
	snprintf(file, sizeof(file), "%s.zip", packed->name);
	text_print_shell(out, file);
	fprintf(out, "%s\n\n", has_code ? " " ALLOW_OPTION : "");
	if (has_code) {
		fputs("The archive contains code that this command runs. Read the code first.\n\n", out);
	}
	fputs(
		"A later version of synod may correct errors, and then shows which numbers change. To get exactly the stored\n"
		"numbers, build the version and commit that the second line of this file names.\n\n",
		out);
	fputs("To check the result file of the unpacked archive instead, run this in the folder of this README:\n\n", out);
	snprintf(file, sizeof(file), "%s.h5", packed->name);
	print_commands(out, packed, file);
	if (!has_code) {
		fputs("\nTo see whether the results and claims depend on chance, run the scenario with another seed:\n\n"
			  "    synod run scenario.yaml --set seed=SEED\n",
			out);
	}
	fputs("\nFIGURES\n\n", out);
	if (packed->figures[0] == '\0') {
		fputs("    synod plot ", out);
		text_print_shell(out, file);
		fputs(" -o drawn\n", out);
	}
	fprintf(out, "%s\nPAPERS BEHIND THE SIMULATED PROTOCOLS AND ATTACKS\n\n    synod cite ", packed->figures);
	text_print_shell(out, file);
	fputs("\n\nFILES\n\n", out);
	fprintf(out, "    %-*s  the results: `synod show` prints them, and any HDF5 tool reads them\n",
		unicode_field(file, 20), file);
	fprintf(out, "    %-20s  the settings of the simulations\n%s", "scenario.yaml", packed->files);
	if (packed->figures[0] != '\0') {
		fprintf(out, "    %-20s  the data of the figures, and scripts that draw them with gnuplot\n", "figures/");
	}
	for (size_t i = 0; i < packed->n_modules; i++) {
		snprintf(file, sizeof(file), "modules/%s/", packed->modules[i]);
		fprintf(out, "    %-*s  the source code of a module, which extends synod\n", unicode_field(file, 20), file);
	}
	if (packed->programs[0] != '\0') {
		fprintf(out,
			"\nPROGRAMS\n\nThe simulations also need these programs, which must be installed on your computer:\n\n%s",
			packed->programs);
	}
	fclose(out);
	return text;
}
