// Removes a user.
import { html } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { toast } from '../parts.js';
import { gap } from '../gaps.js';

const losses = () =>
  gap('internals')
    ? 'its password. With Apache Kafka, its connections and delegation tokens remain'
    : 'its password, connections, delegation tokens and memberships';

export function open() {
  openForm({
    title: 'Remove a user',
    breaks: true,
    fields: () =>
      field('Name', html`<input name="user" autocomplete="off" autocapitalize="none" spellcheck="false" />`),
    say: ({ user }) => ({
      go: `Remove ${user || 'user'}`,
      bad: user ? '' : 'No user was removed. It needs a name.',
      text: `${user || 'The user'} loses ${losses()}. Its ACLs and quotas stay.`,
    }),
    async send({ user }) {
      const { warning = '' } = await call('user.remove', { user });
      closeForm();
      toast(`${user} is removed. ${warning}`);
    },
  });
}
