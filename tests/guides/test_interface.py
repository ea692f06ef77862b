#!/usr/bin/env python3
"""The guides list all required members of the plugins' structs and only existing ones, and include one header."""
import os
import re
import sys

# guide, header to include
HEADERS = [
	("docs/extending/add-a-protocol.md", "synod/protocol.h"),
	("docs/extending/add-a-workload.md", "synod/workload.h"),
	("docs/extending/add-an-attack.md", "synod/attack.h"),
	("docs/extending/add-an-aggregator.md", "synod/aggregator.h"),
]
# guide, struct, its header, the file that refuses a plugin without a required member
STRUCTS = [
	("docs/extending/add-a-protocol.md", "protocol", "protocols/include/protocols/protocol.h", "protocols/registry.c"),
	("docs/extending/add-a-workload.md", "app", "workloads/include/workloads/app.h", "workloads/registry.c"),
]


def read(path):
	with open(os.path.join(sys.argv[1], path), encoding="utf-8") as file:
		return file.read()


def members(header, struct):
	code = re.sub(r"/\*.*?\*/", "", read(header), flags=re.DOTALL)
	body = code.split("\nstruct %s {\n" % struct)[1].split("\n};")[0]
	names = []
	for declaration in body.split(";"):
		function = re.search(r"\(\*(\w+)\)", declaration)
		names += [function.group(1)] if function else re.findall(r"(\w+)(?:\[\w*\])?\s*(?:,|$)", declaration)
	return names


def column(section, heading, i):
	"""The names in column i of the table with this first heading, without remarks in parentheses."""
	rows = section.split("\n| %s |" % heading)[1].split("\n\n")[0].split("\n")[2:]
	return [name for row in rows for name in re.findall(r"`(\w+)`", re.sub(r"\(.*?\)", "", row.split("|")[i + 1]))]


faults = []
for guide, header in HEADERS:
	included = re.findall(r'^#include "(.*)"', read(guide), re.MULTILINE)
	if included != [header]:
		faults.append("%s: includes %s instead of %s alone" % (guide, included, header))
for guide, struct, header, registry in STRUCTS:
	section = read(guide).split("## The members of `struct %s`" % struct)[1]
	required = column(section, "required", 0)
	listed = required + column(section, "subject", 1)
	declared = members(header, struct)
	for name in sorted(set(listed) - set(declared)):
		faults.append("%s: the tables have `%s`, which is no member of struct %s" % (guide, name, struct))
	checked = re.findall(r"%s->(\w+) != NULL}" % struct, read(registry))
	if not checked or set(checked) - set(required):
		faults.append("%s: the table of required members must have those of %s: %s" % (guide, registry, checked))
print("\n".join(faults))
print("[  %s  ] 1 test(s)%s" % (("FAILED", ", listed below:") if faults else ("PASSED", ".")))
sys.exit(bool(faults))
