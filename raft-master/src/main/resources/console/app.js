// The console's layout and routing. All pages load up front, because the master that serves them may fail.
import { html, render, useEffect, useState } from './preact.js';
import { here, to } from './address.js';
import { connect, live, useLive } from './api.js';
import { duration, time, words, zone } from './format.js';
import { Pending, Verdict } from './parts.js';
import { Cluster } from './pages/cluster.js';
import { Events } from './pages/events.js';
import { Job } from './pages/job.js';
import { Jobs } from './pages/jobs.js';
import { Logs } from './pages/logs.js';
import { Masters } from './pages/masters.js';
import { Usage } from './pages/usage.js';
import { Workers } from './pages/workers.js';

const PAGES = new Map([['', Cluster], ['jobs', Jobs], ['events', Events], ['workers', Workers], ['masters', Masters], ['usage', Usage]]);

function Page({ path, filters }) {
  const [, job, logs] = /^jobs\/([\w-]+)(\/logs)?$/.exec(path) ?? [];
  const page = job ? (logs ? Logs : Job) : PAGES.get(path);
  return page
    ? html`<${page} key=${path} job=${job} filters=${filters} />`
    : html`<${Verdict} of=${{ severity: 'DEGRADED', sentence: 'There is no such page.' }} />`;
}

/** Shows a notice whenever the page does not display current data from the leader. */
function Freshness() {
  const header = live.status?.header;
  const notice = (tone, text) => html`<section class="verdict ${tone}" role="status"><p>${text}</p></section>`;
  if (live.isLost) {
    return notice('DOWN', `No master is responding; retrying.${header ? ` The data shown is from ${time(live.status.nowMillis)}.` : ''}`);
  }
  if (header?.stale) {
    const age = header.asOfMillis ? `: its last change was at ${time(header.asOfMillis)}, ${duration(live.status.nowMillis - header.asOfMillis)} ago` : '';
    return notice('DOWN', `No leader is responding. This is the local state of ${header.master}, which may be stale${age}.`);
  }
  return live.base && notice('NOTICE', html`
    The master that served this page stopped responding. The page now uses <a href="${live.base}/${location.hash}">${live.base}</a>.`);
}

function logOut() {
  delete localStorage.login;
  location.reload();
}

function switchTheme() {
  const root = document.documentElement.dataset;
  const isDark = root.theme ? root.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.theme = localStorage.theme = isDark ? 'light' : 'dark';
}

let keyBefore = '';
function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input, select')) return;
  const page = [...PAGES].find(([, component]) => component.name[0].toLowerCase() === event.key);
  if (keyBefore === 'g' && page) location.assign(to(page[0]));
  if (event.key === '/') {
    event.preventDefault();
    if (!document.querySelector('[type=search]')) location.assign(to('jobs'));
    setTimeout(() => document.querySelector('[type=search]')?.focus(), 100);
  }
  keyBefore = event.key;
}

function App() {
  const { status, isLost, refusal } = useLive();
  const [, moved] = useState({});
  const { path, filters } = here();
  const health = isLost ? 'NO_ANSWER' : (status?.verdict.severity ?? (refusal ? 'LOGGED_OUT' : 'LOADING'));
  const healthLabel = health === 'WELL' ? 'healthy' : words(health);
  useEffect(() => {
    addEventListener('hashchange', () => moved({}));
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => moved({})); // redraws the timeline
    moved({});
  }, []);
  useEffect(() => {
    document.title = `${healthLabel} · ${path || 'cluster'} · Jangada`;
  }, [health, path]);
  useEffect(() => {
    document.querySelector('main').focus();
    scrollTo(0, 0);
  }, [path, filters.id, filters.before]);
  return html`
    <header>
      <strong>Jangada</strong>
      <nav>${[...PAGES].map(([at, page]) => html`<a href=${to(at)} aria-current=${at === path.split('/')[0] ? 'page' : null}>${page.name}</a>`)}</nav>
      <a class="pulse tone ${isLost ? 'DOWN' : health}" href=${to('')} aria-live="polite">${healthLabel}</a>
      <button onClick=${switchTheme}>Theme</button>
    </header>
    <main tabindex="-1">
      <${Freshness} />
      <div class="stack warnings">${status?.warnings.map((warning) => html`<p class="tone DOWN">${warning}</p>`)}</div>
      ${status ? html`<${Page} path=${path} filters=${filters} />` : html`<${Pending} error=${refusal} />`}
    </main>
    <footer>
      <p>${status && `Cluster ${status.header.clusterId}. `}Times are in ${zone}. <a href="${live.base || '.'}/v1/openapi.json">API</a></p>
      ${localStorage.login && html`<p><button onClick=${logOut}>Log out</button></p>`}
      <p class="wide">Keys: <kbd>g</kbd> and the first letter of a page; <kbd>/</kbd> searches.</p>
    </footer>`;
}

if (localStorage.theme) document.documentElement.dataset.theme = localStorage.theme;
addEventListener('keydown', onKey);
render(html`<${App} />`, document.getElementById('app'));
connect();
