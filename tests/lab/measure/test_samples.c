/* Samples of time: in order, whatever they are. */

#include "study.h"
#include "measure/sample_array.h"
#include "sim/random.h"

TEST(sorted_as_numbers)
{
	static const uint64_t spans[] = {1, 2, 2047, 2048, 1000000, UINT64_C(1) << 44, UINT64_MAX};
	struct random_stream stream = random_stream_make(1, RANDOM_ANALYSIS, 0);
	for (size_t s = 0; s < sizeof(spans) / sizeof(spans[0]); s++) {
		for (size_t n = 0; n < 5000; n = 3 * n + 1) {
			struct samples samples = {0};
			uint64_t sum = 0;
			for (size_t i = 0; i < n; i++) {
				int64_t value = (int64_t)(random_below(&stream, spans[s]) - spans[s] / 2);
				samples_add(&samples, value);
				sum += (uint64_t)value;
			}
			samples_sort(&samples);
			assert_int_equal(samples.n, n);
			for (size_t i = 0; i < n; i++) {
				assert_true(i == 0 || samples.values[i - 1] <= samples.values[i]);
				sum -= (uint64_t)samples.values[i];
			}
			assert_true(sum == 0); /* they are still the same */
			samples_finish(&samples);
		}
	}
}
