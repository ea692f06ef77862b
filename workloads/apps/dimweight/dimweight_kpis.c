/* KPIs and tables of `dimweight`: bills and disputes. */
#include "dimweight.h"
#include "items/attack_success.h"
#include "kpi_value.h"

#include "sim/real.h"
#include "workloads/outside.h"

#include <math.h>

static void report_disputes(struct outside *outside, const struct parcel_outside *own)
{
	for (uint32_t i = 0; i < own->n_dispute_records; i++) {
		const struct dispute_record *dispute_record = &own->dispute_records[i];
		bool resolved = dispute_record->resolved != SIM_NEVER;
		outside_row(outside, PARCEL_DISPUTES,
			(union cell[]){
				{.integer = dispute_record->parcel},
				{.string = dispute_kinds[dispute_record->kind]},
				{.integer = dispute_record->by},
				{.real = sim_time_to_s(dispute_record->opened)},
				{.real = resolved ? sim_time_to_s(dispute_record->resolved) : real_nan()},
				{.real = dispute_record->before},
				{.real = dispute_record->after},
				{.real = ether(dispute_record->bill_before)},
				{.real = resolved ? ether(dispute_record->bill_after) : real_nan()},
			});
	}
}

/* NaN: no dispute was resolved. */
static double resolution_mean_s(const struct parcel_outside *own)
{
	sim_time sum = 0;
	uint32_t n = 0;
	for (uint32_t i = 0; i < own->n_dispute_records; i++) {
		if (own->dispute_records[i].resolved != SIM_NEVER) {
			sum += own->dispute_records[i].resolved - own->dispute_records[i].opened;
			n++;
		}
	}
	return n == 0 ? real_nan() : sim_time_to_s(sum) / n;
}

#define OPEN_NOTED .1 /* share of the disputes */

/* A dispute whose opener has only missed the result is not open. */
static void note_open_disputes(
	struct outside *outside, const struct parcel_outside *own, const struct parcel_replica *replica)
{
	const double usual_s = resolution_mean_s(own);
	uint32_t n_open = 0;
	for (uint32_t i = 0; i < own->n_dispute_records; i++) {
		const struct dispute_record *record = &own->dispute_records[i];
		const size_t at = (size_t)parcel_cell(replica, record->parcel, PARCEL_CASE);
		const bool is_open = at != 0 && parcel_listed(replica, at + CASE_STATE) < DISPUTE_RESOLVED;
		n_open += is_open && record->resolved == SIM_NEVER &&
			kpi_wait_is_overdue(sim_time_to_s(outside_now(outside) - record->opened), usual_s);
	}
	if (n_open > OPEN_NOTED * own->n_dispute_records) {
		outside_add_note(outside,
			NOTE_ON("charged overcharged disputes_upheld dispute_resolution_mean_s", "unpaid-items",
				PHRASE("%u of %u disputes", n_open, own->n_dispute_records), "stayed open",
				"too few validators had measured the parcel again by the end. The KPIs of charges and disputes omit "
				"these outcomes. A dispute has no deadline, so lower `workload.quorum`, or run longer"));
	}
}

/* Compares the bills with those for the true weights and volumes at the same rates. */
void parcel_report(struct outside *outside, void *state)
{
	struct parcel_outside *own = state;
	const struct parcel_shared *shared = outside_shared(outside);
	const struct parcel_replica *replica = outside_replica(outside, outside_witness(outside));
	items_report(outside, state);
	if (!shared->bills) {
		return;
	}
	for (uint32_t i = 0; i < own->items.n_items; i++) {
		if (application_outcome(&replica->items, i).decided) {
			struct item real;
			items_draw(&own->items, outside_seed(outside), i, &real);
			own->charged += ether(parcel_cell(replica, i, PARCEL_BILL));
			own->due += ether(parcel_price(replica, parcel_cell(replica, i, PARCEL_VERSION), parcel_grams(real.truth),
				dimweight_cm3(real.features)));
		}
	}
	note_open_disputes(outside, own, replica);
	if (outside_records(outside, PARCEL_DISPUTES)) {
		report_disputes(outside, own);
	}
}

static const struct parcel_outside *parcels_of_run(const struct measured *run)
{
	return run->application;
}

static double mae_optimal(const struct measured *run)
{
	const struct items_outside *items = &parcels_of_run(run)->items;
	double sum = 0;
	uint32_t n = 0;
	for (uint32_t i = 0; i < items->n_items; i++) {
		const struct item_state *item = item_state(items, i);
		if (item->decided && !isnan(item->optimal_error)) {
			sum += item->optimal_error;
			n++;
		}
	}
	return n == 0 ? real_nan() : sum / n;
}

KPI_VALUE(charged, parcels_of_run(run)->charged);

static double overcharged(const struct measured *run)
{
	const struct parcel_outside *own = parcels_of_run(run);
	return own->due > 0 ? (own->charged - own->due) / own->due : real_nan();
}

KPI_VALUE(disputes_opened, parcels_of_run(run)->n_dispute_records);

static double disputes_upheld(const struct measured *run)
{
	const struct parcel_outside *own = parcels_of_run(run);
	uint32_t n = 0;
	for (uint32_t i = 0; i < own->n_dispute_records; i++) {
		const struct dispute_record *dispute_record = &own->dispute_records[i];
		n += fabs(dispute_record->after - dispute_record->before) >
			own->settings->common.tolerance * fabs(dispute_record->before);
	}
	return n;
}

KPI_VALUE(dispute_resolution_mean_s, resolution_mean_s(parcels_of_run(run)));

static double unresolved(const struct measured *run)
{
	const struct parcel_outside *own = parcels_of_run(run);
	const double usual_s = dispute_resolution_mean_s(run);
	uint32_t n = 0;
	for (uint32_t i = 0; i < own->n_dispute_records; i++) {
		n += own->dispute_records[i].resolved == SIM_NEVER &&
			kpi_wait_is_overdue(run->end_s - sim_time_to_s(own->dispute_records[i].opened), usual_s);
	}
	return n;
}

static const struct kpi own_kpis[] = {
	{KPI(VALUE, "mae_optimal", "best possible error", mae_optimal), .unit = "kg",
		.help = "mean absolute error of an ideal aggregator, as a baseline in the `dimweight` workload. This "
				"aggregator knows each sensor's noise, and takes the inverse-variance weighted mean of the honest "
				"observations of each decided parcel"},
	{KPI(VALUE, "charged", "billed for parcels", charged), .covers = COVERS_ALL, .neither_is_better = true,
		.view = VIEW_REPLICA, .unit = "ether",
		.help = "total amount billed for the decided parcels, after disputes, in the `dimweight` workload"},
	{KPI(VALUE, "overcharged", "billed too much", overcharged),
		.shown = {.heading = "overcharged", .decimals = 4, .not_zero = true}, .shown_with = "overcharged",
		.neither_is_better = true, .view = VIEW_REPLICA,
		.help = "relative overcharge in the `dimweight` workload: (`charged` - correct bill) / correct bill, where "
				"the correct bill uses the true weights and volumes. It is negative if customers were billed too "
				"little"},
	{KPI(COUNT, "disputes_opened", "disputes opened", disputes_opened), .covers = COVERS_ALL,
		.shown = {.heading = "disputes", .decimals = 1, .not_zero = true}, .shown_with = "disputes_opened",
		.help = "number of disputes opened about measurements, tariffs or payments in the `dimweight` workload"},
	{KPI(COUNT, "disputes_upheld", "disputes upheld", disputes_upheld), .covers = COVERS_ALL,
		.help = "number of disputes that changed the decision by more than the tolerance, in the `dimweight` workload"},
	{KPI(TIME, "dispute_resolution_mean_s", "time to resolve a dispute", dispute_resolution_mean_s),
		.event = &(const struct kpi_event){unresolved},
		.help = "mean time to resolve a dispute, from its opening until the party that opened it learns the result, "
				"in the `dimweight` workload"},
	{0},
};

const struct kpi_table parcel_kpis[] = {ITEMS_KPIS, {.kpis = own_kpis, .view = VIEW_CLIENTS},
	{.kpis = items_backdoor_kpis, .view = VIEW_CLIENTS}, {.kpis = NULL}};

static const struct column dispute_columns[] = {
	COLUMN(INT, "run", "", "index of the run"),
	COLUMN(INT, "item", "", "index of the parcel"),
	COLUMN(STRING, "kind", "", "subject of the dispute: measurement, tariff or payment"),
	COLUMN(INT, "by", "", "validator whose gateway opened the dispute"),
	COLUMN(REAL, "opened_s", "s", "time at which the first validator executed the transaction that opened the dispute"),
	COLUMN(REAL, "resolved_s", "s",
		"time at which the party that opened the dispute learned the result; NaN if it had not by the end of "
		"the run"),
	COLUMN(REAL, "before", "kg", "weight decided before the dispute"),
	COLUMN(REAL, "after", "kg", "weight after the new measurement"),
	COLUMN(REAL, "bill_before", "ether", "original bill of the parcel"),
	COLUMN(REAL, "bill_after", "ether", "final bill of the parcel"),
	{.name = NULL},
};

const struct table parcel_tables[] = {
	ITEMS_TABLES,
	[PARCEL_DISPUTES] = {"disputes", "one row per dispute over a parcel of `dimweight`", dispute_columns},
	{.name = "outputs"},
	{.name = NULL},
};
