// Times and sizes of settings, as people read and write them: 7 days, 4 MiB. Exact in both directions.
import { NB } from './format.js';

const times = [['days', 86_400_000n], ['h', 3_600_000n], ['min', 60_000n], ['s', 1_000n], ['ms', 1n]];
const sizes = [['TiB', 1n << 40n], ['GiB', 1n << 30n], ['MiB', 1n << 20n], ['KiB', 1n << 10n], ['bytes', 1n]];
// The forms of the node's class Units. The tests of both share the cases in units.csv.
const timeUnits = [[/^(ms|(msec|milli|millisecond)s?)$/i, 1n], [/^(s|(sec|second)s?)$/i, 1_000n], [/^m$/, 60_000n], [/^(min|minute)s?$/i, 60_000n],
  [/^(h|(hr|hour)s?)$/i, 3_600_000n], [/^(d|days?)$/i, 86_400_000n], [/^(w|weeks?)$/i, 604_800_000n]];
const sizeUnits = [[/^(b|bytes?)$/i, 1n], ...[...'kmgtp'].flatMap((letter, at) => [
  [new RegExp(`^${letter}b$`, 'i'), 1_000n ** BigInt(at + 1)], [new RegExp(`^${letter}ib$`, 'i'), 1_024n ** BigInt(at + 1)]])];
const PART = /(\d{1,40})(?:\.(\d{1,40}))? ?([a-z]+) ?/giy;
const DECIMALS = 40;
const ENDLESS = 9_223_372_036_854_775_807n;
const SAME = 'same as total';

const unitsOf = name => (/\.ms$/.test(name) ? times : /\.bytes$/.test(name) ? sizes : undefined);

/** The value of a setting in the largest unit that gives a whole number. */
export function readable(name, value) {
  const units = unitsOf(name);
  if (!units || !/^-?\d+$/.test(value)) return value;
  const n = BigInt(value);
  if (n === -2n && name.includes('local.retention.')) return SAME;
  if (n < 0n || n === ENDLESS) return 'no limit';
  const [unit, one] = n === 0n ? units.at(-1) : units.find(([, each]) => n % each === 0n);
  const amount = n / one;
  return `${amount}${NB}${amount === 1n && /^(days|bytes)$/.test(unit) ? unit.slice(0, -1) : unit}`;
}

/** What Kafka takes for what somebody has written; unreadable text stays as it is, for the node to refuse. */
export function written(name, text, now) {
  const units = unitsOf(name);
  const plain = text.replace(/[\s\u00a0]+/g, ' ').trim();
  if (!units) return plain;
  if (plain === SAME) return '-2';
  if (/^(no limit|ever|forever)$/i.test(plain)) return BigInt(/^-?\d+$/.test(now) ? now : 0) === ENDLESS || /^(flush|max\.compaction|message\.timestamp)/.test(name) ? String(ENDLESS) : '-1';
  return String(sumOf(plain, units === times ? timeUnits : sizeUnits) ?? plain);
}

/** In whole milliseconds or bytes; undefined for a text that the node doesn't read either. */
function sumOf(text, units) {
  if (!text || text.replace(PART, '')) return undefined;
  let sum = 0n;
  for (const [, wholes, decimals = '', name] of text.matchAll(PART)) {
    const unit = units.find(([names]) => names.test(name));
    if (!unit) return undefined;
    sum += BigInt(wholes + decimals.padEnd(DECIMALS, '0')) * unit[1];
  }
  const whole = sum / 10n ** BigInt(DECIMALS);
  return whole > ENDLESS || (sum && !whole) ? undefined : whole;
}
