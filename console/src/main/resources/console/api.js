// What the pages know of the cluster, and their calls to its API. connection.js keeps that knowledge current.
import { useEffect, useRef, useState } from './preact.js';

const CALL_MILLIS = 15000;
const NARROW_PIXELS = 900;
const MAX_SUBMITTERS = 5000;
/** The reads that a master cannot answer from its own state. */
const READS_OF_LEADER = ['GetThreadDump', 'PreviewOutput', 'ListDataSets'];
const PATHS_IN_REPORT = { GetJobLogs: 'logs', GetProfile: 'profile', PreviewOutput: 'output' };
const listeners = new Set();
/** The results of `useLoaded` that are on the page. */
const shown = new Set();
/** The submitters of the jobs in recent responses, by the id of the job. */
const submitters = new Map();

/** The contents of a report file, or null in the live console. A report answers calls from the responses that it contains. */
export const report = JSON.parse(document.getElementById('report')?.textContent ?? 'null');

export const live = {
  /** The origin of the current master, or empty for the server of the page. */
  base: '',
  status: null,
  caller: null,
  /** When the status arrived, by the browser's clock. */
  heardAt: 0,
  /** Whether the next status is overdue. */
  isSilent: false,
  /** The last error, once every server that the page may use has failed. */
  loss: null,
  /** The error with which the cluster refuses the login. */
  refusal: null,
  /** The error with which the cluster has refused the token of a login link. */
  linkRefusal: null,
  /** The number of actions that have succeeded. */
  changes: 0,
  /** How often a leader has taken over, or has answered again. */
  recoveries: 0,
};

export const hasLeader = () => !live.loss && !live.status?.header.stale;

/** Returns whether the page shows what a leader has confirmed within the last seconds. */
export const isCurrent = () => hasLeader() && !live.isSilent;

/** Returns whether a call such as CancelJob is open to the user, and for this job if one is given. The masters check that too. */
export function may(call, job) {
  if (report) return call in PATHS_IN_REPORT && !report.responses[`jobs/${report.job}/${PATHS_IN_REPORT[call]}`]?.refusal;
  if (!live.caller?.calls.includes(call) || (READS_OF_LEADER.includes(call) && live.status?.header.stale)) return false;
  return !job || live.caller.role === 'operate' || live.caller.name === (job.submitter ?? submitters.get(job.id));
}

/** Returns the time on the masters' clock, because the browser's clock may be wrong. It stands still while no status can be had. */
export const now = () => report?.atMillis ?? (live.status ? live.status.nowMillis + (live.loss ? 0 : Date.now() - live.heardAt) : Date.now());
export const pause = (millis) => new Promise((done) => setTimeout(done, millis));

export function update(change) {
  Object.assign(live, change);
  listeners.forEach((listener) => listener({}));
}

export function query(parameters) {
  const text = String(new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)));
  return text && `?${text}`;
}

/** Makes a request with the stored login, or with `login`. An error has a `code` only if a console has answered, and not a proxy. */
export async function send(path, { login = localStorage.login, headers, signal = AbortSignal.timeout(CALL_MILLIS), ...options } = {}) {
  const authorization = login === undefined ? {} : { Authorization: `Bearer ${login}` };
  const response = await fetch(`${live.base || '.'}/v1/${path}`, { ...options, signal, headers: { ...headers, ...authorization } }).catch(() => null);
  if (response?.ok) return response;
  const refusal = await response?.json().catch(() => null);
  if (refusal?.code) throw Object.assign(new Error(), refusal, { status: response.status });
  throw new Error(`${new URL(live.base || location.origin).host} does not respond${options.method ? ', and the request may have taken effect' : ''}`);
}

function fromReport(key) {
  const response = report.responses[key] ?? { refusal: 'this report does not contain that' };
  if (response.refusal) throw Object.assign(new Error(response.refusal), { status: 404 });
  return response;
}

export async function get(path, parameters = {}) {
  if (report) return fromReport(path + query({ page: parameters.page, entry: parameters.entry }));
  const answer = await (await send(path + query(parameters))).json();
  if (submitters.size > MAX_SUBMITTERS) submitters.clear();
  (answer.jobs ?? (answer.job?.id ? [answer.job] : [])).forEach((job) => submitters.set(job.id, job.submitter));
  return answer;
}

/** Returns the graph of a job as SVG text, laid out for `width` pixels. */
export async function getGraph(job, width) {
  if (report) return fromReport(`jobs/${job}/graph.svg${width < NARROW_PIXELS ? '?narrow' : ''}`);
  return (await send(`jobs/${job}/graph.svg${query({ width })}`)).text();
}

/** Saves a response as a file. A plain link would not carry the login. */
export async function download(path, name) {
  const href = URL.createObjectURL(await (await send(path, { signal: null })).blob());
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), CALL_MILLIS);
}

export async function post(path, parameters = {}) {
  const response = await send(path + query(parameters), { method: 'POST', headers: { 'X-Jangada-Request': 'console' } });
  update({ changes: live.changes + 1 });
  return response.json();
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
 * Returns the result of `load(dataBefore)` as `{data, error}`. A new `key` discards the data, and so does a refusal. The data is
 * refreshed, one call at a time, every `seconds`, or when `version` changes (by default on each log entry) and `restSeconds` have
 * passed. An idle cluster causes no calls.
 */
export function useLoaded(key, load, { seconds = 0, restSeconds = 0, version = live.status.header.index } = {}) {
  const [, changed] = useState({});
  const slot = useRef({});
  if (slot.current.key !== key) slot.current = { key, at: 0, failures: 0 };
  const own = slot.current;
  const wanted = `${version} ${live.status.header.stale} ${live.changes}`;
  useEffect(() => {
    shown.add(own);
    return () => shown.delete(own);
  }, [own]);
  useEffect(() => {
    const age = Date.now() - own.at;
    const isDue = (own.wanted !== wanted && age >= restSeconds * 1000) || (seconds && age > seconds * 1000 - 100) || (own.mayPass && age > 900);
    if (own.isLoading || !isDue || live.loss) return;
    Object.assign(own, { isLoading: true, wanted, at: Date.now() });
    load(own.data)
      .then((data) => ({ data, error: null, failures: 0, loadedAtMillis: now(), mayPass: data.header?.stale && hasLeader() }))
      .catch((error) => (error.status < 429 ? { data: undefined, error, mayPass: false } : { error, failures: own.failures + 1, mayPass: true }))
      .then((result) => changed({ ...Object.assign(own, result, { isLoading: false }) }));
  });
  return own;
}

/** Returns a result of `useLoaded` that the page shows although it cannot be refreshed. One failure is usual in a failover. */
export const outdatedPart = () => [...shown].find((part) => part.data && part.failures > 1);

export const useGet = (path, parameters = {}, options = {}) => useLoaded(path + query(parameters), () => get(path, parameters), options);
