#!/bin/sh
# Answers the questions of scenarios/questions/: runs each, draws its figure, writes the README.md of that folder and its
# overview in docs/topics/questions.md, and says which sentences have changed. No number is typed here: the functions below
# take them from the results.
#
#   sh tools/questions.sh SYNOD [05 ...]              from the top folder; all questions, or these alone
#   sh tools/questions.sh SYNOD --seeds 9 [05 ...]    checks the page with nine other seeds instead; status 1: it is wrong
#   sh tools/questions.sh SYNOD --pairs [05 ...]      also tries the pairs of neighbours that a scenario does not ask for
#
# The check answers the questions once for each seed and prints every sentence of the page that another seed contradicts:
# its words must be the same, its numbers must lie within four standard errors of the difference, and of `20 ms instead of
# 30 ms` the first must stay the smaller one. The functions therefore write each number with its standard error,
# `28+-0.05 ms`, which is removed from the page.
#
# A scenario names the neighbouring settings that a referee would try. Each has a phrase and options, in a comment:
#
#   # Neighbours:
#   #   with all predictions: --set workload.quorum=n
#
# The conclusions of answer 05 are the `claims` of its scenario, which count as false unless they are supported. The function
# holds_05 states further ones with `check`, such as those that no claim can test. All must be true for the scenario and for
# each neighbour, unless the answer names the neighbour with `ends`: one of them must then be false. Otherwise the status is 1.
# An answer that says where it also held names these neighbours with `also`, which fails if `ends` names them too.
# A neighbour with a sweep of its own skips the claims whose points it lacks.
#
# Below the heading `# Neighbours, also in pairs:`, any two that set different keys make a further neighbour, `FIRST and
# SECOND`. Its conclusions are those that hold at both of them alone. Of two sweeps, it takes the second.
#
# Options that begin with `--worst` are those of a search, which has no conclusions of its own. An answer reads its result
# with `worst`, and names the attack with `attack`. With other seeds, the attacks that it found are run again.
#
# RESULTS=FOLDER keeps the result files there, and takes those that it has.
#
# shellcheck disable=SC2030,SC2031 # `at` changes the folder of results only for the function that it calls
set -eu
synod=$1
shift
n_seeds=0 all_pairs=''
if [ "${1:-}" = --pairs ]; then
	all_pairs=yes
	shift
fi
if [ "${1:-}" = --seeds ]; then
	n_seeds=$2
	shift 2
fi
chosen=$* failed='' options=''
top=${RESULTS:-$(mktemp -d)}
mkdir -p "$top"
page=scenarios/questions/README.md

# What the functions have in common. number: what stands behind a name in JSON. shown: three digits, in a unit ($: the
# price of a million). claim: a number with its standard error, which follows from the 95 % interval (Student's t, by
# Cornish and Fisher's expansion), and with that interval unless its ends look alike.
lib='
function number(text, name,   at) {
	at = index(text, "\"" name "\": ")
	if (at == 0) return "?"
	text = substr(text, at + length(name) + 4)
	match(text, /^[^],}]*/)
	return substr(text, 1, RLENGTH)
}
function digits(x,   text) {
	text = sprintf("%.3g", x)
	return text ~ /e\+/ ? sprintf("%.0f", text + 0) : text
}
function scale(unit) {
	return unit == "ms" || unit == "g" || unit == "milliether" ? 1e3 : unit == "%" ? 100 : unit == "million" ? 1e-6 : unit == "$" ? 1e6 : 1
}
function shown(x, unit) { return x == "?" || x == "null" ? "?" : digits(x * scale(unit)) }
function student(df) { return 1.96 + 2.37 / df + 2.82 / (df * df) }
function claim(x, low, high, n, unit,   text) {
	text = shown(x, unit) "+-" sprintf("%.3g", n > 1 ? (high - low) / 2 / student(n - 1) * scale(unit) : 0)
	text = text (unit == "" ? "" : " " unit)
	return shown(low, unit) != shown(high, unit) ? text " [" shown(low, unit) ", " shown(high, unit) "]" : text
}
'

# stats FILE KPI OPTION... -- KEY=VALUE...: the JSON that `synod stats` has, of these runs alone, on one line.
stats() {
	file=$results/$1.h5 kpi=$2
	shift 2
	for word; do
		case $word in
		--*) set -- "$@" "$word" ;;
		*=*) set -- "$@" --where "$word" ;;
		*) set -- "$@" "$word" ;;
		esac
		shift
	done
	"$synod" stats "$file" --kpi "$kpi" --json "$@" | tr -d '\n'
}

# rows FILE KPI UNIT BY [KEY=VALUE...]: a line for each value of BY: the value, the claim and the mean, with tabs between.
rows() {
	of=$1 what=$2 unit=$3 by=$4
	shift 4
	stats "$of" "$what" --by "$by" "$@" | awk -v unit="$unit" "$lib"'{
		sub(/"together": .*/, "")
		n = split($0, group, "\"value\": \"")
		for (i = 2; i <= n; i++) {
			mean = number(group[i], "mean")
			print substr(group[i], 1, index(group[i], "\", \"n\": ") - 1) "\t" \
				claim(mean, number(group[i], "low"), number(group[i], "high"), number(group[i], "n"), unit) "\t" mean
		}
	}'
}

# column_of VALUE N: column N in the line of `rows` for this value. After a search, each value is followed by the attack on it.
column_of() {
	awk -F '\t' -v value="$1" -v n="$2" '
		$1 == value || index($1, value ", [") == 1 { found = $n }
		END { printf("%s", found == "" || found == "null" ? "?" : found) }'
}

# mean FILE KPI UNIT BY VALUE [KEY=VALUE...]: "28 ms [27.9, 28.1]".
mean() {
	in_file=$1 of_kpi=$2 in_unit=$3 by_key=$4 value=$5
	shift 5
	rows "$in_file" "$of_kpi" "$in_unit" "$by_key" "$@" | column_of "$value" 2
}

# milli FILE KPI BY VALUE [KEY=VALUE...]: an amount in thousandths of an ether, without the unit.
milli() {
	in_file=$1 of_kpi=$2
	shift 2
	mean "$in_file" "$of_kpi" milliether "$@" | sed 's/ milliether//'
}

# value FILE KPI BY VALUE [KEY=VALUE...]: the mean alone, with all digits and in the KPI's own unit, for `check`.
value() {
	in_file=$1 of_kpi=$2 by_key=$3 value=$4
	shift 4
	rows "$in_file" "$of_kpi" "" "$by_key" "$@" | column_of "$value" 3
}

# pair FILE KPI UNIT BY FIRST SECOND [KEY=VALUE...]: by how much SECOND differs from FIRST: "8.6 ms [8.5, 8.7] less".
pair() {
	in_file=$1 of_kpi=$2 unit=$3 by_key=$4 first=$5 second=$6
	shift 6
	stats "$in_file" "$of_kpi" --by "$by_key" --against "$first" "$@" |
		awk -v second="\"second\": \"$second\", " -v unit="$unit" "$lib"'{
			at = index($0, second)
			text = at > 0 ? substr($0, at) : ""
			mean = number(text, "mean")
			low = number(text, "low")
			high = number(text, "high")
			n = number(text, "n")
			printf("%s", mean < 0 ? claim(-mean, -high, -low, n, unit) " less" : claim(mean, low, high, n, unit) " more")
		}'
}

# power FILE KPI BY [KEY=VALUE...]: the exponent with which it grows.
power() {
	of=$1 what=$2 by=$3
	shift 3
	stats "$of" "$what" --by "$by" --fit power "$@" | awk "$lib"'{
		printf("%s", claim(number($0, "exponent"), number($0, "low"), number($0, "high"), number($0, "values") - 1))
	}'
}

# never FILE KPI BY VALUE [KEY=VALUE...]: the share of the runs in which it never came, with Wilson's interval:
# "30 % [10.8, 60.3]". never_percent: the number alone, for `check`.
never() {
	in_file=$1 of_kpi=$2 by_key=$3 value=$4
	shift 4
	stats "$in_file" "$of_kpi" --survival --by "$by_key" "$@" | awk -v group="\"value\": \"$value\"" "$lib"'{
		text = substr($0, index($0, group))
		n = number(text, "n")
		share = number(text, "never") / n
		middle = (share + 1.9208 / n) / (1 + 3.8416 / n)
		half = 1.96 * sqrt(share * (1 - share) / n + 0.9604 / (n * n)) / (1 + 3.8416 / n)
		printf("%s", claim(share, share == 0 ? 0 : middle - half, middle + half, n, "%"))
	}'
}
never_percent() {
	never "$@" | sed 's/+-.*//'
}

# worst KPI UNIT [POINT]: the claim under the worst attack that the search found with all its liars, at the point of the
# sweep whose values begin like this. worst_value KPI [POINT]: the mean alone. worst_row: their line of `rows`, which
# begins with the whole attack.
worst_row() {
	rows "$name" "$1" "$2" attacks | awk -F '\t' -v point="${3:-}" '
		FILENAME != "-" { if (sub(/^      - /, "")) attacks[++n] = $0; next }
		substr($0, 1, length(point)) == point { last = attacks[FNR] "\t" $2 "\t" $3 }
		END { print last }' "$(unseeded)/$name.search/damage.yaml" -
}
worst() {
	worst_row "$@" | awk -F '\t' '{ printf("%s", NF ? $2 : "?") }' | sed 's/ milliether//'
}
worst_value() {
	worst_row "$1" "" "${2:-}" | awk -F '\t' '{ printf("%s", NF ? $3 : "?") }'
}

# attack [POINT]: that attack in words. It is the one that the page's own seed finds.
attack() {
	as_on_page worst_row simulated_s "" "${1:-}" | attack_words
}

# attack_words: "`censor` with `mimic` from 4 s on", for the attacks in a line of `rows`.
attack_words() {
	awk -F '\t' '
		function time(key) { return match(list, key ": [^,}]*") ? substr(list, RSTART + length(key) + 2, RLENGTH - length(key) - 2) : "" }
		{
			list = $1 ~ /kind: / ? $1 : "kind: " $1
			for (rest = list; match(rest, /kind: [a-z-]*/); rest = substr(rest, RSTART + RLENGTH)) {
				kind = "`" substr(rest, RSTART + 6, RLENGTH - 6) "`"
				words = words == "" ? kind : words == kind ? "two kinds of " kind : words " with " kind
			}
			from = time("from")
			until = time("until")
			if (from != "") words = words " from " from (until == "" ? " on" : "")
			if (until != "") words = words " until " until
		}
		END { printf("%s", words == "" ? "?" : words) }'
}

# unseeded: the folder with the current results for the page's own seed.
unseeded() {
	printf '%s\n' "$top${results#"$top${seed:+/$seed}"}"
}

# as_on_page FUNCTION ARGUMENT...: calls the function on these results.
as_on_page() (
	results=$(unseeded) seed=''
	"$@"
)

# figure NAME FIGURE OPTION...: docs/figures/questions/FIGURE.svg, of NAME's results.
figure() {
	if [ "$n_seeds" -gt 0 ]; then
		return
	fi
	of=$1 drawn=$2
	shift 2
	"$synod" plot "$results/$of.h5" "$@" --format svg,png -o "$results/$drawn" >/dev/null
	cp "$results/$drawn"/*.svg "docs/figures/questions/$drawn.svg"
}

# runs NAME: computes the results of scenarios/questions/NAME.yaml, if they are not there. If the scenario names a
# search in its comment, or the options are those of a search, the results are those of the worst attacks found.
runs() {
	scenario=scenarios/questions/$1.yaml
	search=$(sed -n 's/^#   synod explore [^ ]* //p' "$scenario")
	if [ -f "$results/$1.h5" ]; then
		return
	elif [ -n "$seed" ] && [ "${options#--worst}" != "$options" ]; then
		"$synod" run "$(unseeded)/$1.search/damage.yaml" -q --set "seed=$((seed + 2))" -o "$results/$1.h5" >"$results/$1.log" 2>&1
	elif [ -n "$search" ] || [ "${options#--worst}" != "$options" ]; then
		printf '%s\n' "$search $options" |
			xargs "$synod" explore "$scenario" -q ${seed:+--seed "$((seed + 1))"} -o "$results/$1.search" >"$results/$1.log" 2>&1 &&
			cp "$results/$1.search/damage.h5" "$results/$1.h5"
	else
		printf '%s\n' "$options" |
			xargs "$synod" run "$scenario" -q ${seed:+--set "seed=$seed"} -o "$results/$1.h5" >"$results/$1.log" 2>&1
	fi || {
		cat "$results/$1.log" >&2
		exit 1
	}
}

# listed: the lines `PHRASE: OPTIONS` of the current question's scenario, with those of searches.
listed() {
	sed -n 's/^#   \([^:]*: --\)/\1/p' "scenarios/questions/$name.yaml"
}

# pairs: a line for each pair of neighbours: both phrases and all options, with tabs between.
pairs() {
	if [ -z "$all_pairs" ] && ! grep -q '^# Neighbours, also in pairs:' "scenarios/questions/$name.yaml"; then
		return
	fi
	listed | awk '
		function clash(i, j,   a, b, x, y) {
			split(keys[i], a, " ")
			split(keys[j], b, " ")
			for (x in a) for (y in b) if (index(a[x], b[y]) == 1 || index(b[y], a[x]) == 1) return 1
			return 0
		}
		!/: --worst / {
			phrase[++n] = substr($0, 1, index($0, ": --") - 1)
			options[n] = substr($0, index($0, ": --") + 2)
			for (rest = options[n]; match(rest, /--set [^=]*=/); rest = substr(rest, RSTART + RLENGTH)) {
				key = substr(rest, RSTART + 6, RLENGTH - 7)
				sub(/^[^a-z]/, "", key) # a quotation mark
				if (key != "sweep" && key != "zip" && key != "replications") keys[n] = keys[n] " " key "."
			}
			for (i = 1; i < n; i++) if (!clash(i, n)) print phrase[i] "\t" phrase[n] "\t" options[i] " " options[n]
		}'
}

# neighbours: the listed lines, and the pairs in the same form.
neighbours() {
	listed
	pairs | awk -F '\t' '{ print $1 " and " $2 ": " $3 }'
}

# at PHRASE FUNCTION ARGUMENT...: calls a function, such as `mean`, on the results of this neighbour.
at() (
	options=$(neighbours | awk -v phrase="$1: " 'index($0, phrase) == 1 && !n++ { print substr($0, length(phrase) + 1) }')
	if [ -z "$options" ]; then
		echo "questions: $name.yaml has no neighbour \`$1\`" >&2
		printf '?'
		exit 1
	fi
	results=$results/$name-$(printf '%s' "$options" | cksum | cut -d ' ' -f 1)
	mkdir -p "$results"
	runs "$name"
	shift
	"$@"
)

# ends PHRASE: the phrase, in a sentence which says that the answer ends at this neighbour.
ends() {
	at "$1" printf '%s' "$1"
	printf '%s\n' "$1" >>"$results/$name.ends"
}

# also PHRASE: the phrase, in a sentence which says that the answer also holds at this neighbour.
also() {
	at "$1" printf '%s' "$1"
	printf '%s\n' "$1" >>"$results/$name.also"
}

# ending PHRASE FUNCTION ARGUMENT...: `at`, in a sentence which says in its own words that the answer ends at this neighbour.
ending() {
	ends "$1" >/dev/null
	at "$@"
}

# check CONCLUSION CONDITION: prints both if the condition is false. It is an expression of awk: "$(value ...) < 0.1".
check() {
	case $(awk "BEGIN { print(($2) ? 1 : 0) }" 2>/dev/null) in
	1) ;;
	0) echo "it is false that $1 ($2)" ;;
	*) echo "?: a number is missing for \`$1\` ($2)" ;;
	esac
}

# check_worst CONCLUSION PHRASE KPI CONDITION [POINT]: the same for the worst attack that a search finds: "< 0.1". Neighbours
# have no searches.
check_worst() {
	if [ -z "$options" ]; then
		check "$1" "$(at "$2" worst_value "$3" "${5:-}") $4"
	fi
}

# check_rounded WORDS EXPRESSION LEAST MOST: the same for a number that an answer gives in words.
check_rounded() {
	check "the answer can say \"$1\"" "(x = $2) >= $3 && x <= $4"
}

# claimed NAME: prints each claim of this scenario that the results do not support. Claims describe the scenario's own
# runs, also if its answer reads those of a search.
claimed() {
	runs "$1"
	own=$results/$1.h5
	if [ -n "$search" ]; then
		own=$results/$1.own.h5
		[ -f "$own" ] || printf '%s\n' "$options" |
			xargs "$synod" run "$scenario" -q ${seed:+--set "seed=$seed"} -o "$own" >"$results/$1.log" 2>&1
	fi
	"$synod" show "$own" --claims-from "scenarios/questions/$1.yaml" --json |
		sed 's/"\(says\|result\|text\)": /\n&/g' | awk -F '"' -v options="$options" '
		$2 == "says" { says = $4 }
		$2 == "result" { result = $4 }
		$2 == "text" && result != "supported" {
			if ($4 !~ /^The claim does not fit/) print "it is false that " says " (" result ": " $4 ")"
			else if (options !~ /(sweep|zip)[.=]/) print "?: " $4 " (" says ")"
		}'
}

# conclusions: prints the false conclusions of the current question.
conclusions() {
	if grep -q '^claims:' "scenarios/questions/$name.yaml"; then
		claimed "$name"
		command -v "holds_${name%%-*}" >/dev/null || return 0
	fi
	"holds_${name%%-*}"
}

# newly_broken PHRASE: of the false conclusions in the input, those that are true at both parts of this pair, if it is one.
newly_broken() {
	awk -F '\t' -v phrase="$1" -v pairs="$results/$name.pairs" -v earlier="$results/$name.broken" '
		function conclusion(line) { return substr(line, 1, index(line, " (")) }
		BEGIN {
			while ((getline <pairs) > 0) if ($1 " and " $2 == phrase) is_part[$1] = is_part[$2] = 1
			while ((getline <earlier) > 0) if ($1 in is_part) is_known[conclusion($2)] = 1
			close(earlier)
		}
		NF { print phrase "\t" $0 >>earlier }
		/^[?]/ || (NF && !(conclusion($0) in is_known))'
}

# referee: tries the conclusions of the current question, and adds what is wrong to wrong.txt.
referee() {
	about="${name%%-*}${seed:+, seed $seed}"
	{ conclusions || echo "?: holds_${name%%-*} is missing or failed"; } | sed "s/^/$about: /" >>"$results/wrong.txt"
	pairs >"$results/$name.pairs"
	: >"$results/$name.broken"
	neighbours | sed '/: --worst /d; s/: --.*//' | while read -r phrase; do
		broken=$(at "$phrase" conclusions </dev/null) || broken="?: the runs failed"
		broken=$(printf '%s\n' "$broken" | newly_broken "$phrase")
		if grep -qxF -e "$phrase" "$results/$name.ends"; then
			if grep -qxF -e "$phrase" "$results/$name.also"; then
				broken="the answer says both that it holds here and that it ends here"
			elif [ -z "$broken" ]; then
				broken="the answer says that it ends here, but all its conclusions hold"
			else
				broken=$(printf '%s\n' "$broken" | grep '^?' || :)
			fi
		fi
		printf '%s\n' "$broken" | awk -v where="$about, $phrase: " 'NF { print where $0 }' >>"$results/wrong.txt"
	done
}

# question NAME TITLE OPTION...: runs scenarios/questions/NAME.yaml and answers it. If there are options, their figure follows
# the first paragraph. The answer of a question that was not chosen stays as it is.
question() {
	name=$1 title=$2 heading="${level:-##} ${1%%-*}. "
	shift 2
	echo
	if [ -n "$chosen" ] && [ "${chosen#*"${name%%-*}"}" = "$chosen" ]; then
		awk -v heading="$heading" '/^##+ / { on = index($0, heading) == 1 } on' "$page"
		return
	fi
	runs "$name"
	: >"$results/$name.ends"
	: >"$results/$name.also"
	"answer_${name%%-*}" >"$results/$name.answer"
	printf '%s%s\n\n' "$heading" "$title"
	head -n 1 "$results/$name.answer"
	if [ $# -gt 0 ]; then
		figure "$name" "$name" "$@"
		printf '\n![%s](../../docs/figures/questions/%s.svg)\n' "${name#*-}" "$name"
	fi
	tail -n +2 "$results/$name.answer"
	if [ -n "$(neighbours)" ]; then
		referee
	fi
}

# follow_up NAME TITLE OPTION...: the same for a question that continues the previous one, and becomes its subsection.
follow_up() {
	level='###'
	question "$@"
	level=''
}

. tools/answers.sh

# answer FOLDER [SEED]: the page with standard errors, from results in this folder, as FOLDER/questions.md.
answer() {
	results=$1 seed=${2:-}
	mkdir -p "$results"
	: >"$results/wrong.txt"
	answers >"$results/answers.md"
	cat -s "$results/answers.md" >"$results/questions.md"
	if grep -n '?[ ,.;)]\|?$' "$results/questions.md" | grep -v '^[0-9]*:\(#\|!\[\)' >&2; then
		echo "questions: a number is missing in these lines${seed:+ with seed $seed}" >&2
		exit 1
	fi
}

sentences() {
	sed 's/\([.:?]\) /\1\n/g' "$@"
}

without_errors() {
	sed -E 's/\+-[0-9]+(\.[0-9]+)?(e[-+][0-9]+)?//g' "$@"
}

# without_narrow_intervals: leaves out each interval of the input whose ends are both within 5 % of its number.
without_narrow_intervals() {
	awk '
		function is_near(end, x) { return (end - x) ^ 2 <= (0.05 * x) ^ 2 }
		{
			line = ""
			for (rest = $0; match(rest, /-?[0-9][0-9.]*( [a-z%$]+)? \[-?[0-9.]+, -?[0-9.]+\]/); rest = substr(rest, RSTART + RLENGTH)) {
				claim = substr(rest, RSTART, RLENGTH)
				split(claim, part, / \[|, |\]/)
				if (is_near(part[2] + 0, part[1] + 0) && is_near(part[3] + 0, part[1] + 0)) claim = part[1]
				line = line substr(rest, 1, RSTART - 1) claim
			}
			print line rest
		}'
}

# contradicted PAGE FILE...: prints each sentence of the page that the same sentence of another file contradicts, and that.
contradicted() {
	awk '
		# Returns the words of a sentence, with # for each number, and keeps the numbers. Intervals are left out.
		function words(text, file,   n, number, at, rest) {
			gsub(/ \[-?[0-9.]+, -?[0-9.]+\]/, "", text)
			while (match(text, /-?[0-9]+(\.[0-9]+)?(\+-[0-9]+(\.[0-9]+)?(e[-+][0-9]+)?)?/)) {
				number = substr(text, RSTART, RLENGTH)
				at = index(number, "+-")
				value[file, FNR, ++n] = number + 0
				before[FNR, n] = substr(text, 1, RSTART - 1)
				variance[FNR, n] += at ? substr(number, at + 2) ^ 2 : 0
				rest = rest before[FNR, n] "#"
				text = substr(text, RSTART + RLENGTH)
			}
			count[FNR] = n
			return rest text
		}
		function rounding(x) { return x == 0 ? 0 : 10 ^ (int(log(sqrt(x * x)) / log(10) + 100) - 102) }
		function agree(line, file,   i, x, error, other) {
			if (said[file, line] != said[1, line]) return 0
			for (i = 1; i <= count[line]; i++) {
				x = value[1, line, i]
				other = value[file, line, i]
				if (before[line, i] ~ /instead of $/ && (x - value[1, line, i - 1]) * (other - value[file, line, i - 1]) <= 0)
					return 0
				error = sqrt(2 * variance[line, i] / (n_files - 1))
				if ((x - other) ^ 2 > (4 * error + rounding(x)) ^ 2) return 0
			}
			return 1
		}
		FNR == 1 { n_files++ }
		{
			sentence[n_files, FNR] = $0
			said[n_files, FNR] = words($0, n_files)
			n_lines = FNR > n_lines ? FNR : n_lines
		}
		END {
			for (line = 1; line <= n_lines; line++) {
				wrong = 0
				for (file = 2; file <= n_files; file++) {
					if (!agree(line, file)) {
						if (!wrong++) print sentence[1, line]
						print "  seed " file - 1 ": " sentence[file, line]
					}
				}
			}
		}' "$@"
}

if [ "$n_seeds" -gt 0 ]; then
	if grep -qs -e '^#   .* --worst ' scenarios/questions/*.yaml; then
		answer "$top" # has the attacks that searches find
	fi
	sentences "$page" >"$top/page.txt"
	set -- "$top/page.txt"
	for seed in $(seq "$n_seeds"); do
		answer "$top/$seed" "$seed" &
	done
	wait
	for seed in $(seq "$n_seeds"); do
		sentences "$top/$seed/questions.md" >"$top/$seed.txt"
		set -- "$@" "$top/$seed.txt"
	done
	failed=$(contradicted "$@" | without_errors && for seed in $(seq "$n_seeds"); do cat "$top/$seed/wrong.txt"; done)
else
	mkdir -p docs/figures/questions docs/topics
	answer "$top"
	without_errors "$top/questions.md" | without_narrow_intervals >"$top/page.md"
	sentences "$page" >"$top/old.txt"
	sentences "$top/page.md" >"$top/new.txt"
	if cmp -s "$top/old.txt" "$top/new.txt"; then
		echo "questions: no sentence has changed"
	else
		echo "questions: changed:"
		diff "$top/old.txt" "$top/new.txt" | grep '^[<>]' || :
	fi
	cp "$top/page.md" "$page"
	sh "$(dirname "$0")/answers/overview.sh" <"$page" >docs/topics/questions.md
	failed=$(cat "$top/wrong.txt")
fi
if [ -z "${RESULTS:-}" ]; then
	rm -rf "$top"
fi
if [ -n "$failed" ]; then
	printf '%s\n' "$failed"
	exit 1
fi
