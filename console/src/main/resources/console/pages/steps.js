// The steps of a job: its graph, its loops by iteration, its workers, and the page of one step.
import { h, html, useMemo, useRef } from '../preact.js';
import { to, toLog } from '../address.js';
import { getGraph, may, useGet, useLoaded } from '../api.js';
import { Chart, MAX_SERIES } from '../charts.js';
import { bytes, compact, count, duration, measure, number, share, time, words } from '../format.js';
import { Card, Choice, Counters, Facts, Gaps, Linked, State, Table, Waiting, isRuntimeJob, useWidth, whileLive } from '../parts.js';
import { elapsed } from './jobs.js';
import { FlameGraph } from './profile.js';

const CARD_PADDING = 34;
const MIN_SCALE = 0.6;
/** The width of the column beside a tall graph with its gap, as in console.css, and how far the graph may shrink for it. */
const SIDE_PIXELS = 472;
const MIN_SCALE_BESIDE = 0.8;
const TALL_PIXELS = 600;
const COUNTER_CHARTS = 7;
const BUILT_IN_COUNTER = /^(map|combine|spilled|shuffle|reduce|output|jangada)\./;
const MEASURES = {
  RUN_MILLIS: ['duration', duration], CPU_MILLIS: ['CPU time', duration], GC_MILLIS: ['garbage collection', duration], DISK_MILLIS: ['disk writes', duration],
  INPUT_RECORDS: ['input records', number], INPUT_BYTES: ['input', bytes], SHUFFLE_BYTES: ['shuffle', bytes], SPILLED_BYTES: ['spill', bytes],
};
const QUANTILES = { min: 'min', p25: '25 %', median: 'median', p75: '75 %', p95: '95 %', max: 'max', sum: 'total' };

const quantileClass = (quantile) => (['median', 'max'].includes(quantile) ? 'number' : 'number wide');
const toStep = (job, node) => to(`jobs/${job.id}/steps/${node.step.entry}`);
const stepId = (job, step) => (step.number === 1 ? job.id : `${job.id}-${step.number}`);

/** Converts parsed SVG to Preact's nodes, so that a refresh changes only what differs and keeps the focus. */
const toNodes = (node) => (node.nodeType === Node.TEXT_NODE
  ? node.data
  : h(node.localName, Object.fromEntries([...node.attributes].map(({ name, value }) => [name, value])), [...node.childNodes].map(toNodes)));

/** Shows the graph, with `children` beside it if there is room. */
export function Graph({ job, graph, children }) {
  const [element, available] = useWidth();
  const width = Math.floor((available - CARD_PADDING) / 20) * 20;
  const load = async () => ({ svg: available ? await getGraph(job.id, width) : '' });
  const { data, error } = useLoaded(`${job.id} ${width}`, load, whileLive(job, 1));
  const shown = useRef(''); // After a resize, the old picture stays until the new one has arrived.
  shown.current = data?.svg || shown.current;
  const picture = useMemo(() => shown.current && new DOMParser().parseFromString(shown.current, 'image/svg+xml').documentElement, [shown.current]);
  const size = Number(picture?.getAttribute?.('width'));
  const isTall = picture?.getAttribute?.('height') > TALL_PIXELS;
  const room = available - SIDE_PIXELS - CARD_PADDING - 2;
  const shownSize = size > room && size * MIN_SCALE_BESIDE <= room && isTall ? room : size;
  return html`
    <div ref=${element} class="beside">
      <${Card} title="Graph">
        ${graph?.nodes.length === 0 && html`<p class="quiet">${job.finishedAtMillis ? 'The job was never planned.' : 'The graph appears once the job is planned.'}</p>`}
        ${!picture && html`<${Waiting} error=${error} />`}
        ${picture && graph?.nodes.length > 0 && html`
          <div class="picture" tabindex="0" role="region" aria-label="graph of the steps"><div style=${{ maxWidth: shownSize, minWidth: size * MIN_SCALE }}>${toNodes(picture)}</div></div>`}
        <div class="caption stack">
          ${graph?.nodes.some((node) => node.critical) && html`
            <div class="legend">
              ${graph.edges.some((edge) => ['BROADCAST', 'VARIABLE'].includes(edge.kind)) && html`<span><span class="swatch dotted hue-quiet" />sent to every task</span>`}
              <span title="The chain of dependent steps that took longest"><span class="swatch outline hue-slow" />critical path</span>
              <span><span class="swatch outline filled hue-slow" />slowest step</span>
              ${graph.loops.length > 0 && html`<span class="quiet">A loop shows the time of all iterations, and the data of the latest.</span>`}
            </div>`}
          <${Gaps} of=${graph?.notes ?? []} />
        </div>
      <//>
      <div class="stack">${children}</div>
    </div>`;
}

export function StepTable({ job, graph, summaries }) {
  const nodes = graph.nodes.filter((node) => node.iterations);
  const total = Math.max(elapsed(job), ...nodes.map((node) => node.activeMillis));
  const undone = summaries.steps.filter((step) => step.outcome === 'UNDONE').reduce((sum, step) => sum + step.iterations, 0);
  const sum = (node, value) => summaries.steps.filter((step) => step.entry === node.step.entry && step.outcome !== 'UNDONE').reduce((all, step) => all + (value(step) ?? 0), 0);
  const shuffled = (node) => sum(node, (step) => step.counters['shuffle.bytes']);
  return nodes.length > 0 && html`
    <${Card} title="Steps">
      <${Table} rows=${nodes} columns=${[
        ['step', (node) => html`<a href=${toStep(job, node)}>${node.position}. ${node.title}</a> <span class="quiet line">${node.subtitle}</span>`, 'plain long'],
        ...(nodes.some((node) => node.state !== 'FINISHED') ? [['state', (node) => html`<${State} of=${node.state} />`, 'plain']] : []),
        ...(graph.loops.length ? [['iterations', (node) => (node.step.loop ? number(node.iterations) : null), 'number']] : []),
        ['records read', (node) => number(sum(node, (step) => step.counters['map.input.records'] ?? step.counters['reduce.input.records'])), 'number'],
        ['shuffle', (node) => (shuffled(node) ? bytes(shuffled(node)) : null), 'number roomy'],
        ['time', (node) => duration(node.activeMillis), 'number'],
        ['share of the job', (node) => html`<progress class=${node.slowest ? 'hot' : ''} value=${node.activeMillis / Math.max(1, total)} aria-label="share of the time" />${share(node.activeMillis, total)}`, 'plain bar'],
      ]} />
      ${undone > 0 && html`<p class="quiet">${count(undone, 'finished step')} had to run again. Only the last run of each is counted here; the timeline shows all.</p>`}
      ${summaries.dropped > 0 && html`<p class="quiet">The summaries of the ${number(summaries.dropped)} shortest steps are no longer kept.</p>`}
    <//>`;
}

/** Charts the time and the counters of a loop by iteration. A summary of several iterations gives one point with their mean. */
export function Iterations({ of: { loop }, graph, summaries }) {
  const charts = useMemo(() => {
    const nodes = graph.nodes.filter((node) => node.step?.loop?.id === loop.id);
    const finished = nodes.map((node) => summaries.steps.filter((step) => step.entry === node.step.entry && step.outcome === 'FINISHED'));
    const x = [...new Set(finished.flat().map((step) => step.iteration))].sort((one, other) => one - other);
    const values = (steps, value) => x.map((iteration) => {
      const step = steps.find((each) => each.iteration <= iteration && iteration < each.iteration + each.iterations);
      return step ? value(step) : null;
    });
    const byStep = (value) => nodes.slice(0, MAX_SERIES).map((node, at) => ({ name: `${node.position}. ${node.title}`, values: values(finished[at], value) })).filter((each, at) => finished[at].length > 1);
    const total = (name) => finished.map((steps) => values(steps, (step) => (step.counters[name] ?? 0) / step.iterations)).reduce((sums, more) => sums.map((sum, at) => sum + more[at]));
    const names = [...new Set(finished.flat().flatMap((step) => Object.keys(step.counters)))].filter((name) => !BUILT_IN_COUNTER.test(name)).sort();
    return x.length < 2 ? [] : [
      { title: 'Time per iteration', format: duration, series: byStep((step) => step.activeMillis / step.iterations) },
      ...names.slice(0, COUNTER_CHARTS).map((name) => ({ title: `Counter ${name}`, format: (value) => measure(name, value, compact), isWhole: true, series: [{ name, values: total(name) }] })),
      { title: 'Records passed on', format: compact, isWhole: true, series: byStep((step) => step.resultRecords) },
    ].map((chart) => ({ ...chart, x }));
  }, [graph, summaries]);
  return charts.length > 0 && html`
    <${Card} title="Iterations of the loop${loop.line && ` at ${loop.line}`}">
      <div class="charts">${charts.map((chart) => html`<${Chart} key=${chart.title} ...${chart} isTime=${false} />`)}</div>
    <//>`;
}

export function WorkerShares({ of }) {
  const part = (name) => (worker) => (worker.tasks ? share(worker.usage?.[name] ?? 0, worker.runMillis) : null);
  return of.length > 1 && html`
    <${Card} title="Tasks by worker">
      <${Table} rows=${of} id=${(each) => each.worker} columns=${[
        ['worker', (each) => html`<a href=${to('workers', { id: each.worker })}>${each.worker}</a> ${each.slow && html`<span class="tone DEGRADED">slow</span>`}`, 'plain long'],
        ['tasks', (each) => number(each.tasks), 'number'],
        ['unsuccessful', (each) => each.unsuccessful || null, 'number'],
        ['task time', (each) => duration(each.runMillis), 'number'],
        ['compared with the others', (each) => (each.slowdown ? `${each.slowdown.toFixed(1)} ×` : null), 'number'],
        ['on a CPU', part('cpuMillis'), 'number'],
        ['in garbage collection', part('gcMillis'), 'number'],
        ['in disk writes', part('diskMillis'), 'number'],
      ]} />
    <//>`;
}

function StageDetails({ stage, id }) {
  const kind = words(stage.stage);
  const attempt = (span) => `${id}/${kind}/${span.task}/${span.attempt}`;
  const tasks = [...stage.slowest, ...(stage.slowest.some((span) => span.task === stage.largest.task) ? [] : [stage.largest])];
  const rows = Object.keys(MEASURES).filter((name) => name in stage.measures || ['GC_MILLIS', 'SPILLED_BYTES'].includes(name));
  return html`
    <${Card} title="${stage.stage === 'MAP' ? 'Map' : 'Reduce'} tasks: ${number(stage.finished)} of ${number(stage.tasks)} finished">
      <div class="sheet plain" tabindex="0" role="region" aria-label="quantiles of the ${kind} tasks">
        <table>
          <thead><tr><th>per task</th>${Object.entries(QUANTILES).map(([quantile, heading]) => html`<th class=${quantileClass(quantile)}>${heading}</th>`)}</tr></thead>
          <tbody>${rows.map((name) => html`
            <tr><td>${MEASURES[name][0]}</td>${Object.keys(QUANTILES).map((quantile) => html`<td class=${quantileClass(quantile)}>${stage.measures[name]?.[quantile] ? MEASURES[name][1](stage.measures[name][quantile]) : 0}</td>`)}</tr>`)}
          </tbody>
        </table>
      </div>
      <${Table} rows=${tasks} id=${(span) => span.task} columns=${[
        ['slowest and largest tasks', (span) => html`<a href=${toLog(attempt(span))}>${kind}/${span.task}/${span.attempt}</a>`, 'plain'],
        ['worker', (span) => html`<a href=${to('workers', { id: span.worker })}>${span.worker}</a>`, 'long'],
        ['duration', (span) => duration(span.runMillis), 'number'],
        ['CPU time', (span) => duration(span.usage?.cpuMillis ?? 0), 'number'],
        ['disk writes', (span) => duration(span.usage?.diskMillis ?? 0), 'number'],
        ['records', (span) => number(span.records), 'number'],
        ...(tasks.some((span) => span.hotKey) ? [['hot key', (span) => span.hotKey && html`<code>${span.hotKey.key}</code> with ${count(span.hotKey.values, 'value')}`, 'long']] : []),
      ]} />
    <//>`;
}

function Iteration({ job, step }) {
  const { data, error } = useGet(`jobs/${job.id}/steps/${step.number}`, {}, { version: step.outcome, seconds: step.outcome === 'RUNNING' ? 1 : 0 });
  if (!data?.details?.stages.length) {
    return html`<${Card} title="Tasks">${data ? html`<p class="quiet">${data.details ? 'No task has finished.' : 'The details of this step are no longer kept.'}</p>` : html`<${Waiting} error=${error} />`}<//>`;
  }
  return html`
    ${data.findings.map((text) => html`<section class="summary DEGRADED"><p><${Linked} text=${text} /></p></section>`)}
    ${data.details.stages.map((stage) => html`<${StageDetails} key=${stage.stage} stage=${stage} id=${stepId(job, step)} />`)}`;
}

/** One step. In a loop, it shows the chosen iteration, or else the slowest. */
export function Step({ job, entry, filters }) {
  const { data: graph, error } = useGet(`jobs/${job.id}/graph`, {}, whileLive(job, 1));
  const summaries = useGet(`jobs/${job.id}/steps`, {}, whileLive(job, 1)).data;
  if (!graph || !summaries) return html`<${Waiting} error=${error} />`;
  const node = graph.nodes.find((each) => each.step?.entry === Number(entry));
  const runs = summaries.steps.filter((step) => step.entry === Number(entry));
  if (!node || !runs.length) return html`<${Waiting} error=${{ message: 'the job has no such step, or it has not begun' }} />`;
  const detailed = runs.filter((step) => summaries.detailed.includes(step.number));
  const step = runs.find((each) => String(each.number) === filters.step) ?? (detailed.length ? detailed : runs).reduce((slowest, each) => (each.activeMillis / each.iterations > slowest.activeMillis / slowest.iterations ? each : slowest));
  const name = (each) => `${each.iteration ? `iteration ${each.iteration}${each.iterations > 1 ? ` to ${each.iteration + each.iterations - 1}` : ''}` : stepId(job, each)}, ${duration(each.activeMillis)}${each.outcome === 'FINISHED' ? '' : `, ${words(each.outcome)}`}`;
  const choice = runs.length > 1 && html`<${Choice} label="Show" name="step" options=${[['', 'the slowest'], ...runs.map((each) => [String(each.number), name(each)])]} />`;
  return html`
    <${Card} title="Step ${node.position}: ${node.title}${node.subtitle && ` (${node.subtitle})`}" aside=${choice}>
      <${Facts} of=${[
        ['runs', node.step.operators.join(' → ')],
        ['joins', node.step.joins.length && node.step.joins.map((join) => html`<div>${join.reason}</div>`)],
        ['all iterations', node.iterations > 1 && `${duration(node.activeMillis)} in ${count(node.iterations, 'iteration')}`],
        ['for --from-step', step.position !== node.position && step.position],
        ['shown', runs.length > 1 && name(step)],
        ['state', html`<${State} of=${step.outcome} />`],
        ['time', `${duration(step.activeMillis)}, from ${time(step.startedAtMillis)}`],
        ['result', step.outcome === 'FINISHED' && `${count(step.resultRecords, 'record')}, ${bytes(step.resultBytes)}`],
        ['attempts', toLog(job.id) ? html`<a href=${toLog(stepId(job, step))}>${number(step.attempts)}, with their logs</a>` : number(step.attempts)],
      ]} />
    <//>
    <${Iteration} key=${step.number} job=${job} step=${step} />
    ${!isRuntimeJob(job) && may('GetProfile', job) && html`<${FlameGraph} job=${job} entry=${entry} aside=${node.iterations > 1 && html`<span class="quiet">all iterations</span>`} />`}
    <${Counters} of=${step.counters} />`;
}
