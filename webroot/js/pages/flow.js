// Records on their way from producers through the partitions of a topic to its groups. Topic, speed, table and
// the followed key stand in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { go, keep } from '../app.js';
import { call, events, live, now, watch } from '../feed.js';
import { ageToX, count, plural, short, span } from '../format.js';
import { drawFrame } from '../flow/frame.js';
import { Life } from '../flow/life.js';
import { measure } from '../flow/measure.js';
import { Replay } from '../flow/replay.js';
import { late } from '../lag.js';
import { css, empty, health, icon, manual, partition, state as stateWord, toast } from '../parts.js';
import { rights } from '../rights.js';
import { bootstrap } from '../shell.js';
import { withQuery } from '../topic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Flow';

const speeds = [['', 'Slow motion', 0.07], ['half', 'Half speed', 0.5], ['full', 'Full speed', 1]];
const marks = [[0, 'now'], [0.1, '0.1 s'], [1, '1 s'], [10, '10 s'], [60, '1 min ago']];
const STEP_MS = 10;
const TYPING_MS = 400;
const MOST_COPIES = 4;
/** Without movement, numbers and marks change so seldom. */
const STILL_MS = 1_000;
/** The log's end is written there, unless a flag needs the place. */
const END_ROOM = 0.17;

export function open(main, place) {
  const still = matchMedia('(prefers-reduced-motion: reduce)');
  const replay = new Replay(), life = new Life();
  let query = place.query, scene, failure = '', stop = () => {}, stopKey = () => {}, found = [], where, drawn = '', closed = false, typing, drawnAt = 0, mayRead = true;
  const newest = {};

  function begin(next) {
    const other = !scene || next.topic !== query.topic;
    query = next;
    if (other) {
      stop();
      failure = '';
      life.forget();
      stop = watch('flow.keys', { topic: query.topic }, show, () => { // Without the right to see keys, the figures are left.
        mayRead = false;
        stop = watch('flow', { topic: query.topic }, show, cause => { failure = cause.message; draw(); });
      });
    }
    followKey();
    draw();
  }

  /** Only records with this key: samples alone would miss most of them. */
  function followKey() {
    stopKey();
    stopKey = () => {};
    found = [];
    life.forget();
    const topic = query.topic ?? scene?.topic;
    if (query.key && topic) {
      stopKey = watch('tail', { topic, key: query.key, id: crypto.randomUUID() }, state => {
        found = Object.values(state.rows ?? {}).map(row => ({ p: row.partition, offset: row.offset, at: row.at }));
        if (state.state === 'failed') toast(state.why);
      }, cause => toast(cause.message));
    }
  }

  function show(state) {
    const first = !scene;
    const times = now();
    for (const [p, lane] of Object.entries(state.lanes ?? {})) {
      const before = scene?.lanes?.[p];
      if (before && lane.end > before.end) newest[p] = times;
      state = { ...state, lanes: { ...state.lanes, [p]: { ...lane, newest: newest[p] ?? (lane.rate ? times : 0) } } };
    }
    scene = state;
    if (first && query.key) followKey();
    if (scene.lanes) {
      replay.add(scene.samples);
      const sampled = Object.entries(scene.samples).flatMap(([p, records]) => Object.entries(records).map(([offset, record]) => ({ p, offset, ...record })));
      life.choose(query.key ? found : sampled, times);
      life.follow(scene, times);
      if (mayRead) life.describe(scene.topic);
    }
    if (still.matches && times - drawnAt < STILL_MS) return;
    drawnAt = times;
    draw();
  }

  function draw() {
    if (closed) return;
    if (failure) render(html`${health('bad', 'The flow can’t be shown.', failure)}<p><a class="btn" href="/flow">Show another topic</a></p>`, main);
    else if (scene) render(scene.lanes ? page() : nothingHere(), main);
    const stage = main.querySelector('.stage');
    const shape = stage && scene.lanes && JSON.stringify([scene.topic, scene.order, scene.writers.order, scene.readers.order, Object.keys(scene.brokers), scene.order.map(p => scene.lanes[p].leader)]);
    if (shape && shape !== drawn) {
      drawn = shape;
      sizes.disconnect();
      sizes.observe(stage);
      remeasure();
    }
  }

  const nothingHere = () => (scene.topic ? html`${health(undefined, `There is no topic ${scene.topic}.`, 'It was deleted, or never created.')}<div class="bar"><a class="btn main" href="/flow">Show another topic</a></div>`
    : html`${health(undefined, 'Nothing flows yet.', 'The cluster has no topic.')}<section class="panel">${empty('No topic yet.', 'Create one here, or send a first record from a terminal:', shellCommand`echo hello | kcat -b ${bootstrap()} -t greetings -P`, html`<a class="btn" href="#create">Create topic</a>${manual('getting-started#write-and-read-a-topic')}`)}</section>`);

  const page = () => html`<section class="hero">${sentence()}</section><div class="bar controls">
      <label class="field"><span>Topic</span><select aria-label="Topic" .value=${scene.topic} @change=${event => go(withQuery('/flow', { ...query, topic: event.target.value, key: '' }))}>${scene.topics.map(name => html`<option ?selected=${name === scene.topic}>${name}</option>`)}</select></label>
      <span class="seg" role="group" aria-label="Speed">${speeds.map(([key, name]) => html`<button type="button" aria-pressed=${key === (query.speed ?? '')} @click=${() => set({ speed: key })}>${name}</button>`)}</span>
      <button class="btn" id="step" type="button" ?disabled=${!live.paused} title="Step while paused (key: period)" @click=${step}>Step</button></div>
    <section class="panel stage ${query.table ? 'tabled' : ''}" aria-label="Records on their way from producers through the partitions to the groups"><canvas aria-hidden="true"></canvas>
      ${side('from', 'Producers', 'producer', scene.writers, writer)}
      <div class="mid"><div class="axis" aria-hidden="true">${marks.map(([age, name]) => html`<span ${css({ '--x': ageToX(age).toFixed(4) })}>${name}</span>`)}</div><div class="lanes">${brokers()}</div></div>
      ${side('to', 'Consumer groups', 'group', scene.readers, reader)}
      <div class="legend"><span><i class="rec hollow"></i>on the leader only</span><span><i class="rec"></i>on all in-sync replicas</span><span><i class="hwkey"></i>high watermark</span><span><i class="flag">A</i>how far a group has read</span>
        <span>1 tick = ${plural(scene.perMark, 'record')}</span><button class="btn bare tiny push" type="button" data-table aria-pressed=${Boolean(query.table)} @click=${() => set({ table: query.table ? '' : '1' })}>${query.table ? 'Picture' : 'Table'} <kbd>T</kbd></button></div>
      <div class="twin" role="region" tabindex="0" aria-label="Partitions and how far each group is behind">${table()}</div></section>
    ${life.panel(scene, query.key, html`<label class="field push" id="follow"><span>Follow key</span><input data-search size="13" autocomplete="off" spellcheck="false" .value=${query.key ?? ''} @input=${typeKey}></label>`)}`;

  function sentence() {
    const { topic, rate, readers, partitions, order } = scene;
    if (order.every(p => scene.lanes[p].leader >= 0 && scene.lanes[p].end === undefined)) return health(undefined, `${topic} has ${plural(partitions, 'partition')}.`, 'Their leaders have not reported yet.');
    const known = readers.order.map(name => [name, readers.of[name]]).filter(([, group]) => group.members || group.level === 'warn');
    const slow = known.filter(([, group]) => group.level !== 'ok');
    const good = known.length - slow.length;
    const level = order.some(p => scene.lanes[p].leader < 0) ? 'bad' : undefined;
    const rest = level ? 'A partition has no leader: nobody can write to it or read it.' : !known.length ? 'Nobody reads it now.'
      : !slow.length ? `${good === 1 ? `${known[0][0]} keeps up` : good === 2 ? 'Both groups keep up' : `All ${good} groups keep up`}.`
      : `${good ? `${good === 1 ? 'One group keeps up' : `${good} groups keep up`}, ` : ''}${slow[0][0]} is ${span(slow[0][1].behind)} behind${slow.length > 1 ? `, ${slow.length - 1} more ${slow.length === 2 ? 'is' : 'are'} behind` : ''}.`;
    return health(level, rate ? `${topic} receives ${plural(rate, 'record')} a second.` : `Nobody writes to ${topic} now.`, html`${rest}${partitions > order.length ? html` <a href=${`/topics/${encodeURIComponent(topic)}?sort=state`}>${count(partitions - order.length)} more partitions</a>` : nothing}`);
  }

  // ---- producers and groups

  const running = client => client.state && client.state !== 'stopped';

  function side(kind, name, what, clients, show) {
    const own = clients.order.filter(id => rights.commands && clients.of[id].state), stops = own.some(id => running(clients.of[id]));
    return html`<div class="side ${kind}"><h2>${name} ${own.length ? html`<button class="btn bare tiny" type="button" aria-label=${`${stops ? 'Stop' : 'Start'} all ${what}s`} @click=${() => command(`traffic.${what}.${stops ? 'stopAll' : 'startAll'}`)}>${stops ? 'Stop all' : 'Start all'}</button>` : nothing}</h2>
      <ul>${repeat(clients.order, id => id, id => html`<li class="end ${clients.of[id].state === 'stopped' ? 'off' : ''}" data-from=${kind === 'from' ? id : nothing} data-to=${kind === 'to' ? id : nothing}>${show(id, clients.of[id])}${toggle(what, id, clients.of[id])}</li>`)}
        ${clients.more ? html`<li class="small quiet">${count(clients.more)} more</li>` : nothing}${clients.order.length ? nothing : html`<li class="small quiet">${kind === 'from' ? (scene.mirrored ? 'Only its mirror may write.' : 'Nobody writes now.') : 'Nobody reads.'}</li>`}</ul>
      ${rights.commands && !(kind === 'from' && scene.mirrored) ? html`<a class="btn tiny" href=${`#${what}?topic=${encodeURIComponent(scene.topic)}`}>Add ${what}</a>` : nothing}</div>`;
  }

  const toggle = (what, id, client) => (rights.commands && client.state ? html`<button class="btn bare tiny onoff" type="button" aria-label=${`${running(client) ? 'Stop' : 'Start'} ${id}`} @click=${() => command(`traffic.${what}.${running(client) ? 'stop' : 'start'}`, { id })}>${icon(running(client) ? 'pause' : 'play')}</button>` : nothing);

  async function command(name, body) {
    try {
      await call(name, body);
    } catch (refused) {
      toast(refused.message);
    }
  }

  const writer = (id, client) => html`<b>${client.state ? html`<a href=${`#producer?id=${encodeURIComponent(id)}`}>${id}</a>` : id || 'no client id'}</b><span class="small" title=${client.why || nothing}>${client.state === 'failing' || client.state === 'waiting' ? stateWord('warn', client.state) : `${short(client.rate)} a second`}</span>`;

  const reader = (id, group) => html`<b><i class="flag">${letters()[id]}</i><a href=${group.state ? `#group?id=${encodeURIComponent(id)}` : `/groups/${encodeURIComponent(id)}`}>${id}</a></b><span class="small">${group.behind === undefined ? '' : `${late(group)} behind`}</span>${stateWord(group.level, group.words)}`;

  /** A short name for each group: one letter, or more where that isn't enough. */
  function letters() {
    const all = scene.readers.order;
    return Object.fromEntries(all.map(id => {
      let length = 1;
      while (length < 3 && all.some(other => other !== id && other.slice(0, length).toLowerCase() === id.slice(0, length).toLowerCase())) length++;
      const same = all.filter(other => other.slice(0, length).toLowerCase() === id.slice(0, length).toLowerCase());
      return [id, same.length > 1 ? `${id[0].toUpperCase()}${same.indexOf(id) + 1}` : id.slice(0, length).replace(/^./, first => first.toUpperCase())];
    }));
  }

  // ---- partitions

  function brokers() {
    const names = letters(), lost = scene.order.filter(p => !scene.brokers[scene.lanes[p].leader]);
    return html`${repeat(Object.keys(scene.brokers), id => id, id => {
      const { level, words } = scene.brokers[id], leads = scene.order.filter(p => String(scene.lanes[p].leader) === id);
      const copies = scene.order.filter(p => id in scene.lanes[p].copies);
      return html`<article class="host ${level === 'bad' ? 'down' : ''}" aria-label=${`Broker ${id}`}><header><b>Broker ${id}</b>${stateWord(level, words)}</header>
        ${repeat(leads, p => p, p => lane(p, names))}
        ${copies.length ? html`<div class="copies"><span title="Follower replicas on this broker">follows</span>${copies.slice(0, MOST_COPIES).map(p => html`<span class="copy" data-p=${p % 6} data-copy=${p}>${p}<i></i></span>`)}</div>` : nothing}</article>`;
    })}${lost.length ? html`<article class="host"><header><b>No leader</b>${stateWord('bad', 'offline')}</header>${lost.map(p => lane(p, names))}</article>` : nothing}`;
  }

  const lane = (p, names) => html`<div class="lane" data-p=${p % 6} data-lane=${p}>${partition(p)}<div class="belt">${scene.lanes[p].committedMs ? html`<i class="hw" ${css({ '--x': ageToX(scene.lanes[p].committedMs / 1000).toFixed(4) })}></i>` : nothing}</div>
    <div class="under"><span class="leo">${scene.lanes[p].end === undefined ? '–' : Object.values(scene.lanes[p].groups).some(group => ageToX(group.behind) < END_ROOM) ? '' : count(scene.lanes[p].end)}</span>${flags(scene.lanes[p].groups, names)}</div></div>`;

  /** Flags of groups at the same place stand side by side. */
  function flags(groups, names) {
    const room = 20 / (where?.lanes[0]?.w || 400);
    let last = -1;
    return Object.entries(groups).map(([id, { behind }]) => [id, ageToX(behind), behind]).sort((a, b) => a[1] - b[1]).map(([id, x, behind]) => {
      last = Math.min(1, Math.max(x, last + room));
      return [id, last, behind];
    }).sort((a, b) => (a[0] < b[0] ? -1 : 1)).map(([id, x, behind]) => html`<i class="flag" title=${`${id}, ${span(behind)} behind`} ${css({ '--x': x.toFixed(4) })}>${names[id]}</i>`);
  }

  const table = () => html`<table><thead><tr><th>Partition</th><th>Leader</th><th class="num">Log end</th><th class="num">High watermark</th>${scene.readers.order.map(id => html`<th class="num full-name">${id}</th>`)}</tr></thead>
    <tbody>${scene.order.map(p => [p, scene.lanes[p]]).map(([p, one]) => html`<tr><td class="named">${scene.topic}-${p}</td><td>${one.leader < 0 ? 'none' : `★ broker ${one.leader}`}</td><td class="num">${one.end === undefined ? '–' : count(one.end)}</td><td class="num">${one.hw === undefined ? '–' : count(one.hw)}</td>
      ${scene.readers.order.map(id => html`<td class="num">${one.groups[id] ? span(one.groups[id].behind) : '–'}</td>`)}</tr>`)}</tbody></table>`;

  // ---- time

  function set(values) {
    query = { ...query, ...values };
    keep(values);
    draw();
  }

  function typeKey(event) {
    clearTimeout(typing);
    const key = event.target.value.trim();
    typing = setTimeout(() => {
      set({ key });
      followKey();
    }, TYPING_MS);
  }

  const speed = () => speeds.find(([key]) => key === (query.speed ?? ''))?.[2] ?? speeds[0][2];

  function frame() {
    const canvas = main.querySelector('canvas');
    if (where && canvas && scene?.lanes && replay.at !== undefined && !query.table) drawFrame(canvas.getContext('2d'), where, scene, p => replay.records(p), { at: replay.at, speed: speed(), moving: !still.matches });
  }

  function step() {
    replay.step(STEP_MS, now());
    frame();
  }

  function remeasure() {
    const stage = main.querySelector('.stage');
    if (stage) where = measure(stage, stage.querySelector('canvas'));
    frame();
  }

  const sizes = new ResizeObserver(remeasure);
  let last = performance.now();
  function loop(time) {
    if (closed) return;
    const passed = Math.min(100, time - last);
    last = time;
    if (!live.paused && !still.matches) {
      replay.advance(passed, speed(), now());
      frame();
    }
    requestAnimationFrame(loop);
  }
  requestAnimationFrame(loop);
  const seconds = setInterval(() => {
    if (!still.matches || live.paused) return;
    replay.advance(1_000, 1, now());
    frame();
  }, 1_000);
  const paused = () => draw();
  const theme = () => setTimeout(remeasure);
  events.addEventListener('pause', paused);
  events.addEventListener('step', step);
  document.addEventListener('gofka:theme', theme);

  begin(query);
  return {
    change: ({ query: next }) => begin(next),
    close() {
      closed = true;
      stop();
      stopKey();
      sizes.disconnect();
      clearInterval(seconds);
      clearTimeout(typing);
      events.removeEventListener('pause', paused);
      events.removeEventListener('step', step);
      document.removeEventListener('gofka:theme', theme);
    },
  };
}
