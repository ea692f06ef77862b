/* One form for a list or map in YAML or JSON, whichever of its texts the writer has quoted. */
#ifndef RESULTS_UNQUOTED_H
#define RESULTS_UNQUOTED_H

/* Rewrites `{"town":"Z\u00fcrich"}` as `{town: Zürich}`. Punctuation within a text is escaped, so `["a, b"]` differs from
 * `[a, b]`. The result is only for comparisons, and the caller frees it. Returns NULL unless the value is a list or map in
 * brackets. */
char *value_unquoted(const char *value);

#endif
