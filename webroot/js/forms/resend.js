// Sends a stored record again. What is not edited never passes through the browser: the node takes it from the log.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm, options, two } from '../form.js';
import { count, size } from '../format.js';
import { read } from '../json.js';
import { numberFormats } from '../messages/query.js';
import { jsonOf, linkTo, load } from '../record.js';
import { schemaFields, schemaHints, schemaOf } from '../encoding.js';

const TITLE = 'Send again';
/** Hex and JSON's escapes double it, and the node takes messages of 2 MiB. */
const MOST_EDITED_BYTES = 512 * 1024;
const formats = ['text', 'json', 'schema', 'hex', 'base64', ...numberFormats];

const hexOf = bytes => Array.from(bytes, one => one.toString(16).padStart(2, '0')).join('');

/** `{ format, text }` of a key or value, in a form that its control doesn't change: `breaks` finds what it would drop. */
async function editable(record, of, asked, breaks) {
  const data = record[of];
  if (!data) return { format: 'none', text: '' };
  if (data.size > MOST_EDITED_BYTES) return { format: 'long', text: '' };
  if (data.json && data.json.size <= MOST_EDITED_BYTES) return { format: 'schema', text: await jsonOf(record, of), schema: data.schema };
  if (data.decoded !== undefined) return { format: asked.toLowerCase(), text: data.decoded };
  const bytes = data.cut ? new Uint8Array(await (await load(record, of)).arrayBuffer()) : undefined;
  const text = data.text !== undefined && bytes ? new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes) : data.text;
  if (text === undefined || breaks.test(text) || (bytes && text.includes('\ufffd'))) return { format: 'hex', text: bytes ? hexOf(bytes) : data.hex ?? hexOf(new TextEncoder().encode(text)) };
  return { format: read(text)?.items ? 'json' : 'text', text };
}

export async function open({ topic, p, offset, isolation, keyFormat, valueFormat }) {
  let record, key, value, sent;
  try {
    record = { ...await call('record', { topic, partition: p, offset, isolation, keyFormat, valueFormat }), isolation };
    [key, value] = await Promise.all([editable(record, 'key', keyFormat, /[\r\n]/), editable(record, 'value', valueFormat, /\r(?!\n)/)]);
  } catch (refused) {
    openForm({ title: TITLE, fields: () => nothing, say: () => ({ bad: refused.message, hard: true, go: 'Send it' }) });
    return;
  }
  const hasCrLf = value.text.includes('\r\n');
  const oneLine = data => (data?.text !== undefined && !data.cut && !/[\r\n]/.test(data.text) ? data.text : undefined);
  const headers = record.headers.map((header, source) => ({ source, name: header.name.replace(/[\r\n]/g, ''), text: oneLine(header.value) ?? '', hint: !header.value ? 'none' : oneLine(header.value) === undefined ? `${size(header.value.size)}, kept` : '' }));

  /** With the spaces around it, which the form's values lack. */
  const written = name => document.querySelector(`dialog.form [name=${name}]`)?.value;
  const kinds = (part, none) => [...(part.format === 'long' ? [['long', 'too long to edit, kept']] : []), ...formats, ['none', none]];
  const hasText = format => format !== 'none' && format !== 'long';

  const hint = schemaHints(() => draw());

  const draw = openForm({
    title: TITLE,
    fields: values => html`
      ${two(field('Topic', html`<input name="topic" autocomplete="off" spellcheck="false" value=${topic}>`), field('Partition', html`<input name="partition" inputmode="numeric" autocomplete="off" placeholder=${keepsPlace(values) ? p : 'by key'}>`))}
      ${two(field('Key as', html`<select name="keyFormat">${options(kinds(key, 'no key'), key.format)}</select>`), field('Value as', html`<select name="format">${options(kinds(value, 'tombstone'), value.format)}</select>`))}
      ${hasText(values.keyFormat ?? key.format) ? field('Key', html`<input name="key" autocomplete="off" spellcheck="false" value=${key.text}>`) : nothing}
      ${(values.keyFormat ?? key.format) === 'schema' ? schemaFields('key', values.topic ?? topic, key.schema) : nothing}
      ${hasText(values.format ?? value.format) ? field('Value', html`<textarea name="value" rows="7" spellcheck="false" .value=${value.text}></textarea>`, 'tall') : nothing}
      ${(values.format ?? value.format) === 'schema' ? schemaFields('value', values.topic ?? topic, value.schema) : hint(values.topic, values)}
      <fieldset class="heads"><legend>Headers${headers.length ? '; one without a name is removed' : ''}</legend><ul>${headers.map((header, i) => html`<li class="two">${field('Name', html`<input name=${`name${i}`} autocomplete="off" value=${header.name}>`)}
        ${field('Value', html`<input name=${`header${i}`} autocomplete="off" value=${header.text} placeholder=${header.hint}>`)}</li>`)}</ul>
        <button class="btn tiny" type="button" @click=${() => { headers.push({ name: '', text: '', hint: '' }); draw(); }}>Add header</button></fieldset>`,
    say(values) {
      const edited = ['key', 'value', 'headers'].filter(part => !keep(values).includes(part));
      if (record.incomplete && !edited.includes('value')) return { hard: true, go: 'Send it', bad: 'This dead letter lacks the value of its record. Give a value, or send the record that its headers name.' };
      return {
        bad: values.topic ? '' : 'The record was not written. Choose a topic.', go: sent ? 'Send once more' : 'Send it',
        text: sent ? html`<b>Written after ${sent.ms} ms.</b><br><a href=${linkTo(sent, { keyFormat, valueFormat })} @click=${closeForm}>${sent.topic}-${sent.partition}, offset ${count(sent.offset)}</a>`
          : `${edited.length ? `You have edited the ${edited.join(' and the ')}. The rest stays` : 'Nothing is edited. Key, value and headers stay'} byte for byte as at offset ${count(offset)}. The record gets the present time.`,
      };
    },
    async send(values) {
      const kept = keep(values), text = name => written(name) ?? '';
      sent = undefined;
      sent = await call('record.send', {
        topic: values.topic, partition: values.partition || (keepsPlace(values) ? p : undefined), source: topic, sourcePartition: p, sourceOffset: offset, isolation, keep: kept,
        ...(!kept.includes('key') && hasText(values.keyFormat) && { key: text('key'), keyFormat: values.keyFormat, ...schemaOf('key', values) }),
        ...(!kept.includes('value') && hasText(values.format) && { value: hasCrLf ? text('value').replaceAll('\n', '\r\n') : text('value'), format: values.format, ...schemaOf('value', values) }),
        ...(!kept.includes('headers') && { headers: editedHeaders() }),
      });
    },
  });

  function isSame(part, format = part.format, text = part.text) {
    return format === part.format && (!hasText(format) || text.replaceAll('\r\n', '\n') === part.text.replaceAll('\r\n', '\n'));
  }

  function hasSameSchema(name, part, values) {
    return [['Subject', part.schema?.subject], ['Version', part.schema?.version], ['Message', part.schema?.message]].every(([what, stored = '']) => (values[name + what] ?? String(stored)) === String(stored));
  }

  function keep(values) {
    const sameHeaders = headers.every((header, i) => (written(`name${i}`) ?? header.name) === header.name && (written(`header${i}`) ?? header.text) === header.text);
    return [isSame(key, values.keyFormat, written('key')) && hasSameSchema('key', key, values) && 'key', isSame(value, values.format, written('value')) && hasSameSchema('value', value, values) && 'value', sameHeaders && 'headers'].filter(Boolean);
  }

  function keepsPlace(values) {
    return (values.topic ?? topic) === topic && keep(values).includes('key');
  }

  /** Those beyond what the node shows of a record are kept, too. */
  function editedHeaders() {
    const rows = headers.flatMap((header, i) => {
      const name = written(`name${i}`), text = written(`header${i}`), isStored = header.source !== undefined;
      if (!name && (header.name || !isStored)) return [];
      return isStored && text === header.text ? { source: header.source, ...(name !== header.name && { name }) } : { name, value: text };
    });
    return [...rows, ...Array.from({ length: record.headerCount - record.headers.length }, (_, i) => ({ source: record.headers.length + i }))];
  }
}
