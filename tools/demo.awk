# Prints one part of the demo, `attack` or `crash`, from the table of runs that `synod show --csv` prints.
BEGIN {
	FS = ","
	n_protocols = split("none,raft,pbft", protocols)
	split("none,Raft,PBFT", names)
}

NR == 1 {
	for (i = 1; i <= NF; i++)
		column[$i] = i
	next
}

{ gsub(/"[^"]*"/, "text") } # quoted texts may contain commas

part == "attack" && cell("scorer") == "none" && cell("attacks.0.fraction") > 0 {
	add(cell("aggregator"), 100 * cell("corruption_rate"))
	add("messages", cell("messages_per_item"))
	add("latency", 1000 * cell("latency_mean_s"))
}

part == "crash" {
	add("outage", cell("outage_max_s"))
	add("divergence", 100 * cell("divergence"))
}

function cell(name) {
	return $column[name]
}

# Adds a value to the mean of the run's protocol, and to that of all protocols.
function add(name, value) {
	sum[name, cell("protocol")] += value
	count[name, cell("protocol")]++
	sum[name, "all"] += value
	count[name, "all"]++
}

function mean(name, protocol) {
	return sum[name, protocol] / count[name, protocol]
}

function heading(text,    i) {
	printf("%s\n\n%46s", text, "")
	for (i = 1; i <= n_protocols; i++)
		printf("%10s", names[i])
	printf("\n")
}

function row(label, name, format,    i) {
	printf("   %-43s", label)
	for (i = 1; i <= n_protocols; i++)
		printf("%10s", sprintf(format, mean(name, protocols[i])))
	printf("\n")
}

END {
	if (part == "attack") {
		heading("1. Ten validators agree on the weights of parcels, and three of them lie.\n" \
			"   Without a protocol (none), each validator decides alone.")
		row("wrong weights with the mean of predictions", "mean", "%.1f %%")
		row("wrong weights with their median", "median", "%.1f %%")
		row("time until a parcel is decided", "latency", "%.0f ms")
		row("messages per parcel", "messages", "%.0f")
		printf("\n   The liars make %.1f %% of the weights wrong with the mean, and %.1f %% with the\n",
			mean("mean", "all"), mean("median", "all"))
		printf("   median; PBFT sends %.0f times as many messages as Raft.\n\n",
			mean("messages", "pbft") / mean("messages", "raft"))
	} else {
		heading("2. The first leader crashes for ten seconds.")
		row("longest time without a decision", "outage", "%.1f s")
		row("parcels that validators decide differently", "divergence", "%.1f %%")
		printf("\n   Raft stops for %.1f s and PBFT for %.1f s; without a protocol, the validators\n",
			mean("outage", "raft"), mean("outage", "pbft"))
		printf("   disagree on %.1f %% of the parcels.\n\n", mean("divergence", "none"))
	}
}
