/* Prints the figures of a case as a line of a table, or as a JSON object. */
#include "measure.h"

#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics_double.h>

static double median_of(const struct figure *figure)
{
	return gsl_stats_median_from_sorted_data(figure->values, 1, (size_t)figure->n);
}

static void print_object(struct printer *printer, const struct bench_key *keys, const struct figure *figures, int n)
{
	struct json *json = &printer->json;
	if (json->begun) {
		json->gap = "\n ";
	} else if (printer->is_list) {
		json_begin(json, NULL, '[');
	}
	json_begin(json, NULL, '{');
	for (; keys->name != NULL; keys++) {
		if (keys->text != NULL) {
			json_text(json, keys->name, keys->text);
		} else {
			json_formatted(json, keys->name, "%.15g", keys->number);
		}
	}
	for (const struct figure *figure = figures; figure < figures + n; figure++) {
		char name[100];
		json_formatted(json, figure->name, "%.6g", median_of(figure));
		snprintf(name, sizeof(name), "%s_min", figure->name);
		json_formatted(json, name, "%.6g", figure->values[0]);
		snprintf(name, sizeof(name), "%s_max", figure->name);
		json_formatted(json, name, "%.6g", figure->values[figure->n - 1]);
	}
	json_end(json, '}');
}

void bench_print(
	struct printer *printer, const char *row, const struct bench_key *keys, struct figure *figures, int n_figures)
{
	FILE *out = printer->json.out;
	for (int i = 0; i < n_figures; i++) {
		gsl_sort(figures[i].values, 1, (size_t)figures[i].n);
	}
	if (printer->as_json) {
		print_object(printer, keys, figures, n_figures);
	} else {
		fprintf(out, "%-34s", row);
		for (const struct figure *figure = figures; figure < figures + n_figures; figure++) {
			fprintf(out, "  %s %.4g", figure->name, median_of(figure));
			if (figure->values[0] != figure->values[figure->n - 1]) {
				fprintf(out, " (%.4g to %.4g)", figure->values[0], figure->values[figure->n - 1]);
			}
		}
		fputc('\n', out);
	}
	fflush(out);
}

void bench_end(struct printer *printer)
{
	if (printer->as_json && printer->is_list) {
		json_end(&printer->json, ']');
	}
	fputs(printer->as_json ? "\n" : "", printer->json.out);
}
