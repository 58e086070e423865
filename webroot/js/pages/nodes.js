// All nodes, and one of them: what it does, what it needs, and who is connected to it.
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { go, keep } from '../app.js';
import { chaos } from '../dock.js';
import { now, watch } from '../feed.js';
import { ago, count, plural, short, size, span } from '../format.js';
import { gap } from '../gaps.js';
import { Moves, planning } from '../moves.js';
import { css, gapNotes, health, loading, meter, note, state } from '../parts.js';
import { setAsidePanel, setAsideSummary } from '../set-aside.js';
import { Settings } from '../settings.js';

export const title = 'Nodes';

/** The used part of a disk from which the doctor and the alerts warn too. */
const SCARCE = 0.85;

/** Who sends requests of a kind; the others come from all clients. */
const senders = {
  Produce: 'producers', Fetch: 'consumers', InitProducerId: 'producers', AddPartitionsToTxn: 'producers', EndTxn: 'producers',
  OffsetCommit: 'consumers', OffsetFetch: 'consumers', Heartbeat: 'consumers', JoinGroup: 'consumers', SyncGroup: 'consumers', LeaveGroup: 'consumers',
  ConsumerGroupHeartbeat: 'consumers', ListOffsets: 'consumers', FindCoordinator: 'consumers',
};

const pathOf = name => `/nodes/${encodeURIComponent(name)}`;
const condition = node => state(node.level, node.since ? `${node.word}, ${ago((now() - node.since) / 1000)} ago` : node.word);
const upFor = node => node.startedAt === undefined ? '–' : span((now() - node.startedAt) / 1000);
const kind = node => node.broker ? 0 : 1;
const inOrder = nodes => Object.entries(nodes).sort(([, a], [, b]) => kind(a) - kind(b) || a.id - b.id);
const used = (total, free) => 1 - free / total;

/** For the figures that only a node's own report has. */
const ifReported = markup => (gap('internals') ? nothing : markup);

const row = chosen => ([name, node]) => html`<tr aria-selected=${name === chosen} @click=${event => event.target.closest('a') || go(pathOf(name))}>
  <td class=${node.broker || node.controller ? nothing : 'full-name'}><a href=${pathOf(name)}>${node.name}</a>${node.leads ? html` <span title="active controller">★</span>` : nothing}</td><td>${condition(node)}${node.keptFolders ? html`<br>${state('warn', 'records set aside')}` : nothing}</td>${ifReported(html`<td class="wider">${upFor(node)}</td>
  <td class="wider">${node.heapMax ? html`${meter(node.heapUsed / node.heapMax)} ${size(node.heapUsed)}` : '–'}</td>`)}
  <td class="ax">${node.diskSize ? html`${meter(used(node.diskSize, node.diskFree), { long: true, warn: used(node.diskSize, node.diskFree) > SCARCE })} ${Math.round(100 * used(node.diskSize, node.diskFree))}${'\u00a0'}%` : '–'}</td>
  ${ifReported(html`<td class="num wide">${node.requests === undefined ? '–' : count(node.requests)}</td><td class="num wider">${node.connections === undefined ? '–' : count(node.connections)}</td>`)}</tr>`;

/** From 0 to 1 s, logarithmic. */
const along = ms => Math.min(1, Math.log10(1 + ms / 0.1) / Math.log10(1 + 1000 / 0.1));
const brief = ms => ms < 10 ? ms.toFixed(1) : short(ms);

function requests(apis) {
  const first = name => ['Produce', 'Fetch'].indexOf(name) + 1 || 3;
  const all = Object.entries(apis).sort(([a], [b]) => first(a) - first(b) || (a < b ? -1 : 1));
  if (!all.length) return html`<p class="pad quiet">There was no request in the last seconds.</p>`;
  return html`<div class="plags reqs"><div class="window" role="region" tabindex="0" aria-label="Requests by API"><div class="axis">${[[0, '0'], [1, '1 ms'], [10, '10 ms'], [100, '100 ms'], [1000, '1 s']].map(([ms, text]) => html`<span ${css({ '--x': along(ms) })}>${text}</span>`)}</div>
    ${all.map(([name, { rate, errors, p50, p99 }]) => html`<div class="plag"><b>${name}</b><span class="small">${errors ? html`<span class="state warn">${brief(errors)} errors/s</span>` : senders[name] ?? 'all clients'}</span>
      ${p99 === undefined ? html`<div class="range off"></div>` : html`<div class="range" ${css({ '--a': along(p50), '--b': along(p99) })} title="median ${brief(p50)} ms, p99 ${brief(p99)} ms"><i></i><span class="sr">median ${brief(p50)} ms, p99 ${brief(p99)} ms</span></div>`}
      <span class="t">${brief(rate)}</span></div>`)}</div>
    <p class="small quiet hint">A bar shows the latency from the median to the 99th percentile, and the number is requests a second. The time of a fetch includes its wait for new records.</p></div>`;
}

function role(node) {
  const parts = [];
  if (node.broker) parts.push(`broker, leads ${plural(node.partitionsLed, 'partition')}, follows ${count(node.partitionsFollowed)}`);
  if (node.controller) parts.push(node.leads ? `active controller in term ${count(node.term)}` : 'standby controller');
  return parts.join('; ') || 'shows the dashboard';
}

const fact = (name, value) => value === undefined || value === '' ? nothing : html`<dt>${name}</dt><dd>${value}</dd>`;

function damage(report) {
  if (!report) return 'unknown: the broker does not report it';
  if (report.replicas) return html`${state('bad', `in ${plural(report.replicas, 'replica')}`)} <span class="code">gofka scrub --status</span> names the offsets.`;
  return report.repaired ? `none known; ${plural(report.repaired, 'range')} repaired since the start` : 'none known';
}

const facts = (name, node) => html`<dl class="facts">
  ${fact('Role', role(node))}${fact('Name', name)}${fact('Listener', node.address?.replace(/^:/, `${location.hostname}:`))}${fact('Inter-node', node.peers)}
  ${fact('Version', node.version && `Gofka ${node.version}`)}${fact('Process id', node.pid && String(node.pid))}${fact('Uptime', node.startedAt && upFor(node))}
  ${fact('CPU', node.cpu === undefined ? undefined : `${node.cpu.toFixed(2)} cores`)}${fact('Heap', node.heapMax && `${size(node.heapUsed)} of ${size(node.heapMax)}`)}
  ${Object.entries(node.disks).map(([path, disk]) => html`<dt>Log directory</dt><dd><span class="code">${path}</span><br>${disk.offline ? state('bad', 'offline') : html`${size(disk.used)} of records<br>${disk.size ? `${size(disk.free)} of ${size(disk.size)} free` : 'free space unknown'}`}</dd>`)}
  ${node.broker ? ifReported(fact('Set aside', setAsideSummary(node.setAside))) : nothing}
  ${node.broker ? ifReported(fact('Damage', damage(node.damage))) : nothing}
  ${gap('internals') ? fact('Load', 'unknown: nodes don’t tell clients about requests, connections and memory') : nothing}
  ${node.lost ? html`<dt>No answer</dt><dd>${node.lost}</dd>` : nothing}</dl>`;

function connections({ clients, connections: open }) {
  const all = Object.entries(clients);
  return html`<section class="panel"><header><h2>Connections</h2><span class="quiet small">${all.length ? 'with the most traffic' : nothing}</span></header>
    <div class="scroll window clients" role="region" tabindex="0" aria-label="Connections"><table class="glist steady dense plain"><thead><tr><th>Client</th><th>Software</th><th class="wider">From</th><th class="num wide">Bytes in</th><th class="num wide">Bytes out</th><th class="num wide">Age</th></tr></thead>
    <tbody>${all.length ? all.map(([, one]) => html`<tr><td class="full-name">${one.client || 'no client id'}</td><td>${one.software || '–'}</td><td class="wider">${one.address}</td><td class="num wide">${size(one.in)}/s</td><td class="num wide">${size(one.out)}/s</td><td class="num wide">${span((now() - one.since) / 1000)}</td></tr>`)
      : html`<tr><td colspan="2" class="quiet">${open ? 'Loading the connections.' : 'No client is connected.'}</td></tr>`}</tbody></table></div></section>`;
}

/** What clients measure themselves, if a subscription asks them to push it. */
function pushed(clients) {
  const all = Object.values(clients);
  if (!all.length) return nothing;
  const ms = value => value === undefined ? '–' : `${value} ms`;
  return html`<section class="panel"><header><h2>Client metrics</h2><span class="quiet small">measured by the clients; all values are in /metrics</span></header>
    <div class="scroll"><table class="glist dense plain"><thead><tr><th>Client</th><th class="wider">From</th><th class="num">Request latency</th><th class="num wide">Time in queue</th><th class="num wide">Largest lag</th><th class="num wide">Values</th></tr></thead>
    <tbody>${all.map(one => html`<tr><td class="full-name">${one.client || 'no client id'}</td><td class="wider">${one.address}</td><td class="num">${ms(one.latencyMs)}</td><td class="num wide">${ms(one.queueMs)}</td><td class="num wide">${one.lag === undefined ? '–' : count(one.lag)}</td><td class="num wide">${count(one.series)}</td></tr>`)}</tbody></table></div></section>`;
}

function detail(name, node) {
  if (!node) return html`<section class="panel">${loading(6)}</section>`;
  if (!node.known) return note('warn', `There is no node ${name}.`, 'It may have left the cluster. Choose one from the list.');
  return html`${setAsidePanel(node.id, node.setAside)}<div class=${gap('internals') ? 'stack' : 'cols'}>
      ${ifReported(html`<section class="panel"><header><h2>${node.name}</h2><span class="quiet small">requests by API</span></header>${node.apis ? requests(node.apis) : html`<p class="pad quiet">The node does not answer.</p>`}</section>`)}
      <section class="panel"><header class="wraps"><h2>${gap('internals') ? node.name : 'This node'}</h2>${node.broker && !gap('moves') ? html`<a class="btn tiny push" href=${planning('balance', { drain: node.id })}>Drain</a>` : nothing}${(node.broker || node.controller) && !gap('moves') ? html`<a class="btn tiny ${node.broker ? '' : 'push'}" href="#remove?node=${node.id}">Remove</a>` : nothing}${chaos.allowed ? html`<a class="btn break tiny ${node.broker || node.controller ? '' : 'push'}" href="/chaos?node=${encodeURIComponent(name)}">Break</a>` : nothing}</header><div class="pad own">${facts(name, node)}</div></section>
    </div>
    ${node.clients ? connections(node) : nothing}
    ${node.pushed ? pushed(node.pushed) : nothing}`;
}

export function open(main, { params, query }) {
  let list, node, chosen, closeNode = () => {}, settings, settingsOf, settingsAt, ofAll = query.settings === 'all';
  const moves = new Moves(draw);

  /** Of the chosen broker or of all; they are read again when the state of that node changes. */
  function configuration() {
    const one = list.nodes[chosen], broker = one?.broker && !ofAll ? String(one.id) : 'all';
    if (broker !== settingsOf) {
      settings?.close();
      settings = new Settings({ broker }, draw);
    } else if (one?.word !== settingsAt) settings.load();
    [settingsOf, settingsAt] = [broker, one?.word];
    const button = (all, text) => html`<button type="button" aria-pressed=${all === (broker === 'all')} @click=${() => { ofAll = all; keep({ settings: all ? 'all' : '' }); draw(); }}>${text}</button>`;
    return html`<div class="cols">${settings.panel(html`<div class="seg push">${one?.broker ? button(false, one.name) : nothing}${button(true, 'All brokers')}</div>`)}<div class="stack beside">${settings.difference()}</div></div>`;
  }

  function choose(name) {
    if (name === chosen) return;
    chosen = name;
    node = undefined;
    closeNode();
    closeNode = watch('node', { node: name }, state => {
      node = state;
      draw();
    });
  }

  function draw() {
    if (!list) return;
    const nodes = inOrder(list.nodes);
    if (!chosen && nodes.length) choose(nodes[0][0]);
    render(html`<section class="hero">${health(undefined, list.said, list.rest)}
        ${gap('moves') ? nothing : html`<div class="bar actions"><a class="btn" href=${planning('leaders')}>Elect preferred leaders</a><a class="btn" href=${planning('balance')}>Balance</a></div>`}</section>
      ${gapNotes('quorum', 'sizes')}
      ${moves.panel()}
      <section class="panel"><div class="scroll"><table class="glist nodelist"><thead><tr><th>Node</th><th>State</th>${ifReported(html`<th class="wider">Uptime</th><th class="wider">Heap</th>`)}<th class="ax">Disk</th>${ifReported(html`<th class="num wide">Requests a second</th><th class="num wider">Connections</th>`)}</tr></thead>
        <tbody>${nodes.map(row(chosen))}</tbody></table></div></section>
      ${chosen ? detail(chosen, node) : nothing}
      ${configuration()}`, main);
  }

  if (params.node) choose(params.node);
  const closeList = watch('nodes', {}, state => {
    list = state;
    draw();
  });
  return {
    close() {
      closeList();
      closeNode();
      moves.close();
      settings?.close();
    },
    change({ params, query: next }) {
      ofAll = next.settings === 'all';
      if (params.node) choose(params.node);
      draw();
    },
  };
}
