// Removes a node from the cluster. The node that serves the page takes the steps.
import { html, nothing } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { plural, size } from '../format.js';
import { toast } from '../parts.js';
import { brokers, moves } from './move.js';

const picture = plan =>
  html`<ol class="removal" aria-label="Steps">
      ${plan.steps.map(step => html`<li>${step}</li>`)}
    </ol>
    ${plan.partitions ? html`${brokers(plan)}${moves(plan, false)}` : nothing}`;

function consequences(plan) {
  const copied = plan.partitions
    ? `${plural(plan.partitions, 'partition')} ${plan.partitions === 1 ? 'changes' : 'change'}; ${size(plan.bytesToCopy)} to copy.`
    : 'Nothing has to be copied.';
  return [copied, ...plan.warnings, ...(plan.running ? ['Stop the node afterwards.'] : [])].join(' ');
}

export function open({ node = '' }) {
  const title = `Remove node ${node}`;
  let plan;
  let failure = '';

  async function preview() {
    try {
      plan = await call('nodes.removal', { node });
    } catch (refused) {
      plan = undefined;
      failure = refused.message;
    }
    draw();
  }

  const draw = openForm({
    title,
    fields: () =>
      field(
        'Throttle in MiB/s',
        html`<input name="throttle" type="number" min="0" value="50" title="For each broker; 0 for no limit" />`,
      ),
    say() {
      if (!plan) return { go: title, hard: true, bad: failure, waits: !failure, text: 'The plan is being made.' };
      if (plan.refusals.length) {
        const reasons = plan.refusals.map(refusal => refusal.message).join(' ');
        return { go: title, hard: true, bad: `Node ${node} can’t be removed. ${reasons}` };
      }
      return { go: title, picture: picture(plan), text: consequences(plan) };
    },
    async send({ throttle }) {
      try {
        await call('nodes.remove', { node, throttle });
      } catch (refused) {
        preview();
        throw refused;
      }
      closeForm();
      scrollTo(0, 0);
      toast('The removal has started.');
    },
  });
  preview();
}
