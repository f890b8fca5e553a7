// The URL holds the whole view state, so that any view can be shared as a link: #/jobs?state=FAILED.
import { may, query, report } from './api.js';

export function here() {
  const [path, search] = location.hash.replace(/^#\/?/, '').split('?');
  return { path, filters: Object.fromEntries(new URLSearchParams(search)) };
}

// A link whose address is null is plain text. So a page that cannot be shown has no address, and nothing links to it.
export const to = (path, filters = {}) => (report && !`${path}/`.startsWith(`jobs/${report.job}/`) ? null : `#/${path}${query(filters)}`);
export const withFilters = (change) => to(here().path, { ...here().filters, ...change });
export const filter = (change) => location.assign(withFilters(change));

/** Links to the log of an attempt, such as job-7-2/map/3/0 in the second step of job-7, or to the logs of a step. */
export function toLog(attempt) {
  const [id] = attempt.match(/^job-\d+/);
  return may('GetJobLogs', { id }) ? to(`jobs/${id}/logs`, { attempt }) : null;
}

/** The filter `before` of a list has the starts of the pages that led to the current one, so that there is a way back. */
export const pageStarts = () => here().filters.before?.split(',') ?? [];

/** Links to the page of a subject such as worker/w1. */
export function toSubject(subject) {
  const [kind, id] = subject.split('/');
  return kind === 'job' ? to(`jobs/${id}`) : to(kind && `${kind}s`, { id });
}
