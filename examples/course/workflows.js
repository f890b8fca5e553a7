// Runs the five workflows of a MapReduce course, and looks up one word: node workflows.js SEED_URL REGEX WORD
// The crawler is a small example for a site of your own. The built-in job "crawl" also obeys robots.txt and limits its rate.
const {group} = require('jangada-mr');

const [seed, pattern, word] = process.argv.slice(2);
const CRAWL_DEPTH = 4;
const common = {files: [require.resolve('./html.js')], collect: false};

async function main() {
  // 1. Crawl. A page that is known but not yet fetched has the value null. Each round fetches those pages.
  await group('seeds').store.put(null, seed);
  await group('seeds').mr.exec({
    ...common,
    keys: [seed],
    map: async (url, known) => {
      if (known !== null) return {[url]: known};
      const response = await fetch(url);
      const html = response.ok ? await response.text() : '';
      const sameSite = require('./html.js').links(html, url).filter((link) => new URL(link).origin === new URL(url).origin);
      return [[url, html], ...sameSite.map((link) => [link, null])];
    },
    reduce: (url, versions) => ({[url]: versions.find((html) => html !== null) ?? null}),
    rounds: CRAWL_DEPTH,
    deterministic: false,
    out: 'pages',
  });
  const pages = group('pages');

  // 2. Extract the distinct URLs, and count the links to each.
  await pages.mr.exec({
    ...common,
    map: (url, html) => require('./html.js').links(html, url).map((link) => [link, 1]),
    compact: (url, counts) => counts.reduce((a, b) => a + b),
    reduce: (url, counts) => counts.reduce((a, b) => a + b),
    memory: true,
    out: 'urls',
  });

  // 3. Find the pages that match a regular expression.
  await pages.mr.exec({
    ...common,
    context: {pattern},
    map: (url, html) => html && new RegExp(context.pattern).test(html) ? {[url]: true} : null,
    out: 'matches',
  });

  // 4. Build an inverted index.
  await pages.mr.exec({
    ...common,
    map: (url, html) => require('./html.js').words(html).map((each) => [each, url]),
    reduce: (each, urls) => ({[each]: [...new Set(urls)].sort()}),
    out: 'index',
  });

  // 5. Reverse the link graph.
  await pages.mr.exec({
    ...common,
    map: (url, html) => require('./html.js').links(html, url).map((link) => [link, url]),
    reduce: (url, sources) => ({[url]: [...new Set(sources)].sort()}),
    out: 'linked-from',
  });

  console.log((await group('index').store.get(word)).join('\n'));
}

main().catch((error) => {
  console.error(error.message);
  process.exitCode = 1;
});
