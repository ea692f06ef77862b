/* The Python package tells the program that it is the caller. The program then words its messages for a user of Python, and
 * gives each a record of its kind (base/notice.h), so that the package need not read their words. */
#ifndef BASE_FOR_PYTHON_H
#define BASE_FOR_PYTHON_H

#define CALLER_VARIABLE "SYNOD_CALLER"

/* True if the package reads the output. */
bool is_called_by_python(void);

/* True if the user has called a function such as `synod.run`. With `synod.call`, the user writes a command line, and gets the
 * words of the command line. */
bool is_for_python(void);

/* Spells the placeholders in one of synod's own texts for the caller. The text may be a format of printf.
 *
 *     placeholder             command line        Python
 *     [[--kpi]]               --kpi               kpi=
 *     [[--kind line]]         --kind line         kind="line"
 *     [[--where KEY=VALUE]]   --where KEY=VALUE   where={"KEY": "VALUE"}
 *     [[synod list kpis]]     synod list kpis     synod.call("list", "kpis")
 *     [[--full|full=True]]    --full              full=True
 *
 * The result lasts until the end of the block. Do not use this for text that goes into a file, such as a caption or a stored
 * note, because files must not depend on the caller. */
#define FOR_CALLER(text) for_caller(text, (char[FOR_CALLER_BYTES]){})
#define FOR_CALLER_BYTES 1024
const char *for_caller(const char *text, char out[FOR_CALLER_BYTES]) __attribute__((format_arg(1)));

/* The same for the name of an option, such as "--kpi". */
#define OPTION_FOR_CALLER(name) option_for_caller(name, (char[FOR_CALLER_BYTES]){})
const char *option_for_caller(const char *name, char out[FOR_CALLER_BYTES]);

#endif
