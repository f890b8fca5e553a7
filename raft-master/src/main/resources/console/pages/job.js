// One job: the findings of `jangada jobs explain`, and the data behind them.
import { html, useRef } from '../preact.js';
import { to, toLog } from '../address.js';
import { now, post, useGet } from '../api.js';
import { bytes, count, duration, number, time, words, zone } from '../format.js';
import { Action, Card, Facts, Linked, Pending, State, Table, Verdict } from '../parts.js';
import { Attempts } from './attempts.js';
import { Labels, Progress, took } from './jobs.js';

const INPUTS_SHOWN = 20;
const lines = (texts) => texts.length > 0 && texts.map((text) => html`<div>${text}</div>`);

const Stages = ({ job }) => html`
  <${Card} title=${job.steps ? `Stages of step ${job.steps.number}` : 'Stages'}>
    <${Table} rows=${job.stages} id=${(stage) => stage.stage} columns=${[
      ['stage', (stage) => words(stage.stage), 'plain'],
      ['progress', (stage) => html`<${Progress} of=${stage.progress} />`, 'plain'],
      ['done', (stage) => `${number(stage.committed)} of ${number(stage.tasks)}`, 'number'],
      ['running', (stage) => stage.running || null, 'number'],
      ['waiting', (stage) => stage.ready + stage.blocked || null, 'number'],
    ]} />
  <//>`;

const Spreads = ({ of, hasSteps }) => html`
  <${Card} title="Task skew">
    ${!of.length && html`<p class="quiet">No stage has two finished tasks to compare.</p>`}
    ${hasSteps && html`<p class="quiet">Covers only the steps whose attempts are still kept.</p>`}
    ${of.map((spread) => html`
      <div class="stack problem ${spread.skewed ? 'DEGRADED' : 'WELL'}" key=${spread.step + spread.stage}>
        <p>${spread.sentence} ${spread.skewed && html`<a href=${toLog(spread.attempt)}>View log</a>`}</p>
        <p class="quiet">${`Median ${duration(spread.medianMillis)} and ${count(spread.medianRecords, 'record')}; maximum ${duration(spread.longestMillis)} and ${count(spread.mostRecords, 'record')}.`}</p>
      </div>`)}
  <//>`;

function Steps({ of, job }) {
  const length = (step) => (step.endedAtMillis || now()) - step.beganAtMillis;
  const longest = Math.max(1, ...of.map(length));
  return html`
    <${Card} title="Steps and rounds">
      <div class="scroller" tabindex="0" role="region" aria-label="steps">
        <${Table} rows=${of} columns=${[
          ['step', (step) => html`<a href=${to(`jobs/${job}/logs`, { attempt: step.id })}>${step.id}</a>`, 'plain'],
          ['operator', (step) => step.call || null, 'plain long'],
          ['round', (step) => step.round || null, 'number'],
          ['started', (step) => time(step.beganAtMillis)],
          ['duration', (step) => html`<progress value=${length(step) / longest} aria-label="share of the longest step" />${duration(length(step))}`],
        ]} />
      </div>
    <//>`;
}

const Definition = ({ job }) => html`
  <${Card} title="Definition">
    <${Facts} of=${[
      ['program', job.definition],
      ['arguments', lines(job.arguments.map(({ key, value }) => `${key} = ${value}`))],
      ['input', lines(job.inputs.slice(0, INPUTS_SHOWN).map((input) => input.path))],
      ['more inputs', Math.max(0, job.inputs.length - INPUTS_SHOWN)],
      ['read', job.inputFiles && `${bytes(job.inputBytes)} in ${count(job.inputFiles, 'file')}`],
      ['output', job.output],
      ['written', job.parts.length && `${bytes(job.parts.reduce((sum, part) => sum + part.bytes, 0))} in ${count(job.parts.length, 'part')}`],
      ['submitter', job.submitter],
      ['labels', Object.keys(job.labels).length && html`<${Labels} of=${job.labels} />`],
      ['submitted', time(job.submittedAtMillis)],
      ['first task assigned', job.startedAtMillis && `after ${duration(job.startedAtMillis - job.submittedAtMillis)}`],
      ['keeps', job.suspension?.kept],
      ['held until', job.suspension?.heldUntilMillis && time(job.suspension.heldUntilMillis)],
      ['workers', job.suspension && (job.suspension.unstoredOutputs ? `needed for ${count(job.suspension.unstoredOutputs, 'task output')}` : 'not needed')],
      ['trace', job.traceId],
    ]} />
  <//>`;

export function Job({ job: id, filters }) {
  const hasEnded = useRef(false);
  const { data, error } = useGet(`jobs/${id}/explain`, { zone }, { version: 0, seconds: hasEnded.current ? 0 : 1 });
  if (!data) return html`<${Pending} error=${error}><p><a href=${to('events', { subject: id, last: '30d' })}>Events of this job</a></p><//>`;
  const { job, findings, history } = data;
  hasEnded.current = job.finishedAtMillis > 0;
  return html`
    <${Verdict} of=${data.verdict}>
      <div class="row">
        <${State} of=${job.state} /><span>${took(job)}</span><a href=${to(`jobs/${id}/logs`)}>All logs</a>
        ${['SUBMITTED', 'PLANNING', 'RUNNING', 'PAUSED', 'HELD', 'RESUMING'].includes(job.state) && html`
          <${Action} label="Cancel" question="Cancel ${id} (${job.name})? Its work will be lost." act=${() => post(`jobs/${id}/cancel`, { reason: 'in the console' })} />`}
      </div>
    <//>
    <${Card} title="Findings">
      ${findings.length
        ? html`<ul>${findings.map((text) => html`<li><${Linked} text=${text} /></li>`)}</ul>`
        : html`<p class="quiet">Nothing unusual happened.</p>`}
      <details>
        <summary>Full history</summary>
        <${Table} rows=${history} id=${(entry) => entry.index + entry.text} columns=${[
          ['time', (entry) => time(entry.atMillis), 'plain quiet'],
          ['event', (entry) => html`<${Linked} text=${entry.text} />`, 'plain long'],
        ]} />
      </details>
    <//>
    <div class="columns"><${Stages} job=${job} /><${Spreads} of=${data.spreads} hasSteps=${data.steps.length > 0} /></div>
    ${data.steps.length > 0 && html`<${Steps} of=${data.steps} job=${id} />`}
    <${Attempts} explained=${data} filters=${filters} />
    <div class="columns">
      <${Definition} job=${job} />
      <${Card} title="Counters"><${Facts} of=${Object.entries(job.counters).map(([name, value]) => [name, number(value)])} /><//>
    </div>`;
}
