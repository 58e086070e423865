// The configuration of a topic, a broker or all brokers. What differs from the default stands first; an edit stands under
// "Pending changes", with its consequence, until it is made.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { call } from './feed.js';
import { plural } from './format.js';
import { gap } from './gaps.js';
import { breakable, note, sentences, toast } from './parts.js';
import { readable, written } from './units.js';

const names = {
  'retention.ms': 'Retention time', 'cleanup.policy': 'Cleanup policy', 'min.insync.replicas': 'Minimum in-sync replicas', 'max.message.bytes': 'Largest batch',
  'compression.type': 'Compression', 'retention.bytes': 'Retention size per partition', 'segment.bytes': 'Segment size', 'message.timestamp.type': 'Timestamp type',
};
const tierNames = { 'remote.storage.enable': 'Tiered storage', 'local.retention.ms': 'Local retention time', 'local.retention.bytes': 'Local retention size', 'gofka.remote.upload.ms': 'Longest upload delay', 'remote.log.copy.disable': 'Stop uploads' };
const usual = { topic: Object.keys(names), broker: ['log.retention.ms', 'log.retention.bytes', 'log.segment.bytes', 'message.max.bytes', 'min.insync.replicas', 'compression.type'] };
const policies = ['delete', 'compact', 'compact,delete'];
const sources = { OWN: 'set for this topic', BROKER: 'set for a broker', ALL_BROKERS: 'set for all brokers', FILE: 'from the broker’s configuration file', DEFAULT: '' };
const HIDDEN = 'hidden';

export class Settings {
  #owner;
  #kind;
  #label;
  #filter = '';
  #draw;
  #all = [];
  #draft = new Map();
  #shown = false;
  #failure = '';
  #busy = false;
  #losses;
  #checks = 0;
  #checked;

  /**
   * `owner` is `{ topic }`, or `{ broker }` with an id or `all`. `draw` is called when something has changed; for a topic,
   * `facts()` gives `{ copies, tiered }` for consequences.
   */
  constructor(owner, draw, facts) {
    this.#owner = owner;
    this.#kind = Object.keys(owner)[0];
    this.#label = owner.topic ?? (owner.broker === 'all' ? 'all brokers' : `broker ${owner.broker}`);
    this.#draw = draw;
    this.facts = facts;
    this.load();
  }

  async load() {
    try {
      this.#all = (await call(`${this.#kind}.settings`, this.#owner)).settings;
      this.#failure = '';
    } catch (refused) {
      this.#failure = refused.message;
    }
    this.#draw();
  }

  /** `controls` stand in the header. */
  panel(controls = nothing) {
    // A topic can set the value that it would have anyway, as after a restore. Brokers don't tell their defaults.
    const isTopic = this.#kind === 'topic', isOther = one => (isTopic ? one.source === 'OWN' && one.value !== one.standard : one.source !== 'DEFAULT');
    const found = this.#all.filter(one => one.name.includes(this.#filter)), differing = this.#all.filter(isOther).length;
    const differs = found.filter(isOther), rest = found.filter(one => !isOther(one));
    const most = this.#filter ? rest : [...usual[this.#kind], ...Object.keys(this.facts?.().tiered ? tierNames : {})].map(name => rest.find(one => one.name === name)).filter(Boolean);
    const others = rest.filter(one => !most.includes(one));
    return html`<section class="panel" id="settings"><header><h2>Configuration</h2><span class="quiet small">${!this.#all.length ? '' : differing ? `${differing} of ${this.#all.length} ${isTopic ? `${differing === 1 ? 'differs' : 'differ'} from the default` : `${differing === 1 ? 'is' : 'are'} set`}` : `all ${this.#all.length} have the default value`}</span>${controls}</header>
      ${this.#kind === 'broker' && this.#all.length ? html`<div class="pad"><label class="field"><span>Name contains</span><input autocomplete="off" spellcheck="false" .value=${this.#filter} @input=${event => { this.#filter = event.target.value.trim().toLowerCase(); this.#draw(); }}></label></div>` : nothing}
      ${this.#all.length ? html`<table class="conf"><tbody>${this.#rows(differs)}
        <tr class="part"><th colspan="3">${!found.length ? 'No setting has that in its name' : !most.length ? '' : differs.length || this.#filter ? 'With the default value' : 'Most used'}</th></tr>${this.#rows(most)}
        ${this.#shown ? this.#rows(others) : nothing}
        <tr class="part" ?hidden=${!others.length}><td colspan="3"><button class="btn bare tiny" type="button" aria-expanded=${this.#shown} @click=${() => { this.#shown = !this.#shown; this.#draw(); }}>${this.#shown ? 'Fewer settings' : `${others.length} more settings`}</button></td></tr></tbody></table>` : this.#failure ? html`<div class="pad">${note('bad', ...sentences(this.#failure))}</div>` : nothing}</section>`;
  }

  /** By name, because a control keeps what was typed into it. */
  #rows = list => repeat(list, one => `${this.#label} ${one.name}`, one => this.#row(one));

  #row(one) {
    const title = names[one.name] ?? tierNames[one.name], label = title ?? one.name, own = one.source === 'OWN';
    const source = own && this.#kind === 'broker' ? `set for ${this.#label}` : sources[one.source];
    return html`<tr title=${one.about}><td>${title ? html`<b>${label}</b><code>${breakable(one.name)}</code>` : html`<code>${breakable(one.name)}</code>`}</td>
      <td>${one.readOnly || one.mirrored ? html`<span class="fixed">${this.#text(one, one.value)}</span> <span class="small quiet">${one.readOnly ? 'read-only' : nothing}</span>` : html`<label class="field ${this.#draft.has(one.name) ? 'edited' : ''}">${this.#control(one, label)}</label>`}
        ${own && this.#kind === 'broker' ? html`<button class="btn bare tiny back" type="button" aria-label=${`Unset ${one.name}`} @click=${() => this.#edit(one, undefined)}>Unset</button>` : nothing}</td>
      <td class="small quiet wide">${one.mirrored ? 'set by the mirror' : own && this.#kind === 'topic' ? html`default: ${one.standard === undefined ? 'unknown' : readable(one.name, one.standard) || 'none'}<br>${source}
        <button class="btn bare tiny back" type="button" @click=${() => this.#edit(one, undefined)}>Reset to default</button>` : source}</td></tr>`;
  }

  #control(one, label) {
    const value = this.#draft.has(one.name) ? this.#draft.get(one.name) ?? '' : one.value, choices = one.name === 'cleanup.policy' ? policies : one.choices ?? [];
    const change = event => this.#edit(one, event.target.value), none = this.#kind === 'broker' ? 'not set' : 'none';
    if (choices.length) return html`<select aria-label=${label} .value=${value} @change=${change}>${value ? nothing : html`<option value="" selected>${none}</option>`}${choices.map(each => html`<option ?selected=${each === value}>${each}</option>`)}</select>`;
    return html`<input aria-label=${label} type=${one.secret ? 'password' : 'text'} autocomplete=${one.secret ? 'new-password' : 'off'} spellcheck="false" .value=${readable(one.name, value)} placeholder=${one.secret && one.source !== 'DEFAULT' ? HIDDEN : none} @change=${change}>`;
  }

  /** A value as it may be shown; undefined is that of a broker's setting that is unset. */
  #text = (one, value) => (value === undefined ? 'not set' : one.secret && (value || one.source !== 'DEFAULT') ? HIDDEN : readable(one.name, value) || 'none');

  /** `text` is undefined to go back to the default. */
  #edit(one, text) {
    const value = text === undefined ? one.standard : one.secret ? text : written(one.name, text, one.value);
    if (text !== undefined && value === one.value) this.#draft.delete(one.name);
    else this.#draft.set(one.name, value);
    this.#failure = '';
    this.#checked = this.#check();
    this.#draw();
  }

  #find = name => this.#all.find(one => one.name === name);

  /** The draft as the fields of a call. */
  #change() {
    const set = {}, reset = [];
    for (const [name, value] of this.#draft) {
      if (value === this.#find(name).standard) reset.push(name);
      else set[name] = value;
    }
    return { ...this.#owner, set, reset };
  }

  /** Asks what the draft would delete. */
  async #check() {
    const number = ++this.#checks;
    this.#losses = undefined;
    if (!this.#draft.size) return;
    const found = await call(`${this.#kind}.losses`, this.#change()).catch(refused => ({ warnings: [refused.message] }));
    if (number !== this.#checks) return;
    this.#losses = found;
    this.#draw();
  }

  #effect(name, value) {
    if (this.#kind === 'broker') return this.#find(name).about;
    const copies = this.facts().copies;
    if (name === 'retention.ms') return value === '-1' ? 'Records are never deleted by age.' : 'Older records are deleted within 5 min.';
    if (name === 'min.insync.replicas') return Number(value) > copies ? `There are only ${copies} replicas: nobody could write with acks=all.` : Number(value) === copies && copies > 1 ? 'One failed broker stops all writes with acks=all.' : Number(value) === 1 ? 'A record may be acknowledged with a single replica.' : `${plural(copies - Number(value), 'broker')} may fail.`;
    if (name === 'cleanup.policy') return value.includes('compact') ? 'Only the newest record of each key is kept. Records without a key are refused.' : 'Records are deleted by the retention time and size.';
    if (name === 'retention.bytes') return 'The oldest segments of larger partitions are deleted within 5 min.';
    if (name === 'remote.storage.enable' && !gap('internals')) return value === 'true' ? 'Records are uploaded to the bucket, also the old ones.' : 'The topic loses its records in the bucket; those on the disks stay. Until the objects are deleted, “gofka tiered restore” lists them. It needs remote.log.delete.on.disable.';
    if (name === 'max.message.bytes') return 'Larger batches are refused.';
    return this.#find(name)?.about ?? '';
  }

  difference() {
    const list = [...this.#draft].map(([name, value]) => [this.#find(name), value]);
    return html`<section class="panel"><header><h2>Pending changes</h2></header><div class="pad diff" aria-live="polite">${list.length ? html`
      <pre class="json" tabindex="0">${list.map(([one, value], i) => html`${i ? '\n' : ''}<span>  ${one.name}</span>\n<del>− ${this.#text(one, one.value)}</del>\n<ins>+ ${this.#text(one, value)}</ins>`)}</pre>
      ${this.#failure ? note('bad', ...sentences(this.#failure)) : html`<p class="quiet">${list.map(([one, value]) => this.#effect(one.name, value)).join(' ')}</p>`}
      <div class="bar"><button class="btn" type="button" ?disabled=${this.#busy} @click=${() => this.#save()}>Change ${plural(list.length, 'setting')}</button><button class="btn bare" type="button" @click=${() => this.#drop()}>Discard</button></div>
      ${this.#failure ? nothing : this.#losses?.warnings.map(text => note(this.#losses.deletes ? 'bad' : 'warn', '', text))}`
      : html`<p class="quiet">Edit a value. You see the change and its effect here before you apply it.</p>`}</div></section>`;
  }

  #drop() {
    this.#draft.clear();
    this.#failure = '';
    this.#draw();
  }

  async #save() {
    const seen = this.#losses;
    this.#busy = true;
    this.#draw();
    await this.#checked;
    try {
      if (!this.#draft.size || (!seen && this.#losses?.deletes !== false)) return; // The warning is read first.
      await call(`${this.#kind}.configure`, this.#change());
      toast(`${this.#owner.topic ?? (this.#owner.broker === 'all' ? 'The cluster' : `Broker ${this.#owner.broker}`)} has ${plural(this.#draft.size, 'new setting')}.`);
      this.#draft.clear();
      await this.load();
    } catch (refused) {
      this.#failure = refused.message;
    } finally {
      this.#busy = false;
      this.#draw();
    }
  }

  close() {
    this.#checks++;
  }
}
