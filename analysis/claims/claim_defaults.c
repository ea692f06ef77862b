/* Tells the reader of a supported claim that a default may have decided it. */
#include "analysis/claims.h"

#include "base/note_list.h"
#include "base/text_wrap.h"
#include "results/acted_keys.h"
#include "runs/frame.h"

static bool has_acted(const struct claim *claim, const struct frame *frame, const char *key, double least)
{
	struct acted_key acted;
	for (size_t row = 0; row < frame->n_rows; row++) {
		for (const char *list = claim->is_selected[row] ? frame_acted_keys(frame, row) : "";
			 acted_key_next(&list, &acted);) {
			if (acted.share >= least && strcmp(acted.key, key) == 0) {
				return true;
			}
		}
	}
	return false;
}

static void name_defaults(struct claim *claim, const struct frame *frame, const char *records)
{
	char kpi[64] = "", key[sizeof(((struct acted_key *)NULL)->key)];
	size_t n_named = 0;
	sscanf(claim->that, " %63[^ <>=!]", kpi);
	for (const char *word = records; (word = strstr(word, " key=")) != NULL; word++) {
		char kpis[NOTE_BYTES] = ",";
		const bool concerns = sscanf(word, " key=%95[^:]:%1000s", key, kpis + 1) == 2 &&
			(strstr(kpis, PHRASE(",%s,", kpi)) != NULL || strstr(kpis, ",verdict,") != NULL);
		const char *share = word + 1 + strcspn(word + 1, " \n"); /* the files of 0.8 have none */
		const double least = strncmp(share, " least=", strlen(" least=")) == 0 ? strtod(share + strlen(" least="), NULL)
																			   : 0;
		if (concerns && has_acted(claim, frame, key, least)) {
			text_append(claim->numbers, sizeof(claim->numbers), "%s `%s`",
				n_named++ == 0 ? " This result may depend on the default" : " or", key);
		}
	}
	if (n_named > 0) {
		text_append(claim->numbers, sizeof(claim->numbers), ".");
	}
}

void claims_name_defaults(struct claims *claims, const struct frame *frame, const char *records)
{
	for (size_t i = 0; i < claims->n && records != NULL; i++) {
		if (claims->list[i].result == CLAIM_SUPPORTED) {
			name_defaults(&claims->list[i], frame, records);
		}
	}
}
