// Keeps `live` current: it reads the stream of the cluster's status, notices silence, and fails over to another master.
import { hasLeader, live, pause, report, send, update } from './api.js';
import { checkOfferedLogin, takeLoginLink } from './login.js';

/** A status comes every second, or 1.5 seconds later if a master has just stopped answering. */
const WARNING_MILLIS = 3000;
const SILENCE_MILLIS = 12000;
const HIDDEN_MILLIS = 15000;
const POLL_MILLIS = 250;
const NEW_LOGIN = 'new login';

/** The other masters. They accept only a page of a master's own address, so there are none behind a proxy or a command. */
let otherOrigins = [];
let isOfMaster = false;
/** The servers that have failed since the last status. */
const failed = new Set();

export const originOf = (master) => master.httpAddress && new URL(`${location.protocol}//${master.httpAddress}`).origin;
export const servesPage = (master) => [location.origin, location.origin.replace('//localhost:', '//127.0.0.1:')].includes(originOf(master));

function heard(status, caller = live.caller) {
  isOfMaster ||= status.masters.some(servesPage);
  otherOrigins = isOfMaster ? status.masters.filter((master) => master.httpAddress && !servesPage(master)).map(originOf) : [];
  if (isOfMaster && !status.masters.some(servesPage)) throw new Error('the master of this page has left the group');
  failed.clear();
  live.caller = caller;
  // A handover leaves the cluster without a leader for a moment, which is no reason for an alarm.
  if (status.header.stale && live.status && hasLeader() && Date.now() - live.heardAt < WARNING_MILLIS) return;
  const hasRecovered = !status.header.stale && (!hasLeader() || status.header.term !== live.status?.header.term);
  update({ status, heardAt: Date.now(), isSilent: false, loss: null, refusal: null, recoveries: live.recoveries + (hasRecovered ? 1 : 0) });
}

/**
 * Reads the stream until the tab is hidden, because all tabs share a limit of six connections per host. It also returns when the
 * server ends the stream or has no status. The next request then tells why.
 */
async function readStream(signal) {
  const reader = (await send('stream', { signal })).body.pipeThrough(new TextDecoderStream()).getReader();
  try {
    for (let rest = ''; !document.hidden; ) {
      const { value, done } = await reader.read();
      if (done) return;
      const frames = (rest + value).split('\n\n');
      rest = frames.pop();
      const status = frames.findLast((frame) => frame.includes('\nevent: status\n'));
      if (status) heard(JSON.parse(status.slice(status.indexOf('\ndata: ') + 7)));
      else if (frames.includes(': no master answers')) return;
    }
  } finally {
    await reader.cancel();
  }
}

async function listen(turn) {
  const { signal } = turn;
  const began = Date.now();
  const watchdog = setInterval(() => {
    const silence = Date.now() - Math.max(began, live.heardAt);
    if (silence > SILENCE_MILLIS) turn.abort();
    else if (silence > WARNING_MILLIS) update({ isSilent: true });
  }, 2 * POLL_MILLIS);
  try {
    await checkOfferedLogin(signal);
    heard(...await Promise.all(['status', 'caller'].map(async (path) => (await send(path, { signal })).json())));
    await readStream(signal);
  } finally {
    clearInterval(watchdog);
  }
}

/** Returns a master that runs although it does not answer this page. It refuses the page of a master that has left the group. */
function findRunningMaster() {
  const probe = (origin) => fetch(`${origin}/livez`, { mode: 'no-cors', signal: AbortSignal.timeout(WARNING_MILLIS) }).then(() => origin);
  return Promise.any(otherOrigins.map(probe)).catch(() => '');
}

async function failOver(error) {
  const bases = ['', ...otherOrigins];
  failed.add(live.base);
  const base = bases[(bases.indexOf(live.base) + 1) % bases.length];
  update({ base, isSilent: true });
  if (base || !bases.every((each) => failed.has(each))) return pause(100);
  update({ loss: Object.assign(error, { isOfMaster, runningMaster: error.code ? '' : await findRunningMaster() }) });
  return pause(1000);
}

/** Makes one connection, and returns when the next is due. A new login aborts the `turn`. */
async function takeTurn(turn) {
  const isWanted = () => turn.signal.reason !== NEW_LOGIN;
  try {
    await listen(turn);
    const until = Date.now() + HIDDEN_MILLIS;
    do await pause(POLL_MILLIS); while (document.hidden && isWanted() && Date.now() < until);
  } catch (error) {
    if (error.status === 401) {
      update({ status: null, caller: null, isSilent: false, loss: null, refusal: error });
      while (!turn.signal.aborted) await pause(POLL_MILLIS);
    } else if (isWanted()) await failOver(error);
  }
}

export async function connect() {
  if (report) {
    if (!location.hash) location.replace(`#/${report.start}`);
    return update({ status: { header: { index: 0 }, warnings: [], problems: [], liveJobs: 0 } });
  }
  let turn;
  takeLoginLink();
  addEventListener('hashchange', () => takeLoginLink() && turn.abort(NEW_LOGIN));
  addEventListener('storage', (event) => event.key === 'login' && turn.abort(NEW_LOGIN)); // in another tab
  for (;;) {
    turn = new AbortController();
    await takeTurn(turn);
  }
}
