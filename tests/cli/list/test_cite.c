/* References: BibTeX can read them, each belongs to something that synod has, and `synod cite` prints those of a result. */
#include "program.h"

#define ITEMS \
	"sed -n 's/^  synod = {\\(.*\\)},$/\\1/p' $SOURCE/docs/references.bib | tr , '\\n' | sed 's/^ *//' | grep -v '^$' "

TEST(each_reference_belongs_to_something)
{
	expect(ITEMS
		"| grep -vc ': ' >wanted; $SYNOD list --long protocols attacks aggregators scorers predictors workloads faults "
		"rewards topologies monitors spreads committees shardings mempools | grep -c '^    source: .*, .* [12][0-9][0-9][0-9]$' | cmp - wanted",
		0, NULL);
	expect(ITEMS
		"| grep ': ' | while IFS=': ' read key value; do $SYNOD list $key | grep -q -e \"[^a-z]$value[^a-z]\" || "
		"exit 1; done",
		0, NULL);
}

TEST(built_in_tables_have_sources)
{
	expect("$SYNOD list matrix data | grep -o 'source of [a-z-]*' | sort", 0,
		"source of aws\nsource of aws-bftsmart\nsource of azure\nsource of digits\nsource of internet\n");
}

TEST(comments_name_entries)
{
	expect(
		"cd $SOURCE && grep -rhoE '\\[[a-z]+(19|20)[0-9]{2}[a-z]*\\]' --include='*.[ch]' attacks workloads protocols sim | "
		"tr -d '[]' | sort -u | while read key; do grep -q \"{$key,\" docs/references.bib || exit 1; done",
		0, NULL);
}

static const struct {
	const char *settings, *references;
} used[] = {
	{"protocol=pbft", "castro1999 castro2001"},
	{"sweep='{protocol: [simplex, minimmit, votor]}'", "chan2023 chou2025 kniep2025"},
	{"protocol=kudzu", "shoup2025"},
	{"sweep='{protocol: [sailfish, mahi-mahi]}'", "shrestha2025 jovanovic2024"},
	/* The default matrix is `aws`. The predictor of an application without predictions is not used. */
	{"protocol=raft --set network.latency=regions", "ongaro2014 ongaro2014thesis adorjan2021"},
	{"protocol=nakamoto --set network.latency='{kind: regions, matrix: internet}'", "nakamoto2008 aoki2019"},
	{"network.topology=ring --set network.gossip='{push: bitcoin, compact: 18 kB}'",
		"castro1999 castro2001 corallo2016"},
	{"sweep='{protocol: [{kind: nakamoto, rule: ghost}, jolteon]}'", "gelashvili2022 nakamoto2008 sompolinsky2015"},
	{"workload='{kind: dimweight, quorum: n}' --set predictor=mlp --set aggregator='{kind: krum, before: [nnm, arc]}' --set "
	 "attacks='[{kind: alie, count: 1}]'",
		"castro1999 castro2001 baruch2019 blanchard2017 allouah2023 allouah2025arc kingma2015"},
};

TEST(a_result_names_its_papers)
{
	for (size_t i = 0; i < sizeof(used) / sizeof(*used); i++) {
		char command[900];
		snprintf(command, sizeof(command),
			"printf 'validators: 7\\nprotocol: pbft\\nworkload: requests\\nstop: {items: 1, time: 60 s}\\n' >a.yaml; "
			"rm -f a.h5; $SYNOD run a.yaml -q -o a.h5 --set %s >out 2>&1; cat out; $SYNOD cite a.h5 | "
			"sed -n 's/^@.*{\\(.*\\),/\\1/p' | tr '\\n' ' '",
			used[i].settings);
		char wanted[300];
		snprintf(wanted, sizeof(wanted), "synod %s ", used[i].references);
		expect(command, 0, wanted);
	}
}

/* A style that only reads the entries and checks their fields. */
static const char style[] =
	"ENTRY {author title booktitle journal howpublished school publisher volume number year} {} {}\n"
	"FUNCTION {check} {author \"{vv }{ll}{, ff}\" pop$ #1 \"{ll}\" format.name$ write$ newline$\n"
	"  title empty$ {\"no title in \" cite$ * warning$} 'skip$ if$\n"
	"  year empty$ {\"no year in \" cite$ * warning$} 'skip$ if$}\n"
	"FUNCTION {inproceedings} {check} FUNCTION {article} {check} FUNCTION {misc} {check}\n"
	"FUNCTION {phdthesis} {check} FUNCTION {book} {check} FUNCTION {default.type} {check}\n"
	"READ\nITERATE {call.type$}\n";

/* Also of an aggregator that no scenario can use. */
TEST(a_name_has_its_papers)
{
	expect("$SYNOD cite fltrust | grep -c -e '^@' -e '{cao2021,'", 0, "1\n");
	expect("$SYNOD cite bullshark | grep -c '^@'", 0, "2\n");
	expect("$SYNOD cite nothing", 3, "nothing");
}

TEST(bibtex_reads_them)
{
	struct output output = finish(start("command -v bibtex"));
	output_free(&output);
	if (output.status != 0) {
		skip_without("bibtex");
	}
	write_file("check.bst", style);
	write_file("all.aux", "\\relax\n\\citation{*}\n\\bibstyle{check}\n\\bibdata{references}\n");
	expect(
		"cp $SOURCE/docs/references.bib . && BSTINPUTS=. BIBINPUTS=. bibtex all && ! grep ^Warning all.blg && grep -c . all.bbl >n && grep -c ^@ "
		"references.bib | cmp - n",
		0, NULL);
}

TEST(the_citation_has_the_version)
{
	expect("$SYNOD --version | grep \"^synod $(sed -n 's/^version: //p' $SOURCE/CITATION.cff) \"", 0, NULL);
}

ALL_TESTS_WITH(make_folder, remove_folder);
