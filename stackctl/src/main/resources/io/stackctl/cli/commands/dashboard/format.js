// Formats numbers, times and log text for display.

export const count = (number, noun) => `${number.toLocaleString('en')} ${noun}${number === 1 ? '' : 's'}`;

export const join = (...parts) => parts.filter(Boolean).join(' · ');

/** As in stackctl top, 100% is one CPU. */
export const percent = cpus => `${(100 * cpus).toFixed(cpus < 0.1 ? 1 : 0)}%`;

export function bytes(number) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(1, number)) / 10));
  return `${Number((number / 1024 ** power).toPrecision(4)).toLocaleString('en', { maximumFractionDigits: 1 })} ${units[power]}`;
}

/** Such as "5 min". */
export function duration(start, end) {
  const seconds = Math.max(1, (end - start) / 1000);
  const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min'], [1, 's']].find(([least]) => seconds >= least);
  return `${Math.floor(seconds / size)} ${unit}`;
}

/** Such as "5 min ago" or "in 3 h". */
export function relative(time, now) {
  const seconds = Math.abs(time - now) / 1000;
  if (seconds < 10) return time > now + 2000 ? 'in a moment' : 'just now';
  return time > now ? `in ${duration(now, time)}` : `${duration(time, now)} ago`;
}

const CLOCK = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' });
const DATE = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });

export const clock = time => CLOCK.format(time);
export const dateTime = time => DATE.format(time);

// eslint-disable-next-line no-control-regex -- Terminal escape sequences start with a control character.
export const withoutColors = text => text.replace(/\x1b\[[0-9;?]*[A-Za-z]/g, '');

export const naturally = new Intl.Collator(undefined, { numeric: true }).compare;
