// The address of the Messages page, and the form that changes it.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { count, moment, zone } from '../format.js';
import { icon } from '../parts.js';
import { addressOf, withQuery } from '../topic.js';

const MOST_CHOICES = 200;
const ages = [['', 'the beginning'], ['10m', '10 min ago'], ['1h', '1 hour ago'], ['1d', '1 day ago'], ['7d', '7 days ago']];

/** The formats of Kafka's serializers for numbers. */
export const numberFormats = ['int16', 'int32', 'int64', 'float32', 'float64'];
const formats = [['', 'auto'], 'text', 'json', 'hex', 'base64', ...numberFormats];

export const messagesAt = (topic, query) => withQuery(addressOf(topic, '/messages'), query);
export const isTail = query => query.tail === '1';
export const isFiltered = query => Boolean(query.q?.trim() || query.key || query.filter?.trim());
export const isOldestFirst = query => !isTail(query) && (query.order ? query.order === 'oldest' : Boolean(query.offset));

const SCHEMA_FIELD = /^(key|value)(Subject|Version|File|Message)$/;

/** The parts of a query that choose schemas for records without a schema id. */
export const chosenSchemas = query => Object.fromEntries(Object.entries(query).filter(([name, value]) => SCHEMA_FIELD.test(name) && value));

/** The subject or file that is chosen for a `part`, which is “key” or “value”. */
export const chosenName = (query, part) => query[`${part}Subject`] || query[`${part}File`]?.replace(/@[^@]*$/, '');

/** What decides how records are read and shown, but not which ones. */
export const looks = ({ columns, keyFormat, valueFormat, isolation, ...rest }) => ({ columns, keyFormat, valueFormat, isolation, ...chosenSchemas(rest) });

/** What the node is asked for. The times of a filter are this computer's, unless the address names a zone. */
export const selection = ({ tail, at, ...asked }) => ({ ...asked, zone: asked.zone ?? (/\btime/i.test(asked.filter ?? '') ? Intl.DateTimeFormat().resolvedOptions().timeZone : '') });

/** The address of a form that works on all records of the result. */
export const formAt = (form, topic, query) => withQuery(`#${form}`, { topic, query: withQuery('', selection(query)).slice(1) });

/** The choice under “From” that an address stands for. */
export const startOf = query => (!query.from && !query.until ? query.offset ? 'offset' : '' : ages.some(([age]) => age === query.from) && !query.until ? query.from : 'time');

/** A time for `<input type="datetime-local">`, by this computer's time zone. */
const local = iso => { const at = new Date(iso); return Number.isNaN(at.getTime()) ? '' : new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 19); };

/** The query for what is written in the form. */
export function queryIn(form, before, tail) {
  const { where, from, until, offset, ...same } = Object.fromEntries(new FormData(form));
  const time = text => (text ? new Date(text).toISOString().replace('.000', '') : '');
  const range = where === 'time' ? { from: time(from), until: time(until) } : where === 'offset' ? { offset: offset.trim() } : { from: where };
  const schemas = Object.entries(chosenSchemas(before)).filter(([name]) => ['', 'json'].includes(same[name.replace(SCHEMA_FIELD, '$1Format')]));
  return { ...selection({ ...same, ...Object.fromEntries(schemas), zone: same.filter === before.filter ? before.zone : undefined }), ...(tail ? { tail: '1' } : { ...range, order: before.order }) };
}

const text = (label, name, value, hint, kind = 'grow') => html`<label class="field ${kind}"><span>${label}</span><input name=${name} placeholder=${hint} size="10" autocomplete="off" spellcheck="false" .value=${value ?? ''}></label>`;
const select = (label, name, list, value = '') => html`<label class="field"><span>${label}</span><select name=${name} data-at-once>${list.map(one => (Array.isArray(one) ? one : [one, one])).map(([id, words]) => html`<option value=${id} .selected=${id === value}>${words}</option>`)}</select></label>`;

/** The options of a query that differ from the defaults, in words. */
export function applied(query) {
  const named = (name, value) => value && `${name} ${value}`, time = text => ages.find(([age]) => age === text)?.[1] ?? (Number.isNaN(Date.parse(text)) ? text : moment(Date.parse(text)));
  return [named('key', query.key), named('partition', query.p), named('from offset', query.offset), named('from', query.from && time(query.from)), named('before', query.until && time(query.until)),
    named('filter', query.filter), named('columns', query.columns), named('keys as', query.keyFormat || chosenName(query, 'key')), named('values as', query.valueFormat || chosenName(query, 'value')),
    query.isolation === 'read_uncommitted' && 'read_uncommitted'].filter(Boolean);
}

/** `where` is the choice under “From”, and `expanded` whether the options are shown. `on` has `search(form, tail)`, `where(choice)` and `expand(shown)`. */
export function searchForm(topic, query, { where, expanded, partitions }, on) {
  const tailing = isTail(query), chosen = applied(query);
  const changed = ({ target }) => (target.name === 'where' ? on.where(target.value) : 'atOnce' in target.dataset && on.search(target.form, tailing));
  return html`<form class="query" role="search" @submit=${event => { event.preventDefault(); on.search(event.target, false); }} @change=${changed} @invalid=${{ handleEvent: () => on.expand(true), capture: true }}>
    <div class="bar first"><label class="field"><span>Contains</span><input data-search name="q" placeholder="any text" autocomplete="off" spellcheck="false" .value=${query.q ?? ''} aria-label="Text in key, value or headers"></label>
      <button class="btn submit ${tailing ? '' : 'main'}" aria-label="Search">${icon('search')}<span>Search</span></button>
      <button class="btn ${tailing ? 'main' : ''}" id="tail" type="button" aria-pressed=${tailing} @click=${event => on.search(event.target.form, !tailing)}>${tailing ? 'Stop tail' : 'Tail'}</button>
      <button class="btn" id="options" type="button" aria-expanded=${expanded} @click=${() => on.expand(!expanded)}>Options</button></div>
    ${chosen.length && !expanded ? html`<p class="applied small quiet">${chosen.join(' · ')} · <a href=${messagesAt(topic, { q: query.q, tail: query.tail })}>Clear options</a></p>` : nothing}
    <div class="panel bar options" ?hidden=${!expanded}>${options(topic, query, where, partitions)}</div></form>`;
}

function options(topic, query, where, partitions) {
  const schemas = ['key', 'value'].map(part => chosenName(query, part)).filter(Boolean).join(', ');
  return html`${text('Key', 'key', query.key, 'any')}
    <label class="field"><span>From</span><select name="where">${[...ages, ['time', 'a time …'], ['offset', 'an offset …']].map(([value, text]) => html`<option value=${value} .selected=${value === where}>${text}</option>`)}</select></label>
    ${where === 'time' ? html`<label class="field"><span>After, ${zone()}</span><input name="from" type="datetime-local" step="1" .value=${local(query.from)}></label><label class="field"><span>Before, ${zone()}</span><input name="until" type="datetime-local" step="1" .value=${local(query.until)}></label>` : nothing}
    ${where === 'offset' ? html`<label class="field"><span>Offset</span><input name="offset" inputmode="numeric" pattern="[0-9]*" size="10" .value=${query.offset ?? ''}></label>` : nothing}
    <label class="field"><span>Partition</span>${partitions > MOST_CHOICES ? html`<input name="p" inputmode="numeric" size="6" placeholder=${`all ${count(partitions)}`} .value=${query.p ?? ''}>`
      : html`<select name="p"><option value="" .selected=${!query.p}>all ${partitions}</option>${Array.from({ length: partitions }, (_, p) => html`<option .selected=${String(p) === query.p}>${p}</option>`)}</select>`}</label>
    ${select('Isolation', 'isolation', [['', 'read_committed'], 'read_uncommitted'], query.isolation)}
    <div class="bar second">${text('Filter', 'filter', query.filter, 'value.status = FAILED and value.amount > 100', 'grow most')}${text('Columns', 'columns', query.columns, 'value.status, headers.source')}</div>
    <div class="bar second">${select('Keys as', 'keyFormat', formats, query.keyFormat)}${select('Values as', 'valueFormat', formats, query.valueFormat)}
      <a class="btn chosen" href=${withQuery('#decode', { topic })}><span>${schemas ? `Schema: ${schemas}` : 'Choose a schema'}</span></a></div>`;
}
