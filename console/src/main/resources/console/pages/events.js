// The cluster's events in a time range.
import { html } from '../preact.js';
import { filter, withFilters } from '../address.js';
import { get, live, query, useLoaded } from '../api.js';
import { Card, Choice, EventTable, Field, Gaps, Pending, Period, Summary, period } from '../parts.js';

export function Events({ filters }) {
  const { subject, problemsOnly, kind, before } = filters;
  const times = period(filters, '24h');
  const load = () => get('events', { ...times, subject, problemsOnly, kind, before, limit: 200 });
  const { data, error } = useLoaded(query(filters), load, { version: live.status.lastEvent, seconds: 60 });
  const { message, remedy, command } = live.status.summary;
  return html`
    <div>${data ? html`<${Summary} of=${{ ...data.summary, remedy: `Now: ${message} ${remedy}`, command }} />` : html`<${Pending} error=${error} />`}</div>
    <${Period} of=${times}>
      <${Choice} label="Show" name="problemsOnly" options=${{ '': 'everything', true: 'only problems' }} />
      <${Field} label="Job, worker or master" type="search" value=${subject} change=${(text) => filter({ subject: text.trim(), before: '' })} />
    <//>
    ${data && html`
      <${Card} title="Events, newest first">
        <${EventTable} of=${data.events} />
        ${data.more && html`<p><a href=${withFilters({ before: data.events.at(-1).sequence })}>Older events</a></p>`}
        <${Gaps} of=${data.gaps} />
      <//>`}`;
}
