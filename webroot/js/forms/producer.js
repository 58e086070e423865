// Adds a producer of made-up orders, or changes the one that is named in the address.
import { html } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm, wrongName } from '../form.js';
import { size } from '../format.js';
import { chooseTopic, clients, freeName, removal, topicNames } from '../traffic.js';

const spread = { none: 'Without keys, each batch goes to another partition.', many: 'Keys spread over all partitions.', one: 'All go to one partition: a way to see skew.' };
const safety = { 0: 'With acks=0, records can get lost unnoticed.', 1: 'With acks=1, records can get lost when the leader changes.', all: 'With acks=all, nothing is lost while an in-sync replica survives.' };

export async function open({ id, topic }) {
  const [{ producers }, names] = await Promise.all([clients(), topicNames()]);
  const known = producers[id];
  const usual = known ?? { topic: topic ?? names[0], rate: 100, size: 600, keys: 'many', acks: 'all' };
  openForm({
    title: known ? `Change ${id}` : 'Add a producer',
    fields: () => html`<div class="two">
      ${known ? '' : field('Name', html`<input name="id" autocomplete="off" spellcheck="false" value=${id ?? freeName('shop', producers)}>`)}
      ${chooseTopic(names, usual.topic)}
      ${field('Records a second', html`<input name="rate" type="number" min="1" max="10000" value=${usual.rate}>`)}
      ${field('Value size in bytes', html`<input name="size" type="number" min="120" max="500000" value=${usual.size}>`)}</div>
      ${choice('keys', 'Keys', [['none', 'None'], ['many', '1,000 different'], ['one', 'One hot key']], usual.keys)}
      ${choice('acks', 'Acknowledgements', [['0', 'acks=0'], ['1', 'acks=1'], ['all', 'acks=all']], usual.acks)}
      ${known ? removal('producer', id) : ''}`,
    say(values) {
      const name = known ? id : values.id, rate = Number(values.rate), bytes = Number(values.size);
      const bad = known ? '' : wrongName(name, 'producer') || (producers[name] ? `There is already a producer ${name}.` : '');
      return {
        bad: !names.length ? 'There is no topic yet. Create one first.' : bad, hard: !names.length,
        go: known ? `Change ${id}` : `Start ${name && !bad ? name : 'producer'}`,
        text: `${name || 'It'} sends ${size(rate * bytes)} a second to ${values.topic}. ${spread[values.keys]} ${safety[values.acks]}`,
      };
    },
    async send(values) {
      await call(known ? 'traffic.producer.set' : 'traffic.producer.add', { id, ...values });
      closeForm();
    },
  });
}
