// A page of the manual. It comes from the node's jar, so it fits the node's release and needs no network.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { url } from '../address.js';
import { markdown } from '../markdown.js';
import { health } from '../parts.js';

export const title = 'Manual';

const CONTENTS = 'contents';

async function load(page) {
  const answer = await fetch(url(`/manual/${page}.md`));
  if (!answer.ok) throw new Error(`The node answered with status ${answer.status}.`);
  const toContents = page === CONTENTS ? nothing : html`<p><a href="/manual">All pages of the manual</a></p>`;
  return html`<article class="panel manual">${toContents}${markdown(await answer.text())}</article>`;
}

function scrollToPlace(main) {
  if (history.state?.scrollY !== undefined) scrollTo(0, history.state.scrollY);
  else if (location.hash.length > 1) main.querySelector(`#${CSS.escape(location.hash.slice(1))}`)?.scrollIntoView();
}

export function open(main, { params: { page = CONTENTS } }) {
  // After Back, the text arrives too late for the browser to restore the position.
  main.addEventListener('click', event => {
    if (event.target.closest('a')) history.replaceState({ scrollY }, '');
  });
  load(page)
    .catch(failure => health('bad', `The manual’s page ${page} can’t be shown.`, failure.message))
    .then(content => {
      if (!main.isConnected) return;
      render(content, main);
      document.title = `${main.querySelector('.manual h1')?.textContent ?? title} · Gofka`;
      // The previous page takes up room until the next frame.
      requestAnimationFrame(() => scrollToPlace(main));
    });
}
