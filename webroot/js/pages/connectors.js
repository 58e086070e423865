// The connectors of Kafka Connect, the worst first, or a single connector. Filter, page and connector stand in the address.
import { html, nothing, render } from '/lib/lit-html/lit-html.js';
import { keep } from '../app.js';
import { addressOfConnector, stateOf } from '../connectors.js';
import { call, connection, live } from '../feed.js';
import { count, plural, span } from '../format.js';
import { empty, health, manual, note, sentences, state, toast } from '../parts.js';
import { rights } from '../rights.js';
import { addressOf, withQuery } from '../topic.js';

export const title = 'Connectors';

const TYPING_MS = 250;
const REFRESH_MS = 3_000;
const ROWS_WITHOUT_FILTER = 10;

const conditions = { HEALTHY: ['ok', 'healthy'], OLDER: ['info', 'answers'], UNAVAILABLE: ['bad', 'not available'] };
const levelsOfStates = { RUNNING: 'ok', FAILED: 'bad', PAUSED: 'info', STOPPED: 'info' };

function lagOf({ type, lag }) {
  if (!lag) return type === 'sink' ? 'unknown' : '–';
  return lag.records ? span(lag.ms / 1000) : 'none';
}

/** `more` follows the cause. */
const headline = ({ level, said, rest }, more) =>
  health(level === 'INFO' ? undefined : level.toLowerCase(), said, html`${rest} ${more}`);

const deadLettersLink = (row, topicsHere) =>
  topicsHere.includes(row?.deadLetters)
    ? html`<a class="help" href=${addressOf(row.deadLetters, '/messages')}>Dead letters</a>`
    : nothing;

const withoutWorkers = () =>
  html`<section class="hero">${health(undefined, 'No worker of Kafka Connect is named.')}</section>
    <section class="panel">
      ${empty(
        'Connectors copy data between topics and other systems.',
        'To see and manage them here, give gofka dashboard the option --connect, or give a node this setting:',
        'visualizer.connect.url: http://localhost:8083',
        manual('connect'),
      )}
    </section>`;

const tableRow = row =>
  html`<tr>
    <td class="full-name"><a href=${addressOfConnector(row.name)}>${row.name}</a></td>
    <td title=${row.why || nothing}>${stateOf(row)}</td>
    <td class="num wide">${row.runningTasks} of ${row.tasks}</td>
    <td class="num">${lagOf(row)}</td>
    <td class="wide quiet">${row.plugin}, ${row.type}</td>
  </tr>`;

const table = rows =>
  html`<div class="scroll">
    <table class="glist steady connectors">
      <thead>
        <tr>
          <th>Connector</th>
          <th>State</th>
          <th class="num wide">Tasks</th>
          <th class="num">Lag</th>
          <th class="wide">Plugin</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(tableRow)}
      </tbody>
    </table>
  </div>`;

const workerRow = worker =>
  html`<li>
    ${state(...conditions[worker.condition])}
    <p><b>${worker.url}</b> <span class="quiet">${worker.note || `Version ${worker.version}`}</span></p>
  </li>`;

const instanceRow = ({ task, state: word, worker, failure }) =>
  html`<li>
    ${state(levelsOfStates[word] ?? 'warn', word.toLowerCase())}
    <div>
      <p>
        <b>${task === undefined ? 'Connector' : `Task ${task}`}</b>
        <span class="quiet">${worker && `on ${worker}`}</span>
      </p>
      ${failure ? html`<p>${failure.cause}</p>` : nothing}
      ${
        failure?.trace
          ? html`<details>
              <summary>Stack trace</summary>
              <pre class="json schema" tabindex="0">${failure.trace}</pre>
            </details>`
          : nothing
      }
    </div>
  </li>`;

const pairs = list =>
  html`<dl class="pairs">
    ${list.map(
      ([name, value]) =>
        html`<dt>${name}</dt>
          <dd>${value}</dd>`,
    )}
  </dl>`;

export function open(main, place) {
  let query,
    timer,
    asked = 0;

  /** What is drawn: a function, so that a click can draw it again without asking the workers. */
  let content;
  let offsets,
    refusal = '';

  const draw = () => render(content(), main);

  async function load(next) {
    const number = ++asked;
    const { connector, q, page } = next;
    if (connector !== query?.connector) [offsets, refusal] = [undefined, ''];
    query = next;
    clearTimeout(timer);
    const [answering, show] = connector
      ? [call('connector', { connector }), details]
      : [call('connectors', { q, page }), list];
    const found = await answering.then(
      answer => () => show(answer),
      refused => () => unknown(connector, refused),
    );
    if (number !== asked) return;
    content = found;
    draw();
    refreshLater();
  }

  function refreshLater() {
    timer = setTimeout(
      () => (document.hidden || live.paused || !connection.live ? refreshLater() : load(query)),
      REFRESH_MS,
    );
  }

  const unknown = (connector, refused) =>
    html`<section class="hero">
        ${health('bad', `${connector ?? 'The connectors'} can’t be shown.`, refused.message)}
      </section>
      ${connector ? html`<p><a class="btn" href="/connectors">All connectors</a></p>` : nothing}`;

  function list({ headline: told, workers, lagProblem, total, page, pages, rows, topicsHere }) {
    if (!told) return withoutWorkers();
    const about = rows.find(row => row.name === told.connector);
    const more = told.connector
      ? html`<a class="help" href=${addressOfConnector(told.connector)}>Open it</a>
          ${topicsHere.includes(about?.deadLetters) ? html`· ${deadLettersLink(about, topicsHere)}` : nothing}`
      : nothing;
    const pageLink = (number, text) =>
      html`<a class="btn tiny" href=${withQuery('/connectors', { ...query, page: number })}>${text}</a>`;
    return html`<section class="hero">
        ${headline(told, more)}
        <div class="bar actions"><a class="btn main" href="#connector">Create connector</a></div>
      </section>
      ${
        total > ROWS_WITHOUT_FILTER || query.q !== undefined
          ? html`<label class="field"
              ><span>Name contains</span
              ><input data-search autocomplete="off" spellcheck="false" value=${query.q ?? ''} @input=${filter}
            /></label>`
          : nothing
      }
      ${total ? html`<section class="panel">${rows.length ? table(rows) : html`<p class="pad quiet">No name contains “${query.q}”.</p>`}</section>` : nothing}
      ${
        pages > 1
          ? html`<nav class="bar" aria-label="Pages of the list">
              <span class="quiet">Page ${count(page)} of ${count(pages)}</span>
              ${page > 1 ? pageLink(page - 1, 'Back') : nothing}${page < pages ? pageLink(page + 1, 'Next') : nothing}
            </nav>`
          : nothing
      }
      <section class="panel">
        <header><h2>Workers</h2></header>
        <ul class="rows instances">
          ${workers.map(workerRow)}
        </ul>
      </section>
      ${lagProblem ? html`<p class="quiet">${lagProblem}</p>` : nothing}`;
  }

  function filter({ target: { value } }) {
    clearTimeout(timer);
    asked++;
    timer = setTimeout(() => {
      keep({ q: value.trim(), page: '' });
      load({ q: value.trim() });
    }, TYPING_MS);
  }

  function details({ headline: told, connector: row, instances, settings, group, topics, topicsHere, notes }) {
    const connector = row.name;
    const own = instances[0].state;
    const button = (text, name, body = {}, kind = '') =>
      html`<button
        class="btn ${kind}"
        type="button"
        ?disabled=${!rights.commands}
        title=${rights.remedy || nothing}
        @click=${() => command(name, { connector, ...body })}
      >
        ${text}
      </button>`;
    const topicLink = topic =>
      html`<p>${topicsHere.includes(topic) ? html`<a href=${addressOf(topic)}>${topic}</a>` : topic}</p>`;
    const topicLinks = topics?.length ? topics.map(topicLink) : 'none so far';
    const isHeld = own === 'PAUSED' || own === 'STOPPED';
    const toggle = isHeld
      ? button('Resume connector', 'connector.resume')
      : button('Pause connector', 'connector.pause');
    return html`<section class="hero">
        ${headline(told, deadLettersLink(row, topicsHere))}
        <div class="bar actions">
          <a class="btn" href=${withQuery('#connector', { connector })}>Change settings</a>
          ${row.state === 'failed' ? button('Restart failed tasks', 'connector.restart', {}, 'main') : toggle}
        </div>
      </section>
      ${refusal ? note('bad', ...sentences(refusal)) : nothing}
      <div class="cols">
        <div class="stack">
          <section class="panel">
            <header><h2>Tasks</h2></header>
            <ul class="rows instances">
              ${instances.map(instanceRow)}
            </ul>
          </section>
          <section class="panel">
            <header><h2>Settings</h2></header>
            <div class="pad">${pairs(Object.entries(settings))}</div>
          </section>
        </div>
        <div class="stack">
          <section class="panel">
            <header><h2>Connector</h2></header>
            <div class="pad stack">
              <dl class="facts">
                <dt>Plugin</dt>
                <dd>${row.plugin}, ${row.type}</dd>
                <dt>Topics</dt>
                <dd>${topics ? topicLinks : 'unknown'}</dd>
                ${
                  row.type === 'sink'
                    ? html`<dt>Lag</dt>
                        <dd>
                          ${group ? html`<a href=${`/groups/${encodeURIComponent(group)}`}>${lagOf(row)}</a>` : lagOf(row)}
                        </dd>`
                    : nothing
                }
                ${
                  row.deadLetters
                    ? html`<dt>Dead letters</dt>
                        <dd>${topicLink(row.deadLetters)}</dd>`
                    : nothing
                }
              </dl>
              <div class="bar">
                ${row.state === 'failed' ? toggle : nothing}
                ${own === 'STOPPED' ? nothing : [button('Restart all', 'connector.restart', { all: true }), button('Stop', 'connector.stop')]}
                <a class="btn" href=${withQuery('#connector-removal', { connector })}>Delete</a>
              </div>
            </div>
          </section>
          ${offsetsPanel(connector)} ${notes.map(text => html`<p class="quiet">${text}</p>`)}
        </div>
      </div>`;
  }

  const offsetsPanel = connector =>
    html`<section class="panel">
      <header><h2>Offsets</h2></header>
      <div class="pad stack">
        ${offsets?.total ? pairs(offsets.offsets.map(each => [each.partition, each.offset])) : nothing}
        <p class="quiet">
          ${offsets?.failure ?? (offsets ? `It has committed ${plural(offsets.total, 'offset')}.` : 'They say where the connector goes on.')}
        </p>
        <div class="bar">
          <button class="btn" type="button" @click=${() => showOffsets(connector)}>Show offsets</button>
          <a class="btn" href=${withQuery('#connector-removal', { connector, what: 'offsets' })}>Reset</a>
        </div>
      </div>
    </section>`;

  async function showOffsets(connector) {
    const answer = await call('connector.offsets', { connector }).catch(refused => ({ failure: refused.message }));
    if (query?.connector !== connector) return;
    offsets = answer;
    draw();
  }

  async function command(name, body) {
    const failure = await call(name, body).then(
      done => toast(done.sentence),
      refused => refused.message,
    );
    if (query?.connector !== body.connector) return;
    refusal = failure ?? '';
    load(query);
  }

  load(place.query);
  return {
    change(next) {
      offsets = undefined;
      load(next.query);
    },
    close() {
      asked++;
      query = undefined;
      clearTimeout(timer);
    },
  };
}
