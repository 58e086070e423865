// The offsets of one group as a table. The node filters, sorts and pages it.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { count } from './format.js';
import { state } from './parts.js';

const number = value => (value === undefined ? '–' : count(value));

/** The members of a group come a moment after its offsets. */
const hasOwners = group => Object.keys(group.who).length > 0;

/** What stands in the place of an owner. */
export const noOwner = group => (group.members && !hasOwners(group) ? '…' : 'nobody');

/** `address(change)` is that of this page with another query; `topicLink(name)` leads to a topic. */
export function offsets(group, query, address, topicLink) {
  if (!group.found) return html`<p class="pad quiet">No partition matches the filter.</p>`;
  const owner = row => row.member || (group.unread && hasOwners(group) ? state('warn', 'nobody') : noOwner(group));
  const sorts = (by, name, kind, direction) => html`<th class=${kind} aria-sort=${(query.by ?? '') === by ? direction : nothing}><a href=${address({ by, p: '' })}>${name}</a></th>`;
  return html`<div class="scroll"><table class="offsets"><thead><tr>${sorts('', 'Topic', '', 'ascending')}<th class="num">Partition</th>
      <th class="num">${group.type === 'share' ? 'Start' : 'Committed'}</th><th class="num">Log end</th>${sorts('lag', 'Lag', 'num', 'descending')}<th>Owner</th></tr></thead>
    <tbody>${group.order.map(key => group.rows[key]).map(row => html`<tr><td class="full-name">${topicLink(row.topic)}</td><td class="num">${row.partition}</td>
      <td class="num">${number(row.offset)}</td><td class="num">${number(row.end)}</td><td class="num"><b>${number(row.records)}</b></td><td class="full-name">${owner(row)}</td></tr>`)}</tbody></table></div>`;
}
