// One job: its state and actions, its overview, and the frame around its other views.
import { html, useRef } from '../preact.js';
import { to } from '../address.js';
import { download, live, may, post, report, useGet } from '../api.js';
import { JobHistory } from '../charts.js';
import { bytes, count, duration, number, time, words, zone } from '../format.js';
import { Action, Card, Counters, Facts, Fix, Headline, Linked, Pending, Table, Waiting, inputText, isRuntimeJob, outputText, programText, toneOf, whileLive } from '../parts.js';
import { Attempts, useAttempts } from './attempts.js';
import { Output } from './data.js';
import { Failure, argumentsOf, failureOf, isScript } from './failure.js';
import { JobProgress, Labels, Progress } from './jobs.js';
import { Logs } from './logs.js';
import { Profile, Threads } from './profile.js';
import { Runs } from './runs.js';
import { Graph, Iterations, Step, StepTable, WorkerShares } from './steps.js';
import { Timeline } from './timeline.js';
import { Totals } from './totals.js';

const INPUTS_SHOWN = 20;
/** A finding may quote only the start of a long message. */
const FAILURE_PREFIX_LENGTH = 80;
const NONE = [];
const lines = (texts) => texts.length > 0 && texts.map((text) => html`<div>${text}</div>`);

/** The number of reduce tasks can change until one of them may run. */
const isSized = (stage) => stage.stage !== 'REDUCE' || stage.blocked < stage.tasks;

const Stages = ({ job }) => html`
  <${Card} title=${job.steps ? `Stages of step ${job.steps.number}` : 'Stages'}>
    <${Table} rows=${job.stages} id=${(stage) => stage.stage} columns=${[
      ['stage', (stage) => words(stage.stage), 'plain'],
      ['progress', (stage) => html`<${Progress} of=${stage.progress} />`, 'plain'],
      ['done', (stage) => (isSized(stage) ? `${number(stage.committed)} of ${number(stage.tasks)}` : 'not begun'), 'number'],
      ...(job.stages.some((stage) => stage.atRisk)
        ? [['of these, at risk', (stage) => stage.atRisk > 0 && html`<span class="tone DEGRADED">${number(stage.atRisk)}</span>`, 'number']]
        : []),
      ['running', (stage) => stage.running || null, 'number'],
      ['waiting', (stage) => (isSized(stage) && stage.ready + stage.blocked) || null, 'number'],
    ]} />
  <//>`;

const programFacts = (job) => [
  ['program', isScript(job) ? `${job.name} (script)` : programText(job.program)],
  ['arguments', lines(argumentsOf(job))],
  ['environment', lines(job.arguments.filter(({ key }) => isScript(job) && key.startsWith('script.env.')).map(({ value }) => value))],
];

const Definition = ({ job }) => html`
  <${Card} title="Definition">
    <${Facts} of=${[
      ...programFacts(job),
      ['input', lines(job.inputs.slice(0, INPUTS_SHOWN).map(inputText))],
      ['more inputs', Math.max(0, job.inputs.length - INPUTS_SHOWN)],
      ['input size', job.inputFiles && `${bytes(job.inputBytes)} in ${count(job.inputFiles, 'file')}`],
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

/** The leader decides whether the job can run again, and what that changes. */
const useRerunCheck = (id) => useGet(`jobs/${id}/rerun-check`, {}, { version: live.status.lastEvent, seconds: 60 });

function WhyNotAgain({ job }) {
  const { data, error } = useRerunCheck(job.id);
  return data?.refusal && !error && html`<p id="no-rerun" class="quiet">Run again is not offered, because <${Linked} text=${data.refusal} /></p>`;
}

function RunAgain({ job: { id, name } }) {
  const { data, error } = useRerunCheck(id);
  const rerun = async () => {
    const submitted = await post(`jobs/${id}/rerun`, { token: `${pageToken}-${id}`, overwrite: data.overwrite });
    pageToken = newToken();
    location.assign(to(`jobs/${submitted.job}`));
  };
  if (!data || error) return html`<span hidden aria-busy=${!error}></span>`;
  return !data.refusal && html`<${Action} label="Run again" question=${`Run ${id} (${name}) again? ${data.effect}`.trim()} act=${rerun} />`;
}

function Actions({ job }) {
  const { id, state } = job;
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
      ${job.finishedAtMillis > 0 && may('RerunJob', job) && html`<${RunAgain} job=${job} />`}
      ${!report && html`<${Action} label="Save report" onlyReads=${true} act=${() => download(`jobs/${id}/report.html`, `${id}.html`)} />`}
    </span>`;
}

function Views({ job, view }) {
  const views = [
    ['', 'Overview', true],
    ['tasks', 'Tasks', true],
    ['profile', 'Flame graph', !isRuntimeJob(job) && may('GetProfile', job)],
    ['threads', 'Threads', job.attemptsLive + (view === 'threads') + (job.state === 'RUNNING') > 0 && !isRuntimeJob(job) && may('GetThreadDump', job)],
    ['output', 'Output', job.state === 'SUCCEEDED' && job.output && !job.output.result && may('PreviewOutput', job)],
    ['logs', 'All logs', may('GetJobLogs', job)],
    ['details', 'Details', true],
  ];
  return html`
    <nav class="tabs" aria-label="views of the job">
      ${views.filter(([, , isOffered]) => isOffered).map(([at, text]) => html`<a key=${at} href=${to(`jobs/${job.id}${at && '/'}${at}`)} aria-current=${at === view ? 'page' : null}>${text}</a>`)}
    </nav>`;
}

const findingItems = (texts) => texts.map((text) => html`<li><${Linked} text=${text} /></li>`);

const failureTitle = ({ id, name, submitter, state }) =>
  `${id} (${name}${submitter && `, user ${submitter}`}) failed${state === 'HELD' ? ' and is held' : ''}.`;

/** Omits the findings that only repeat the failure above them. */
function Findings({ of: { job, findings, minorFindings = NONE } }) {
  const failure = failureOf(job)?.message.slice(0, FAILURE_PREFIX_LENGTH);
  const [major, minor] = [findings, minorFindings].map((texts) => texts.filter((text) => !failure || !text.includes(failure)));
  return major.length + minor.length > 0 && html`
    <${Card} title="Findings">
      ${major.length > 0 && html`<ol class="findings">${findingItems(major)}</ol>`}
      ${minor.length > 0 && html`
        <details><summary class="quiet">${count(minor.length, 'minor finding')}</summary><ul class="findings">${findingItems(minor)}</ul></details>`}
    <//>`;
}

/** The first screen has the failure, the totals, the timeline and the findings. The job's program follows. */
function Overview({ job, explained, filters }) {
  const graph = useGet(`jobs/${job.id}/graph`, {}, whileLive(job, 1)).data;
  const summaries = useGet(`jobs/${job.id}/steps`, {}, whileLive(job, 2)).data;
  const workers = useGet('workers', {}, { version: job.finishedAtMillis || job.attemptsStarted }).data?.workers ?? NONE;
  const rows = useAttempts(explained);
  return html`
    <${Failure} job=${job} summary=${explained.summary} />
    <section aria-label="totals and timeline" aria-busy=${!rows || !graph}>
      <${Totals} explained=${explained} rows=${rows} graph=${graph} />
      <${Timeline} rows=${rows ?? NONE} workers=${workers} explained=${explained} zoom=${filters.zoom} />
    </section>
    <${Findings} of=${explained} />
    <${Runs} of=${explained.comparison} />
    <${Graph} job=${job} graph=${graph}>
      ${!job.finishedAtMillis && job.stages.length > 0 && html`<${Stages} job=${job} />`}
      ${graph && summaries && html`<${StepTable} job=${job} graph=${graph} summaries=${summaries} />`}
    <//>
    ${summaries && graph?.loops.map((loop) => html`<${Iterations} key=${loop.loop.id} of=${loop} graph=${graph} summaries=${summaries} />`)}
    <${JobHistory} job=${job} />`;
}

function Tasks({ job, explained, filters }) {
  const { data, error } = useGet(`jobs/${job.id}/steps`, {}, whileLive(job, 2));
  return html`
    <${Attempts} explained=${explained} filters=${filters} />
    ${data ? html`<${WorkerShares} of=${data.workers} />` : html`<${Waiting} error=${error} />`}`;
}

const AllLogs = ({ job }) => html`<${Logs} job=${job.id} filters=${{}} />`;

const Details = ({ job, explained }) => html`
  <div class="columns"><${Definition} job=${job} /><${Counters} of=${job.counters} /></div>
  <${Card} title="History">
    <${Table} rows=${explained.history} id=${(entry) => entry.index + entry.text} columns=${[
      ['time', (entry) => time(entry.atMillis), 'plain quiet'],
      ['event', (entry) => html`<${Linked} text=${entry.text} />`, 'plain long'],
    ]} />
  <//>`;

function tone(job, summary) {
  if (summary.severity !== 'HEALTHY') return toneOf(summary);
  return ['CANCELLING', 'CANCELLED', 'PAUSED'].includes(job.state) ? 'DEGRADED' : job.state === 'SUCCEEDED' ? 'HEALTHY' : 'WORKING';
}

export function Job({ job: id, view, filters }) {
  const hasEnded = useRef(false);
  const { data, error } = useGet(`jobs/${id}/explain`, { zone }, { version: 0, seconds: hasEnded.current || report ? 0 : 1 });
  if (!data) return html`<${Pending} error=${error}><p><a href=${to('events', { subject: id, last: '30d' })}>Events of this job</a></p><//>`;
  const { job, summary } = data;
  hasEnded.current = job.finishedAtMillis > 0;
  const [name, entry] = view.split('/');
  const page = { tasks: Tasks, details: Details, profile: Profile, threads: Threads, output: Output, logs: AllLogs, steps: Step }[name] ?? Overview;
  const isExplainedBelow = Boolean(failureOf(job));
  return html`
    <section class="summary job ${tone(job, summary)}">
      <div class="heading">
        <h1><${Headline} text=${isExplainedBelow ? failureTitle(job) : summary.message} /></h1>
        <${Actions} job=${job} />
      </div>
      ${!isExplainedBelow && html`<${Fix} of=${summary} />`}
      ${['FAILED', 'CANCELLED'].includes(job.state) && may('RerunJob', job) && html`<${WhyNotAgain} job=${job} />`}
      ${!job.finishedAtMillis && html`<p id="progress" class="whole"><${JobProgress} of=${job} /></p>`}
      ${job.lastResume?.refused && SUSPENDED.includes(job.state) && html`<p class="tone DOWN">It was not resumed: ${job.lastResume.message}</p>`}
    </section>
    <${Views} job=${job} view=${view} />
    <${page} key=${view} job=${job} explained=${data} entry=${entry} filters=${filters} />`;
}
