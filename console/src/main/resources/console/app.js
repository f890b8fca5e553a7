// The console's layout and routing. All pages load up front, because the master that serves them may fail.
import { html, render, useEffect, useState } from './preact.js';
import { here, to } from './address.js';
import { isCurrent, live, may, report, useLive } from './api.js';
import { connect } from './connection.js';
import { clock, day, words, zone } from './format.js';
import { Freshness } from './freshness.js';
import { logOut } from './login.js';
import { Pending, Summary } from './parts.js';
import { Access } from './pages/access.js';
import { Cluster } from './pages/cluster.js';
import { Data } from './pages/data.js';
import { Events } from './pages/events.js';
import { Job } from './pages/job.js';
import { Jobs } from './pages/jobs.js';
import { Logs } from './pages/logs.js';
import { Masters } from './pages/masters.js';
import { Usage } from './pages/usage.js';
import { Workers } from './pages/workers.js';

const LOGO = document.querySelector('link[rel=icon]').href;
const PAGES = new Map([['', Cluster], ['jobs', Jobs], ['data', Data], ['events', Events], ['workers', Workers], ['masters', Masters], ['usage', Usage], ['access', Access]]);

function Page({ path, filters }) {
  const [, job, view = ''] = /^jobs\/([\w-]+)(?:\/(tasks|details|logs|profile|threads|output|steps\/\d+))?$/.exec(path) ?? [];
  const page = job ? (view === 'logs' && filters.attempt ? Logs : Job) : !report && PAGES.get(path);
  return page
    ? html`<${page} key=${job ?? path} job=${job} view=${view} filters=${filters} />`
    : html`<${Summary} of=${{ severity: 'DEGRADED', message: report ? `This report contains only the pages of ${report.job}.` : 'There is no such page.' }} />`;
}

function switchTheme() {
  const root = document.documentElement.dataset;
  const isDark = root.theme ? root.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.theme = isDark ? 'light' : 'dark';
  if (!report) localStorage.theme = root.theme;
  dispatchEvent(new Event('themechange'));
}

let keyBefore = '';
function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || report || event.target.matches('input, select')) return;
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
  const { status, caller, isSilent, refusal } = useLive();
  const [, moved] = useState({});
  const { path, filters } = here();
  const health = isSilent ? 'NO_ANSWER' : (status?.summary?.severity ?? (refusal ? 'LOGGED_OUT' : 'LOADING'));
  const healthLabel = words(health);
  useEffect(() => {
    addEventListener('hashchange', () => moved({}));
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => moved({})); // redraws the canvases
    addEventListener('themechange', () => moved({}));
    moved({});
  }, []);
  useEffect(() => {
    document.title = report ? `${report.job} · Jangada report` : `${healthLabel} · ${path || 'cluster'} · Jangada`;
  }, [health, path]);
  useEffect(() => {
    document.querySelector('main').focus();
    scrollTo(0, 0);
  }, [path, filters.id, filters.before]);
  return html`
    <header>
      <strong><img src=${LOGO} alt="" width="28" height="28" />Jangada</strong>
      ${report ? html`<a class="pulse" href=${to(`jobs/${report.job}`)}>Report of ${report.job}</a>` : html`
        <nav aria-label="pages">
          ${[...PAGES].filter(([, page]) => page !== Data || may('ListDataSets')).map(([at, page]) => html`<a href=${to(at)} aria-current=${at === path.split('/')[0] ? 'page' : null}>${page.name}</a>`)}
        </nav>
        <a class="pulse tone ${live.loss ? 'DOWN' : isSilent ? 'DEGRADED' : health}" href=${to('')} aria-live="polite">${healthLabel}</a>
        ${caller?.name && html`<span id="caller">${caller.name} <span class="quiet wide">(${caller.role})</span></span>`}`}
      <button onClick=${switchTheme}>Theme</button>
    </header>
    <main tabindex="-1" class=${isCurrent() ? '' : 'outdated'}>
      <${Freshness} />
      <div class="stack warnings">${!status?.header.clusterId?.startsWith('embedded-') && status?.warnings.map((warning) => html`<p class="tone DEGRADED">${warning}</p>`)}</div>
      ${status ? html`<${Page} key="${caller?.name} ${caller?.role}" path=${path} filters=${filters} />` : html`<${Pending} error=${refusal} />`}
    </main>
    <footer>
      ${report ? html`<p>Written ${day(report.atMillis)} ${clock(report.atMillis)}. Times are in ${zone}.</p>` : html`
        <p>${status && `Cluster ${status.header.clusterId}. `}Times are in ${zone}. <a href="${live.base || '.'}/v1/openapi.json">API</a></p>
        ${localStorage.login && html`<p><button onClick=${logOut}>Log out</button></p>`}
        <p class="wide">Keys: <kbd>g</kbd> and the first letter of a page; <kbd>/</kbd> searches.</p>`}
    </footer>`;
}

if (!report && localStorage.theme) document.documentElement.dataset.theme = localStorage.theme;
addEventListener('keydown', onKey);
render(html`<${App} />`, document.getElementById('app'));
connect();
