#include "base/other_names.h"

#include <ctype.h>
#include <string.h>

/* A name is suggested only where it is valid, so a term may stand for several. */
static const char *const names[][2] = {{"validators", "n|node|replica|peer|numnode|nnode"},
	{"faulty", "f|nbyzantine|numbyzantine"}, {"replications", "run|repetition|repeat|seeds|trial|nseed|numseed"},
	{"aggregator", "defense|defence|aggregation|gar"}, {"scorer", "defense|defence|detector|filter"},
	{"protocol", "consensus|algorithm"}, {"workload", "application|task"}, {"items", "round|request|iteration|step"},
	{"time", "duration"}, {"from", "start|begin|at|time"}, {"to_nodes", "to"}, {"until", "end|to"},
	{"latency", "delay"}, {"count", "number|f|n"}, {"fraction", "share|ratio"}, {"nodes", "validators"},
	{"label", "target"}, {"gradient", "fgsm|fgm"}, {"pgd", "bim"}, {"alie", "littleisenough|alittleisenough"},
	{"inner-product", "ipm|innerproductmanipulation|fallofempire|foe"}, {"place", "region|location"},
	{"normal", "gaussian|gauss"}, {"sign-flip", "bitflip|signflipping"}, {"inflation", "scaling|boosting"},
	{"backdoor", "trojan|badnet"},
	{"slow-primary", "delay|slowleader|slowproposer|delayleader|delayedleader|delayproposal|delayedproposal"},
	{"mean", "fedavg|average|avg"}, {"median", "cwmed|comed|coordinatewisemedian"}, {"trimmed-mean", "cwtm|trmean"},
	{"geometric-median", "rfa|geomed|gm"}, {"centered-clipping", "cc|cclip"}, {"majority", "vote|voting|plurality"},
	{"kpis", "metric|measure"}, {"accuracy", "acc|testaccuracy|testacc"}, {"loss", "error|testloss"}, {"mae", "error"},
	{"rmse", "mse"}, {"backdoor_success", "asr|attacksuccessrate"}, {"corruption_rate", "corrupted|corruption"},
	{"latency_mean_s", "latency"}, {"honest_reject_rate", "fpr|frr|falsepositiverate"},
	{"false_reject_rate", "fpr|frr|falsepositiverate"}, {"detection_precision", "precision"},
	{"detection_recall", "recall|tpr|truepositiverate"}, {"detection_f1", "f1|f1score"},
	{"false_accept_rate", "fnr|far|falsenegativerate"}, {"leader_changes", "viewchange|election|leaderelection"},
	{"lasts", "duration|length|downtime"}, {"data", "dataset|csv|datafile"}, {"bandwidth", "bitrate|linkspeed"},
	{"view_timeout", "timeout"}, {"election_timeout", "timeout"}, {"round_timeout", "timeout"},
	{"leader_timeout", "timeout"}, {"timeout_propose", "timeout"}, {"client_timeout", "timeout"},
	{"arrivals", "rate|arrivalrate|requestrate|load"},
	/* Commands, and then options. */
	{"show --csv", "export|dump|csv|convert"}, {"show", "view|print|inspect|info|summary"},
	{"run", "simulate|sim|start|execute|sweep|resume"}, {"new", "init|create|template|generate"},
	{"check", "validate|lint|dryrun"}, {"stats", "compare|analyse|analyze|statistics"},
	{"plot", "draw|figure|graph|chart"}, {"list", "ls|describe"}, {"pack", "archive|bundle"},
	{"verify", "reproduce|replay"}, {"explore", "fuzz"}, {"--output", "out|outfile|save"},
	{"--jobs", "thread|worker|core|cpu|parallel"}, {"--kpi", "metric|measure|column"}, {"--latex", "tex"},
	{"--where", "filter|select"}, {"--force", "overwrite"}, {"--quiet", "silent|noprogress"},
	{"--by", "groupby|group|hue"}, {"--set", "override|param|parameter"}};

bool is_term(const char *text, const char *terms)
{
	char letters[40] = "";
	for (size_t n = 0; *text != '\0' && n + 1 < sizeof(letters); text++) {
		if (isalnum((unsigned char)*text)) {
			letters[n++] = (char)tolower((unsigned char)*text);
		}
	}
	while (*terms != '\0') {
		const size_t n = strcspn(terms, "|");
		if (strncmp(letters, terms, n) == 0 && (letters[n] == '\0' || (n > 2 && strcmp(letters + n, "s") == 0))) {
			return true;
		}
		terms += n + strspn(terms + n, "|");
	}
	return false;
}

const char *name_meant(const char *text, const char *const *known, size_t n_known, size_t n_skipped)
{
	for (size_t t = 0; t < sizeof(names) / sizeof(names[0]); t++) {
		size_t i = is_term(text, names[t][1]) ? 0 : n_known;
		while (i < n_known && strcmp(known[i], names[t][0]) != 0) {
			i++;
		}
		if (i < n_known && n_skipped-- == 0) {
			return known[i];
		}
	}
	return NULL;
}
