// Why a job failed: the exception, the line of the job's code, the record and the stack trace.
import { html } from '../preact.js';
import { withoutEscapes } from '../format.js';
import { Fix, Linked } from '../parts.js';

const PYTHON_LIBRARY = /[/\\](lib[/\\]python|site-packages)/i;
const PYTHON_FRAME = /^ {2}File "(.*)", line (\d+), in (.*)\n(?: {4}(.*)\n)?/gm;

/** The exceptions of this package only report that a command or a script failed. Its log says more than their stacks. */
const PIPE_PACKAGE = 'dev.jangada.pipe.';
const LIBRARY = /^(java|javax|jdk|sun|com\.sun|kotlin|scala|dev\.jangada(?!\.examples))\./;

const frameText = ({ className, method, file, line }) => `${className}.${method}(${file || 'Unknown Source'}${line > 0 ? `:${line}` : ''})`;
const thrownText = ({ className, exceptionMessage }) => className + (exceptionMessage ? `: ${exceptionMessage}` : '');

/** A log marks the frames of the job's jars with "job//". Without that mark, the package decides. */
function ofJava(chain, log) {
  const isOwn = (frame) => log.includes(`job//${frame.className}.`) || !LIBRARY.test(frame.className);
  const frame = chain.toReversed().flatMap((thrown) => thrown.frames).find(isOwn);
  return {
    type: chain[0].className,
    text: chain[0].exceptionMessage,
    cause: chain.length > 1 && thrownText(chain.at(-1)),
    source: frame && { place: `${frame.file}:${frame.line}`, method: `${frame.className.replace(/.*\./, '')}.${frame.method}` },
    trace: chain.flatMap((thrown, at) => [
      { text: `${at ? 'Caused by: ' : ''}${thrownText(thrown)}` },
      ...thrown.frames.map((each) => ({ text: `    at ${frameText(each)}`, isOwn: isOwn(each) })),
    ]),
  };
}

/** The process of a Python job prints its traceback to the log, in Python's own format. */
function ofPython(log) {
  const [traceback] = /^Traceback \(most recent call last\):\n(?: .*\n)*.*(?:\n\n(?:During handling|The above exception).*\n\nTraceback.*\n(?: .*\n)*.*)*(?![^]*^Traceback )/m.exec(log) ?? [];
  if (!traceback) return null;
  const lines = traceback.split('\n');
  const [, type, text] = /^([\w.]+)(?:: (.*))?$/.exec(lines.at(-1)) ?? [];
  const [, file, line, method, code] = [...traceback.matchAll(PYTHON_FRAME)].findLast((each) => !PYTHON_LIBRARY.test(each[1])) ?? [];
  return {
    type,
    text,
    source: file && { place: `${file.replace(/.*[/\\]/, '')}:${line}`, method, code },
    trace: lines.map((each) => ({ text: each, isOwn: each.startsWith(`  File "${file}"`) })),
  };
}

export const isScript = (job) => job.program.className === 'dev.jangada.scripts.ScriptJob';

/** Returns the arguments that the user gave. The others of a script's job carry its plan, which the graph shows. */
export const argumentsOf = (job) => (isScript(job)
  ? job.arguments.filter(({ key }) => key.startsWith('script.arg.')).map(({ value }) => value.replace('=', ' = '))
  : job.arguments.map(({ key, value }) => `${key} = ${value}`));

/** Returns the task whose error failed a job, or null if the job has stopped for another reason. */
function failedTask({ failure, taskError }) {
  const task = failure?.taskFailed;
  if (!['PERMANENT_FAILURE', 'FAILURE_BUDGET_SPENT'].includes(task?.limit) || failure.outcomeUnknown) return null;
  const { job, stage, index, number } = task.attempt;
  return {
    isPermanent: task.limit === 'PERMANENT_FAILURE',
    times: task.limit === 'PERMANENT_FAILURE' ? 1 : task.count,
    attempt: `${job}/${stage.toLowerCase()}/${index}/${number}`,
    worker: task.worker.worker,
    message: taskError,
  };
}

/** Returns why a job has stopped, with the error of a failed task before the name of its attempt. */
export function reasonOf(job) {
  const task = failedTask(job);
  if (!task) return job.reason;
  return `${task.message} (${task.times > 1 ? `failed ${task.times} times, last as` : 'in'} ${task.attempt} on ${task.worker})`;
}

/** Returns the parts of the failure of a job, or null unless one of its attempts failed it. */
export function failureOf(job) {
  const task = failedTask(job);
  if (!task) return null;
  const log = withoutEscapes(job.failureLogTail ?? '');
  const chain = job.failureException?.exceptions ?? [];
  const isOfProcess = !chain.length || chain.some((each) => each.className.startsWith(PIPE_PACKAGE));
  const thrown = isOfProcess ? ofPython(log) : ofJava(chain, log);
  // Jangada itself has refused, as for an output that exists. Its message says what to do, and its stack would not help.
  const isRefusal = task.isPermanent && !thrown?.source && chain[0]?.className.startsWith('dev.jangada.');
  return { ...task, place: job.failureRecord, record: job.failureException?.recordText, log, ...(!isRefusal && thrown) };
}

const Scrolled = ({ label, children }) => html`<pre class="trace" tabindex="0" role="region" aria-label=${label}>${children}</pre>`;

export function Failure({ job, summary }) {
  const failure = failureOf(job);
  if (!failure) return null;
  const { times, attempt, worker, message, log, type, text, cause, source, place, record, trace } = failure;
  const given = argumentsOf(job);
  const parts = [
    ['exception', 'Exception', type && html`<p class="exception"><strong>${type}</strong>${text && `: ${text}`}</p>${cause && html`<p>Caused by <code>${cause}</code></p>`}`],
    ['error', 'Error', !(type && place) && message !== text && message],
    ['source', 'Source line', source && html`<p><strong>${source.place}</strong>${source.method && html` <span class="quiet">in ${source.method}</span>`}</p>${source.code && html`<pre>${source.code}</pre>`}`],
    ['record', 'Record', (record || place) && html`${record && html`<pre>${record}</pre>`}${place && html`<p><code>${place}</code></p>`}`],
    ['arguments', 'Arguments', given.length > 0 && given.map((each) => html`<p><code>${each}</code></p>`)],
    ['trace', 'Stack trace', trace && html`<${Scrolled} label="stack trace">${trace.map((line) => (line.isOwn ? html`<mark>${line.text}</mark>${'\n'}` : `${line.text}\n`))}<//>`],
    ['log', 'End of the log', !trace && log.trim() && html`<${Scrolled} label="end of the log">${log}<//>`],
    ['attempt', 'Attempt', html`<p><${Linked} text=${attempt} /> on ${worker}${times > 1 && `, the last of ${times} that failed`}</p>`],
    ['remedy', 'What to do', summary.remedy && html`<${Fix} of=${summary} />`],
  ];
  return html`
    <section class="failure" aria-label="failure">
      <dl>${parts.filter(([, , content]) => content).map(([id, name, content]) => html`<dt>${name}</dt><dd id=${id} class="stack">${content}</dd>`)}</dl>
    </section>`;
}
