// The life of one record: written, replicated, read by one group after the other. It is followed until all groups
// have read it, or for a while; then comes the next one.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { count, NB, span } from '../format.js';
import { css } from '../parts.js';

const MOST_COPIES = 2;
const MOST_GROUPS = 3;
/** How long a finished life can be looked at, and how long one that isn't finished. */
const READ_MS = 4_000;
const FOLLOWED_MS = 30_000;

const MOST_CHARACTERS = 200;
const excerpt = text => (text.length > MOST_CHARACTERS ? `${text.slice(0, MOST_CHARACTERS)}…` : text);

const time = ms => (ms < 10 ? `${ms.toFixed(1)}${NB}ms` : ms < 1_000 ? `${Math.round(ms)}${NB}ms` : span(ms / 1000));

export class Life {
  #record;
  #read = new Map();
  #chosenAt = 0;
  #doneAt;
  #content;
  #hasSchemas = true;

  /** Another topic or key: begins anew. */
  forget() {
    this.#record = undefined;
    this.#hasSchemas = true;
  }

  /** Chooses a record from the newest `records`, each with `p`, `offset`, `at` and `client`, when the last one is over. */
  choose(records, now) {
    const over = !this.#record || (this.#doneAt && now - this.#doneAt > READ_MS) || now - this.#chosenAt > FOLLOWED_MS;
    const next = over && records.reduce((newest, one) => (!newest || one.at > newest.at ? one : newest), undefined);
    if (!next || (next.p === this.#record?.p && next.offset === this.#record?.offset)) return;
    this.#record = next;
    this.#read = new Map();
    this.#chosenAt = now;
    this.#doneAt = undefined;
  }

  /** Asks once what the record says, until the topic turns out to have no schemas. */
  describe(topic) {
    const record = this.#record;
    if (!record || !this.#hasSchemas || this.#content?.of === record) return;
    const content = { of: record };
    this.#content = content;
    call('record', { topic, partition: record.p, offset: record.offset, isolation: 'read_uncommitted' }).then(found => {
      content.parts = [['Key', found.key], ['Value', found.value]].filter(([, data]) => data?.schema);
      if (this.#record === record && found.value) this.#hasSchemas = content.parts.length > 0;
    }, () => {});
  }

  #said() {
    const parts = this.#content?.of === this.#record && this.#content?.parts;
    return parts?.length ? html`<dl class="facts pad">${parts.map(([name, data]) => html`<dt>${name}</dt><dd><span class="code">${excerpt(data.json?.text ?? `0x${data.hex}`)}</span> <span class="quiet">${data.schema.label}</span></dd>`)}</dl>` : nothing;
  }

  /** Looks which groups have read it by now. */
  follow(scene, now) {
    const lane = this.#record && scene.lanes[this.#record.p];
    if (!lane) return;
    for (const [group, { offset, at }] of Object.entries(lane.groups)) {
      if (offset > Number(this.#record.offset) && !this.#read.has(group)) this.#read.set(group, Math.max(0, at - this.#record.at));
    }
    if (!this.#doneAt && Object.keys(lane.groups).every(group => this.#read.has(group))) this.#doneAt = now;
  }

  #steps(scene) {
    const { p } = this.#record, lane = scene.lanes[p];
    const copies = Object.entries(lane.copies).sort((a, b) => a[1] - b[1]);
    const groups = Object.keys(lane.groups);
    const read = groups.filter(group => this.#read.has(group)).sort((a, b) => this.#read.get(a) - this.#read.get(b));
    const waiting = groups.filter(group => !this.#read.has(group) && scene.readers.of[group]?.members);
    return [
      { what: 'written', when: `0${NB}ms`, who: `by broker ${lane.leader}, the leader` },
      ...copies.slice(0, MOST_COPIES).map(([broker, ms]) => ({ what: 'replicated', when: ms ? `≈${NB}${time(ms)}` : '–', who: `by broker ${broker}` })),
      ...(copies.length ? [{ what: 'committed', when: lane.committedMs ? `≈${NB}${time(lane.committedMs)}` : '–', who: 'on all in-sync replicas' }] : []),
      ...read.slice(-MOST_GROUPS).map(group => ({ what: 'read', when: time(this.#read.get(group)), who: `by ${group}` })),
      ...waiting.slice(0, Math.max(1, MOST_GROUPS - read.length)).map(group => ({ what: 'not read yet', when: '–', who: `${group}${lane.groups[group].behind >= 1 ? `, ${span(lane.groups[group].behind)} behind` : ''}`, next: true })),
    ];
  }

  /** `key` is the followed one, if any; `follow` the field for it. */
  panel(scene, key, follow) {
    const lane = this.#record && scene.lanes[this.#record.p], steps = lane ? this.#steps(scene) : [];
    return html`<section class="panel"><header><h2>Life of one record</h2>${lane ? html`<a class="quiet small" href=${`/topics/${encodeURIComponent(scene.topic)}/messages?p=${this.#record.p}&offset=${this.#record.offset}`}>${scene.topic}-${this.#record.p}, offset ${count(this.#record.offset)}${this.#record.client ? `, from ${this.#record.client}` : ''}</a>` : nothing}${follow}</header>
      ${lane ? html`<ol class="way" data-p=${this.#record.p % 6} ${css({ '--steps': steps.length })}>${steps.map(step => html`<li class=${step.next ? 'next' : ''}><b>${step.what}</b><span>${step.when}</span><span class="small">${step.who}</span></li>`)}</ol>${this.#said()}`
      : html`<p class="pad quiet">Waiting for the next record${key ? ` with the key ${key}` : ''}.</p>`}</section>`;
  }
}
