// Sends dead letters back to their topics. It reads the result once for the preview, and then sends exactly those offsets.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm, options } from '../form.js';
import { count, plural } from '../format.js';
import { leftOut } from '../messages/absent.js';
import { state, toast } from '../parts.js';
import { linkTo } from '../record.js';

const MOST_LETTERS = 100_000;
const MOST_GROUPS = 100;
const MOST_EXAMPLES = 5;
const words = { skipped: ['info', 'skipped'], sent: ['ok', 'sent'], failed: ['bad', 'not written'], unknown: ['warn', 'unknown'] };
const repeats = [['none', 'none'], ['unknown', 'letters with an unknown outcome'], ['all', 'all letters, even if sent before']];

const sum = groups => groups.reduce((all, group) => all + group.records, 0);
const only = (groups, ...outcomes) => groups.filter(group => outcomes.includes(group.outcome));
const rangeOf = place => place.replace(/-(\d+)/, (all, offset) => `:${offset}-${BigInt(offset) + 1n}`);
const joined = ranges => ranges.filter(Boolean).join(',');

/** Of letters that need a look, all places are kept. */
function addTo(groups, more) {
  for (const group of more) {
    let same = groups.find(one => one.topic === group.topic && one.outcome === group.outcome && (one.why === group.why || one.outcome === 'ready'));
    if (!same) groups.push(same = { ...group, records: 0, places: [] });
    same.why ||= group.why;
    same.records += group.records;
    same.places = [...same.places, ...group.places].slice(0, group.outcome === 'failed' || group.outcome === 'unknown' ? Infinity : MOST_EXAMPLES);
  }
}

/** A link can't choose to repeat letters. */
export const open = selection => show(selection);

function show({ topic, query, ranges }, chosenRepeat) {
  const repeat = chosenRepeat ?? 'none';
  const planned = [];
  let done = [], todo = '', remark = '', problem = '', unrecorded = '', reading = true, closed = false, destinations, sending;

  const chosen = values => only(planned, 'ready').filter(group => destinations?.includes(group.topic) ?? values[`to ${group.topic}`]);
  const failed = () => (repeat === 'none' ? only(done, 'failed', 'unknown') : only(done, 'failed'));
  const offersRepeat = () => !sending && (destinations ? problem : chosenRepeat || unrecorded || only(planned, 'skipped').length);
  const needsJournal = () => unrecorded && repeat !== 'all';
  const untried = values => (todo ? Math.max(0, sum(chosen(values)) - sum(only(done, 'sent', 'failed', 'unknown'))) : 0);
  const next = values => untried(values) + (values.retry ? sum(failed()) : 0);

  const place = one => { const [partition, offset] = one.split('-'); return html`<a href=${linkTo({ topic, partition, offset })} target="_blank">${partition}@${offset}</a> `; };

  const line = group => html`<li>${group.outcome === 'ready' ? html`<label class="check"><input type="checkbox" name=${`to ${group.topic}`} checked> <b>${plural(group.records, 'letter')} to ${group.topic}</b></label>${group.why && html`<p>${group.why}</p>`}`
    : html`<p>${state(...words[group.outcome])} <b>${plural(group.records, group.topic ? 'letter' : 'record')}${group.topic && ` to ${group.topic}`}</b> ${group.why}</p>`}
    <p class="quiet small">${group.places.map(place)}${group.records > group.places.length ? `and ${count(group.records - group.places.length)} more` : ''}</p></li>`;

  const draw = openForm({
    title: 'Send dead letters back',
    fields: () => html`<ul class="letters">${(destinations ? done : planned).map(line)}</ul>
      ${failed().length && !sending ? html`<label class="check"><input type="checkbox" name="retry" checked> Try the letters again that are not confirmed</label>` : nothing}
      ${offersRepeat() ? field('Repeat, at the risk of duplicates', html`<select name="repeat" @change=${event => show({ topic, query, ranges }, event.target.value)}>${options(repeats, repeat)}</select>`) : nothing}`,
    focus: chosenRepeat && 'repeat',
    say: values => ({
      go: sending ? 'Stop sending' : reading ? 'Reading the letters' : next(values) ? `Send ${plural(next(values), 'letter')} back` : 'Close',
      ...(needsJournal() && { hard: true, bad: `These letters may have gone back before. ${unrecorded} To do without it, repeat all letters.` }),
      failed: problem && `${destinations ? told(values) : 'Nothing was sent.'} ${problem}`,
      text: destinations ? `${told(values)} ${remark}` : reading ? `${plural(sum(planned), 'record')} read so far.`
        : !only(planned, 'ready').length ? `Nothing will be sent back. ${remark}`
        : `${count(next(values))} of ${plural(sum(planned), 'record')} will be sent back. ${remark}Each letter goes to its old partition, without the headers about the failure, and every group there gets it. ${repeat === 'none' ? 'It also stays here, but isn’t offered again.' : 'A letter that has gone back before arrives twice.'}`,
    }),
    send(values) {
      if (sending) sending.stopped = true;
      else if (next(values) && !reading) sendAll(values);
      else if (!reading) closeForm();
    },
    close() { closed = true; },
  });

  function told(values) {
    const [partition, offset] = todo.split(/[:-]/);
    return `${plural(sum(only(done, 'sent')), 'letter')} sent back${sending ? ' so far' : ''}.${!sending && untried(values) ? ` ${count(untried(values))} not tried, from offset ${count(offset)} of partition ${partition} on.` : ''}`;
  }

  async function preview() {
    let rest = ranges;
    try {
      while (rest !== '' && sum(only(planned, 'ready')) < MOST_LETTERS && planned.length < MOST_GROUPS && !closed) {
        const step = await call('letters.preview', { topic, query, ranges: rest, repeat });
        unrecorded ||= step.unrecorded;
        addTo(planned, step.groups);
        if (only(step.groups, 'ready').length) todo = joined([todo, step.read]);
        remark += leftOut(step);
        rest = step.rest;
        draw();
      }
      if (rest) remark += `One run takes about ${count(MOST_LETTERS)} letters for ${MOST_GROUPS} topics, so those from offset ${rest.split(/[:-]/)[1]} of partition ${rest.split(':')[0]} on are left out. `;
    } catch (refused) {
      todo = '';
      problem = refused.message;
    }
    reading = false;
    draw();
    draw(); // With the values of the last checkboxes.
  }

  /** Stops after the first step in which a letter fails. */
  async function sendAll(values) {
    destinations ??= chosen(values).map(group => group.topic);
    if (values.retry) {
      todo = joined([...failed().flatMap(group => group.places).sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).map(rangeOf), todo]);
      done = done.filter(group => !failed().includes(group));
    }
    sending = {};
    problem = '';
    try {
      while (todo && !sending.stopped && !problem && !closed) {
        const step = await call('letters.send', { topic, query, ranges: todo, destinations, repeat });
        addTo(done, step.groups);
        todo = step.rest;
        if (only(step.groups, 'failed', 'unknown').length) problem = 'Sending stopped at the letters that are listed above.';
        draw();
      }
    } catch (refused) {
      problem = refused.outcomeUnknown ? `But the first 200 of those may be sent: ${refused.message} ${repeat === 'none' ? 'Going on makes no duplicates.' : 'Look at their topics before you go on.'}` : refused.message;
    }
    sending = undefined;
    if (closed) toast(`${told({})} ${problem}`);
    draw();
    draw();
  }

  preview();
}
