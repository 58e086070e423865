// The configuration of a topic. What differs from the default stands first; an edit stands under
// "Difference", with its consequence, until it is made.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from './feed.js';
import { count, plural } from './format.js';
import { note, sentences, toast } from './parts.js';
import { readable, written } from './units.js';

const names = {
  'retention.ms': 'Keep records for', 'cleanup.policy': 'Old records are', 'min.insync.replicas': 'Replicas that must have a record', 'max.message.bytes': 'Largest batch',
  'compression.type': 'Compress with', 'retention.bytes': 'Largest size of a partition', 'segment.bytes': 'New file after', 'message.timestamp.type': 'Time of a record',
};
const usual = Object.keys(names);
const policies = ['delete', 'compact', 'compact,delete'];
const sources = { OWN: 'set for this topic', BROKER: 'set for a broker', ALL_BROKERS: 'set for all brokers', FILE: 'from the brokers’ file', DEFAULT: '' };
const OLDER_MS = 300;

export class Settings {
  #topic;
  #draw;
  #all = [];
  #draft = new Map();
  #shown = false;
  #failure = '';
  #busy = false;
  #older;
  #timer;

  /** `draw` is called when something has changed; `facts()` gives `{ copies }` for consequences. */
  constructor(topic, draw, facts) {
    this.#topic = topic;
    this.#draw = draw;
    this.facts = facts;
    this.#load();
  }

  async #load() {
    try {
      this.#all = (await call('topic.settings', { topic: this.#topic })).settings;
      this.#failure = '';
    } catch (refused) {
      this.#failure = refused.message;
    }
    this.#draw();
  }

  panel() {
    const isOther = one => one.source === 'OWN' || (one.source !== 'DEFAULT' && one.value !== one.default);
    const differs = this.#all.filter(isOther), rest = this.#all.filter(one => !isOther(one));
    const most = usual.map(name => rest.find(one => one.name === name)).filter(Boolean);
    const others = rest.filter(one => !usual.includes(one.name));
    return html`<section class="panel" id="settings"><header><h2>Configuration</h2><span class="quiet small">${!this.#all.length ? '' : differs.length ? `${differs.length} of ${this.#all.length} differ from the default` : `all ${this.#all.length} are the default`}</span></header>
      ${this.#all.length ? html`<table class="conf"><tbody>${differs.map(one => this.#row(one))}
        <tr class="part"><th colspan="3">${differs.length ? 'As the default' : 'Most used'}</th></tr>${most.map(one => this.#row(one))}
        ${this.#shown ? others.map(one => this.#row(one)) : nothing}
        <tr class="part"><td colspan="3"><button class="btn bare tiny" type="button" aria-expanded=${this.#shown} @click=${() => { this.#shown = !this.#shown; this.#draw(); }}>${this.#shown ? 'Fewer settings' : `${others.length} more settings`}</button></td></tr></tbody></table>` : this.#failure ? html`<div class="pad">${note('bad', ...sentences(this.#failure))}</div>` : nothing}</section>`;
  }

  #row(one) {
    const edited = this.#draft.get(one.name), choices = one.name === 'cleanup.policy' ? policies : one.choices ?? [];
    const change = event => this.#edit(one, event.target.value);
    const label = names[one.name] ?? one.name;
    return html`<tr title=${one.about}><td>${names[one.name] ? html`<b>${label}</b><code>${one.name}</code>` : html`<code>${one.name}</code>`}</td>
      <td><label class="field ${edited === undefined ? '' : 'edited'}">${choices.length ? html`<select aria-label=${label} .value=${edited ?? one.value} @change=${change}>${choices.map(value => html`<option ?selected=${value === (edited ?? one.value)}>${value}</option>`)}</select>`
        : html`<input aria-label=${label} autocomplete="off" spellcheck="false" .value=${edited === undefined ? readable(one.name, one.value) : readable(one.name, edited)} placeholder="none" @change=${change}>`}</label></td>
      <td class="small quiet wide">${one.source === 'DEFAULT' ? nothing : html`${one.source === 'OWN' ? html`default: ${readable(one.name, one.standard) || 'none'}<br>` : nothing}${sources[one.source]}
        ${one.source === 'OWN' ? html`<button class="btn bare tiny back" type="button" @click=${() => this.#edit(one, undefined)}>Back to it</button>` : nothing}`}</td></tr>`;
  }

  /** `text` is undefined to go back to the default. */
  #edit(one, text) {
    const value = text === undefined ? one.standard : written(one.name, text, one.value);
    if (text === undefined) this.#draft.set(one.name, one.standard);
    else if (value === one.value) this.#draft.delete(one.name);
    else this.#draft.set(one.name, value);
    this.#failure = '';
    this.#countOlder();
    this.#draw();
  }

  #find = name => this.#all.find(one => one.name === name);

  /** Asks how many records a shorter time would delete. */
  #countOlder() {
    clearTimeout(this.#timer);
    this.#older = undefined;
    const ms = this.#draft.get('retention.ms');
    if (!/^\d+$/.test(ms ?? '')) return;
    this.#timer = setTimeout(async () => {
      const found = await call('topic.older', { topic: this.#topic, ms }).catch(() => undefined);
      if (this.#draft.get('retention.ms') !== ms) return;
      this.#older = found?.records;
      this.#draw();
    }, OLDER_MS);
  }

  #effect(name, value) {
    const copies = this.facts().copies;
    if (name === 'retention.ms') return this.#older ? `${plural(this.#older, 'record')} ${this.#older === 1 ? 'is' : 'are'} older; their files are deleted within 5 min.` : this.#older === 0 ? 'No record is so old: nothing is deleted now.' : 'Older records are deleted within 5 min.';
    if (name === 'min.insync.replicas') return Number(value) > copies ? `There are only ${copies} replicas: nobody could write with acks=all.` : Number(value) === copies && copies > 1 ? 'One failed broker stops all writes with acks=all.' : Number(value) === 1 ? 'A record may be acknowledged with a single replica.' : `${plural(copies - Number(value), 'broker')} may fail.`;
    if (name === 'cleanup.policy') return value.includes('compact') ? 'Only the newest record of each key is kept. Records without a key are refused.' : 'Records go when they are old enough.';
    if (name === 'retention.bytes') return 'The oldest files of larger partitions are deleted within 5 min.';
    if (name === 'max.message.bytes') return 'Larger batches are refused.';
    return this.#find(name)?.about ?? '';
  }

  difference() {
    const list = [...this.#draft].map(([name, value]) => [this.#find(name), value]);
    return html`<section class="panel"><header><h2>Difference</h2></header><div class="pad diff" aria-live="polite">${list.length ? html`
      <pre class="json" tabindex="0">${list.map(([one, value], i) => html`${i ? '\n' : ''}<span>  ${one.name}</span>\n<del>− ${readable(one.name, one.value) || 'none'}</del>\n<ins>+ ${readable(one.name, value) || 'none'}</ins>`)}</pre>
      ${this.#failure ? note('bad', ...sentences(this.#failure)) : html`<p class="quiet">${list.map(([one, value]) => this.#effect(one.name, value)).join(' ')}</p>`}
      <div class="bar"><button class="btn" type="button" ?disabled=${this.#busy} @click=${() => this.#save()}>Change ${plural(list.length, 'setting')}</button><button class="btn bare" type="button" @click=${() => this.#drop()}>Drop</button></div>`
      : html`<p class="quiet">Edit a value: what changes, and what follows from it, stands here before anything happens.</p>`}</div></section>`;
  }

  #drop() {
    this.#draft.clear();
    this.#failure = '';
    this.#draw();
  }

  async #save() {
    const set = {}, reset = [];
    for (const [name, value] of this.#draft) {
      if (value === this.#find(name).standard) reset.push(name);
      else set[name] = value;
    }
    this.#busy = true;
    this.#draw();
    try {
      await call('topic.configure', { topic: this.#topic, set, reset });
      toast(`${this.#topic} has ${count(this.#draft.size)} new ${this.#draft.size === 1 ? 'setting' : 'settings'}.`);
      this.#draft.clear();
      await this.#load();
    } catch (refused) {
      this.#failure = refused.message;
    }
    this.#busy = false;
    this.#draw();
  }

  close() {
    clearTimeout(this.#timer);
  }
}
