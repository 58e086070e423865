// The records of a topic: by time, offset, key, text and fields, or as they come. What is shown stands in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go, keep } from '../app.js';
import { call, watch } from '../feed.js';
import { count, plural, zone } from '../format.js';
import { Markers } from '../markers.js';
import { gaps, whyEmpty } from '../messages/absent.js';
import { progress, tailHead } from '../messages/progress.js';
import { chosenSchemas, formAt, isFiltered, isOldestFirst, isTail, messagesAt, queryIn, searchForm, selection, startOf } from '../messages/query.js';
import { css, health, listedTime, loading, note, partition, sentences } from '../parts.js';
import { marked, RecordPanel } from '../record.js';
import { isHeld, SteadyRows } from '../steady.js';
import { flowButton, retention, sendButton, tabs, trouble, whyMissing } from '../topic.js';

export const title = 'Messages';

export function open(main, place) {
  let name, query = {}, topic, found, failure = '', begunAt = 0, id = '', chosen, record, refused = '', positions, where, expanded = false;
  let stopTopic = () => {}, stopSearch = () => {}, stopPositions = () => {};
  const steady = new SteadyRows(), panel = new RecordPanel(draw, closeRecord), markers = new Markers(draw);

  const tailing = () => isTail(query), oldestFirst = () => isOldestFirst(query), filtered = () => isFiltered(query);

  function begin({ params, query: next }) {
    const moved = params.topic !== name;
    if (moved) {
      name = params.topic;
      topic = undefined;
      stopTopic();
      stopTopic = watch('topic', { topic: name }, state => { topic = state; draw(); }, cause => { failure = cause.message; draw(); });
      document.title = `Messages of ${name} · Gofka`;
    }
    const same = found && !moved && isSame(next);
    query = next;
    where = startOf(query);
    if (!same) search();
    const at = query.at ?? (query.p && query.offset ? `${query.p}-${query.offset}` : undefined);
    if (at && (at !== chosen || !same)) choose(at, false);
    draw();
  }

  function search() {
    stopSearch();
    found = undefined;
    failure = '';
    if (!query.at) forgetRecord();
    steady.release();
    markers.clear();
    begunAt = Date.now();
    id = crypto.getRandomValues(new Uint32Array(2)).join('-');
    const mine = id;
    stopSearch = watch(tailing() ? 'tail' : 'messages', { topic: name, ...selection(query), id }, state => {
      if (mine !== id) return;
      found = state;
      if (!tailing() && !filtered() && state.searched > state.records && (state.state === 'over' || state.state === 'enough')) markers.findAround(name, Object.values(state.rows ?? {}), query.offset);
      draw();
    }, cause => { failure = cause.message; draw(); });
  }

  const idOf = row => `${row.partition}-${row.offset}`;

  function rows() {
    const all = [...Object.values(found?.rows ?? {}), ...markers.rows], way = oldestFirst() ? 1 : -1;
    return all.sort((a, b) => way * (a.at - b.at || a.partition - b.partition || a.offset - b.offset));
  }

  async function choose(next, remember = true) {
    chosen = next;
    refused = '';
    const [p, offset] = next.split('-'), { isolation, keyFormat, valueFormat } = query;
    if (remember) { query = { ...query, at: next }; keep({ at: next }); }
    stopPositions();
    positions = undefined;
    stopPositions = watch('positions', { topic: name, p }, state => { positions = state.groups; draw(); });
    draw();
    try {
      const answer = await call('record', { topic: name, partition: p, offset, isolation, keyFormat, valueFormat, ...chosenSchemas(query) });
      if (chosen === next) record = answer;
    } catch (cause) {
      if (chosen === next) { record = undefined; refused = cause.message; }
    }
    draw();
  }

  function forgetRecord() {
    stopPositions();
    chosen = record = undefined;
    refused = '';
  }

  function closeRecord() {
    main.querySelector('tr[aria-selected=true]')?.focus({ preventScroll: true });
    forgetRecord();
    query = { ...query, at: '' };
    keep({ at: '' });
    draw();
  }

  const chosenMarker = () => markers.rows.find(one => idOf(one) === chosen);

  function draw() {
    if (!topic) {
      if (failure) render(html`${health(undefined, `The records of ${name} can’t be shown.`)}${note('bad', ...sentences(failure))}`, main);
      return;
    }
    if (!topic.partitions) {
      render(html`${health(undefined, `There is no topic ${name}.`, whyMissing())}<div class="bar"><a class="btn" href="/topics">All topics</a></div>`, main);
      return;
    }
    render(html`
      <section class="hero">${health(topic.level === 'ok' ? undefined : topic.level, ...trouble(name, topic) ?? [name, `${topic.rate && !topic.partial ? `${plural(topic.rate, 'record')} a second in ` : ''}${plural(topic.partitions, 'partition')}, ${retention(topic)}.${topic.mirror ? ' It is mirrored, and read-only.' : ''}`])}
        <div class="bar actions">${flowButton(name)}${sendButton(name, topic, 'main')}</div></section>
      ${tabs(name, 'Messages')}
      ${searchForm(name, query, { where, expanded, partitions: topic.partitions }, { search: move, where(choice) { where = choice; draw(); }, expand(shown) { expanded = shown; draw(); } })}
      ${failure ? note('bad', ...sentences(failure)) : nothing}
      <div class="cols browse" ?hidden=${failure && !found}><section class="panel found">${found ? results() : loading(8)}</section>
        ${chosen ? html`<aside class="panel record" aria-label="Chosen record">${chosenMarker() ? panel.marker(chosenMarker()) : refused ? panel.failure(refused) : record ? panel.show(record, query, found?.columns, positions) : panel.loading()}</aside>` : nothing}</div>`, main);
  }

  function move(element, tail) {
    const next = queryIn(element, query, tail);
    if (isSame(next)) { query = { ...query, at: '' }; keep({ at: '' }); again(); } else go(messagesAt(name, next));
  }

  const isSame = other => Object.keys({ ...query, ...other }).every(part => part === 'at' || (query[part] || '') === (other[part] || ''));
  const again = () => { search(); draw(); };

  /** What can be done with all records of the result. */
  function actions() {
    const all = Object.values(found?.rows ?? {});
    if (!all.length) return nothing;
    return html`${all.some(one => one.origin) && query.isolation !== 'read_uncommitted' ? html`<a class="btn tiny" href=${formAt('letters', name, query)}>Send dead letters back</a>` : nothing}<a class="btn tiny" href=${formAt('count', name, query)}>Count</a><a class="btn tiny" href=${formAt('export', name, query)}>Export</a>`;
  }

  function results() {
    const all = rows();
    const shown = steady.arrange(all, idOf, isHeld(main.querySelector('.grid')));
    const tabStop = shown.find(one => idOf(one) === chosen) ?? shown[0];
    const nothingYet = !all.length && (found.state === 'over' || tailing());
    return html`${tailing() ? tailHead(found) : found.state === 'failed' ? note('bad', ...sentences(found.why)) : progress(query, found, begunAt, { again, steer }, actions())}
      <div class="gaps">${gaps(name, query, found, nothingYet)}</div>
      <div class="grid" role="region" tabindex="0" aria-label="Records"><button class="chip" type="button" ?hidden=${!steady.waiting} @click=${() => { steady.release(); draw(); }}>${count(steady.waiting)} new</button>
      ${nothingYet ? whyEmpty(name, topic, query, found) : html`<table class=${columns().length ? 'fields' : nothing} ${css({ '--columns': columns().length })}><thead><tr><th aria-sort=${oldestFirst() ? 'ascending' : 'descending'}>${tailing() ? `Time, ${zone()}` : html`<a href=${messagesAt(name, { ...query, order: oldestFirst() ? 'newest' : 'oldest' })} title=${oldestFirst() ? 'Newest first' : 'Oldest first'}>Time, ${zone()} ${oldestFirst() ? '↑' : '↓'}</a>`}</th><th class="num">Partition</th><th class="num">Offset</th><th>Key</th>${columns().length ? columns().map(column => html`<th title=${column}>${column.replace(/^value\./, '')}</th>`) : html`<th class="v">Value</th>`}</tr></thead>
        <tbody @click=${event => pick(event.target.closest('tr'))} @keydown=${arrows}>${repeat(shown, idOf, one => row(one, one === tabStop))}</tbody></table>`}</div>
      ${found.more && found.state === 'enough' ? html`<div class="pad foot"><button class="btn tiny" type="button" @click=${() => steer({ more: true })}>${oldestFirst() ? 'Newer' : 'Older'} records</button></div>` : nothing}`;
  }

  const cell = (data, schema) => (data === undefined ? html`<span class="quiet">none</span>` : html`${schema && (data.hex !== undefined || schema.endsWith(", doesn't fit")) ? html`<span class="quiet">${schema}: </span>` : nothing}${data.hex === undefined ? marked(data, query.q) : `0x${data.hex}`}`);
  const columns = () => found.columns ?? [];
  const valueCells = one => (one.marker ? html`<td class="v" colspan=${columns().length || 1}>${one.marker} marker of producer ${one.producerId}</td>`
    : columns().length ? columns().map(column => html`<td class="v">${one.cells?.[column] === undefined ? html`<span class="quiet">–</span>` : cell(one.cells[column])}</td>`)
    : html`<td class="v" title=${one.valueSchema ?? nothing}>${one.value === undefined ? html`<span class="quiet">tombstone</span>` : cell(one.value, one.valueSchema)}</td>`);
  const row = (one, isTabStop) => html`<tr data-id=${idOf(one)} class=${one.marker ? 'marker' : nothing} aria-selected=${idOf(one) === chosen} tabindex=${isTabStop ? 0 : -1}><td>${listedTime(one.at, true)}</td><td class="num">${partition(one.partition)}</td>
    <td class="num">${count(one.offset)}</td><td title=${one.keySchema ?? nothing}>${one.marker ? '' : cell(one.key, one.keySchema)}</td>${valueCells(one)}</tr>`;

  function pick(line) {
    if (line) choose(line.dataset.id);
  }

  function arrows(event) {
    const line = event.target.closest('tr'), next = { ArrowDown: line?.nextElementSibling, ArrowUp: line?.previousElementSibling }[event.key];
    if (event.key === 'Enter') pick(line);
    if (!next) return;
    event.preventDefault();
    if (chosen) choose(next.dataset.id);
    next.focus();
  }

  const steer = change => call('search.steer', { id, ...change }).catch(cause => { failure = cause.message; draw(); });

  function onEscape(event) {
    if (event.key !== 'Escape' || document.querySelector('dialog[open]')) return;
    if (filtered() && found?.state === 'running') steer({ paused: true });
    else if (chosen) closeRecord();
  }
  const letIn = () => { if (steady.waiting) draw(); };
  main.addEventListener('pointerout', letIn);
  document.addEventListener('keydown', onEscape);
  begin(place);
  return {
    change: begin,
    close() {
      stopTopic();
      stopSearch();
      stopPositions();
      document.removeEventListener('keydown', onEscape);
    },
  };
}
