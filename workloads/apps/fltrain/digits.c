/* Reads the digits: a canonical Huffman code for the pixels (0 to 16), four bits for each image's label. */
#include "digits.h"

#include "base/embed.h"

#include <assert.h>
#include <pthread.h>
#include <stddef.h>
#include <string.h>

#define LEVELS 17
#define BITS_MAX 6

static const unsigned char lengths[LEVELS] = {1, 5, 5, 5, 5, 5, 6, 5, 5, 6, 5, 5, 5, 5, 5, 5, 4};

/* Each character holds six bits, as in base 64, except that `-` replaces `/`. */
static const unsigned char encoded[] = {
#embed "digits.txt" suffix(, 0)
};

struct bits {
	const char *at;
	unsigned value, n_left;
};

static unsigned next_bit(struct bits *bits)
{
	static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+-";
	if (bits->n_left == 0) {
		bits->at += strspn(bits->at, "\n");
		assert(*bits->at != '\0');
		bits->value = (unsigned)(strchr(digits, *bits->at++) - digits);
		bits->n_left = 6;
	}
	return bits->value >> --bits->n_left & 1;
}

/* Canonical codes of one length are consecutive numbers in the order of the levels. They begin after those of the
 * shorter codes. */
static unsigned next_level(struct bits *bits)
{
	unsigned code = 0, first = 0;
	for (unsigned length = 1; length <= BITS_MAX; length++) {
		unsigned rank = 0;
		code = code << 1 | next_bit(bits);
		first <<= 1;
		for (unsigned level = 0; level < LEVELS; level++) {
			if (lengths[level] == length && first + rank++ == code) {
				return level;
			}
		}
		first += rank;
	}
	assert(!"a code");
	return 0;
}

/* All runs of the process share the decoded images, which never change. */
static unsigned char levels[DIGITS_ROWS * DIGITS_PIXELS], classes[DIGITS_ROWS];

static void decode(void)
{
	struct bits bits = {.at = (const char *)encoded};
	for (size_t i = 0; i < DIGITS_ROWS; i++) {
		unsigned label = 0;
		for (size_t k = 0; k < DIGITS_PIXELS; k++) {
			levels[i * DIGITS_PIXELS + k] = (unsigned char)next_level(&bits);
		}
		for (int k = 0; k < 4; k++) {
			label = label << 1 | next_bit(&bits);
		}
		classes[i] = (unsigned char)label;
	}
}

void digits_read(double *pixels, double *labels)
{
	static pthread_once_t decoded = PTHREAD_ONCE_INIT;
	pthread_once(&decoded, decode);
	for (size_t i = 0; i < sizeof(levels); i++) {
		pixels[i] = levels[i] / 16.0;
	}
	for (size_t i = 0; i < DIGITS_ROWS; i++) {
		labels[i] = classes[i];
	}
}
