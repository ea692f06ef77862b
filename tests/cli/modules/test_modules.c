/* Modules built against an installed tree: what they bring, what is refused, and what results say of them. */
#include "printed_notes.h"
#include "program.h"

#include "base/poison.h"

#define CC "cc -O1 -shared -fPIC $(pkg-config --cflags synod) "

static const char small[] = "validators: 4\nprotocol: my-streamlet\nworkload: my-ledger\nstop: {items: 20}\n"
							"network: {latency: 10 ms}\nsweep: {workload.conflict: [0, 1]}\n";

static int prepare(void **state)
{
	int status = make_folder(state);
	char path[300];
	/* Each command begins with this one's folders. */
	snprintf(path, sizeof(path), "%s/root", folder);
	setenv("DESTDIR", path, 1);
	expect("meson install -C $BUILD --no-rebuild --quiet && find $DESTDIR -name synod.pc -printf %h", 0, "pkgconfig");
	/* PKG_CONFIG_SYSROOT_DIR would not do: conda's pkg-config also finds the prefix itself, and adds both. */
	expect("sed -i \"s|^prefix=|&$DESTDIR|\" $(find $DESTDIR -name synod.pc)", 0, NULL);
	struct output found = finish(start("cd $(dirname $(find $DESTDIR -path '*/bin/synod'))/.. && pwd | tr -d '\\n'"));
	setenv("PREFIX", found.out, 1);
	snprintf(path, sizeof(path), "%s/share/pkgconfig", found.out);
	setenv("PKG_CONFIG_PATH", path, 1);
	snprintf(path, sizeof(path), "%s/bin/synod", found.out);
	setenv("INSTALLED", path, 1);
	output_free(&found);
	write_file("small.yaml", small);
	/* As the example's comment says. */
	expect("cp -r $PREFIX/share/doc/synod/examples example && cd example && PATH=$PREFIX/bin:$PATH && "
		   "sed -n 's/^ \\*     //; s/ \\*\\/$//; /^[a-z]/p' example.c | head -n 3 >make.sh && sh -e make.sh",
		0, "my-streamlet: Streamlet");
	expect("mv example/example.so all.so", 0, NULL);
	return status;
}

/* From a folder that is neither the source nor the build. */
TEST(the_installation_is_whole)
{
	expect("cd $PREFIX/share && ls man/man1/synod.1 synod/gnuplot/style.gp && cd doc/synod && "
		   "ls LICENSE README.md docs/guide/tutorial.md docs/figures/view-change.svg",
		0, NULL);
	expect("grep -c '^.SS synod ' $PREFIX/share/man/man1/synod.1", 0, "20\n");
	expect("(cd $SOURCE/scenarios; ls *.yaml; cd questions; ls *.yaml) | while read f; do "
		   "$INSTALLED check $f >/dev/null 2>&1 || echo $f; done",
		0, "");
	expect("$INSTALLED run jobs -q --set stop.items=3 --set replications=2 -o j.h5 && $INSTALLED report j.h5 -o j.html",
		0, NULL);
}

TEST(each_sort_is_there)
{
	expect("$INSTALLED list my-streamlet --module all.so", 0, "my-streamlet: Streamlet");
	expect("$INSTALLED run small.yaml -q --module=all.so -o a.h5", 0, "completed");
	expect("$INSTALLED show a.h5", 0, "modules  example ");
	expect("$INSTALLED run --module all.so -q robust-training --set stop.items=3 --set sweep=none --set replications=1 "
		   "--set aggregator=my-median --set attacks='[{kind: my-fang, count: 1}]'",
		0, "completed");
	/* The same runs as of the tree's own, compiled from that file: by their digests. */
	expect("$INSTALLED show a.h5 --csv | " ONLY_DIGESTS " >a; $INSTALLED run small.yaml -q --set protocol=streamlet "
		   "--module all.so -o b.h5 && $INSTALLED show b.h5 --csv | " ONLY_DIGESTS " | cmp - a",
		0, NULL);
}

/* What docs/validation/performance.md measures PBFT against sends as many messages. */
TEST(the_mock_is_pbft_s_messages)
{
	expect(CC
		"$SOURCE/tests/cli/mock.c -o mock.so && $INSTALLED run --module mock.so --set protocol=mock "
		"$SOURCE/scenarios/bench/pbft-small.yaml --set stop.items=50 -o mock.h5 && $INSTALLED show mock.h5 --csv | "
		"awk -F, 'NR == 1 {while ($++c != \"messages_per_instance\");} END {print $c}'",
		0, "\n24\n");
}

TEST(what_does_not_fit_is_refused)
{
	write_file(
		"abi.c", "#include \"synod/module.h\"\n#undef SYNOD_ABI\n#define SYNOD_ABI 7\nSYNOD_MODULE(.name = \"x\");\n");
	expect(CC "abi.c -o abi.so && $INSTALLED list --module abi.so", 2,
		"abi.so was built for ABI 7 of modules, but this synod has ABI ");
	write_file("size.c",
		"#include \"synod/module.h\"\n#undef SYNOD_SIZES\n#define SYNOD_SIZES {{\"plugin\", 3}}\nSYNOD_MODULE(.name = \"x\");\n");
	expect(CC "size.c -o size.so && $INSTALLED list --module size.so", 2,
		"size.so was built with a struct plugin of 3 bytes, but this synod has one of ");
	write_file("none.c", "int nothing;\n");
	expect(CC "none.c -o none.so && $INSTALLED list --module none.so", 2, "it has no symbol SYNOD_MODULE");
	write_file("half.c",
		"#include \"synod/module.h\"\nstatic const struct protocol p = {.plugin = {.name = \"half\", .summary = \"\"}};\n"
		"SYNOD_MODULE(.name = \"half\", .protocols = {&p});\n");
	expect(CC "half.c -o half.so && $INSTALLED list --module half.so", 2, "the protocol 'half' has no `message_names`");
	/* A table of functions with a gap would end a run by a crash. */
	write_file("gap.c",
		"#include \"synod/module.h\"\n#define OF(size) .plugin = {.name = \"gap\", .summary = \"\", .settings_size = size}\n"
		"static void execute(void *r, const struct command *c, struct log_place p, struct effect *e, void *u) {}\n"
		"static const struct app app = {OF(999), .execute = execute};\n"
		"static const struct aggregator aggregator = {OF(999)};\nstatic const struct attack attack = {OF(999)};\n"
		"SYNOD_MODULE(.name = \"gap\", GAP);\n");
	expect(CC "-DGAP='.workloads = {&app}' gap.c -o gap.so && $INSTALLED list --module gap.so", 2,
		"'gap' has no `commands`");
	expect(CC "-DGAP='.aggregators = {&aggregator}' gap.c -o gap.so && $INSTALLED list --module gap.so", 2,
		"'gap' has no `aggregate_rows`");
	expect(CC "-DGAP='.attacks = {&attack}' gap.c -o gap.so && $INSTALLED list --module gap.so", 2,
		"'gap' has no `rewrite` or `tamper`");
	expect("$INSTALLED list --module all.so --module all.so", 2,
		"adds the protocol 'my-streamlet', but that name is taken");
	expect("head -c 5000 all.so >cut.so; $INSTALLED list --module cut.so", 2, "cut.so: the file is truncated");
	expect("$INSTALLED list --module nowhere.so", 2, "--module nowhere.so: No such file");
	expect("$INSTALLED list --module", 2, "needs a value");
	/* Only the command line loads code. */
	expect("(cat small.yaml; echo 'module: all.so') >with.yaml; $INSTALLED run with.yaml", 2, "there is no protocol");
}

/* The module's rule always decides 7, and the truths are 2.5 and 3.5. */
TEST(a_module_s_name_wins_over_a_built_in_one)
{
	write_file("seven.c",
		"#include \"synod/module.h\"\n"
		"static void seven(const void *s, const struct rows *rows, uint32_t f, double *out, struct arena *a) { *out = 7; }\n"
		"static const struct aggregator rule = {.aggregate_rows = seven, .plugin = {.name = \"midpoint\",\n"
		".summary = \"\", .settings_size = sizeof(struct aggregator_common)}};\n"
		"SYNOD_MODULE(.name = \"seven\", .aggregators = {&rule});\n");
	write_file("seven.csv", "truth,a,b,c,d\n2.5,1.5,2.5,3.5,4.5\n3.5,2.5,1.5,3.5,5.5\n");
	write_file("seven.yaml", "protocol: pbft\nworkload: {kind: readings, data: seven.csv}\naggregator: midpoint\n");
	expect(CC "seven.c -o seven.so && $INSTALLED run seven.yaml -q --module seven.so -o seven.h5", 0,
		"the aggregator `midpoint` of seven.so takes the place of the built-in one");
	expect("$INSTALLED show seven.h5 --csv | awk -F, 'NR == 1 {while ($++c != \"mae\");} END {exit $c != 4}'", 0, NULL);
	expect("$INSTALLED run seven.h5 -q", 0, "built-in plugins of the same names run in their place");
	expect("$INSTALLED run seven.h5 -q --module all.so", 0, "and this command uses example ");
	expect("$INSTALLED verify seven.h5 --module seven.so", 0, "seven.h5: reproduced");
	expect(
		"$INSTALLED cite midpoint | grep Dolev && ! $INSTALLED cite seven.h5 --module seven.so | grep Dolev", 0, NULL);
}

/* The files are those of the test above. */
TEST(a_missing_module_is_named_wherever_a_result_runs_again)
{
	static const char *const scenarios[] = {"shown.yaml", "shown.yaml --set seed=2", "- <shown.yaml", "w/worst.yaml",
		"w/ranking.yaml", "found/*.yaml", "unpacked/seven/scenario.yaml"};
	expect("$INSTALLED show seven.h5 --scenario >shown.yaml && "
		   "$INSTALLED explore seven.yaml --module seven.so --worst mae --liars 1 --runs 8 -o w && "
		   "$INSTALLED pack seven.h5 && python3 -m zipfile -e seven.zip unpacked",
		0, NULL);
	expect("grep '^# This scenario ran with the modules seven ' shown.yaml", 0, NULL); /* a fixed format */
	expect("$INSTALLED explore seven.yaml --module seven.so --beyond --first -o found", 1, NULL);
	for (size_t i = 0; i < sizeof(scenarios) / sizeof(*scenarios); i++) {
		setenv("SCENARIO", scenarios[i], 1);
		expect("eval $INSTALLED check $SCENARIO", 0, "the scenario ran with the module ");
		/* The notes concern the replaced aggregator and the scales of the data. */
		expect_prose("eval $INSTALLED check -q --module seven.so $SCENARIO", "[note] [note]");
	}
	expect("$INSTALLED verify seven.h5", 1, "seven.h5 was made with the module seven: add --module");
	expect("$INSTALLED run seven.yaml -q -o plain.h5 && $INSTALLED stats plain.h5 seven.h5 --kpi mae", 0,
		"seven.h5 was made with the module seven, and plain.h5 without it");
	expect("$INSTALLED verify plain.h5 --module seven.so", 1, "plain.h5 was made without the module seven");
	expect("sed -i s/^2/1/ seven.csv && $INSTALLED verify plain.h5", 1, "Restore seven.csv");
}

#define WITH_FACTS(facts) CC "-DFACTS='\"" facts "\"' facts.c -o facts.so && $INSTALLED "

TEST(a_module_declares_facts)
{
	write_file("facts.c",
		"#include \"synod/module.h\"\n"
		"static void first(const void *s, const struct rows *rows, uint32_t f, double *out, struct arena *a)\n"
		"{ *out = *rows->values; }\n"
		"static const struct aggregator rule = {.aggregate_rows = first, .plugin = {.name = \"first\", .summary = \"\",\n"
		".settings_size = sizeof(struct aggregator_common), .facts = FACTS}};\n"
		"SYNOD_MODULE(.name = \"facts\", .aggregators = {&rule});\n");
	write_file("vectors.yaml", "validators: 4\nprotocol: none\nworkload: vector\naggregator: first\n");
	write_file("t.csv", "a,b,c,d\n1.5,2.5,3.5,4.5\n2.5,1.5,3.5,5.5\n");
	expect(WITH_FACTS("needs single values, stays within the honest range") "check vectors.yaml --module facts.so", 1,
		"`first` needs single values, but `vector` has vectors");
	expect("$INSTALLED list first --module facts.so", 0, "traits: stays within the honest range\n");
	expect("$INSTALLED new t.yaml --data t.csv --sources a,b,c,d --module facts.so >&2 && cat t.yaml", 0,
		"aggregator: [mean, median, first]");
	expect(WITH_FACTS("needs luck") "list --module facts.so", 2, "`needs luck` is no known fact");
}

/* `heard_by` and `about` became common keys of attacks after modules could use these names. */
TEST(a_module_keeps_its_own_parameter)
{
	write_file("adds.c",
		"#include \"synod/attack.h\"\n"
		"struct adds { struct attack_common common; double by, about; };\n"
		"static double lie(const void *s, const struct attack_view *view)\n"
		"{ return view->value + ((const struct adds *)s)->by; }\n"
		"static const struct param params[] = {ATTACK_COMMON_PARAMS(struct adds),\n"
		"{PARAM(REAL, \"about\", struct adds, about), .max = 1, .fallback = \"1\", .help = \"idle\"},\n"
		"{PARAM(REAL, \"heard_by\", struct adds, by), .max = 100, .fallback = \"1\", .help = \"size\"}, PARAM_END};\n"
		"static const struct attack adds = {.rewrite = lie, .knows = \"nothing\",\n"
		".plugin = {PLUGIN(\"adds\", params, struct adds), .summary = \"adds\", .finish = attack_finish}};\n"
		"SYNOD_MODULE(.name = \"adds\", .attacks = {&adds});\n");
	write_file("adds.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: vector, dims: 1, noise: 0, quorum: n}\nstop: {items: 1}\n"
		"scorer: none\naggregator: mean\nattacks: [{kind: adds, count: 1, heard_by: 50}]\n");
	expect(CC "adds.c -o adds.so && $INSTALLED run adds.yaml --module adds.so --kpi mae", 0, " 12.5");
}

/* These keys of the public headers are not free for a module. All others have PARAM_YIELDS. */
TEST(new_common_keys_yield)
{
	expect("find $PREFIX/include -name '*.h' | xargs cat | tr -d '\\n' | sed 's/PARAM([A-Z_]*, \"/\\n/g' | sed 1d | "
		   "grep -v PARAM_YIELDS | cut -d '\"' -f 1 | LC_ALL=C sort -u | xargs echo keys:",
		0,
		"keys: arrivals batch before client_timeout clients confidence conflict count deadline epoch every faulty fraction from "
		"highest identities lasts lowest members minimum nodes norm outstanding planted queue quorum ramp reply_quorum reports s seal "
		"signatures size tick tolerance until validation within write_delay\n");
}

/* Any table after `events` may be younger than a module. */
TEST(a_module_keeps_the_names_of_its_tables)
{
	write_file("rows.c",
		"#include \"synod/workload.h\"\n#include <stdlib.h>\n"
		"struct own { struct workload_common common; };\n"
		"static const struct param params[] = {CLIENT_PARAMS(NULL, \"idle\"), PARAM_END};\n"
		"static const struct column columns[] = {{\"run\", COLUMN_INT, \"\", \"run\"}, {\"sum\", COLUMN_INT, \"\", \"sum\"}, {0}};\n"
		"static struct table tables[] = {{.help = \"own\", .columns = columns}, {0}};\n"
		"__attribute__((constructor)) static void name(void) { tables[0].name = getenv(\"TABLE\"); }\n"
		"static void arrives(struct outside *outside, void *state, uint32_t item)\n"
		"{ outside_submit(outside, item, &(struct command){.sender = outside_client(outside, item)}); }\n"
		"static void report(struct outside *outside, void *state) { outside_row(outside, 0, (union cell[]){{.integer = 42}}); }\n"
		"static const struct app own = {.plugin = {PLUGIN(\"own\", params, struct own), .summary = \"own\"},\n"
		".commands = (const struct command_kind[]){{\"ask\"}, {0}}, .tables = tables, .report = report,\n"
		".has_clients = true, .arrives = arrives};\n"
		"SYNOD_MODULE(.name = \"own\", .workloads = {&own});\n");
	write_file("rows.yaml", "{validators: 4, protocol: pbft, workload: own, stop: {items: 2}}\n");
	expect(CC "rows.c -o rows.so && TABLE=nodes $INSTALLED run rows.yaml -q --module rows.so", 0, "completed");
	expect(
		"for TABLE in $($INSTALLED list tables | sed -n 's/^\\([a-z_]*\\): .*/\\1/p' | sed '1,/^events$/d'); do export TABLE; "
		"$INSTALLED run rows.yaml -q --no-table --strict --module rows.so --set record=[$TABLE] -o $TABLE.h5 && "
		"test \"$($INSTALLED show $TABLE.h5 --table $TABLE --csv | xargs)\" = 'run,sum 0,42' || exit 1; echo tried $TABLE; done",
		0, "tried outputs");
	/* A stored table needs no module. */
	expect("TABLE=z $INSTALLED run rows.yaml -q --module rows.so --set record=[z] -o z.h5", 0, NULL);
	expect("$INSTALLED show z.h5 --table z --csv", 0, "run,sum\n0,42\n");
	expect("$INSTALLED show z.h5 --table z --binary | grep -ac sum", 0, NULL);
	expect("$INSTALLED show z.h5 --table y", 2, "there is no table 'y'");
}

/* The module has the key `failover`, which the clients have too, and KPIs with the names of synod's columns. */
TEST(a_module_keeps_the_names_of_its_keys_but_takes_no_column)
{
	write_file("own.c",
		"#include \"synod/workload.h\"\n"
		"struct own { struct workload_common common; double failover; };\n"
		"static const struct param params[] = {CLIENT_PARAMS(NULL, \"idle\"),\n"
		"{PARAM(REAL, \"failover\", struct own, failover), .max = 9, .fallback = \"1\", .help = \"idle\"}, PARAM_END};\n"
		"static double answer(const struct measured *run) { return 42; }\n"
		"#define OWN(name) {KPI(VALUE, #name, \"own\", answer), .help = \"own\"},\n"
		"static const struct kpi kpis[] = {\n#include \"names.h\"\n{0}};\n"
		"static void arrives(struct outside *outside, void *state, uint32_t item)\n"
		"{ outside_submit(outside, item, &(struct command){.sender = outside_client(outside, item)}); }\n"
		"static const struct app own = {.plugin = {PLUGIN(\"own\", params, struct own), .summary = \"own\"},\n"
		".commands = (const struct command_kind[]){{\"ask\"}, {0}}, .kpis = (const struct kpi_table[]){{.kpis = kpis}, {0}},\n"
		".has_clients = true, .arrives = arrives};\n"
		"SYNOD_MODULE(.name = \"own\", .workloads = {&own});\n");
	write_file("own.yaml",
		"validators: 4\nprotocol: pbft\nworkload: {kind: own, failover: 2}\nstop: {items: 2}\n"
		"faults: [{kind: rule, message: view-change, action: drop}]\n");
	write_file("names.h", "OWN(notes) OWN(mine) OWN(digest) OWN(overloaded)\n");
	expect(CC "own.c -o own.so && $INSTALLED run own.yaml -q --long --module own.so -o own.h5 >said 2>&1", 0, NULL);
	expect("grep -o 'lack the KPI `[a-z]*' said | cut -c 15- | xargs", 0, "notes digest overloaded\n");
	expect("$INSTALLED show own.h5 --summary --long", 0, "had no effect");
	expect("$INSTALLED verify own.h5 --module own.so", 0, "own.h5: reproduced");
	expect("$INSTALLED show own.h5 --csv | tr , '\\n' | grep -cx 42", 0, "1\n");
}

#define WITH_SIGNING(value) \
	"sed 's/^\t.signing = .*/\t.signing = " value ",/' example/streamlet.c >signing.c && " CC \
	"signing.c rival.c -o signing.so && $INSTALLED check rivals.yaml --module signing.so "

TEST(a_module_without_signatures_is_no_fair_rival)
{
	write_file("rival.c",
		"#include \"synod/protocol.h\"\nextern const struct protocol protocol_streamlet;\n"
		"SYNOD_MODULE(.name = \"rival\", .protocols = {&protocol_streamlet});\n");
	write_file("rivals.yaml", "validators: 4\nworkload: requests\nsweep: {protocol: [my-streamlet, hotstuff]}\n");
	expect(WITH_SIGNING("SIGNING_STATED"), 0, "of `hotstuff`, but not to those of `my-streamlet`");
	expect(WITH_SIGNING("SIGNING_STATED"), 0, "add `.signing = SIGNING_ADDED`");
	expect(WITH_SIGNING("SIGNING_ADDED") ">said 2>&1 && ! grep note: said", 0, NULL);
	expect(WITH_SIGNING("SIGNING_INCLUDED") ">said 2>&1 && ! grep note: said", 0, NULL);
}

TEST(a_changed_module_is_another_build)
{
	expect(
		"echo 'extern const int more; const int more = 1;' >>example/example.c; " CC "example/*.c -o all2.so", 0, NULL);
	expect("$INSTALLED run small.yaml -q --module all.so -o c.h5 && $INSTALLED verify c.h5 --module all.so", 0,
		"reproduced");
	expect("$INSTALLED verify c.h5 --module all2.so", 0, "modules: example ");
	expect("$INSTALLED verify c.h5", 2, "c.h5 was written by synod with the modules example ");
	expect("$INSTALLED run small.yaml -q --module all.so -o c.h5", 0, "already complete");
	expect("$INSTALLED run small.yaml -q --module all2.so -o c.h5", 2, "a synod with other modules (example ");
	expect("$INSTALLED run small.yaml -q --module all.so --shard 0/2 -o 0.h5; "
		   "$INSTALLED run small.yaml -q --module all2.so --shard 1/2 -o 1.h5; "
		   "$INSTALLED merge --module all.so 0.h5 1.h5 -o m.h5",
		2, "1.h5 is from a synod with other modules");
	expect("$INSTALLED run small.yaml -q --module all.so --shard 1/2 -o 2.h5; "
		   "$INSTALLED merge --module all.so 0.h5 2.h5 -o m.h5 && cmp m.h5 c.h5",
		0, NULL);
}

/* What the program shows to modules is what the headers beside it declare, and the BLAS and hypot for GSL. */
TEST(nothing_else_is_visible)
{
#ifdef SIM_POISONS
	skip(); /* clang's sanitizers show their own */
#endif
	expect(
		"nm -D --defined-only $INSTALLED | awk '{print $3}' | grep -v '^_\\|@\\|^data_start\\|^cblas_\\|^hypot$' >seen; wc -l <seen; "
		"for s in $(cat seen); do grep -rqw $s $DESTDIR/*/*/include || echo $s is not declared; done >hidden; "
		"grep -q '^node_send$' seen && ! grep . hidden",
		0, NULL);
}

/* And whatever the functions in those headers call. */
TEST(headers_lack_nothing)
{
#ifdef SIM_POISONS
	skip();
#endif
	expect(
		"i=$(dirname $(find $DESTDIR -name module.h))/..; nm -D $INSTALLED >seen; "
		"keep=-fkeep-inline-functions; ! cc --version | grep -q clang || keep=-femit-all-decls; "
		"for h in $(find $i -name '*.h'); do "
		"cc $keep -w -O0 -c $(pkg-config --cflags synod) -x c $h -o h.o && nm -u h.o; done >used; "
		"for s in $(awk '{print $2}' used | grep '^[a-z].*_' | sort -u); do " /* ours */
		"! grep -rqw $s $i || grep -qw $s seen || echo $s is hidden; done >hidden; grep -q arena used && ! grep . hidden",
		0, NULL);
}

/* A header on standard input does not find its neighbours by its own folder. */
TEST(a_module_builds_from_a_checkout)
{
	expect("export PKG_CONFIG_PATH=$BUILD/meson-uninstalled; flags=$(pkg-config --cflags synod); "
		   "cat $(find $PREFIX/include -name '*.h') | grep '^#include \"' | cc -E $flags -x c - >all.i && "
		   "echo 'SYNOD_MODULE(.name = \"mine\", .attacks = {&attack_fang});' | cat example/fang.c - >mine.c && " CC
		   "mine.c -o mine.so && $INSTALLED list my-fang --module mine.so",
		0, "my-fang: attacks the trimmed mean");
}

TEST(the_template_of_an_attack_builds_and_runs)
{
	expect(
		"run=$($INSTALLED new high.c --kind attack | cut -d'`' -f2 | sed 's/&& synod/\\&\\& $INSTALLED/; s/^cc/cc -Wall -Werror/') && "
		"eval \"$run -q --set replications=1 --set stop.items=10 --json --kpi mae\" | grep -o '\"mean\": [^,]*' | cut -c 9- >errors && "
		"sort -guc errors && wc -l <errors && ls high.so",
		0, "3\nhigh.so");
	expect("$INSTALLED new high.c --kind protocol", 2, "docs/extending has a complete protocol");
	expect("$INSTALLED new high.lua --kind attack && grep -c 'function lie' high.lua", 0, "edit this script");
}

#define PRINTED(command) "PATH=$PREFIX/bin:$PATH; run=$(synod " command " | cut -d'`' -f2) && "

/* The marks show that the sources come from the installation, and not from the place of compilation. */
TEST(copies_come_from_the_installation)
{
	expect("for f in $(find $PREFIX/share/synod/protocols $PREFIX/share/synod/attacks -type f); do "
		   "echo '/* installed */' >>$f; done; unset PKG_CONFIG_PATH; "
		   "for p in protocol:pbft protocol:raft attack:random attack:targeted attack:gradient; do "
		   "run=$($INSTALLED new --kind ${p%:*} --like ${p#*:} | cut -d'`' -f2) && "
		   "eval \"${run%% &&*} -fsyntax-only -Wall -Werror\" || exit 1; done",
		0, NULL);
	expect("! grep -L '/[*] installed' my-*/*.[ch] | grep . && test $(ls my-*.yaml | wc -l) = 5", 0, NULL);
}

TEST(a_copy_replaces_nothing)
{
	expect("$INSTALLED new x --kind protocol --like hotstuff", 2, "pbft and raft with --kind protocol, and random,");
	expect("$INSTALLED new x --kind attack --like raft", 2, "there is no attack `raft` to copy");
	expect("$INSTALLED new x --like raft", 2, "add --kind protocol");
	expect("$INSTALLED new hotstuff --kind protocol --like raft", 2, "there is already a protocol `hotstuff`");
	expect("for n in X ../x x.c 7 null ''; do $INSTALLED new \"$n\" --kind attack --like random 2>&1 | "
		   "grep -q 'cannot name a copy' || exit 1; done",
		0, NULL);
	expect("echo mine >x.yaml; $INSTALLED new x --kind attack --like random", 2, "x.yaml exists");
	expect("test ! -e x && grep mine x.yaml && rm x.yaml && mkdir x && $INSTALLED new x --kind attack --like random", 2,
		"x exists");
	expect("$INSTALLED new x --kind attack --like random --force && ls x", 0, "random_anywhere.c");
	expect("$INSTALLED new x --kind attack --like targeted --force", 2, "x/random_anywhere.c is no file of `targeted`");
	expect("test ! -e x/targeted.c && $INSTALLED new x --kind attack --like random --force", 0, NULL);
	expect("touch y.c && $INSTALLED new y --kind attack --like random", 2, "y.c may be the source of another module");
}

TEST(a_loaded_copy_does_not_change_adaptive)
{
	write_file("adaptive.yaml",
		"validators: 7\nprotocol: none\nworkload: vector\naggregator: mean\nscorer: none\nstop: {items: 5}\n"
		"attacks: [{kind: adaptive, count: 2}]\n");
	expect(
		PRINTED(
			"new huge --kind attack --like targeted") "sed -i 's/\"1.5\"/\"1e6\"/' huge/targeted.c && "
													  "eval \"$run -q --set replications=1\" && synod run adaptive.yaml -q --json >alone && "
													  "synod run adaptive.yaml -q --json --module huge.so | cmp - alone",
		0, NULL);
}

TEST(a_copy_cites_its_original)
{
	expect(PRINTED("new twin --kind protocol --like raft") "eval \"${run%% &&*} -O0\"", 0, NULL);
	expect("$INSTALLED run twin -q --module twin.so --set replications=1 >said 2>&1 && ! grep 'warning' said", 0, NULL);
	expect("$INSTALLED run twin.yaml -q --module twin.so --set replications=1 -o twin.h5", 0, NULL);
	expect("$INSTALLED cite twin.h5 --module twin.so | grep -c '{ongaro2014,'", 0, "1\n");
	expect("$INSTALLED run textbook-pbft -q --module twin.so --set protocol=twin --set sweep=none -o alone.h5 && "
		   "$INSTALLED cite alone.h5 --module twin.so",
		0, "{ongaro2014,");
}

TEST(a_module_s_timer_is_a_timeout_by_its_name)
{
	expect(
		"$INSTALLED trace small.yaml --module all.so -o plain.html && ! grep '\"is_timeout\": *1' plain.html", 0, NULL);
	expect(
		"cp -r $PREFIX/share/doc/synod/examples timed && cd timed && sed -i 's/the next epoch that it leads/epoch timeout/' streamlet.c && "
		"PATH=$PREFIX/bin:$PATH sh -e ../example/make.sh",
		0, NULL);
	expect(
		"$INSTALLED trace small.yaml --module timed/example.so -o timed.html && grep -q '\"is_timeout\": *1' timed.html",
		0, NULL);
}

/* The workload `kv` has a count `retries`, and `requests` has none. */
TEST(a_count_of_a_variant_is_not_mistaken_for_another)
{
	expect(
		PRINTED(
			"new eager --kind protocol --like raft") "sed -i 's/\"membership_given_up\"/\"retries\"/' eager/raft_kpis.c && "
													 "eval \"${run%% &&*} -O0\"",
		0, NULL);
	expect("$INSTALLED run eager.yaml -q --module eager.so --set replications=1 --set workload.kind=kv", 0,
		"the results lack the KPI `retries` of `kv`");
	expect_not_noted("$INSTALLED run eager.yaml -q --module eager.so -o eager.h5", "module-kpi");
	expect("$INSTALLED stats eager.h5 --kpi retries --by protocol --against raft --words", 0,
		"Runs that do not measure this KPI are shown as 0 (raft).");
	expect_prose("$INSTALLED stats eager.h5 --kpi elections --by protocol",
		"elections by protocol; pairs are runs with the same replication number, which share their random numbers "
		"# comparison has no test, because the runs within each group are all equal. "
		"The value is equal in all replications, so it is treated as one observation and has no confidence interval.");
}

/* An attack that does BODY, and then sends 1000 as the first number. */
static void write_crafting(void)
{
	write_file("slip.c",
		"#include \"synod/attack.h\"\n#include <stdlib.h>\n"
		"struct slip { struct attack_common common; };\n"
		"static void craft(const void *s, const struct craft_view *view, double *out) { BODY; *out = 1000; }\n"
		"static const struct param params[] = {ATTACK_COMMON_PARAMS(struct slip), PARAM_END};\n"
		"static const struct attack slip = {.craft = craft, .knows = \"all\", .plugin = {PLUGIN(\"slip\", params, struct slip),\n"
		".summary = \"slips\", .facts = \"treats each number alone\", .finish = attack_finish}};\n"
		"SYNOD_MODULE(.name = \"slip\", .attacks = {&slip});\n");
	write_file("slip.yaml",
		"validators: 4\nprotocol: none\nworkload: {kind: vector, quorum: n}\naggregator: mean\nscorer: none\n"
		"stop: {items: 10}\nreplications: 2\nattacks: [{kind: slip, count: 1}]\n");
}

#define SLIP(body) CC "-DBODY='" body "' slip.c -o slip.so && "
#define RUN_SLIP "$INSTALLED run slip.yaml -q -j 1 --module slip.so --force -o slip.h5"
#define VERIFY_SLIP "$INSTALLED verify slip.h5 -j 1 --module slip.so"

TEST(state_between_runs_gets_a_warning)
{
	write_crafting();
	expect(SLIP("static int n; if (++n <= 10) return") RUN_SLIP, 0,
		"warning: the module `slip` has changed a global or static variable");
	expect("$INSTALLED show slip.h5 --summary --module slip.so", 0, "note: the module `slip` has changed a global");
	expect_noted("$INSTALLED show slip.h5 --summary", "module-variable");
	expect("$INSTALLED run slip.yaml -q --module slip.so -o slip.h5", 0, "warning: the module `slip` has changed");
	expect("$INSTALLED run slip.yaml -q --module slip.so --reuse slip.h5 -o reused.h5", 0,
		"warning: the module `slip` has changed");
	expect(VERIFY_SLIP, 1, "slip.h5: not reproduced, since its numbers depend on the runs before them");
	expect(SLIP("if (rand() % 2) return") RUN_SLIP, 0, "warning: the module `slip` calls `rand`");
	expect(VERIFY_SLIP, 1, "a module or program is not deterministic");
	/* A table that is filled on first use. */
	expect(SLIP("static volatile int table; table = 1") RUN_SLIP " && " VERIFY_SLIP, 0, "slip.h5: reproduced");
	expect(SLIP("if (random_unit(view->stream) < .5) return") RUN_SLIP, 0, NULL);
	expect_not_noted("$INSTALLED show slip.h5 --summary", "module-variable", "module-generator");
	expect("$INSTALLED run small.yaml -q --module all2.so -o sound.h5", 0, NULL);
	expect_not_noted("$INSTALLED show sound.h5 --summary", "module-variable", "module-generator");
}

TEST(a_forgotten_build_gets_a_warning)
{
	write_crafting();
	expect(SLIP("") RUN_SLIP " && ! $INSTALLED pack slip.h5 2>&1 | grep warning", 0, NULL);
	expect("touch -d yesterday slip.so && " RUN_SLIP, 0,
		"warning: the source of the module `slip` is newer than its compiled file");
	expect_not_noted("$INSTALLED show slip.h5 --summary", "module-stale");
	/* Without libarchive, `pack` fails after its warning. */
	expect("$INSTALLED pack slip.h5 2>&1 | grep 'warning: slip.c may have changed since'", 0, NULL);
	expect(SLIP("return") "$INSTALLED pack slip.h5 2>&1 | grep 'warning: slip.c'", 0, NULL);
}

/* The attacker returns at once, so the runs equal those of the attack `honest`. */
TEST(an_early_return_sends_the_honest_value)
{
	write_crafting();
	write_file("gaps.csv", "a,b,c,d\n1.5,2.5,3.5,7.5\n2.5,,4.5,5.5\n4.5,2.5,3.5,9.5\n3.5,1.5,,8.5\n");
	static const char *const workloads[] = {"{kind: vector, quorum: n}", "{kind: fltrain, rounds: 3}",
		"{kind: readings, data: gaps.csv, vector: 2, quorum: n}"};
	expect(
		SLIP("if (view->n > 0) return") "printf '1,10\\n3,20\\n' | $INSTALLED eval slip - --faulty 2 --module slip.so",
		0, "2,15\n");
	for (size_t i = 0; i < sizeof(workloads) / sizeof(*workloads); i++) {
		setenv("WORKLOAD", workloads[i], 1);
		expect("$INSTALLED run slip.yaml -q --module slip.so --set \"workload=$WORKLOAD\" --set replications=1 --force "
			   "--set protocol=raft --set 'sweep={attacks.0.kind: [honest, slip]}' -o early.h5 && "
			   "test $($INSTALLED show early.h5 --csv | " ONLY_DIGESTS " | uniq | wc -l) = 2",
			0, NULL);
	}
}

#define WITH_KPI(sort, name) \
	CC "-DSORT=" sort " -DNAME='\"" name "\"' clash.c -o clash.so && $INSTALLED run clash.yaml -q --module clash.so "

TEST(a_kpi_whose_name_is_taken_is_named)
{
	write_file("clash.c",
		"#include \"synod/workload.h\"\n#define OF(sort, name) KPI(sort, name, \"own\", answer)\n"
		"struct own { struct workload_common common; };\n"
		"static const struct param params[] = {CLIENT_PARAMS(NULL, \"idle\"), PARAM_END};\n"
		"static double answer(const struct measured *run) { return 7; }\n"
		"static const struct kpi kpis[] = {{OF(SORT, NAME), .help = \"own\"}, {0}};\n"
		"static void arrives(struct outside *outside, void *state, uint32_t item)\n"
		"{ outside_submit(outside, item, &(struct command){.sender = outside_client(outside, item)}); }\n"
		"static const struct app own = {.plugin = {PLUGIN(\"own\", params, struct own), .summary = \"own\"},\n"
		".commands = (const struct command_kind[]){{\"ask\"}, {0}}, .kpis = (const struct kpi_table[]){{.kpis = kpis}, {0}},\n"
		".has_clients = true, .arrives = arrives};\n"
		"SYNOD_MODULE(.name = \"clash\", .workloads = {&own});\n");
	write_file("clash.yaml", "{validators: 4, protocol: pbft, workload: own, stop: {items: 2}}\n");
	expect(WITH_KPI("COUNT", "elections"), 0, "the results lack the KPI `elections` of `own`");
	expect(WITH_KPI("COUNT", "digest") "-o digest.h5", 0, "the results lack the KPI `digest` of `own`");
	expect(WITH_KPI("VALUE", "point") "-o point.h5", 0, "the results lack the KPI `point` of `own`");
	expect(WITH_KPI("TIME", "elections"), 0, "the results lack the KPI `elections` of `own`");
	expect(WITH_KPI("VALUE", "fast_commits"), 0, "the results lack the KPI `fast_commits` of `own`");
	expect(WITH_KPI("VALUE", "membership_given_up") "--kpi membership_given_up --json | grep '\"mean\": 0'", 0,
		"the results lack the KPI `membership_given_up`");
	expect(WITH_KPI("VALUE", "luck") "--kpi luck --json 2>&1 | grep 'lack\\|\"mean\": 7' | grep -c .", 0, "1\n");
}

/* The scorer rejects the fourth source, so the mean is 1.5, and the truth is 1.25. */
TEST(a_scorer_is_a_module)
{
	write_file("first.c",
		"#include \"synod/module.h\"\n"
		"static void score(const void *s, const struct scoring *given, double *scores, double *scratch)\n"
		"{ for (uint32_t i = 0; i < given->n; i++) { scores[i] = given->predictions[i] < 2; } }\n"
		"static const struct param params[] = {{PARAM(REAL, \"threshold\", struct scorer_common, threshold), .max = 1,\n"
		".fallback = \"0.5\", .help = \"least score\"}, PARAM_END};\n"
		"static const struct scorer low = {.score = SCORE, .plugin = {PLUGIN(\"low\", params, struct scorer_common),\n"
		".summary = \"accepts predictions below 2\"}};\n"
		"SYNOD_MODULE(.name = \"low\", .scorers = {&low});\n");
	write_file("low.csv", "truth,a,b,c,d\n1.25,1.5,1.5,1.5,90.5\n1.25,1.5,1.5,1.5,70.5\n");
	write_file("low.yaml",
		"protocol: pbft\nworkload: {kind: readings, data: low.csv, quorum: n}\naggregator: mean\nscorer: low\n");
	expect(CC "-DSCORE=score first.c -o low.so && $INSTALLED run low.yaml -q --module low.so --kpi mae --json", 0,
		"\"mean\": 0.25");
	expect("$INSTALLED run low.yaml -q --module low.so --set scorer.cost_per_report=5ms --kpi cpu_per_item_s --json", 0,
		"\"mean\": 0.08");
	expect(
		CC "-DSCORE=NULL first.c -o low.so && $INSTALLED list --module low.so", 2, "the scorer 'low' has no `score`");
}

/* The installed examples need no header of synod but the one of their kind, which also has SYNOD_MODULE. */
TEST(one_header_is_enough)
{
	expect("for p in streamlet:protocol ledger:workload vector:workload fang:attack averages:aggregator; do "
		   "(echo \"#include <synod/${p#*:}.h>\"; sed '/^#include \"/{/planted/!d}' example/${p%:*}.c; "
		   "echo 'SYNOD_MODULE(.name = \"one\");') >one.c && " CC "-Wall -Werror -fsyntax-only one.c || exit 1; done",
		0, NULL);
}

/* A run that dies: what it did last is all there, also where it goes into a file. */
TEST(the_last_lines_are_told)
{
	expect(
		"sed 's/streamlet->voted_in = .*/abort();/; s/\"my-streamlet\"/\"dies\"/' example/streamlet.c >dies.c; grep -q 'abort()' dies.c && "
		"printf '#include \"synod/module.h\"\nextern const struct protocol protocol_streamlet;\n"
		"SYNOD_MODULE(.name = \"dies\", .protocols = {&protocol_streamlet});\n' >dead.c && " CC
		"-include stdlib.h dead.c dies.c -o dies.so",
		0, NULL);
	expect(
		"$INSTALLED trace small.yaml --set protocol=dies --set workload=requests --set sweep=none --module dies.so >last; "
		"grep -c proposal last",
		0, NULL);
}

TEST(an_archive_has_their_source)
{
	struct output output = finish(start("$INSTALLED verify nothing.zip"));
	bool without = strstr(output.err, "without it") != NULL;
	output_free(&output);
	if (without) {
		skip_without("libarchive");
	}
	expect("$INSTALLED run small.yaml -q --module all.so -o p.h5 && mkdir empty && cd empty && $INSTALLED pack ../p.h5",
		2, "p.h5 was made with the module `example`, whose source example.c does not exist");
	expect("$INSTALLED pack p.h5 && mkdir reviewer && cp p.zip reviewer", 0, "p.zip");
	expect("cd reviewer && $INSTALLED verify p.zip", 2, "\n  p/modules/example/example.c\n");
	expect("cd reviewer && $INSTALLED verify p.zip --allow-external", 0, "p.h5: reproduced");
	/* A program that is not installed takes the headers of its source tree. */
	expect("cp p.h5 'q[1].h5' && $INSTALLED pack 'q[1].h5' --source example -o reviewer/q.zip", 0, NULL);
	expect("cd reviewer && $BUILD/synod verify q.zip", 2, "\n  q[1]/modules/example/example.c\n");
	expect("cd reviewer && $BUILD/synod verify q.zip --allow-external", 0, "q[1].h5: reproduced");
}

TEST(their_references_are_cited)
{
	write_file("cited.c",
		"#include \"synod/module.h\"\nextern const struct attack attack_fang;\n"
		"SYNOD_MODULE(.name = \"cited\", .attacks = {&attack_fang}, .references = \"@misc{mine,\\n  title = {Mine}\\n}\");\n");
	expect(CC
		"cited.c example/fang.c -o cited.so && $INSTALLED run small.yaml -q --set protocol=pbft --set workload=ledger "
		"--module cited.so -o cited.h5 && $INSTALLED cite cited.h5 --module cited.so",
		0, "\n\n@misc{mine,\n  title = {Mine}\n}\n");
	expect("$INSTALLED cite cited.h5", 0, "cited.h5 was made with modules; load them with --module FILE.so");
}

#define ON_TWO_RANKS \
	"OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1 ASAN_OPTIONS=detect_leaks=0 mpirun --oversubscribe -n 2 "

TEST(ranks_load_them_too)
{
	if (getenv("MODULE") == NULL) {
		skip_without("MPI");
	}
	expect(ON_TWO_RANKS "$INSTALLED run small.yaml -q --module all.so -o r.h5 && "
						"$INSTALLED run small.yaml -q --module all.so -o s.h5 && cmp r.h5 s.h5",
		0, NULL);
	/* Only the second module changes a variable, and it does so in the sweep's only run. */
	write_crafting();
	expect(SLIP("static int n; if (++n <= 10) return") ON_TWO_RANKS
		"$INSTALLED run slip.yaml -q --set replications=1 --module all.so --module slip.so -o ranks.h5",
		0, "warning: the module `slip` has changed a global or static variable");
	expect("$INSTALLED run slip.yaml -q --set replications=1 --module all.so --module slip.so -o threads.h5 && "
		   "cmp ranks.h5 threads.h5",
		0, NULL);
	expect(ON_TWO_RANKS "$INSTALLED verify ranks.h5 --module all.so --module slip.so", 1, "ranks.h5: not reproduced");
}

ALL_TESTS_WITH(prepare, remove_folder);

/* The first flag stands for a compiler whose default is an older language. */
TEST(modules_are_compiled_as_c23)
{
	write_file("recent.c", "#include <synod/protocol.h>\nconstexpr int n = 3;\nstatic_assert(n == 0b11);\n");
	expect("cc -std=gnu11 -fsyntax-only $(pkg-config --cflags synod) recent.c", 0, NULL);
}
