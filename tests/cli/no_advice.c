/* An empty stub in place of analysis/advice/. */
#include "advice/advice.h"

void advice_on_sweep(const struct summary *summary, struct note_list *notes)
{
}

void advice_on_defaults(const struct summary *summary, struct note_list *notes)
{
}

void advice_on_idle_keys(const struct summary *summary, struct diagnostics *diagnostics, struct note_list *notes)
{
}

void advice_on_comparison(const struct compare_request *request, struct results_file *results,
	const struct point_settings *settings, struct note_list *notes)
{
}

void advice_fit_to_table(const struct summary *summary, bool is_default, struct note_list *notes)
{
}
