/* Columns that plugins take from files, by heading and unit. */
#include "tables/csv.h"
#include "sim/columns.h"
#include "sim/random.h"
#include "tables/take_columns.h"

#include "base/text_wrap.h"

#include "test.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PARCELS "length (cm)|width (cm)|weight (kg)"
#define DELAYS "delay/any (ms, one way)"
#define MATRIX "delay (ms, round trip)"
#define TIMES "time/timestamp/date/at/any (s, date, ascending)"
#define POWER "power/stake/weight/hashrate/any|@validator/node/id/index"
#define LINKS "source/from/any (validator)|target/to/any (validator)|[delay/any (ms, one way)]"
#define LABELS "...|label/class/target/y/any (label)"
#define TICKS "website/site (website)|time (s, date)|status/state (up)"
#define MINUS "\xe2\x88\x92"
#define DASH "\xe2\x80\x93"
#define UPTIMES "accepted|uptime (share)"

static const struct {
	const char *columns, *chosen, *file;
	const char *taken; /* header and rows, separated by blanks; NULL: refused */
	const char *words; /* of the note or the message; NULL: there is no note */
} rows[] = {
	/* Headings, in any spelling and order. */
	{PARCELS, NULL, "id,Weight [kg],Length (cm),WIDTH\n7,1,2,3\n", "length,width,weight 2,3,1", NULL},
	{PARCELS, NULL, "parcelLengthMm,width_cm,weight_g\n15,2,500\n", "length,width,weight 1.5,2,0.5", NULL},
	{PARCELS, NULL, "lengthsCm,widthInch,weight lbs\n1,2,1\n", "length,width,weight 1,5.08,0.45359237", NULL},
	{PARCELS, NULL, "length',width (''),weight\n1,2,1\n", "length,width,weight 30.48,5.08,1", NULL},
	{PARCELS, NULL, "length in mm,width in cm,weight in kg\n10,2,1\n", "length,width,weight 1,2,1", NULL},
	{PARCELS, NULL, "length_in,Width in,weight\n1,2,1\n", "length,width,weight 2.54,5.08,1", NULL},
	{TIMES, NULL, "time_in\n1\n", "time 1", NULL},
	{PARCELS, NULL, "length\",width (\"),weight\n1,2,1\n", "length,width,weight 2.54,5.08,1", NULL},
	{PARCELS, NULL, "length,weight\n1,2\n", NULL, "has no column `width` (cm); its columns are `length`, `weight`"},
	{PARCELS, NULL, "length_s,width,weight\n1,2,3\n", NULL, "`length_s`, which is in s; the unit must be cm"},
	{PARCELS, NULL, "length,width_cm,width_mm,weight\n1,2,3,4\n", NULL,
		"the width, `width_cm`, `width_mm`: rename all"},
	{PARCELS, NULL, "length,width (inch),weight\n1,2,3\n", NULL,
		"has a unit in `width (inch)`, but none in `length`: write `length (inch)` or `length (cm)`"},
	{PARCELS, NULL, "length,width (cm),weight (g)\n1,2,500\n", "length,width,weight 1,2,0.5", NULL},
	/* Units of time, and directions. */
	{DELAYS, NULL, "delay_usec\n50\n", "delay 0.05", NULL},
	{DELAYS, NULL, "Latency in microsec\n50\n", "delay 0.05", NULL},
	{DELAYS, NULL, "delayUs\n50\n", "delay 0.05", NULL},
	{DELAYS, NULL, "delay_min\n50\n", "delay 50", "`delay_min` is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (min)\n0.001\n", "delay 60", NULL},
	{DELAYS, NULL, "rtt_ms\n50\n", "delay 25",
		"`rtt_ms` is read as a round-trip time, and halved to get the one-way delay"},
	{DELAYS, NULL, "rtt/2 (ms)\n50\n", "delay 50", NULL},
	{DELAYS, NULL, "rtt_2 (ms)\n50\n", "delay 25", "is read as a round-trip time"},
	{DELAYS, NULL, "rtt_ms / 2\n50\n", "delay 50", NULL},
	{DELAYS, NULL, "0.5 * RTT (ms)\n50\n", "delay 50", NULL},
	{DELAYS, NULL, "RTT \xc3\xb7 2\n50\n", "delay 50", NULL},
	{DELAYS, NULL,
		"rtt\xc3\xb7"
		"2 (ms)\n50\n",
		"delay 50", NULL},
	{DELAYS, NULL, "RTT halved (ms)\n50\n", "delay 50", NULL},
	{DELAYS, NULL, "RTTs (ms)\n50\n", "delay 25", "is read as a round-trip time"},
	{DELAYS, NULL, "2-way ms\n50\n", "delay 25", "is read as a round-trip time"},
	{DELAYS, NULL, "two-way latency\n50\n", "delay 25", "is read as a round-trip time"},
	{DELAYS, NULL, "jitter_ms\n50\n", NULL, "has no column `delay`"},
	{DELAYS, NULL, "relative latency\n50\n", NULL, "are `relative latency`: select one with `column`"},
	{DELAYS, NULL, "latency limit (ms),mean latency (ms)\n50,3\n", NULL, "select one with `column`"},
	{TIMES, NULL, "processing time (s)\n5\n", NULL, "has no column `time`"},
	{TIMES, NULL, "cpu_time_s,arrival_time_s\n5,1\n", NULL, "select one with `column`"},
	{DELAYS, NULL, "delay_change_ms,x\n50,3\n", NULL, "select one with `column`"},
	{DELAYS, NULL, "latency_ms,count\n50,3\n60,1\n", NULL, "which may say how often each delay occurs"},
	{DELAYS, NULL, "of,delay\np50,50\np99.9,90\n", NULL, "a column `of`, which may say how often each delay occurs"},
	{POWER, NULL, "name;tokens\na;1.500\nb;900\n", NULL, "`1.500` is ambiguous: write 1500 or 1.5000"},
	{POWER, NULL, "a,b\n1,2\n", NULL, "has several columns for the power, `a`, `b`: select one with `column`"},
	{POWER, NULL, "name,tokens,cumulative stake\na,7,7\nb,2,9\n", NULL, "select one with `column`"},
	{POWER, NULL, "name,fee,tokens\na,5,70\nb,6,1O\n", NULL, "`fee`, `tokens`: select one"},
	{TIMES, NULL, "id;Zeit\n1;24.12.2026 23:59:59\n2;25.12.2026 00:00:00\n", "time 0 1", "using column `Zeit`"},
	{POWER, NULL, "power\n70%\n30 %\n", "power 70 30", NULL},
	{POWER, NULL, "power\n70%\n0.3\n", NULL, "`0.3` does not have the unit of the column"},
	{DELAYS, NULL, "latency_ms,number of pings\n50,3\n60,1\n", NULL, "how often each delay occurs"},
	{DELAYS, NULL, "latency_ms,%\n50,99\n60,1\n", NULL, "how often each delay occurs"},
	{DELAYS, NULL, "latency_ms,weight\n50,3\n60,4\n", NULL, "if it does not, write `column: latency_ms`"},
	{DELAYS, NULL, "latency_ms,n\n50,1\n60,2\n", "delay 50 60", NULL},
	{DELAYS, "latency_ms", "latency_ms,n\n50,3\n60,1\n", "delay 50 60", NULL},
	{TIMES, NULL, "time_s,bytes,request size\n0,300,7\n1,90,8\n", "time 0 1", NULL},
	{TIMES, NULL, "time_s,requests/s\n0,10\n1,20\n", NULL, "how often each time occurs"},
	{TIMES, NULL, "time_s,requests\n0,10\n1,20\n", NULL, "how often each time occurs"},
	{DELAYS, NULL, "rtt_ms,one_way_ms\n50,26\n", "delay 26", NULL},
	{DELAYS, NULL, "delay_east\n5\n", "delay 5", "`delay_east` is assumed to have the unit ms"},
	{TIMES, NULL, "date\n13/01/2020\n14/01/2020\nsoon\n", NULL, "no time in a usual form"},
	{TIMES, NULL, "date\n13/01/2020\n14/01/2020\n01/15/2020\n", NULL, "earlier rows have another form"},
	{TIMES, NULL, "time_min\n5\n", NULL, "does `min` mean minutes or minimum?"},
	/* The only column that can be meant, which is never an identifier. */
	{TIMES, NULL, "id,time_s\n1,0.5\n", "time 0.5", NULL},
	{DELAYS, NULL, "seq,ttl,ms\n1,64,9\n", NULL, "`ttl`, `ms`: select one"},
	{DELAYS, NULL, "packet_id,weight,x\n1,2,9\n", NULL, "delay, `weight`, `x`: select one"},
	{DELAYS, NULL, "order number,x\n1042,9\n", "delay 9", "using column `x` (1 rows)"},
	{DELAYS, NULL, "id,count,total_ms\n1,2,9\n", NULL, "select one with `column`"},
	{DELAYS, NULL, "id,p,q\n9,1,2\n", NULL, "delay, `p`, `q`: select one"},
	{DELAYS, "b", "a,b\n1,2\n", "delay 2", NULL},
	{DELAYS, "B_MS", "a,b ms\n1,2\n", "delay 2", NULL},
	{DELAYS, "x1", "x1,0\n20,1\n30,2\n", "delay 20 30", NULL},
	{DELAYS, "Avg", "Ver,Host,Snt, ,Last,Avg,\nMTR,a,10,0,1,20\nMTR,a,10,0,2,30\n", "delay 20 30", NULL},
	{DELAYS, "b", "a_s,b_s\n1,2\n", "delay 2000", NULL},
	{DELAYS, "c", "a,b\n1,2\n", NULL, "has no column `c`; its columns are `a`, `b`"},
	{POWER, NULL, "validator,hashrate\n0,70\n1,10\n", "power 70 10", "using column `hashrate` (2 rows)"},
	{POWER, NULL, "validator_id,validator_stake,n\n0,70,1\n", "power 70", "using column `validator_stake` (1 rows)"},
	{POWER, NULL, "validator\n0\n1\n2\n", NULL, "has no column `power`; its columns are `validator`"},
	{POWER, NULL, "validator\n70\n10\n2\n", "power 70 10 2", NULL},
	{POWER, NULL, "node,hash rate (TH/s)\na,70\nb,10\n", "power 70 10", "using column `hash rate (TH/s)` (2 rows)"},
	{POWER, NULL, "miner,power (W),hash rate (TH/s)\n0,3000,70\n1,3100,10\n", "power 70 10",
		"using column `hash rate (TH/s)` (2 rows)"},
	{POWER, "power", "node,power,hashrate\n0,3,70\n1,4,10\n", "power 3 4", NULL},
	{POWER, NULL, "node,weight_kg\na,70\nb,10\n", NULL, "which is in kg; a number without a unit is needed"},
	{TIMES, NULL, "requests/s,at/s\n70,1\n", "time 1", "using column `at/s` (1 rows)"},
	{POWER, NULL, "stake,validator\n70,1\n10,0\n", "power 10 70", "the rows are sorted by `validator`"},
	{POWER, NULL, "stake,Miner No.\n70,1\n10,0\n", "power 10 70", "the rows are sorted by `Miner No.`"},
	{POWER, NULL, "node,relative stake\n0,70\n1,10\n", "power 70 10", "using column `relative stake`"},
	{POWER, NULL, "stake,MB\n70,9\n10,5\n", "power 70 10", "using column `stake`"},
	{POWER, NULL, "stake,rank\n10,2\n70,1\n5,3\n", "power 10 70 5", "using column `stake`"},
	{POWER, NULL, "stake,participant\n70,1\n10,0\n", "power 10 70", "the rows are sorted by `participant`"},
	{POWER, NULL, "stake,pool\n70,3\n10,1\n5,2\n", "power 70 10 5", "if column `pool` numbers the validators"},
	{POWER, NULL, "node,stake,slot\na,70,1\nb,10,0\nc,5,2\n", NULL, "`slot`, which may number the validators"},
	{POWER, NULL, "node,stake,slot\nv0,70,1\nv1,10,0\nv2,5,2\n", "power 70 10 5", "using column `stake`"},
	{POWER, NULL, "stake,slot\n70,2\n10,0\n", "power 70 10", "using column `stake` (2 rows)"},
	{POWER, NULL, "stake,node_weight\n70,1\n10,0\n", "power 70 10", "using column `stake`"},
	{POWER, NULL, "stake,node\n70,n10\n10,n9\n", "power 10 70", "the rows are sorted by `node`"},
	{POWER, NULL, "stake,node\n70,b1\n10,a2\n", "power 70 10", "using column `stake` (2 rows)"},
	{POWER, NULL, "stake,validator\n1,2\n2,1\n3,2\n", NULL, "has two rows for validator 2, rows 1 and 3"},
	/* The first cell of a matrix. */
	{MATRIX, NULL, "latency (s),a,b\na,0,5\nb,5,0\n", "a,b 0,5000 5000,0", "are read as round-trip times"},
	{MATRIX, NULL, "one-way delay (s),a,b\na,0,5\nb,5,0\n", "a,b 0,10000 10000,0",
		"doubled to get the round-trip time"},
	{MATRIX, NULL, "x,y,region\n0,7,x\n8,0,y\n", "x,y 0,7 8,0", "are read as round-trip times"},
	{MATRIX, NULL, "RTT ms,a,b\na,0,5\nb,5,0\n", "a,b 0,5 5,0", NULL},
	{MATRIX, NULL, "Source\\Target,a,b\na,0,5\nb,5,0\n", "a,b 0,5 5,0", "are read as round-trip times"},
	/* Points in time are no delays. */
	{DELAYS, NULL, "elapsed_s,value\n1,10\n2,12\n2,11\n", NULL,
		"the delay, `elapsed_s`, `value`: select one with `column`"},
	{DELAYS, NULL, "s,value\n1,9\n2,8\n3,9\n1,7\n2,9\n3,8\n", NULL, "the delay, `s`, `value`: select one"},
	{DELAYS, NULL, "timestamp_ms,value\n3,9\n2,8\n4,9\n", NULL, "the delay, `timestamp_ms`, `value`: select one"},
	{DELAYS, NULL, "icmp_seq,ttl,time_ms\n1,64,10\n2,64,12\n3,64,11\n", NULL, "select one with `column`"},
	{DELAYS, NULL, "seq,time_ms\n1,10\n2,12\n", "delay 10 12", "using column `time_ms`"},
	{DELAYS, NULL, "epoch_us\n1700000000500000\n1700000000100000\n1700000000900000\n", NULL,
		"has points in time under `epoch_us`, but a duration is needed: add a column `delay (ms)`"},
	{DELAYS, NULL, "Timestamp\n500\n100\n300\n", NULL, "has points in time under `Timestamp`"},
	{DELAYS, NULL, "delay_ns\n1700000000\n900000000\n", "delay 1700 900", NULL},
	/* A remark above the header may have more cells than the table. */
	{DELAYS, NULL, "Site 4,2026,5,7\ndelay_ms,x\n10,1\n", "delay 10", NULL},
	/* Settings of validators have no usual unit. */
	{"propose/any (ms)|@validator", NULL, "node,propose\n0,5\n1,7\n", "propose 5 7",
		"`propose` is assumed to have the unit ms"},
	{"propose/any (ms)|@validator", NULL, "node,x\n0,5\n1,7\n", "propose 5 7",
		"using column `x` (2 rows); `x` is assumed to have the unit ms"},
	{"propose/any (ms)|@validator", NULL, "node,propose\n0,5 us\n1,7 us\n", "propose 0.005 0.007", NULL},
	/* Links. Their delay needs a heading or a unit that says so. */
	{LINKS, NULL, "a,b\n0,1\n", "source,target 0,1", NULL},
	{LINKS, NULL, "to,from,ms\n0,1,5\n", "source,target,delay 1,0,5", NULL},
	{LINKS, NULL, "source,target,distance_km\n0,1,5\n", "source,target 0,1",
		"no column is called delay; these columns are ignored: `distance_km`"},
	{LINKS, NULL, "source,target,weight\n0,1,5\n", "source,target,delay 0,1,5", "`weight` is read as the delay in ms"},
	/* The label may be anywhere. */
	{LABELS, NULL, "label,x1,rooms\n0,1,2\n", "x1,rooms,label 1,2,0", NULL},
	{LABELS, NULL, "row_id,smoker_no,y\n8,1,2\n", "smoker_no,label 1,2", "column `row_id` is ignored"},
	{LABELS, NULL, "x1,x2,rooms\n0,1,2\n", "x1,x2,label 0,1,2", "the labels are read from column `rooms`"},
	{LABELS, NULL, "a,label,class\n1,0,1\n", NULL, "has several columns for the label, `label`, `class`"},
	{LABELS, NULL, "a,y,true_label\n1,0,1\n", NULL, "has several columns for the label, `y`, `true_label`"},
	{LABELS, "class", "a,label,class\n1,0,2\n", "a,label,label 1,0,2", NULL},
	{LABELS, NULL, "x,y,label\n1,2,0\n", "x,y,label 1,2,0", NULL},
	/* Shares and percent. */
	{UPTIMES, NULL, "accepted,uptime\n3,0.5\n", "accepted,uptime 3,0.5", NULL},
	{UPTIMES, NULL, "accepted,uptime_percent\n3,50\n", "accepted,uptime 3,0.5", NULL},
	{UPTIMES, NULL, "accepted,uptime (%)\n3,0.99\n4,1\n", NULL, "has no number above 1 under `uptime (%)`"},
	{UPTIMES, NULL, "accepted,uptime\n3,0.9%\n", NULL, "write shares from 0 to 1 under `uptime`"},
	{UPTIMES, NULL, "accepted,uptime\n3,99\n", NULL, "got 99 in line 2; write `uptime (%)` for percent"},
	{DELAYS, NULL, "delay\n1\nnan\n", NULL, "has no value under `delay` in line 3"},
	{"delay (ms, unknown)", NULL, "delay\n1\nnan\n", "delay 1 nan", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "MBps\n1\n", "bandwidth 8", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "bandwidthGbps\n1\n", "bandwidth 1000", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "speed (gigabit)\n1\n", "bandwidth 1000", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "validator,bits_per_second\n0,1e6\n", "bandwidth 1",
		"using column `bits_per_second`"},
	{"bandwidth/any (Mbit/s)", NULL, "Gbits/sec\n1\n", "bandwidth 1000", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "id,gigabit per second\n0,1\n", "bandwidth 1000", "using column `gigabit per"},
	{"bandwidth/any (Mbit/s)", NULL, "bandwidth_bits/sec\n1e6\n", "bandwidth 1", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "bandwidth (MBytes)\n1\n", NULL, "which is in MB; the unit must be Mbit/s"},
	{"bandwidth/any (Mbit/s)", NULL, "bandwidth (Gb)\n1\n", "bandwidth 1000", NULL},
	{"bandwidth/any (Mbit/s)", NULL, "bandwidth (mb/s)\n1\n", NULL,
		"which is in bits or bytes; the unit must be Mbit/s"},
	/* A heading may say something else. */
	{TIMES, NULL, "interarrival_time_s\n1\n1\n", NULL, "has no column `time` (s)"},
	{"verify/any (ms)", NULL, "verify_per_second\n20000\n", NULL, "which is in 1/s; the unit must be ms"},
	{"verify/any (ms)", NULL, "ops/s\n20000\n", NULL, "has no column `verify` (ms)"},
	/* Units in cells. */
	{DELAYS, NULL, "rtt\n20 ms\n500us\n0\n", "delay 10 0.25 0", "halved"},
	{DELAYS, NULL, "n;delay\n1;4,5\n2;1.250\n", NULL, "has an error in line"}, /* 1250 or 1.25 */
	{DELAYS, NULL, "delay\n20 ms\n5 kg\n", NULL, "has an error in line"},
	{DELAYS, NULL, "delay\n20 ms\n-\n", NULL, "has no value under `delay (ms)` in line 3"},
	{DELAYS, NULL, "delay\n20 ms\n5*\n", NULL, "has an error in line"},
	{DELAYS, NULL, "delay\n20 ms\n0x10 ms\n", NULL, "has an error in line"},
	{DELAYS, NULL, "rtt,unit\n20,ms\n500,us\n", "delay 10 0.25", "`rtt (ms)` is read as a round-trip time"},
	{DELAYS, NULL, "delay,size,unit\n20,3,KB\n", "delay 20", NULL},
	{TIMES, NULL, "time,unit\n20,ms\n50,ms\n", "time 0.02 0.05", NULL},
	{DELAYS, NULL, "delay,unit\n20,ms\n500,KB\n", NULL, "`500` does not have the unit of the column"},
	{UPTIMES, NULL, "accepted,uptime\n3,99 %\n4,50%\n", "accepted,uptime 3,0.99 4,0.5", NULL},
	/* Names, states and dates. */
	{TICKS, NULL, "site,time,State\nb.org,1,up\na.org,2,down\nb.org,3,UP\n", "website,time,status 0,1,1 1,2,0 0,3,1",
		"the names under `site` are numbered from 0 in order of appearance"},
	{TICKS, NULL, "site,time,status\n0,1,up\n0,2,ok\n", NULL,
		"1 (up, yes) or 0 (down, no) under `status`, got `ok` in line 3"},
	{LINKS, NULL, "source,target\nhub,b\na,hub\n", "source,target 0,1 2,0", "the names under `source` are numbered"},
	{LINKS, NULL, "source,target\nv2,v0\nv0,v1\n", "source,target 2,0 0,1", NULL},
	{LABELS, NULL, "x,class\n1,cat\n2,dog\n3,cat\n", "x,label 1,0 2,1 3,0", "the names under `class` are numbered"},
	{LABELS, NULL, "x,town,class\n1,a,0\n", "x,label 1,0", "column `town` is ignored"},
	{LABELS, NULL, "x,town,class\n1,a,0\n1,5,0\n", NULL, "has an error in line 2: column `town`"},
	{LABELS, NULL, "x,y\n1,\"0,5\"\n2,\"1,5\"\n", "x,label 1,0.5 2,1.5", "the labels are read from column `y`"},
	{LABELS, NULL, "x,tags,class\n1,\"1,2,3\",0\n", "x,label 1,0", "column `tags` is ignored"},
	{LABELS, NULL, "x,y,class\n\"1,5E-05\",3,0\n", "x,y,label 1.5e-05,3,0", "the labels are read from column `class`"},
	{LABELS, NULL, "x,rooms,class\n\"1,5\",3,0\n\"-2,5\",4,1\n", "x,rooms,label 1.5,3,0 -2.5,4,1",
		"the labels are read from column `class`"},
	{LABELS, NULL, "x,class\n\"1,500\",0\n", NULL, "column `x`: `1,500` is not a number: write it like"},
	{TIMES, NULL, "timestamp\n1700000000000\n1700000000250\n", "time 0 0.25", "since the earliest one"},
	{TIMES, NULL, "date\n2024-02-29T23:59:59Z\n2024-03-01 02:00:00.5+02:00\n", "time 0 1.5", "since the earliest one"},
	{TIMES, NULL, "x;Zeit\n1;24.12.2026 23:59:59\n1;25.12.2026 00:00:00\n", NULL, "select one with `column`"},
	{TIMES, NULL, "Zeit;x\n24.12.2026 23:59:59;a\n25.12.2026 00:00:00,5;a\n", "time 0 1.5", "since the earliest one"},
	{TIMES, NULL, "day,time\n2026-12-24,10:00:00\n2026-12-25,10:01:00\n", NULL,
		"times under `time` and dates under `day`"},
	{TIMES, NULL, "date,time\n01/02/2024,10:00:00\n01/03/2024,10:00:01\n", NULL, "times under `time` and dates under"},
	{TIMES, NULL, "time\n00:01\n00:02\n", NULL,
		"has `00:01` under `time` in line 2: write a number, a date as 2026-12-24 10:30:00, or a time as"},
	{TIMES, NULL, "time,end\n10:00:00,10:30:00\n10:01:00,10:40:00\n", "time 0 60", "since the earliest one"},
	{TIMES, NULL, "time\n45292.5\n45292.75\n", "time 45292.5 45292.75", "under `time` are read as seconds"},
	{TIMES, NULL, "time_s\n45292.5\n", "time 45292.5", NULL},
	{TIMES, NULL, "time\n09:59:59\n10:00:01\n", "time 0 2", "since the earliest one"},
	{TIMES, NULL, "time\n500 ms\n1.5 s\n", "time 0.5 1.5", NULL},
	{TIMES, NULL, "time\n03/04/2026 10:00\n", NULL,
		"may begin with the day or with the month: set `columns.time.format`"},
	{TIMES, NULL, "time\n12/01/2026 23:59\n13/01/2026 00:00\n", "time 0 60", "since the earliest one"},
	{TIMES, NULL, "time\n1/12/2026 11:59:00 PM\n1/13/2026 12:00:00 AM\n1/13/2026 12:00 PM\n", "time 0 60 43260",
		"since the earliest one"},
	{TIMES, NULL, "time\n13/01/2026 10:00\n01/14/2026 10:00\n", NULL, "has `01/14/2026 10:00` under `time` in line 3"},
	{TIMES, NULL, "time\n2026-12-24 13:00 PM\n", NULL, "has `2026-12-24 13:00 PM`"},
	{TIMES, NULL, "time\n2026-12-24 13:00--9223372036854775808\n", NULL, "has `2026-12-24 13:00--9"},
	{TIMES, NULL, "time\n24 Dec 2026 10:30:00\n24/Dec/2026:11:30:02 +0100\n\"Dec 24, 2026, 10:31 AM\"\n", "time 0 2 60",
		"since the earliest one"},
	{TIMES, NULL, "day,time\n2026-12-24,9:00:00\n2026-12-25,9:01:00\n", NULL,
		"times under `time` and dates under `day`"},
	{TIMES, NULL, "time\n2026-12-24 9:05\n2026-12-24 9:06Z\n", "time 0 60", "since the earliest one"},
	{TIMES, NULL, "time\n13/01/2026 10:00\n01/14/2026 10:00\n", NULL, "day and month in the other order"},
	{TIMES, NULL, "time\n1\n2\n3 o'clock\n", NULL, "line 4: column `time`: `3 o'clock` is not a number"},
	/* Times out of order. */
	{TIMES, NULL, "time_ms\n300\n100\n200\n", "time 0.1 0.2 0.3", "sorted by `time_ms`, since line 3 is out of order"},
	{TIMES, NULL, "time\n10:00:05\n10:00:01\n", "time 0 4", "are sorted"},
	{TIMES, NULL, "time\n23:59:59\n00:00:01\n", NULL, "may pass midnight under `time` in line 3"},
	/* Several columns without a known name. */
	{DELAYS, NULL, "k,x\n1,9\n2,8\n3,9\n4,7\n5,9\n6,8\n7,9\n8,9\n", NULL, "several columns for the delay, `k`, `x`"},
	{LINKS, NULL, "a,b,c\n0,1,5\n", "source,target,delay 0,1,5", "column `c` is read as the delay"},
	{LINKS, NULL, "a,b,capacity\n0,1,5\n", "source,target 0,1", "these columns are ignored: `capacity`"},
	{LINKS, NULL, "a,b,c,d\n0,1,5,6\n", "source,target 0,1", "these columns are ignored: `c`, `d`"},
	/* Unknown units. */
	{DELAYS, NULL, "latency [ps]\n5\n", NULL, "has an unknown unit, `ps`, in `latency [ps]`"},
	{DELAYS, NULL, "delay_cycles\n5\n", NULL, "has an unknown unit, `cycle`"},
	{DELAYS, NULL, "delay (micro seconds)\n5\n", NULL, "has an unknown unit, `micro`"},
	{PARCELS, NULL, "length,width,weight (stone)\n1,2,3\n", NULL, "has an unknown unit, `stone`"},
	{MATRIX, NULL, "rtt (jiffies),a,b\na,0,5\nb,5,0\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (mus)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (mss)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (msce)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (miliseconds)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (Microsecnods)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (Sekunden)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (\xc2\xb5sec)\n5\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (weeks)\n5\n", NULL, "has an unknown unit"},
	{"rate (Mbit/s)", NULL, "rate (Mpbs)\n5\n", NULL, "has an unknown unit"},
	{PARCELS, NULL, "length (inchs),width,weight\n1,2,3\n", NULL, "has an unknown unit"},
	{DELAYS, NULL, "delay (1/100 s)\n5\n", "delay 5000", "`1/100 s` is read as s, and its factor is ignored"},
	{DELAYS, NULL, "delay [1e-6 s]\n5\n", "delay 5000", "`1e-6 s` is read as s"},
	{DELAYS, NULL, "delay (10 ms)\n5\n", "delay 5", "`10 ms` is read as ms"},
	/* Labels in brackets. */
	{DELAYS, NULL, "delay (1 s)\n5\n", "delay 5000", NULL},
	{DELAYS, NULL, "delay (run 2) (ms)\n5\n", "delay 5", NULL},
	{DELAYS, NULL, "delay (Tokyo)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay [raft]\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (Minsk)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (UK)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (eu)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (D)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (secondary)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (mean)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (p99)\n5\n", "delay 5", "is assumed to have the unit ms"},
	{DELAYS, NULL, "delay (Tokyo) ms\n5\n", "delay 5", NULL},
	/* Comments without a blank. */
	{MATRIX, NULL, "rtt,a,b\n#a,0,9\na,0,5\nb,5,0\n", "a,b 0,5 5,0", "the comment in line 2 is ignored"},
	{DELAYS, NULL, "x\n#delay at night\n5\n#6\n7\n", "delay 5 7", "ignoring 2 lines with a comment"},
	{DELAYS, NULL, "delay\n4,5\n#lunch, then more\n7,5\n", "delay 4.5 7.5", "ignoring 1 line with a comment"},
	{LINKS, NULL, "from,to\n0,1\n#1,2\n0,2\n", "source,target 0,1 0,2", "ignoring 1 line with a comment"},
	{POWER, NULL, "name,stake\nx,7\n#late joiners\n#y,3\n", "power 7 3", "ignoring 1 line with a comment"},
	{DELAYS, NULL, "#rtt_us\n500\n", "delay 0.25", "is read as a round-trip time"},
	{DELAYS, NULL, "delay\n5\n#N/A\n", NULL, "has no value under `delay` in line 3"},
	{DELAYS, NULL, "delay\n5\n#DIV/0!\n", NULL, "`#DIV/0!` is not a number"},
	/* Typographic signs, and other rows that are nearly numbers. */
	{LABELS, NULL, "x;y\n" DASH "1,5;2e" MINUS "1\n3;4\n", "x,label -1.5,0.2 3,4",
		"read as minus signs, the first in line 2"},
	{LABELS, NULL, MINUS "1,0\n3,1\n", "1,label -1,0 3,1", "read as minus signs, the first in line 1"},
	{DELAYS, NULL, "x\n~5\n6\n", NULL, "line 2: column `x`: `~5` is not a number"},
	{DELAYS, NULL, "x\n1O.5\n6\n", NULL, "line 2: column `x`: `1O.5` is not a number"},
	{DELAYS, NULL,
		"\xe2\x89\x88"
		"5\n6\n",
		NULL, "line 1: column `1`"},
	{DELAYS, NULL, "inf\n6\n", NULL, "line 1: column `1`"},
	{LABELS, NULL, "$1.5,2,a\n3,4,b\n", NULL, "`$1.5` is not a number"},
	{DELAYS, NULL, "95th\n6\n", "delay 6", "line 1 is read as the header"},
	/* Files without a header. */
	{DELAYS, NULL, "5 ms\n600 us\n", "delay 5 0.6", "there is no header"},
	{TIMES, NULL, "2026-12-24T10:30:00Z\n2026-12-24T10:30:02Z\n", "time 0 2", "there is no header"},
	{LINKS, NULL, "0 1\n1 2\n", "source,target 0,1 1,2", "there is no header"},
	{LINKS, NULL, "0,1,2\n1,2,30\n", "source,target,delay 0,1,2 1,2,30", "column `3` is read as the delay"},
	{LINKS, NULL, "oslo,rome\nrome,bern\n", "source,target 0,1 1,2", "there is no header"},
	{LABELS, NULL, "1.5,y\n2.5,n\n3.5,y\n", "1,label 1.5,0 2.5,1 3.5,0", "the labels are read from column `2`"},
	{LABELS, "1", "2,0.5,7\n1,1.5,8\n", "2,3,label 0.5,7,2 1.5,8,1", "there is no header"},
	/* Rows with gaps. */
	{LABELS, NULL, "x,z,class\n1,?,cat\n2,3,dog\n4,5,\n6,7,cat\n", "x,z,label 2,3,0 6,7,1",
		"ignoring 2 of 4 rows because of missing values, the first under `z` in line 2"},
	{LABELS, NULL, "x,z,class\n1,,0\n,3,1\n", NULL, "has a missing value in every row"},
	{LABELS, NULL, "x,remark,class\n1,,NA\n2,ok,EU\n", "x,label 1,0 2,1", "column `remark` is ignored"},
	/* Names that look alike. */
	{LABELS, NULL, "x,class\n1,\xd0\xb9\n2,\xd0\xb8\xcc\x86\n3,\xd0\xb8\n", "x,label 1,0 2,0 3,1", "are numbered"},
	{LABELS, NULL, "x,class\n1,\xed\x95\x9c\n2,\xe1\x84\x92\xe1\x85\xa1\xe1\x86\xab\n", "x,label 1,0 2,0",
		"are numbered"},
	{LABELS, NULL, "x,class\n1,cat\n2,Cat\n", "x,label 1,0 2,1", "`cat` and `Cat` are treated as different names"},
	/* The names of a matrix's rows. */
	{MATRIX, NULL, "x,y,RTT (s)\n2,0,y\n0,1,x\n", "x,y 0,1000 2000,0", NULL},
	{MATRIX, NULL, "rtt,NA,EU\nNA,0,90\nEU,90,0\n", "NA,EU 0,90 90,0", NULL},
};

static const struct csv_table *read_file(
	struct arena *arena, const char *text, const char *columns, char note[TEXT_NOTES_BYTES])
{
	char path[] = "/tmp/synod-columns-XXXXXX";
	const struct csv_request request = {
		.form = strcmp(columns, MATRIX) == 0 ? CSV_MATRIX : CSV_TABLE, .columns = columns, .missing = true};
	struct csv_notes notes;
	int file = mkstemp(path);
	assert_int_equal(write(file, text, strlen(text)), strlen(text));
	close(file);
	const struct csv_table *table = csv_read(arena, path, &request, &notes);
	unlink(path);
	if (table == NULL) {
		fail_msg("%s%s", text, notes.error);
	}
	memcpy(note, notes.note, sizeof(notes.note));
	return table;
}

/* Prints the header and the rows, separated by blanks. */
static void print_table(const struct csv_table *table, char out[300])
{
	FILE *file = fmemopen(out, 300, "w");
	for (size_t i = 0; i < table->n_columns; i++) {
		fprintf(file, "%s%s", i > 0 ? "," : "", table->column_names[i]);
	}
	for (size_t i = 0; i < table->n_rows * table->n_columns; i++) {
		fprintf(file, "%s%.10g", i % table->n_columns > 0 ? "," : " ", table->cells[i]);
	}
	fclose(file);
}

TEST(test_taken_columns)
{
	int n_wrong = 0;
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char first_note[TEXT_NOTES_BYTES], note[TEXT_NOTES_BYTES], error[256] = "", taken[300] = "";
		struct arena arena = {0};
		const struct columns_request request = {rows[i].columns, rows[i].chosen, "column"};
		const struct csv_table *table = columns_take(
			&arena, read_file(&arena, rows[i].file, rows[i].columns, first_note), &request, note, error);
		if (table != NULL) {
			print_table(table, taken);
		}
		const char *said = table != NULL ? note : error;
		bool right = (table != NULL) == (rows[i].taken != NULL) && (table == NULL || strcmp(taken, rows[i].taken) == 0);
		if (!right ||
			(rows[i].words == NULL ? said[0] != '\0'
								   : !strstr(said, rows[i].words) && !strstr(first_note, rows[i].words))) {
			print_error("%s gives \"%s\" with \"%s\"\n", rows[i].file, taken, said);
			n_wrong++;
		}
		arena_finish(&arena);
	}
	assert_int_equal(n_wrong, 0);
}

/* Takes the stakes out of a file with one row. NaN: it is refused, with the advice to set `column`. */
static double stake_in(const char *header, const char *row, bool is_stored)
{
	char text[400], note[TEXT_NOTES_BYTES], error[256];
	snprintf(text, sizeof(text), "%s\n%s\n", header, row);
	struct arena arena = {0};
	const struct columns_request request = {POWER, .key = "column", .is_stored = is_stored};
	const struct csv_table *table = columns_take(&arena, read_file(&arena, text, POWER, note), &request, note, error);
	assert_true(table != NULL || strstr(error, "`column`") != NULL);
	const double stake = table == NULL ? NAN : table->cells[0];
	arena_finish(&arena);
	return stake;
}

/* Draws headers from headings whose rank the test knows. The best rank wins if a single column has it. */
TEST(drawn_headers_follow_the_rule_for_choosing_a_column)
{
	enum { IDENTIFIER, NUMERIC, CONTAINS, SYNONYM, EXACT };
	static const struct {
		const char *text;
		int rank;
	} headings[] = {{"stake_id", IDENTIFIER}, {"seed", IDENTIFIER}, {"epoch", IDENTIFIER}, {"region", IDENTIFIER},
		{"latitude", NUMERIC}, {"fee", NUMERIC}, {"total", NUMERIC}, {"tokens", NUMERIC}, {"uptime (%)", NUMERIC},
		{"Total Stake", CONTAINS}, {"stakeWeight", CONTAINS}, {"sum_of_power", CONTAINS}, {"active stake", CONTAINS},
		{"Stake", SYNONYM}, {"hash_rate", SYNONYM}, {"POWER", EXACT}};
	const size_t n = sizeof(headings) / sizeof(headings[0]);
	for (uint64_t seed = 0; seed < 500; seed++) {
		struct random_stream stream = random_stream_make(seed, RANDOM_ARRIVALS, 0);
		char header[300] = "name", row[100] = "ada";
		int best = IDENTIFIER;
		double wanted = NAN;
		for (size_t k = 0, first = random_below(&stream, n); k < n; k++) {
			const size_t i = (first + 5 * k) % n;
			if (random_below(&stream, 5) > 0) {
				continue;
			}
			text_append(header, sizeof(header), ",%s", headings[i].text);
			text_append(row, sizeof(row), ",%zu", 10 + i);
			if (headings[i].rank >= best) {
				wanted = headings[i].rank > best ? (double)(10 + i) : NAN;
				best = headings[i].rank;
			}
		}
		/* Next to a hash rate, `power` is electrical. */
		if (best == IDENTIFIER || (strstr(header, "hash") != NULL && strcasestr(header, "power") != NULL)) {
			continue;
		}
		const double stake = stake_in(header, row, false);
		if (isnan(wanted) ? !isnan(stake) : stake != wanted) {
			fail_msg("%s with %s gives %g instead of %g", header, row, stake, wanted);
		}
		assert_false(isnan(stake_in(header, row, true)));
	}
}

/* A header is found by the names that a plugin wants. */
TEST(test_wanted_headings)
{
	assert_true(column_is_wanted("Length [mm]", PARCELS) && column_is_wanted("votingStake", POWER));
	assert_true(column_is_wanted("Validator", POWER) && column_is_wanted("RTT", DELAYS));
	assert_false(column_is_wanted("colour", PARCELS) || column_is_wanted("any", DELAYS));
}

/* Too many names may be two spellings of one. */
TEST(test_too_many_names)
{
	struct arena arena = {0};
	char note[TEXT_NOTES_BYTES], error[256];
	const struct columns_request request = {LINKS};
	const struct csv_table *table = read_file(&arena, "from,to\nOslo,hub\nrome,hub\noslo,hub\n", LINKS, note);
	table = columns_take(&arena, table, &request, note, error);
	assert_true(names_fit(table, 0, 4, "validators", error));
	assert_false(names_fit(table, 0, 3, "validators", error));
	assert_non_null(strstr(error, "`oslo` and `Oslo` count as two"));
	arena_finish(&arena);
}
