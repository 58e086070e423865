// Lets a group skip a record, after the node has checked that no other record is skipped with it.
import { html } from '/lib/lit-html/lit-html.js';
import { call, watch } from '../feed.js';
import { closeForm, field, openForm, two } from '../form.js';
import { plural } from '../format.js';
import { busy } from '../groupmove.js';
import { brief } from '../lag.js';
import { toast } from '../parts.js';

const TYPING_MS = 250;
const INCOMPLETE = 'Fill in the record’s topic, partition and offset.';

const input = (name, value, mode, hint = '') =>
  html`<input
    name=${name}
    value=${value}
    inputmode=${mode}
    placeholder=${hint}
    autocomplete="off"
    spellcheck="false"
  />`;

/** Undefined while a field is missing. Offsets stay text, because they can exceed JavaScript's numbers. */
const request = (group, { topic, p, offset, from }) =>
  topic && p && offset ? { group, topic, partition: p, offset, ...(from && { from }) } : undefined;

export function open({ group = '', topic = '', p = '', offset = '' }) {
  let members = 0;
  let answer = {};
  let asked;
  let typing;
  let stop = () => {};

  /** Asks again when members leave, because they commit as they stop. */
  function preview(wanted) {
    const key = JSON.stringify([wanted, members]);
    if (key === asked) return;
    asked = key;
    answer = {};
    clearTimeout(typing);
    if (!wanted) return;
    typing = setTimeout(async () => {
      const found = await call('group.skip.plan', wanted).catch(refused => ({ failure: refused.message }));
      if (key !== asked) return;
      answer = found;
      draw();
    }, TYPING_MS);
  }

  function say(values) {
    if (!group) return { go: 'Skip', bad: 'No group is chosen. Open this form from a group’s page.', hard: true };
    const wanted = request(group, values);
    preview(wanted);
    const go = values.from ? `Skip offsets ${values.from} to ${values.offset}` : `Skip offset ${values.offset ?? ''}`;
    if (!wanted) return { go, text: INCOMPLETE, bad: `Nothing was skipped. ${INCOMPLETE}` };
    const bad = answer.failure || (members ? `${brief(group)} has ${plural(members, 'member')}. ${busy(members)}` : '');
    const text = answer.plan ? `${answer.plan} Nothing is deleted from the topic.` : 'Looking at the record …';
    return { go, text, bad, hard: Boolean(bad) || !answer.plan, waits: !answer.plan && !answer.failure };
  }

  const draw = openForm({
    title: `Let ${brief(group) || 'a group'} skip a record`,
    fields: () => [
      field('Topic', input('topic', topic, 'text')),
      two(field('Partition', input('p', p, 'numeric')), field('Offset', input('offset', offset, 'numeric'))),
      field('Skip from offset', input('from', '', 'numeric', 'only this record')),
    ],
    say,
    async send(values) {
      const { plan } = await call('group.skip', request(group, values));
      closeForm();
      toast(plan);
    },
    close() {
      stop();
      clearTimeout(typing);
    },
    focus: offset ? 'offset' : undefined,
  });

  function onGroup(state) {
    members = state.members ?? 0;
    draw();
  }

  if (group) stop = watch('group', { group }, onGroup, () => {}, { always: true });
}
