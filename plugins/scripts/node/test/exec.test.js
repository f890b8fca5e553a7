'use strict';
// Tests that run jobs with the command jangada.

const assert = require('node:assert/strict');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const {test} = require('node:test');
const {group, JobError} = require('..');

const warehouse = fs.mkdtempSync(path.join(os.tmpdir(), 'jangada-test-'));
process.on('exit', () => fs.rmSync(warehouse, {recursive: true}));
const books = group('books', {warehouse});

test('the store keeps any JSON', async () => {
  await books.store.putAll({'a\tb': 'to be or __proto__', 'é': 'not to be'});
  await group('other', {warehouse}).store.put({list: [1, null]}, 'key');
  assert.deepEqual(await books.store.get(null), ['a\tb', 'é']);
  assert.deepEqual(await group('other', {warehouse}).store.get('key'), {list: [1, null]});
  await assert.rejects(books.store.get('missing'), /missing/);
});

test('a number selects the key with its digits', async () => {
  const years = group('years', {warehouse});
  await years.store.putAll({0: 'a', 106: 'b', 7: 'c'});
  assert.deepEqual(await years.mr.exec({keys: [0, 106], map: (key, value) => ({[value]: key})}), [{a: '0'}, {b: '106'}]);
});

test('methods, promises, compact, context and counters work', async () => {
  const counts = await books.mr.exec({
    context: {weight: 2},
    async map(name, text) {
      console.log('this goes to the log');
      setInterval(() => {}, 1000);
      count('books');
      return text.split(' ').map((word, i) => i % 2 ? {[word]: context.weight} : [word, context.weight]);
    },
    compact: async (word, weights) => weights.reduce((a, b) => a + b),
    reduce: (word, weights) => ({[word]: weights.reduce((a, b) => a + b)}),
  });
  assert.equal(JSON.stringify(counts), '[{"__proto__":2},{"be":4},{"not":2},{"or":2},{"to":4}]');
  assert.equal(counts.counters.books, 2);
});

test('each round reads the result of the previous one, and a large group arrives whole', async () => {
  const results = await books.mr.exec({
    keys: ['é'],
    map: (key, value) => Array.from({length: typeof value === 'string' ? 50000 : value + 1}, () => [key, 'x']),
    reduce: (key, all) => all.length,
    rounds: 3,
    out: 'sizes',
  });
  assert.deepEqual(results, [{'é': 50002}]);
});

test('mistakes in functions fail the job', async () => {
  const captured = 1;
  const fails = (map, message) => assert.rejects(books.mr.exec({map}), (error) => error instanceof JobError && message.test(error.message));
  await fails((key) => ({[key]: captured}), /captured is not defined.*pass them in context/);
  await fails((key, text) => ({[key]: parseInt(text)}), /JSON cannot carry NaN.*on the key/);
  await fails(() => process.exit(0), /exited before it had/);
  await fails(() => new Promise(() => {}), /never settled/);
  await fails((key) => [key, 1], /must return/);
  await fails((key) => {
    const pairs = [];
    [1, 2].forEach(async (n) => pairs.push([key, await new Promise((resolve) => setTimeout(resolve, 20, n))]));
    return pairs;
  }, /await all work/);
  const average = {map: () => ({w: {sum: 2, n: 1}}), compact: (key, all) => all[0], reduce: (key, all) => all.length};
  await assert.rejects(books.mr.exec(average), /compact must return a value for its key/);
  await assert.rejects(books.store.put('key', {a: 1}), /call put\(value, key\)/);
});

test('compact must not change the result, and reduce has no effect while it is checked', async () => {
  const map = () => [1, 20, 300].map((number) => ['k', number]);
  const mean = (key, all) => all.reduce((a, b) => a + b) / all.length;
  const sum = (key, all) => all.reduce((a, b) => a + b);
  await assert.rejects(books.mr.exec({map, compact: mean, reduce: mean}), /compact changes the result/);
  await assert.rejects(books.mr.exec({map, compact: sum, reduce: (key, all) => all.length}), /compact changes the result/);
  const log = path.join(warehouse, 'log');
  const reduce = (key, all) => require('node:fs').appendFileSync(context, `${all.reduce((a, b) => a + b)};`);
  await books.mr.exec({map, compact: sum, reduce, context: log});
  assert.equal(fs.readFileSync(log, 'utf8'), '642;');
});
