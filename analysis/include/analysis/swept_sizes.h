/* Finds out whether a sweep varies a size in bytes. Such a sweep often changes only the traffic, so the default table and the
 * default figure must show it. */
#ifndef ANALYSIS_SWEPT_SIZES_H
#define ANALYSIS_SWEPT_SIZES_H

struct frame;

/* Returns the name of the KPI that measures the traffic if the rows of the frame differ in a size, and NULL otherwise. A size
 * is a swept key of the type `bytes`, or such a key inside a swept map, as in `node: [{signature_size: 64 B}, ...]`. The result
 * is also NULL if the runs have no traffic. */
const char *traffic_kpi_of_swept_sizes(const struct frame *frame);
/* Does some run compress its gradients? The total traffic understates the saving, since it includes uncompressed data. */
bool frame_compresses_uploads(const struct frame *frame);

#endif
