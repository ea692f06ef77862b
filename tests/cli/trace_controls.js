/* Uses the controls of a page of `synod trace`, for browser.py. Each function returns the mistakes that it finds. */
/* global element, events, flights, is_visible, line_of, listed, moments, span, view_of */

const failed = checks => Object.keys(checks).filter(name => !checks[name]);
const diagram = () => view_of({width: element('diagram').clientWidth, height: element('diagram').clientHeight});

function enter(id, value, event) {
	element(id).value = value;
	element(id).dispatchEvent(new Event(event));
}

/* The lines of the log that have these words. */
function find(words) {
	enter('find', words, 'input');
	return listed.map(i => line_of(events[i]));
}

/* Each client has accepted replies, and its messages have a place in the diagram. */
function client_mistakes(n_clients) {
	const names = Array.from({length: n_clients}, (_, i) => 'c' + i);
	const {line_y} = diagram();
	return failed({
		'all clients are drawn': flights.every(flight => line_y.has(flight.source) && line_y.has(flight.target)),
		'the validators have room': Math.abs(line_y.get(1) - line_y.get(0)) >= 12,
		'all clients are in the log': names.every(name => find(name + ' accepted').length > 0)
	});
}

function step_mistakes() {
	find('');
	[...element('nodes').querySelectorAll('input')].slice(0, 2).forEach(box => box.click());
	for (let i = 0; i < 6; i++) {
		element('in').click();
	}
	const [zoom, n_nodes] = [span, diagram().line_y.size];
	for (let i = 0; i < 10; i++) {
		element(i < 7 ? 'forward' : 'back').click();
	}
	return failed({'steps keep the zoom': span === zoom, 'steps keep the nodes': diagram().line_y.size === n_nodes});
}

/* The words of the legend, of the list of elections and of an explanation. */
function search_mistakes() {
	const phrases = [
		...[...element('kinds').children, ...element('marks').children].map(entry => entry.textContent),
		...[...element('moments').options].slice(1).map(option => option.text),
		...[...element('steps').querySelectorAll('li:not(.link) button')].map(button => button.textContent),
		...[...element('steps').querySelectorAll('li.fault')].map(entry => entry.textContent.replace(/^.*?: /, '')),
		element('what').textContent
	];
	return phrases.filter(phrase => find(phrase).length === 0).map(phrase => `“${phrase}” is not found`);
}

/* The words of the labels and of the decisions. */
function label_mistakes(words, line) {
	return words.filter(word => !find(word).some(found => line.test(found))).map(word => `“${word}” is not found`);
}

function decision_word_mistakes() {
	enter('decisions', 0, 'change');
	const texts = [element('decisions').options[1], element('items').options[1], element('decision').firstChild, element('what')];
	return label_mistakes(['decided', 'decision', ...texts.map(text => text.textContent)], / accepted /);
}

function decision_mistakes() {
	const place = () => element('controls').getBoundingClientRect().top + window.scrollY;
	const is_open = () => element('decision').offsetHeight > 0;
	const before = place();
	enter('decisions', 0, 'change');
	const checks = {'a decision opens': is_open(), 'the controls stay in place': place() === before};
	const {x, y, width, height} = element('close').getBoundingClientRect();
	document.elementFromPoint(x + width / 2, y + height / 2).click();
	checks['the button closes it'] = !is_open();
	enter('decisions', 1, 'change');
	element('decisions').dispatchEvent(new KeyboardEvent('keydown', {key: 'Escape', bubbles: true}));
	return failed({...checks, 'Esc closes it': !is_open()});
}

function opening_mistakes(n_earlier) {
	return failed({
		'faults come before the violation': moments.findIndex(moment => moment.what === 'violated') >= n_earlier,
		'it opens at the violation': element('what').textContent.includes('which violates'),
		'the violation has its causes': element('steps').textContent.includes(' receive ')
	});
}

/* The page of `--node v2`. `n_received` messages reach v2 from other nodes. */
function node_mistakes(n_received) {
	const drawn = flights.filter(flight => is_visible(flight, {...diagram(), from: 0, until: Infinity}));
	return failed({
		'messages to v2 are drawn': drawn.filter(flight => flight.target === 2).length === n_received,
		'messages from v2 are drawn': drawn.some(flight => flight.source === 2),
		'no others are drawn': drawn.every(flight => flight.source === 2 || flight.target === 2),
		'the log has only v2': find('').every(line => /^(v2|network) /.test(line)),
		'the heading names v2': element('about').textContent.includes('only the events and the messages of v2')
	});
}

Object.assign(window, {client_mistakes, step_mistakes, search_mistakes, decision_word_mistakes, decision_mistakes, opening_mistakes, node_mistakes});
