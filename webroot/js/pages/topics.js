// The list of topics. The node sorts, filters and pages it; all of that stands in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go, keep } from '../app.js';
import { watch } from '../feed.js';
import { count, NB, plural, short, size } from '../format.js';
import { gap, isRestricted } from '../gaps.js';
import { Moves } from '../moves.js';
import { css, empty, gapNotes, health, manual, state as stateWord } from '../parts.js';
import { bootstrap } from '../shell.js';
import { isHeld, SteadyRows } from '../steady.js';
import { addressOf, kept, mirrorLag, mirrorState, withQuery } from '../topic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Topics';

const PAGE_ROWS = 50;
const TYPING_MS = 250;

/** Key by which the node sorts, name, and when the column is left out. */
const columns = [
  ['name', 'Topic', ''], ['state', 'State', ''], ['partitions', 'Partitions', 'num wide'], ['replicas', 'Replicas', 'num wide wider'], ['records', 'Offsets', 'num'], ['size', 'Size', 'num wide'],
  ['rate', 'Records a second', 'num wide'], ['skew', 'Partition sizes', 'wider widest'], [undefined, 'Retention', 'wider'], [undefined, 'Read by', 'wider'],
];

/** At most as wide as its column. */
const compact = number => (number < 1e6 ? count(number) : short(number));

export function open(main, { query: asked }) {
  let query = asked, state, failure = '', stop = () => {}, typing;
  const steady = new SteadyRows(), moves = new Moves(draw);

  function begin(next) {
    query = next;
    failure = '';
    stop();
    let first = true;
    stop = watch('topics', { ...query, fold: '1' }, now => { if (first) steady.release(); first = false; state = now; draw(); }, refused => { failure = refused.message; draw(); });
  }

  const address = change => withQuery('/topics', { ...query, page: '', ...change });

  function draw() {
    if (failure) render(html`${health('bad', 'This list can’t be shown.', failure)}<p><a class="btn" href="/topics">Show all topics</a></p>`, main);
    else if (state) render(page(), main);
  }

  const page = () => html`
    <section class="hero">${sentence()}
      <div class="bar actions">${state.topics ? html`<a class="btn" href="#send">Send message</a>` : nothing}<a class="btn main" href="#create">Create topic</a></div></section>
    ${gapNotes('offsets', 'sizes', 'settings', 'groups')}
    ${moves.panel()}
    ${state.topics > 10 || query.q ? html`<label class="field"><span>Name contains</span><input data-search autocomplete="off" spellcheck="false" .value=${query.q ?? ''} @input=${filter}></label>` : nothing}
    <section class="panel">${state.found ? list() : query.q ? empty(`No topic has “${query.q}” in its name.`, 'The list is filtered by name.', '', html`<a class="btn" href=${address({ q: '' })}>Show all topics</a>`)
      : isRestricted() ? empty('No topic is visible.', 'Your login needs Describe on a topic to see it.') : empty('No topic yet.', 'Create one here, or send a first record from a terminal:', shellCommand`echo hello | kcat -b ${bootstrap()} -t greetings -P`, html`<a class="btn" href="#create">Create topic</a>${manual('getting-started#write-and-read-a-topic')}`)}</section>
    ${state.pages > 1 ? pages() : nothing}
    ${isRestricted() ? html`<p class="quiet small">The list has only the topics that your login may describe.</p>` : nothing}
    ${state.own ? html`<a class="btn bare tiny left" href=${address({ own: query.own ? '' : '1' })}>${query.own ? 'Hide' : 'Show'} internal topics</a>` : nothing}`;

  function sentence() {
    if (!state.topics && isRestricted()) return health(undefined, 'No topic is visible.');
    if (!state.topics) return health(undefined, 'No topic yet.', 'Records are kept in topics.');
    const said = state.rate === undefined || gap('offsets') ? `${plural(state.topics, 'topic')}.` : `${plural(state.topics, 'topic')} ${state.topics === 1 ? 'receives' : 'receive'} ${state.rate ? `${plural(state.rate, 'record')} a second.` : 'no records now.'}`;
    const which = state.topics > 1 && html` <a href=${address({ sort: 'state' })}>Worst first</a>`;
    if (state.leaderless) return health('bad', `${state.leaderlessText} ${state.leaderless === 1 ? 'has' : 'have'} no leader.`, html`Nobody can read or write ${state.leaderless === 1 ? 'it' : 'them'}.${which || nothing}`);
    if (state.behind) return health('warn', said, html`${state.behindText} ${state.behind === 1 ? 'is' : 'are'} under-replicated.${which || nothing}`);
    return health(undefined, said, html`${state.most && state.topics > 1 ? `${state.most.name} receives ${state.most.share}\u00a0% of them. ` : nothing}${state.skewed
      ? html`<a href=${addressOf(state.skewed.name)}>${state.skewed.name}-${state.skewed.partition}</a> is a hot partition.` : nothing}`);
  }

  const list = () => html`<div class="scroll"><table class="glist steady topics"><thead><tr>${columns.map(column)}</tr></thead>
    <tbody @click=${openRow}>${repeat(steady.arrange(state.order.map(name => ({ name, ...state.rows[name] })), row => row.name, isHeld(main.querySelector('tbody'))), row => row.name, one => (one.application ? application(one) : row(one)))}</tbody></table></div>`;

  function column([key, name, kind]) {
    if (!key) return html`<th class=${kind}>${name}</th>`;
    const sort = query.sort ?? 'name';
    return html`<th class=${kind} aria-sort=${sort === key ? 'ascending' : sort === `-${key}` ? 'descending' : nothing}><a href=${address({ sort: sort === key ? `-${key}` : key })}>${name}</a></th>`;
  }

  const row = topic => html`<tr data-t=${topic.name} class=${topic.below ? 'inner below' : topic.internal ? 'inner' : ''}><td><a href=${addressOf(topic.name)} title=${topic.name}>${topic.below ? `…${topic.name.slice(topic.below.length)}` : topic.name}</a></td><td>${topic.tiered?.fails && topic.level !== 'bad' ? stateWord('warn', 'tiering fails') : topic.mirror ? mirrored(topic) : stateWord(topic.level, topic.words)}${topic.protected ? html`<div class="small quiet">protected</div>` : nothing}</td>
    <td class="num wide">${count(topic.partitions)}</td><td class="num wide wider">${topic.replicas}${topic.mostReplicas > topic.replicas ? ` to ${topic.mostReplicas}` : ''}</td>
    <td class="num">${sum(topic, topic.records, compact)}</td><td class="num wide">${sum(topic, topic.size, bytes => (bytes || inBucket(topic) ? size(bytes) : 'empty'))}${inBucket(topic) ? html`<div class="small quiet">bucket: ${inBucket(topic)}</div>` : nothing}</td>
    <td class="num t wide">${topic.rate === undefined ? '–' : short(topic.rate)}</td><td class="wider widest">${skyline(topic)}</td>
    <td class="wider">${kept(topic)}</td><td class="wider readby">${topic.internal ? html`<span class="quiet">the cluster</span>` : readers(topic.readers)}</td></tr>`;

  /** Stands for the internal topics of an application of Streams, and shows or hides them. */
  function application(app) {
    const name = app.application, shown = query.app === name;
    const toggle = () => {
      const change = { app: shown ? '' : name };
      keep(change);
      begin({ ...query, ...change });
    };
    return html`<tr><td><a href=${`/groups/${encodeURIComponent(name)}`} title=${name}>${name}</a> <span class="quiet small wide">application</span></td>
      <td><button class="btn tiny" type="button" aria-expanded=${shown} title=${`Internal topics of ${name}`} @click=${toggle}>${`${shown ? 'Hide' : 'Show'} ${plural(app.topics, 'topic')}`}</button></td>
      <td class="num wide">${count(app.partitions)}</td><td class="wide wider"></td><td class="num">${sum(app, app.records, compact)}</td><td class="num wide">${sum(app, app.size, bytes => (bytes ? size(bytes) : 'empty'))}</td>
      <td class="num t wide">${sum(app, app.rate, short)}</td><td class="wider widest"></td><td class="wider"></td><td class="wider"></td></tr>`;
  }

  /** Empty if the bucket is known to have nothing. */
  const inBucket = ({ tiered }) => (!tiered || tiered.bucketBytes === 0 ? '' : tiered.bucketBytes ? size(tiered.bucketBytes) : '?');

  const mirrored = ({ level, words, mirror }) => html`<div class="mirrored">${level === 'bad' || level === 'warn' ? stateWord(level, words) : nothing}${stateWord(mirror.level, mirror.state === 'copying' ? 'mirrored' : `mirror ${mirrorState(mirror)}`)}<span class="small quiet">${mirrorLag(mirror)}</span></div>`;

  /** A sum lacks the partitions whose leader has not reported. */
  const sum = ({ partial }, value, text) => (value === undefined || (partial && !value) ? '–' : partial ? html`<span title="Some partitions have not reported">≥${NB}${text(value)}</span>` : text(value));

  /** One bar for each partition: a tall one is skew, seen at once. */
  const skyline = ({ bars = [], partitions }) => html`<div class="sky" role="img" aria-label=${plural(partitions, 'partition')} title=${plural(partitions, 'partition')}>${bars.map((share, p) => html`<i data-p=${p % 6} ${css({ '--x': Math.max(0.06, share) })}></i>`)}${partitions > bars.length
    ? html`<span class="small quiet">${bars.length ? `+${count(partitions - bars.length)}` : '–'}</span>` : nothing}</div>`;

  const readers = names => (names.length ? names.map((name, i) => html`${i ? ', ' : ''}${typeof name === 'number' ? `${name} more` : html`<a href=${`/groups/${encodeURIComponent(name)}`}>${name}</a>`}`) : html`<span class="quiet">${gap('groups') ? 'unknown' : 'nobody'}</span>`);

  const pages = () => html`<nav class="bar" aria-label="Pages of the list">
    <span class="quiet">${count((state.page - 1) * PAGE_ROWS + 1)} to ${count(Math.min(state.page * PAGE_ROWS, state.found))} of ${count(state.found)}</span>
    ${state.page > 1 ? html`<a class="btn tiny" href=${address({ page: state.page - 1 })}>Back</a>` : nothing}
    ${state.page < state.pages ? html`<a class="btn tiny" href=${address({ page: state.page + 1 })}>Next</a>` : nothing}</nav>`;

  function filter(event) {
    clearTimeout(typing);
    const q = event.target.value.trim();
    typing = setTimeout(() => {
      keep({ q, page: '' });
      begin({ ...query, q, page: '' });
    }, TYPING_MS);
  }

  function openRow(event) {
    const name = event.target.closest('[data-t]')?.dataset.t;
    if (name && !event.target.closest('a')) go(addressOf(name));
  }

  begin(query);
  return {
    change: place => begin(place.query),
    close() {
      stop();
      moves.close();
      clearTimeout(typing);
    },
  };
}
