// The workers, or with ?id= one of them.
import { html } from '../preact.js';
import { to, toLog } from '../address.js';
import { live, may, post, useGet } from '../api.js';
import { History } from '../charts.js';
import { bytes, count, duration, number, time } from '../format.js';
import { Action, Card, Facts, LatestEvents, Pending, State, Table, SummaryOn, disk, heap } from '../parts.js';

/** The sentences of the masters use the same words. A worker that is suspected, fenced or retired after that is lost. */
const state = (worker) => (worker.loss ? 'LOST' : worker.state === 'GONE' ? 'DRAINED' : worker.state);
const busy = (worker) => Math.min(worker.liveAttempts, worker.details.slots);

export const workerColumns = [
  ['worker', (worker) => html`<a href=${to('workers', { id: worker.id })}>${worker.id}</a>`, 'plain long'],
  ['state', (worker) => html`<${State} of=${state(worker)} />`, 'plain'],
];

export function Slots({ of: worker }) {
  const free = worker.state === 'ACTIVE' ? worker.details.slots - busy(worker) : 0;
  return html`
    ${worker.running.map((attempt) => html`<a class="slot" key=${attempt} href=${toLog(attempt)}>${attempt}</a>`)}
    ${free > 0 && html`<span class="slot quiet">${free} free</span>`}`;
}

function trust(worker) {
  const losses = worker.recentLosses ? ` Lost ${count(worker.recentLosses, 'time')} in the last 15 minutes.` : '';
  const since = `since ${time(worker.sinceMillis)}`;
  if (worker.state === 'ACTIVE') return `Active ${since}${worker.reason && `, but ${worker.reason}`}.${losses}`;
  if (worker.state === 'DRAINING') return `Draining ${since}; ${count(worker.outputs, 'output')} still needed.${losses}`;
  if (worker.state === 'SUSPECTED') return `Lost ${since}: ${worker.reason}. Its attempts run elsewhere, and its outputs are kept in case it returns.${losses}`;
  return worker.reason ? `Lost for good: ${worker.reason}. Its attempts and outputs are discarded.${losses}` : `Drained ${since}: it is safe to stop.${losses}`;
}

function action({ id, state: now, resumable }) {
  if (resumable) return html`<${Action} label="Resume" question="Resume assigning tasks to ${id}?" act=${() => post(`workers/${id}/resume`)} />`;
  return now === 'ACTIVE' && html`<${Action} label="Drain" question="Stop assigning tasks to ${id}? It will finish its current tasks." act=${() => post(`workers/${id}/drain`)} />`;
}

const Details = ({ of: { details, metrics, epoch, outputs } }) => html`
  <${Card} title="Details">
    <${Facts} of=${[
      ['epoch', epoch],
      ['version', details.version],
      ['certificate', metrics?.certificate && `issued ${time(metrics.certificate.issuedAtMillis)}, valid until ${time(metrics.certificate.expiresAtMillis)}`],
      ['data port', details.address],
      ['probes', metrics?.probeAddress && `http://${metrics.probeAddress}/readyz`],
      ['directory', details.directory],
      ['outputs needed', number(outputs)],
      ['attempts', metrics && `${number(metrics.attemptsSucceeded)} succeeded, ${number(metrics.attemptsFailed)} failed`],
      ['shuffle', metrics && `${bytes(metrics.shuffleReadBytes)} read, ${bytes(metrics.shuffleServedBytes)} served`],
      ['spilled', metrics && bytes(metrics.spilledBytes)],
    ]} />
  <//>`;

export function Workers({ filters }) {
  const { id } = filters;
  const { data, error } = useGet('workers', {}, { seconds: 5 });
  if (!data) return html`<${Pending} error=${error} />`;
  const workers = data.workers.filter((worker) => !id || worker.id === id);
  if (id && !workers.length) return html`<${Pending} error=${{ message: `there is no worker ${id}` }} />`;
  const { status } = live;
  const subject = id ? `worker/${id}` : 'worker';
  const healthy = id ? `Worker ${id} is ${state(workers[0]).toLowerCase()}.` : `${count(status.workers, 'worker')} active, with ${status.busySlots} of ${count(status.slots, 'slot')} busy.`;
  return html`
    <${SummaryOn} subject=${subject} otherwise=${healthy} />
    <${Card} title=${id ? `Worker ${id}` : 'Workers'}>
      <${Table} rows=${workers} note=${(worker) => html`<p class="quiet">${trust(worker)}</p>${worker.running.length > 0 && html`<${Slots} of=${worker} />`}`} columns=${[
        ...workerColumns,
        ['busy', (worker) => `${busy(worker)} of ${worker.details.slots}`],
        ['disk free', ({ metrics }) => disk(metrics?.resources)],
        ['heap', ({ metrics }) => heap(metrics?.resources)],
        ['executor heap', ({ metrics }) => metrics?.executors > 0 && `${bytes(metrics.executorHeapUsedBytes)} of ${bytes(metrics.executorHeapBytes)}`],
        ['heartbeat', (worker) => (worker.attached ? `${duration(worker.lastHeardMillisAgo)} ago` : data.header.stale ? 'not known' : 'none')],
        ...(may('DrainWorker') ? [['action', action, 'plain long']] : []),
      ]} />
    <//>
    <${History} title=${id ? 'Metrics' : 'Metrics by worker'} subject=${subject} filters=${filters} />
    <${LatestEvents} title="Recent events" subject=${subject} />
    ${id && html`<${Details} of=${workers[0]} />`}`;
}
