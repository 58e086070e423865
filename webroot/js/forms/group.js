// Adds a consumer group whose members a node runs, or changes the one that is named in the address.
// The picture shows an example of how its members share the partitions.
import { html } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm, options, wrongName } from '../form.js';
import { count, plural } from '../format.js';
import { partition } from '../parts.js';
import { chooseTopic, clients, freeName, removal, topicNames } from '../traffic.js';

const MOST_DRAWN = 4;
const MOST_PARTITIONS = 12;
const MOST_OTHERS = 30;
const speeds = [['0', 'unlimited'], ['1000', '1,000 a second'], ['100', '100 a second'], ['10', '10 a second']];

function shares(name, partitions, members) {
  const drawn = Math.min(members, MOST_DRAWN);
  const of = member => Array.from({ length: partitions }, (_, p) => p).filter(p => Math.floor(p * Math.min(members, partitions) / partitions) === member);
  return html`<ul class="share">${Array.from({ length: drawn }, (_, member) => {
    const own = of(member);
    return html`<li><span>${name}-${member + 1}</span>${own.slice(0, MOST_PARTITIONS).map(partition)}${own.length > MOST_PARTITIONS ? html`<span class="quiet">and ${count(own.length - MOST_PARTITIONS)} more</span>` : ''}</li>`;
  })}${members > drawn ? html`<li class="quiet">and ${members - drawn} more</li>` : ''}</ul>`;
}

export async function open({ id, topic }) {
  const [{ groups }, names] = await Promise.all([clients(), topicNames()]);
  const known = groups[id];
  const usual = known ?? { topics: [topic ?? names[0]], members: 2, speed: 0, from: 'latest' };
  const sizes = {};
  const speed = speeds.some(([value]) => value === String(usual.speed)) ? speeds : [...speeds, [String(usual.speed), `${count(usual.speed)} a second`]];
  let draw = () => {};

  /** The number of partitions, once it is known. */
  function partitions(name) {
    if (name && !(name in sizes)) {
      sizes[name] = 0;
      call('topic', { topic: name }).then(found => { sizes[name] = found.partitions; draw(); }, () => {});
    }
    return sizes[name];
  }

  const others = values => names.filter(name => name !== values.topic).slice(0, MOST_OTHERS);
  const also = values => others(values).filter(name => values[`also:${name}`]);

  draw = openForm({
    title: known ? `Change ${id}` : 'Add a group',
    fields: values => html`<div class="two">
      ${known ? '' : field('Name', html`<input name="id" autocomplete="off" spellcheck="false" value=${id ?? freeName('audit', groups)}>`)}
      ${chooseTopic(names, usual.topics[0])}
      ${field('Members', html`<input name="members" type="number" min="1" max="50" value=${usual.members}>`)}
      ${field('Speed', html`<select name="speed">${options(speed, String(usual.speed))}</select>`)}</div>
      ${choice('from', 'Without a committed offset, start at', [['latest', 'the latest offset'], ['earliest', 'the earliest offset']], usual.from)}
      ${others(values).length ? html`<details class="more" ?open=${usual.topics.length > 1}><summary>More topics</summary>${repeat(others(values), name => name, name => html`
        <label class="check"><input type="checkbox" name=${`also:${name}`} ?checked=${usual.topics.slice(1).includes(name)}> ${name}</label>`)}</details>` : ''}
      ${known ? html`<div class="bar">${removal('group', id)}<a class="btn tiny" href=${`/groups/${encodeURIComponent(id)}`} @click=${closeForm}>Show the lag of ${id}</a></div>` : ''}`,
    say(values) {
      const name = known ? id : values.id, members = Math.max(1, Math.min(50, Number(values.members) || 1)), all = partitions(values.topic), more = also(values).length;
      const bad = known ? '' : wrongName(name, 'group') || (groups[name] ? `There is already a group ${name} here.` : '');
      return {
        bad: !names.length ? 'There is no topic yet. Create one first.' : bad, hard: !names.length,
        go: known ? `Change ${id}` : `Start ${name && !bad ? name : 'group'}`,
        text: html`<b>${all && members > all ? `${values.topic} has ${plural(all, 'partition')}: ${plural(members - all, 'member')} will get no partition of it.`
          : members === 1 ? 'One member reads all partitions.' : `${all ? `The ${plural(all, 'partition')}` : 'The partitions'} are shared by ${members} members.`}</b><br>
          <span class="quiet">${members === 1 ? 'If it stops, nobody reads.' : 'If one stops, the others take over.'}${more ? ` It also reads ${plural(more, 'other topic')}.` : ''}</span>`,
        picture: all ? shares(name, all, members) : '',
      };
    },
    async send(values) {
      const { topic: first, members, speed: each, from } = values;
      await call(known ? 'traffic.group.set' : 'traffic.group.add', { id: known ? id : values.id, topics: [first, ...also(values)], members, speed: each, from });
      closeForm();
    },
  });
  draw();
}
