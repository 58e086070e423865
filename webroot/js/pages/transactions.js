// Open transactions, the worst first: what one of them holds back, and ending it. Which one stands in the address.
import { target } from '../address.js';
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go } from '../app.js';
import { call, now, watch } from '../feed.js';
import { count, plural, span } from '../format.js';
import { gap } from '../gaps.js';
import { axis, stretch } from '../lag.js';
import { empty, gapNotes, health, manual, note, partition, sentences, state as stateWord, toast } from '../parts.js';
import { rights } from '../rights.js';
import { bootstrap } from '../shell.js';
import { isHeld, SteadyRows } from '../steady.js';
import { addressOf, withQuery } from '../topic.js';
import { addressOfTransaction, endings, outlook, sentence, wordOf } from '../transaction.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Transactions';

const HOUR = 3_600;
const AGES = [0, 10, 60, HOUR];

export function open(main, place) {
  let view, chosen, failure = '', refused = '', ending = false, stop = () => {};
  const steady = new SteadyRows();

  function begin({ query: { id, producer } }) {
    chosen = producer ? `producer:${producer}` : id ? `id:${id}` : undefined;
    failure = refused = '';
    stop();
    stop = watch('transactions', { id, producer }, next => { view = next; draw(); }, cause => { failure = cause.message; draw(); });
  }

  const age = at => (now() - at) / 1000;

  function draw() {
    if (failure) render(html`${health('bad', 'This list can’t be shown.', failure)}<p><a class="btn" href="/transactions">Show all transactions</a></p>`, main);
    else if (view?.known) render(page(), main);
  }

  /** A list with a gap can show that a transaction hangs, but not that none does. */
  const headline = () => (!gap('transactions') || view.hanging ? sentence(view, now())
    : ['It is not known whether a transaction hangs.', gap('transactions').kind === 'pending' ? gap('transactions').why : '']);

  function page() {
    const key = chosen ?? (view.rows[view.order[0]]?.hanging ? view.order[0] : undefined), one = view.rows[key];
    return html`<section class="hero">${health(undefined, ...headline())}</section>
      ${gapNotes('transactions')}
      ${view.silent.length && !gap('transactions') ? note('warn', `The transactions of ${view.silent.join(', ')} are missing here.`, 'Such a broker is starting, or does not answer.') : nothing}
      <section class="panel window open" role="region" tabindex="0" aria-label="Open transactions">${view.order.length ? table(key) : empty('Open transactions of all brokers appear here.', 'A producer needs a transactional.id to write in transactions. To begin one from a terminal:', shellCommand`kcat -b ${bootstrap()} -t TOPIC -P -X transactional.id=first`, manual('transactions'))}</section>
      <div class="cols ${one ? '' : 'single'}"><div class="stack">${one ? heldBack(one, view.details[key]) : chosen ? gone() : nothing}${view.ended.length ? ended() : nothing}</div>
        ${one ? html`<div class="stack">${endIt(one, key)}</div>` : nothing}</div>`;
  }

  const table = key => html`<div class="scroll"><table class="glist steady" id="open"><thead><tr><th>Transaction</th><th>State</th><th class="num">Open for</th><th class="ax wide">${axis(HOUR, AGES)}</th><th class="num wider">Partitions</th><th class="num wider" title="Offsets that consumers with read_committed can’t read yet">Holds back</th></tr></thead>
    <tbody @click=${openRow}>${repeat(steady.arrange(view.order.map(each => ({ key: each, ...view.rows[each] })), each => each.key, isHeld(main.querySelector('#open tbody'))), each => each.key, each => row(each, key))}</tbody></table></div>
    ${view.open > view.order.length ? html`<p class="pad quiet small">and ${count(view.open - view.order.length)} newer transactions</p>` : nothing}`;

  const row = (one, key) => html`<tr aria-selected=${one.key === key}><td><a href=${addressOfTransaction(one.key)}>${one.name}</a></td><td>${stateWord(...wordOf(one))}</td><td class="num t">${span(age(one.began))}</td>
    <td class="ax wide">${stretch(one.hanging ? 'warn' : 'ok', Math.max(0, age(one.began)), HOUR)}</td><td class="num wider">${count(one.partitions)}</td><td class="num wider">${plural(one.held, 'offset')}</td></tr>`;

  const heldBack = (one, { parts, groups } = { parts: [], groups: {} }) => html`<section class="panel window held" role="region" tabindex="0" aria-label="Chosen transaction"><header><h2 class="name">${one.name}</h2><span class="quiet small">what it holds back</span></header>
    ${parts.length ? html`<div class="plags">${axis(HOUR, AGES)}${parts.map(part => html`<div class="plag">${partition(part.partition)}<a class="small" title=${`${part.topic}-${part.partition}, from offset ${count(part.first)}`} href=${withQuery(addressOf(part.topic, '/messages'), { p: part.partition })}>${part.topic}-${part.partition}</a>
      ${stretch(one.hanging ? 'warn' : 'ok', Math.max(0, age(part.began)), HOUR)}<span class="t">${count(part.held)}</span></div>`)}</div>` : nothing}
    <p class="pad quiet" id="wait">${parts.length ? readers(groups) : 'It has no record in a partition whose leader reports.'}</p></section>`;

  function readers(groups) {
    const named = word => Object.keys(groups).filter(name => groups[name] === word).sort().map((name, i) => html`${i ? ', ' : ''}<a href=${`/groups/${encodeURIComponent(name)}`}>${name}</a>`);
    const [waits, idle, passed] = ['waits', 'idle', 'passed'].map(named);
    if (!Object.keys(groups).length) return `Consumers with read_committed stop at its first record.${gap('groups') ? '' : ' No group has committed an offset in these partitions.'}`;
    return html`Groups with read_committed stop at its first record.
      ${waits.length ? html`${waits} ${waits.length === 1 ? 'is' : 'are'} blocked by it. ` : nothing}${idle.length ? html`${idle} will reach it when started. ` : nothing}${passed.length ? html`${passed} ${passed.length === 1 ? 'reads' : 'read'} uncommitted records, and can go on.` : nothing}`;
  }

  const gone = () => html`<section class="panel window held" role="region" tabindex="0" aria-label="Chosen transaction"><header><h2 class="name">${chosen.replace(/^(id|producer):/, (all, kind) => (kind === 'id' ? '' : 'Producer '))}</h2></header>
    <p class="pad quiet" id="wait">${view.checking ? 'Looking for its transaction.' : gap('transactions') ? 'No transaction of it is known.' : 'It has no open transaction, and holds nothing back.'}</p></section>`;

  const ended = () => html`<section class="panel"><header><h2>Recently ended</h2></header><div class="scroll"><table class="glist steady dense plain"><tbody id="ended">${view.ended.map(one => html`<tr><td>${one.id}</td>
    <td>${stateWord(...endings[one.outcome] ?? ['info', one.outcome])}</td><td class="num">${plural(one.partitions, 'partition')}</td><td class="num wide">${one.began < 0 ? '' : `in ${span((one.at - one.began) / 1000)}`}</td></tr>`)}</tbody></table></div></section>`;

  function endIt(one, key) {
    const [what, rest] = refused ? sentences(refused) : outlook(one, now());
    const can = one.hanging && (one.state === 'ongoing' || one.state === 'orphaned');
    return html`<section class="panel"><header><h2>Abort</h2></header><div class="pad reset">
      <div tabindex="0" class="say window ${refused ? 'bad' : ''}" role=${refused ? 'alert' : nothing}><b>${what}</b><br><span class="quiet">${rest}</span></div>
      <dl class="facts">${one.client ? html`<dt>Client</dt><dd>${one.client}</dd>` : nothing}<dt>Producer</dt><dd>id ${one.producer}, epoch ${one.epoch}</dd><dt>Timeout</dt><dd>${one.timeout ? span(one.timeout / 1000) : 'none'}</dd></dl>
      ${rights.commands ? html`<button class="btn" id="end" type="button" ?disabled=${!can || ending} @click=${() => end(one, key)}><span>Abort transaction of ${one.id ?? `producer ${one.producer}`}</span></button>` : html`<p class="quiet small">${rights.remedy}</p>`}</div></section>`;
  }

  async function end(one, key) {
    if (!chosen) await go(addressOfTransaction(key)); // Otherwise the button would pass to the next transaction.
    ending = true;
    refused = '';
    draw();
    try {
      await call('transaction.end', one.id === undefined ? { producer: one.producer } : { id: one.id, began: one.began });
      toast(`The transaction of ${one.id ?? `producer ${one.producer}`} is aborted.`);
    } catch (cause) {
      refused = cause.message;
    }
    ending = false;
    draw();
  }

  function openRow(event) {
    const link = event.target.closest('tr')?.querySelector('a');
    if (link && !event.target.closest('a')) go(target(link));
  }

  begin(place);
  return { change: begin, close: () => stop() };
}
