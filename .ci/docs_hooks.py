"""Hooks of MkDocs. They set what would otherwise be front matter, which would show in the plain Markdown pages."""

import json
import re
from pathlib import Path

FOR_CONTRIBUTORS = "internals/"


def on_page_markdown(markdown, page, **_):
    if page.is_homepage:
        page.meta["hide"] = ["navigation", "toc"]
    return markdown


def on_post_build(config, **_):
    """Ranks the pages for contributors below the pages for users in the search results."""
    site = Path(config["site_dir"])
    index_file = site / "search/search_index.json"
    index = json.loads(index_file.read_text(encoding="utf-8"))
    for entry in index["docs"]:
        if entry["location"].startswith(FOR_CONTRIBUTORS):
            entry["boost"] = 0.001
    index_file.write_text(json.dumps(index), encoding="utf-8")

    # Material 9 passes the boost of an entry to its search library. Debian 12 has Material 8, which does not.
    for worker in site.glob("assets/javascripts/workers/search.*.min.js"):
        code = worker.read_text(encoding="utf-8")
        patched = re.sub(r"(for\(let (\w+) of \w+\)this\.add\(\2)\)", r"\1,{boost:\2.boost})", code)
        worker.write_text(patched, encoding="utf-8")
