// Sets the compatibility level and the mode of a subject or of the whole schema registry.
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { here } from '../address.js';
import { call } from '../feed.js';
import { closeForm, field, openForm, options } from '../form.js';
import { toast } from '../parts.js';
import { levels, modes } from '../schemas.js';

const TAKE_OVER = 'This registry becomes the writer of the topic _schemas. Stop the other registry or the mirror first: two writers can give one id to two schemas.';

export function open({ subject, ...before }) {
  const select = (name, all, more = []) => html`<select name=${name}>${options([['', before[name] ? `Keep ${before[name]}` : 'Unchanged'], ...Object.keys(all), ...subject ? [['DEFAULT', 'The registry’s default']] : more])}</select>`;
  openForm({
    title: `Settings of ${subject ?? 'the registry'}`,
    fields: () => html`${field('Compatibility', select('compatibility', levels))}${field('Mode', select('mode', modes, [['take', 'Take over from another registry']]))}`,
    say: ({ compatibility, mode }) => ({
      go: mode === 'take' ? 'Take the topic over' : 'Change settings',
      bad: compatibility || mode ? '' : 'Nothing was changed. Choose a level or a mode.',
      text: mode === 'take' ? TAKE_OVER : `${levels[compatibility || before.compatibility] ?? ''} ${modes[mode || before.mode] ?? ''}`.trim() || 'The settings of the registry apply.',
    }),
    async send({ compatibility, mode }) {
      await call('schema.configure', { subject, compatibility: compatibility || undefined, mode: mode === 'take' ? 'READWRITE' : mode || undefined, force: mode === 'take' });
      closeForm();
      toast('The settings are changed.');
      go(here() + location.search);
    },
  });
}
