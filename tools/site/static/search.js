/* Answers the question in the page's address with the best pages of the manual, each with its best section. The ranking is
 * BM25F, so a page need not have every word of the question. sections.py writes the text, and the table of synonyms. Lunr
 * supplies the stemmer and the usual stop words. */
/* global definitions, lunr, sections, synonyms */
"use strict";

const N_SHOWN = 20;
const EXCERPT_LENGTH = 300;

/* A word counts this many times, by its place. The first paragraph of a page says what the page is about. */
const IN_TITLE = 6;
const IN_HEADING = 4;
const IN_FIRST_PARAGRAPH = 1.5; // on top of its count in the page's body
const WHOLE_TITLE = 0.5; // the gain of a page if the question has every word of its title
const SYNONYM = 0.7; // a synonym counts less than the question's own word
const FILLER = 0.15; // the weight of a word that says little about the subject
const PAIR = 0.4; // the weight of two words that are neighbours in the question and in the text

/* The guide ranks first. Lists of keys, and pages for developers and referees, answer fewer questions. */
const PAGE_WEIGHTS = [
	[/^docs\/(guide\/|install)/, 1.1],
	[/^docs\/(topics|reference|extending)\/README/, 0.5],
	[/^docs\/(upgrading|reference\/combinations|topics\/(questions|notebooks)|validation\/systems)/, 0.75],
	[/^scenarios\//, 0.75],
	[/^(docs\/(reference|extending)\/|CONTRIBUTING)/, 0.85],
];

/* These words make a question, but say little about its subject. They still count in pairs, such as "many runs". */
const FILLERS = new Set(`anything available come create different doesn don exist explain generate give go goes good happen
	happens help here include included includes instead just kind kinds know look lot make many mean meaning means much need not
	offer one please possible provide put really s see something support supported synod t tell thing things tool try type types
	understand use used using want way without`.split(/\s+/));

/* The words of each group share a stem that no other word has. The stemmer misses irregular forms, and would confuse
 * validators with validation, or Windows with a window. */
const FORMS = `lie lies lied lying liar liars, lose loses losing lost loss losses, send sends sending sent,
	write writes writing wrote written, build builds building built, choose chooses choosing chose chosen choice,
	break breaks breaking broke broken, slow slower slowest slowly, fast faster fastest, large larger largest big bigger,
	compare compares compared comparing comparison comparisons, fail fails failed failing failure failures,
	add adds added adding, safe safety, validator validators, setting settings, windows, macs`;
const stems = new Map(FORMS.split(",").map(wordsOf).flatMap((group) => group.map((word) => [word, `${group[0]}*`])));

/* British and American spellings have the same stem. */
function stemOf(word) {
	if (!stems.has(word)) {
		const american = word.replace(/our(s?)$/, "or$1").replace(/(?<=...)is(e|es|ed|er|ing|ation)$/, "iz$1");
		stems.set(word, lunr.stemmer(new lunr.Token(american)).toString());
	}
	return stems.get(word);
}

function wordsOf(text) {
	return text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "");
}

/* Without words such as "how", "do" and "I". */
function stemsOf(words) {
	return words.filter((word) => lunr.stopWordFilter(word) || word === "own" || word === "not").map(stemOf);
}

/* Adds the stems of a text, and the pairs of neighbours among them, to `counts`. Returns the number of stems. */
function count(counts, text, weight) {
	const found = stemsOf(wordsOf(text));
	const pairs = found.slice(1).map((stem, i) => `${found[i]} ${stem}`);
	for (const term of [...found, ...pairs]) {
		counts.set(term, (counts.get(term) || 0) + weight);
	}
	return found.length;
}

/* The index has a text for each page, section and passage. A text counts the terms of its headings and of its body. */
function makeText() {
	return { headings: new Map(), body: new Map(), length: 0 };
}

function makeIndex() {
	const pages = new Map();
	for (const section of sections) {
		const [name] = section.link.split("#");
		const indexed = { ...makeText(), section, passages: [] };
		if (!pages.has(name)) {
			const found = PAGE_WEIGHTS.find(([pattern]) => pattern.test(name));
			const page = { ...makeText(), weight: found === undefined ? 1 : found[1], sections: [] };
			page.title = stemsOf(wordsOf(section.page));
			count(page.headings, section.page, IN_TITLE);
			count(page.headings, section.passages[0] || "", IN_FIRST_PARAGRAPH);
			pages.set(name, page);
		}
		const page = pages.get(name);
		count(indexed.headings, section.heading, IN_HEADING);
		count(page.body, section.heading, IN_HEADING);
		for (const passage of section.passages) {
			const text = { ...makeText(), passage };
			text.length = count(text.body, passage, 1);
			for (const whole of [indexed, page]) {
				whole.length += text.length;
				text.body.forEach((n, term) => whole.body.set(term, (whole.body.get(term) || 0) + n));
			}
			indexed.passages.push(text);
		}
		page.sections.push(indexed);
	}
	return [...pages.values()];
}

const index = makeIndex();

/* The subjects of a question. Each has a weight, and the terms that stand for it, so a text gains little by having several
 * synonyms of one word. Rare subjects weigh more. */
function subjectsOf(question) {
	const words = wordsOf(question);
	const own = stemsOf(words);
	const fillers = stemsOf(words.filter((word) => FILLERS.has(word)));
	const subjects = new Map(own.map((stem) => [stem, new Map([[stem, 1]])]));
	const whole = ` ${words.map(stemOf).join(" ")} `;
	for (const [asked, written] of synonyms) {
		const phrase = asked.map((entry) => wordsOf(entry).map(stemOf).join(" ")).find((one) => whole.includes(` ${one} `));
		if (phrase !== undefined) {
			const terms = written.map((entry) => [stemsOf(wordsOf(entry)).join(" "), SYNONYM]);
			subjects.set(phrase, new Map([...terms, ...(subjects.get(phrase) || [])]));
		}
	}
	const weightOf = (stem) => (fillers.includes(stem) ? FILLER : 1);
	const singles = [...subjects].map(([stem, terms]) => ({ terms, weight: weightOf(stem) * rarity(terms) }));
	const pairs = own.slice(1).map((stem, i) => new Map([[`${own[i]} ${stem}`, 1]]));
	return [...singles, ...pairs.map((terms) => ({ terms, weight: PAIR * rarity(terms) }))];
}

function occurrences(counts, terms) {
	return [...terms].reduce((sum, [term, weight]) => sum + weight * (counts.get(term) || 0), 0);
}

function rarity(terms) {
	const all = index.flatMap((page) => page.sections);
	const n = all.filter((text) => occurrences(text.headings, terms) + occurrences(text.body, terms) > 0).length;
	return Math.log(1 + all.length / (n + 5));
}

/* Each further occurrence adds less. In a text of the usual length, `half` occurrences give half of a subject's weight. */
function score(text, subjects, usualLength, half) {
	const dilution = 0.4 + 0.6 * text.length / usualLength;
	return subjects.reduce((sum, { terms, weight }) => {
		const n = occurrences(text.headings, terms) + occurrences(text.body, terms) / Math.max(dilution, 0.8);
		return sum + weight * n / (n + half);
	}, 0);
}

/* A broad question names little more than the title of its overview, as "which protocols are there" does. */
function shareAsked(title, subjects) {
	return title.filter((stem) => subjects.some(({ terms }) => terms.has(stem))).length / Math.max(title.length, 1);
}

function bestOf(texts, scoreOf) {
	return texts.map((text) => ({ text, score: scoreOf(text) })).reduce((a, b) => (b.score > a.score ? b : a), { score: 0 });
}

/* A page ranks high if it is about the subjects as a whole, and also has them together in one section and one passage. */
function search(question) {
	const subjects = subjectsOf(question);
	const bestPassage = (section) => bestOf(section.passages, (text) => score(text, subjects, 30, 1));
	const hits = [];
	for (const page of index) {
		const best = bestOf(page.sections, (text) => score(text, subjects, 120, 2) + bestPassage(text).score / 2);
		if (best.score > 0) {
			const { passage } = bestPassage(best.text).text || best.text.passages[0] || { passage: "" };
			const weight = page.weight * (1 + WHOLE_TITLE * shareAsked(page.title, subjects) ** 2);
			const total = weight * (best.score + 1.5 * score(page, subjects, 600, 4));
			hits.push({ ...best.text.section, text: passage, total });
		}
	}
	return hits.sort((a, b) => b.total - a.total).slice(0, N_SHOWN);
}

/* A name in Python keeps its dots, so that `synod.run` differs from the command `synod run`. */
function termOf(text) {
	const name = text.trim().match(/^(\w+(?:\.\w+)+)(?:\(\))?$/);
	return name === null ? stemsOf(wordsOf(text)).join(" ") : name[1];
}

/* If the question is just a term of the glossary or a name of the Python package, its definition is the best answer. */
function definitionsOf(question) {
	const asked = termOf(question);
	return definitions.flatMap((entry) => {
		const heading = entry.terms.find((term) => asked !== "" && termOf(term) === asked);
		return heading === undefined ? [] : [{ ...entry, heading }];
	});
}

function add(parent, tag, textContent) {
	return parent.appendChild(Object.assign(document.createElement(tag), { textContent }));
}

const question = new URLSearchParams(location.search).get("q") || "";
const answers = document.getElementById("answers");
document.getElementById("question").value = question;
const defined = definitionsOf(question);
const others = search(question).filter((hit) => !defined.some((entry) => entry.link === hit.link));
for (const found of [...defined, ...others]) {
	const title = found.heading === found.page ? found.page : `${found.page}: ${found.heading}`;
	add(add(answers, "h2", ""), "a", title).href = found.link;
	add(answers, "p", found.text.length > EXCERPT_LENGTH ? `${found.text.slice(0, EXCERPT_LENGTH)}…` : found.text);
}
if (question !== "" && answers.childElementCount === 0) {
	add(answers, "p", "No page contains these words.");
}
