// How a job compares with its earlier runs.
import { html, useMemo } from '../preact.js';
import { to } from '../address.js';
import { Chart } from '../charts.js';
import { bytes, compact, count, duration, number, time } from '../format.js';
import { Card, Linked, Table } from '../parts.js';

/**
 * @typedef {{job: string, submittedAtMillis: number, elapsedMillis: number, inputBytes: number, outputRecords: number}} Run
 * @typedef {{kind: string, millis: number, text: string}} Cause
 * @typedef {{runs: Run[], usual: string, summary: string, causes: Cause[], code: string, warnings: string[]}} Comparison
 */

/** @type {[string, 'elapsedMillis' | 'inputBytes' | 'outputRecords', (value: number) => string][]} */
const MEASURES = [['Time', 'elapsedMillis', duration], ['Input', 'inputBytes', bytes], ['Records written', 'outputRecords', compact]];

/** @param {{causes: Cause[]}} props */
const Causes = ({ causes }) => html`
  <${Table} rows=${causes} id=${(/** @type {Cause} */ cause) => cause.kind} columns=${[
    ['cause', (/** @type {Cause} */ cause) => cause.text, 'plain long'],
    ['added', (/** @type {Cause} */ cause) => duration(cause.millis), 'number'],
    ['', (/** @type {Cause} */ cause) => html`<progress class="hot" value=${cause.millis / causes[0].millis} aria-label="compared with the largest cause" />`, 'plain bar'],
  ]} />`;

/** @param {{runs: Run[], usual: string}} props */
function Earlier({ runs, usual }) {
  const x = useMemo(() => runs.map((run) => run.submittedAtMillis / 1000), [runs]);
  /** @type {[string, (run: Run) => unknown, string][]} */
  const columns = [
    ['run', (run) => html`<a href=${to(`jobs/${run.job}`)}>${run.job}</a>${run.job === usual && ' (usual)'}`, 'plain'],
    ['submitted', (run) => time(run.submittedAtMillis), ''],
    ['time', (run) => duration(run.elapsedMillis), 'number'],
    ['input', (run) => bytes(run.inputBytes), 'number'],
    ['records written', (run) => number(run.outputRecords), 'number'],
  ];
  return html`
    <div class="charts">
      ${MEASURES.map(([title, key, format]) => html`
        <${Chart} key=${key} title=${title} x=${x} format=${format} isTime=${true} isWhole=${true} series=${[{ name: 'this run', values: runs.map((run) => run[key]) }]} />`)}
    </div>
    <details><summary class="quiet">${count(runs.length, 'run')}</summary><${Table} rows=${runs.toReversed()} id=${(/** @type {Run} */ run) => run.job} columns=${columns} /></details>`;
}

/** @param {{of?: Comparison}} props */
export const Runs = ({ of }) => of && html`
  <${Card} title="Compared with earlier runs">
    <p class=${of.usual ? '' : 'quiet'}>${of.summary} <${Linked} text=${of.code} /></p>
    ${of.warnings.map((warning) => html`<p class="tone DEGRADED">${warning}</p>`)}
    ${of.causes.length > 0 && html`<${Causes} causes=${of.causes} />`}
    ${of.runs.length > 1 && html`<${Earlier} runs=${of.runs} usual=${of.usual} />`}
  <//>`;
