/* Answers the question in the page's address with the best sections of the manual. Lunr ranks their passages by BM25, so a
 * section need not have every word of the question. sections.py writes the text. */
/* global lunr, sections */
"use strict";

const N_SHOWN = 20;
const EXCERPT_LENGTH = 300;
const REFERENCE_WEIGHT = 0.7; // the pages written by hand explain more than the lists of keys

function makeIndex() {
	lunr.tokenizer.separator = /[^\p{L}\p{N}]+/u;
	return lunr(function () {
		this.field("page");
		this.field("heading");
		this.field("text");
		sections.forEach((section, s) => {
			const boost = section.link.includes("/reference/") ? REFERENCE_WEIGHT : 1;
			section.passages.forEach((text, p) => this.add({ id: [s, p].join(), ...section, text }, { boost }));
		});
	});
}

/* The sections in the order of their best passages. */
function search(question) {
	const words = lunr.tokenizer(question).filter(lunr.stopWordFilter);
	const best = new Map();
	for (const hit of index.query((query) => query.term(words))) {
		const [s, p] = hit.ref.split(",");
		if (!best.has(s)) {
			best.set(s, { ...sections[s], text: sections[s].passages[p] });
		}
	}
	return words.length === 0 ? [] : [...best.values()].slice(0, N_SHOWN);
}

function add(parent, tag, textContent) {
	return parent.appendChild(Object.assign(document.createElement(tag), { textContent }));
}

const index = makeIndex();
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
