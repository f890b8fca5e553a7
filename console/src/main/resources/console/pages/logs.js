// The logs of a job's attempts. Those of one attempt are a page, and all together are a view of the job.
import { html, useRef } from '../preact.js';
import { to, toLog } from '../address.js';
import { live, report, useGet } from '../api.js';
import { count, withoutEscapes, words } from '../format.js';
import { Card, Command, Gaps, Pending, State, Summary } from '../parts.js';

const name = ({ attempt }) => `${attempt.job}/${words(attempt.stage)}/${attempt.index}/${attempt.number}`;
const ENDS = { COMMITTED: 'succeeded', FAILED: 'failed', LOST: 'was lost', STOPPED: 'was stopped', RUNNING: 'is running', ASSIGNED: 'is waiting' };

/** Appends new log text as new nodes, to preserve the selection. Text is not replaced while some is selected. */
function Text({ text }) {
  const shown = useRef([]);
  const known = shown.current.join('');
  if (!text.startsWith(known)) {
    if (getSelection().isCollapsed) shown.current = [text];
  } else if (text !== known) shown.current = [...shown.current, text.slice(known.length)];
  return html`<pre>${shown.current}</pre>`;
}

function summary(job, attempt, { logs, gaps }) {
  const [log] = logs;
  const message = attempt && logs.length === 1
    ? `${name(log)} ${ENDS[log.state] ?? 'has ended'} on ${log.worker.worker}${log.message && `: ${log.message}`}.`
    : !logs.some((each) => each.text) && !gaps.length
      ? `No log output is available for ${attempt ?? job}.`
      : `${attempt ?? job} has ${count(logs.filter((each) => each.text).length, 'log')} with output.`;
  // Build the command only from the masters' response, because the URL is untrusted.
  return { message, severity: logs.some((each) => each.state === 'FAILED') ? 'DOWN' : 'NOTICE', command: `jangada jobs logs ${job} ${logs.length === 1 ? name(log) : ''}`.trim() };
}

export function Logs({ job, filters: { attempt } }) {
  const isLive = useGet(`jobs/${job}`, {}, { version: live.status.lastEvent }).data?.job.finishedAtMillis === 0;
  const { data: all, error } = useGet(`jobs/${job}/logs`, { attempt }, { version: isLive, seconds: isLive && live.status.liveJobs ? 2 : 0 });
  const data = all && report && attempt ? { ...all, logs: all.logs.filter((log) => `${name(log)}/`.startsWith(`${attempt}/`)) } : all; // A report has one list of logs.
  if (!data) return html`<${Pending} error=${error} />`;
  const about = summary(job, attempt, data);
  return html`
    ${attempt ? html`
      <${Summary} of=${about}>
        <${Gaps} of=${data.gaps} />
        <div class="row"><a href=${to(`jobs/${job}`)}>Back to ${job}</a><a href=${to(`jobs/${job}/logs`)}>All logs of this job</a></div>
      <//>` : html`<section><p>${about.message}</p>${!report && html`<${Command} text=${about.command} />`}<${Gaps} of=${data.gaps} /></section>`}
    ${data.logs.toSorted((one, other) => !one.message - !other.message || name(one).localeCompare(name(other), 'en', { numeric: true })).map((log) => html`
      <${Card} key=${name(log)} title=${html`<a href=${toLog(name(log))}>${name(log)}</a> on ${log.worker.worker} <${State} of=${log.state} />`}>
        ${data.logs.length > 1 && log.message && html`<p>${withoutEscapes(log.message)}</p>`}
        ${log.text && html`<${Text} text=${withoutEscapes(log.text)} />`}
        <p class="quiet">${log.source}${log.text && log.file && `; full log: ${log.file}`}</p>
      <//>`)}`;
}
