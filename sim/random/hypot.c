/* The program's hypot. GSL's singular value decomposition calls it, so the results of linear models depend on its bits.
 *
 * It gives the values of glibc 2.35 and later on x86-64. Older versions and glibc on ARM give other last digits. The
 * method is the corrected one without fused multiply-add from C. F. Borges, "An Improved Algorithm for hypot(a,b)", 2019. */
#include <math.h>

/* Needs large >= small > 0, with squares that neither overflow nor underflow. */
static double corrected(double large, double small)
{
	double length = sqrt(large * large + small * small);
	double error;
	if (length <= 2 * small) {
		double excess = length - small;
		error = large * (2 * excess - large) + (excess - 2 * (large - small)) * excess;
	} else {
		double excess = length - large;
		error = 2 * excess * (large - 2 * small) + ((4 * excess - small) * small + excess * excess);
	}
	return length - error / (2 * length);
}

/* It is visible, so that a shared GSL calls it in place of the C library's. */
__attribute__((visibility("default"))) double hypot(double x, double y)
{
	if (isinf(x) || isinf(y)) {
		return INFINITY;
	}
	if (isnan(x) || isnan(y)) {
		return x + y;
	}
	double large = fmax(fabs(x), fabs(y));
	double small = fmin(fabs(x), fabs(y));
	if (large >= small * 0x1p54) {
		return large + small;
	}
	double scale = 1;
	if (large > 0x1p511) {
		scale = 0x1p-600;
	} else if (small < 0x1p-459) {
		scale = 0x1p600;
	}
	return corrected(large * scale, small * scale) / scale;
}
