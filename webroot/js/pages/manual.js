// A page of the manual. It comes from the node's jar, so it fits the node's release and needs no network.
import { html, render } from '/lib/lit-html/lit-html.js';
import { url } from '../address.js';
import { markdown } from '../markdown.js';
import { health } from '../parts.js';

export const title = 'Manual';

async function load(page) {
  const answer = await fetch(url(`/manual/${page}.md`));
  if (!answer.ok) throw new Error(`The node answered with status ${answer.status}.`);
  return html`<article class="panel manual">${markdown(await answer.text())}</article>`;
}

export function open(main, { params }) {
  load(params.page)
    .catch(failure => health('bad', `The manual’s page ${params.page} can’t be shown.`, failure.message))
    .then(content => {
      render(content, main);
      // The previous page takes up room until the next frame.
      if (location.hash)
        requestAnimationFrame(() => main.querySelector(`#${CSS.escape(location.hash.slice(1))}`)?.scrollIntoView());
    });
}
