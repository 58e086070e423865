// Registers a schema from a file or a text, and says while it is written whether it is compatible.
import { html } from '/lib/lit-html/lit-html.js';
import { go } from '../app.js';
import { call } from '../feed.js';
import { closeForm, field, openForm, options, two } from '../form.js';
import { toast } from '../parts.js';
import { addressOfSubject, types } from '../schemas.js';

const TYPING_MS = 400;
const MAX_BYTES = 900_000;

export function open({ subject: first = '' }) {
  let file = '', checked = '', verdict, timer;
  const lines = (text = '') => text.split('\n').map(line => line.trim()).filter(Boolean);
  const request = ({ subject, schema, type, references }) => ({ subject, schema, file, type: type || undefined, references: lines(references) });

  function check(values) {
    const key = JSON.stringify(request(values));
    if (key === checked) return;
    checked = key;
    verdict = undefined;
    clearTimeout(timer);
    if (values.subject && values.schema?.trim()) timer = setTimeout(async () => {
      const answer = await call('schema.check', request(values)).catch(refused => ({ sentence: refused.message, reasons: [] }));
      if (key === checked) { verdict = answer; draw(); }
    }, TYPING_MS);
  }

  /** Unlike File.text(), a FileReader follows a byte order mark. */
  function read({ target }) {
    const reader = new FileReader(), [chosen] = target.files;
    reader.onload = () => { file = chosen.name; target.form.elements.schema.value = reader.result; draw(); };
    if (chosen) reader.readAsText(chosen.slice(0, 2 * MAX_BYTES + 4));
  }

  const draw = openForm({
    title: 'Register a schema',
    fields: () => html`${two(field('Subject', html`<input name="subject" value=${first} placeholder="orders-value" autocomplete="off" spellcheck="false">`),
      field('Type', html`<select name="type">${options([['', 'Detect'], ...Object.entries(types)])}</select>`))}
      ${field('File', html`<input type="file" @click=${event => { event.target.value = ''; }} @change=${read}>`, 'tall')}
      ${field('Schema', html`<textarea name="schema" rows="9" spellcheck="false" @input=${() => { file = ''; }}></textarea>`, 'tall')}
      <details><summary>References</summary>${field('One per line', html`<textarea name="references" rows="2" placeholder="NAME=SUBJECT:VERSION" spellcheck="false"></textarea>`, 'tall')}</details>`,
    say(values) {
      const large = new Blob([values.schema ?? '']).size > MAX_BYTES, garbled = file && values.schema.includes('\ufffd');
      check(large ? {} : values);
      return {
        go: values.subject ? `Register under ${values.subject}` : 'Register schema',
        bad: !values.subject || !values.schema?.trim() ? 'Nothing was registered. It needs a subject and a schema.' : '',
        ...large || garbled ? { hard: true, bad: large ? `The schema is too large. It may have ${MAX_BYTES} bytes.` : `${file} is not in UTF-8. Save it as UTF-8.` } : {},
        failed: verdict && !verdict.compatible && !large ? [verdict.sentence, ...verdict.reasons].join(' ') : '',
        text: verdict?.sentence ?? 'The schema is checked as you write. The values of the topic orders have the subject orders-value.',
      };
    },
    async send(values) {
      const { subject, version, sentence } = await call('schema.register', request(values));
      closeForm();
      toast(sentence);
      go(addressOfSubject(subject, { version }));
    },
    close: () => clearTimeout(timer),
  });
}
