// Groups of all types, the worst first, and one of them partition by partition. Which one, and how the list
// is sorted and filtered, stands in the address.
import { here } from '../address.js';
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go, keep } from '../app.js';
import { call, watch } from '../feed.js';
import { count, plural, short, span } from '../format.js';
import { gap } from '../gaps.js';
import { axis, brief, DAY, late, reachOf, spark, stretch } from '../lag.js';
import { advice, headline, isUrgent, standstillWord } from '../lag-cause.js';
import { empty, gapNotes, health, manual, note, partition, state as stateWord, toast } from '../parts.js';
import { GroupMove } from '../groupmove.js';
import { noOwner, offsets } from '../offsets.js';
import { QueuePanel } from '../queue.js';
import { rebalances } from '../rebalances.js';
import { rights } from '../rights.js';
import { bootstrap } from '../shell.js';
import { isHeld, SteadyRows } from '../steady.js';
import { StreamsApp } from '../streams/application.js';
import { withQuery } from '../topic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Groups';

const PAGE_ROWS = 50;
const PAGE_PARTITIONS = 60;
const TYPING_MS = 250;
/** A longer list would push the open group out of sight, so only one of the two is shown. */
const SHORT_LIST = 10;
const filters = [['', 'All'], ['behind', 'Behind'], ['ok', 'Keeping up'], ['idle', 'No members']];

export function open(main, place) {
  let query, list, group, chosen, named, listed, reveal, failure = '', stopList = () => {}, stopGroup = () => {}, typing, watched, removing, ranking;
  const steady = new SteadyRows();
  const move = new GroupMove(() => draw());
  const queue = new QueuePanel(() => draw());
  const application = new StreamsApp(() => draw());

  function begin({ params, query: asked }) {
    const { p, tasks, table: asTable, find, by, ...rest } = asked;
    if (params.group !== named) reveal = Boolean(params.group && query);
    named = params.group;
    query = asked;
    failure = '';
    if (JSON.stringify(rest) !== listed) {
      listed = JSON.stringify(rest);
      stopList();
      let isFirst = true;
      stopList = watch('groups', rest, next => { if (isFirst) steady.release(); isFirst = false; list = next; choose(); draw(); }, fail);
    }
    choose();
    draw();
  }

  function fail(refused) {
    failure = refused.message;
    draw();
  }

  /** Shows the group of the address. Without one it is the first of the list, and stays unless another one gets into trouble. */
  function choose() {
    const first = list?.order[0];
    const follows = !chosen || !list?.rows[chosen] || list.rows[first].unread;
    const next = named ?? (follows && !isHeld(main.querySelector('.cols')) ? first ?? chosen : chosen);
    const shown = { page: query.p ?? '', find: query.find ?? '', by: query.by ?? '' };
    if (!next || (next === chosen && JSON.stringify(shown) === watched)) return;
    if (next !== chosen) {
      group = undefined;
      removing = undefined;
      move.choose(next);
    }
    chosen = next;
    watched = JSON.stringify(shown);
    stopGroup();
    stopGroup = watch('group', { group: chosen, ...shown }, state => { group = state; move.show(group); draw(); }, fail);
  }

  const address = change => withQuery(here(), { ...query, ...change });
  const addressOf = name => withQuery(`/groups/${encodeURIComponent(name)}`, { ...query, p: '', tasks: '', find: '' });
  const isLong = () => list.groups > SHORT_LIST;

  function draw() {
    application.follow(group, query.tasks);
    queue.follow(group);
    if (failure) render(html`${health('bad', 'This list can’t be shown.', failure)}<p><a class="btn" href="/groups">Show all groups</a></p>`, main);
    else if (list?.known && (group?.known || !chosen)) render(page(), main);
    if (reveal && group?.known) {
      reveal = false;
      const details = main.querySelector('#details');
      if (isLong()) scrollTo(0, 0);
      else if (details?.getBoundingClientRect().top > innerHeight / 2) details.scrollIntoView({ block: 'start' });
    }
  }

  const page = () => html`<section class="hero">${gap('groups') && !group?.group ? health(undefined, chosen ? `Nothing is known of ${brief(chosen)}.` : 'The groups are not known.', gap('groups').kind === 'pending' ? gap('groups').why : '')
      : !list.groups && !chosen ? health(undefined, 'No consumer group yet.', 'A group appears when a consumer with a group.id connects.')
      : group?.group ? application.health() ?? headline(group) : health(undefined, `There is no group ${brief(chosen)}.`, 'It was deleted, or has never committed anything.')}</section>
    ${gapNotes('groups', 'offsets')}${queue.notes()}
    ${group?.group && isUrgent(group) ? advice(group) : nothing}
    ${isLong() && named && group?.group ? html`<p><a class="btn" href=${withQuery('/groups', { ...query, p: '', tasks: '', find: '' })}>Back to the list of ${count(list.found)}</a></p>` : listing()}
    ${group?.group && (named || !isLong()) ? details() : nothing}`;

  const listing = () => html`${isLong() || query.q || query.show ? html`<div class="bar"><label class="field"><span>Name contains</span><input data-search autocomplete="off" spellcheck="false" .value=${query.q ?? ''} @input=${filter('q', 'page')}></label>
      <span class="seg" role="group" aria-label="Which groups">${filters.map(([show, name]) => html`<button type="button" aria-pressed=${(query.show ?? '') === show} @click=${() => go(address({ show, page: '' }))}>${name}</button>`)}</span></div>` : nothing}
    <section class="panel">${list.found ? table() : list.groups ? empty('No group matches the filter.', 'Change the filter, or show all groups.', '', html`<a class="btn" href=${address({ q: '', show: '', page: '' })}>Show all groups</a>`)
      : gap('groups') ? html`<p class="pad quiet">The brokers have listed no group.</p>` : empty('No group yet.', `${gap('chaos') ? 'Start' : 'Add one here, or start'} a consumer in a terminal:`, shellCommand`kcat -b ${bootstrap()} -G my-group TOPIC`, html`${gap('chaos') ? nothing : html`<a class="btn" href="#group">Add group</a>`}${manual('getting-started#continue-as-a-consumer-group')}`)}</section>
    ${list.pages > 1 ? pages(list, PAGE_ROWS, list.found, 'page', 'Pages of the list') : nothing}`;

  const details = () => html`<div class="stack" id="details">${application.panels(main.querySelector('.hero')?.clientWidth, (state, rows) => pages(state, rows, state.rows, 'tasks', 'Pages of tasks'))}
    <div class="cols"><div class="stack"><section class="panel">${partitions()}</section>${rebalances(group.history)}</div><div class="stack">${move.panel()}${queue.panel()}${members()}${isUrgent(group) ? nothing : advice(group)}</div></div></div>`;

  const table = () => html`<div class="scroll"><table class="glist steady groups"><thead><tr>${column('name', 'Group')}<th>State</th>${column('members', 'Members', 'num')}${column('', 'Time lag', 'num')}
      <th class="ax">${axis(DAY, [0, 10, 600, DAY])}</th>${column('records', 'Offset lag', 'num')}<th>Last 15 min</th></tr></thead>
    <tbody @click=${openRow}>${repeat(steady.arrange(list.order.map(name => ({ name, ...list.rows[name] })), row => row.name, hasSameRanking() || isHeld(main.querySelector('tbody'))), row => row.name, row)}</tbody></table></div>`;

  /** The lags of groups that keep up overtake each other all the time, which is no reason to swap their rows. */
  function hasSameRanking() {
    const before = ranking;
    ranking = JSON.stringify([list.order.map(name => (list.rows[name].words === 'keeping up' ? '' : name)), [...list.order].sort()]);
    return ranking === before && (!query.sort || query.sort === 'records');
  }

  const column = (key, name, kind = '') => html`<th class=${kind} aria-sort=${(query.sort ?? '') === key ? (key === 'name' ? 'ascending' : 'descending') : nothing}><a href=${address({ sort: key, page: '' })}>${name}</a></th>`;

  function stateOf(one) {
    const trouble = one.unread || (one.name === group?.group && standstillWord(group));
    return trouble ? stateWord('warn', trouble) : stateWord(one.level, one.words);
  }

  const row = one => html`<tr data-g=${one.name} aria-selected=${one.name === chosen}><td><a href=${addressOf(one.name)}>${one.name}</a> <span class="quiet small wide">${one.type}</span></td><td>${stateOf(one)}</td>
    <td class="num">${count(one.members)}</td><td class="num t">${late(one)}</td><td class="ax">${stretch(one.level === 'warn' ? 'warn' : one.members ? 'ok' : 'info', one.behind)}</td>
    <td class="num">${one.records === undefined ? '–' : short(one.records)}</td><td>${spark(one.line)}</td></tr>`;

  const pages = (state, rows, all, name, label) => html`<nav class="bar pad" aria-label=${label}>
    <span class="quiet">${count((state.page - 1) * rows + 1)} to ${count(Math.min(state.page * rows, all))} of ${count(all)}</span>
    ${state.page > 1 ? html`<a class="btn tiny" href=${address({ [name]: state.page - 1 })}>Back</a>` : nothing}
    ${state.page < state.pages ? html`<a class="btn tiny" href=${address({ [name]: state.page + 1 })}>Next</a>` : nothing}</nav>`;

  // ---- one group

  function partitions() {
    return html`<header><h2>${brief(group.group)}, partition by partition</h2>${group.topics.length === 1 ? html`<span class="quiet small">topic ${topicLink(group.topics[0])}</span>` : nothing}${group.runs && rights.commands ? html`<a class="btn tiny" href=${`#group?id=${encodeURIComponent(group.group)}`}>Change ${brief(group.group)}</a>` : nothing}
      <button class="btn bare tiny push" type="button" data-table @click=${() => change({ table: query.table ? '' : '1' })}>${query.table ? 'Picture' : 'Table of offsets'} <kbd>T</kbd></button></header>
      <div class="bar pad kind"><span class="quiet small">${facts()}</span>${group.partitions > SHORT_LIST || query.find ? html`<label class="field push"><span>Topic or owner</span><input autocomplete="off" spellcheck="false" .value=${query.find ?? ''} @input=${filter('find', 'p')}></label>` : nothing}</div>
      ${query.table && group.partitions ? offsets(group, query, address, topicLink) : picture()}
      ${group.pages > 1 ? pages(group, PAGE_PARTITIONS, group.found, 'p', 'Pages of partitions') : nothing}`;
  }

  function picture() {
    const rows = group.order.map(key => group.rows[key]);
    const [reach, few] = reachOf(rows.map(one => one.behind ?? 0));
    const several = group.topics.length > 1;
    return html`<div class="plags counted">${rows.length ? axis(reach, few) : html`<p class="quiet">${group.partitions ? 'No partition matches the filter.' : shares() ? 'It has read nothing yet.' : 'It has committed nothing yet.'}</p>`}
        ${rows.map((one, i) => html`${several && one.topic !== rows[i - 1]?.topic ? html`<h3 class="small">${topicLink(one.topic)}</h3>` : nothing}<div class="plag">${partition(one.partition)}<span class="small" title=${one.member}>${one.member || noOwner(group)}</span>
          ${one.offset === undefined ? html`<span class="small">nothing ${shares() ? 'read' : 'committed'} yet</span>` : stretch(!one.member ? (group.unread ? 'warn' : 'info') : one.behind > 20 ? 'warn' : 'ok', one.behind, reach)}
          <span class="num small" title=${one.records === undefined ? '' : `${shares() ? 'Start' : 'Committed'} offset ${count(one.offset)}, log end offset ${count(one.end)}`}>${one.records === undefined ? '–' : short(one.records)}</span><span class="t">${late(one)}</span></div>`)}</div>`;
  }

  const shares = () => group.type === 'share';

  const facts = () => [brief(group.group) === group.group ? '' : group.group, `${group.type} group`, group.state, group.history?.epoch ? `${group.type === 'classic' ? 'generation' : 'epoch'} ${group.history.epoch}` : ''].filter(Boolean).join(' · ');

  const topicLink = topic => (topic ? html`<a href=${`/topics/${encodeURIComponent(topic)}`}>${topic}</a>` : '');

  function members() {
    const who = Object.entries(group.who);
    if (!group.members) return nothing;
    return html`<section class="panel"><header><h2>${plural(group.members, 'member')}</h2></header><ul class="rows who">${repeat(who, ([id]) => id, ([id, one]) => html`<li title=${id}><b>${one.name}</b><span class="t">${late(one)}</span>
      <span class="small">${one.client === one.name ? '' : `${one.client} `}from ${one.host}</span><span class="small">${plural(one.partitions, 'partition')}</span>
      ${one.has || one.target || one.epoch ? html`<span class="small work">${work(one)}</span>` : nothing}${removal(id, one)}</li>`)}
      ${group.members > who.length && who.length ? html`<li class="small">and ${count(group.members - who.length)} more</li>` : nothing}</ul></section>`;
  }

  const work = one => `${one.epoch === undefined ? '' : `epoch ${one.epoch}: `}${one.has || 'nothing'}${one.target === undefined ? '' : `, target ${one.target || 'nothing'}`}`;

  /** Share and streams groups have no request that removes a member. */
  function removal(id, one) {
    if (!rights.commands || !['classic', 'consumer'].includes(group.type)) return nothing;
    const ask = next => () => { removing = next; draw(); };
    if (removing?.id !== id) return html`<button class="btn bare tiny drop" type="button" aria-label=${`Remove ${one.name}`} @click=${ask({ id })}>Remove …</button>`;
    return html`<div class="asks">${removing.refused ? note('bad', removing.refused) : html`<p><b>Remove ${one.name}?</b> <span class="quiet">The other members get its partitions. If it still runs, it joins again.</span></p>`}
      <div class="bar"><button class="btn tiny" type="button" @click=${() => remove(id, one.name)}>Remove member</button><button class="btn bare tiny" type="button" @click=${ask(undefined)}>Cancel</button></div></div>`;
  }

  // ---- what people do

  async function remove(id, name) {
    try {
      await call('group.remove', { group: group.group, member: id });
      removing = undefined;
      toast(`${name} is removed.`);
    } catch (cause) {
      removing = { id, refused: cause.message };
    }
    draw();
  }

  function change(values) {
    keep(values);
    begin({ params: { group: named }, query: { ...query, ...values } });
  }

  /** Typing sets one value of the address, and goes back to the first page. */
  const filter = (name, paging) => event => {
    clearTimeout(typing);
    const text = event.target.value.trim();
    typing = setTimeout(() => change({ [name]: text, [paging]: '' }), TYPING_MS);
  };

  function openRow(event) {
    const name = event.target.closest('[data-g]')?.dataset.g;
    if (name && !event.target.closest('a')) go(addressOf(name));
  }

  begin(place);
  return {
    change: begin,
    close() {
      stopList();
      stopGroup();
      move.close();
      application.close();
      queue.close();
      clearTimeout(typing);
    },
  };
}
