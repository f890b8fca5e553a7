// Formats numbers and times in the same way as the command line.
const two = (value) => String(value).padStart(2, '0');
const NUMBER = new Intl.NumberFormat('en-US');

export const number = (value) => NUMBER.format(value);
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;
export const words = (constant) => constant.toLowerCase().replaceAll('_', ' ');
export const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;

export function duration(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 1) return `${Math.max(0, Math.round(millis))} ms`;
  if (seconds < 60) return `${(millis / 1000).toFixed(1)} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `${Math.floor(seconds / 3600)} h ${Math.floor((seconds % 3600) / 60)} min`;
}

export function bytes(value) {
  const power = Math.min(5, Math.floor(Math.log10(Math.max(1, value)) / 3));
  const scaled = value / 1000 ** power;
  return `${scaled.toFixed(power && scaled < 10 ? 1 : 0)} ${['bytes', 'kB', 'MB', 'GB', 'TB', 'PB'][power]}`;
}

/** Formats a time in the browser's time zone, with its UTC offset. */
export function time(millis) {
  const east = -new Date(millis).getTimezoneOffset();
  const local = new Date(millis + east * 60000).toISOString().slice(0, 19).replace('T', ' ');
  return `${local} ${east < 0 ? '-' : '+'}${two(Math.floor(Math.abs(east) / 60))}:${two(Math.abs(east) % 60)}`;
}
