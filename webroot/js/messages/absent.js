// Why records are not in the list.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { now } from '../feed.js';
import { ago, count, plural } from '../format.js';
import { gap } from '../gaps.js';
import { empty, manual, note, sentences } from '../parts.js';
import { bootstrap } from '../shell.js';
import { sendButton } from '../topic.js';
import { addressOfTransaction } from '../transaction.js';
import { isFiltered, isTail, looks, messagesAt } from './query.js';
import { shellCommand } from '../shell-command.js';

const MOST_NAMED = 10;

/** Producers that commit several times a second always have a transaction open. */
const LONG_OPEN_MS = 5_000;

/** “Partition 3 has no leader.” */
const withoutLeader = offline => (offline.length === 1 ? `Partition ${offline[0]} has no leader.`
  : `Partitions ${offline.slice(0, MOST_NAMED).join(', ')}${offline.length > MOST_NAMED ? ` and ${count(offline.length - MOST_NAMED)} more` : ''} have no leader.`);

/** What a first step through a whole result has left out; empty when it has everything. */
export const leftOut = ({ offline = [], held }) => `${offline.length ? `${withoutLeader(offline)} Records there are left out. ` : ''}${held ? `Up to ${plural(held, 'record')} behind an open transaction ${held === 1 ? 'is' : 'are'} left out. ` : ''}`;

const uncommitted = (name, query) => html`<a class="btn" href=${messagesAt(name, { ...query, at: '', isolation: 'read_uncommitted' })}>Show uncommitted records</a>`;

const holder = one => html`${one.mirrored ? `A transaction of the source` : html`<a href=${addressOfTransaction(one.id === undefined ? `producer:${one.producer}` : `id:${one.id}`)}>${one.id ?? `Producer ${one.producer}`}</a>`}
  has been open for ${ago((now() - one.began) / 1000)}, from offset ${count(one.offset)} of partition ${one.partition}. `;

const holders = ({ transactions = [] }) => (transactions.length ? transactions.map(holder) : gap('transactions')?.why ?? 'It began a moment ago, or has ended since. Search again to see.');
const heldBack = ({ held }) => `An open transaction holds back ${held ? `up to ${plural(held, 'record')}` : 'new records'}.`;

/** What the list leaves out or has in addition, above it. `isEmpty`: {@link whyEmpty} is shown, too. */
export function gaps(name, query, found, isEmpty) {
  const { offline = [], transactions = [], held } = found;
  const lasts = transactions.some(one => now() - one.began > LONG_OPEN_MS);
  const holds = query.isolation !== 'read_uncommitted' && (isTail(query) ? lasts : held && (found.total || !isEmpty));
  return html`${offline.length && (found.total || !isEmpty || isTail(query)) ? note('warn', withoutLeader(offline), `${offline.length === 1 ? 'Its' : 'Their'} records are missing here. The page Doctor names the cause.`) : nothing}
    ${found.bucket ? note('warn', ...sentences(`${found.bucket} ${found.state === 'failed' ? 'Search again later.' : 'The list goes on by itself when they arrive.'}`)) : nothing}
    ${found.misfit ? note('warn', 'Records that don’t fit the chosen schema are shown and searched as bytes.', found.misfit) : nothing}
    ${found.registry ? note('warn', 'Some records are shown and searched as bytes, because their schema is missing.', found.registry) : nothing}
    ${holds ? note(lasts ? 'warn' : '', heldBack(found), holders(found), uncommitted(name, query)) : nothing}
    ${query.isolation === 'read_uncommitted' ? note('', 'Records of open and aborted transactions are included.', 'Consumers with read_committed don’t get them.') : nothing}`;
}

/** In the place of a list without rows. */
export function whyEmpty(name, topic, query, found) {
  const { total, records, held, deleted, offline = [] } = found;
  const all = html`<a class="btn" href=${messagesAt(name, looks(query))}>Show all records</a>`;
  const send = (title, sentence) => (topic.mirror ? empty(isTail(query) ? title : 'No record is here.', `Only the mirror ${topic.mirror.name} writes to this topic.`, '', manual('mirror')) : empty(title, sentence, shellCommand`echo hello | kcat -b ${bootstrap()} -t ${name} -P`, [sendButton(name, topic), manual('dashboard#send-records')]));
  if (isTail(query)) return send('Waiting for new records.', 'Send one from here, or from a terminal:');
  if (isFiltered(query) && records) {
    const wanted = [query.q && `contains “${query.q}”`, query.key && `has the key “${query.key}”`, query.filter && `matches ${query.filter}`].filter(Boolean).join(' and ');
    const limited = query.from || query.until || query.offset || query.p || held || offline.length;
    return empty(`No record ${wanted}.`, limited ? `${plural(records, 'record')} of this range ${records === 1 ? 'was' : 'were'} searched; the topic can have others.` : `All ${count(records)} were searched.`, '', all);
  }
  if (total) return empty('No record is left in this range.', `Its ${plural(total, 'offset')} ${total === 1 ? 'is' : 'are'} transaction markers, ${query.isolation === 'read_uncommitted' ? '' : 'aborted records, '}or removed by compaction.`, '', query.isolation === 'read_uncommitted' ? nothing : uncommitted(name, query));
  const others = offline.length ? html` ${withoutLeader(offline)}` : nothing;
  if (held) return empty(heldBack(found), html`${holders(found)}${others}`, '', [uncommitted(name, query), manual('dashboard#transactions')]);
  if (offline.length) return empty(withoutLeader(offline), `The list fills when a leader is elected; the page Doctor names the cause.${query.p || offline.length === topic.partitions ? '' : ' The other partitions have no records in this range.'}`, '', [query.p ? all : nothing, manual('troubleshooting#a-partition-has-no-leader')]);
  if (query.from || query.until || query.offset || query.p) return empty('There are no records in this range.', topic.records ? 'The topic has records outside this range.' : topic.records === undefined || topic.partial ? '' : deleted ? 'All records were deleted, by retention or on request.' : 'The topic is empty.', '', all);
  if (deleted) return send('All records were deleted.', `Retention or a request has removed ${plural(deleted, 'offset')}. Send a new record from here, or from a terminal:`);
  return send('Send a first record.', 'From here, or from a terminal:');
}
