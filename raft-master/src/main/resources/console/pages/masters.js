// The masters, or with ?id= one of them.
import { html, useState } from '../preact.js';
import { to } from '../address.js';
import { live, pause, post } from '../api.js';
import { number, time } from '../format.js';
import { Action, Card, Command, Field, LatestEvents, Pending, State, Table, VerdictOn, disk, heap } from '../parts.js';

const CHANGE_TRIES = 120;
const known = (cell) => (master) => master.alive && cell(master);
const millis = (seconds) => `${(seconds * 1000).toFixed(1)} ms`;

export function masterColumns() {
  const committed = Math.max(...live.status.masters.map((master) => master.commitIndex));
  return [
    ['master', (master) => html`<a href=${to('masters', { id: master.id })}>${master.id}</a>`, 'plain long'],
    ['role', (master) => html`<${State} of=${master.role} />`, 'plain'],
    ['term', known((master) => master.term), 'number'],
    ['behind by', known((master) => number(Math.max(0, committed - master.appliedIndex))), 'number'],
  ];
}

/** A change is asked for until it is done; the leader may change meanwhile. */
async function change(parameters, say) {
  for (let tries = 0; tries < CHANGE_TRIES; tries++) {
    const { done, state } = await post('masters', parameters).catch((error) => (error.status < 500 ? Promise.reject(error) : { state: error.message }));
    if (done) return;
    say(state);
    await pause(500);
  }
  throw new Error('it has taken a minute; it can be asked for again');
}

function Replace({ old }) {
  const [text, setText] = useState('');
  const [, id, raft, api, http] = /^([\w.-]+)=([^/\s]+)\/([^/\s]+)(?:\/([^/\s]+))?$/.exec(text.trim()) ?? [];
  const replace = async (say) => {
    if (!id || live.status.masters.some((master) => master.id === id && (id === old || master.apiAddress !== api))) {
      throw new Error('name a master with a new id, as ID=RAFT/API/HTTP');
    }
    await change({ 'add.id': id, 'add.raftAddress': raft, 'add.apiAddress': api, 'add.httpAddress': http }, say);
    await change({ remove: old }, say);
    location.assign(to('masters'));
  };
  return html`
    <${Card} title="Replace ${old}">
      <p>Start a master with a new id, an empty directory and <code>--join</code>. It is added, and then ${old} is removed; jobs go on.</p>
      <div class="row">
        <${Field} label="The new one: ID=RAFT/API/HTTP" name="successor" size="56" change=${setText} />
        <${Action} label="Replace" question="Replace ${old}? It can never come back." act=${replace} />
      </div>
      <${Command} text="jangada masters replace ${old} ${id ? text : 'NEW=RAFT/API/HTTP'}" />
    <//>`;
}

const about = (master) => (master.alive ? `Version ${master.version}, log format ${master.agreedFormat}, started ${time(master.startedAtMillis)}, heap ${heap(master.resources) ?? 'not told'}. ` : '');

export function Masters({ filters: { id } }) {
  const { masters, margins, header } = live.status;
  const shown = masters.filter((master) => !id || master.id === id);
  if (id && !shown.length) return html`<${Pending} error=${{ message: `there is no master ${id}` }} />`;
  const subject = id ? `master/${id}` : 'master';
  const lead = (master) => html`<${Action} label="Let it lead" question="Hand leadership to ${master.id}? Jobs go on." act=${() => post(`masters/${master.id}/lead`)} />`;
  return html`
    <${VerdictOn} subject=${subject} otherwise=${id ? `Master ${id} answers and keeps up.` : `${header.leaderId} leads, and every master keeps up.`} />
    <${Card} title=${id ? `Master ${id}` : 'Masters'}>
      <${Table} rows=${shown} note=${(master) => html`<p class="quiet">${about(master)}${master.certificate && `Certificate of ${time(master.certificate.issuedAtMillis)}, good until ${time(master.certificate.endsAtMillis)}. `}API ${master.apiAddress}, raft ${master.raftAddress}.</p>`} columns=${[
        ...masterColumns(),
        ['sync, median', known((master) => millis(master.syncP50Seconds)), 'number'],
        ['sync, 99 %', known((master) => millis(master.syncP99Seconds)), 'number'],
        ['elections', known((master) => master.elections), 'number'],
        ['snapshot', known((master) => (master.snapshotIndex ? `at entry ${number(master.snapshotIndex)}` : 'none yet'))],
        ['disk free', (master) => disk(master.resources)],
        ['action', (master) => master.role === 'FOLLOWER' && lead(master), 'plain long'],
      ]} />
      <p>${margins[0]} ${!id && 'To replace one, open it.'}</p>
    <//>
    <${LatestEvents} title="What happened" subject=${subject} />
    ${id && html`<${Replace} key=${id} old=${id} />`}`;
}
