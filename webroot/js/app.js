// Shows the page that the address names. Each page is a module in pages/, loaded when it is needed.
import { here, target, url } from './address.js';
import './headline.js';
import { drawRail } from './shell.js';
import { events } from './feed.js';
import { health, loading, note, sentences, toast } from './parts.js';
import { rightsKnown } from './rights.js';
import { html, render } from '/lib/lit-html/lit-html.js';
import { gap, gapOfForm, isOptionalForm } from './gaps.js';

/**
 * Pages by the pattern of their path. A module has `title` and `open(main, { params, query })`, which
 * draws into `main` and returns a function that closes the page. It can also return `{ close, change }`:
 * `change({ params, query })` is called when the address changes and the page stays the same.
 */
const pages = [
  [/^\/$/, 'now'],
  [/^\/flow$/, 'flow'],
  [/^\/events$/, 'events'],
  [/^\/topics$/, 'topics'],
  [/^\/topics\/(?<topic>[^/]+)$/, 'topic'],
  [/^\/topics\/(?<topic>[^/]+)\/messages$/, 'messages'],
  [/^\/schemas$/, 'schemas'],
  [/^\/groups$/, 'groups'],
  [/^\/groups\/(?<group>[^/]+)$/, 'groups'],
  [/^\/transactions$/, 'transactions'],
  [/^\/connectors$/, 'connectors'],
  [/^\/nodes$/, 'nodes'],
  [/^\/nodes\/(?<node>[^/]+)$/, 'nodes'],
  [/^\/raft$/, 'raft'],
  [/^\/security$/, 'security'],
  [/^\/doctor$/, 'doctor'],
  [/^\/chaos$/, 'chaos'],
  [/^\/manual\/?$/, 'manual'],
  [/^\/manual\/(?<page>[a-z-]+)$/, 'manual'],
];

/**
 * Forms open on any page by the end of the address, such as `#send?topic=orders`. Each is a module in
 * forms/ with `open(query)`; see form.js.
 */
const forms = ['create', 'send', 'file', 'resend', 'letters', 'export', 'count', 'decode', 'delete', 'reset', 'skip', 'producer', 'group', 'move', 'remove', 'user', 'revoke', 'member', 'register', 'registry', 'unregister', 'connector', 'connector-removal'];

/** Pages that a dashboard may lack; each has the name of its feature. */
const optional = ['flow', 'raft', 'chaos', 'schemas'];

/** Nothing is drawn in the place of a page that comes this fast. */
const PATIENCE_MS = 300;

let open = { name: undefined, close() {} };
let shows = 0;

const queryOf = search => Object.fromEntries(new URLSearchParams(search));

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

async function show() {
  const number = ++shows;
  const [match, name] = pages.map(([pattern, page]) => [pattern.exec(here()), page]).find(([found]) => found) ?? [null, 'missing'];
  const place = { params: Object.fromEntries(Object.entries(match?.groups ?? {}).map(([key, value]) => [key, decoded(value)])), query: queryOf(location.search) };
  if (open.name === name && open.change && open.main.isConnected) {
    forgetNext();
    open.change(place);
    return;
  }
  const main = replaceMain();
  if (optional.includes(name)) await rightsKnown;
  const module = optional.includes(name) && gap(name) ? 'unavailable' : name;
  const page = await import(`./pages/${module}.js`).catch(() => import('./pages/missing.js'));
  if (number !== shows) return; // Somebody has gone on to another page.
  const first = open.name === undefined;
  open.close();
  document.title = `${page.title} · Gofka`;
  document.body.dataset.page = name;
  drawRail(name);
  const opened = page.open(main, place);
  open = { name, main, close: typeof opened === 'function' ? opened : opened?.close ?? (() => {}), change: opened?.change };
  if (!first) {
    scrollTo(0, 0);
    main.focus({ preventScroll: true });
  }
}

/** Gives up the page that is on its way; the one in sight stays. */
let forgetNext = () => {};

/** The old page stays in sight until the new one has drawn something, so that nothing flashes. */
function replaceMain() {
  forgetNext();
  const old = document.getElementById('main');
  const main = document.createElement('main');
  old.removeAttribute('id');
  main.id = 'main';
  main.tabIndex = -1;
  main.className = 'coming';
  old.after(main);
  const bars = document.createElement('div');
  const appear = () => {
    forgetNext = () => {};
    old.remove();
    main.classList.remove('coming');
  };
  const drawn = new MutationObserver(() => {
    if ([...main.children].every(child => child === bars)) return;
    drawn.disconnect();
    clearTimeout(late);
    appear();
    bars.remove();
  });
  drawn.observe(main, { childList: true });
  const late = setTimeout(() => {
    bars.className = 'stack';
    render(html`${health(undefined, '')}<section class="panel">${loading(8)}</section>`, bars);
    main.prepend(bars);
    appear();
  }, PATIENCE_MS);
  forgetNext = () => {
    drawn.disconnect();
    clearTimeout(late);
    main.remove();
    old.id = 'main';
  };
  return main;
}

/** Goes to another address of the dashboard, without loading it anew. */
export function go(address) {
  history.pushState(null, '', url(address));
  return Promise.all([show(), showForm()]);
}

/**
 * Writes what the page shows into the address, without opening the page again: `keep({ sort: 'size' })`. A value
 * that is undefined or empty is removed.
 */
export function keep(values) {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined || value === '') query.delete(name);
    else query.set(name, value);
  }
  history.replaceState(history.state, '', `${location.pathname}${query.size ? '?' : ''}${query}${location.hash}`);
}

async function showForm() {
  const [name, query] = location.hash.slice(1).split('?');
  if (!forms.includes(name)) return;
  try {
    if (isOptionalForm(name)) await rightsKnown;
    if (gapOfForm(name)) throw new Error(gapOfForm(name).why);
    (await import(`./forms/${name}.js`)).open(queryOf(query));
  } catch (cause) {
    toast(`The form did not open. ${cause.message}`);
  }
}

addEventListener('popstate', show);
addEventListener('hashchange', showForm);
document.addEventListener('click', event => {
  const link = event.target.closest?.('a[href^="/"]');
  if (!link || event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || link.target || link.hasAttribute('download') || link.dataset.outside !== undefined) return;
  event.preventDefault();
  go(target(link));
});
events.addEventListener('refused', ({ detail }) => {
  const main = document.getElementById('main');
  const needsWholeCluster = detail.code === 'CLUSTER_AUTHORIZATION_FAILED';
  if (main.querySelector('.health .said')?.textContent) {
    toast(detail.message);
  } else if (needsWholeCluster && shows === 1 && open.name === 'now') { // The user hasn't chosen this page.
    history.replaceState(null, '', url(`/topics${location.hash}`));
    show();
  } else {
    render(note('bad', ...sentences(detail.message), needsWholeCluster ? html`<a class="btn" href="/topics">Your topics</a>` : undefined), main);
  }
});
show();
showForm();
