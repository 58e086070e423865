// The controllers' quorum: who leads, how far each one has the metadata log, and the last elections.
import { html, render, nothing } from '/lib/lit-html/lit-html.js';
import { chaos } from '../dock.js';
import { now, watch } from '../feed.js';
import { ago, count, span } from '../format.js';
import { css, happened, health, note, timeAgo } from '../parts.js';

export const title = 'Raft';

/** So many entries are drawn one by one. */
const DRAWN = 26;
const OLDEST = 10_000;

/** An axis with entries instead of seconds: the end on the left, older ones on the right. */
const far = entries => Math.min(1, Math.log10(1 + Math.max(0, entries)) / Math.log10(1 + OLDEST));

const roles = { leader: 'leader', follower: 'follower', candidate: 'candidate', pre_candidate: 'prospective', failed: 'stopped by an error' };

function what(node, reads) {
  if (node.since) return `${node.word}, ${ago((now() - node.since) / 1000)} ago`;
  if (node.level === 'fault') return `${node.word}, on purpose`;
  if (node.level === 'bad') return node.word;
  return node.leads ? 'leader' : reads ? 'observer' : roles[node.state] ?? 'follower';
}

function belt(node, end, commit) {
  if (node.end === undefined) return html`<div class="belt"></div>`;
  const behind = Math.max(0, end - node.end), first = node.snapshot > 0 ? end - node.snapshot : end;
  const entries = Array.from({ length: DRAWN }, (_, back) => back).filter(back => back >= behind && back < Math.max(first, behind + 1) && end - 1 - back >= 0);
  return html`<div class="belt" ${css({ '--s': far(first) })}>${first > DRAWN ? html`<i class="has"></i>` : nothing}
    ${entries.map(back => html`<i class="rec ${end - back > commit ? 'hollow' : ''}" ${css({ '--x': far(back).toFixed(4) })}></i>`)}
    ${end - commit < OLDEST ? html`<i class="hw" ${css({ '--x': end > commit ? far(end - commit - 0.5) : -0.012 })}></i>` : nothing}
    ${node.snapshot > 0 ? html`<i class="flag" title="snapshot of the entries before ${count(node.snapshot)}">S</i>` : nothing}</div>`;
}

const voter = (node, { end, commit, reads }) => html`<div class="voter ${node.level === 'fault' ? 'out' : node.since || node.level === 'bad' ? 'away' : ''}">
  <span class="disc ${node.leads ? 'star' : ''}">${node.leads ? '★' : node.id}</span><div><b>${node.name}</b><span class="small">${what(node, reads)}</span></div>${belt(node, end, commit)}
  <span class="num t">${node.end === undefined ? '–' : count(node.end)}</span><span class="num">${node.commit === undefined ? '–' : count(node.commit)}</span><span class="num">${node.snapshot ? count(node.snapshot) : '–'}</span></div>`;

function log(view) {
  const byId = nodes => Object.values(nodes).sort((a, b) => a.id - b.id);
  const leader = Object.values(view.voters).find(node => node.leads);
  const place = { end: view.end, commit: leader?.commit ?? Math.max(0, ...Object.values(view.voters).map(node => node.commit ?? 0)) };
  const observers = byId(view.observers);
  return html`<div class="raft"><div class="voter head"><span></span><span></span><div class="axis">${[[0, 'end'], [10, '10 back'], [100, '100'], [1000, '1,000'], [OLDEST, '10,000']].map(([entries, text]) => html`<span ${css({ '--x': far(entries) })}>${text}</span>`)}</div>
      <span class="num">Log end</span><span class="num">Committed</span><span class="num">Snapshot</span></div>
    ${byId(view.voters).map(node => voter(node, place))}
    ${observers.length ? html`<div class="voter rule"></div>${observers.map(node => voter(node, { ...place, reads: true }))}` : nothing}</div>`;
}

const election = one => html`<li><span class="no">${one.term}</span><div><b>${one.name} was elected.</b> <span class="quiet">${one.why}</span></div>
  <span class="num small quiet">${one.ms ? html`${span(one.ms / 1000)} without a leader<br>` : nothing}${timeAgo(one.at, ' ago')}</span></li>`;

export function open(main) {
  return watch('raft', {}, view => {
    const leader = Object.entries(view.voters).find(([, node]) => node.leads)?.[0];
    render(html`<section class="hero">${health(undefined, view.said, view.rest)}
        <div class="bar actions">${chaos.allowed ? html`<a class="btn break" href="/chaos${leader ? `?node=${encodeURIComponent(leader)}` : ''}">Break a controller</a>` : nothing}</div></section>
      ${view.known ? nothing : note('warn', 'No controller has reported yet.', 'This page fills with the first report.')}
      <section class="panel"><header><h2>The metadata log</h2><span class="quiet small">each node’s log, in offsets before the leader’s log end</span></header>
        ${log(view)}
        <div class="legend in"><span><i class="rec"></i>committed by a majority</span><span><i class="rec hollow"></i>not committed yet</span><span><i class="hwkey"></i>high watermark</span><span><i class="flag">S</i>snapshot, which replaces older entries</span></div></section>
      <div class="cols">
        <section class="panel"><header><h2>Elections</h2></header>${view.elections.length ? html`<ol class="terms">${view.elections.map(election)}</ol>` : html`<p class="pad quiet">None since the controllers started.</p>`}</section>
        <section class="panel"><header><h2>What changed</h2><a class="push small quiet" href="/events">All events</a></header>${view.events.length ? html`<ul class="rows">${view.events.map(happened)}</ul>` : html`<p class="pad quiet">No event so far.</p>`}</section>
      </div>`, main);
  });
}
