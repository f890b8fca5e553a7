// The mapper of a word count. It prints each word, a tab and 1.
const lines = require('node:readline').createInterface({input: process.stdin});
lines.on('line', (line) => {
  process.stdout.write(line.split(/\s+/).filter(Boolean).map((word) => `${word}\t1\n`).join(''));
});
