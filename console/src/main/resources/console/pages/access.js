// What users may read and write, and whose code is trusted.
import { html } from '../preact.js';
import { get, live, useLoaded } from '../api.js';
import { Card, Pending, Summary, Table } from '../parts.js';

const MEANINGS = { READ: 'read', WRITE: 'create outputs', TRUST: 'run code that workers cannot confine', ALL: 'name any path and run any code' };

function summary({ unenforced }) {
  return unenforced
    ? { severity: 'NOTICE', message: `No grant applies: ${unenforced}.` }
    : {
      severity: 'HEALTHY',
      message: 'Users read and write only what they own or were granted. Operators may name any path.',
      remedy: 'An operator gives a right like this:',
      command: 'jangada access grant USER read PATH',
    };
}

export function Access() {
  const { data, error } = useLoaded('grants', () => get('grants'), { version: live.status.lastEvent, seconds: 60 });
  if (!data) {
    return html`<${Pending} error=${error} />`;
  }
  return html`
    <${Summary} of=${summary(data)} />
    <${Card} title="Grants">
      <${Table} rows=${data.grants} id=${(grant) => `${grant.user} ${grant.right} ${grant.location}`} none="There are no grants." columns=${[
        ['User', (grant) => grant.user, 'long'],
        ['May', (grant) => MEANINGS[grant.right]],
        ['At and below', (grant) => grant.location, 'long'],
      ]} />
    <//>`;
}
