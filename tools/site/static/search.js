/* Answers the question in the page's address with the best sections of the manual. Lunr ranks their passages by BM25, so a
 * section need not have every word of the question. sections.py writes the text. */
/* global lunr, sections */
"use strict";

const N_SHOWN = 20;
const OTHER = "-"; // stands for each word that the question lacks
const EXCERPT_LENGTH = 300;
const REFERENCE_WEIGHT = 0.7; // the pages written by hand explain more than the lists of keys
/* Without words such as "how", "do" and "I". */
function wordsOf(text) {
	return text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "" && lunr.stopWordFilter(word));
}

const stems = new Map();
function stemOf(word) {
	if (!stems.has(word)) {
		stems.set(word, lunr.stemmer(new lunr.Token(word)).toString());
	}
	return stems.get(word);
}

/* An index of the passages that have one of these stems, since one of the whole manual takes a second. Other words count only
 * for the length of a passage. */
function makeIndex(wanted) {
	const terms = (text) => wordsOf(text).map((word) => (wanted.has(stemOf(word)) ? stemOf(word) : OTHER));
	const builder = new lunr.Builder();
	["page", "heading", "text"].forEach((field) => builder.field(field));
	sections.forEach((section, s) => {
		const boost = section.link.includes("/reference/") ? REFERENCE_WEIGHT : 1;
		const [page, heading] = [section.page, section.heading].map(terms);
		section.passages.map(terms).forEach((text, p) => {
			if ([...page, ...heading, ...text].some((term) => term !== OTHER)) {
				builder.add({ id: [s, p].join(), page, heading, text }, { boost });
			}
		});
	});
	builder.documentCount = sections.flatMap((section) => section.passages).length; // decides how rare a word is
	return builder.build();
}

/* The sections in the order of their best passages. */
function search(question) {
	const words = wordsOf(question).map(stemOf);
	const hits = words.length === 0 ? [] : makeIndex(new Set(words)).query((query) => query.term(words));
	const best = new Map();
	for (const hit of hits) {
		const [s, p] = hit.ref.split(",");
		if (!best.has(s)) {
			best.set(s, { ...sections[s], text: sections[s].passages[p] });
		}
	}
	return [...best.values()].slice(0, N_SHOWN);
}

function add(parent, tag, textContent) {
	return parent.appendChild(Object.assign(document.createElement(tag), { textContent }));
}

const question = new URLSearchParams(location.search).get("q") || "";
const answers = document.getElementById("answers");
document.getElementById("question").value = question;
for (const found of search(question)) {
	const title = found.heading === found.page ? found.page : `${found.page}: ${found.heading}`;
	add(add(answers, "h2", ""), "a", title).href = found.link;
	add(answers, "p", found.text.length > EXCERPT_LENGTH ? `${found.text.slice(0, EXCERPT_LENGTH)}…` : found.text);
}
if (question !== "" && answers.childElementCount === 0) {
	add(answers, "p", "No page contains these words.");
}
