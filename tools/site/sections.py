"""An extension of Sphinx that writes the text of each section to sections.js, which static/search.js searches."""
import json
import pathlib
from collections.abc import Callable
from typing import Any

GLOSSARY = "docs/topics/glossary"
API = "package"


def tagged(name: str) -> Callable[[Any], bool]:
    return lambda node: bool(node.tagname == name)


def passages(section: Any) -> list[str]:
    """The paragraphs, rows of tables and listings of a section, without those of its subsections."""
    found = []
    for node in section.children:
        if node.tagname in ("paragraph", "row", "literal_block", "desc_signature"):
            found.append(" ".join(node.astext().split()))
        elif node.tagname not in ("section", "title", "#text"):
            found += passages(node)
    return found


def synonyms() -> list[list[list[str]]]:
    """The lines of synonyms.txt, each as the words of a question and the words of the manual."""
    lines = pathlib.Path(__file__).with_name("synonyms.txt").read_text(encoding="utf-8").splitlines()
    return [[side.split() for side in line.split(":")] for line in lines if line and not line.startswith("#")]


def definitions(app: Any) -> list[dict[str, Any]]:
    """The entries of the glossary and of the Python API, each with the terms that it defines."""
    found = []
    for section in app.env.get_doctree(GLOSSARY).findall(tagged("section")):
        for entry in (entry for child in section.children if child.tagname == "bullet_list" for entry in child):
            terms = [term for bold in entry.findall(tagged("strong")) for term in bold.astext().split(", ")]
            found.append({"link": f"{GLOSSARY}.html#{section['ids'][0]}", "page": app.env.titles[GLOSSARY].astext(),
                          "terms": terms, "text": " ".join(entry.astext().split())})
    for signature in app.env.get_doctree(API).findall(tagged("desc_signature")):
        description = signature.parent[-1]
        name = signature["ids"][0]
        terms = [name, signature["fullname"]] if signature["class"] else [name]  # `Result.plot` needs no `synod.`
        found.append({"link": f"{API}.html#{name}", "page": app.env.titles[API].astext(), "terms": terms,
                      "text": passages(description)[0]})
    return found


def write_sections(app: Any, exception: Exception | None) -> None:
    if exception is not None:
        return
    sections = []
    for page in sorted(app.env.found_docs):
        for node in app.env.get_doctree(page).findall(tagged("section")):
            sections.append({"link": f"{page}.html#{node['ids'][0]}", "page": app.env.titles[page].astext(),
                             "heading": node[0].astext(), "passages": passages(node)})
    pathlib.Path(app.outdir, "sections.js").write_text(
        f"const sections = {json.dumps(sections)};\nconst synonyms = {json.dumps(synonyms())};\n"
        f"const definitions = {json.dumps(definitions(app))};\n")


def setup(app: Any) -> dict[str, bool]:
    app.connect("build-finished", write_sections)
    return {"parallel_read_safe": True}
