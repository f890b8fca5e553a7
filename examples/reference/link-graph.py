"""Lists the pages that link to each target."""

from html.parser import HTMLParser

from common import files, write

sources = {}


class Links(HTMLParser):
    def handle_starttag(self, tag, attributes):
        target = dict(attributes).get("href")
        if tag in ("a", "area") and target:
            sources.setdefault(target, set()).add(self.page)


for page in files:
    parser = Links()
    parser.page = page
    with open(page, encoding="utf-8") as html:
        parser.feed(html.read())
write((target, ",".join(sorted(pages))) for target, pages in sorted(sources.items()))
