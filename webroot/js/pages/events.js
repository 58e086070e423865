// What has happened, and how the cluster looked at any moment of the last minutes.
import { html, render, nothing, svg } from '/lib/lit-html/lit-html.js';
import { keep } from '../app.js';
import { call, events as feed, live, now, watch } from '../feed.js';
import { ageToX, clock, count, moment as fullTime, plural, span, zone } from '../format.js';
import { gap } from '../gaps.js';
import { css, empty, health, linked, listedTime, manual, state } from '../parts.js';
import { isHeld } from '../steady.js';

export const title = 'Events';

/** How far back the line of time goes: seconds, name, and the words below it. */
const reaches = [[900, '15 min', ['15 min', '10 min', '5 min']], [3600, '1 h', ['1 h', '40 min', '20 min']], [86_400, '1 day', ['1 day', '16 h', '8 h']]];
const subjects = { '': 'everything', faults: 'injected faults', partitions: 'partitions', nodes: 'nodes', clients: 'clients and groups', settings: 'topics and settings' };
const weight = { fault: 4, bad: 3, warn: 2, ok: 1, info: 0 };
const cells = { L: 'lead', f: '', s: 'stale', x: 'gone', '-': 'none' };

const BARS = 150;
const HEIGHT = 84;
/** Closer marks than this part of the line share a place. */
const NEAR = 0.014;
/** Between two questions for a moment while the needle is moved. */
const ASK_MS = 100;

/** The next of 1, 2 and 5 with zeros behind it, so that the scale stands still. */
function top(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [1, 2, 5, 10].map(step => step * power).find(step => step >= value);
}

/** Faults with their begin and end; one that still runs ends now. */
export function faultsOf(all, end) {
  const ended = new Map(all.filter(event => event.type === 'fault_ended').map(event => [String(event.about.fault ?? event.about.node), event.at]));
  return all.filter(event => event.type === 'fault_begun').map(event => {
    const until = ended.get(String(event.about.fault ?? event.about.node));
    return { from: event.at, to: until >= event.at ? until : end };
  });
}

/** Marks for events; those that stand too close share the gravest. `x` gives the place of a time. */
export function marksOf(all, x) {
  const marks = [];
  for (const event of all) {
    const place = x(event.at);
    if (place < 0 || place > 1) continue;
    const near = marks.at(-1);
    if (near && place - near.x < NEAR) {
      if (weight[event.level] > weight[near.level]) near.level = event.level;
    } else {
      marks.push({ x: place, level: event.level });
    }
  }
  return marks;
}

export function open(main, { query }) {
  let view, past, at = Number(query.at) || undefined, about = subjects[query.about] ? query.about : '', word = query.word ?? '';
  let reach = reachFor(at), asTable = query.table !== undefined, closeView = () => {}, timer, asked, shownRows = [], dragging = false;

  function reachFor(moment) {
    return reaches.find(([seconds]) => !moment || (now() - moment) / 1000 <= seconds) ?? reaches.at(-1);
  }

  function watchReach() {
    closeView();
    closeView = watch('events', { reach: reach[0] }, next => {
      view = next;
      draw();
    });
  }

  const all = () => Object.values(view.events);
  const matching = () => all().filter(event => (!about || event.subject === about) && event.text.toLowerCase().includes(word.trim().toLowerCase()));

  /** Shows a moment, or the present without one. */
  function go(moment) {
    at = moment && moment < now() ? Math.round(moment) : undefined;
    keep({ at });
    const wider = reachFor(at);
    if (wider[0] > reach[0]) {
      reach = wider;
      watchReach();
    }
    ask();
    draw();
  }

  /** While the needle moves, only the last moment counts. */
  function ask() {
    clearTimeout(timer);
    if (at === undefined) {
      past = undefined;
      return;
    }
    timer = setTimeout(async () => {
      const moment = asked = at;
      try {
        const picture = await call('moment', { at: moment });
        if (asked === moment && at !== undefined) past = picture;
      } catch {
        if (asked === moment) past = undefined;
      }
      draw();
    }, ASK_MS);
  }

  function step(later) {
    const moment = at ?? now(), times = matching().map(event => event.at);
    const next = later ? times.filter(time => time > moment + 50).sort((a, b) => a - b)[0] : times.filter(time => time < moment - 50).sort((a, b) => b - a)[0];
    if (next || later) go(next);
  }

  function save() {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([JSON.stringify(matching().map(event => ({ ...event, time: new Date(event.at).toISOString() })), null, 2)], { type: 'application/json' }));
    link.download = 'events.json';
    link.dataset.outside = '';
    link.click();
    URL.revokeObjectURL(link.href);
  }

  function line(end) {
    const [seconds, , ticks] = reach, x = time => 1 - (end - time) / 1000 / seconds;
    const bars = Object.entries(view.bars).map(([number, records]) => [x(Number(number) * view.width), records]);
    const most = top(Math.max(...bars.map(([, records]) => records), 1)), wide = view.width / 1000 / seconds * 1200;
    const path = bars.filter(([place]) => place >= 0).map(([place, records]) => `M${(place * 1200).toFixed(1)} ${HEIGHT}v${(-records / most * (HEIGHT - 6)).toFixed(1)}h${Math.max(1, wide - 2).toFixed(1)}V${HEIGHT}z`).join('');
    const moment = at === undefined ? 0 : Math.max(-seconds, (at - end) / 1000);
    return html`<figure class="during time">
      <div class="marks" aria-hidden="true">${marksOf(all(), x).map(mark => html`<span class="state ${mark.level}" ${css({ '--x': mark.x.toFixed(4) })}></span>`)}</div>
      <div class="bands" aria-hidden="true">${faultsOf(all(), end).filter(fault => x(fault.to) > 0).map(fault => html`<div class="band" ${css({ '--x': Math.max(0, x(fault.from)).toFixed(4), '--w': (x(fault.to) - Math.max(0, x(fault.from))).toFixed(4) })}></div>`)}</div>
      <svg viewBox="0 0 1200 84" preserveAspectRatio="none" role="img" aria-label="Records in a second, at most ${count(most)}">${svg`<path class="acked" d=${path}></path><path class="floor" d="M0 84H1200"></path>`}</svg>
      <input type="range" aria-label="Moment" min=${-seconds} max="0" step=${seconds / 900} .value=${dragging ? undefined : String(moment)} aria-valuetext=${at === undefined ? 'now' : `${span(-moment)} ago`}
        @input=${event => { dragging = true; go(Number(event.target.value) ? now() + Number(event.target.value) * 1000 : undefined); }} @change=${() => { dragging = false; draw(); }}>
      <div class="ticks" aria-hidden="true">${ticks.map((tick, index) => html`<span ${css({ '--x': index / 3 })}>${tick} ago</span>`)}<span ${css({ '--x': 1 })}>now</span></div></figure>`;
  }

  function table() {
    const inside = (from, to) => all().filter(event => event.at >= from && event.at < to).length;
    return html`<div class="scroll pad"><table><thead><tr><th>From, ${zone()}</th><th class="num">Records a second</th><th class="num">Events</th></tr></thead>
      <tbody>${Object.entries(view.bars).reverse().slice(0, BARS).map(([number, records]) => {
        const from = Number(number) * view.width;
        return html`<tr><td><button type="button" class="btn bare tiny" @click=${() => go(from + view.width / 2)}>${listedTime(from)}</button></td><td class="num">${count(records)}</td><td class="num">${inside(from, from + view.width) || nothing}</td></tr>`;
      })}</tbody></table></div>`;
  }

  const cluster = picture => html`<div class="pad mini" id="topo">
    ${Object.entries(picture.controllers ?? {}).map(([id, node]) => html`<div class="vote ${node.leads ? 'leads' : ''}" title="Controller ${id}, ${node.leads ? 'leads' : node.word}"><span class="disc">${node.leads ? '★' : id}</span></div>`)}
    ${Object.entries(picture.brokers ?? {}).slice(0, 12).map(([id, node]) => html`<div class=${node.level === 'fault' ? 'down' : ''}><b>Broker ${id}</b>${state(node.level, node.word)}
      <div class="cells">${Object.entries(node.topics ?? {}).flatMap(([name, topic]) => topic.cells === undefined ? [] : [...topic.cells].map((letter, index) => html`<i class="cell ${cells[letter]}" title="${name}-${index}"></i>`))}</div>
      ${picture.detail === 'cells' ? nothing : html`<span class="small quiet">leads ${count(node.leads ?? 0)}</span>`}</div>`)}</div>`;

  function flow(picture) {
    const topic = picture.flow ?? {};
    if (!topic.topic) return html`<p class="pad quiet">${picture.seen === false ? 'No dashboard was open then, so the traffic is not known.' : picture.records === undefined ? 'The traffic is not known.' : 'No records were sent.'}</p>`;
    return html`<div class="pad past"><p><b>${plural(topic.records, 'record')}</b> a second</p>
      <div class="axis">${[[0, 'now'], [1, '1 s'], [60, '1 min']].map(([seconds, text]) => html`<span ${css({ '--x': ageToX(seconds) })}>${text}</span>`)}</div>
      <div class="thin">${Object.entries(topic.partitions).map(([index, led]) => html`<div data-p=${index % 6}><span class="pn">${index}</span><i class=${led ? '' : 'lost'} title=${led ? 'has a leader' : 'has no leader'}></i></div>`)}
        <div class="under">${topic.groups.map(([name, behind]) => html`<i class="flag" title="${name}, ${span(behind / 1000)} behind" ${css({ '--x': ageToX(behind / 1000).toFixed(3) })}>${name[0].toUpperCase()}</i>`)}</div></div>
      <p class="small quiet">${topic.more ? `${plural(topic.more, 'more partition')}. ` : ''}${topic.groups.length ? `${topic.groups.map(([name, behind]) => `${name} ${behind < 0 ? 'an unknown time' : span(behind / 1000)}`).join(' · ')} behind` : gap('groups') ? 'Its readers are not known.' : 'Nobody reads it.'}</p></div>`;
  }

  function row(event, current) {
    return html`<li class="ev ${at !== undefined && event.at > at ? 'later' : ''}" aria-current=${event === current} @click=${click => { if (!click.target.closest('a')) go(event.at); }}>
      ${state(event.level, event.level)}<span>${linked(event.text, event.about)}</span><button type="button" aria-label="Show ${fullTime(event.at)}">${listedTime(event.at)}</button></li>`;
  }

  function list() {
    const rows = matching().sort((a, b) => b.at - a.at);
    // Nothing moves under the pointer: new events wait until it has left the list.
    if (!isHeld(main.querySelector('#list')) || rows.length < shownRows.length || at !== undefined || !shownRows.length) shownRows = rows;
    const current = at === undefined ? undefined : shownRows.find(event => event.at <= at);
    return shownRows.length ? shownRows.map(event => row(event, current)) : html`<li>${about || word ? empty('No event matches the filter.', 'Choose “everything” and clear the text to see all events.') : empty(gap('internals') ? 'No event was seen yet.' : 'Nothing has happened yet.', 'Leaders that move, brokers that come and go, new topics and changed settings appear here.', '', manual('dashboard#events'))}</li>`;
  }

  function sentence(picture, end) {
    if (at === undefined) {
      const last = Math.max(0, ...all().map(event => event.at));
      if (gap('internals')) return health(picture.health?.level ?? 'unknown', last ? `No change was seen for ${span((end - last) / 1000)}.` : 'No change was seen yet.', 'Changes between two polls, or while no page is open, can be missing.');
      return health(picture.health?.level ?? 'ok', last ? `Nothing has changed for ${span((end - last) / 1000)}.` : 'Nothing has changed yet.', 'Drag the marker back to see the cluster as it was.');
    }
    const { level, said, rest } = picture.health ?? { said: 'Loading this moment.', rest: '' };
    return health(level, said, `That was at ${fullTime(at)}. ${rest}`);
  }

  function draw() {
    if (!view) return;
    const end = now(), then = at !== undefined, picture = (then ? past : view.now) ?? {}, when = then ? `at ${clock(at)}` : 'now';
    render(html`
      <section class="hero">${sentence(picture, end)}
        <div class="bar actions"><button class="btn" type="button" @click=${() => step(false)}>Earlier event</button><button class="btn" type="button" ?disabled=${!then} @click=${() => step(true)}>Later event</button><button class="btn main" type="button" ?disabled=${!then} @click=${() => go()}>Back to now</button></div></section>
      <section class="panel">
        <header><h2>${then ? fullTime(at) : 'Now'}</h2><span class="quiet small">${then ? `${span((end - at) / 1000)} ago` : fullTime(end)}</span>
          <button class="btn bare tiny push" type="button" data-table aria-pressed=${asTable} @click=${() => { asTable = !asTable; keep({ table: asTable ? '1' : '' }); draw(); }}>${asTable ? 'Picture' : 'Table'} <kbd>T</kbd></button>
          <span class="seg tinyseg" role="group" aria-label="How far back">${reaches.map(one => html`<button type="button" aria-pressed=${one === reach} @click=${() => { reach = one; if (then && (end - at) / 1000 > one[0]) go(); watchReach(); draw(); }}>${one[1]}</button>`)}</span></header>
        ${asTable ? table() : line(end)}</section>
      <div class="cols">
        <section class="panel told">
          <header><h2>Events</h2><span class="quiet small zone">${count(matching().length)}, times in ${zone()}</span>
            <label class="field push"><span>About</span><select aria-label="About" @change=${event => { about = event.target.value; keep({ about }); draw(); }}>${Object.entries(subjects).map(([value, text]) => html`<option value=${value} ?selected=${value === about}>${text}</option>`)}</select></label>
            <label class="field"><span>Contains</span><input data-search size="9" aria-label="Contains" .value=${word} @input=${event => { word = event.target.value; keep({ word }); draw(); }}></label>
            <button class="btn tiny" type="button" @click=${save}>Save as JSON</button></header>
          <ol class="rows" id="list" tabindex="-1">${list()}</ol></section>
        <div class="stack">
          <section class="panel"><header><h2>Cluster</h2><span class="quiet small push">${when}</span></header>${cluster(picture)}</section>
          <section class="panel"><header><h2>${picture.flow?.topic ? `Flow of ${picture.flow.topic}` : 'Flow'}</h2><span class="quiet small push">${when}</span></header>${flow(picture)}</section>
        </div></div>`, main);
  }

  const tick = setInterval(() => live.paused || draw(), 1000);
  const onStep = () => draw();
  feed.addEventListener('step', onStep);
  watchReach();
  ask();
  return {
    close() {
      clearInterval(tick);
      clearTimeout(timer);
      feed.removeEventListener('step', onStep);
      closeView();
    },
    change(place) {
      const moment = Number(place.query.at) || undefined;
      if (moment !== at) go(moment);
    },
  };
}
