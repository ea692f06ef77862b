/* One figure that is drawn from a frame, and functions that all kinds of figures use. */
#ifndef ANALYSIS_JOB_H
#define ANALYSIS_JOB_H

#include "analysis/figures.h"

#include "runs/frame.h"
#include "factor_layout.h"
#include "gnuplot_script.h"

/* The beginning of a kind's entry. Its file names the function `draw`. */
#define FIGURE(kind, with_kpi) .name = (kind), .takes_kpi = (with_kpi), .draw = draw

struct figure_job {
	const struct figures_request *request;
	const struct frame *frame;
	const struct figure_kind *kind;
	char name[256]; /* of its files, without extension */
	int by;         /* the factor of --by, or -1 */
};

/* The bit of this factor, for layout_init. */
uint32_t job_kept_keys(const struct figure_job *job);

/* Reports why there is nothing to show. */
enum figure_outcome job_refuse(struct results_error *error, const char *why);
/* The same for a key that is not swept, and for a KPI without a value. */
enum figure_outcome job_refuse_key(const struct frame *frame, const char *key, struct results_error *error);
enum figure_outcome job_refuse_kpi(const char *kpi, struct results_error *error);

/* Do the groups fit into the legend, and with `bars` side by side? Otherwise fills `error`. */
bool job_fits(const struct layout *layout, bool bars, struct results_error *error);

/* "10 replications", "8 to 10 replications", "one replication". */
void replications_text(char *out, size_t size, size_t least, size_t most);

/* Reads a KPI's values, which the caller frees, and its name and scale. False: no run has a finite value. Unsafe
 * runs have no latency, throughput, messages or traffic. */
bool job_kpi(const struct figure_job *job, const char *kpi, double **values, struct quantity *quantity);

/* Does the user ask for all figures, of runs in which nothing takes time or messages? */
bool job_is_costless(const struct figure_job *job);

/* The KPI of a figure of sampled points: that of --kpi, the share of corrupted decisions if it varies, or the latency. */
const char *job_sampled_kpi(const struct figure_job *job);
/* The label of a key, or its path if another key has the same label. */
const char *job_key_label(const struct figure_job *job, size_t factor, bool with_unit);

/* Gives each part of a grouping a colour. `values` must outlive the layout. False: there are too many; see `error`. */
struct grouping;
bool job_colour_parts(const struct figure_job *job, const struct grouping *grouping, const double *values,
	struct layout *layout, struct results_error *error);

/* Makes room for a label along y, which may be longer than the other ones of the page. */
void page_fit_label(struct page *page, const char *y_label);

/* Adds the names of an axis with several groups to the legend. */
void legend_fill(struct page *page, const struct axis *axis, enum legend_kind kind);

/* The number of panels side by side, at most three. */
size_t grid_columns(size_t n_panels);

#endif
