// What PageCrawl runs in the page: opens an address, waits for it, and says what is wrong with what it shows.

/** Just below the time after which the driver gives up a script. */
const DRAWN_MS = 100_000;
/** Rows of one list are alike, and axe takes seconds for a thousand. */
const FURTHER_ROWS = ':is(tbody > tr, li, option):nth-child(n+13)';
/** Only these may scroll sideways: code, and what is made to be scrolled, also by keyboard. */
const SIDEWAYS = 'pre, .json, .tabs, .operators, textarea, input, [role=region][tabindex]';
/** Text must stay inside these. */
const BOXES = '.panel, dialog, .rail, .node, .ctl, .end, .btn, .field, .say, td, th, li, .lagrow > *';
/** These show only the beginning of a text; a click or the pointer shows the rest. */
const PREVIEWS = '.found td, .operators *, .earlier summary *';
/** A text up to this length must never be cut. */
const LABEL_LENGTH = 24;
/** What a page says in its sentence when its address names something that is not there. */
const NOT_THERE = /There is no (?!topic yet)|can’t be shown/;

/** The path in front of all addresses, such as the token of gofka dashboard. */
const BASE = document.querySelector('link[rel=icon]').getAttribute('href').replace('/mark.svg', '');

// ---- waiting: a page is drawn when the node has answered all that it has asked ---------------------

const unanswered = new Set(), sockets = new WeakSet(), send = WebSocket.prototype.send;
/** The views that the page watches: their sockets by their addresses. */
const watched = new Map();
let refusals = [];
WebSocket.prototype.send = function (text) {
  if (!sockets.has(this)) this.addEventListener('message', ({ data }) => received(JSON.parse(typeof data === 'string' ? data : new TextDecoder().decode(data))));
  sockets.add(this);
  const { type, address, replyAddress } = JSON.parse(text);
  if (type === 'register') watched.set(address, this);
  if (type === 'unregister') watched.delete(address);
  if (replyAddress) unanswered.add(replyAddress);
  send.call(this, text);
};

function received(frame) {
  unanswered.delete(frame.address);
  const refusal = frame.type === 'err' && frame.address?.startsWith('dashboard.view.') ? frame.message : frame.body?.failed;
  if (typeof refusal === 'string') refusals.push(refusal);
}

const frame = () => new Promise(requestAnimationFrame);
const modal = () => document.querySelector('dialog:modal');
const sentence = () => document.querySelector('#main:not(.coming) :is(.said, .manual h1)')?.textContent.trim();

async function drawn(isThere) {
  const deadline = performance.now() + DRAWN_MS;
  for (let calm = 0; calm < 2; calm = isThere() && !unanswered.size && !document.querySelector('[aria-busy=true], .lost main') ? calm + 1 : 0) {
    if (performance.now() > deadline) return false;
    await frame();
  }
  return true;
}

/** Pauses or resumes live updates and the animation of Flow. */
const pause = async on => (await import(`${BASE}/js/feed.js`)).pause(on);

// ---- links -----------------------------------------------------------------------------------------

/** Goes to an address. Gives why it is a dead end, or an empty text. */
async function follow(address) {
  const url = new URL(address, location.href);
  await closeDialog();
  refusals = [];
  await (await import(`${BASE}/js/app.js`)).go(url.pathname + url.search + url.hash);
  if (!await drawn(() => refusals.length || (sentence() && (!url.hash || modal())))) return url.hash ? 'no dialog opens' : 'nothing is drawn';
  if (refusals.length) return refusals[0];
  if (NOT_THERE.test(sentence())) return sentence();
  const unreadRecord = url.hash.startsWith('#resend') && modal().querySelector('.say.bad');
  if (unreadRecord) return unreadRecord.innerText.replaceAll('\n', ' ');
  // A list with details, such as Nodes, marks the item of the address.
  return /^\/nodes\/./.test(url.pathname) && !document.querySelector('#main tr[aria-selected=true]') ? 'no node is chosen' : '';
}

async function closeDialog() {
  const open = modal();
  document.querySelector(':popover-open')?.hidePopover();
  if (open) await new Promise(closed => { open.addEventListener('close', closed, { once: true }); open.close(); });
}

/** Opens the dialog or menu of a button. */
async function press(selector) {
  await closeDialog();
  document.querySelector(selector).click();
  return await drawn(() => document.querySelector('dialog:modal, :popover-open')) ? '' : 'nothing opens';
}

const isFile = link => link.hasAttribute('download') || link.target || link.dataset.outside !== undefined;
const anchors = () => [...document.querySelectorAll('a[href]:not(.skip)')].filter(link => link.origin === location.origin);

/** The addresses of the links that the page handles itself. LinksTest checks the links inside the manual. */
const links = () => [...new Set(anchors().filter(link => !isFile(link) && !link.closest('.manual')).map(link => link.pathname.slice(BASE.length) + link.search + link.hash))];

/** The other links, as far as the node does not answer them. */
async function deadFiles() {
  const answers = await Promise.all([...new Set(anchors().filter(isFile).map(link => link.href))].map(href => fetch(href)));
  return answers.filter(answer => !answer.ok).map(answer => `${answer.url} answers ${answer.status}`);
}

// ---- overflow --------------------------------------------------------------------------------------

const tag = element => element.localName + (element.id ? `#${element.id}` : '') + [...element.classList].map(name => `.${name}`).join('');
const named = element => [element.parentElement?.parentElement, element.parentElement, element].filter(Boolean).map(tag).join(' > ');
const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;

function* textsIn(root) {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), range = document.createRange();
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement;
    if (!walker.currentNode.data.trim() || !element.checkVisibility({ visibilityProperty: true })) continue;
    range.selectNodeContents(walker.currentNode);
    yield [element, range];
  }
}

/** The box that a text leaves, as far as nothing cuts the text off. */
function boxLeftBy(element, { left, right }) {
  for (let box = element; box !== document.body && left < right; box = box.parentElement) {
    const edges = box.getBoundingClientRect();
    if (getComputedStyle(box).overflowX !== 'visible') [left, right] = [Math.max(left, edges.left), Math.min(right, edges.right)];
    else if (box.matches(BOXES) && (right > edges.right + 1 || left < edges.left - 1)) return box;
  }
  return undefined;
}

async function overflows() {
  await frame();
  await frame();
  const root = modal() ?? document.body, found = new Set(), page = document.documentElement;
  if (!modal() && page.scrollWidth > page.clientWidth) found.add('the page scrolls sideways');
  for (const element of [root, ...root.querySelectorAll(`:not(${SIDEWAYS})`)]) {
    if (element.scrollWidth > element.clientWidth + 1 && /auto|scroll/.test(getComputedStyle(element).overflowX)) found.add(`${named(element)} scrolls sideways`);
  }
  const buttons = [...root.querySelectorAll('.hero .btn')].map(button => button.getBoundingClientRect());
  for (const [element, range] of textsIn(root)) {
    const box = !element.closest('.operators') && boxLeftBy(element, range.getBoundingClientRect());
    if (box) found.add(`the text of ${named(element)} leaves ${tag(box)}`);
    const headline = element.closest('h1')?.getBoundingClientRect(); // Lines outside it are scrolled out of sight.
    if (headline && [...range.getClientRects()].some(line => overlap(line, headline) && buttons.some(button => overlap(line, button) && overlap(headline, button)))) found.add('a button covers the sentence');
  }
  return [...found, ...cutTexts(root)];
}

/** Labels that end in an ellipsis, and rows that look the same because their names are cut. */
function cutTexts(root) {
  const cut = [...root.querySelectorAll(`:not(${PREVIEWS})`)].filter(element => element.checkVisibility() && shownPart(element) < 1)
    .map(element => ({ element, text: textOf(element), shown: textOf(element).slice(0, shownPart(element) * textOf(element).length) }));
  const hasTwin = one => cut.some(other => named(other.element) === named(one.element) && other.text !== one.text && other.text.startsWith(one.shown));
  return cut.flatMap(one => (one.text.length <= LABEL_LENGTH ? `“${one.text}” is cut in ${named(one.element)}` : hasTwin(one) ? `cut names look the same in ${named(one.element)}` : []));
}

const textOf = element => (element.selectedOptions?.[0] ?? element).textContent.trim();
const ruler = document.createElement('canvas').getContext('2d');

/** How much of an element's text an ellipsis leaves, from 0 to 1. */
function shownPart(element) {
  const style = getComputedStyle(element);
  if (style.textOverflow !== 'ellipsis') return 1;
  if (!element.matches('select')) return (element.clientWidth + 1) / element.scrollWidth;
  ruler.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  return (element.clientWidth - parseFloat(style.paddingRight) + 1) / ruler.measureText(textOf(element)).width;
}

// ---- layout shift ----------------------------------------------------------------------------------

/** The figures of views that change by themselves, and what they are in an idle, a busy and a huge cluster. */
const LOADS = [
  [/^(rate|reads|in|out|requests|errors|perSecond)$/, [0, 87, 123_456]],
  [/^(records|held|end|hw|lag|size|used|connections)$/, [1, 4_321, 98_765_432]],
  [/^(behind|seconds|behindMs|p50|p99)$/, [0.2, 42, 12_345]],
  [/^(said|rest)$/, ['Fine.', 'This sentence is about as long as the usual headline.', 'This sentence goes on and on. '.repeat(20)]],
];
/** In these views, fields with such names are a finished search's result and the size of a page. */
const FIXED_FIGURES = ['messages', 'partitions'];
const BLOCKS = '.panel, .panel > *, .bar, .tabs, .field, .btn, .legend, tr, li, dt, .plag, .lane, .node';

function underLoad(value, load, name = '') {
  if (Array.isArray(value)) return value.map(each => underLoad(each, load));
  if (value && typeof value === 'object') return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, underLoad(each, load, key)]));
  const figure = LOADS.find(([names]) => names.test(name))?.[1][load];
  return typeof figure === typeof value ? figure : value;
}

/**
 * What moves up or down when the load changes. Each view gets its real state with other figures, through the page's
 * socket. That takes a single task, so no real change comes in between, however slow the machine is.
 */
async function shifts() {
  if (!watched.size || modal()) return [];
  const feed = await import(`${BASE}/js/feed.js`), states = new Map(), found = new Set();
  for (const address of [...watched.keys()]) {
    const [name, query] = address.slice('dashboard.view.'.length).split('?');
    if (!FIXED_FIGURES.includes(name)) feed.watch(name, Object.fromEntries(new URLSearchParams(query)), state => states.set(address, state))();
  }
  // With this number, the page misses a change before the next real one, and asks for the whole state.
  const show = change => states.forEach((state, address) => watched.get(address)?.onmessage({ data: JSON.stringify({ type: 'rec', address, body: { number: -2, state: change(state) } }) }));
  const tops = load => {
    show(state => underLoad(state, load));
    const origin = document.querySelector('#main').getBoundingClientRect().top;
    return new Map([...document.querySelectorAll(`#main :is(${BLOCKS})`)].filter(block => block.checkVisibility()).map(block => [block, block.getBoundingClientRect().top - origin]));
  };
  const [idle, ...others] = [0, 1, 2].map(tops);
  for (const later of others) {
    const moved = [...later].find(([block, top]) => Math.abs(top - idle.get(block)) > 1);
    if (moved) found.add(`live figures move ${named(moved[0])} by ${Math.round(moved[1] - idle.get(moved[0]))} px`);
  }
  show(state => state);
  return [...found];
}

// ---- axe -------------------------------------------------------------------------------------------

/** What axe finds by these rules, or by all if none is given. */
async function violations(rules) {
  const exclude = [...document.querySelectorAll(FURTHER_ROWS)];
  const feed = document.querySelector('.rail') && await import(`${BASE}/js/feed.js`); // The login page has none.
  document.getAnimations().forEach(animation => animation.finish()); // Colours on their way to the other theme.
  const wasPaused = feed?.live.paused;
  feed?.pause(true); // Axe takes many frames, and expects its elements to stay.
  try {
    const results = await axe.run({ include: [modal() ?? document], exclude }, { resultTypes: ['violations'], selectors: false, elementRef: true, ...(rules.length && { runOnly: rules }) });
    return [...new Set(results.violations.flatMap(rule => rule.nodes.map(node => `axe ${rule.id} at ${named(node.element)}: ${[...node.any, ...node.all, ...node.none][0]?.message}`)))];
  } finally {
    feed?.pause(wasPaused);
  }
}

window.inspection = { pause, follow, press, links, deadFiles, overflows, shifts, violations };
