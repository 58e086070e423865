// Small parts that all pages share: shapes, words and pieces of markup.
import { html, svg, nothing } from '/lib/lit-html/lit-html.js';
import { directive, Directive } from '/lib/lit-html/directive.js';
import { now } from './feed.js';
import { ago, clock, date, moment, zone } from './format.js';
import { gap, outage } from './gaps.js';
import { addressOfTransaction } from './transaction.js';

const icons = {
  now: svg`<path d="M1.5 8.5h3l2-5 3 9 2-4h3"/>`,
  flow: svg`<path d="M1.5 3.5h4c3 0 2 9 5 9h4M1.5 12.5h4c1.2 0 1.7-1.4 2-3M10.5 3.5h4M8.3 6c.4-1.5 1-2.5 2.2-2.5"/>`,
  events: svg`<circle cx="8" cy="8" r="6.2"/><path d="M8 4.5V8l2.5 1.5"/>`,
  topics: svg`<path d="M1.8 3.5h12.4M1.8 8h9M1.8 12.5h11"/>`,
  schemas: svg`<path d="M5.8 2.2c-3.2 0-.4 5.8-3.8 5.8 3.4 0 .6 5.8 3.8 5.8M10.2 2.2c3.2 0 .4 5.8 3.8 5.8-3.4 0-.6 5.8-3.8 5.8"/>`,
  groups: svg`<path d="M2 3.5 7 8M2 12.5 7 8M2 8h5"/><circle cx="11" cy="8" r="3.2"/>`,
  transactions: svg`<path d="M2 5.5h11l-3-3M14 10.5H3l3 3"/>`,
  connectors: svg`<path d="M5.8 1.8v3M10.2 1.8v3M3.5 4.8h9v2.4a4.5 4.5 0 0 1-9 0zM8 11.7v2.6"/>`,
  nodes: svg`<rect x="2" y="2.5" width="12" height="4.5" rx="1.2"/><rect x="2" y="9" width="12" height="4.5" rx="1.2"/><path d="M4.8 4.8h.01M4.8 11.3h.01"/>`,
  raft: svg`<circle cx="8" cy="3.5" r="1.8"/><circle cx="3.3" cy="12" r="1.8"/><circle cx="12.7" cy="12" r="1.8"/><path d="m7.1 5.2-3 5.1M8.9 5.2l3 5.1M5.2 12h5.6"/>`,
  security: svg`<rect x="3" y="7" width="10" height="7" rx="1.5"/><path d="M5.2 7V5a2.8 2.8 0 0 1 5.6 0v2"/>`,
  doctor: svg`<path d="M6 2h4v4h4v4h-4v4H6v-4H2V6h4z"/>`,
  chaos: svg`<path d="M13.8 6.2A6.1 6.1 0 0 0 3.7 3.7M2.2 9.8a6.1 6.1 0 0 0 10.1 2.5M9 4.8 6.8 8h2.6L7.2 11.2"/>`,
  search: svg`<circle cx="7" cy="7" r="4.7"/><path d="m10.6 10.6 3.7 3.7"/>`,
  close: svg`<path d="m3.5 3.5 9 9M12.5 3.5l-9 9"/>`,
  pause: svg`<path d="M5.5 3.5v9M10.5 3.5v9"/>`,
  play: svg`<path d="M5 3.2v9.6l7.5-4.8z"/>`,
  theme: svg`<circle cx="8" cy="8" r="6.2"/><path d="M8 1.8v12.4A6.2 6.2 0 0 0 8 1.8z" fill="currentColor"/>`,
  step: svg`<path d="M4 3.2v9.6l6.5-4.8zM12.5 3.5v9"/>`,
  more: svg`<path d="M3 8h.01M8 8h.01M13 8h.01" stroke-width="2.5"/>`,
};
export const icon = name => html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true">${icons[name]}</svg>`;

/** Shape and colour for the levels of health: ok, unknown, warn, bad, and fault (made on purpose). */
const glyphs = {
  ok: svg`<circle cx="12" cy="12" r="11" fill="currentColor"/><path d="m7 12.5 3.5 3.5L17 9" fill="none" stroke="var(--page)" stroke-width="2.4" stroke-linecap="round" stroke-linejoin="round"/>`,
  warn: svg`<path d="M12 1.5 23.5 22H.5z" fill="currentColor"/><path d="M12 9v6M12 18.2v.1" stroke="var(--page)" stroke-width="2.4" stroke-linecap="round"/>`,
  bad: svg`<path d="M12 .8 23.2 12 12 23.2.8 12z" fill="currentColor"/><path d="m8.8 8.8 6.4 6.4M15.2 8.8l-6.4 6.4" stroke="var(--page)" stroke-width="2.4" stroke-linecap="round"/>`,
  unknown: svg`<g fill="none" stroke="var(--ink-3)" stroke-width="2.4" stroke-linecap="round"><circle cx="12" cy="12" r="10"/><path d="M9 9.5a3 3 0 1 1 4.5 2.6c-1 .6-1.5 1-1.5 1.7M12 17.2v.1"/></g>`,
  fault: svg`<path d="M20.9 6.2A10.3 10.3 0 1 0 22.3 12" fill="none" stroke="currentColor" stroke-width="3.2" stroke-dasharray="5 2.6"/><path d="M13.2 6 9 12.6h5.6L10.6 19" fill="none" stroke="currentColor" stroke-width="2.4"/>`,
};

/** The shape of a level of health, for {@link health} and for lists. */
export const glyph = level => html`<svg class="glyph" viewBox="0 0 24 24" aria-hidden="true">${glyphs[level]}</svg>`;

/** Whether a text or template has a name that would fill the screen in the size of a heading. */
export const hasLongName = text => (typeof text === 'string' ? /\S{60}/.test(text) : Array.isArray(text) ? text.some(hasLongName) : Array.isArray(text?.values) && hasLongName(text.values));

/**
 * The sentence that each page begins with: what counts, then the rest in grey. `level` is ok, warn, bad or fault,
 * or undefined for a page that is not about health. While there is no news from the node, the shell says so here.
 */
export const health = (level, said, rest = '') => html`
  <h1 class="health ${hasLongName([said, rest]) ? 'long' : ''}" data-level=${level ?? nothing}>${level ? html`${glyph(level)}<span class="unknown">${glyph('bad')}</span>` : nothing}
    <span class="told"><span class="said">${said}</span> <span class="rest">${rest}</span></span><span class="nonews"></span></h1>`;

/** A state: shape, colour and word. Kinds: ok, warn, bad, fault, info. */
export const state = (kind, word) => html`<span class="state ${kind}">${word}</span>`;

/** Countdown ring of a fault with `left` and `seconds`; one without an end has Infinity. */
export const ring = fault => html`<svg class="ring" viewBox="0 0 34 34" aria-hidden="true"><circle cx="17" cy="17" r="14.5"/>
  <circle class="left" cx="17" cy="17" r="14.5" pathLength="100" stroke-dasharray="${Number.isFinite(fault.seconds) ? 100 * Math.max(0, fault.left) / fault.seconds : 100} 100"/><text x="17" y="17.5">${Number.isFinite(fault.left) ? Math.ceil(Math.max(0, fault.left)) : '∞'}</text></svg>`;

/** Sets style properties: `<i ${css({ '--x': 0.4 })}>`. The content security policy refuses style attributes. */
export const css = directive(class extends Directive {
  update(part, [properties]) {
    for (const [name, value] of Object.entries(properties)) part.element.style.setProperty(name, value);
    return nothing;
  }

  render() {
    return nothing;
  }
});

/** Chip of a partition, in its colour. */
export const partition = index => html`<span class="pn" data-p=${index % 6}>${index}</span>`;

/** Thin bar for a part of a whole, from 0 to 1. Its number stands beside it. `warn`: act soon. */
export const meter = (part, { warn = false, long = false } = {}) => html`<span class="meter ${long ? 'long' : ''} ${warn ? 'warn' : ''}" ${css({ '--x': Math.min(1, Math.max(0, part)).toFixed(3) })}><i></i></span>`;

/** Grey bars in the place of `rows` rows that are still on their way. The shell shows them after 300 ms. */
export const loading = (rows = 6) => html`<div class="pad load" aria-busy="true">${Array.from({ length: rows }, (_, i) => html`<i ${css({ '--x': [0.5, 0.8, 0.65, 0.75, 0.4, 0.7][i % 6] })}></i>`)}</div>`;

/**
 * What to do next where there is nothing to show: a title, a sentence, a `command` to copy, and buttons.
 * Commands name this cluster's own address: {@link brokers} in shell.js.
 */
export const empty = (title, sentence, command, buttons = nothing) => html`<div class="empty"><h3 aria-level="2">${title}</h3><p class="quiet">${sentence}</p>
  ${command ? html`<pre tabindex="0">${command}</pre>` : nothing}<div class="bar">${command ? html`<button class="btn" type="button" data-offline @click=${() => copy(command)}>Copy</button>` : nothing}${buttons}</div></div>`;

/** A link to the manual, such as `groups#assignors`. It opens in a new tab, so the cluster stays in view. */
export const manual = (section, text = 'Read the manual') =>
  html`<a class="help" href=${`/manual/${section}`} target="_blank">${text}</a>`;

/** What did not happen (bold), why, and the next step. `kind` is bad or warn. */
export const note = (kind, what, why = '', button = nothing) => html`<p class="note ${kind}" role="alert"><span><b>${what}</b> ${why}</span>${button}</p>`;

/** Why these parts of a page are missing. A part whose first answer is on its way gets no note, and an outage explains all parts. */
export const gapNotes = (...parts) => parts.map(gap).filter(found => found && found.kind !== 'pending' && !outage())
  .map(({ kind, why }) => note(kind === 'failed' ? 'lacks warn' : 'lacks', ...sentences(why)));

/** “12 new”, while rows of a table are held (see steady.js); lets them in. */
export const newRows = (rows, draw) => rows.waiting ? html`<button class="chip" type="button" @click=${() => { rows.release(); draw(); }}>${rows.waiting} new</button>` : nothing;

/** Pages of the things that a text can be about. */
const pagesOf = {
  topic: name => `/topics/${encodeURIComponent(name)}`,
  group: name => `/groups/${encodeURIComponent(name)}`,
};

/** A text in which the topic, the group or the transaction that it is `about` are links, where their names stand in it. */
export function linked(text, about = {}) {
  const word = about.transaction ? text.lastIndexOf(' transaction open') : -1;
  if (word >= 0) return html`${text.slice(0, word)} <a href=${addressOfTransaction(about.transaction)}>transaction</a>${text.slice(word + ' transaction'.length)}`;
  for (const [kind, path] of Object.entries(pagesOf)) {
    const name = about[kind];
    const at = name ? text.search(new RegExp(`(?<![\\w.-])${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(?![\\w.]|-\\D)`)) : -1;
    if (at >= 0) return html`${linked(text.slice(0, at), { ...about, [kind]: undefined })}<a href=${path(name)}>${name}</a>${linked(text.slice(at + name.length), { ...about, [kind]: undefined })}`;
  }
  return text;
}

/**
 * A time in a list whose heading names the {@link zone}: 09:04:31. Above it stands the date unless that is today,
 * and the zone where it was another one then.
 */
export function listedTime(ms, fraction = false) {
  const day = [date(ms) === date(now()) ? '' : date(ms), zone(ms) === zone() ? '' : zone(ms)].join(' ').trim();
  return html`<span title=${moment(ms, true)}>${day ? html`<span class="day">${day} </span>` : nothing}${clock(ms)}${fraction ? html`<span class="ms">${clock(ms, true).slice(-4)}</span>` : nothing}</span>`;
}

/** How long ago a time is, at the right end of a row. Pointer, focus or a tap shows its full form. */
export const timeAgo = (ms, suffix = '') => html`<time class="ago" tabindex="0" datetime=${new Date(ms).toISOString()} data-full=${moment(ms)}>${ago((now() - ms) / 1000)}${suffix}</time>`;

/** An event of the cluster as a row of a list: `{ at, level, text, about }`. */
export const happened = event => html`<li class="ev">${state(event.level, event.level)}<span>${linked(event.text, event.about)}</span>${timeAgo(event.at)}</li>`;

/** Splits a message after its first sentence, which is shown bold: `[first, rest]`. */
export function sentences(message) {
  const end = /[.!?](?=\s)/.exec(message);
  return end ? [message.slice(0, end.index + 1), message.slice(end.index + 1).trim()] : [message, ''];
}

/** Puts a text on the clipboard and says so. */
export async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
    toast('Copied');
  } catch {
    toast('The browser did not allow copying. Select the text instead.');
  }
}

let toastTimer;

/** Says for three seconds what was done. */
export function toast(text) {
  document.querySelector('.toast')?.remove();
  const box = document.createElement('div');
  box.className = 'toast';
  box.setAttribute('role', 'status');
  box.textContent = text;
  document.body.append(box);
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => box.remove(), 3000);
}

/** A name that wraps after its dots. */
export const breakable = name => name.split(/(?<=\.)/).map(part => html`${part}<wbr>`);
