'use strict';
// Tests of the package that need no Java.

const assert = require('node:assert/strict');
const {test} = require('node:test');
const {mr, group} = require('..');
const values = require('../values.js');

test('values that JSON would change are refused', () => {
  for (const value of [NaN, Infinity, undefined, new Map(), new Set(), new Date(), 1n, () => 1, Buffer.alloc(1), Array(1)]) {
    assert.throws(() => values.stringify({member: [value]}), /JSON cannot carry/);
  }
});

test('an integer that would be rounded is refused', () => {
  assert.throws(() => values.parse('[["a",9007199254740993]]'), /does not fit/);
  assert.throws(() => values.parse('[-9007199254740993]'), /does not fit/);
  for (const value of ['a 9007199254740993', 2 ** 60, -(2 ** 53), 0.12345678901234568, 1e21, 1234567890123456.5]) {
    assert.deepEqual(values.parse(values.stringify([value])), [value]);
  }
  assert.deepEqual(values.parse(`[1${'0'.repeat(30)}]`), [1e30]);
});

test('mistakes in the parameters are refused at once', async () => {
  const map = () => null;
  await assert.rejects(mr.exec({map}), /name of a data set/);
  await assert.rejects(mr.exec({data: 'a'}), /map must be a function/);
  await assert.rejects(mr.exec({data: 'a', map, reducer: map}), /no parameter 'reducer'/);
  await assert.rejects(mr.exec({data: 'a', map, compact: map}), /needs reduce/);
  await assert.rejects(mr.exec({data: 'a', map, rounds: 0}), /positive integer/);
  await assert.rejects(mr.exec({data: 'a', map: map.bind(null)}), /no source text/);
  await assert.rejects(mr.exec({data: 'a', map, context: new Map()}), /JSON cannot carry/);
});

test('a callback receives the error', async () => {
  assert.match((await new Promise((resolve) => group('a').mr.exec({}, resolve))).message, /map must be a function/);
});
