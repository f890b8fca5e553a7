// Why a job failed: the exception, the line of the job's code, the record and the stack trace.
import { html } from '../preact.js';
import { Fix, Linked } from '../parts.js';

/** The reason of a failed attempt, as FailureCause.describe writes it. */
const ATTEMPT = /^(?:task failed (\d+) times, last as )?(job-\S+) on ([^\s@]+)@\d+(?: failed, and trying again can't help)?: (.*)$/s;

/** A message of UserCodeException, without the exception that ends it. */
const JAVA_RECORD = /^(?:.*? function failed (?:at|for)|bad record in) (.*)$/s;

/** The message of the Python package, which ends with the source line and the record. */
const PYTHON_RECORD = /, at \S+:\d+, on (?:the record )?(.*)$/s;
const PYTHON_FRAME = /^ {2}File "(.*)", line (\d+), in (.*)\n(?: {4}(.*)\n)?/gm;

/** The exceptions of this package only report that a command or a script failed. Its log says more than their stacks. */
const PIPE_PACKAGE = 'dev.jangada.pipe.';
const LIBRARY = /^(java|javax|jdk|sun|com\.sun|kotlin|scala|dev\.jangada(?!\.examples))\./;

const frameText = ({ className, method, file, line }) => `${className}.${method}(${file || 'Unknown Source'}${line > 0 ? `:${line}` : ''})`;
const thrownText = ({ className, exceptionMessage }) => className + (exceptionMessage ? `: ${exceptionMessage}` : '');

/** A log marks the frames of the job's jars with "job//". Without that mark, the package decides. */
function ofJava(chain, log, message) {
  const isOwn = (frame) => log.includes(`job//${frame.className}.`) || !LIBRARY.test(frame.className);
  const end = [chain[0].className, chain[0].exceptionMessage].map((text) => message.indexOf(`: ${text}`)).find((at) => at > 0);
  const frame = chain.toReversed().flatMap((thrown) => thrown.frames).find(isOwn);
  return {
    type: chain[0].className,
    text: chain[0].exceptionMessage,
    cause: chain.length > 1 && thrownText(chain.at(-1)),
    source: frame && { place: `${frame.file}:${frame.line}`, method: `${frame.className.replace(/.*\./, '')}.${frame.method}` },
    record: end && JAVA_RECORD.exec(message.slice(0, end))?.[1],
    trace: chain.flatMap((thrown, at) => [
      { text: `${at ? 'Caused by: ' : ''}${thrownText(thrown)}` },
      ...thrown.frames.map((each) => ({ text: `    at ${frameText(each)}`, isOwn: isOwn(each) })),
    ]),
  };
}

/** The process of a Python job prints its traceback to the log, and the message names the innermost line of the job's code. */
function ofPython(log, message) {
  const [traceback] = /^Traceback \(most recent call last\):\n(?: .*\n)*.*(?:\n\n(?:During handling|The above exception).*\n\nTraceback.*\n(?: .*\n)*.*)*(?![^]*^Traceback )/m.exec(log) ?? [];
  const [, type, text, file, line] = /(?:^|: )([A-Z]\w*): (.*?), at (\S+):(\d+)(?:, on |$)/s.exec(message) ?? [];
  if (!traceback) return null;
  const frame = [...traceback.matchAll(PYTHON_FRAME)].findLast((each) => each[2] === line);
  return {
    type,
    text,
    source: file && { place: `${file}:${line}`, method: frame?.[3], code: frame?.[4] },
    record: PYTHON_RECORD.exec(message)?.[1],
    trace: traceback.split('\n').map((each) => ({ text: each, isOwn: each.startsWith('  File "') && each.includes(`${file}"`) })),
  };
}

/** Returns the parts of the failure of a job, or null unless one of its attempts failed it. */
export function failureOf(job) {
  const [, times, attempt, worker, message] = ATTEMPT.exec(job.reason) ?? [];
  if (!attempt) return null;
  const log = job.failureLogTail ?? '';
  const chain = job.failureException?.exceptions ?? [];
  const isOfProcess = !chain.length || chain.some((thrown) => thrown.className.startsWith(PIPE_PACKAGE));
  const parts = isOfProcess ? ofPython(log, message) : ofJava(chain, log, message);
  return { times, attempt, worker, message, log, ...parts };
}

const Scrolled = ({ label, children }) => html`<pre class="trace" tabindex="0" role="region" aria-label=${label}>${children}</pre>`;

export function Failure({ job, summary }) {
  const failure = failureOf(job);
  if (!failure) return null;
  const { times, attempt, worker, message, log, type, text, cause, source, record, trace } = failure;
  const parts = [
    ['exception', 'Exception', type && html`<p class="exception"><strong>${type}</strong>${text && `: ${text}`}</p>${cause && html`<p>Caused by <code>${cause}</code></p>`}`],
    ['error', 'Error', !(type && record) && message !== text && message],
    ['source', 'Source line', source && html`<p><strong>${source.place}</strong>${source.method && html` <span class="quiet">in ${source.method}</span>`}</p>${source.code && html`<pre>${source.code}</pre>`}`],
    ['record', 'Record', record && html`<code>${record}</code>`],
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
