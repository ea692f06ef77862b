#!/usr/bin/env python3
"""Does what a guide says, in a copy of the tree, and checks that it comes out as the guide says.

    guide.py SOURCE BUILD [GUIDE.md...]     none named: every page of the manual

A guide's fenced blocks count when the fence says what they are:

    ```c attacks/shout.c       A file. Of one that the tree has, the block is an excerpt: its pieces, parted by
                               lines of "...", stand there word for word and in this order. One that the tree
                               has not is made; further blocks of the same name are added to its end.
    ```diff attacks/craft.c    A change of a file that the tree has, as in `git diff` without its head: the
                               lines with a blank or a minus must stand there once. A file that a command of the guide
                               writes is changed in its turn, between the commands.
    ```console                 Lines after "$ " are commands, run in the copy; what follows each must be said by
                               it, in this order; "..." stands for anything, alone for any lines. One that
                               says nothing in the guide must succeed. What builds or looks at the tree (ninja,
                               meson, ./dev, git, cd) is not run: this program builds.
    ```console if COMMAND      The same where the command succeeds; else the block counts as a skipped test.

A C file without a folder is nobody's neighbour: the guide's own commands compile it. `meson install` is done, into the
copy; from then on commands find what is installed there, and its program first.

An example that the tree has (a plugin that the builtin_*.c of its folder lists) is first taken out of that list and of the
meson.build, so that the guide has to put it back: what it forgets to say is missing then. Where none of its blocks
has a "...", the guide gives the whole file: it is taken out as well, made of the blocks, and must come out as the
tree has it, blank lines aside.

A file may be of any kind; what is C is compiled as its neighbours in the build are, with warnings as errors, and linked
into a program of the copy's own, before the libraries, whose version of a changed file then goes unused. A new
one must be named in a changed meson.build. A new test (tests/FOLDER/test_NAME.c) is linked as its neighbours
are, and run. A header that the tree has cannot be changed: all that includes it would have to be compiled anew.
"""
import glob
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

# Tests are often run as root, which mpirun refuses else.
AS_ROOT = {"OMPI_ALLOW_RUN_AS_ROOT": "1", "OMPI_ALLOW_RUN_AS_ROOT_CONFIRM": "1"}
NOT_RUN = ("ninja", "meson", "./dev", "git", "cd")
DEFINED = re.compile(r"^const struct \w+ (\w+) = \{", re.MULTILINE)


class Stumble(Exception):
	"""Where a guide can't be followed."""


def blocks_of(text):
	"""(line, kind, name, lines) of each fenced block."""
	blocks, block = [], None
	for i, line in enumerate(text.split("\n"), 1):
		if block is None and line.startswith("```"):
			kind, _, name = line[3:].strip().partition(" ")
			block = (i, kind, name.strip(), [])
		elif block is not None and line.startswith("```"):
			blocks.append(block)
			block = None
		elif block is not None:
			block[3].append(line)
	return blocks


def places(lines, part):
	"""Where `part` stands in `lines`."""
	return [i for i in range(len(lines) - len(part) + 1) if lines[i:i + len(part)] == part]


def is_gap(line):
	return line.strip() in ("...", "/* ... */")


def pieces_of(lines, parting):
	pieces = [[]]
	for line in lines:
		if parting(line):
			pieces.append([])
		else:
			pieces[-1].append(line)
	pieces = [strip_blank(piece) for piece in pieces]
	return [piece for piece in pieces if piece]


def strip_blank(lines):
	while lines and not lines[0].strip():
		lines = lines[1:]
	while lines and not lines[-1].strip():
		lines = lines[:-1]
	return lines


def without(text, name):
	"""A list's text that names `name` neither in its table nor among its externs."""
	for pattern in (r"^[ \t]*&%s\b[\w.]*,\n", r"&%s\b[\w.]*,[ \t]*", r"^extern [\w ]+ %s;\n", r"\b%s,[ \t]*",
			r",\s*%s(?=;)"):
		text = re.sub(pattern % name, "", text, flags=re.MULTILINE)
	return text


def above(source, name, wanted):
	"""The nearest file like `wanted` in the folders above `name`, and what `name` is called there:
	("workloads/meson.build", "apps/kv.c")."""
	folder, found = os.path.dirname(name), []
	while folder and not found:
		found = glob.glob(os.path.join(source, folder, wanted))
		folder = folder if found else os.path.dirname(folder)
	return os.path.join(folder, os.path.basename((found or [wanted])[0])), os.path.relpath(name, folder or ".")


class Copy:
	"""The tree, with what the guide makes of it: real folders, and links to files until one is changed."""

	def __init__(self, source, build, folder):
		self.source, self.build, self.folder = source, build, folder
		self.made, self.changed = [], []
		self.examples = {} # what has been taken out: files, and the names that are listed
		self.whole = {} # of these, those that the guide gives whole, and their lines so far
		self.environment = dict(os.environ, PATH=self.path("build") + ":" + os.environ["PATH"],
			PKG_CONFIG_PATH=os.path.join(build, "meson-uninstalled"), **AS_ROOT)
		for at, folders, files in os.walk(source):
			folders[:] = [f for f in folders if not f.startswith((".", "build"))]
			here = os.path.join(folder, os.path.relpath(at, source))
			os.makedirs(here, exist_ok=True)
			for name in files:
				os.symlink(os.path.join(at, name), os.path.join(here, name))
		os.mkdir(os.path.join(folder, "build"))
		os.mkdir(os.path.join(folder, "objects"))
		for name in "synod", "meson-uninstalled":
			os.symlink(os.path.join(build, name), os.path.join(folder, "build", name))

	def path(self, name):
		return os.path.join(self.folder, name)

	def is_of_the_tree(self, name):
		return os.path.exists(os.path.join(self.source, name))

	def read(self, name):
		with open(self.path(name)) as file:
			return file.read()

	def write(self, name, text):
		path = self.path(name)
		os.makedirs(os.path.dirname(path), exist_ok=True)
		if os.path.islink(path):
			os.unlink(path)
		with open(path, "w") as file:
			file.write(text)

	def take_out(self, name, whole):
		"""Where the tree has this example already: makes the copy's list and build those of before."""
		registry, _ = above(self.source, name, "builtin_*.c")
		build, file = above(self.source, name, "meson.build")
		if name in self.examples or not (self.is_of_the_tree(name) and self.is_of_the_tree(registry)):
			return
		listed = self.read(registry)
		names = [n for n in DEFINED.findall(self.read(name)) if re.search(r"&%s\b" % n, listed)]
		if not names:
			return
		self.examples[name] = names
		for n in names:
			listed = without(listed, n)
			if re.search(r"\b%s\b" % n, listed):
				raise Stumble("%s can't be taken out of %s" % (n, registry))
		self.write(registry, listed)
		self.write(build, re.sub(r"^ *'%s',\n" % re.escape(file), "", self.read(build), flags=re.MULTILINE))
		self.changed += [n for n in (registry, build) if n not in self.changed]
		if whole:
			self.whole[name] = []
			os.unlink(self.path(name))

	def are_back(self):
		"""Has the guide said all that brings the examples into the program?"""
		for name, names in self.examples.items():
			build, file = above(self.source, name, "meson.build")
			if "'%s'" % file not in self.read(build):
				raise Stumble("no meson.build is told of %s" % name)
			registry, _ = above(self.source, name, "builtin_*.c")
			for n in names:
				if not re.search(r"&%s\b" % n, self.read(registry)):
					raise Stumble("the table of %s does not list %s" % (registry, n))
		for name, lines in self.whole.items():
			with open(os.path.join(self.source, name)) as file:
				have = [line for line in file.read().split("\n") if line.strip()]
			said = [line for line in lines if line.strip()]
			for a, b in zip(said + [""], have + [""]):
				if a != b:
					raise Stumble("%s comes out otherwise than the tree has it: %s\ninstead of: %s" % (name, a, b))

	def file_block(self, name, lines):
		if name in self.whole:
			self.whole[name] += lines + [""]
			self.write(name, "\n".join(self.whole[name]))
			if name not in self.changed:
				self.changed.append(name)
			return
		if not self.is_of_the_tree(name):
			before = self.read(name) if name in self.made else ""
			self.write(name, before + "\n".join(lines) + "\n")
			if name not in self.made:
				self.made.append(name)
			return
		have, at = self.read(name).split("\n"), 0
		for piece in pieces_of(lines, is_gap):
			found = [i for i in places(have, piece) if i >= at]
			if not found:
				raise Stumble("%s has not, in this place, what begins with: %s" % (name, piece[0]))
			at = found[0] + len(piece)

	def is_written_later(self, name):
		return not self.is_of_the_tree(name) and name not in self.made

	def diff_block(self, name, lines):
		if not os.path.exists(self.path(name)):
			raise Stumble("there is no %s to change" % name)
		for hunk in pieces_of(lines, lambda line: line.startswith("@@") or line.strip() == "..."):
			hunk = [line or " " for line in hunk]
			before = [line[1:] for line in hunk if line[0] in " -"]
			after = [line[1:] for line in hunk if line[0] in " +"]
			have = self.read(name).split("\n")
			found = places(have, before)
			if len(found) != 1 or not before:
				raise Stumble("%s has %d times what is to change: %s" % (name, len(found), hunk[0]))
			have[found[0]:found[0] + len(before)] = after
			self.write(name, "\n".join(have))
			if name not in self.changed:
				self.changed.append(name)

	def run(self, command, **more):
		return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **more)

	def compile(self, commands, name):
		"""Returns (its object, the object that it takes the place of or is beside)."""
		def entry_of(name):
			return next((c for c in commands if os.path.normpath(
				os.path.join(c["directory"], c["file"])) == os.path.join(self.source, name)), None)

		entry = entry_of(name)
		if entry is None:
			folder, first = os.path.split(name)
			first = "test_" if first.startswith("test_") else ""
			near = sorted(os.listdir(os.path.join(self.source, folder)))
			near = [entry_of(os.path.join(folder, n)) for n in near if n.startswith(first)]
			entry = next((n for n in near if n is not None), None)
			if entry is None:
				raise Stumble("%s has no neighbour in the build to be compiled like" % name)
			build_files = [n for n in self.changed if n.endswith("meson.build")]
			word = os.path.basename(name)
			word = word[len("test_"):-2] if first else word
			if not any(word in self.read(n) for n in build_files):
				raise Stumble("no meson.build is told of %s" % name)
		command = [a for a in shlex.split(entry["command"]) if a != "ccache"]
		out = self.path("objects/" + name.replace("/", "_") + ".o")
		copied = []
		for i, argument in enumerate(command):
			if argument == entry["file"]:
				command[i] = self.path(name)
			elif i > 0 and command[i - 1] in ("-o", "-MF", "-MQ"):
				command[i] = out + {"-MF": ".d"}.get(command[i - 1], "")
			elif argument.startswith("-I../"):
				copied.append("-I" + self.path(argument[5:]))
		result = self.run(command + ["-Werror"] + copied, cwd=self.build)
		if result.returncode != 0:
			raise Stumble("%s does not compile:\n%s" % (name, result.stdout))
		return out, entry["output"]

	def link(self, like, out, objects):
		"""Links as the program `like` is, with these objects before or instead of its own."""
		text = self.run(["ninja", "-C", self.build, "-t", "commands", "-s", like]).stdout
		command = shlex.split(text.strip().split("\n")[-1])
		at = command.index("-o")
		command[at + 1] = out
		old = [o for _, o in objects]
		command = [a for a in command if a not in old]
		command[at + 2:at + 2] = [o for o, _ in objects]
		result = self.run(command, cwd=self.build)
		if result.returncode != 0:
			raise Stumble("it does not link:\n%s" % result.stdout)

	def make(self):
		self.are_back()
		sources = [n for n in self.made + self.changed if n.endswith(".c") and os.path.dirname(n)]
		headers = [n for n in self.changed if n.endswith(".h")]
		if headers:
			raise Stumble("%s is a header that the tree has" % headers[0])
		if not sources:
			return
		with open(os.path.join(self.build, "compile_commands.json")) as file:
			commands = json.load(file)
		objects = {name: self.compile(commands, name) for name in sources}
		mine = [objects[n] for n in sources if not n.startswith("tests/")]
		if mine:
			program = self.path("build/synod")
			os.unlink(program)
			self.link("synod", program, mine)
		for name in sources:
			if name.startswith("tests/"):
				beside = objects[name][1]
				test = self.path("objects/" + os.path.basename(name)[:-2])
				self.link(beside.split(".p/")[0], test, [objects[name]] + mine)
				result = self.run([test, os.path.basename(test)[len("test_"):]], cwd=self.folder)
				if result.returncode != 0:
					raise Stumble("%s fails:\n%s" % (name, result.stdout))

	def install(self):
		root = self.path("installed")
		result = self.run(["meson", "install", "-C", self.build, "--no-rebuild", "--quiet"],
			env=dict(os.environ, DESTDIR=root))
		if result.returncode != 0:
			raise Stumble("it can't be installed:\n%s" % result.stdout)
		for at, folders, files in os.walk(root):
			if "synod" in files:
				self.environment["PATH"] = at + ":" + self.environment["PATH"]
			if "synod.pc" in files:
				# PKG_CONFIG_SYSROOT_DIR would not do: conda's pkg-config also finds the prefix itself, and adds both.
				self.run(["sed", "-i", "s|^prefix=|&%s|" % root, os.path.join(at, "synod.pc")])
				self.environment["PKG_CONFIG_PATH"] = at

	def console_block(self, lines):
		commands = []
		for line in lines:
			if line.startswith("$ "):
				commands.append((line[2:], []))
			elif commands and commands[-1][0].endswith("\\"):
				commands[-1] = (commands[-1][0][:-1] + line, [])
			elif commands:
				commands[-1][1].append(line)
		n_run = 0
		for command, expected in commands:
			if command.startswith("meson install"):
				self.install()
			if command.split()[0] in NOT_RUN:
				continue
			n_run += 1
			result = self.run(command, shell=True, cwd=self.folder, env=self.environment)
			expected = [line for line in expected if line.strip() not in ("", "...")]
			if not expected and result.returncode != 0:
				raise Stumble("$ %s ends with %d:\n%s" % (command, result.returncode, result.stdout))
			said = iter(result.stdout.split("\n"))
			for line in expected:
				pattern = re.escape(line.rstrip()).replace(re.escape("..."), ".*")
				if not any(re.fullmatch(pattern, s.rstrip()) for s in said):
					raise Stumble("$ %s\ndoes not say, in this place: %s\nbut:\n%s" % (
						command, line, result.stdout[:4000]))
		return n_run


def follow(source, build, guide):
	"""Returns what was done, as text."""
	with open(guide) as file:
		blocks = blocks_of(file.read())
	if not any(name or kind == "console" for _, kind, name, _ in blocks):
		return "no examples" # and so no copy of the tree
	folder = tempfile.mkdtemp(prefix="synod-guide-")
	n_files = n_commands = 0
	left_out = []
	line = 0
	try:
		copy = Copy(source, build, folder)
		for line, kind, name, lines in blocks:
			if kind == "c" and name:
				copy.take_out(name, not any(is_gap(l) for _, k, n, all in blocks if (k, n) == (kind, name) for l in all))
		for line, kind, name, lines in blocks:
			if kind == "diff" and name:
				if not copy.is_written_later(name):
					copy.diff_block(name, lines)
				n_files += 1
			elif name and kind != "console":
				copy.file_block(name, lines)
				n_files += 1
		line = 0
		copy.make()
		for line, kind, name, lines in blocks:
			needed = name[len("if "):] if name.startswith("if ") else "true"
			if kind == "console" and copy.run(needed, shell=True, cwd=folder).returncode != 0:
				left_out.append(needed)
			elif kind == "console":
				n_commands += copy.console_block(lines)
			elif kind == "diff" and name and copy.is_written_later(name):
				copy.diff_block(name, lines)
	except Stumble as stumble:
		raise Stumble("%s:%d: %s" % (guide, line, stumble))
	finally:
		shutil.rmtree(folder)
	for needed in left_out:
		print("NOT TRIED, for want of a system on which `%s` succeeds" % needed)
		print("[  SKIPPED ] %s:%s" % (os.path.basename(guide), needed.split()[0]))
	return "%d blocks of files (%d made, %d changed), %d commands" % (n_files, len(copy.made), len(copy.changed), n_commands)


def main():
	source, build = (os.path.realpath(a) for a in sys.argv[1:3])
	failed = 0
	pages = glob.glob(os.path.join(source, "docs", "**", "*.md"), recursive=True)
	guides = sys.argv[3:] or [os.path.join(source, "README.md")] + sorted(pages)
	for guide in guides:
		print("[ RUN      ]", os.path.relpath(guide, source), flush=True)
		try:
			print("%s: %s" % (os.path.basename(guide), follow(source, build, guide)))
		except Stumble as stumble:
			print(stumble)
			print("[  FAILED  ]", os.path.relpath(guide, source))
			failed += 1
	passed = len(guides) - failed
	print("[  PASSED  ] %d test(s)." % passed)
	if failed:
		print("[  FAILED  ] %d test(s), listed below:" % failed)
	sys.exit(failed != 0)


if __name__ == "__main__":
	main()
