"""Follows each section "Reproduce these results" of a report in order, as a reader does: reproduce.py PAGE"""
import html
import os
import pathlib
import re
import subprocess
import sys

page = pathlib.Path(sys.argv[1]).read_text(encoding='utf-8')
sections = re.findall('<summary>Reproduce.*?</details>', page, re.S)
for section in sections:
    name = re.search(r'<code>([^<]*\.yaml)</code>', section)[1]
    commands, *_, scenario = map(html.unescape, re.findall('<pre>(.*?)</pre>', section, re.S))
    pathlib.Path(html.unescape(name)).write_text(scenario, encoding='utf-8')
    path = os.path.dirname(os.environ['SYNOD']) + os.pathsep + os.environ['PATH']
    subprocess.run(['sh', '-ec', commands], check=True, env={**os.environ, 'PATH': path})
print(len(sections), 'reproduced')
