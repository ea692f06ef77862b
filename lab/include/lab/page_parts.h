/* Lets higher layers add their data to a page that plays a run (trace.h). */
#ifndef LAB_PAGE_PARTS_H
#define LAB_PAGE_PARTS_H

#include "lab/trace.h"

/* `print` is called while the page is written. It adds members to the open object that page.js reads. */
struct page_part {
	void *context;
	void (*print)(void *context, struct json *json);
};

void trace_page_set_part(struct trace_page *page, struct page_part part);
/* The run, once it has begun, and the time of its latest event. */
const struct trace_run *trace_page_run(const struct trace_page *page);
sim_time trace_page_now(const struct trace_page *page);

#endif
