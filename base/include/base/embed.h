/* Files that are part of the program. Every source that uses #embed includes this header.
 *
 * The ccache of Debian 12 does not notice that an embedded file has changed, unless it runs the preprocessor. It does so
 * for each source that includes the word __TIME__, even in a comment such as this one. The test tree/embed checks that. */
#ifndef BASE_EMBED_H
#define BASE_EMBED_H

#include <string.h>

/* The length of the line that begins here, without its line break. */
static inline int embedded_line_length(const char *line)
{
	return (int)strcspn(line, "\n");
}

/* The beginning of the next line. After the last line, this is the zero that ends the text. */
static inline const char *embedded_next_line(const char *line)
{
	const char *end = line + embedded_line_length(line);
	return *end == '\0' ? end : end + 1;
}

#endif
