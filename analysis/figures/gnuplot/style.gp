# The one style of all figures. A figure's script sets `format`, `width_pt` and `height_pt`, loads this
# file and draws. Sizes are in points: 241 pt are one column of a paper (8.5 cm), 496 pt are two
# (17.5 cm); text is 8 pt. On screens a point is 1.5 pixels, in PNG 3.

# synod draws into files with the suffix `partial`, which it removes from complete figures.
if (!exists("partial")) {
	partial = ""
}
# A script may also set `font_family`.
font_svg = (exists("font_family") ? font_family."," : "")."Helvetica,Arial,sans-serif"
font_cairo = exists("font_family") ? font_family : "sans"
set encoding utf8
set termoption noenhanced

terminal_svg = sprintf("set terminal svg size %.0f,%.0f noenhanced font '%s,12' linewidth 1 background '#ffffff'", width_pt * 1.5, height_pt * 1.5, font_svg)
terminal_png = sprintf("set terminal pngcairo size %.0f,%.0f noenhanced font '%s,9' fontscale 2 linewidth 2 pointscale 2 background '#ffffff'", width_pt * 3, height_pt * 3, font_cairo)
terminal_pdf = sprintf("set terminal pdfcairo size %.4fin,%.4fin noenhanced font '%s,6' fontscale 1 linewidth 1 background '#ffffff'", width_pt / 72.0, height_pt / 72.0, font_cairo)
eval (format eq "svg" ? terminal_svg : format eq "png" ? terminal_png : terminal_pdf)

# A size is a pixel in SVG; cairo takes 4/3 of one for it.
text_scale = format eq "svg" ? 1.5 : format eq "png" ? 1.125 : 0.75
font_title = sprintf(",%.4g", 9.5 * text_scale)
font_text = sprintf(",%.4g", 8 * text_scale)
font_note = sprintf(",%.4g", 7 * text_scale)

grey_dark = "#404040"
grey_note = "#606060"
grey_pale = "#e4e4e4"

# Okabe and Ito's colours and others, some darker or lighter than theirs: the first seven also differ in grey.
colours = "#0072B2 #E69F00 #005C43 #CC79A7 #46237A #D55E00 \
	#000000 #B5A900 #6E2E00 #808080 #3BA3E0 #7A3A5C"
colour(i) = word(colours, (int(i) % 100 - 1) % 12 + 1)
# The colour of a text on each of them.
ink(i) = strstrt(" 2 4 8 11 ", sprintf(" %d ", int(i) % 100)) > 0 ? "#000000" : "#ffffff"

# Each colour has its own dash and marker. A second dozen of lines has the same colours with other ones.
set style line 1 lc rgb colour(1) lw 1.6 dt 1 pt 7 ps 0.45
set style line 2 lc rgb colour(2) lw 1.6 dt (14, 6) pt 5 ps 0.42
set style line 3 lc rgb colour(3) lw 1.6 dt (7, 5) pt 9 ps 0.5
set style line 4 lc rgb colour(4) lw 1.6 dt (16, 5, 3, 5) pt 13 ps 0.55
set style line 5 lc rgb colour(5) lw 1.6 dt (26, 6) pt 11 ps 0.5
set style line 6 lc rgb colour(6) lw 1.6 dt (3, 5) pt 6 ps 0.45
set style line 7 lc rgb colour(7) lw 1.6 dt (9, 9) pt 4 ps 0.45
set style line 8 lc rgb colour(8) lw 1.6 dt 1 pt 8 ps 0.5
set style line 9 lc rgb colour(9) lw 1.6 dt (14, 6) pt 12 ps 0.55
set style line 10 lc rgb colour(10) lw 1.6 dt (3, 5) pt 10 ps 0.5
set style line 11 lc rgb colour(11) lw 1.6 dt (16, 5, 3, 5) pt 2 ps 0.45
set style line 12 lc rgb colour(12) lw 1.6 dt 1 pt 1 ps 0.45
set style line 101 lc rgb colour(1) lw 1.6 dt (3, 5) pt 6 ps 0.45
set style line 102 lc rgb colour(2) lw 1.6 dt (9, 9) pt 4 ps 0.45
set style line 103 lc rgb colour(3) lw 1.6 dt 1 pt 8 ps 0.5
set style line 104 lc rgb colour(4) lw 1.6 dt (14, 6) pt 12 ps 0.55
set style line 105 lc rgb colour(5) lw 1.6 dt (3, 5) pt 10 ps 0.5
set style line 106 lc rgb colour(6) lw 1.6 dt (16, 5, 3, 5) pt 2 ps 0.45
set style line 107 lc rgb colour(7) lw 1.6 dt 1 pt 1 ps 0.45
set style line 108 lc rgb colour(8) lw 1.6 dt 1 pt 7 ps 0.45
set style line 109 lc rgb colour(9) lw 1.6 dt (14, 6) pt 5 ps 0.42
set style line 110 lc rgb colour(10) lw 1.6 dt (7, 5) pt 9 ps 0.5
set style line 111 lc rgb colour(11) lw 1.6 dt (16, 5, 3, 5) pt 13 ps 0.55
set style line 112 lc rgb colour(12) lw 1.6 dt (26, 6) pt 11 ps 0.5

# Groups of one colour have these dashes, and markers of their own.
do for [c = 1:12] {
	do for [d = 0:5] {
		eval sprintf("set style line %d lc rgb colour(%d) lw 1.6 dt %s pt %s ps 0.5", 100 * d + 200 + c, c, \
			word("1 (14,6) (3,5) (16,5,3,5) (26,6) (7,5)", d + 1), word("7 4 9 12 11 6 5 8 13 10 2 1", (c - 1 + 5 * d) % 12 + 1))
	}
}

# The markers of panels. None is a plus sign, which would merge with an error bar.
marker(i) = int(word("7 4 9 6 11 13 5 8 12 10 2 15 14 3", (i - 1) % 14 + 1))

# A number above a bar: three digits, with halves rounded up.
shown(x) = sprintf(abs(x) >= 100 ? "%.0f" : "%.3g", x * (1 + 1e-9))
# The mark of a bar with n unfinished runs, and that of a bar which may also have unsafe ones.
troubled(n) = n > 0 ? "†" : ""
trouble_sign(unsafe, n) = unsafe > 0 ? "‡" : troubled(n)

# Error bars; the grid; lines for orientation; the rings of knees; the points of a Pareto front; bounds.
set style line 21 lc rgb "#000000" lw 1 dt 1
set style line 23 lc rgb grey_note lw 1 dt (2, 6)
set style line 24 lc rgb grey_dark lw 1.2 pt 6 ps 1.4
set style line 25 lc rgb "#c4c4c4" pt 7 ps 1.2
set style line 26 lc rgb grey_dark lw 1 dt 2
set style line 22 lc rgb grey_pale lw 0.8 dt 1

set border 3 lc rgb grey_dark lw 1
# In SVG numbers would hang into what stands below them.
tic_raise = format eq "svg" ? 0.4 : 0
set tics out nomirror scale 0.6 font font_text textcolor rgb grey_dark
set xtics offset 0, tic_raise
set grid ytics noxtics ls 22
set grid back
set style fill solid 1.0 noborder
unset key

# Viridis, for heat maps.
set palette defined (0 "#440154", 0.125 "#472d7b", 0.25 "#3b528b", 0.375 "#2c728e", \
	0.5 "#21918c", 0.625 "#28ae80", 0.75 "#5ec962", 0.875 "#addc30", 1 "#fde725")

# Space-time figures. What passes with clients is grey; lifelines, of one who leads and of one who is down;
# marks.
set style line 31 lc rgb "#606060" lw 1.2 dt 1
set style line 32 lc rgb "#606060" lw 1.2 dt (5, 2.5)
set style line 33 lc rgb "#606060" lw 1.2 dt (1.5, 2)
set style line 41 lc rgb "#a0a0a0" lw 1.2 dt 1
set style line 42 lc rgb "#808080" lw 5 dt 1
set style line 43 lc rgb "#a0a0a0" lw 1.2 dt (2, 5)
set style line 44 lc rgb "#000000" lw 1 dt 1 pt 7 ps 0.75
set style line 45 lc rgb "#000000" lw 1.3 dt 1 pt 10 ps 0.75
set style line 46 lc rgb "#000000" lw 1.3 dt 1 pt 13 ps 0.9
set style line 47 lc rgb "#000000" lw 2 dt 1 pt 2 ps 0.9
set style line 48 lc rgb "#b00020" lw 1.6 dt 1 pt 2 ps 0.6
set style line 49 lc rgb "#e00000" lw 1.6 dt 1
set style line 50 lc rgb "#000000" lw 1.3 dt 1 pt 8 ps 0.75
set style line 51 lc rgb "#e00000" lw 2 dt 1 pt 6 ps 1.7

# Graphs of blocks, in the order of enum graph_shape.
set style line 71 lc rgb "#b8b8b8" lw 0.7 dt 1
set style line 72 lc rgb "#0072B2" lw 1.1 dt 1
set style line 73 lc rgb "#b8b8b8" lw 1.5 dt 1 pt 6 ps 0.6
set style line 74 lc rgb "#404040" lw 1.5 dt 1 pt 7 ps 0.6
set style line 75 lc rgb "#CC79A7" lw 1.5 dt 1 pt 9 ps 1.1
set style line 76 lc rgb "#005C43" lw 1.5 dt 1 pt 4 ps 1.4
set style line 77 lc rgb "#D55E00" lw 1.5 dt 1 pt 2 ps 1.3
set style line 78 lc rgb "#46237A" lw 1.5 dt 1 pt 12 ps 2.6
set style line 79 lc rgb "#e00000" lw 1.5 dt 1 pt 6 ps 2.4
