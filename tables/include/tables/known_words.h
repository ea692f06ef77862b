/* The words by which the reader guesses what a column, a row or a cell means. A user whose file has other words names the
 * column with `column`. tables/column_headings.c has the spellings of units.
 *
 * Words of headings are in lower case and in the singular, and may consist of several words without anything between them
 * (tables/headings.h). */
#ifndef TABLES_KNOWN_WORDS_H
#define TABLES_KNOWN_WORDS_H

/* Columns that consist of these words number the rows, and so do those that end with one of the second list. */
#define WORDS_ROW_NUMBER "id|index|idx|row|no|nr|seq|sequence"
#define WORDS_ROW_NUMBER_END "id|idx"
/* These number the rows or the validators. */
#define WORDS_VALIDATOR \
	WORDS_ROW_NUMBER \
	"|number|num|name|validator|node|replica|peer|miner|server|host|participant|process|party|member|machine|" \
	"staker|validatorid|nodeid|peerid"
/* Columns that consist of these words are never taken for values, unless their heading is exactly the wanted name. A
 * column with a word of the second list is taken only if the user names it. `synod eval` also leaves out those of the third list. */
#define WORDS_IDENTIFIER \
	WORDS_VALIDATOR \
	"|key|region|run|seed|sample|client|worker|agent|user|sensor|station|device|oracle|trial|step|round|epoch|iteration|" \
	"parcel|package|shipment|item|object|article|product|sku|barcode|customer|order|job|task|subject|patient"
#define WORDS_SUM "n|num|count|counter|cumulative"
#define WORDS_NO_VALUE "n|count|total|rank|date|year|timestamp"
/* Numbers that are computed from values with a unit, and are none themselves. */
#define WORDS_DERIVED \
	"jitter|change|diff|difference|sd|std|stdev|stddev|deviation|variance|var|log|log10|ln|error|stderr|uncertainty|ci|" \
	"iqr|mad|rank|increase|decrease|reduction|improvement|limit|threshold|budget|timeout|sla|slo|" \
	"ratio|factor|relative|normalized|normalised"
/* Columns that consist of these words may say how often the value beside them occurs, or how many requests arrive then. */
#define WORDS_COUNT "count|frequency|freq|occurrence|weight|quantity|hit|anzahl"
#define WORDS_FREQUENCY \
	WORDS_COUNT \
	"|n|num|number|no|of|probability|prob|p|cdf|pdf|percentile|quantile|density|cumulative|sample|" \
	"nsample|numsample|ping|packet|message|request|req|load|rate|rps|tps|qps|throughput"
/* Times between events, which are not the times of the events. */
#define WORDS_SPAN \
	"gap|interarrival|interval|duration|delta|delay|lag|between|sincelast|taken|wait|waiting|service|processing|execution|" \
	"running|runtime|cpu"
/* Properties of a link other than its delay. */
#define WORDS_OF_LINK "bandwidth|bw|capacity|throughput|rate|speed|loss|probability|distance|port"
/* Units that are not converted. Those of the second list count only alone in brackets, and so do words that contain a part
 * of the third list. */
#define WORDS_OTHER_UNIT "mus|musec|ps|psec|picosecond|centisecond|tick|jiffie|jiffy|cycle|yd|yard"
#define WORDS_BRACKETED_UNIT \
	WORDS_PREFIX \
	"|mili|mikro|pico|centi|kilo|mega|giga|d|wk|week|month|yr|year|sek|msek|usek|seg|mseg|stunde|minuten|hz|khz|mhz|ghz|" \
	"stone|st|ton|grain|carat|furlong|um|nm|zoll|pfund|bit|tb|tib|tbit|tbp|baud|мс|мкс|нс|сек|с"
/* Further units of measurements and prices, which are never converted. In brackets, they are not taken for a part of a name. */
#define WORDS_MEASURE \
	"db|dba|dbm|lux|lx|psi|atm|mmhg|ph|ntu|psu|bpm|rpm|ma|amp|mah|gw|gwh|kv|kva|kj|mj|kcal|mol|mmol|rad|deg|degrees|knots|" \
	"ha|m2|km2|gal|aqi|bp|points|units|count|cents|dollars|euros|usdt|usdc|gwei|wei|sats|" \
	"nzd|hkd|sgd|krw|mxn|zar|rub|try|czk|huf|rmb"
#define PARTS_OF_UNIT "sekund|segund|secund|µ|μ|秒"
/* Words in brackets that are no units, although they resemble one. */
#define WORDS_NO_UNIT WORDS_STATISTIC "|up|dns|tls|net|new"
#define WORDS_PREFIX "mu|u|micro|milli|nano" /* of a unit, as in `micro s` */
#define WORDS_DAY "date|day|datum"
#define WORDS_TIME "time|delay|duration|t|at" /* `/s` behind these is their unit, and no rate */
/* A column of times has a word of the first list, and only words of the second. */
#define WORDS_TIMESTAMP "time|date|timestamp|datetime|ts|datum|zeit"
#define WORDS_OF_TIMESTAMP WORDS_TIMESTAMP "|stamp|unix|utc|local"
#define WORDS_READ_AS_DELAY "latency|latencie" /* a heading with one of these has `delay` in its place */
#define WORDS_ONE_WAY "oneway|1way|singletrip|owd|owds|unidirectional|onedirection"
#define WORDS_ROUND_TRIP \
	"roundtriptime|roundtrip|returntrip|twoway|2way|bothway|bothdirection|thereandback|thereback|responsetime|rtt|rtts|" \
	"srtt|rtd|rtds|ping|echo"
#define WORDS_HALF "half|halved|dividedby2"
/* Beside a hash rate, `power` is electrical unless it has a word of the second list. */
#define WORDS_HASH_RATE "hashrate|hashpower"
#define WORDS_NOT_ELECTRICAL "hash|hashing|mining|voting"
#define WORDS_LABEL_END "label|target"
#define WORDS_VERSION "version|release|v|ver|build|python|java|gcc|clang|kernel" /* 3.1 and 3.10 are two versions */
/* The columns with the scores and the standard deviations of participants, the best name first. */
#define WORDS_SCORE "score|weight"
#define WORDS_CONFIDENCE "confidence|sd|std|std dev|standard deviation|sigma|" WORDS_VARIANCE "|" WORDS_PRECISION
#define WORDS_VARIANCE "variance|var"
#define WORDS_PRECISION "precision" /* the inverse of a variance */
/* In the name of a region, the first letter stands for each of these. */
#define PARTS_OF_REGION "north|south|east|west|central"

/* The names of rows with totals, and with other statistics, which may be data if no total stands above them. */
#define WORDS_TOTAL \
	"total|subtotal|grand|sum|average|avg|summe|gesamt|gesamtsumme|gesamtergebnis|ergebnis|somme|suma|totale|count|anzahl"
#define WORDS_STATISTIC \
	WORDS_TOTAL \
	"|mean|median|min|minimum|max|maximum|std|stdev|stddev|sd|dev|standard|deviation|var|variance|25|50|75|mittelwert|" \
	"moyenne"

/* Whole cells, in any letter case. An empty cell is missing, too. Among names, NA may be North America. */
#define WORDS_MISSING_NAME "N/A|#N/A|NaN|<NA>"
#define WORDS_MISSING_USUAL WORDS_MISSING_NAME "|NA|null|None|-" /* also among the texts of a DataFrame */
#define WORDS_MISSING_NUMBER WORDS_MISSING_USUAL "|n.a.|nil|missing|unknown|(null)|\\N|\xe2\x80\x93|?|."
#define LETTERS_OF_MISSING "Nn#<-MmUu(\\\xe2?."    /* with which these words begin */
#define WORDS_MISSING_OR_NAME "none|unknown|nil"   /* missing among numbers, and names among names */
#define WORDS_MISSING_OR_CLASS "NA|-|null|missing" /* missing among classes too, but with a note */
#define LETTERS_OF_FACTORS "kKMGBT"                /* which stand for thousands, millions and so on in `1.2M` */
#define WORDS_CURRENCY "USD|EUR|GBP|CHF|JPY|CNY|INR|CAD|AUD|SEK|NOK|DKK|PLN|BRL|BTC|ETH"
#define WORDS_INFINITE "inf|-inf|+inf|infinity|-infinity|+infinity"
#define WORDS_TRUE "true|yes|on|1|1.0|t|y"
#define WORDS_FALSE "false|no|off|0|0.0|f|n"
/* Besides WORDS_FALSE, the first list has the labels of reports without a fault. The second has those that say nothing. */
#define WORDS_SOUND \
	"normal|ok|okay|good|sound|none|clean|healthy|valid|nominal|correct|benign|inlier|pass|no fault|no_fault|no-fault|nofault"
#define WORDS_UNDECIDED "unknown|unlabelled|unlabeled|unchecked|unsure|uncertain|unclear|maybe|tbd"
/* A heading with a word of the first list may be that of such labels, above all if its other words are of the second. */
#define WORDS_FAULT_LABEL "label|fault|faulty|anomaly|anomalie|anomalous|outlier|flag|flagged|bad|quality|qc|valid"
#define WORDS_BESIDE_FAULT_LABEL "is|has|type|kind|code"
#define WORDS_UP "up|yes|true|on|online|1"
#define WORDS_DOWN "down|no|false|off|offline|0"

/* Headings from which `synod new --data` proposes a column's role, and about which `synod eval` gives a note. */
#define WORDS_ROLE_ITEM "item|question|task|round"
#define WORDS_ROLE_SOURCE "source|sensor|worker|annotator|rater|exchange|node|validator|device"
#define WORDS_ROLE_VALUE "value|answer|label|reading|price|rating|prediction"
/* These count if no heading has the former. They are those of platforms for crowd work, and of loggers. */
#define WORDS_EXPORT_ITEM \
	"hit|unit|image|photo|document|doc|sentence|tweet|example|instance|object|subject|sample|pair|clip|case"
#define WORDS_EXPORT_SOURCE \
	"turker|coder|judge|labeler|labeller|participant|contributor|reviewer|user|oracle|provider|station|site"
#define WORDS_EXPORT_VALUE "response|judgment|judgement|annotation|vote|choice|measurement|score"
#define WORDS_ROLE_TRUTH "truth|true|gold|reference|observation|observed|actual|gt|ytrue|ytest"
#define WORDS_ROLE_TARGET "target|class|label|outcome"
/* Such a heading may also have these words, and that of a truth those of the second list. */
#define WORDS_BESIDE_ROLE "id|name|ground"
#define WORDS_BESIDE_TRUTH "value|label|class|price|y"
#define WORDS_SENDER "sender|source|validator"           /* `synod eval` takes the first of these columns */
#define WORDS_SOURCE_NAME "source|worker|sensor|name"    /* in a file with a value for each validator */
#define WORDS_CLASS "class|label|digit|category|species" /* whole numbers under these are classes */
#define WORDS_SD_END "sd|std|stdev|stddev"               /* `a_sd` accompanies the column `a` */

/* Usual headings of the keys and KPIs in measured rows, without the blanks. A heading has `delay` for `latency`. */
#define WORDS_LOAD "load|offered|offeredload|rate|sendrate|inputrate"
#define WORDS_CLUSTER_SIZE "node|replica|server|clustersize"
#define WORDS_REQUEST_SIZE "requestsize|valuesize|payload|payloadsize|txsize|transactionsize"
#define WORDS_MEAN_LATENCY "avgdelay|averagedelay|delayavg|delayaverage"
#define WORDS_MEDIAN_LATENCY "p50delay|delaymedian"
#define WORDS_PER_SECOND "tps|rps|qps"
/* The things that a rate counts, as in `load (tx/s)`. */
#define WORDS_COUNTED "1|per|tx|txn|transaction|req|request|op|ops|operation|item|msg|message|write"

/* The endings of tables, and of files that the reader recognises and tells the user to save as CSV. */
#define WORDS_TABLE_ENDING ".csv|.tsv|.txt|.dat|.xlsx|.xlsm|.xls|.ods|.parquet|.json|.gz|.bz2|.xz|.zst|.zip"

#endif
