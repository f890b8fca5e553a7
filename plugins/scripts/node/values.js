'use strict';
// Converts values to and from the JSON that passes through the engine. A value comes back as it was sent, or it is refused.

// Both the submitter and its tasks load this file. package.json declares the same version.
const OLDEST_NODE = 26;
if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  throw new Error(`jangada-mr needs Node ${OLDEST_NODE} or later, but ${process.execPath} is Node ${process.versions.node}: upgrade it`);
}

const {inspect} = require('node:util');

/** Returns the start of a value's representation, for messages. */
function describe(value) {
  return inspect(value, {breakLength: Infinity, depth: 1, maxArrayLength: 8, maxStringLength: 120}).slice(0, 300);
}

function isPlainObject(value) {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

/** Throws for a value that JSON.stringify would change or drop, such as NaN, undefined, a Map or a Date. */
function check(value) {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null || Number.isFinite(value)) return;
  if (Array.isArray(value)) {
    for (const element of value) check(element); // Unlike forEach, this also visits holes.
  } else if (isPlainObject(value)) {
    for (const member of Object.values(value)) check(member);
  } else {
    throw new TypeError(
        `JSON cannot carry ${describe(value)}: use a string, a finite number, a boolean, null, an array or a plain object`);
  }
}

function stringify(value) {
  check(value);
  return JSON.stringify(value);
}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Parses JSON, and throws for an integer that JSON.parse would round. Other languages can write such integers. */
function parse(text) {
  if (/(?:^|[[,:\s-])\d{16}/.test(text)) {
    for (const [token] of text.matchAll(STRING_OR_NUMBER)) {
      if (/^-?\d{16,}$/.test(token) && !isExact(token)) {
        throw new RangeError(`the integer ${token} does not fit into a JavaScript number: store it as a string`);
      }
    }
  }
  return JSON.parse(text, text.includes('{"\\u0000') ? untag : undefined);
}

/** The engine tags the values of a data set that JSON has no type for. A map becomes an object, and a decimal or a date a string. */
function untag(name, value) {
  const [tag, content] = isPlainObject(value) ? Object.entries(value)[0] ?? [] : [];
  if (tag === '\0map') return content.every(([key]) => typeof key !== 'object') ? Object.fromEntries(content) : content;
  return tag === '\0float' && Number.isFinite(Number(content)) ? Number(content) : tag?.startsWith('\0') ? content : value;
}

/** Returns whether an integer is the value of a number, or is how JavaScript prints one. */
function isExact(digits) {
  const number = Number(digits);
  return Number.isFinite(number) &&
      (BigInt(number) === BigInt(digits) || number.toLocaleString('en-US', {useGrouping: false}) === digits);
}

module.exports = {check, describe, isPlainObject, parse, stringify};
