// The timeline of a job, drawn on a canvas with one lane per slot. The number of bars drawn is bounded by the pixels, not the attempts.
import { html, useEffect, useMemo, useRef, useState } from '../preact.js';
import { filter, toLog, withFilters } from '../address.js';
import { now } from '../api.js';
import { count, duration, words } from '../format.js';
import { hueColor, useTheme, useWidth } from '../parts.js';

const LEFT = 64;
const AXIS = 22;
const LEGEND = { work: 'map', other: 'reduce', faint: 'plan, publish', warn: 'stopped, or result lost', bad: 'failed or lost' };
const MAX_LANE_PIXELS = 26;
/** The height that the lanes share, so that the timeline fits on the first screen. */
const LANES_PIXELS = 240;
const TICKS = [1, 10, 20, 50, 100, 200, 500, ...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200].map((seconds) => seconds * 1000)];
const tickText = (millis, spacing) => (!millis ? '0' : spacing < 1000 ? `${millis / 1000} s` : duration(millis).replace(/\.0 s$/, ' s').replace(/ 0 (s|min)$/, ''));
const HUES = { FAILED: 'bad', LOST: 'bad', OUTPUT_LOST: 'warn', VOIDED: 'warn', STOPPED: 'warn' };
const hue = (attempt) => HUES[attempt.state] ?? (attempt.id.includes('/map/') ? 'work' : attempt.id.includes('/reduce/') ? 'other' : 'faint');
const start = (attempt) => attempt.startedAtMillis || attempt.endedAtMillis;

/** Assigns attempts to lanes. Slots have no numbers, so an attempt gets the first free lane, or the one that is free soonest. */
function pack(rows, workers) {
  const slots = new Map(workers.map((worker) => [worker.id, worker.details.slots]));
  const byWorker = new Map();
  for (const attempt of rows.filter(start).sort((one, other) => start(one) - start(other))) {
    if (!byWorker.has(attempt.worker)) byWorker.set(attempt.worker, []);
    const lanes = byWorker.get(attempt.worker);
    // A row for several attempts occupies as many lanes as it kept busy.
    const parallel = attempt.count > 1 ? Math.ceil(attempt.runMillis / Math.max(1, attempt.endedAtMillis - start(attempt)) - 0.2) : 1;
    const most = slots.get(attempt.worker) || 1;
    for (let copy = 0; copy < Math.min(most, Math.max(1, parallel)); copy++) {
      let lane = lanes.find((each) => each.until <= start(attempt));
      if (!lane && lanes.length < most) lanes.push((lane = { worker: attempt.worker, attempts: [], until: 0 }));
      lane ??= lanes.reduce((best, each) => (each.until < best.until ? each : best));
      lane.attempts.push(attempt);
      lane.until = Math.max(lane.until, attempt.endedAtMillis || Infinity);
    }
  }
  return [...byWorker.keys()].sort().flatMap((worker) => byWorker.get(worker));
}

function drawLane(pen, lane, top, { x, to, width, laneHeight, colours }) {
  const unsuccessful = [];
  const bar = (attempt) => {
    const left = Math.max(LEFT, Math.floor(x(start(attempt))));
    const length = Math.min(width, x(attempt.endedAtMillis || to)) - left;
    pen.fillStyle = colours[hue(attempt)];
    pen.fillRect(Math.min(left, width - 2), top, length > 4 ? length - 1 : Math.max(2, length), Math.max(1, laneHeight - 2));
  };
  let drawn = LEFT - 1;
  for (const attempt of lane.attempts) {
    const right = x(attempt.endedAtMillis || to);
    if (right < LEFT || start(attempt) > to) continue;
    if (attempt.state in HUES) unsuccessful.push(attempt);
    else if (right >= drawn + 1) {
      bar(attempt);
      drawn = right;
    }
  }
  unsuccessful.forEach(bar);
}

/** Too many marks would hide the attempts. */
const hasStepMarks = (steps, { from, to, width }) =>
  steps.length > 0 && steps.filter((step) => step.startedAtMillis > from && step.startedAtMillis < to).length * 40 < width;

function draw(canvas, lanes, view, { job, history, steps }) {
  const { x, from, to, width, height, laneHeight, colours } = view;
  Object.assign(canvas, { width: width * devicePixelRatio, height: height * devicePixelRatio });
  const pen = canvas.getContext('2d');
  pen.scale(devicePixelRatio, devicePixelRatio);
  pen.font = '12px system-ui, sans-serif';
  pen.textBaseline = 'top';
  let labelled = -Infinity;
  pen.fillStyle = colours.quiet;
  pen.globalAlpha = 0.2;
  for (const step of view.dropped.filter((each) => each.endedAtMillis > from)) {
    const left = Math.max(LEFT, x(step.startedAtMillis));
    pen.fillRect(left, 0, x(step.endedAtMillis) - left, height - AXIS);
  }
  pen.globalAlpha = 1;
  lanes.forEach((lane, index) => {
    const top = index * laneHeight;
    drawLane(pen, lane, top, view);
    if (lane.worker === lanes[index - 1]?.worker || top < labelled + 13) return;
    pen.fillStyle = colours.quiet;
    pen.fillText(lane.worker.length > 9 ? `…${lane.worker.slice(-8)}` : lane.worker || 'several', 0, (labelled = top) + 1, LEFT - 4);
  });
  const mark = (millis, thickness) => millis > from && pen.fillRect(x(millis), 0, thickness, height - AXIS + 4);
  pen.fillStyle = colours.quiet;
  if (hasStepMarks(steps, view)) steps.forEach((step) => mark(step.startedAtMillis, 0.5));
  const spacing = TICKS.find((millis) => (millis / (to - from)) * (width - LEFT) >= 80) ?? TICKS.at(-1) * Math.ceil((to - from) / TICKS.at(-1) / 4);
  for (let tick = Math.ceil((from - job.submittedAtMillis) / spacing) * spacing; job.submittedAtMillis + tick <= to; tick += spacing) {
    const at = x(job.submittedAtMillis + tick);
    pen.textAlign = at > width - 36 ? 'right' : 'center';
    pen.fillRect(at, height - AXIS, 1, 4);
    pen.fillText(tickText(tick, spacing), at, height - AXIS + 8);
  }
  Object.assign(pen, { strokeStyle: colours.text, lineWidth: 2 });
  pen.setLineDash([5, 3]);
  for (const failover of history.filter((entry) => entry.kind === 'FAILOVER' && entry.atMillis > from)) {
    pen.moveTo(x(failover.atMillis), 0);
    pen.lineTo(x(failover.atMillis), height - AXIS + 4);
  }
  pen.stroke();
}

/** `zoom` is FROM-TO, in ms after submission. */
export function Timeline({ rows, workers, explained, zoom }) {
  const { job } = explained;
  const [canvas, width] = useWidth();
  const pressed = useRef(0);
  const [pointed, point] = useState(null);
  const lanes = useMemo(() => pack(rows, workers), [rows, workers]);
  const known = useMemo(() => new Set(explained.steps.length ? rows.map((row) => row.id.split('/', 1)[0]) : []), [rows]);
  const dropped = explained.steps.filter((step) => step.endedAtMillis && step.iterations === 1 && !known.has(step.id));
  const [, first = 0, last] = /^(\d+)-(\d+)$/.exec(zoom) ?? [];
  const from = job.submittedAtMillis + Number(first);
  const end = useMemo(now, [explained]);
  const to = Math.max(from + 1, last ? job.submittedAtMillis + Number(last) : job.finishedAtMillis || end);
  const laneHeight = Math.min(MAX_LANE_PIXELS, Math.max(Math.floor(LANES_PIXELS / lanes.length), Math.min(2, 4000 / lanes.length)));
  const height = lanes.length * laneHeight + AXIS;
  const x = (millis) => LEFT + ((millis - from) / (to - from)) * (width - LEFT);
  const theme = useTheme();
  const used = useMemo(() => new Set(rows.filter(start).map(hue)), [rows]);
  useEffect(() => {
    const colours = Object.fromEntries([...Object.keys(LEGEND), 'quiet', 'text'].map((name) => [name, hueColor(canvas.current, name)]));
    if (width) draw(canvas.current, lanes, { x, from, to, width, height, laneHeight, colours, dropped }, explained);
  }, [lanes, from, to, width, theme]);

  const at = ({ offsetX, offsetY }) =>
    lanes[Math.floor(offsetY / laneHeight)]?.attempts.findLast((attempt) => x(start(attempt)) - 1 <= offsetX && offsetX <= x(attempt.endedAtMillis || to) + 2);
  const release = (event) => {
    const ends = [pressed.current, event.offsetX].sort((one, other) => one - other);
    const millis = (pixel) => Math.round(Number(first) + (Math.max(0, pixel - LEFT) / (width - LEFT)) * (to - from));
    if (ends[1] - ends[0] > 8) filter({ zoom: ends.map(millis).join('-') });
    else if (at(event) && toLog(job.id)) location.assign(toLog(at(event).id));
  };
  return html`
    <canvas ref=${canvas} style=${{ height }} role="img" aria-label="${count(rows.length, 'attempt')} on ${count(lanes.length, 'slot')}; the view Tasks lists them"
      onPointerDown=${(event) => (pressed.current = event.offsetX)} onPointerUp=${release}
      onPointerMove=${(event) => point(at(event))} onPointerLeave=${() => point(null)} />
    <div class="heading">
      <div class="legend">
        ${Object.entries(LEGEND).filter(([name]) => used.has(name)).map(([name, text]) => html`<span><span class="swatch hue-${name}" />${text}</span>`)}
        ${dropped.length > 0 && html`<span><span class="swatch hue-line" />attempts no longer kept</span>`}
        ${hasStepMarks(explained.steps, { from, to, width }) && html`<span><span class="rule" />start of a step</span>`}
        ${job.failovers > 0 && html`<span><span class="dash" />new leader</span>`}
        ${last && html`<a href=${withFilters({ zoom: '' })}>Whole job</a>`}
      </div>
      <p class="hint legend quiet">
        ${pointed
          ? `${pointed.id}${pointed.count > 1 ? ` and ${pointed.count - 1} more` : ''} on ${pointed.worker || 'several workers'}: ${words(pointed.state)}, ${duration((pointed.endedAtMillis || end) - start(pointed))}`
          : `Each row is a slot. Drag to zoom${toLog(job.id) ? '; click an attempt for its log' : ''}.`}
      </p>
    </div>`;
}
