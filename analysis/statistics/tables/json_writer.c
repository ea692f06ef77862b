#include "json_writer.h"

#include <math.h>

void json_test(struct json *json, const char *name, const struct test *test)
{
	json_begin(json, name, '{');
	json_number(json, "statistic", test->statistic);
	if (!isnan(test->df)) {
		json_number(json, "df", test->df);
	}
	if (!isnan(test->df_error)) {
		json_number(json, "df_error", test->df_error);
	}
	json_number(json, "p", test->p);
	json_end(json, '}');
}

void json_kpi_begin(struct json *json, const struct kpi_data *data)
{
	json_begin(json, NULL, '{');
	json_text(json, "kpi", data->kpi);
	json_text(json, "unit", frame_column(&data->frame, data->kpi)->unit);
	json_text(json, "by", data->grouping.key);
}

void json_output_end(struct json *json)
{
	json_end(json, '}');
	fputc('\n', json->out);
}

void json_print_parts(const struct kpi_data *data, struct grid *parts, FILE *out)
{
	struct json json = {out, false};
	json_kpi_begin(&json, data);
	grid_print_json(parts, &json, "parts");
	json_output_end(&json);
}

void grid_part_row(struct grid *parts, const struct kpi_data *data, size_t part)
{
	grid_row(parts);
	grid_text(parts, CELL_WORDS, NAMED(.json = "part"), grouping_part_name(&data->grouping, part).text);
}
