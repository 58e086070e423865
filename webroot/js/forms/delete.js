// Deletes a topic whose name was typed.
import { here } from '../address.js';
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { plural, size, span } from '../format.js';
import { gap } from '../gaps.js';
import { toast } from '../parts.js';
import { shellCommand } from '../shell-command.js';

/** What a restore from the bucket can bring back; nothing unless the cluster promises it. */
function outlook({ name, restore }) {
  if (!restore) return '';
  const { delayMs, uploaded, notUploaded } = restore;
  if (!uploaded) return html`No record is uploaded, so none can be restored from the bucket.<br>`;
  const lost = notUploaded < 0 ? 'All other records are lost; they can’t be counted, because a leader doesn’t answer.'
    : notUploaded ? `Up to ${plural(notUploaded, 'record')} ${notUploaded === 1 ? 'isn’t uploaded, and is' : 'aren’t uploaded, and are'} lost.` : 'All records are uploaded.';
  return html`Its uploaded records can be restored for ${span(delayMs / 1000)} with <code>${shellCommand`gofka tiered restore ${name}`}</code>. ${lost}<br>`;
}

export function open({ topic = '' }) {
  let what, asked = '';
  const lookUp = name => {
    if (name === asked) return;
    asked = name;
    what = undefined;
    if (name) call('topic', { topic: name }).then(found => { if (name === asked && (topic || found.tiered || found.protected)) { what = found; draw(); } }, () => {});
  };
  const draw = openForm({
    title: topic ? `Delete ${topic}` : 'Delete a topic',
    fields: () => field(topic ? 'Type its name' : 'Name', html`<input name="typed" autocomplete="off" spellcheck="false">`),
    say({ typed }) {
      const name = topic || typed;
      lookUp(name);
      if (what?.protected) return { go: `Delete ${name}`, hard: true, bad: `${name} is protected. To delete it, first run: ${shellCommand`gofka topics unprotect ${name}`}` };
      const readers = what?.readerCount;
      return {
        go: name ? `Delete ${name}` : 'Delete topic',
        bad: !name ? 'No topic was deleted. Type its name first.' : typed === name ? '' : typed ? `${name} was not deleted. You typed “${typed}”.` : `${name} was not deleted. Type its name first.`,
        text: what ? html`<b>${what.records === undefined || what.partial ? 'All its records are deleted' : what.records ? `Up to ${plural(what.records, 'record')}, ${what.size === undefined ? 'of unknown size' : size(what.size)}${what.tiered ? ` on disk and ${what.tiered.bucketBytes === undefined ? 'an unknown amount' : size(what.tiered.bucketBytes)} in the bucket` : ''}, ${what.records === 1 ? 'is' : 'are'} ${what.mirror?.level === 'info' ? 'deleted here' : what.tiered ? 'deleted' : 'gone for good'}` : 'It is empty'}.</b><br>${outlook(what)}<span class="quiet">${readers ? `${plural(readers, 'group')} ${readers === 1 ? 'reads' : 'read'} it` : gap('groups') ? 'Its readers are not known' : 'Nobody reads it'}. ${what.mirror ? `The mirror ${what.mirror.name} copies it again if the source has it and the mirror’s patterns match; records that only this cluster has are lost.` : 'Producers that still write to it get errors.'}</span>`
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
}
