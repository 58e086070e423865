// What the page Connectors, its forms and the page of a topic share. A connector can have any name, so it stands in the query.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from './feed.js';
import { sentences, state } from './parts.js';
import { withQuery } from './topic.js';

export const addressOfConnector = connector => withQuery('/connectors', { connector });

export const stateOf = row => state(row.level.toLowerCase(), row.state);

/** The connectors that write or read a topic. They are asked apart from the topic, so a slow worker delays nothing. */
export class TopicConnectors {
  #uses = [];
  #failure = '';
  #isOpen = true;

  constructor(topic, draw) {
    call('topic.connectors', { topic })
      .then(
        answer => (this.#uses = answer.connectors),
        refused => (this.#failure = refused.message),
      )
      .then(() => this.#isOpen && (this.#uses.length || this.#failure) && draw());
  }

  panel() {
    if (!this.#uses.length && !this.#failure) return nothing;
    const row = ({ name, use, connector }) =>
      html`<li>
        <a class="use" href=${addressOfConnector(name)}
          ><span class="full-name"><b>${name}</b> ${use}</span><span class="num">${stateOf(connector)}</span></a
        >
      </li>`;
    return html`<section class="panel">
      <header><h2>Connectors</h2></header>
      ${
        this.#failure
          ? html`<p class="pad quiet">Its connectors are unknown. ${sentences(this.#failure)[0]}</p>`
          : html`<ul class="rows uses">
              ${this.#uses.map(row)}
            </ul>`
      }
    </section>`;
  }

  close() {
    this.#isOpen = false;
  }
}
