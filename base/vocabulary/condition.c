#include "base/condition.h"

#include "base/quantity.h"

#include <assert.h>
#include <string.h>

static bool read_bound(const char *text, struct condition *out)
{
	int64_t whole;
	if (quantity_real(text, &out->bound) == QUANTITY_FINE) {
		out->unit = "";
	} else if (quantity_percent(text, &out->bound) == QUANTITY_FINE) {
		out->unit = "share";
	} else if (quantity_duration(text, &whole) == QUANTITY_FINE) {
		out->unit = "s";
		out->bound = (double)whole / 1e9;
	} else if (quantity_bytes(text, &whole) == QUANTITY_FINE) {
		out->unit = "bytes";
		out->bound = (double)whole;
	} else if (quantity_rate(text, &out->bound) == QUANTITY_FINE) {
		out->unit = "1/s";
	} else if (quantity_bandwidth(text, &out->bound) == QUANTITY_FINE) {
		out->unit = "bit/s";
	} else {
		return false;
	}
	return true;
}

bool condition_parse(const char *text, struct condition *out)
{
	*out = (struct condition){.unit = ""};
	size_t n = strcspn(text, " <>=");
	if (n == 0 || n >= sizeof(out->name)) {
		return false;
	}
	memcpy(out->name, text, n);
	text += n + strspn(text + n, " ");
	if (*text != '<' && *text != '>') {
		return *text == '\0';
	}
	n = 1 + (text[1] == '=');
	memcpy(out->sign, text, n);
	return read_bound(text + n + strspn(text + n, " "), out);
}

bool condition_holds(const struct condition *condition, double value)
{
	assert(condition->sign[0] != '\0');
	if (value == condition->bound) {
		return condition->sign[1] == '=';
	}
	return condition->sign[0] == '<' ? value < condition->bound : value > condition->bound;
}

struct selector selector_of(const char *text)
{
	const char *sign = text + strcspn(text, "<>=");
	if (*sign == '=' && sign > text && sign[-1] == '!') {
		sign--;
	}
	struct selector selector = {(int)(sign - text), .value = ""};
	while (selector.n_key > 0 && text[selector.n_key - 1] == ' ') {
		selector.n_key--;
	}
	if (*sign != '\0' && selector.n_key > 0) {
		const size_t n = *sign != '=' && sign[1] == '=' ? 2 : 1;
		memcpy(selector.sign, sign, n);
		selector.value = sign + n + strspn(sign + n, " ");
	}
	return selector;
}
