// The keys that work on every page, and the list of them.
import { html, render } from '/lib/lit-html/lit-html.js';
import { live, pause, step } from './feed.js';
import { undoAll } from './dock.js';
import { openPalette } from './palette.js';
import { go } from './app.js';

/** After `g`, this long a second key names a page. */
const SECOND_KEY_MS = 1_200;
const pages = { n: '/', f: '/flow', e: '/events', t: '/topics', c: '/groups', r: '/transactions', x: '/chaos' };
let prefixAt = 0;

/** Opens the list of keys. */
export function openKeys() {
  const dialog = document.createElement('dialog');
  dialog.className = 'help';
  dialog.setAttribute('aria-label', 'Keys');
  render(html`<div class="keys" tabindex="-1"><h2>Keys</h2>
    <span><kbd>Ctrl</kbd> <kbd>K</kbd></span><span>Jump to a page, topic, group, node or action</span>
    <span><kbd>g</kbd> then <kbd>n</kbd> <kbd>f</kbd> <kbd>e</kbd> <kbd>t</kbd> <kbd>c</kbd> <kbd>r</kbd> <kbd>x</kbd></span><span>Now, Flow, Events, Topics, Consumer groups, Transactions, Chaos</span>
    <span><kbd>/</kbd></span><span>Search on this page</span>
    <span><kbd>Space</kbd></span><span>Pause and resume live updates</span>
    <span><kbd>.</kbd></span><span>One step, while paused</span>
    <span><kbd>t</kbd></span><span>Picture or table</span>
    <span><kbd>u</kbd></span><span>Undo all faults</span>
    <span><kbd>←</kbd> <kbd>→</kbd> <kbd>↑</kbd> <kbd>↓</kbd></span><span>Between nodes and rows; <kbd>Enter</kbd> opens</span>
    <span><kbd>?</kbd></span><span>This list</span>
    <span><kbd>Esc</kbd></span><span>Close a dialog or a record, stop a search</span></div>`, dialog);
  dialog.addEventListener('click', event => { if (event.target === dialog) dialog.close(); });
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

/** Arrow keys move between the rows of tables and lists. */
function moveRow(event) {
  const row = event.target.closest('tbody tr, .rows li');
  if (!row) return;
  const among = [...row.querySelectorAll('a, button, [tabindex="0"]')];
  const at = Math.max(0, among.indexOf(event.target));
  let next = row;
  do next = event.key === 'ArrowDown' ? next.nextElementSibling : next.previousElementSibling;
  while (next && !next.matches('[tabindex="0"]') && !next.querySelector('a, button, [tabindex="0"]'));
  if (!next) return;
  event.preventDefault();
  const targets = [...next.querySelectorAll('a, button, [tabindex="0"]')];
  (next.matches('[tabindex="0"]') ? next : targets[Math.min(at, targets.length - 1)]).focus();
}

document.addEventListener('keydown', event => {
  if (event.defaultPrevented) return;
  if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
    event.preventDefault();
    openPalette();
    return;
  }
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest?.('input, select, textarea, dialog, [contenteditable]')) return;
  const second = Date.now() - prefixAt < SECOND_KEY_MS;
  prefixAt = 0;
  if (second && pages[event.key]) go(pages[event.key]);
  else if (event.key === 'g') prefixAt = Date.now();
  else if (event.key === 't') document.querySelector('main [data-table]')?.click();
  else if (event.key === 'u') undoAll();
  else if (event.key === '?') openKeys();
  else if (event.key === '.') step();
  else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') moveRow(event);
  else if (event.key === ' ' && document.body.dataset.page !== 'manual' && !event.target.closest?.('button, a, summary, [role=slider], [tabindex="0"]')) {
    event.preventDefault();
    pause(!live.paused);
  } else if (event.key === '/') {
    const search = document.querySelector('main [data-search]');
    if (search) {
      event.preventDefault();
      search.focus();
    }
  }
});
