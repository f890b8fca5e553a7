// The attempts of a job. To handle 100,000 of them, it loads in pages, then fetches only changes, and renders only visible rows.
import { html, useMemo, useState } from '../preact.js';
import { filter, to, toLog } from '../address.js';
import { get, may, now, report, useLoaded } from '../api.js';
import { duration, number, time } from '../format.js';
import { Card, Choice, Field, State } from '../parts.js';

const ROW_PIXELS = 32;
const ROWS_IN_PAGE = 30;
const MAX_ROWS = report ? 20000 : 250000;
const NONE = [];

const length = (attempt) => (attempt.startedAtMillis ? (attempt.endedAtMillis || now()) - attempt.startedAtMillis : 0);
const stepOf = (attempt) => attempt.id.split('/', 1)[0];
const total = (rows) => rows.reduce((sum, row) => sum + row.count, 0);
const isUnsuccessful = (attempt) => attempt.endedAtMillis > 0 && attempt.state !== 'COMMITTED';
const SHOWN = new Map([['unsuccessful', isUnsuccessful], ['live', (attempt) => !attempt.endedAtMillis], ['committed', (attempt) => attempt.state === 'COMMITTED']]);
const ORDERS = new Map([['longest', length], ['records', (attempt) => attempt.records]]);

async function load(job, before) {
  const byId = before?.byId ?? new Map();
  const byStep = new Map();
  before?.rows.forEach((row) => (byStep.get(stepOf(row)) ?? byStep.set(stepOf(row), []).get(stepOf(row))).push(row.id));
  const unconfirmed = new Set(before?.rows.filter((row) => !row.endedAtMillis).map((row) => row.id));
  const replaced = new Set();
  let atMillis;
  let page = '';
  do {
    const answer = await get(`jobs/${job}/attempts`, { page, sinceMillis: before?.atMillis });
    for (const row of answer.attempts) {
      if (row.summarized && !replaced.has(stepOf(row))) {
        replaced.add(stepOf(row));
        byStep.get(stepOf(row))?.forEach((id) => byId.delete(id));
      }
      byId.set(row.id, row);
      unconfirmed.delete(row.id);
    }
    atMillis ??= answer.atMillis;
    page = answer.next;
  } while (page && byId.size < MAX_ROWS);
  unconfirmed.forEach((id) => byId.delete(id)); // their step has ended, and their outcome is no longer kept
  return { byId, atMillis, rows: [...byId.values()] };
}

/** Returns a test for the rows of a search. It understands the names of findings, such as "Task reduce 2 of job-7-3 on w1". */
function matcher(search = '') {
  const terms = search.toLowerCase().replace(/\b(task|attempt|of|on)\s/g, '').replace(/(?<=\b[a-z]+)\s+(?=\d)/g, '/').split(/\s+/).filter(Boolean);
  const parts = terms.map((term) => (/\d$/.test(term) ? `${term}/` : term)); // reduce/2 is not part of reduce/20
  return (row) => parts.every((part) => `${row.id}/ ${row.worker.toLowerCase()}/`.includes(part));
}

function choose(rows, { show, order, search }) {
  const isShown = SHOWN.get(show) ?? (() => true);
  const chosen = rows.filter(isShown).filter(matcher(search));
  const measure = ORDERS.get(order);
  return measure ? chosen.sort((one, other) => measure(other) - measure(one)) : chosen.filter(isUnsuccessful).concat(chosen.filter((row) => !isUnsuccessful(row)));
}

function List({ rows, job }) {
  const [top, setTop] = useState(0);
  const first = Math.max(0, Math.min(top - 8, rows.length - ROWS_IN_PAGE));
  return html`
    <div>
      <div class="attempt quiet">
        <span>${toLog(job.id) ? 'attempt and log' : 'attempt'}</span><span>state</span><span class="wide">worker</span><span class="wide">started</span>
        <span class="number">duration</span><span class="wide number">records</span>
      </div>
      <div id="attempts" class="scroller" tabindex="0" role="region" aria-label="attempts" onScroll=${(event) => setTop(Math.floor(event.target.scrollTop / ROW_PIXELS))}>
        <div style=${{ height: rows.length * ROW_PIXELS, paddingTop: first * ROW_PIXELS }}>
          ${rows.slice(first, first + ROWS_IN_PAGE).map((row) => html`
            <div class="attempt" key=${row.id}>
              <a href=${toLog(row.id)}>${row.id.replace(`${job.id}/`, '')}${row.count > 1 && ` and ${number(row.count - 1)} more`}</a>
              <span>
                <${State} of=${row.state} />${' '}
                ${row.state === 'RUNNING' && may('GetThreadDump', job) && html`<a class="wide" href=${to(`jobs/${job.id}/threads`, { attempt: row.id })}>threads</a>`}
              </span>
              <a class="wide" href=${to('workers', { id: row.worker })}>${row.worker || 'several'}</a>
              <span class="wide">${row.startedAtMillis > 0 && time(row.startedAtMillis)}</span>
              <span class="number">${row.startedAtMillis > 0 && duration(length(row))}</span>
              <span class="wide number">${row.records > 0 && number(row.records)}</span>
            </div>`)}
        </div>
      </div>
    </div>`;
}

/** Returns the attempts of a job as rows, or undefined while they are loading. */
export const useAttempts = ({ job, header }) => useLoaded(job.id, (before) => load(job.id, before), { version: job.finishedAtMillis || header.index }).data?.rows;

/** Returns whether some attempts of the job are not among `rows`. */
const isIncomplete = (job, rows) => Boolean(job.steps || job.finishedAtMillis || rows.length >= MAX_ROWS) && total(rows) < job.attemptsStarted;

export function Attempts({ explained, filters }) {
  const { job } = explained;
  const data = useAttempts(explained);
  const rows = data ?? NONE;
  const chosen = useMemo(() => choose(rows, filters), [rows, filters.show, filters.order, filters.search]);
  const isCut = data && isIncomplete(job, rows);
  return html`
    <${Card} title="Attempts: ${number(total(chosen))}">
      <div class="row" aria-busy=${!data}>
        <${Field} label="Task or worker" type="search" value=${filters.search} change=${(search) => filter({ search })} />
        <${Choice} label="Show" name="show" options=${{ '': 'all', unsuccessful: 'unsuccessful', live: 'live', committed: 'committed' }} />
        <${Choice} label="Sort" name="order" options=${{ '': 'unsuccessful first', longest: 'longest first', records: 'most records first' }} />
      </div>
      <${List} rows=${chosen} job=${job} />
      ${isCut ? html`<p class="quiet">${job.summarized ? 'Only the summary of this job is kept, so most of its attempts were dropped.' : `The job had ${number(job.attemptsStarted)} attempts. This list omits those that never got a slot in a finished step, all but the last 16 of a task, and those of the shortest steps of a very long job. It has at most ${number(MAX_ROWS)} rows.`}</p>` : null}
    <//>`;
}
