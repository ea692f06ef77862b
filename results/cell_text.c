#include "cell_text.h"

#include "base/text.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

void cell_print(FILE *out, const struct column *column, union cell cell, int digits)
{
	switch (column->type) {
	case COLUMN_REAL:
		if (isnan(cell.real)) {
			fputs("NaN", out); /* printf would print nan or -nan */
		} else {
			fprintf(out, "%.*g", digits, cell.real);
		}
		break;
	case COLUMN_INT:
		fprintf(out, "%" PRId64, cell.integer);
		break;
	case COLUMN_STRING:
		text_print_line(out, cell.string, strlen(cell.string));
		break;
	}
}

void cell_print_csv(FILE *out, const struct column *column, union cell cell)
{
	if (column->type == COLUMN_STRING) {
		text_print_csv(out, cell.string, false);
	} else {
		cell_print(out, column, cell, 17);
	}
}
