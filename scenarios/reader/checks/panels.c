/* Checks `panels`, `caption` and `case`, which only say how results are shown. analysis/figures/kinds/panels.c draws the panels. */
#include "scenario_file.h"

#include "base/condition.h"
#include "base/for_python.h"
#include "base/memory.h"
#include "base/sort_order.h"
#include "base/spelling.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define PANELS_MAX 6
#define ENTRIES_MAX 16
#define CAPTION_MAX 1500 /* bytes, which leaves room for the caveats */
#define EXAMPLE "write panels: [{kpi: mae, x: attacks.0.count, by: [aggregator], where: [protocol=pbft]}]"

/* A scalar is a list with one entry. */
static size_t n_entries(const struct tree *value)
{
	return value == NULL ? 0 : value->kind == TREE_LIST ? value->n : 1;
}

static const struct tree *entry_at(const struct tree *value, size_t i)
{
	return value->kind == TREE_LIST ? value->values[i] : value;
}

/* NULL: the key is not swept. */
static const struct sweep_key *swept_key(const struct sweep *sweep, const char *key, size_t length)
{
	for (size_t i = 0; i < sweep->n_keys; i++) {
		if (names_key(key, length, sweep->keys[i].path)) {
			return &sweep->keys[i];
		}
	}
	return NULL;
}

static bool is_bound(const char *text)
{
	const char *sign = strchr(text, '=');
	char *end = NULL;
	if (sign == NULL) {
		return strcmp(text, "f") == 0;
	}
	return sign > text && isfinite(strtod(sign + 1, &end)) && end > sign + 1;
}

static bool check_value(const char *name, const struct tree *value, struct diagnostics *diagnostics)
{
	const size_t most = is_one_of(name, "by|where|x") ? ENTRIES_MAX : strcmp(name, "kpi") == 0 ? 2 : 1;
	bool good = n_entries(value) <= most && (most > 1 || strcmp(name, "than") == 0 || value->kind == TREE_SCALAR);
	for (size_t i = 0; good && i < n_entries(value); i++) {
		good = entry_at(value, i)->kind == TREE_SCALAR;
	}
	if (!good && most == 1) {
		diagnostics_error(diagnostics, value->place, "a panel's `%s` must be one text", name);
	} else if (!good) {
		diagnostics_error(diagnostics, value->place, "a panel's `%s` must be a list of at most %zu texts", name, most);
	} else if (strcmp(name, "log") == 0 && !is_one_of(value->text, "x|y|xy")) {
		diagnostics_error(diagnostics, value->place, "a panel's `log` must be x, y or xy");
		good = false;
	} else if (strcmp(name, "bound") == 0 && !is_bound(value->text)) {
		diagnostics_error(diagnostics, value->place,
			"a panel's `bound` must be `f`, or a name and a number, such as `f = 3` or `y = 500 ms`");
		good = false;
	}
	for (size_t i = 0; good && is_one_of(name, "where|than") && i < n_entries(value); i++) {
		const char sign = selector_of(entry_at(value, i)->text).sign[0];
		good = sign == '=' || (sign != '\0' && strcmp(name, "where") == 0);
		if (!good) {
			diagnostics_error(diagnostics, entry_at(value, i)->place,
				"a panel's condition must be KEY=VALUE, or in `where` a comparison such as KEY<=2");
		}
	}
	return good;
}

static bool check_form(const struct tree *panel, struct diagnostics *diagnostics)
{
	for (size_t i = 0; panel->kind == TREE_MAP && i < panel->n; i++) {
		const char *name = panel->keys[i]->text;
		if (!is_one_of(name, "title|kpi|x|along|by|marks|where|than|log|bound")) {
			diagnostics_error(diagnostics, panel->keys[i]->place,
				"unknown key `%s`: a panel has title, kpi, x, along, by, marks, where, than, log and bound",
				excerpt(name).text);
			return false;
		}
		if (!check_value(name, panel->values[i], diagnostics)) {
			return false;
		}
	}
	if (panel->kind != TREE_MAP || n_entries(tree_get(panel, "kpi")) == 0 || n_entries(tree_get(panel, "x")) == 0) {
		diagnostics_error(diagnostics, panel->place, "a panel needs `kpi` and `x`");
		return false;
	}
	if (n_entries(tree_get(panel, "kpi")) > 1 && tree_get(panel, "marks")) {
		diagnostics_error(diagnostics, panel->place, "markers tell the two KPIs of this panel apart: remove `marks`");
		return false;
	}
	if (tree_get(panel, "than") && (n_entries(tree_get(panel, "kpi")) > 1 || tree_get(panel, "marks"))) {
		diagnostics_error(diagnostics, panel->place, "a panel with `than` has one KPI and no `marks`");
		return false;
	}
	return true;
}

/* Is the value a name that the key never has? A number has many spellings, which only the results can compare. */
static bool is_unswept_name(const struct sweep_key *key, const char *value)
{
	bool is = isalpha((unsigned char)value[0]) && strpbrk(value, ",|") == NULL;
	for (size_t i = 0; i < key->n && is; i++) {
		const struct swept_cell *cell = &key->cells[i];
		const bool is_scalar = cell->tree->kind == TREE_SCALAR;
		const char *written = is_scalar ? cell->tree->text : cell->tree->n == 0 ? "none" : cell->text;
		is = !same_word(value, strlen(value), written, strlen(written)) && strcmp(value, cell->text) != 0;
	}
	return is;
}

static void note_unswept(const struct sweep *sweep, const struct tree *panel, struct diagnostics *diagnostics)
{
	static const char *const names[] = {"along", "by", "marks", "where", "than", "x"};
	for (size_t k = 0; k < sizeof(names) / sizeof(names[0]); k++) {
		const struct tree *value = tree_get(panel, names[k]);
		const bool may_be_kpi = strcmp(names[k], "x") == 0 && n_entries(value) == 1;
		for (size_t i = 0; i < n_entries(value) && !may_be_kpi; i++) {
			const struct tree *entry = entry_at(value, i);
			const size_t length = (size_t)selector_of(entry->text).n_key;
			const struct sweep_key *key = swept_key(sweep, entry->text, length);
			if (strcmp(names[k], "where") == 0 &&
				(names_key(entry->text, length, "verdict") || names_key(entry->text, length, "overloaded"))) {
				continue;
			}
			if (key == NULL) {
				diagnostics_warning(
					diagnostics, entry->place, "this panel names `%.*s`, which is not swept", (int)length, entry->text);
			} else if (entry->text[length] == '=' && is_unswept_name(key, entry->text + length + 1)) {
				diagnostics_warning(diagnostics, entry->place,
					"this panel selects no run, since `%s` is not a swept value of `%s`",
					excerpt(entry->text + length + 1).text, key->path);
			}
		}
	}
}

static int compare_cells(const void *a, const void *b)
{
	return strcmp(((const struct swept_cell *)a)->text, ((const struct swept_cell *)b)->text);
}

static void refuse_equal_cases(const struct sweep_key *key, struct diagnostics *diagnostics)
{
	struct swept_cell *cells = memory_zeroed(key->n, sizeof(*cells));
	memcpy(cells, key->cells, key->n * sizeof(*cells));
	sort_stable(cells, key->n, sizeof(*cells), compare_cells);
	for (size_t i = 1; i < key->n; i++) {
		if (compare_cells(&cells[i - 1], &cells[i]) == 0) {
			diagnostics_error(diagnostics, cells[i].tree->place,
				"two cases have the name `%s`: give each a name of its own", excerpt(cells[i].text).text);
			break;
		}
	}
	free(cells);
}

void panels_check(const struct scenario_file *file, bool is_as_written, struct diagnostics *diagnostics)
{
	const struct tree *panels = tree_get(file->root, "panels");
	if (tree_get(file->root, "case") != NULL) {
		diagnostics_error(diagnostics, tree_get(file->root, "case")->place,
			FOR_CALLER(
				"`case` only names the combinations of `zip`, and cannot select one: run all, and use [[--where case=NAME]] "
				"with `show`, `plot` or `stats`"));
	}
	const struct sweep_key *cases = swept_key(&file->sweep, "case", strlen("case"));
	if (cases != NULL) {
		refuse_equal_cases(cases, diagnostics);
	}
	const struct tree *caption = tree_get(file->root, "caption");
	if (caption != NULL && (caption->kind != TREE_SCALAR || strlen(caption->text) > CAPTION_MAX)) {
		diagnostics_error(diagnostics, caption->place,
			"`caption` must be one text of at most %d bytes; put it in quotes if it contains a colon", CAPTION_MAX);
	}
	if (section_is_empty(panels)) {
		return;
	}
	if (n_entries(panels) > PANELS_MAX) {
		diagnostics_error(diagnostics, panels->place, "a figure has at most %d panels", PANELS_MAX);
		return;
	}
	for (size_t i = 0; i < n_entries(panels); i++) {
		if (!check_form(entry_at(panels, i), diagnostics)) {
			diagnostics_note(diagnostics, EXAMPLE);
		} else if (is_as_written) {
			note_unswept(&file->sweep, entry_at(panels, i), diagnostics);
		}
	}
}

const char *scenario_panel_kpi(const struct scenario_file *file, size_t index, uint32_t *line)
{
	const struct tree *panels = tree_get(file->root, "panels");
	for (size_t i = 0; !section_is_empty(panels) && i < n_entries(panels); i++) {
		const struct tree *kpis = tree_get(entry_at(panels, i), "kpi"), *x = tree_get(entry_at(panels, i), "x");
		*line = (index < n_entries(kpis) ? kpis : x)->place.line + 1;
		if (index < n_entries(kpis)) {
			return entry_at(kpis, index)->text;
		}
		index -= n_entries(kpis);
		const char *name = entry_at(x, 0)->text;
		if (n_entries(x) == 1 && swept_key(&file->sweep, name, strlen(name)) == NULL && index-- == 0) {
			return name;
		}
	}
	return NULL;
}
