// A page of the manual, and the search in all pages. They come from the node's jar, so they fit the node's release
// and need no network.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { url } from '../address.js';
import { keep } from '../app.js';
import { find, index } from '../manual-search.js';
import { markdown, sections } from '../markdown.js';
import { health } from '../parts.js';

export const title = 'Manual';

const CONTENTS = 'contents';
const MIN_SECTIONS_FOR_LIST = 5;
const MAX_HITS = 30;

async function load(page) {
  const answer = await fetch(url(`/manual/${page}.md`));
  if (!answer.ok) throw new Error(`The node answered with status ${answer.status}.`);
  return answer.text();
}

/** The sections of all pages that the contents name. The first search loads them. */
let allSections;

async function loadAllSections() {
  const pages = new Set([...(await load(CONTENTS)).matchAll(/\]\(([a-z-]+)\.md\)/g)].map(link => link[1]));
  return (await Promise.all([...pages].map(async page => index(page, await load(page))))).flat();
}

function sectionList(text) {
  const listed = sections(text).filter(section => section.level === 2);
  if (listed.length < MIN_SECTIONS_FOR_LIST) return nothing;
  return html`<nav aria-label="On this page">
    <ul>
      ${listed.map(section => html`<li><a href=${`#${section.id}`}>${section.title}</a></li>`)}
    </ul>
  </nav>`;
}

async function article(page) {
  const text = await load(page);
  const [heading, ...rest] = markdown(text);
  return html`<article class="panel manual">${heading}${sectionList(text)}${rest}</article>`;
}

async function results(query) {
  allSections ??= loadAllSections().catch(failure => {
    allSections = undefined;
    throw failure;
  });
  const hits = find(await allSections, query);
  const number = hits.length === 1 ? '1 section has' : `${hits.length} sections have`;
  const row = hit =>
    html`<li>
      <a href=${hit.address}>${hit.title}</a>
      <p>${hit.excerpt}</p>
    </li>`;
  return html`<section class="panel manual">
    <h1>Search</h1>
    <p role="status">
      ${hits.length ? number : 'No section has'} all these words.
      ${hits.length > MAX_HITS ? `These are the first ${MAX_HITS}.` : nothing}
    </p>
    <ul class="found">
      ${hits.slice(0, MAX_HITS).map(row)}
    </ul>
  </section>`;
}

function scrollToPlace(main) {
  if (history.state?.scrollY !== undefined) scrollTo(0, history.state.scrollY);
  else if (location.hash.length > 1) main.querySelector(`#${CSS.escape(location.hash.slice(1))}`)?.scrollIntoView();
}

export function open(main, { params: { page = CONTENTS }, query: { q = '' } }) {
  let latest = q;

  function search(event) {
    latest = event.target.value;
    keep({ q: latest });
    draw(latest);
  }

  async function draw(query) {
    const content = await (query.trim() ? results(query) : article(page)).catch(failure =>
      health('bad', `${query.trim() ? 'The search' : `The manual’s page ${page}`} can’t be shown.`, failure.message),
    );
    if (!main.isConnected || query !== latest) return;
    render(
      html`<div class="manual-bar">
          <label class="field">
            <span>Search the manual</span><input autocomplete="off" spellcheck="false" value=${q} @input=${search} />
          </label>
          ${page === CONTENTS ? nothing : html`<a href="/manual">All pages of the manual</a>`}
        </div>
        ${content}`,
      main,
    );
    document.title = `${main.querySelector('.manual h1')?.textContent ?? title} · Gofka`;
  }

  // After Back, the text arrives too late for the browser to restore the position.
  main.addEventListener('click', event => {
    if (event.target.closest('a')) history.replaceState({ scrollY }, '');
  });
  // The previous page takes up room until the next frame.
  draw(q).then(() => requestAnimationFrame(() => main.isConnected && scrollToPlace(main)));
}
