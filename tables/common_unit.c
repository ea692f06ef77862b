#include "tables/common_unit.h"

#include <assert.h>

/* `sensor_g` and `sensor_t` may be names. Endings are units if all columns have units that agree, and one is longer. */
static bool words_count(const struct table_column *columns, size_t n)
{
	bool clear = false;
	for (size_t i = 0; i < n; i++) {
		if (columns[i].unit == NULL || !units_agree(columns[i].unit, columns[0].unit)) {
			return false;
		}
		clear = clear || columns[i].unit_origin > UNIT_FROM_WORD || columns[i].unit->name[1] != '\0';
	}
	return clear;
}

static const struct heading_unit *unit_of(const struct common_unit *common, const struct table_column *column)
{
	return column->unit_origin > UNIT_FROM_WORD || common->words_count ? column->unit : NULL;
}

const struct heading_unit *common_unit_from(const struct common_unit *common, const struct table_column *column)
{
	const struct heading_unit *unit = unit_of(common, column);
	if (unit == NULL || common->unit == NULL || !units_agree(unit, common->unit)) {
		return NULL;
	}
	return unit->size != common->unit->size || unit->zero != common->unit->zero ? unit : NULL;
}

struct common_unit common_unit_find(const struct table_column *columns, size_t n, const char *wanted)
{
	assert(n > 0);
	struct common_unit common = {.text = "", .words_count = words_count(columns, n), .odd = SIZE_MAX};
	size_t bare = SIZE_MAX;
	for (size_t i = 0; i < n; i++) {
		const struct heading_unit *unit = unit_of(&common, &columns[i]);
		if (unit == NULL) {
			bare = bare == SIZE_MAX ? i : bare;
		} else if (common.unit == NULL) {
			common.unit = unit;
			common.text = columns[i].unit_text;
			common.first = i;
		} else if (!units_agree(unit, common.unit) && common.odd == SIZE_MAX) {
			common.odd = i;
		}
		common.converts = common.converts || common_unit_from(&common, &columns[i]) != NULL;
	}
	const struct heading_unit *other = wanted == NULL ? NULL : unit_spelled(wanted);
	if (common.converts && other != NULL && units_agree(other, common.unit)) {
		common.unit = other;
		common.text = wanted;
	}
	common.odd = common.converts && common.odd == SIZE_MAX ? bare : common.odd;
	return common;
}

const struct heading_unit *column_sure_unit(const struct csv_table *table, size_t column)
{
	const struct table_column typed = table_column(table, column);
	const bool known = typed.unit_origin == UNIT_FROM_BRACKETS && typed.unit->dimension != UNIT_OTHER;
	return known || typed.unit_origin >= UNIT_FROM_CELLS ? typed.unit : NULL;
}
