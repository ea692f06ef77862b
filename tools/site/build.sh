#!/bin/sh
# Builds the manual's site with Sphinx. A broken link, or a page that is missing from docs/topics/README.md, is an error.
#
#   sh tools/site/build.sh SYNOD FOLDER      from the top folder
set -eu
synod=$1
site=$2
PATH=/usr/bin:$PATH # Debian has Sphinx in its own folders, which another Python does not search
pages=$(mktemp -d)
trap 'rm -rf "$pages"' EXIT

cp -r docs CONTRIBUTING.md LICENSE tools/site/* "$pages"
cp README.md "$pages/index.md"
cp /usr/share/javascript/lunr/lunr.min.js "$pages/static"
# The source files to which pages link.
grep -rhoE '\]\((\.\./)+[a-z]+/[^)#]*\.(c|h|lua|yaml)\)' docs | sed -E 's/^..(\.\.\/)+//; s/\)$//' | sort -u |
	xargs cp --parents -t "$pages"
# The full answers to the research questions become a subpage of their overview.
cp --parents scenarios/questions/README.md "$pages"
printf '\n~~~{toctree}\n:hidden:\n/scenarios/questions/README\n~~~\n' >>"$pages/docs/topics/questions.md"
# The notebooks become pages, with their stored outputs.
find "$pages/docs" -name '*.ipynb' | while read -r notebook; do
	mv "$notebook" "${notebook%.ipynb}-notebook.ipynb"
done
find "$pages/docs" -name '*.ipynb' -exec python3 -m nbconvert --log-level ERROR --to markdown {} +
find "$pages" -name '*.md' -exec sed -i 's/\.ipynb)/-notebook.md)/g; s/^\(...\)csv\( .*\)\?$/\1text/' {} +
# The sidebar repeats the table of contents. It adds the two pages that only the site has, each after its introduction.
awk '
	BEGIN { print "\n```{toctree}\n:hidden:\ndocs/topics/README" }
	sub(/^## /, "") { print "```\n\n```{toctree}\n:hidden:\n:caption: " $0 }
	/^(-|[0-9]+\.) / && match($0, /\([^()]*\.md\)$/) { print "docs/topics/" substr($0, RSTART + 1, RLENGTH - 2) }
	/\(\.\.\/guide\/python\.md\)$/ { print "package" }
	/\(trace\.md\)$/ { print "player" }
	END { print "```" }' "$pages/docs/topics/README.md" >>"$pages/index.md"
mkdir "$pages/extra"
"$synod" trace scenarios/trace-view-change.yaml -o "$pages/extra/run.html" >/dev/null

rm -rf "$site"
SYNOD_VERSION=$("$synod" --version | cut -d ' ' -f 2) PYTHONPATH=python PYTHONDONTWRITEBYTECODE=1 \
	python3 -m sphinx -q -W --keep-going -j auto -d "$pages/_doctrees" "$pages" "$site"
# Debian 12 has the theme's script as two modules, which a browser does not load from a folder. One plain script replaces them.
scripts=$site/_static/scripts
if grep -q '^import Gumshoe' "$scripts/furo.js"; then
	sed '/^import Gumshoe/d' "$scripts/gumshoe-patched.js" "$scripts/furo.js" >"$pages/furo.js"
	mv "$pages/furo.js" "$scripts"
fi
# Debian's theme also expects a web server that has one of its style sheets.
styles=$site/_static/styles
if grep -q 'url(/javascript/normalize.css/' "$styles/furo.css"; then
	cp /usr/share/javascript/normalize.css/normalize.css "$styles"
	sed -i 's|url(/javascript/normalize.css/|url(|' "$styles/furo.css"
fi
echo "$site/index.html"
