// The connection to the cluster: API calls, the status stream, and failover to another master.
import { useEffect, useRef, useState } from './preact.js';

const SILENCE_MILLIS = 12000;
const CALL_MILLIS = 15000;
const NARROW_PIXELS = 900;
const listeners = new Set();

/** The contents of a report file, or null in the live console. A report answers calls from the responses that it contains. */
export const report = JSON.parse(document.getElementById('report')?.textContent ?? 'null');

/** `base` is the origin of the current master, or empty for the one that served the page. */
export const live = { base: '', status: null, caller: null, isLost: false, refusal: null, heardAt: 0, changes: 0 };

/** Returns whether the user may make a call such as CancelJob, and owns the job if one is given. The masters check that too. */
export const may = (call, job) =>
  Boolean(live.caller?.calls.includes(call)) && (!job || live.caller.role === 'operate' || live.caller.name === job.submitter);

/** Returns the time on the masters' clock, because the browser's clock may be wrong. */
export const now = () => report?.atMillis ?? (live.status ? live.status.nowMillis + Date.now() - live.heardAt : Date.now());
export const pause = (millis) => new Promise((done) => setTimeout(done, millis));

function update(change) {
  Object.assign(live, change);
  listeners.forEach((listener) => listener({}));
}

export function query(parameters) {
  const text = String(new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)));
  return text && `?${text}`;
}

async function send(path, options) {
  const headers = { ...options.headers, ...(localStorage.login && { Authorization: `Bearer ${localStorage.login}` }) };
  const response = await fetch(`${live.base || '.'}/v1/${path}`, { ...options, headers });
  if (!response.ok) throw Object.assign(new Error(), await response.json(), { status: response.status });
  return response;
}

function fromReport(key) {
  const response = report.responses[key] ?? { refusal: 'this report does not contain that' };
  if (response.refusal) throw Object.assign(new Error(response.refusal), { status: 404 });
  return response;
}

export async function get(path, parameters = {}) {
  if (report) return fromReport(path + query({ page: parameters.page, entry: parameters.entry }));
  return (await send(path + query(parameters), { signal: AbortSignal.timeout(CALL_MILLIS) })).json();
}

/** Returns the graph of a job as SVG text, laid out for `width` pixels. */
export async function getGraph(job, width) {
  if (report) return fromReport(`jobs/${job}/graph.svg${width < NARROW_PIXELS ? '?narrow' : ''}`);
  return (await send(`jobs/${job}/graph.svg${query({ width })}`, { signal: AbortSignal.timeout(CALL_MILLIS) })).text();
}

/** Saves a response as a file. A plain link would not carry the login. */
export async function download(path, name) {
  const href = URL.createObjectURL(await (await send(path, {})).blob());
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), CALL_MILLIS);
}

export async function post(path, parameters = {}) {
  const response = await send(path + query(parameters), { method: 'POST', headers: { 'X-Jangada-Request': 'console' } });
  update({ changes: live.changes + 1 });
  return response.json();
}

const heard = (status) => update({ status, isLost: false, refusal: null, heardAt: Date.now() });

/** Reads the stream until the tab is hidden, because all tabs share a limit of six connections per host. */
async function listen() {
  const abort = new AbortController();
  const [first, caller] = await Promise.all([get('status'), get('caller')]);
  live.caller = caller;
  heard(first);
  const watchdog = setInterval(() => Date.now() - live.heardAt > SILENCE_MILLIS && abort.abort(), 1000);
  try {
    const reader = (await send('stream', { signal: abort.signal })).body.pipeThrough(new TextDecoderStream()).getReader();
    for (let rest = ''; !document.hidden; ) {
      const { value, done } = await reader.read();
      if (done) throw new Error('the stream has ended');
      const frames = (rest + value).split('\n\n');
      rest = frames.pop();
      const status = frames.findLast((frame) => frame.includes('\nevent: status\n'));
      if (status) heard(JSON.parse(status.slice(status.indexOf('\ndata: ') + 7)));
    }
  } finally {
    clearInterval(watchdog);
    abort.abort();
  }
}

function nextMaster() {
  const all = (live.status?.masters ?? []).filter((master) => master.httpAddress).map((master) => `${location.protocol}//${master.httpAddress}`);
  const bases = ['', ...all.filter((origin) => origin !== location.origin)];
  return bases[(bases.indexOf(live.base) + 1) % bases.length];
}

/** Takes the login token from the URL fragment, which is never sent to a server, and removes it so that the URL is safe to share. */
function takeLogin() {
  const [, token, page = '/'] = /^#login=([\w.-]+)(\/[\w/-]*)?$/.exec(location.hash) ?? [];
  if (!token) return;
  localStorage.login = token;
  location.replace(`#${page}`);
}

export async function connect() {
  if (report) {
    if (!location.hash) location.replace(`#/${report.start}`);
    return heard({ header: { index: 0 }, warnings: [], problems: [], liveJobs: 0 });
  }
  takeLogin();
  addEventListener('hashchange', takeLogin);
  addEventListener('storage', (event) => event.key === 'login' && !event.newValue && location.reload()); // logged out in another tab
  for (;;) {
    try {
      await listen();
      for (let waited = 0; document.hidden && waited < 30; waited++) await pause(500);
    } catch (error) {
      if (error.status === 401) {
        update({ status: null, caller: null, isLost: false, refusal: error });
        for (const refused = localStorage.login; localStorage.login === refused; ) await pause(300);
        continue;
      }
      update({ isLost: true, base: nextMaster() });
      await pause(live.base ? 100 : 1000);
    }
  }
}

/** Re-renders the calling component on each status update. */
export function useLive() {
  const [, changed] = useState({});
  useEffect(() => {
    listeners.add(changed);
    changed({});
    return () => listeners.delete(changed);
  }, []);
  return live;
}

/**
 * Returns the result of `load(dataBefore)` as `{data, error}`. A new `key` discards the data. The data is refreshed, one call at a
 * time, when `version` changes (by default on each log entry) or every `seconds`. An idle cluster causes no calls.
 */
export function useLoaded(key, load, { seconds = 0, version = live.status.header.index } = {}) {
  const [, changed] = useState({});
  const slot = useRef({});
  if (slot.current.key !== key) slot.current = { key, at: 0 };
  const own = slot.current;
  const wanted = `${version} ${live.status.header.stale} ${live.changes}`;
  useEffect(() => {
    const age = Date.now() - own.at;
    const isDue = own.wanted !== wanted || (seconds && age > seconds * 1000 - 100) || (own.mayPass && age > 900);
    if (own.isLoading || !isDue || live.isLost) return;
    Object.assign(own, { isLoading: true, wanted, at: Date.now() });
    load(own.data)
      .then((data) => ({ data, error: null, mayPass: data.header?.stale && !live.status.header.stale }))
      .catch((error) => ({ error, mayPass: !(error.status < 429) }))
      .then((result) => changed({ ...Object.assign(own, result, { isLoading: false }) }));
  });
  return own;
}

export const useGet = (path, parameters = {}, options = {}) => useLoaded(path + query(parameters), () => get(path, parameters), options);
