'use strict';
// Submits map and reduce jobs over named data sets. index.d.ts documents the API.

const childProcess = require('node:child_process');
const crypto = require('node:crypto');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const values = require('./values.js');

const SHIPPED = '.jangada-node';
const FUNCTIONS = ['map', 'compact', 'reduce'];
const SETTINGS = ['masters', 'warehouse', 'node', 'priority', 'token', 'clientTimeout', 'options'];
const PARAMETERS = [...FUNCTIONS, ...SETTINGS,
  'data', 'keys', 'out', 'memory', 'rounds', 'context', 'files', 'collect', 'deterministic', 'name', 'secrets'];
const MAX_ERROR_LENGTH = 16 << 10;

/** Reports that a job has failed or was refused. */
class JobError extends Error {
  constructor(message, exitCode) {
    super(message);
    this.name = 'JobError';
    this.exitCode = exitCode;
  }
}

/** The plan of one job. Consecutive stages share a call node, and so a process. */
class Plan {
  nodes = [];

  constructor(name) {
    this.name = name;
  }

  add(op, input, members = {}) {
    return this.nodes.push({op, inputs: input === null ? [] : [input], ...members}) - 1;
  }

  call(stage, input, method = stage) {
    const previous = this.nodes[input];
    if (previous.op !== 'call') return this.add('call', input, {functions: [stage], method});
    previous.functions.push(stage);
    previous.method += `, ${method}`;
    return input;
  }

  write(input) {
    this.add('write', this.call('lines', input, 'write'), {format: 'json'});
  }

  save(input, name, append) {
    this.add('save', this.call('stringKeys', input, 'save'), {name, append});
  }
}

function findLauncher() {
  const nearby = ['..', '../../..'].map((up) => path.resolve(__dirname, up, 'bin/jangada'));
  return process.env.JANGADA_LAUNCHER || nearby.find((file) => fs.existsSync(file)) || 'jangada';
}

/** Runs the command to its end, and returns what it printed. Its messages go to the standard error. */
function launch(words) {
  return new Promise((resolve, reject) => {
    const child = childProcess.spawn(findLauncher(), words, {stdio: ['ignore', 'pipe', 'pipe']});
    const stop = () => child.kill();
    let printed = '';
    let errors = '';
    process.on('exit', stop);
    child.stdout.setEncoding('utf8').on('data', (text) => printed += text);
    child.stderr.setEncoding('utf8').on('data', (text) => {
      errors = (errors + text).slice(-MAX_ERROR_LENGTH);
      process.stderr.write(text);
    });
    child.on('error', (error) => reject(new JobError(
        `cannot start the command jangada (${error.code}): add its directory to PATH, or set JANGADA_LAUNCHER`, null)));
    child.on('close', (code, signal) => {
      process.off('exit', stop);
      if (code === 0) return resolve(printed);
      const reason = printed.startsWith('{') ? JSON.parse(printed).reason : '';
      const last = errors.slice(Math.max(0, errors.lastIndexOf('jangada: '))).trim();
      return reject(new JobError(reason || last || `jangada was ended by ${signal}`, code));
    });
  });
}

/** Adds the name and the content of a shipped file or directory to a hash. The command reports a file that is missing. */
function addFile(hash, name) {
  const file = fs.existsSync(name) ? name : name.replace(/#[^#]*$/, '');
  if (!fs.existsSync(file)) return hash;
  const found = fs.statSync(file);
  const entries = found.isDirectory() ? fs.readdirSync(file).sort() : null;
  hash.update(JSON.stringify([path.basename(name), entries ?? found.size]));
  return entries ? entries.reduce((sum, each) => addFile(sum, path.join(file, each)), hash) : hash.update(fs.readFileSync(file));
}

/**
 * Runs a plan. With `collect`, the job's output is returned as pairs.
 * `rows` are written to a file, which becomes the job's input.
 */
async function submit(plan, settings, {sources = {}, context = null, files = [], flags = {}, collect = false, rows} = {}) {
  const directory = await fs.promises.mkdtemp(path.join(os.tmpdir(), 'jangada-node-'));
  const write = (name, text) => {
    fs.writeFileSync(path.join(directory, name), text);
    return path.join(directory, name);
  };
  try {
    const isRemote = settings.masters || process.env.JANGADA_MASTERS;
    const command = [settings.node ?? (isRemote ? 'node' : process.execPath), `${SHIPPED}/worker.js`];
    const job = values.stringify({sources, context, isChecked: !flags.non_deterministic});
    // The hash tells a repeated call from a different one, whose plan may otherwise be the same.
    const code = files.reduce(addFile, crypto.createHash('sha256').update(job).update(rows ?? '')).digest('hex');
    const nodes = plan.nodes.map((node) => node.op === 'call' ? {...node, code} : node);
    const planText = values.stringify({protocol: 2, name: plan.name, command, context: {}, nodes, ...flags});
    const resultFile = path.join(directory, 'result');
    const status = JSON.parse(await launch([
      'run', '--json', `--plan=${write('plan.json', planText)}`,
      `--file=${write('job.json', job)}#${SHIPPED}/job.json`,
      ...['package.json', 'values.js', 'worker.js'].map((name) => `--file=${path.join(__dirname, name)}#${SHIPPED}/${name}`),
      ...files.map((file) => `--file=${file}`),
      ...['masters', 'warehouse', 'priority'].filter((name) => settings[name]).map((name) => `--${name}=${settings[name]}`),
      ...(settings.token == null ? [] : [`--token=${settings.token}`]),
      ...(settings.clientTimeout == null ? [] : [`--client-timeout=${settings.clientTimeout}ms`]),
      ...(collect ? [`--collect=${resultFile}`] : []),
      ...(rows ? [write('plan.json.input', rows), '--upload'] : []),
      ...(settings.options ?? []),
    ]));
    const text = collect ? new TextDecoder('utf-8', {fatal: true}).decode(fs.readFileSync(resultFile)) : '';
    return {status, pairs: text.split('\n').slice(0, -1).map(values.parse)};
  } finally {
    await fs.promises.rm(directory, {recursive: true, force: true});
  }
}

/** Returns the objects of a data set as pairs. */
async function read(name, keys, settings) {
  const plan = new Plan(`read-${name}`);
  plan.write(plan.add('load', null, {name, keys}));
  return (await submit(plan, {...settings, token: null, options: []}, {collect: true})).pairs;
}

function sourceOf(name, fn) {
  if (typeof fn !== 'function') throw new TypeError(`${name} must be a function, but is ${values.describe(fn)}`);
  const source = Function.prototype.toString.call(fn);
  if (/\{\s*\[native code\]\s*\}\s*$/.test(source)) {
    throw new TypeError(`${name} is a built-in or bound function, which has no source text: wrap it in an arrow function`);
  }
  return source;
}

function checkParameters(config) {
  const unknown = Object.keys(config).find((name) => !PARAMETERS.includes(name));
  const problem =
      unknown ? `has no parameter '${unknown}'; its parameters are ${PARAMETERS.join(', ')}` :
      typeof config.data !== 'string' ? 'needs the name of a data set: pass data, or call group(name).mr.exec' :
      config.keys != null && !Array.isArray(config.keys) ? 'needs an array as keys' :
      config.files != null && !Array.isArray(config.files) ? 'needs an array as files' :
      config.secrets != null && !Array.isArray(config.secrets) ? 'needs an array of names as secrets' :
      config.compact && !config.reduce ? 'needs reduce as well as compact, because compact sees only some values of a key' :
      !Number.isInteger(config.rounds ?? 1) || (config.rounds ?? 1) < 1 ? 'needs a positive integer as rounds' :
      config.collect === false && !config.out ? 'needs out if collect is false' : '';
  if (problem) throw new TypeError(`exec ${problem}`);
}

async function execute(config) {
  checkParameters(config);
  const used = FUNCTIONS.filter((name) => name === 'map' || config[name] != null);
  const sources = Object.fromEntries(used.map((name) => [name, sourceOf(name, config[name])]));
  const plan = new Plan(config.name ?? `exec-${config.data}`);
  const repeats = config.rounds > 1;
  let node = plan.add('load', null, {name: config.data, keys: config.keys ?? null});
  node = repeats ? plan.add('iterate', node, {limit: config.rounds, method: 'rounds'}) : node;
  for (const name of used) node = plan.call(name, name === 'reduce' ? plan.add('group', node, {method: 'reduce'}) : node);
  node = repeats ? plan.add('end', node) : node;
  if (config.out) {
    plan.save(node, config.out, false);
  } else {
    plan.write(node);
  }
  const flags = {
    in_memory: Boolean(config.memory), non_deterministic: config.deterministic === false, secrets: config.secrets ?? [],
  };
  const {context = null, files} = config;
  const job = await submit(plan, config, {sources, context, files, flags, collect: !config.out});
  const pairs = config.out && config.collect !== false ? await read(config.out, null, config) : job.pairs;
  const results = pairs.map(([key, value]) => [typeof key === 'string' ? key : JSON.stringify(key), value])
      .sort(([a], [b]) => a < b ? -1 : a > b ? 1 : 0)
      .map(([key, value]) => ({[key]: value}));
  const counters = Object.entries(job.status.counters ?? {}).map(([name, total]) => [name, Number(total)]);
  return Object.defineProperty(results, 'counters', {value: Object.fromEntries(counters)});
}

/** Returns the promise, or passes its outcome to a callback. An exception of the callback is not caught. */
function settle(promise, callback) {
  if (callback === undefined) return promise;
  promise.then((result) => process.nextTick(callback, null, result), (error) => process.nextTick(callback, error));
  return undefined;
}

async function putAll(name, objects, settings) {
  const entries = objects instanceof Map ? [...objects] : Object.entries(objects);
  for (const [key] of entries) {
    if (typeof key !== 'string' && typeof key !== 'number') {
      throw new TypeError(`a key of the store must be a string, not ${values.describe(key)}: call put(value, key)`);
    }
  }
  const plan = new Plan(`put-${name}`);
  plan.save(plan.call('entries', plan.add('read', null, {format: 'json', options: {detect_types: 'false'}}), 'put'), name, true);
  await submit(plan, settings, {rows: entries.map(([key, value]) => values.stringify({key, value}) + '\n').join('') || '\n'});
}

async function get(name, key, settings) {
  const pairs = await read(name, key === null ? null : [key], settings);
  return key === null ? pairs.map(([each]) => each).sort() : pairs[0][1];
}

const mr = {exec: (config, callback) => settle(execute(config), callback)};

function group(name, settings = {}) {
  const unknown = Object.keys(settings).find((setting) => !SETTINGS.includes(setting));
  if (unknown) throw new TypeError(`group has no setting '${unknown}'; its settings are ${SETTINGS.join(', ')}`);
  return {
    mr: {exec: (config, callback) => mr.exec({...settings, data: name, ...config}, callback)},
    store: {
      put: (value, key, callback) => settle(putAll(name, new Map([[key, value]]), settings).then(() => value), callback),
      putAll: (objects, callback) => settle(putAll(name, objects, settings), callback),
      get: (key, callback) => settle(get(name, key, settings), callback),
    },
  };
}

module.exports = {mr, group, JobError};
