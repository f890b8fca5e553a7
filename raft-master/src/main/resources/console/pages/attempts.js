// The attempts of a job, be they 100,000: loaded in pages, then only those that changed; only the rows in sight are in the page.
import { html, useMemo, useState } from '../preact.js';
import { filter, to, toLog } from '../address.js';
import { get, now, useGet, useLoaded } from '../api.js';
import { duration, number, time } from '../format.js';
import { Card, Choice, Field, State } from '../parts.js';
import { Timeline } from './timeline.js';

const ROW_PIXELS = 32;
const ROWS_IN_PAGE = 30;
const MOST = 250000;
const NONE = [];

const length = (attempt) => (attempt.startedAtMillis ? (attempt.endedAtMillis || now()) - attempt.startedAtMillis : 0);
const isTrouble = (attempt) => attempt.endedAtMillis > 0 && attempt.state !== 'COMMITTED';
const SHOWN = new Map([['troubles', isTrouble], ['live', (attempt) => !attempt.endedAtMillis], ['committed', (attempt) => attempt.state === 'COMMITTED']]);
const ORDERS = new Map([['longest', length], ['records', (attempt) => attempt.records]]);

async function load(job, before) {
  const byId = before?.byId ?? new Map();
  const unconfirmed = new Set(before?.rows.filter((row) => !row.endedAtMillis).map((row) => row.id));
  let atMillis;
  let page = '';
  do {
    const answer = await get(`jobs/${job}/attempts`, { page, sinceMillis: before?.atMillis });
    for (const row of answer.attempts) {
      byId.set(row.id, row);
      unconfirmed.delete(row.id);
    }
    atMillis ??= answer.atMillis;
    page = answer.next;
  } while (page && byId.size < MOST);
  unconfirmed.forEach((id) => byId.delete(id)); // their step is over, and how they ended is not kept
  return { byId, atMillis, rows: [...byId.values()] };
}

function choose(rows, { show, order, search }) {
  const isShown = SHOWN.get(show) ?? (() => true);
  const chosen = rows.filter((row) => isShown(row) && (!search || row.worker === search || row.id.includes(search)));
  const measure = ORDERS.get(order);
  return measure ? chosen.sort((one, other) => measure(other) - measure(one)) : chosen.filter(isTrouble).concat(chosen.filter((row) => !isTrouble(row)));
}

function List({ rows, job }) {
  const [top, setTop] = useState(0);
  const first = Math.max(0, Math.min(top - 8, rows.length - ROWS_IN_PAGE));
  return html`
    <div>
      <div class="attempt quiet">
        <span>attempt and log</span><span>state</span><span class="wide">worker</span><span class="wide">began</span>
        <span class="number">took</span><span class="wide number">records</span>
      </div>
      <div id="attempts" class="scroller" tabindex="0" role="region" aria-label="attempts" onScroll=${(event) => setTop(Math.floor(event.target.scrollTop / ROW_PIXELS))}>
        <div style=${{ height: rows.length * ROW_PIXELS, paddingTop: first * ROW_PIXELS }}>
          ${rows.slice(first, first + ROWS_IN_PAGE).map((row) => html`
            <div class="attempt" key=${row.id}>
              <a href=${toLog(row.id)}>${row.id.replace(`${job}/`, '')}</a>
              <${State} of=${row.state} />
              <a class="wide" href=${to('workers', { id: row.worker })}>${row.worker}</a>
              <span class="wide">${row.startedAtMillis > 0 && time(row.startedAtMillis)}</span>
              <span class="number">${row.startedAtMillis > 0 && duration(length(row))}</span>
              <span class="wide number">${row.records > 0 && number(row.records)}</span>
            </div>`)}
        </div>
      </div>
    </div>`;
}

export function Attempts({ explained, filters }) {
  const { job, header } = explained;
  const { data } = useLoaded(job.id, (before) => load(job.id, before), { version: job.finishedAtMillis || header.index });
  const workers = useGet('workers', {}, { version: job.finishedAtMillis || job.attemptsStarted }).data?.workers ?? NONE;
  const rows = data?.rows ?? NONE;
  const chosen = useMemo(() => choose(rows, filters), [rows, filters.show, filters.order, filters.search]);
  const isCut = data && (job.steps || job.finishedAtMillis || rows.length >= MOST) && rows.length < job.attemptsStarted;
  return html`
    <${Card} title="Where the time went"><${Timeline} rows=${rows} workers=${workers} explained=${explained} zoom=${filters.zoom} /><//>
    <${Card} title="Attempts: ${number(chosen.length)}">
      <div class="row" aria-busy=${!data}>
        <${Field} label="Task or worker" type="search" value=${filters.search} change=${(search) => filter({ search })} />
        <${Choice} label="Show" name="show" options=${{ '': 'all', troubles: 'without result', live: 'live', committed: 'committed' }} />
        <${Choice} label="First" name="order" options=${{ '': 'troubles', longest: 'longest', records: 'most records' }} />
      </div>
      <${List} rows=${chosen} job=${job.id} />
      ${isCut ? html`<p class="quiet">${`It had ${number(job.attemptsStarted)}. The masters drop those of steps that are over, and keep 16 of a task; a page holds ${number(MOST)}. What they printed is under All logs.`}</p>` : null}
    <//>`;
}
