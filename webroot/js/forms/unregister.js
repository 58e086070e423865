// Deletes a version of a subject, or all of them.
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { choice, closeForm, openForm } from '../form.js';
import { toast } from '../parts.js';

export function open({ subject = '', version }) {
  const what = ({ which }) => `${which ? `version ${which}` : 'all versions'} of ${subject}`;
  openForm({
    title: `Delete from ${subject}`,
    fields: () => html`${choice('which', 'Versions', [...version ? [[version, `Version ${version}`]] : [], ['', 'All versions']], version ?? '')}${choice('permanent', 'Deletion', [['', 'Soft'], ['yes', 'Permanent']], '')}`,
    say: values => ({
      go: `Delete ${what(values)}${values.permanent ? ' permanently' : ''}`,
      text: values.permanent ? 'Records with such a schema can become unreadable. This can’t be undone.' : 'Records stay readable. Producers can no longer look up the deleted schemas.',
    }),
    async send(values) {
      await call('schema.delete', { subject, version: values.which || undefined, permanent: Boolean(values.permanent) });
      closeForm();
      toast(`Deleted ${what(values)}.`);
      go('/schemas');
    },
  });
}
