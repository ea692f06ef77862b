/* The same bits everywhere: every shipped scenario has the digests that are kept in the tree, on a processor without
 * fused multiply-add as well. */
#include "program.h"
#include "sample.h"

#include <glob.h>

/* Prints the columns `point`, `replication` and `digest`, as the stored files have them. */
#define AS_STORED "sed -E 's/^[^,]*,([^,]*,[^,]*),.*,(digest|[0-9a-f]{32})(,.*)?$/\\1,\\2/'"

/* A GSL that fuses multiplications, as Debian's does on ARM, gives linear models other last digits. */
#define FUSES \
	"{ $SYNOD --version | grep -q -e -fused && $SYNOD check $scenario | grep -A 1 '^predictor' | grep -q 'kind: linear'; }"

/* The stored digests are those of XGBoost 1.7, and other versions grow other forests from the same seed. */
#define OTHER_FOREST \
	"{ $SYNOD show $first --csv | grep -q ,forest, && ! $SYNOD show $first | grep -q '^xgboost  *1\\.7'; }"
#define EXCUSED FUSES " || " OTHER_FOREST

static void expect_of(const char *name, const char *commands)
{
	char command[2000];
	snprintf(command, sizeof(command),
		"name=%s; scenario=$SOURCE/scenarios/$name.yaml; all=$SOURCE/tests/reference/$name.csv; first=first.h5; %s",
		name, commands);
	expect(command, 0, NULL);
}

/* Replication 0 of a point is the same run whatever the number of replications. */
static void expect_first_replications(const char *name)
{
	expect_of(name,
		MASK " $SYNOD run $scenario -q --force --set replications=1 -o $first > /dev/null && "
			 "$SYNOD show $first --csv | " AS_STORED " > r.csv && test $(wc -l < r.csv) -gt 1 && "
			 "awk -F, 'NR == 1 || $2 == 0' $all | { cmp - r.csv || " EXCUSED "; }");
}

/* A sample has only every seventh point of a scenario whose replication takes more than SLOW_S. Few sweeps have a key
 * with seven values, of which the sample would see only one. */
#define SAMPLE_STEP 7
#define SLOW_S 10

static bool is_slow(const char *name)
{
	char command[300];
	snprintf(command, sizeof(command),
		"awk -F, '$1 == \"%s.yaml\" && $2 > %d' $SOURCE/scenarios/seconds.csv | grep -q .", name, SLOW_S);
	return system(command) == 0;
}

/* With as many shards as points, each shard is one point. */
static void expect_some_points(const char *name)
{
	char commands[1000];
	snprintf(commands, sizeof(commands),
		"n=$(grep -c '^[0-9]*,0,' $all) && for point in $(seq 0 %d $((n - 1))); do " MASK
		" $SYNOD run $scenario -q --force --set replications=1 --shard $point/$n -o $first > /dev/null && "
		"$SYNOD show $first --csv | " AS_STORED " | tail -n 1 | { grep -xFf - $all || " EXCUSED "; } || exit; done",
		SAMPLE_STEP);
	expect_of(name, commands);
}

/* The others, if they are stored, with fused multiply-add: a sweep of more replications goes on from the first. */
static void expect_all_replications(const char *name)
{
	expect_of(name,
		"grep -q '^0,1,' $all || exit 0; cp $first r.h5 && $SYNOD run $scenario -q -o r.h5 > /dev/null && "
		"$SYNOD show r.h5 --csv | " AS_STORED " | { cmp - $all || " EXCUSED "; }");
}

TEST(shipped_scenarios_have_their_digests)
{
	print_message(mask_works() ? "" : "this processor has no fused multiply-add to mask\n");
	char pattern[4096];
	snprintf(pattern, sizeof(pattern), "%s/scenarios/*.yaml", getenv("SOURCE"));
	glob_t found;
	assert_int_equal(glob(pattern, 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char name[100];
		const char *file = strrchr(found.gl_pathv[i], '/') + 1;
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(file, "."), file);
		if (sample_step(SAMPLE_STEP) > 1 && is_slow(name)) {
			expect_some_points(name);
			continue;
		}
		expect_first_replications(name);
		expect_all_replications(name);
	}
	globfree(&found);
}

/* In less than half the bytes, which depend on no number of threads, and row by row the same. */
TEST(packed_tables_hold_the_same)
{
	expect("set -e; run() { $SYNOD run $SOURCE/scenarios/bench/dimweight.yaml -q --force --set stop.items=300 "
		   "--set replications=2 \"$@\" > /dev/null; }; run -o a.h5; run --set compress=on -j 1 -o b.h5; "
		   "run --set compress=on -j 2 -o c.h5; cmp b.h5 c.h5; "
		   "for table in runs decisions predictions series; do for file in a b; do "
		   "$SYNOD show $file.h5 --csv --table $table > $file.csv; done; cmp a.csv b.csv; done; "
		   "test $(($(wc -c < b.h5) * 2)) -lt $(wc -c < a.h5)",
		0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);
