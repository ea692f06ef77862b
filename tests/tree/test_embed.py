#!/usr/bin/env python3
"""A build never keeps the old text of a file that a source embeds, even if ccache stands before the compiler.

    test_embed.py SOURCE COMPILER...
"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

root = Path(sys.argv[1])
compiler = [word for word in sys.argv[2:] if Path(word).name != "ccache"]
INCLUDE = '#include "base/embed.h"\n'

sources = [path for folder in root.iterdir() if not folder.name.startswith((".", "build", "subprojects"))
           for path in folder.glob("**/*.[ch]")]
texts = {path: path.read_text(errors="replace") for path in sources}
embedding = [path for path, text in texts.items() if re.search(r"^\s*#\s*embed\b", text, re.M)]
assert embedding
for path in embedding:
    assert INCLUDE in texts[path], f"{path} uses #embed, so it must include base/embed.h"

with tempfile.TemporaryDirectory() as folder:
    Path(folder, "a.c").write_text(INCLUDE + 'const unsigned char text[] = {\n#embed "text.txt"\n};\n')
    # These are the defaults of ccache, except that it also trusts files that were written in this second.
    settings = {name: value for name, value in os.environ.items() if not name.startswith("CCACHE_")}
    settings |= {"CCACHE_DIR": folder + "/cache", "CCACHE_SLOPPINESS": "include_file_mtime,include_file_ctime"}
    command = ["ccache"] if shutil.which("ccache") else []
    command += [*compiler, "-std=gnu23", f"-I{root}/base/include", "-MD", "-c", "a.c"]
    for text in [b"the first text " * 20, b"the later text " * 20]:
        Path(folder, "text.txt").write_bytes(text)
        subprocess.run(command, cwd=folder, env=settings, check=True)
        assert text in Path(folder, "a.o").read_bytes()
        assert "text.txt" in Path(folder, "a.d").read_text()  # Ninja reads this list
print("[  PASSED  ] 2 test(s).")
