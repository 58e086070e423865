// What can be done with a node: a menu that opens on the node itself.
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { call } from './feed.js';
import { chaos } from './dock.js';
import { toast } from './parts.js';

const WIDTH = 250;
const SECONDS = 10;

let menu, opener;

/** Names of faults as commands. */
const commands = {
  fence: name => `Fence ${name} for ${SECONDS} s`,
  pause: name => `Pause ${name} for ${SECONDS} s`,
  kill: name => `Kill ${name} for ${SECONDS} s`,
  election: name => `Ask ${name} to step down`,
};

async function begin(kind, node, role) {
  menu.hidePopover();
  try {
    await call('faults.begin', { kind, node, role, ...(kind === 'election' ? {} : { seconds: SECONDS }) });
  } catch (cause) {
    toast(cause.message);
  }
}

/**
 * Opens the menu of a node at an element: `{ node, name, role, leads, owned }`. `role` is broker or controller,
 * `leads` whether it is the leading controller, and `owned` whether its process can be killed from here.
 */
export function openMenu(element, { node, name, role, leads, owned }) {
  if (!menu) {
    menu = document.createElement('div');
    menu.className = 'menu';
    menu.popover = 'auto';
    menu.setAttribute('role', 'menu');
    menu.addEventListener('keydown', move);
    menu.addEventListener('click', event => { if (event.target.closest('a')) menu.hidePopover(); });
    menu.addEventListener('toggle', event => { if (event.newState === 'closed' && menu.contains(document.activeElement)) opener?.focus(); });
  }
  element.closest('main').append(menu); // Screen readers find it in the page that it belongs to.
  opener = element;
  const kinds = ['fence', ...(owned ? ['pause', 'kill'] : []), ...(leads ? ['election'] : [])];
  menu.setAttribute('aria-label', name);
  render(html`
    ${chaos.allowed ? html`${kinds.map(kind => html`<button type="button" role="menuitem" @click=${() => begin(kind, node, role)}>${commands[kind](name)}</button>`)}
      <a role="menuitem" href="/chaos?node=${encodeURIComponent(node)}">Other faults …</a>` : nothing}
    <a class=${chaos.allowed ? 'calm' : 'calm alone'} role="menuitem" href="/nodes/${encodeURIComponent(node)}">Open ${name}</a>`, menu);
  const box = element.getBoundingClientRect();
  menu.showPopover();
  menu.style.left = `${Math.max(8, Math.min(box.left + 10, innerWidth - WIDTH))}px`;
  menu.style.top = `${Math.max(8, Math.min(box.top + 40, innerHeight - menu.offsetHeight - 10))}px`;
  menu.querySelector('button, a').focus();
}

function move(event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const items = [...menu.children];
  items[(items.indexOf(document.activeElement) + step + items.length) % items.length].focus();
}
