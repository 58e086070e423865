// Transactions in words, from the view `transactions`.
import { count, plural, span } from './format.js';

/** The page of a transaction, by its key: `id:NAME` or `producer:NUMBER`. */
export const addressOfTransaction = key => `/transactions?${key.slice(0, key.indexOf(':'))}=${encodeURIComponent(key.slice(key.indexOf(':') + 1))}`;

/** Shape and word of an open transaction. */
export const wordOf = one => (one.state === 'unknown' ? ['warn', 'unknown'] : one.state === 'orphaned' ? ['warn', 'orphaned'] : one.hanging ? ['warn', 'hanging'] : ['ok', one.state]);

/** The same for one that has ended. */
export const endings = { committed: ['ok', 'committed'], aborted: ['warn', 'aborted'], timed_out: ['warn', 'timed out'], fenced: ['warn', 'fenced'] };

function waiting(groups) {
  const names = Object.keys(groups).filter(name => groups[name] === 'waits').sort();
  return !names.length ? 'No group is blocked yet.' : names.length === 1 ? `${names[0]} is blocked by it.` : `${count(names.length)} groups are blocked by it.`;
}

/** What counts about all transactions, and the rest: `[said, rest]`. `now` is the time of the cluster. */
export function sentence(view, now) {
  const worst = view.rows[view.order[0]];
  if (!worst) return ['No transaction is open.', view.checking ? 'The partitions are being checked for orphaned transactions.' : 'Nothing is held back.'];
  const age = span((now - worst.began) / 1000);
  if (!worst.hanging) return ['No transaction is open for long.', view.open === 1 ? `One is open, for ${age}.` : `${count(view.open)} are open, none for more than ${age}.`];
  const { parts, groups } = view.details[view.order[0]];
  const topics = [...new Set(parts.map(part => part.topic))];
  const held = parts.length ? `It holds back ${plural(worst.held, 'offset')} of ${topics.length === 1 ? topics[0] : plural(topics.length, 'topic')}. ${waiting(groups)}` : 'It holds nothing back.';
  return [`${worst.name} has ${worst.state === 'orphaned' ? 'left' : 'kept'} a transaction open for ${age}.`, held];
}

/** What ending a transaction would do, or why it can't be ended: `[what, rest]`. */
export function outlook(one, now) {
  const silent = one.wrote ? `Its producer has been silent for ${span((now - one.wrote) / 1000)}. ` : '';
  switch (one.state) {
    case 'orphaned': return ['Aborting discards its records.', `${silent}No coordinator knows it, so it never ends by itself.`];
    case 'unknown': return ['It can’t be aborted now.', 'Not all coordinators report, and one of them may be committing it.'];
    case 'committing':
    case 'aborting': return [`It is ${one.state === 'committing' ? 'committed' : 'aborted'} already.`, `It ends as soon as ${plural(one.partitions, 'more partition')} can write its marker.`];
    default: return ['Aborting discards its records.', one.hanging ? `${silent}It times out in ${span((one.began + one.timeout - now) / 1000)}. Aborting it fences its producer.` : 'This page aborts only transactions that hang.'];
  }
}
