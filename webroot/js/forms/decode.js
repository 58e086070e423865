// Chooses the schema by which the page Messages reads keys or values without a schema id.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm, options, two } from '../form.js';
import { size } from '../format.js';
import { messagesAt } from '../messages/query.js';

const MAX_BYTES = 900_000;
const UNDONE = 'No schema was chosen.';
const PARTS = [
  ['value', 'Values'],
  ['key', 'Keys'],
];
const SOURCES = [
  ['file', 'File'],
  ['subject', 'Subject'],
  ['none', 'No schema'],
];

const input = (name, hint, value = '') =>
  html`<input name=${name} placeholder=${hint} value=${value} autocomplete="off" spellcheck="false" />`;

/** Unlike File.text(), a FileReader follows a byte order mark. */
function read(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve({ name: file.name, text: reader.result });
    reader.onerror = () => reject(new Error(`${file.name} can’t be read. Choose it again.`));
    reader.readAsText(file);
  });
}

const chosenFiles = () => [...(document.querySelector('dialog.form [type=file]')?.files ?? [])];

function fileFields() {
  const names = chosenFiles().map(file => file.name);
  return html`${field('A .proto or .avsc, and the files that it uses', html`<input type="file" multiple />`, 'tall')}
  ${
    names.length > 1
      ? field(
          'Main file',
          html`<select name="main">
            ${options([['', 'choose'], ...names])}
          </select>`,
        )
      : nothing
  }`;
}

function wrongFiles({ main }) {
  const files = chosenFiles();
  if (!files.length) return `${UNDONE} Choose a file.`;
  if (files.length > 1 && !main) return `${UNDONE} Choose the main file, which has the type of the records.`;
  return files.reduce((sum, file) => sum + file.size, 0) > MAX_BYTES
    ? `${UNDONE} The files may have ${size(MAX_BYTES)} together.`
    : '';
}

/** Lets the node check the choice. Returns what the address of the page says about it. */
async function choose(topic, values) {
  const message = values.message || undefined;
  if (values.source === 'subject') {
    const asked = {
      subject: values.subject || `${topic}-${values.part}`,
      version: values.version || undefined,
      message,
    };
    return { ...asked, ...(await call('records.schema', { topic, ...asked })) };
  }
  const mainFirst = (a, b) => (b.name === values.main) - (a.name === values.main);
  const files = await Promise.all(chosenFiles().sort(mainFirst).map(read));
  return { message, ...(await call('records.schema', { topic, files, message })) };
}

export function open({ topic }) {
  const query = Object.fromEntries(new URLSearchParams(location.search));
  const first = query.valueSubject ? 'subject' : 'file';
  const subjectFields = part =>
    two(
      field('Subject', input('subject', `${topic}-${part}`, query[`${part}Subject`])),
      field('Version', input('version', 'latest', query[`${part}Version`])),
    );

  openForm({
    title: 'Choose a schema',
    onlyReads: true,
    fields: ({ part = 'value', source = first }) => [
      choice('part', 'Decode', PARTS, 'value'),
      choice('source', 'Schema from', SOURCES, first),
      source === 'file' ? fileFields() : nothing,
      source === 'subject' ? subjectFields(part) : nothing,
      source === 'none'
        ? nothing
        : field('Message', input('message', 'a Protobuf message type', query[`${part}Message`])),
    ],
    say: ({ part = 'value', source, main }) => ({
      go: source === 'none' ? `Show ${part}s as they are` : `Show ${part}s by this schema`,
      bad: source === 'file' ? wrongFiles({ main }) : '',
      text:
        source === 'none'
          ? `Only ${part}s with a schema id are decoded.`
          : `The schema decodes the ${part}s that have no schema id. Search, filter and export use it. Nothing is registered or changed.`,
    }),
    async send(values) {
      const { part, source } = values;
      const { subject, version, file, message } = source === 'none' ? {} : await choose(topic, values);
      closeForm();
      go(
        messagesAt(topic, {
          ...query,
          [`${part}Format`]: '',
          [`${part}Subject`]: subject,
          [`${part}Version`]: version,
          [`${part}File`]: file,
          [`${part}Message`]: message,
        }),
      );
    },
  });
}
