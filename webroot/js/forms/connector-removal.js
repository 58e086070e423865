// Deletes a connector, or only its offsets.
import { nothing } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { addressOfConnector } from '../connectors.js';
import { call } from '../feed.js';
import { closeForm, openForm } from '../form.js';
import { toast } from '../parts.js';

export function open({ connector = '', what }) {
  const isReset = what === 'offsets';
  const title = isReset ? `Reset the offsets of ${connector}` : `Delete ${connector}`;
  openForm({
    title,
    fields: () => nothing,
    say: () => ({
      go: title,
      text: isReset
        ? 'After a resume, the connector may copy all its data again. It must be stopped first. This can’t be undone.'
        : 'The connector and its settings go. Its topics stay, and so do its offsets, for a later connector with the same name.',
    }),
    async send() {
      const { sentence } = await call(isReset ? 'connector.reset' : 'connector.delete', { connector });
      closeForm();
      toast(sentence);
      go(isReset ? addressOfConnector(connector) : '/connectors');
    },
  });
}
