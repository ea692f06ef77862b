#include "latex_text.h"

#include "base/text.h"

#include <string.h>

static const char *const commands[][2] = {{"\\", "\\textbackslash{}"}, {"^", "\\textasciicircum{}"},
	{"~", "\\textasciitilde{}"}, {"<=", "$\\leq$"}, {">=", "$\\geq$"}, {"<", "$<$"}, {">", "$>$"}, {"|", "$|$"},
	{"`", "\\textasciigrave{}"}, {"\"", "''"}, {"±", "$\\pm$"}, {"†", "$\\dagger$"}, {"×", "$\\times$"},
	{"≤", "$\\leq$"}, {"≥", "$\\geq$"}, {"≈", "$\\approx$"}, {"∞", "$\\infty$"}, {"−", "$-$"}, {"–", "--"},
	{"…", "\\dots{}"}, {"µ", "$\\mu$"}, {"Δ", "$\\Delta$"}, {"α", "$\\alpha$"}, {"β", "$\\beta$"}, {"γ", "$\\gamma$"},
	{"δ", "$\\delta$"}, {"ε", "$\\varepsilon$"}, {"η", "$\\eta$"}, {"θ", "$\\theta$"}, {"κ", "$\\kappa$"},
	{"λ", "$\\lambda$"}, {"μ", "$\\mu$"}, {"π", "$\\pi$"}, {"ρ", "$\\rho$"}, {"σ", "$\\sigma$"}, {"τ", "$\\tau$"},
	{"φ", "$\\varphi$"}, {"ω", "$\\omega$"}};
#define N_COMMANDS (sizeof(commands) / sizeof(commands[0]))

static size_t find_command(const char *text)
{
	size_t i = 0;
	while (i < N_COMMANDS && strncmp(text, commands[i][0], strlen(commands[i][0])) != 0) {
		i++;
	}
	return i;
}

void latex_print_text(const char *text, size_t n, FILE *out)
{
	const char *first = text; /* LaTeX skips blanks when it looks for an optional argument */
	while (first < text + n && (unsigned char)*first <= ' ') {
		first++;
	}
	for (const char *c = text; c < text + n;) {
		const size_t command = find_command(c);
		size_t length = text_character(c, (size_t)(text + n - c));
		if (command < N_COMMANDS) {
			fputs(commands[command][1], out);
			length = strlen(commands[command][0]);
		} else if (length == 0 || (unsigned char)*c < ' ') {
			fputc((unsigned char)*c < 0x80 ? ' ' : '?', out);
			length = 1;
		} else if (strchr("#$%&_{}", *c) != NULL) {
			fprintf(out, "\\%c", *c);
		} else if (c == first && strchr("[(*", *c) != NULL) {
			fprintf(out, "{%c}", *c);
		} else if ((*c == '-' || *c == ',') && c[1] == *c) {
			fprintf(out, "%c{}", *c);
		} else {
			fwrite(c, 1, length, out);
		}
		c += length;
	}
}

double latex_width_pt(const char *text, size_t n)
{
	static const struct {
		const char *letters;
		double width_pt;
	} narrow[] = {{"ijl.,:;'![]", 2.6}, {" ", 3.1}, {"frstI()-", 3.7}, {"0123456789acegoz/", 4.7},
		{"bdhknpquvxy±", 5.2}, {"ABCDEFGHJKLNOPQRSTUVXYZmw%&+<=>_", 7.8}};
	/* Only the first byte of a character counts. The blanks around ± stand for the rest of its width. */
	const size_t n_narrow = sizeof(narrow) / sizeof(narrow[0]);
	double width_pt = 0;
	for (const char *c = text; c < text + n; c++) {
		size_t i = 0;
		while (i < n_narrow && strchr(narrow[i].letters, *c) == NULL) {
			i++;
		}
		if (((unsigned char)*c & 0xc0) != 0x80) {
			width_pt += i < n_narrow ? narrow[i].width_pt : 9.5;
		}
	}
	return width_pt;
}

void latex_print_note(const char *text, FILE *out)
{
	if (text[0] != '\0') {
		fputs("\\par\\smallskip\\noindent\\parbox{\\linewidth}{\\footnotesize ", out);
		latex_print_text(text, strlen(text), out);
		fputs("}\n", out);
	}
}

void latex_print_string(const char *text, FILE *out)
{
	latex_print_text(text, strlen(text), out);
}
