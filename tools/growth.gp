# Draws docs/figures/growth.svg from growth.dat, which `./dev performance` measures: a small figure for each thing that can be
# more, time above and memory below, each with the exponent of a straight line through its last three points.
if (!exists("format")) {
	format = "svg"
}
width_pt = 496
height_pt = 250
load "../analysis/figures/gnuplot/style.gp"
set output "../docs/figures/growth.".format
left(i) = 0.075 + (i - 1) * 0.187
# Before the axes are logarithmic: `stats` heeds them.
array exponent[10]
array least[5]
array most[5]
do for [i = 1:5] {
	stats "growth.dat" index i - 1 using 1 nooutput name "X"
	least[i] = X_min
	most[i] = X_max
	do for [column = 2:3] {
		stats "growth.dat" index i - 1 every ::2 using (log($1)):(log(column(column))) nooutput name "S"
		exponent[(column - 2) * 5 + i] = S_slope
	}
}
set multiplot
set label 1 "how a run's time and memory grow (PBFT, one core)" at screen 0.013, 0.95 left font font_title tc rgb grey_dark
set label 2 "time (ms)" at screen 0.013, 0.72 center rotate by 90 font font_text tc rgb grey_dark
set label 3 "peak memory (MB)" at screen 0.013, 0.365 center rotate by 90 font font_text tc rgb grey_dark
set label 4 "Logarithmic axes. The number is the exponent over the last three points. Median of three runs; memory with the program's own 6 MB." at screen 0.013, 0.04 left font font_note tc rgb grey_note
set logscale xy
unset key
do for [column = 2:3] {
	set tmargin at screen (column == 2 ? 0.88 : 0.525)
	set bmargin at screen (column == 2 ? 0.56 : 0.205)
	set yrange [(column == 2 ? 0.5 : 3):(column == 2 ? 5000 : 300)]
	do for [i = 1:5] {
		set lmargin at screen left(i)
		set rmargin at screen left(i) + 0.15
		set xrange [least[i] / 1.6:most[i] * 1.6]
		set xtics (least[i], most[i])
		if (column == 2) { set format x "" } else { set format x "%g" }
		if (i == 1) { set format y "%g" } else { set format y "" }
		set label 5 sprintf("%.2f", exponent[(column - 2) * 5 + i]) at graph 0.06, 0.9 left font font_text tc rgb colour(column - 1)
		if (column == 3) { set label 6 word("items validators clients outstanding runs", i) at screen left(i) + 0.075, 0.095 center font font_text tc rgb grey_dark }
		plot "growth.dat" index i - 1 using 1:(column(column)) with linespoints ls column - 1 notitle
		unset label 1; unset label 2; unset label 3; unset label 4; unset label 6
	}
}
unset multiplot
unset output
