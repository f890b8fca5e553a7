// The cluster's events in a time range.
import { html } from '../preact.js';
import { filter, withFilters } from '../address.js';
import { get, live, query, useLoaded } from '../api.js';
import { Card, Choice, EventTable, Field, Gaps, Pending, Period, Verdict, period } from '../parts.js';

export function Events({ filters }) {
  const { subject, troubles, kind, before } = filters;
  const times = period(filters, '24h');
  const load = () => get('events', { ...times, subject, troubles, kind, before, limit: 200 });
  const { data, error } = useLoaded(query(filters), load, { version: live.status.lastEvent, seconds: 60 });
  const { sentence, remedy, command } = live.status.verdict;
  return html`
    <div>${data ? html`<${Verdict} of=${{ ...data.summary, remedy: `Now: ${sentence} ${remedy}`, command }} />` : html`<${Pending} error=${error} />`}</div>
    <${Period} of=${times}>
      <${Choice} label="Show" name="troubles" options=${{ '': 'everything', true: 'only problems' }} />
      <${Field} label="Job, worker or master" type="search" value=${subject} change=${(text) => filter({ subject: text.trim(), before: '' })} />
    <//>
    ${data && html`
      <${Card} title="Events, newest first">
        <${EventTable} of=${data.events} />
        ${data.more && html`<p><a href=${withFilters({ before: data.events.at(-1).sequence })}>Older events</a></p>`}
        <${Gaps} of=${data.gaps} />
      <//>`}`;
}
