/* Looks at a report as a reader does, for browser.py. Each function returns the mistakes that it finds. */

const all = (selector, within = document) => [...within.querySelectorAll(selector)];
const box_of = part => part.getBoundingClientRect();
const is_shown = part => box_of(part).width > 0;

const WIDE_PX = 1000;
const LEGIBLE_PX = 8; /* the smallest text of a figure has 9 px, and a window of 700 px shrinks it by 12 % */

function figure_mistakes(figure) {
	const versions = all('svg', figure).filter(is_shown);
	if (versions.length !== 1) {
		return [`${figure.id} has ${versions.length} versions`];
	}
	const [svg] = versions;
	const scale = box_of(svg).width / svg.viewBox.baseVal.width;
	const texts = all('text', svg).filter(text => text.textContent.trim() !== '');
	const least = Math.min(...texts.map(text => scale * parseFloat(getComputedStyle(text).fontSize)));
	const mistakes = least < LEGIBLE_PX ? [`${figure.id} has text of ${least.toFixed(1)} px`] : [];
	/* Captions say "darker", "black" and "pale". */
	for (let part = svg; part !== null; part = part.parentElement) {
		if (getComputedStyle(part).filter !== 'none') {
			mistakes.push(`${figure.id} has other colours than its caption says`);
		}
	}
	if (getComputedStyle(svg).backgroundColor !== 'rgb(255, 255, 255)') {
		mistakes.push(`${figure.id} has dark text on a dark page`);
	}
	return mistakes;
}

/* Does nothing cover the cell? */
function is_in_sight(cell) {
	const {left, right, top} = box_of(cell);
	return [left + 2, right - 2].every(x => cell.contains(document.elementFromPoint(x, top + 2)));
}

/* The first number is in sight at once. With each number, the row's first `n_labels` cells, its verdicts and its heading are in sight. */
function table_mistakes(box, n_labels) {
	const rows = all('tbody tr', box),
		headings = all('th', box);
	const mistakes = [];
	if (window.innerWidth > WIDE_PX) {
		all('tr', box).forEach(row => (row.style.gridAutoColumns = '22vw')); /* it then scrolls like a table with more KPIs */
	}
	box.scrollIntoView();
	box.scrollTo(0, 0);
	if (!is_in_sight(rows[0].querySelector('.number'))) {
		mistakes.push('the table begins without a number');
	}
	const cells = [...rows[rows.length - 1].cells];
	for (const cell of cells.filter(cell => cell.className === 'number')) {
		box.scrollTo(box.scrollLeft + box_of(cell).right - box_of(box).left - box.clientWidth, box.scrollHeight);
		const heading = headings[cells.indexOf(cell)];
		if (![cell, heading, ...cells.slice(0, n_labels + 1)].every(is_in_sight) || box_of(heading).left !== box_of(cell).left) {
			mistakes.push(`“${heading.textContent}” is apart from its labels`);
		}
	}
	const spilling = all('td, th', box).find(cell => cell.scrollWidth > cell.clientWidth + 1);
	return spilling === undefined ? mistakes : [...mistakes, `“${spilling.textContent}” is wider than its cell`];
}

function report_mistakes(n_labels) {
	const has_verdicts = box_of(document.querySelector('.endings')).bottom <= window.innerHeight;
	all('details').forEach(details => (details.open = true));
	const {scrollWidth, clientWidth} = document.documentElement;
	return [
		...(has_verdicts ? [] : ['the first screen lacks the verdicts']),
		...(scrollWidth > clientWidth ? ['the page is wider than the window'] : []),
		...all('figure').flatMap(figure_mistakes),
		...all('.table').flatMap(box => table_mistakes(box, n_labels))
	];
}

Object.assign(window, {report_mistakes});
