/* Uses a page of `synod trace` as a reader does. The title then has the mistakes, or "no mistakes". The run: that of
 * test_trace_page.c. */
{
	const mistakes = [];
	const check = (good, what) => good || mistakes.push(what);
	const press = (key, target = document.body) =>
		target.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true, cancelable: true}));
	const choose_option = (id, wanted) => {
		const select = element(id);
		select.value = [...select.options].find(option => wanted(option.textContent)).value;
		select.dispatchEvent(new Event('change'));
	};
	const drawn = canvas =>
		canvas
			.getContext('2d')
			.getImageData(0, 0, canvas.width, canvas.height)
			.data.some(value => value > 0);

	const width = document.documentElement.clientWidth;
	const wide = [...document.body.querySelectorAll('*')].filter(
		part => part.getBoundingClientRect().right > width + 1
	);
	check(wide.length === 0, 'wider than the window: ' + wide.slice(0, 3).map(part => part.id || part.tagName));
	check(element('title').textContent.includes('<script>') && element('title').children.length === 0, 'title');
	for (const control of document.querySelectorAll('button, select, input')) {
		check(
			control.getAttribute('aria-label') ||
				(control.textContent.trim() && control.tagName === 'BUTTON') ||
				control.labels?.[0]?.textContent.trim(),
			'no name: ' + control.outerHTML
		);
	}
	for (const control of [element('play'), element('slider'), element('moments'), log]) {
		control.focus({focusVisible: true});
		check(getComputedStyle(control).outlineStyle !== 'none', 'focus is not visible: ' + control.id);
	}
	document.activeElement.blur();

	choose_option('moments', text => text.includes('v1 leads view 1'));
	const steps = element('steps').textContent;
	check(
		steps.includes('v0 is down') &&
			steps.includes('view timeout') &&
			steps.includes('view changes from a quorum -> new view'),
		'causes of the view change: ' + steps
	);
	check(log.querySelector('[aria-selected]').textContent.endsWith('v1 1 leads view 1'), 'the log is elsewhere');
	const shown = log.querySelector('[aria-selected]').getBoundingClientRect(),
		around = log.getBoundingClientRect();
	check(shown.top >= around.top && shown.bottom <= around.bottom, 'the current line is not visible');

	const lasts = faults.map(fault => `${fault.text} ${fault.until}`).join();
	check(lasts === 'pause 1100000000,crash Infinity', 'faults: ' + lasts);

	const before = current;
	press('ArrowRight');
	check(current > before, 'the next event');
	press('ArrowLeft');
	check(current === before, 'the previous event');
	const paused = now;
	press(' ');
	advance(performance.now() + 100); /* headless browsers show frames at any time, or none */
	check(element('play').textContent === 'Pause' && now > paused, 'space plays');
	press(' ');
	const stopped = now;
	const marked = () => events[log.querySelector('[aria-selected]').id.slice('event'.length)];
	element('slider').value = 3e9;
	element('slider').dispatchEvent(new Event('input'));
	check(element('what').textContent === line_of(marked()), 'the heading stays behind the slider');
	choose_option('moments', text => text.includes('v1 leads view 1'));
	press(' ');
	advance(performance.now() + 5000);
	press(' ');
	check(
		marked().what !== 'leads' && element('what').textContent === line_of(marked()),
		'the heading stays behind while the run plays'
	);
	move_to(stopped);
	advance(performance.now() + 200);
	check(element('play').textContent === 'Play' && now === stopped, 'space pauses');
	draw_diagram();
	check(drawn(element('diagram')) && drawn(element('overview')), 'nothing is drawn');

	/* A click in the middle of a message's line chooses this message, or one that crosses it there. */
	const canvas = element('diagram');
	const box = canvas.getBoundingClientRect();
	const view = view_of({width: canvas.clientWidth, height: canvas.clientHeight});
	const flight = flights.find(it => !it.lost && it.from > view.from && it.until < now && is_visible(it, view));
	const x = (view.x(flight.from) + view.x(flight.until)) / 2;
	const y = (view.line_y.get(flight.source) + view.line_y.get(flight.target)) / 2;
	canvas.dispatchEvent(new MouseEvent('click', {clientX: box.left + x, clientY: box.top + y}));
	check(['receive', 'drop'].includes(events[current].what) && now === events[current].at, 'a click on a message');
	/* The log of this long run omits the lines `receive`, apart from a chosen one. */
	const n_lines = listed.length;
	check(marked() === events[current], 'the log marks another line than that of the message');
	for (const button of element('steps').querySelectorAll('li:not(.link) button')) {
		button.click();
		check(button.textContent.endsWith(line_of(marked())), 'the log marks another line than that of a cause');
	}
	check(listed.length <= n_lines, 'the log keeps the lines that were chosen');

	choose_option('items', text => text.startsWith('item '));
	check(/c0 → v\d request/.test(element('steps').textContent), 'path of an item: ' + element('steps').textContent);
	choose(events.findIndex(event => event.what === 'receive' && event.text.endsWith('transaction 3')));
	element('steps').querySelector('.link button').click();
	check(
		element('what').textContent.startsWith('Item 3 took'),
		'from a request to its item: ' + element('what').textContent
	);
	const all = listed.length;
	element('find').value = 'Transaction 3';
	element('find').dispatchEvent(new Event('input'));
	check(listed.length > 0 && listed.every(i => /transaction 3\b/.test(events[i].text)), 'the search');
	for (const [words, what] of [['election', 'leads'], ['decided', 'committed'], ['faults', 'fault']]) {
		element('find').value = words;
		element('find').dispatchEvent(new Event('input'));
		check(listed.some(i => events[i].what === what), 'the search for ' + words);
	}
	element('find').value = '';
	element('kinds').querySelector('input').click();
	check(listed.length < all, 'a kind can be left out');
	element('nodes').querySelector('input').click();
	check(!lines.flat().includes(0), 'a validator can be left out');
	document.title = mistakes.length === 0 ? 'no mistakes' : 'mistakes: ' + mistakes.join('; ');
}
