'use strict';
// The process that runs a job's functions in a task. The engine starts it, and talks to it on descriptors 3 and 4.

const fs = require('node:fs');
const path = require('node:path');
const vm = require('node:vm');
const {createRequire} = require('node:module');
const values = require('./values.js');

const MAX_BATCH_RECORDS = 1000;
const MAX_BATCH_LENGTH = 64 << 10;
// The table of compact is emptied when it has this many values.
const MAX_COMPACT_VALUES = 200000;
const MAX_CHECKED_VALUES = 5;
const CHECKS_PER_SIZE = 8;
// A function that draws random numbers does not repeat a disagreement this often.
const REPETITIONS = 32;
const ROUNDING = 1e-5;
const PROGRESS_MILLIS = 500;
const MAX_UNAWAITED_MILLIS = 1000;

const decoder = new TextDecoder('utf-8', {fatal: true});

function readBytes(length) {
  const bytes = Buffer.allocUnsafe(length);
  for (let done = 0, count; done < length; done += count) {
    count = fs.readSync(3, bytes, done, length - done);
    if (count === 0) throw new Error('the input from the engine is incomplete');
  }
  return bytes;
}

/** Returns the letter and the payload of the next frame. */
function readFrame() {
  const head = readBytes(5);
  return [String.fromCharCode(head[0]), readBytes(head.readUInt32BE(1))];
}

function number(value) {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function writeFrame(letter, parts) {
  const bytes = Buffer.concat([Buffer.from(letter), number(parts.reduce((sum, part) => sum + part.length, 0)), ...parts]);
  for (let done = 0; done < bytes.length;) done += fs.writeSync(4, bytes, done);
}

function parse(bytes) {
  let text;
  try {
    text = decoder.decode(bytes);
  } catch {
    throw new TypeError('a key or a value is not UTF-8, so it cannot be a JavaScript string: convert the data');
  }
  return values.parse(text);
}

/** Returns the key and the value of a pair. The key is undefined if the pair continues a group. */
function parsePair(bytes) {
  const end = 4 + bytes.readUInt32BE(0);
  return [end === 4 ? undefined : parse(bytes.subarray(4, end)), parse(bytes.subarray(end))];
}

/** The last stage. It converts each pair at once, so that a function may reuse its objects. */
class Output {
  batch = [];
  length = 0;
  count = 0;

  accept(pair) {
    if (values.isPlainObject(pair[0])) {
      throw new TypeError(`${values.describe(pair[0])} cannot be a key: use a string, a number, a boolean, null, or an array of these`);
    }
    const [key, value] = pair.map((each) => Buffer.from(values.stringify(each)));
    this.add(Buffer.concat([number(key.length), key, value]));
  }

  add(record) {
    this.batch.push(record);
    this.length += record.length;
    if (this.batch.length === MAX_BATCH_RECORDS || this.length >= MAX_BATCH_LENGTH) this.finish();
  }

  finish() {
    writeFrame('B', [number(this.batch.length), ...this.batch.map((record) => number(record.length)), ...this.batch]);
    this.count += this.batch.length;
    this.batch = [];
    this.length = 0;
  }
}

/** Returns the pairs in a function's result: an object, or an array of objects and [key, value] arrays. */
function pairsOf(name, result) {
  if (result === undefined || result === null) return [];
  const pairs = [];
  for (const item of Array.isArray(result) ? result : [result]) {
    if (values.isPlainObject(item)) {
      for (const key of Object.keys(item)) pairs.push([key, item[key]]);
    } else if (Array.isArray(item) && item.length === 2) {
      pairs.push(item);
    } else {
      throw new TypeError(`${name} must return {[key]: value}, or an array of such objects or of [key, value] arrays,` +
          ` but returned ${values.describe(result)}`);
    }
  }
  return pairs;
}

function checkCompacted(key, result, pairs) {
  const identity = values.stringify(key);
  if (result === undefined || pairs.some(([other]) => values.stringify(other) !== identity)) {
    throw new TypeError(`compact must return a value for its key ${identity}, as in [[key, merged]],` +
        ` but returned ${values.describe(result)}`);
  }
}

/** Calls a function and passes on its pairs. It returns a promise only if some function does, because awaiting is slow. */
function call(name, fn, key, value, next) {
  const emit = (result) => {
    const isValue = name !== 'map' && result !== null && result !== undefined && typeof result !== 'object';
    const pairs = isValue ? [[key, result]] : pairsOf(name, result);
    if (name === 'compact') checkCompacted(key, result, pairs);
    if (Array.isArray(result)) Object.preventExtensions(result); // A later push would be lost, so it must throw.
    return emitAll(pairs, 0, next);
  };
  const result = fn(key, value);
  return typeof result?.then === 'function' ? Promise.resolve(result).then(emit) : emit(result);
}

function emitAll(pairs, start, next) {
  for (let i = start; i < pairs.length; i++) {
    const pending = next.accept(pairs[i]);
    if (pending) return pending.then(() => emitAll(pairs, i + 1, next));
  }
  return undefined;
}

/** Returns the numbers in the values of some pairs and in their texts, in ascending order. */
function numbersOf(all) {
  return (JSON.stringify(all).match(/-?\d+(\.\d+)?(e[-+]?\d+\b)?/g) ?? []).map(Number).sort((a, b) => a - b);
}

/** Returns whether two results have the same numbers, apart from order and rounding. */
function agree(one, other, inputs) {
  const [left, right, given] = [one, other, inputs].map(numbersOf);
  const isFraction = (number) => !Number.isSafeInteger(number);
  const error = ROUNDING * [...left, ...right, ...given].filter(isFraction).reduce((sum, number) => sum + Math.abs(number), 0);
  const unit = (number) => 10 ** -(String(number).split('.')[1]?.length ?? 0);
  const allowed = (a, b) => error + (given.some(isFraction) ? Math.min(unit(a), unit(b)) : 0);
  return one.length === other.length && left.length === right.length &&
      left.every((number, i) => !(Math.abs(number - right[i]) > allowed(number, right[i])));
}

/** Fails if reduce gives other numbers for some values of a key when compact gets them in other groups. */
async function checkCompact(isolated, identity, all) {
  const run = async (name, some) => {
    const pairs = [];
    if (some.length > 0) await call(name, isolated[name], JSON.parse(identity), some, {accept: (pair) => void pairs.push(pair)});
    return name === 'compact' ? pairs.map(([, value]) => value) : pairs;
  };
  const outcomes = new Set();
  try {
    for (let i = 0; i < REPETITIONS; i++) {
      // The engine compacts each value once, so reduce may rely on the form of its results. The tasks decide on the groups.
      const result = async (groups) => {
        const compacted = [];
        for (const group of groups) compacted.push(...await run('compact', group));
        return run('reduce', compacted);
      };
      const single = (some) => result(some.map((value) => [value]));
      const plain = await single(all);
      const changed = [await result([all]), await result([all.slice(0, -1), all.slice(-1)])].find((each) => !agree(plain, each, all));
      if (!changed || outcomes.add(`${values.describe(numbersOf(plain))} or ${values.describe(numbersOf(changed))}`).size > 1) return;
      for (let start = 1; start < all.length; start++) { // compact may reorder values, and thus break a tie in another way.
        if (!agree(plain, await single([...all.slice(start), ...all.slice(0, start)]), all)) return;
      }
    }
  } catch {
    return; // The job itself does not make these calls, so their failure proves nothing.
  }
  throw new TypeError(`compact changes the result of reduce, which then depends on the splits: the values ${values.describe(all)}` +
      ` of the key ${identity} give the numbers ${[...outcomes][0]}; remove compact, or let it merge sums and counts`);
}

/** Creates the stage for each kind of function. A stage has accept(record) and finish(), which may return a promise. */
const STAGES = {
  map: (functions, next) => ({
    accept: ([key, value]) => call('map', functions.map, key, value, next),
    finish: () => next.finish(),
  }),

  compact(functions, next) {
    let table = new Map();
    let count = 0;
    const checks = Array(MAX_CHECKED_VALUES + 1).fill(0);
    const flush = async () => {
      const full = table;
      table = new Map();
      count = 0;
      for (const [key, all] of full) {
        if (functions.isolated && all.length > 1 && checks[Math.min(all.length, MAX_CHECKED_VALUES)]++ < CHECKS_PER_SIZE) {
          await checkCompact(functions.isolated, key, all.slice(0, MAX_CHECKED_VALUES));
        }
        await call('compact', functions.compact, JSON.parse(key), all, next);
      }
    };
    return {
      accept([key, value]) {
        const identity = values.stringify(key);
        if (!table.has(identity)) table.set(identity, []);
        table.get(identity).push(JSON.parse(values.stringify(value)));
        return ++count < MAX_COMPACT_VALUES ? undefined : flush();
      },
      finish: () => flush().then(() => next.finish()),
    };
  },

  reduce(functions, next) {
    let key;
    let all = [];
    const flush = () => {
      state.key = key;
      return all.length === 0 ? undefined : call('reduce', functions.reduce, key, all, next);
    };
    return {
      accept([newKey, value]) {
        if (newKey === undefined) return void all.push(value);
        const pending = flush();
        [key, all] = [newKey, [value]];
        return pending;
      },
      async finish() {
        state.isBusy = true;
        await flush();
        state.isBusy = false;
        return next.finish();
      },
    };
  },

  lines: (functions, output) => ({
    accept: (pair) => output.add(Buffer.from(values.stringify(pair))),
    finish: () => output.finish(),
  }),

  // The keys of a data set are strings, like those of an object.
  stringKeys: (functions, next) => ({
    accept: ([key, value]) => next.accept([typeof key === 'string' ? key : values.stringify(key), value]),
    finish: () => next.finish(),
  }),

  entries: (functions, next) => ({
    accept: (row) => next.accept([row.key, row.value]),
    finish: () => next.finish(),
  }),
};

/** Turns the source text of a function into a function. The text of a method is not an expression, so it needs an object. */
function compile(name, source, scope, parsingContext) {
  const evaluate = (expression) =>
    vm.compileFunction(`return ${expression}`, Object.keys(scope), {filename: name, parsingContext})(...Object.values(scope));
  try {
    return evaluate(`(${source}\n)`);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return Object.values(evaluate(`({${source}\n})`))[0];
  }
}

/** Returns copies of compact and reduce that can have no effect, because they see no module and none of Node's globals. */
function isolate(job) {
  const realm = vm.createContext();
  const copy = (value) => value === undefined ? value : JSON.parse(JSON.stringify(value));
  return Object.fromEntries(['compact', 'reduce'].map((name) => {
    const fn = compile(name, job.sources[name], {context: copy(job.context), count: () => {}}, realm);
    return [name, async (key, all) => copy(await fn(key, copy(all)))];
  }));
}

const state = {record: -1, key: undefined, isBusy: false, counters: new Map(), secrets: {}};
let onIdle = () => fail(new Error('a function returned a promise that is never settled'));

function count(name, amount = 1) {
  if (typeof name !== 'string' || !Number.isSafeInteger(amount)) {
    throw new TypeError(`count takes a name and an integer, not ${values.describe([name, amount])}`);
  }
  state.counters.set(name, (state.counters.get(name) ?? 0) + amount);
}

function secret(name) {
  if (!Object.hasOwn(state.secrets, name)) {
    throw new TypeError(`the job has no secret ${values.describe(name)}: list it in the parameter secrets`);
  }
  return state.secrets[name];
}

function load(header) {
  state.secrets = header.secrets;
  const job = JSON.parse(fs.readFileSync(path.join(__dirname, 'job.json'), 'utf8'));
  const scope = {require: createRequire(path.resolve('job.js')), context: job.context, count, secret};
  const functions = Object.fromEntries(Object.entries(job.sources).map(([name, text]) => [name, compile(name, text, scope)]));
  if (job.isChecked && header.functions.includes('compact')) functions.isolated = isolate(job);
  const output = new Output();
  return [header.functions.reduceRight((next, stage) => STAGES[stage](functions, next), output), output];
}

/** Gives work that a function has not awaited the chance to fail the task. */
function unawaitedWork() {
  return new Promise((resolve) => {
    onIdle = resolve;
    setTimeout(resolve, MAX_UNAWAITED_MILLIS).unref();
  });
}

async function main() {
  const header = JSON.parse(readFrame()[1]);
  const [first, output] = load(header);
  const decode = header.functions[0] === 'entries' ? parse : parsePair;
  let reported = Date.now();
  for (let [letter, payload] = readFrame(); ; [letter, payload] = readFrame()) {
    if (letter === 'E') {
      if (Number(payload) !== state.record + 1) break;
      await first.finish();
      await unawaitedWork();
      return {count: output.count, counters: Object.fromEntries(state.counters)};
    }
    const count = letter === 'B' ? payload.readUInt32BE(0) : 0;
    for (let i = 0, at = 4 + 4 * count; i < count; i++) {
      const record = decode(payload.subarray(at, at += payload.readUInt32BE(4 + 4 * i)));
      state.record++;
      state.key = record[0];
      state.isBusy = true;
      const pending = first.accept(record);
      if (pending) await pending;
      state.isBusy = false;
      if (Date.now() - reported > PROGRESS_MILLIS) { // Slow functions must not time out within a batch.
        reported = Date.now();
        process.stderr.write('\nreporter:status:\n');
      }
    }
  }
  throw new Error('the input from the engine is incomplete');
}

function end(last) {
  writeFrame('E', [Buffer.from(JSON.stringify(last))]);
  process.exit(last.error ? 1 : 0); // Timers and sockets of user code must not keep the process alive.
}

function fail(error) {
  const isError = error instanceof Error;
  const isOurs = (line) => /^\s+at /.test(line) && (line.includes(__dirname) || line.includes('node:'));
  console.error(isError ? String(error.stack).split('\n').filter((line) => !isOurs(line)).join('\n') : error);
  let text = (isError ? `${error.name}: ${error.message.split('\n')[0]}` : values.describe(error)).slice(0, 1000);
  if (error instanceof ReferenceError) {
    text += ' (a function travels as its source text, and cannot use the variables around it: pass them in context)';
  } else if (text.endsWith('object is not extensible')) {
    text += ' (an array was changed after a function had returned it: await all work, and note that forEach does not)';
  } else if (error?.code === 'MODULE_NOT_FOUND') {
    text += ' (ship it with the option files)';
  }
  const place = state.isBusy && state.key !== undefined ? `, on the key ${values.describe(state.key)}` : '';
  end({error: Buffer.from(text + place).toString()});
}

process.on('uncaughtException', fail);
process.on('unhandledRejection', (error, promise) => promise instanceof Promise && fail(error)); // Others are isolated.
process.on('beforeExit', () => onIdle());
main().then(end, fail);
