// One record: facts, value, headers, and who has read it.
import { url } from './address.js';
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call, now } from './feed.js';
import { ago, count, moment, short, size } from './format.js';
import { gap } from './gaps.js';
import { read, show } from './json.js';
import { chosenSchemas, looks, messagesAt } from './messages/query.js';
import { copy, icon, loading, note, sentences, state as stateWord, toast } from './parts.js';
import { addressOfSubject } from './schemas.js';
import { withQuery } from './topic.js';

const HEX_ROW = 8; // As much as the panel has room for.

const MOST_MARKS = 100;
const word = /(?:"(?:[^"\\]|\\.)*"(?:\s*:\s*)?|\S)+/g;

/** The words of a search as a pattern. Name and value of a JSON field count by themselves, too: the tree has them apart. */
function patternOf(looked) {
  const words = (looked.match(word) ?? []).flatMap(one => (/^"[^"]+"$/.test(one) ? [one.slice(1, -1)] : [one, ...one.split(/(?<=")\s*:\s*/)])).filter(one => one.trim());
  const source = one => one.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s*([:,])\s*|\s+/g, (all, sign) => (sign ? `\\s*${sign}\\s*` : '\\s+'));
  return words.length ? new RegExp(`(${words.map(source).join('|')})`, 'iu') : undefined;
}

/** Marks the words of a search in a text, in upper and lower case. */
export function marked(text, looked) {
  const pattern = looked && patternOf(looked);
  return pattern ? text.split(pattern).map((part, i) => (i % 2 && i < 2 * MOST_MARKS ? html`<mark>${part}</mark>` : part)) : text;
}

const unhex = hex => Uint8Array.from({ length: hex.length / 2 }, (_, i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16));
const bytesOf = data => (data.hex === undefined ? new TextEncoder().encode(data.text) : unhex(data.hex));

function hexRows(bytes) {
  const rows = [];
  for (let at = 0; at < bytes.length; at += HEX_ROW) {
    const row = [...bytes.subarray(at, at + HEX_ROW)];
    rows.push(`${at.toString(16).padStart(4, '0')}  ${row.map(one => one.toString(16).padStart(2, '0')).join(' ').padEnd(HEX_ROW * 3 - 1)}  ${row.map(one => (one >= 32 && one < 127 ? String.fromCharCode(one) : '·')).join('')}`);
  }
  return rows.join('\n');
}

/** All bytes of a key or value, or of its `json`, asked for in parts. */
export async function load(record, of, json) {
  const parts = [];
  for (let from = 0, all = 1; from < all;) {
    const part = await call('record.bytes', { topic: record.topic, partition: record.partition, offset: String(record.offset), isolation: record.isolation, of, json, from, ...(json && record.schemas) });
    const bytes = Uint8Array.from(atob(part.base64), one => one.charCodeAt(0));
    parts.push(bytes);
    all = part.size;
    from += bytes.length;
    if (!bytes.length) break;
  }
  return new Blob(parts);
}

/** What the schema of a key or value has read. */
export const jsonOf = async (record, of) => (record[of].json.cut || record[of].json.text === undefined ? (await load(record, of, true)).text() : record[of].json.text);

/** Lets the browser store a blob as a file. */
export function save(blob, name) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

const download = (record, of, json) => load(record, of, json).then(
  blob => save(blob, fileName(record.topic, `-${record.partition}-${record.offset}.${json ? 'json' : record[of].text === undefined ? 'bin' : read(record[of].text) ? 'json' : 'txt'}`)),
  refused => toast(refused.message));

/** File systems take 255 bytes, and a topic's name can have 249. */
export const fileName = (topic, rest) => topic.slice(0, 200) + rest;

async function copyAll(record, of) {
  const data = record[of];
  if (data.hex !== undefined) await copy(data.cut ? [...new Uint8Array(await (await load(record, of)).arrayBuffer())].map(one => one.toString(16).padStart(2, '0')).join('') : data.hex);
  else await copy(data.cut ? await (await load(record, of)).text() : data.text);
}

export const linkTo = ({ topic, partition, offset }, query = {}) => messagesAt(topic, { p: partition, offset, ...looks(query) });

const placeOf = ({ topic, partition, offset }) => `${topic}-${partition}, offset ${count(offset)}`;

/** Shows a key or a header: text as it is, bytes as hex. */
const plain = (data, looked) => (data === undefined ? html`<span class="quiet">none</span>` : data.json ? plain(data.json, looked) : data.decoded !== undefined ? marked(data.decoded, looked) : data.text === undefined ? html`<span class="code">0x${data.hex}${data.cut ? '…' : ''}</span>` : data.text === '' ? html`<span class="quiet">empty text</span>` : html`${marked(data.text, looked)}${data.cut ? '…' : ''}`);

const schemaName = ({ subject, version, label }) => (subject ? html`<a href=${addressOfSubject(subject, { version })}>${label}</a>` : label);
const schemaFact = (name, { schema } = {}) => (schema ? html`<dt>${name}</dt><dd>${schema.problem ? stateWord('warn', schema.label) : schemaName(schema)}${schema.problem ? schema.problem === 'unknown' ? nothing : html`<br><span class="quiet">${schema.problem}</span>` : schema.id === undefined ? html` <span class="quiet">(chosen${schema.message ? `, ${schema.message}` : ''})</span>` : schema.subject ? html` <span class="quiet">(id ${schema.id}${schema.message ? `, ${schema.message}` : ''})</span>` : nothing}</dd>` : nothing);

/** The panel of a record. Remembers how its value is shown. */
export class RecordPanel {
  #draw;
  #close;
  #as;

  constructor(draw, close) {
    this.#draw = draw;
    this.#close = close;
  }

  #header = (title, buttons = nothing) => html`<header><h2>${title}</h2>${buttons}<button class="btn bare tiny" type="button" aria-label="Hide the record" title="Hide the record (Esc)" @click=${this.#close}>${icon('close')}</button></header>`;

  /** `query` and `columns` are those of the list. `readers`: positions of the groups in this partition, `{ group: offset }`, or undefined while unknown. */
  show(found, query, columns, readers) {
    const record = { ...found, isolation: query.isolation, schemas: chosenSchemas(query) }, looked = query.q;
    return html`${this.#header(placeOf(record), html`<button class="btn tiny" type="button" @click=${() => copy(location.origin + url(linkTo(record, query)))}>Copy link</button>`)}
      <div class="pad">
        <dl class="facts">${record.meaning ? html`<dt>Meaning</dt><dd>${record.meaning}</dd>` : nothing}${record.pointsTo ? html`<dt>Dead letter of</dt><dd><a href=${linkTo({ topic: record.origin, ...record.pointsTo })}>${record.origin}-${record.pointsTo.partition}, offset ${count(record.pointsTo.offset)}</a></dd>` : nothing}<dt>Key</dt><dd>${plain(record.key, looked)}</dd>${schemaFact('Key schema', record.key)}${schemaFact('Schema', record.value)}<dt>Timestamp</dt><dd>${moment(record.at, true)}<br><span class="quiet">${ago((now() - record.at) / 1000)} ago</span></dd><dt>Size</dt><dd>${size(record.size)}${record.size < 1000 ? '' : html` <span class="quiet">(${count(record.size)} bytes)</span>`}${this.#batch(record.batch)}</dd>
          ${record.batch ? html`<dt>Producer</dt><dd>${record.batch.producerId < 0 ? 'without an id' : `id ${record.batch.producerId}`}, ${record.batch.transactional ? 'in a transaction' : 'no transaction'}</dd>${this.#transaction(record)}` : nothing}</dl>
        ${this.#value(record, looked)}
        ${this.#fields(record, query, columns ?? [])}
        ${record.headers.length ? html`<div><h3>Headers</h3><dl class="facts">${record.headers.map(header => html`<dt>${header.name}</dt><dd class="code">${plain(header.value, looked)}</dd>`)}</dl>
          ${record.headerCount > record.headers.length ? html`<p class="quiet small">and ${count(record.headerCount - record.headers.length)} more</p>` : nothing}</div>` : nothing}
        ${this.#again(record, query)}
        ${this.#readers(record, readers)}
      </div>`;
  }

  /** Each field of a JSON value switches its column on or off. */
  #fields({ topic, partition, offset, fields = [] }, query, columns) {
    const switched = name => (columns.includes(name) ? columns.filter(one => one !== name) : [...columns, name]).join(', ');
    return fields.length ? html`<div><h3>Show as a column</h3><div class="bar names">${fields.map(name => html`<a class="btn tiny" aria-current=${columns.includes(name) ? 'true' : nothing} title=${name}
      href=${messagesAt(topic, { ...query, columns: switched(name), at: `${partition}-${offset}` })}>${name.replace(/^value\./, '')}</a>`)}</div></div>` : nothing;
  }

  #again({ topic, partition, offset, origin }, { isolation, keyFormat, valueFormat }) {
    return html`<div class="bar"><a class="btn tiny" href=${withQuery('#resend', { topic, p: partition, offset, isolation, keyFormat, valueFormat })}>Send again</a>
      ${origin && isolation !== 'read_uncommitted' ? html`<a class="btn tiny" href=${withQuery('#letters', { topic, ranges: `${partition}:${offset}-${BigInt(offset) + 1n}` })}>Send back to its topic</a>` : nothing}</div>`;
  }

  /** The marker may be too far away to be found. Then only a read of committed records tells that it is committed. */
  #transaction({ topic, partition, batch, isolation }) {
    const { marker, outcome } = batch.transaction ?? {};
    const state = { commit: 'committed', abort: stateWord('warn', 'aborted'), open: stateWord('warn', 'open') }[outcome] ?? (isolation === 'read_uncommitted' ? 'outcome unknown' : 'committed');
    return batch.transactional ? html`<dt>Transaction</dt><dd>${state}${marker === undefined ? '' : html` at offset <a href=${linkTo({ topic, partition, offset: marker })}>${count(marker)}</a>`}, epoch ${batch.producerEpoch}</dd>` : nothing;
  }

  /** The panel of a marker that ended a transaction. */
  marker = one => html`${this.#header(placeOf(one))}<div class="pad"><dl class="facts"><dt>Marker</dt><dd>${one.marker}</dd><dt>Timestamp</dt><dd>${moment(one.at, true)}</dd><dt>Producer</dt><dd>id ${one.producerId}, epoch ${one.producerEpoch}</dd></dl>
    <p class="quiet">It ends a transaction in this partition. Consumers of committed records ${one.marker === 'commit' ? 'get' : 'skip'} the records that this producer has written in it. No consumer gets the marker itself.</p></div>`;

  #batch = batch => (batch ? `, in ${batch.codec === 'none' ? 'an uncompressed' : `a ${batch.codec}`} batch of ${count(batch.records)}` : '');

  #value(record, looked) {
    const data = record.value;
    if (!data) return html`<div><h3>Value</h3><p class="quiet">None: a tombstone. In a compacted topic, it deletes this key.</p></div>`;
    const source = data.json ?? data, tree = source.text !== undefined && !source.cut && source.text.trim() ? read(source.text) : undefined;
    const kinds = [data.decoded === undefined ? ['json', 'JSON', Boolean(tree || data.json)] : ['decoded', 'Decoded', true], ['text', 'Text', true], ['hex', 'Hex', true]];
    const as = this.#as && kinds.find(([kind, , fits]) => kind === this.#as && fits) ? this.#as : data.decoded !== undefined ? 'decoded' : tree?.items || data.json ? 'json' : data.text === undefined ? 'hex' : 'text';
    const json = as === 'json' && Boolean(data.json), shown = json ? source : data;
    const text = () => (data.text === undefined ? new TextDecoder().decode(unhex(data.hex)) : data.text);
    return html`<div><div class="bar between"><h3>Value</h3><span class="seg tinyseg" role="group" aria-label="Show as">${kinds.map(([kind, name, fits]) => html`<button type="button" aria-pressed=${kind === as} ?disabled=${!fits} @click=${() => { this.#as = kind; this.#draw(); }}>${name}</button>`)}</span></div>
      <pre class="json ${as}" tabindex="0">${as === 'decoded' ? marked(data.decoded, looked) : as === 'json' ? tree ? show(tree, part => marked(part, looked)) : plain(source, looked) : as === 'hex' ? hexRows(bytesOf(data)) : data.size ? marked(text(), looked) : html`<span class="quiet">empty</span>`}</pre>
      ${shown.cut ? html`<p class="quiet small">The first 64 KiB of ${size(shown.size)}. Copy and download give all of it.</p>` : nothing}
      <div class="bar take"><button class="btn tiny" type="button" @click=${() => (json ? jsonOf(record, 'value').then(copy) : copyAll(record, 'value')).catch(refused => toast(refused.message))}>Copy value</button><button class="btn tiny" type="button" @click=${() => download(record, 'value', json)}>Download</button></div></div>`;
  }

  #readers(record, readers) {
    const all = Object.entries(readers ?? {}).sort(([a], [b]) => a.localeCompare(b));
    return html`<div><h3>Who has read it</h3>${all.length ? html`<ul class="readers">${all.map(([group, offset]) => html`<li><a href=${`/groups/${encodeURIComponent(group)}`}>${group}</a>${offset > record.offset ? stateWord('ok', 'read') : stateWord('info', record.offset === offset ? 'reads it next' : `not yet, ${short(record.offset - offset)} to go`)}</li>`)}</ul>` : html`<p class="quiet">${gap('groups') ? `Not known. ${gap('groups').why}` : 'No group reads this partition.'}</p>`}</div>`;
  }

  loading = () => html`${this.#header('Record')}${loading(5)}`;

  failure = refused => html`${this.#header('Record')}<div class="pad">${note('bad', ...sentences(refused))}</div>`;
}
