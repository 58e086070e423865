// The rebalances of a group: the latest step by step, the earlier ones folded.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { repeat } from '/lib/lit-html/directives/repeat.js';
import { now } from './feed.js';
import { ago, count, moment, plural, span } from './format.js';
import { gap } from './gaps.js';
import { timeAgo } from './parts.js';

/** A shorter wait explains nothing. */
const NOTICED_MS = 100;

const step = (ms, text) => html`<li><time>${ms === undefined ? '' : span(ms / 1000)}</time><span>${text}</span></li>`;
const who = member => `${member.name} at ${member.host}`;
const since = story => ago(Math.max(0, now() - story.began) / 1000);

/** Names of members keep their spelling. */
const said = cause => `${cause.member ? cause.text : cause.text[0].toUpperCase() + cause.text.slice(1)}.`;

function causes(story) {
  const more = story.numCauses - story.causes.length;
  return html`${story.causes.map(cause => step(cause.afterMs, said(cause)))}${more ? step(undefined, `And ${plural(more, 'more cause')}.`) : nothing}`;
}

function finished(story) {
  const { moves, slowest } = story;
  const members = story.membersBefore === story.membersAfter ? plural(story.membersAfter, 'member') : `${plural(story.membersAfter, 'member')}, ${count(story.membersBefore)} before`;
  return html`<ol class="why">${causes(story)}
    ${slowest?.waitedMs >= NOTICED_MS ? step(undefined, `The longest wait was for ${who(slowest)}: ${span(slowest.waitedMs / 1000)}.`) : nothing}
    ${step(story.durationMs, html`<b>${story.type === 'classic' ? 'Generation' : 'Epoch'} ${story.epoch}: ${members}${moves ? `; ${moves.text}` : ''}.</b>
      ${moves?.listed.map(move => html`<span class="moved small">${move.text}</span>`)}${moves?.unlisted ? html`<span class="moved small">and ${count(moves.unlisted)} more</span>` : nothing}`)}</ol>`;
}

function underWay(story) {
  const more = story.numAwaited - story.awaited.length;
  const waiting = story.awaited.length ? `Waiting for ${story.awaited.map(who).join(', ')}${more ? ` and ${count(more)} more` : ''}.` : 'Waiting for the next assignment.';
  return html`<ol class="why">${causes(story)}${step(now() - story.began, html`<b>${waiting}</b>`)}</ol>`;
}

const folded = story => html`<details class="earlier"><summary><time>${since(story)} ago</time><span>${said(story.causes[0])}</span><span class="t">${span(story.durationMs / 1000)}</span></summary><p class="began quiet small">Began at ${moment(story.began)}</p>${finished(story)}</details>`;

/** The panel, from the group's history; nothing while the coordinator remembers no rebalance. */
export function rebalances(history) {
  const latest = history?.underWay ?? history?.rebalances[0];
  if (!latest) return gap('internals') ? html`<p class="quiet small">Only the page of a Gofka node tells why a group has rebalanced, and warns of unread partitions.</p>` : nothing;
  const earlier = history.rebalances.slice(history.underWay ? 0 : 1);
  return html`<section class="panel stories"><header><h2>${history.underWay ? 'Rebalance under way' : 'Last rebalance'}</h2><span class="quiet small push">${timeAgo(latest.began, ' ago')}</span></header>
    ${history.underWay ? underWay(latest) : finished(latest)}${repeat(earlier, story => `${story.began} ${story.epoch}`, folded)}</section>`;
}
