// One topic: its partitions, its configuration, and who uses it.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { TopicConnectors } from '../connectors.js';
import { call, watch } from '../feed.js';
import { ago, count, plural, size, span } from '../format.js';
import { gap } from '../gaps.js';
import { Moves, planning } from '../moves.js';
import { css, empty, gapNotes, health, manual, note, partition, sentences, state as stateWord, toast } from '../parts.js';
import { Settings } from '../settings.js';
import { bootstrap } from '../shell.js';
import { addressOf, flowButton, mirrorLag, mirrorState, retention, sendButton, tabs, trouble, whyMissing, withQuery } from '../topic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Topic';

const SKEWED = 1.3;
const PAGE_ROWS = 100;
const demands = { id: 'need a schema id of their subject', payload: 'need a schema id of their subject, and must fit that schema', json: 'must be JSON that fits the latest schema of their subject' };
const columns = [['', 'Partition', ''], [undefined, 'Leader', ''], ['state', 'Replicas', 'wide'], [undefined, 'Log start', 'num wider'], [undefined, 'Log end', 'num'], ['size', 'Size', 'num wider'], ['rate', 'Records a second (dotted: average)', 'ax wide']];
const tieredColumns = [...columns.slice(0, 3), [undefined, 'Log start', 'num'], [undefined, 'Local start', 'num'], [undefined, 'Last uploaded', 'num'], [undefined, 'Log end', 'num'], ['size', 'On disk', 'num wider'], [undefined, 'In the bucket', 'num wider'], ['rate', 'Records a second', 'ax wider widest']];

const byName = ([a], [b]) => a.localeCompare(b);

export function open(main, place) {
  let name, query, state, settings, stop = () => {}, asking, failure = '', refused = '';
  let reasons, stopReasons, connectors;
  const moves = new Moves(draw);

  function begin({ params, query: next }) {
    stop();
    if (params.topic !== name) {
      settings?.close();
      name = params.topic;
      connectors?.close();
      connectors = new TopicConnectors(name, draw);
      settings = new Settings({ topic: name }, draw, () => ({ copies: state?.replicas ?? 1, tiered: Boolean(state?.tiered) }));
      document.title = `${name} · Gofka`;
    }
    query = next;
    failure = '';
    const stopTopic = watch('topic', { topic: name, sort: query.sort, page: query.page }, now => {
      if (state?.name === name && state.mirror?.state !== now.mirror?.state) settings.load();
      state = now;
      if (now.validation) stopReasons ??= watch('validation', { topic: name }, last => { reasons = last.reasons; draw(); }, () => { reasons = undefined; draw(); });
      draw();
    }, cause => { failure = cause.message; draw(); });
    reasons = [];
    stop = () => { stopTopic(); stopReasons?.(); stopReasons = undefined; };
  }

  const address = change => withQuery(addressOf(name), { ...query, page: '', ...change });

  function draw() {
    if (failure) render(html`${health('bad', `${name} can’t be shown.`, failure)}<p><a class="btn" href=${addressOf(name)}>Show it from its first partition</a></p>`, main);
    else if (state?.partitions) render(page(), main);
    else if (state) render(html`${health(undefined, `There is no topic ${name}.`, whyMissing())}<div class="bar"><a class="btn main" href=${`#create?name=${encodeURIComponent(name)}`}><span class="clip">Create ${name}</span></a><a class="btn" href="/topics">All topics</a></div>`, main);
  }

  const isEmpty = () => state.records === 0 && !state.partial;

  const page = () => html`
    <section class="hero">${sentence()}<div class="bar actions">${flowButton(name)}${sendButton(name, state, 'main')}</div></section>
    ${tabs(name, 'Overview')}
    ${gapNotes('offsets', 'sizes', 'groups')}
    ${moves.panel()}
    ${state.mirror ? mirror(state.mirror) : nothing}
    ${state.validation ? validation(state.validation) : nothing}
    ${state.tiered ? tiers(state.tiered) : nothing}
    ${isEmpty() && !state.internal && !state.mirror && !state.validation ? html`<section class="panel">${empty('Send a first record.', 'From here, or from a terminal:', shellCommand`echo hello | kcat -b ${bootstrap()} -t ${name} -P`, html`<a class="btn" href=${`#send?topic=${encodeURIComponent(name)}`}>Send message</a>${gap('chaos') ? nothing : html`<a class="btn" href=${`#producer?topic=${encodeURIComponent(name)}`}>Add producer</a>`}${manual('dashboard#send-records')}`)}</section>` : nothing}
    ${partitions()}
    <div class="cols">${settings.panel()}<div class="stack">${settings.difference()}${uses()}${connectors.panel()}</div></div>`;

  function sentence() {
    const wrong = trouble(name, state);
    if (wrong) return health(state.level, ...wrong);
    if (state.tiered?.fails) return health('warn', name, html`Its tiered storage fails. ${manual('tiered#when-something-fails', 'What to do')}`);
    if (state.mirror) return health(state.mirror.level === 'info' ? undefined : state.mirror.level, name, state.mirror.level === 'info' ? 'It is mirrored, and read-only until it is promoted.' : `Its mirror is ${mirrorState(state.mirror)}.`);
    const rest = isEmpty() ? 'It is empty.' : state.partial ? `${plural(state.partitions, 'partition')}; the figures of some are missing.` : state.busiest ? `Partition ${state.busiest.partition} receives ${state.busiest.times.toFixed(1)} times the average.`
      : state.rate ? `${plural(state.rate, 'record')} a second${state.partitions > 1 ? `, spread evenly over ${state.partitions} partitions` : ''}.` : `${state.records === undefined || state.partial ? plural(state.partitions, 'partition') : `${state.records ? 'Up to ' : ''}${plural(state.records, 'record')}`}, ${retention(state)}.${state.rate === undefined ? '' : ' Nobody writes now.'}`;
    return health(undefined, name, rest);
  }

  const mirror = one => html`<section class="panel"><header><h2>Mirror</h2>${stateWord(one.level, one.state)}</header><div class="pad mirror"><dl class="facts">
    ${[['Copied by', one.name], ['Source', one.source], ['Lag', mirrorLag(one)]].map(([term, text]) => (text ? html`<dt>${term}</dt><dd>${text}</dd>` : nothing))}</dl>
    ${(one.notes ?? (one.level === 'info' ? [] : ['Users who may describe the cluster see the cause and what to do.'])).map(text => remark(one.level, text))}
    <p class="quiet">Until <code>gofka mirror promote</code>, nobody can send or delete records here, or add partitions. While the topic is copied, most settings follow the source.</p></div></section>`;

  const remark = (level, text) => html`<p class="note ${level}"><span>${text.split('`').map((part, i) => (i % 2 ? html`<code>${part}</code>` : part))}</span></p>`;

  const validation = one => html`<section class="panel tiers" id="validation"><header><h2>Schema validation</h2>${stateWord('info', state.mirror ? 'done by the source' : one.mode === 'count' ? 'counts only' : 'refuses invalid records')}</header><dl class="figures">
    ${[['Invalid and refused', one.refused], ['Invalid but stored', one.stored], ['Not checked', one.unchecked]].map(([term, records]) => html`<div><dt>${term}</dt><dd>${known(records, count)}</dd></div>`)}</dl>
    <div class="pad mirror"><p class="quiet">${[['Keys', one.key], ['Values', one.value]].map(([part, level]) => (demands[level] ? `${part} ${demands[level]}. ` : ''))}The counts begin when a broker starts. ${reasons ? '' : 'Users who may read the records see the last reasons. '}${manual('validation', 'How it works')}</p>
    ${(reasons ?? []).map(reason => html`<p class="note warn"><span>${reason.text}<br><span class="quiet small">${new Date(reason.timestampMs).toLocaleString()} · partition ${reason.partition} · ${reason.clientId || 'no client id'}</span></span></p>`)}</div></section>`;

  const tiers = one => html`<section class="panel tiers"><header><h2>Tiered storage</h2>${one.fails ? stateWord('warn', 'fails') : nothing}</header><dl class="figures">
    ${[['In the bucket', one.localBytes !== undefined && one.bucketBytes === undefined ? '?' : known(one.bucketBytes, size)], ['On the leaders', known(one.localBytes, size)], ['To upload', known(one.waitingBytes, size)], ['Upload lag', one.waitingBytes ? ago(one.oldestWaitingMs / 1000) : '–']].map(([term, text]) => html`<div><dt>${term}</dt><dd>${text}</dd></div>`)}</dl>
    <div class="pad mirror">${(one.notes ?? (one.fails ? ['Users who may describe the cluster see the cause and what to do.'] : [])).map(text => remark(one.fails ? 'warn' : 'info', text))}</div></section>`;

  function partitions() {
    const mean = (state.rate ?? 0) / state.partitions;
    const top = Math.max(mean * 1.5, ...state.order.map(p => state.rows[p].rate ?? 0)) * 1.08 || 1;
    return html`<section class="panel" id="parts"><header><h2>Partitions</h2><span class="quiet small">${state.busiest ? `partition ${state.busiest.partition} is hot` : ''}</span>${state.mirror ? html`<span class="push"></span>` : html`<button class="btn tiny push" type="button" @click=${() => ask('more')}>Add partitions</button>`}
      ${state.nodes && !gap('moves') ? html`<a class="btn tiny" href=${planning('replicas', { topic: name, replicas: state.replicas })}>Change replication factor</a><a class="btn tiny" href=${planning('leaders', { topic: name })}>Elect preferred leaders</a>` : nothing}</header>
      ${asking === 'more' ? more() : nothing}
      <div class="scroll"><table class="glist dense ${state.tiered ? 'tiered' : ''}"><thead><tr>${(state.tiered ? tieredColumns : columns).map(([key, text, kind]) => html`<th class=${kind} aria-sort=${key !== undefined && (query.sort ?? '') === key ? (key ? 'descending' : 'ascending') : nothing}>${key === undefined ? text : html`<a href=${address({ sort: key })}>${text}</a>`}</th>`)}</tr></thead>
      <tbody>${state.order.map(p => row(p, state.rows[p], mean, top))}</tbody></table></div>
      ${state.pages > 1 ? html`<nav class="bar pad" aria-label="Pages of partitions"><span class="quiet">${count((state.page - 1) * PAGE_ROWS + 1)} to ${count(Math.min(state.page * PAGE_ROWS, state.partitions))} of ${count(state.partitions)}</span>
        ${state.page > 1 ? html`<a class="btn tiny" href=${address({ page: state.page - 1 })}>Back</a>` : nothing}${state.page < state.pages ? html`<a class="btn tiny" href=${address({ page: state.page + 1 })}>Next</a>` : nothing}</nav>` : nothing}</section>`;
  }

  const row = (p, one, mean, top) => html`<tr><td><a href=${withQuery(addressOf(name, '/messages'), { p })} aria-label=${`Messages of partition ${p}`}>${partition(p)}</a></td>
    <td>${one.leader < 0 ? stateWord('bad', 'none') : state.nodes?.[one.leader] ? html`<a class="thin-a" href=${`/nodes/${encodeURIComponent(state.nodes[one.leader])}`}>★ broker ${one.leader}</a>` : `★ broker ${one.leader}`}</td>
    <td class="wide"><span class="where">${(state.brokers ?? one.replicas).map(id => html`<span class="cell ${!one.replicas.includes(id) ? 'none' : id === one.leader ? 'lead' : one.inSync.includes(id) ? '' : 'stale'}" title=${!one.replicas.includes(id) ? `broker ${id} has no replica` : id === one.leader ? `broker ${id} leads` : one.inSync.includes(id) ? `broker ${id} is in sync` : `broker ${id} is not in sync`}>${id}</span>`)}</span></td>
    ${state.tiered ? tieredCells(one) : html`<td class="num wider">${known(one.start, count)}</td><td class="num t">${known(one.end, count)}</td><td class="num wider">${known(one.size, bytes => (bytes ? size(bytes) : 'empty'))}</td>`}
    <td class="ax ${state.tiered ? 'wider widest' : 'wide'}">${one.rate === undefined ? '–' : html`<div class="load-bar ${state.rate ? '' : 'none'} ${state.partitions > 1 && mean >= 1 && one.rate > SKEWED * mean ? 'warn' : ''}" ${css({ '--x': (one.rate / top).toFixed(3), '--m': (mean / top).toFixed(3) })}><div><i></i></div><span class="num">${count(one.rate)}</span></div>`}</td></tr>`;

  const tieredCells = one => html`${[one.start, one.localStart, one.lastUploaded].map((offset, i) => html`<td class="num" data-term=${tieredColumns[3 + i][1]}>${known(offset, count)}</td>`)}
    <td class="num t" data-term="Log end">${known(one.end, count)}</td><td class="num wider">${known(one.size, size)}</td><td class="num wider">${one.bucketBytes ? size(one.bucketBytes) : one.localStart !== undefined && one.bucketBytes === undefined ? '?' : '–'}</td>`;

  const known = (value, text) => (value === undefined ? '–' : text(value));

  const uses = () => html`<section class="panel"><header><h2>Producers and consumers</h2></header><ul class="rows uses">
      ${Object.entries(state.writers).sort(byName).map(([client, rate]) => html`<li><a class="use" href=${withQuery('/flow', { topic: name })}><span class="full-name"><b>${client}</b> writes</span><span class="num">${count(rate)} a second</span></a></li>`)}
      ${Object.entries(state.readers).sort(byName).map(([group, { seconds, records }]) => html`<li><a class="use" href=${`/groups/${encodeURIComponent(group)}`}><span class="full-name"><b>${group}</b> reads</span><span class="num" title=${records === undefined ? '' : plural(records, 'offset')}>${seconds === undefined ? 'lag unknown' : records ? `${span(seconds)} behind` : 'no lag'}</span></a></li>`)}
      ${gap('internals') ? html`<li class="pad quiet">${state.readerCount ? '' : gap('groups') ? 'Its readers are not known. ' : 'No group reads it. '}Brokers don’t tell clients who writes.</li>` : Object.keys(state.writers).length + Object.keys(state.readers).length ? nothing : html`<li class="pad quiet">No client writes or reads now.</li>`}</ul>
    ${state.internal ? nothing : html`<div class="pad foot">${state.protected ? html`<p class="quiet"><b>Protected.</b> It can’t be emptied or deleted until you run <code>${shellCommand`gofka topics unprotect ${name}`}</code>.</p>` : asking === 'empty' ? emptying() : html`<div class="bar">${state.mirror ? nothing : html`<button class="btn tiny" type="button" @click=${() => ask('empty')}><span class="clip">Empty ${name} …</span></button>`}<a class="btn tiny" href=${`#delete?topic=${encodeURIComponent(name)}`}><span class="clip">Delete ${name} …</span></a></div>`}</div>`}</section>`;

  function ask(what) {
    asking = asking === what ? undefined : what;
    refused = '';
    draw();
    main.querySelector('.asks input, .asks .btn')?.focus();
  }

  async function command(name2, body, done) {
    refused = '';
    try {
      await call(name2, body);
      asking = undefined;
      toast(done);
    } catch (cause) {
      refused = cause.message;
    }
    draw();
  }

  const more = () => html`<form class="pad asks" @submit=${event => {
    event.preventDefault();
    const partitions = event.target.elements.partitions.value;
    command('topic.partitions', { topic: name, partitions }, `${name} has ${partitions} partitions.`);
  }}><div class="bar"><label class="field"><span>New partition count</span><input name="partitions" type="number" min=${state.partitions + 1} value=${state.partitions + 1}></label><button class="btn">Increase</button><button class="btn bare" type="button" @click=${() => ask()}>Cancel</button></div>
    ${refused ? note('bad', ...sentences(refused)) : html`<p class="quiet small">New records of a key can go to another partition than its older ones. Partitions can’t be removed again.</p>`}</form>`;

  const emptying = () => html`<div class="asks"><p><b>${state.records && !state.partial ? `Delete all records of ${name}, up to ${count(state.records)}?` : `Delete all records of ${name}?`}</b> <span class="quiet">The topic stays; offsets go on from where they are. This can’t be undone.</span></p>
    ${refused ? note('bad', ...sentences(refused)) : nothing}<div class="bar"><button class="btn tiny" type="button" @click=${() => command('topic.empty', { topic: name }, `${name} is empty.`)}>Delete all records</button><button class="btn bare tiny" type="button" @click=${() => ask()}>Keep them</button></div></div>`;

  begin(place);
  return { change: begin, close() { stop(); settings.close(); moves.close(); connectors.close(); } };
}
