// Lag as people see it: an axis of time from now to a day ago, and the way in which a group is going.
import { html } from '/lib/lit-html/lit-html.js';
import { now } from './feed.js';
import { plural, span } from './format.js';
import { css } from './parts.js';

const SOONEST = 0.1;
export const DAY = 86_400;
const marks = [[0, 'now'], [1, '1 s'], [10, '10 s'], [60, '1 min'], [600, '10 min'], [3_600, '1 h'], [DAY, '1 day'], [7 * DAY, '7 days']];

/** Place of an age on an axis that reaches back `reach` seconds: 0 is now, 1 the end. */
export const place = (seconds, reach = DAY) => Math.min(1, Math.log10(1 + seconds / SOONEST) / Math.log10(1 + reach / SOONEST));

/** How far an axis has to reach for these ages, with the ages that it names then. */
export function reachOf(ages) {
  const oldest = Math.max(0, ...ages);
  return oldest < 60 ? [60, [0, 1, 10, 60]] : oldest < 600 ? [600, [0, 1, 10, 60, 600]] : oldest < 3_600 ? [3_600, [0, 10, 60, 600, 3_600]] : oldest < DAY ? [DAY, [0, 10, 600, 3_600, DAY]] : [7 * DAY, [0, 60, 3_600, DAY, 7 * DAY]];
}

/** An axis; with `few`, names only these ages. */
export const axis = (reach = DAY, few) => html`<div class="axis" role="img" aria-label="Time axis">${marks.filter(([age]) => age <= reach && (!few || few.includes(age))).map(([age, name]) => html`<span ${css({ '--x': place(age, reach).toFixed(4) })}>${name}</span>`)}</div>`;

/** How far behind, as a line from now on. */
export const stretch = (kind, seconds, reach) => (seconds === undefined ? html`<span class="small">not known</span>` : html`<div class="lol ${kind}" ${css({ '--x': place(seconds, reach).toFixed(4) })}></div>`);

/** 42 s, or “about 42 s” while that is an estimate. */
export const late = ({ behind, exact }) => (behind === undefined ? '–' : `${exact === false && behind ? '≈\u00a0' : ''}${span(behind)}`);

/** The last minutes of a group, from seconds behind; -1 for times at which nobody looked. */
export function spark(line) {
  const top = Math.max(10, ...line), step = 110 / line.length;
  const at = (i, seconds) => `${(i * step).toFixed(1)} ${(24 - 21 * seconds / top).toFixed(1)}`;
  const path = line.map((seconds, i) => (seconds < 0 ? '' : `${line[i - 1] >= 0 ? 'L' : 'M'}${at(i, seconds)}${line[i + 1] >= 0 ? '' : `L${at(i + 1, seconds)}`}`)).join('');
  return html`<svg class="spark" viewBox="0 0 110 26" preserveAspectRatio="none" role="img" aria-label=${path ? `at most ${span(Math.max(...line))} behind` : 'not known yet'}><path d=${path}/></svg>`;
}

/** A name for headings and buttons: of a very long one, the begin and the end. */
export const brief = name => ([...name].length > 64 ? `${[...name].slice(0, 40).join('')}…${[...name].slice(-20).join('')}` : name);

const waiting = ({ records }) => `${records > 1 ? 'Up to ' : ''}${plural(records, 'record waits', 'records wait')}`;

/** What counts about a group, and the rest: `[said, rest]`. */
export function sentence(group) {
  const name = brief(group.group);
  if (group.records === undefined) return [`The lag of ${name} is not known.`, group.partitions ? 'The log end offsets of some of its partitions are not known.' : 'It has no offsets in the topics that your login may describe.'];
  if (group.lostAt) return [`${name} lost its members ${span((now() - group.lostAt) / 1000)} ago.`, `${waiting(group)}. Start a consumer, or delete the group.`];
  if (group.unread) {
    const text = group.history?.unowned.text;
    return [`${name} ${group.state === 'NotReady' ? 'is not ready' : 'does not read all that it subscribes to'}.`, text ? `${text[0].toUpperCase()}${text.slice(1)}.` : ''];
  }
  if (group.state === 'NotReady') return [`${name} is not ready.`, 'Its tasks are assigned when all topics of its topology exist.'];
  if (group.behind === undefined) return [`${name} is ${plural(group.records, 'offset')} behind.`, 'The age of its oldest unread record is not known.'];
  const behind = `${name} is ${group.exact ? '' : 'about '}${span(group.behind)} behind`;
  const reads = group.reads ? `It advances by ${plural(group.reads, 'offset')} a second` : '';
  switch (group.words) {
    case 'no members': return group.records ? [`${behind} and has no members.`, `${waiting(group)} for its next member.`]
      : [`${name} has no members.`, 'It has read everything so far.'];
    case 'rebalancing': return [`${name} is rebalancing.`, 'Its members go on reading when that is done.'];
    case 'falling behind': return [`${behind}, and its lag grows.`, ''];
    case 'catching up': return [`${behind} and catching up.`, reads && `${reads}, more than arrive.`];
    case 'behind': return [`${behind}.`, ''];
    default: return group.records && group.behind >= 1 ? [`${behind} and keeps up.`, reads ? `${reads}, as many as arrive.` : ''] : [`${name} keeps up.`, reads ? `${reads}, as many as arrive.` : 'There is nothing left to read.'];
  }
}
