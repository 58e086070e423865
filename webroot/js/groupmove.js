// Moving a group: what it would read again or skip, and the panel with the most frequent places.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call, now } from './feed.js';
import { count, recordsIn, short, span } from './format.js';
import { brief } from './lag.js';
import { note, sentences, toast } from './parts.js';
import { rights } from './rights.js';
import { withQuery } from './topic.js';

const places = [['start', 'Earliest'], ['back', '10 min ago'], ['end', 'Latest']];
const BACK_MS = 600_000;

/** What a move would do, from the answer to `group.plan`: `[what, rest]`. */
export function effect(group, plan) {
  const { again, skipped, reads, arrive = 0 } = plan;
  if (!again && !skipped) return [`${group} would keep its offsets.`, ''];
  if (again && skipped) return [`${group} would read ${recordsIn(again)} again and skip up to ${short(skipped)}.`, ''];
  if (skipped) return [`${group} would skip ${recordsIn(skipped)}.`, ''];
  return [`${group} would read ${recordsIn(again)} again.`, reads ? `At ${count(reads)} records a second, that takes ${span(again / reads)}.` : arrive ? `At the producers’ ${count(arrive)} records a second, that takes ${span(again / arrive)}.` : ''];
}

/** Why a group with members can't be moved, and what to do. */
export const busy = members => (members ? `Stop its ${members === 1 ? 'member' : `${count(members)} members`} first: this needs an empty group.` : '');

/** The panel. `draw` draws the page again. */
export class GroupMove {
  #draw;
  #group;
  #state;
  #to = 'end';
  #plan;
  #refused = '';
  #asking;
  #wayBack;
  #asked = 0;

  constructor(draw) {
    this.#draw = draw;
  }

  /** Another group is shown. */
  choose(name) {
    this.#group = name;
    this.#state = undefined;
    this.#asking = undefined;
    this.#to = 'end';
    this.#plan = undefined;
    this.#refused = '';
  }

  /** Its figures have changed. */
  show(state) {
    const first = !this.#state;
    this.#state = state;
    if (first && state.group) this.#ask();
  }

  close() {
    this.#asked++;
  }

  #request() {
    return { group: this.#group, to: this.#to === 'back' ? 'time' : this.#to, ...(this.#to === 'back' && { value: Math.round(now() - BACK_MS) }) };
  }

  async #ask() {
    const number = ++this.#asked;
    this.#refused = '';
    if (this.#to === 'end' && this.#state?.records !== undefined) return; // That is what it is behind.
    try {
      const plan = await call('group.plan', this.#request());
      if (number === this.#asked) this.#plan = plan;
    } catch (cause) {
      if (number === this.#asked) this.#refused = cause.message;
    }
    this.#draw();
  }

  #choosePlace(to) {
    this.#to = to;
    this.#plan = undefined;
    this.#ask();
    this.#draw();
  }

  async #command(name, body, done) {
    this.#refused = '';
    try {
      await call(name, body);
      this.#asking = undefined;
      toast(done);
    } catch (cause) {
      this.#refused = cause.message;
    }
    this.#draw();
  }

  panel() {
    const { group, members, records, reads } = this.#state;
    const plan = this.#to === 'end' && records !== undefined ? { again: 0, skipped: records, reads } : this.#plan;
    const [what, rest] = plan ? effect(brief(group), plan) : ['…', ''];
    return html`<section class="panel"><header><h2>Reset offsets</h2>${this.#state.topics.length > 1 ? html`<span class="quiet small">in all ${count(this.#state.topics.length)} topics</span>` : nothing}</header><div class="pad reset">
      <span class="seg fill" role="group" aria-label="Reset to">${places.map(([to, text]) => html`<button type="button" aria-pressed=${to === this.#to} @click=${() => this.#choosePlace(to)}>${text}</button>`)}</span>
      <div class="say window ${this.#refused ? 'bad' : ''}" tabindex="0" aria-live="polite">${this.#refused ? html`<b>${sentences(this.#refused)[0]}</b><br><span class="quiet">${sentences(this.#refused)[1]}</span>` : html`<b>${what}</b><br><span class="quiet">${rest} ${busy(members)}</span>`}</div>
      ${rights.commands ? this.#buttons(plan) : html`<p class="quiet small">${rights.remedy}</p>`}</div></section>`;
  }

  #buttons(plan) {
    const { group, members, topics } = this.#state;
    return html`<div class="bar"><button class="btn" type="button" ?disabled=${members > 0 || !plan || (!plan.again && !plan.skipped)} @click=${() => this.#command('group.move', this.#request(), `The offsets of ${group} are reset.`)}>Reset offsets</button><a class="btn bare" href=${`#reset?group=${encodeURIComponent(group)}`}>More choices …</a></div>
      ${this.#asking ? this.#deleting() : html`<div class="bar"><button class="btn bare tiny" type="button" @click=${() => this.#askToDelete()}>Delete ${topics.length > 1 ? 'group or offsets' : brief(group)} …</button>${this.#state.type === 'share' ? nothing : html`<a class="btn bare tiny" href=${withQuery('#skip', { group, topic: topics.length === 1 ? topics[0] : '' })}>Skip a record …</a>`}</div>`}`;
  }

  async #askToDelete() {
    const group = this.#group;
    this.#asking = true;
    this.#wayBack = undefined;
    this.#draw();
    const found = await call('group.offsets', { group }).then(it => it.commands.join('\n'), cause => cause.message);
    if (group === this.#group) this.#wayBack = found;
    this.#draw();
  }

  #deleting() {
    const { group, members, topics } = this.#state;
    const keep = html`<button class="btn bare tiny" type="button" @click=${() => { this.#asking = undefined; this.#refused = ''; this.#draw(); }}>Cancel</button>`;
    if (members) return note('warn', `${group} can’t be deleted now.`, busy(members), keep);
    return html`<div class="asks"><p><b>Delete ${group}?</b> <span class="quiet">Its committed offsets are deleted. New members start at their auto.offset.reset.</span></p>
      ${this.#wayBack ? html`<p class="quiet small">Keep these commands to put its offsets back:</p><pre class="json" tabindex="0">${this.#wayBack}</pre>` : nothing}
      <div class="bar"><button class="btn tiny" type="button" @click=${() => this.#command('group.delete', { group }, `${group} is deleted.`)}>Delete ${brief(group)}</button>${topics.length > 1 ? topics.map(topic => html`<button class="btn tiny" type="button" @click=${() => this.#command('group.forget', { group, topic }, `The offsets of ${group} in ${topic} are deleted.`)}>Delete only its offsets in ${topic}</button>`) : nothing}${keep}</div></div>`;
  }
}
