// Line charts, drawn by uPlot, and the charts of the cluster's metrics.
import { html, useEffect, useRef, useState } from './preact.js';
import uPlot from './uplot.js';
import { withFilters } from './address.js';
import { get, now, report, useLoaded } from './api.js';
import { bytes, clock, compact, count, day, duration, time } from './format.js';
import { Card, SERIES_HUES, hueColor, useTheme, useWidth } from './parts.js';

const HEIGHT = 140;
const MINUTE = 60000;
const SPANS = { '15m': ['15 minutes', 15], '1h': ['1 hour', 60], '6h': ['6 hours', 360], '24h': ['24 hours', 1440], '7d': ['7 days', 10080] };
const SAMPLE_MILLIS = 2000;
const MARKERS_LISTED = 6;
export const MAX_SERIES = 8;

/** A series has a current value if one of this many last points is measured. The very last one may be incomplete. */
const CURRENT_POINTS = 2;
const STYLES = 2 * SERIES_HUES.length;

/** A style is a number below STYLES. A series has that of its position, unless it has a `style` or a `hue`. */
const hueOf = (series, index) => series.hue ?? SERIES_HUES[(series.style ?? index) % SERIES_HUES.length];
const isDashed = (series, index) => (series.style ?? index) >= SERIES_HUES.length;

/**
 * Returns the style of each node. It follows from the number at the end of the node's id, or from a hash of the id, so
 * that it is the same in all charts and at all times. If two nodes of a page collide, the second takes the next style.
 */
function nodeStyles(ids) {
  const hash = (id) => [...id].reduce((sum, letter) => (31 * sum + letter.codePointAt(0)) % 65521, 0);
  const styles = new Map();
  for (const id of [...new Set(ids)].sort()) {
    const number = Number(/\d{1,9}$/.exec(id)?.[0] ?? hash(id));
    let style = number === 0 ? SERIES_HUES.indexOf('text') : (number - 1) % STYLES;
    while (styles.size < STYLES && [...styles.values()].includes(style)) style = (style + 1) % STYLES;
    styles.set(id, style);
  }
  return styles;
}

function drawMarkers(plot, markers, colors) {
  const { ctx, bbox } = plot;
  ctx.save();
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([4 * devicePixelRatio, 3 * devicePixelRatio]);
  for (const marker of markers) {
    const x = plot.valToPos(marker.atMillis / 1000, 'x', true);
    if (x < bbox.left || x > bbox.left + bbox.width) continue;
    ctx.strokeStyle = marker.kind === 'ELECTION' ? colors.text : colors.bad;
    ctx.beginPath();
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
    ctx.stroke();
  }
  ctx.restore();
}

/** A tick at midnight has the date, so that the days of a long span can be told apart. */
function timeTicks(plot, ticks, axis, space, step) {
  return ticks.map((seconds) => (step >= 86400 || clock(seconds * 1000) === '00:00:00' ? day(seconds * 1000).slice(5) : clock(seconds * 1000).slice(0, step < 60 ? 8 : 5)));
}

/** Returns the indexes of values without a neighbor, which a line would not show. */
const isolated = (plot, index) => plot.data[index].flatMap((value, at, all) => (value !== null && (all[at - 1] ?? all[at + 1] ?? null) === null ? [at] : []));

function options(element, width, latest, point) {
  const { series, format, isTime, minRange = 1, isWhole } = latest.current;
  const quiet = hueColor(element, 'quiet');
  const colors = { text: getComputedStyle(element).color, bad: hueColor(element, 'bad') };
  const axis = { stroke: quiet, font: '11px system-ui, sans-serif', ticks: { show: false }, gap: 4 };
  const wholeSteps = Array.from({ length: 16 }, (unused, power) => [1, 2, 5].map((step) => step * 10 ** power)).flat();
  return {
    width, height: HEIGHT, legend: { show: false }, padding: [8, isTime ? 26 : 12, 0, 0],
    cursor: { y: false, drag: { x: false }, points: { size: 6 } },
    scales: { x: { time: isTime }, y: { range: (plot, min, max) => [Math.min(0, min ?? 0), Math.max(minRange, (max ?? 0) * 1.08)] } },
    axes: [
      { ...axis, size: 24, space: isTime ? 75 : 45, grid: { show: false }, ...(isTime ? { values: timeTicks } : { incrs: wholeSteps }) },
      { ...axis, size: 68, space: 30, grid: { stroke: hueColor(element, 'line'), width: 1 }, values: (plot, ticks) => ticks.map((tick) => (tick ? format(tick) : '0')), ...(isWhole && { incrs: wholeSteps }) },
    ],
    series: [{}, ...series.map((each, index) => {
      const stroke = hueColor(element, hueOf(each, index));
      return { stroke, width: 1.75, dash: isDashed(each, index) ? [3, 3] : [], points: { size: 4, fill: stroke, filter: (plot, at, isShown) => (isShown ? null : isolated(plot, at)) } };
    })],
    hooks: { draw: [(plot) => drawMarkers(plot, latest.current.markers ?? [], colors)], setCursor: [(plot) => point(plot.cursor.idx)] },
  };
}

/**
 * `series` are {name, values}, with null for a missing value. Values that are means come with their `peak` and their `latest`.
 * `x` is in seconds if `isTime`, and otherwise in iterations.
 */
export function Chart(props) {
  const { title, x, series, format, isTime } = props;
  const [element, width] = useWidth();
  const plot = useRef();
  const latest = useRef();
  latest.current = props;
  const [pointed, point] = useState(null);
  // A warning color is drawn only if there is something to warn of.
  const data = [x, ...series.map(({ hue, values }) => (hue && !values.some(Boolean) ? values.map(() => null) : values))];
  useEffect(() => {
    if (!width) return undefined;
    plot.current = new uPlot(options(element.current, width, latest, point), data, element.current);
    return () => plot.current.destroy();
  }, [width, useTheme(), series.map((each) => `${each.name} ${each.style}`).join()]);
  useEffect(() => plot.current?.setData(data), [x]);
  const isPointed = x[pointed] !== undefined;
  const text = (value) => (Number.isFinite(value) ? format(value) : '–');
  const entry = (each, index) => {
    const { values, peak = Math.max(...values.filter((value) => value !== null)), latest: last = values.slice(-CURRENT_POINTS).findLast((value) => value !== null) } = each;
    const value = isPointed ? values[pointed] : last;
    return html`
      <span><span class="swatch hue-${hueOf(each, index)} ${isDashed(each, index) ? 'dotted' : ''}" />${each.name} <b>${text(value)}</b>${
        !isPointed && text(peak) !== text(value) && html`${' '}<span class="quiet">(${text(peak)})</span>`}</span>`;
  };
  return html`
    <figure class="chart">
      <figcaption><strong>${title}</strong><span class="quiet">${!isPointed ? 'latest (peak)' : isTime ? time(x[pointed] * 1000) : `iteration ${x[pointed]}`}</span></figcaption>
      <div ref=${element} class="plot" role="img" aria-label="${title}; the latest and the peak values follow" />
      <div class="legend">${series.map(entry)}</div>
    </figure>`;
}

const rate = (value) => `${bytes(value).replace('bytes', 'B')}/s`;
const amount = (value) => String(Math.round(value * 10) / 10);
const percent = (value) => `${Math.round(value * 100)} %`;
const millis = (value) => (value < 10 ? `${amount(value)} ms` : duration(value));

/** The metrics whose color has a meaning. */
const HUES = { failed_attempts_per_second: 'bad', lost_attempts_per_second: 'warn', outputs_at_risk: 'warn' };

/** Each chart has a title, a format, and a name for each of its metrics. `minRange` is the lowest top of its axis. */
const CHARTS = {
  tasks: {
    title: 'Finished and failed tasks',
    format: (value) => `${compact(value)}/s`,
    metrics: { finished_tasks_per_second: 'finished', failed_attempts_per_second: 'failed', lost_attempts_per_second: 'lost with a worker' },
  },
  records: { title: 'Records read', format: (value) => `${compact(value)}/s`, minRange: 10, metrics: { input_records_per_second: 'records' } },
  throughput: { title: 'Throughput', format: rate, minRange: 1000, metrics: { input_bytes_per_second: 'input', shuffle_bytes_per_second: 'shuffle' } },
  input: { title: 'Input', format: rate, minRange: 1000, metrics: { input_bytes_per_second: 'input' } },
  slots: { title: 'Slots', format: amount, isWhole: true, metrics: { busy_slots: 'busy', slots: 'all' } },
  busy: { title: 'Busy slots', format: amount, isWhole: true, metrics: { busy_slots: 'busy' } },
  queued: { title: 'Tasks to run', format: compact, isWhole: true, metrics: { queued_tasks: 'waiting for a slot', outputs_at_risk: 'outputs at risk' } },
  cpu: { title: 'CPU', format: percent, metrics: { cpu_load: 'of the hosts' } },
  memory: { title: 'Memory', format: bytes, metrics: { heap_bytes: 'heap in use' } },
  disk: { title: 'Disk writes', format: rate, minRange: 1000, metrics: { disk_bytes_per_second: 'run files' } },
  wait: { title: 'Time in disk writes', format: (value) => `${Math.round(value * 1000)} ms/s`, minRange: 0.1, metrics: { disk_wait: 'all tasks' } },
  free: { title: 'Free disk space', format: bytes, metrics: { disk_free_bytes: 'free' } },
  network: { title: 'Network', format: rate, minRange: 1000, metrics: { received_bytes_per_second: 'received', sent_bytes_per_second: 'sent' } },
  received: { title: 'Network, received', format: rate, minRange: 1000, metrics: { received_bytes_per_second: 'received' } },
  commit: { title: 'Commit latency', format: millis, metrics: { commit_median_millis: 'median', commit_p99_millis: 'p99' } },
  slowCommits: { title: 'Commit latency, p99', format: millis, metrics: { commit_p99_millis: 'p99' } },
  lag: { title: 'Follower lag', format: (value) => `${compact(value)} ${value === 1 ? 'entry' : 'entries'}`, isWhole: true, metrics: { follower_lag: 'behind' } },
};
const CHARTS_OF = {
  '': ['tasks', 'slots', 'queued', 'throughput', 'records', 'cpu', 'memory', 'disk', 'network', 'commit'],
  job: ['tasks', 'slots', 'queued', 'throughput', 'cpu', 'memory', 'disk'],
  worker: ['input', 'busy', 'cpu', 'memory', 'disk', 'wait', 'received', 'free'],
  'worker/': ['throughput', 'slots', 'cpu', 'memory', 'disk', 'wait', 'network', 'free'],
  master: ['slowCommits', 'lag', 'memory'],
  'master/': ['commit', 'lag', 'memory'],
};

const Markers = ({ of }) => of.length > 0 && html`
  <div class="legend markers">
    ${of.length > MARKERS_LISTED && html`<span class="quiet">${count(of.length - MARKERS_LISTED, 'earlier event')}, then:</span>`}
    ${of.slice(-MARKERS_LISTED).map((marker) => html`
      <span title=${marker.text}><span class="dash ${marker.kind === 'ELECTION' ? '' : 'hue-bad'}" />${time(marker.atMillis)}${' '}
        ${marker.subject.split('/')[1]} ${marker.kind === 'ELECTION' ? 'became the leader' : 'was lost'}</span>`)}
  </div>`;

/** Draws a response of /v1/history. `kind` is a key of CHARTS_OF. */
export function MetricCharts({ history, kind }) {
  const measured = history.times.map((unused, at) => history.series.some((each) => each.values[at] >= 0));
  const first = measured.indexOf(true);
  if (first < 0 || first === measured.lastIndexOf(true)) return html`<p class="quiet">The leader takes a sample every 2 seconds, and this period has too few for a chart.</p>`;
  const x = history.times.slice(first).map((at) => at / 1000);
  const isEach = kind === 'worker' || kind === 'master';
  const node = (series) => series.subject.split('/')[1];
  const known = (value) => (value < 0 ? null : value);
  const styles = nodeStyles(isEach ? history.series.map(node) : []);
  return html`
    <div class="charts">
      ${CHARTS_OF[kind].map((key) => {
        const { metrics, ...chart } = CHARTS[key];
        const series = history.series.filter((each) => each.metric in metrics).slice(0, MAX_SERIES).map((each) => ({
          ...(isEach ? { name: node(each), style: styles.get(node(each)) } : { name: metrics[each.metric], hue: HUES[each.metric] }),
          values: each.values.slice(first).map(known),
          peak: each.peak,
          latest: known(each.latest),
        }));
        return series.length > 0 && html`<${Chart} key=${key} ...${chart} x=${x} series=${series} markers=${history.markers} isTime=${true} />`;
      })}
    </div>
    <${Markers} of=${history.markers} />
    ${history.intervalMillis > SAMPLE_MILLIS && html`<p class="quiet">A point is the mean over ${duration(history.intervalMillis).replace(/\.0(?= s)| 0 (s|min)/, '')}. The latest and the peak are single samples.</p>`}
    ${history.moreSubjects > 0 && html`<p class="quiet">These are the busiest workers. Each of the other ${history.moreSubjects} has its charts on its own page.</p>`}`;
}

/** The charts of the cluster from the sample before a job to the one after it, so that they contain all of its work. */
export function JobHistory({ job }) {
  const toMillis = job.finishedAtMillis && job.finishedAtMillis + SAMPLE_MILLIS;
  const isComplete = Boolean(report) || (toMillis > 0 && now() > toMillis + 2 * SAMPLE_MILLIS);
  const load = () => get('history', { fromMillis: job.submittedAtMillis - SAMPLE_MILLIS, toMillis });
  const { data } = useLoaded(job.id, load, { version: isComplete, seconds: isComplete ? 0 : 2 });
  return data?.series.length > 0 && data.times.length > 4 && html`<${Card} title="The cluster during this job"><${MetricCharts} history=${data} kind="job" /><//>`;
}

/** The charts of the cluster, of a subject such as worker/w1, or of each `worker` or `master`. */
export function History({ title, subject = '', filters }) {
  const span = filters.last in SPANS ? filters.last : '15m';
  const load = () => get('history', { subject, fromMillis: Math.floor(now()) - SPANS[span][1] * MINUTE });
  const { data, error } = useLoaded(`${subject} ${span}`, load, { version: 0, seconds: SPANS[span][1] > 60 ? 30 : 2 });
  const spans = Object.entries(SPANS).map(([last, [text]]) => html`<a href=${withFilters({ last })} aria-current=${last === span ? 'true' : null}>${text}</a>`);
  return html`
    <${Card} title=${title} aside=${html`<span class="tabs">${spans}</span>`}>
      ${data
        ? html`<${MetricCharts} history=${data} kind=${subject.replace(/\/.*/, '/')} />`
        : html`<p class="quiet" aria-busy=${!error}>${error ? `There are no charts: ${error.message}.` : 'Loading…'}</p>`}
    <//>`;
}
