// The URL holds the whole view state, so that any view can be shared as a link: #/jobs?state=FAILED.
import { query } from './api.js';

export function here() {
  const [path, search] = location.hash.replace(/^#\/?/, '').split('?');
  return { path, filters: Object.fromEntries(new URLSearchParams(search)) };
}

export const to = (path, filters = {}) => `#/${path}${query(filters)}`;
export const withFilters = (change) => to(here().path, { ...here().filters, ...change });
export const filter = (change) => location.assign(withFilters(change));

/** Links to the log of an attempt, such as job-7-2/map/3/0 in the second step of job-7. */
export const toLog = (attempt) => to(`jobs/${attempt.match(/^job-\d+/)[0]}/logs`, { attempt });

/** Links to the page of a subject such as worker/w1. */
export function toSubject(subject) {
  const [kind, id] = subject.split('/');
  return kind === 'job' ? to(`jobs/${id}`) : to(kind && `${kind}s`, { id });
}
