// The list of jobs.
import { html } from '../preact.js';
import { filter, pageStarts, to } from '../address.js';
import { live, now, useGet } from '../api.js';
import { count, duration, time } from '../format.js';
import { Card, Choice, Field, Linked, Pager, Pending, State, Table, Summary } from '../parts.js';
import { reasonOf } from './failure.js';

export const Progress = ({ of }) => html`<progress value=${of} aria-label="progress" />${Math.floor(of * 100)} %`;
export const elapsed = (job) => (job.finishedAtMillis ? job.durationMillis : now() - job.submittedAtMillis);

/** Returns where a job with several steps is, such as "iteration 12 of at most 50". */
function position({ steps, mayEndEarly }) {
  if (!steps || steps.all === 1) return '';
  return steps.iteration ? `iteration ${steps.iteration} of ${mayEndEarly ? 'at most ' : ''}${steps.maxIterations}` : `step ${steps.number}${steps.all ? ` of ${steps.all}` : ''}`;
}

const remaining = ({ remainingMillis, remainingIn }) =>
  (remainingMillis === undefined ? '' : `about ${duration(1000 * Math.floor(remainingMillis / 1000 + 1)).replace('.0 s', ' s')} left in the ${remainingIn}`);

/** A job has no percentage while a stop condition can end one of its loops. */
export const JobProgress = ({ of: job }) => html`
  <span class="advance">
    ${!job.mayEndEarly && html`<span><${Progress} of=${job.progress} /></span>`}
    ${[position(job), remaining(job)].filter(Boolean).map((text) => html`<span class="quiet">${text}</span>`)}
    ${job.outputsAtRisk > 0 && html`<span class="tone DEGRADED">${count(job.outputsAtRisk, 'output')} at risk</span>`}
  </span>`;

export const Labels = ({ of }) => Object.entries(of).map(([key, value]) => html`<a class="slot" href=${to('jobs', { search: `${key}=${value}` })}>${key}=${value}</a>`);

export const JobTable = ({ jobs, none }) => html`
  <${Table} rows=${jobs} none=${none} note=${(job) => job.reason && html`<${Linked} text=${reasonOf(job)} />`} columns=${[
    ['job', (job) => html`<a href=${to(`jobs/${job.id}`)}>${job.id}</a>`, 'plain'],
    ['name', (job) => html`${job.name} <${Labels} of=${job.labels} />`, 'plain long'],
    ['state', (job) => html`<${State} of=${job.state} />`, 'plain'],
    ['progress', (job) => !job.finishedAtMillis && html`<${JobProgress} of=${job} />`, 'plain'],
    ['priority', (job) => job.priority.toLowerCase()],
    ['submitter', (job) => job.submitter || null, 'long'],
    ['submitted', (job) => time(job.submittedAtMillis)],
    ['duration', (job) => duration(elapsed(job)), 'number'],
  ]} />`;

export function Jobs({ filters: { state, search } }) {
  const { liveJobs, problems } = live.status;
  const { data, error } = useGet('jobs', { state, search, before: pageStarts().at(-1), limit: 50 }, { seconds: liveJobs ? 1 : 0 });
  const healthy = { severity: 'HEALTHY', message: `${count(liveJobs, 'live job')}; none is stuck, and none has failed in the last hour.` };
  const worst = problems.find((problem) => problem.severity === 'DOWN' || problem.subject.startsWith('job/'));
  return html`
    ${error && !data ? html`<${Pending} error=${error} />` : html`<${Summary} of=${worst ?? healthy} />`}
    <${Card} title="Jobs">
      <div class="row">
        <${Field} label="Id, name, submitter or key=value" type="search" value=${search} change=${(text) => filter({ search: text, before: '' })} />
        <${Choice} label="State" name="state" options=${{ '': 'all', LIVE: 'live', PAUSED: 'paused', HELD: 'held', SUCCEEDED: 'succeeded', FAILED: 'failed', CANCELLED: 'cancelled' }} />
      </div>
      <${JobTable} jobs=${data?.jobs ?? (error && [])} none="No matching jobs." />
      <${Pager} things="jobs" next=${data?.next} />
    <//>`;
}
