// Times and sizes of settings, as people read and write them: 7 days, 4 MiB. Exact in both directions.
import { NB } from './format.js';

const times = [['days', 86_400_000n], ['h', 3_600_000n], ['min', 60_000n], ['s', 1_000n], ['ms', 1n]];
const sizes = [['TiB', 1n << 40n], ['GiB', 1n << 30n], ['MiB', 1n << 20n], ['KiB', 1n << 10n], ['bytes', 1n]];
const others = {
  time: { d: 86_400_000n, day: 86_400_000n, hour: 3_600_000n, hours: 3_600_000n, minute: 60_000n, minutes: 60_000n, seconds: 1_000n },
  size: { b: 1n, byte: 1n, kb: 1_000n, mb: 1_000_000n, gb: 1_000_000_000n, tb: 1_000_000_000_000n },
};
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
  const [, amount, unit] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/i.exec(plain) ?? [];
  if (!unit) return plain;
  const one = units.find(([known]) => known.toLowerCase() === unit.toLowerCase())?.[1] ?? others[units === times ? 'time' : 'size'][unit.toLowerCase()];
  if (!one) return plain;
  const [wholes, parts = ''] = amount.split('.');
  const scale = 10n ** BigInt(parts.length);
  return String(BigInt(wholes + parts) * one / scale);
}
