"""The settings of Sphinx for the manual's site. build.sh collects the pages and calls Sphinx."""
import os
import sys

sys.path.insert(0, os.path.dirname(__file__))

project = "synod"
release = os.environ["SYNOD_VERSION"]
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.napoleon", "sections"]
myst_heading_anchors = 4
default_role = "code"
smartquotes = False  # options begin with two hyphens
autodoc_member_order = "bysource"
autodoc_typehints = "none"  # the docstrings give the types in words
napoleon_google_docstring = False
napoleon_use_ivar = True
napoleon_use_rtype = False
highlight_language = "none"
html_theme = "furo"
html_title = f"synod {release}"
html_extra_path = ["extra"]
html_show_copyright = False
html_copy_source = False
templates_path = ["templates"]
html_static_path = ["static"]
html_css_files = ["site.css"]
suppress_warnings = ["myst.header"]  # some pages of the reference begin with their entries, without sections
