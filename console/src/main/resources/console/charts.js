// Line charts, drawn by uPlot, and the charts of the cluster's metrics.
import { html, useEffect, useRef, useState } from './preact.js';
import uPlot from './uplot.js';
import { withFilters } from './address.js';
import { get, now, useLoaded } from './api.js';
import { bytes, clock, compact, count, day, duration, time } from './format.js';
import { Card, SERIES_HUES, hueColor, useTheme, useWidth } from './parts.js';

const HEIGHT = 140;
const MINUTE = 60000;
const SPANS = { '15m': ['15 minutes', 15], '1h': ['1 hour', 60], '6h': ['6 hours', 360], '24h': ['24 hours', 1440], '7d': ['7 days', 10080] };
const MARKERS_LISTED = 6;
export const MAX_SERIES = 8;

const hueOf = (index) => SERIES_HUES[index % SERIES_HUES.length];
const isDashed = (index) => index >= SERIES_HUES.length;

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

function timeTicks(plot, ticks, axis, space, step) {
  return ticks.map((seconds) => (step >= 86400 ? day(seconds * 1000).slice(5) : clock(seconds * 1000).slice(0, step < 60 ? 8 : 5)));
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
      const stroke = hueColor(element, hueOf(index));
      return { stroke, width: 1.75, dash: isDashed(index) ? [3, 3] : [], points: { size: 4, fill: stroke, filter: (plot, at, isShown) => (isShown ? null : isolated(plot, at)) } };
    })],
    hooks: { draw: [(plot) => drawMarkers(plot, latest.current.markers ?? [], colors)], setCursor: [(plot) => point(plot.cursor.idx)] },
  };
}

/** `series` are {name, values}, with null for a missing value. `x` is in seconds if `isTime`, and otherwise in iterations. */
export function Chart(props) {
  const { title, x, series, format, isTime } = props;
  const [element, width] = useWidth();
  const plot = useRef();
  const latest = useRef();
  latest.current = props;
  const [pointed, point] = useState(null);
  const data = [x, ...series.map((each) => each.values)];
  useEffect(() => {
    if (!width) return undefined;
    plot.current = new uPlot(options(element.current, width, latest, point), data, element.current);
    return () => plot.current.destroy();
  }, [width, useTheme(), series.map((each) => each.name).join()]);
  useEffect(() => plot.current?.setData(data), [x]);
  const peak = (values) => Math.max(...values.filter((value) => value !== null));
  const shown = ({ values }) => {
    const value = x[pointed] === undefined ? peak(values) : values[pointed];
    return Number.isFinite(value) ? format(value) : '–';
  };
  return html`
    <figure class="chart">
      <figcaption><strong>${title}</strong><span class="quiet">${x[pointed] === undefined ? 'peak' : isTime ? time(x[pointed] * 1000) : `iteration ${x[pointed]}`}</span></figcaption>
      <div ref=${element} class="plot" role="img" aria-label="${title}; the peak values follow" />
      <div class="legend">${series.map((each, index) => html`<span><span class="swatch hue-${hueOf(index)} ${isDashed(index) ? 'dotted' : ''}" />${each.name} <b>${shown(each)}</b></span>`)}</div>
    </figure>`;
}

const rate = (value) => `${bytes(value).replace('bytes', 'B')}/s`;
const amount = (value) => String(Math.round(value * 10) / 10);
const percent = (value) => `${Math.round(value * 100)} %`;
const millis = (value) => (value < 10 ? `${amount(value)} ms` : duration(value));

/** Each chart has a title, a format, and a name for each of its metrics. `minRange` is the lowest top of its axis. */
const CHARTS = {
  records: { title: 'Records read', format: (value) => `${compact(value)}/s`, minRange: 10, metrics: { input_records_per_second: 'records' } },
  throughput: { title: 'Throughput', format: rate, minRange: 1000, metrics: { input_bytes_per_second: 'input', shuffle_bytes_per_second: 'shuffle' } },
  input: { title: 'Input', format: rate, minRange: 1000, metrics: { input_bytes_per_second: 'input' } },
  slots: { title: 'Slots', format: amount, isWhole: true, metrics: { busy_slots: 'busy', slots: 'all' } },
  busy: { title: 'Busy slots', format: amount, isWhole: true, metrics: { busy_slots: 'busy' } },
  queued: { title: 'Queued tasks', format: compact, isWhole: true, metrics: { queued_tasks: 'waiting for a slot' } },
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
  '': ['throughput', 'slots', 'queued', 'cpu', 'memory', 'disk', 'network', 'records', 'commit'],
  job: ['throughput', 'slots', 'queued', 'cpu', 'memory', 'disk'],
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
  return html`
    <div class="charts">
      ${CHARTS_OF[kind].map((key) => {
        const { metrics, ...chart } = CHARTS[key];
        const series = history.series.filter((each) => each.metric in metrics).slice(0, MAX_SERIES).map((each) => ({
          name: isEach ? each.subject.split('/')[1] : metrics[each.metric],
          values: each.values.slice(first).map((value) => (value < 0 ? null : value)),
        }));
        return series.length > 0 && html`<${Chart} key=${key} ...${chart} x=${x} series=${series} markers=${history.markers} isTime=${true} />`;
      })}
    </div>
    <${Markers} of=${history.markers} />
    ${history.moreSubjects > 0 && html`<p class="quiet">These are the busiest workers. Each of the other ${history.moreSubjects} has its charts on its own page.</p>`}`;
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
