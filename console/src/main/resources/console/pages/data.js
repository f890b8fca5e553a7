// The data sets of the cluster's warehouse, and the first records of a data set or an output.
import { html } from '../preact.js';
import { to } from '../address.js';
import { live, report, useGet } from '../api.js';
import { bytes, count, number, time } from '../format.js';
import { Card, Facts, Gaps, Pending, Table, Summary, Waiting, outputText } from '../parts.js';

const isNumeric = (table, column) => table.rows.every((row) => /^(-?\d[\d.E-]*|NaN|-?Infinity|)$/.test(row.cells[column]));

const Records = ({ of }) => html`
  ${of.name && html`<h3>${of.name}</h3>`}
  ${of.rows.length > 0 && html`
    <div class="sheet" tabindex="0" role="region" aria-label="first records ${of.name}">
      <table>
        <thead><tr>${of.columns.map((name, at) => html`<th class=${isNumeric(of, at) ? 'number' : ''}>${name}${of.types?.[at] && html`<div class="type">${of.types[at]}</div>`}</th>`)}</tr></thead>
        <tbody>${of.rows.map((row) => html`<tr>${row.cells.map((cell, at) => html`<td class=${isNumeric(of, at) ? 'number' : ''}>${row.missing?.includes(at) ? html`<i class="missing">missing</i>` : cell}</td>`)}</tr>`)}</tbody>
      </table>
    </div>`}
  ${of.gaps?.length > 0 && html`<p class="quiet">${of.gaps.join(' ')}</p>`}
  ${(of.error || !(of.rows.length || of.gaps?.length)) && html`<p class="quiet">${of.error ? `No further records can be shown: ${of.error}.` : 'There are no records.'}</p>`}`;

/** Reads from the storage again after an event, such as the end of a job, and every `seconds`, because other programs write too. */
const useStored = (path, seconds, version = '') => useGet(path, {}, { version: `${version} ${live.status.lastEvent}`, restSeconds: 3, seconds: report ? 0 : seconds });

function Preview({ title, path, facts, job, version }) {
  const { data, error } = useStored(path, 60, version);
  return html`
    <${Card} title=${title}>
      <${Facts} of=${[...facts, ['schema', data?.types.length && data.types.map((type) => html`<div><code>${type}</code></div>`)]]} />
      ${data?.job && data.job !== job && html`<p class="tone DEGRADED">${data.job} has replaced this output since. These are its records.</p>`}
      ${job && data && !data.job && html`<p class="quiet">This directory has no manifest, so another program may have changed it since.</p>`}
      ${data ? data.tables.map((table) => html`<${Records} of=${table} />`) : html`<${Waiting} error=${error} />`}
      <${Gaps} of=${data?.gaps ?? []} />
      ${data?.tables.length === 0 && html`<p class="quiet">There are no records.</p>`}
    <//>`;
}

export function Output({ job }) {
  const total = (measure) => job.parts.reduce((sum, part) => sum + part[measure], 0);
  const written = job.parts.length && `${count(total('records'), 'record')}, ${bytes(total('bytes'))}, in ${count(job.parts.length, 'part')}`;
  return html`<${Preview} title="First records of the output" path="jobs/${job.id}/output" job=${job.id} version=${job.finishedAtMillis} facts=${[['path', outputText(job.output)], ['written', written]]} />`;
}

export function Data({ filters: { id } }) {
  const { data, error } = useStored('data', id ? 10 : 60);
  if (!data) return html`<${Pending} error=${error} />`;
  const { dataSets, warehouse, more } = data;
  const summary = warehouse
    ? { message: `The warehouse has ${count(dataSets.length + more, 'data set')}.`, ...(!dataSets.length && { remedy: 'A job creates one with --output data:NAME. To store files as one:', command: 'jangada data put NAME FILE' }) }
    : { message: 'This cluster has no warehouse for data sets.', remedy: "Start the masters with --warehouse. The output of a job is on that job's page." };
  const chosen = dataSets.find((each) => each.name === id);
  return html`
    <${Summary} of=${{ severity: 'NOTICE', ...summary }} />
    ${id && html`<${Preview} key=${id} title="First records of ${id}" path="data/${encodeURIComponent(id)}" version=${chosen?.version} facts=${[['version', chosen?.version]]} />`}
    ${dataSets.length > 0 && html`
      <${Card} title="Data sets">
        <${Facts} of=${[['location', warehouse]]} />
        <${Table} rows=${dataSets} id=${(each) => each.name} columns=${[
          ['name', (each) => (each.mayPreview ? html`<a href=${to('data', { id: each.name })}>${each.name}</a>` : each.name), 'plain long'],
          ['keys', (each) => each.keyType, 'long'],
          ['values', (each) => each.valueType, 'long'],
          ['records', (each) => `${each.runs > 1 ? 'at most ' : ''}${number(each.records)}`, 'number'],
          ['size', (each) => bytes(each.bytes), 'number'],
          ['written', (each) => time(each.writtenAtMillis)],
          ['owner', (each) => each.owner.split('@')[0] || null, 'long'],
        ]} />
        ${more > 0 && html`<p class="quiet">jangada data list lists the other ${number(more)}.</p>`}
        ${dataSets.some((each) => !each.mayPreview) && html`<p class="quiet">Only its owner, operators and users with a grant may preview a data set.</p>`}
      <//>`}`;
}
