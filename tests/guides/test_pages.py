#!/usr/bin/env python3
"""The manual as a whole: each link leads somewhere, each figure is used, and each page has its place and its own title.

A table that is too costly for the gate names the stored digests of its scenario, which must not have changed since."""
import glob
import hashlib
import os
import re
import sys

os.chdir(sys.argv[1])
pages = ["README.md", "CONTRIBUTING.md"] + sorted(glob.glob("docs/**/*.md", recursive=True))
faults = []
CONTENTS = "docs/topics/README.md"  # the sidebar of the site is made from this page


def read(path):
	with open(path, encoding="utf-8") as file:
		return file.read()


def anchors(text):
	"""The names that headings have as targets of links."""
	headings = re.findall(r"^#+ (.*)$", text, re.MULTILINE)
	return {re.sub(r"[^\w\- ]", "", re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", h)).strip().lower().replace(" ", "-")
		for h in headings}


installed = re.findall(r"install_data\(([^)]*)install_dir: manual[,)]", read("meson.build"))
installed = set(re.findall(r"'([^']+)'", " ".join(installed)))
used = set()
links = set()
for page in pages + ["scenarios/questions/README.md"]:
	text = re.sub(r"^```.*?^```", "", read(page), flags=re.MULTILINE | re.DOTALL)
	for target in re.findall(r"\]\(([^)\s]+)\)", text):
		if re.match(r"[a-z]+:", target):
			continue
		path, _, anchor = target.partition("#")
		path = os.path.normpath(os.path.join(os.path.dirname(page), path)) if path else page
		used.add(path)
		links.add((page, path))
		if not os.path.exists(path):
			faults.append("%s: the link to %s leads nowhere" % (page, target))
		elif not path.startswith(("docs/", "examples/")) and path not in installed:
			faults.append("%s: the link to %s is broken in the installed manual: add it to meson.build" % (page, target))
		elif anchor and path.endswith(".md") and anchor not in anchors(read(path)):
			faults.append("%s: %s has no heading #%s" % (page, path, anchor))
for figure in glob.glob("docs/figures/**/*.svg", recursive=True):
	if figure not in used:
		faults.append("%s: no page shows it" % figure)
for page in pages[1:]:
	if page not in used:
		faults.append("%s: no page links to it" % page)
titles = {}
for page in pages[2:]:
	folder = os.path.dirname(page.removesuffix("/README.md"))
	index = "README.md" if folder in ("docs", "docs/guide") else folder + "/README.md"
	for listing in sorted({index, CONTENTS} - {page}):
		if (listing, page) not in links:
			faults.append("%s: %s does not link to it" % (page, listing))
	first = titles.setdefault(read(page).partition("\n")[0], page)
	if first != page:
		faults.append("%s: %s has the same title" % (page, first))
with open("tests/reference/compare-all.csv", "rb") as digests:
	if "had the checksum %s." % hashlib.sha256(digests.read()).hexdigest()[:12] not in read("docs/guide/comparing.md"):
		faults.append("docs/guide/comparing.md: compare-all has changed; ./dev comparing measures the table anew")
if len(glob.glob("docs/guide/*")) > 12:
	faults.append("docs/guide: it has more than twelve pages; move one to docs/topics")
print("\n".join(faults))
print("[  %s  ] 1 test(s)%s" % (("FAILED", ", listed below:") if faults else ("PASSED", ".")))
sys.exit(bool(faults))
