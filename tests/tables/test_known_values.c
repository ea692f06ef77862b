/* Dates, durations, numbers, units, classes and network tables whose right values are known without the reader. */
#include "csv_number.h"
#include "dates.h"
#include "tables/classes.h"
#include "tables/network_tables.h"
#include "tables/times.h"
#include "tables/column_types.h"

#include "test.h"

#include <math.h>
#include <string.h>
#include <time.h>

#define N_OF(list) (sizeof(list) / sizeof((list)[0]))

/* NaN stands for a refusal. */
static void expect(const char *text, double value, double wanted)
{
	if (isnan(wanted) ? !isnan(value) : !(fabs(value - wanted) <= 1e-14 * fabs(wanted))) {
		fail_msg("`%s` gives %.17g instead of %.17g", text, value, wanted);
	}
}

static double seconds_of(const char *text, const char *format, bool stated)
{
	struct moment moment;
	const bool fits = date_read(text, &(struct date_form){format, .stated = stated}, &moment) == DATE_FITS;
	return fits ? (double)moment.seconds + moment.fraction : NAN;
}

/* The C library writes the dates. The step is 13 days and a little more than an hour, from 1600 to 2400. */
TEST(dates_agree_with_the_calendar_of_the_c_library)
{
	static const char *const formats[] = {"%F %T", "%A, %d %B %Y %I:%M:%S %p", "%Y %j %T", "%G-W%V-%u %T",
		"%Y %U %w %T", "%Y %W %a %T", "%C%y%m%d%H%M%S"};
	size_t n = 0;
	for (time_t now = -11676096000; now < 13569465600; now += 13 * 86400 + 3671) {
		const char *format = formats[n++ % N_OF(formats)];
		char text[80];
		struct tm time;
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
		strftime(text, sizeof(text), format, gmtime_r(&now, &time));
		expect(text, seconds_of(text, format, true), (double)now);
	}
}

/* 2000 began 10,957 days after 1970. */
#define Y2K 946684800.0

TEST(dates_at_their_limits)
{
	static const struct {
		const char *text, *format;
		double seconds;
	} cases[] = {{"2000-02-29", "%F", Y2K + 59 * 86400}, {"1900-02-29", "%F", NAN}, {"2000-04-31", "%F", NAN},
		{"2000-13-01", "%F", NAN}, {"2000-01-00", "%F", NAN}, {"1999 366", "%Y %j", NAN},
		{"1999-W53-1", "%G-W%V-%u", NAN}, {"Sat 2000-01-01", "%F", Y2K}, {"Sun 2000-01-01", "%F", NAN},
		{"1999-12-31 24:00", "%F", Y2K}, {"1999-12-31 24:00:01", "%F", NAN}, {"2000-01-01 00:60", "%F", NAN},
		{"2000-01-01 12:00 AM", "%F", Y2K}, {"2000-01-01 12:00 PM", "%F", Y2K + 43200},
		{"2000-01-01 1 am", "%F", Y2K + 3600}, {"2000-01-01 0:30 am", "%F", NAN}, {"2000-01-01 13:00 pm", "%F", NAN},
		{"2000-01-01T00:00:00,25Z", "%F", Y2K + 0.25}, {"2000-01-01 01:30+01:30", "%F", Y2K},
		{"2000-01-01 00:00-0059", "%F", Y2K + 3540}, {"2000-01-01 00:00-0060", "%F", NAN},
		{"2000-01-01 00:00+24", "%F", Y2K - 86400}, {"2000-01-01 00:00+25", "%F", NAN},
		{"2000-01-01 00:00+100", "%F", NAN}, {"2000-01-01 02:00 GMT+2", "%F", Y2K},
		{"2000-01-01 00:00 PST", "%F", Y2K + 28800}, {"2000-01-01 01:00 +01 CET", "%F", Y2K},
		{"69-01-01", "%y-%m-%d", -365 * 86400.0}, {"68-01-01", "%y-%m-%d", Y2K + (68 * 365 + 17) * 86400.0},
		{"1 Ja 2000", "%d %b %Y", NAN}, {"99-01-01", "%F", NAN}, {"946684800.5", "%s", Y2K + 0.5}, {"10:30", "", NAN},
		{"10:30:01", "", 37801}};
	for (size_t i = 0; i < N_OF(cases); i++) {
		expect(cases[i].text, seconds_of(cases[i].text, cases[i].format, false), cases[i].seconds);
	}
}

/* The second day's time is an hour earlier than the first day's. */
TEST(the_range_of_two_columns_is_that_of_their_sums)
{
	const struct stated_column day = {.type = TYPE_TIME, .format = "%Y%m%d"},
							   hour = {.type = TYPE_TIME, .format = "%H"};
	const struct table_column columns[] = {{.written = "day", .stated = &day}, {.written = "hour", .stated = &hour}};
	const struct csv_table table = {.n_rows = 2,
		.n_columns = 2,
		.cells = (double[]){20000101, 10, 20000102, 9},
		.types = &(struct table_types){columns}};
	struct column_times times;
	double times_s[2];
	assert_true(times_read(&table, &(struct times_request){(size_t[]){0, 1}, 2}, times_s, &times));
	expect("first", times.first_s + times.low_s, Y2K + 10 * 3600);
	expect("last", times.first_s + times.high_s, Y2K + 33 * 3600);
}

TEST(durations)
{
	static const struct {
		const char *text;
		double seconds;
	} cases[] = {{"1:30:00", 5400}, {"100:59:59.5", 363599.5}, {"-0:01:30", -90}, {"0:60:00", NAN}, {"0:00:60", NAN},
		{"1:30", NAN}, {"1:3:00", NAN}, {":30:00", NAN}, {"0:00:-1", NAN}, {"1 day", 86400}, {" day", NAN},
		{"2 days, 0:00:01", 172801}, {"-1 days +23:59:58.5", -1.5}, {"P1W2DT3H4M5.5S", 788645.5}, {"PT1M", 60},
		{"P1M", NAN}, {"PT1D", NAN}, {"PT", NAN}, {"PTS", NAN}, {"PT1.2.3S", NAN}};
	for (size_t i = 0; i < N_OF(cases); i++) {
		double seconds;
		expect(cases[i].text, duration_read(cases[i].text, &seconds) ? seconds : NAN, cases[i].seconds);
	}
}

TEST(decorated_numbers)
{
	static const struct {
		const char *text;
		struct number_marks marks;
		double value;
		const char *unit;
	} cases[] = {{"-$1,234.50", {'.', ","}, -1234.5, "$"}, {"(1.234,5 EUR)", {',', "."}, -1234.5, "EUR"},
		{"US$ (12,34,567)", {'.', ","}, -1234567, "US$"}, {"¢9", {'.'}, 9, "¢"}, {"¥−5", {'.'}, -5, "¥"},
		{"₠0", {'.'}, 0, "₠"}, {"CHF 100’000.5", {'.', "’"}, 100000.5, "CHF"}, {"1 000,5", {',', " "}, 1000.5, ""},
		{"+1e-100 m2", {'.'}, 1e-100, "m2"}, {"5. ms", {'.'}, 5, "ms"}, {"1234,567", {'.', ","}, NAN},
		{"0,123", {'.', ","}, NAN}, {",123", {'.', ","}, NAN}, {"1,23", {'.', ","}, NAN}, {"1.2.3", {'.'}, NAN},
		{"(-5)", {'.'}, NAN}, {"(5", {'.'}, NAN}, {"$5 kg", {'.'}, NAN}, {"5 m4", {'.'}, NAN}, {"3-4", {'.'}, NAN},
		{"1e1000", {'.'}, NAN}, {"ABC 5", {'.'}, NAN}, {"ABCD$5", {'.'}, NAN}};
	for (size_t i = 0; i < N_OF(cases); i++) {
		struct written_number number;
		double value;
		const bool fits = number_split(cases[i].text, NULL, &number) && number_value(&number, cases[i].marks, &value);
		expect(cases[i].text, fits ? value : NAN, cases[i].value);
		assert_true(!fits || strcmp(number.unit, cases[i].unit) == 0);
	}
}

/* The factors are those that define the units. */
TEST(units)
{
	static const struct {
		double value;
		const char *from, *to;
		double converted;
	} cases[] = {{2, "days", "min", 2880}, {1, "h", "ms", 3.6e6}, {1, "µs", "ns", 1000}, {1, "mile", "ft", 5280},
		{1, "ft", "inch", 12}, {1, "inch", "mm", 25.4}, {1, "km", "dm", 1e4}, {1, "m", "cm", 100}, {1, "lb", "oz", 16},
		{1, "lb", "g", 453.59237}, {1, "t", "kg", 1000}, {1, "GiB", "KiB", 1048576}, {1, "MiB", "KB", 1048.576},
		{1, "MB/s", "Mbps", 8}, {1, "GiB/s", "kbit/s", 8589934.592}, {1, "Gbit/s", "KB/s", 125000},
		{50, "%", "share", 0.5}, {212, "°F", "°C", 100}, {-40, "°C", "°F", -40}, {0, "°C", "K", 273.15},
		{1, "bar", "hPa", 1000}, {10, "m/s", "km/h", 36}, {1, "mph", "m/s", 0.44704}, {1, "m³", "ml", 1e6},
		{1, "MWh", "kWh", 1000}, {1, "ppm", "ppb", 1000}, {1, "kW", "kWh", NAN}, {1, "m", "min", NAN}};
	for (size_t i = 0; i < N_OF(cases); i++) {
		const struct heading_unit *from = unit_spelled(cases[i].from), *to = unit_spelled(cases[i].to);
		expect(cases[i].from, units_agree(from, to) ? unit_convert(cases[i].value, from, to) : NAN, cases[i].converted);
	}
}

/* The expected values are from Python's `unicodedata.normalize` and `str.casefold`. */
TEST(spellings_of_one_class)
{
	static const struct {
		const char *names[2];
		bool are_one;
	} cases[] = {{{"Cat", "cAT"}, true}, {{"Ab", "ab"}, false}, {{"Łódź", "ŁÓDŹ"}, true}, {{"Straße", "STRASSE"}, true},
		{{"οδός", "ΟΔΌΣ"}, true}, {{"Łó", "łó"}, false}, {{"\u0928\u093c", "\u0929"}, true}, {{"OK", "ok"}, true},
		{{"ÀÞa", "àþa"}, true}, {{"abc×", "abc÷"}, false}, {{"abcß", "abcÿ"}, false}, {{"ΑΩa", "αωa"}, true},
		{{"АЯa", "аяa"}, true}, {{"e\u0323\u0302", "\u1ec7"}, true}, {{"\u1100\u1161", "\uac00"}, true},
		{{"\u1112\u1175\u11c2", "\ud7a3"}, true}, {{"\u1100\u1161\u11a8", "\uac01"}, true},
		{{"\u1113\u1161", "\ud7a4"}, false}, {{"\u1100\u1176", "\uae4c"}, false}, {{"\uac00\u11c3", "\uac1c"}, false},
		{{"\uac01\u11a8", "\uac02"}, false}, {{"\u304b\u3099", "\u304c"}, true}};
	for (size_t i = 0; i < N_OF(cases); i++) {
		uint32_t same[2];
		expect(cases[i].names[0], classes_find_same(cases[i].names, 2, false, same) == 1, cases[i].are_one);
	}
}

TEST(network_tables_at_their_limits)
{
	static const struct {
		double cells[3];
		bool fits;
	} links[] = {{{0, 3, 0}, true}, {{3, 0, 9e11}, true}, {{0, 4, 1}}, {{-1, 2, 1}}, {{0.5, 2, 1}}, {{2, 2, 1}},
		{{0, 1, -0.1}}, {{0, 1, 1e12}}, {{0, 1, NAN}}};
	char error[256];
	for (size_t i = 0; i < N_OF(links); i++) {
		const struct csv_table table = {.n_rows = 1, .n_columns = 3, .cells = links[i].cells};
		assert_int_equal(link_rows_check(&table, 4, error), links[i].fits);
	}
	static const char *const names[] = {"use1", "apne1"}, *const swapped[] = {"apne1", "use1"};
	static const double delays[] = {0, 1, -0.1, INFINITY, NAN};
	for (size_t i = 0; i < N_OF(delays); i++) {
		const double cells[] = {0, 1, 1, delays[i]};
		assert_int_equal(regions_matrix_check(&(struct csv_table){2, 2, names, names, cells}, error), i < 2 || i == 4);
		assert_int_equal(delay_samples_check(&(struct csv_table){4, 1, .cells = cells}, error), i < 2);
	}
	const struct csv_table matrix = {2, 2, names, swapped, (double[]){0, 1, 1, 0}};
	assert_false(regions_matrix_check(&matrix, error));
	assert_false(regions_matrix_check(&(struct csv_table){1, 2, names, names, matrix.cells}, error));
	assert_false(regions_matrix_check(&(struct csv_table){2, 2, names, NULL, matrix.cells}, error));
	assert_false(regions_matrix_check(&(struct csv_table){0, 0, names, names}, error));
	assert_false(delay_samples_check(&(struct csv_table){0, 1}, error));
	assert_int_equal(region_row(&matrix, "AP-NorthEast-1"), 0);
	assert_int_equal(region_row(&matrix, "us-east-1"), 1);
	assert_int_equal(region_row(&matrix, "us-east-2"), 2);
}
