// The records of a topic: by time, offset, key and text, or as they come. What is shown stands in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go, keep } from '../app.js';
import { call, now, watch } from '../feed.js';
import { count, plural, span, zone } from '../format.js';
import { Markers } from '../markers.js';
import { css, empty, health, loading, note, partition, sentences, listedTime } from '../parts.js';
import { marked, RecordPanel } from '../record.js';
import { bootstrap } from '../shell.js';
import { isHeld, SteadyRows } from '../steady.js';
import { addressOf, kept, tabs, trouble, withQuery } from '../topic.js';

export const title = 'Messages';

const MOST_CHOICES = 200;
const WIDE = '(min-width: 1241px)';
const ages = [['', 'the beginning'], ['10m', '10 min ago'], ['1h', '1 hour ago'], ['1d', '1 day ago'], ['7d', '7 days ago']];

/** A time for `<input type="datetime-local">`, by this computer's time zone. */
const local = iso => { const at = new Date(iso); return Number.isNaN(at.getTime()) ? '' : new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 19); };

export function open(main, place) {
  let name, query = {}, topic, found, failure = '', begunAt = 0, id = '', chosen, record, refused = '', positions, where;
  let stopTopic = () => {}, stopSearch = () => {}, stopPositions = () => {};
  const steady = new SteadyRows(), panel = new RecordPanel(draw), markers = new Markers(draw);

  const tailing = () => query.tail === '1';
  const oldestFirst = () => !tailing() && (query.order ? query.order === 'oldest' : Boolean(query.offset));

  function begin({ params, query: next }) {
    if (params.topic !== name) {
      name = params.topic;
      topic = undefined;
      stopTopic();
      stopTopic = watch('topic', { topic: name }, state => { topic = state; draw(); }, cause => { failure = cause.message; draw(); });
      document.title = `Messages of ${name} · Gofka`;
    }
    const same = found && withQuery('', { ...next, at: '' }) === withQuery('', { ...query, at: '' });
    query = next;
    where = !query.from && !query.until ? query.offset ? 'offset' : '' : ages.some(([age]) => age === query.from) && !query.until ? query.from : 'time';
    if (!same) search();
    const at = query.at ?? (query.p && query.offset ? `${query.p}-${query.offset}` : undefined);
    if (at && at !== chosen) choose(at, false);
    draw();
  }

  function search() {
    stopSearch();
    found = undefined;
    failure = '';
    if (!query.at) { chosen = undefined; record = undefined; refused = ''; }
    steady.release();
    markers.clear();
    begunAt = Date.now();
    id = crypto.getRandomValues(new Uint32Array(2)).join('-');
    const { tail, at, ...asked } = query;
    const mine = id;
    stopSearch = watch(tail === '1' ? 'tail' : 'messages', { topic: name, ...asked, id }, state => {
      if (mine !== id) return;
      found = state;
      if (!tailing() && !filtered() && state.searched > state.records && (state.state === 'over' || state.state === 'enough')) markers.findAround(name, Object.values(state.rows ?? {}), query.offset);
      chooseFirst();
      draw();
    }, cause => { failure = cause.message; draw(); });
  }

  /** Where there is room for it, the first record is shown until somebody chooses one. */
  function chooseFirst() {
    if (query.at || (query.p && query.offset) || tailing() || !matchMedia(WIDE).matches) return;
    const first = rows().find(one => !one.marker);
    if (first && (!chosen || found.state !== 'running') && idOf(first) !== chosen) choose(idOf(first), false);
  }

  const idOf = row => `${row.partition}-${row.offset}`;

  function rows() {
    const all = [...Object.values(found?.rows ?? {}), ...markers.rows], way = oldestFirst() ? 1 : -1;
    return all.sort((a, b) => way * (a.at - b.at || a.partition - b.partition || a.offset - b.offset));
  }

  async function choose(next, remember = true) {
    chosen = next;
    refused = '';
    const [p, offset] = next.split('-');
    if (remember) { query = { ...query, at: next }; keep({ at: next }); }
    stopPositions();
    positions = undefined;
    stopPositions = watch('positions', { topic: name, p }, state => { positions = state.groups; draw(); });
    draw();
    try {
      const answer = await call('record', { topic: name, partition: p, offset });
      if (chosen === next) record = answer;
    } catch (cause) {
      if (chosen === next) { record = undefined; refused = cause.message; }
    }
    draw();
  }

  const chosenMarker = () => markers.rows.find(one => idOf(one) === chosen);

  function draw() {
    if (!topic) return;
    if (!topic.partitions) {
      render(html`${health(undefined, `There is no topic ${name}.`, 'It was deleted, or never created.')}<div class="bar"><a class="btn" href="/topics">All topics</a></div>`, main);
      return;
    }
    render(html`
      <section class="hero">${health(topic.level === 'ok' ? undefined : topic.level, ...trouble(name, topic) ?? [name, `${topic.rate ? `${plural(topic.rate, 'record')} a second in ` : ''}${plural(topic.partitions, 'partition')}, kept for ${kept(topic)}.`])}
        <div class="bar actions"><a class="btn" href=${withQuery('/flow', { topic: name })}>Watch the flow</a>${topic.internal ? nothing : html`<a class="btn main" href=${`#send?topic=${encodeURIComponent(name)}`}>Send message</a>`}</div></section>
      ${tabs(name, 'Messages')}
      ${form()}
      ${failure ? note('bad', ...sentences(failure)) : nothing}
      <div class="cols browse"><section class="panel found">${found ? results() : nothing}</section>
        <aside class="panel record" aria-label="Chosen record">${chosenMarker() ? RecordPanel.marker(chosenMarker()) : refused ? RecordPanel.failure(refused) : record ? panel.show(record, query.q, positions) : chosen ? loading(5) : html`<p class="pad quiet">Choose a record to see all of it.</p>`}</aside></div>`, main);
  }

  const form = () => html`<form class="bar query" role="search" @submit=${submit} @change=${event => { if (event.target.name === 'where') { where = event.target.value; draw(); } }}>
      <label class="field grow"><span>Contains</span><input data-search name="q" autocomplete="off" spellcheck="false" .value=${query.q ?? ''} aria-label="Text in key, value or headers"></label>
      <label class="field"><span>Key</span><input name="key" placeholder="any" size="10" autocomplete="off" spellcheck="false" .value=${query.key ?? ''}></label>
      <label class="field"><span>From</span><select name="where">${[...ages, ['time', 'a time …'], ['offset', 'an offset …']].map(([value, text]) => html`<option value=${value} ?selected=${value === where}>${text}</option>`)}</select></label>
      ${where === 'time' ? html`<label class="field"><span>After, ${zone()}</span><input name="from" type="datetime-local" step="1" .value=${local(query.from)}></label><label class="field"><span>Before, ${zone()}</span><input name="until" type="datetime-local" step="1" .value=${local(query.until)}></label>` : nothing}
      ${where === 'offset' ? html`<label class="field"><span>Offset</span><input name="offset" inputmode="numeric" pattern="[0-9]*" size="10" .value=${query.offset ?? ''}></label>` : nothing}
      <label class="field"><span>Partition</span>${topic.partitions > MOST_CHOICES ? html`<input name="p" inputmode="numeric" size="6" placeholder=${`all ${count(topic.partitions)}`} .value=${query.p ?? ''}>`
        : html`<select name="p"><option value="">all ${topic.partitions}</option>${Array.from({ length: topic.partitions }, (_, p) => html`<option ?selected=${String(p) === query.p}>${p}</option>`)}</select>`}</label>
      <button class="btn ${tailing() ? '' : 'main'}">Search</button>
      <button class="btn ${tailing() ? 'main' : ''}" id="tail" type="button" aria-pressed=${tailing()} @click=${event => move(event.target.form, tailing() ? '' : '1')}>${tailing() ? 'Stop tail' : 'Tail'}</button></form>`;

  function submit(event) {
    event.preventDefault();
    move(event.target, '');
  }

  function move(element, tail) {
    const { q, key, where: at, from, until, offset, p } = Object.fromEntries(new FormData(element));
    const time = text => (text ? new Date(text).toISOString().replace('.000', '') : '');
    const next = withQuery(addressOf(name, '/messages'), { q, key, from: tail ? '' : at === 'time' ? time(from) : at === 'offset' ? '' : at, until: !tail && at === 'time' ? time(until) : '', offset: !tail && at === 'offset' ? offset.trim() : '', p, order: tail ? '' : query.order, tail });
    if (next === withQuery(addressOf(name, '/messages'), { ...query, at: '' })) { query = { ...query, at: '' }; keep({ at: '' }); search(); draw(); } else go(next);
  }

  const filtered = () => Boolean(query.q || query.key);

  function results() {
    const all = rows();
    const shown = steady.arrange(all, idOf, isHeld(main.querySelector('.grid')));
    const nothingYet = !all.length && (found.state === 'over' || tailing());
    return html`${tailing() ? tailHead() : found.state === 'failed' ? note('bad', ...sentences(found.why)) : progress()}
      <div class="grid"><button class="chip" type="button" ?hidden=${!steady.waiting} @click=${() => { steady.release(); draw(); }}>${count(steady.waiting)} new</button>
      ${nothingYet ? none() : html`<table><thead><tr><th aria-sort=${oldestFirst() ? 'ascending' : 'descending'}>${tailing() ? `Time, ${zone()}` : html`<a href=${withQuery(addressOf(name, '/messages'), { ...query, order: oldestFirst() ? 'newest' : 'oldest' })} title=${oldestFirst() ? 'Newest first' : 'Oldest first'}>Time, ${zone()} ${oldestFirst() ? '↑' : '↓'}</a>`}</th><th class="num">Partition</th><th class="num">Offset</th><th>Key</th><th class="v">Value</th></tr></thead>
        <tbody @click=${event => pick(event.target.closest('tr'))} @keydown=${arrows}>${repeat(shown, idOf, row)}</tbody></table>`}</div>
      ${found.more && found.state === 'enough' ? html`<div class="pad foot"><button class="btn tiny" type="button" @click=${() => steer({ more: true })}>${oldestFirst() ? 'Newer' : 'Older'} records</button></div>` : nothing}`;
  }

  /** One strip for each partition shows how far it was read; dark ticks are hits. */
  function progress() {
    const { state, searched = 0, total = 0, records = 0, strips = [] } = found;
    const gone = searched - records;
    const deleted = found.firstOffset > Number(query.offset || found.firstOffset) ? `Records before offset ${count(found.firstOffset)} were deleted. ` : '';
    if (!filtered()) return html`<div class="progress plain"><p role="status"><b>${state === 'starting' ? topic.level === 'bad' ? 'Waiting for a leader' : 'Looking for records' : !total ? 'No records here' : `${plural(Object.keys(found.rows ?? {}).length, 'record')}${state === 'over' ? '' : `, the ${oldestFirst() ? 'oldest' : 'newest'} of ${count(total)}`}`}</b>
      <span class="quiet">${deleted}${state === 'over' && gone ? `${plural(gone, 'offset')} ${gone === 1 ? 'has' : 'have'} no record: removed by compaction, aborted, or markers of transactions.` : oldestFirst() ? 'oldest first' : 'newest first'}</span></p></div>`;
    const elapsed = (Date.now() - begunAt) / 1000, left = searched ? elapsed * (total - searched) / searched : 0;
    return html`<div class="progress"><div class="scan ${oldestFirst() ? '' : 'back'}" role="img" aria-label=${`${Math.round(100 * searched / (total || 1))} % searched`}>${strips.map((strip, p) => html`<i class=${strip.ticks.length > 20 ? 'many' : ''} data-p=${(query.p ? Number(query.p) : p) % 6} ${css({ '--x': strip.far })}>${strip.ticks.map(tick => html`<u ${css({ '--x': tick / 60 })}></u>`)}</i>`)}</div>
      <p role="status"><b>${plural(found.found ?? 0, 'record')} found</b> <span class="quiet">${state === 'over' ? `in all ${count(records)}${gone ? `; ${plural(gone, 'offset')} without a record` : ''}` : `${count(searched)} of ${count(total)} searched, ${state === 'paused' ? 'stopped' : left > 1 ? `about ${span(left)} left` : 'almost done'}`}${found.found > Object.keys(found.rows ?? {}).length ? `; the first ${count(Object.keys(found.rows).length)} are shown` : ''}</span></p>
      <button class="btn tiny" type="button" @click=${() => (state === 'over' ? (search(), draw()) : steer({ paused: state !== 'paused' }))}>${state === 'over' ? 'Again' : state === 'paused' ? 'Go on' : 'Stop'}</button></div>`;
  }

  const tailHead = () => html`<div class="progress plain"><p role="status"><b>${found.state === 'failed' ? found.why : `${plural(found.found ?? 0, 'new record')}`}</b> <span class="quiet">${found.skipped ? `${count(found.skipped)} more came too fast to be shown: at most 20 a second are.` : 'New records appear here as they are written.'}</span></p></div>`;

  function none() {
    if (tailing()) return empty('Waiting for new records.', 'Send one from here, or from a terminal:', `echo hello | kcat -b ${bootstrap()} -t ${name} -P`, topic.internal ? nothing : html`<a class="btn" href=${`#send?topic=${encodeURIComponent(name)}`}>Send message</a>`);
    if (filtered()) return empty(query.q ? `No record contains “${query.q}”.` : `No record has the key “${query.key}”.`, found.records ? `All ${count(found.records)} were searched.` : 'There are no records in this range.', '', html`<a class="btn" href=${addressOf(name, '/messages')}>Show all records</a>`);
    if (found.total) return empty('No record is left in this range.', `Its ${plural(found.total, 'offset')} ${found.total === 1 ? 'was' : 'were'} removed by compaction, or ${found.total === 1 ? 'is a marker' : 'are markers'} of transactions.`, '');
    if (query.from || query.until || query.offset || query.p) return empty('There are no records in this range.', topic.records ? 'Others are outside of it.' : 'The topic is empty.', '', html`<a class="btn" href=${addressOf(name, '/messages')}>Show all records</a>`);
    return empty('Send a first record.', 'From here, or from a terminal:', `echo hello | kcat -b ${bootstrap()} -t ${name} -P`, topic.internal ? nothing : html`<a class="btn" href=${`#send?topic=${encodeURIComponent(name)}`}>Send message</a>`);
  }

  const cell = data => (data === undefined ? html`<span class="quiet">none</span>` : data.hex === undefined ? marked(data, query.q) : `0x${data.hex}`);
  const row = one => html`<tr data-id=${idOf(one)} class=${one.marker ? 'marker' : nothing} aria-selected=${idOf(one) === chosen} tabindex=${idOf(one) === chosen ? 0 : -1}><td>${listedTime(one.at, true)}</td><td class="num">${partition(one.partition)}</td>
    <td class="num">${count(one.offset)}</td><td>${one.marker ? '' : cell(one.key)}</td><td class="v">${one.marker ? `${one.marker} marker of producer ${one.producerId}` : one.value === undefined ? html`<span class="quiet">tombstone</span>` : cell(one.value)}</td></tr>`;

  function pick(line) {
    if (!line) return;
    choose(line.dataset.id);
    if (!matchMedia(WIDE).matches) main.querySelector('.record').scrollIntoView({ block: 'start' });
  }

  function arrows(event) {
    const line = event.target.closest('tr'), next = { ArrowDown: line?.nextElementSibling, ArrowUp: line?.previousElementSibling }[event.key];
    if (event.key === 'Enter') pick(line);
    if (!next) return;
    event.preventDefault();
    choose(next.dataset.id);
    next.focus();
  }

  const steer = change => call('search.steer', { id, ...change }).catch(cause => { failure = cause.message; draw(); });

  function stopByKey(event) {
    if (event.key === 'Escape' && filtered() && found?.state === 'running' && !document.querySelector('dialog[open]')) steer({ paused: true });
  }
  const letIn = () => { if (steady.waiting) draw(); };
  main.addEventListener('pointerout', letIn);
  document.addEventListener('keydown', stopByKey);
  begin(place);
  return {
    change: begin,
    close() {
      stopTopic();
      stopSearch();
      stopPositions();
      document.removeEventListener('keydown', stopByKey);
    },
  };
}
