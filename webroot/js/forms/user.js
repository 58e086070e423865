// Adds a user, or gives one a new password.
import { url } from '../address.js';
import { html } from '/lib/lit-html/lit-html.js';
import { call } from '../feed.js';
import { closeForm, field, openForm } from '../form.js';
import { toast } from '../parts.js';
import { gap } from '../gaps.js';

export function open() {
  let known = [];
  const draw = openForm({
    title: 'Add a user',
    fields: () => html`${field('Name', html`<input name="user" autocomplete="off" autocapitalize="none" spellcheck="false">`)}
      ${field('Password', html`<input name="password" type="password" autocomplete="new-password">`)}`,
    say: ({ user, password }) => ({
      go: known.includes(user) ? `Change the password of ${user}` : user ? `Add ${user}` : 'Add user',
      bad: !user ? 'No user was added. It needs a name.' : !password ? `${user} was not added. It needs a password.` : '',
      text: known.includes(user) ? `${user} exists and gets this password.${gap('internals') ? '' : ' Its sessions on this page end.'}`
        : `${user || 'The user'} can log in with SCRAM${gap('internals') ? '' : ', and on this page'}. ACLs decide what the user may do.`,
    }),
    async send({ user, password }) {
      await call('user.set', { user, password });
      closeForm();
      toast(`${user} can log in with this password.`);
    },
  });
  fetch(url('/api/v1/views/security')).then(answer => answer.json()).then(({ users = [] }) => {
    known = users.filter(one => one.logins.length).map(one => one.principal.replace(/^User:/, ''));
    draw();
  }, () => {});
}
