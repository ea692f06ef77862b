/* An empty stub in place of analysis/advice/. */
#include "advice/advice.h"

void advice_on_sweep(const struct summary *summary, struct note_list *notes)
{
}

void advice_on_idle_keys(const struct summary *summary, struct diagnostics *diagnostics, struct note_list *notes)
{
}
