// Adds a user to a user group, or removes a member.
import { html } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { choice, closeForm, field, openForm } from '../form.js';
import { toast } from '../parts.js';

const actions = [
  ['add', 'Add'],
  ['remove', 'Remove'],
];

const input = name => html`<input name=${name} autocomplete="off" autocapitalize="none" spellcheck="false" />`;

function say({ action, group, user }) {
  const who = user || 'the user';
  const where = group || 'the group';
  const bad = group && user ? '' : 'Nothing was changed. It needs a group and a user.';
  return action === 'remove'
    ? {
        go: `Remove ${who} from ${where}`,
        bad,
        text: `The ACLs of ${where} no longer allow or deny ${who} anything. A token that names the group still counts.`,
      }
    : {
        go: `Add ${who} to ${where}`,
        bad,
        text: `The ACLs of ${where} apply to ${who} at once. That includes open connections.`,
      };
}

export function open() {
  openForm({
    title: 'Change a user group',
    fields: () =>
      html`${field('Group', input('group'))} ${field('Member', input('user'))}
      ${choice('action', 'Change', actions, 'add')}`,
    say,
    async send({ action, group, user }) {
      await call(`member.${action}`, { group, user });
      closeForm();
      toast(action === 'remove' ? `${user} is not listed in ${group}.` : `${user} is a member of ${group}.`);
    },
  });
}
