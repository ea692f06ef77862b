/* See base/related_kpis.h. */
#include "base/related_kpis.h"

#include "base/note_list.h"

static const struct {
	const char *mean, *others;
} families[] = {
	{"mae", "rmse"},
	{"row_mae", "row_rmse"},
	{"latency_mean_s", "latency_sd_s latency_p50_s latency_p50_all_s latency_p95_s latency_p99_s latency_max_s within"},
	{"commit_mean_s", "commit_p50_s commit_p99_s"},
};

bool words_concern_kpi(const char *words, const char *kpi)
{
	for (size_t i = 0; i < sizeof(families) / sizeof(*families); i++) {
		if (words_have(families[i].others, kpi) && words_have(words, families[i].mean)) {
			return true;
		}
	}
	return words_have(words, kpi);
}
