#include "spellings.h"

#include "base/memory.h"
#include "base/sort_order.h"
#include "base/text.h"
#include "base/text_file.h"
#include "tables/cells.h"
#include "tables/classes.h"
#include "tables/headings.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* For each combining mark: letters without and with it, in turn. These are the canonical compositions of Unicode. */
/* clang-format off */
static const struct {
	uint_least16_t mark;
	const uint_least16_t *pairs;
} compositions[] = {
	{0x0300, u"AÀEÈIÌOÒUÙaàeèiìoòuùÜǛüǜNǸnǹЕЀИЍеѐиѝĒḔēḕŌṐōṑWẀwẁÂẦâầĂẰăằÊỀêềÔỒôồƠỜơờƯỪưừYỲyỳ"},
	{0x0301, u"AÁEÉIÍOÓUÚYÝaáeéiíoóuúyýCĆcćLĹlĺNŃnńRŔrŕSŚsśZŹzźÜǗüǘGǴgǵÅǺåǻÆǼæǽØǾøǿΑΆΕΈΗΉΙΊΟΌΥΎΩΏϊΐαάεέ"
		u"ηήιίϋΰοόυύωώϒϓГЃКЌгѓкќÇḈçḉĒḖēḗÏḮïḯKḰkḱMḾmḿÕṌõṍŌṒōṓPṔpṕŨṸũṹWẂwẃÂẤâấĂẮăắÊẾêếÔỐôốƠỚơớƯỨưứ"},
	{0x0302, u"AÂEÊIÎOÔUÛaâeêiîoôuûCĈcĉGĜgĝHĤhĥJĴjĵSŜsŝWŴwŵYŶyŷZẐzẑẠẬạậẸỆẹệỌỘọộ"},
	{0x0303, u"AÃNÑOÕaãnñoõIĨiĩUŨuũVṼvṽÂẪâẫĂẴăẵEẼeẽÊỄêễÔỖôỗƠỠơỡƯỮưữYỸyỹ"},
	{0x0304, u"AĀaāEĒeēIĪiīOŌoōUŪuūÜǕüǖÄǞäǟȦǠȧǡÆǢæǣǪǬǫǭÖȪöȫÕȬõȭȮȰȯȱYȲyȳИӢиӣУӮуӯGḠgḡḶḸḷḹṚṜṛṝ"},
	{0x0306, u"AĂaăEĔeĕGĞgğIĬiĭOŎoŏUŬuŭУЎИЙийуўЖӁжӂАӐаӑЕӖеӗȨḜȩḝẠẶạặ"},
	{0x0307, u"CĊcċEĖeėGĠgġIİZŻzżAȦaȧOȮoȯBḂbḃDḊdḋFḞfḟHḢhḣMṀmṁNṄnṅPṖpṗRṘrṙSṠsṡŚṤśṥŠṦšṧṢṨṣṩTṪtṫWẆwẇXẊxẋYẎ"
		u"yẏſẛ"},
	{0x0308, u"AÄEËIÏOÖUÜaäeëiïoöuüyÿYŸΙΪΥΫιϊυϋϒϔЕЁІЇеёіїАӒаӓӘӚәӛЖӜжӝЗӞзӟИӤиӥОӦоӧӨӪөӫЭӬэӭУӰуӱЧӴчӵЫӸыӹHḦ"
		u"hḧÕṎõṏŪṺūṻWẄwẅXẌxẍtẗ"},
	{0x0309, u"AẢaảÂẨâẩĂẲăẳEẺeẻÊỂêểIỈiỉOỎoỏÔỔôổƠỞơởUỦuủƯỬưửYỶyỷ"},
	{0x030a, u"AÅaåUŮuůwẘyẙ"},
	{0x030b, u"OŐoőUŰuűУӲуӳ"},
	{0x030c, u"CČcčDĎdďEĚeěLĽlľNŇnňRŘrřSŠsšTŤtťZŽzžAǍaǎIǏiǐOǑoǒUǓuǔÜǙüǚGǦgǧKǨkǩƷǮʒǯjǰHȞhȟ"},
	{0x030f, u"AȀaȁEȄeȅIȈiȉOȌoȍRȐrȑUȔuȕѴѶѵѷ"},
	{0x0311, u"AȂaȃEȆeȇIȊiȋOȎoȏRȒrȓUȖuȗ"},
	{0x031b, u"OƠoơUƯuư"},
	{0x0323, u"BḄbḅDḌdḍHḤhḥKḲkḳLḶlḷMṂmṃNṆnṇRṚrṛSṢsṣTṬtṭVṾvṿWẈwẉZẒzẓAẠaạEẸeẹIỊiịOỌoọƠỢơợUỤuụƯỰưựYỴyỵ"},
	{0x0324, u"UṲuṳ"},
	{0x0325, u"AḀaḁ"},
	{0x0326, u"SȘsșTȚtț"},
	{0x0327, u"CÇcçGĢgģKĶkķLĻlļNŅnņRŖrŗSŞsşTŢtţEȨeȩDḐdḑHḨhḩ"},
	{0x0328, u"AĄaąEĘeęIĮiįUŲuųOǪoǫ"},
	{0x032d, u"DḒdḓEḘeḙLḼlḽNṊnṋTṰtṱUṶuṷ"},
	{0x032e, u"HḪhḫ"},
	{0x0330, u"EḚeḛIḬiḭUṴuṵ"},
	{0x0331, u"BḆbḇDḎdḏKḴkḵLḺlḻNṈnṉRṞrṟTṮtṯZẔzẕhẖ"},
	{0x3099, u"かがきぎくぐけげこごさざしじすずせぜそぞただちぢつづてでとどはばひびふぶへべほぼうゔゝゞカガキギ"
		u"クグケゲコゴサザシジスズセゼソゾタダチヂツヅテデトドハバヒビフブヘベホボウヴワヷヰヸヱヹヲヺヽヾ"},
	{0x309a, u"はぱひぴふぷへぺほぽハパヒピフプヘペホポ"},
};
/* clang-format on */

/* The character that stands for two successive ones, or 0. */
static uint32_t compose(uint32_t letter, uint32_t mark)
{
	/* A Hangul syllable has one of 19 first consonants, one of 21 vowels, and none or one of 27 last consonants. */
	if (letter - 0x1100 < 19 && mark - 0x1161 < 21) {
		return 0xac00 + ((letter - 0x1100) * 21 + (mark - 0x1161)) * 28;
	}
	if (letter - 0xac00 < 19 * 21 * 28 && (letter - 0xac00) % 28 == 0 && mark - 0x11a8 < 27) {
		return letter + 1 + (mark - 0x11a8);
	}
	for (size_t i = 0; i < sizeof(compositions) / sizeof(compositions[0]); i++) {
		for (const uint_least16_t *pair = compositions[i].pairs; compositions[i].mark == mark && *pair != 0;
			 pair += 2) {
			if (pair[0] == letter) {
				return pair[1];
			}
		}
	}
	return 0;
}

const char *spelling_composed(struct arena *arena, const char *text)
{
	/* The first bytes of the marks in UTF-8. */
	if (strpbrk(text, "\xcc\xe1\xe3") == NULL) {
		return text;
	}
	const char *end = text + strlen(text);
	char *composed = arena_alloc(arena, (size_t)(end - text) + 1), *to = composed, *last_at = composed;
	uint32_t last = 0;
	for (size_t n; text < end; text += n) {
		n = text_character(text, (size_t)(end - text));
		n += n == 0;
		uint32_t c = (unsigned char)*text & (n == 1 ? 0x7fu : 0xffu >> (n + 1));
		for (size_t i = 1; i < n; i++) {
			c = c << 6 | (text[i] & 0x3f);
		}
		const uint32_t both = compose(last, c);
		if (both != 0) {
			to = text_put_character(last_at, both); /* never longer than its parts */
		} else {
			last_at = to;
			memcpy(to, text, n);
			to += n;
		}
		last = both != 0 ? both : c;
	}
	*to = '\0';
	return composed;
}

static int compare_names(const void *left, const void *right)
{
	const char *a = *(const char *const *)left, *b = *(const char *const *)right;
	const int order = strcasecmp(a, b);
	return order != 0 ? order : strcmp(b, a);
}

struct spellings spellings_find(const char *const *names, size_t n)
{
	struct spellings two = {NULL, NULL};
	if (n < 2) {
		return two;
	}
	const char **sorted = memcpy(memory_resize(NULL, n * sizeof(*sorted)), names, n * sizeof(*sorted));
	sort_stable(sorted, n, sizeof(*sorted), compare_names);
	for (size_t i = 1; i < n && two.first == NULL; i++) {
		if (strcasecmp(sorted[i - 1], sorted[i]) == 0 && strcmp(sorted[i - 1], sorted[i]) != 0) {
			two = (struct spellings){sorted[i - 1], sorted[i]};
		}
	}
	free(sorted);
	return two;
}

/* --- Classes --- */

/* Are all names booleans, of both values? A single letter needs its partner, since T, F and N may be three classes. */
static bool are_booleans(const char *const *names, uint32_t n)
{
	bool yes = false, no = false, letters[128] = {false};
	for (uint32_t i = 0; i < n; i++) {
		if (!cell_is_one_of(names[i], WORDS_TRUE "|" WORDS_FALSE)) {
			return false;
		}
		yes = yes || cell_is_one_of(names[i], WORDS_TRUE);
		no = no || cell_is_one_of(names[i], WORDS_FALSE);
		letters[tolower((unsigned char)*names[i]) & 127] = true;
	}
	return yes && no && (!(letters['t'] || letters['f']) || letters['y'] || !letters['n']);
}

/* The name in lower case, for Latin, Greek and Cyrillic letters. */
static const char *folded(struct arena *arena, const char *name)
{
	const char *composed = spelling_composed(arena, name);
	unsigned char *text = (unsigned char *)arena_strdup(arena, composed);
	size_t n_letters = 0;
	for (unsigned char *at = text; *at != '\0'; at++) {
		n_letters += isalpha(*at) || *at >= 0xc0;
		const uint32_t c = (*at & 0xe0) == 0xc0 ? (*at & 0x1fu) << 6 | (at[1] & 0x3fu) : 0;
		if ((c >= 0xc0 && c <= 0xde && c != 0xd7) || (c >= 0x391 && c <= 0x3a9) || (c >= 0x410 && c <= 0x42f)) {
			text_put_character((char *)at++, c + 0x20);
		} else if (*at < 0x80) {
			*at = (unsigned char)tolower(*at);
		}
	}
	return n_letters > 2 || strcmp((char *)text, "no") == 0 || strcmp((char *)text, "ok") == 0 ? (char *)text
																							   : composed;
}

uint32_t classes_find_same(const char *const *names, uint32_t n, uint32_t *same)
{
	struct arena scratch = {0};
	struct name_index keys = {0};
	uint32_t *firsts = arena_array(&scratch, uint32_t, n), repeated = n;
	const bool booleans = are_booleans(names, n);
	for (uint32_t i = 0; i < n; i++) {
		const char *key = cell_is_one_of(names[i], WORDS_TRUE) ? "true" : "false";
		const uint32_t n_known = keys.n,
					   number = name_index_add(&keys, booleans ? key : folded(&scratch, names[i]), &scratch);
		firsts[number] = number == n_known ? i : firsts[number];
		same[i] = firsts[number];
		repeated = same[i] != i && repeated == n ? i : repeated;
	}
	arena_finish(&scratch);
	return repeated;
}

int classes_order(const void *left, const void *right)
{
	const char *a = *(const char *const *)left, *b = *(const char *const *)right;
	char *a_end, *b_end;
	double x = strtod(a, &a_end), y = strtod(b, &b_end);
	x = *a_end == '\0' && isfinite(x) ? x : INFINITY;
	y = *b_end == '\0' && isfinite(y) ? y : INFINITY;
	return x != y ? ORDER(x, y) : strcmp(a, b);
}
