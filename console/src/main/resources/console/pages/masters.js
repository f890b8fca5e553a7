// The masters, or with ?id= one of them.
import { html, useState } from '../preact.js';
import { to } from '../address.js';
import { live, may, pause, post } from '../api.js';
import { History } from '../charts.js';
import { originOf, servesPage } from '../connection.js';
import { number, time } from '../format.js';
import { LinkToMaster } from '../login.js';
import { Action, Card, Command, Field, LatestEvents, State, Summary, SummaryOn, Table, disk, heap } from '../parts.js';

const CHANGE_TRIES = 120;
const known = (cell) => (master) => master.alive && cell(master);
const millis = (seconds) => `${(seconds * 1000).toFixed(1)} ms`;

export function masterColumns() {
  const committed = Math.max(...live.status.masters.map((master) => master.commitIndex));
  return [
    ['master', (master) => html`<a href=${to('masters', { id: master.id })}>${master.id}</a>`, 'plain long'],
    ['role', (master) => html`<${State} of=${master.alive ? master.role : 'UNREACHABLE'} />`, 'plain'],
    ['term', known((master) => master.term), 'number'],
    ['behind by', known((master) => number(Math.max(0, committed - master.appliedIndex))), 'number'],
  ];
}

/** Repeats a membership request until it is done. The leader may change in the meantime. */
async function change(parameters, say) {
  for (let tries = 0; tries < CHANGE_TRIES; tries++) {
    const { done, state } = await post('masters', parameters).catch((error) => (error.status < 500 ? Promise.reject(error) : { state: error.message }));
    if (done) return;
    say(state);
    await pause(500);
  }
  throw new Error('the change did not finish within a minute; it is safe to try again');
}

const shellWord = (text) => (/^[\w./:=-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

function Replace({ old, onBegin }) {
  const [text, setText] = useState('');
  const [, id, raft, api, http] = /^([\w.-]+)=([^/\s]+)\/([^/\s]+)(?:\/([^/\s]+))?$/.exec(text.trim()) ?? [];
  const replace = async (say) => {
    if (!id) throw new Error('name the new master as ID=RAFT/API/HTTP');
    onBegin();
    await change({ 'add.id': id, 'add.raftAddress': raft, 'add.apiAddress': api, 'add.httpAddress': http, replaces: old }, say);
    if (id !== old) await change({ remove: old }, say);
    location.assign(to('masters'));
  };
  // The masters refuse the page of a master that has left the group, so that page could not finish the replacement.
  const isOwn = live.status.masters.some((master) => master.id === old && servesPage(master));
  const other = live.status.masters.find((master) => master.id !== old && master.alive && master.httpAddress);
  return html`
    <${Card} title="Replace ${old}">
      <p>Start a master with an empty directory and <code>--join</code>. It may have the id and the addresses of ${old}. Jobs keep running.</p>
      ${isOwn ? html`<p>This page comes from ${old}. ${other ? html`Replace it at <${LinkToMaster} origin=${originOf(other)} />, or run:` : 'To replace it, run:'}</p>` : html`
        <div class="row">
          <${Field} label="New master: ID=RAFT/API/HTTP" name="successor" size="56" value=${text} change=${setText} />
          <${Action} label="Replace" question="Replace ${old}? Its directory cannot be used afterwards." act=${replace} />
        </div>`}
      <${Command} text="jangada masters replace ${old} ${id ? shellWord(text.trim()) : 'NEW=RAFT/API/HTTP'}" />
    <//>`;
}

const about = (master) => (master.alive ? `Version ${master.version}, log format ${master.agreedFormat}, started ${time(master.startedAtMillis)}, heap ${heap(master.resources) ?? 'unknown'}. ` : '');

function Members({ filters }) {
  const { id } = filters;
  const { masters, margins, header } = live.status;
  const shown = masters.filter((master) => !id || master.id === id);
  const subject = id ? `master/${id}` : 'master';
  const lead = (master) => html`<${Action} label="Make leader" question="Transfer leadership to ${master.id}? Jobs keep running." act=${() => post(`masters/${master.id}/lead`)} />`;
  return html`
    <${SummaryOn} subject=${subject} otherwise=${id ? `Master ${id} is responding and up to date.` : `${header.leaderId} is the leader, and all masters are up to date.`} />
    <${Card} title=${id ? `Master ${id}` : 'Masters'}>
      <${Table} rows=${shown} note=${(master) => html`<p class="quiet">${about(master)}${master.certificate && `Certificate issued ${time(master.certificate.issuedAtMillis)}, valid until ${time(master.certificate.expiresAtMillis)}. `}API ${master.apiAddress}, Raft ${master.raftAddress}.</p>`} columns=${[
        ...masterColumns(),
        ['sync, median', known((master) => millis(master.syncP50Seconds)), 'number'],
        ['sync, p99', known((master) => millis(master.syncP99Seconds)), 'number'],
        ['elections', known((master) => master.elections), 'number'],
        ['snapshot', known((master) => (master.snapshotIndex ? `at entry ${number(master.snapshotIndex)}` : 'none yet'))],
        ['disk free', (master) => disk(master.resources)],
        ...(may('TransferLeadership') ? [['action', (master) => master.role === 'FOLLOWER' && lead(master), 'plain long']] : []),
      ]} />
      <p>${margins[0]} ${!id && may('ChangeMasters') && 'To replace a master, open its page.'}</p>
    <//>
    <${History} title=${id ? 'Metrics' : 'Metrics by master'} subject=${subject} filters=${filters} />
    <${LatestEvents} title="Recent events" subject=${subject} />`;
}

/** The page of a master outlasts its replacement, so that its progress and its errors can be seen. */
export function Masters({ filters }) {
  const { id } = filters;
  const [replaced, setReplaced] = useState('');
  const ids = live.status.masters.map((master) => master.id);
  const isKnown = !id || ids.includes(id);
  return html`
    ${isKnown ? html`<${Members} filters=${filters} />` : html`
      <${Summary} of=${{ severity: 'NOTICE', message: `${id} is not in the group. The masters are ${ids.join(', ')}.` }}><p><a href=${to('masters')}>All masters</a></p><//>`}
    ${id && (isKnown || id === replaced) && may('ChangeMasters') && html`<${Replace} key=${id} old=${id} onBegin=${() => setReplaced(id)} />`}`;
}
