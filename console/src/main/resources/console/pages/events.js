// The cluster's events in a time range.
import { html } from '../preact.js';
import { filter, pageStarts, withFilters } from '../address.js';
import { get, isCurrent, live, query, useLoaded } from '../api.js';
import { Card, Choice, EventTable, Field, Gaps, Pager, Pending, Period, Summary, period } from '../parts.js';

export function Events({ filters }) {
  const { subject, search, problemsOnly, kind } = filters;
  const times = period(filters, '24h');
  const load = () => get('events', { ...times, subject, search, problemsOnly, kind, before: pageStarts().at(-1), limit: 200 });
  const { data, error } = useLoaded(query(filters), load, { version: live.status.lastEvent, seconds: 60 });
  const { message, remedy, command } = live.status.summary;
  return html`
    <div>${data ? html`<${Summary} of=${{ ...data.summary, remedy: `${isCurrent() ? 'Now' : 'Last known'}: ${message} ${remedy}`, command }} />` : html`<${Pending} error=${error} />`}</div>
    <${Period} of=${times}>
      <${Choice} label="Show" name="problemsOnly" options=${{ '': 'everything', true: 'only problems' }} />
      <${Field} label="Id, name, submitter or kind" type="search" value=${search} change=${(text) => filter({ search: text.trim(), before: '' })} />
      ${(subject || kind) && html`<p>Only <strong>${[subject, kind].filter(Boolean).join(', ')}</strong>. <a href=${withFilters({ subject: '', kind: '', before: '' })}>Show all</a></p>`}
    <//>
    ${data && html`
      <${Card} title="Events, newest first">
        <${EventTable} of=${data.events} />
        <${Pager} things="events" next=${data.more && data.events.at(-1).sequence} />
        <${Gaps} of=${data.gaps} />
      <//>`}`;
}
