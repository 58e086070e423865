// The picture of the cluster: controllers above, brokers below with what each has of the partitions.
import { html, svg, nothing } from '/lib/lit-html/lit-html.js';
import { chaos, remaining } from '../dock.js';
import { now } from '../feed.js';
import { ago, count, plural, short, size } from '../format.js';
import { gap, isRestricted } from '../gaps.js';
import { breakable, css, empty, manual, ring, state } from '../parts.js';
import { bootstrap } from '../shell.js';
import { openMenu } from '../menu.js';
import { shellCommand } from '../shell-command.js';

/** By the letters of the view: class of the cell, and what it means. */
const copies = {
  L: ['lead', 'leader'], f: ['', 'follower, in sync'], s: ['stale', 'catching up'], x: ['gone', 'offline'], '-': ['none', 'no replica here'],
};
const MOST_IN_ROW = 3;

const faultOf = (node, role) => Object.values(chaos.faults).find(fault => fault.node === node && (fault.role ?? role) === role);

/** Word of a node's state; one without news says how it was, and since when that is old. */
export const condition = node => state(node.level, node.since ? `${node.word}, ${ago((now() - node.since) / 1000)} ago` : node.word);

const cell = (topic, index, letter) => html`<span class="cell ${copies[letter][0]}" title="${topic}-${index}: ${copies[letter][1]}">${index}</span>`;

/** Topics keep their places when one is created or deleted. */
const byName = topics => Object.entries(topics).sort(([a], [b]) => (a < b ? -1 : 1));

function topicMap(name, topic) {
  if (topic.cells !== undefined) return html`<div><h3>${breakable(name)}</h3><div class="cells">${[...topic.cells].map((letter, index) => cell(name, index, letter))}</div></div>`;
  const all = topic.leads + topic.follows;
  const unwell = Object.entries(topic.unwell);
  return html`<div class="tbar"><h3>${breakable(name)}</h3><span class="split" title="leads ${topic.leads}, follows ${topic.follows}" ${css({ '--x': all ? topic.leads / all : 0 })}>${all ? html`<i></i>` : nothing}</span><span class="n">${count(all)}</span>
    ${unwell.length ? html`<div class="cells">${unwell.map(([index, letter]) => cell(name, index, letter))}${topic.more ? html`<span class="small quiet">+${count(topic.more)}</span>` : nothing}</div>` : nothing}</div>`;
}

/** A node that has not reported has no rate. */
const rate = bytes => bytes === undefined ? '–' : html`<b>${size(bytes)}</b>/s`;

function rates(node, fault) {
  if (fault) {
    const rest = remaining(fault);
    return html`${ring(rest)}<span>${Number.isFinite(rest.left) ? html`ends in <b>${Math.ceil(rest.left)}</b> s` : 'until you undo it'}</span>`;
  }
  return html`<span>in ${rate(node.in)}</span><span>out ${rate(node.out)}</span>`;
}

const address = text => text.startsWith(':') ? location.hostname + text : text;

function broker([id, node]) {
  const fault = node.level === 'fault' ? faultOf(node.node, 'broker') : undefined;
  const out = node.level === 'fault' || node.level === 'bad';
  const sum = out && !node.leads ? 'serves nothing' : `leads ${count(node.leads)}, follows ${count(node.follows)}`;
  return html`<div class="node ${node.level === 'fault' ? 'down' : node.level === 'bad' ? 'away' : ''}" data-node=${id} tabindex="0" role="button" aria-haspopup="menu">
    <div class="top"><div><b>Broker ${id}</b><span class="small quiet addr">${address(node.address)}</span></div>${condition(node)}</div>
    ${gap('internals') ? nothing : html`<div class="io">${rates(node, fault)}</div>`}
    ${Object.keys(node.topics).length ? html`<div class="map">${byName(node.topics).map(([name, topic]) => topicMap(name, topic))}</div>` : nothing}
    <div class="small quiet sum">${sum}</div>
  </div>`;
}

/** One row for a broker of a large cluster. */
function row([id, node]) {
  const unwell = Object.entries(node.topics).flatMap(([name, topic]) => Object.entries(topic.unwell ?? {}).map(([index, letter]) => [name, index, letter]));
  return html`<div class="node slim ${node.level === 'fault' ? 'down' : node.level === 'bad' ? 'away' : ''}" data-node=${id} tabindex="0" role="button" aria-haspopup="menu">
    <b>Broker ${id}</b>${condition(node)}<span class="small quiet wide">in ${rate(node.in)}, out ${rate(node.out)}</span><span class="small quiet sum">leads ${count(node.leads)}, follows ${count(node.follows)}</span>
    ${unwell.length ? html`<span class="cells">${unwell.slice(0, 12).map(([name, index, letter]) => cell(name, index, letter))}</span>` : nothing}</div>`;
}

function controller([id, node], term) {
  const what = node.level === 'fault' || node.level === 'bad' || node.since
    ? `${node.word}${node.since ? `, ${ago((now() - node.since) / 1000)} ago` : ''}`
    : node.leads ? `active${term ? `, term ${count(term)}` : ''}` : node.behind === undefined ? 'voter' : `voter, lag ${short(node.behind)}`;
  return html`<button class="ctl ${node.leads ? 'leads' : ''} ${node.level === 'fault' ? 'down' : node.level === 'ok' || node.level === 'info' || node.level === 'warn' && !node.since ? '' : 'away'}" type="button" data-ctl=${id} aria-haspopup="menu">
    <span class="disc" aria-hidden="true">${node.leads ? '★' : id}</span><span><b>Controller ${id}</b><span class="what">${what}</span></span></button>`;
}

/** Lines from the leading controller to the brokers, where all stand in one row. */
function wires(controllers, brokers) {
  const leader = controllers.findIndex(([, node]) => node.leads);
  if (leader < 0 || brokers.length > MOST_IN_ROW || controllers.length > MOST_IN_ROW) return html`<div class="gap"></div>`;
  const at = (index, of) => 600 * (index + 0.5) / of;
  const from = at(leader, controllers.length), ends = brokers.map((_, index) => at(index, brokers.length));
  return html`<svg class="wires" viewBox="0 0 600 34" preserveAspectRatio="none" aria-hidden="true">${svg`<path d="M${from} 0V17M${Math.min(from, ...ends)} 17H${Math.max(from, ...ends)}"/>
    ${brokers.map(([, node], index) => svg`<path class=${node.level === 'fault' ? 'cut' : node.level === 'bad' ? 'cut away' : ''} d="M${ends[index]} 17V34"/>`)}`}</svg>`;
}

function pressed(event, view) {
  const element = event.target.closest('[data-node], [data-ctl]');
  if (!element) return;
  const role = element.dataset.node ? 'broker' : 'controller';
  const id = element.dataset.node ?? element.dataset.ctl;
  const node = (role === 'broker' ? view.brokers : view.controllers)[id];
  openMenu(element, { node: node.node, name: `${role} ${id}`, role, leads: role === 'controller' && node.leads, owned: node.owned });
}

function moved(event, view) {
  if ((event.key === 'Enter' || event.key === ' ') && event.target.dataset.node) {
    event.preventDefault();
    pressed(event, view);
    return;
  }
  const nodes = [...event.currentTarget.querySelectorAll('[data-ctl], [data-node]')];
  const at = nodes.indexOf(event.target);
  if (at < 0) return;
  const here = nodes[at].getBoundingClientRect(), middle = box => box.left + box.width / 2;
  const below = box => event.key === 'ArrowDown' ? box.top >= here.bottom - 1 : box.bottom <= here.top + 1;
  let next;
  if (event.key === 'ArrowRight') next = nodes[at + 1];
  else if (event.key === 'ArrowLeft') next = nodes[at - 1];
  else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    const far = one => {
      const box = one.getBoundingClientRect();
      return Math.abs(box.top - here.top) * 10 + Math.abs(middle(box) - middle(here));
    };
    next = nodes.filter(one => below(one.getBoundingClientRect())).sort((a, b) => far(a) - far(b))[0];
  } else return;
  event.preventDefault();
  next?.focus();
}

const legend = html`<div class="legend">
  <span><i class="cell lead"></i>leader</span><span><i class="cell"></i>follower, in sync</span>
  <span><i class="cell stale"></i>follower, catching up</span><span><i class="cell gone"></i>offline</span></div>`;

/** The picture, from the view `now`. */
export function topology(view) {
  const brokers = Object.entries(view.brokers), controllers = Object.entries(view.controllers);
  const rows = view.detail === 'rows';
  return html`<div class="topo" @click=${event => pressed(event, view)} @keydown=${event => moved(event, view)}>
    <div class="quorum" ${css({ '--n': Math.min(controllers.length, 5) || 1 })}>${controllers.map(one => controller(one, view.term))}</div>
    ${rows ? html`<div class="gap"></div>` : wires(controllers, brokers)}
    <div class="nodes ${rows ? 'slims' : ''}" ${css({ '--n': Math.min(brokers.length, MOST_IN_ROW) || 1 })}>${brokers.map(rows ? row : broker)}</div>
    ${view.topics || isRestricted() ? legend : empty('No topic yet.', 'Create one here, or send a first record from a terminal:', shellCommand`echo hello | kcat -b ${bootstrap()} -t first -P`, html`<a class="btn main" href="#create">Create topic</a>${manual('getting-started#write-and-read-a-topic')}`)}
    ${view.moreTopics && !rows ? html`<p class="small quiet more"><a href="/topics">${plural(view.moreTopics, 'more topic')}</a></p>` : nothing}
  </div>`;
}
