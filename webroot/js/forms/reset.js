// Moves the positions of a group, after a preview of what it reads again or skips.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call, now, watch } from '../feed.js';
import { choice, closeForm, field, openForm, options } from '../form.js';
import { plural, short } from '../format.js';
import { busy, effect } from '../groupmove.js';
import { axis, place, reachOf } from '../lag.js';
import { css, partition, toast } from '../parts.js';

const TYPING_MS = 250;
const labels = { time: 'Hours back from now', shift: 'Offsets back in each partition', offset: 'Offset in each partition' };
const examples = { time: 24, shift: 100, offset: 0 };

export function open({ group = '', topic = '' }) {
  let state, groups = [], plan, failure = '', asked = 0, typing, last = '', watched, stop = () => {}, stopList = () => {}, form = () => {};

  /** What the fields say, as the node takes it; undefined when a number is missing. */
  function request(values) {
    const number = Number(values.n);
    if (labels[values.to] && (!values.n?.trim() || Number.isNaN(number))) return undefined;
    const value = { time: () => Math.round(now() - number * 3_600_000), shift: () => -Math.round(number), offset: () => Math.round(number) }[values.to]?.();
    return { group: values.group, to: values.to, ...(values.topic && { topic: values.topic }), ...(values.topic && values.p && { partition: Number(values.p) }), ...(value !== undefined && { value }) };
  }

  function follow(name) {
    if (name === watched) return;
    watched = name;
    stop();
    state = undefined;
    if (name) stop = watch('group', { group: name }, next => { state = next; form(); }, () => {}, { always: true });
  }

  /** Asks for the preview when the fields have changed. */
  function preview(values) {
    const key = JSON.stringify([values.group, values.topic, values.p, values.to, values.n]);
    if (key === last || !values.group) return;
    last = key;
    plan = undefined;
    failure = '';
    clearTimeout(typing);
    const number = ++asked;
    const wanted = request(values);
    if (wanted) {
      typing = setTimeout(async () => {
        try {
          const answer = await call('group.plan', wanted);
          if (number === asked) plan = answer;
        } catch (refused) {
          if (number === asked) failure = refused.message;
        }
        if (number === asked) form();
      }, TYPING_MS);
    }
  }

  function picture() {
    const [reach, few] = reachOf(plan.rows.flatMap(row => [row.was, row.then]));
    return html`<div class="moves">${axis(reach, few)}
      ${plan.rows.map((row, i) => html`${state?.topics?.length > 1 && row.topic !== plan.rows[i - 1]?.topic ? html`<p class="small full-name">${row.topic}</p>` : nothing}${move(row, place(row.was, reach), place(row.then, reach))}`)}
      ${plan.partitions > plan.rows.length ? html`<p class="small quiet">and ${plural(plan.partitions - plan.rows.length, 'partition')} more</p>` : nothing}</div>`;
  }

  const move = (row, was, then) => html`<div class="move ${row.again < 0 ? 'past-it' : ''}" title=${`${row.topic}, partition ${row.partition}`}>${partition(row.partition)}<div class="track" ${css({ '--a': Math.min(was, then), '--b': Math.max(was, then), '--to': then, '--was': was })}><i></i><u></u><b></b></div><span class="num">${row.again < 0 ? '−' : '+'}${short(Math.abs(row.again))}</span></div>`;

  form = openForm({
    title: 'Reset the offsets of a group',
    fields(values) {
      const chosen = values.topic ?? topic;
      const topics = [...new Set([...(state?.topics ?? []), ...(chosen ? [chosen] : [])])];
      const parts = [...new Set((state?.order ?? []).map(key => state.rows[key]).filter(row => row.topic === chosen).map(row => row.partition))];
      const to = values.to ?? 'time';
      return html`<div class="two">${field('Group', html`<input name="group" list="groups" autocomplete="off" spellcheck="false" value=${group}><datalist id="groups">${groups.map(name => html`<option value=${name}></option>`)}</datalist>`)}
        ${field('Topic', html`<select name="topic">${options([['', 'all'], ...topics], chosen)}</select>`)}</div>
        ${chosen && parts.length > 1 ? field('Partition', html`<select name="p">${options([['', 'all'], ...parts.map(String)], values.p ?? '')}</select>`) : nothing}
        ${choice('to', 'Reset to', [['start', 'Earliest'], ['time', 'Time'], ['shift', 'Shift'], ['offset', 'Offset'], ['end', 'Latest']], 'time')}
        ${labels[to] ? field(labels[to], html`<input name="n" type="number" step=${to === 'time' ? 'any' : 1} .defaultValue=${String(examples[to])}>`) : nothing}`;
    },
    say(values) {
      follow(values.group);
      preview(values);
      const members = state?.members ?? 0;
      const name = values.group || 'the group';
      const [what, rest] = plan ? effect(name, plan) : [values.group ? 'Working out what would change …' : 'Choose a group.', ''];
      return {
        go: `Reset the offsets of ${name}`,
        picture: plan?.rows.length ? picture() : nothing,
        text: html`<b>${what}</b><br><span class="quiet">${rest}</span>`,
        bad: failure || (members ? `${name} has ${plural(members, 'member')}. ${busy(members)}` : !values.group ? 'No offset was reset. Choose a group first.' : request(values) ? '' : 'No offset was reset. Fill in the number.'),
        hard: Boolean(failure) || members > 0,
        waits: Boolean(values.group && request(values)) && !plan && !failure,
      };
    },
    async send(values) {
      await call('group.move', request(values));
      closeForm();
      toast(`The offsets of ${values.group} are reset.`);
    },
    close() {
      stop();
      stopList();
      clearTimeout(typing);
      asked++;
    },
    focus: group ? undefined : 'group',
  });
  stopList = watch('groups', {}, list => {
    if (!list.known) return;
    groups = list.order;
    form();
    setTimeout(stopList);
  }, () => {}, { always: true });
}
