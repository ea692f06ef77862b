"""Checks a page of `synod trace` against the text trace of the same run: trace_page.py PAGE TEXT

The page must be well-formed and need no other file, and each of its events must be a line of the text. Between two cuts no
line may be missing. Prints how many events the page has, and how many there were.
"""
import html.parser
import json
import pathlib
import re
import sys

VOID = {'meta', 'link', 'input', 'br'}


class Page(html.parser.HTMLParser):
    def __init__(self):
        super().__init__()
        self.open, self.scripts = [], []

    def handle_starttag(self, tag, attributes):
        for name, value in attributes:
            assert name not in ('src', 'href') or value.startswith('data:'), (tag, name, value)
            assert not name.startswith('on'), (tag, name)
        if tag == 'script':
            self.scripts.append('')
        if tag not in VOID:
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag, tag

    def handle_data(self, data):
        if self.open and self.open[-1] == 'script':
            self.scripts[-1] += data


page = Page()
page.feed(open(sys.argv[1], encoding='utf-8').read())
page.close()
assert page.open == [] and len(page.scripts) == 2
run = json.loads(page.scripts[0])

# Messages have the colours and dashes that they have in figures.
style = (pathlib.Path(__file__).parents[2] / 'analysis/figures/gnuplot/style.gp').read_text(encoding='utf-8')
lines = {int(i): json.loads('[]' if dash == '1' else f'[{dash[1:-1]}]')
         for i, dash in re.findall(r'^set style line (\d+) .* dt (1|\(.*?\)) ', style, re.M)}
for array, figures in (
    ('figure_colours', re.search(r'^colours = "(.*?)"', style, re.M | re.S)[1].replace('\\\n', '').split()),
    ('figure_dashes', [lines[i] for i in [*range(1, 13), *range(101, 113)]]),
):
    text = re.search(array + r' = (\[.*?\]);', page.scripts[1], re.S)[1]
    assert json.loads(text.replace("'", '"')) == figures, (text, figures)


def name(node):
    return '-' if node < 0 else f'v{node}' if node < run['validators'] else f'c{node - run["validators"]}'


def line(event):
    at, what, node, view, text = event[:5]
    view = view if 0 <= node < run['validators'] else '-'
    begins = f'{at // 10**6:7d}.{at % 10**6:06d}  {name(node):<5} {view:>5}  '
    return begins + f'{run["whats"][what]:<10} {run["events_texts"][text]}'


lines = [line for line in open(sys.argv[2], encoding='utf-8').read().split('\n') if line and line[0] != '#']
cuts = dict(run['cuts'])
at = 0
kept = set()
# With --node, the other ends of the messages are in the page, but not in the text. Such a page must be whole.
traced = [event for event in run['events'] if not run['nodes'] or event[2] < 0 or event[2] in run['nodes']]
for i, event in enumerate(traced):
    at += cuts.get(i, 0)
    assert line(event) == lines[at], (line(event), lines[at])
    kept.add(at)
    at += 1
assert at + cuts.get(len(run['events']), 0) == len(lines) == run['selected'] - len(run['events']) + len(traced)

# A page that is cut has the surroundings of the first faults and leader changes.
for at, what, node, view, text, *_ in run['moments'][:20]:
    place = [i for i, line in enumerate(lines) if line.startswith(f'{at // 10**6:7d}.{at % 10**6:06d}  {name(node):<5}')
             and run['moments_texts'][text] in line]
    assert not place or kept.issuperset(range(max(place[0] - 400, 0), min(place[0] + 400, len(lines)))), (at, place)

# A message that arrives was sent before, unless its sending was cut.
sent = {(event[2], event[6]): event[0] for event in run['events'] if run['whats'][event[1]] == 'send'}
for event in run['events']:
    if run['whats'][event[1]] == 'receive' and event[5] != event[2]:
        assert sent.get((event[5], event[6]), 0) <= event[0]
        assert cuts or run['from'] > 0 or (event[5], event[6]) in sent, event

# The steps of an item's critical path follow each other without gaps.
for item, arrived, accepted, steps in run['items']:
    assert [arrived] + [step[1] for step in steps] == [step[0] for step in steps] + [accepted], item

print(f'{len(run["events"])} of {run["selected"]} events, {len(run["moments"])} moments, {len(run["items"])} items')
