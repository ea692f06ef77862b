/* Functions that test_trace_page.c calls in a page of `synod trace`. Each describes what the page shows. */
/* global choose, cuts, element, events, moments, mark_of, state_of */

function select(id, option) {
	element(id).value = option.value;
	element(id).dispatchEvent(new Event('change'));
}

const options_of = id => [...element(id).options].slice(1);

/* The kinds of the messages that end the explanations, and the black pixels in the overview of the run. */
function violations() {
	const kinds = options_of('moments')
		.filter(option => moments[option.value].what === 'violated')
		.map(option => {
			select('moments', option);
			const [, time, second] = option.text.match(/^(\S+) ms: .* with (v\d+),/);
			const last = element('steps').lastChild?.textContent ?? '';
			if (last.includes('at the end of the run')) {
				return 'the end';
			}
			return last.match(new RegExp(`^${time} ms: ${second} receive (\\S+) from v`))?.[1] ?? 'nothing';
		});
	const canvas = element('overview');
	const pixels = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
	const black = pixels.filter((red, i) => i % 4 === 0 && red < 60 && pixels[i + 3] > 200);
	return `each leads to ${[...new Set(kinds)]}; ${black.length} black pixels`;
}

/* The first sentence, and whether the overview has labels below its slider. */
function opening() {
	const canvas = element('overview');
	const labels = canvas.getContext('2d').getImageData(0, canvas.height - 14, canvas.width, 14).data;
	const has_digest = /[0-9a-f]{16}/.test(element('finding').textContent + element('what').textContent);
	return [
		element('finding').textContent,
		has_digest ? 'a digest' : 'no digest',
		labels.some(value => value > 0) ? 'an axis' : 'no axis'
	].join('; ');
}

function timeouts(n_of_protocol) {
	const marks = events.map(mark_of);
	const n_wrong = marks.filter(mark => mark === 'timeout').length - n_of_protocol;
	const has_repeated = marks.includes('repeated') && element('marks').textContent.includes('repeated request');
	return `${n_wrong} wrong timeouts, and ${has_repeated ? 'some' : 'no'} repeated requests`;
}

/* `truths` are the times in ms at which validator 2 has acted, each with its last view at this time. */
function views_at(truths) {
	const own = events.filter(event => event.node === 2);
	const results = truths
		.map(([at, view]) => [Math.round(at * 1e6), view])
		.filter(([at]) => at >= own[0].at)
		.map(([at, view]) => (state_of(2, at).endsWith(' ' + view) ? 'right' : state_of(2, at)));
	return [...new Set(results)].sort().slice(0, 4).join(', ');
}

/* Chooses a decision. `why` is the text of that command without white space, as hexadecimal bytes. */
function decision(position, why) {
	const options = options_of('decisions');
	const box = element('decision');
	select('decisions', options[position]);
	const shown = box.innerText.replace(/^.*/, '').replace(/\s/g, '');
	const wanted = decodeURIComponent(why.replace(/../g, '%$&'));
	return [
		`${options.length} from ${options[0].text} to ${options[options.length - 1].text}`,
		shown === wanted && box.offsetHeight > 0 && element('decisions').offsetHeight > 0 ? 'as why' : shown,
		shown.includes('<b>b</b>') && box.querySelector('b') === null ? 'no markup' : 'markup',
		document.documentElement.scrollWidth <= document.documentElement.clientWidth ? 'fits' : 'too wide',
		element('swept').textContent
	].join('; ');
}

/* The entry and the heading of a decision, and whether the first step of its path is the first numbered line. */
function names_of_decision(position) {
	const option = options_of('decisions')[position];
	select('decisions', option);
	const first = [...element('steps').children].find(line => getComputedStyle(line).display === 'list-item');
	const heading = element('decision').firstChild.textContent.replace(/ at .*/, '');
	return `${option.text}; ${heading}; number 1 is a ${first.className || 'step'}`;
}

/* Explains the last event before the first missing ones. */
function before_cut() {
	choose(cuts[0].before - 1);
	return element('steps').textContent.includes('add --from') ? 'names the options' : 'silent';
}

Object.assign(window, {violations, opening, timeouts, views_at, decision, names_of_decision, before_cut});
