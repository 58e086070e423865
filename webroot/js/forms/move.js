// Balances or drains brokers, changes a replication factor, or elects preferred leaders. The node carries out the plan that is shown.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { count, plural, size } from '../format.js';
import { toast } from '../parts.js';

const TYPING_MS = 250;

const change = (before, after) => (before === after ? before : `${before} → ${after}`);
const table = (label, head, rows) => html`<div class="planned" tabindex="0" role="group" aria-label=${label}><table><thead><tr>${head.map(text => html`<th>${text}</th>`)}</tr></thead>
  <tbody>${rows.map(cells => html`<tr>${cells.map(cell => html`<td>${cell}</td>`)}</tr>`)}</tbody></table></div>`;

export const brokers = plan => table('Brokers', ['Broker', 'Leaders', 'Replicas', 'Size'], plan.brokers.map(({ id, rack, state, before, after }) => [
  html`${id} <span class="quiet">${[rack, state === 'balanced' ? '' : state].filter(Boolean).join(', ')}</span>`,
  change(count(before.leaders), count(after.leaders)), change(count(before.replicas), count(after.replicas)), change(size(before.bytes), size(after.bytes))]));

export const moves = (plan, elects) => html`${table('Partitions', elects ? ['Partition', 'Leader', 'Preferred'] : ['Partition', 'From', 'To', 'To copy'],
    plan.moves.map(move => (elects ? [move.partition, move.leader, move.to[0]] : [move.partition, move.from.join(', '), move.to.join(', '), size(move.bytes)])))}
  ${plan.partitions > plan.moves.length ? html`<p class="quiet small">and ${count(plan.partitions - plan.moves.length)} more</p>` : nothing}`;

export function open({ kind = 'balance', topic, drain = '', replicas = '' }) {
  const elects = kind === 'leaders';
  let plan, failure = '', wanted, timer;

  const goal = values => ({ kind, topic, ...(kind === 'replicas' ? { replicas: values.replicas ?? replicas } : kind === 'balance' ? { drain: (values.drain ?? drain).split(/[\s,]+/).filter(Boolean) } : {}) });

  function preview(next) {
    wanted = next;
    plan = undefined;
    failure = '';
    clearTimeout(timer);
    timer = setTimeout(async () => {
      const [found, refused] = await call('moves.plan', next).then(answer => [answer, ''], cause => [undefined, cause.message]);
      if (wanted !== next) return;
      [plan, failure] = [found, refused];
      draw();
    }, TYPING_MS);
  }

  function said() {
    const notes = [...plan.obstacles, ...plan.warnings].map(text => `${text}.`).join(' ');
    if (!plan.partitions) return plan.obstacles.length ? { bad: `Nothing can be changed. ${notes}`, hard: true } : { hard: true, text: `Nothing to do. ${elects ? 'Every partition has its preferred leader.' : kind === 'balance' ? 'No move would make the load more even.' : 'Each partition has that many replicas.'}` };
    if (plan.moving && !elects) return { bad: `${plural(plan.moving, 'partition')} ${plan.moving === 1 ? 'is' : 'are'} being moved already. Wait for that, or cancel it.`, hard: true };
    return { text: `${plural(plan.partitions, 'partition')} ${plan.partitions === 1 ? 'changes' : 'change'}; ${plan.bytesToCopy ? `${size(plan.bytesToCopy)} to copy` : 'nothing to copy'}. ${notes || 'Clients go on reading and writing.'}` };
  }

  const title = elects ? 'Elect preferred leaders' : kind === 'replicas' ? 'Change the replication factor' : drain ? 'Drain a broker' : 'Balance the brokers';
  const draw = openForm({
    title,
    fields: () => html`${kind === 'replicas' ? field('Replicas of each partition', html`<input name="replicas" type="number" min="1" value=${replicas}>`) : nothing}
      ${kind === 'balance' ? field('Brokers to drain', html`<input name="drain" autocomplete="off" placeholder="none" value=${drain}>`) : nothing}
      ${elects ? nothing : field('Throttle in MiB/s', html`<input name="throttle" type="number" min="0" value="50" title="For each broker; 0 for no limit">`)}`,
    say(values) {
      if (JSON.stringify(goal(values)) !== JSON.stringify(wanted)) preview(goal(values));
      if (!plan) return { go: title, hard: true, bad: failure, waits: !failure, text: 'The plan is being made.' };
      return { go: plan.title, picture: html`${elects ? nothing : html`${brokers(plan)}<p class="quiet small">With the partitions of internal topics.</p>`}${plan.partitions ? moves(plan, elects) : nothing}`, ...said() };
    },
    async send({ throttle }) {
      try {
        await call('moves.start', { ...wanted, plan: plan.plan, throttle });
      } catch (refused) {
        preview(wanted);
        throw refused;
      }
      closeForm();
      scrollTo(0, 0);
      toast('The plan has started.');
    },
    close: () => clearTimeout(timer),
  });
}
