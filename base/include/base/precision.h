/* For sources that the build compiles twice: as they are for doubles, and with SINGLE_PRECISION for floats. The names of the
 * second version end with `_single`. */
#ifndef BASE_PRECISION_H
#define BASE_PRECISION_H

#ifdef SINGLE_PRECISION
typedef float scalar;
#define PRECISE(name) name##_single
#define IS_SINGLE 1
#else
typedef double scalar;
#define PRECISE(name) name
#define IS_SINGLE 0
#endif

#endif
