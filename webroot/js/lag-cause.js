// Why a group lags: the headline, and a panel that leads to the records at which the group stands.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { count } from './format.js';
import { brief, sentence } from './lag.js';
import { messagesAt } from './messages/query.js';
import { health, manual } from './parts.js';
import { rights } from './rights.js';
import { withQuery } from './topic.js';

const standstills = ['stuck_partition', 'no_commits', 'open_transaction'];
const warnings = [...standstills, 'hot_partition', 'slow_member', 'slow_group', 'unowned_partition'];
const harmless = ['rare_commits', 'aborted_records'];

const lags = group => ['behind', 'falling behind', 'catching up'].includes(group.words);

/** A partition without any commit has no lag, so it can stand still in a group that seems to keep up. */
function isExplained(group) {
  const cause = group.why?.cause;
  if (!group.members || group.unread) return false;
  if (cause === 'never_committed' || group.why?.positions.length) return true;
  return standstills.includes(cause) || (lags(group) && [...warnings, ...harmless].includes(cause));
}

const standstillWords = { stuck_partition: 'stuck', no_commits: 'stands still', open_transaction: 'held back' };

/** For the row of the open group. The other groups aren't watched, so their rows name no cause. */
export const standstillWord = group => (isExplained(group) ? standstillWords[group.why.cause] : undefined);

export function headline(group) {
  const { why } = group;
  if (isExplained(group)) {
    const level = warnings.includes(why.cause) ? 'warn' : undefined;
    return health(level, `${brief(group.group)} ${why.summary}`, why.evidence);
  }
  const [said, rest] = sentence(group);
  const evidence = why && lags(group) && !group.unread ? why.evidence : rest;
  return health(group.unread && 'warn', said, [evidence, group.held].filter(Boolean).join(' '));
}

function position(group, { topic, partition, offset, member }) {
  const skip = withQuery('#skip', { group, topic, p: String(partition), offset: String(offset) });
  return html`<div class="bar">
    <p>
      <b>${brief(topic)}-${partition}, offset ${count(offset)}</b>
      ${member ? html`<span class="quiet small">read by ${brief(member)}</span>` : nothing}
    </p>
    <a class="btn tiny" href=${messagesAt(topic, { p: String(partition), offset: String(offset) })}>Show the record</a>
    ${rights.commands ? html`<a class="btn tiny" href=${skip}>Skip the record …</a>` : nothing}
  </div>`;
}

/** Whether the advice is about a group that has stopped, and not about a lag that may come and go. */
export const isUrgent = ({ why }) => Boolean(why?.positions.length) || standstills.includes(why?.cause);

export function advice(group) {
  const { why } = group;
  if (!why?.advice || !(isExplained(group) || why.positions.length)) return nothing;
  return html`<section class="panel">
    <header><h2>What to do</h2></header>
    <div class="pad reset">
      <p>${why.advice} ${manual('groups#why-does-it-lag')}</p>
      ${why.positions.map(one => position(group.group, one))}
      ${why.cause === 'open_transaction' ? html`<p><a class="btn tiny" href="/transactions">Show transactions</a></p>` : nothing}
    </div>
  </section>`;
}
