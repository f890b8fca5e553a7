// Why a job is slow: its flame graph, and thread dumps of its running attempts.
import { html, useMemo, useState } from '../preact.js';
import '../d3-hierarchy.js';
import { to, toLog } from '../address.js';
import { useGet } from '../api.js';
import { count, duration, share } from '../format.js';
import { Card, Choice, Command, Gaps, Table, Waiting, useWidth, whileLive } from '../parts.js';

const ROW_PIXELS = 20;
const MIN_PIXELS = 2;
/** Narrower stacks do not make the picture taller. Zooming in shows them. */
const MIN_DEEP_PIXELS = 16;

const origin = (frame) => (frame.user ? 'own' : /^(java|javax|jdk|sun|com\.sun)\./.test(frame.name) ? 'jdk' : 'engine');
export const withoutPackage = (name) => name.replace(/^([a-z_][\w$]*\.)+(?=[^.]+\.[^.]+$)/, '');

/** Builds the tree from frames in depth-first order, and gives each node its share of the width. */
function partition(frames) {
  const root = { name: 'all tasks', path: '', millis: 0, children: [] };
  const open = [root];
  for (const frame of frames) {
    const parent = open[frame.depth];
    const node = { ...frame, path: `${parent.path};${frame.name}`, children: [] };
    parent.children.push(node);
    open[frame.depth + 1] = node;
  }
  const own = (node) => Math.max(0, node.millis - node.children.reduce((sum, child) => sum + child.millis, 0));
  return d3.partition()(d3.hierarchy(root).sum(own));
}

function Flames({ profile }) {
  const root = useMemo(() => partition(profile.frames), [profile]);
  const [element, width] = useWidth();
  const [path, zoom] = useState('');
  const [pointed, point] = useState(null);
  const focus = root.find((node) => node.data.path === path) ?? root;
  const x = (at) => Math.min(width, Math.max(0, ((at - focus.x0) / (focus.x1 - focus.x0)) * width));
  const atLeast = (pixels) => focus.descendants().filter((node) => x(node.x1) - x(node.x0) >= pixels);
  const deepest = Math.max(0, ...atLeast(MIN_DEEP_PIXELS).map((node) => node.depth)) + 2;
  const shown = [...focus.ancestors().slice(1), ...atLeast(MIN_PIXELS).filter((node) => node.depth <= deepest)];
  const describe = (node) => `${node.data.name}: ${duration(node.value)}, ${share(node.value, root.value)}`;
  return html`
    <div ref=${element} class="flames" role="img" aria-label="flame graph; the table above lists the slowest lines"
      style=${{ height: (Math.max(0, ...shown.map((node) => node.depth)) + 1) * ROW_PIXELS }} onPointerLeave=${() => point(null)}>
      ${shown.map((node) => html`
        <div key=${node.data.path} class=${origin(node.data)} title=${describe(node)} onClick=${() => zoom(node.data.path)} onPointerEnter=${() => point(node)}
          style=${{ left: x(node.x0), width: x(node.x1) - x(node.x0), top: node.depth * ROW_PIXELS }}>${x(node.x1) - x(node.x0) > 36 && withoutPackage(node.data.name)}</div>`)}
    </div>
    <div class="legend">
      <span><span class="swatch own" />the job's code</span><span><span class="swatch engine" />Jangada</span><span><span class="swatch jdk" />the JDK</span>
      ${focus !== root && html`<button onClick=${() => zoom('')}>Zoom out</button>`}
    </div>
    <p class="hint quiet">${pointed ? describe(pointed) : 'Each bar is a function, as wide as its time, with the functions that it calls below it. Click one to zoom in.'}</p>`;
}

/** The profile of the step with this `entry`, or of the whole job. */
export function FlameGraph({ job, entry, aside }) {
  const { data, error } = useGet(`jobs/${job.id}/profile`, { entry }, whileLive(job, 3));
  if (!data) return html`<${Card} title="Flame graph" aside=${aside}><${Waiting} error=${error} /><//>`;
  const { profile, functions, taskMillis, gaps } = data;
  const total = profile.frames.reduce((sum, frame) => sum + (frame.depth ? 0 : frame.millis), 0);
  const source = profile.flightRecorderMillis
    ? `Java Flight Recorder sampled ${share(profile.flightRecorderMillis, total)} of it; the rest, which includes all waiting, is from thread stacks.`
    : 'It was sampled from thread stacks. Java Flight Recorder is more exact: it starts after a minute of task time on a worker, or at once with --flight-recorder.';
  return html`
    <${Card} title="Flame graph" aside=${aside}>
      ${total + functions.length > 0 && html`
        <${Table} rows=${functions.slice(0, 5)} id=${(each) => each.name} none="No sample was taken in the job's own code." columns=${[
          ["slowest lines of the job's code", (each) => html`<code title=${each.name}>${withoutPackage(each.name)}</code>`, 'plain long'],
          ['time', (each) => duration(each.millis), 'number'],
          ['share', (each) => html`<progress class="hot" value=${each.millis / taskMillis} aria-label="share of the time" />${share(each.millis, taskMillis)}`, 'plain bar'],
        ]} />`}
      ${total > 0 ? html`
        <${Flames} profile=${profile} />
        <p class="quiet">This covers ${duration(total)} of task time. ${source}</p>`
        : html`<p class="quiet">There are no samples${functions.length ? ' for a graph' : ''}${job.finishedAtMillis ? ': the tasks ran for less than 50 ms, or their workers have restarted since' : ' yet'}.</p>`}
      <${Gaps} of=${gaps} />
    <//>`;
}

export function Profile({ job, filters: { entry } }) {
  const steps = useGet(`jobs/${job.id}/graph`, {}, whileLive(job, 5)).data?.nodes.filter((node) => node.iterations) ?? [];
  const options = [['', 'all steps'], ...steps.map((node) => [String(node.step.entry), `${node.position}. ${node.title} (${node.subtitle})`])];
  return html`<${FlameGraph} job=${job} entry=${entry} aside=${steps.length > 1 && html`<${Choice} label="Step" name="entry" options=${options} />`} />`;
}

const Stack = ({ of }) => html`<pre>${of.frames.map((frame) => (frame.user ? html`<mark>${frame.text}</mark>${'\n'}` : `${frame.text}\n`))}</pre>`;

export function Threads({ job, filters: { attempt } }) {
  const [taken, takeAgain] = useState(0);
  const { data, error } = useGet(`jobs/${job.id}/threads`, { attempt }, { version: taken });
  const running = useGet('workers', {}, whileLive(job, 2)).data?.workers.flatMap((worker) => worker.running).filter((id) => id.match(/^job-\d+/)[0] === job.id) ?? [];
  const [own, ...others] = data?.threads ?? [];
  return html`
    <${Card} title="Thread dump" aside=${html`<button onClick=${() => takeAgain(taken + 1)}>Take another</button>`}>
      ${running.length > 0 && html`<p>Running: ${running.slice(0, 24).map((id) => html`<a class="slot" key=${id} href=${to(`jobs/${job.id}/threads`, { attempt: id })}>${id}</a>`)}</p>`}
      ${own && !error ? html`
        <p><a href=${toLog(data.attempt)}>${data.attempt}</a> on <a href=${to('workers', { id: data.worker })}>${data.worker}</a> is <strong>${own.state}</strong>. The job's own code is highlighted.</p>
        <${Stack} of=${own} />
        <details>
          <summary>${count(others.length, 'other thread')} of its JVM</summary>
          <div class="stack">${others.map((thread) => html`<p><strong>${thread.name}</strong> ${thread.state}</p>${thread.frames.length > 0 && html`<${Stack} of=${thread} />`}`)}</div>
        </details>
        <${Command} text="jangada jobs threads ${job.id} ${data.attempt}" />`
        : html`<${Waiting} error=${error} />`}
    <//>`;
}
