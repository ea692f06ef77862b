/* What `synod stats --json` says of one table, number by number, against R 4.2.2 and 4.6.1: each comment is the
 * command, after the definitions of test_tests.c. */
#include "sweep_file.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static const char *const names[] = {"group", "row", "column", "subject", "value"};
static const char *const values[4][8] = {{"12.1", "11.4", "13.2", "12.8", "11.9", "12.5", "13.0", "12.2"},
	{"13.4", "12.9", "14.1", "13.8", "13.1", "13.9", "14.4", "13.0"},
	{"12.6", "12.0", "13.5", "12.9", "12.3", "13.1", "13.3", "12.4"},
	{"15.2", "13.9", "16.8", "14.4", "15.9", "13.2", "17.1", "14.8"}};

static char *printed(const char *by, const char *beside, const char *pair)
{
	static const char *const groups[] = {"A", "B", "C", "D"};
	static const char *const rows[] = {"AB", "CD"}, *const columns[] = {"AC", "BD"};
	static const char *const subjects[] = {"1", "2", "3", "4", "5", "6", "7", "8"};
	const char *cells[32 * 5];
	for (size_t i = 0; i < 32; i++) {
		const char *const row[] = {
			groups[i / 8], rows[i / 16], columns[i / 8 % 2], subjects[i % 8], values[i / 8][i % 8]};
		memcpy(&cells[i * 5], row, sizeof(row));
	}
	const struct sheet sheet = {32, 5, names, cells};
	struct compare_request request = {.sheet = &sheet,
		.kpi = "value",
		.by = {by, beside},
		.n_by = beside == NULL ? 1 : 2,
		.pair = pair,
		.format = COMPARE_JSON};
	return compared(NULL, request, 0);
}

/* The first number behind both texts, `name` behind `after`, to nine digits. */
static void assert_number(const char *text, const char *after, const char *name, double expected)
{
	const char *at = strstr(text, after);
	at = at == NULL ? NULL : strstr(at, name);
	double value = at == NULL ? NAN : strtod(at + strlen(name), NULL);
	if (!(fabs(value - expected) <= 1e-9 * fabs(expected))) {
		print_error("%s %s: %.12g, expected %.12g\n", after, name, value, expected);
		fail();
	}
}

#define PAIR(a, b) "\"first\": \"" a "\", \"second\": \"" b "\""

TEST(test_independent)
{
	char *text = printed("group", NULL, NULL);
	/* t.test(B, A) */
	assert_number(text, PAIR("A", "B"), "\"welch\": {\"statistic\": ", 4.09737314006795);
	assert_number(text, "\"welch\": {\"statistic\": ", "\"p\": ", 0.00110269567450099);
	/* summary(aov(x ~ g)) */
	assert_number(text, "\"anova\"", "\"statistic\": ", 17.1840723638434);
	assert_number(text, "\"anova\"", "\"p\": ", 1.59011061350824e-06);
	/* oneway.test(x ~ g) */
	assert_number(text, "\"welch_anova\"", "\"statistic\": ", 11.7166652093986);
	assert_number(text, "\"welch_anova\"", "\"p\": ", 0.00031258243100354);
	/* kruskal.test(x, g) */
	assert_number(text, "\"kruskal_wallis\"", "\"statistic\": ", 20.7636009174312);
	assert_number(text, "\"kruskal_wallis\"", "\"p\": ", 0.00011787246638668);
	/* z <- abs(x - tapply(x, g, median)[g]); summary(aov(z ~ g)) */
	assert_number(text, "\"brown_forsythe\"", "\"statistic\": ", 4.0983542011182);
	assert_number(text, "\"brown_forsythe\"", "\"p\": ", 0.0156941945665863);
	/* a <- anova(lm(x ~ g)); a[1, 2] / sum(a[, 2]); (a[1, 2] - 3 * a[2, 3]) / (sum(a[, 2]) + a[2, 3]) */
	assert_number(text, "\"eta_squared\"", ": ", 0.6480299226885893);
	assert_number(text, "\"omega_squared\"", ": ", 0.6027421571322);
	/* (mean(B) - mean(A)) / sqrt((var(A) + var(B)) / 2); times 1 - 3 / 55 */
	assert_number(text, PAIR("A", "B"), "\"cohen_d\": ", 2.04868657003397);
	assert_number(text, PAIR("A", "B"), "\"hedges_g\": ", 2.04868657003397 * 52 / 55);
	assert_number(text, PAIR("A", "D"), "\"cliff_delta\": ", .984375); /* 63.5 of 64 pairs */
	/* sort(D)[qbinom(c(.025, .975), 8, .5) + c(0, 1)] */
	assert_number(text, "\"value\": \"D\"", "\"median_low\": ", 13.2);
	assert_number(text, "\"value\": \"D\"", "\"median_high\": ", 17.1);
	free(text);
	text = printed("row", "column", NULL);
	/* summary(aov(x ~ row * column)) */
	assert_number(text, "\"of_rows\"", "\"statistic\": ", 10.9142260737555);
	assert_number(text, "\"of_columns\"", "\"statistic\": ", 36.4718198494528);
	assert_number(text, "\"interaction\"", "\"statistic\": ", 4.16617116832181);
	free(text);
}

TEST(test_paired)
{
	char *text = printed("group", NULL, "subject");
	/* t.test(B, A, paired = TRUE)$p.value; mean(B - A) / sd(B - A) */
	assert_number(text, PAIR("A", "B"), "\"paired_t_p\": ", 3.749273350680167e-06);
	assert_number(text, PAIR("A", "B"), "\"cohen_dz\": ", 4.588935969626657);
	/* shapiro.test(D - A)$p.value; shapiro.test(resid(lm(x ~ g + s)))$p.value */
	assert_number(text, PAIR("A", "D"), "\"shapiro_wilk_p\": ", 0.5908559551425531);
	assert_number(text, "\"together\"", "\"residuals_shapiro_wilk_p\": ", 0.04826662295441199);
	/* summary(aov(x ~ g + Error(s))); friedman.test(matrix(x, ncol = 4)) */
	assert_number(text, "\"repeated_measures_anova\"", "\"statistic\": ", 31.9190459405475);
	assert_number(text, "\"friedman\"", "\"statistic\": ", 22.95);
	free(text);
}
