#include "csv_argument.h"

#include "scenarios/table_statement.h"
#include "tables/groups.h"

int table_failed(const struct table_input *input)
{
	if (input->error[0] != '\0') {
		complain("%s", input->error);
	}
	return input->unreadable ? EXIT_ENVIRONMENT : EXIT_USAGE;
}

bool table_options_read(const struct option_values values[2], struct table_input *input, struct arena *arena)
{
	input->statement = table_statement_parse(option_last(&values[0]), option_last(&values[1]), arena, stderr);
	return input->statement != NULL;
}

int stats_table_read(const struct option_values table_options[2], struct compare_request *request, struct sheet *sheet,
	struct arena *arena)
{
	struct table_input input = {.path = request->paths[0], .notes = stderr};
	const struct groups_request columns = {&request->kpi, &request->pair, request->by, request->n_by};
	struct groups groups;
	if (!table_options_read(table_options, &input, arena) || !groups_read(&input, &columns, &groups, arena)) {
		return table_failed(&input);
	}
	*sheet = (struct sheet){groups.n_rows, groups.n_columns, groups.names, groups.cells, groups.values};
	return EXIT_DONE;
}
