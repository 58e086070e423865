// The panel of a share group: its settings, and the partitions that its key order has stopped.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call, live } from './feed.js';
import { count, plural } from './format.js';
import { brief } from './lag.js';
import { messagesAt } from './messages/query.js';
import { manual, note } from './parts.js';
import { rights } from './rights.js';

const EVERY_MS = 5000;
const MAX_NOTES = 5;
const MAX_KEY_CHARACTERS = 80;

/** The key of the record that holds a partition; nothing if it has none, or can't be read. */
async function keyOf({ topic, partition, offset }) {
  if (!rights.records) return undefined;
  const { key } = await call('record', { topic, partition, offset }).catch(() => ({}));
  const text = key?.json?.text ?? key?.decoded ?? key?.text ?? (key && `0x${key.hex}`);
  return text?.length > MAX_KEY_CHARACTERS ? `${text.slice(0, MAX_KEY_CHARACTERS)}…` : text;
}

function stoppedNote({ topic, partition, offset, deliveryCount, waitingRecords, key }) {
  const record = messagesAt(topic, { p: String(partition), offset: String(offset) });
  return note(
    'warn',
    `${brief(topic)}-${partition} delivers no further keys.`,
    `Offset ${count(offset)}${key === undefined ? '' : ` with the key “${key}”`} holds back ${plural(waitingRecords, 'record')}, after ${plural(deliveryCount, 'delivery', 'deliveries')}.`,
    rights.records ? html`<a class="btn tiny" href=${record}>Show the record</a>` : nothing,
  );
}

export class QueuePanel {
  #draw;
  #name;
  #timer;
  #state;

  /** Raised for each other group, so that a late answer is dropped. */
  #turn = 0;

  constructor(draw) {
    this.#draw = draw;
  }

  /** The open group, of any type. */
  follow(group) {
    const name = group?.type === 'share' ? group.group : undefined;
    if (name === this.#name) return;
    this.close();
    this.#name = name;
    if (name !== undefined) this.#ask(this.#turn);
  }

  async #ask(turn) {
    if (!this.#state || !(live.paused || document.hidden)) {
      const state = await this.#read().catch(cause => ({ failure: cause.message }));
      if (turn !== this.#turn) return;
      this.#state = state;
      this.#draw();
    }
    this.#timer = setTimeout(() => this.#ask(turn), EVERY_MS);
  }

  async #read() {
    const { settings, stopped } = await call('group.queue', { group: this.#name });
    const shown = await Promise.all(stopped.slice(0, MAX_NOTES).map(async at => ({ ...at, key: await keyOf(at) })));
    return { settings, shown, more: stopped.length - shown.length };
  }

  /** A warning for each stopped partition. */
  notes() {
    const { shown = [], more } = this.#state ?? {};
    const others = more ? note('warn', `The same holds for ${plural(more, 'more partition')}.`) : nothing;
    return html`${shown.map(stoppedNote)}${others}`;
  }

  panel() {
    const { settings = [], failure } = this.#state ?? {};
    if (!settings.length && !failure) return nothing;
    const facts = settings.map(
      ({ label, text }) =>
        html`<dt>${label}</dt>
          <dd>${text}</dd>`,
    );
    return html`<section class="panel" id="queue">
      <header>
        <h2>Queue</h2>
        <span class="push">${manual('share-groups#set-up-a-queue')}</span>
      </header>
      ${failure ? html`<p class="pad quiet">${failure}</p>` : html`<dl class="facts pad">${facts}</dl>`}
    </section>`;
  }

  close() {
    clearTimeout(this.#timer);
    this.#turn++;
    this.#name = undefined;
    this.#state = undefined;
  }
}
