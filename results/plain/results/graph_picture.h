/* The picture of one or two graphs of blocks, as plain data. lab/graph_record.h lays it out, and analysis/ draws it. */
#ifndef RESULTS_GRAPH_PICTURE_H
#define RESULTS_GRAPH_PICTURE_H

#include <stddef.h>
#include <stdint.h>

/* In the order in which they are drawn. */
enum graph_shape {
	SHAPE_EDGE,
	SHAPE_PATH,
	SHAPE_LATER,
	SHAPE_BLOCK,
	SHAPE_FORGED,
	SHAPE_COMMITTED,
	SHAPE_SKIPPED,
	SHAPE_ANCHOR,
	SHAPE_DISPUTED,
	SHAPES
};

/* Rounds go along x, and authors along y. */
struct graph_picture {
	unsigned n_panels;
	char titles[2][80], caption[400];
	uint64_t first_round, last_round;
	uint32_t n_authors;
	struct graph_mark {
		unsigned panel;
		enum graph_shape shape;
		double x, y, to_x, to_y; /* the last two: of a line */
	} * marks;
	size_t n_marks, capacity;
	const char *legend[SHAPES]; /* NULL: the shape does not occur */
};

#endif
