// Simple HTML scanning for workflows.js. The text of a page that was not fetched is null.

/** Returns the absolute HTTP links of a page, without fragments. */
exports.links = (html, base) => [...(html ?? '').matchAll(/<a\s[^>]*href=["']?([^"'#\s>]+)/gi)].flatMap(([, href]) => {
  try {
    const url = new URL(href, base);
    return url.protocol.startsWith('http') ? [url.href] : [];
  } catch {
    return []; // The link is malformed.
  }
});

/** Returns the words outside tags, in lower case. */
exports.words = (html) => (html ?? '').replace(/<[^>]*>/g, ' ').toLowerCase().match(/\p{L}+/gu) ?? [];
