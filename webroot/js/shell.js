// What every page has: the rail with the pages, the state of the feed, and what a lost feed looks like.
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { connection, events, live, pause, step, watch } from './feed.js';
import { ago, count, moment, plural } from './format.js';
import { gap, outage } from './gaps.js';
import { icon } from './parts.js';
import { openPalette } from './palette.js';
import { logOut } from './session.js';
import { openKeys } from './keys.js';

/** A screen reader hears the health sentence at most once in this time. */
const SPEAK_MS = 5_000;

const links = [
  ['now', 'Now', '/'], ['flow', 'Flow', '/flow'], ['events', 'Events', '/events'],
  ['topics', 'Topics', '/topics'], ['schemas', 'Schemas', '/schemas'], ['groups', 'Groups', '/groups'], ['transactions', 'Transactions', '/transactions'], ['connectors', 'Connectors', '/connectors'],
  ['nodes', 'Nodes', '/nodes'], ['raft', 'Raft', '/raft'], ['security', 'Security', '/security'], ['doctor', 'Doctor', '/doctor'],
  ['chaos', 'Chaos', '/chaos'],
];
/** Schemas stays in the rail without a registry, because its page says how to name one. */
const isOffered = ([page]) => !['flow', 'raft', 'chaos'].includes(page) || !gap(page);
/** Pages that belong to another one of the rail. */
const within = { topic: 'topics', messages: 'topics' };

const mark = html`<svg class="mark" viewBox="0 0 24 24" aria-hidden="true"><path d="M7.9 6.9a4.1 4.1 0 0 1 8.2 0z"/><path d="M11.2 8.3H6.94A7.5 8 0 0 0 11.2 22.15z"/><path class="rec" d="M12.8 8.3h4.26a7.5 8 0 0 1 1.89 2.9H12.8zM12.8 12.7h6.57a7.5 8 0 0 1 0 3H12.8zM12.8 17.2h6.15A7.5 8 0 0 1 12.8 22.15z"/><path class="legs" d="M5.6 10.3 3 8.5M4.4 14.2H1.5M5.6 18.3 3.2 20.4M18.4 10.3 21 8.5M19.6 14.2h2.9M18.4 18.3l2.4 2.1"/></svg>`;

let current = 'now';
let cluster = {};

/** The address of this cluster for commands such as `kcat -b`. */
export const bootstrap = () => cluster.port ? `${cluster.host || location.hostname}:${cluster.port}` : `${location.hostname}:9092`;

/** Seconds since the last news; 0 while there is some. */
const silence = () => connection.live ? 0 : Math.round((Date.now() - connection.since) / 1000);

const word = () => !connection.live ? `No news for ${ago(silence())}` : outage() && !isAsking() ? 'No news' : live.paused ? 'Paused' : gap('internals') ? 'Polling' : 'Live';

const source = () => (gap('internals') ? bootstrap() : cluster.node ? `from ${cluster.node}` : '\u00a0');

/** Whether the polls have just begun again; the figures are from the last visit. */
const isAsking = () => connection.live && outage()?.kind === 'pending';

const isLost = () => !connection.live || Boolean(outage());

function toggleTheme() {
  const root = document.documentElement;
  const dark = getComputedStyle(root).colorScheme.includes('dark');
  root.dataset.theme = dark ? 'light' : 'dark';
  localStorage.setItem('gofka.theme', root.dataset.theme);
  document.dispatchEvent(new Event('gofka:theme'));
}

export function drawRail(page = current) {
  current = page;
  const shown = within[page] ?? page;
  render(html`
    <a class="brand" href="/" aria-label="Gofka, to the start page">${mark}Gofka</a>
    <button class="jump" type="button" @click=${openPalette}>Jump to… <kbd>Ctrl K</kbd></button>
    <nav aria-label="Pages"><ul class="nav">${links.filter(isOffered).map(link => html`
      <li data-nav=${link[0]}><a href=${link[2]} aria-current=${link[0] === shown ? 'page' : nothing}>${icon(link[0])}<span>${link[1]}</span>${cluster[link[0]] === undefined || gap(link[0]) ? nothing : html`<span class="n">${count(cluster[link[0]])}</span>`}</a></li>`)}
    </ul></nav>
    <div class="feed ${isLost() && !isAsking() ? 'lost' : live.paused ? 'paused' : ''}">
      <div><b><i class="pulse"></i><span class="word">${word()}</span></b><span class="where">${live.paused && live.waiting ? `${plural(live.waiting, 'change')} since then` : source()}</span></div>
      ${cluster.user ? html`<div class="me"><span title=${cluster.user}>${cluster.user}</span><button class="btn bare tiny" type="button" @click=${logOut}>Log out</button></div>` : nothing}
      <div class="row">
        <button class="btn bare tiny narrow" type="button" aria-label="Jump to a page, topic, group, node or action" @click=${openPalette}>${icon('search')}</button>
        <button class="btn bare tiny" type="button" data-do="pause" aria-pressed=${live.paused} aria-label=${live.paused ? 'Resume live updates' : 'Pause live updates'} @click=${() => pause(!live.paused)}>${icon(live.paused ? 'play' : 'pause')}<span>${live.paused ? 'Resume' : 'Pause'}</span></button>
        ${live.paused ? html`<button class="btn bare tiny" type="button" aria-label="One step" title="One step" @click=${step}>${icon('step')}</button>` : nothing}
        <button class="btn bare tiny" type="button" aria-label="Switch between light and dark" @click=${toggleTheme}>${icon('theme')}</button>
        <button class="btn bare tiny" type="button" data-do="keys" aria-label="Keys" @click=${openKeys}>?</button>
      </div>
    </div>`, document.querySelector('.rail'));
}

// ---- lost feed: the picture turns grey, and the sentence says since when ---------------------------

const switchedOff = new Set();

function drawLost() {
  const lost = isLost();
  document.body.classList.toggle('lost', lost);
  document.body.classList.toggle('asking', isAsking());
  if (lost) {
    document.body.style.setProperty('--ago', connection.live ? '", outdated"' : `", ${ago(silence())} ago"`);
    for (const place of document.querySelectorAll('main .nonews')) {
      render(connection.live ? html`<span class="said">${isAsking() ? 'Asking the cluster.' : 'No news from the cluster.'}</span> <span class="rest">${outage().why}</span>` : html`<span class="said">No news from the cluster for ${ago(silence())}.</span>
        <span class="rest">This page shows how it was at ${moment(connection.since)}. Trying again every second.</span>`, place);
    }
    for (const button of document.querySelectorAll('main button.btn:not(:disabled, .bare, [data-offline])')) {
      button.disabled = true;
      switchedOff.add(button);
    }
  } else if (switchedOff.size) {
    switchedOff.forEach(button => { button.disabled = false; });
    switchedOff.clear();
  }
}

// ---- the sentence, spoken --------------------------------------------------------------------------

let spokenAt = 0;

function speak() {
  const said = document.querySelector(!isLost() ? 'main .told .said' : 'main .nonews .said')?.textContent.trim().replace(/\s+/g, ' ');
  const spoken = document.getElementById('spoken');
  // Seconds that go by are not news.
  const same = said?.replace(/\d+/g, '') === spoken.textContent.replace(/\d+/g, '') && isLost();
  if (!said || same || spoken.textContent === said || Date.now() - spokenAt < SPEAK_MS) return;
  spoken.textContent = said;
  spokenAt = Date.now();
}

function second() {
  if (!connection.live || live.paused) drawRail();
  drawLost();
  speak();
}

events.addEventListener('state', () => {
  drawRail();
  drawLost();
});
events.addEventListener('pause', () => drawRail());
setInterval(second, 1_000);
watch('shell', {}, state => {
  cluster = state;
  drawRail();
  drawLost();
}, () => {}, { always: true });
