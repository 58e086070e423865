// Ctrl K: jump to a page, topic, group, node or action.
import { html, render } from '/lib/lit-html/lit-html.js';
import { call } from './feed.js';
import { gap, gapOfForm } from './gaps.js';

const pages = [
  ['Now', '/'], ['Flow', '/flow'], ['Events', '/events'], ['Topics', '/topics'], ['Schemas', '/schemas'], ['Groups', '/groups'], ['Connectors', '/connectors'],
  ['Transactions', '/transactions'], ['Nodes', '/nodes'], ['Raft', '/raft'], ['Security', '/security'], ['Doctor', '/doctor'], ['Chaos', '/chaos'], ['Manual', '/manual'],
].map(([name, path]) => ({ name, kind: 'page', path }));

const actions = [
  ['Create a topic', '#create'], ['Send a message', '#send'], ['Send a file', '#file'], ['Delete a topic', '#delete'], ['Register a schema', '#register'], ['Reset the offsets of a group', '#reset'],
  ['Balance the brokers', '/nodes#move?kind=balance'], ['Elect preferred leaders', '/nodes#move?kind=leaders'],
  ['Add a producer', '#producer'], ['Add a group', '#group'], ['Abort a transaction', '/transactions'], ['Break something', '/chaos'],
].map(([name, path]) => ({ name, kind: 'action', path }));

let dialog, typed = '', found = [], chosen = 0, asked = 0;
/** What an empty list says. */
let status = '';
/** Whether Enter was pressed in an empty list; it then opens the first entry of the node's answer. */
let entered = false;

const wanted = () => typed.trim().toLowerCase();
const hasTypedText = place => place.name.toLowerCase().includes(wanted());

const matches = () => {
  const offered = actions.filter(({ path }) => !(path === '/chaos' ? gap('chaos') : gapOfForm(/#(\w+)/.exec(path)?.[1])));
  const own = [...pages, ...offered].filter(hasTypedText);
  return wanted() ? [...found, ...own] : [...pages, ...found, ...offered];
};

function draw() {
  const places = matches();
  chosen = Math.max(0, Math.min(chosen, places.length - 1));
  render(html`
    <input placeholder="Topic, group, node or action" aria-label="Search" role="combobox" aria-expanded="true" aria-controls="places" aria-activedescendant="place${chosen}"
      autocomplete="off" spellcheck="false" .value=${typed} @input=${event => { typed = event.target.value; chosen = 0; ask(); draw(); }} @keydown=${key}>
    <ul id="places" role="listbox">${places.map((place, i) => html`
      <li role="none" class=${i === chosen ? 'on' : ''}><a id="place${i}" role="option" aria-selected=${i === chosen} href=${place.path} tabindex="-1" @click=${() => dialog.close()}><span class="full-name">${place.name}</span><span class="quiet small">${place.kind}</span></a></li>`)}</ul>
    ${places.length ? '' : html`<p class="pad quiet" role="status">${status}</p>`}`, dialog);
}

const scrollToChosen = () => dialog.querySelector('.on')?.scrollIntoView({ block: 'nearest' });

/** Until the node answers, the list keeps only the earlier results that have the typed text. */
async function ask() {
  const number = ++asked;
  found = found.filter(hasTypedText);
  status = 'Searching …';
  entered = false;
  const answer = await call('find', { text: typed }).catch(refused => ({ found, refused }));
  if (number !== asked) return;
  const movedTo = chosen ? matches()[chosen] : undefined;
  found = answer.found;
  status = answer.refused ? `The search failed. ${answer.refused.message}` : `Nothing is named “${typed}”.`;
  chosen = matches().findIndex(place => place.name === movedTo?.name && place.path === movedTo.path);
  draw();
  if (movedTo) scrollToChosen();
  if (entered && dialog.open) openChosen();
}

const openChosen = () => dialog.querySelector('.on a')?.click();

function key(event) {
  const places = matches();
  if (event.key === 'Enter') {
    event.preventDefault();
    entered = !places.length;
    openChosen();
  } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    chosen = (chosen + (event.key === 'ArrowDown' ? 1 : places.length - 1)) % Math.max(1, places.length);
    draw();
    scrollToChosen();
  }
}

/** Opens the palette. */
export function openPalette() {
  if (!dialog) {
    dialog = document.createElement('dialog');
    dialog.className = 'palette';
    dialog.setAttribute('aria-label', 'Jump to a page, topic, group, node or action');
    dialog.addEventListener('click', event => { if (event.target === dialog) dialog.close(); });
    document.body.append(dialog);
  }
  typed = '';
  found = [];
  chosen = 0;
  ask();
  draw();
  if (!dialog.open) dialog.showModal();
  dialog.querySelector('input').focus();
}
