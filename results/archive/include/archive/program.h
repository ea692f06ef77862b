/* What archives know of the program synod. Their README names its options, and their check starts it. */
#ifndef ARCHIVE_PROGRAM_H
#define ARCHIVE_PROGRAM_H

#include <stdbool.h>
#include <stddef.h>

#define MODULE_OPTION "--module"
#define ALLOW_OPTION "--allow-external"
#define ALLOW_PLACEHOLDER "[[" ALLOW_OPTION "|allow_external=True]]" /* for FOR_CALLER */
#define ALLOW_COMMAND_OPTION "--allow-command"
#define MODULES_MAX 16

struct archive_program {
	/* Reports one error. There may be several. */
	void (*complain)(const char *format, ...) __attribute__((format(printf, 1, 2)));
	/* The path of an installed folder or script, which the caller frees; NULL: there is none. */
	char *(*data_folder)(const char *name);
	char *(*shipped_script)(const char *name);
	/* Is it a complete option of `plot`, such as "--kpi=mae", that only changes what a figure shows? */
	bool (*is_figure_option)(const char *text);
	const char *version;
};

#endif
