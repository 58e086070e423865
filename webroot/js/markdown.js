// Draws the Markdown that the manual uses: headings, paragraphs, flat lists, tables, code and drawings.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { url } from './address.js';

const ITEM = /^(?:-|\d+\.) /m;
const BLOCK = /^```[^]*?^```$|^#+ .*|(?:^(?!```|#+ ).+\n?)+/gm;
const ENTITIES = { '&lt;': '<', '&gt;': '>', '&amp;': '&' };

/** The forms within a line. The leftmost match is drawn first. */
const SPANS = [
  [/\\([^\w\s])/, ([, sign]) => sign],
  [/(`+)([^`].*?)\1/s, ([, , text]) => html`<code>${text}</code>`],
  [/<!--.*?-->/, () => nothing],
  [/!\[([^\]]*)\]\(([^)]+)\)/, ([, text, file]) => picture(text, file)],
  [/\[([^\]]+)\]\(([^)\s]+)\)/, ([, text, target]) => link(spans(text), target)],
  [/\*\*(.+?)\*\*/s, ([, text]) => html`<b>${spans(text)}</b>`],
  [/\*([^\s*][^*]*)\*/, ([, text]) => html`<em>${spans(text)}</em>`],
  [/<kbd>(.+?)<\/kbd>/, ([, key]) => html`<kbd>${key}</kbd>`],
  [/<(https?:[^>]+)>/, ([, target]) => link(target, target)],
  [/<br>/, () => html`<br />`],
  [/&(?:lt|gt|amp);/, ([entity]) => ENTITIES[entity]],
];

/** A node has only the manual's pages, so a link to another file of the repository becomes text, with its path as a tip. */
function link(content, target) {
  const page = /^([a-z-]+)\.md(#.*)?$/.exec(target);
  if (page) return html`<a href=${`/manual/${page[1]}${page[2] ?? ''}`}>${content}</a>`;
  if (target.startsWith('../')) return html`<abbr title=${`${target.slice(3)} in Gofka’s archive`}>${content}</abbr>`;
  return /^(#|https?:)/.test(target) ? html`<a href=${target}>${content}</a>` : content;
}

/** A node has the manual's drawings, but not its screenshots. */
function picture(text, file) {
  return /^images\/[a-z-]+\.svg$/.test(file) ? html`<img src=${url(`/manual/${file}`)} alt=${text} />` : nothing;
}

function spans(text) {
  const [first] = SPANS.map(([pattern, draw]) => ({ match: pattern.exec(text), draw }))
    .filter(({ match }) => match)
    .sort((a, b) => a.match.index - b.match.index);
  if (!first) return [text];
  const { match, draw } = first;
  return [text.slice(0, match.index), draw(match), ...spans(text.slice(match.index + match[0].length))];
}

/** A heading's level, text and anchor. */
function parseHeading(line) {
  const [, level, text] = /^(#+) *(.*)/.exec(line);
  // The same anchor as on GitHub.
  const id = text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
  return { level, text, id };
}

function heading(line) {
  const { level, text, id } = parseHeading(line);
  if (level === '#') return html`<h1 id=${id}>${spans(text)}</h1>`;
  return level === '##' ? html`<h2 id=${id}>${spans(text)}</h2>` : html`<h3 id=${id}>${spans(text)}</h3>`;
}

function table(lines) {
  const cells = line =>
    line
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map(cell => spans(cell.replaceAll('\\|', '|')));
  const [head, , ...rows] = lines.map(cells);
  const row = content =>
    html`<tr>
      ${content.map(cell => html`<td>${cell}</td>`)}
    </tr>`;
  return html`<div class="table-box" tabindex="0">
    <table>
      <thead>
        <tr>
          ${head.map(cell => html`<th>${cell}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(row)}
      </tbody>
    </table>
  </div>`;
}

function block(text) {
  const lines = text.trimEnd().split('\n');
  if (text.startsWith('```')) return html`<pre tabindex="0"><code>${lines.slice(1, -1).join('\n')}</code></pre>`;
  if (text.startsWith('<!--')) return nothing;
  if (/^#+ /.test(text)) return heading(text);
  if (text.startsWith('|')) return table(lines);
  if (!ITEM.test(lines[0])) return html`<p>${spans(text)}</p>`;
  const items = text
    .split(ITEM)
    .slice(1)
    .map(item => html`<li>${spans(item)}</li>`);
  return text.startsWith('-')
    ? html`<ul>
        ${items}
      </ul>`
    : html`<ol start=${parseInt(text, 10)}>
        ${items}
      </ol>`;
}

const blocks = text => text.replaceAll('\r', '').match(BLOCK) ?? [];

export const markdown = text => blocks(text).map(block);

/** Leaves out what a reader doesn't see: comments, pictures, the targets of links, and marks. */
const plain = text =>
  text
    .replace(/<!--[^]*?-->|!\[[^\]]*\]\([^)]+\)|^```.*|^\|[-| ]+\|$/gm, '')
    .replace(/\[([^\]]+)\]\([^)\s]+\)/g, '$1')
    .replace(/\*\*|`|\\(?=[^\w\s])/g, '')
    .replace(/<br>|\||\s/g, ' ')
    .replace(/ +/g, ' ')
    .trim();

/** A page's sections, each with its heading's `level` and `id`, and with `title` and `text` as plain text. */
export function sections(text) {
  const found = [];
  for (const each of blocks(text)) {
    if (/^#+ /.test(each)) {
      const { level, text: title, id } = parseHeading(each);
      found.push({ level: level.length, id, title: plain(title), text: '' });
    } else if (found.length) found.at(-1).text += `${plain(each)} `;
  }
  return found;
}
