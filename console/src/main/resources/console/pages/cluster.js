// The start page: the cluster's health, its problems, and suggested fixes.
import { html } from '../preact.js';
import { to } from '../address.js';
import { live, useGet } from '../api.js';
import { History } from '../charts.js';
import { count } from '../format.js';
import { Card, LatestEvents, Problems, Table, Summary } from '../parts.js';
import { JobTable } from './jobs.js';
import { masterColumns } from './masters.js';
import { Slots, workerColumns } from './workers.js';

const WORKERS_SHOWN = 8;
const JOBS_SHOWN = 5;

export function Cluster({ filters }) {
  const { status } = live;
  const workers = useGet('workers').data?.workers.filter((worker) => worker.state !== 'GONE' || worker.resumable);
  const running = useGet('jobs', { state: 'LIVE', limit: 20 }, { seconds: status.liveJobs ? 1 : 0 }).data;
  const ended = useGet('jobs', { limit: JOBS_SHOWN }).data?.jobs.filter((job) => job.finishedAtMillis && !running?.jobs.some((other) => other.id === job.id)) ?? [];
  const waiting = status.readyTasks ? `, ${count(status.readyTasks, 'task')} waiting` : '';
  return html`
    <${Summary} of=${status.summary} />
    <${Problems} of=${status.problems.slice(status.summary.kind ? 1 : 0)} />
    <div class="columns">
      <${Card} title="Masters">
        <${Table} rows=${status.masters} columns=${masterColumns()} />
        <p>${status.margins[0]}</p>
      <//>
      <${Card} title="Slots: ${status.busySlots} of ${status.slots} busy${waiting}">
        <${Table} rows=${workers?.slice(0, WORKERS_SHOWN)} none="No workers."
          columns=${[...workerColumns, ['slots', (worker) => html`<${Slots} of=${worker} />`, 'plain long']]} />
        ${workers?.length > WORKERS_SHOWN && html`<p><a href=${to('workers')}>All ${workers.length} workers</a></p>`}
        <p>${status.margins[1]}</p>
      <//>
    </div>
    <${Card} title="Jobs: ${status.liveJobs} live">
      <${JobTable} jobs=${running && [...running.jobs, ...ended]} none="No jobs have been submitted." />
      <p><a href=${to('jobs')}>All jobs</a></p>
    <//>
    <${History} title="Metrics" filters=${filters} />
    <${LatestEvents} title="Recent problems" problemsOnly=${true} limit=${5} />`;
}
