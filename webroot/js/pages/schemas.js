// The subjects of the schema registry, or one version of a subject. Filter, page, version and comparison stand in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { go, keep } from '../app.js';
import { call, connection, live } from '../feed.js';
import { options } from '../form.js';
import { count, plural } from '../format.js';
import { copy, empty, health, manual } from '../parts.js';
import { addressOfSubject, levels, modes, types } from '../schemas.js';
import { bootstrap } from '../shell.js';
import { addressOf, withQuery } from '../topic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Schemas';

const TYPING_MS = 250;
const REFRESH_MS = 10_000;

export function open(main, place) {
  let query, asked = 0, timer;

  async function load(next) {
    const number = ++asked, { subject, version, from, q, topic, page } = query = next;
    clearTimeout(timer);
    const shown = await (subject ? call('schema', { subject, version, from }).then(one) : call('schemas', { q, topic, page }).then(list))
      .catch(refused => html`${health('bad', `${subject ?? 'The schemas'} can’t be shown.`, refused.message)}<p><a class="btn" href="/schemas">Show all subjects</a></p>`);
    if (number !== asked) return;
    render(shown, main);
    refreshLater();
  }

  function refreshLater() {
    timer = setTimeout(() => (document.hidden || live.paused || !connection.live ? refreshLater() : load(query)), REFRESH_MS);
  }

  const address = change => withQuery('/schemas', { ...query, ...change });
  const link = ({ subject, version }) => html`<a href=${addressOfSubject(subject, { version })}>${subject}, version ${version}</a>`;

  function list({ found, page, pages, rows, settings }) {
    const { q, topic } = query, register = withQuery('#register', { subject: topic && `${topic}-value` });
    const of = topic ? html` of <a href=${addressOf(topic)}>${topic}</a>` : nothing;
    return html`<section class="hero">${health(undefined, html`${found ? plural(found, 'subject') : 'No subject'}${of}${q ? ` ${found > 1 ? 'have' : 'has'} “${q}” in the name` : found ? '' : ' yet'}.`,
      settings.mode === 'READWRITE' ? `The default compatibility is ${settings.compatibility}.` : `The mode is ${settings.mode}. ${modes[settings.mode]}`)}
      <div class="bar actions">${topic ? html`<a class="btn" href="/schemas">All subjects</a>` : html`<a class="btn" href=${withQuery('#registry', settings)}>Settings</a>`}<a class="btn main" href=${register}>Register schema</a></div></section>
      ${found > 10 || q !== undefined ? html`<label class="field"><span>Name contains</span><input data-search autocomplete="off" spellcheck="false" value=${q ?? ''} @input=${filter}></label>` : nothing}
      ${found || !q ? html`<section class="panel">${found ? table(rows) : empty('A subject holds the versions of a schema.', 'Serializers register their schemas by themselves. Add Avro, Protobuf or JSON Schema here, or from a terminal:',
        shellCommand`gofka schemas register ${topic ?? 'orders'}-value schema.avsc -b ${bootstrap()}`, manual('schemas#start'))}</section>` : nothing}
      ${pages > 1 ? html`<nav class="bar" aria-label="Pages of the list"><span class="quiet">Page ${count(page)} of ${count(pages)}</span>
        ${page > 1 ? html`<a class="btn tiny" href=${address({ page: page - 1 })}>Back</a>` : nothing}${page < pages ? html`<a class="btn tiny" href=${address({ page: page + 1 })}>Next</a>` : nothing}</nav>` : nothing}`;
  }

  const table = rows => html`<div class="scroll"><table class="glist"><thead><tr><th>Subject</th><th>Type</th><th class="num">Version</th><th class="num wide">Id</th></tr></thead>
    <tbody>${rows.map(row => html`<tr @click=${event => event.target.closest('a') || go(addressOfSubject(row.subject))}><td class="full-name subject"><a href=${addressOfSubject(row.subject)} title=${row.subject}>${row.subject}</a></td>
      <td>${types[row.type]}</td><td class="num">${row.version}</td><td class="num wide">${row.id}</td></tr>`)}</tbody></table></div>`;

  function filter({ target: { value } }) {
    clearTimeout(timer);
    asked++;
    timer = setTimeout(() => {
      keep({ q: value.trim(), page: '' });
      load({ ...query, q: value.trim(), page: undefined });
    }, TYPING_MS);
  }

  function one({ details: { shown: { subject, version, id, schema }, versions, settings, referrers, referencedBy }, text, difference, topic }) {
    const before = versions.findLast(each => each < version), deleted = !versions.includes(version);
    const choose = (label, name, chosen) => html`<label class="field"><span>${label}</span><select @change=${event => go(address({ [name]: event.target.value }))} .value=${String(chosen)}>
      ${options([...new Set([...versions, Number(chosen)])].sort((a, b) => b - a).map(String), String(chosen))}</select></label>`;
    return html`<section class="hero">${health(undefined, `${subject} has ${versions.length ? plural(versions.length, 'version') : 'been deleted'}.`, `Version ${version} is ${types[schema.type]} with the id ${id}${deleted ? ', and is deleted' : ''}.`)}
      <div class="bar actions"><a class="btn main" href=${withQuery('#register', { subject })}>Check or register</a></div></section>
      <div class="bar">${difference ? choose('From version', 'from', query.from) : nothing}${choose(difference ? 'To version' : 'Version', 'version', version)}
        ${difference ? html`<a class="btn" href=${address({ from: '' })}>Show the schema</a>` : versions.length > 1 ? html`<a class="btn" href=${address(before ? { from: before } : { from: version, version: versions.at(-1) })}>Compare</a>` : nothing}</div>
      <div class="cols"><section class="panel"><header><h2>${difference ? 'Difference' : 'Schema'}</h2><button class="btn bare tiny push" type="button" @click=${() => copy(difference?.join('\n') ?? text)}>Copy</button></header>
        <div class="pad"><pre class="json schema" tabindex="0">${!difference ? text : !difference.length ? 'The versions are equal.'
          : difference.map(line => (line[0] === '+' ? html`<ins>${line}</ins>` : line[0] === '-' ? html`<del>${line}</del>` : html`<span>${line}</span>`))}</pre></div></section>
        <div class="stack"><section class="panel"><header><h2>Subject</h2></header><div class="pad stack"><dl class="facts">
          ${topic ? html`<dt>Topic</dt><dd><a href=${addressOf(topic)}>${topic}</a></dd>` : nothing}
          <dt>Compatibility</dt><dd>${settings.compatibility}<br><span class="quiet">${levels[settings.compatibility]}</span></dd><dt>Mode</dt><dd>${settings.mode}</dd>
          ${schema.references.length ? html`<dt>Refers to</dt><dd>${schema.references.map(each => html`<p>${each.name}: ${link(each)}</p>`)}</dd>` : nothing}
          <dt>Used by</dt><dd>${referencedBy.map(each => html`<p>${link(each)}</p>`)}${referrers > referencedBy.length ? `${plural(referrers, 'schema')} in all` : referrers ? nothing : 'no other schema'}</dd></dl>
          <div class="bar"><a class="btn" href=${withQuery('#registry', { subject, ...settings })}>Settings</a><a class="btn" href=${withQuery('#unregister', { subject, version })}>Delete</a></div></div></section></div></div>`;
  }

  load(place.query);
  return { change: next => load(next.query), close() { asked++; clearTimeout(timer); } };
}
