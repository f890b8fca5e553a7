// Shared components. Preact updates only the nodes that changed, which preserves selection, focus and scroll position.
import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { filter, here, pageStarts, to, toLog, toSubject, withFilters } from './address.js';
import { hasLeader, isCurrent, live, now, report, useGet } from './api.js';
import { bytes, clock, day, measure, time, withoutEscapes, words } from './format.js';

const TONES = {
  HEALTHY: ['SUCCEEDED', 'COMMITTED', 'FINISHED', 'ACTIVE', 'LEADER'],
  WORKING: ['PLANNING', 'RUNNING', 'RESUMING', 'PUBLISHING'],
  DEGRADED: ['PAUSED', 'CANCELLING', 'CANCELLED', 'DRAINING', 'DRAINED', 'CANDIDATE', 'OUTPUT_LOST', 'VOIDED', 'UNDONE'],
  DOWN: ['FAILING', 'FAILED', 'HELD', 'LOST', 'UNREACHABLE'],
};
const SPANS = { '1h': 'last hour', '12h': '12 hours', '24h': '24 hours', '7d': '7 days', '30d': '30 days' };
export const HOUR = 3600000;

/** The colors of the series of a chart. None of them stands for a state. */
export const SERIES_HUES = ['work', 'teal', 'pink', 'quiet', 'other', 'text', 'faint'];

export const toneOf = (problem) => ({ JOB_FAILED: 'DOWN', JOB_WAITING: 'DEGRADED', JOB_SKEWED: 'DEGRADED' })[problem.severity === 'NOTICE' && problem.kind] ?? problem.severity;
export const State = ({ of }) => html`<span class="tone ${Object.keys(TONES).find((tone) => TONES[tone].includes(of)) ?? ''}">${words(of)}</span>`;
export const Card = ({ title, aside, children }) => html`<section>${aside ? html`<div class="heading"><h2>${title}</h2>${aside}</div>` : html`<h2>${title}</h2>`}${children}</section>`;
export const Gaps = ({ of }) => of.map((gap) => html`<p class="quiet">${gap}</p>`);
export const disk = (use) => (use?.diskBytes ? `${bytes(use.diskFreeBytes)} of ${bytes(use.diskBytes)}` : null);
export const heap = (use) => (use?.heapBytes ? `${bytes(use.heapUsedBytes)} of ${bytes(use.heapBytes)}` : null);

/** The options of `useGet` for data that changes every few `seconds` until the job ends. */
export const whileLive = (job, seconds) => ({ version: job.finishedAtMillis, seconds: job.finishedAtMillis || report ? 0 : seconds });

/** Returns a reference for an element, and the element's width in pixels, which is 0 at first. */
export function useWidth() {
  const element = useRef();
  const [width, setWidth] = useState(0);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => setWidth(Math.floor(entry.contentRect.width))));
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return [element, width];
}

/** Returns a value that changes with the theme. A canvas must then be drawn again. */
export const useTheme = () => `${document.documentElement.dataset.theme} ${matchMedia('(prefers-color-scheme: dark)').matches}`;

/** Returns the color of the class hue-NAME in the current theme, for a canvas. */
export function hueColor(near, hue) {
  const probe = near.parentNode.appendChild(Object.assign(document.createElement('span'), { className: `hue-${hue}` }));
  const { color } = getComputedStyle(probe);
  probe.remove();
  return color;
}

/** Renders text with job and attempt ids as links. */
export const Linked = ({ text }) =>
  withoutEscapes(text).split(/((?<![\w/.-])job-\d+(?:(?:-\d+)?\/[a-z]+\/\d+\/\d+)?(?![\w/-]))/).map((part, index) => {
    const target = index % 2 && (part.includes('/') ? toLog(part) : to(`jobs/${part}`));
    return target && target !== to(here().path) ? html`<a href=${target}>${part}</a>` : part;
  });

export function Command({ text }) {
  const [copied, setCopied] = useState('');
  const copy = (event) => {
    getSelection().selectAllChildren(event.target.previousSibling);
    if (document.execCommand('copy')) setCopied(text); // navigator.clipboard requires HTTPS
  };
  return html`<div class="command"><code>${text}</code><button onClick=${copy}>${copied === text ? 'Copied' : 'Copy'}</button></div>`;
}

export function Fix({ of }) {
  const id = /^(worker|master)\/(.*)/.exec(of.subject)?.[2];
  return html`
    ${of.remedy && html`<p>${report ? of.remedy.replace(/[^.]*:$/, '') : of.remedy}</p>`}
    ${of.command && !report && html`<${Command} text=${of.command} />`}
    ${id && !report && here().filters.id !== id && html`<p><a href=${toSubject(of.subject)}>Details of ${id}</a></p>`}`;
}

/** Emphasizes only the first clause of a long sentence. */
export function Headline({ text }) {
  const end = text.length > 110 ? text.search(/[:.] |$/) + 1 : text.length;
  return html`<${Linked} text=${text.slice(0, end)} /><span class="rest"><${Linked} text=${text.slice(end)} /></span>`;
}

/** The summary at the top of each page. It does not claim that all is well unless the page is current. */
export const Summary = ({ of, children }) => html`
  <section class="summary ${toneOf(of) ?? ''}">
    <h1>${of.severity === 'HEALTHY' && !isCurrent() && 'Last known: '}<${Headline} text=${of.message} /></h1><${Fix} of=${of} />${children}
  </section>`;

export const Problems = ({ of }) => of.length > 0 && html`
  <${Card} title="Needs attention">
    ${of.map((problem) => html`
      <div class="stack problem ${toneOf(problem)}" key=${problem.kind + problem.subject}>
        <p><strong><${Headline} text=${problem.message} /></strong></p><${Fix} of=${problem} />
      </div>`)}
  <//>`;

/** Shows the problems of a subject such as `worker` or `worker/w1`, most severe first, or `otherwise` if it has none. */
export function SummaryOn({ subject, otherwise }) {
  const [worst, ...others] = live.status.problems.filter((problem) =>
    [problem.subject, ...(problem.otherSubjects ?? [])].some((each) => `${each}/`.startsWith(`${subject}/`)));
  return html`<${Summary} of=${worst ?? { severity: 'HEALTHY', message: otherwise }} /><${Problems} of=${others} />`;
}

/** The placeholder for a page that is loading or failed to load. */
export const Pending = ({ error, children }) => error
  ? html`<${Summary} of=${{ severity: 'DEGRADED', message: `This page cannot be shown: ${error.message}.`, remedy: error.remedy }}>${children}<//>`
  : html`<p class="quiet" aria-busy="true">Loading…</p>`;

/** The placeholder for a part of a page that is loading or failed to load. */
export const Waiting = ({ error }) => html`<p class="quiet" aria-busy=${!error}>${error ? `This cannot be shown: ${error.message}.` : 'Loading…'}</p>`;

/** `columns` are [heading, cell, classes]: `long` text wraps, `plain` needs no heading on a phone. A `note` appears below its row. */
export const Table = ({ rows, columns, id = (row) => row.id, note = () => null, none = 'None.' }) => !rows?.length
  ? html`<p class="quiet" aria-busy=${!rows}>${rows ? none : 'Loading…'}</p>`
  : html`
    <table>
      <thead><tr>${columns.map(([heading, , classes]) => html`<th class=${classes}>${heading}</th>`)}</tr></thead>
      ${rows.map((row) => html`
        <tbody key=${id(row)}>
          <tr>${columns.map(([heading, cell, classes = '']) => html`
            <td class=${classes} data-label=${classes.includes('plain') ? null : heading}>${cell(row)}</td>`)}</tr>
          ${note(row) ? html`<tr><td class="note long" colspan=${columns.length}>${note(row)}</td></tr>` : null}
        </tbody>`)}
    </table>`;

export const Facts = ({ of }) => html`
  <dl>${of.filter(([, value]) => value).flatMap(([name, value]) => [html`<dt key=${name}>${name}</dt>`, html`<dd key="${name}:">${value}</dd>`])}</dl>`;

export const Counters = ({ of }) => html`<${Card} title="Counters"><${Facts} of=${Object.entries(of).map(([name, value]) => [name, html`<span title=${value}>${measure(name, value)}</span>`])} /><//>`;

/**
 * A button that asks for confirmation if it has a `question`, runs an action, and shows its progress or its error. It needs a leader,
 * unless the action `onlyReads`. An error stays until the button changes, another action succeeds, or the cluster recovers.
 */
export function Action({ label, question, act, onlyReads = false }) {
  const [progress, say] = useState(null);
  const [failure, setFailure] = useState(null);
  const situation = () => `${label} ${live.changes} ${live.recoveries}`;
  const isPossible = onlyReads ? !live.loss : hasLeader();
  const click = () => {
    if (question && !confirm(question)) return;
    say('');
    setFailure(null);
    act(say).catch((error) => setFailure({ text: `Failed: ${error.message}.`, situation: situation() })).finally(() => say(null));
  };
  const said = progress ?? (failure?.situation === situation() ? failure.text : '');
  return html`
    <span>
      <button onClick=${click} disabled=${!isPossible || progress !== null} title=${isPossible ? '' : 'No leader is responding.'}>${label}</button>
      ${said && ' '}<span role="status">${said}</span>
    </span>`;
}

/** `options` maps values to their texts. It is an object, or a list of pairs if the order matters. */
export const Choice = ({ label, name, options }) => html`
  <label>${label}
    <select name=${name} onChange=${(event) => filter({ [name]: event.target.value, before: '' })}>
      ${(Array.isArray(options) ? options : Object.entries(options)).map(([value, text]) => html`<option value=${value} selected=${value === (here().filters[name] ?? '')}>${text}</option>`)}
    </select>
  </label>`;

/** A text field. While it has the focus, it takes a new `value` only if something else has changed the URL, such as Back. */
export function Field({ label, value = '', change, ...attributes }) {
  const input = useRef();
  const knownHash = useRef();
  useLayoutEffect(() => {
    if (document.activeElement !== input.current || location.hash !== knownHash.current) input.current.value = value;
    knownHash.current = location.hash;
  }, [value, location.hash]);
  const commit = (event) => {
    change(event.target.value);
    knownHash.current = location.hash;
  };
  return html`<label>${label}<input ref=${input} onChange=${commit} ...${attributes} /></label>`;
}

/** Links to the neighboring pages of a list of `things`. `next` is the start of the next page, if there is one. */
export function Pager({ things, next }) {
  const starts = pageStarts();
  const link = (text, before) => html`<a href=${withFilters({ before: before.join() })}>${text} ${things}</a>`;
  return (starts.length > 0 || Boolean(next)) && html`
    <p class="row">${starts.length > 1 && link('Newest', [])}${starts.length > 0 && link('Newer', starts.slice(0, -1))}${next && link('Older', [...starts, next])}</p>`;
}

/** Returns the time range in the URL: `from` and `to`, or the `last` hours or days. */
export function period(filters, usual) {
  const last = filters.last in SPANS ? filters.last : usual;
  const toMillis = Date.parse(filters.to) || 0;
  const fromMillis = Date.parse(filters.from) || (toMillis || now()) - parseInt(last) * (last.endsWith('d') ? 24 : 1) * HOUR;
  return { fromMillis: Math.max(1, Math.floor(fromMillis)), toMillis };
}

export function Period({ of, children }) {
  const field = (label, name, millis) => html`
    <${Field} label=${label} type="datetime-local" value=${millis ? `${day(millis)}T${clock(millis).slice(0, 5)}` : ''}
      change=${(text) => filter({ [name]: text && new Date(text).toISOString(), before: '' })} />`;
  const fixed = { from: new Date(of.fromMillis).toISOString(), to: new Date(of.toMillis || now()).toISOString(), last: '' };
  return html`
    <section>
      <div class="row">${field('From', 'from', of.fromMillis)}${field('To (empty: now)', 'to', of.toMillis)}${children}</div>
      <div class="row">
        ${Object.entries(SPANS).map(([last, text]) => html`<a href=${withFilters({ last, from: '', to: '', before: '' })}>${text}</a>`)}
        <a href=${withFilters(fixed)}>link to this exact period</a>
      </div>
    </section>`;
}

export const EventTable = ({ of }) => html`
  <${Table} rows=${of} id=${(event) => event.sequence} none="No matching events in this period." columns=${[
    ['time', (event) => time(event.atMillis), 'plain quiet'],
    ['event', (event) => html`<span class="tone ${event.severity === 'HEALTHY' ? '' : toneOf(event)}">${words(event.label || event.kind)}${event.resolved && ': ended'}</span>`, 'plain'],
    ['subject', (event) => event.subject.includes('/') && html`<a href=${toSubject(event.subject)}>${event.subject.split('/')[1]}</a>`, 'plain'],
    ['details', (event) => html`<${Linked} text=${event.text} />`, 'plain long'],
  ]} />`;

export function LatestEvents({ title, limit = 10, ...filters }) {
  const { data } = useGet('events', { limit, ...filters }, { version: live.status.lastEvent });
  return html`<${Card} title=${title}><${EventTable} of=${data?.events} /><p><a href=${to('events', { last: '7d', ...filters })}>All from the last 7 days</a></p><//>`;
}

/** A Hadoop job is planned by its driver, and runs in JVMs that the worker does not sample. */
export const isRuntimeJob = (job) => 'runtime' in job.program;

const dataSetText = ({ name, warehouse }) => `data:${name} in ${warehouse}`;

export const inputText = (input) => (input.dataSet ? dataSetText(input.dataSet) : input.path);

export const outputText = (output) => output && (output.dataSet ? dataSetText(output.dataSet.target) : (output.files ?? output.result).path);

export const programText = ({ className, builtIn, runtime }) => className ?? (builtIn ? `${builtIn} (built-in)` : runtime ? `${runtime} (plugin)` : 'removal');
