#include "claims_of_result.h"

#include "command.h"

#include "analysis/claims.h"
#include "base/notice.h"
#include "results/settings.h"
#include "scenarios/as_data.h"
#include "scenarios/scenario.h"

static void put(void *settings, const char *key, const char *value)
{
	settings_put(settings, ALL_POINTS, key, value);
}

int status_of_claims(bool hold)
{
	if (!hold) {
		fflush(stdout);
		notice_remark("--require-claims: a claim is not supported, or the scenario has none");
	}
	return hold ? EXIT_DONE : EXIT_NO;
}

static int print_claims(
	struct results_file *results, const struct point_settings *stated, const struct claims_request *request)
{
	struct results_error error = {"the table of runs is missing or has other columns"};
	const struct table_schema *schema;
	const struct block *runs = results_table(results, TABLE_RUNS, &schema, &error);
	if (runs == NULL || !frame_fits(schema)) {
		complain("%s", error.text);
		return EXIT_ENVIRONMENT;
	}
	struct frame *frame = frame_create(schema, runs, results_settings(results));
	struct claims claims;
	claims_check(&claims, frame, stated);
	if (results_header(results)->shard != NULL) {
		claims_withhold(&claims);
	}
	if (request->json) {
		struct json json = {stdout, false};
		json_begin(&json, NULL, '{');
		claims_json(&claims, &json);
		json_end(&json, '}');
		putchar('\n');
	} else if (claims.n == 0) {
		puts("The scenario has no `claims`. `synod show FILE.h5 --claims-from FILE.yaml` checks others.");
	} else {
		claims_print(&claims, request->is_asked, stdout);
	}
	const int status = request->required ? status_of_claims(claims_hold(&claims)) : EXIT_DONE;
	claims_finish(&claims);
	frame_destroy(frame);
	return status;
}

int print_claims_of_result(struct results_file *results, const struct claims_request *request)
{
	if (request->other_path == NULL) {
		const bool has_claims = settings_get(results_settings(results), 0, "claims.0.that")[0] != '\0';
		return has_claims || request->is_asked || request->required
			? print_claims(results, results_settings(results), request)
			: EXIT_DONE;
	}
	struct point_settings *stated = settings_create();
	struct diagnostics *diagnostics = diagnostics_create();
	const bool good = scenario_visit_claims(request->other_path, &(struct setting_visitor){put, stated}, diagnostics);
	diagnostics_print(diagnostics, stderr);
	diagnostics_destroy(diagnostics);
	const int status = good ? print_claims(results, stated, request) : EXIT_USAGE;
	settings_destroy(stated);
	return status;
}
