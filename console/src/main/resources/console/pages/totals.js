// The totals of a job. Task time and repeated work are computed from the attempts that its timeline shows.
import { html, useMemo } from '../preact.js';
import { now } from '../api.js';
import { bytes, count, duration, share } from '../format.js';
import { elapsed } from './jobs.js';

const IN_VAIN = ['FAILED', 'LOST', 'OUTPUT_LOST', 'VOIDED', 'STOPPED'];

const sum = (items, measure) => items.reduce((total, item) => total + measure(item), 0);
const stepOf = (row) => row.id.split('/', 1)[0];

function measure({ job, steps }, rows) {
  const end = job.finishedAtMillis || now();
  const started = rows.filter((row) => row.startedAtMillis || row.state === 'FAILED'); // An attempt can fail before its start is reported.
  const millis = (row) => (row.count > 1 ? row.runMillis : row.startedAtMillis && Math.max(0, (row.endedAtMillis || end) - row.startedAtMillis));
  const known = new Set(started.map(stepOf));
  const dropped = steps.filter((step) => step.endedAtMillis && (step.iterations > 1 || !known.has(step.id)));
  const undone = new Set(steps.filter((step) => step.outcome === 'UNDONE').map((step) => step.id));
  const inVain = started.filter((row) => IN_VAIN.includes(row.state) || undone.has(stepOf(row)));
  return {
    taskMillis: sum(started, millis),
    vainMillis: sum(inVain, millis),
    vainAttempts: sum(inVain, (row) => row.count),
    atLeast: dropped.length > 0 ? 'at least ' : '',
  };
}

/** Counts an input once, even if several steps read it. */
function input(job, graph) {
  const inputs = graph?.nodes.filter((node) => node.id.startsWith('input/')) ?? [];
  const total = (name) => sum(inputs, (node) => Math.max(0, ...graph.edges.filter((edge) => edge.from === node.id).map((edge) => edge[name] ?? 0)));
  const size = total('bytes') || job.inputBytes;
  if (!size) return job.inputs.length ? ['–', job.finishedAtMillis ? 'nothing was read' : 'not listed yet'] : ['none', 'the job reads no files'];
  const parts = [total('records') && count(total('records'), 'record'), inputs.length > 1 && count(inputs.length, 'input')].filter(Boolean);
  return [bytes(size), parts.join(', ') || count(job.inputFiles, 'file')];
}

function output(job) {
  if (job.state !== 'SUCCEEDED') return job.finishedAtMillis ? ['–', 'the job did not succeed'] : ['–', 'not published yet'];
  const total = (name) => job.summarized?.[name] ?? sum(job.parts, (part) => part[name]);
  return job.output ? [bytes(total('bytes')), count(total('records'), 'record')] : ['none', 'the job writes no files'];
}

/** `rows` and `graph` are undefined while they are loading. */
export function Totals({ explained, rows, graph }) {
  const { job, waitingMillis } = explained;
  const millis = Math.max(waitingMillis ?? 0, elapsed(job));
  const work = useMemo(() => rows && !job.summarized && measure(explained, rows), [explained, rows]);
  const unknown = ['–', job.summarized ? 'no longer kept' : ''];
  const totals = [
    ['Time', duration(millis), work ? `${work.atLeast}${duration(work.taskMillis)} in all tasks` : ''],
    ['Waiting', ...(waitingMillis === undefined ? ['–', job.finishedAtMillis ? 'no longer kept' : 'not known now'] : [duration(waitingMillis), `${share(waitingMillis, millis)} of the time`])],
    ['Input', ...input(job, graph)],
    ['Output', ...output(job)],
    ['Repeated work', ...(!work ? unknown : work.vainAttempts ? [duration(work.vainMillis), `${work.atLeast}${count(work.vainAttempts, 'attempt')} ran in vain`, 'DEGRADED'] : ['none', work.atLeast && 'in the attempts that are kept'])],
  ];
  return html`
    <dl class="totals">
      ${totals.map(([name, figure, note, tone]) => html`
        <div key=${name}><dt>${name}</dt><dd class="figure ${tone ? `tone ${tone}` : ''}">${figure}</dd><dd class="quiet">${note}</dd></div>`)}
    </dl>`;
}
