// Formats numbers and times in the same way as the command line.
const NUMBER = new Intl.NumberFormat('en-US');

export const number = (value) => NUMBER.format(value);
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;
export const words = (constant) => constant.toLowerCase().replaceAll('_', ' ');

/** Removes the sequences that color a terminal or move its cursor. A log that is still growing may end within one. */
// eslint-disable-next-line no-control-regex
export const withoutEscapes = (text) => text.replace(/\x1b(?:\[[0-?]*[ -/]*(?:[@-~]|$)|\][^\x07\x1b\n]*(?:\x07|\x1b\\)?|[ -/]*[0-~]?)/g, '');

export const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Rounds as Phrases.duration does, so that a figure equals the one in the sentence beside it. */
export function duration(millis) {
  const seconds = Math.round(millis / 1000);
  if (millis < 1000) return `${Math.max(0, Math.round(millis))} ms`;
  if (millis < 59950) return `${(Math.round(millis / 100) / 10).toFixed(1)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `${Math.floor(seconds / 3600)} h ${Math.floor((seconds % 3600) / 60)} min`;
}

export function bytes(value) {
  const power = Math.min(5, Math.floor(Math.log10(Math.max(1, value)) / 3));
  const scaled = value / 1000 ** power;
  return `${scaled.toFixed(power && scaled < 10 ? 1 : 0)} ${['bytes', 'kB', 'MB', 'GB', 'TB', 'PB'][power]}`;
}

/** Formats a number in a few characters, such as 1.2 M. */
export function compact(value) {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, Math.abs(value))) / 3));
  return `${Number((value / 1000 ** power).toPrecision(3))}${['', ' k', ' M', ' G', ' T'][power]}`;
}

export const share = (part, all) => `${Math.floor((100 * part) / Math.max(1, all))} %`;

/** Formats the value of a counter in the unit that its name ends with. */
export const measure = (name, value, otherwise = number) => (value >= 0 && /\.bytes$/.test(name) ? bytes : value >= 0 && /\.millis$/.test(name) ? duration : otherwise)(value);

/** Times are in the browser's time zone, which the footer names. */
const local = (millis) => new Date(millis - new Date(millis).getTimezoneOffset() * 60000).toISOString();
export const day = (millis) => local(millis).slice(0, 10);
export const clock = (millis) => local(millis).slice(11, 19);

/** Formats a time, with its date unless that is today. */
export const time = (millis) => (day(millis) === day(Date.now()) ? clock(millis) : `${day(millis)} ${clock(millis)}`);
