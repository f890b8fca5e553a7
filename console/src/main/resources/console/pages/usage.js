// Slot time by submitter, label or job.
import { html } from '../preact.js';
import { to } from '../address.js';
import { get, live, now, query, useLoaded } from '../api.js';
import { duration, time } from '../format.js';
import { Card, Choice, HOUR, Pending, Period, SERIES_HUES, Table, Summary, period } from '../parts.js';

const BARS = 60;

function Bars({ shares, times }) {
  const first = Math.floor(times.fromMillis / HOUR) * HOUR;
  const span = Math.max(1, (times.toMillis || now()) - first);
  const hours = [1, 3, 6, 12, 24].find((each) => span / HOUR / each <= BARS) ?? Math.ceil(span / HOUR / BARS);
  const bars = Array.from({ length: Math.ceil(span / HOUR / hours) }, () => shares.map(() => 0));
  shares.forEach((share, index) => Object.entries(share.hours).forEach(([hour, millis]) => {
    const bar = bars[Math.floor((hour - first) / HOUR / hours)];
    if (bar) bar[index] += millis;
  }));
  const highest = Math.max(1, ...bars.map((bar) => bar.reduce((sum, millis) => sum + millis, 0)));
  return html`
    <p class="quiet">Each bar covers ${hours} h; the tallest represents ${duration(highest)}.</p>
    <div class="bars" role="img" aria-label="slot time over time; the table below has the sums">
      ${bars.map((bar, at) => html`
        <div>${bar.map((millis, index) => millis > 0 && html`
          <span class="hue-${SERIES_HUES[index]}" style=${{ height: `${(100 * millis) / highest}%` }}
            title="${shares[index].name}: ${duration(millis)} from ${time(first + at * hours * HOUR)}" />`)}</div>`)}
    </div>
    <div class="ends quiet"><span>${time(first)}</span><span>${time(first + bars.length * hours * HOUR)}</span></div>`;
}

export function Usage({ filters }) {
  const times = period(filters, '7d');
  const load = () => get('usage', { ...times, by: filters.by });
  const { data, error } = useLoaded(query(filters), load, { version: live.status.lastEvent, seconds: live.status.liveJobs ? 10 : 300 });
  const coloured = data?.shares.slice(0, SERIES_HUES.length);
  const named = (share) => html`
    ${coloured.includes(share) && html`<span class="swatch hue-${SERIES_HUES[coloured.indexOf(share)]}" />`}
    ${share.name === '(none)' ? share.name : html`<a href=${to('jobs', { search: share.name })}>${share.name}</a>`}`;
  return html`
    <div>${data ? html`<${Summary} of=${{ severity: 'NOTICE', message: data.summary }} />` : html`<${Pending} error=${error} />`}</div>
    <${Period} of=${times}><${Choice} label="By" name="by" options=${{ '': 'submitter', label: 'label', job: 'job' }} /><//>
    ${data?.shares.length > 0 && html`
      <${Card} title="Slot time">
        <${Bars} shares=${coloured} times=${times} />
        <${Table} rows=${data.shares} id=${(share) => share.name} columns=${[
          [filters.by ?? 'submitter', named, 'plain long'],
          ['slot time', (share) => duration(share.slotMillis), 'number'],
          ['share', (share) => `${Math.floor((100 * share.slotMillis) / data.slotMillis)} %`, 'number'],
          ['a recent job', (share) => html`<a href=${to(`jobs/${share.lastJob}`)}>${share.lastJob}</a>`],
        ]} />
        <p class="quiet">
          ${`The period is widened to whole hours, and failed attempts are included.${filters.by === 'label' ? ' A job counts for each of its labels.' : ''}`}
          ${data.retainedSinceMillis > times.fromMillis && ` There is no data from before ${time(data.retainedSinceMillis)}.`}
        </p>
      <//>`}`;
}
