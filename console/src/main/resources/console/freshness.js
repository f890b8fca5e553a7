// The notices above every page, which say how old its data is and why, whenever it is not current data from the leader.
import { html } from './preact.js';
import { hasLeader, isCurrent, live, outdatedPart } from './api.js';
import { duration, time } from './format.js';
import { LinkToMaster } from './login.js';

const Notice = ({ tone, children }) => html`<section class="summary ${tone}" role="status"><p>${children}</p></section>`;
const ago = (millis) => `${time(millis)}, ${duration(live.status.nowMillis + Date.now() - live.heardAt - millis)} ago`;

function age() {
  const { header, nowMillis } = live.status ?? {};
  if (!header) return '';
  if (!header.stale) return `The data shown is from ${ago(nowMillis)}.`;
  return `This is the local state of ${header.master}, which may be stale${header.asOfMillis ? `: its last change was at ${ago(header.asOfMillis)}` : ''}.`;
}

/** Blames the masters only if the page has asked them itself, or its server says so. */
function causeOf({ code, message, isOfMaster, runningMaster }) {
  if (runningMaster) return html`The masters do not accept this page, whose own master may have been replaced. Continue at <${LinkToMaster} origin=${runningMaster} />.`;
  if (code ? ['NOT_READY', 'NOT_LEADER'].includes(code) : isOfMaster) return 'No master is responding; retrying.';
  if (code) return `The status cannot be read: ${message}. Retrying.`;
  return html`The server of this page, ${location.host}, is not responding; the cluster may be fine. If <code>jangada console</code> or another command served it and has ended, run it again.`;
}

function Connection() {
  if (live.loss) return html`<${Notice} tone="DOWN">${causeOf(live.loss)} ${age()}<//>`;
  const handover = !hasLeader() && live.status.problems.find((problem) => problem.kind === 'HANDOVER');
  if (handover) return html`<${Notice} tone="NOTICE">${handover.message}<//>`;
  if (!hasLeader()) return html`<${Notice} tone="DOWN">No leader is responding. ${age()}<//>`;
  if (live.isSilent) return html`<${Notice} tone="DEGRADED">The answer of the cluster is overdue. ${age()}<//>`;
  return live.base && html`
    <${Notice} tone="NOTICE">The master that served this page stopped responding. The page now uses <${LinkToMaster} origin=${live.base} />.<//>`;
}

export function Freshness() {
  const { linkRefusal, caller } = live;
  const part = live.status && isCurrent() && outdatedPart();
  return html`
    <${Connection} />
    ${part && html`<${Notice} tone="DEGRADED">Part of this page is from ${ago(part.loadedAtMillis)}, and cannot be refreshed: ${part.error.message}.<//>`}
    ${linkRefusal && html`<${Notice} tone="DEGRADED">The link did not log you in: ${linkRefusal.message}.${caller?.name && ` You are still logged in as ${caller.name}.`}<//>`}`;
}
