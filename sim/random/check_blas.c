/* Meson runs this program: how does GSL add products? The sums are correct in any order, and with or without fused
 * multiply-add. But only plain additions from the first to the last give the same last bits on every processor. */
#include <gsl/gsl_blas.h>
#include <gsl/gsl_poly.h>
#include <math.h>
#include <stdbool.h>

#define N 96

enum { PLAIN, OTHER_ORDER, FUSED }; /* exit statuses */

int main(void)
{
	double a[N * N], x[N], y[N] = {0};
	for (int i = 0; i < N * N; i++) {
		a[i] = 1 / (3. + i * 7 % 101);
		x[i % N] = 1 / (1. + i % N);
	}
	gsl_matrix_view matrix = gsl_matrix_view_array(a, N, N);
	gsl_vector_view in = gsl_vector_view_array(x, N), out = gsl_vector_view_array(y, N);
	gsl_blas_dgemv(CblasNoTrans, 1, &matrix.matrix, &in.vector, 0, &out.vector);
	bool is_plain = true, is_fused = true;
	for (int i = 0; i < N; i++) {
		double plain = 0, fused = 0;
		for (int k = 0; k < N; k++) {
			plain += x[k] * a[i * N + k];
			fused = fma(x[k], a[i * N + k], fused);
		}
		double product;
		gsl_vector_view row = gsl_matrix_row(&matrix.matrix, (size_t)i);
		gsl_blas_ddot(&row.vector, &in.vector, &product);
		is_plain = is_plain && plain == y[i] && plain == product;
		is_fused = is_fused && fused == y[i] && fused == product;
	}
	if (!is_plain && !is_fused) {
		return OTHER_ORDER;
	}
	/* GSL itself may have been compiled otherwise than its BLAS. A third, times 3, is 1 only if the product is rounded. */
	return is_fused || gsl_poly_eval((const double[]){-1, 3}, 2, 1. / 3) != 0 ? FUSED : PLAIN;
}
