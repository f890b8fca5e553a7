// One job: its state and actions, its overview, and the frame around its other views.
import { html, useRef } from '../preact.js';
import { to } from '../address.js';
import { download, may, post, report, useGet } from '../api.js';
import { MetricCharts } from '../charts.js';
import { bytes, count, duration, number, share, time, words, zone } from '../format.js';
import { Action, Card, Counters, Facts, Linked, Pending, State, Table, Summary, inputText, isRuntimeJob, outputText, programText, whileLive } from '../parts.js';
import { Attempts } from './attempts.js';
import { Output } from './data.js';
import { Labels, Progress, position, remaining, took } from './jobs.js';
import { Profile, Threads, withoutPackage } from './profile.js';
import { Graph, Iterations, Step, StepTable, WorkerShares } from './steps.js';

const INPUTS_SHOWN = 20;
const MIN_SLOW_MILLIS = 2000;
const MIN_SLOW_SHARE = 0.2;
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

const Definition = ({ job }) => html`
  <${Card} title="Definition">
    <${Facts} of=${[
      ['program', programText(job.program)],
      ['arguments', lines(job.arguments.map(({ key, value }) => `${key} = ${value}`))],
      ['input', lines(job.inputs.slice(0, INPUTS_SHOWN).map(inputText))],
      ['more inputs', Math.max(0, job.inputs.length - INPUTS_SHOWN)],
      ['read', job.inputFiles && `${bytes(job.inputBytes)} in ${count(job.inputFiles, 'file')}`],
      ['output', outputText(job.output)],
      ['written', job.parts.length && `${bytes(job.parts.reduce((sum, part) => sum + part.bytes, 0))} in ${count(job.parts.length, 'part')}`],
      ['details', job.summarized && 'Only the summary of this job is kept. Its tasks, attempts and list of parts were dropped.'],
      ['submitter', job.submitter],
      ['priority', job.priority.toLowerCase()],
      ['labels', Object.keys(job.labels).length && html`<${Labels} of=${job.labels} />`],
      ['submitted', time(job.submittedAtMillis)],
      ['first task assigned', job.startedAtMillis && `after ${duration(job.startedAtMillis - job.submittedAtMillis)}`],
      ['keeps', job.suspension?.finishedWork],
      ['held until', job.suspension?.heldUntilMillis && time(job.suspension.heldUntilMillis)],
      ['workers', job.suspension && (job.suspension.unstoredOutputs ? `needed for ${count(job.suspension.unstoredOutputs, 'task output')}` : 'not needed')],
      ['trace', job.traceId],
    ]} />
  <//>`;

const WORKING = ['SUBMITTED', 'PLANNING', 'RUNNING'];
const SUSPENDED = ['PAUSED', 'HELD'];

/** crypto.randomUUID needs HTTPS. */
const newToken = () => crypto.getRandomValues(new Uint32Array(4)).join('-');
// A click after a failed request repeats its token, because that request may have submitted the job.
let pageToken = newToken();

function Actions({ job }) {
  const { id, state, output } = job;
  const appends = output?.dataSet?.mode === 'APPEND';
  const overwrite = state === 'SUCCEEDED' && Boolean(output) && !appends;
  const effect = appends ? ' It adds its records to the data set again.' : overwrite ? ` It will replace ${outputText(output)}.` : '';
  const rerun = async () => {
    const submitted = await post(`jobs/${id}/rerun`, { token: `${pageToken}-${id}`, overwrite });
    pageToken = newToken();
    location.assign(to(`jobs/${submitted.job}`));
  };
  const resume = (keepResults) => post(`jobs/${id}/resume`, { 'changes.token': newToken(), 'changes.keepResults': keepResults });
  return html`
    <span class="row actions">
      ${WORKING.includes(state) && may('PauseJob', job) && html`
        <${Action} label="Pause" question="Pause ${id}? Its running attempts stop, and its finished work is kept." act=${() => post(`jobs/${id}/pause`)} />`}
      ${SUSPENDED.includes(state) && may('ResumeJob', job) && html`
        <${Action} label="Resume" question="Resume ${id} with the same code? If its inputs have changed, it starts again." act=${() => resume(false)} />
        <${Action} label="Keep results and resume" question="Resume ${id}, and keep its finished work even if its inputs have changed?" act=${() => resume(true)} />`}
      ${[...WORKING, ...SUSPENDED, 'RESUMING'].includes(state) && may('CancelJob', job) && html`
        <${Action} label="Cancel" question="Cancel ${id} (${job.name})? Its work will be lost." act=${() => post(`jobs/${id}/cancel`, { reason: 'in the console' })} />`}
      ${job.finishedAtMillis > 0 && !output?.result && !job.program.removal && !isRuntimeJob(job) && may('RerunJob', job) && html`<${Action} label="Run again" question="Run ${id} (${job.name}) again?${effect}" act=${rerun} />`}
      ${!report && html`<${Action} label="Save report" act=${() => download(`jobs/${id}/report.html`, `${id}.html`)} />`}
    </span>`;
}

function Views({ job, view }) {
  const views = [
    ['', 'Overview', true],
    ['profile', 'Flame graph', !isRuntimeJob(job) && (report || may('GetProfile', job))],
    ['threads', 'Threads', job.attemptsLive + (view === 'threads') + (job.state === 'RUNNING') > 0 && !isRuntimeJob(job) && may('GetThreadDump', job)],
    ['output', 'Output', job.state === 'SUCCEEDED' && job.output && !job.output.result && (report || may('PreviewOutput', job))],
    ['logs', 'All logs', report || may('GetJobLogs', job)],
  ];
  return html`
    <nav class="tabs" aria-label="views of the job">
      ${views.filter(([, , isOffered]) => isOffered).map(([at, text]) => html`<a key=${at} href=${to(`jobs/${job.id}${at && '/'}${at}`)} aria-current=${at === view ? 'page' : null}>${text}</a>`)}
    </nav>`;
}

/** Names the slowest line of the job's code, if it has a large share of the task time. */
function SlowestLine({ job }) {
  const { data } = useGet(`jobs/${job.id}/profile`, {}, whileLive(job, 10));
  const total = data?.profile.frames.reduce((sum, frame) => sum + (frame.depth ? 0 : frame.millis), 0);
  const slowest = data?.functions[0];
  return slowest?.millis >= Math.max(MIN_SLOW_MILLIS, MIN_SLOW_SHARE * total) && html`
    <li>Tasks spent ${share(slowest.millis, total)} of their time in <a href=${to(`jobs/${job.id}/profile`)}><code>${withoutPackage(slowest.name)}</code></a>.</li>`;
}

/** Shows the frames of the job's own code in the exception that failed it. */
function FailedAt({ job }) {
  const frames = [...new Set([...(job.failureLogTail ?? '').matchAll(/\bat job\/\/(\S+)/g)].map((found) => found[1]))].slice(0, 3);
  return frames.length > 0 && html`<pre>${frames.map((frame) => `at ${frame}`).join('\n')}</pre>`;
}

const Findings = ({ of: { job, insights, findings, history } }) => html`
  <${Card} title="Findings">
    <ul>
      ${(job.failureLogTail ? [...findings, ...insights] : [...insights, ...findings]).map((text) => html`<li><${Linked} text=${text} /></li>`)}
      ${(report || may('GetProfile', job)) && html`<${SlowestLine} job=${job} />`}
    </ul>
    ${insights.length + findings.length === 0 && html`<p class="quiet nothing">Nothing unusual happened.</p>`}
    <details>
      <summary>Full history</summary>
      <${Table} rows=${history} id=${(entry) => entry.index + entry.text} columns=${[
        ['time', (entry) => time(entry.atMillis), 'plain quiet'],
        ['event', (entry) => html`<${Linked} text=${entry.text} />`, 'plain long'],
      ]} />
    </details>
  <//>`;

function Overview({ explained, filters }) {
  const { job } = explained;
  const graph = useGet(`jobs/${job.id}/graph`, {}, whileLive(job, 1)).data;
  const summaries = useGet(`jobs/${job.id}/steps`, {}, whileLive(job, 2)).data;
  const history = useGet('history', { fromMillis: job.submittedAtMillis, toMillis: job.finishedAtMillis }, whileLive(job, 2)).data;
  return html`
    <${Graph} job=${job} graph=${graph}>
      <div class="stack"><${Findings} of=${explained} />${job.state !== 'SUCCEEDED' && job.stages.length > 0 && html`<${Stages} job=${job} />`}</div>
    <//>
    ${graph && summaries ? html`
      <${StepTable} job=${job} graph=${graph} summaries=${summaries} />
      ${graph.loops.map((loop) => html`<${Iterations} key=${loop.loop.id} of=${loop} graph=${graph} summaries=${summaries} />`)}
      <${WorkerShares} of=${summaries.workers} />` : null}
    <${Attempts} explained=${explained} filters=${filters}>
      ${history?.series.length > 0 && history.times.length > 2 && html`<${Card} title="The cluster during this job"><${MetricCharts} history=${history} kind="job" /><//>`}
    <//>
    <div class="columns"><${Definition} job=${job} /><${Counters} of=${job.counters} /></div>`;
}

export function Job({ job: id, view, filters }) {
  const hasEnded = useRef(false);
  const { data, error } = useGet(`jobs/${id}/explain`, { zone }, { version: 0, seconds: hasEnded.current || report ? 0 : 1 });
  if (!data) return html`<${Pending} error=${error}><p><a href=${to('events', { subject: id, last: '30d' })}>Events of this job</a></p><//>`;
  const { job, summary } = data;
  hasEnded.current = job.finishedAtMillis > 0;
  const isInterrupted = summary.severity === 'HEALTHY' && ['CANCELLING', 'CANCELLED', 'PAUSED'].includes(job.state);
  const [name, entry] = view.split('/');
  const page = { profile: Profile, threads: Threads, output: Output, steps: Step }[name] ?? Overview;
  return html`
    <${Summary} of=${isInterrupted ? { ...summary, severity: 'DEGRADED' } : summary}>
      <${FailedAt} job=${job} />
      <div class="row status">
        <${State} of=${job.state} /><span>${took(job)}</span>
        ${!job.finishedAtMillis && html`<span id="progress" class="whole"><${Progress} of=${job.progress} />${[position(job), remaining(job)].filter(Boolean).map((text) => ` · ${text}`)}</span>`}
        <${Actions} job=${job} />
      </div>
      ${job.lastResume?.refused && SUSPENDED.includes(job.state) && html`<p class="tone DOWN">It was not resumed: ${job.lastResume.message}</p>`}
    <//>
    <${Views} job=${job} view=${view} />
    <${page} key=${view} job=${job} explained=${data} entry=${entry} filters=${filters} />`;
}
