// Deletes a topic whose name was typed.
import { here } from '../address.js';
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { plural, size } from '../format.js';
import { toast } from '../parts.js';

export function open({ topic = '' }) {
  let what;
  const draw = openForm({
    title: topic ? `Delete ${topic}` : 'Delete a topic',
    fields: () => field(topic ? 'Type its name' : 'Name', html`<input name="typed" autocomplete="off" spellcheck="false">`),
    say({ typed }) {
      const name = topic || typed, readers = what?.readerCount;
      return {
        go: name ? `Delete ${name}` : 'Delete topic',
        bad: !name ? 'No topic was deleted. Type its name first.' : typed === name ? '' : typed ? `${name} was not deleted. You typed “${typed}”.` : `${name} was not deleted. Type its name first.`,
        text: what ? html`<b>${what.records ? `${plural(what.records, 'record')}, ${size(what.size)}${what.tiered ? ` on disk and ${what.tiered.bucketBytes === undefined ? 'an unknown amount' : size(what.tiered.bucketBytes)} in the bucket` : ''}, ${what.records === 1 ? 'is' : 'are'} ${what.mirror?.level === 'info' ? 'deleted here' : 'gone for good'}` : 'It is empty'}.</b><br><span class="quiet">${readers ? `${plural(readers, 'group')} ${readers === 1 ? 'reads' : 'read'} it` : 'Nobody reads it'}. ${what.mirror ? `The mirror ${what.mirror.name} copies it again if the source has it and the mirror’s patterns match; records that only this cluster has are lost.` : 'Producers that still write to it get errors.'}</span>`
          : html`<b>All its records are gone for good.</b><br><span class="quiet">Producers that still write to it get errors.</span>`,
      };
    },
    async send({ typed }) {
      await call('topic.delete', { topic: typed });
      closeForm();
      toast(`${typed} is deleted.`);
      if (here().startsWith('/topics/')) go('/topics');
    },
  });
  if (topic) call('topic', { topic }).then(found => { what = found; draw(); }, () => {});
}
