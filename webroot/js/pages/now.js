// Is the cluster well, what moves, who is behind, what has changed?
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { keep } from '../app.js';
import { chaos } from '../dock.js';
import { watch } from '../feed.js';
import { plural, short, span } from '../format.js';
import { gap } from '../gaps.js';
import { css, empty, gapNotes, happened, health, linked, manual, newRows, state } from '../parts.js';
import { bootstrap } from '../shell.js';
import { isHeld, SteadyRows } from '../steady.js';
import { partitions } from '../now/partitions.js';
import { topology } from '../now/topology.js';
import { traffic } from '../now/traffic.js';
import { shellCommand } from '../shell-command.js';

export const title = 'Now';

const laggard = group => html`<li><a class="lagrow" href="/groups/${encodeURIComponent(group.group)}"><b>${group.group}</b><span class="t">${group.behindMs === undefined ? '–' : span(group.behindMs / 1000)}</span>
  ${state(group.level, group.word)}<span class="small">${group.records === undefined ? '' : `${short(group.records)} ${group.records === 1 ? 'offset' : 'offsets'}`}</span></a></li>`;

export function open(main, { query }) {
  const steadyGroups = new SteadyRows(), steadyEvents = new SteadyRows();
  let view, table, asTable = query.table !== undefined, closeTable = () => {};

  function watchTable(page) {
    closeTable();
    closeTable = watch('partitions', { page }, state => {
      table = state;
      draw();
    });
  }

  function toggle() {
    asTable = !asTable;
    keep({ table: asTable ? '1' : '' });
    if (asTable) {
      main.style.setProperty('--picture', `${main.querySelector('.topo').offsetHeight}px`); // The page keeps its height.
      watchTable(0);
    } else {
      closeTable();
      table = undefined;
    }
    draw();
  }

  const anyTopic = () => Object.values(view.brokers).flatMap(broker => Object.keys(broker.topics)).find(name => name !== '_schemas');

  const awaitsReports = () => !gap('internals') && Object.values(view.brokers).every(broker => broker.in === undefined);

  function draw() {
    if (!view) return;
    const { level, said, rest, group, topic } = view.health;
    // Rows stay where they are while somebody points at them.
    const groups = steadyGroups.arrange(Object.values(view.groups), group => group.group, isHeld(main.querySelector('#behind')));
    const events = steadyEvents.arrange(view.events, event => `${event.at} ${event.text}`, isHeld(main.querySelector('#events')));
    render(html`
      <section class="hero">
        ${health(level, linked(said, { group, topic }), html`${linked(rest, { group, topic })} ${view.health.manual ? manual(view.health.manual, 'What to do') : nothing}`)}
        <div class="bar actions"><a class="btn" href="#create">Create topic</a><a class="btn" href="#send">Send message</a>${chaos.allowed ? html`<a class="btn break" href="/chaos">Break something</a>` : nothing}</div>
      </section>
      ${gapNotes('quorum', 'offsets', 'groups')}
      ${gap('internals') ? nothing : traffic(view.traffic)}
      <div class="cols">
        <section class="panel">
          <header><h2>Cluster</h2><span class="quiet small">${view.partitions ? `${plural(view.partitions, 'partition')}${view.copies ? `, ${view.copies === 1 ? 'one replica' : `${view.copies} replicas`} each` : ''}` : nothing}</span>
            <button class="btn bare tiny push" type="button" data-table aria-pressed=${asTable} @click=${toggle}>${asTable ? 'Picture' : 'Table'} <kbd>T</kbd></button></header>
          ${asTable ? partitions(table, watchTable) : topology(view)}
        </section>
        <div class="stack fit">
          <section class="panel"><header><h2>Furthest behind</h2><a class="push small quiet" href="/groups">All groups</a></header>
            ${groups.length ? html`<ul class="rows" id="behind" ${css({ '--n': groups.length })}>${groups.map(laggard)}</ul>`
              : gap('groups') ? html`<p class="pad quiet">Not known.</p>` : view.allGroups ? html`<p class="pad quiet">No group has members at the moment.</p>`
              : awaitsReports() ? html`<p class="pad quiet">No broker has reported its groups yet.</p>` : empty('No group reads yet.', 'Start a consumer with this address:', shellCommand`kcat -b ${bootstrap()} -G first-group ${anyTopic() ?? 'first'}`, manual('getting-started#continue-as-a-consumer-group'))}</section>
          <section class="panel"><header><h2>What changed</h2>${newRows(steadyEvents, draw)}<a class="push small quiet" href="/events">All events</a></header>
            ${events.length ? html`<ul class="rows" id="events">${events.map(happened)}</ul>` : html`<p class="pad quiet">No event so far.</p>`}</section>
        </div>
      </div>
      ${gap('internals') ? html`<p class="quiet small">Brokers don’t tell clients their byte rates and latency.  ${manual('dashboard#for-any-kafka-cluster')}</p>` : nothing}`, main);
  }

  const close = watch('now', {}, state => {
    view = state;
    draw();
  });
  if (asTable) watchTable(0);
  return () => {
    close();
    closeTable();
  };
}
