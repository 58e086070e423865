// Moves of replicas: the plan that this node carries out, the moves of other tools, and throttles that were left.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call, watch } from './feed.js';
import { count, plural } from './format.js';
import { gap } from './gaps.js';
import { meter, note, sentences, state as stateWord, toast } from './parts.js';
import { withQuery } from './topic.js';

/** The address of the form that previews a plan: `kind` is balance, replicas or leaders. */
export const planning = (kind, values = {}) => withQuery('#move', { kind, ...values });

const words = { RUNNING: ['info', 'running'], STOPPING: ['warn', 'stopping'], DONE: ['ok', 'done'], STOPPED: ['info', 'stopped'], FAILED: ['bad', 'failed'] };
const CLOSED = 'gofka.closed-plan';

export class Moves {
  #draw;
  #state;
  #asking = false;
  #refused = '';

  /** `draw` is called when something has changed. Users who may not see the whole cluster see nothing. */
  constructor(draw) {
    this.#draw = draw;
    this.close = gap('moves') ? () => {} : watch('moves', {}, state => { this.#state = state; draw(); }, () => {});
  }

  panel() {
    if (!this.#state) return nothing;
    const { run, moving, throttles } = this.#state;
    const active = run?.state === 'RUNNING' || run?.state === 'STOPPING';
    const own = run && sessionStorage.getItem(CLOSED) !== run.plan, others = !active && moving + throttles > 0;
    if (!own && !others && !this.#refused) return nothing;
    return html`<section class="panel moves" aria-label="Moves of replicas"><div class="pad asks">${own ? this.#run(run, active) : nothing}${others ? this.#others() : nothing}
      ${this.#refused ? note('bad', ...sentences(this.#refused)) : nothing}</div></section>`;
  }

  #run(run, active) {
    const [level, word] = run.state === 'DONE' && run.problems.length ? ['warn', 'partly done'] : words[run.state];
    return html`<div class="bar"><b>${run.title}</b>${stateWord(level, word)}${run.partitions ? html`<span>${meter(run.moved / run.partitions)}${count(run.moved)} of ${plural(run.partitions, 'partition')}</span>` : nothing}<span class="quiet small">${run.by === 'a page' ? 'from the dashboard' : `by ${run.by}`}</span>
        ${active ? html`<button class="btn tiny push" type="button" ?disabled=${run.state === 'STOPPING'} @click=${() => this.#command('moves.stop', { plan: run.plan })}>Cancel the rest</button>`
          : html`<button class="btn bare tiny push" type="button" @click=${() => { sessionStorage.setItem(CLOSED, run.plan); this.#draw(); }}>Hide</button>`}</div>
      ${run.step ? html`<p>${run.step}.</p>` : nothing}
      ${active ? html`<p class="quiet small">It goes on when this page is closed. After a cancellation, each partition has its old or its new replicas.</p>` : nothing}
      ${[...run.problems, ...run.notes].map(line => html`<p class="small">${line}</p>`)}
      ${run.throttleLeft && this.#state.throttles ? note('warn', 'The throttle was not removed:', run.throttleLeft) : nothing}`;
  }

  #others() {
    const { moving, throttled, throttles } = this.#state;
    const where = throttled.join(', ') + (throttles > throttled.length ? ` and ${count(throttles - throttled.length)} more` : '');
    const label = moving ? 'Cancel all moves' : 'Remove all throttles';
    const ask = asking => () => { this.#asking = asking; this.#draw(); };
    return html`${moving ? html`<p><b>${plural(moving, 'partition')} ${moving === 1 ? 'is' : 'are'} being moved.</b> <span class="quiet">The reassignment comes from a tool, from another node, or from this node before its restart.${throttles ? ` A throttle is set on ${where}.` : ''}</span></p>`
        : note('warn', 'A throttle is set, but no partition is being moved.', `It can slow down replicas that catch up: ${where}.`)}
      <div class="bar">${this.#asking ? html`<span>This ends the moves and throttles of all tools.</span><button class="btn tiny" type="button" @click=${() => this.#command('moves.cancel')}>${label}</button><button class="btn bare tiny" type="button" @click=${ask(false)}>Keep them</button>`
        : html`<button class="btn tiny" type="button" @click=${ask(true)}>${label} …</button>`}</div>`;
  }

  async #command(name, body) {
    this.#refused = '';
    this.#asking = false;
    try {
      const { unreached = [], removed = [] } = await call(name, body);
      if (removed.length) toast(`Removed: ${removed.join('; ')}`);
      if (unreached.length) toast(`No answer from broker ${unreached.join(', ')}. A throttle there stays until you repeat this.`);
    } catch (refused) {
      this.#refused = refused.message;
    }
    this.#draw();
  }
}
