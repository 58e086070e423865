// Sends records: one, or again and again until somebody stops it.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm, options, two } from '../form.js';
import { count, plural } from '../format.js';
import { read } from '../json.js';
import { numberFormats } from '../messages/query.js';
import { partitionOf } from '../murmur.js';
import { linkTo } from '../record.js';
import { schemaFields, schemaHints, schemaOf } from '../encoding.js';

const ROUND_MS = 200;
const MOST_A_SECOND = 1_000;
const MOST_AT_ONCE = 100_000;

export function open(query) {
  let headers = 0, names = [], topic, running, sent, asked, failed = '';
  const hint = schemaHints(() => draw());

  const draw = openForm({
    title: 'Send a message',
    fields: values => html`
      ${two(field('Topic', html`<input name="topic" list="topics" autocomplete="off" spellcheck="false" value=${query.topic ?? ''}><datalist id="topics">${names.map(name => html`<option value=${name}></option>`)}</datalist>`),
        field('Key', html`<input name="key" autocomplete="off" spellcheck="false" placeholder="none" value=${query.key ?? ''}>`))}
      ${choice('format', 'Value format', [['text', 'Text'], ['json', 'JSON'], ['schema', 'Schema'], ['hex', 'Hex'], ['number', 'Number'], ['none', 'Tombstone']], 'text')}
      ${two(field('Key as', html`<select name="keyFormat">${options(['text', 'schema', 'hex', ...numberFormats], 'text')}</select>`),
        field('Partition', html`<select name="partition">${options([['', values.key ? 'by key' : 'any'], ...Array.from({ length: Math.min(topic?.partitions ?? 0, 1000) }, (_, p) => [String(p), String(p)])], '')}</select>`))}
      ${values.keyFormat === 'schema' ? schemaFields('key', values.topic) : nothing}
      ${values.format === 'schema' ? schemaFields('value', values.topic) : nothing}
      ${values.format === 'number' ? field('Number as', html`<select name="number">${options(numberFormats, 'int64')}</select>`) : nothing}
      ${values.format === 'none' ? nothing : field(values.format === 'schema' ? 'Value, as JSON' : 'Value', html`<textarea name="value" rows="5" spellcheck="false"></textarea>`, 'tall')}
      ${hint(values.topic, values)}
      <fieldset class="heads"><legend>Headers</legend><ul>${Array.from({ length: headers }, (_, i) => html`<li class="two">${field('Name', html`<input name=${`name${i}`} autocomplete="off">`)}${field('Value', html`<input name=${`header${i}`} autocomplete="off">`)}</li>`)}</ul>
        <button class="btn tiny" type="button" @click=${addHeader}>Add header</button></fieldset>
      <label class="check"><input type="checkbox" name="placeholders"> Replace {n} with the record’s number</label>
      ${choice('often', 'How often', [['once', 'Once'], ['again', 'Repeatedly']], 'once')}
      ${values.often === 'again' ? two(field('Records a second', html`<input name="rate" type="number" min="1" max=${MOST_A_SECOND} value="5">`), field('Records in total', html`<input name="times" type="number" min="1" max=${MOST_AT_ONCE} value="1000">`)) : nothing}`,
    say(values) {
      find(values.topic);
      const bad = wrong(values), again = values.often === 'again';
      return {
        bad, failed, go: running ? 'Stop sending' : again ? `Send ${values.rate || ''} a second` : values.topic ? `Send to ${values.topic}` : 'Send',
        text: sent ? html`<b>${running || sent.number > 1 ? `${plural(sent.number, 'record')} written${running ? `, ${running.rate} a second` : ''}.` : `Written after ${sent.ms} ms.`}</b><br>${running || sent.number > 1 ? 'Last: ' : ''}<a href=${linkTo(sent)} @click=${closeForm}>${sent.topic}-${sent.partition}, offset ${count(sent.offset)}</a>`
          : html`<b>${where(values)}</b><br><span class="quiet">${again ? 'It sends until it is done, you stop it, or you close this form. ' : ''}<code>{n}</code> ${values.placeholders ? 'in key and value counts up' : 'stays as it is'}.</span>`,
      };
    },
    async send(values) {
      failed = '';
      if (running) { stop(); return; }
      const record = recordOf(values);
      if (values.often === 'again') start(record, Number(values.rate), Number(values.times));
      else sent = { ...await call('record.send', record), number: 1 };
    },
    close: stop,
  });

  function where({ format, key, keyFormat, partition, placeholders }) {
    return partition ? `This goes to partition ${partition}.` : key && topic && keyFormat === 'text' && !(placeholders && key.includes('{n}')) ? `This key goes to partition ${partitionOf(key, topic.partitions)}.`
    : key ? 'The key decides the partition.' : format === 'none' ? 'A tombstone needs a key to delete something.' : 'Without a key, the record goes to any partition.';
  }

  function wrong({ topic: name, value = '', format, often, rate, times, placeholders }) {
    if (running) return '';
    if (!name) return 'The record was not written. Choose a topic.';
    if (topic === null) return `The record was not written. There is no topic ${name}.`;
    if (topic?.mirror) return `The record was not written. ${name} is mirrored, and read-only until it is promoted.`;
    if (format === 'json' && !read(placeholders ? value.replaceAll('{n}', '1') : value)) return 'The record was not written. The value is not valid JSON.';
    if (format === 'hex' && !/^(0x)?([\da-f]{2}\s*)*$/i.test(value.trim())) return 'The record was not written. Hex has two digits for each byte.';
    if (often === 'again' && !(rate >= 1 && rate <= MOST_A_SECOND)) return `Nothing was written. This form sends 1 to ${count(MOST_A_SECOND)} records a second.`;
    if (often === 'again' && !(times >= 1 && times <= MOST_AT_ONCE)) return `Nothing was written. This form sends 1 to ${count(MOST_AT_ONCE)} records.`;
    return '';
  }

  function recordOf(values) {
    return {
      topic: values.topic, placeholders: Boolean(values.placeholders), ...(values.partition && { partition: values.partition }), ...(values.key && { key: values.key, keyFormat: values.keyFormat, ...schemaOf('key', values) }),
      ...(values.format !== 'none' && { value: values.value ?? '', format: values.format === 'number' ? values.number : values.format, ...schemaOf('value', values) }),
      headers: Array.from({ length: headers }, (_, i) => ({ name: values[`name${i}`], value: values[`header${i}`] })).filter(header => header.name),
    };
  }

  /** Finds out how many partitions the topic has; null when there is no such topic. */
  function find(name) {
    if (name === asked) return;
    asked = name;
    topic = undefined;
    if (!name) return;
    call('topic', { topic: name }).then(found => found, () => null).then(found => {
      if (asked !== name) return;
      topic = found;
      draw();
    });
    call('topic.names', { q: name }).then(found => { names = found.names; draw(); }, () => {});
  }

  function addHeader() {
    headers++;
    draw();
    document.querySelector('.heads li:last-child input').focus();
  }

  function start(record, rate, times) {
    const mine = { rate, begun: performance.now(), given: 0 };
    running = mine;
    sent = undefined;
    const round = async () => {
      if (running !== mine) return;
      const due = Math.min(times, Math.ceil((performance.now() - mine.begun) / 1000 * rate + 0.01)) - mine.given;
      if (due > 0) {
        const part = Math.min(due, MOST_A_SECOND);
        try {
          const last = await call('record.send', { ...record, times: part, first: mine.given + 1 });
          mine.given += part;
          sent = { ...last, number: mine.given };
        } catch (refused) {
          stop();
          failed = refused.message;
        }
      }
      if (mine.given >= times) stop();
      draw();
      if (running === mine) mine.timer = setTimeout(round, ROUND_MS);
    };
    round();
  }

  function stop() {
    clearTimeout(running?.timer);
    running = undefined;
  }

  call('topic.names').then(found => {
    names = found.names;
    draw();
  }, () => {});
}
